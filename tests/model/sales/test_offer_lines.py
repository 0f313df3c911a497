"""What each kind of item counts for: a server's price, a section's sum, the order list and the notes on prices."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from tests.support.prices.small_bills import NODES, offer_line, offer_with
from wizard.model.results.bill import ESTIMATE_PREFIX, Article
from wizard.model.sales.bill_sections import bill_sections, own_headings, spanning_headings
from wizard.model.sales.example_prices import ExampleItems, describe_example_prices
from wizard.model.sales.offer import BillGroup, Discount, is_catalogue_hardware
from wizard.model.sales.order_list import order_items

CHASSIS = offer_line("chassis", 3, 5000, server=NODES)
MODULES = offer_line("module", 12, 500, server=NODES)
ESTIMATE = f"{ESTIMATE_PREFIX}chassis"
MARCH = date(2026, 3, 10)


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, "counted quoted goods catalogue"),
        ({"kind": "optional"}, "quoted goods catalogue"),
        ({"kind": "text"}, ""),
        ({"dropped": True}, ""),
        ({"on_request": True}, "counted goods"),
        ({"group": "kept"}, "counted"),
        ({"group": "subscriptions"}, "counted quoted"),
        ({"per": "year"}, "counted quoted catalogue"),
        ({"unit": "lump"}, "counted quoted goods catalogue"),
        ({"own": True}, "counted quoted goods"),
        ({"own": True, "unit": "day"}, "counted quoted"),
        ({"part": ESTIMATE}, "counted quoted"),
        ({"in_package": True}, "counted quoted goods catalogue included"),
        ({"in_server_price": True}, "counted quoted goods catalogue included"),
    ],
)
def test_what_an_item_is_sold_as(fields, expected):
    line = replace(MODULES, **fields)
    roles = {
        "counted": line.counted,
        "quoted": line.quoted,
        "goods": line.goods,
        "catalogue": is_catalogue_hardware(line),
        "included": line.is_included,
    }
    assert [role for role, applies in roles.items() if applies] == expected.split()


@pytest.mark.parametrize(
    ("quantity", "fields", "price"),
    [
        (6, {}, 7200),
        (6, {"own": True}, 7200),
        (4, {"own": True}, 7000),
        (3, {"own": True, "unit": "day"}, 7000),
        (3, {"key": "nodes/rail#spares"}, 7000),
        (3, {"kind": "optional"}, 7000),
        (3, {"per": "year"}, 7000),
        (4, {}, None),
        (3, {"on_request": True}, None),
        (3, {"in_package": True}, None),
    ],
)
def test_the_price_of_one_server_includes_what_divides_among_all(quantity, fields, price):
    """Each of three servers has a chassis for 5,000 and four modules for 500. A rail costs 100."""
    (section,) = bill_sections(offer_with(CHASSIS, MODULES, offer_line("rail", quantity, server=NODES, **fields)))
    assert [block.net_per_server for block in section.blocks] == [price]


def test_the_price_of_a_server_leaves_out_yearly_items_and_options():
    option = offer_line("chassis", 1, 4000, group="backup", kind="optional", server=replace(NODES, count=1))
    (section,) = bill_sections(offer_with(CHASSIS, replace(MODULES, per="year"), option))
    assert [block.net_per_server for block in section.blocks] == [5000, None]


def test_a_servers_parts_form_one_block_and_a_removed_item_stays_where_it_was():
    cable = offer_line("cable")
    removed = offer_line("card", dropped=True)
    removed_switch = offer_line("switch", group="network", dropped=True)
    (section,) = bill_sections(offer_with(CHASSIS, removed, cable, MODULES, offer_line("plug"), removed_switch))
    assert [[line.part for line in block.lines] for block in section.blocks] == [
        ["chassis", "card", "module"],
        ["cable", "plug"],
        ["switch"],
    ]


def test_a_headings_discount_stands_in_its_section_only_if_all_its_items_do():
    at_cork = {"position": "1.1", "location": "Cork", "in_location_section": True}
    offer = offer_with(
        offer_line("chassis", **at_cork),
        offer_line("cable", group="network", **at_cork),
        offer_line("switch", position="2.1", group="network"),
        offer_line("setup", position="3.1", group="services"),
    )
    sections = bill_sections(offer)
    assert [[group.key for group in own_headings(section, offer)] for section in sections] == [[], [], ["services"]]
    assert [group.key for group in spanning_headings(sections, offer)] == ["nodes", "network"]
    assert [(section.location, section.blocks[0].location) for section in sections[:2]] == [
        ("Cork", None),
        (None, None),
    ]


@pytest.mark.parametrize(
    ("merged", "label"), [("23", "2–3"), ("24", "2, 4"), ("24568", "2, 4, 5, 6, 8"), ("245689", "2, 4, 5, 6, 8 …")]
)
def test_equal_sites_are_listed_under_their_numbers(merged, label):
    (section,) = bill_sections(offer_with(offer_line("chassis", position="2.1", merged_sections=tuple(merged))))
    assert section.label == label


def test_the_order_list_adds_up_each_article_that_is_sold():
    number = Article(number="X-1")
    lines = [
        offer_line("module", 12),
        offer_line("module", 2, key="nodes/module#spares"),
        offer_line("module", 100, kind="optional"),
        offer_line("cable", 4, article=number),
        offer_line("", 1, own=True, article=Article(number="x-1")),
        offer_line("", 7, position="1.2", own=True),
        offer_line("", 8, position="1.3", own=True),
        offer_line("freight", 1, position="1.4", unit="lump"),
        offer_line("freight", 1, position="1.5", unit="lump"),
        offer_line("old-server", 3, group="kept"),
    ]
    items = order_items(offer_with(*lines))
    assert [item.quantity for item in items] == [14, 5, 7, 8, 1, 1]
    assert [item.article_line for item in items[:2]] == [lines[0], lines[3]]


def test_cards_in_ocp_form_are_ordered_for_each_server_and_not_as_spares():
    cards = offer_line("card", 9, server=NODES, article=Article(ocp_per_server=2))
    assert (cards.ocp_quantity, replace(cards, key="nodes/card#spares").ocp_quantity) == (6, 0)


def test_the_offers_discount_is_shared_by_its_headings_to_the_cent():
    """A third of each heading leaves 33.33, 33.33 and 133.33. The largest takes the missing cent."""
    amounts = {"nodes": 400, "network": 100, "backup": 100}
    groups = tuple(BillGroup("", key, (), Decimal(net), Decimal(0)) for key, net in amounts.items())
    offer = offer_with(groups=groups, once_net=Decimal(200), per_year_net=Decimal(0))
    assert offer.shared("once") == {"nodes": Decimal("133.34"), "network": Decimal("33.33"), "backup": Decimal("33.33")}
    assert set(offer.shared("year").values()) == {0}


def test_the_total_with_all_options_counts_yearly_ones_for_the_term():
    offer = offer_with(total_net=10_000, years=3, optional_once_net=500, optional_per_year_net=100)
    assert offer.with_options_net == 10_800


def test_the_total_says_how_many_of_its_items_are_on_request():
    on_request = replace(MODULES, on_request=True)
    option = replace(on_request, kind="optional")
    assert "1 item " in str(offer_with(CHASSIS, on_request, option).caveat)
    assert offer_with(CHASSIS, option).caveat is None


def with_own_catalogue(offer):
    return replace(offer, assessment=replace(offer.assessment, catalogue_indicative=False))


@pytest.mark.parametrize(
    ("fields", "is_indicative"),
    [
        ({"price_indicative": True}, True),
        ({}, False),
        ({"price_indicative": True, "own": True}, False),
        ({"price_indicative": True, "on_request": True}, False),
    ],
)
def test_one_example_price_of_a_sized_item_makes_an_offer_indicative(fields, is_indicative):
    assert with_own_catalogue(offer_with(CHASSIS, replace(MODULES, **fields))).indicative == is_indicative


def test_only_a_sold_item_with_the_sellers_price_can_expire():
    expired = offer_line("rail", price_stale=True, own=True)
    offer = offer_with(expired, replace(expired, kind="text"), replace(MODULES, price_stale=True))
    assert offer.expired_lines == (expired,)


def test_the_note_on_example_prices_dates_hardware_and_subscriptions_apart():
    lines = [
        replace(CHASSIS, price_date=MARCH),
        replace(MODULES, price_date=MARCH, price_entered=True),
        offer_line("pve", 3, 370, group="subscriptions", price_date=date(2026, 1, 5)),
        offer_line("setup", group="services", own=True, price_indicative=True, price_date=MARCH),
    ]
    offer = offer_with(*lines)
    assert offer.example_items == ExampleItems([(MARCH, 15_000)], 2, [(date(2026, 1, 5), 1110)], has_example_rate=True)
    assert "Services are at an indicative" in str(offer.example_price_note)
    assert "Services marked *" in str(describe_example_prices(offer.example_items, "*"))
    own_rate = offer_with(replace(lines[0], price_indicative=True), replace(lines[3], price_indicative=False))
    assert "Services" not in str(describe_example_prices(own_rate.example_items, "*"))
    binding = replace(offer, view="customer", mode="binding", remarks=(), sendable=True)
    assert binding.example_price_note is None


@pytest.mark.parametrize(
    ("examples", "has_example_rate", "needs_marks"),
    [(1, False, True), (2, True, False), (0, True, True), (0, False, False)],
)
def test_example_prices_are_marked_only_beside_the_sellers_own(examples, has_example_rate, needs_marks):
    items = ExampleItems([(MARCH, Decimal(100))] * examples, 2, (), has_example_rate)
    assert (items.needs_marks, items.is_mixed) == (needs_marks, examples == 1)


@pytest.mark.parametrize(("january", "month"), [(199, "March"), (200, "January")])
def test_an_old_price_dates_the_offer_from_a_fifth_of_the_largest_months_amount(january, month):
    hardware = [(date(2026, 1, 5), Decimal(january)), (MARCH, Decimal(600)), (date(2026, 3, 20), Decimal(400))]
    assert f"({month} 2026)" in str(describe_example_prices(ExampleItems(hardware, 3, ())))


def test_an_alternative_replaces_its_line_at_every_site():
    alternative = offer_line("module", kind="alternative", base="1.2", further_bases=("2.2",))
    assert (alternative.bases, MODULES.bases) == (("1.2", "2.2"), ())


def test_a_discount_states_its_percentage_only_if_that_gives_its_amount():
    discount = Discount(Decimal(5), Decimal(19), Decimal(500), Decimal(0))
    assert ["5 %" in str(other.label) for other in (discount, replace(discount, rest_net=Decimal(7)))] == [True, False]


def test_the_order_list_separates_pcie_and_ocp_cards():
    cards = offer_line("card", 3 * NODES.count, server=NODES, article=Article(ocp_per_server=1))
    pcie, ocp = order_items(offer_with(cards))
    assert (pcie.is_ocp, pcie.quantity) == (False, 2 * NODES.count)
    assert (ocp.is_ocp, ocp.quantity) == (True, NODES.count)
    assert pcie.net + ocp.net == cards.net
