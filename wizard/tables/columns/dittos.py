"""Give the ditto marks and merged cells of a hand-kept list the value above them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.model.values.text import Text
from wizard.tables.columns.cells import format_row_numbers, normalise_heading
from wizard.tables.columns.headings import CELL_KEYWORDS, GUEST_HEADINGS, match_headings
from wizard.tables.columns.rows import is_total_row, repeats_header
from wizard.tables.files.tables import Cell, MergedCells, RawTable

_DITTO_SIGN: Final = re.compile(r"""[-–— ]*(?:["“”„″〃»'‘’`\u00b4] ?){1,3}[-–— ]*|[-–—] ?(?:,,|\|\||//|ii) ?[-–—]|,,""")
"""Quotation marks of any shape, also between dashes, as in -"- or -||-. Excel stores a typed '' as one apostrophe."""
_DITTO_WORDS: Final = frozenset(word.replace(" ", "").rstrip(".") for word in CELL_KEYWORDS["ditto"])
_MAX_DITTO_LENGTH: Final = 24


def fill_from_above(table: RawTable) -> RawTable:
    """Return a list with a value for each ditto mark and merged cell, and with a record of these cells."""
    dittos = set(filter(_is_ditto, set(chain.from_iterable(cells for _, cells in table.rows))))
    if not dittos and not table.merged_ranges:
        return table
    header = [normalise_heading(text) for text in table.header]
    name_column = _find_name_column(table)
    above: dict[int, Cell] = {}
    filled: dict[int, dict[int, MergedCells | None]] = defaultdict(dict)
    rows = []
    unresolved = set()
    for (number, written), merged in zip(with_checkpoints(table.rows), _merged_from_above(table), strict=True):
        cells = list(written)
        rows.append((number, cells))
        if is_total_row(cells) or repeats_header(cells, header):
            continue
        for column, cell in enumerate(written):
            if cell in dittos:
                cells[column] = above.get(column, "")
                if cells[column] == "":
                    unresolved.add(number)
                else:
                    filled[number][column] = None
            elif cell == "" and column in merged and above.get(column, "") != "":
                cells[column] = above[column]
                filled[number][column] = merged[column]
        if _is_title(cells) and not any(area.first_row == number for area in merged.values()):
            continue
        # The row of a further disk leaves the other cells empty, so a mark below it refers to the VM's row.
        has_name = name_column < len(written) and written[name_column] != ""
        above.update((column, cell) for column, cell in enumerate(cells) if has_name or cell != "")
    notes = table.notes
    if unresolved:
        note = Text("ditto marks without a value above them are read as empty cells: rows {rows}")
        notes = (*notes, note.filled(rows=format_row_numbers(unresolved)))
    return replace(table, rows=tuple(rows), notes=notes, filled_cells=dict(filled))


def _is_ditto(cell: Cell) -> bool:
    if not isinstance(cell, str) or len(cell) > _MAX_DITTO_LENGTH:
        return False
    # Dots are kept inside a word, because “SO” may be a site while “s.o.” is a mark.
    word = "".join(cell.casefold().split())
    return word.strip("().") in _DITTO_WORDS or _DITTO_SIGN.fullmatch(word) is not None


def _find_name_column(table: RawTable) -> int:
    matches = match_headings(table.header, GUEST_HEADINGS)
    return next((column for column, match in enumerate(matches) if match and match.field == "name"), 0)


def _is_title(cells: Sequence[Cell]) -> bool:
    texts = [str(cell) for cell in cells if cell != ""]
    return len(texts) == 1 and not texts[0][:1].isdigit()


def _merged_from_above(table: RawTable) -> Iterator[dict[int, MergedCells]]:
    """Yield the merged ranges that cover each row, by column. A range that starts in the headings is left out."""
    starting = defaultdict(list)
    for area in table.merged_ranges:
        starting[area.first_row].append(area)
    covering: dict[int, MergedCells] = {}
    for number, cells in table.rows:
        covering = {column: area for column, area in covering.items() if number <= area.last_row}
        for area in starting.get(number, ()):
            if area.column < len(cells) and cells[area.column] != "":
                covering[area.column] = area
        yield covering
