"""The Budget step without a budget: where the money goes, and the least that the requirements can cost."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QPushButton, QWidget

from wizard.choices.budget.budget_answer import BudgetAnswer, BudgetCard
from wizard.choices.budget.budget_rows import trade_offs_of_card
from wizard.choices.results.money_rows import MoneyRow
from wizard.model.results.assessment import Assessment
from wizard.model.results.design_names import design_headline
from wizard.model.values.scales import round_to_whole
from wizard.ui.budget.amount_bar import AmountBar
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_button, create_label, not_none
from wizard.ui.widgets.results.price import format_amount
from wizard.ui.widgets.wrapping_row import WrappingRow

_STRONG_BARS: Final = 2
_NAMED_TRADE_OFFS: Final = 3
_LABEL_WIDTH: Final = 150


class BudgetBreakdown(QWidget):
    """The offered design's bars add up to its total."""

    chosen = Signal(object)
    compare_requested = Signal()

    def __init__(self, answer: BudgetAnswer, assessment: Assessment, amounts: Sequence[MoneyRow]) -> None:
        super().__init__()
        self.buttons: list[QPushButton] = []
        self._assessment = assessment
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(16)
        offered = next(card for card in answer.cards if card.action is None)
        row.addWidget(self._build_amounts(offered, amounts), 5)
        row.addWidget(self._build_minimum(answer), 3)

    def _build_amounts(self, offered: BudgetCard, amounts: Sequence[MoneyRow]) -> Card:
        change = offered.change
        card = Card(tr("{label}: {text}", label=change.title, text=design_headline(not_none(change.design))))
        card.body.setSpacing(4)
        card.add(create_label(format_amount(not_none(change.total_net), self._assessment), "price"))
        grid = QGridLayout()
        grid.setVerticalSpacing(6)
        grid.setHorizontalSpacing(16)
        grid.setColumnMinimumWidth(0, _LABEL_WIDTH)
        grid.setColumnStretch(1, 1)
        largest = max((amount.net for amount in amounts), default=0)
        for number, amount in enumerate(amounts):
            figure = create_label(tr("{n:number}", n=amount.net), "amount")
            figure.setAccessibleName(f"{amount.label}: {figure.text()}")
            grid.addWidget(create_label(amount.label, wrap=True), number, 0)
            grid.addWidget(AmountBar(amount.net / max(largest, 1), is_pale=number >= _STRONG_BARS), number, 1)
            grid.addWidget(figure, number, 2, Qt.AlignmentFlag.AlignRight)
        card.body.addLayout(grid)
        card.body.addStretch(1)
        return card

    def _build_minimum(self, answer: BudgetAnswer) -> Card:
        minimum = next((card for card in answer.places if card is not None and card.change.key == "cheapest"), None)
        card = Card(tr("Minimum for your requirements") if minimum is None else localise(minimum.change.title))
        card.body.setSpacing(4)
        compare = tr("Compare")
        if minimum is None:
            text = tr("We found no cheaper design for these requirements.") if answer.is_complete else "…"
            card.add(create_label(text, "quiet", wrap=True))
        elif count := self._describe_minimum(card, minimum):
            compare = tr("Compare all {n:trade-off|trade-offs}", n=count) if count > _NAMED_TRADE_OFFS else compare
        card.body.addStretch(1)
        if minimum is not None and minimum.action is not None and not minimum.is_being_checked:
            button = create_button(localise(minimum.action), name="way-cheapest")
            button.clicked.connect(lambda: self.chosen.emit(minimum.change))
            self.buttons.append(button)
        if len(answer.cards) > 1:
            link = create_button(compare, "link", name="compare-designs")
            link.clicked.connect(self.compare_requested)
            self.buttons.append(link)
        card.add(WrappingRow(self.buttons))
        return card

    def _describe_minimum(self, card: Card, minimum: BudgetCard) -> int:
        """Add the minimum's price, design and largest trade-offs; return how many trade-offs it has."""
        change = minimum.change
        design = not_none(change.design)
        total = not_none(change.total_net)
        saving = round_to_whole(not_none(self._assessment.offer_total_net)) - round_to_whole(total)
        price = create_label(format_amount(total, self._assessment), "price")
        card.add(WrappingRow([price, create_label(tr("−{n:number}", n=saving), "quiet")], gaps=(12, 0)))
        card.add(create_label(localise(design_headline(design)), wrap=True))
        card.body.addSpacing(8)
        if minimum.is_being_checked:
            card.add(create_label(tr("Checking the trade-offs …"), "quiet", wrap=True))
            return 0
        trade_offs = trade_offs_of_card(minimum)
        if trade_offs:
            card.add(create_label(tr("Largest trade-offs"), "caption"))
        for text in trade_offs[:_NAMED_TRADE_OFFS]:
            card.add(create_label(tr("{text:title}", text=text), wrap=True))
        return len(trade_offs)
