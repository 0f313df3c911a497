"""Find what each price cell is multiplied by, and which positions the buyer's total leaves out.

Where the buyer has no formula for an amount or a total, the usual one is implied, and treated like the buyer's own.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.importers.columns.headings import QUOTE_PATTERNS
from wizard.model.values.text import Text
from wizard.tender.buyer_files.calculator import Amount, CellId
from wizard.tender.buyer_files.formula_tree import UnknownFormulaError
from wizard.tender.importer.schedule_columns import PriceColumn, has_label
from wizard.tender.schedule.form import FormCalculation, Position, PriceCell
from wizard.tender.schedule.rows import RowReader, TableRows, TotalRow, parts_of


def is_named_option(position: Position) -> bool:
    """Return whether the words of a position or of its section call it an option."""
    if has_label(position.heading, "option") and not has_label(position.heading, "without_option"):
        return True
    return any(QUOTE_PATTERNS["optional"].search(words) for words in (position.number, position.text))


def implied_formulas(tables: Sequence[TableRows], reader: RowReader) -> dict[CellId, str]:
    """Return formulas for the empty cells of the amounts and the net totals."""
    implied: dict[CellId, str] = {}
    for rows in tables:
        for position in rows.positions:
            inputs = {price.cell for price in position.cells}
            for amount in rows.table.prices:
                cell = rows.cell(position.row, amount.column)
                if cell not in inputs and reader.is_free(cell) and (formula := _row_formula(rows, position, amount)):
                    implied[cell] = formula
    for sheet in dict.fromkeys(rows.sheet for rows in tables):
        implied.update(_total_formulas([rows for rows in tables if rows.sheet == sheet], reader))
    return implied


def _row_formula(rows: TableRows, position: Position, amount: PriceColumn) -> str | None:
    columns = {part.column for part in parts_of(amount, rows.table.prices)}
    parts = [price for price in position.cells if price.cell.column in columns]
    terms = []
    for price in parts:
        is_recurring = price.period in ("year", "month")
        if is_recurring and amount.period == "term" and position.row not in rows.terms:
            return None  # The form does not say for how many years it counts this price.
        factor = Fraction(1) if price.is_amount else position.quantity or Fraction(1)
        if amount.period == "term" and (is_recurring or len(parts) == 1):
            factor *= rows.terms.get(position.row) or 1
        terms.append(f"{price.cell.name}*{factor.numerator}/{factor.denominator}")
    return f"=ROUND({'+'.join(terms)},2)" if terms else None


def _total_formulas(tables: Sequence[TableRows], reader: RowReader) -> Iterator[tuple[CellId, str]]:
    """Yield the sums of one sheet. A total adds the positions since the one before it, and the last one adds all."""
    totals = [(rows, total) for rows in tables for total in rows.totals if _is_plain_total(total)]
    positions = [position for rows in tables for position in rows.positions if not is_named_option(position)]
    previous = 0
    for rows, total in totals:
        above = [position for position in positions if position.row < total.row]
        section = [position for position in above if position.row > previous]
        previous = total.row
        is_grand_total = total is totals[-1][1] and not has_label(total.label, "subtotal")
        added = above if is_grand_total or not section else section
        # Under other headings, a column can mean something else.
        same_layout = {
            position.row for other in tables if other.table.prices == rows.table.prices for position in other.positions
        }
        if not added or any(position.row not in same_layout for position in added):
            continue
        for price in rows.table.prices:
            cell = rows.cell(total.row, price.column)
            is_summable = price.is_amount or "quantity" not in rows.table.columns
            if is_summable and reader.is_free(cell):
                names = (rows.cell(position.row, price.column).name for position in added)
                yield cell, f"=SUM({','.join(names)})"


def _is_plain_total(total: TotalRow) -> bool:
    is_other = total.is_gross or total.has_options or has_label(total.label, "by_bidder")
    return has_label(total.label, "total") and not is_other


class FactorFinder:
    """Calculates a form with all its prices unknown. ``refusals`` has the reason for each sheet where that fails."""

    def __init__(self, tables: Sequence[TableRows], calculation: FormCalculation) -> None:
        self._tables = tables
        self._formulas = {*calculation.book.formulas, *calculation.implied}
        inputs = (price.cell for rows in tables for position in rows.positions for price in position.cells)
        self._calculator = calculation.with_prices({cell: Amount(Fraction(0), {cell: Fraction(1)}) for cell in inputs})
        self.refusals: dict[str, Text] = {}
        self._in_totals: dict[CellId, list[Fraction]] = {}

    def positions(self) -> list[Position]:
        """Return all positions with their factors."""
        # Rows come before totals, so that a running total is never deeper than one step.
        row_amounts = [
            (rows, position, self._amounts_in(rows, position.row))
            for rows in self._tables
            for position in rows.positions
        ]
        self._read_totals()
        with_total = {cell.sheet for cell in self._in_totals}
        positions = []
        for rows, position, amounts in row_amounts:
            if rows.sheet.casefold() in with_total:
                is_option = not any(price.cell in self._in_totals for price in position.cells)
            else:
                is_option = is_named_option(position)
            positions.append(self._with_factors(replace(position, is_option=is_option), amounts))
        return positions

    def _amounts_in(self, rows: TableRows, row: int) -> dict[CellId, Amount]:
        amounts = {}
        for price in rows.table.prices:
            cell = rows.cell(row, price.column)
            if cell not in self._formulas:
                continue
            try:
                value = self._calculator.value(cell)
            except UnknownFormulaError as error:
                reason = Text("the formula in cell {cell} {reason}", cell=cell.name, reason=error.reason)
                self.refusals.setdefault(rows.sheet, reason)
                continue
            if isinstance(value, Amount):
                amounts[cell] = value
        return amounts

    def _read_totals(self) -> None:
        option_totals: list[Amount] = []
        for rows in self._tables:
            for total in rows.totals:
                if total.is_gross:
                    continue
                for cell, amount in self._amounts_in(rows, total.row).items():
                    if total.has_options:
                        option_totals.append(amount)
                        continue
                    if amount.constant and amount.multiples:
                        reason = Text("the total in cell {cell} includes a fixed amount", cell=cell.name)
                        self.refusals.setdefault(rows.sheet, reason)
                    self._add_total(amount)
        if not self._in_totals:  # The buyer's only total includes the options.
            for amount in option_totals:
                self._add_total(amount)

    def _add_total(self, total: Amount) -> None:
        for cell, multiple in total.multiples.items():
            if multiple > 0:
                self._in_totals.setdefault(cell, []).append(multiple)

    def _with_factors(self, position: Position, amounts: Mapping[CellId, Amount]) -> Position:
        cells = []
        for price in position.cells:
            multiples = (amount.multiples.get(price.cell, Fraction(0)) for amount in amounts.values())
            in_row = [multiple for multiple in multiples if multiple > 0]
            in_totals = self._in_totals.get(price.cell, [])
            first = next(iter(in_row or in_totals), None) or _plain_factor(position, price)
            # A whole multiple counts years or months. Any other is a tax or a discount, which the price leaves out.
            factor = max(multiple for multiple in (first, *in_row, *in_totals) if (multiple / first).denominator == 1)
            if in_totals and factor not in in_totals:
                reason = Text("the total does not count position {name} as its row does", name=position.short_name)
                self.refusals.setdefault(position.sheet, reason)
            cells.append(price._replace(factor=factor))
        factors = {price.cell: price.factor for price in cells}
        whole = (cell for cell, amount in amounts.items() if amount.multiples == factors and not amount.constant)
        return replace(position, cells=tuple(cells), amount_cell=next(whole, None))


def _plain_factor(position: Position, price: PriceCell) -> Fraction:
    return Fraction(1) if price.is_amount else position.quantity or Fraction(1)
