"""Read what a buyer's file says about its prices: their currency and tax, the term, and the warranty.

The words are read like those of a supplier's file. No list of wordings is complete, so every line about prices is
kept for the bidder to read, whether it was understood or not.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from fractions import Fraction
from itertools import takewhile
from typing import Final

from wizard.model.inputs.tender import MAX_REQUIREMENT_LENGTH
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.prices.reading.price_terms import (
    currencies_in,
    is_gross_heading,
    marks_in,
    marks_in_format,
    marks_in_sentence,
    may_state_tax,
    says_net,
    shown_by_format,
    suggests_gross_prices,
)
from wizard.prices.reading.supplier_lines import sentences_of
from wizard.tables.columns.amounts import named_currency
from wizard.tables.columns.headings import QUOTE_PATTERNS, TERM_PATTERNS
from wizard.tables.files.tables import Cell, RawTable
from wizard.tender.buyer_files.calculator import Amount
from wizard.tender.buyer_files.formula_tree import UnknownFormulaError
from wizard.tender.reading.schedule_columns import MAX_ROWS, cell_words, has_label, sheet_rows, without_label
from wizard.tender.schedule.cells import FileCells
from wizard.tender.schedule.form import FormCalculation, Position
from wizard.tender.schedule.form_lines import FormLine, LineKind
from wizard.tender.schedule.periods import stated_months, warranty_months
from wizard.tender.schedule.rows import TableRows, TotalRow
from wizard.tender.schedule.wording import own_words

_MAX_ROW_LENGTH: Final = 5_000
_MAX_LABEL_WORDS: Final = 5
_SIGN: Final = re.compile(r"(?:[(\[] ?|\bin |^)((?:[A-Z][^\W\d_]{1,2}|R)\.?|[¢-¥₠-⃀฿])(?= ?[)\]]|$)| (R[Msp]\.?)$")
"""What stands where a currency would, as in “Unit price (RM)”, “Amount in Rs.” or “Price RM”."""


def read_lines(
    sheets: Sequence[RawTable],
    tables: Sequence[TableRows],
    positions: Sequence[Position],
    cells: FileCells,
    calculation: FormCalculation,
    lists: Collection[str],
) -> tuple[FormLine, ...]:
    """Return a file's lines about prices. ``tables`` are those with positions, and ``lists`` have requirements."""
    lines: list[FormLine] = []
    own_sheets = {rows.sheet for rows in tables}
    shows_net_prices = all(map(_shows_net_prices, tables))
    for sheet in sheets:
        if sheet.name in own_sheets:
            own_tables = [rows for rows in tables if rows.sheet == sheet.name]
            own_positions = [position for position in positions if position.sheet == sheet.name]
            lines += _SheetReader(sheet, own_tables, own_positions, cells, calculation).lines()
        elif not sheet.is_hidden:
            lines += _instructions(sheet, is_list=sheet.name in lists, shows_net_prices=shows_net_prices)
    return tuple(dict.fromkeys(lines))


def _instructions(sheet: RawTable, *, is_list: bool, shows_net_prices: bool) -> Iterator[FormLine]:
    """Yield the lines of a sheet without positions, which concern all others."""
    for _, row in sheet_rows(sheet)[:MAX_ROWS]:
        for sentence in _sentences(row):
            # A requirement may name a gross capacity, and its answer compares a warranty or a term.
            if is_list and not _names_prices(sentence):
                continue
            # A cover sheet repeats the gross total, which says nothing about the unit prices.
            is_label = len(sentence.split()) <= _MAX_LABEL_WORDS and _is_about_total(sentence)
            line = _read_sentence(sentence, None, may_add_tax=is_label or shows_net_prices)
            if is_list:
                line = line._replace(warranty_months=None)
            elif has_label(sentence, "contract_term"):
                line = line._replace(term_months=_term_months(sentence))
            if line.has_reading or (_is_about_prices(sentence) and not is_label):
                yield line


class _SheetReader:
    """Reads the lines of a sheet with positions."""

    def __init__(
        self,
        sheet: RawTable,
        tables: Sequence[TableRows],
        positions: Sequence[Position],
        cells: FileCells,
        calculation: FormCalculation,
    ) -> None:
        self._sheet = sheet
        self._tables = tables
        self._positions = positions
        self._cells = cells
        self._calculation = calculation

    def lines(self) -> Iterator[FormLine]:
        for rows in self._tables:
            yield from self._headings(rows)
            yield from self._formats(rows)
            yield from self._labels(rows)
            yield from self._currency_column(rows)
        yield from self._text()
        for position in self._positions:
            if (months := warranty_months(position.text)) is not None:
                rows_of_line = frozenset({position.row})
                yield FormLine(position.text, "text", position.sheet, warranty_months=months, rows=rows_of_line)

    def _headings(self, rows: TableRows) -> Iterator[FormLine]:
        inputs = {price.cell.column for position in rows.positions for price in position.cells}
        for price in rows.own_prices:
            heading = rows.table.headings[price.column]
            line = self._with_signs(heading, "heading", marks_in(heading.replace("_", " ")), heading)
            line = line._replace(is_gross=price.column in inputs and is_gross_heading(heading))
            if line.has_reading:
                yield line

    def _formats(self, rows: TableRows) -> Iterator[FormLine]:
        numbers = (*(position.row for position in rows.positions), *(total.row for total in rows.totals))
        cells = (rows.cell(row, price.column) for row in numbers for price in rows.own_prices)
        for code in self._cells.number_formats(cells):
            marks = marks_in_format(code)
            line = self._with_signs(code, "format", marks, shown_by_format(code).partition(";")[0].strip())
            if marks and not line.currencies:
                line = line._replace(unknown_sign=marks[0])
            if line.has_reading:
                yield line

    def _labels(self, rows: TableRows) -> Iterator[FormLine]:
        has_tax_cells = any(map(_has_tax_cells, self._tables))
        for total in rows.totals:
            line = self._with_signs(total.label, "text", marks_in(total.label), total.label)
            if total.is_gross and not has_tax_cells:
                # Nothing in the form holds the tax, so the bidder has to see where it belongs.
                yield line._replace(is_gross=self._only_adds_prices(rows, total))
            elif line.has_reading:
                yield line

    def _currency_column(self, rows: TableRows) -> Iterator[FormLine]:
        table = rows.table
        for column, heading in enumerate(table.headings):
            if table.field_of(column) is None and has_label(heading, "currency"):
                for text in dict.fromkeys(cell_words(cells, column) for _, cells in table.rows):
                    line = self._with_signs(text, "text", marks_in(text), text)
                    if line.has_reading:
                        yield line

    def _with_signs(self, text: str, kind: LineKind, marks: Sequence[str], words: str) -> FormLine:
        currencies = tuple(filter(named_currency, marks))
        sign = None if currencies else _unknown_sign(words)
        return FormLine(text[:MAX_REQUIREMENT_LENGTH], kind, self._sheet.name, currencies, sign)

    def _only_adds_prices(self, rows: TableRows, total: TotalRow) -> bool:
        """Return whether the formula of a gross total adds no tax, so that the prices must include it."""
        factors = {price.cell: price.factor for position in self._positions for price in position.cells}
        unknown_prices = {cell: Amount(Fraction(0), {cell: Fraction(1)}) for cell in factors}
        calculator = self._calculation.with_prices(unknown_prices)
        for price in rows.own_prices:
            try:
                amount = calculator.value(rows.cell(total.row, price.column))
            except UnknownFormulaError:
                continue
            if isinstance(amount, Amount) and amount.multiples:
                return amount.multiples.items() <= factors.items()
        return False

    def _text(self) -> Iterator[FormLine]:
        """Yield the lines above, between and below the positions."""
        name = self._sheet.name
        shows_net_prices = all(map(_shows_net_prices, self._tables))
        first_row = min(number for rows in self._tables for number, _ in rows.table.rows)
        header_rows = {number for rows in self._tables for number in rows.table.header_rows}
        read_rows = set[int]()
        for rows in self._tables:
            read_rows.update(row.row for row in (*rows.positions, *rows.hidden))
            read_rows.update(total.row for total in rows.totals if not _is_sentence(total.label))
            read_rows.update(rows.closed_rows)
        if marks_in_sentence(name) or is_gross_heading(name):
            yield _read_sentence(name, name, may_add_tax=shows_net_prices)
        for number, row in sheet_rows(self._sheet)[:MAX_ROWS]:
            if number in read_rows or (number in header_rows and not _is_lone_note(row)):
                continue
            for sentence in _sentences(row):
                line = _read_sentence(sentence, name, may_add_tax=shows_net_prices)
                if number < first_row or has_label(sentence, "contract_term"):
                    line = line._replace(term_months=_term_months(sentence))
                if first_row <= number < self._positions[-1].row:
                    line = line._replace(rows=self._rows_under(number, row))
                if line.has_reading or _is_about_prices(sentence):
                    yield line

    def _rows_under(self, number: int, row: Sequence[Cell]) -> frozenset[int]:
        """Return the positions that a title or a note between them concerns."""
        text = _row_text(row)
        above = [position for position in self._positions if position.row < number]
        if above and has_label(text.partition(" ")[0], "including"):
            return frozenset({above[-1].row})  # It continues that position's description.
        below = [position for position in self._positions if position.row > number]
        section = list(takewhile(lambda position: position.heading == below[0].heading, below))
        prefix = text.partition(" ")[0].rstrip(".") + "."
        numbered = [position for position in below if position.number.startswith(prefix)]
        return frozenset(position.row for position in (*section, *numbered))


def _row_text(row: Sequence[Cell]) -> str:
    return " ".join(filter(None, (cell_words(row, column) for column in range(len(row)))))


def _is_lone_note(row: Sequence[Cell]) -> bool:
    """Return whether a row of the header is a note, such as “All prices in CHF” above one of the columns."""
    texts = [text for column in range(len(row)) if (text := cell_words(row, column))]
    return len(texts) == 1 and has_label(texts[0], "unit_prices")


def _sentences(row: Sequence[Cell]) -> list[str]:
    return sentences_of(_row_text(row)[:_MAX_ROW_LENGTH])


def _is_sentence(label: str) -> bool:
    """Return whether a row among the totals is a note, such as “All prices must include VAT.”"""
    return has_label(label, "unit_prices") or len(label.split()) > 2 * _MAX_LABEL_WORDS or has_label(label, "demand")


def _read_sentence(sentence: str, sheet: str | None, *, may_add_tax: bool) -> FormLine:
    """``may_add_tax`` says that the form can have a gross total although its prices are net."""
    currencies = tuple(marks_in_sentence(sentence))
    sign = None
    if not currencies and _names_prices(sentence):
        sign = _unknown_sign(sentence.removesuffix("."))
    is_gross = suggests_gross_prices(sentence) and not (may_add_tax and _is_about_total(sentence))
    return FormLine(sentence, "text", sheet, currencies, sign, is_gross, warranty_months=warranty_months(sentence))


def _unknown_sign(text: str) -> str | None:
    """Return what may be a currency, although Rackwright cannot say which.

    Examples
    --------
    >>> [_unknown_sign(text) for text in ("Unit price (RM)", "Cena v Kč", "Price (VAT)", "Preis (EP)", "Amount (A)")]
    ['RM', 'Kč', None, None, None]
    """
    hints = (hint for hint in currencies_in(text) if not named_currency(hint) and not has_label(hint, "currency"))
    signs = (match[1] or match[2] for match in _SIGN.finditer(text))
    return next((sign for sign in (*hints, *signs) if not _is_known_word(sign)), None)


def _is_known_word(word: str) -> bool:
    is_plain = any(map(str.isalpha, word)) and not own_words(word)
    return is_plain or may_state_tax(word) or says_net(word) or has_label(word, "no_sign")


def _names_prices(sentence: str) -> bool:
    words = without_label(sentence, "form_title")
    return bool(QUOTE_PATTERNS["price"].search(words) or has_label(words, "currency"))


def _is_about_prices(sentence: str) -> bool:
    names_term = has_label(sentence, "contract_term")
    return names_term or _names_prices(sentence) or may_state_tax(sentence) or bool(currencies_in(sentence))


def _is_about_total(sentence: str) -> bool:
    is_about_sum = has_label(sentence, "total") or has_label(sentence, "evaluation")
    return is_about_sum and not has_label(sentence, "unit_prices")


def _term_months(sentence: str) -> int | None:
    """Return the term in a sentence, unless that is about a warranty, a deadline or the bidder's past."""
    if has_label(sentence, "warranty") or has_label(sentence, "other_period"):
        return None
    if TERM_PATTERNS["other_date"].search(sentence) and not has_label(sentence, "contract_term"):
        return None
    months = stated_months(sentence, with_numbered_years=False)
    return months if months is not None and months >= MONTHS_PER_YEAR else None


def _has_tax_cells(rows: TableRows) -> bool:
    """Return whether a table has a row or a column that may be for the tax alone."""
    labels = (*(total.label for total in rows.totals), *rows.table.headings)
    names_tax = any(has_label(label, "tax") and not has_label(label, "gross") for label in labels)
    return names_tax or any(not _is_sentence(row.label) for row in rows.surcharges)


def _shows_net_prices(rows: TableRows) -> bool:
    """Return whether a table's own headings or totals say that its prices are net."""
    headings = (rows.table.headings[price.column] for price in rows.own_prices)
    labels = [total for total in rows.totals if not _is_sentence(total.label)]
    has_both_totals = any(total.is_gross for total in labels) and any(total.is_net_sum for total in labels)
    return has_both_totals or any(map(says_net, headings))
