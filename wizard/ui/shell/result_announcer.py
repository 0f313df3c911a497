"""Announce each new result, and what the last edit changed, to screen readers."""

from __future__ import annotations

from PySide6.QtCore import QObject

from wizard.choices.results.changes import announce_result
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.server_decision import describe_chosen_servers
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce, withdraw_announcement
from wizard.ui.widgets.results.dimmer import UPDATING
from wizard.ui.widgets.results.placeholder import explain_missing_result


class ResultAnnouncer(QObject):
    """Announces a result if it differs from the last one."""

    def __init__(self, session: Session, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self._is_update_announced = False
        self._announced = self._describe_result()
        session.assessed.connect(self._on_assessed)
        session.result_outdated.connect(self._on_outdated)
        session.project_changed.connect(self._on_project_changed)

    def _describe_result(self, before: Assessment | None = None) -> Text | None:
        assessment = self._session.assessment
        if assessment is None:
            return None
        earlier = None if before is None else (before, before.offer_total_net or ZERO)
        summary = announce_result(assessment, self._session.offer_total() or ZERO, earlier)
        if assessment.lacks_verdict:
            return summary
        verdict = describe_chosen_servers(self._session.assessed_project or self._session.project, assessment)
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
        previous = self._announced
        self._announced = self._describe_result()
        # In plain mode the estimate line makes the announcement.
        if self._announced != previous and not self._session.plain:
            message = localise(
                self._describe_result(self._session.sizing.result_before_last_edit())
            ) or explain_missing_result(self._session, tr("No result yet"))
            announce(message, topic="sizing")

    def _on_project_changed(self) -> None:
        if self._session.assessment is None:
            self._announced = None
