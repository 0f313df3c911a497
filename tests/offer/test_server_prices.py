"""A priced server is one item: no part has an invented price, and a change of its contents has to be confirmed."""

import random
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.prices.partner_files import WHOLE_QUOTE
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.order_checks import is_cable
from wizard.offer.editing.confirmation import confirm_prices
from wizard.offer.editing.grid import enter_in_row, grid_rows, server_builds
from wizard.offer.editing.server_prices import confirm_server_prices
from wizard.offer.items.position_edits import change_position
from wizard.persistence.projects import read_project
from wizard.prices.catalogue.typed_prices import has_prices_to_keep, with_typed_fields
from wizard.sending.copies import copy_for_new_customer

KEPT_BY_0_4 = Path(__file__).parents[1] / "data/releases/96e591b6/kept.rackwright"


def nodes(deal):
    return grid_rows(deal.offer)[0]


def enter(deal, field, value):
    rows = grid_rows(deal.offer)
    deal.apply(enter_in_row(deal.project, rows[0], rows, field, value and Decimal(value), DAY))
    return nodes(deal)


def blockers(deal, key):
    return [str(remark.text) for remark in deal.offer.remarks if remark.level == "blocker" and remark.key == key]


def test_only_the_server_has_a_price_and_deleting_it_restores_those_of_the_parts():
    deal = deal_of(30)
    before = nodes(deal)
    server, *parts = (part.line for part in enter(deal, "unit_net", 20_000).parts)
    assert (server.unit_net, server.is_whole_server) == (20_000, True)
    assert {(part.net, part.in_server_price, part.is_estimate) for part in parts} == {(0, True, False)}
    assert deal.total == deal.design.price.total_net == deal.assessment.offer_total_net
    with pytest.raises(InputFault, match="This server has one price"):
        change_position(deal.project, parts[0], unit_net=Decimal(5))
    assert enter(deal, "unit_net", None).price == before.price


def test_more_memory_costs_the_difference_and_blocks_until_it_is_confirmed():
    deal = deal_of(30).terms(mode="binding", discount_percent=0)
    unpriced = deal_of(30).terms(mode="binding")
    before = nodes(unpriced).price
    key = enter(deal, "unit_net", 20_000).line.key
    assert not any("has changed" in text for text in blockers(deal, key))
    difference = nodes(unpriced.plus("memory_per_node")).price - before
    changed = nodes(deal.plus("memory_per_node"))
    assert difference > 0
    assert (changed.price, changed.is_example) == (20_000 + difference, True)
    assert any("has changed since you priced it" in text for text in blockers(deal, key))
    deal.apply(confirm_server_prices(deal.project, server_builds(grid_rows(deal.offer)), [key], DAY))
    assert (nodes(deal).price, nodes(deal).is_example) == (20_000 + difference, False)
    assert len(deal.project.offer.server_prices) == 1


def test_a_cost_follows_the_margin_of_the_offer_and_stays_with_the_vendor():
    deal = deal_of(30).terms(margin_percent=20)
    assert enter(deal, "purchase_net", "12345.60").price == 15_432
    assert nodes(deal.terms(margin_percent=40)).price == 20_576
    for offer in (
        make_offer(deal.project, deal.assessment, on=DAY),
        make_offer(deal.send().project, deal.assessment, on=DAY),
    ):
        assert "12345" not in offer.project.model_dump_json() + repr(offer.sized.bill)
        assert Deal(offer.project).total == deal.total


def test_a_cost_without_a_margin_and_an_old_kept_price_are_not_confirmed():
    deal = deal_of(30).terms(mode="binding")
    key = enter(deal, "purchase_net", 9_000).line.key
    assert any("has only a cost" in text for text in blockers(deal, key))
    enter(deal, "unit_net", 12_000)
    sizer = Sizer(with_typed_fields(deal.sizer.catalogue, deal.offer, DAY, ENGLISH), deal.sizer.rulebook)
    project = deal_of(30).project
    for days, is_old in ((30, False), (31, True)):
        later = DAY + timedelta(days=days)
        assert (
            grid_rows(make_offer(project, sizer.size(project, later, depth="offered"), on=later))[0].is_example
            == is_old
        )


def test_the_margin_of_a_row_is_what_its_discount_leaves():
    deal = deal_of(30)
    enter(deal, "purchase_net", 8_000)
    enter(deal, "margin_percent", 20)
    assert enter(deal, "selling_discount_percent", 10).margin_percent == Decimal("11.1")
    assert enter(deal, "margin_percent", 20).margin_percent == 20


def test_a_kept_price_holds_for_the_same_build_and_changes_no_design():
    first = deal_of(45)
    enter(first, "unit_net", 19_999)
    catalogue = with_typed_fields(first.sizer.catalogue, first.offer, DAY, ENGLISH)
    assert not has_prices_to_keep(first.offer, catalogue)
    sizer = Sizer(catalogue, first.sizer.rulebook)
    same = nodes(deal_of(45).use_prices(sizer))
    assert (same.price, same.is_example) == (19_999, False)
    small = deal_of(12)
    total = small.total
    assert small.use_prices(sizer).total == total


def model_of(deal):
    return deal.hardware.clusters[0].groups[0].chassis_id


@pytest.mark.parametrize(("before", "after"), [(28, 34), (45, 10)])
def test_a_priced_server_keeps_its_model_and_a_cheaper_one_is_offered(before, after):
    deal = deal_of(before, rules={"kept.surcharge": 1}).type_server_price(30_000)
    priced = model_of(deal)
    deal.answer({"workload.groups.0.count": after})
    assert model_of(deal) == priced != model_of(deal_of(after))
    assert nodes(deal).line.is_whole_server
    assert not deal.design.blockers
    redesign = deal.redesign()
    assert str(redesign.details).endswith("This gives up your prices for the nodes as a whole.")
    assert deal.apply(redesign.project).total == redesign.total_net == deal_of(after).total
    assert any("no longer applies" in str(remark.text) for remark in deal.offer.remarks)
    assert not any("no longer applies" in str(remark.text) for remark in deal.type_server_price(9_000).offer.remarks)


def test_a_budget_leaves_a_priced_server_alone():
    deal = deal_of(45).type_server_price(34_300)
    before = deal.hardware
    assert deal.answer({"budget.net": 90_000}).hardware == before


def test_a_price_of_0_5_keeps_its_model_without_stored_hardware():
    deal = Deal(read_project(KEPT_BY_0_4.parents[1] / "a4f85c43/priced-server.rackwright"))
    priced = model_of(deal)
    assert model_of(deal.answer({"workload.groups.0.count": 10})) == priced


@pytest.mark.slow
def test_only_the_priced_cluster_of_a_fleet_keeps_its_model():
    deal = deal_of(45, "branch", rules={"kept.surcharge": 1}).type_server_price(30_000)
    priced = model_of(deal)
    deal.answer({"workload.groups.0.count": 10, "workload.groups.1.count": 3})
    assert [cluster.groups[0].chassis_id == priced for cluster in deal.hardware.clusters] == [True, False]


def test_a_model_that_cannot_carry_the_vms_gives_way():
    deal = deal_of(6).type_server_price(9_000).answer({"workload.groups.0.memory": "400 GiB"})
    assert not nodes(deal).line.is_whole_server
    assert not deal.design.blockers
    assert any("no longer applies" in str(remark.text) for remark in deal.offer.remarks)


def test_a_copy_for_another_customer_takes_the_price_for_the_same_build_only():
    deal = deal_of(30)
    enter(deal, "unit_net", 20_000)
    copy = Deal(deal.project.model_copy(update={"offer": copy_for_new_customer(deal.project, ENGLISH).offer}))
    assert nodes(copy).price == 20_000
    assert not nodes(copy.plus("memory_per_node")).line.is_whole_server


def test_the_shares_of_release_0_4_become_one_price():
    deal = Deal(read_project(KEPT_BY_0_4))
    price = nodes(deal).price
    assert [part.line.in_server_price for part in nodes(deal).priced_parts][:2] == [False, True]
    deal.answer({"customer.name": "Example Ltd"})
    assert not any(edit.divided for edit in deal.project.offer.edits)
    assert (nodes(deal).price, nodes(deal).is_example) == (price, False)


@pytest.mark.parametrize("has_server_price", [False, True])
def test_a_promised_warranty_is_asked_about_in_every_kind_of_offer(has_server_price):
    deal = deal_of(30).terms(warranty="3 years on site")
    if has_server_price:
        enter(deal, "unit_net", 20_000)
    assert {deal.terms(mode=mode).total for mode in ("indication", "binding", "tender")} == {deal.total}
    assert any("warranty" in str(remark.text) for remark in deal.offer.remarks if remark.level == "blocker")
    deal.apply(confirm_prices(deal.project, deal.offer, DAY))
    assert not any("warranty" in str(remark.text) for remark in deal.offer.remarks if remark.level == "blocker")


@pytest.mark.slow
@pytest.mark.thinned(first=3)
@pytest.mark.parametrize("seed", range(6))
def test_every_price_that_does_not_block_was_typed_or_confirmed_for_that_item(seed):
    dice = random.Random(seed)
    deal = deal_of(dice.choice([20, 45]), *dice.choice([(), ("branch",), ("standby",)])).terms(mode="binding")
    stated = set()
    for _ in range(8):
        rows = grid_rows(deal.offer)
        row = dice.choice([row for row in rows if row.build is not None])
        action = dice.choice(["type", "type", "confirm", "vms", "vms", "send"])
        if action == "type":
            price = Decimal(dice.randrange(20_000, 40_000))
            deal.apply(enter_in_row(deal.project, row, rows, "unit_net", price, DAY))
            stated.add((str(row.build.counts), price))
        elif action == "confirm" and row.line.is_whole_server:
            deal.apply(confirm_server_prices(deal.project, server_builds(rows), [row.line.key], DAY))
            stated.add((str(row.build.counts), row.price))
        elif action == "vms":
            deal.answer({"workload.groups.0.count": dice.randrange(15, 60)})
        elif action == "send" and deal.offer.draft and not deal.design.blockers:
            deal.send().answer({"next_revision": "size-again"})
        blocked = {
            remark.key
            for remark in deal.offer.remarks
            if remark.level == "blocker" and "pric" in str(remark.text) and "warranty" not in str(remark.text)
        }
        counts = {build.key: str(build.counts) for build in server_builds(grid_rows(deal.offer))}
        for line in deal.offer.lines:
            if line.goods and line.net and line.key not in blocked and not is_cable(line, deal.offer):
                assert (counts.get(line.key), line.unit_net) in stated
        assert deal.total == deal.assessment.offer_total_net


def test_a_typed_price_keeps_the_cost_of_a_quoted_server_with_added_parts(tmp_path):
    deal = deal_of(60).use_quote(tmp_path, WHOLE_QUOTE[:1]).plus("drives_per_node").type_server_price(180)
    nodes = grid_rows(deal.offer)[0]
    assert nodes.cost >= 30_000
    assert nodes.margin_percent < 0


def test_a_cost_alone_leaves_the_total():
    deal = deal_of(30)
    before = deal.total
    rows = grid_rows(deal.offer)
    deal.apply(enter_in_row(deal.project, rows[0], rows, "purchase_net", Decimal(9000), DAY))
    nodes = grid_rows(deal.offer)[0]
    assert (deal.total, nodes.price, nodes.cost) == (before, rows[0].price, 9000)


def enter_cells(deal, group, **cells):
    for field, value in cells.items():
        rows = grid_rows(deal.offer)
        row = next(row for row in rows if row.line.group == group)
        deal.apply(enter_in_row(deal.project, row, rows, field, Decimal(value), DAY))
    return next(row for row in grid_rows(deal.offer) if row.line.group == group)


@pytest.mark.parametrize("margin", ["margin_percent", "usual_margin_percent"])
@pytest.mark.parametrize("is_saved", [False, True])
def test_a_subscription_gets_the_margin_only_once_its_cost_reaches_the_public_price(margin, is_saved):
    deal = deal_of(12).terms(**{margin: Decimal(20)})
    assert enter_cells(deal, "subscriptions", purchase_net=369).price == 370
    assert "reached the list price" not in str(deal.offer.remarks)
    if is_saved:
        enter_cells(deal, "subscriptions", unit_net=370)
        catalogue = with_typed_fields(deal.sizer.catalogue, deal.offer, DAY, ENGLISH)
        deal = deal_of(12, sizer=replace(deal.sizer, catalogue=catalogue)).terms(**{margin: Decimal(20)})
        assert enter_cells(deal, "subscriptions").price == 370
    assert enter_cells(deal, "subscriptions", purchase_net=370).price == Decimal("462.50")
    assert "reached the list price" in str(deal.offer.remarks)
    assert "reached the list price" not in str(make_offer(deal.project, deal.assessment, on=DAY).remarks)


@pytest.mark.parametrize(
    ("cells", "ended"),
    [
        ({"selling_discount_percent": 5}, "your discount no longer applies"),
        ({"purchase_net": 9000, "margin_percent": 25}, "your cost and your margin no longer apply"),
    ],
)
def test_another_model_ends_a_rows_cells_and_names_them(cells, ended):
    deal = deal_of(12)
    enter_cells(deal, "nodes", **cells)
    deal.answer({"preferences.platform": "sr655-v3"})
    assert enter_cells(deal, "nodes").discount_percent is None
    assert f"Node: the server model has changed, so {ended}." in [str(remark.text) for remark in deal.offer.remarks]
