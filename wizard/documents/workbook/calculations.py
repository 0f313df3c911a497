"""The calculations sheet, with live formulas: changing an input updates every dependent figure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.annex import used_rules
from wizard.documents.workbook.formulas import cell_formula
from wizard.documents.workbook.plan import HEAD, RESULT, SHEET, Place
from wizard.documents.workbook.styles import INPUT, NUMBER, WHOLE, Book, Worksheet, at
from wizard.model.text import Text

_TITLE, _UNIT, _FORMULA, _RULES, _LIST = 0, 2, 3, 4, 6
"""Column indexes; list values start in the last one."""
_WIDTHS = (46, 20, 10, 60, 44, 3)
_MOST = 4_000
"""Longest list that is written with one cell per value."""


def write_calculations(sheet: Worksheet, book: Book) -> None:
    """Write each calculation with its inputs below it, and name the cell of its result."""
    titles = (Text("Figure"), Text("Result"), Text("Unit"), Text("Formula"), Text("Rules"))
    book.heads(sheet, HEAD, [book.say(title) for title in titles], (RESULT,))
    for place in book.plan.places:
        _write(sheet, book, place)
        book.progress.step()
    last = max(book.plan.end - 1, HEAD + 1)
    sheet.autofilter(HEAD, 0, last, _RULES)
    sheet.print_area(0, 0, last, _RULES)
    book.guard(sheet)


def calculation_sheet(book: Book) -> Worksheet:
    """Add the empty sheet; it is filled after the other sheets have registered their input cells."""
    return book.sheet(SHEET, _WIDTHS)


def write_rules(book: Book) -> None:
    """Write the rules with their sources."""
    sheet = book.sheet(Text("Rules"), (46, 90))
    book.heads(sheet, HEAD, [book.say(title) for title in (Text("Rule"), Text("Source"))])
    rows = used_rules(book.source)
    for row, (rule, origin, address) in enumerate(rows, start=HEAD + 1):
        book.text(sheet, row, 0, rule)
        book.text(sheet, row, 1, origin)
        if address is not None:
            sheet.write_url(row, 1, address, book.wrapped, origin)
    last = HEAD + max(len(rows), 1)
    sheet.autofilter(HEAD, 0, last, 1)
    sheet.print_area(0, 0, last, 1)
    book.guard(sheet)


def _write(sheet: Worksheet, book: Book, place: Place) -> None:
    each = place.calculation
    strong = book.format(bold=True, text_wrap=True, align="left", indent=1, top=4)
    book.text(sheet, place.row, _TITLE, book.say(each.title), strong)
    book.text(sheet, place.row, _UNIT, book.source.voice.unit(each.unit))
    book.text(sheet, place.row, _FORMULA, each.formula)
    book.text(sheet, place.row, _RULES, ", ".join(each.rules))
    cells = {
        name: _write_input(sheet, book, place, row, name, value)
        for row, (name, value) in enumerate(each.inputs.items(), start=place.row + 1)
    }
    style = {"bold": True, "top": 4, "num_format": _number(each.result)}
    if isinstance(each.result, str) or each.result is None:
        book.text(sheet, place.row, RESULT, each.result or "–")
    elif (formula := _formula(each.formula, cells)) is None:
        book.figure(sheet, place.row, RESULT, each.result, _number(each.result), bold=True)
    else:
        book.formula(sheet, place.row, RESULT, f"={formula}", each.result, **style)
    if book.plan.first(place):
        book.name(sheet, "Calc_" + re.sub(r"\W", "_", each.key), place.row, RESULT)


def _formula(formula: str, cells: dict[str, str | None]) -> str | None:
    """Return the formula in cell references, or ``None`` if one of its names has no cell."""
    try:
        return cell_formula(formula, {name: cell for name, cell in cells.items() if cell is not None})
    except KeyError:
        return None


def _write_input(sheet: Worksheet, book: Book, place: Place, row: int, name: str, value: Any) -> str | None:
    """Write an input as a reference or an editable value; return its cell or range if it is numeric."""
    quiet = book.format(indent=3, align="left", font_color=PALETTE["quiet"])
    book.text(sheet, row, _TITLE, name, quiet)
    sheet.set_row(row, None, None, {"level": 1})
    book.text(sheet, row, _UNIT, book.source.voice.unit(place.calculation.units.get(name, "")))
    if isinstance(value, list | tuple):
        return _write_list(sheet, book, row, value)
    if isinstance(value, bool) or not isinstance(value, int | Fraction | Decimal | float):
        book.text(sheet, row, RESULT, str(value))
        return None
    _write_value(sheet, book, row, RESULT, Fraction(value) if isinstance(value, float) else value)
    return str(at(row, RESULT))


def _write_value(sheet: Worksheet, book: Book, row: int, column: int, value: int | Fraction | Decimal) -> None:
    """Write a number as a reference to its source cell, or as an editable value if it has none."""
    refers = book.plan.cell(value)
    if refers is None:
        book.figure(sheet, row, column, value, _number(value), **INPUT)
    else:
        book.formula(sheet, row, column, f"={refers}", value, num_format=_number(value))


def _write_list(sheet: Worksheet, book: Book, row: int, values: Sequence[Any]) -> str | None:
    """Write a list's length and its values side by side; return their range."""
    known = [value for value in values if isinstance(value, int | Fraction | Decimal) and not isinstance(value, bool)]
    if not values or len(known) < len(values) or len(values) > _MOST:
        book.text(sheet, row, RESULT, "; ".join(str(value) for value in values[:12]))
        return None
    area = f"{at(row, _LIST)}:{at(row, _LIST + len(known) - 1)}"
    words = Text("{n:value|values}", n=len(known))
    book.text(sheet, row, RESULT, book.say(words), book.format(align="right", font_color=PALETTE["quiet"]))
    for number, value in enumerate(known):
        _write_value(sheet, book, row, _LIST + number, value)
    return area


def _number(value: Any) -> str:
    """Return the number format for a value's type: integer, money or decimal."""
    return WHOLE if isinstance(value, int) else "#,##0.00" if isinstance(value, Decimal) else NUMBER
