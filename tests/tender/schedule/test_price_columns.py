"""Which of a form's columns get the price and the amount, and what goes into a column for a period."""

import pytest

from tests.support.tender.small_forms import BID, RACK_BID, RACKS, assign, form_of, schedule_of, written
from wizard.model.inputs.answers import with_answer
from wizard.tender.schedule.checks import schedule_tasks

START = "Item | Description | Qty"
COLUMNS = {
    "the plain price": ("Freight charge | Unit price", "", {"E2": 100}),
    "the net price": ("Unit price | Net unit price", "", {"E2": 100}),
    "the first of equal prices": ("Freight rate | Handling rate", "", {"D2": 100}),
    "the price that the formula reads": ("Unit price | Special price | Total", "| | =C2*E2", {"E2": 100}),
    "no price that is calculated": ("Unit price | Special rate", "=E2*1", {"E2": 100}),
    "the amount as the only price": ("Total", "", {"D2": 200}),
    "no amount that is calculated": ("Total | Special amount", "=E2*1", {"E2": 200}),
    "no amount before the price": ("Total | Unit price", "", {"E2": 100}),
    "no amount between two prices": ("One-off price | Total | Annual price", "", {"D2": 100}),
    "no amount with a condition": ("Unit price | Total with levy", "", {"D2": 100}),
    "no amount after an empty column": ("Unit price | Levy % | Total", "", {"D2": 100}),
    "no amount after a figure": ("Unit price | Levy | Total", "| 18 %", {"D2": 100}),
    "an amount after a currency": ("Unit price | Currency | Total", "| EUR", {"D2": 100, "F2": 200}),
    "an amount after a spacer": ("Unit price | | Total", "", {"D2": 100, "F2": 200}),
    "the only net amount": ("Unit price | Levy % | Total net | Total", "", {"D2": 100, "F2": 200}),
    "the amount before a calculated levy": (
        "Unit price | Total | Levy amount",
        "| | =C2*D2*0.18",
        {"D2": 100, "E2": 200},
    ),
    "no amount before a calculated total": ("Unit price | Amount | Total", "| | =C2*D2", {"D2": 100}),
    "none before a calculated net amount": ("Unit price | Amount | Net amount due", "| | =C2*D2", {"D2": 100}),
    "none after a calculated amount": ("Unit price | Amount due | Total net", "| =C2*D2", {"D2": 100}),
    "none before a total in two steps": (
        "Unit price | Amount | Special price | Total",
        "| | =D2*1 | =C2*F2",
        {"D2": 100},
    ),
    "a one-off price beside a surcharge": ("One-off price | Freight charge | Total", "", {"D2": 100}),
    "an amount for each period": (
        "One-off price | Annual price | One-off total | Annual total",
        "",
        {"D2": 100, "F2": 200},
    ),
}
"""The headings after the quantity, the cells of two racks below them, and what the bid writes."""


@pytest.mark.parametrize("case", COLUMNS)
def test_two_racks_get_one_price_and_at_most_one_amount(tmp_path, case):
    headings, cells, expected = COLUMNS[case]
    assert written(form_of(tmp_path, f"{START} | {headings}", f"1 | Rack | 2 | {cells}"), RACK_BID) == expected


@pytest.mark.parametrize(
    ("headings", "columns", "expected"),
    [
        ("Unit price | Total with levy", {"amount": "Total with levy"}, {"D2": 100, "E2": 200}),
        ("Annual price | Freight charge", {"unit_price": "Freight charge"}, {"E2": 100}),
    ],
)
def test_a_column_that_the_bidder_has_named_is_filled_in(tmp_path, headings, columns, expected):
    assert written(form_of(tmp_path, f"{START} | {headings}", "1 | Rack | 2", columns=columns), RACK_BID) == expected


PERIODS = {
    "one price for the term": ("Unit price | Total", "", {"D2": 3700, "E2": 3700}),
    "one-off and yearly": ("One-off price | Annual price", "", {"D2": 100, "E2": 1200}),
    "one-off and monthly": ("One-off price | Monthly price", "", {"D2": 100, "E2": 100}),
    "a plain price before a yearly one": ("Purchase price | Annual price | Total", "", {"D2": 100, "E2": 1200}),
    "a plain price after a yearly one": ("Annual price | Price | Total", "", {"D2": 1200, "E2": 100}),
    "a unit price after a yearly one": ("Annual price | Unit purchase price | Total", "", {"D2": 1200, "E2": 100}),
    "the first of two periods": ("One-off price | Annual price | Monthly price", "", {"D2": 100, "E2": 1200}),
    "a column for each year": ("Year 1 | Year 2 | Year 3", "", {"D2": 1300, "E2": 1200, "F2": 1200}),
    "one-off and each year": (
        "One-off price | Year 1 | Year 2 | Year 3 | Total",
        "",
        {"D2": 100, "E2": 1200, "F2": 1200, "G2": 1200, "H2": 3700},
    ),
    "a total for the stated years": (
        "Years | One-off price | Annual price | Total",
        "3",
        {"E2": 100, "F2": 1200, "G2": 3700},
    ),
    "no total without the years": ("One-off price | Annual price | Total", "", {"D2": 100, "E2": 1200}),
    "a total for each period": (
        "Years | One-off price | Annual price | One-off total | Annual total",
        "3",
        {"E2": 100, "F2": 1200, "G2": 100, "H2": 1200},
    ),
    "a yearly total without the years": (
        "One-off price | Annual price | Annual total",
        "",
        {"D2": 100, "E2": 1200, "F2": 1200},
    ),
    "amounts as the only prices": (
        "Years | One-off total | Annual total | Total",
        "3",
        {"E2": 100, "F2": 1200, "G2": 3700},
    ),
}
"""The same for one position that costs 100 once, and 1,200 in each of three years."""


@pytest.mark.parametrize("case", PERIODS)
def test_one_off_and_yearly_costs_go_into_the_columns_of_their_periods(tmp_path, case):
    headings, cells, expected = PERIODS[case]
    form = form_of(tmp_path, f"{START} | {headings}", f"1 | Hotline | 1 | {cells}", "2 | Desk | 1")
    project = with_answer(BID, "offer.positions.0.quantity", 1)
    assert written(form, assign(form, project, "rack", "1")) == expected


def test_a_column_for_the_term_multiplies_the_only_price(tmp_path):
    """Three nodes have a subscription of 370 a year each."""
    form = form_of(
        tmp_path, f"{START} | Years | Unit price | Total", "1 | Hypervisor subscription | 3 | 3", "2 | Desk | 1"
    )
    assert written(form, assign(form, BID, "pve", "1")) == {"E2": 370, "F2": 3330}


def test_an_amount_that_is_the_price_is_not_multiplied_by_the_quantity(tmp_path):
    form = form_of(tmp_path, f"{START} | One-off total | Total", "1 | Rack | 2")
    assert written(form, RACK_BID) == {"D2": 200, "E2": 200}


def names_in(schedule, words):
    """Return the positions that the checklist names in the task with these words."""
    tasks = [str(task) for task in schedule_tasks(schedule) if words in str(task)]
    return [task.partition(": ")[2].partition(". ")[0].rstrip(".") for task in tasks]


def test_the_checklist_names_empty_cells_and_years_that_the_form_does_not_count(tmp_path):
    head = f"{START} | One-off price | Annual price"
    form = form_of(tmp_path, head, "1 | Rack | 2", "2 | Hotline | 1", "3 | Shelf | 3 | | n/a")
    schedule = schedule_of(form)
    assert schedule.total == 200 + 3 * 1200 + 3000
    assert names_in(schedule, "those cells stay empty") == ["1, 2"]
    assert names_in(schedule, "does not multiply") == ["2"]


def test_the_checklist_names_a_one_off_price_that_the_form_counts_several_times(tmp_path):
    rows = ["1 | Rack | 2 | | =C2*D2*4", "2 | Shelf | 3 | | =C3*D3", "3 | Hotline | 1 | | =C4*D4*3"]
    form = form_of(tmp_path, f"{START} | Unit price | Total", *rows)
    assert written(form) == {"D2": 25, "D3": 1000, "D4": 1200}
    assert names_in(schedule_of(form), "more than their quantity") == ["1"]


@pytest.mark.parametrize(
    ("headings", "cells"),
    [
        ("Purchase price | Annual price", {"D2": 200, "E3": 1200}),
        ("Annual price | Purchase price", {"E2": 200, "D3": 1200}),
        ("Kaufpreis | Preis pro Monat", {"D2": 200, "E3": 100}),
    ],
)
def test_a_plain_price_beside_a_recurring_one_takes_the_one_off_cost(tmp_path, headings, cells):
    assert written(form_of(tmp_path, f"Item | Description | Qty | {headings}", RACKS, "2 | Hotline | 1")) == cells
