"""The rows of priced segments that ask what becomes of the existing equipment."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.choices.current_setup.array_outlook import clusters_to_decide
from wizard.choices.current_setup.hardware_ways import PlannedCluster
from wizard.choices.current_setup.reuse_questions import (
    SUBJECT_LABELS,
    ReuseAnswer,
    ReusePrice,
    ReuseQuestion,
    Subject,
    is_refused,
    price_answer,
    reuse_questions,
)
from wizard.choices.current_setup.reuse_words import answer_title, describe_spare_answer, describe_unpriced
from wizard.choices.current_setup.way_facts import describe_way
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.fields.segments import WrappingSegments
from wizard.ui.widgets.priced_choices import format_difference


class ReuseRows(QWidget):
    """A row for each question that applies."""

    rearranged = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._cluster: PlannedCluster | None = None
        self._questions: list[ReuseQuestion] = []
        self._prices: Mapping[str, ReusePrice] = {}
        self.rows: dict[Subject, WrappingSegments] = {}
        self._labels = {subject: create_label(localise(label), "quiet") for subject, label in SUBJECT_LABELS.items()}
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(12)
        self._grid.setVerticalSpacing(6)
        self._grid.setColumnStretch(1, 1)
        for line, label in enumerate(self._labels.values()):
            self._grid.addWidget(label, line, 0)
        # The rows keep their width when the one with the longest label goes.
        self._grid.setColumnMinimumWidth(0, max(label.sizeHint().width() for label in self._labels.values()))
        session.project_changed.connect(self._discard_prices)

    def show_clusters(self, clusters: Sequence[PlannedCluster]) -> None:
        """Ask the questions about a project's clusters."""
        self._cluster = clusters[0] if clusters else None
        self._questions = reuse_questions(self._session.project, clusters)
        asked = {question.subject for question in self._questions}
        for question in self._questions:
            self._create_row(question)
        for subject, label in self._labels.items():
            label.setVisible(subject in asked)
            if subject in self.rows:
                self.rows[subject].setVisible(subject in asked)
        self.setVisible(bool(asked))
        self._show_answers()

    def show_prices(self, prices: Mapping[str, ReusePrice]) -> None:
        """Show the prices that are known for the session's project."""
        self._prices = prices
        self._show_answers()

    def _discard_prices(self) -> None:
        self._prices = {}

    def _create_row(self, question: ReuseQuestion) -> None:
        """Create a question's segments, unless it has them: the one that was clicked must keep the focus."""
        subject = question.subject
        titles = {answer.key: answer.title for answer in question.answers}
        earlier = self.rows.get(subject)
        if earlier is not None:
            if list(earlier.buttons) == list(titles):
                return
            self._grid.removeWidget(earlier)
            earlier.setParent(None)
            earlier.deleteLater()
        row = self.rows[subject] = WrappingSegments("reuse", SUBJECT_LABELS[subject], titles)
        row.chosen.connect(self._choose)
        self._grid.addWidget(row, list(SUBJECT_LABELS).index(subject), 1)
        self.rearranged.emit()

    def _show_answers(self) -> None:
        for question in self._questions:
            row = self.rows[question.subject]
            if not self._session.clicks.are_pending:
                row.show_choice(question.chosen)
            row.show_labels({answer.key: self._format_label(answer, question) for answer in question.answers})
            for answer in question.answers:
                details = "" if answer.key == question.chosen else self._format_details(answer, question)
                button = row.buttons[answer.key]
                button.setToolTip(escape_tooltip(details) if details else "")
                description = filter(None, (localise(SUBJECT_LABELS[question.subject]), details))
                set_accessible_description(button, ": ".join(description))

    def _format_label(self, answer: ReuseAnswer, question: ReuseQuestion) -> str:
        if answer.key == question.chosen:
            return localise(answer.title)
        price = self._prices.get(answer.key)
        amount = "…"
        if price is not None:
            amount = localise(describe_unpriced(answer, price)) or format_difference(price.change)
        return f"{localise(answer_title(answer, price))} · {amount}"

    def _format_details(self, answer: ReuseAnswer, question: ReuseQuestion) -> str:
        price = self._prices.get(answer.key)
        if price is None or self._cluster is None:
            return ""
        if question.is_about_spare_server:
            return localise(describe_spare_answer(price))
        return localise(describe_way(self._cluster, self._cluster.way, price.way))

    def _choose(self, key: str) -> None:
        session = self._session
        question = next(question for question in self._questions if key in self.rows[question.subject].buttons)
        row = self.rows[question.subject]
        row.show_choice(key)
        if key == question.chosen and not session.clicks.are_pending:
            return
        row.buttons[key].setFocus()  # A screen reader toggles it while the focus is still in a field.
        price = self._prices.get(key)
        if price is not None and is_refused(question, price):
            row.show_choice(question.chosen)
            session.notice.emit(tr("Your choice was not applied: {reason}", reason=price.way.obstacle))
            return
        session.choose(partial(_price_click, key=key), None if price is None else price.change)


def _price_click(pricer: ChangePricer, key: str) -> PricedChange:
    """Price a click on the project as earlier clicks have left it. They may have used up the spare server."""
    clusters = clusters_to_decide(pricer.project)
    for question in reuse_questions(pricer.project, clusters):
        for answer in question.answers:
            if answer.key == key:
                return price_answer(pricer, clusters[0], answer)
    return pricer.price(Change.to(pricer.project, key, SUBJECT_LABELS["spare"]))
