"""The customer's open questions with their assumptions, and answers that do not affect the sizing."""

from __future__ import annotations

from PySide6.QtCore import Signal

from wizard.flow.guided.questions import Question, open_questions, passed_over, said
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.survey.question_rows import QuestionRows


class OpenQuestions(Card):
    """Lists open questions, each linked to the step where it is answered.

    The customer sees the questions they left open; the partner also sees answers that the sizing does not use.
    """

    step_chosen = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setObjectName("open-questions")
        self.setAccessibleName(tr("Open questions"))
        self._rows = QuestionRows()
        self._rows.step_chosen.connect(self.step_chosen)
        self.add(self._rows)

    def refresh(self) -> None:
        """Show the currently open questions; hide the card if there is nothing to list."""
        self._rows.clear()
        project, plain = self._session.project, self._session.plain
        found, passed = open_questions(project), passed_over(project) if plain else []
        remarks = [] if plain else said(project)
        self.setVisible(bool(found or passed or remarks))
        if found or passed:
            self._rows.add_head(tr("Open questions"))
        if plain and (found or passed):
            words = tr("Default answers are assumed for these. Your own answers will make the estimate more accurate.")
            self._rows.add_head(words, "caption")
        for question, option in found:
            self._add(question, tr("unknown; assumed: {option}", option=option.text))
        for question in passed:
            self._add(question, tr("not answered yet"))
        if remarks:
            self._rows.add_head(tr("Other answers from the customer"))
        for text, answer in remarks:
            self._rows.add(shown(text), shown(answer))

    def _add(self, question: Question, words: str) -> None:
        name = tr("Answer: {question}", question=question.text)
        said = self._rows.add_link(question, words, tr("Answer now"), name)
        # Highlighted in expert mode only, because the partner has to follow up.
        said.setProperty("level", "" if self._session.plain else "warning")
