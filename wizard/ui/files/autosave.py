"""Save unsaved work every few seconds, and recover it after a crash.

Each window has its own autosave file with a lock file next to it. An unlocked autosave was left by a process that did
not shut down cleanly.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Final
from uuid import uuid4

from PySide6.QtCore import QLockFile, QObject, QTimer, Signal

from wizard.model.faults import Fault, FileFault
from wizard.model.text import Text
from wizard.persistence.home import recovery_folder
from wizard.persistence.recovery import (
    KeptText,
    Recovery,
    make_recovery_folder,
    read_recovery,
    write_recovery,
)
from wizard.ui.runtime.worker import Answer, Worker
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown

SECONDS: Final = 3


@dataclass(frozen=True)
class Left:
    """An autosave left by a crash. Its lock is held so that no other window offers it too."""

    file: Path
    recovery: Recovery
    lock: QLockFile


class Autosave(QObject):
    """Writes one window's autosave file. A write error is reported once and never interrupts the user."""

    saved = Signal(object)
    failed = Signal(str)

    def __init__(self, session: Session, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self._file = recovery_folder() / f"{uuid4().hex}.json"
        self._lock: QLockFile | None = None
        self._left: list[Left] = []
        self.unreadable: list[FileFault] = []
        """Errors of autosaves that are corrupt or from another version."""
        self._told = False
        self._worker = Worker(session.services.faults, self)
        self._worker.answered.connect(self._on_answered)
        self._timer = QTimer(self, singleShot=True, interval=SECONDS * 1000)
        self._timer.timeout.connect(self._on_due)
        self._waits = False
        session.state_changed.connect(self._on_changed)
        session.assessed.connect(self._on_assessed)

    def save(self) -> None:
        """Write the autosave in the background, or remove it if there are no unsaved changes."""
        self._waits = False
        if not self._session.dirty:
            self._remove()
            return
        recovery, file = self._copy(), self._file
        self._claim()

        def work() -> datetime:
            write_recovery(recovery, file)
            return recovery.saved_at

        self._worker.ask(work)

    def finish(self) -> None:
        """Remove the autosave and release the locks on a clean exit."""
        self._timer.stop()
        self._worker.finish()
        self._remove()
        for left in self._left:
            left.lock.unlock()

    # --- crash recovery ---------------------------------------------------------------------------------------------

    def left(self) -> list[Left]:
        """Return the unlocked autosaves, newest first. Unreadable ones are recorded and left on disk."""
        self.unreadable.clear()
        for file in recovery_folder().glob("*.json"):
            lock = _lock_of(file)
            if not lock.tryLock(0):
                continue
            try:
                self._left.append(Left(file, read_recovery(file), lock))
            except FileFault as fault:
                self.unreadable.append(fault)
                lock.unlock()
        return sorted(self._left, key=lambda left: left.recovery.saved_at, reverse=True)

    def restore(self, left: Left) -> None:
        """Open an orphaned autosave; it is deleted only after this window has written its own."""
        recovery = left.recovery
        path = Path(recovery.path) if recovery.path else None
        self._session.open(recovery.project, path, version=recovery.version, saved=False)
        for key, kept in recovery.texts.items():
            self._session.keep_draft(key, Draft(kept.text, kept.message, Text("{name}", name=kept.name)))
        self._session.project_changed.emit()
        self._claim()
        try:
            write_recovery(self._copy(), self._file)
        except self._session.services.faults as fault:
            self._tell(self._reason(fault))
        else:
            self.discard(left)

    def discard(self, left: Left) -> None:
        """Delete an orphaned autosave."""
        self._left.remove(left)
        with suppress(OSError):
            left.file.unlink(missing_ok=True)
        left.lock.unlock()

    # --- this window's autosave -------------------------------------------------------------------------------------

    def _copy(self) -> Recovery:
        session = self._session
        texts = {
            key: KeptText(text=draft.text, message=draft.message, name=shown(draft.name))
            for key, draft in session.drafts.items()
        }
        path = None if session.path is None else str(session.path.absolute())
        # Skip validation and copying: the project is immutable and may be large.
        return Recovery.model_construct(
            format="rackwright-recovery/1",
            saved_at=datetime.now(UTC),
            path=path,
            version=session.version,
            project=session.project,
            texts=texts,
        )

    def _claim(self) -> None:
        if self._lock is None:
            with suppress(OSError):
                make_recovery_folder()
            self._lock = _lock_of(self._file)
            self._lock.tryLock(0)

    def _remove(self) -> None:
        self._worker.cancel()
        if self._lock is None:
            return
        self._worker.finish()
        with suppress(OSError):
            self._file.unlink(missing_ok=True)
        self._lock.unlock()
        self._lock = None
        self.saved.emit(None)

    def _on_changed(self) -> None:
        if not self._timer.isActive():
            self._timer.start()

    def _on_due(self) -> None:
        """Save now, or right after a running sizing: doing both at once would delay the result."""
        if self._session.busy and not self._waits:
            self._waits = True
            self._timer.start()  # defer only once, however long the sizing takes
        else:
            self.save()

    def _on_assessed(self) -> None:
        if self._waits:
            self._timer.stop()
            self.save()

    def _on_answered(self, answer: Answer) -> None:
        if answer.value is not None:
            self._told = False
            self.saved.emit(answer.value)
        else:
            self._tell(self._reason(answer.fault) if answer.fault else str(answer.report))

    def _reason(self, fault: Fault | OSError) -> str:
        # Omit the autosave's file name, which is meaningless to the user.
        return fault_lines(fault, i18n.current(), self._file.name)[0]

    def _tell(self, reason: str) -> None:
        if not self._told:
            self._told = True
            self.failed.emit(reason)


def _lock_of(file: Path) -> QLockFile:
    lock = QLockFile(str(file.with_suffix(".lock")))
    # The lock never expires by age, only when its process has ended.
    lock.setStaleLockTime(0)
    return lock
