"""The Budget step if no design for the requirements fits: a bar for each design against the budget's mark."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QGridLayout, QPushButton, QVBoxLayout, QWidget

from wizard.choices.budget.budget_answer import BudgetAnswer, BudgetCard
from wizard.choices.budget.budget_rows import describe_briefly, is_offered, trade_offs_of_card
from wizard.model.results.assessment import Assessment
from wizard.ui.budget.amount_bar import AmountBar
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, not_none

_ROW_HEIGHT: Final = 62
_AMOUNT_WIDTH: Final = 90
_ACTION_WIDTH: Final = 160
_RIGHT: Final = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


class BudgetBars(QWidget):
    """A row that is not priced yet keeps its place."""

    chosen = Signal(object)
    review_requested = Signal(object)
    """Carries the card of an option that changes requirements or has trade-offs."""

    def __init__(self, answer: BudgetAnswer, assessment: Assessment) -> None:
        super().__init__()
        self.buttons: list[QPushButton] = []
        self._assessment = assessment
        totals = [card.change.total_net or Decimal(0) for card in answer.places if card is not None]
        self._budget = not_none(assessment.budget_net)
        self._scale = max((self._budget, *totals))
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(2)
        head = self._add_row(height=0)
        head.addWidget(create_label(tr("The mark is your budget."), "caption"), 0, 1)
        head.addWidget(create_label(assessment.currency, "caption"), 0, 2, _RIGHT)
        for card in answer.places:
            if card is None:
                self._add_row().addWidget(create_label("…", "quiet"), 0, 0)
            else:
                self._add_design(card)

    def _add_row(self, *, is_framed: bool = False, height: int = _ROW_HEIGHT) -> QGridLayout:
        row = QFrame()
        row.setProperty("role", "choice-row")
        row.setProperty("chosen", is_framed)
        grid = QGridLayout(row)
        grid.setContentsMargins(10, 2, 10, 2)
        grid.setHorizontalSpacing(16)
        grid.setRowMinimumHeight(0, height)
        for column, (stretch, width) in enumerate(((5, 0), (4, 0), (0, _AMOUNT_WIDTH), (0, _ACTION_WIDTH))):
            # A placeholder keeps an empty column, so that all rows line up.
            grid.addWidget(QWidget(), 0, column)
            grid.setColumnStretch(column, stretch)
            grid.setColumnMinimumWidth(column, width)
        self._column.addWidget(row)
        return grid

    def _add_design(self, card: BudgetCard) -> None:
        title = localise(card.change.title)
        total = not_none(card.change.total_net)
        grid = self._add_row(is_framed=is_offered(card, self._assessment))
        summary, is_risk = describe_briefly(card)
        line = create_label(tr("{text:title}", text=summary), "caption", wrap=True)
        line.setProperty("level", "warning" if is_risk else "")
        texts = QVBoxLayout()
        texts.setSpacing(1)
        texts.addStretch(1)
        for label in (create_label(title, "label", wrap=True), line):
            policy = label.sizePolicy()
            policy.setHorizontalPolicy(policy.Policy.Ignored)
            label.setSizePolicy(policy)
            texts.addWidget(label)
        texts.addStretch(1)
        grid.addLayout(texts, 0, 0)
        grid.addWidget(AmountBar(float(total / self._scale), budget_share=float(self._budget / self._scale)), 0, 1)
        amount = create_label(tr("{total:estimate}", total=total), "figure")
        amount.setAccessibleName(f"{title}: {amount.text()}")
        grid.addWidget(amount, 0, 2, _RIGHT)
        grid.addWidget(self._create_action(card, amount.accessibleName()), 0, 3)

    def _create_action(self, card: BudgetCard, name: str) -> QWidget:
        if card.action is None or card.is_being_checked:
            label = create_label("…" if card.is_being_checked else f"✓ {tr('Offered')}", "differs")
            label.setProperty("level", "good")
            label.setAlignment(_RIGHT)
            return label
        needs_review = bool(card.answers or trade_offs_of_card(card))
        button = create_button(tr("Review …") if needs_review else localise(card.action), name=f"way-{card.change.key}")
        button.setAccessibleName(f"{button.text()}: {name}")
        if needs_review:
            button.clicked.connect(lambda: self.review_requested.emit(card))
        else:
            button.clicked.connect(lambda: self.chosen.emit(card.change))
        self.buttons.append(button)
        return button
