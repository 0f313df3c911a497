"""Input for a currency other than the catalogue's: three values that are only valid together."""

from __future__ import annotations

from decimal import Context, Decimal
from itertools import pairwise
from typing import Any, Final, NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.currency import change_currency, count_amounts, with_currency
from wizard.offer.defaults import vat_countries
from wizard.offer.items.position_edits import parse_currency
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.countries import currency_codes
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import (
    INPUT_ERRORS,
    DateCodec,
    DecimalCodec,
    FieldCodec,
    UpperCaseCodec,
    describe_input_error,
)
from wizard.ui.widgets.base import create_button, create_label, set_style_property
from wizard.ui.widgets.fields.form import FormField
from wizard.ui.widgets.fields.search import SearchComboBox
from wizard.ui.widgets.text_edits import LineEdit

_SUBFIELDS: Final[tuple[tuple[str, Text, FieldCodec, int], ...]] = (
    ("code", Text("Code"), UpperCaseCodec(), 90),
    ("rate", Text("Rate"), DecimalCodec(large=True), 110),
    ("date", Text("Rate date"), DateCodec(), 120),
)
_RATE_DIGITS: Final = Context(prec=5)


class _Conversion(NamedTuple):
    before: Project
    after: Project
    drops_rate: bool
    """Whether the catalogue's own currency was entered."""


class CurrencyField(FormField):
    """Currency code, exchange rate and rate date. Incomplete input is kept, with an error message.

    Entered amounts are converted. Every keystroke is applied, so each converts the project as it was before the first:
    rounding at a half-typed rate leaves no trace.
    """

    def __init__(self, session: Session) -> None:
        hint = Text(
            "For example CHF, 0.9345 and the date of the rate. The rate is the value of one unit of the catalogue "
            "currency. Prices that you have entered are converted."
        )
        super().__init__(session, "offer.currency", Text("Other currency"), hint)
        container = QWidget()
        row = QVBoxLayout(container)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(6)
        self.edits: dict[str, LineEdit] = {}
        self._controls: dict[str, QWidget] = {}
        for name, title, _, width in _SUBFIELDS:
            edit = self.edits[name] = LineEdit()
            edit.setObjectName(f"currency-{name}")
            edit.setAccessibleName(tr("Other currency: {part}", part=title))
            edit.setPlaceholderText(localise(title))
            edit.textEdited.connect(self._on_edited)
            edit.editingFinished.connect(session.end_edit)
            control = self._controls[name] = self._create_code_combo(edit) if name == "code" else edit
            control.setMinimumWidth(width)
            row.addWidget(control, 1)
        self.build_layout(self._controls["code"])
        row.insertWidget(0, self._controls["code"], 1)
        self._column.insertWidget(1, container)
        self._conversion: _Conversion | None = None
        self.notice = create_label("", wrap=True)
        self.notice.setObjectName("currency-notice")
        self.keep_button = create_button(tr("Keep the amounts as entered"), name="keep-amounts")
        self.keep_button.clicked.connect(self._keep_amounts)
        self._column.insertWidget(2, self.notice)
        self._column.insertWidget(3, self.keep_button, 0, Qt.AlignmentFlag.AlignLeft)
        for first, second in pairwise((*self._controls.values(), self.keep_button)):
            QWidget.setTabOrder(first, second)
        self._show_conversion()

    def _create_code_combo(self, edit: LineEdit) -> QWidget:
        """Create a combo box of nearby countries' currencies; any other code can be typed."""
        catalogue_currency = self.session.services.currency()
        codes = {code: code for code in currency_codes(vat_countries()) if code != catalogue_currency}
        combo = SearchComboBox(edit, (codes,))
        combo.activated.connect(self._on_edited)
        return combo

    def refresh(self) -> None:
        """Show the rejected inputs if there are any, otherwise the project's value."""
        rejected_inputs = self.session.rejected_inputs
        value = self.value()
        message = ""
        for name, _, entry, _ in _SUBFIELDS:
            rejected = rejected_inputs.get(f"{self.path}.{name}")
            edit = self.edits[name]
            text = rejected.text if rejected else entry.to_text(getattr(value, name, None), i18n.current_language())
            if edit.text() != text and not (edit.hasFocus() and rejected is None and value is not None):
                edit.setText(text)
            message = message or (rejected.message if rejected else "")
            set_style_property(self._controls[name], "invalid", bool(rejected and rejected.message))
        self.show_error(message)
        self._show_conversion()

    def _origin(self) -> Project:
        """Return the project before the current series of changes to this field."""
        conversion = self._conversion
        project = self.session.project
        return conversion.before if conversion is not None and conversion.after is project else project

    def _show_conversion(self) -> None:
        """Say what was converted. If only the rate has changed, the amounts may be fixed in their currency."""
        before = self._origin().offer
        after = self.session.project.offer
        old = before.currency.code if before.currency else self.session.services.currency()
        new = after.currency.code if after.currency else self.session.services.currency()
        is_converted = before.model_copy(update={"currency": after.currency}) != after
        text = Text("{n:entered amount was|entered amounts were} converted from {old} to {new}.", old=old, new=new)
        if old == new:
            text = Text("{n:entered amount was|entered amounts were} converted to the new rate.")
        sentences = [localise(text.filled(n=count_amounts(before)))] if is_converted else []
        if self._conversion and self._conversion.drops_rate and self._conversion.after is self.session.project:
            sentences.append(tr("{code} is the catalogue’s currency and needs no rate.", code=new))
        sentences += self._describe_catalogue_rate()
        self.notice.setText(" ".join(sentences))
        self.notice.setVisible(bool(sentences))
        self.keep_button.setVisible(is_converted and old == new)

    def _describe_catalogue_rate(self) -> list[str]:
        """Return the catalogue's rate in this field's direction, so that nobody enters its inverse."""
        code = self.edits["code"].text().strip().upper()
        if not code:
            return []
        catalogue = self.session.services.sizer().catalogue
        factor = catalogue.rates.factor(catalogue.currency, code)
        if factor is None or code == catalogue.currency:
            return []
        rate = (Decimal(factor.numerator) / factor.denominator).normalize(_RATE_DIGITS)
        text = Text("Your catalogue has 1 {source} = {rate:exact} {target}. Enter the rate in this direction.")
        return [localise(text.filled(source=catalogue.currency, rate=rate, target=code))]

    def _keep_amounts(self) -> None:
        project = with_currency(self._origin(), self.session.project.offer.currency)
        self._controls["rate"].setFocus()
        self.session.apply_change(project, Text("Keep the amounts as entered"))
        self.refresh()

    def _on_edited(self) -> None:
        texts = {name: self.edits[name].text() for name in self.edits}
        values, errors = self._parse_inputs(texts)
        if not errors and values is not None:
            origin = self._origin()
            try:
                project = change_currency(origin, parse_currency(values or None), self.session.services.currency())
            except INPUT_ERRORS as error:
                errors = {"code": describe_input_error(error)}
            else:
                for name in texts:
                    self.session.rejected_inputs.drop(f"{self.path}.{name}")
                self.session.apply_change(project, self.name, self.path)
                self._conversion = _Conversion(
                    origin, self.session.project, bool(values) and not project.offer.currency
                )
                self.refresh()
                return
        missing = tr("enter all three: code, rate and date")
        for name, text in texts.items():
            message = errors.get(name, "" if errors or text.strip() else missing)
            self.session.store_rejected(f"{self.path}.{name}", RejectedInput(text, message, self.name), self.path)
        self.refresh()

    def _parse_inputs(self, texts: dict[str, str]) -> tuple[dict[str, Any] | None, dict[str, str]]:
        """Return the parsed values (None if incomplete) and the error messages by subfield."""
        values: dict[str, Any] = {}
        errors: dict[str, str] = {}
        for name, _, entry, _ in _SUBFIELDS:
            try:
                values[name] = entry.parse(texts[name], i18n.current_language())
            except InputFault as error:
                errors[name] = describe_input_error(error)
        given = {name: value for name, value in values.items() if value is not None}
        complete = not given or len(given) == len(OfferCurrency.model_fields)
        return (given if complete else None), errors
