"""The two cards beside a returned request: the new cost, and the new total."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout

from wizard.model.parts.stated_terms import StatedTerms
from wizard.model.values.text import Text
from wizard.prices.requests.request_outcome import RequestOutcome
from wizard.ui.offer.items.margin import margin_line, margin_placeholder
from wizard.ui.offer.items.side_cards import SideCard
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.text.parsers import DateCodec, DecimalCodec
from wizard.ui.widgets.base import create_label, create_separator, show_text
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.tables.sums import TotalLine, TotalsList
from wizard.ui.widgets.text_edits import LineEdit

_MARGIN_WIDTH: Final = 58


class CostCard(SideCard):
    """Leads from the supplier's sum to the new cost, and has the last day of the prices."""

    def __init__(self, stated: StatedTerms, today: date) -> None:
        super().__init__(tr("Your cost"))
        self._stated = stated
        self._today = today
        self._steps = TotalsList("request")
        self._cost = TotalsList("request")
        self.last_day = LineEdit()
        self.last_day.setObjectName("request-valid_until")
        self.last_day.setPlaceholderText(tr("not stated"))
        self.last_day.setText(DateCodec().to_text(stated.last_day, current_language()))
        self.last_day_field = LabelledControl(tr("Prices valid until"), self.last_day)
        for widget in (self._steps, create_separator(), self._cost, self.last_day_field):
            self.add(widget)
        self.show_last_day(stated.last_day)

    def show_last_day(self, day: date | None) -> None:
        """Say where a valid day comes from, and what it does to the offer."""
        hints = []
        if day is not None and day in self._stated.last_days:
            hints.append(tr("According to {place}.", place=self._stated.last_days[day]))
        if day is not None and day < self._today:
            hints.append(tr("This day has passed, so these prices block a binding offer."))
        elif day is not None:
            hints.append(tr("This day also limits your offer’s validity."))
        self.last_day_field.set_hint(" ".join(hints))

    def show_outcome(self, outcome: RequestOutcome) -> None:
        money = current_language().money
        steps = outcome.steps
        corrections = (
            ("unused", tr("Part prices not used"), steps.unused_part_prices),
            ("quantities", tr("Different quantities"), steps.other_quantities),
            ("highest", tr("Highest price applies"), steps.highest_prices),
        )
        lines = [
            TotalLine("sum", tr("The supplier’s sum"), money(steps.supplier_sum)),
            TotalLine("not-offered", tr("Not offered"), money(steps.not_offered)),
            *(TotalLine(key, title, money(amount)) for key, title, amount in corrections if amount),
            TotalLine("other", tr("Your other costs"), money(steps.other_costs)),
        ]
        self._steps.show_totals(lines)
        cost = money(outcome.costing.cost_net)
        self._cost.show_totals([TotalLine("cost", tr("With these prices"), cost, emphasised=True)])


class OfferCard(SideCard):
    """The offer's margin, and the total that it gives."""

    def __init__(self, total_so_far: Decimal, margin_percent: Decimal | None) -> None:
        super().__init__(tr("Your offer"))
        self._total_so_far = total_so_far
        self.margin = LineEdit()
        self.margin.setObjectName("request-margin_percent")
        self.margin.setAccessibleName(tr("Margin in percent"))
        self.margin.setAlignment(Qt.AlignmentFlag.AlignRight)
        self.margin.setFixedWidth(_MARGIN_WIDTH)
        self.margin.setText(DecimalCodec().to_text(margin_percent, current_language()))
        row = QHBoxLayout()
        row.addWidget(create_label(tr("Margin")), 1)
        row.addWidget(self.margin)
        row.addWidget(create_label("%", "quiet"))
        self.body.addLayout(row)
        self._change = TotalsList("request")
        self._total = TotalsList("request")
        self._notes = create_label("", "caption", wrap=True)
        for widget in (self._change, create_separator(), self._total, self._notes):
            self.add(widget)

    def show_outcome(self, outcome: RequestOutcome) -> None:
        language = current_language()
        self.margin.setPlaceholderText(margin_placeholder(outcome.project.offer))
        if outcome.needs_margin:
            self.show_no_total()
            return
        total = outcome.offer.total_net
        change = total - self._total_so_far
        sign = "+" if change > 0 else ""
        margins = [margin_line(outcome.costing)] if outcome.costing.net > 0 else []
        self._show_sums(sign + language.money(change), language.money(total), *margins)
        show_text(self._notes, "\n\n".join(_notes(outcome)))

    def show_no_total(self) -> None:
        """Without a valid margin the prices cannot be used, so there is no total to promise."""
        self._show_sums("–", "–")
        show_text(self._notes, tr("Enter a margin to see the new total."))

    def _show_sums(self, change: str, total: str, *further: TotalLine) -> None:
        so_far = TotalLine("so-far", tr("Previous total"), current_language().money(self._total_so_far))
        self._change.show_totals([so_far, TotalLine("change", tr("Difference"), change)])
        self._total.show_totals([TotalLine("total", tr("New total"), total, emphasised=True), *further])


def _notes(outcome: RequestOutcome) -> Iterator[str]:
    offer = outcome.offer
    if outcome.estimate_net:
        included = Text("The total includes {amount:money} that we estimated for accessories and warranty.")
        question = tr("Documents asks whether it stays.")
        if offer.mode == "indication":
            question = tr("For a binding offer, Documents asks whether it stays.")
        yield f"{localise(included.filled(amount=outcome.estimate_net))} {question}"
    if without_cost := offer.total_net - outcome.costing.net:
        yield tr("The margin leaves out {amount:money} for items without a cost.", amount=without_cost)
    if offer.lacking is not None:
        yield localise(offer.lacking)
