"""Run long GUI-thread work in small steps, returning to the event loop between them.

Widgets can only be created in the GUI thread. Noticeably slow work is therefore written as a generator, and user input
is handled at each ``yield``.
"""

from __future__ import annotations

from collections.abc import Generator
from inspect import GEN_RUNNING, getgeneratorstate

from PySide6.QtCore import QObject, QRect, QTimer
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from wizard.ui.runtime.responsiveness import mark_gui_busy

type WorkSteps = Generator[None]

_BEING_BUILT = "being_built"


class StepScheduler(QObject):
    """Runs one generator step by step; starting another replaces an unfinished one."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._steps: WorkSteps | None = None
        # Restarted for each step: a repeating timer would fire before other timers that became due meanwhile.
        self._timer = QTimer(self, singleShot=True, interval=0)
        self._timer.timeout.connect(self._run_next_step)

    @property
    def busy(self) -> bool:
        """Whether steps are left."""
        return self._steps is not None

    def run(self, steps: WorkSteps) -> None:
        """Run the first step now and one more in each event-loop iteration."""
        self.stop()
        self._steps = steps
        self._run_next_step()

    def run_remaining(self) -> None:
        """Run all remaining steps immediately."""
        while self.busy:
            self._run_next_step()

    def stop(self) -> None:
        """Abandon the remaining steps and close the generator, so that it cleans up."""
        self._timer.stop()
        steps = self._steps
        self._steps = None
        if steps is not None and getgeneratorstate(steps) != GEN_RUNNING:
            steps.close()

    def _run_next_step(self) -> None:
        steps = self._steps
        if steps is None:
            return
        mark_gui_busy()
        try:
            next(steps)
        except BaseException as error:
            # The step may have called run() with a new generator, which must keep running.
            if self._steps is steps:
                self.stop()
            if not isinstance(error, StopIteration):
                raise
        else:
            if self._steps is steps:
                self._timer.start()
            else:
                steps.close()


def show_in_background(widget: QWidget, geometry: QRect) -> None:
    """Show a widget behind the others while it is built: Qt only styles and lays out visible widgets."""
    widget.setUpdatesEnabled(False)
    widget.setGeometry(geometry)
    widget.lower()
    widget.show()


def build_in_background(widget: QWidget, geometry: QRect, steps: WorkSteps) -> WorkSteps:
    """Build a widget behind the visible ones, and delete it if building is abandoned."""
    widget.setProperty(_BEING_BUILT, True)
    show_in_background(widget, geometry)
    try:
        yield
        yield from steps
        yield
    except BaseException:
        discard_widget(widget)
        raise
    widget.setProperty(_BEING_BUILT, False)


def is_being_built(widget: QWidget | None) -> bool:
    """Return whether a widget belongs to a page that Qt already counts as visible, although it is incomplete."""
    while widget is not None:
        if widget.property(_BEING_BUILT):
            return True
        widget = widget.parentWidget()
    return False


def discard_widget(widget: QWidget) -> None:
    """Hide and delete a widget, unless it was already destroyed with its window."""
    if isValid(widget):
        widget.hide()
        widget.deleteLater()
