"""Base class of the tools: a dialog over the project, background jobs and common error display."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, cast

from PySide6.QtCore import QObject, Qt, QTimer, Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QKeySequence, QShortcut
from PySide6.QtWidgets import QDialog, QLayout, QLineEdit, QVBoxLayout, QWidget
from shiboken6 import isValid

from wizard.ui.files.dialogs import Dialogs
from wizard.ui.inventory.drop import local_file_paths
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps
from wizard.ui.runtime.worker import Worker, WorkResult
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import show_immediately
from wizard.ui.widgets.busy import BusyBar
from wizard.ui.widgets.commit import commit_cell_editor
from wizard.ui.widgets.stack import PageStack


class BackgroundJob(QObject):
    """One kind of background work of a tool, such as reading a file, with busy state and error display."""

    busy_changed = Signal(str)

    def __init__(self, session: Session, tool: QWidget, dialogs: Dialogs) -> None:
        # Owned by the session, so that work still running when the tool closes can end by itself.
        super().__init__(session)
        self._tool = tool
        self._dialogs = dialogs
        self._on_success: Callable[[Any], None] | None = None
        self._on_failure: Callable[[], None] | None = None
        self._error_title = ""
        self._advice = ""
        self._worker = Worker(session.services.faults, self)
        self._worker.result_ready.connect(self._on_result)

    @property
    def busy(self) -> bool:
        """Whether a result is pending."""
        return self._on_success is not None

    def run(
        self,
        busy_text: str,
        error_title: str,
        function: Callable[[], Any],
        on_success: Callable[[Any], None],
        on_failure: Callable[[], None] | None = None,
        advice: str = "",
    ) -> None:
        """Run ``function`` on the worker and pass its result on, or show its error between a title and advice."""
        self._error_title = error_title
        self._advice = advice
        self._on_success = on_success
        self._on_failure = on_failure
        self.busy_changed.emit(busy_text)
        self._worker.submit(function)

    def cancel(self) -> None:
        """Cancel the running work and discard its result."""
        self._worker.cancel()
        self._on_success = None
        self.busy_changed.emit("")

    def _on_result(self, result: WorkResult) -> None:
        on_success = self._on_success
        self._on_success = None
        self.busy_changed.emit("")
        if on_success is None or not isValid(self._tool):  # a closed tool can start a job until it is deleted
            return
        if result.bug_trace is None and result.fault is None:
            on_success(result.value)
            return
        if self._on_failure is not None:
            self._on_failure()
        if result.bug_trace is not None:
            self._dialogs.show_bug_report(self._tool, result.bug_trace)
        elif result.fault is not None:
            lines = error_lines(result.fault, i18n.current_language(), self._error_title)
            if self._advice:
                lines += (self._advice,)
            self._dialogs.show_errors(self._tool, self._error_title, lines)


class ToolDialog(QDialog):
    """A dialog over the project, created each time it is opened: first its frame, then its content in steps."""

    guide_page = ""
    """The tool's page in the user guide."""
    preferred_size = (1240, 800)
    guide_requested = Signal(str)

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget, title: str) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        QShortcut(QKeySequence("F1"), self, lambda: self.guide_requested.emit(self.guide_page))
        self.session = session
        self.dialogs = dialogs
        self.setWindowTitle(title)
        self.setAccessibleName(title)
        self.setWindowFlag(Qt.WindowType.WindowContextHelpButtonHint, on=False)
        self.setWindowFlag(Qt.WindowType.WindowMaximizeButtonHint, on=True)
        self.setAcceptDrops(True)
        self.is_ready = False
        self.scheduler = StepScheduler(self)
        self._pending_files: list[Path] = []
        self._stack = PageStack()
        self._body = QWidget()
        # The first controls exist before the widgets that their handlers use.
        self._body.setEnabled(False)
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
        self._jobs: list[BackgroundJob] = []

    # --- building ---------------------------------------------------------------------------------------------------

    def build(self) -> WorkSteps:
        """Build the content, a little per step; call :meth:`mark_ready` afterwards, or once all data is loaded."""
        raise NotImplementedError

    @property
    def initial_focus(self) -> QWidget:
        """The control that gets the initial focus."""
        raise NotImplementedError

    def add_section(self, section: QWidget | QLayout, stretch: int = 0) -> None:
        """Append a widget or layout below the others."""
        if isinstance(section, QLayout):
            section.setContentsMargins(0, 0, 0, 0)
            inner = section
            section = QWidget()
            section.setLayout(inner)
        self._column.addWidget(section, stretch)
        show_immediately(section)

    def add_shortcut(self, keys: str | QKeySequence.StandardKey, handler: Callable[[], None]) -> QShortcut:
        """Add a dialog-wide shortcut; until the tool is ready, its keys are buffered like other input."""
        shortcut = QShortcut(QKeySequence(keys), self, handler)
        shortcut.setEnabled(self.is_ready)
        return shortcut

    def open(self) -> None:
        """Show the dialog; keys pressed before it is built are replayed to its first control."""
        self._stack.buffer_keys(self.windowTitle())
        super().open()
        self.scheduler.run(self._build_content())

    def _build_content(self) -> WorkSteps:
        yield
        self._stack.stage_page(self._body)
        yield from self.build()

    def mark_ready(self) -> None:
        """Show the content in the next event-loop iteration, and replay buffered keys and dropped files."""
        if not self.is_ready:
            self.scheduler.run(self._show_content())

    def _show_content(self) -> WorkSteps:
        yield
        self._body.setEnabled(True)
        self._stack.show_page(self._body)
        self.is_ready = True
        for shortcut in cast("list[QShortcut]", self.findChildren(QShortcut)):
            shortcut.setEnabled(True)
        self.initial_focus.setFocus(Qt.FocusReason.OtherFocusReason)
        self._stack.replay_keys()
        self.handle_files(self._pending_files)

    # --- work --------------------------------------------------------------------------------------------------------

    def create_job(self) -> BackgroundJob:
        """Create a background job that reports to this tool's busy bar."""
        job = BackgroundJob(self.session, self, self.dialogs)
        job.busy_changed.connect(self._on_busy)
        self._jobs.append(job)
        return job

    @property
    def busy(self) -> bool:
        """Whether the tool is being built or a job is running."""
        return self.scheduler.busy or any(job.busy for job in self._jobs)

    def cancel(self) -> None:
        """Cancel all jobs and discard their results; close the tool if it is not ready yet."""
        if self.is_ready:
            self._cancel_jobs()
        else:
            self.reject()

    def handle_files(self, paths: list[Path]) -> None:
        """Load dropped files as soon as the tool is ready."""
        if not self.is_ready:
            self._pending_files = paths
        elif paths:
            self.load_file(paths[0])

    def load_file(self, path: Path) -> None:
        """Load a dropped file."""
        raise NotImplementedError

    # --- closing ----------------------------------------------------------------------------------------------------

    def confirm_leave(self, action: Callable[[], None]) -> None:
        """Run ``action``; subclasses first ask about unsaved changes."""
        action()

    def reject(self) -> None:
        """Close the tool, on Escape or the Close button."""
        # The title bar's button does not take the focus from the cell or field that is being edited.
        commit_cell_editor()
        if isinstance(field := self.focusWidget(), QLineEdit):
            field.editingFinished.emit()
        self.confirm_leave(self._close)

    def _close(self) -> None:
        self.shut_down()
        super().reject()

    def shut_down(self) -> None:
        """Stop building and cancel all jobs."""
        self.scheduler.stop()
        # A pending debounce would start a job whose result arrives after the widgets are deleted.
        for timer in self.findChildren(QTimer):
            timer.stop()
        self._cancel_jobs()

    def _cancel_jobs(self) -> None:
        for job in self._jobs:
            job.cancel()

    def closeEvent(self, event: Any) -> None:
        """Treat the title bar's close button like the Close button."""
        if self.isVisible():
            event.ignore()
            self.reject()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept dragged files."""
        if local_file_paths(event.mimeData()):
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        """Accept files dropped anywhere in the dialog."""
        event.acceptProposedAction()
        self.handle_files(local_file_paths(event.mimeData()))

    def _on_busy(self, busy_text: str) -> None:
        self.busy_bar.show_task(busy_text, can_cancel=True)
