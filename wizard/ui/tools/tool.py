"""Base class of the tools: a dialog over the project, background jobs and common error display."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, cast

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QKeySequence, QShortcut
from PySide6.QtWidgets import QDialog, QLayout, QVBoxLayout, QWidget

from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.runtime.worker import Answer, Worker
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.theme import dress
from wizard.ui.widgets.base import show_now
from wizard.ui.widgets.busy import BusyBar
from wizard.ui.widgets.inventory.drop import files_of
from wizard.ui.widgets.stack import PageStack


class Job(QObject):
    """One kind of background work of a tool, such as reading a file, with busy state and error display."""

    busy_changed = Signal(str)

    def __init__(self, session: Session, tool: QWidget, dialogs: Dialogs) -> None:
        # Owned by the session, so that work still running when the tool closes can end by itself.
        super().__init__(session)
        self._tool, self._dialogs = tool, dialogs
        self._then: Callable[[Any], None] | None = None
        self._failed: Callable[[], None] | None = None
        self._title = ""
        self._worker = Worker(session.services.faults, self)
        self._worker.answered.connect(self._on_answered)

    @property
    def busy(self) -> bool:
        """Whether a result is pending."""
        return self._then is not None

    def run(
        self,
        words: str,
        title: str,
        function: Callable[[], Any],
        then: Callable[[Any], None],
        failed: Callable[[], None] | None = None,
    ) -> None:
        """Run ``function`` on the worker and pass its result on, or show its error under ``error_title``."""
        self._title, self._then, self._failed = title, then, failed
        self.busy_changed.emit(words)
        self._worker.ask(function)

    def cancel(self) -> None:
        """Cancel the running work and discard its result."""
        self._worker.cancel()
        self._then = None
        self.busy_changed.emit("")

    def _on_answered(self, answer: Answer) -> None:
        then, self._then = self._then, None
        self.busy_changed.emit("")
        if then is None:
            return
        if answer.report is None and answer.fault is None:
            then(answer.value)
            return
        if self._failed is not None:
            self._failed()
        if answer.report is not None:
            self._dialogs.report(self._tool, answer.report)
        elif answer.fault is not None:
            self._dialogs.faults(self._tool, self._title, fault_lines(answer.fault, i18n.current(), self._title))


class Tool(QDialog):
    """A dialog over the project, created each time it is opened: first its frame, then its content in steps."""

    guide_page = ""
    """The tool's page in the user guide."""
    guide_requested = Signal(str)

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget, title: str) -> None:
        super().__init__(parent)
        dress(self)
        QShortcut(QKeySequence("F1"), self, lambda: self.guide_requested.emit(self.guide_page))
        self.session, self.dialogs = session, dialogs
        self.setWindowTitle(title)
        self.setAccessibleName(title)
        self.setWindowFlag(Qt.WindowType.WindowContextHelpButtonHint, on=False)
        self.setWindowFlag(Qt.WindowType.WindowMaximizeButtonHint, on=True)
        self.setAcceptDrops(True)
        self.made = False
        self.turns = Turns(self)
        self._dropped: list[Path] = []
        self._stack, self._body = PageStack(), QWidget()
        frame = QVBoxLayout(self)
        frame.setContentsMargins(0, 0, 0, 0)
        frame.setSpacing(0)
        frame.addWidget(self._stack)
        self._column = QVBoxLayout(self._body)
        self._column.setContentsMargins(20, 16, 20, 12)
        self._column.setSpacing(12)
        self.busy_bar = BusyBar()
        self.busy_bar.cancelled.connect(self.cancel)
        frame.addWidget(self.busy_bar)
        self._jobs: list[Job] = []

    # --- building ---------------------------------------------------------------------------------------------------

    def build(self) -> Steps:
        """Build the content, a little per step; call :meth:`mark_ready` afterwards, or once all data is loaded."""
        raise NotImplementedError

    @property
    def first(self) -> QWidget:
        """The control that gets the initial focus."""
        raise NotImplementedError

    def add(self, part: QWidget | QLayout, stretch: int = 0) -> None:
        """Append a widget or layout below the others."""
        if isinstance(part, QLayout):
            part.setContentsMargins(0, 0, 0, 0)
            inner, part = part, QWidget()
            part.setLayout(inner)
        self._column.addWidget(part, stretch)
        show_now(part)

    def on_keys(self, keys: str | QKeySequence.StandardKey, act: Callable[[], None]) -> None:
        """Add a dialog-wide shortcut; until the tool is ready, its keys are buffered like other input."""
        QShortcut(QKeySequence(keys), self, act).setEnabled(self.made)

    def open(self) -> None:
        """Show the dialog; keys pressed before it is built are replayed to its first control."""
        self._stack.await_page(self.windowTitle())
        super().open()
        self.turns.run(self._fill())

    def _fill(self) -> Steps:
        yield
        self._stack.set_stage(self._body)
        yield from self.build()

    def ready(self) -> None:
        """Show the content in the next event-loop iteration, and replay buffered keys and dropped files."""
        self.turns.run(self._appear())

    def _appear(self) -> Steps:
        yield
        self._stack.show_page(self._body)
        self.made = True
        for keys in cast("list[QShortcut]", self.findChildren(QShortcut)):
            keys.setEnabled(True)
        self.first.setFocus(Qt.FocusReason.OtherFocusReason)
        self._stack.hand_on()
        self.take(self._dropped)

    # --- work --------------------------------------------------------------------------------------------------------

    def job(self) -> Job:
        """Create a background job that reports to this tool's busy bar."""
        made = Job(self.session, self, self.dialogs)
        made.busy_changed.connect(self._on_busy)
        self._jobs.append(made)
        return made

    @property
    def busy(self) -> bool:
        """Whether the tool is being built or a job is running."""
        return self.turns.busy or any(job.busy for job in self._jobs)

    def cancel(self) -> None:
        """Cancel all jobs and discard their results; close the tool if it is not ready yet."""
        if self.made:
            self._end_jobs()
        else:
            self.reject()

    def take(self, paths: list[Path]) -> None:
        """Load dropped files as soon as the tool is ready."""
        if not self.made:
            self._dropped = paths
        elif paths:
            self.read(paths[0])

    def read(self, path: Path) -> None:
        """Load a dropped file."""
        raise NotImplementedError

    # --- closing ----------------------------------------------------------------------------------------------------

    def leave(self, then: Callable[[], None]) -> None:
        """Run ``action``; subclasses first ask about unsaved changes."""
        then()

    def reject(self) -> None:
        """Close the tool, on Escape or the Close button."""
        self.leave(self._close)

    def _close(self) -> None:
        self.finish()
        super().reject()

    def finish(self) -> None:
        """Stop building and cancel all jobs."""
        self.turns.stop()
        self._end_jobs()

    def _end_jobs(self) -> None:
        for job in self._jobs:
            job.cancel()

    def closeEvent(self, event: Any) -> None:
        """Treat the title bar's close button like the Close button."""
        if self.isVisible():
            event.ignore()
            self.reject()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept dragged files."""
        if files_of(event.mimeData()):
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        """Accept files dropped anywhere in the dialog."""
        event.acceptProposedAction()
        self.take(files_of(event.mimeData()))

    def _on_busy(self, words: str) -> None:
        self.busy_bar.show_work(words, can_cancel=True)
