"""Form fields, each of which displays one project value and edits it through the session."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import (
    QCheckBox,
    QComboBox,
    QHBoxLayout,
    QLineEdit,
    QPlainTextEdit,
    QVBoxLayout,
    QWidget,
)

from wizard.flow.project.answers import answer, answered, is_answered
from wizard.model.faults import InputFault
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import REFUSALS, Entry, refusal
from wizard.ui.text.screen_reader import describe
from wizard.ui.widgets.base import Combo, check, label, set_property
from wizard.ui.widgets.columns import Columns
from wizard.ui.widgets.terms import SIDE, term_button

Option = tuple[Any, Text]
_LEAST, _WIDEST, _MOST = 190, 440, 10_000
"""Width limits of a field column, and the stretch factor of the columns relative to the adjacent spacer."""
YES_NO_UNKNOWN: tuple[Option, ...] = ((None, Text("unknown")), (True, Text("yes")), (False, Text("no")))


class Line(QLineEdit):
    """A line edit that leaves undo and redo to the project-wide history.

    Text entered by a screen reader or by dictation also counts as user input and emits ``textEdited``.
    """

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._known = ""
        self.textEdited.connect(self._know)
        self.textChanged.connect(self._on_changed)
        # Otherwise Qt reports a cursor move later, and a screen reader then treats the field as already read.
        self.home(False)

    def setText(self, text: str | None) -> None:
        """Set the text without treating it as user input."""
        self._know(text or "")
        super().setText(text or "")

    def _know(self, text: str) -> None:
        self._known = text

    def _on_changed(self, text: str) -> None:
        # The line edit of a combo box also changes with the selected item.
        if text != self._known and not isinstance(self.parent(), QComboBox):
            self.textEdited.emit(text)

    def event(self, event: QEvent) -> bool:
        """Leave undo and redo to the window."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent) and _is_history(event):
            event.ignore()
            return False
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Pass undo and redo keys to the parent if no shortcut handled them."""
        if _is_history(event):
            event.ignore()
            return
        super().keyPressEvent(event)


class Editor(QPlainTextEdit):
    """A plain-text editor that leaves undo and redo to its owner; Tab moves the focus."""

    def __init__(self) -> None:
        super().__init__()
        self.setTabChangesFocus(True)
        self.setUndoRedoEnabled(False)

    def event(self, event: QEvent) -> bool:
        """Leave undo and redo to the window."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent) and _is_history(event):
            event.ignore()
            return False
        return super().event(event)

    def written(self) -> tuple[str, ...]:
        """Return the lines of text, without trailing empty lines."""
        return tuple(self.toPlainText().rstrip("\n").split("\n")) if self.toPlainText().strip() else ()

    def replace(self, text: str) -> None:
        """Set the text without emitting change signals."""
        self.blockSignals(True)
        self.setPlainText(text)
        self.blockSignals(False)


def _is_history(event: QKeyEvent) -> bool:
    return event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo)


@dataclass(frozen=True)
class Place:
    """Getter and setter for a project value that no path can address, such as an edit to one offer item."""

    read: Callable[[Project], Any]
    put: Callable[[Project, Any], Project]


class Field(QWidget):
    """Base class of form fields: a label above a control, with a hint or error message below."""

    def __init__(
        self, session: Session, path: str, name: Text, hint: Text | None = None, *, place: Place | None = None
    ) -> None:
        super().__init__()
        self._place = place
        self.session, self.path, self.name = session, path, name
        self._hint_text, self._hint = hint, shown(hint)
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(4)
        self._message = label(self._hint, "caption", wrap=True)
        self._around = {"unit": "", "empty": ""}
        self.setObjectName(path)

    def build(self, control: QWidget, unit: str = "") -> None:
        """Lay out the label, the control with its unit, and the message."""
        head = label(shown(self.name), "label")
        head.setBuddy(control)
        control.setAccessibleName(shown(self.name))
        self.setFocusProxy(control)
        heading = QHBoxLayout()
        heading.setSpacing(4)
        # Same height with or without a glossary button, so that adjacent fields line up.
        heading.addStrut(SIDE)
        heading.addWidget(head)
        about = term_button(self.name, self._hint_text)
        if about is not None:
            heading.addWidget(about)
        heading.addStretch(1)
        row = QHBoxLayout()
        row.setSpacing(8)
        row.addWidget(control, 1)
        self._row = row
        if unit:
            self._unit = label(unit, "quiet")
            row.addWidget(self._unit)
        self._around["unit"] = unit
        self._describe()
        self._column.addLayout(heading)
        self._column.addLayout(row)
        self._column.addWidget(self._message)
        self._message.setVisible(bool(self._hint))
        self._column.addStretch(1)
        if about is not None:
            # Tab reaches the control before the glossary button.
            QWidget.setTabOrder(control, about)

    def say_unit(self, unit: str) -> None:
        """Change the unit shown after the control; the field must have been built with a unit."""
        self._unit.setText(unit)
        self._around["unit"] = unit
        self._describe()

    def _describe(self, message: str = "") -> None:
        """Describe the control with the error message, or else with its unit, placeholder and hint."""
        if (control := self.focusProxy()) is not None:
            describe(control, message or ". ".join(part for part in (*self._around.values(), self._hint) if part))

    def say(self, message: str) -> None:
        """Show an error message, or restore the hint if the message is empty."""
        hint = self._hint
        if self.path in self.session.project.unknown:
            hint = " ".join(part for part in (tr("Assumed: the customer does not know."), hint) if part)
        self._message.setText(message or hint)
        self._message.setVisible(bool(message or hint))
        set_property(self._message, "role", "error" if message else "caption")
        self._describe(message)

    def value(self) -> Any:
        """Return the field's value in the current project."""
        project = self.session.project
        return answer(project, self.path) if self._place is None else self._place.read(project)

    def changed(self, value: Any) -> Project:
        """Return a copy of the project with ``value`` set; raise an input error if the model rejects it."""
        project = self.session.project
        return answered(project, self.path, value) if self._place is None else self._place.put(project, value)

    def choose(self, value: Any) -> None:
        """Apply ``value`` to the project; if it is rejected, restore the old value and show the error."""
        try:
            project = self.changed(value)
        except REFUSALS as error:
            self.refresh()
            self.say(refusal(error))
            return
        self.session.change(project, self.name)

    def refresh(self) -> None:
        """Show the project's current value."""
        raise NotImplementedError


class LineField(Field):
    """A single-line text field. Invalid input stays in the field, with an error message."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        entry: Entry,
        *,
        hint: Text | None = None,
        unit: str = "",
        empty: str = "",
        place: Place | None = None,
    ) -> None:
        super().__init__(session, path, name, hint, place=place)
        self.entry = entry
        self.edit = Line()
        self.edit.setPlaceholderText(empty)
        self._around["empty"] = empty
        self.edit.textEdited.connect(self._on_edited)
        self.edit.editingFinished.connect(self._on_left)
        self.build(self.control(), unit)

    def control(self) -> QWidget:
        """Return the widget to place below the label: the line edit or a widget that contains it."""
        return self.edit

    def refresh(self) -> None:
        """Show the draft or else the value; input that already parses to the value is left as typed."""
        draft = self.session.drafts.get(self.path)
        if draft is not None:
            self._set_text(draft.text)
        elif not (self.edit.hasFocus() and self._means(self.edit.text())):
            self._set_text(self.entry.write(self.value(), i18n.current()))
        self._mark(draft.message if draft else "")

    def _means(self, text: str) -> bool:
        try:
            return bool(self.entry.parse(text, i18n.current()) == self.value())
        except InputFault:
            return False

    def _set_text(self, text: str) -> None:
        if self.edit.text() != text:
            self.edit.setText(text)

    def _mark(self, message: str) -> None:
        set_property(self.edit, "invalid", bool(message))
        self.say(message)

    def _on_edited(self, text: str) -> None:
        try:
            value = self.entry.parse(text, i18n.current())
            self._accept(value)
        except REFUSALS as error:
            self._keep(text, refusal(error))

    def _accept(self, value: Any) -> None:
        project = self.changed(value)
        self.session.drop_draft(self.path)
        self.session.change(project, self.name, self.path)
        self._mark("")

    def _keep(self, text: str, message: str) -> None:
        self.session.keep_draft(self.path, Draft(text, message, self.name))
        self._mark(message)

    def _on_left(self) -> None:
        self.session.seal()
        if self.path not in self.session.drafts:
            # A row's field also loses focus when that row is deleted.
            with suppress(IndexError):
                self._set_text(self.entry.write(self.value(), i18n.current()))


class ChoiceField(Field):
    """A field that offers a fixed set of options in a combo box."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        options: Sequence[Option],
        hint: Text | None = None,
        *,
        place: Place | None = None,
    ) -> None:
        super().__init__(session, path, name, hint, place=place)
        self.combo = Combo()
        self._values = [value for value, _ in options]
        for _, text in options:
            self.combo.addItem(shown(text))
        self.combo.activated.connect(self._on_activated)
        self.build(self.combo)

    def refresh(self) -> None:
        """Select the project's current value."""
        self.say("")
        value = self.value()
        if None in self._values and self._place is None and not is_answered(self.session.project, self.path):
            value = None
        self.combo.setCurrentIndex(self._values.index(value) if value in self._values else -1)

    def _on_activated(self, index: int) -> None:
        self.choose(self._values[index])


def language_field(session: Session, hint: Text | None = None) -> ChoiceField:
    """Create the offer language field; languages other than English and German use their native names."""
    names = {"en": Text("English"), "de": Text("German")}
    options = [(code, names.get(code, Text.of(name))) for code, name in session.services.languages.items()]
    return ChoiceField(session, "customer.language", Text("Offer language"), options, hint)


class CheckField(Field):
    """A checkbox field that defaults to unchecked."""

    def __init__(
        self, session: Session, path: str, name: Text, hint: Text | None = None, *, place: Place | None = None
    ) -> None:
        super().__init__(session, path, name, hint, place=place)
        self.box = QCheckBox(shown(name))
        self.box.setAccessibleName(shown(name))
        self.box.setAccessibleDescription(self._hint)
        self.box.toggled.connect(self.choose)
        self.setFocusProxy(self.box)
        row = QHBoxLayout()
        row.addWidget(self.box)
        if (about := term_button(name, hint)) is not None:
            row.addWidget(about)
        row.addStretch(1)
        self._column.addLayout(row)
        self._column.addWidget(self._message)
        self._message.setVisible(bool(self._hint))
        self._message.setIndent(30)
        self._column.addStretch(1)

    def refresh(self) -> None:
        """Show the project's value, or the model's default if it is unspecified."""
        check(self.box, bool(self.value()))


class Grid(QWidget):
    """Lays form fields out in equal columns of limited width."""

    def __init__(self, columns: int = 2) -> None:
        super().__init__()
        self._columns = Columns(columns, _LEAST, align=Qt.AlignmentFlag.AlignTop)
        self._columns.setMaximumWidth(max(columns, 2) * _WIDEST)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self._columns, _MOST)
        row.addStretch(1)

    def add(self, widget: QWidget, span: int = 1) -> None:
        """Add a field in the next free cell."""
        self._columns.add(widget, span)


def unknown_hint() -> str:
    """Return the placeholder text of a field whose value may be unknown."""
    return tr("unknown")
