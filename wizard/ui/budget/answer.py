"""The amount by which the offer exceeds the budget, and the ways to meet it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QVBoxLayout, QWidget

from wizard.flow.results.outcome import budget_shortfall, describe_budget_effect
from wizard.flow.scenarios.budget_ways import NO_WAY, ways_to_budget
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.money import ZERO
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, create_separator, not_none
from wizard.ui.widgets.redesign_notice import RedesignNotice
from wizard.ui.widgets.results.price import format_amount


class _Ways(NamedTuple):
    found: tuple[PricedChange, ...] = ()
    is_complete: bool = False


class BudgetWays(QWidget):
    """Says what the budget has lowered, or lists the ways to meet it, each with its consequence, total and button."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._shown: tuple[PricedChange, ...] = ()
        self.pricer = BackgroundPricer(session, session.ways_worker, _price_ways, _Ways(), self)
        self.pricer.priced.connect(self.refresh)
        self.gap = create_label("", "heading", wrap=True)
        self.gap.setProperty("level", "warning")
        self.status = create_label("", "quiet", wrap=True)
        self._grid = QGridLayout()
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(4)
        self._grid.setColumnStretch(0, 1)
        self.card = Card()
        self.card.add(self.gap)
        self.card.body.addLayout(self._grid)
        self.card.add(self.status)
        # The outer widget stays visible, so that the pricer notices when its page is shown.
        outer = QVBoxLayout(self)
        outer.setContentsMargins(0, 0, 0, 0)
        self.effect = create_label("", wrap=True)
        self.effect.setProperty("role", "notice")
        self.effect.setProperty("level", "advice")
        self.effect.setMargin(10)
        self.effect.hide()
        self.redesign = RedesignNotice(session, shows_gap=False)
        outer.setSpacing(0)
        for widget in (self.card, self.effect, self.redesign):
            outer.addWidget(widget)
        self.card.hide()
        session.assessed.connect(self.refresh)

    def refresh(self) -> None:
        """Show the gap of the last result, and the ways that are known for it."""
        assessment = self._session.assessment
        gap = None if assessment is None else budget_shortfall(assessment)
        self.card.setVisible(gap is not None)
        self.redesign.refresh()
        effect = None if assessment is None else describe_budget_effect(assessment)
        self.effect.setText(localise(effect))
        self.effect.setVisible(effect is not None)
        if assessment is None or gap is None:
            return
        ways = self.pricer.prices
        total = assessment.offer_total_net or gap
        amounts = {"total": format_amount(total, assessment), "gap": format_amount(gap, assessment)}
        self.gap.setText(tr("The offer costs {total}: {gap} more than the budget", **amounts))
        if not ways.is_complete:
            self.status.setText(tr("Looking for ways to meet the budget …"))
        elif not ways.found:
            self.status.setText(localise(NO_WAY))
        self.status.setVisible(not (ways.is_complete and ways.found))
        if ways.found != self._shown:
            self._list_ways(ways.found, assessment)

    def _list_ways(self, ways: tuple[PricedChange, ...], assessment: Assessment) -> None:
        self._shown = ways
        clear_layout(self._grid)
        for number, way in enumerate(ways):
            row = 3 * number
            title = localise(way.title)
            total = format_amount(way.total_net or ZERO, assessment)
            button = create_button(tr("Apply"), name=f"way-{way.key}")
            button.setAccessibleName(f"{button.text()}: {title}, {total}")
            button.setAccessibleDescription(localise(way.details))
            button.setProperty("way", number)
            button.clicked.connect(self._on_apply)
            self._grid.addWidget(create_separator(), row, 0, 1, 3)
            self._grid.addWidget(create_label(title, "label", wrap=True), row + 1, 0)
            self._grid.addWidget(create_label(localise(way.details), "quiet", wrap=True), row + 2, 0)
            self._grid.addWidget(create_label(total, "amount"), row + 1, 1, 2, 1, Qt.AlignmentFlag.AlignRight)
            self._grid.addWidget(button, row + 1, 2, 2, 1)

    def _on_apply(self) -> None:
        self._session.apply_priced(self._shown[not_none(self.sender()).property("way")])


def _price_ways(pricer: ChangePricer) -> Iterator[_Ways]:
    found: tuple[PricedChange, ...] = ()
    for way in ways_to_budget(pricer):
        found = (*found, way)
        yield _Ways(found)
    yield _Ways(found, is_complete=True)
