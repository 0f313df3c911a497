"""What a row asks, and the whole text of its questions in its form."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.values.text import Text
from wizard.offer.checks.open_points import OpenPoint
from wizard.ui.offer.documents.answers import AnswerButtons, QuickAnswer
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import clear_layout, create_label


class RowQuestion(NamedTuple):
    """Something that makes a row amber."""

    text: Text
    details: Sequence[Text] = ()
    answers: Sequence[QuickAnswer] = ()
    is_read_first: bool = False
    """Whether the answers stand only in the form, because they confirm the details."""
    is_asked_by_field: bool = False
    """Whether the form leaves the question out, because typing into its field would make it vanish and move that."""

    @property
    def wording(self) -> str:
        """The whole text."""
        return " ".join(map(localise, (self.text, *self.details)))


def question_of(point: OpenPoint, answers: Iterable[QuickAnswer] = (), *, is_read_first: bool = False) -> RowQuestion:
    """Return the question that states a point's reasons, or else what to do."""
    text, *details = point.reasons or point.remarks or (point.action,)
    return RowQuestion(text, details, tuple(answers), is_read_first)


class QuestionList(QWidget):
    """Each question with its details and answers."""

    answered = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._wordings: list[str] = []
        self._answers: list[AnswerButtons] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(4)
        self.hide()

    def show_questions(self, questions: Sequence[RowQuestion]) -> None:
        """Show these questions, and nothing if there are none."""
        questions = [question for question in questions if not question.is_asked_by_field]
        wordings = [question.wording for question in questions]
        if wordings != self._wordings:
            self._wordings = wordings
            clear_layout(self._column)
            self._answers = [self._add_question(question) for question in questions]
        for buttons, question in zip(self._answers, questions, strict=True):
            buttons.show_answers(question.answers)
        self.setVisible(bool(questions))

    def _add_question(self, question: RowQuestion) -> AnswerButtons:
        text = create_label(localise(question.text), "label", wrap=True)
        text.setProperty("level", "warning")
        self._column.addWidget(text)
        for detail in question.details:
            self._column.addWidget(create_label(localise(detail), "evidence", wrap=True))
        answers = AnswerButtons()
        answers.answered.connect(self.answered)
        self._column.addWidget(answers)
        return answers
