"""Fields that start empty and store one record together, so that no figure has to be invented for the others."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from pydantic import ValidationError
from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QApplication, QWidget

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undo import InputDraft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, FieldCodec, describe_input_error
from wizard.ui.widgets.base import set_style_property
from wizard.ui.widgets.fields.form import LineField

_SEPARATOR: Final = "\t"
"""Separates the texts of the fields in the record's draft."""


class RecordPart(NamedTuple):
    """One field of a record."""

    key: str
    name: Text
    codec: FieldCodec


class RecordAccessor(NamedTuple):
    """Reads a record, which may not exist yet, and stores the values of its fields."""

    read: Callable[[Project], object | None]
    store: Callable[[Project, Mapping[str, Any]], Project]


class _Attempt(NamedTuple):
    """The project with the typed record, or else the fields at fault and the reason."""

    project: Project | None
    faulty: Sequence[str] = ()
    message: str = ""


class PartField(LineField):
    """A field without a label, whose record decides what becomes of its text."""

    is_compact = True

    def __init__(self, record: RecordFields, part: RecordPart) -> None:
        super().__init__(record.session, f"{record.path}.{part.key}", part.name, part.codec)
        self._record = record
        self._key = part.key

    def value(self) -> Any:
        return getattr(self._record.stored, self._key, None)

    def show_part(self, typed: str | None, error: str) -> None:
        """Show the typed text, or else the stored value."""
        if typed is None:
            self.refresh()
        else:
            self._set_text(typed)
        set_style_property(self.edit, "invalid", bool(error))
        self._update_accessible_description(error)

    def _on_edited(self, text: str) -> None:
        self._record.apply_texts(self.path)

    def _on_editing_finished(self) -> None:
        self.session.end_edit()
        if self._record.path not in self.session.drafts:
            super()._on_editing_finished()


class RecordFields(QObject):
    """Until all fields are valid, their texts are one draft. It is marked only once the focus has left them."""

    message_changed = Signal()

    def __init__(
        self, session: Session, path: str, name: Text, parts: Sequence[RecordPart], accessor: RecordAccessor
    ) -> None:
        super().__init__()
        self.session = session
        self.path = path
        self._name = name
        self._accessor = accessor
        self.fields = {part.key: PartField(self, part) for part in parts}
        self.message = ""
        """The error to show below the fields."""
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._on_focus_changed)

    @property
    def stored(self) -> object | None:
        """The project's record."""
        return self._accessor.read(self.session.project)

    def refresh(self) -> None:
        """Show the draft, or else the stored record."""
        draft = self.session.drafts.get(self.path)
        texts = {} if draft is None else dict(zip(self.fields, draft.text.split(_SEPARATOR), strict=False))
        attempt = _Attempt(None)
        if draft is not None and not draft.is_being_typed:
            attempt = self._try(texts)
        for key, field in self.fields.items():
            field.show_part(texts.get(key), attempt.message if key in attempt.faulty else "")
        if attempt.message != self.message:
            self.message = attempt.message
            self.message_changed.emit()

    def apply_texts(self, undo_key: str) -> None:
        """Store the record if it is complete, and a draft otherwise."""
        session = self.session
        texts = {key: field.edit.text().replace(_SEPARATOR, " ") for key, field in self.fields.items()}
        attempt = self._try(texts)
        if attempt.project is not None:
            session.drop_draft(self.path)
            session.apply_change(attempt.project, self._name, undo_key)
        else:
            draft = InputDraft(_SEPARATOR.join(texts.values()), attempt.message, self._name, is_being_typed=True)
            session.store_draft(self.path, draft, undo_key)
        self.refresh()

    def _try(self, texts: Mapping[str, str]) -> _Attempt:
        values = {}
        for key, field in self.fields.items():
            try:
                values[key] = field.entry.parse(texts.get(key, ""), i18n.current_language())
            except InputFault as error:
                return self._rejection(key, error)
        missing = [key for key, value in values.items() if value is None]
        if len(missing) == len(values) and self.stored is None:
            return _Attempt(self.session.project)
        if missing:
            names = join_texts(self.fields[key].name for key in missing)
            return _Attempt(None, missing, tr("Still missing: {names}.", names=names))
        try:
            return _Attempt(self._accessor.store(self.session.project, values))
        except INPUT_ERRORS as error:
            location = error.errors()[0]["loc"] if isinstance(error, ValidationError) else ()
            return self._rejection(next((key for key in self.fields if key in location), None), error)

    def _rejection(self, key: str | None, error: InputFault | ValidationError) -> _Attempt:
        message = describe_input_error(error)
        if key is None:
            return _Attempt(None, list(self.fields), message)
        return _Attempt(None, [key], f"{localise(self.fields[key].name)}: {message}")

    def _on_focus_changed(self, _old: QWidget | None, new: QWidget | None) -> None:
        draft = self.session.drafts.get(self.path)
        if draft is None or not draft.is_being_typed:
            return
        if not any(field.edit is new for field in self.fields.values()):
            self.session.drafts[self.path] = replace(draft, is_being_typed=False)
            self.session.state_changed.emit()
            self.refresh()
