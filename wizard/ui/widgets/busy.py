"""Progress widgets, including the bar at the bottom of the window shown while a file is read or written."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import cast

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QProgressBar, QWidget

from wizard.model.values.progress import track_progress
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label


class DeferredProgressBar(QProgressBar):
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
    progress_changed = Signal(int)
    """Progress in percent; may be emitted from any thread."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("footer")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        row = QHBoxLayout(self)
        row.setContentsMargins(24, 6, 24, 6)
        row.setSpacing(12)
        self.status_label = create_label("", "caption")
        self.progress = DeferredProgressBar(tr("Progress"))
        self.progress_changed.connect(self._on_progress_changed)
        self.progress.setFixedHeight(8)
        self.cancel_button = create_button(tr("Cancel"), name="cancel-work")
        self.cancel_button.clicked.connect(self.cancelled)
        row.addWidget(self.status_label)
        row.addWidget(self.progress, 1)
        row.addWidget(self.cancel_button)
        self.hide()

    def show_task(self, status: str, *, can_cancel: bool) -> None:
        """Show the status of a task; an empty status hides the bar."""
        self.status_label.setText(status)
        self.progress.setRange(0, 0)  # indeterminate until the task reports progress
        self.cancel_button.setVisible(can_cancel)
        self.setVisible(bool(status))

    def _on_progress_changed(self, percent: int) -> None:
        self.progress.setRange(0, 100)
        self.progress.setValue(percent)


def with_busy_bar_progress[T](widget: QWidget, task: Callable[[], T]) -> Callable[[], T]:
    """Wrap a background task so that it reports progress to the busy bar of the window containing ``widget``."""
    window = widget.window()
    signals = [
        bar.progress_changed for bar in cast("list[BusyBar]", window.findChildren(BusyBar)) if bar.window() is window
    ]

    def emit_progress(percent: int) -> None:
        for signal in signals:
            with suppress(RuntimeError):  # the window has been destroyed
                signal.emit(percent)

    def run_task() -> T:
        with track_progress(emit_progress):
            return task()

    return run_task
