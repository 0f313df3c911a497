"""Background what-if exploration: starts when its results are viewed, and is cancelled by any edit."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QObject, QTimer, Signal

from wizard.ui.runtime.worker import Answer, Worker

if TYPE_CHECKING:
    from wizard.model.assessment import Assessment
    from wizard.model.project import Project
    from wizard.ui.state.services import Services

_QUIET_MS: Final = 500
USUAL: Final = 36
"""Approximate number of trials in an exploration, used to scale the progress bar."""


class Explorer(QObject):
    """Explores the latest assessment on its own thread, once it is wanted and typing has paused."""

    changed = Signal()
    found = Signal(object)
    """Carries the assessment with its exploration."""
    bug_found = Signal(str)
    _tried = Signal(object)

    def __init__(self, services: Services, parent: QObject) -> None:
        super().__init__(parent)
        self._explore = services.explore
        self._wanted = self._given_up = False
        self._newest: tuple[Project, Assessment] | None = None
        self._about: Assessment | None = None
        """The assessment being explored."""
        self.tried = 0
        self._worker = Worker(services.faults, self)
        self._worker.answered.connect(self._on_answered)
        self._tried.connect(self._on_tried)
        self._timer = QTimer(self, singleShot=True, interval=_QUIET_MS)
        self._timer.timeout.connect(self._begin)

    @property
    def running(self) -> bool:
        """Whether trials are running or scheduled."""
        return self._timer.isActive() or self._about is not None

    @property
    def given_up(self) -> bool:
        """Whether the user cancelled the exploration for this project."""
        return self._given_up

    def want(self, wanted: bool) -> None:
        """Set whether the results are being viewed; trials run only while they are."""
        self._wanted = wanted
        if wanted:
            self._begin_soon()
        else:
            self._halt()

    def again(self) -> None:
        """Restart after a cancellation."""
        self._given_up = False
        self._begin_soon()

    def cancel(self) -> None:
        """Stop until the project changes or a restart is requested."""
        self._given_up = True
        self._halt()

    def finish(self) -> None:
        """Stop and wait for the worker, before the window closes."""
        self._halt()
        self._worker.finish()

    def _halt(self) -> None:
        self._timer.stop()
        self._about = None
        self._worker.cancel()
        self.changed.emit()

    def forget(self) -> None:
        """Stop because the project has changed and its new assessment is pending."""
        self._given_up, self._newest = False, None
        if self.running:
            self._halt()

    def take(self, project: Project, assessment: Assessment) -> None:
        """Set the assessment to explore."""
        self._newest = project, assessment
        self._begin_soon()

    def _begin_soon(self) -> None:
        if self._wanted and not self._given_up and self._newest is not None and self._newest[1].exploration is None:
            self._timer.start()
            self.changed.emit()

    def _begin(self) -> None:
        if self._newest is None:
            return
        (project, assessment), explore = self._newest, self._explore
        self._about, self.tried = assessment, 0
        self._worker.ask(lambda: explore(project, assessment, lambda: self._tried.emit(assessment)))
        self.changed.emit()

    def _on_tried(self, about: Assessment) -> None:
        if about is self._about:
            self.tried += 1
            self.changed.emit()

    def _on_answered(self, answer: Answer) -> None:
        about, self._about = self._about, None
        if answer.report is not None:
            self.bug_found.emit(answer.report)
        elif answer.value is not None and self._newest is not None and about is self._newest[1]:
            self._newest = self._newest[0], answer.value
            self.found.emit(answer.value)
        self.changed.emit()
