"""Track how the latest edits changed the result, for the sizing panel and for screen readers."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from wizard.flow.results.changes import result
from wizard.flow.results.outcome import offered
from wizard.flow.results.verdict import in_short
from wizard.model.assessment import Assessment
from wizard.model.money import ZERO
from wizard.model.names import joined
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.screen_reader import say
from wizard.ui.widgets.results.placeholder import why_none

CHANGE_MS: Final = 7_000
"""How long a change stays visible after the last edit: enough to glance over from the edited field."""

State = tuple[Assessment, Decimal]
"""An assessment and the total of its offer."""


class Changing(QObject):
    """Compares the latest assessment with the one before the current run of edits."""

    settled = Signal()
    """The change has been displayed long enough."""

    def __init__(self, session: Session, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self.before: State | None = None
        self.now: State | None = None
        self._told: Text | None = None
        self._quiet = QTimer(self, singleShot=True, interval=CHANGE_MS)
        self._quiet.timeout.connect(self._on_quiet)
        self._follow()
        self._told = self._result()
        session.assessed.connect(self._on_assessed)
        session.project_changed.connect(self._on_project)

    def _follow(self) -> None:
        assessment = self._session.assessment
        if assessment is None or offered(assessment) is None:
            self._quiet.stop()
            self.before = None
            # Keep the snapshot while the project temporarily cannot be sized; drop it for a different project.
            if assessment is None and not self._session.faults:
                self.now = None
        elif self.now is None or assessment is not self.now[0]:
            if not self._quiet.isActive() or self.before is None:
                self.before = self.now
            self.now = (assessment, self._session.total() or ZERO)
            if self.before is not None:
                self._quiet.start()

    def _result(self, before: State | None = None) -> Text | None:
        assessment = self._session.assessment
        if assessment is None:
            return None
        said, verdict = result(assessment, self._session.total() or ZERO, before), in_short(assessment)
        return said if verdict is None else joined((said, verdict), ". ")

    def _on_assessed(self) -> None:
        self._follow()
        told, self._told = self._told, self._result()
        # In plain mode the estimate line makes the announcement.
        if self._told != told and not self._session.plain:
            words = shown(self._result(self.before)) or why_none(self._session, tr("No result yet"))
            say(words, about="sizing")

    def _on_project(self) -> None:
        if self._session.assessment is None:
            self._follow()
            self._told = None

    def _on_quiet(self) -> None:
        self.before = None
        self.settled.emit()
