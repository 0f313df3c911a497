"""A field whose few choices stand side by side."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from PySide6.QtWidgets import QFrame, QHBoxLayout, QPushButton

from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_button, set_checked_silently
from wizard.ui.widgets.fields.form import FormField


class SegmentField(FormField):
    """One button for each choice, without a label."""

    def __init__(self, session: Session, path: str, options: Mapping[str, Text]) -> None:
        super().__init__(session, path, FIELDS[path].label)
        frame = QFrame()
        frame.setProperty("role", "segments")
        row = QHBoxLayout(frame)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(0)
        self.buttons: dict[str, QPushButton] = {}
        for value, text in options.items():
            button = create_button(localise(text), "segment", name=f"{path}-{value}")
            button.setAccessibleDescription(localise(self.name))
            button.setCheckable(True)
            button.toggled.connect(partial(self._choose, value))
            row.addWidget(button, 1)
            self.buttons[value] = button
        self._column.addWidget(frame)
        self._column.addWidget(self._message)
        self._message.hide()

    def _choose(self, value: str, _is_checked: bool) -> None:
        if value == self.value():
            self.refresh()
        else:
            self.apply_value(value)

    def refresh(self) -> None:
        """Check the project's choice."""
        self.show_error("")
        for value, button in self.buttons.items():
            set_checked_silently(button, value == self.value())
