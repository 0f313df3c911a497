"""The verdict on whether the existing servers suffice."""

from __future__ import annotations

from wizard.choices.current_setup.verdict import verdict_question
from wizard.documents.wording.formatting import Formatter
from wizard.model.results.assessment import Assessment
from wizard.offer.checks.accepted_warnings import unaccepted_findings
from wizard.ui.configurator.details import DetailView
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label, not_none
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.priced_choices import TodayLink
from wizard.ui.widgets.results.extension_cards import ExtensionCards
from wizard.ui.widgets.results.findings import FindingList
from wizard.ui.widgets.results.runway import RunwayTable


class ServersView(DetailView):
    """The verdict on existing servers with its reason, the runway, the extension options and the findings."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._question = create_label("", "lead", wrap=True)
        self.answer = create_label("", "title", wrap=True)
        self._reason = create_label("", wrap=True)
        self._runway_table = RunwayTable()
        self._extension_cards = ExtensionCards(session)
        self._today_link = TodayLink(
            session, tr("Choose which hardware to reuse, and compare prices, in Current setup.")
        )
        self._findings_section = CollapsibleSection("", name="server-findings")
        self._findings = FindingList()
        self._findings_section.body.addWidget(self._findings)
        for widget in (
            self._question,
            self.answer,
            self._reason,
            self._runway_table,
            self._extension_cards,
            self._today_link,
            self._findings_section,
        ):
            self.add(widget)

    def refresh_in_steps(self, assessment: Assessment, formatter: Formatter) -> WorkSteps:
        """Show a verdict in event-loop steps."""
        existing = not_none(assessment.existing)
        project = self.session.assessed_project or self.session.project
        self._question.setText(localise(verdict_question(project)))
        self.answer.setText(localise(existing.answer))
        self._reason.setText(localise(existing.because))
        self._runway_table.setVisible(bool(existing.lasting))
        self._runway_table.show_existing_assessment(assessment, existing, formatter)
        yield
        self._extension_cards.show_assessment(assessment)
        yield
        open_findings = unaccepted_findings(project.offer, existing.findings)
        self._findings_section.set_title(tr("Warnings and advice for the unchanged servers: {n}", n=len(open_findings)))
        self._findings_section.setVisible(bool(open_findings))
        yield from self._findings.refresh_in_steps(open_findings)
