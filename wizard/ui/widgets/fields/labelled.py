"""A control with a label above it and a hint or error message below."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.tab_order import pass_focus_to


class LabelledControl(QWidget):
    """A labelled control; for project values use :mod:`wizard.ui.widgets.fields.form` instead."""

    def __init__(self, name: str, control: QWidget, hint: str = "", trailing: Sequence[QWidget] = ()) -> None:
        super().__init__()
        self.control = control
        self._hint = hint
        name_label = create_label(name, "label")
        name_label.setBuddy(control)
        control.setAccessibleName(name)
        pass_focus_to(self, control)
        self._message = create_label("", "caption", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        row = QHBoxLayout()
        row.setSpacing(8)
        row.addWidget(control, 1)
        for widget in trailing:
            row.addWidget(widget)
        column.addWidget(name_label)
        column.addLayout(row)
        column.addWidget(self._message)
        column.addStretch(1)
        self.show_error("")

    def show_error(self, message: str) -> None:
        """Show an error message, or restore the hint if the message is empty."""
        self._message.setText(message or self._hint)
        self._message.setVisible(bool(message or self._hint))
        set_style_property(self._message, "role", "error" if message else "caption")
        set_style_property(self.control, "invalid", bool(message))
        set_accessible_description(self.control, message or self._hint)

    def set_hint(self, hint: str) -> None:
        """Replace the hint and clear any error."""
        self._hint = hint
        self.show_error("")

    @property
    def message(self) -> str:
        """The hint or error shown below the control."""
        return self._message.text()
