"""Turn a priced schedule into the numbers for the buyer's file."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction

from wizard.documents.in_place.formulas import CellPosition
from wizard.model.values.money import to_cents
from wizard.tender.buyer_files.calculator import Amount, Calculator, CellId
from wizard.tender.buyer_files.formula_tree import UnknownFormulaError
from wizard.tender.buyer_files.workbook_writer import SheetNumbers
from wizard.tender.schedule.pricing import PricedSchedule


def written_cells(schedule: PricedSchedule) -> dict[CellId, Decimal]:
    """Return the prices, and the certain amounts and totals that have no formula."""
    cells = schedule.prices
    if not cells:
        return {}
    calculation = schedule.form.calculation
    calculator = schedule.calculator()
    free_rows = {(row.position.sheet.casefold(), row.position.row) for row in schedule.rows if row.state == "no-charge"}
    settled = {row.position.key for row in schedule.rows if not row.is_open and row.state != "by-hand"}
    # The form has such a price for one year, beside others for the whole term.
    settled -= {row.position.key for row in schedule.rows if row.mixes_periods}
    for cell in calculation.implied:
        if not calculation.implied_totals.get(cell, frozenset()) <= settled:
            continue  # A written total would stay wrong when the bidder completes the draft by hand.
        amount = _result(calculator, cell)
        if cell in calculation.implied_totals:
            amount = _with_marked_options(schedule, calculator, cell, amount)
        # An amount of 0 would read as a price in a position that has none yet.
        if isinstance(amount, Decimal) and (amount or (cell.sheet, cell.row) in free_rows):
            cells[cell] = to_cents(amount)
    return cells


def _with_marked_options(
    schedule: PricedSchedule, calculator: Calculator, total: CellId, amount: Decimal | str | None
) -> Decimal | None:
    """Return one of our totals without the positions that the bidder has made options; None if it is uncertain."""
    if not isinstance(amount, Decimal):
        return None
    added = schedule.form.calculation.implied_totals[total]
    for position in (row.position for row in schedule.remarked_rows):
        if position.key in added:
            part = _result(calculator, total._replace(row=position.row))
            if isinstance(part, Decimal):
                amount -= part
        elif not position.is_option and position.sheet.casefold() == total.sheet and position.row < total.row:
            return None  # The form does not say which of its totals counts this position.
    return amount


def schedule_numbers(schedule: PricedSchedule) -> dict[str, SheetNumbers]:
    """Return, by sheet, the numbers to write and the new results of the buyer's formulas."""
    form = schedule.form
    cells = written_cells(schedule)
    if not cells:
        return {}
    written: dict[str, dict[CellPosition, Decimal]] = {name: {} for name in form.sheet_names}
    results: dict[str, dict[CellPosition, Decimal | str]] = {name: {} for name in form.sheet_names}
    for cell, number in cells.items():
        written[cell.sheet][cell.row, cell.column] = number
    # A formula such as COUNT must see the file as it is saved: with its placeholders, and without unwritten amounts.
    entered = {cell: Amount(Fraction(number)) for cell, number in cells.items()}
    saved = Calculator(form.calculation.book, entered, {}, form.calculation.affected)
    for cell in sorted(form.calculation.affected):
        if cell.sheet in results and (result := _result(saved, cell)) is not None:
            results[cell.sheet][cell.row, cell.column] = result
    return {name: SheetNumbers(written[folded], results[folded]) for folded, name in form.sheet_names.items()}


def _result(calculator: Calculator, cell: CellId) -> Decimal | str | None:
    """Return what a formula gives, or None if only a spreadsheet program can tell."""
    try:
        value = calculator.value(cell)
    except UnknownFormulaError:
        return None
    if isinstance(value, bool):
        return None
    if isinstance(value, str):
        return value
    number = value.constant if isinstance(value, Amount) else Fraction(0)
    return Decimal(number.numerator) / number.denominator
