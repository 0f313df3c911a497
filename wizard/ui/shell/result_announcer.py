"""Track how the latest edits changed the result, for the sizing panel and for screen readers."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from wizard.flow.results.changes import announce_result
from wizard.flow.results.outcome import offered_solution
from wizard.flow.results.verdict import verdict_summary
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce, withdraw_announcement
from wizard.ui.widgets.results.dimmer import UPDATING
from wizard.ui.widgets.results.placeholder import explain_missing_result

CHANGE_DISPLAY_MS: Final = 7_000
"""How long a change stays visible after the last edit: enough to glance over from the edited field."""

ResultSnapshot = tuple[Assessment, Decimal]
"""An assessment and the total of its offer."""


class ChangeMonitor(QObject):
    """Compares the latest assessment with the one before the current run of edits."""

    change_expired = Signal()
    """The change has been displayed long enough."""

    def __init__(self, session: Session, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self.baseline: ResultSnapshot | None = None
        self.latest: ResultSnapshot | None = None
        self._announced: Text | None = None
        self._is_update_announced = False
        self._expiry_timer = QTimer(self, singleShot=True, interval=CHANGE_DISPLAY_MS)
        self._expiry_timer.timeout.connect(self._on_expired)
        self._update_snapshots()
        self._announced = self._describe_result()
        session.assessed.connect(self._on_assessed)
        session.result_outdated.connect(self._on_outdated)
        session.project_changed.connect(self._on_project_changed)

    def _update_snapshots(self) -> None:
        assessment = self._session.assessment
        if assessment is None or offered_solution(assessment) is None:
            self._expiry_timer.stop()
            self.baseline = None
            # Keep the snapshot while the project temporarily cannot be sized; drop it for a different project.
            if assessment is None and not self._session.faults:
                self.latest = None
        elif self.latest is None or assessment is not self.latest[0]:
            if not self._expiry_timer.isActive() or self.baseline is None:
                self.baseline = self.latest
            self.latest = (assessment, self._session.offer_total() or ZERO)
            if self.baseline is not None:
                self._expiry_timer.start()

    def _describe_result(self, baseline: ResultSnapshot | None = None) -> Text | None:
        assessment = self._session.assessment
        if assessment is None:
            return None
        summary = announce_result(assessment, self._session.offer_total() or ZERO, baseline)
        verdict = verdict_summary(assessment)
        return summary if verdict is None else join_texts((summary, verdict), ". ")

    def _on_outdated(self) -> None:
        self._is_update_announced = True
        announce(localise(UPDATING), topic="updating")

    def _on_assessed(self) -> None:
        was_heard = self._is_update_announced and not withdraw_announcement("updating")
        if was_heard and self._session.assessment is not None:
            # The announcement of a changed result replaces this one.
            announce(tr("The figures are up to date."), topic="sizing")
        self._is_update_announced = False
        self._update_snapshots()
        previous = self._announced
        self._announced = self._describe_result()
        # In plain mode the estimate line makes the announcement.
        if self._announced != previous and not self._session.plain:
            message = localise(self._describe_result(self.baseline)) or explain_missing_result(
                self._session, tr("No result yet")
            )
            announce(message, topic="sizing")

    def _on_project_changed(self) -> None:
        if self._session.assessment is None:
            self._update_snapshots()
            self._announced = None

    def _on_expired(self) -> None:
        self.baseline = None
        self.change_expired.emit()
