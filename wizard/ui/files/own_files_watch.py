"""Read the seller's catalogue and branding in the background, and hand the result to the window's thread."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from wizard.flow.own_files import FileUpdates
from wizard.ui.runtime.worker import ShareReader, WorkResult
from wizard.ui.state.session import Session

_RETRY_MS: Final = 200


class OwnFilesWatch(QObject):
    """Looks for changes to the seller's own files without ever making the window wait for a share."""

    checked = Signal(object)
    """Carries the message for the user if other prices or terms are now in use, or else None."""

    def __init__(self, session: Session, is_in_use: Callable[[], bool], parent: QObject) -> None:
        """While ``is_in_use`` is true, documents are being ordered or written with the files as they were read."""
        super().__init__(parent)
        self._session = session
        self._is_in_use = is_in_use
        self._reader = ShareReader((), self)
        self._reader.result_ready.connect(self._on_read)
        self._retry_timer = QTimer(self, singleShot=True, interval=_RETRY_MS)
        self._retry_timer.timeout.connect(self.check)

    @property
    def busy(self) -> bool:
        """Whether the files are being read."""
        return self._reader.busy

    def check(self) -> None:
        """Read the files if they are new or have changed; ``checked`` follows."""
        if self._is_in_use():
            self._retry_timer.start()
        else:
            self._reader.submit(self._session.services.own_files.look)

    def shut_down(self) -> None:
        """Stop checking, before the window closes."""
        self._retry_timer.stop()
        self._reader.shut_down()

    def _on_read(self, result: WorkResult) -> None:
        if result.bug_trace is not None:
            self._session.bug_found.emit(result.bug_trace)
        elif self._is_in_use():
            self._retry_timer.start()
        else:
            updates: FileUpdates = result.value
            self.checked.emit(self._session.services.own_files.take_up(updates))
