"""Suggests different survey answers that would bring the price within the customer's budget."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.guided.self_assessment import Concession, ConcessionProposal, find_concessions, is_over_budget
from wizard.model.assessment import Assessment
from wizard.model.project import Project
from wizard.ui.guided.question_rows import QuestionRows
from wizard.ui.runtime.worker import WorkResult
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label


class ConcessionList(QWidget):
    """Lists concessions, computed on a worker thread once per displayed assessment."""

    step_chosen = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._assessment: Assessment | None = None
        self.limit_label, self.summary_label = create_label("", wrap=True), create_label("", "quiet", wrap=True)
        self.limit_label.setProperty("level", "warning")
        self.limit_label.setObjectName("over-limit")
        self._rows = QuestionRows()
        self._rows.step_chosen.connect(self.step_chosen)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.limit_label)
        column.addWidget(self.summary_label)
        column.addWidget(self._rows)
        session.concessions_worker.result_ready.connect(self._on_worker_result)

    def refresh(self) -> None:
        """Report an exceeded budget and start the search for concessions; hide the list if the budget suffices."""
        session, assessment = self._session, self._session.assessment
        project = session.assessed_project
        self.setVisible(is_over_budget(assessment))
        if assessment is None or project is None or not is_over_budget(assessment):
            self._assessment = None
            session.concessions_worker.cancel()
        elif assessment is not self._assessment:
            self._assessment = assessment
            self._start_search(project, assessment)

    def _start_search(self, project: Project, assessment: Assessment) -> None:
        limit, services = assessment.budget_net, self._session.services
        today = services.today()
        self.limit_label.setText(
            tr(
                "You set a limit of {limit:number} {currency}. That is probably not enough.",
                limit=limit,
                currency=assessment.currency,
            )
        )
        self.summary_label.setText(tr("Looking for things you could do without …"))
        self._rows.clear()
        self._session.concessions_worker.submit(
            lambda: find_concessions(project, lambda other: services.size(other, today))
        )

    def _on_worker_result(self, answer: WorkResult) -> None:
        if answer.bug_trace is not None:
            self._session.bug_found.emit(answer.bug_trace)
        result: ConcessionProposal = answer.value or ConcessionProposal(())
        self.summary_label.setText(_summary_text(result))
        for concession in result.concessions:
            self._add_concession(concession, is_sufficient=not result.together)

    def _add_concession(self, concession: Concession, *, is_sufficient: bool) -> None:
        text = tr(
            "“{option}”: {low:number} to {high:number} {currency}",
            option=concession.option.text,
            low=concession.band.low,
            high=concession.band.high,
            currency=concession.currency,
        )
        if not is_sufficient:
            text = tr("“{option}”", option=concession.option.text)
        name = tr("Change answer: {question}", question=concession.question.text)
        self._rows.add_linked_row(concession.question, text, tr("Change"), name)


def _summary_text(result: ConcessionProposal) -> str:
    """Return the introductory sentence shown above the concessions."""
    if not result.concessions:
        return tr("Based on your answers, this is the minimum cost. You need a higher limit or fewer applications.")
    if not result.together:
        return tr("It could be enough with one of these answers:")
    if result.lowest_band is None:
        return tr("No single change is enough, but these {n} together could be:", n=len(result.concessions))
    return tr(
        "The limit is too low for what you run. These answers give the lowest cost, {low:number} to {high:number} "
        "{currency}:",
        low=result.lowest_band.low,
        high=result.lowest_band.high,
        currency=result.concessions[0].currency,
    )
