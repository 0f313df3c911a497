"""The verdict on whether the existing servers suffice, shown above the recommendation in both modes."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.flow.offer.accepted_warnings import still_open
from wizard.flow.results.verdict import findings, line_price, question
from wizard.model.assessment import Assessment
from wizard.model.existing import Extension, Standing
from wizard.model.names import TOPOLOGIES
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.theme import dress
from wizard.ui.widgets.base import GAP, Card, clear, label
from wizard.ui.widgets.columns import Columns
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.results.extension_cards import Ways
from wizard.ui.widgets.results.findings import Findings
from wizard.ui.widgets.results.runway import Chart, Dates
from wizard.ui.widgets.tab_order import put_in_order

_LEAST = 340
"""Width below which the runway table and chart are stacked vertically."""


class ResultPage(Page):
    """A page that starts with the verdict on existing servers, if any. Its own title refers to a new design."""

    shows_assessment = True
    verdict: VerdictView | None = None

    def showing(self) -> Steps:
        """Show the verdict, creating its view on first use."""
        yield from super().showing()
        assessment = self.session.assessment
        self.head.setVisible(assessment is None or assessment.extension is None)
        if assessment is None or assessment.existing is None:
            if self.verdict is not None:
                self.verdict.hide()
            return
        if self.verdict is None:
            self.verdict = VerdictView(self.session)
            self.column.insertWidget(0, self.verdict)
            dress(self.verdict)
            yield
        self.verdict.show()
        yield from self.verdict.showing(assessment, assessment.existing)
        put_in_order(self)


class VerdictView(QWidget):
    """The verdict on existing servers with its reason, the runway, the extension options and the findings."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._keeps: bool | None = None
        self._question, self.answer = label("", "lead", wrap=True), label("", "title", wrap=True)
        self._because = label("", wrap=True)
        head = QVBoxLayout()
        head.setSpacing(4)
        for words in (self._question, self.answer, self._because):
            head.addWidget(words)
        self._dates, self._chart = Dates(), Chart()
        self._until = Columns(2, _LEAST, gaps=(12, 12))
        self._until.add(self._dates)
        self._until.add(self._chart)
        self._ways = Ways(session)
        self._bought, self._bill = Card(tr("Items to buy")), QVBoxLayout()
        self._bought.body.addLayout(self._bill)
        self._found, self._findings = Fold("", name="server-findings"), Findings()
        self._found.body.addWidget(self._findings)
        self._tried = Fold(tr("Each topology on these servers"), name="server-topologies")
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(GAP)
        column.addLayout(head)
        for part in (self._until, self._ways, self._bought, self._found, self._tried):
            column.addWidget(part)

    def showing(self, assessment: Assessment, standing: Standing) -> Steps:
        """Show a verdict in event-loop steps."""
        session, voice = self._session, Voice(i18n.current(), assessment.currency)
        project = session.assessed_project or session.project
        self._question.setText(shown(question(project)))
        self.answer.setText(shown(standing.answer))
        self._because.setText(shown(standing.because))
        self._until.setVisible(bool(standing.lasting))
        for part in (self._dates, self._chart):
            part.show_standing(assessment, standing, voice)
        yield
        self._until.arrange()
        self._ways.show_assessment(assessment, voice)
        yield
        self._show_bought(None if session.plain else assessment.extension, voice)
        self._show_tried(standing)
        yield
        found = still_open(project.offer, findings(assessment))
        self._found.say(tr("Warnings and advice for these servers: {n}", n=len(found)))
        self._found.setVisible(bool(found))
        if self._keeps != project.existing.keep_nodes:
            # Collapse the findings for users who buy everything new; they only need the design.
            self._keeps = project.existing.keep_nodes
            self._found.button.setChecked(self._keeps and not session.plain)
        yield from self._findings.showing(found)

    def _show_bought(self, way: Extension | None, voice: Voice) -> None:
        lines = [] if way is None else [line for line in way.bill if line.group != "kept"]
        self._bought.hide()
        clear(self._bill)
        for line in lines:
            row = QHBoxLayout()
            row.addWidget(label(f"{voice.number(line.quantity)} × {shown(line.text)}", wrap=True), 1)
            row.addWidget(label(shown(line_price(line, voice.currency)), "amount"), 0, Qt.AlignmentFlag.AlignTop)
            self._bill.addLayout(row)
        self._bought.setVisible(bool(lines))

    def _show_tried(self, standing: Standing) -> None:
        self._tried.setVisible(bool(standing.tried) and not self._session.plain)
        clear(self._tried.body)
        card = Card()
        for one in sorted(standing.tried, key=lambda one: (one.id is not standing.topology, bool(one.reasons))):
            name = shown(TOPOLOGIES[one.id])
            if one.id is standing.topology:
                name = tr("{topology}: the result applies to this one", topology=name)
            card.add(label(name, "label", wrap=True))
            words = " ".join(shown(reason.text) for reason in one.reasons)
            card.add(label(words or tr("The servers are sufficient."), "quiet", wrap=True))
        self._tried.body.addWidget(card)
