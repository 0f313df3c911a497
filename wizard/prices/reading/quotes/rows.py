"""Read the items of a quote with their net prices, after all discounts."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import filterfalse, islice, pairwise, takewhile
from typing import Final, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.catalogue import MAX_CONTENT_COUNT, MAX_CONTENTS, ServerContent
from wizard.model.parts.part_description import PartDescription
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceField
from wizard.model.parts.server_quote import ServerQuote, adds_up
from wizard.model.parts.stated_terms import StatedTerms, in_heading
from wizard.model.values.days import parse_dates
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.prices.reading.part_descriptions import describe_part
from wizard.prices.reading.price_terms import note_on_own_currencies, read_terms
from wizard.prices.reading.quotes.contents import (
    description_lines,
    has_cpu_and_memory,
    is_about_price,
    join_wrapped,
    may_be_content,
    split_contents,
)
from wizard.prices.reading.quotes.terms import find_further_terms
from wizard.prices.reading.quotes.totals import LabelledAmount, labelled_amount, net_total
from wizard.prices.reading.supplier_lines import with_supplier_lines
from wizard.prices.reading.supplier_text import remarks_among_items, row_text
from wizard.prices.reading.volume_columns import describe_volume_columns
from wizard.tables.columns.amounts import named_currency, parse_amount, parse_quantity
from wizard.tables.columns.cells import column_texts
from wizard.tables.columns.headings import QUOTE_PATTERNS
from wizard.tables.columns.rows import is_total_label
from wizard.tables.files.tables import Cell, RawTable

_MIN_SUM = 100
_MAX_FURTHER_TERMS = 3
_PER_PIECE = re.compile(r"unit|each|einzel|stück|piece", re.IGNORECASE)
_POSITION = re.compile(r"\d{1,3}(?:\.\d*)?")
_PERCENT = re.compile(r"(\d{1,2}(?:[.,]\d{1,2})?) ?%")


@dataclass(eq=False)
class QuoteRow:
    """An item, or a part of the server above it."""

    lines: Final[Sequence[str]]
    number: str = ""
    quantity: int | None = None
    price: Decimal | None = None
    """The net price of one piece, not rounded. That of a discount is negative."""
    amount: Decimal | None = None
    """The amount that the row states for all its pieces."""
    currency: str | None = None
    is_optional: bool = False
    has_unreadable_price: bool = False
    notes: list[str] = field(default_factory=list)
    contents: Sequence[ServerContent] = ()
    """The parts of one piece that its description and its notes list."""

    @cached_property
    def text(self) -> str:
        return join_wrapped(self.lines)[:300]

    @cached_property
    def part(self) -> PartDescription:
        return describe_part(self.text)

    @cached_property
    def is_adjustment(self) -> bool:
        return _is_adjustment(self.text)

    @property
    def count(self) -> int:
        return self.quantity or 1

    @property
    def net(self) -> Decimal:
        """What the row adds to the total."""
        return ZERO if self.is_optional else (self.price or ZERO) * self.count


class _TableStart(NamedTuple):
    """The number of items and of sums above a row of headings."""

    row: int
    sum: int


class QuoteRows(NamedTuple):
    """The rows of a quote, and a block with what applies to all of them."""

    rows: Sequence[QuoteRow]
    terms: ServerQuote


def read_rows(table: PriceTable, yearly: Container[str] = (), on: date | None = None) -> QuoteRows:
    """Read a table with its proposed columns. ``yearly`` has the texts of the rows that are paid every year.

    A period of validity counts from ``on`` if the file has no date.
    """
    reader = _RowReader(table)
    error_rows = set(table.error_rows)
    for number, cells in with_checkpoints(table.cells):
        reader.read(cells, has_error=number in error_rows)
    text = "\n".join((*map(" ".join, (*table.surroundings, table.headings)), *reader.other_text))
    # A summary outside the table may cover more than the table's own sum does.
    summary = list(filter(None, map(labelled_amount, table.surroundings)))
    total = net_total(summary) or reader.total()
    states_net = any(stated.kind in ("net", "tax", "included tax") for stated in reader.sums)
    if not states_net and QUOTE_PATTERNS["gross_prices"].search(text):
        total = None
    rows, notes = _with_likely_prices(reader.items(), total, table.proposed.columns)
    if discount := -sum(row.net for row in rows if row.net < 0):
        notes += (Text("The prices are reduced by the quote’s discount of {amount:number}.", amount=discount),)
    rows = _spread_discounts(rows, yearly)
    _find_contents(rows)
    notes += tuple(describe_volume_columns(RawTable(table.file, table.headings, table.cells), table.proposed.columns))
    named = next((row.currency for row in rows if row.currency), None)
    in_file = read_terms(table, table.proposed, reader.other_text, on)
    if named:
        notes += note_on_own_currencies(in_file, {row.currency for row in rows})
        in_file = replace(in_file, currencies={})
    if reader.last_days:
        in_column = {min(reader.last_days): in_heading(table.proposed.columns["valid_until"])}
        in_file = replace(in_file, last_days=in_column | in_file.last_days)
    in_file = replace(in_file, gross=_find_included_tax(rows, total, [*summary, *reader.sums], table, text, in_file))
    texts = (*map(row_text, table.surroundings), *reader.other_text, *remarks_among_items(table, table.proposed))
    in_file = with_supplier_lines(in_file, texts, table.further_text, on, reader.sum_texts)
    terms = ServerQuote(
        currency=named or table.proposed.currency or in_file.currency,
        valid_until=in_file.last_day,
        source=table.file,
        notes=notes,
        quote_net=total,
        doubts=in_file.doubts,
        stated=in_file,
        further_terms=tuple(islice(find_further_terms(reader.outside_items), _MAX_FURTHER_TERMS)),
    )
    return QuoteRows(rows, terms)


def _find_included_tax(
    rows: Sequence[QuoteRow],
    total: Decimal | None,
    sums: Sequence[LabelledAmount],
    table: PriceTable,
    text: str,
    in_file: StatedTerms,
) -> Text | None:
    """Return the place that suggests gross prices, unless a net sum shows that they are not."""
    amount = sum((row.net for row in rows), ZERO)
    pieces = sum(row.count for row in rows)
    matched = {stated.kind for stated in sums if amount and adds_up(amount, stated.amount, pieces)}
    if "net" in matched:
        return None
    in_sums = Text("the sums in the file")
    taxes = [stated.amount for stated in sums if stated.kind in ("tax", "included tax")]
    if taxes and total is not None:
        return in_sums if any(tax and adds_up(amount - tax, total, pieces) for tax in taxes) else None
    if "gross" in matched or in_file.gross is not None:
        return in_file.gross or in_sums
    columns = table.proposed.columns
    price_heading = columns.get("extended") or columns.get("purchase", "")
    if QUOTE_PATTERNS["before_tax"].search(text) or QUOTE_PATTERNS["net"].search(price_heading):
        return None
    return next(map(in_heading, filter(QUOTE_PATTERNS["tax"].search, table.headings)), None)


class _RowReader:
    """Sorts the rows of a table, from top to bottom, into items, sums and other text."""

    def __init__(self, table: PriceTable) -> None:
        columns = table.proposed.columns.items()
        self._columns = {name: table.headings.index(heading) for name, heading in columns if heading in table.headings}
        self._table = table
        self._rows: list[QuoteRow] = []
        self._notes: list[str] = []
        self._sum_of_rows = ZERO
        self._follows_tax = False
        self._is_in_options = False
        self._may_have_unknown_tax = False
        self._taxed_rows: int | None = None
        """The number of rows above the last gross total."""
        self._table_starts = [_TableStart(0, 0)]
        self.sums: list[LabelledAmount] = []
        self.last_days: list[date] = []
        self.other_text: list[str] = []
        self.sum_texts: set[str] = set()
        self._usual_currency = table.proposed.currency or read_terms(table, table.proposed, ()).currency
        self.outside_items = [" ".join(cells) for cells in table.surroundings]

    def read(self, cells: Sequence[Cell], *, has_error: bool) -> None:
        fields = {name: cells[column] for name, column in self._columns.items() if column < len(cells)}
        row = _parse_row(fields, self._usual_currency, has_error=has_error)
        stated = labelled_amount(cells)
        if row.amount and row.lines and (stated is None or stated.amount != row.amount or not stated.label):
            stated = labelled_amount([row.text, fields["extended"]])  # the amount is not in the last column
        text = " ".join(row_text(cells).split())
        if stated is not None and stated.is_money and not (row.price or row.amount):
            _clear_false_quantity(row, stated)
        if stated is not None and (found := self._as_sum(stated, row)):
            self._add_sum(found)
            self.sum_texts.add(text)
            self.other_text.append(text)
            return
        if stated is not None and row.quantity is None and self._changes_total(stated):
            # Among the sums, brackets mark a credit.
            amount = -abs(stated.amount) if self.sums and text.endswith(")") else stated.amount
            row = QuoteRow([stated.label.rstrip(":")], row.number if row.lines else "", None, amount, amount)
        elif stated is not None and stated.label and not row.lines:
            row = replace(row, lines=[stated.label])
        if row.lines and (row.quantity is not None or row.price or row.amount):
            self._add_item(row, cells)
            self.last_days += parse_dates(str(fields.get("valid_until", "")).partition("T")[0])
        elif tuple(cells) != self._table.headings:
            self._add_note(row.lines or [text], text)
        else:
            self._table_starts.append(_TableStart(len(self._rows), len(self.sums)))

    def total(self) -> Decimal | None:
        """Return the net total: the last one, or that of all tables if each states only its own."""
        last = net_total(self.sums)
        starts = [*self._table_starts, _TableStart(len(self._rows), len(self.sums))]
        own_totals = []
        for start, end in pairwise(starts):
            has_items = any(not row.is_optional for row in self._rows[start.row : end.row])
            if has_items and (own := net_total(self.sums[start.sum : end.sum])):
                own_totals.append(own)
        if last is None or not own_totals or len(self._table_starts) == 1:
            return last
        # “Net total” below the last table may be that table's or the whole quote's.
        amount = sum(row.amount or row.net for row in self._rows if not row.is_optional)
        return min(last, sum(own_totals, ZERO), key=lambda total: abs(total - amount))

    def _changes_total(self, stated: LabelledAmount) -> bool:
        """Below a sum, any amount of money may change the total. It must not be lost for want of a column."""
        return _is_adjustment(stated.label) or bool(self.sums and stated.label and stated.is_money)

    def _as_sum(self, stated: LabelledAmount, row: QuoteRow) -> LabelledAmount | None:
        is_certain = is_total_label(stated.label) or QUOTE_PATTERNS["tax"].match(stated.label)
        if row.quantity is not None and row.lines and not is_certain:
            return None
        if stated.kind is not None:
            return stated
        # Whatever its label, the sum of the rows above is no further item.
        above = self._sum_of_rows
        return stated._replace(kind="sum") if above and stated.amount == above else None

    def _add_sum(self, stated: LabelledAmount) -> None:
        if stated.kind == "aside" or (self._is_in_options and self._taxed_rows is not None):
            return
        if stated.kind == "sum" and self._may_have_unknown_tax and not self._follows_tax:
            return
        if stated.kind == "gross" or (stated.kind == "sum" and self._follows_tax):
            self._taxed_rows = len(self._rows)
        if stated.kind == "tax":
            self._follows_tax = True
        self.sums.append(stated)
        self._attach_notes()
        self._is_in_options = False

    def _add_item(self, row: QuoteRow, cells: Sequence[Cell]) -> None:
        if QUOTE_PATTERNS["discount"].search(row.lines[0]) and row.part.kind is None:
            row.price = row.price and -abs(row.price)
            row.amount = row.amount and -abs(row.amount)
            row.is_optional = False
        else:
            is_marked = any(QUOTE_PATTERNS["optional"].search(str(cell).partition("\n")[0]) for cell in cells)
            is_under_caption = self._is_in_options and not row.is_adjustment
            row.is_optional = row.is_optional or is_marked or is_under_caption
        if row.quantity is None and (self.sums or "%" in row.text) and not row.is_adjustment:
            self._may_have_unknown_tax = True
        self._attach_notes()
        self._rows.append(row)
        if not row.is_optional:
            self._sum_of_rows += row.amount or row.net

    def _attach_notes(self) -> None:
        if self._rows:
            self._rows[-1].notes += self._notes
        self._notes = []

    def _add_note(self, lines: Sequence[str], text: str) -> None:
        self.other_text.append(text)
        if self.sums:
            self.outside_items.append(text)
        if QUOTE_PATTERNS["optional"].match(text) and not may_be_content(text):
            self._is_in_options = True
        elif any(map(may_be_content, lines)):
            self._notes += filterfalse(is_about_price, lines)

    def items(self) -> list[QuoteRow]:
        """Return the items. Those below the gross total are options, but freight or a discount there still counts."""
        if not self.sums:  # otherwise the last notes are below the table
            self._attach_notes()
        if self._taxed_rows is None:
            return self._rows
        rows = self._rows[: self._taxed_rows]
        for row in self._rows[self._taxed_rows :]:
            if row.is_adjustment:
                rows.append(row)
            elif row.quantity:
                rows.append(replace(row, is_optional=True))
        return rows


def _clear_false_quantity(row: QuoteRow, stated: LabelledAmount) -> None:
    """A round sum or charge may happen to stand below the quantities."""
    if _is_adjustment(stated.label) or (stated.kind and stated.amount >= _MIN_SUM):
        row.quantity = None


def _is_adjustment(label: str) -> bool:
    return bool(QUOTE_PATTERNS["charge"].search(label) or QUOTE_PATTERNS["discount"].search(label))


def _parse_row(fields: Mapping[PriceField, Cell], usual_currency: str | None, *, has_error: bool) -> QuoteRow:
    texts = dict(zip(fields, column_texts(list(fields.values())), strict=True))
    prices = [texts[name] for name in (*MONEY_FIELDS, "extended") if texts.get(name)]
    quantity = parse_quantity(fields.get("quantity", ""))
    price = _unit_price(fields)
    amount = parse_amount(fields.get("extended", "")) or None
    is_bracketed = any(text.startswith(("(", "[")) and parse_amount(text) for text in prices)
    unreadable = [text for text in prices if parse_amount(text) is None and not QUOTE_PATTERNS["free"].search(text)]
    # A row without a price is included in another one, but a price that was an error is unknown.
    has_lost_price = has_error and not prices
    number = texts.get("number") or texts.get("part", "")
    has_part_number = "text" in texts and not _POSITION.fullmatch(number)
    return QuoteRow(
        lines=description_lines(texts.get("text", number)),
        number=join_wrapped(number.split())[:100] if has_part_number else "",
        quantity=quantity if (quantity or 0) <= MAX_CONTENT_COUNT else None,
        price=price,
        amount=amount,
        currency=named_currency(" ".join((texts.get("currency", ""), *prices)), usual_currency),
        is_optional=is_bracketed or quantity == 0,
        has_unreadable_price=(bool(unreadable) or has_lost_price) and not (price or amount),
    )


def _unit_price(fields: Mapping[PriceField, Cell]) -> Decimal | None:
    purchase = parse_amount(fields.get("purchase", ""))
    listed = parse_amount(fields.get("list", ""))
    price = purchase or listed or parse_amount(fields.get("selling", ""))
    if not price:
        return None
    discount = fields.get("discount", "")
    if isinstance(discount, float) and discount < 1:
        discount *= 100  # a cell formatted as percent stores a fraction
    percent = abs(parse_amount(discount.rstrip("% ") if isinstance(discount, str) else discount) or ZERO)
    # Beside a list price, the purchase price has the discount taken off already.
    if percent <= 100 and not (purchase and listed):
        price = price * (100 - percent) / 100
    return price / (parse_quantity(fields.get("price_unit", "")) or 1)


def _with_likely_prices(
    rows: Sequence[QuoteRow], total: Decimal | None, columns: Mapping[PriceField, str]
) -> tuple[list[QuoteRow], tuple[Text, ...]]:
    """Return the rows in the first reading of their prices that meets the total, or else in the usual one."""
    readings = list(_readings(rows, columns))
    pieces = sum(row.count for row in rows if row.price or row.amount)
    for priced, notes in readings:
        if adds_up(sum((row.net for row in priced), ZERO), total, pieces):
            return priced, notes
    return readings[0]


def _readings(
    rows: Sequence[QuoteRow], columns: Mapping[PriceField, str]
) -> Iterator[tuple[list[QuoteRow], tuple[Text, ...]]]:
    # A row's amount has all its discounts taken off, however they are written.
    by_amount = [replace(row, price=row.amount / row.count) if row.amount else row for row in rows]
    yield by_amount, ()
    if "extended" in columns:
        # Options often have a price but no amount.
        yield (
            [
                replace(row, is_optional=True) if row.quantity and row.net > 0 and not row.amount else row
                for row in by_amount
            ],
            (),
        )
        # The amounts may include tax.
        yield [row if 0 < row.net < other.net else other for row, other in zip(rows, by_amount, strict=True)], ()
    elif not any(_PER_PIECE.search(columns.get(name, "")) for name in MONEY_FIELDS):
        note = Text("The total is the sum of the prices, so each price was read as that of its whole row.")
        yield [replace(row, price=row.price and row.price / row.count) for row in rows], (note,)


def _spread_discounts(rows: Sequence[QuoteRow], yearly: Container[str]) -> list[QuoteRow]:
    """Take each discount off the rows that it is for, so that the customer never sees it as an item."""
    items = []
    for row in rows:
        if (row.price or 0) >= 0:
            items.append(row)
            continue
        reduced = _discounted_rows(row, items, yearly) or [other for other in rows if other.net > 0]
        base = sum(other.net for other in reduced)
        if base <= -row.net:
            items.append(row)
            continue
        for other in reduced:
            other.price = other.price and other.price * (base + row.net) / base
    return items


def _discounted_rows(discount: QuoteRow, above: Sequence[QuoteRow], yearly: Container[str]) -> list[QuoteRow]:
    """Return the last rows of which a discount is the stated percentage, or else all goods above it."""
    if stated := _PERCENT.search(discount.text):
        share = (parse_amount(stated[1]) or ZERO) / 100
        base = ZERO
        last_rows = []
        for row in (row for row in reversed(above) if row.net > 0):
            last_rows.append(row)
            base += row.net
            if adds_up(base * share, -discount.net, len(last_rows)):
                return last_rows
    # A fixed amount is granted once, but its share of a yearly price would count in every year.
    return [row for row in above if row.net > 0 and not row.is_adjustment and row.text not in yearly]


def _find_contents(rows: list[QuoteRow]) -> None:
    has_prices = any(row.price for row in rows)
    for index, row in enumerate(rows):
        if has_prices and not (row.price or row.has_unreadable_price):
            continue
        name, contents = split_contents([*row.lines, *row.notes])
        below = takewhile(lambda other: not other.price, rows[index + 1 : index + 1 + MAX_CONTENTS])
        # A description may sum up the rows below it.
        if contents and not has_cpu_and_memory(other.text for other in below):
            rows[index] = replace(row, lines=[name], contents=contents)
