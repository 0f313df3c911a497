"""Find the rows with more cells than headings, and those in which an unquoted comma has split or moved a figure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from wizard.inventory.reading.columns.detected_columns import COUNT_FIELDS, SAMPLE_ROWS, SIZE_FIELDS, ColumnDetection
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.columns.rows import is_total_row
from wizard.tables.files.tables import Cell

_FIGURE: Final = re.compile(r"\d+(?:[.,]\d+)? ?(?:[MGT]i?B?)?", re.IGNORECASE)
"""A number with an optional unit, such as “500” or “1,5 TB”."""
_SPLIT_SIZE: Final = re.compile(r"\d{1,3},000(?: ?[MG]i?B)?|\d,\d{3}(?: ?[MG]i?B)?|\d,\d\d? ?Ti?B", re.IGNORECASE)
"""A size that a comma as delimiter splits into two cells, such as “16,000 MB”, “1,024” or “1,5 TB”."""
_TEXT_FIELDS: Final = ("description", "os", "power", "ha")
_MAX_FAULTS: Final = 12
_Row = tuple[int, list[Cell]]


def check_surplus_cells(columns: ColumnDetection, audit: ImportAudit) -> None:
    """Report the cells beyond the last heading.

    Raises
    ------
    FileFault
        If a comma has split or moved a figure. “4,16,1,500” has too many readings to offer a choice.
    """
    table = columns.table
    width = len(table.header)
    long_rows = [(number, cells) for number, cells in table.rows if len(cells) > width]
    if table.is_comma_separated:
        damaged = dict(sorted((*_shifted_rows(columns, long_rows), *_rows_with_split_size(columns))))
        faults = [_describe_row(columns, number, cells) for number, cells in damaged.items() if not is_total_row(cells)]
        if faults:
            raise FileFault(audit.file, faults[:_MAX_FAULTS])
    if surplus := {number: cells[width:] for number, cells in long_rows if any(cells[width:])}:
        has_figure = any(_FIGURE.fullmatch(str(cell)) for cells in surplus.values() for cell in cells)
        text = Text("cells beyond the last heading are left out")
        audit.add("warning" if has_figure else "info", table.name, text, surplus)


def _figure_columns(columns: ColumnDetection) -> list[int]:
    return sorted(column for name in SIZE_FIELDS | COUNT_FIELDS for column in columns.columns_for(name))


def _has_figure(cells: Sequence[Cell], column: int) -> bool:
    return column < len(cells) and _FIGURE.fullmatch(str(cells[column])) is not None


def _shifted_rows(columns: ColumnDetection, long_rows: Sequence[_Row]) -> list[_Row]:
    """Return the long rows with a figure where the other rows have none; a comma in a final remark does no harm."""
    figures = _figure_columns(columns)
    if not long_rows or not figures:
        return []
    width = len(columns.table.header)
    regular = [cells for _, cells in columns.table.rows[:SAMPLE_ROWS] if len(cells) <= width]
    if not regular:  # every row may end with a comma
        long_rows = [(number, cells) for number, cells in long_rows if any(cells[width:])]
    after = figures[-1] + 1
    while any(_has_figure(cells, after) for cells in regular):
        after += 1
    return [(number, cells) for number, cells in long_rows if _has_figure(cells, after)]


def _rows_with_split_size(columns: ColumnDetection) -> list[_Row]:
    """Return the rows in which the end of a size fills a column of text, so that no cell is left over."""
    texts = {column for name in _TEXT_FIELDS for column in columns.columns_for(name)}
    return [
        (number, cells)
        for name in ("memory", "disk")
        for column in columns.columns_for(name)
        for number, cells in columns.table.rows
        if column + 1 < len(cells)
        and (column + 1 in texts or cells[column + 1] == "000")
        and _SPLIT_SIZE.fullmatch(f"{cells[column]},{cells[column + 1]}")
    ]


def _describe_row(columns: ColumnDetection, number: int, cells: Sequence[Cell]) -> Text:
    return Text(
        "row {row} has a cell too many ({cells}): put a value with a comma in quotation marks, or add the missing "
        "heading",
        row=str(number),
        cells=",".join(map(str, cells[: _figure_columns(columns)[-1] + 2]))[-80:],
    )
