"""Worked examples of one price for a whole server, while its parts change. The parts alone sell for 9,000."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.prices.small_bills import NODES, bill_line, server_lines, terms_of
from wizard.model.inputs.offer_terms import PricedPart
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import KeptServerPrice
from wizard.model.results.bill import ESTIMATE_PREFIX
from wizard.model.sales.lost_prices import describe_lost_prices, has_entered_prices, priced_lines
from wizard.model.sales.priced_servers import (
    applicable_margin,
    find_builds,
    may_have_server_prices,
    price_servers,
    server_selling_price,
    with_server_price,
)
from wizard.model.sales.server_cost import ServerCost, server_cost
from wizard.model.sales.server_price_changes import describe_changed_price
from wizard.model.sales.server_shares import without_shares


def typed_for(bill, **amounts):
    (build,) = find_builds(bill, terms_of())
    return build.new_price(**amounts)


def servers_of(bill, terms):
    assert may_have_server_prices(bill, terms)
    return price_servers(find_builds(bill, terms), terms)


def amounts_of(bill, *prices, edits=(), **fields):
    """Return what each priced server sells for."""
    terms = terms_of(*edits, server_prices=prices, **fields)
    return [server_selling_price(server.price, terms).unit_net for server in servers_of(bill, terms)]


USUAL_SERVER = {"chassis": 1, "module": 4, "drive": 2}
WITHOUT_DRIVES = {"chassis": 1, "module": 4}


@pytest.mark.parametrize(
    ("edit", "contents"),
    [
        ({"key": "nodes/drive", "quantity": 3}, [USUAL_SERVER | {"drive": 1}]),
        ({"key": "nodes/drive", "quantity": 9}, [USUAL_SERVER]),
        ({"key": "nodes/drive", "quantity": 4}, [WITHOUT_DRIVES]),
        ({"key": "nodes/drive", "quantity": 0}, [WITHOUT_DRIVES]),
        ({"key": "nodes/drive", "kind": "lump-sum"}, [WITHOUT_DRIVES]),
        ({"key": "nodes/chassis", "quantity": 0}, []),
        ({"key": "nodes/chassis", "removed": True}, []),
    ],
)
def test_a_servers_price_covers_what_is_installed_in_each(edit, contents):
    assert [build.counts for build in find_builds(server_lines(), terms_of(edit))] == contents


def test_a_servers_price_covers_a_repeated_part_but_nothing_yearly_and_no_server_of_the_customer():
    further = [bill_line("drive", 3, 1000, server=NODES), bill_line("support", 3, 100, per="year", server=NODES)]
    owned = server_lines(group="backup", server=replace(NODES, is_existing=True))
    builds = find_builds([*server_lines(), *further, *owned], terms_of())
    assert [build.counts for build in builds] == [USUAL_SERVER | {"drive": 3}]


@pytest.mark.parametrize(
    ("typed", "parts", "price"),
    [
        ({"unit_net": 10_000}, {"modules": 6}, 11_000),
        ({"unit_net": 10_000}, {"drives": 0}, 8000),
        ({"unit_net": 10_000, "selling_discount_percent": 10}, {"modules": 6}, 9900),
        ({"unit_net": 10_000, "margin_percent": 50}, {"modules": 6}, 11_000),
        ({"purchase_net": 6000, "margin_percent": 50}, {"modules": 6}, 12_000 + 2 * 800),
        ({"purchase_net": 6000, "margin_percent": 50}, {"cards": 1}, 12_200),
        ({"purchase_net": 6000, "markup_percent": 50}, {"modules": 6}, 9000 + 2 * 500),
        (
            {"unit_net": 12_000, "purchase_net": 6000, "margin_percent": 50, "confirmed_margin_percent": 50},
            {"modules": 6},
            13_600,
        ),
        ({"purchase_net": 6000}, {"modules": 6}, 10_000),
        ({"unit_net": 2001}, {"drives": 0}, 1),
        ({"unit_net": 2000}, {"drives": 0}, None),
    ],
)
def test_a_typed_amount_moves_by_the_parts_that_join_or_leave(typed, parts, price):
    """An added module sells for 500, or for twice its cost of 400 at the server's margin of 50 %."""
    assert amounts_of(server_lines(**parts), typed_for(server_lines(), **typed)) == ([price] if price else [])


@pytest.mark.parametrize(
    ("before", "typed", "after", "cost"),
    [
        ({}, {"unit_net": 12_000}, {"modules": 6}, ServerCost(6800, 6800, is_complete=True)),
        ({}, {"unit_net": 12_000}, {"cards": 3}, ServerCost(6000, 6300)),
        ({}, {"unit_net": 12_000}, {"modules": 6, "cards": 3}, ServerCost(6800, 7100)),
        ({"cards": 3}, {"unit_net": 12_000}, {}, ServerCost(5400, 5700)),
        ({}, {"unit_net": 12_000, "known_cost_net": 5000}, {"modules": 6}, ServerCost(5800, 6800)),
        ({}, {}, {"cards": 3}, ServerCost(6000, 6400)),
    ],
)
def test_a_typed_cost_of_6000_moves_with_the_parts(before, typed, after, cost):
    """Three cards of unknown cost sell for 600. They are estimated to cost the same share as the server does."""
    terms = terms_of(server_prices=[typed_for(server_lines(**before), purchase_net=6000, **typed)])
    (server,) = servers_of(server_lines(**after), terms)
    assert (server.cost, server.needs_confirmation) == (cost, True)


def test_a_price_that_has_moved_stays_unconfirmed():
    terms = terms_of(server_prices=[typed_for(server_lines(), unit_net=10_000, moved=True)])
    (server,) = servers_of(server_lines(), terms)
    assert (server.origin, server.needs_confirmation) == ("changed", True)


@pytest.mark.parametrize(
    ("cork", "linz", "rows", "prices"),
    [
        ({"modules": 8}, {"modules": 5}, 1, {"Linz": 10_500}),
        ({"modules": 1}, {"modules": 6}, 1, {"Linz": 11_000}),
        ({"modules": 6}, {"modules": 3}, 1, {"Linz": 9500}),
        ({"modules": 8}, {"modules": 5}, 2, {"Cork": 12_000, "Linz": 10_500}),
        ({"modules": 5}, {"modules": 5}, 1, {"Cork": 10_500, "Linz": 10_500}),
        ({}, {"modules": 5}, 1, {"Cork": 10_000}),
        ({"group": "backup"}, {"modules": 8}, 1, {"Linz": 12_000}),
    ],
)
def test_a_typed_price_follows_the_most_similar_servers_under_its_heading(cork, linz, rows, prices):
    terms = terms_of(server_prices=[typed_for(server_lines(), unit_net=10_000, rows=rows)])
    servers = servers_of([*server_lines(site="Cork", **cork), *server_lines(site="Linz", **linz)], terms)
    assert {server.build.key.partition("@")[2]: server.price.unit_net for server in servers} == prices


def test_a_changed_server_gets_only_one_of_two_earlier_prices():
    prices = typed_for(server_lines(), unit_net=10_000), typed_for(server_lines(modules=8), unit_net=20_000)
    assert amounts_of(server_lines(modules=5), *prices) == [10_500]


@pytest.mark.parametrize(
    ("terms", "margin", "price"),
    [
        ({"margin_percent": 20}, 20, 7600),
        ({"margin_percent": 25}, 25, 8000),
        ({"markup_percent": 25}, 20, 7600),
        ({}, None, 7600),
    ],
)
def test_a_confirmed_price_holds_until_the_margin_that_it_came_from_changes(terms, margin, price):
    confirmed = typed_for(server_lines(), unit_net=7600, purchase_net=6000, confirmed_margin_percent=20)
    assert applicable_margin(confirmed, terms_of(**terms)) == margin
    assert amounts_of(server_lines(), confirmed, **terms) == [price]


@pytest.mark.parametrize(
    "fields", [{"purchase_net": 6000}, {"confirmed_margin_percent": 20}], ids=["typed", "copy without costs"]
)
def test_a_price_that_cannot_follow_a_cost_outlasts_another_margin(fields):
    price = typed_for(server_lines(), unit_net=7600, **fields)
    assert server_selling_price(price, terms_of(margin_percent=25)).unit_net == 7600


def test_a_saved_price_applies_without_any_entry_in_the_offer():
    saved = KeptServerPrice(contents=USUAL_SERVER, unit_net=8800, currency="EUR", date=DAY)
    chassis, *parts = server_lines()
    assert amounts_of([replace(chassis, kept_server_price=saved), *parts]) == [8800]


@pytest.mark.parametrize(("terms", "margin"), [({}, 25), ({"margin_percent": 40}, None)])
def test_a_cost_gets_the_usual_margin_unless_the_offer_has_another(terms, margin):
    price = typed_for(server_lines(), purchase_net=6000)
    (server,) = servers_of(server_lines(), terms_of(server_prices=[price], usual_margin_percent=25, **terms))
    assert (server.price.margin_percent, server.has_only_cost) == (margin, False)


def test_a_cost_without_any_margin_leaves_the_price_of_the_parts_and_accessories():
    bill = [*server_lines(), bill_line(f"{ESTIMATE_PREFIX}chassis", 3, 300, server=NODES)]
    (server,) = servers_of(bill, terms_of(server_prices=[typed_for(bill, purchase_net=6000)]))
    assert (server.price.unit_net, server.has_only_cost, server.needs_confirmation) == (9300, True, True)
    (changed,) = servers_of(server_lines(modules=6), terms_of(server_prices=[server.source]))
    assert (changed.price.unit_net, changed.has_only_cost) == (10_000, True)


@pytest.mark.parametrize(("cost", "days"), [(None, 10), (6000, 30)])
def test_a_cost_that_is_the_sum_of_the_parts_ends_with_the_first_of_them(cost, days):
    def until(days):
        return {"valid_until": DAY + timedelta(days)}

    edits = [
        {"key": "nodes/chassis", **until(30)},
        {"key": "nodes/module", "purchase_net": 300, **until(10)},
        {"key": "nodes/drive", **until(5)},
    ]
    terms = terms_of(*edits, server_prices=[typed_for(server_lines(), unit_net=10_000, purchase_net=cost)])
    (server,) = servers_of(server_lines(), terms)
    chassis = with_server_price("nodes/chassis", terms.edits[0], server)
    assert (chassis.purchase_net, chassis.valid_until) == (cost or 6600, DAY + timedelta(days))


def parts_of(*amounts):
    return [PricedPart(part="part", count=1, unit_net=price, purchase_net=cost) for price, cost in amounts]


@pytest.mark.parametrize(
    ("amounts", "accessories", "cost", "gap"),
    [
        ([(5000, 4000)], 0, ServerCost(4000, 4000, is_complete=True), None),
        ([(5000, 4000)], 300, ServerCost(4000, 4300), "300.00 of each"),
        ([(5000, 4000), (200, None)], 0, ServerCost(4000, 4200), "200.00 of each"),
        ([(5000, 4000), (None, None)], 0, ServerCost(4000, 4000), "at least 4,000.00"),
        ([(5000, 4000), (401, None)], 0, ServerCost(4000), "at least 4,000.00"),
        ([(None, None)], 300, ServerCost(0), None),
    ],
)
def test_a_servers_cost_says_how_much_of_it_is_known(amounts, accessories, cost, gap):
    assert server_cost(parts_of(*amounts), Decimal(accessories)) == cost
    if gap is None:
        assert cost.describe_gap() is None
    else:
        assert str(cost.describe_gap()).removeprefix("costs ").startswith(gap)


def test_the_seller_is_told_when_a_typed_price_has_moved_or_ended():
    price = typed_for(server_lines(), unit_net=10_000)
    terms = terms_of(server_prices=[price])
    chassis, *parts = server_lines(site="Cork")
    other_model = [replace(chassis, part="tower", key="nodes/tower@Cork"), *parts]
    assert describe_changed_price(terms, server_lines()) is None
    assert describe_changed_price(terms, server_lines(group="backup")) is None
    assert "10,000 has become 11,000" in str(describe_changed_price(terms, server_lines(modules=6)))
    assert str(describe_changed_price(terms, other_model)).startswith("Node (Cork): the server model has changed")
    with_new_price = terms_of(server_prices=[price, typed_for(other_model, unit_net=8000)])
    assert describe_changed_price(with_new_price, other_model) is None
    only_cost = terms_of(server_prices=[typed_for(server_lines(), purchase_net=6000)])
    assert describe_changed_price(only_cost, server_lines(modules=6)) is None
    assert describe_changed_price(terms_of({"key": "nodes/chassis", "unit_net": 4500}), other_model) is None


def test_a_price_for_one_part_counts_as_entered_and_a_quantity_does_not():
    quantity = {"key": "nodes/drive", "quantity": 3}
    terms = terms_of(quantity, {"key": "nodes/module", "purchase_net": 300})
    assert (has_entered_prices(terms), has_entered_prices(terms_of(quantity))) == (True, False)
    assert [line.part for line in priced_lines(terms, server_lines())] == ["module"]


def test_a_change_of_design_names_the_parts_whose_prices_it_gives_up():
    before = deal_of(4, preferences__topology="hci-ceph").design
    (cluster,) = before.configuration.clusters
    (nodes,) = cluster.groups
    keys = [f"nodes/{nodes.cpus.part.id}", f"network/{cluster.switch_sets[0].model.id}"]
    terms = terms_of(*({"key": key, "unit_net": 900} for key in keys))
    assert describe_lost_prices(terms, before, before) is None
    lost = describe_lost_prices(terms, before, replace(before, bill=()))
    assert str(lost).endswith("for the nodes’ processors, and for the switches.")


def shares(field, **amounts):
    """Return the edits into which release 0.4.0 divided an amount for the whole server."""
    return [{"key": f"nodes/{part}", field: amount, "divided": [field]} for part, amount in amounts.items()]


PRICE_SHARES = shares("unit_net", chassis=6000, module=600, drive=1100)
COST_SHARES = shares("purchase_net", chassis=3000, module=300, drive=900)


@pytest.mark.parametrize(
    ("edits", "price", "cost", "is_confirmed"),
    [
        (PRICE_SHARES, 10_600, 7000, True),
        ([*PRICE_SHARES[:2], {"key": "nodes/drive", "quantity": 9}], 10_400, 7000, False),
        (COST_SHARES, 9000, 6000, True),
        (COST_SHARES[:2], 9000, 7000, False),
    ],
)
def test_the_shares_of_an_old_file_add_up_to_its_price_and_only_a_complete_cost_counts(
    edits, price, cost, is_confirmed
):
    (server,) = servers_of(server_lines(), terms_of(*edits))
    assert (server.price.unit_net, server.cost.net, not server.needs_confirmation) == (price, cost, is_confirmed)


def test_the_shares_of_an_old_file_with_one_site_stay_at_the_first():
    bill = [*server_lines(site="Cork"), *server_lines(site="Linz")]
    terms = terms_of(*({**edit, "key": f"{edit['key']}@#1"} for edit in PRICE_SHARES))
    assert [(server.build.key, server.price.unit_net) for server in servers_of(bill, terms)] == [
        ("nodes/chassis@Cork", 10_600)
    ]


@pytest.mark.parametrize(
    ("edits", "stored"),
    [
        (PRICE_SHARES, (USUAL_SERVER, 10_600, 7000)),
        (PRICE_SHARES[:2], (WITHOUT_DRIVES, 8400, 5600)),
        (COST_SHARES, (USUAL_SERVER, None, 6000)),
        ([PRICE_SHARES[0], *COST_SHARES[1:]], (USUAL_SERVER, 10_000, 7000)),
    ],
)
def test_the_shares_of_an_old_file_are_stored_as_one_price_for_the_parts_that_had_one(edits, stored):
    note = {"key": "network/switch", "note": "Top of rack", "margin_percent": 10}
    offer = terms_of(*edits, note)
    project = Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": []}, "offer": offer})
    terms = without_shares(project, find_builds(server_lines(), offer)).offer
    (price,) = terms.server_prices
    assert ((price.counts, price.unit_net, price.purchase_net), price.rows) == (stored, 1)
    assert terms.edits == terms_of(note).edits


def test_the_shares_of_an_old_file_yield_to_a_price_that_was_typed_since():
    offer = terms_of(*PRICE_SHARES, server_prices=[typed_for(server_lines(), unit_net=12_000)])
    project = Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": []}, "offer": offer})
    assert without_shares(project, find_builds(server_lines(), offer)).offer.server_prices == offer.server_prices
