"""Cached row text for the filter and the clipboard. It avoids Qt so that worker threads can use it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from pydantic import BaseModel

from wizard.model.project import Project
from wizard.model.text import Language
from wizard.ui.models.columns import Column

CellText = Callable[[BaseModel, Column], str]


class RowTexts:
    """Caches the text of cells and rows; most values repeat in a table of ten thousand rows."""

    def __init__(self, columns: Sequence[Column]) -> None:
        self._columns = tuple(columns)
        self._lines: dict[int, tuple[BaseModel, str]] = {}
        self._asked: tuple[Project, Language] | None = None
        self._text: CellText

    def reader(self, project: Project, language: Language) -> CellText:
        """Return a caching function that formats cells for the given project and language."""
        known: dict[tuple[str, Any], str] = {}

        def text(row: BaseModel, column: Column) -> str:
            key = (column.key, column.value(row))
            if key not in known:
                known[key] = column.text(key[1], project, language)
            return known[key]

        return text

    def cell(self, row: BaseModel, column: Column, project: Project, language: Language) -> str:
        """Return a cell's text, reusing the cache while the project and language are unchanged."""
        if self._asked is None or self._asked[0] is not project or self._asked[1] is not language:
            self._asked, self._text = (project, language), self.reader(project, language)
        return self._text(row, column)

    def hidden(self, rows: Sequence[BaseModel], words: Sequence[str], text: CellText) -> list[bool]:
        """Return one flag per row: true if any of ``words`` appears in none of its cells."""
        return [not all(word in self._line(row, text) for word in words) for row in rows]

    def forget(self) -> None:
        """Clear the cached row texts, whose rows may have been deleted."""
        self._lines.clear()

    def _line(self, row: BaseModel, text: CellText) -> str:
        # Rows are immutable, so their text never changes. An edited row is a new object and misses the cache.
        entry = self._lines.get(id(row))
        if entry is None or entry[0] is not row:
            line = " ".join(text(row, column) for column in self._columns).casefold()
            entry = self._lines[id(row)] = (row, line)
        return entry[1]
