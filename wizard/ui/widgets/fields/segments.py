"""A field whose few choices stand side by side."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QPushButton

from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_button, set_checked_silently
from wizard.ui.widgets.fields.form import FormField


class Segments(QFrame):
    """One button for each choice. Its owner says which is checked."""

    chosen = Signal(str)

    def __init__(self, name: str, label: Text, options: Mapping[str, Text]) -> None:
        super().__init__()
        self.setProperty("role", "segments")
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(0)
        self.buttons: dict[str, QPushButton] = {}
        for value, text in options.items():
            button = create_button(localise(text), "segment", name=f"{name}-{value}")
            button.setAccessibleDescription(localise(label))
            button.setCheckable(True)
            button.toggled.connect(self._on_toggled)
            row.addWidget(button, 1)
            self.buttons[value] = button

    def show_choice(self, chosen: str | None) -> None:
        """Check one button, or none."""
        for value, button in self.buttons.items():
            set_checked_silently(button, value == chosen)

    def _on_toggled(self) -> None:
        sender = self.sender()
        self.chosen.emit(next(value for value, button in self.buttons.items() if button is sender))


class SegmentField(FormField):
    """Segments for an answer of the project, without a label."""

    def __init__(self, session: Session, path: str, options: Mapping[str, Text]) -> None:
        super().__init__(session, path, FIELDS[path].label)
        self._segments = Segments(path, self.name, options)
        self._segments.chosen.connect(self._choose)
        self.buttons = self._segments.buttons
        self._column.addWidget(self._segments)
        self._column.addWidget(self._message)
        self._message.hide()

    def _choose(self, value: str) -> None:
        if value == self.value():
            self.refresh()
        else:
            self.apply_value(value)

    def refresh(self) -> None:
        """Check the project's choice."""
        self.show_error("")
        self._segments.show_choice(self.value())
