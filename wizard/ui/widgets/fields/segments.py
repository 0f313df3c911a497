"""A field whose few choices stand side by side."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QHBoxLayout, QLayout, QPushButton, QSizePolicy

from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Text
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_button, is_explicitly_hidden, set_button_text, set_checked_silently
from wizard.ui.widgets.fields.form import FormField


class Segments(QFrame):
    """One button for each choice. Its owner says which is checked."""

    chosen = Signal(str)

    def __init__(self, name: str, label: Text, options: Mapping[str, Text]) -> None:
        super().__init__()
        self.setProperty("role", "segments")
        self._row = QHBoxLayout(self)
        self._row.setContentsMargins(0, 0, 0, 0)
        self._row.setSpacing(0)
        self.buttons: dict[str, QPushButton] = {}
        for value, text in options.items():
            button = create_button(localise(text), "segment", name=f"{name}-{value}")
            button.setAccessibleDescription(localise(label))
            button.setCheckable(True)
            button.toggled.connect(self._on_toggled)
            self._row.addWidget(button, 1)
            self.buttons[value] = button

    def show_choice(self, chosen: str | None) -> None:
        """Check one button, or none."""
        for value, button in self.buttons.items():
            set_checked_silently(button, value == chosen)

    def _on_toggled(self) -> None:
        sender = self.sender()
        self.chosen.emit(next(value for value, button in self.buttons.items() if button is sender))


class WrappingSegments(Segments):
    """Segments that never widen their page. Labels such as “Tape · +900” take two lines, or else are stacked."""

    def __init__(self, name: str, label: Text, options: Mapping[str, Text]) -> None:
        super().__init__(name, label, options)
        self._row.setSizeConstraint(QLayout.SizeConstraint.SetNoConstraint)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        for button in self.buttons.values():
            button.setSizePolicy(QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Minimum)

    def show_labels(self, labels: Mapping[str, str]) -> None:
        """Change the labels of some buttons."""
        for value, label in labels.items():
            set_button_text(self.buttons[value], label)
        self._arrange()

    def _arrange(self) -> None:
        self._separate_labels(" · ")
        if not self._fits_side_by_side():
            self._separate_labels("\n")
        direction = QBoxLayout.Direction.LeftToRight
        if not self._fits_side_by_side():
            self._separate_labels(" · ")
            direction = QBoxLayout.Direction.TopToBottom
        self._row.setDirection(direction)
        self.updateGeometry()

    def _separate_labels(self, separator: str) -> None:
        for button in self.buttons.values():
            button.setText(button.accessibleName().replace(" · ", separator))

    def _fits_side_by_side(self) -> bool:
        shown = (button for button in self.buttons.values() if not is_explicitly_hidden(button))
        return sum(button.sizeHint().width() for button in shown) <= self.contentsRect().width()

    def minimumSizeHint(self) -> QSize:
        """Request the width of a single button."""
        widest = max(button.sizeHint().width() for button in self.buttons.values())
        return QSize(widest + 2 * self.frameWidth(), super().minimumSizeHint().height())

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Rearrange the buttons for the new width."""
        super().resizeEvent(event)
        self._arrange()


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
