"""An empty total gets the sum of exactly the positions that its label and its place leave no doubt about."""

import pytest

from tests.support.tender.small_forms import CONSOLE, HEAD, RACK_BID, RACKS, SHELVES, decide, form_of, written
from wizard.tender.schedule import choices

FURNITURE = [RACKS, SHELVES]
ALL = [RACKS, SHELVES, CONSOLE]
TOTALS = {
    "one total": ([*ALL, "| Total"], [43_200]),
    "a total of all sections": ([*FURNITURE, "| Total 1", CONSOLE, "| Total 2", "| Total"], [3200, 40_000, 43_200]),
    "the last section has no total": ([*FURNITURE, "| Total 1", CONSOLE, "| Total"], [3200, 43_200]),
    "a number names its section": ([*ALL, "| Total section 2"], [40_000]),
    "a number names an earlier section": ([*ALL, "| Total section 1"], [None]),
    "a number names no section": ([*ALL, "| Total section 7"], [None]),
    "a number and a title disagree": (["| Lot 2", *ALL, "| Total lot 2"], [None]),
    "a range": ([*ALL, "| Total 1.2 to 2.1"], [43_000]),
    "a range that starts nowhere": ([*ALL, "| Total 1.7 to 2.1"], [None]),
    "a list of numbers": ([*ALL, "| Total 1.1, 2.1, 1.2"], [None]),
    "a title": (["| Furniture", *FURNITURE, "| Total furniture", CONSOLE], [3200]),
    "a title that covers only some": (["| Furniture", RACKS, "| Storage", SHELVES, "| Total furniture"], [None]),
    "another word than the title": (
        ["| Furniture", *FURNITURE, "| Total with levy", CONSOLE, "| Total 2"],
        [None, 40_000],
    ),
    "kinds of several sections": ([*FURNITURE, "| Total hardware", CONSOLE, "| Total services"], [3200, 40_000]),
    "a kind and another word": ([*FURNITURE, "| Total hardware duty", CONSOLE, "| Total services"], [None, 40_000]),
    "the kind of the only section": ([*ALL, "| Total services"], [None]),
    "equal labels": ([*FURNITURE, "| Total", CONSOLE, "| Total"], [3200, 40_000]),
    "a subtotal under its own title": ([*FURNITURE, "| Total 1", "| Desks", CONSOLE, "| Subtotal"], [3200, 40_000]),
    "a subtotal that may be a running one": ([*FURNITURE, "| Total 1", CONSOLE, "| Subtotal"], [3200, None]),
    "a subtotal of no section": ([*FURNITURE, "| Total 1", CONSOLE, "| Total 2", "| Subtotal"], [3200, 40_000, None]),
    "a total above further positions": ([RACKS, "| Total 1", CONSOLE, "| Grand total", "3.1 | Shelf | 3"], [200, None]),
    "a total before the last": ([*FURNITURE, "| Total 1", CONSOLE, "| Total", "| Grand total"], [3200, None, 43_200]),
    "a grand total before the last": (
        [*FURNITURE, "| Total 1", CONSOLE, "| Grand total", "| Total with levy"],
        [3200, 43_200, None],
    ),
    "a second total of everything": ([*ALL, "| Total", "| Total 2", "| Grand total"], [43_200, 40_000, None]),
    "a second total that is called net": ([*ALL, "| Total", "| Grand total net"], [43_200, 43_200]),
    "a surcharge above the total": ([*ALL, "| Levy 18 %", "| Total net"], [None, None]),
    "a discount above the second total": (
        [*ALL, "| Total net", "| Discount", "| Grand total net"],
        [43_200, None, None],
    ),
    "a tax between the sections": ([*FURNITURE, "| Total 1", "| VAT", CONSOLE, "| Total"], [3200, None, None]),
    "the same before a net total": ([*FURNITURE, "| Total 1", "| VAT", CONSOLE, "| Total net"], [3200, None, 43_200]),
    "a summary after each section's tax": (
        [*FURNITURE, "| Total 1", "| VAT", CONSOLE, "| Total 2", "| VAT", "| Total 1", "| Total 2", "| Grand total"],
        [3200, None, 40_000, None, 3200, 40_000, 43_200],
    ),
    "a summary with a title": (
        [*FURNITURE, "| Total 1", CONSOLE, "| Total 2", "| Recap", "| Total 1", "| Total 2", "| Grand total"],
        [3200, 40_000, 3200, 40_000, 43_200],
    ),
    "an item that the buyer has priced": (
        [RACKS, "| Total 1", "2.0 | Fee | 1 | fixed | fixed", CONSOLE, "| Total 2", "3.1 | Shelf | 3", "| Total 3"],
        [200, None, 3000],
    ),
    "a total without the tax": ([*ALL, "| Total excl. VAT (EUR)"], [43_200]),
    "a gross total above the net one": ([*ALL, "| Total gross", "| Total net"], [None, None]),
    "a total after a discount": ([RACKS, "| Total after discount", SHELVES, "| Subtotal"], [None, None]),
    "an option": ([*FURNITURE, "2.1 | Optional: desk | 1", "| Total"], [3200]),
    "a note above the total": ([*ALL, "| All prices are firm until the award.", "| Total"], [43_200]),
    "a long note above the total": ([*ALL, f"| {'Please mind the terms ' * 3}", "| Total"], [43_200]),
    "a short surcharge with a full stop": ([*ALL, "| Levy acc. to sec.", "| Total"], [None]),
}
"""The rows below the headings, and what each row of a total, a tax or a discount gets."""
_SUM_WORDS = ("total", "vat", "levy 18", "discount")


@pytest.mark.parametrize("case", TOTALS)
def test_an_empty_total_gets_its_positions_or_stays_empty(tmp_path, case):
    lines, expected = TOTALS[case]
    cells = written(form_of(tmp_path, HEAD, *lines))
    rows = [row for row, line in enumerate(lines, 2) if any(word in line.lower() for word in _SUM_WORDS)]
    assert [cells.get(f"E{row}") for row in rows] == expected


def test_a_total_does_not_add_a_column_that_means_something_else_under_other_headings(tmp_path):
    other_head = "Item | Description | Qty | Annual price | Annual total"
    cells = written(form_of(tmp_path, HEAD, RACKS, other_head, "2.1 | Hotline | 1", "| Total"))
    assert cells == {"D2": 100, "E2": 200, "D4": 1200, "E4": 1200}


def test_prices_without_quantities_are_added_and_unit_prices_are_not(tmp_path):
    lump_sums = form_of(tmp_path, "Item | Description | Rate", "1 | Rack", "2 | Shelf", "| Total")
    assert written(lump_sums) == {"C2": 200, "C3": 3000, "C4": 3200}
    unit_prices = form_of(tmp_path, "Item | Description | Qty | Unit price", RACKS, SHELVES, "| Total")
    assert written(unit_prices) == {"D2": 100, "D3": 1000}


def test_a_hidden_total_stays_empty(tmp_path):
    assert "E4" not in written(form_of(tmp_path, HEAD, RACKS, SHELVES, "| Total", hidden_rows=[4]))


def test_a_total_adds_the_buyers_formulas_and_our_amounts(tmp_path):
    cells = written(form_of(tmp_path, HEAD, f"{RACKS} | | =C2*D2", SHELVES, "| Total"))
    assert cells == {"D2": 100, "D3": 1000, "E3": 3000, "E4": 3200}


def test_a_total_waits_for_an_open_position_and_counts_one_without_charge(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, "1.2 | Desk | 1", "| Total")
    assert written(form) == {"D2": 100, "E2": 200}
    project = decide(form, RACK_BID, choices.clear_position, "1.2", "no-charge")
    assert written(form, project) == {"D2": 100, "E2": 200, "D3": 0, "E3": 0, "E4": 200}
    assert written(form, decide(form, RACK_BID, choices.clear_position, "1.2", "empty")) == {
        "D2": 100,
        "E2": 200,
        "E4": 200,
    }


def test_a_total_stays_empty_if_the_amount_of_a_position_does(tmp_path):
    """The form does not say for how many years it counts the yearly price."""
    head = "Item | Description | Qty | One-off price | Annual price | Total"
    form = form_of(tmp_path, head, f"{RACKS} | | n/a", "2.1 | Hotline | 1", "| Total")
    assert written(form) == {"D2": 100, "F2": 200, "E3": 1200}


def test_a_total_stays_empty_if_one_position_has_only_a_year_of_its_price(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, "2.1 | Hotline | 1", "| Total")
    assert written(form)["E4"] == 200 + 3 * 1200
    yearly = form_of(tmp_path, HEAD, RACKS, "| Annual costs", "2.1 | Hotline | 1", "| Total")
    assert written(yearly) == {"D2": 100, "E2": 200, "D4": 1200, "E4": 1200}


def test_a_zero_is_only_a_placeholder_for_a_price_an_amount_or_a_total(tmp_path):
    form = form_of(tmp_path, HEAD, f"{RACKS} | 0 | 0", SHELVES, "| Total | | | 0")
    assert written(form) == {"D2": 100, "E2": 200, "D3": 1000, "E3": 3000, "E4": 3200}
