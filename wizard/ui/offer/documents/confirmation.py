"""The confirmation of a binding offer's prices."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.editing.confirmation import confirm_prices, price_question
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_button_text, show_text

_ACTION: Final = Text("Confirm what the prices include")


class PriceConfirmation(QWidget):
    """The question with a button for each answer, and the items on request."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._offer: Offer | None = None
        self._question = create_label("", wrap=True)
        self._explanation = create_label("", "caption", wrap=True)
        self._doubts = create_label("", wrap=True)
        self._details = create_label("", "small", wrap=True)
        self._details.hide()
        self._details_button = create_button(tr("Details"), "link", name="confirmation-details")
        self._details_button.setCheckable(True)
        self._details_button.toggled.connect(self._details.setVisible)
        self._buttons = {
            True: create_button(tr("Keep the estimate"), name="keep-estimates"),
            False: create_button(tr("Confirm"), name="confirm-prices"),
        }
        head = QHBoxLayout()
        head.addWidget(self._question, 1)
        head.addWidget(self._details_button, 0, Qt.AlignmentFlag.AlignTop)
        answers = QHBoxLayout()
        for keeps_estimates, button in self._buttons.items():
            button.clicked.connect(partial(self._confirm, keeps_estimates))
            answers.addWidget(button)
        answers.addStretch(1)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        column.addLayout(head)
        column.addWidget(self._explanation)
        column.addWidget(self._doubts)
        column.addWidget(self._details)
        column.addLayout(answers)
        self.hide()

    def show_offer(self, internal: Offer | None) -> None:
        """Ask for the confirmation, if the offer needs one."""
        self._offer = internal
        question = None if internal is None else price_question(internal)
        self.setVisible(question is not None)
        if question is None:
            return
        self._question.setText(localise(question.text))
        self._explanation.setText(" ".join(map(localise, question.explanations)))
        self._explanation.setVisible(bool(question.explanations))
        show_text(self._doubts, "\n".join(f"• {localise(text)}" for text in question.doubts))
        self._details.setText("\n".join(f"• {localise(text)}" for text in question.details))
        self._details_button.setVisible(bool(question.details))
        self._buttons[True].setVisible(len(question.answers) > 1)
        for answer in question.answers:
            set_button_text(self._buttons[answer.keeps_estimates], localise(answer.title))

    def _confirm(self, keeps_estimates: bool) -> None:
        session = self._session
        if self._offer is not None:
            today = session.services.today()
            confirmed = confirm_prices(session.project, self._offer, today, keeps_estimates=keeps_estimates)
            session.apply_change(confirmed, _ACTION)
