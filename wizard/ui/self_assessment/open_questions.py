"""The customer's open questions with their assumptions, and answers that do not affect the sizing."""

from __future__ import annotations

from PySide6.QtCore import Qt

from wizard.flow.outcome import offered_solution
from wizard.model.values.text import Text
from wizard.self_assessment.questionnaire.open_answers import (
    AnswerNote,
    has_open_doubts,
    open_notes,
    other_notes,
    with_doubts_checked,
)
from wizard.ui.self_assessment.question_rows import QuestionRows
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, create_button


class OpenQuestionsCard(Card):
    """Lists open questions, each linked to the step where it is answered, and answers that the sizing does not use."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setObjectName("open-questions")
        self.setAccessibleName(tr("Open questions"))
        self._rows = QuestionRows()
        self._rows.note_chosen.connect(self._on_note_chosen)
        self.add(self._rows)
        self.checked_button = create_button(tr("I have checked the quoted answers"), "link", name="check-answers")
        self.checked_button.clicked.connect(self._on_checked)
        self.body.addWidget(self.checked_button, 0, Qt.AlignmentFlag.AlignLeft)
        self._shown: tuple[list[AnswerNote], list[AnswerNote]] | None = None
        session.assessed.connect(self.refresh)

    def refresh(self) -> None:
        """Show the currently open questions; hide the card if there is nothing to list."""
        project = self._session.project
        questions = open_notes(project, offered_solution(self._session.assessment))
        others = other_notes(project)
        self.setVisible(bool(questions or others))
        self.checked_button.setVisible(has_open_doubts(project))
        if (questions, others) == self._shown:
            return
        self._shown = questions, others
        self._rows.clear()
        for heading, notes in ((tr("Open questions"), questions), (tr("Other answers from the customer"), others)):
            if notes:
                self._rows.add_heading(heading)
            for note in notes:
                self._rows.add_note(note)

    def _on_note_chosen(self, note: AnswerNote) -> None:
        self._session.navigation.field_requested.emit(note.step, note.field)

    def _on_checked(self) -> None:
        self._session.apply_change(with_doubts_checked(self._session.project), Text("Open questions"))
        self.refresh()
