"""Collect the text of a supplier's file that belongs to no item."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import Final

from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceMapping
from wizard.prices.reading.price_terms import may_state_term
from wizard.tables.columns.amounts import parse_amount
from wizard.tables.columns.headings import QUOTE_PATTERNS
from wizard.tables.files.tables import Cell, RawTable

_EDGE_ROWS: Final = 200
"""At each end of a long table, this many rows are searched cell by cell."""
_MAX_NOTE_CELLS: Final = 3
_MAX_REMARKS_PER_COLUMN: Final = 5
_MAX_LABELLED_FIGURES: Final = 5
_PLAIN_AMOUNT: Final = re.compile(r"(?!\d+\.\d\d?\.\d)\D{0,4}\d[\d.,'’ ]*[^\d%]{0,4}")
"""“1.200,50 €”, but not “31.01.2027”. A long list has too many prices to parse them all."""


def row_text(cells: Sequence[Cell]) -> str:
    """Return the cells of a row as one line."""
    return " ".join(str(cell).removesuffix("T00:00:00") for cell in cells if cell != "")


def note_rows(table: PriceTable, mapping: PriceMapping) -> list[str]:
    """Return the text of a price list's rows that are no products: the captions, and the lines below the last price."""
    captions = [cells for _, cells in table.cells if _count_filled(cells) == 1]
    return list(map(row_text, (*captions[:_EDGE_ROWS], *reversed(_footnotes(table, mapping)))))


def rows_without_footer(table: PriceTable, mapping: PriceMapping) -> tuple[tuple[int, list[Cell]], ...]:
    """Return the rows without the sentences and terms below the last price. A product without a price stays."""
    footer = [cells for cells in _footnotes(table, mapping) if _is_prose(cells)]
    last_rows = (row for row in table.cells[-_EDGE_ROWS:] if row[1] not in footer)
    return (*table.cells[:-_EDGE_ROWS], *last_rows)


def _is_prose(cells: Sequence[Cell]) -> bool:
    first = next((str(cell).strip() for cell in cells if cell != ""), "")
    if _count_filled(cells) == 1 and " " in first:
        return True
    return first.endswith(":") or (not any(map(str.isdigit, first)) and may_state_term(first))


def _footnotes(table: PriceTable, mapping: PriceMapping) -> list[Sequence[Cell]]:
    """Return the short rows below the last price, from the bottom up."""
    columns = _price_columns(table, mapping)

    def is_footnote(cells: Sequence[Cell]) -> bool:
        return not any(parse_amount(cells[column]) for column in columns if column < len(cells))

    last_rows = (cells for _, cells in reversed(table.cells[-_EDGE_ROWS:]))
    # A label and its value, or a sentence with commas in a CSV file, take several cells.
    return [cells for cells in takewhile(is_footnote, last_rows) if _count_filled(cells) <= _MAX_NOTE_CELLS]


def remarks_among_items(table: PriceTable, mapping: PriceMapping) -> Iterator[str]:
    """Yield what may state a term although it stands in the table. It may concern one item, so it is only shown."""
    yield from filter(may_state_term, dict.fromkeys(_rows_without_item(table, mapping)))
    read = set(mapping.columns.values())
    yield from (heading for heading in table.headings if heading not in read and _is_remark(heading))
    counts = Counter[str]()
    for heading, cell in dict.fromkeys(_unread_cells(table, mapping)):
        remark = f"{heading}: {cell}" if heading else cell
        if counts[heading] < _MAX_REMARKS_PER_COLUMN and may_state_term(remark):
            # A column repeats its kind of remark in every row, unlike the notes beside a table.
            if heading:
                counts[heading] += 1
            yield remark


def sheet_text(sheet: RawTable, *, has_items: bool) -> Iterator[str]:
    """Yield the lines of another sheet, without the headings and rows of its table."""
    rows: list[Sequence[Cell]] = [*sheet.surroundings]
    if not has_items:
        rows.append(sheet.header)
    for index, (_, cells) in enumerate(sheet.rows):
        is_inside = _EDGE_ROWS <= index < len(sheet.rows) - _EDGE_ROWS
        if has_items or is_inside:
            is_text = _count_filled(cells) <= _MAX_NOTE_CELLS and not any(map(_is_plain_amount, cells))
        else:
            is_text = True
        if is_text:
            rows.append(cells)
    return map(row_text, rows)


def is_number_table(sheet: RawTable) -> bool:
    """Return whether most rows of a sheet hold numbers. A few labels with one figure each may be terms instead."""
    counts = [sum(map(_is_plain_amount, cells)) for _, cells in sheet.rows[:_EDGE_ROWS]]
    with_numbers = sum(count > 0 for count in counts)
    with_several = sum(count > 1 for count in counts)
    if with_several > 1 and 2 * with_several > len(counts):
        return True
    return with_numbers > _MAX_LABELLED_FIGURES and 2 * with_numbers > len(counts)


def _is_remark(heading: str) -> bool:
    return len(heading.split()) > 2 and may_state_term(heading)


def _count_filled(cells: Sequence[Cell]) -> int:
    return len(cells) - cells.count("")


def _is_plain_amount(cell: Cell) -> bool:
    return not isinstance(cell, str) or _PLAIN_AMOUNT.fullmatch(cell) is not None


def _price_columns(table: PriceTable, mapping: PriceMapping) -> list[int]:
    headings = {mapping.columns.get(field) for field in MONEY_FIELDS}
    return [column for column, heading in enumerate(table.headings) if heading in headings]


def _rows_without_item(table: PriceTable, mapping: PriceMapping) -> Iterator[str]:
    columns = _price_columns(table, mapping)
    last_rows = len(table.cells) - _EDGE_ROWS
    for index, (_, cells) in enumerate(table.cells):
        is_inside = _EDGE_ROWS <= index < last_rows
        if is_inside and _count_filled(cells) > _MAX_NOTE_CELLS:
            continue
        has_price = any(_is_plain_amount(cells[column]) for column in columns if column < len(cells))
        is_note = not has_price or (index >= last_rows and _starts_with_term(cells))
        if is_note and tuple(cells) != table.headings:
            yield row_text(cells)


def _starts_with_term(cells: Sequence[Cell]) -> bool:
    """A footer such as “VAT included; 20” may have its figure below the prices."""
    label = next((str(cell) for cell in cells if cell != ""), "")
    return bool(QUOTE_PATTERNS["tax"].search(label) or QUOTE_PATTERNS["validity"].search(label))


def _unread_cells(table: PriceTable, mapping: PriceMapping) -> Iterator[tuple[str, str]]:
    """Yield the words in the columns that are not read, each with its heading."""
    read = set(mapping.columns.values())
    columns = _price_columns(table, mapping)
    for _, cells in (*table.cells[:_EDGE_ROWS], *table.cells[_EDGE_ROWS:][-_EDGE_ROWS:]):
        if not any(_is_plain_amount(cells[column]) for column in columns if column < len(cells)):
            continue
        beside = []
        for column, cell in enumerate(cells):
            heading = table.headings[column] if column < len(table.headings) else ""
            if not heading.strip():
                beside.append(cell)
            elif heading not in read and cell != "" and not _is_plain_amount(cell):
                yield heading, row_text([cell])
        yield "", row_text(beside)
