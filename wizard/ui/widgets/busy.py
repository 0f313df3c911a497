"""Progress widgets, including the bar at the bottom of the window shown while a file is read or written."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar, cast

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QProgressBar, QWidget

from wizard.model.progress import in_percent
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import button, label

T = TypeVar("T")


class Progress(QProgressBar):
    """A progress bar that repaints with the window; Qt's own flushes all pending painting at every step."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.setTextVisible(False)
        self.setAccessibleName(name)

    def setValue(self, value: int) -> None:
        """Set the value without forcing an immediate repaint."""
        self.setUpdatesEnabled(False)
        super().setValue(value)
        self.setUpdatesEnabled(True)


class BusyBar(QWidget):
    """Status text, progress bar and Cancel button of the running background task."""

    cancelled = Signal()
    reached = Signal(int)
    """Progress in percent; may be emitted from any thread."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("footer")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        row = QHBoxLayout(self)
        row.setContentsMargins(24, 6, 24, 6)
        row.setSpacing(12)
        self.words = label("", "caption")
        self.progress = Progress(tr("Progress"))
        self.reached.connect(self._on_reached)
        self.progress.setFixedHeight(8)
        self.cancel_button = button(tr("Cancel"), name="cancel-work")
        self.cancel_button.clicked.connect(self.cancelled)
        row.addWidget(self.words)
        row.addWidget(self.progress, 1)
        row.addWidget(self.cancel_button)
        self.hide()

    def show_work(self, words: str, *, can_cancel: bool) -> None:
        """Show the status of a task; an empty status hides the bar."""
        self.words.setText(words)
        self.progress.setRange(0, 0)  # indeterminate until the task reports progress
        self.cancel_button.setVisible(can_cancel)
        self.setVisible(bool(words))

    def _on_reached(self, percent: int) -> None:
        self.progress.setRange(0, 100)
        self.progress.setValue(percent)


def with_progress(place: QWidget, work: Callable[[], T]) -> Callable[[], T]:
    """Wrap a background task so that it reports progress to the busy bar of the window containing ``widget``."""
    window = place.window()
    bars = [bar.reached for bar in cast("list[BusyBar]", window.findChildren(BusyBar)) if bar.window() is window]

    def tell(percent: int) -> None:
        for reached in bars:
            with suppress(RuntimeError):  # the window has been destroyed
                reached.emit(percent)

    def shown() -> T:
        with in_percent(tell):
            return work()

    return shown
