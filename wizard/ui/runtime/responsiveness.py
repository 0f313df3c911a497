"""Keep the GUI responsive: give it priority over worker threads and tune garbage collection."""

from __future__ import annotations

import gc
import sys
from collections.abc import Callable
from threading import Event
from time import monotonic

from PySide6.QtCore import QEvent, QObject, Qt, QTimer
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication

_SWITCH_SECONDS = 0.000_05
"""Longest wait of the GUI thread for the GIL.

Most Qt calls release and reacquire it: at two milliseconds each, the hundred calls of one action would take a fifth of
a second.
"""
_YOUNG, _MIDDLE, _OLD = 2_000, 2, 100_000
_PATIENCE_SECONDS = 1.0
"""Longest time that background work pauses for the GUI, however busy the GUI is."""


class _Turn(QObject):
    """Tracks when the GUI is busy: from a click or key press until the event loop is idle again."""

    def __init__(self) -> None:
        super().__init__()
        self._over = Event()
        self._over.set()
        self._until = 0.0
        # Fires when the event loop is idle.
        self._rest = QTimer(self, singleShot=True, interval=0)
        self._rest.timeout.connect(self._over.set)

    def begin(self) -> None:
        if self._over.is_set():
            self._until = monotonic() + _PATIENCE_SECONDS
            self._over.clear()
        self._rest.start()

    def end(self) -> None:
        self._rest.stop()
        self._over.set()

    def wait(self) -> None:
        if not self._over.is_set() and (left := self._until - monotonic()) > 0:
            self._over.wait(left)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Mark the GUI busy on any window event, such as a click, a key press or a repaint."""
        self.begin()
        return False

    def watch(self) -> None:
        """Install this event filter on all native windows and top-level widgets."""
        for window in (*QGuiApplication.allWindows(), *QApplication.topLevelWidgets()):
            window.installEventFilter(self)


_turns: list[_Turn] = []


def take_turn() -> None:
    """Pause background work while the GUI is busy: two threads competing for the GIL take twice as long."""
    for turn in _turns:
        turn.begin()


def give_way() -> None:
    """Block while the GUI is busy; background work calls this at its checkpoints."""
    for turn in _turns:
        turn.wait()


def await_others() -> None:
    """Let background work resume, because the GUI thread is about to wait for it."""
    for turn in _turns:
        turn.end()


def keep_pace() -> Callable[[], None]:
    """Give the GUI priority and make full garbage collections rare; return a function that undoes this.

    A full collection visits every object and blocks everything for about a tenth of a second; a generation 1 collection
    visits two generation 0 batches. The garbage of a sizing is young and needs neither.
    """
    before = sys.getswitchinterval(), gc.get_threshold()
    turn, app = _Turn(), QGuiApplication.instance()
    assert isinstance(app, QGuiApplication)
    app.focusWindowChanged.connect(turn.watch)
    _turns.append(turn)
    sys.setswitchinterval(_SWITCH_SECONDS)
    gc.set_threshold(_YOUNG, _MIDDLE, _OLD)

    def back() -> None:
        app.focusWindowChanged.disconnect(turn.watch)
        _turns.remove(turn)
        turn.end()
        sys.setswitchinterval(before[0])
        gc.set_threshold(*before[1])

    return back


def tidy(state: Qt.ApplicationState) -> None:
    """Run a full garbage collection when another application is activated, where the pause goes unnoticed."""
    if state is Qt.ApplicationState.ApplicationInactive:
        gc.collect()
