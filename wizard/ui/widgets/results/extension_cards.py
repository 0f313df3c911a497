"""Side-by-side cards for the options to extend or replace the existing servers, one of which is selected."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout

from wizard.choices.current_setup.upgrade_prices import price_upgrade_options, upgrade_change
from wizard.choices.current_setup.verdict import UpgradeOption, unpriced_items_note, upgrade_options
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    Card,
    clear_layout,
    create_button,
    create_label,
    create_separator,
    set_style_property,
)
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.results.price import format_amount

_MIN_CARD_WIDTH: Final = 240


class ExtensionCard(Card):
    """The price, runway and requirements of one extension option."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._choice: UpgradeOption | None = None
        self.title = create_label("", "name", wrap=True)
        self.price = create_label("", "price")
        self._price_note = create_label("", "caption", wrap=True)
        self._lines = QVBoxLayout()
        self.body.setSpacing(6)
        for widget in (self.title, self.price, self._price_note):
            self.add(widget)
        self.body.addLayout(self._lines)
        self.body.addSpacing(6)
        self.body.addStretch(1)
        # The button stays visible once the option is selected, so that it keeps the focus.
        self.select_button = create_button(tr("Select"))
        self.select_button.clicked.connect(self._on_select)
        self.body.addWidget(self.select_button, 0, Qt.AlignmentFlag.AlignLeft)

    def show_choice(self, choice: UpgradeOption) -> None:
        """Show an extension option; its price follows."""
        self._choice = choice
        price = choice.price
        title = localise(choice.title)
        set_style_property(self, "chosen", choice.chosen)
        self.title.setText(title)

        price_notes = tr("Over {n:year|years}, net", n=price.years), localise(unpriced_items_note(choice.bill))
        self._price_note.setText("\n".join(filter(None, price_notes)))
        clear_layout(self._lines)
        for name, value in choice.lines:
            self._add_line(localise(name), localise(value))
        self.select_button.setObjectName(f"take-{choice.way or 'new'}")
        self.select_button.setText(f"✓ {tr('Selected')}" if choice.chosen else tr("Select"))
        lines = (f"{localise(name)}: {localise(value)}" for name, value in choice.lines)
        self.select_button.setAccessibleDescription(". ".join(filter(None, (*price_notes, *lines))))
        self.setAccessibleName(title)

    def show_price(self, change: PricedChange | None) -> None:
        """Show the total that the offer has with this option, once that is known."""
        assessment = self._session.assessment
        if change is None or change.total_net is None or assessment is None:
            self.price.setText("…")
        else:
            self.price.setText(format_amount(change.total_net, assessment))
        action = self.select_button.text().removeprefix("✓ ")
        self.select_button.setAccessibleName(f"{action}: {self.title.text()}, {self.price.text()}")

    def _add_line(self, name: str, value: str) -> None:
        row = QHBoxLayout()
        value_label = create_label(value, wrap=True)
        value_label.setAlignment(Qt.AlignmentFlag.AlignRight)
        row.addWidget(create_label(name, "quiet"), 0, Qt.AlignmentFlag.AlignTop)
        row.addWidget(value_label, 1)
        self._lines.addWidget(create_separator())
        self._lines.addLayout(row)

    def _on_select(self) -> None:
        if self._choice is not None and not self._choice.chosen:
            self._session.apply_choice(upgrade_change(self._choice))


class ExtensionCards(ResponsiveColumns):
    """One card for each way to extend the servers that are kept."""

    def __init__(self, session: Session) -> None:
        super().__init__(4, _MIN_CARD_WIDTH, gaps=(12, 12), fill=True)
        self._session = session
        self._cards: list[ExtensionCard] = []
        self._options: list[UpgradeOption] = []
        no_prices: Mapping[str, PricedChange] = {}
        self.pricer = BackgroundPricer(session, _price_options, no_prices, self)
        self.pricer.priced.connect(self._show_prices)

    def show_assessment(self, assessment: Assessment) -> None:
        """Show the extensions, if the project keeps its servers."""
        is_kept = self._session.project.existing.keep_nodes
        options = self._options = [option for option in upgrade_options(assessment) if is_kept and option.way]
        while len(self._cards) < len(options):
            self._cards.append(ExtensionCard(self._session))
            self.add(self._cards[-1])
        for card, choice in zip(self._cards, options, strict=False):
            card.show_choice(choice)
        for number, card in enumerate(self._cards):
            card.setVisible(number < len(options))
        self.arrange_widgets()
        self.setVisible(bool(options))
        self._show_prices()

    def _show_prices(self) -> None:
        for card, option in zip(self._cards, self._options, strict=False):
            card.show_price(self.pricer.prices.get(option.way or ""))


def _price_options(pricer: ChangePricer) -> Iterator[Mapping[str, PricedChange]]:
    yield {change.key: change for _, change in price_upgrade_options(pricer)}
