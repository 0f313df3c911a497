"""Input for a currency other than the catalogue's: three values that are only valid together."""

from __future__ import annotations

from typing import Any, Final

from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.flow.offer.positions import change_terms
from wizard.flow.offers import vat_countries
from wizard.model.commercial import OfferCurrency
from wizard.model.faults import InputFault
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.countries import currencies
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import REFUSALS, CodeEntry, DateEntry, DecimalEntry, Entry, refusal
from wizard.ui.widgets.base import set_property
from wizard.ui.widgets.fields.form import Field, Line
from wizard.ui.widgets.fields.search import SearchCombo

_PARTS: Final[tuple[tuple[str, Text, Entry, int], ...]] = (
    ("code", Text("Code"), CodeEntry(), 90),
    ("rate", Text("Rate"), DecimalEntry(large=True), 110),
    ("date", Text("Rate date"), DateEntry(), 120),
)


class CurrencyField(Field):
    """Currency code, exchange rate and rate date in one row. Incomplete input is kept, with an error message."""

    def __init__(self, session: Session) -> None:
        hint = Text(
            "For example CHF, 0.9345 and the date of the rate. The rate is the value of one unit of the catalogue "
            "currency."
        )
        super().__init__(session, "offer.currency", Text("Other currency"), hint)
        holder = QWidget()
        row = QHBoxLayout(holder)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(12)
        self.lines: dict[str, Line] = {}
        self._controls: dict[str, QWidget] = {}
        for name, words, _, width in _PARTS:
            line = self.lines[name] = Line()
            line.setObjectName(f"currency-{name}")
            line.setAccessibleName(tr("Other currency: {part}", part=words))
            line.setPlaceholderText(shown(words))
            line.textEdited.connect(self._on_edited)
            line.editingFinished.connect(session.seal)
            control = self._controls[name] = self._codes(line) if name == "code" else line
            control.setMinimumWidth(width)
            row.addWidget(control, 1)
        self.build(self._controls["code"])
        row.insertWidget(0, self._controls["code"], 1)
        self._column.insertWidget(1, holder)

    def _codes(self, line: Line) -> QWidget:
        """Create a combo box of nearby countries' currencies; any other code can be typed."""
        own = self.session.services.currency()
        codes = {code: code for code in currencies(vat_countries()) if code != own}
        made = SearchCombo(line, (codes,))
        made.activated.connect(self._on_edited)
        return made

    def refresh(self) -> None:
        """Show the drafts if there are any, otherwise the project's value."""
        drafts, value = self.session.drafts, self.value()
        message = ""
        for name, _, entry, _ in _PARTS:
            draft = drafts.get(f"{self.path}.{name}")
            line = self.lines[name]
            words = draft.text if draft else entry.write(getattr(value, name, None), i18n.current())
            if line.text() != words and not (line.hasFocus() and draft is None and value is not None):
                line.setText(words)
            message = message or (draft.message if draft else "")
            set_property(self._controls[name], "invalid", bool(draft and draft.message))
        self.say(message)

    def _on_edited(self) -> None:
        texts = {name: self.lines[name].text() for name in self.lines}
        read, wrong = self._read(texts)
        if not wrong and read is not None:
            try:
                project = change_terms(self.session.project, currency=read or None)
            except REFUSALS as error:
                wrong = {"code": refusal(error)}
            else:
                for name in texts:
                    self.session.drop_draft(f"{self.path}.{name}")
                self.session.change(project, self.name, self.path)
                self.refresh()
                return
        missing = tr("enter all three: code, rate and date")
        for name, text in texts.items():
            message = wrong.get(name, "" if wrong or text.strip() else missing)
            self.session.keep_draft(f"{self.path}.{name}", Draft(text, message, self.name))
        self.refresh()

    def _read(self, texts: dict[str, str]) -> tuple[dict[str, Any] | None, dict[str, str]]:
        """Return the parsed values (None if incomplete) and the error messages by subfield."""
        values: dict[str, Any] = {}
        wrong: dict[str, str] = {}
        for name, _, entry, _ in _PARTS:
            try:
                values[name] = entry.parse(texts[name], i18n.current())
            except InputFault as error:
                wrong[name] = refusal(error)
        given = {name: value for name, value in values.items() if value is not None}
        complete = not given or len(given) == len(OfferCurrency.model_fields)
        return (given if complete else None), wrong
