"""Turns the texts of a record's fields into a project, or says which of them are at fault."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from pydantic import ValidationError

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.ui.models.columns import EditableColumn
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, SizeCodec, describe_input_error

_MAX_EXACT_LENGTH: Final = 11


class RecordAttempt(NamedTuple):
    """The project with the entered record, or else the fields at fault and the reason."""

    project: Project | None
    faulty: Sequence[str] = ()
    message: str = ""
    is_incomplete: bool = False
    """Whether the fields at fault are merely empty."""


@dataclass(frozen=True)
class RecordForm:
    """The fields of a record that may not exist yet, and its place in a project."""

    name: Text
    columns: Sequence[EditableColumn]
    required: Sequence[str]
    read: Callable[[Project], object | None]
    store: Callable[[Project, Mapping[str, Any]], Project]

    def attempt(self, project: Project, texts: Mapping[str, str]) -> RecordAttempt:
        """Store the record that the texts describe. Without any text, no record is added."""
        stored = self.read(project)
        if stored is None and not "".join(texts.values()).strip():
            return RecordAttempt(project)
        values = {}
        for column in self.columns:
            text = texts.get(column.key, "")
            value = getattr(stored, column.key, None)
            if text == rounded_text(column, value):  # An edit of another field must not round this one.
                values[column.key] = value
                continue
            try:
                values[column.key] = _parse(column, text, project)
            except InputFault as error:
                return self._rejection(column, error)
        missing = [column for column in self.columns if column.key in self.required and values[column.key] is None]
        if missing:
            message = tr("Still missing: {names}.", names=join_texts(column.title for column in missing))
            return RecordAttempt(None, [column.key for column in missing], message, is_incomplete=True)
        try:
            return RecordAttempt(self.store(project, values))
        except INPUT_ERRORS as error:
            location = error.errors()[0]["loc"] if isinstance(error, ValidationError) else ()
            return self._rejection(next((column for column in self.columns if column.key in location), None), error)

    def _rejection(self, column: EditableColumn | None, error: InputFault | ValidationError) -> RecordAttempt:
        message = describe_input_error(error)
        if column is None:
            return RecordAttempt(None, self.required, message)
        return RecordAttempt(None, [column.key], f"{localise(column.title)}: {message}")


def option_text(value: object) -> str:
    """Return what stands for an entry of a list in a rejected input, in any language."""
    return "" if value is None else str(value)


def rounded_text(column: EditableColumn, value: Any) -> str | None:
    """Return what stands for a size that is too long to read, as an imported one can be; None for other values."""
    language = i18n.current_language()
    if isinstance(column.entry, SizeCodec) and len(column.entry.to_text(value, language)) > _MAX_EXACT_LENGTH:
        return language.size(value)
    return None


def _parse(column: EditableColumn, text: str, project: Project) -> Any:
    if column.options is not None:
        # The selection of a list is exact, even if two sites differ only in the case of their names.
        selectable = {"": None} | {option_text(value): value for value, _ in column.options(project)}
        if text in selectable:
            return selectable[text]
    return column.create_parser(project, i18n.current_language())(text)
