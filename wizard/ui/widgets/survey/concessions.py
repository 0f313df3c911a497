"""Suggests different survey answers that would bring the price within the customer's budget."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.guided.self_assessment import Concession, Concessions, concessions_within, is_short
from wizard.model.assessment import Assessment
from wizard.model.project import Project
from wizard.ui.runtime.worker import Answer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import label
from wizard.ui.widgets.survey.question_rows import QuestionRows


class ConcessionList(QWidget):
    """Lists concessions, computed on a worker thread once per displayed assessment."""

    step_chosen = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._about: Assessment | None = None
        self.limit, self.words = label("", wrap=True), label("", "quiet", wrap=True)
        self.limit.setProperty("level", "warning")
        self.limit.setObjectName("over-limit")
        self._rows = QuestionRows()
        self._rows.step_chosen.connect(self.step_chosen)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.limit)
        column.addWidget(self.words)
        column.addWidget(self._rows)
        session.concessions_worker.answered.connect(self._on_answered)

    def refresh(self) -> None:
        """Report an exceeded budget and start the search for concessions; hide the list if the budget suffices."""
        session, assessment = self._session, self._session.assessment
        project = session.assessed_project
        self.setVisible(is_short(assessment))
        if assessment is None or project is None or not is_short(assessment):
            self._about = None
            session.concessions_worker.cancel()
        elif assessment is not self._about:
            self._about = assessment
            self._look(project, assessment)

    def _look(self, project: Project, assessment: Assessment) -> None:
        limit, services = assessment.budget_net, self._session.services
        today = services.today()
        self.limit.setText(
            tr(
                "You set a limit of {limit:number} {currency}. That is probably not enough.",
                limit=limit,
                currency=assessment.currency,
            )
        )
        self.words.setText(tr("Looking for things you could do without …"))
        self._rows.clear()
        self._session.concessions_worker.ask(
            lambda: concessions_within(project, lambda other: services.size(other, today))
        )

    def _on_answered(self, answer: Answer) -> None:
        if answer.report is not None:
            self._session.bug_found.emit(answer.report)
        found: Concessions = answer.value or Concessions(())
        self.words.setText(_said(found))
        for concession in found.concessions:
            self._add(concession, alone=not found.together)

    def _add(self, concession: Concession, *, alone: bool) -> None:
        words = tr(
            "“{option}”: {low:number} to {high:number} {currency}",
            option=concession.option.text,
            low=concession.band.low,
            high=concession.band.high,
            currency=concession.currency,
        )
        if not alone:
            words = tr("“{option}”", option=concession.option.text)
        name = tr("Change answer: {question}", question=concession.question.text)
        self._rows.add_link(concession.question, words, tr("Change"), name)


def _said(found: Concessions) -> str:
    """Return the introductory sentence shown above the concessions."""
    if not found.concessions:
        return tr("Based on your answers, this is the minimum cost. You need a higher limit or fewer applications.")
    if not found.together:
        return tr("It could be enough with one of these answers:")
    if found.least is None:
        return tr("No single change is enough, but these {n} together could be:", n=len(found.concessions))
    return tr(
        "The limit is too low for what you run. These answers give the lowest cost, {low:number} to {high:number} "
        "{currency}:",
        low=found.least.low,
        high=found.least.high,
        currency=found.concessions[0].currency,
    )
