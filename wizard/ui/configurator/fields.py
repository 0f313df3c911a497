"""The controls of the hardware rows. Each shows the design's value and changes the design."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QFrame, QHBoxLayout, QWidget

from wizard.choices.configurator.row_prices import RowPrice
from wizard.model.values.scales import round_to_whole
from wizard.model.values.text import Text
from wizard.ui.configurator.editing import RowEditing
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.parsers import FieldCodec
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.fields.form import ChoiceField, FieldOption, LineField, ValueAccessor

_STEP_KEYS: Final = {Qt.Key.Key_Up: 1, Qt.Key.Key_Plus: 1, Qt.Key.Key_Down: -1, Qt.Key.Key_Minus: -1}
_LIST_KEYS: Final = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}


def row_accessor(editing: RowEditing, pin: str) -> ValueAccessor:
    """Return the accessor of a value of the cluster that the configurator shows."""
    return ValueAccessor(lambda _: editing.values().get(pin), lambda _, value: editing.project_with(pin, value))


def format_row_price(price: RowPrice) -> str:
    """Return what a change in a row adds to the total, also if the hardware is then too small."""
    difference = price.change.difference_net
    return "–" if difference is None else tr("{n:+number}", n=round_to_whole(difference))


class StepperField(LineField):
    """A number between minus and plus buttons. It is one Tab stop: the arrow keys step, and it can be typed."""

    is_compact = True

    def __init__(self, editing: RowEditing, pin: str, name: Text, entry: FieldCodec, width: int) -> None:
        self._editing = editing
        self._pin = pin
        self.minus_button = create_button("−", "step", name=f"minus-{pin}")
        self.plus_button = create_button("+", "step", name=f"plus-{pin}")
        super().__init__(editing.session, f"preferences.{pin}", name, entry, accessor=row_accessor(editing, pin))
        self.minus_button.setAccessibleName(tr("Less: {name}", name=localise(name)))
        self.plus_button.setAccessibleName(tr("More: {name}", name=localise(name)))
        self.minus_button.clicked.connect(self._on_minus)
        self.plus_button.clicked.connect(self._on_plus)
        for button in (self.minus_button, self.plus_button):
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.edit.setProperty("role", "step")
        self.edit.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.edit.setFixedWidth(width)
        self.edit.setAccessibleName(localise(name))
        self.edit.setPlaceholderText("–")
        self.edit.installEventFilter(self)
        self.setFocusProxy(self.edit)

    def create_control(self) -> QWidget:
        """Return the line edit between its buttons."""
        frame = QFrame()
        frame.setProperty("role", "stepper")
        row = QHBoxLayout(frame)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(0)
        for widget in (self.minus_button, self.edit, self.plus_button):
            row.addWidget(widget)
        return frame

    def described_control(self) -> QWidget:
        """Return the line edit."""
        return self.edit

    def describe_steps(self, prices: str) -> None:
        """Tell screen readers the prices of the next values, because the buttons take no focus."""
        self._description_parts["steps"] = prices
        if self.edit.property("invalid") is not True:
            self._update_accessible_description()

    def refresh(self) -> None:
        """Show the value, unless the user has just cleared the field to type another."""
        if self.edit.text() or not (self.edit.hasFocus() and self.edit.isModified()):
            super().refresh()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Step with the arrow keys, plus and minus."""
        if not isinstance(event, QKeyEvent) or event.type() is not QEvent.Type.KeyPress:
            return False
        if direction := _STEP_KEYS.get(Qt.Key(event.key())):
            self.step(direction)
            return True
        return False

    def _on_minus(self) -> None:
        self.step(-1)

    def _on_plus(self) -> None:
        self.step(1)

    def step(self, direction: int) -> None:
        """Go to the next value that can be built, and announce it."""
        self.session.rejected_inputs.drop(self.path)
        is_applied = self._editing.step(self._pin, direction, self.name)
        self.edit.setText(self.entry.to_text(self.value(), i18n.current_language()))
        self._show_validation("")
        if is_applied:
            announce(f"{localise(self.name)}: {self.edit.text()}", topic="step")


class RowChoiceField(ChoiceField):
    """A value from a short list."""

    is_compact = True

    def __init__(self, editing: RowEditing, pin: str, name: Text, options: Sequence[FieldOption], absent: Text) -> None:
        self._editing = editing
        self._pin = pin
        self._absent = absent
        super().__init__(editing.session, f"preferences.{pin}", name, options, accessor=row_accessor(editing, pin))
        self.combo.installEventFilter(self)

    def show_name(self, brief: str, full: str = "") -> None:
        """Show the value with these names, or by default with that of its entry."""
        self.refresh()
        if self.combo.currentIndex() < 0:
            brief = brief or (localise(self._absent) if self.value() is None else str(self.value()))
        self.combo.brief_text = brief
        self.combo.setToolTip(escape_tooltip(f"{localise(self.name)}: {full or self.combo.currentText() or brief}"))
        self.combo.update()

    def apply_value(self, value: Any) -> None:
        """Change the design, or go back to its value."""
        if not self._editing.choose(self._pin, value, self.name):
            self.refresh()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Let the arrow keys skip the entries that the design cannot have."""
        if not isinstance(event, QKeyEvent) or event.type() is not QEvent.Type.KeyPress:
            return False
        if (
            not (direction := _LIST_KEYS.get(Qt.Key(event.key())))
            or event.modifiers() & Qt.KeyboardModifier.AltModifier
        ):
            return False
        current = self.combo.currentIndex()
        if direction > 0:
            further_values = self._values[current + 1 :]
        else:
            further_values = self._values[: max(current, 0)][::-1]
        for value in further_values:
            if self._editing.choose(self._pin, value, self.name):
                self.refresh()
                break
        return True
