"""A button for each question that one click answers."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from PySide6.QtWidgets import QPushButton, QVBoxLayout, QWidget

from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import clear_layout, create_button
from wizard.ui.widgets.wrapping_row import WrappingRow


class QuickAnswer(NamedTuple):
    """A button and what it does."""

    name: str
    text: Text
    apply: Callable[[], object]


def project_answer(session: Session, name: str, text: Text, change: Callable[[Project], Project]) -> QuickAnswer:
    """Return the answer that changes the project."""
    return QuickAnswer(name, text, lambda: session.apply_change(change(session.project), text))


class AnswerButtons(QWidget):
    """The buttons stay while their texts do. If a text changes, its new button gets the focus back."""

    def __init__(self) -> None:
        super().__init__()
        self._answers: dict[str, QuickAnswer] = {}
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 3, 0, 4)
        self.hide()

    def show_answers(self, answers: Iterable[QuickAnswer]) -> None:
        """Show these answers, and nothing if there are none."""
        texts_before = [answer.text for answer in self._answers.values()]
        self._answers = {answer.name: answer for answer in answers}
        self.setVisible(bool(self._answers))
        if [answer.text for answer in self._answers.values()] == texts_before:
            return
        focused = next((button.objectName() for button in self.findChildren(QPushButton) if button.hasFocus()), None)
        clear_layout(self._column)
        buttons = [create_button(localise(answer.text), name=name) for name, answer in self._answers.items()]
        for button in buttons:
            button.clicked.connect(self._apply)
        if buttons:
            self._column.addWidget(WrappingRow(buttons))
        for button in buttons:
            if button.objectName() == focused:
                button.setFocus()

    def _apply(self) -> None:
        self._answers[self.sender().objectName()].apply()
