"""Ask what a quote or a price list leaves open about all its prices: currency, exchange rate, tax and last day."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from typing import Any, Final, NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.parts.stated_terms import Doubt, Term
from wizard.model.values.exchange import MAGNITUDES, ExchangeRates
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.prices.currencies import checked_rate
from wizard.ui.runtime.scheduler import discard_widget
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import DateCodec, DecimalCodec, describe_input_error
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.tab_order import set_visual_tab_order
from wizard.ui.widgets.text_edits import LineEdit

_CODEC = DecimalCodec(large=True)
_RATE_DECIMALS = 8
_QUESTIONS: Final[dict[Term, Text]] = {
    "currency": Text("Currency of the prices:"),
    "tax_percent": Text("Tax included in the prices (0 if they are net):"),
    "valid_until": Text("Prices valid until:"),
}


class RateQuestion(NamedTuple):
    """What is needed to ask for the rates into an offer's currency."""

    currency: str
    known_rates: ExchangeRates
    today: date


class _QuestionRow(QWidget):
    def __init__(self, key: str, question: str, unit: str) -> None:
        super().__init__()
        self.edit = LineEdit()
        self.edit.setObjectName(f"term-{key}")
        self.edit.setAccessibleName(question)
        self.edit.setFixedWidth(120)
        self.reason = create_label("", wrap=True)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        for widget in (create_label(question, "label"), self.edit, create_label(unit)):
            row.addWidget(widget)
        row.addSpacing(12)
        row.addWidget(self.reason, 1)


class TermQuestions(QWidget):
    """One line for each question, with its reason; hidden if there is none."""

    changed = Signal()

    def __init__(self, rate_question: RateQuestion | None = None) -> None:
        """A price list needs no ``rate_question``: its prices keep their currency, and an offer asks for the rate."""
        super().__init__()
        self._rate_question = rate_question
        self._source = ""
        self._doubts: Sequence[Doubt] = ()
        self._corrections: Sequence[Term] = ()
        self._currencies: Collection[str | None] = ()
        self._rows: dict[str, _QuestionRow] = {}
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self.hide()

    @property
    def edits(self) -> dict[str, LineEdit]:
        """The field for each term, and one for each foreign currency by its code."""
        return {key: row.edit for key, row in self._rows.items()}

    def ask(self, source: str, doubts: Sequence[Doubt], currencies: Collection[str | None] = ()) -> None:
        """Show the questions on a file. The answers stay if only its columns have changed."""
        if source != self._source:
            self._keep_rows(())
            self._corrections = ()
        self._source = source
        self._doubts = doubts
        self._currencies = currencies
        self._update_rows()

    def offer_corrections(self, terms: Sequence[Term]) -> None:
        """Add a field for each of these terms. While it is empty, the term stays as it was read."""
        self._corrections = terms
        self._update_rows()
        self._rows[terms[0]].edit.setFocus()

    def remove_blank_corrections(self) -> None:
        self._corrections = [term for term in self._corrections if not self._is_blank_correction(term)]
        self._update_rows()
        self._column.activate()

    def _is_blank_correction(self, key: str) -> bool:
        is_asked = any(doubt.term == key for doubt in self._doubts)
        return key in self._corrections and not is_asked and not self._rows[key].edit.text().strip()

    def _update_rows(self) -> None:
        before = list(self._rows)
        terms = [*(doubt.term for doubt in self._doubts), *self._corrections]
        for term in terms:
            if term not in self._rows:
                self._add(term, localise(_QUESTIONS[term]), "%" if term == "tax_percent" else "")
        answers = self.answers
        for term in self._corrections:
            row = self._rows[term]
            row.reason.setText(tr("Leave this empty to keep the value above."))
            set_style_property(row.edit, "invalid", term in answers and answers[term] is None)
        for doubt in self._doubts:
            row = self._rows[doubt.term]
            row.reason.setText(localise(doubt.reason))
            row.edit.setAccessibleDescription(localise(doubt.reason))
            is_open = answers[doubt.term] is None
            set_style_property(row.reason, "level", "warning" if is_open else "")
            set_style_property(row.edit, "invalid", is_open and bool(row.edit.text()))
        codes = self._ask_for_rates([answers["currency"]] if answers.get("currency") else self._currencies)
        self._keep_rows({*terms, *codes})
        self.setVisible(bool(self._rows))
        if self.isVisible() and list(self._rows) != before:
            set_visual_tab_order(self.window())

    def _ask_for_rates(self, currencies: Collection[str | None]) -> list[str]:
        if self._rate_question is None:
            return []
        target = self._rate_question.currency
        codes = sorted(code for code in currencies if code and code != target)
        for code in codes:
            if code in self._rows:
                continue
            edit = self._add(code, tr("Exchange rate: 1 {code} =", code=code), target)
            if (factor := self._rate_question.known_rates.factor(code, target)) is not None:
                rate = round(Decimal(factor.numerator) / factor.denominator, _RATE_DECIMALS)
                edit.setText(_CODEC.to_text(rate.normalize(), i18n.current_language()))
        return codes

    def _add(self, key: str, question: str, unit: str) -> LineEdit:
        self._rows[key] = row = _QuestionRow(key, question, unit)
        row.edit.textEdited.connect(self._on_edited)
        self._column.addWidget(row)
        row.show()
        return row.edit

    def _keep_rows(self, keys: Collection[str]) -> None:
        for key in self._rows.keys() - set(keys):
            discard_widget(self._rows.pop(key))

    def _on_edited(self) -> None:
        self._update_rows()
        self.changed.emit()

    def _read(self, key: str) -> Any:
        text = self._rows[key].edit.text().strip(" %")
        language = i18n.current_language()
        if key == "currency":
            if text.upper() not in MAGNITUDES:
                raise InputFault(Text("Enter the code of the prices’ currency, such as EUR."))
            return text.upper()
        if key == "valid_until":
            if (day := DateCodec().parse(text, language)) is None:
                raise InputFault(Text("Enter the last day of the prices."))
            return day
        value = _CODEC.parse(text, language)
        if key == "tax_percent":
            if value is None or not 0 <= value < 100:
                raise InputFault(Text("Enter the included tax in percent, or 0."))
            return value
        if value is None:
            raise InputFault(Text("Enter what 1 {code} is worth.", code=key))
        assert self._rate_question is not None
        return checked_rate(key, self._rate_question.currency, value, self._rate_question.today).rate

    def _answer(self, key: str) -> Any:
        with suppress(InputFault):
            return self._read(key)
        return None

    @property
    def answers(self) -> dict[str, Any]:
        """The value of each term that is asked for or corrected; None while it has no valid one."""
        terms = (*(doubt.term for doubt in self._doubts), *self._corrections)
        return {term: self._answer(term) for term in terms if not self._is_blank_correction(term)}

    @property
    def rates(self) -> dict[str, Decimal]:
        """The valid exchange rates, by currency."""
        rates = {key: self._answer(key) for key in self._rows if key not in _QUESTIONS}
        return {code: rate for code, rate in rates.items() if rate is not None}

    @property
    def tax_percent(self) -> Decimal | None:
        """The tax that the prices include; None while that is open."""
        percent: Decimal | None = self.answers.get("tax_percent", ZERO)
        return percent

    def focus_open_question(self) -> str:
        """Go to the first question without a valid answer, and return what is wrong; empty if there is none."""
        for key, edit in self.edits.items():
            if self._is_blank_correction(key):
                continue
            try:
                self._read(key)
            except InputFault as error:
                edit.setFocus()
                return describe_input_error(error)
        return ""
