"""Find the operating system by the cells of a column: its headings vary widely, and licences depend on it."""

from __future__ import annotations

from collections.abc import Container

from wizard.inventory.reading.columns.detected_columns import ColumnDetection, all_distinct
from wizard.inventory.reading.os_names import names_os
from wizard.model.imported.column_meanings import REASON_CELLS, ColumnCertainty
from wizard.model.imported.guest_software import is_windows_server
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import DESCRIPTION_HEADINGS, HEADING_KEYWORDS, heading_words


def assign_os_by_content(columns: ColumnDetection) -> None:
    """Read the first column that lists operating systems, unless one that is read already names Windows Server."""
    current = columns.columns_for("os")
    if columns.is_mapped_by_user("os") or any(_names_windows_server(columns, column) for column in current):
        return
    candidates = [column for column in _unread_columns(columns) if _lists_systems(columns, column)]
    with_servers = [column for column in candidates if _names_windows_server(columns, column)]
    chosen = with_servers if current else with_servers or candidates
    if not chosen:
        return
    for column in current:
        # “Platform” may say “VMware”. A family such as “Windows” stays, and is completed.
        if not _lists_systems(columns, column):
            del columns.assignments[column]
    columns.assign(chosen[0], "os", REASON_CELLS, ColumnCertainty.LIKELY)


def unread_windows_columns(columns: ColumnDetection, rows: Container[int]) -> list[int]:
    """Return the columns that name Windows Server in one of these rows."""
    if columns.is_mapped_by_user("os"):
        return []
    candidates = _unread_columns(columns)
    if columns.columns_for("os"):
        candidates = [column for column in candidates if _lists_systems(columns, column)]
    else:
        candidates += columns.columns_for("description")
    return [
        column
        for column in candidates
        if not _lists_host_names(columns, column)
        and any(
            row in rows and isinstance(cell, str) and is_windows_server(cell)
            for (row, _), cell in zip(columns.table.rows, columns.column_cells(column), strict=True)
        )
    ]


def _unread_columns(columns: ColumnDetection) -> list[int]:
    return [
        column
        for column in columns.free_columns()
        if not heading_words(columns.heading(column)) & HEADING_KEYWORDS["other_system"]
    ]


def _names_windows_server(columns: ColumnDetection, column: int) -> bool:
    return any(is_windows_server(str(cell)) for cell in columns.sample_cells(column))


def _lists_systems(columns: ColumnDetection, column: int) -> bool:
    # Free text may contain secrets, and a project stores the operating system.
    if normalise_heading(columns.heading(column)) in DESCRIPTION_HEADINGS:
        return False
    cells = columns.sample_cells(column)
    systems = sum(isinstance(cell, str) and names_os(cell) for cell in cells)
    return 2 * systems > len(cells) and not _lists_host_names(columns, column)


def _lists_host_names(columns: ColumnDetection, column: int) -> bool:
    """Whether the cells look like “win2019-01” and “ubuntu.example.org”: all different, and not separate words."""
    cells = columns.sample_cells(column)
    return all_distinct(cells) and all(" " not in text and ("-" in text or "." in text) for text in map(str, cells))
