"""The bidder can make any position an option, and the word “alternate” proposes that."""

from decimal import Decimal
from functools import partial

import pytest

from tests.support.tender.small_forms import AMOUNT, BID, HEAD, RACKS, SHELVES, decide, form_of, schedule_of, written
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import schedule_tasks

ROWS = (f"{RACKS} | | {AMOUNT}", f"{SHELVES} | | {AMOUNT}", "| Total base bid | | | =SUM(E2:E3)")


def form_with(tmp_path, text, total="Grand total"):
    return form_of(tmp_path, HEAD, *ROWS, f"7 | {text} | 1 | | {AMOUNT}", f"| {total} | | | =E4+E5")


def mark(form, project, name, *, is_option):
    return decide(form, project, partial(choices.mark_option, is_option=is_option), name)


def with_price(form, project=BID):
    return decide(form, project, choices.type_price, "7", Decimal(500))


def surcharge(form, project):
    return schedule_of(form, project).offer.total_net - schedule_of(form).offer.total_net


@pytest.mark.parametrize(
    ("text", "total", "raised_by"),
    [
        ("Add alternate 1: a desk", "Total with alternates", 0),
        ("Alternate A – desk", "Grand total", 0),
        ("Desk (alternate)", "Grand total", 0),
        ("Desk", "Total with alternates", 0),
        ("Alternate site desk", "Grand total", 500),
    ],
)
def test_an_alternate_does_not_raise_the_bid(tmp_path, text, total, raised_by):
    form = form_with(tmp_path, text, total)
    assert surcharge(form, with_price(form)) == raised_by


def test_a_typed_price_leaves_and_joins_the_total_with_its_position(tmp_path):
    form = form_with(tmp_path, "Desk")
    counted = with_price(form)
    optional = mark(form, counted, "7", is_option=True)
    assert (surcharge(form, optional), written(form, optional)["D5"]) == (0, 500)
    assert "Check that the buyer’s total does too: 7." in " ".join(
        map(str, schedule_tasks(schedule_of(form, optional)))
    )
    again = mark(form, optional, "7", is_option=False)
    assert (surcharge(form, again), again.tender_schedule) == (500, counted.tender_schedule)


def test_a_stored_price_for_an_alternate_stays_in_the_total(tmp_path):
    """Release 0.11.0 counted such a position, and stored no mark."""
    form = form_with(tmp_path, "Add alternate 1: a desk", "Total with alternates")
    project = with_price(form, mark(form, BID, "7", is_option=False))
    (entry,) = project.tender_schedule.entries
    stored = choices.change_choices(project, entries=(entry.model_copy(update={"is_option": None}),))
    assert (surcharge(form, stored), written(form, stored)["D5"]) == (500, 500)
    assert surcharge(form, mark(form, stored, "7", is_option=True)) == 0


def test_a_block_of_the_total_leaves_a_position_that_becomes_an_option(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, SHELVES)
    project = mark(form, choices.confirm_prices(BID, schedule_of(form)), "1.2", is_option=True)
    assert schedule_of(form, project).rows[1].blocks == ()


def test_a_total_without_a_formula_follows_the_marks(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, SHELVES, "7 | Desk | 1", "| Total")
    assert written(form, mark(form, with_price(form), "7", is_option=True))["E5"] == 3200
    form = form_of(tmp_path, HEAD, RACKS, SHELVES, "7 | Optional: desk | 1", "| Total")
    assert "E5" not in written(form, mark(form, with_price(form), "7", is_option=False))
