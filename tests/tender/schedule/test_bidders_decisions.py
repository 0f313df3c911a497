"""What the bidder's decisions do to the positions, to the bid's total and to the final files."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.tender.schedules import block_named, read_form
from tests.support.tender.small_forms import (
    BID,
    HEAD,
    RACKS,
    SHELVES,
    WHOLE_BID,
    assign,
    contents,
    decide,
    form_of,
    schedule_of,
    write_sheets,
    written,
)
from wizard.model.values.faults import InputFault
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import rounding_note, total_lines
from wizard.tender.schedule.pricing import price_schedule
from wizard.tender.schedule.use import use_schedule

WITH_UNITS = "Item | Description | Qty | Unit | Unit price | Total"
DESK = "2.1 | Desk | 4"
OPTION = "3.1 | Optional: more | 2"


def type_price(form, project, name, price):
    return decide(form, project, choices.type_price, name, Decimal(price))


def offer_unit(form, project, name, key):
    return decide(form, project, choices.offer_unit_of, name, block_named(schedule_of(form, project), key))


def added_net(form, project):
    return schedule_of(form, project).offer.total_net - schedule_of(form).offer.total_net


def added_items(project):
    return project.offer.positions[len(BID.offer.positions) :]


def test_a_block_leaves_its_position_for_the_one_that_the_bidder_chooses(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, SHELVES, DESK)
    project = assign(form, choices.confirm_prices(BID, schedule_of(form)), "shelf", "2.1")
    assert contents(form, project) == [["rack"], [], ["shelf"]]
    project = assign(form, project, "rack", "2.1")
    assert contents(form, project) == [[], [], ["rack", "shelf"]]
    project = decide(form, project, choices.take_out, "2.1", [block_named(schedule_of(form), "rack")])
    assert contents(form, project) == [[], [], ["shelf"]]


def test_one_year_of_a_block_can_be_taken_out_beside_another_block(tmp_path):
    form = form_of(tmp_path, HEAD, *(f"{year} | Hypervisor subscription, year {year} | 3" for year in (1, 2)))
    project = assign(form, choices.change_choices(BID, unassigned=()), "rack", "1")
    assert contents(form, project) == [["pve", "rack"], ["pve"]]
    year = schedule_of(form, project).rows[0].blocks[0]
    assert contents(form, decide(form, project, choices.take_out, "1", [year])) == [["rack"], ["pve"]]


def test_only_a_yearly_block_stays_in_one_year_when_it_is_ticked_in_another(tmp_path):
    form = form_of(tmp_path, HEAD, "1 | Goods, year 1 | 1", "2 | Goods, year 2 | 1", "3 | Goods | 1")
    project = BID
    for key in ("hotline", "console"):
        project = assign(form, assign(form, project, key, "1"), key, "2")
    assert contents(form, project) == [["hotline"], ["hotline", "console"], []]
    assert contents(form, assign(form, project, "hotline", "3")) == [[], ["console"], ["hotline"]]
    year = next(block for block in schedule_of(form, project).rows[1].blocks if block.key == "hotline")
    assert contents(form, decide(form, project, choices.take_out, "2", [year])) == [["hotline"], ["console"], []]


def test_an_item_on_request_needs_a_position_and_leaves_that_without_a_price(tmp_path):
    offer = schedule_of(form_of(tmp_path, HEAD, RACKS)).offer

    def on_request(line):
        return replace(line, on_request=True, net=Decimal(0), unit_net=Decimal(0)) if line.key == "shelf" else line

    groups = tuple(replace(group, lines=tuple(map(on_request, group.lines))) for group in offer.groups)
    offer = replace(offer, groups=groups)
    form = form_of(tmp_path, HEAD, RACKS, DESK)
    assert "shelf" in [block.key for block in price_schedule(form, offer, BID.tender_schedule).unassigned]
    with_shelves = assign(form, BID, "shelf", "1.1").tender_schedule
    assert price_schedule(form, offer, with_shelves).rows[0].state == "unpriced"


def test_a_position_without_charge_gets_no_proposal(tmp_path):
    form = form_of(tmp_path, HEAD, "1 | Sofa | 1", DESK)
    project = decide(form, BID, choices.clear_position, "1", "no-charge")
    project = add_position(project, "Sofa", id="sofa", quantity=1, unit_net=500)
    assert contents(form, project)[0] == []


def test_decisions_follow_equal_texts_by_their_numbers_into_an_amended_form(tmp_path):
    form = form_of(tmp_path, HEAD, "1 | Goods | 2", "2 | Goods | 3")
    project = assign(form, assign(form, BID, "rack", "1"), "shelf", "2")
    assert contents(form_of(tmp_path, HEAD, DESK, "2 | Goods | 3", "1 | Goods | 2"), project) == [
        [],
        ["shelf"],
        ["rack"],
    ]
    assert contents(form_of(tmp_path, HEAD, DESK, "2 | Goods | 3"), project) == [[], ["shelf"]]
    assert contents(form_of(tmp_path, HEAD, "1 | Goods | 2", DESK), project) == [["rack"], []]


def test_a_typed_price_adds_one_item_and_a_second_one_replaces_it(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, DESK)
    project = type_price(form, type_price(form, BID, "2.1", 300), "2.1", 250)
    assert (written(form, project)["E3"], added_net(form, project), len(added_items(project))) == (1000, 1000, 1)
    assert schedule_of(form, project).entered_net == 1000
    assert decide(form, project, choices.clear_position, "2.1") == BID


@pytest.mark.parametrize(("name", "price"), [("1.1", 300), ("2.1", -1), ("2.1", 10**9 + 1)])
def test_a_price_cannot_be_typed_over_an_item_of_the_bid_or_out_of_range(tmp_path, name, price):
    with pytest.raises(InputFault):
        type_price(form_of(tmp_path, HEAD, RACKS, DESK), BID, name, price)


def test_emptying_a_position_leaves_the_bidders_own_item_in_the_bid(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, DESK)
    project = decide(form, BID, choices.clear_position, "1.1")
    assert (contents(form, project), project.offer) == ([[], []], BID.offer)


@pytest.mark.parametrize(
    ("cells", "quantity", "unit"),
    [
        ("4 | days", 4, "day"),
        ("9 | node-years", 9, "piece"),
        ("lump sum |", 1, "lump"),
        ("4 | days | | =E3", 1, "lump"),
        ("4 | days | | =C3*E3*3", 12, "piece"),
    ],
)
def test_an_added_item_is_sold_as_often_as_the_form_counts_its_price(tmp_path, cells, quantity, unit):
    form = form_of(tmp_path, WITH_UNITS, RACKS, f"2.1 | Desk | {cells}")
    (item,) = added_items(type_price(form, BID, "2.1", 250))
    assert (item.quantity, item.unit, item.unit_net) == (quantity, unit, 250)


def test_an_option_with_a_typed_price_is_in_no_total(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, DESK, OPTION)
    schedule = schedule_of(form, type_price(form, BID, "3.1", 250))
    assert (schedule.rows[2].amount, schedule.total, schedule.entered_net, schedule.rounding) == (500, 200, 0, 0)


@pytest.mark.parametrize(
    ("cells", "price"),
    [
        ("more for 2 years | 1 | each", 740),
        ("more per year | 1 | each", 370),
        ("more per month | 1 | each", Decimal("30.83")),
        ("more | 2 | years", 1110),
        ("more | 2 | each | | =C3*E3*3", 370),
        ("more for 2 years | lump sum |", 740),
    ],
)
def test_an_option_costs_one_unit_for_the_time_that_one_price_covers(tmp_path, cells, price):
    """A subscription costs 370 a year. In a position by years, the unit is the year of all three nodes."""
    form = form_of(tmp_path, WITH_UNITS, RACKS, f"3.1 | Optional: {cells}")
    (item,) = added_items(offer_unit(form, BID, "3.1", "pve"))
    assert (item.unit_net, item.kind) == (price, "optional")


def test_an_option_has_either_a_unit_price_or_an_optional_item_of_the_bid(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, DESK, OPTION)
    project = add_position(BID, "Sofa", id="sofa", kind="optional", quantity=2, unit_net=500)
    project = offer_unit(form, assign(form, project, "sofa", "3.1"), "3.1", "shelf")
    assert written(form, project)["D4"] == 1000
    assert not schedule_of(form, project).dropped_options
    project = offer_unit(form, project, "3.1", "setup")
    assert [(item.unit_net, item.group) for item in added_items(project)] == [(500, "services"), (900, "services")]
    project = assign(form, project, "sofa", "3.1")
    assert (written(form, project)["D4"], len(added_items(project))) == (500, 1)


def test_a_price_that_is_entered_for_an_option_under_prices_outlasts_its_block(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, DESK, OPTION)
    project = offer_unit(form, BID, "3.1", "shelf")
    rack, _, *others, option = project.offer.positions
    entered = {"unit_net": Decimal(777), "price_date": DAY}
    with_other_price = change_terms(project, positions=(rack.model_copy(update=entered), *others, option))
    assert schedule_of(form, with_other_price).rows[2].state == "unpriced"
    with_own_price = change_terms(project, positions=(rack, *others, option.model_copy(update=entered)))
    assert written(form, with_own_price)["D4"] == 777


def test_an_optional_item_whose_position_was_deleted_keeps_the_schedule_incomplete(tmp_path):
    project = add_position(WHOLE_BID, "Sofa", id="sofa", kind="optional", quantity=2, unit_net=500)
    assert schedule_of(whole_bid_form(tmp_path), project).is_complete
    project = assign(whole_bid_form(tmp_path, OPTION), project, "sofa", "3.1")
    assert not schedule_of(whole_bid_form(tmp_path), project).is_complete


def test_a_block_that_is_no_option_leaves_a_position_that_has_become_one(tmp_path):
    project = assign(form_of(tmp_path, HEAD, RACKS, "2.1 | Desk | 3"), BID, "shelf", "2.1")
    amended = schedule_of(form_of(tmp_path, HEAD, RACKS, "1.2 | Sofa | 1", "| Options", "2.1 | Desk | 3"), project)
    assert "shelf" in [block.key for block in amended.unassigned]


def test_a_free_item_needs_no_position_and_gives_none_a_price(tmp_path):
    project = add_position(BID, "Gift", id="gift", quantity=4, unit_net=0)
    form = form_of(tmp_path, HEAD, RACKS, DESK)
    assert "gift" not in [block.key for block in schedule_of(form, project).unassigned]
    project = assign(form, project, "gift", "2.1")
    assert schedule_of(form, project).rows[1].state == "unpriced"


def test_marking_a_summary_removes_only_what_was_added_for_its_rows(tmp_path):
    form = read_form(
        write_sheets(tmp_path, {"Summary": [HEAD, "A | Goods | 1", "B | Shelf | 3"], "Form": [HEAD, DESK, RACKS]})
    )
    project = type_price(form, type_price(form, BID, "A", 5000), "2.1", 250)
    assert choices.can_mark_summary(schedule_of(form, project))
    project = choices.mark_summary(project, schedule_of(form, project), "Summary")
    assert (added_net(form, project), contents(form, project)[0][-1]) == (1000, added_items(project)[0].id)
    assert not choices.can_mark_summary(schedule_of(form, project))


def test_another_design_takes_over_the_added_items_and_keeps_its_own(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, DESK)
    source = type_price(form, BID, "2.1", 250)
    other = add_position(type_price(form, BID, "2.1", 300), "Sofa", id="sofa", quantity=1, unit_net=500)
    merged = choices.with_items_of(source, other)
    assert [item.unit_net for item in added_items(merged)] == [500, 250]


def whole_bid_form(tmp_path, *rows, head=WITH_UNITS):
    """Return a form whose only position takes the whole bid. Its total cannot be divided by three."""
    return form_of(tmp_path, head, "1 | Solution | 3 | sets", *rows)


def test_the_totals_add_up_to_the_bid_with_what_is_still_missing(tmp_path):
    schedule = schedule_of(form_of(tmp_path, HEAD, RACKS, "1.2 | Shelf | 5"))
    bid = schedule.offer.total_net
    assert [(line.amount, line.is_missing) for line in total_lines(schedule)] == [
        (200, False),
        (bid - 3200, True),
        (3000, True),
        (0, False),
        (bid, False),
    ]


def test_only_a_complete_schedule_states_its_rounded_total_as_binding(tmp_path):
    form = whole_bid_form(tmp_path)
    schedule = schedule_of(form, WHOLE_BID)
    assert schedule.total == 3 * round(schedule.offer.total_net / 3, 2) != schedule.offer.total_net
    assert f"{schedule.total:,.2f}" in str(rounding_note(schedule))
    assert rounding_note(schedule_of(form, BID)) is None, "some blocks are in no position"
    assert rounding_note(schedule_of(whole_bid_form(tmp_path, OPTION), WHOLE_BID)) is None, "the option is open"
    assert rounding_note(schedule_of(form_of(tmp_path, HEAD, "1 | Solution | 1"), WHOLE_BID)) is None


@pytest.mark.parametrize(
    ("decisions", "unconfirmed", "is_blocked", "is_filled"),
    [
        ({}, "empty", True, False),
        ({}, "draft", False, False),
        ({}, "draft", True, True),
        ({}, "blocks", False, True),
        ({"confirmed": True, "by_hand": True}, "blocks", False, False),
    ],
)
def test_unconfirmed_prices_reach_only_a_draft(tmp_path, decisions, unconfirmed, is_blocked, is_filled):
    form = whole_bid_form(tmp_path)
    project = choices.change_choices(WHOLE_BID, **decisions)
    offer = schedule_of(form, WHOLE_BID).offer
    use = use_schedule(form, offer, project.tender_schedule, unconfirmed, is_blocked=is_blocked)
    assert (use.replaces_price_sheet, bool(use.blockers), bool(use.total_note)) == (is_filled,) * 3


def test_confirmed_prices_fill_the_final_bid_although_the_bidder_first_declined(tmp_path):
    form = whole_bid_form(tmp_path)
    schedule = schedule_of(form, WHOLE_BID)
    assert not schedule_of(form_of(tmp_path, HEAD, "1 | Sofa | 1", "2 | Bench | 1")).is_confirmed
    project = choices.confirm_prices(choices.change_choices(WHOLE_BID, by_hand=True), schedule)
    use = use_schedule(form, schedule.offer, project.tender_schedule, "empty", is_blocked=False)
    assert (use.replaces_price_sheet, use.blockers) == (True, ())


@pytest.mark.parametrize(
    ("decisions", "is_missed"),
    [({}, False), ({"confirmed": True}, True), ({"confirmed": True, "by_hand": True}, False)],
)
def test_a_confirmed_schedule_that_is_no_longer_open_is_named(tmp_path, decisions, is_missed):
    offer = schedule_of(whole_bid_form(tmp_path)).offer
    no_schedule = form_of(tmp_path, "Number | Requirement", "1 | At least three servers")
    project = choices.change_choices(BID, **decisions)
    use = use_schedule(no_schedule, offer, project.tender_schedule, "blocks", is_blocked=False)
    assert (use.priced, bool(use.tasks)) == (None, is_missed)
