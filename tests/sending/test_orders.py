"""The orders for a won deal: every purchased item once, at its supplier's cost and in that currency."""

import csv
from dataclasses import replace
from decimal import Decimal

import openpyxl
import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from tests.support.features import project_with, seeded_triples
from wizard.api import change_project, follow_up
from wizard.documents.offer.supplier_request import supplier_request
from wizard.model.inputs.held_subscriptions import anniversary
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.exchange import ExchangeRate, ExchangeRates
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.items.position_edits import change_position
from wizard.persistence.projects import write_project
from wizard.sending.orders import find_orders
from wizard.sending.status import with_revision_outcome

pytestmark = pytest.mark.slow
RATE = Decimal("0.9")
ITEMS = [
    {
        "id": "own-1",
        "text": "Firewall for Example Works",
        "group": "other",
        "quantity": 2,
        "purchase_net": 700,
        "unit_net": 900,
        "price_source": "North, FW-1",
        "number": "FW-100",
    },
    {"id": "own-2", "text": "Workshop", "group": "services", "quantity": 1, "purchase_net": 500, "unit_net": 1200},
    {"id": "own-3", "text": "Second firewall", "group": "other", "quantity": 1, "unit_net": 900, "kind": "optional"},
    {"id": "own-4", "text": "Monitoring", "group": "other", "quantity": 1, "unit_net": 90, "per": "month"},
]


def supplied_sizer():
    """Return a sizer whose switches and cables come from South, in USD, and everything else from North."""
    catalogue = SIZER.catalogue
    south = {part.id for name in ("switches", "cables") for part in catalogue.groups[name]}

    def priced(part):
        fields = {"purchase_net": to_cents(part.price.net * Decimal("0.77")), "confidence": "A", "indicative": False}
        fields |= {"source": "list.csv", "currency": "USD" if part.id in south else None}
        return part.model_copy(update={"price": part.price.model_copy(update=fields)})

    lists = [
        PriceMapping(supplier=name, supplied={part: f"{name[0]}-{part}" for part in parts})
        for name, parts in (("South", south), ("North", catalogue.parts.keys() - south))
    ]
    rates = ExchangeRates((ExchangeRate(source="USD", target="EUR", rate=RATE, date=DAY),))
    groups = {name: tuple(map(priced, parts)) for name, parts in catalogue.groups.items()}
    return replace(SIZER, catalogue=catalogue.replaced(groups, price_lists=lists, rates=rates, indicative=False))


@pytest.fixture(scope="module")
def sizer():
    return supplied_sizer()


@pytest.fixture
def deal(sizer):
    return deal_of(30, customer__name="Example Works Ltd", offer__positions=ITEMS).use_prices(sizer)


def won(deal):
    return with_revision_outcome(deal.send().project, "A", "accepted")


def orders_of(deal):
    return find_orders(won(deal), ENGLISH)[1]


def assert_orders_cost_what_the_offer_does(deal):
    offer = deal.offer
    lines = {line.position: line for line in offer.lines}
    costs = [cost for cost in offer.costing.lines if cost.counted and lines[cost.position].group != "services"]
    expected = sum((cost.cost_net or 0) * (offer.years if cost.per == "year" else 1) for cost in costs)
    costs = [cost for cost in costs if lines[cost.position].key != "own-4"]
    rows = [row for rows in orders_of(deal).values() for row in rows]
    total = sum(
        row.quantity * to_cents(row.cost * (RATE if row.currency == "USD" else 1)) * (row.years or 1)
        for row in rows
        if row.cost
    )
    assert (total, sum(row.quantity for row in rows)) == (expected, sum(cost.quantity for cost in costs))
    return rows


@pytest.mark.parametrize("features", seeded_triples(10), ids=" + ".join)
def test_every_purchased_item_is_in_one_order_and_they_add_up_to_the_cost(sizer, features):
    assert assert_orders_cost_what_the_offer_does(Deal(project_with(20, *features), sizer))


def test_each_supplier_has_its_numbers_and_costs_in_its_own_currency(deal, sizer):
    orders = orders_of(deal)
    assert {(row.supplier_number[:2], row.currency) for row in orders["South"]} == {("S-", "USD")}
    assert all(row.cost == sizer.catalogue.parts[row.supplier_number[2:]].price.purchase_net for row in orders["South"])
    firewall = next(row for row in orders["North"] if row.supplier_number == "FW-1")
    assert (firewall.number, firewall.total, firewall.description) == ("FW-100", 1400, "Firewall for Customer")
    assert {row.years for row in orders["North"]} == {None, deal.offer.years}
    assert not any(words in str(orders) for words in ("Workshop", "Monitoring", "Second firewall", "Example Works"))


def test_an_offer_in_another_currency_orders_in_the_suppliers(deal):
    expected = orders_of(Deal(deal.project, deal.sizer))["South"]
    assert orders_of(deal.terms(currency={"code": "CHF", "rate": "0.93", "date": DAY}))["South"] == expected


def test_a_typed_selling_price_leaves_a_servers_parts_with_their_suppliers(deal):
    expected = orders_of(Deal(deal.project, deal.sizer))["North"]
    assert orders_of(deal.type_server_price(50_000))["North"] == expected


def test_a_server_with_a_typed_cost_is_ordered_whole_and_not_from_the_lists_supplier(deal):
    grid = grid_rows(deal.offer)
    nodes = next(row for row in grid if row.block is not None and row.priced_parts)
    deal.apply(enter_in_row(deal.project, nodes, grid, "purchase_net", Decimal(12_345), DAY))
    unsent = Deal(deal.project, deal.sizer)
    assert_orders_cost_what_the_offer_does(deal)
    orders = orders_of(unsent)
    assert [row.quantity for row in orders[""] if row.cost == 12_345] == [deal.design.node_count]
    assert any("included in the server" in row.description and row.cost is None for row in orders[""])
    assert "included in the server" not in str(orders["North"])


def test_a_typed_cost_goes_to_the_supplier_that_it_names(deal):
    cable = next(line for line in deal.offer.lines if line.part.startswith("cable-"))
    deal.apply(change_position(deal.project, cable, purchase_net=Decimal(111), price_source="West, W-7"))
    assert [(row.supplier_number, row.cost, row.currency) for row in orders_of(deal)["West"]] == [("W-7", 111, "EUR")]


def test_sites_are_numbered(sizer):
    orders = orders_of(deal_of(20, "standby").use_prices(sizer))
    assert {"Location 1", "Location 2"} <= {row.site for row in orders["North"]}
    assert "Depot" not in str(orders)


def test_quote_writes_one_file_for_each_supplier_without_the_catalogue(deal, tmp_path):
    path = tmp_path / "deal.rackwright"
    write_project(won(deal), path)
    run_command("quote", path, "--orders", "--out", tmp_path / "out", "--formats", "xlsx,csv")
    names = {file.name.partition("_RevA_")[2] for file in (tmp_path / "out").iterdir()}
    assert names == {f"{name}_order.{kind}" for name in ("North", "South", "no-supplier") for kind in ("xlsx", "csv")}
    with next(tmp_path.glob("out/*South*.csv")).open(encoding="utf-8-sig") as file:
        total = sum(Decimal(row["Total, net"]) for row in csv.DictReader(file))
    cells = list(openpyxl.load_workbook(next(tmp_path.glob("out/*South*.xlsx"))).active.values)
    assert (cells[0][0], *cells[-1][-2:]) == ("Order to South", float(total), "USD")
    assert "North" not in str(cells)


def test_orders_need_an_accepted_revision(deal):
    with pytest.raises(InputFault, match="that the customer has accepted"):
        find_orders(deal.send().project, ENGLISH)


def test_the_request_has_the_purchased_articles_but_not_the_sellers_work(deal):
    texts = [str(line.text) for line in supplier_request(deal.offer, ENGLISH).lines if line.own]
    assert texts == ["Firewall for Customer"]


def test_the_order_for_a_renewed_article_states_its_period(sizer):
    licence = {**ITEMS[0], "text": "Endpoint licence", "per": "year"}
    due = anniversary(DAY, 1)
    sale = won(deal_of(6, offer__positions=[licence], budget__subscription_years=1).use_prices(sizer))
    renewal = Deal(change_project(follow_up(sale, due, sizer), {"existing.renewal_only": True}), sizer)
    row = next(row for row in orders_of(renewal)["North"] if row.supplier_number == "FW-1")
    assert f"Renewal of 2: {ENGLISH.day(due)} to " in row.description


def test_an_added_article_has_no_guessed_site(sizer):
    orders = orders_of(deal_of(20, "standby", offer__positions=ITEMS).use_prices(sizer))
    assert [row.site for row in orders["North"] if row.supplier_number == "FW-1"] == ["to be advised"]
