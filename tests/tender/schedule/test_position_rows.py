"""Which rows of a form are positions, and what each asks for."""

import pytest

from tests.support.tender.schedules import read_form
from tests.support.tender.small_forms import (
    AMOUNT,
    BID,
    HEAD,
    RACK_BID,
    RACKS,
    SHELVES,
    form_of,
    schedule_of,
    write_sheets,
    written,
)
from wizard.tender.reading.read import file_sheets
from wizard.tender.schedule.empty_cells import describe_empty_cells
from wizard.tender.schedule.reader import read_schedule

LUMP_SUMS = "Item | Description | Price"
ROWS = {
    "a title and a note": ([HEAD, "1 | Furniture", RACKS, "| Deliver to the cellar"], ["Rack"]),
    "a row that is numbered like the items": ([HEAD, RACKS, "1.2 | Desk", "B | Annex"], ["Rack", "Desk"]),
    "a title that is numbered like the items": (
        [HEAD, "1 | Rack | 2", "2 | Desks", "2.1 | Desk | 1"],
        ["Rack", "Desk"],
    ),
    "a number that only starts like the next": ([LUMP_SUMS, "1 | Rack", "10 | Desk"], ["Rack", "Desk"]),
    "a letter above its numbers": ([LUMP_SUMS, "A | Furniture", "A1 | Rack", "A2 | Desk"], ["Rack", "Desk"]),
    "a number with a full stop": ([LUMP_SUMS, "1. | Furniture", "1.1. | Rack"], ["Rack"]),
    "the same number twice": ([LUMP_SUMS, "1 | Rack", "1 | Desk"], ["Rack", "Desk"]),
    "a note among numbered lump sums": ([LUMP_SUMS, "| Furniture", "1 | Rack", "| Deliver it", "2 |"], ["Rack"]),
    "lump sums without numbers": (["Description | Price", "Furniture:", "Rack", "Total", "Signed by"], ["Rack"]),
    "the same without a total": (["Description | Price", "Rack", "Desk"], ["Rack", "Desk"]),
    "the same in sections": (["Description | Price", "Rack", "Subtotal", "Desk", "Total"], ["Rack", "Desk"]),
    "a note among items without numbers": (["Description | Qty | Price", "Rack | 2", "Deliver it"], ["Rack"]),
    "an item with only a unit": (
        ["Description | Qty | Unit | Price", "Rack | 2", "Cable | | metre"],
        ["Rack", "Cable"],
    ),
    "an item with only a formula": ([HEAD, RACKS, f"| Desk | | | {AMOUNT}"], ["Rack", "Desk"]),
    "a quantity without a text": ([HEAD, RACKS, "| | 2"], ["Rack"]),
    "a counted item that reads like a total": (
        [HEAD, "1 | Total care | 2", "2 | Total cover | lump sum"],
        ["Total care", "Total cover"],
    ),
    "a numbered item that reads like a total": (
        [HEAD, RACKS, f"1.2 | Total care | | | {AMOUNT}"],
        ["Rack", "Total care"],
    ),
    "a total that reads its own row": ([HEAD, RACKS, "| Total | | | =E2+D3"], ["Rack"]),
    "a numbered total": ([HEAD, RACKS, "1.2 | Total | | | =E2"], ["Rack"]),
    "a numbered sum with an unknown label": ([HEAD, RACKS, "1.2 | Evaluated | | | =E2"], ["Rack"]),
    "a number beside a total that reads its own row": (
        [HEAD, RACKS, SHELVES, "Total | | | | =E2+D4"],
        ["Rack", "Shelf"],
    ),
    "a total with a unit": (["Description | Qty | Unit | Price", "Rack | 2", "Total | | EUR"], ["Rack"]),
    "a numbered tax": ([HEAD, RACKS, "1.2 | VAT"], ["Rack"]),
}
"""A form's lines, and the texts of its positions."""


@pytest.mark.parametrize("case", ROWS)
def test_titles_notes_and_totals_are_no_positions(tmp_path, case):
    lines, texts = ROWS[case]
    assert [position.text for position in form_of(tmp_path, *lines).positions] == texts


def test_a_quantity_and_its_unit_are_read_from_one_or_two_cells(tmp_path):
    asked = {
        "3 | each": (3, "piece"),
        "1 | each": (1, "piece"),
        "1 |": (1, "lump"),
        "2 |": (2, "piece"),
        "approx. 20 hours |": (20, "hour"),
        "approx. 20 | days": (20, "day"),
        "36 | months": (36, "month"),
        "9 | node-years": (9, "node-year"),
        "lump sum |": (None, "lump"),
        "=3*4 | years": (12, "year"),
    }
    form = form_of(tmp_path, "Description | Qty | Unit | Unit price", *(f"Desk | {cells}" for cells in asked))
    assert [(position.quantity, position.unit) for position in form.positions] == list(asked.values())


def test_a_title_about_options_is_no_total_and_a_total_ends_its_section(tmp_path):
    lines = ["| Options (not in the total)", RACKS, "| Subtotal", SHELVES]
    assert [position.is_option for position in form_of(tmp_path, HEAD, *lines).positions] == [True, False]


@pytest.mark.parametrize(
    ("headings", "columns", "is_schedule"),
    [
        ("Description | Qty | Unit price", {}, True),
        ("Description | Weight | Price", {}, False),
        ("Description | Weight | Price", {"List/unit_price": "Price"}, True),
        ("Description | Weight | Price", {"Other/unit_price": "Price"}, False),
    ],
)
def test_a_list_of_requirements_is_a_schedule_only_with_quantities_or_named_columns(
    tmp_path, headings, columns, is_schedule
):
    path = write_sheets(tmp_path, {"List": [headings, "Rack | 2"]})
    assert bool(read_schedule(path, file_sheets(path), columns, lists=["List"]).positions) == is_schedule


def test_a_column_that_is_named_for_a_sheet_outranks_one_for_all_sheets(tmp_path):
    path = write_sheets(tmp_path, {"Form": ["Item | Description | Qty | Alpha | Beta", RACKS]})
    assert written(read_form(path, {"Form/unit_price": "Beta", "unit_price": "Alpha"}), RACK_BID) == {"E2": 100}


def test_a_form_whose_prices_are_all_entered_is_neither_filled_nor_called_locked(tmp_path):
    form = form_of(tmp_path, HEAD, f"{RACKS} | 90", f"{SHELVES} | 900", unlocked="A")
    assert (form.positions, form.refusals) == ((), {})


@pytest.mark.parametrize(
    ("lines", "left"),
    [
        ([HEAD, RACKS, "| Total"], None),
        (["Bidder:", "Buyer: | Exampleton", f"{'Mind the terms ' * 5}:", HEAD, RACKS], "Bidder"),
        ([HEAD, RACKS, "| Total", "| Levy", "|", "| Signed by"], "Levy (E4)"),
        (["Description | Make | Qty | Unit price", "Rack | | 2", "Shelf | | 3"], "Make (B2, B3)"),
        (["Description | Note | Qty | Unit price", "Rack | tall | 2", "Shelf | | 3"], None),
        (["Description | Qty | Unit price | Note", "Rack | 2 | | tall", "Shelf | 3"], "Note (D3)"),
        (["Description | Qty | Unit price", "Rack | 2", "Total"], "Total (C3)"),
        (
            [f"{HEAD} | VAT % | VAT | Gross unit price | Note", RACKS, "| Total"],
            "VAT % (F2); VAT (G2); Gross unit price (H2); Note (I2); Total (G3)",
        ),
    ],
)
def test_the_cells_that_await_the_bidder_are_named(tmp_path, lines, left):
    task = describe_empty_cells(schedule_of(form_of(tmp_path, *lines), BID if "Shelf" in lines[-1] else RACK_BID))
    assert (task and str(task).partition(": ")[2].rstrip(".")) == left


@pytest.mark.parametrize(("heading", "is_doubtful"), [("Price incl. levy", True), ("Net price incl. freight", False)])
def test_a_price_that_shall_include_something_may_include_a_tax(tmp_path, heading, is_doubtful):
    assert bool(form_of(tmp_path, f"Description | Qty | {heading}", "Rack | 2").doubtful_headings) == is_doubtful
