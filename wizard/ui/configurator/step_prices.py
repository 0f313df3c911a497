"""What minus and plus in the hardware rows would add to the total."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QSizePolicy, QVBoxLayout, QWidget

from wizard.choices.configurator.row_prices import RowPrice, price_steps
from wizard.model.results.change_pricing import ChangePricer
from wizard.ui.configurator.editing import RowEditing
from wizard.ui.configurator.fields import StepperField, format_row_price
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.text.i18n import current_language, escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.results.figure_button import ElidedLabel

_Prices = Mapping[tuple[str, int], RowPrice]
_PINS_WITH_CAPTION: Final = ("nodes_per_site", "memory_per_node")
"""The other rows are filled by their lists, so only their buttons' tooltips have the prices."""


class _PriceLine(ElidedLabel):
    elide_mode = Qt.TextElideMode.ElideLeft  # The price at its end matters most.


class StepCaption(QWidget):
    """A line for minus and one for plus. It takes only the room that its row has left, so it moves nothing."""

    def __init__(self) -> None:
        super().__init__()
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Ignored)
        self.lines = {direction: create_label("", "caption", widget=_PriceLine()) for direction in (-1, 1)}
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        for line in self.lines.values():
            line.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            column.addWidget(line)


class StepPrices(QObject):
    """Prices the steps of the visible rows in the background."""

    def __init__(self, editing: RowEditing, fields: Mapping[str, StepperField], card: QWidget) -> None:
        super().__init__(card)
        self._editing = editing
        self._fields = fields
        self._card = card
        self._priced_rows: tuple[str | None, list[str]] = (None, [])
        """The cluster and its rows."""
        self.captions = {pin: StepCaption() for pin in _PINS_WITH_CAPTION}
        no_prices: _Prices = {}
        self.pricer = BackgroundPricer(editing.session, self._price, no_prices, card)
        self.pricer.priced.connect(self._show_prices)

    def refresh(self) -> None:
        """Show the prices that are known, and start again if other rows or another site are shown."""
        pins = [pin for pin, field in self._fields.items() if field.isVisibleTo(self._card) and field.isEnabled()]
        rows = (self._editing.session.navigation.pin_scope.cluster, pins if self._editing.design else [])
        if rows != self._priced_rows:
            self._priced_rows = rows
            self.pricer.discard()
        self.pricer.update()
        self._show_prices()

    def _price(self, pricer: ChangePricer) -> Iterator[_Prices]:
        _, pins = self._priced_rows
        return price_steps(pricer, self._editing.editor(), pins)

    def _show_prices(self) -> None:
        for pin, field in self._fields.items():
            descriptions = []
            for direction, button in ((-1, field.minus_button), (1, field.plus_button)):
                price = self.pricer.prices.get((pin, direction))
                summary = self._summarise(pin, price)
                effects = "" if price is None else localise(price.describe_effects())
                description = "\n".join(filter(None, (summary, effects)))
                button.setToolTip(escape_tooltip(description) if description else "")
                button.setAccessibleDescription(description)
                descriptions.append(summary if price is not None else "")
                if pin in self.captions:
                    line = self.captions[pin].lines[direction]
                    line.setText(summary)
                    line.setToolTip(button.toolTip())
                    has_blocker = price is not None and price.change.obstacle is not None
                    set_style_property(line, "level", "warning" if has_blocker else "")
            field.describe_steps("; ".join(filter(None, descriptions)))

    def _summarise(self, pin: str, price: RowPrice | None) -> str:
        """Return the next value with its price; nothing if the row is at its limit."""
        _, pins = self._priced_rows
        if price is None:
            return "…" if pin in pins else ""
        if price.design is None:
            return ""
        value = self._fields[pin].entry.to_text(price.value, current_language())
        if pin == "nodes_per_site":
            value = tr("{n:node|nodes}", n=price.value)
        return f"{value}: {format_row_price(price)}"
