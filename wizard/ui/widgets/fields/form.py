"""Form fields, each of which displays one project value and edits it through the session."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Self

from PySide6.QtCore import Qt
from PySide6.QtWidgets import (
    QCheckBox,
    QHBoxLayout,
    QLabel,
    QToolTip,
    QVBoxLayout,
    QWidget,
)

from wizard.model.inputs.answers import differs_from_default
from wizard.model.inputs.project import Project
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.answers import get_answer, is_answered, with_answer
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, FieldCodec, describe_input_error
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import ComboBox, create_label, set_checked_silently, set_style_property
from wizard.ui.widgets.glossary import GLOSSARY_BUTTON_SIZE, create_glossary_button
from wizard.ui.widgets.responsive_columns import DEFAULT_GAPS, ResponsiveColumns
from wizard.ui.widgets.tab_order import pass_focus_to
from wizard.ui.widgets.text_edits import LineEdit

FieldOption = tuple[Any, Text]
_MIN_COLUMN_WIDTH = 190
_MAX_COLUMN_WIDTH = 440
_COLUMNS_STRETCH = 10_000
"""Width limits of a field column, and the stretch factor of the columns relative to the adjacent spacer."""
YES_NO_UNKNOWN: tuple[FieldOption, ...] = ((None, Text("unknown")), (True, Text("yes")), (False, Text("no")))


@dataclass(frozen=True)
class ValueAccessor:
    """Getter and setter for a project value that no path can address, such as an edit to one offer item."""

    getter: Callable[[Project], Any]
    setter: Callable[[Project, Any], Project]


class FormField(QWidget):
    """Base class of form fields: a label above a control, with a hint or error message below."""

    is_compact = False
    """Whether the control stands alone, in a row that has its own label."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        hint: Text | None = None,
        *,
        accessor: ValueAccessor | None = None,
    ) -> None:
        super().__init__()
        self._accessor = accessor
        self.session = session
        self.path = path
        self.name = name
        self._heading: list[QWidget] = []
        self._hint_text = hint
        self._hint = localise(hint)
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(4)
        self._message = create_label(self._hint, "caption", wrap=True)
        self._description_parts = {"unit": "", "empty": ""}
        self.setObjectName(path)

    def build_layout(self, control: QWidget, unit: str = "") -> None:
        """Lay out the label, the control with its unit, and the message."""
        control.setAccessibleName(localise(self.name))
        pass_focus_to(self, control)
        if self.is_compact:
            self._column.addWidget(control)
            self._message.hide()
            self._update_accessible_description()
            return
        name_label = create_label(localise(self.name), "label")
        name_label.setBuddy(control)
        heading = QHBoxLayout()
        heading.setSpacing(4)
        # Same height with or without a glossary button, so that adjacent fields line up.
        name_label.setMinimumHeight(GLOSSARY_BUTTON_SIZE)
        heading.addWidget(name_label)
        glossary_button = create_glossary_button(self.name, self._hint_text)
        if glossary_button is not None:
            heading.addWidget(glossary_button)
        heading.addStretch(1)
        self._heading = [widget for widget in (name_label, glossary_button) if widget is not None]
        row = self._control_row = QHBoxLayout()
        row.setSpacing(8)
        row.addWidget(control, 1)
        self._unit_label: QLabel | None = None
        self.set_unit(unit)
        self._column.addLayout(heading)
        self._column.addLayout(row)
        self._column.addWidget(self._message)
        self._message.setVisible(bool(self._hint))
        self._column.addStretch(1)
        if glossary_button is not None:
            # Tab reaches the control before the glossary button.
            QWidget.setTabOrder(control, glossary_button)

    def without_label(self) -> Self:
        """Leave the label and the hint to the row around the field. An error still appears below it."""
        for widget in (*self._heading, self._message):
            widget.hide()
        self.setToolTip(escape_tooltip(self._hint or localise(self.name)))
        self._hint = ""
        return self

    def with_label_beside(self, width: int) -> Self:
        """Put the label to the left of the control, in a column of ``width`` pixels."""
        heading = QWidget()
        heading.setFixedWidth(width)
        row = QHBoxLayout(heading)
        row.setContentsMargins(0, 7, 0, 0)
        row.setSpacing(4)
        label, *buttons = self._heading
        assert isinstance(label, QLabel)
        label.setWordWrap(True)
        row.addWidget(label, 1)
        for button in buttons:
            row.addWidget(button)
        self._control_row.insertWidget(0, heading, 0, Qt.AlignmentFlag.AlignTop)
        self._message.setIndent(width + self._control_row.spacing())
        return self

    def with_caption(self) -> Self:
        """Show the label as a small caption, for a dense group of fields."""
        self._heading[0].setProperty("role", "caption")
        self._column.setSpacing(0)
        return self

    def set_unit(self, unit: str) -> None:
        """Change the unit shown after the control."""
        if self._unit_label is not None:
            self._unit_label.setText(unit)
        elif unit:
            self._unit_label = create_label(unit, "quiet")
            self._control_row.addWidget(self._unit_label)
        self._description_parts["unit"] = unit
        self._update_accessible_description()

    def described_control(self) -> QWidget | None:
        """Return the control for which screen readers read the unit, hint and error."""
        return self.focusProxy()

    def _update_accessible_description(self, message: str = "") -> None:
        """Describe the control with the error message, or else with its unit, placeholder and hint."""
        if (control := self.described_control()) is not None:
            set_accessible_description(
                control, message or ". ".join(part for part in (*self._description_parts.values(), self._hint) if part)
            )

    def show_error(self, message: str) -> None:
        """Show an error message, or restore the hint if the message is empty."""
        hint = self._hint
        if self.path in self.session.project.unknown:
            hint = " ".join(part for part in (tr("Assumed: the customer does not know."), hint) if part)
        self._message.setText(message or hint)
        if self.is_compact:
            self._show_compact_error(message)
            return
        self._message.setVisible(bool(message or hint))
        set_style_property(self._message, "role", "error" if message else "caption")
        self._update_accessible_description(message)

    def _show_compact_error(self, message: str) -> None:
        """Show a new error as a tooltip, since a row has no room for it."""
        if message and message != self.toolTip():
            QToolTip.showText(self.mapToGlobal(self.rect().bottomLeft()), escape_tooltip(message), self)
        self.setToolTip(escape_tooltip(message) if message else "")
        self._update_accessible_description(message)

    def value(self) -> Any:
        """Return the field's value in the current project."""
        project = self.session.project
        return get_answer(project, self.path) if self._accessor is None else self._accessor.getter(project)

    def is_set(self) -> bool:
        """Return whether the field holds invalid input, or a value other than its default."""
        if self.path in self.session.rejected_inputs:
            return True
        if self.path in FIELDS and self.value() in (None, FIELDS[self.path].assumed):
            return False
        return differs_from_default(self.session.project, self.path) if self._accessor is None else bool(self.value())

    def project_with_value(self, value: Any) -> Project:
        """Return a copy of the project with ``value`` set; raise an input error if the model rejects it."""
        project = self.session.project
        return (
            with_answer(project, self.path, value) if self._accessor is None else self._accessor.setter(project, value)
        )

    def apply_value(self, value: Any) -> None:
        """Apply ``value`` to the project; if it is rejected, restore the old value and show the error."""
        try:
            project = self.project_with_value(value)
        except INPUT_ERRORS as error:
            self.refresh()
            self.show_error(describe_input_error(error))
            return
        self.session.apply_change(project, self.name)

    def refresh(self) -> None:
        """Show the project's current value."""
        raise NotImplementedError


class LineField(FormField):
    """A single-line text field. Invalid input stays in the field, with an error message."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        entry: FieldCodec,
        *,
        hint: Text | None = None,
        unit: str = "",
        placeholder: str = "",
        accessor: ValueAccessor | None = None,
    ) -> None:
        super().__init__(session, path, name, hint, accessor=accessor)
        self.entry = entry
        self.edit = LineEdit()
        self.edit.textEdited.connect(self._on_edited)
        self.edit.editingFinished.connect(self._on_editing_finished)
        self.build_layout(self.create_control(), unit)
        self.set_placeholder(placeholder)

    def set_placeholder(self, placeholder: str) -> None:
        """Change the text that is shown, and read out, while the field is empty."""
        self.edit.setPlaceholderText(placeholder)
        self._description_parts["empty"] = placeholder
        self._update_accessible_description()

    def create_control(self) -> QWidget:
        """Return the widget to place below the label: the line edit or a widget that contains it."""
        return self.edit

    def refresh(self) -> None:
        """Show the rejected input or else the value; input that already parses to the value is left as typed."""
        rejected = self.session.rejected_inputs.get(self.path)
        if rejected is not None:
            self._set_text(rejected.text)
        elif not (self.edit.hasFocus() and self._parses_to_current_value(self.edit.text())):
            self._set_text(self.stored_text())
        self._show_validation(rejected.message if rejected else "")

    def _parses_to_current_value(self, text: str) -> bool:
        try:
            return bool(self.entry.parse(text, i18n.current_language()) == self.value())
        except InputFault:
            return False

    def _set_text(self, text: str) -> None:
        if self.edit.text() != text:
            self.edit.setText(text)

    def _show_validation(self, message: str) -> None:
        set_style_property(self.edit, "invalid", bool(message))
        self.show_error(message)

    def _on_edited(self, text: str) -> None:
        try:
            value = self.entry.parse(text, i18n.current_language())
            self._commit_value(value)
        except INPUT_ERRORS as error:
            self._keep_rejected(text, describe_input_error(error))

    def _commit_value(self, value: Any) -> None:
        project = self.project_with_value(value)
        self.session.rejected_inputs.drop(self.path)
        self.session.apply_change(project, self.name, self.path)
        self._show_validation("")

    def _keep_rejected(self, text: str, message: str) -> None:
        self.session.store_rejected(self.path, RejectedInput(text, message, self.name))
        self._show_validation(message)

    def _on_editing_finished(self) -> None:
        self.session.end_edit()
        if self.path not in self.session.rejected_inputs:
            # A row's field also loses focus when that row is deleted.
            with suppress(IndexError):
                self._set_text(self.stored_text())

    def stored_text(self) -> str:
        """Return the project's value as the field shows it."""
        return self.entry.to_text(self.value(), i18n.current_language())


class ChoiceField(FormField):
    """A field that offers a fixed set of options in a combo box."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        options: Sequence[FieldOption],
        hint: Text | None = None,
        *,
        accessor: ValueAccessor | None = None,
    ) -> None:
        super().__init__(session, path, name, hint, accessor=accessor)
        self.combo = self.create_combo()
        self._values = [value for value, _ in options]
        for _, text in options:
            self.combo.addItem(localise(text))
        self.combo.activated.connect(self._on_activated)
        self.build_layout(self.combo)

    def set_options(self, options: Sequence[tuple[Any, str]]) -> None:
        """Replace the entries, unless they are the same: the list may be open."""
        values = [value for value, _ in options]
        labels = [label for _, label in options]
        if values != self._values or labels != [self.combo.itemText(row) for row in range(self.combo.count())]:
            self._values = values
            self.combo.clear()
            self.combo.addItems(labels)

    def create_combo(self) -> ComboBox:
        """Return the empty list."""
        return ComboBox()

    def refresh(self) -> None:
        """Select the project's current value."""
        self.show_error("")
        value = self.value()
        if None in self._values and self._accessor is None and not is_answered(self.session.project, self.path):
            value = None
        if value is None and self.path in FIELDS:
            value = FIELDS[self.path].assumed
        self.combo.setCurrentIndex(self._values.index(value) if value in self._values else -1)

    def _on_activated(self, index: int) -> None:
        self.apply_value(self._values[index])


def create_language_field(session: Session) -> ChoiceField:
    """Create the offer language field; languages other than English and German use their native names."""
    names = {"en": Text("English"), "de": Text("German")}
    options = [(code, names.get(code, Text.of(name))) for code, name in session.services.languages.items()]
    spec = FIELDS["customer.language"]
    return ChoiceField(session, spec.path, spec.label, options, spec.hint)


class CheckField(FormField):
    """A checkbox field that defaults to unchecked."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        hint: Text | None = None,
        *,
        accessor: ValueAccessor | None = None,
    ) -> None:
        super().__init__(session, path, name, hint, accessor=accessor)
        self.checkbox = QCheckBox(localise(name))
        self.checkbox.setAccessibleName(localise(name))
        self.checkbox.setAccessibleDescription(self._hint)
        self.checkbox.toggled.connect(self.apply_value)
        pass_focus_to(self, self.checkbox)
        row = QHBoxLayout()
        row.addWidget(self.checkbox)
        if (glossary_button := create_glossary_button(name, hint)) is not None:
            row.addWidget(glossary_button)
            self._heading = [glossary_button]
        row.addStretch(1)
        self._column.addLayout(row)
        self._column.addWidget(self._message)
        self._message.setVisible(bool(self._hint))
        self._message.setIndent(30)
        self._column.addStretch(1)

    def leave_only_box(self) -> QWidget:
        """Drop the label, for a narrow cell of a table. Return the error message, which the caller has to place."""
        self.checkbox.setText("")
        self.checkbox.setToolTip(localise(self.name))
        self._column.removeWidget(self._message)
        self._column.insertStretch(0, 1)
        return self._message

    def refresh(self) -> None:
        """Show the project's value, or the model's default if it is unspecified."""
        set_checked_silently(self.checkbox, bool(self.value()))


class FieldGrid(QWidget):
    """Lays form fields out in equal columns of limited width."""

    min_column_width = _MIN_COLUMN_WIDTH
    gaps: tuple[int, int] = DEFAULT_GAPS
    skips_hidden = False

    def __init__(self, columns: int = 2) -> None:
        super().__init__()
        self._columns = ResponsiveColumns(
            columns,
            self.min_column_width,
            gaps=self.gaps,
            skips_hidden=self.skips_hidden,
            align=Qt.AlignmentFlag.AlignTop,
        )
        self._columns.setMaximumWidth(max(columns, 2) * _MAX_COLUMN_WIDTH)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self._columns, _COLUMNS_STRETCH)
        row.addStretch(1)

    def add(self, widget: QWidget, span: int = 1) -> None:
        """Add a field in the next free cell."""
        self._columns.add(widget, span)

    def close_gaps(self) -> None:
        """Arrange the fields again after some were shown or hidden."""
        self._columns.arrange_widgets()


def unknown_placeholder() -> str:
    """Return the placeholder text of a field whose value may be unknown."""
    return tr("unknown")
