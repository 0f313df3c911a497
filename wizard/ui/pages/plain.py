"""First page of plain mode: the five questions that give a result."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QCheckBox, QVBoxLayout, QWidget

from wizard.flow.guided.applications import with_default_applications
from wizard.flow.guided.questions import (
    SurveyQuestion,
    answer_question,
    further_answered_questions,
    is_marked_unknown,
    load_questionnaire,
)
from wizard.flow.inventory.from_totals import keep_totals
from wizard.flow.project.site_layout import site_layout
from wizard.model.values.text import Language, Text
from wizard.ui.guided.branches import BranchFields
from wizard.ui.guided.question import QuestionCard
from wizard.ui.inventory.totals import TotalsEditor
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps, discard_widget
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import MoneyCodec, SizeCodec
from wizard.ui.widgets.base import CARD_GAP, Card, create_button, create_label, set_checked_silently, show_immediately
from wizard.ui.widgets.fields.budget import budget_accessor, budget_currency
from wizard.ui.widgets.fields.form import LineField
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.site_layout import SiteLayoutCard
from wizard.ui.widgets.tab_order import set_visual_tab_order

_MIN_CARD_WIDTH: Final = 300
_BUDGET_PATH: Final = "budget.net"


class _DataCodec(SizeCodec):
    """Shows a size as the customer's operating system does: in binary units, but as TB."""

    def to_text(self, value: int | None, language: Language) -> str:
        return super().to_text(value, language).replace("iB", "B")


class QuestionsPage(Page):
    """Asks for workload, locations, tolerable outage, tolerable data loss and budget."""

    import_requested = Signal()

    def __init__(self, session: Session) -> None:
        lead = Text("Only the first needs an answer. Nothing is sent from this computer automatically.")
        super().__init__(session, Text("Five questions about your servers"), lead)
        self._site_question = load_questionnaire().question_by_id("site-loss")
        self._further_cards: dict[str, QuestionCard] = {}
        session.replaced.connect(self._remove_further_cards)
        self.limit_to_readable_width()

    def create_cards(self) -> Iterator[QWidget]:
        """Yield two rows of questions and the place for further answers."""
        first = ResponsiveColumns(2, _MIN_CARD_WIDTH, gaps=(CARD_GAP, CARD_GAP), weights=(5, 9))
        first.add(self._build_workload_card())
        first.add(self._build_site_card())
        yield first
        second = ResponsiveColumns(3, _MIN_CARD_WIDTH, gaps=(CARD_GAP, CARD_GAP))
        for question_id in ("downtime", "loss"):
            card = QuestionCard(self.session, load_questionnaire().question_by_id(question_id))
            self.register_refreshable(card)
            second.add(card)
        second.add(self._build_budget_card())
        yield second
        self._further = QWidget()
        self._further_column = QVBoxLayout(self._further)
        self._further_column.setContentsMargins(0, 0, 0, 0)
        self._further_column.addWidget(create_label(tr("Your other answers"), "heading"))
        yield self._further

    def _build_workload_card(self) -> Card:
        hint = tr(
            "Count every running Windows or Linux server, not the machines they run on: one machine with 14 virtual "
            "servers counts as 14."
        )
        card = Card(tr("How many servers do you run today?"), hint)
        names = {"guests": Text("Number of servers"), "disk": Text("Data in total (TB)")}
        totals = TotalsEditor(self.session, names, _DataCodec(binary=True, default_unit="TB"))
        self.register_refreshable(totals)
        card.add(totals)
        self.unknown_button = create_button(tr("I don’t know: assume a typical setup"), "link", name="usual-programs")
        self.unknown_button.clicked.connect(self._on_default_programs)
        self.import_button = create_button(tr("I have a list …"), "link", name="import")
        self.import_button.setToolTip(tr("From RVTools, another tool or Excel"))
        self.import_button.clicked.connect(self.import_requested)
        for button in (self.unknown_button, self.import_button):
            card.body.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft)
        card.body.addStretch(1)
        return card

    def _build_site_card(self) -> Card:
        card = self.layout_card = SiteLayoutCard(self.session, tr("Where will the servers run?"))
        branches = BranchFields(self.session)
        branches.rebuilt.connect(self._update_tab_order)
        assumed = self._site_question.assumed_option.text
        self.layout_unknown = QCheckBox(tr("I don’t know. Assumed: {option}", option=assumed))
        self.layout_unknown.setObjectName("layout-unknown")
        self.layout_unknown.setAccessibleName(self.layout_unknown.text())
        self.layout_unknown.toggled.connect(self._on_layout_unknown)
        card.add(branches)
        card.add(self.layout_unknown)
        card.body.addStretch(1)
        self.register_refreshable(card)
        self.register_refreshable(branches)
        return card

    def _build_budget_card(self) -> Card:
        question = load_questionnaire().question_by_id("budget")
        card = Card(localise(question.text), localise(question.rationale))
        self._budget = LineField(
            self.session,
            _BUDGET_PATH,
            Text("Amount"),
            MoneyCodec(),
            hint=Text(
                "For the hardware and the Proxmox subscriptions of all years, without installation or Windows licences."
            ),
            unit=budget_currency(self.session),
            placeholder=tr("no limit"),
            accessor=budget_accessor(self.session),
        )
        self.register_refreshable(self._budget)
        card.add(self._budget)
        card.body.addStretch(1)
        return card

    def refresh_in_steps(self) -> WorkSteps:
        """Refresh the answers."""
        yield from super().refresh_in_steps()
        project = self.session.project
        self._budget.set_unit(budget_currency(self.session))
        self.layout_unknown.setVisible(site_layout(project) == "single")
        set_checked_silently(self.layout_unknown, is_marked_unknown(self._site_question, project))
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

    def show_question(self, question: SurveyQuestion) -> None:
        """Scroll to a question and focus its selected answer."""
        for card in self.findChildren(QuestionCard, f"question-{question.id}"):
            next((button for button in card.buttons if button.isChecked()), card.buttons[0]).setFocus()
            QTimer.singleShot(0, card, partial(self.ensureWidgetVisible, card))

    def _update_tab_order(self) -> None:
        set_visual_tab_order(self)

    def _on_layout_unknown(self, is_unknown: bool) -> None:
        question = self._site_question
        project = answer_question(self.session.project, question, question.assumed_option, known=not is_unknown)
        self.session.apply_change(project, question.text)

    def _on_default_programs(self) -> None:
        project = self.session.project
        language = i18n.current_language()
        self.session.apply_change(
            keep_totals(project, with_default_applications(project, language), language), Text("Common applications")
        )
