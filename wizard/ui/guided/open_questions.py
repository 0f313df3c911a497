"""The customer's open questions with their assumptions, and answers that do not affect the sizing."""

from __future__ import annotations

from PySide6.QtCore import Signal

from wizard.flow.guided.questions import SurveyQuestion, open_questions, survey_answers
from wizard.flow.project.from_totals import count_vms_of_assumed_size
from wizard.ui.guided.question_rows import QuestionRows
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card


class OpenQuestionsCard(Card):
    """Lists open questions, each linked to the step where it is answered, and answers that the sizing does not use."""

    step_chosen = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setObjectName("open-questions")
        self.setAccessibleName(tr("Open questions"))
        self._rows = QuestionRows()
        self._rows.question_chosen.connect(self._on_question_chosen)
        self.add(self._rows)

    def refresh(self) -> None:
        """Show the currently open questions; hide the card if there is nothing to list."""
        self._rows.clear()
        project = self._session.project
        unknown = open_questions(project)
        remarks = survey_answers(project)
        assumed = count_vms_of_assumed_size(project)
        self.setVisible(bool(unknown or remarks or assumed))
        if unknown or assumed:
            self._rows.add_heading(tr("Open questions"))
        if assumed:
            self._rows.add_row(tr("How large are the VMs?"), tr("sizes assumed for {n:VM|VMs}", n=assumed))
        for question, option in unknown:
            self._add_question(question, tr("unknown; assumed: {option}", option=option.text))
        if remarks:
            self._rows.add_heading(tr("Other answers from the customer"))
        for text, answer in remarks:
            self._rows.add_row(localise(text), localise(answer))

    def _on_question_chosen(self, question: SurveyQuestion) -> None:
        self.step_chosen.emit(question.step)

    def _add_question(self, question: SurveyQuestion, status: str) -> None:
        name = tr("Answer: {question}", question=question.text)
        status_label = self._rows.add_linked_row(question, status, tr("Answer now"), name)
        status_label.setProperty("level", "warning")
