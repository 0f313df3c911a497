"""Fields that start empty and store one record together, so that no figure has to be invented for the others."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QApplication, QWidget

from wizard.model.inputs.project import Project
from wizard.ui.models.columns import EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import not_none, set_style_property
from wizard.ui.widgets.collapsible import unfold
from wizard.ui.widgets.fields.form import ChoiceField, LineField
from wizard.ui.widgets.fields.record_form import RecordAttempt, RecordForm, option_text, rounded_text

_SEPARATOR: Final = "\t"
"""Separates the texts of the fields in the record's rejected input, and the cells that a spreadsheet copies."""


class PartLine(LineField):
    """A line without a label, whose record decides what becomes of its text."""

    is_compact = True

    def __init__(self, record: RecordFields, column: EditableColumn) -> None:
        super().__init__(record.session, f"{record.path}.{column.key}", column.title, column.entry)
        self._record = record
        self._described = column

    def value(self) -> Any:
        return getattr(self._record.stored, self._described.key, None)

    def stored_text(self) -> str:
        return rounded_text(self._described, self.value()) or super().stored_text()

    def entered_text(self) -> str:
        return self.edit.text()

    def show_part(self, entered: str | None, error: str) -> None:
        """Show the entered text, or else the stored value."""
        if entered is None:
            self.refresh()
        else:
            self._set_text(entered)
        if not self.edit.hasFocus():
            self.edit.home(False)  # A long name shows its beginning.
        self._update_accessible_description(error)

    def _on_edited(self, text: str) -> None:
        if _SEPARATOR in text.strip() and self._record.takes_tables:
            self._set_text("")
            self._record.refresh()
            self._record.table_pasted.emit(self._described.key, text)
        else:
            self._record.apply_texts(self.path)

    def _on_editing_finished(self) -> None:
        self.session.end_edit()
        if self._record.rejected is None:
            super()._on_editing_finished()


class PartChoice(ChoiceField):
    """A list without a label, whose record decides what becomes of its selection."""

    is_compact = True

    def __init__(self, record: RecordFields, column: EditableColumn) -> None:
        super().__init__(record.session, f"{record.path}.{column.key}", column.title, ())
        self._record = record
        self._described = column

    def value(self) -> Any:
        return getattr(self._record.stored, self._described.key, None)

    def entered_text(self) -> str:
        index = self.combo.currentIndex()
        return "" if index < 0 else option_text(self._values[index])

    def show_part(self, entered: str | None, error: str) -> None:
        """Select the entered entry, or else the stored one."""
        wanted = option_text(self.value()) if entered is None else entered
        # The main site is both the default and a named site, but is listed once.
        by_label = {}
        for value, label in not_none(self._described.options)(self.session.project):
            if label not in by_label or option_text(value) == wanted:
                by_label[label] = value
        self.set_options([(value, label) for label, value in by_label.items()])
        texts = [option_text(value) for value in self._values]
        self.combo.brief_text = "" if wanted in texts else tr("Choose …")
        self.combo.setCurrentIndex(texts.index(wanted) if wanted in texts else -1)
        self._update_accessible_description(error or self.combo.accessibleName())

    def _on_activated(self, index: int) -> None:
        self._record.apply_texts(self.path)
        self.session.end_edit()


class RecordFields(QObject):
    """Until all fields are valid, their texts are one rejected input. It is marked once the focus leaves them."""

    shown = Signal()
    table_pasted = Signal(str, str)
    """Carries the key of the field and the text, if the owner has set ``takes_tables``."""

    def __init__(self, session: Session, path: str, form: RecordForm, owner: QWidget, new_path: str = "") -> None:
        """``new_path`` is the key of rejected input while there is no record, for a row that can move."""
        super().__init__(owner)
        self.session = session
        self.path = path
        self._new_path = new_path or path
        self._form = form
        self.takes_tables = False
        self.fields: dict[str, PartLine | PartChoice] = {}
        for column in form.columns:
            self.fields[column.key] = PartLine(self, column) if column.options is None else PartChoice(self, column)
        self.problem = RecordAttempt(None)
        """What the owner shows below the fields."""
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._on_focus_changed)

    @property
    def stored(self) -> object | None:
        """The project's record."""
        return self._form.read(self.session.project)

    @property
    def rejected(self) -> RejectedInput | None:
        """The texts that could not be stored."""
        return self.session.rejected_inputs.get(self._rejected_path(self.session.project))

    def _rejected_path(self, project: Project) -> str:
        return self._new_path if self._form.read(project) is None else self.path

    def refresh(self) -> None:
        """Show the rejected input, or else the stored record."""
        rejected = self.rejected
        texts = {} if rejected is None else dict(zip(self.fields, rejected.text.split(_SEPARATOR), strict=False))
        problem = RecordAttempt(None)
        if rejected is not None and not rejected.is_being_typed:
            problem = self._form.attempt(self.session.project, texts)
        for key, field in self.fields.items():
            is_faulty = key in problem.faulty
            field.show_part(texts.get(key), problem.message if is_faulty else "")
            control = not_none(field.focusProxy())
            set_style_property(control, "unanswered", is_faulty and problem.is_incomplete)
            if rejected is not None or field.path not in self.session.rejected_inputs:
                set_style_property(control, "invalid", is_faulty and not problem.is_incomplete)
        self.problem = problem
        self.shown.emit()

    def focus_problem(self) -> bool:
        """Move the focus to the first field at fault; return whether there is one."""
        for key in self.problem.faulty[:1]:
            unfold(self.fields[key])
            self.fields[key].setFocus(Qt.FocusReason.TabFocusReason)
        return bool(self.problem.faulty)

    def apply_texts(self, field_path: str) -> None:
        """Store the record if it is complete, and a rejected input otherwise."""
        session = self.session
        texts = {key: field.entered_text().replace(_SEPARATOR, " ") for key, field in self.fields.items()}
        attempt = self._form.attempt(session.project, texts)
        session.rejected_inputs.drop(field_path)  # A recovery copy of version 0.8.0 has a rejected input for each cell.
        if attempt.project is not None:
            session.rejected_inputs.drop(self._rejected_path(session.project))
            session.apply_change(attempt.project, self._form.name, field_path)
        else:
            message = tr("a row is incomplete") if attempt.is_incomplete else attempt.message
            rejected = RejectedInput(_SEPARATOR.join(texts.values()), message, self._form.name, is_being_typed=True)
            # Rejecting takes back the earlier keystrokes in this field, which may have completed the record.
            session.store_rejected(self._rejected_path(session.project_before_edit(field_path)), rejected, field_path)
        self.refresh()

    def _on_focus_changed(self, old: QWidget | None, new: QWidget | None) -> None:
        if not self._contains(old) or self._contains(new):
            return
        rejected = self.rejected
        if rejected is not None and rejected.is_being_typed:
            self.session.rejected_inputs[self._rejected_path(self.session.project)] = replace(
                rejected, is_being_typed=False
            )
            self.session.state_changed.emit()
            self.refresh()

    def _contains(self, widget: QWidget | None) -> bool:
        # Unlike isAncestorOf, this also finds the open popup of a list.
        while widget is not None and widget not in self.fields.values():
            widget = widget.parentWidget()
        return widget is not None
