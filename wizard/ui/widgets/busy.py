"""What shows how far work is, and the bar at the bottom of the window while a file is read or written."""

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
    """How far something is. It is drawn with the window: Qt's own has all that is new drawn at once with every step."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.setTextVisible(False)
        self.setAccessibleName(name)

    def setValue(self, value: int) -> None:
        """Show another value."""
        self.setUpdatesEnabled(False)
        super().setValue(value)
        self.setUpdatesEnabled(True)


class BusyBar(QWidget):
    """Says what is done, shows how far it is, and can end it."""

    cancelled = Signal()
    reached = Signal(int)
    """How many percent are done; any thread may say it."""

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
        """Show what is done; no words: nothing."""
        self.words.setText(words)
        self.progress.setRange(0, 0)  # until the work says how far it is
        self.cancel_button.setVisible(can_cancel)
        self.setVisible(bool(words))

    def _on_reached(self, percent: int) -> None:
        self.progress.setRange(0, 100)
        self.progress.setValue(percent)


def with_progress(place: QWidget, work: Callable[[], T]) -> Callable[[], T]:
    """Return work for another thread that shows how far it is, in the bar of the window that ``place`` belongs to."""
    window = place.window()
    bars = [bar.reached for bar in cast("list[BusyBar]", window.findChildren(BusyBar)) if bar.window() is window]

    def tell(percent: int) -> None:
        for reached in bars:
            with suppress(RuntimeError):  # the window is gone by now
                reached.emit(percent)

    def shown() -> T:
        with in_percent(tell):
            return work()

    return shown
