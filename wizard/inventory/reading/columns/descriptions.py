"""Collect the free text about each VM, from which its role and software can be told."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.model.imported.column_meanings import IGNORED_COLUMN, REASON_HEADING, ColumnCertainty
from wizard.tables.columns.cells import column_texts, normalise_heading
from wizard.tables.columns.headings import DESCRIPTION_HEADINGS

MAX_DESCRIPTION_LENGTH: Final = 1_000
_EXCERPT_LENGTH: Final = 200
_SQL_SERVER: Final = re.compile(r"(?<![a-z])(?:ms|microsoft)?sql[\s_-]{0,3}server", re.IGNORECASE)
"""Such as “SQL Server” or “MSSQLSERVER”, but not “MySQL Server”."""


def is_description_heading(heading: str) -> bool:
    """Whether a heading is that of notes, an application or a role, also as RVTools names it internally."""
    return normalise_heading(heading).removeprefix("vinfo") in DESCRIPTION_HEADINGS


def assign_description_columns(columns: ColumnDetection) -> None:
    """Assign every free column of notes that no question is about."""
    asked = {choice.answer for question in columns.questions for choice in question.choices}
    for column in columns.free_columns():
        if is_description_heading(columns.heading(column)) and columns.heading(column) not in asked:
            columns.assign(column, "description", REASON_HEADING, ColumnCertainty.CERTAIN)


def read_descriptions(columns: ColumnDetection) -> list[str]:
    """Return the description of each row: its notes, and any other cell that mentions SQL Server."""
    parts = [column_texts(columns.column_cells(column)) for column in columns.columns_for("description")]
    if len(parts) == 1 and max(map(len, parts[0]), default=0) <= MAX_DESCRIPTION_LENGTH:
        descriptions = parts[0]
    else:
        descriptions = list(map(join_descriptions, zip(*parts, strict=True))) or [""] * len(columns.table.rows)
    for position, mentions in _find_sql_server_cells(columns).items():
        descriptions[position] = join_descriptions((descriptions[position], *mentions))
    return descriptions


def _find_sql_server_cells(columns: ColumnDetection) -> dict[int, list[str]]:
    """Return the cells outside names and notes that mention SQL Server, by position of the row."""
    skipped = {column for name in ("name", "description", IGNORED_COLUMN) for column in columns.columns_for(name)}
    found = {}
    is_text = str.__instancecheck__  # runs for every cell, where a comprehension takes twice as long
    for position, (_, cells) in enumerate(with_checkpoints(columns.table.rows)):
        line = "\n".join(filter(is_text, cells)).lower()  # type: ignore[arg-type]
        if "sql" in line and _SQL_SERVER.search(line):
            found[position] = [
                cell.strip()
                for column, cell in enumerate(cells)
                if isinstance(cell, str) and column not in skipped and _SQL_SERVER.search(cell)
            ]
    return found


def join_descriptions(texts: Iterable[str]) -> str:
    """Join the distinct texts as lines. If they are too long, the end is cut, but not a mention of SQL Server."""
    joined = "\n".join(dict.fromkeys(filter(None, texts)))
    if len(joined) <= MAX_DESCRIPTION_LENGTH:
        return joined
    if mention := _SQL_SERVER.search(joined, MAX_DESCRIPTION_LENGTH - 2 * _EXCERPT_LENGTH):
        kept = min(mention.start(), MAX_DESCRIPTION_LENGTH - _EXCERPT_LENGTH)
        joined = f"{joined[:kept]}\n{joined[mention.start() :]}"
    return joined[:MAX_DESCRIPTION_LENGTH]
