"""Read the sheets of a supplier's workbook as one table, and collect what the other sheets say."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.price_list import RowOfSheet
from wizard.model.parts.price_mapping import MONEY_FIELDS, PART_ID_FIELDS, PriceField, PriceMapping
from wizard.model.parts.stated_terms import SupplierLine
from wizard.model.values.text import Text
from wizard.prices.reading.price_terms import currencies_in, is_gross_heading, marks_in, may_state_tax
from wizard.prices.reading.quotes.further_tables import ColumnProposer
from wizard.prices.reading.supplier_text import is_number_table, sheet_text
from wizard.prices.reading.volume_columns import describe_volume_columns, tier_headings
from wizard.tables.columns.amounts import named_currency
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import PRICE_HEADINGS, TERM_PATTERNS
from wizard.tables.columns.price_columns import count_price_fields, is_item_header
from wizard.tables.columns.rows import repeats_header
from wizard.tables.files.tables import Cell, RawTable

_CURRENCY_HEADING: Final = "Currency"


class JoinedSheets(NamedTuple):
    """The rows of several sheets under the headings of the main one."""

    table: RawTable
    sheets: Sequence[RawTable]
    """The sheets that are read."""
    layout: PriceMapping | None = None
    """The meaning of the table's columns, if some sheet has other headings."""
    price_headings: tuple[SupplierLine, ...] = ()
    """The price headings of such sheets, which may state a currency or a tax."""


def join_sheets(sheets: Sequence[RawTable], main: RawTable, propose: ColumnProposer | None) -> JoinedSheets:
    """Join the sheets that list prices. Without ``propose``, these are the sheets with the main one's headings."""
    if len(sheets) == 1:
        return JoinedSheets(main, sheets)
    aligner = None if propose is None else _SheetAligner(main, propose)
    read = []
    skipped = []
    for sheet in sheets:
        if _price_headings(sheet.header) == _price_headings(main.header):
            read.append(sheet)
        elif aligner is not None and (aligned := aligner.align(sheet)) is not None:
            read.append(aligned)
        elif count_price_fields(sheet.header) > 1:
            skipped.append(sheet.name)
    if aligner is not None:
        return JoinedSheets(_join_rows(main, aligner.header, read), read, aligner.layout, tuple(aligner.price_headings))
    table = _join_rows(main, main.header, read)
    if skipped:
        note = Text("sheets with different headings are skipped: {sheets}", sheets=", ".join(skipped)[:200])
        table = replace(table, notes=(*table.notes, note))
    return JoinedSheets(table, read)


class _SheetAligner:
    """Gives a sheet's columns the headings that the same fields have on the main sheet."""

    def __init__(self, main: RawTable, propose: ColumnProposer) -> None:
        self._propose = propose
        self._columns = dict(propose(main))
        self._price_kinds = _price_kinds(self._columns)
        self.header = list(main.header)
        """The main sheet's headings, and one for each field that only another sheet has."""
        self.layout: PriceMapping | None = None
        self.price_headings: list[SupplierLine] = []

    def align(self, sheet: RawTable) -> RawTable | None:
        """Return a sheet under the common headings; None if it lists no prices, or prices of another kind."""
        own = self._propose(sheet)
        prices = [own[field] for field in MONEY_FIELDS if field in own]
        if sheet.is_hidden or not prices or PART_ID_FIELDS.isdisjoint(own):
            return None
        self.price_headings += [SupplierLine(heading, sheet.name) for heading in prices]
        # Tax and pack sizes are taken off a whole column, so such prices cannot share one with others.
        if _price_kinds(own) != self._price_kinds:
            return None
        positions = self._positions_by_heading(sheet, own)
        stated = {named_currency(mark) for heading in prices for mark in marks_in(heading.replace("_", " "))}
        header = list(positions)
        currency_cells: list[Cell] = []
        if len(stated) == 1 and "currency" not in own:
            # The heading that names the currency is replaced, so each row has to name it.
            header.append(self._heading_for("currency", _CURRENCY_HEADING, sheet.name))
            currency_cells.append(stated.pop() or "")
        own_header = [normalise_heading(heading) for heading in sheet.header]
        rows = []
        for number, cells in with_checkpoints(sheet.rows):
            if len(cells) - cells.count("") == 1:  # A caption keeps its single cell.
                caption = next(cell for cell in cells if cell != "")
                rows.append((number, [caption]))
            elif not repeats_header(cells, own_header):
                picked = [cells[position] if position < len(cells) else "" for position in positions.values()]
                rows.append((number, [*picked, *currency_cells]))
        formats = [
            (column, code)
            for column, position in enumerate(positions.values())
            for formatted, code in sheet.number_formats
            if formatted == position
        ]
        self.layout = PriceMapping(columns=self._columns)
        notes = (*sheet.notes, *describe_volume_columns(sheet, own))
        return replace(sheet, header=tuple(header), rows=tuple(rows), number_formats=tuple(formats), notes=notes)

    def _positions_by_heading(self, sheet: RawTable, own: Mapping[PriceField, str]) -> dict[str, int]:
        positions: dict[str, int] = {}
        for field, heading in own.items():
            positions.setdefault(self._heading_for(field, heading, sheet.name), sheet.header.index(heading))
        # A further column, such as the condition, stays unless it would be taken for a field.
        taken = set(map(normalise_heading, (*self._columns.values(), *own.values(), *tier_headings(sheet, own))))
        for position, heading in enumerate(sheet.header):
            if heading.strip() and normalise_heading(heading) not in taken:
                positions.setdefault(heading, position)
        return positions

    def _heading_for(self, field: PriceField, heading: str, sheet: str) -> str:
        if field not in self._columns:
            is_taken = normalise_heading(heading) in map(normalise_heading, self.header)
            self._columns[field] = f"{heading} ({sheet})" if is_taken else heading
            self.header.append(self._columns[field])
        return self._columns[field]


def _price_kinds(columns: Mapping[PriceField, str]) -> tuple[bool, bool]:
    """Return whether a sheet's headings say that its prices include tax, and that they are for a pack."""
    headings = [columns[field] for field in MONEY_FIELDS if field in columns]
    return any(map(is_gross_heading, headings)), any(map(TERM_PATTERNS["per_pack"].search, headings))


def _join_rows(main: RawTable, headings: Sequence[str], read: Sequence[RawTable]) -> RawTable:
    header = _with_headings_of_others(headings, read)
    rows = tuple(
        (RowOfSheet(number, position), cells)
        for position, sheet in enumerate(read)
        for number, cells in _reorder_columns(header, sheet)
    )
    joined = replace(main, header=header, rows=rows)
    for sheet in read:
        if sheet is not main:
            notes = (
                Text("{name}: {text}", name=sheet.name, text=text) for text in sheet.notes if text not in main.notes
            )
            joined = replace(_with_terms_of(joined, sheet), notes=(*joined.notes, *notes))
    error_rows = (RowOfSheet(row, position) for position, sheet in enumerate(read) for row in sheet.error_rows)
    return replace(joined, error_rows=tuple(error_rows))


def _with_headings_of_others(header: Sequence[str], sheets: Sequence[RawTable]) -> tuple[str, ...]:
    """Return the headings with those that only another sheet has, such as a condition or the size of a pack."""
    known = set(map(normalise_heading, header))
    further: dict[str, str] = {}
    for sheet in sheets:
        for heading in filter(str.strip, sheet.header):
            if normalise_heading(heading) not in known and not count_price_fields([heading]):
                further.setdefault(normalise_heading(heading), heading)
    return (*header, *further.values())


def _with_terms_of(table: RawTable, sheet: RawTable) -> RawTable:
    """Return a table with the titles and the number formats of a sheet whose rows it has taken over."""
    columns = {normalise_heading(heading): column for column, heading in enumerate(table.header)}
    formats = list(table.number_formats)
    for heading, codes in formats_by_heading(sheet).items():
        if (column := columns.get(normalise_heading(heading))) is not None:
            formats += [(column, code) for code in codes]
    titles = [line for line in sheet.surroundings if line not in table.surroundings]
    return replace(table, surroundings=(*table.surroundings, *titles), number_formats=tuple(formats))


def _reorder_columns(header: Sequence[str], table: RawTable) -> Sequence[tuple[int, list[Cell]]]:
    """Return a sheet's rows in the column order of ``header``."""
    positions = {
        normalise_heading(heading): index
        for index, heading in reversed(list(enumerate(table.header)))
        if heading.strip()
    }
    columns = [positions.get(normalise_heading(heading), len(table.header)) for heading in header]
    return [
        (number, [cells[index] if index < min(len(cells), len(table.header)) else "" for index in columns])
        for number, cells in with_checkpoints(table.rows)
    ]


def _price_headings(headings: Sequence[str]) -> set[str]:
    """Return the headings that map to price fields, or all headings if none does."""
    matched = {normalise_heading(heading) for heading in headings if count_price_fields([heading])} - {
        *PRICE_HEADINGS["ean"],
        *PRICE_HEADINGS["maker"],
    }
    return matched or set(map(normalise_heading, headings))


def formats_by_heading(table: RawTable) -> dict[str, tuple[str, ...]]:
    """Return the number formats of each column."""
    formats: dict[str, tuple[str, ...]] = {}
    for column, code in table.number_formats:
        if column < len(table.header):
            heading = table.header[column]
            formats[heading] = (*formats.get(heading, ()), code)
    return formats


# --- the text of other sheets ----------------------------------------------------------------------------------------


def has_table(sheet: RawTable) -> bool:
    """Return whether a sheet lists items or numbers, unlike a cover or a sheet of terms."""
    return _lists_items(sheet) or is_number_table(sheet)


def _lists_items(sheet: RawTable) -> bool:
    return bool(sheet.rows) and (count_price_fields(sheet.header) > 1 or is_item_header(sheet.header))


def further_text(path: Path, sheets: Sequence[RawTable], table: RawTable) -> Iterator[SupplierLine]:
    """Yield the text that the table lacks. A line that it has after all is shown only once."""
    yield from map(SupplierLine, table.margins)
    has_sheets = len(sheets) > 1
    for sheet in sheets:
        if has_sheets and sheet.is_hidden:
            continue
        # The table of a CSV file or a PDF is named after the file.
        if sheet.name != path.stem and (currencies_in(sheet.name) or may_state_tax(sheet.name)):
            yield SupplierLine(sheet.name, sheet.name)
        if sheet.rows is not table.rows:
            for text in sheet_text(sheet, has_items=has_table(sheet)):
                yield SupplierLine(text, sheet.name if has_sheets else "")


def terms_of_sheets(unread: Sequence[RawTable], *, is_sheet_chosen: bool) -> Iterator[SupplierLine]:
    """Yield the lines of the sheets that are not read, as far as they may concern the prices that are."""
    for sheet in unread:
        # The user chooses one sheet because the others have other prices, perhaps on other terms.
        if sheet.is_hidden or (is_sheet_chosen and _lists_items(sheet)):
            continue
        is_table = has_table(sheet)
        for text in sheet_text(sheet, has_items=is_table):
            # A table's title, such as “Price trend in USD”, concerns only that table.
            if not is_table or TERM_PATTERNS["all_rows"].search(text):
                yield SupplierLine(text, sheet.name)
