"""A position whose quantity or term differs from the bid's gets no price until the bidder decides."""

from decimal import Decimal

import pytest

from tests.support.tender.small_forms import BID, assign, decide, form_of, schedule_of
from wizard.model.values.faults import InputFault
from wizard.offer.items.position_edits import add_position
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import schedule_blockers, schedule_tasks

HEAD = "Item | Description | Qty | Unit | Unit price | Total"


def form_with(tmp_path, cells, head=HEAD):
    return form_of(tmp_path, head, f"1 | {cells}", "2 | Desk | 1")


def with_blocks(form, keys, project=BID):
    for key in keys.split():
        project = assign(form, project, key, "1")
    return project


def first_row(form, project):
    return schedule_of(form, project).rows[0]


def differences_of(row):
    return [(difference.kind, difference.asked, difference.offered) for difference in row.differences]


@pytest.mark.parametrize(
    ("keys", "cells", "price"),
    [
        ("rack", "Goods | 1 | lump sum", 200),
        ("rack", "Goods | 1 | set", 200),
        ("rack", "Goods | 2 | Satz", 100),
        ("rack", "Goods per year | 2 | each", 100),
        ("rack shelf", "Goods | 5 | each", 640),
        ("setup", "Goods | 1 | each", 3600),
        ("setup", "Goods | 4 | days", 900),
        ("rental", "Goods | 2 | years", 600),
        ("rental", "Goods | 1 | each", 1200),
        ("pve", "Goods | 36 | months", Decimal("92.50")),
        ("pve", "Goods | 9 | node-years", 370),
        ("pve", "Goods | 108 | node-months", Decimal("30.83")),
        ("pve", "Goods for years 2 to 4 | 3 | each", 1110),
        ("pve", "Goods per year | 3 | each", 370),
        ("pve", "Goods per month | 3 | each", Decimal("30.83")),
        ("pve", "Goods | 3 | each | | =C2*E2*3", 370),
        ("pve", "Goods | 3 | each | | =C2*E2*36", Decimal("30.83")),
        ("pve", "Goods per month | 3 | each | | =C2*E2*12", Decimal("30.83")),
        ("pve", "Goods | 1 | lump sum | | =E2*3", 1110),
    ],
)
def test_an_equal_quantity_and_term_give_a_price(tmp_path, keys, cells, price):
    """The subscriptions of three nodes cost 370 a year each, for three years."""
    form = form_with(tmp_path, cells)
    row = first_row(form, with_blocks(form, keys))
    assert (differences_of(row), [cell.price for cell in row.prices]) == ([], [price])


@pytest.mark.parametrize(
    ("keys", "cells", "differences"),
    [
        ("rack", "Goods | 1 | each", [("quantity", 1, 2)]),
        ("nodes", "Goods | 5 | Set", [("quantity", 5, 3)]),
        ("nodes", "Goods | 5 System |", [("quantity", 5, 3)]),
        ("nodes", "Goods | five | each", [("quantity", 5, 3)]),
        ("nodes", "Goods | 0 | each", [("quantity", 0, 3)]),
        ("nodes", "Goods | 3 | years", [("quantity", 3, 3)]),
        ("rack", "Goods | 5 | lump sum", [("quantity", 5, 2)]),
        ("rack", "Goods | 2 | days", [("quantity", 2, 2)]),
        ("switches cables", "Goods | 19 | each", [("quantity", 19, 2)]),
        ("cables rack", "Goods | 19 | each", [("quantity", 19, 2)]),
        ("nodes switches", "Goods | 2 | each", [("quantity", 2, 3)]),
        ("setup", "Goods | 1 | day", [("quantity", 1, 4)]),
        ("setup", "Goods | 2 | each", [("quantity", 2, 4)]),
        ("setup", "Goods | 4 | hours", [("quantity", 4, 4)]),
        ("rental", "Goods | 3 | years", [("term", 36, 24)]),
        ("pve", "Goods | 4 | years", [("term", 48, 36)]),
        ("pve", "Goods for years 2 to 3 | 3 | each", [("term", 24, 36)]),
        ("pve", "Goods for 2 years | 6 | node-years", [("term", 24, 36)]),
        ("pve", "Goods | 12 | node-years", [("quantity", 4, 3)]),
        ("pve", "Goods for one year | 4 | each", [("term", 12, 36), ("quantity", 4, 3)]),
        ("pve", "Goods | 3 | each | | =C2*E2*2", [("term", 24, 36)]),
        ("pve", "Goods | 3 | each | | =C2*E2*11", [("term", 132, 36)]),
        ("pve", "Goods | 3 | each | | =C2*E2*12", [("term", 12, 36)]),
        ("pve", "Goods per month | 3 | each | | =C2*E2*6", [("term", 6, 36)]),
    ],
)
def test_another_quantity_or_term_leaves_the_position_empty(tmp_path, keys, cells, differences):
    form = form_with(tmp_path, cells)
    row = first_row(form, with_blocks(form, keys))
    assert (differences_of(row), row.prices) == (differences, ())


def test_a_column_for_each_year_states_the_term(tmp_path):
    form = form_with(tmp_path, "Hotline | 1", head="Item | Description | Qty | Year 1 | Year 2")
    assert differences_of(first_row(form, BID)) == [("term", 24, 36)]


def test_twelve_months_in_each_year_of_the_bid_are_its_whole_term(tmp_path):
    project = add_position(BID, "Uplink", id="uplink", per="year", unit="month", quantity=12, unit_net=80)
    assert first_row(form_with(tmp_path, "Uplink | 36 | months"), project).prices[0].price == 80
    (difference,) = first_row(form_with(tmp_path, "Uplink | 30 | months"), project).differences
    assert (difference.asked, difference.offered, choices.can_adopt(difference)) == (30, 36, False)
    assert "30 months, and your bid has 36 months" in str(difference.text)


def test_an_item_that_is_sold_by_the_year_takes_the_buyers_months_as_years(tmp_path):
    project = add_position(BID, "Uplink", id="uplink", unit="year", quantity=2, unit_net=960)
    form = form_with(tmp_path, "Uplink | 36 | months")
    (difference,) = first_row(form, project).differences
    assert first_row(form, choices.adopt_buyers_figure(project, difference)).prices[0].price == 80


@pytest.mark.parametrize(("lots", "prices"), [(400, [Decimal("0.50")]), (50_000, [])])
def test_a_unit_price_that_rounds_to_nothing_is_not_written(tmp_path, lots, prices):
    form = form_with(tmp_path, f"Rack | {lots} | lump sum")
    row = first_row(form, decide(form, BID, choices.use_buyers_quantity, "1"))
    assert [cell.price for cell in row.prices] == prices


@pytest.mark.parametrize(
    ("cells", "is_assumed"),
    [("Goods | 3 | each", True), ("Goods per year | 3 | each", False), ("Goods | 9 | node-years", False)],
)
def test_the_bids_term_is_named_only_where_the_form_has_none(tmp_path, cells, is_assumed):
    form = form_with(tmp_path, cells)
    assert first_row(form, with_blocks(form, "pve rack")).assumed_years == (3 if is_assumed else None)


@pytest.mark.parametrize(
    ("cells", "price", "added_net"),
    [
        ("Rack | 5 | each", 100, 300),
        ("Installation | 6 | days", 900, 1800),
        ("Rental | 3 | years", 600, 600),
    ],
)
def test_the_bid_can_take_the_buyers_quantity_of_an_item(tmp_path, cells, price, added_net):
    form = form_with(tmp_path, cells)
    before = schedule_of(form)
    (difference,) = before.rows[0].differences
    assert choices.can_adopt(difference)
    after = schedule_of(form, choices.adopt_buyers_figure(BID, difference))
    assert (after.rows[0].prices[0].price, after.offer.total_net - before.offer.total_net) == (price, added_net)


@pytest.mark.parametrize(
    ("keys", "cells", "can_adopt"),
    [
        ("pve", "Goods | 5 | years", True),
        ("pve", "Goods | 6 | years", False),
        ("pve", "Goods | 18 | months", False),
        ("nodes", "Goods | 12 | each", False),
        ("rack shelf", "Goods | 12 | each", False),
        ("setup", "Goods | 12 | hours", False),
    ],
)
def test_the_bid_takes_only_a_term_that_can_be_bought_or_one_items_quantity(tmp_path, keys, cells, can_adopt):
    form = form_with(tmp_path, cells)
    (difference,) = first_row(form, with_blocks(form, keys)).differences
    assert choices.can_adopt(difference) == can_adopt


def test_dividing_by_the_buyers_quantity_keeps_the_total_until_the_difference_changes(tmp_path):
    form = form_with(tmp_path, "Rack | 5 | each")
    assert any("Position 1" in str(blocker) for blocker in schedule_blockers(schedule_of(form)))
    project = decide(form, BID, choices.use_buyers_quantity, "1")
    schedule = schedule_of(form, project)
    assert (schedule.rows[0].prices[0].price, schedule.total) == (40, 200)
    assert any("Position 1" in str(task) for task in schedule_tasks(schedule))
    assert first_row(form, decide(form, project, choices.stop_dividing, "1")).state == "differs"
    assert first_row(form_with(tmp_path, "Rack | 4 | each"), project).state == "differs"


def test_dividing_in_one_year_leaves_a_yearly_block_in_the_other(tmp_path):
    """The form has two years, and the bid three. Each position then pays half of 3,600."""
    form = form_of(tmp_path, HEAD, "1 | Hypervisor subscription, year 1 | 3", "2 | Hypervisor subscription, year 2 | 3")
    project = choices.change_choices(BID, unassigned=())
    rows = schedule_of(form, decide(form, project, choices.use_buyers_quantity, "1")).rows
    assert [(row.state, row.amount) for row in rows] == [("priced", 1665), ("differs", 0)]


def test_an_entered_term_has_limits_and_can_be_taken_back(tmp_path):
    form = form_with(tmp_path, "Hotline | 1 | each")
    assert choices.can_enter_term(first_row(form, BID))
    for months in (0, 241):
        with pytest.raises(InputFault, match="up to 20 years"):
            decide(form, BID, choices.enter_term, "1", months)
    project = decide(form, BID, choices.enter_term, "1", 1)
    assert differences_of(first_row(form, project)) == [("term", 1, 36)]
    assert decide(form, project, choices.enter_term, "1", None) == BID


def test_a_lump_sum_of_the_bid_is_compared_with_several_days(tmp_path):
    project = add_position(BID, "Workshop", id="workshop", unit="lump", quantity=1, unit_net=900)
    (difference,) = first_row(form_with(tmp_path, "Workshop | 5 | days"), project).differences
    assert str(difference.text) == "The buyer asks for 5 days, and your bid has a lump sum."
    assert not choices.can_adopt(difference), "that would multiply the lump sum"


@pytest.mark.parametrize(("nodes", "differences"), [(3, []), (4, [("quantity", 4, 3)])])
def test_one_cluster_of_several_nodes_is_compared_by_its_nodes(tmp_path, nodes, differences):
    form = form_with(tmp_path, f"Cluster of {nodes} nodes | 1 | set")
    (block,) = (block for block in schedule_of(form, BID).blocks if block.kind == "nodes")
    assert differences_of(first_row(form, with_blocks(form, block.key))) == differences


def test_a_pair_is_two(tmp_path):
    form = form_with(tmp_path, "Goods | 1 | pair")
    assert differences_of(first_row(form, with_blocks(form, "rack"))) == []
