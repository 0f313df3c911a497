"""Controls for pins. Each shows the design's own value until the user touches it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QFrame, QHBoxLayout, QWidget

from wizard.flow.configurator.pin_scope import with_pins
from wizard.flow.configurator.steps import step_pin
from wizard.model.text import Text
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.parsers import FieldCodec
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import ComboBox, create_button
from wizard.ui.widgets.fields.form import ChoiceField, FieldOption, LineField, ValueAccessor

_STEP_KEYS: Final = {Qt.Key.Key_Up: 1, Qt.Key.Key_Plus: 1, Qt.Key.Key_Down: -1, Qt.Key.Key_Minus: -1}


def pin_accessor(session: Session, pin: str) -> ValueAccessor:
    """Return the accessor of a pin of the cluster that the configurator shows."""
    return ValueAccessor(
        lambda project: getattr(session.pin_scope.pins(project), pin),
        lambda project, value: with_pins(project, {pin: value}, session.pin_scope),
    )


class StepperField(LineField):
    """A number between minus and plus buttons. It can be typed too; empty is automatic."""

    is_compact = True

    def __init__(self, session: Session, pin: str, name: Text, entry: FieldCodec, width: int) -> None:
        self._pin = pin
        self.minus_button = create_button("−", "step", name=f"minus-{pin}")
        self.plus_button = create_button("+", "step", name=f"plus-{pin}")
        super().__init__(session, f"preferences.{pin}", name, entry, accessor=pin_accessor(session, pin))
        self.minus_button.setAccessibleName(tr("Less: {name}", name=localise(name)))
        self.plus_button.setAccessibleName(tr("More: {name}", name=localise(name)))
        self.minus_button.clicked.connect(self._on_minus)
        self.plus_button.clicked.connect(self._on_plus)
        self.edit.setProperty("role", "step")
        self.edit.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.edit.setFixedWidth(width)
        self.edit.setAccessibleName(localise(name))
        self.edit.installEventFilter(self)
        # With the line edit as focus proxy, Tab would skip the minus button before it.
        self.setFocusProxy(None)  # type: ignore[arg-type]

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

    def show_automatic(self, value: Any, text: str = "") -> None:
        """Show the design's value, or None if it has none, in place of an empty pin."""
        shown = "" if value is None else self.entry.to_text(value, i18n.current_language())
        self.edit.setPlaceholderText(shown or ("" if self.isEnabled() else "–"))
        self._description_parts["empty"] = tr("Automatic: {name}", name=shown) if self.value() is None else ""
        self.refresh()

    @guard_exceptions
    def focusInEvent(self, event: QFocusEvent) -> None:
        """Pass the focus to the line edit."""
        self.edit.setFocus(event.reason())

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
        """Pin the next value that can be built, and announce it."""
        session, services = self.session, self.session.services
        design = session.assessment.chosen if session.assessment else None
        value = step_pin(
            session.project, design, self._pin, direction, services.sizer(), services.today(), session.pin_scope
        )
        if value is None:
            self.show_error(tr("No larger value fits.") if direction > 0 else tr("No smaller value fits."))
            announce(self._message.text(), topic="step")
            return
        session.drop_draft(self.path)
        session.end_edit()
        self.apply_value(value)
        self.edit.setText(self.entry.to_text(value, i18n.current_language()))
        announce(f"{localise(self.name)}: {self.edit.text()}", topic="step")


class _AutomaticComboBox(ComboBox):
    """A list whose first entry, “Automatic”, shows the design's value while the list is closed."""

    def __init__(self) -> None:
        super().__init__()
        self.automatic_text = ""

    def showPopup(self) -> None:
        self.setItemText(0, tr("Automatic"))
        super().showPopup()

    def hidePopup(self) -> None:
        super().hidePopup()
        self.setItemText(0, self.automatic_text)


class PinChoiceField(ChoiceField):
    """A pin with a short list of values."""

    is_compact = True
    combo: _AutomaticComboBox

    def __init__(self, session: Session, pin: str, name: Text, options: Sequence[FieldOption], absent: Text) -> None:
        self._labels, self._absent = dict(options), absent
        choices = ((None, Text("Automatic")), *options)
        super().__init__(session, f"preferences.{pin}", name, choices, accessor=pin_accessor(session, pin))

    def create_combo(self) -> _AutomaticComboBox:
        """Return the list."""
        return _AutomaticComboBox()

    def show_automatic(self, value: Any, text: str = "") -> None:
        """Show the design's value, or None if it has none, as the entry for an empty pin."""
        label = self._absent if value is None else self._labels.get(value, Text("{name}", name=str(value)))
        self.combo.automatic_text = localise(label)
        if not self.combo.view().isVisible():
            self.combo.setItemText(0, self.combo.automatic_text)
        self.refresh()
        self.combo.setToolTip(escape_tooltip(f"{localise(self.name)}: {self.combo.currentText()}"))
