"""Ask what a quote leaves open about all its prices: the exchange rate, and the tax that they include."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.flow.prices.currencies import checked_rate
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.values.exchange import ExchangeRates
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import DecimalCodec, describe_input_error
from wizard.ui.widgets.base import clear_layout, create_label
from wizard.ui.widgets.text_edits import LineEdit

_CODEC = DecimalCodec(large=True)
_TAX = "tax"
_RATE_DECIMALS = 8


class QuoteQuestions(QWidget):
    """The questions in one line; hidden if there is none."""

    changed = Signal()

    def __init__(self, currency: str, known_rates: ExchangeRates, today: date) -> None:
        super().__init__()
        self._currency = currency
        self._known_rates = known_rates
        self._today = today
        self.edits: dict[str, LineEdit] = {}
        """The field for the tax, and one for each foreign currency by its code."""
        self._source = ""
        self._row = QHBoxLayout(self)
        self._row.setContentsMargins(0, 0, 0, 0)

    def ask_about(self, quotes: Sequence[ServerQuote]) -> None:
        """Show the questions for the blocks of a quote. The answers stay if only its columns have changed."""
        typed = {key: edit.text() for key, edit in self.edits.items() if quotes[0].source == self._source}
        self._source = quotes[0].source
        clear_layout(self._row)
        self.edits = {}
        for code in sorted({quote.currency for quote in quotes if quote.currency} - {self._currency}):
            self._add(code, tr("Exchange rate: 1 {code} =", code=code), self._currency)
            if (factor := self._known_rates.factor(code, self._currency)) is not None:
                rate = round(Decimal(factor.numerator) / factor.denominator, _RATE_DECIMALS)
                self.edits[code].setText(_CODEC.to_text(rate.normalize(), i18n.current_language()))
        if quotes[0].may_include_tax:
            self._add(_TAX, tr("Tax included in the prices (0 if they are net):"), "%")
        for key in typed.keys() & self.edits.keys():
            self.edits[key].setText(typed[key])
        self._row.addStretch(1)
        self.setVisible(bool(self.edits))

    def _add(self, key: str, question: str, unit: str) -> None:
        edit = LineEdit()
        edit.setObjectName(f"quote-{key}")
        edit.setAccessibleName(question)
        edit.setFixedWidth(120)
        edit.textEdited.connect(self.changed)
        for widget in (create_label(question, "label"), edit, create_label(unit)):
            self._row.addWidget(widget)
        self._row.addSpacing(24)
        self.edits[key] = edit

    def _read(self, key: str) -> Decimal:
        value: Decimal | None = _CODEC.parse(self.edits[key].text().strip(" %"), i18n.current_language())
        if key == _TAX:
            if value is None or not 0 <= value < 100:
                raise InputFault(Text("Enter the included tax in percent, or 0."))
            return value
        if value is None:
            raise InputFault(Text("Enter what 1 {code} is worth.", code=key))
        return checked_rate(key, self._currency, value, self._today).rate

    def _answers(self) -> dict[str, Decimal]:
        answers = {}
        for key in self.edits:
            with suppress(InputFault):
                answers[key] = self._read(key)
        return answers

    @property
    def rates(self) -> dict[str, Decimal]:
        """The valid exchange rates, by currency."""
        return {key: value for key, value in self._answers().items() if key != _TAX}

    @property
    def tax_percent(self) -> Decimal | None:
        """The tax that the prices include; None while that is open."""
        return self._answers().get(_TAX) if _TAX in self.edits else ZERO

    def focus_open_question(self) -> str:
        """Go to the first question without a valid answer, and return what is wrong; empty if there is none."""
        for key, edit in self.edits.items():
            try:
                self._read(key)
            except InputFault as error:
                edit.setFocus()
                return describe_input_error(error)
        return ""
