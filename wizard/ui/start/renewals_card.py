"""The desk's card of the subscriptions and contracts that fall due."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.sending.desk import DueRenewal, sum_by_currency
from wizard.ui.start.offer_rows import format_sums
from wizard.ui.text.i18n import escape_tooltip, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, create_separator, show_immediately
from wizard.ui.widgets.results.figure_button import ElidedLabel

_ROWS_AT_A_TIME: Final = 6


class RenewalsCard(Card):
    """The earliest renewals; a link adds the next ones."""

    chosen = Signal(object)
    """Carries the path of the won deal."""

    def __init__(self, within_days: int) -> None:
        super().__init__()
        title = tr("Renewals due within {n:day|days}", n=within_days)
        self.setAccessibleName(title)
        self.body.setSpacing(2)
        self.renewals: Sequence[DueRenewal] = ()
        self._today = date.min
        self._count = _ROWS_AT_A_TIME
        self.total = create_label("…", "price", wrap=True)
        self._basis = create_label(tr("a year, as last sold"), "caption")
        self._rows = QVBoxLayout()
        self._rows.setSpacing(8)
        self._more = create_button("", "link", name="more-renewals")
        self._more.clicked.connect(self._show_more)
        self._more.hide()
        self.add(create_label(title, "small-label", wrap=True))
        self.add(self.total)
        self.add(self._basis)
        self.body.addSpacing(6)
        self.body.addLayout(self._rows)
        self.add(self._more)

    def show_renewals(self, renewals: Sequence[DueRenewal], today: date, *, is_complete: bool) -> None:
        """Show the sum once every file has been read."""
        sums = sum_by_currency((renewal.currency, renewal.net) for renewal in renewals if renewal.net is not None)
        total = tr("Not priced yet") if renewals else tr("None")
        if sums:
            total = format_sums(sums, "")
        self.total.setText(total if is_complete else "…")
        self._basis.setVisible(bool(sums))
        if (renewals, today) != (self.renewals, self._today):
            self.renewals = renewals
            self._today = today
            self._show_rows()

    def _show_more(self) -> None:
        self._count += _ROWS_AT_A_TIME
        self._show_rows()

    def _show_rows(self) -> None:
        clear_layout(self._rows)
        for renewal in self.renewals[: self._count]:
            for widget in (create_separator(), self._build_row(renewal)):
                self._rows.addWidget(widget)
                show_immediately(widget)
        rest = len(self.renewals) - self._count
        self._more.setVisible(rest > 0)
        self._more.setText(tr("and {n} more", n=max(rest, 0)))
        self._more.setAccessibleName(self._more.text())

    def _build_row(self, renewal: DueRenewal) -> QWidget:
        summary = renewal.summary
        name = " ".join(summary.customer.name.split()) or summary.path.name
        line = create_label(self._describe(renewal), "caption", wrap=True)
        line.setProperty("level", "warning" if renewal.due < self._today else "")
        button = create_button(tr("Offer renewal"), name="offer-renewal")
        button.setAccessibleDescription(f"{name}, {line.text()}")
        button.clicked.connect(partial(self._choose, renewal))
        texts = QVBoxLayout()
        texts.setSpacing(1)
        texts.addWidget(create_label(name, "label", widget=ElidedLabel()))
        texts.addWidget(line)
        widget = QWidget()
        widget.setToolTip(escape_tooltip(f"{name}\n{summary.number}"))
        row = QHBoxLayout(widget)
        row.setContentsMargins(0, 2, 0, 2)
        row.addLayout(texts, 1)
        row.addWidget(button)
        return widget

    def _describe(self, renewal: DueRenewal) -> str:
        day = renewal.due
        text = tr("Presumably on {day}", day=day) if renewal.is_assumed else tr("Due on {day}", day=day)
        if day < self._today:
            text = (
                tr("Presumably overdue since {day}", day=day)
                if renewal.is_assumed
                else tr("Overdue since {day}", day=day)
            )
        return text if renewal.net is None else f"{text} · {format_sums({renewal.currency: renewal.net}, '')}"

    def _choose(self, renewal: DueRenewal) -> None:
        self.chosen.emit(renewal.summary.path)
