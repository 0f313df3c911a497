"""Side-by-side cards for the options to extend or replace the existing servers, one of which is selected."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout

from wizard.documents.offer.everyday import price_band
from wizard.documents.words import Voice
from wizard.flow.results.verdict import Choice, choices, unpriced, with_way
from wizard.model.assessment import Assessment, DesignPrice
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, button, clear, label, rule, set_property
from wizard.ui.widgets.columns import Columns

_LEAST: Final = 240


def roughly(price: DesignPrice) -> str:
    """Format a price as the range quoted in a self-assessment."""
    band, number = price_band(price.total_net), i18n.current().number
    return tr("{low} to {high} {currency}", low=number(band.low), high=number(band.high), currency=price.currency)


class WayCard(Card):
    """The price, runway and requirements of one extension option."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._choice: Choice | None = None
        self.title, self.price = label("", "name", wrap=True), label("", "price", wrap=session.plain)
        self._terms = label("", "caption", wrap=True)
        self._lines = QVBoxLayout()
        self.body.setSpacing(6)
        for part in (self.title, self.price, self._terms):
            self.add(part)
        self.body.addLayout(self._lines)
        self.body.addSpacing(6)
        self.body.addStretch(1)
        # The button stays visible once the option is selected, so that it keeps the focus.
        self.take = button(tr("Select"))
        self.take.clicked.connect(self._on_take)
        self.body.addWidget(self.take, 0, Qt.AlignmentFlag.AlignLeft)

    def show_choice(self, choice: Choice, voice: Voice) -> None:
        """Show an extension option."""
        self._choice, price, title = choice, choice.price, shown(choice.title)
        set_property(self, "chosen", choice.chosen)
        self.title.setText(title)
        self.price.setText(roughly(price) if self._session.plain and price.total_net else voice.money(price.total_net))
        terms = tr("Over {n:year|years}, excl. VAT", n=price.years), shown(unpriced(choice.bill))
        self._terms.setText("\n".join(filter(None, terms)))
        clear(self._lines)
        for name, words in choice.lines:
            self._add_line(shown(name), shown(words))
        self.take.setObjectName(f"take-{choice.way or 'new'}")
        self.take.setText(f"✓ {tr('Selected')}" if choice.chosen else tr("Select"))
        self.take.setAccessibleName(f"{self.take.text().removeprefix('✓ ')}: {title}, {self.price.text()}")
        lines = (f"{shown(name)}: {shown(words)}" for name, words in choice.lines)
        self.take.setAccessibleDescription(". ".join(filter(None, (*terms, *lines))))
        self.setAccessibleName(title)

    def _add_line(self, name: str, words: str) -> None:
        row, said = QHBoxLayout(), label(words, wrap=True)
        said.setAlignment(Qt.AlignmentFlag.AlignRight)
        row.addWidget(label(name, "quiet"), 0, Qt.AlignmentFlag.AlignTop)
        row.addWidget(said, 1)
        self._lines.addWidget(rule())
        self._lines.addLayout(row)

    def _on_take(self) -> None:
        if self._choice is not None and not self._choice.chosen:
            self._session.change(with_way(self._session.project, self._choice.way), self._choice.title)


class Ways(Columns):
    """One card per extension option."""

    def __init__(self, session: Session) -> None:
        super().__init__(4, _LEAST, gaps=(12, 12), fill=True)
        self._session = session
        self._cards: list[WayCard] = []

    def show_assessment(self, assessment: Assessment, voice: Voice) -> None:
        """Show the extensions and the option to buy everything new."""
        found = choices(assessment)
        while len(self._cards) < len(found):
            self._cards.append(WayCard(self._session))
            self.add(self._cards[-1])
        for card, choice in zip(self._cards, found, strict=False):
            card.show_choice(choice, voice)
        for number, card in enumerate(self._cards):
            card.setVisible(number < len(found))
        self.arrange()
        self.setVisible(bool(found))
