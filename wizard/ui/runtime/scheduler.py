"""Run long GUI-thread work in small steps, returning to the event loop between them.

Widgets can only be created in the GUI thread. Noticeably slow work is therefore written as a generator, and user input
is handled at each ``yield``.
"""

from __future__ import annotations

from collections.abc import Generator
from inspect import GEN_RUNNING, getgeneratorstate
from typing import TypeAlias

from PySide6.QtCore import QObject, QRect, QTimer
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from wizard.ui.runtime.responsiveness import take_turn

Steps: TypeAlias = Generator[None, None, None]


class Turns(QObject):
    """Runs one generator step by step; starting another replaces an unfinished one."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._steps: Steps | None = None
        # Restarted for each step: a repeating timer would fire before other timers that became due meanwhile.
        self._timer = QTimer(self, singleShot=True, interval=0)
        self._timer.timeout.connect(self._turn)

    @property
    def busy(self) -> bool:
        """Whether steps are left."""
        return self._steps is not None

    def run(self, steps: Steps) -> None:
        """Run the first step now and one more in each event-loop iteration."""
        self.stop()
        self._steps = steps
        self._turn()

    def finish(self) -> None:
        """Run all remaining steps immediately."""
        while self.busy:
            self._turn()

    def stop(self) -> None:
        """Abandon the remaining steps and close the generator, so that it cleans up."""
        self._timer.stop()
        steps, self._steps = self._steps, None
        if steps is not None and getgeneratorstate(steps) != GEN_RUNNING:
            steps.close()

    def _turn(self) -> None:
        steps = self._steps
        if steps is None:
            return
        take_turn()
        try:
            next(steps)
        except BaseException as end:
            # The step may have called run() with a new generator, which must keep running.
            if self._steps is steps:
                self.stop()
            if not isinstance(end, StopIteration):
                raise
        else:
            if self._steps is steps:
                self._timer.start()
            else:
                steps.close()


def set_stage(part: QWidget, place: QRect) -> None:
    """Show a widget behind the others while it is built: Qt only styles and lays out visible widgets."""
    part.setUpdatesEnabled(False)
    part.setGeometry(place)
    part.lower()
    part.show()


def made_behind(part: QWidget, place: QRect, steps: Steps) -> Steps:
    """Build a widget behind the visible ones, and delete it if building is abandoned."""
    set_stage(part, place)
    try:
        yield
        yield from steps
        yield
    except BaseException:
        discard(part)
        raise


def discard(made: QWidget) -> None:
    """Hide and delete a widget, unless it was already destroyed with its window."""
    if isValid(made):
        made.hide()
        made.deleteLater()
