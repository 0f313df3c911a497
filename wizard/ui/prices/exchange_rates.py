"""The exchange rates of the edited catalogue."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.values.exchange import MissingRate
from wizard.model.values.text import Text
from wizard.prices.currencies import describe_rate, other_currencies, with_rate
from wizard.ui.prices.catalogue_editor import CatalogueEditor
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, DateCodec, DecimalCodec, describe_input_error
from wizard.ui.widgets.base import create_button, create_label, set_style_property
from wizard.ui.widgets.text_edits import LineEdit

_RATE_CODEC = DecimalCodec(large=True)
_DATE_CODEC = DateCodec()


class _RateRow(QWidget):
    """The rate of one currency. An empty date means today, and an empty rate removes it."""

    applied = Signal()

    def __init__(self, source: str, editor: CatalogueEditor, today: Callable[[], date]) -> None:
        super().__init__()
        self._source = source
        self._editor = editor
        self._today = today
        self._shown: Text | None = None
        self.label = create_label("", wrap=True)
        self._target = create_label("")
        self.rate = LineEdit()
        self.day = LineEdit()
        button = create_button(tr("Apply rate"), name=f"rate-{source}")
        button.clicked.connect(self._apply)
        for edit, name, title in ((self.rate, "value", tr("Rate")), (self.day, "date", tr("Rate date"))):
            edit.setObjectName(f"rate-{source}-{name}")
            edit.setAccessibleName(f"{source}: {title}")
            edit.setFixedWidth(120)
            edit.returnPressed.connect(self._apply)
        self.rate.setPlaceholderText(tr("Rate"))
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.label, 1)
        for widget in (create_label(f"1 {source} ="), self.rate, self._target, self.day, button):
            row.addWidget(widget)

    def show_rate(self, missing: MissingRate | None) -> None:
        catalogue = self._editor.catalogue
        language = i18n.current_language()
        stated = describe_rate(catalogue, self._source)
        known = catalogue.rates.between(self._source, catalogue.currency)
        is_needed = missing is not None and known is None
        self.label.setText(localise(missing.statement if missing and is_needed else stated))
        set_style_property(self.rate, "invalid", is_needed)
        self._target.setText(catalogue.currency)
        self.day.setPlaceholderText(_DATE_CODEC.to_text(self._today(), language))
        if stated != self._shown:
            rate = known.rate if known is not None and known.source == self._source else None
            self.rate.setText(_RATE_CODEC.to_text(rate, language))
            self.day.clear()
        self._shown = stated

    def _apply(self) -> None:
        language = i18n.current_language()
        try:
            rate = _RATE_CODEC.parse(self.rate.text(), language)
            day = _DATE_CODEC.parse(self.day.text(), language)
            catalogue = with_rate(self._editor.catalogue, self._source, rate, day or self._today())
        except INPUT_ERRORS as error:
            self.label.setText(describe_input_error(error))
            set_style_property(self.rate, "invalid", True)
            return
        self._editor.apply_change(catalogue, Text("Exchange rate for {code}", code=self._source))
        self.applied.emit()


class ExchangeRateRows(QWidget):
    """One row for each other currency of the catalogue or the offer; hidden if there is none."""

    applied = Signal()

    def __init__(self, editor: CatalogueEditor, today: Callable[[], date]) -> None:
        super().__init__()
        self._editor = editor
        self._today = today
        self._rows: dict[str, _RateRow] = {}
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)

    def show_rates(self, missing: tuple[MissingRate, ...], *, only_missing: bool = False) -> None:
        """Show the catalogue's rates, and why those that are missing are needed."""
        catalogue = self._editor.catalogue
        needed = {rate.source: rate for rate in missing if rate.target == catalogue.currency}
        sources = dict.fromkeys(needed if only_missing else (*other_currencies(catalogue), *needed))
        for source in sources:
            if source not in self._rows:
                self._rows[source] = _RateRow(source, self._editor, self._today)
                self._rows[source].applied.connect(self.applied)
                self._column.addWidget(self._rows[source])
            self._rows[source].show_rate(needed.get(source))
        for source, row in self._rows.items():
            row.setVisible(source in sources)
        self.setVisible(bool(sources))
