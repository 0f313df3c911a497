"""First page of plain mode: the four questions that give a result."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.availability.failure_levels import FailureChoices, failure_level_prices
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules
from wizard.self_assessment import wording
from wizard.self_assessment.questions import (
    further_answered_questions,
)
from wizard.ui.availability.failure_cards import FailureCards
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps, discard_widget
from wizard.ui.self_assessment.branches import BranchFields
from wizard.ui.self_assessment.question import QuestionCard
from wizard.ui.self_assessment.workload_answer import WorkloadAnswer
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import MoneyCodec
from wizard.ui.widgets.base import (
    Card,
    create_label,
    create_separator,
    show_immediately,
)
from wizard.ui.widgets.fields.budget import budget_currency
from wizard.ui.widgets.fields.form import LineField
from wizard.ui.widgets.site_layout import SiteLayoutCard
from wizard.ui.widgets.tab_order import set_visual_tab_order

_QUESTION_WIDTH: Final = 206
_BUDGET_PATH: Final = "budget.net"


class QuestionsPage(Page):
    """Asks for workload, locations, protection and budget."""

    import_requested = Signal()

    def __init__(self, session: Session) -> None:
        lead = Text("Only the first needs an answer. Nothing is sent from this computer automatically.")
        super().__init__(session, Text("Four questions about your servers"), lead)
        self._further_cards: dict[str, QuestionCard] = {}
        self.pricer = BackgroundPricer[FailureChoices | None](session, failure_level_prices, None, self)
        self.pricer.priced.connect(self._show_levels)
        session.assessed.connect(self._show_levels)
        session.replaced.connect(self._remove_further_cards)
        self.limit_to_readable_width()

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the questions and the place for further answers."""
        self._card = Card()
        self._card.body.setSpacing(9)
        self.workload = WorkloadAnswer(self.session)
        self.workload.import_requested.connect(self.import_requested)
        self.register_refreshable(self.workload)
        self.failures = FailureCards(self.session)
        self._add_question(wording.WORKLOAD_QUESTION, tr("A rough answer is enough."), self.workload)
        hint = tr("A second site keeps you working after a fire.")
        self._add_question(wording.SITES_QUESTION, hint, self._build_sites())
        self._add_question(wording.FAILURE_QUESTION, localise(wording.FAILURE_HINT), self.failures)
        self._add_question(wording.BUDGET_QUESTION, tr("Optional."), self._build_budget())
        yield self._card
        self._further = QWidget()
        self._further_column = QVBoxLayout(self._further)
        self._further_column.setContentsMargins(0, 0, 0, 0)
        self._further_column.addWidget(create_label(tr("Your other answers"), "heading"))
        yield self._further

    def _add_question(self, text: Text, hint: str, answer: QWidget) -> None:
        question = localise(text)
        if self._card.body.count():
            self._card.add(create_separator())
        words = QVBoxLayout()
        words.setSpacing(3)
        for label in (create_label(question, "heading", wrap=True), create_label(hint, "caption", wrap=True)):
            label.setFixedWidth(_QUESTION_WIDTH)
            words.addWidget(label)
        words.addStretch(1)
        answer.setAccessibleName(question)
        row = QHBoxLayout()
        row.addLayout(words)
        row.addWidget(answer, 1)
        self._card.body.addLayout(row)

    def _build_sites(self) -> QWidget:
        self.layout_card = SiteLayoutCard(self.session)
        branches = BranchFields(self.session)
        branches.rebuilt.connect(self._update_tab_order)
        self.layout_card.branch_row.addWidget(branches, 1)
        self.register_refreshable(self.layout_card)
        self.register_refreshable(branches)
        return self.layout_card

    def _build_budget(self) -> QWidget:
        self._budget = LineField(
            self.session,
            _BUDGET_PATH,
            Text("Budget"),
            MoneyCodec(),
            unit=budget_currency(self.session),
            placeholder=tr("no limit"),
        ).without_label()
        self.register_refreshable(self._budget)
        self._budget_hint = create_label("", "caption", wrap=True)
        answer = QFrame()
        row = QHBoxLayout(answer)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(12)
        row.addWidget(self._budget, 1)
        row.addWidget(self._budget_hint, 2)
        return answer

    def _show_levels(self) -> None:
        if self.is_built:
            self.failures.show_choices(self.pricer.prices)

    def refresh_in_steps(self) -> WorkSteps:
        """Refresh the answers."""
        yield from super().refresh_in_steps()
        project = self.session.project
        self._budget.set_unit(budget_currency(self.session))
        years = project.budget.subscription_years or project_rules(project)("default.subscription_years")
        scope = tr("For hardware, backup and {n:year|years} of Proxmox subscriptions.", n=years)
        self._budget_hint.setText(f"{scope}\n{tr('Without tax, installation and Windows licences.')}")
        self._show_levels()
        self._show_further_answers()

    def _show_further_answers(self) -> None:
        """A card stays when its answer is cleared, so that another one can be chosen."""
        for question in further_answered_questions(self.session.project):
            if question.id not in self._further_cards:
                card = QuestionCard(self.session, question)
                self._further_cards[question.id] = card
                self._further_column.addWidget(card)
                show_immediately(card)
                self._update_tab_order()
        for card in self._further_cards.values():
            card.refresh()
        self._further.setHidden(all(card.isHidden() for card in self._further_cards.values()))

    def _remove_further_cards(self) -> None:
        for card in self._further_cards.values():
            discard_widget(card)
        self._further_cards.clear()

    def _update_tab_order(self) -> None:
        set_visual_tab_order(self)
