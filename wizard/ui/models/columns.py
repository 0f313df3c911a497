"""Column definitions of editable tables."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from wizard.model.project import Project
from wizard.model.text import Language, Text
from wizard.ui.text.parsers import Entry

Option = tuple[Any, str]


@dataclass(frozen=True)
class Column:
    """Defines how a column's cells are parsed, formatted and stored."""

    key: str
    title: Text
    entry: Entry
    width: int = 90
    numeric: bool = False
    options: Callable[[Project], list[Option]] | None = None
    brief: Callable[[Any, Language], str] | None = None
    get: Callable[[Any], Any] | None = None
    put: Callable[[Project, int, Any], Project] | None = None
    wanted: Callable[[Project], bool] | None = None

    field: str = ""
    """Name of the row's field, if it differs from the column key."""
    known: tuple[str, ...] = ()
    """Other headings for this column in external tables (:mod:`wizard.importers.columns.headings`)."""

    @property
    def fields(self) -> tuple[str, ...]:
        """The row fields that the column edits."""
        return (self.field or self.key,)

    def text(self, value: Any, project: Project, language: Language) -> str:
        """Format a value for display in a cell."""
        if self.options is not None:
            return next((words for option, words in self.options(project) if option == value), "–")
        if value is None:
            return "–"
        return self.brief(value, language) if self.brief else self.entry.write(value, language)

    def exact(self, value: Any, project: Project, language: Language) -> str:
        """Format a value at full precision, for other applications and for pasting back."""
        return self.text(value, project, language) if self.options is not None else self.entry.write(value, language)

    def value(self, row: Any) -> Any:
        """Return the value of this column in a row."""
        return self.get(row) if self.get else getattr(row, self.key)
