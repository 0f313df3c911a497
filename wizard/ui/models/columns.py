"""Column definitions of editable tables."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.ui.text.parsers import FieldCodec

CellOption = tuple[Any, str]


@dataclass(frozen=True)
class EditableColumn:
    """Defines how a column's cells are parsed, formatted and stored."""

    key: str
    title: Text
    entry: FieldCodec
    width: int = 90
    numeric: bool = False
    options: Callable[[Project], list[CellOption]] | None = None
    format_short: Callable[[Any, Language], str] | None = None
    getter: Callable[[Any], Any] | None = None
    setter: Callable[[Project, int, Any], Project] | None = None
    is_visible: Callable[[Project], bool] | None = None
    is_read_only: bool = False

    field: str = ""
    """Name of the row's field, if it differs from the column key."""
    heading_aliases: tuple[str, ...] = ()
    """Other headings for this column in external tables (:mod:`wizard.tables.columns.headings`)."""

    guess_option: Callable[[str], Any] | None = None
    """Returns the option for a pasted text that is none of the choices."""

    def applies_to(self, project: Project) -> bool:
        """Return whether the column means anything in a project."""
        return self.is_visible is None or self.is_visible(project)

    @property
    def fields(self) -> tuple[str, ...]:
        """The row fields that the column edits."""
        return (self.field or self.key,)

    def display_text(self, value: Any, project: Project, language: Language) -> str:
        """Format a value for display in a cell."""
        if self.options is not None:
            return next((text for option, text in self.options(project) if option == value), "–")
        if value is None:
            return "–"
        return self.format_short(value, language) if self.format_short else self.entry.to_text(value, language)

    def clipboard_text(self, value: Any, project: Project, language: Language) -> str:
        """Format a value at full precision, for other applications and for pasting back."""
        return (
            self.display_text(value, project, language)
            if self.options is not None
            else self.entry.to_text(value, language)
        )

    def create_parser(self, project: Project, language: Language) -> Callable[[str], Any]:
        """Return a parser that raises an input error on failure. It knows an option by its label or its value."""
        if self.options is None:
            return lambda text: self.entry.parse(text, language)
        options = self.options(project)
        by_word = {str(value).casefold(): value for value, _ in options}
        by_word |= {label.casefold(): value for value, label in options}

        def parse_option(text: str) -> Any:
            word = text.strip().casefold()
            if word in by_word:
                return by_word[word]
            if self.guess_option is not None:
                return self.guess_option(word)
            raise InputFault(Text("“{text}” is not one of the choices", text=text.strip()[:40]))

        return parse_option

    def cell_value(self, row: Any) -> Any:
        """Return the value of this column in a row."""
        return self.getter(row) if self.getter else getattr(row, self.key)
