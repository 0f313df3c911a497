"""Find the further tables in a supplier's sheet, and move their cells below the headings of the first."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import MONEY_FIELDS, PART_ID_FIELDS, PriceField, PriceMapping
from wizard.model.values.text import Text
from wizard.prices.reading.price_terms import suggests_gross_prices
from wizard.prices.reading.quotes.layout import with_quote_layout
from wizard.prices.reading.quotes.totals import labelled_amount
from wizard.tables.columns.amounts import named_currency, parse_amount, parse_quantity
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import PRICE_HEADINGS, QUOTE_PATTERNS, match_headings
from wizard.tables.columns.price_columns import QUOTE_HEADINGS, is_item_header
from wizard.tables.columns.rows import locate_header, repeats_header
from wizard.tables.files.tables import Cell, RawTable

Columns = Mapping[PriceField, str]
ColumnProposer = Callable[[RawTable], Columns]

_AMOUNT_FIELDS: Final[tuple[PriceField, ...]] = (*MONEY_FIELDS, "extended")
_HEADINGS: Final = {**PRICE_HEADINGS, **QUOTE_HEADINGS}
_FIGURE: Final = re.compile(r"\d(?<![^\W\d]\d)(?<!\d\d)")
"""The start of a number, but not the digits in a heading such as “EAN13”."""
_WORD: Final = re.compile(r"[^\W\d]{3}")
_SAMPLE_ROWS: Final = 30


class _Table(NamedTuple):
    """A further table: the index of its headings among the sheet's rows, and the meaning of its columns."""

    start: int
    header: tuple[str, ...]
    columns: Columns


def locate_first_header(sheet: RawTable, count_fields: Callable[[Sequence[str]], int]) -> RawTable:
    """Return a sheet from the headings of its first table on, even if a later table has more known headings."""
    located = locate_header(sheet, count_fields)
    if len(located.surroundings) < 2:
        return located
    split = len(located.surroundings) - 1
    above = locate_first_header(replace(sheet, rows=sheet.rows[:split]), count_fields)
    matches = zip(above.header, match_headings(above.header, PRICE_HEADINGS), strict=True)
    columns = {match.field: heading for heading, match in matches if match is not None}
    if _names_items(columns) and _has_amounts(above, columns):
        return replace(above, rows=(*above.rows, *sheet.rows[split:]))
    return located


def join_further_tables(sheet: RawTable, propose: ColumnProposer) -> RawTable:
    """Return a sheet as one table. Each further row of headings becomes a repetition of the first.

    A field that only a further table has gets a new column. ``propose`` tells the meaning of a table's columns.
    """
    further = list(_find_tables(sheet, propose))
    if all(table.header == sheet.header for table in further):
        return sheet
    first = replace(sheet, rows=sheet.rows[: further[0].start])
    columns = _with_quantities(first, propose(first))
    first_terms = _price_terms(columns)
    header = list(sheet.header)
    notes = list(sheet.notes)
    kept = []
    ends = [*(table.start for table in further[1:]), len(sheet.rows)]
    for table, end in zip(further, ends, strict=True):
        number, _ = sheet.rows[table.start]
        if _price_terms(table.columns) - first_terms:
            text = Text("The table from row {row} is not read, because its headings name another currency or tax.")
            notes.append(text.filled(row=str(number)))
            continue
        targets = _target_columns(table, header, columns)
        unread = [heading for column, heading in enumerate(table.header) if heading and column not in targets]
        if unread:
            text = Text("In the table from row {row}, these columns are not read: {headings}.")
            notes.append(text.filled(row=str(number), headings=", ".join(unread)[:200]))
        kept.append((table, end, targets))
    rows = list(first.rows)
    for table, end, targets in kept:
        number, _ = sheet.rows[table.start]
        rows.append((number, list[Cell](header)))
        # A heading such as “Options” is also the caption of its rows.
        rows += [(number, [heading]) for heading in table.header if QUOTE_PATTERNS["optional"].match(heading)]
        for number, cells in with_checkpoints(sheet.rows[table.start + 1 : end]):
            rows.append((number, _moved_cells(cells, targets, len(header))))
    return replace(sheet, header=tuple(header), rows=tuple(rows), notes=tuple(notes))


def _find_tables(sheet: RawTable, propose: ColumnProposer) -> Iterator[_Table]:
    first_header = [normalise_heading(heading) for heading in sheet.header]
    candidates = [index for index, (_, cells) in enumerate(with_checkpoints(sheet.rows)) if _may_be_header(cells)]
    # A long list may repeat its headings on every page.
    known: dict[tuple[str, ...], Columns] = {}
    for start, end in zip(candidates, [*candidates[1:], len(sheet.rows)], strict=False):
        _, cells = sheet.rows[start]
        header = sheet.header if repeats_header(cells, first_header) else tuple(str(cell).strip() for cell in cells)
        if header == sheet.header and not known:
            continue
        sample = RawTable(sheet.name, header, sheet.rows[start + 1 : min(end, start + 1 + _SAMPLE_ROWS)])
        columns = known.get(header) or _item_columns(sample, propose)
        if columns:
            known[header] = columns
            yield _Table(start, header, columns)


def _may_be_header(cells: Sequence[Cell]) -> bool:
    """Return whether a row has no figure, and known headings or one for prices."""
    for cell in reversed(cells):  # runs for every row, and its price is usually near the end
        if type(cell) is not str or cell[:1].isdigit() or _FIGURE.search(cell):
            return False
    headings = [str(cell).strip() for cell in cells if cell != ""]
    if len(headings) < 2:
        return False
    fields = {match.field for match in match_headings(headings, _HEADINGS) if match is not None}
    return not fields.isdisjoint(_AMOUNT_FIELDS) or is_item_header(headings)


def _item_columns(table: RawTable, propose: ColumnProposer) -> Columns:
    """Return the columns of a table of items; none if its rows lack a name or an amount."""
    is_tax_summary = any(map(QUOTE_PATTERNS["tax"].match, table.header)) and not is_item_header(table.header)
    if is_tax_summary:
        return {}
    columns = dict(propose(table))
    if not _names_items(columns):
        # The heading above the descriptions is often the table's subject, such as “Services”.
        for heading in table.header:
            if heading and heading not in columns.values() and any(map(_is_name, _cells_below(table, heading))):
                columns["text"] = heading
                break
        else:
            return {}
    columns = _with_quantities(table, columns)
    if "quantity" in columns and not any(map(parse_quantity, _cells_below(table, columns["quantity"]))):
        return {}  # a row such as “Kabel; Stück; Preis auf Anfrage” only looks like headings
    return columns if _has_amounts(table, columns) else {}


def _names_items(columns: Columns) -> bool:
    return "text" in columns or not PART_ID_FIELDS.isdisjoint(columns)


def _has_amounts(table: RawTable, columns: Columns) -> bool:
    headings = (columns[field] for field in _AMOUNT_FIELDS if field in columns)
    return any(parse_amount(cell) for heading in headings for cell in _cells_below(table, heading))


def _with_quantities(table: RawTable, columns: Columns) -> dict[PriceField, str]:
    if len(table.header) <= 2:  # two columns would be taken for a configurator's form
        return dict(columns)
    opened = PriceTable(table.name, table.header, table.rows, PriceMapping(columns=dict(columns)))
    return dict(with_quote_layout(opened).proposed.columns)


def _cells_below(table: RawTable, heading: str) -> list[Cell]:
    column = table.header.index(heading)
    return [cells[column] for _, cells in table.rows if column < len(cells)]


def _is_name(cell: Cell) -> bool:
    return parse_amount(cell) is None and _WORD.search(str(cell)) is not None


def _price_terms(columns: Columns) -> set[str]:
    """Return the currencies that the price headings name, and “gross” if one includes tax."""
    terms = set()
    for heading in (columns[field] for field in _AMOUNT_FIELDS if field in columns):
        if currency := named_currency(heading):
            terms.add(currency)
        if suggests_gross_prices(heading):
            terms.add("gross")
    return terms


def _target_columns(table: _Table, header: list[str], columns: dict[PriceField, str]) -> dict[int, int]:
    """Return where each column of a further table goes. A new field is added to ``header`` and ``columns``."""
    # A heading that both tables have means the same in both, so the user's choice of columns applies to it.
    shared = {field: heading for field, heading in columns.items() if heading in table.header}
    own = {field: heading for field, heading in table.columns.items() if heading not in shared.values()}
    targets = {}
    for field, heading in (own | shared).items():
        if field not in columns:
            columns[field] = heading
            if heading not in header:
                header.append(heading)
        targets[table.header.index(heading)] = header.index(columns[field])
    for column, heading in enumerate(table.header):
        if heading and heading in header and column not in targets and header.index(heading) not in targets.values():
            targets[column] = header.index(heading)
    return targets


def _moved_cells(cells: list[Cell], targets: Mapping[int, int], width: int) -> list[Cell]:
    moved: list[Cell] = [""] * width
    for column, target in targets.items():
        if column < len(cells):
            moved[target] = cells[column]
    filled = [cell for cell in cells if cell != ""]
    if len(filled) > 2 or filled == [cell for cell in moved if cell != ""]:
        return moved
    # A caption or a sum keeps to no columns, so moving could lose it or put its amount before its label.
    stated = labelled_amount(cells)
    is_sum = stated is not None and stated.kind is not None
    return cells if is_sum or len(filled) == 1 else moved
