"""A button for each question that one click answers."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QWidget

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.editing.confirmation import PriceAnswer, PriceQuestion, confirm_prices
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import clear_layout, create_button, show_immediately
from wizard.ui.widgets.wrapping_row import WrappingRow

_CONFIRMATION: Final = Text("Confirm the prices")


class QuickAnswer(NamedTuple):
    """A button and what it does."""

    name: str
    text: Text
    apply: Callable[[], object]


def project_answer(session: Session, name: str, text: Text, change: Callable[[Project], Project]) -> QuickAnswer:
    """Return the answer that changes the project."""
    return QuickAnswer(name, text, lambda: session.apply_change(change(session.project), text))


def price_answers(session: Session, internal: Offer, question: PriceQuestion) -> list[QuickAnswer]:
    """Return the answers that confirm one kind of price."""

    def confirm(answer: PriceAnswer) -> None:
        today = session.services.today()
        keeps = answer.keeps_estimates
        confirmed = confirm_prices(session.project, internal, today, question.topic, keeps_estimates=keeps)
        session.apply_change(confirmed, _CONFIRMATION)

    answers = []
    for answer in question.answers:
        name = "keep-estimates" if answer.keeps_estimates else f"confirm-{question.topic}"
        answers.append(QuickAnswer(name, answer.title, partial(confirm, answer)))
    return answers


class AnswerButtons(QWidget):
    """The buttons stay while their texts do. If a text changes, its new button gets the focus back."""

    answered = Signal()
    """Emitted before the answer is applied, which may remove its button."""

    def __init__(self, *, is_inline: bool = False) -> None:
        """Inline buttons stand on one line. Others wrap."""
        super().__init__()
        self._is_inline = is_inline
        self._answers: dict[str, QuickAnswer] = {}
        self._buttons: list[QPushButton] = []
        self._row = QHBoxLayout(self)
        self._row.setContentsMargins(0, 3, 0, 4)
        self.hide()

    def show_answers(self, answers: Iterable[QuickAnswer], question: str = "") -> None:
        """Show these answers, and nothing if there are none. Screen readers add the question."""
        shown = [(answer.name, answer.text) for answer in self._answers.values()]
        self._answers = {answer.name: answer for answer in answers}
        self.setVisible(bool(self._answers))
        if [(answer.name, answer.text) for answer in self._answers.values()] != shown:
            self._build_buttons()
        for button in self._buttons:
            button.setAccessibleDescription(question)

    def _build_buttons(self) -> None:
        focused = next((button.objectName() for button in self._buttons if button.hasFocus()), None)
        clear_layout(self._row)
        self._buttons = [create_button(localise(answer.text), name=name) for name, answer in self._answers.items()]
        widgets = self._buttons if self._is_inline else [WrappingRow(self._buttons)]
        for widget in widgets:
            self._row.addWidget(widget)
            show_immediately(widget)
        for button in self._buttons:
            button.clicked.connect(self._apply)
            if button.objectName() == focused:
                button.setFocus()

    def _apply(self) -> None:
        answer = self._answers[self.sender().objectName()]
        self.answered.emit()
        answer.apply()
