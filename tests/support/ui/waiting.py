"""Wait in the event loop and sleep while idle; busy-waiting would take CPU time from background work."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QDeadlineTimer, QEvent, QEventLoop, QTimer
from PySide6.QtWidgets import QApplication, QWidget
from shiboken6 import isValid

from wizard.ui.runtime.worker import ShareReader, Worker

_POLL_MS = 5
"""Polling interval; background work may finish without posting an event."""
_LAYOUT_PASSES = 30
"""More than any widget has ancestors."""


def wait_while(busy: Callable[[], bool], timeout_ms: int = 60_000) -> bool:
    """Run the event loop while ``busy`` returns true; return False on timeout."""
    QApplication.processEvents()
    if not busy():
        return True
    deadline = QDeadlineTimer(timeout_ms)
    loop = QEventLoop()
    timer = QTimer(interval=_POLL_MS)
    timer.timeout.connect(loop.quit)
    timer.start()
    while not deadline.hasExpired():
        loop.exec()
        if not busy():
            return True
    return False


def finish_layouts() -> None:
    """Give all widgets their final places. Qt passes a new size up by only one layout in each turn of its loop."""
    for _ in range(_LAYOUT_PASSES):
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)


def has_background_work(session) -> bool:
    """Return whether any view is still waiting for its worker."""
    return any(worker.busy for worker in session.findChildren(Worker))


def return_to(window: QWidget, *, wait: bool = True) -> None:
    """Come back to the main window or a tool from another program, and let it check the seller's files."""
    window.activateWindow()
    assert wait_while(lambda: not window.isActiveWindow())
    QApplication.sendEvent(window, QEvent(QEvent.Type.ActivationChange))
    if wait:
        readers = window.findChildren(ShareReader)
        assert wait_while(lambda: any(isValid(reader) and reader.busy for reader in readers))
