"""What the rows of the Prices tab show, and what a cost, margin, price or discount in one of them changes."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    BOOT_DRIVES,
    CABLES,
    CARD,
    CHASSIS,
    ESTIMATE,
    MEMORY,
    PROCESSOR,
    SERVER,
    SUBSCRIPTION,
    after_days,
    changed,
    entered,
    line_of,
    offer_of,
    own_list_sizer,
    priced_server,
    row_of,
    tiny_project,
)
from wizard.documents.offer.phrases.bill_titles import BillTitles
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.answers import with_answers
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.confirmation import confirm_prices
from wizard.offer.editing.grid import grid_rows, server_builds
from wizard.offer.editing.grid_headings import HeadingRow, with_headings
from wizard.offer.editing.server_prices import confirm_server_prices, has_example_prices
from wizard.offer.items.position_edits import add_position, add_spare, change_group, change_terms

NODES = "server:nodes/am5-1u"


def cells(project, key=SERVER):
    """Return the cost, margin, price, discount and total of a row."""
    row = row_of(project, key)
    return row.cost, row.margin_percent, row.price, row.discount_percent, row.total


def test_a_server_is_the_sum_of_its_parts_and_its_total_includes_what_is_sold_with_it():
    project = priced_server(with_costs=True)
    assert cells(project) == (5600, 20, 7000, None, 7000)
    project = add_spare(project, line_of(project, MEMORY))
    for terms in ({}, {"kind": "optional"}, {"per": "year"}, {"per": "year", "kind": "optional"}):
        project = add_position(project, "Bezel", group="nodes", after=CARD, unit_net=30, **terms)
    assert cells(project) == (5600, 20, 7000, None, 7000 + 1000 + 30)
    assert (row_of(project, SERVER).once_net, row_of(project, SERVER).per_year_net) == (8030, 30)


def test_an_items_row_shows_the_price_before_its_discount_and_the_margin_after_it():
    project = entered(priced_server(with_costs=True, show_discounts=False), MEMORY, selling_discount_percent=10)
    assert cells(project, MEMORY) == (800, Decimal("11.1"), 1000, 10, 1800)
    assert cells(changed(project, MEMORY, kind="lump-sum"), MEMORY) == (1600, Decimal("11.1"), 1800, None, 1800)


def test_rows_that_sell_nothing_have_no_price():
    project = add_position(priced_server(), "Workshop", quantity=2, unit_net=900)
    project = add_position(add_position(project, "Remark", kind="text", unit_net=5), "Subtotal", kind="subtotal")
    assert cells(project, "own-2") == (None,) * 5
    assert cells(project, "own-3") == (None, None, None, None, 1800)
    assert cells(tiny_project("more memory"), "kept/kept-1") == (None,) * 5
    assert cells(entered(project, SERVER, unit_net=9000), MEMORY) == (None,) * 5


def test_a_servers_cost_counts_the_accessories_at_their_price_until_they_have_a_cost():
    project = changed(priced_server(with_costs=True), ESTIMATE, purchase_net=None)
    assert cells(project)[:2] == (4800 + 1000, 20)
    assert "1,000.00" in str(row_of(project, SERVER).cost_gap)
    assert cells(changed(project, CHASSIS, purchase_net=None))[:2] == (None, None)


def test_a_row_is_marked_below_the_minimum_margin_or_below_its_cost():
    def marks(project):
        return row_of(project, MEMORY).is_below_floor, row_of(project, SERVER).is_below_floor

    project = priced_server(with_costs=True)
    assert marks(change_terms(project, margin_floor_percent=20)) == (False, False)
    assert marks(change_terms(project, margin_floor_percent=21)) == (True, True)
    assert marks(entered(project, MEMORY, unit_net=800)) == (False, False)
    assert marks(entered(project, MEMORY, unit_net=Decimal("799.99"))) == (True, True)
    assert marks(entered(change_terms(project, margin_floor_percent=5), MEMORY, unit_net=0)) == (True, True)


def test_a_margin_replaces_a_typed_price_and_needs_a_cost():
    assert cells(entered(priced_server(with_costs=True), MEMORY, margin_percent=36), MEMORY) == (
        800,
        36,
        1250,
        None,
        2500,
    )
    assert cells(entered(priced_server(), MEMORY, margin_percent=None), MEMORY)[2] == 1000
    for key in (MEMORY, SERVER):
        with pytest.raises(InputFault, match="Enter the cost first"):
            entered(priced_server(), key, margin_percent=20)
    with pytest.raises(InputFault, match="Enter the cost first"):
        entered(priced_server(), SERVER, unit_net=9000, margin_percent=20)


def test_a_typed_margin_is_shown_although_the_price_is_rounded_to_a_cent():
    project = entered(priced_server(margin_percent=5), CABLES, purchase_net=Decimal("0.99"), margin_percent=30)
    assert cells(project, CABLES)[1:3] == (30, Decimal("1.41"))


def test_a_typed_margin_is_what_the_discount_leaves():
    project = entered(priced_server(with_costs=True), MEMORY, selling_discount_percent=20, margin_percent=20)
    assert cells(project, MEMORY) == (800, 20, 1250, 20, 2000)
    assert cells(entered(project, MEMORY, unit_net=1500), MEMORY)[2] == 1500


def test_the_margin_and_discount_of_a_server_reach_its_parts_and_the_chassis_can_then_differ():
    project = entered(priced_server(with_costs=True), SERVER, margin_percent=36, selling_discount_percent=10)
    assert cells(project)[2:] == (8750, 10, 7875)
    assert cells(entered(project, SERVER, selling_discount_percent=None))[2:] == (8750, None, 8750)
    project = entered(project, CHASSIS, selling_discount_percent=20)
    assert (line_of(project, CHASSIS).unit_net, line_of(project, MEMORY).unit_net) == (2000, 1125)


def test_a_servers_margin_leaves_the_parts_without_a_cost_at_their_price():
    project = changed(priced_server(with_costs=True), CARD, purchase_net=None)
    assert cells(entered(project, SERVER, margin_percent=36))[2] == (5600 - 240) / Decimal("0.64") + 300


def test_a_discount_on_the_nodes_does_not_reach_the_same_part_in_another_server():
    project = entered(tiny_project("branches"), NODES, selling_discount_percent=10)
    discounts = {row.key: row.discount_percent for row in grid_rows(offer_of(project)) if row.parts}
    assert discounts == {NODES: 10, "server:backup/backup-2u-8lff": None, SERVER: None}
    assert line_of(project, f"{BOOT_DRIVES}@Shop").discount_percent is None


def test_equal_servers_in_two_rooms_share_their_price_and_discount():
    office, annex = (f"server:nodes/sp6-1u-10n@{room}" for room in ("Office", "Annex"))
    project = entered(tiny_project("rooms"), office, selling_discount_percent=10)
    assert row_of(project, annex).discount_percent == 10
    project = entered(project, annex, unit_net=9000)
    assert cells(project, office) == cells(project, annex) == (None, None, 9000, 10, 2 * 8100)
    larger = with_answers(project, {"preferences.memory_per_node": "192 GiB", "preferences.platform": "sp6-1u-10n"})
    assert line_of(larger, office.removeprefix("server:")).is_whole_server
    assert line_of(larger, annex.removeprefix("server:")).is_whole_server


@pytest.mark.parametrize(
    ("terms", "price"),
    [
        ({}, None),
        ({"groups": [{"group": "network", "margin_percent": 50}]}, None),
        ({"groups": [{"group": "nodes", "margin_percent": 50}]}, 200),
    ],
    ids=str,
)
def test_a_first_cost_leaves_a_selling_price_from_the_sellers_list(terms, price):
    project = change_terms(tiny_project("server"), usual_margin_percent=20, **terms)
    sizer = own_list_sizer()
    listed = line_of(project, PROCESSOR, sizer=sizer).unit_net
    project = entered(project, PROCESSOR, sizer=sizer, purchase_net=100)
    assert line_of(project, PROCESSOR, sizer=sizer).unit_net == (price or listed)


def test_a_first_cost_replaces_an_example_price_with_the_usual_margin_even_if_that_was_confirmed():
    project = change_terms(tiny_project("server"), usual_margin_percent=20, mode="binding")
    assert line_of(entered(project, PROCESSOR, purchase_net=100), PROCESSOR).unit_net == 125
    confirmed = confirm_prices(project, offer_of(project), DAY)
    assert line_of(entered(confirmed, CABLES, purchase_net=4), CABLES).unit_net == 5


def test_one_price_for_a_server_replaces_those_of_its_parts():
    project = entered(priced_server(with_costs=True), SERVER, unit_net=9600)
    assert cells(project) == (4800, 50, 9600, None, 9600)
    memory = line_of(project, MEMORY)
    assert (memory.net, memory.is_included, line_of(project, CHASSIS).is_included) == (0, True, False)
    assert cells(entered(project, CHASSIS, unit_net=8000))[2] == 8000
    assert line_of(entered(project, CHASSIS, note="Black"), CHASSIS).note == "Black"
    assert cells(entered(project, SERVER, unit_net=0))[2:] == (0, None, 0)
    with pytest.raises(InputFault, match="cannot be negative"):
        entered(project, SERVER, unit_net=Decimal("-0.01"))
    for key in (CHASSIS, MEMORY):
        with pytest.raises(InputFault, match="This server has one price"):
            changed(project, key, unit_net=5)


def test_a_servers_price_and_margin_replace_each_other():
    project = entered(tiny_project("server"), SERVER, purchase_net=6000, unit_net=9000, margin_percent=25)
    assert cells(project) == (6000, 25, 8000, None, 8000)
    assert cells(entered(project, SERVER, purchase_net=7500)) == (7500, 25, 10_000, None, 10_000)
    project = entered(project, SERVER, unit_net=12_000)
    assert cells(project)[:3] == cells(entered(project, SERVER, margin_percent=None))[:3] == (6000, 50, 12_000)


def test_a_margin_on_a_priced_server_starts_from_the_costs_of_its_parts():
    project = entered(priced_server(with_costs=True), SERVER, unit_net=9600, margin_percent=40)
    assert cells(project) == (4800, 40, 8000, None, 8000)


def test_the_margin_of_a_servers_row_also_applies_to_a_later_cost_for_the_whole_server():
    project = entered(priced_server(with_costs=True), SERVER, margin_percent=36, purchase_net=6400)
    assert cells(project)[:3] == (6400, 36, 10_000)
    only_chassis = entered(
        entered(priced_server(with_costs=True), CHASSIS, margin_percent=36), SERVER, purchase_net=6400
    )
    assert cells(only_chassis)[2] == 2500 + 4000 + 1000


def with_four_drives(project):
    """Return the single server with two more drives, which cost 400 and sell for 500 each."""
    pins = {"platform": CHASSIS, "drive": "ssd-sata-ri-1.92tb", "cpu": PROCESSOR}
    answers = {f"preferences.{pin}": key.removeprefix("nodes/") for pin, key in pins.items()}
    return with_answers(project, {**answers, "preferences.drives_per_node": 4})


def needs_confirmation(project):
    return line_of(project, CHASSIS).price_estimated


def confirmed(project):
    builds = server_builds(grid_rows(offer_of(project)))
    return confirm_server_prices(project, builds, [CHASSIS], DAY)


def test_typed_amounts_follow_added_parts_and_a_new_cost_does_not_confirm_the_price():
    project = with_four_drives(entered(priced_server(with_costs=True), SERVER, purchase_net=5000, unit_net=9000))
    assert (cells(project)[0], cells(project)[2], needs_confirmation(project)) == (5800, 10_000, True)
    with_cost = entered(project, SERVER, purchase_net=6000)
    assert (cells(with_cost)[:3], needs_confirmation(with_cost)) == ((6000, 40, 10_000), True)
    with_margin = entered(with_cost, SERVER, margin_percent=50)
    assert (cells(with_margin)[:3], needs_confirmation(with_margin)) == ((6000, 50, 12_000), False)
    with_price = entered(project, SERVER, unit_net=11_600)
    assert (cells(with_price)[:3], needs_confirmation(with_price)) == ((5800, 50, 11_600), False)
    with_discount = entered(project, SERVER, selling_discount_percent=10)
    assert (cells(with_discount)[2:], needs_confirmation(with_discount)) == ((10_000, 10, 9000), True)


def test_a_confirmed_price_follows_the_margin_only_if_it_came_from_it():
    project = entered(priced_server(with_costs=True, margin_percent=20), SERVER, purchase_net=5200)
    derived = confirmed(with_four_drives(project))
    assert (cells(derived)[:3], needs_confirmation(derived)) == ((6000, 20, 7500), False)
    assert cells(change_terms(derived, margin_percent=40))[2] == 10_000
    assert cells(entered(derived, SERVER, purchase_net=8000))[2] == 10_000
    typed = confirmed(with_four_drives(entered(project, SERVER, unit_net=9000)))
    assert cells(change_terms(typed, margin_percent=50))[2] == 10_000


def test_a_typed_cost_is_complete_although_the_earlier_one_was_partly_estimated():
    project = with_four_drives(entered(priced_server(), SERVER, purchase_net=4000, unit_net=8000))
    project = entered(project, SERVER, unit_net=9000)
    assert cells(project)[0] == 4000 + 1000 // 2
    assert row_of(project, SERVER).cost_gap is not None
    assert row_of(entered(project, SERVER, purchase_net=4700), SERVER).cost_gap is None


def test_the_price_of_an_earlier_model_is_not_applied_to_other_contents_when_that_model_returns():
    other_model = {"preferences.platform": "am5-1u"}
    project = entered(tiny_project("server"), SERVER, unit_net=9000)
    project = entered(with_answers(project, other_model), NODES, unit_net=9500)
    assert not line_of(with_four_drives(project), CHASSIS).is_whole_server
    assert cells(with_answers(project, {"preferences.platform": "tower-entry-1s"}))[2] == 9000


def test_a_price_for_the_backup_server_leaves_that_of_the_nodes_following_their_parts():
    project = entered(entered(tiny_project(), NODES, unit_net=9000), "server:backup/backup-2u-8lff", unit_net=7000)
    larger = with_answers(project, {"preferences.platform": "am5-1u", "preferences.memory_per_node": "128 GiB"})
    assert line_of(larger, "nodes/am5-1u").is_whole_server


def test_a_new_price_for_a_server_does_not_make_its_cost_look_new():
    later = after_days(10)
    project = entered(tiny_project("server"), SERVER, purchase_net=5000)
    dates = {}
    for field in ("unit_net", "purchase_net"):
        (price,) = entered(project, SERVER, on=later, **{field: 6000}).offer.server_prices
        dates[field] = price.price_date
    assert dates == {"unit_net": DAY, "purchase_net": later}
    (price,) = entered(
        entered(tiny_project("server"), SERVER, unit_net=5000), SERVER, on=later, unit_net=6000
    ).offer.server_prices
    assert price.price_date == later


@pytest.mark.parametrize("key", [CHASSIS, SERVER])
@pytest.mark.parametrize(("days", "last_day"), [(5, after_days(5)), (6, None)])
def test_a_new_amount_ends_a_last_day_only_once_that_has_passed(key, days, last_day):
    project = changed(priced_server(), CHASSIS, valid_until=after_days(5))
    project = entered(project, key, on=after_days(days), unit_net=9000)
    assert line_of(project, CHASSIS).price_valid_until == last_day


def test_example_prices_end_with_a_price_for_each_item_or_for_the_whole_server():
    def has_examples(project):
        return has_example_prices(offer_of(project).assessment, project.offer)

    project = entered(tiny_project("server"), CABLES, unit_net=9)
    assert has_examples(project)
    assert not has_examples(entered(project, SERVER, unit_net=9000))
    assert has_examples(changed(priced_server(), CABLES, note="Blue"))


def test_a_server_lacks_single_prices_only_if_most_of_its_price_is_the_sellers():
    def marks(project):
        row = row_of(project, SERVER)
        return row.needs_price, row.lacks_single_prices

    assert marks(priced_server()) == (False, False)
    assert marks(changed(priced_server(), CARD, unit_net=None)) == (True, True)
    assert marks(entered(tiny_project("server"), CARD, unit_net=300)) == (True, False)
    assert not row_of(priced_server(), SUBSCRIPTION).needs_price


def test_the_headings_sum_up_what_is_sold_and_show_their_discount():
    project = change_group(priced_server(), "services", discount_percent=10)
    for terms in ({"unit_net": 900}, {"unit_net": 50, "per": "year"}, {"unit_net": 7, "kind": "optional"}):
        project = add_position(project, "Work", **terms)
    offer = offer_of(project)
    rows = with_headings(grid_rows(offer), BillTitles(offer, Formatter(ENGLISH, "EUR")))
    headings = [row for row in rows if isinstance(row, HeadingRow) and row.group in ("services", "")]
    assert [(row.kind, row.once_net, row.per_year_net) for row in headings] == [
        ("heading", 900, 50),
        ("discount", -90, -5),
    ]
    services = offer.groups[-1]
    assert (services.once_net, services.per_year_net) == (810, 45)
