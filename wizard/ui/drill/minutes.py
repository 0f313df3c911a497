"""Expected annual downtime: its range, causes, parameters and exclusions."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QProgressBar, QVBoxLayout, QWidget

from wizard.documents.drill_words import LEFT_OUT, MINUTES, cause_minutes
from wizard.model.failures import Downtime
from wizard.ui.state.session import Session
from wizard.ui.text import screen_reader
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import GAP, Card, button, clear, label
from wizard.ui.widgets.fields.rules import RulesCard
from wizard.ui.widgets.scroll import ScrollPage


class MinutesPage(ScrollPage):
    """The downtime estimate with its editable parameters.

    The parameters are project rules, so the offer has the same figures and lists each change.
    """

    def __init__(self, session: Session, found: Downtime) -> None:
        super().__init__()
        self.setAccessibleName(shown(MINUTES))
        self.range, self._words, self._causes = label("", "title", wrap=True), label("", wrap=True), QGridLayout()
        self.model = button(tr("Show the model"), name="downtime-model")
        self._causes.setHorizontalSpacing(GAP)
        self._causes.setColumnStretch(0, 1)
        result, without = Card(shown(MINUTES)), Card(shown(LEFT_OUT))
        result.head.addWidget(self.model)
        result.add(self.range)
        result.add(self._words)
        result.body.addSpacing(6)
        result.body.addLayout(self._causes)
        for text in found.left_out:
            without.add(label(shown(text), wrap=True))
        self.rules = RulesCard(session, session.services.rulebook(), found.parameters)
        self.rules.refresh()
        session.project_changed.connect(self.rules.refresh)
        inner = QWidget()
        row = QHBoxLayout(inner)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(GAP)
        for cards, stretch in (((result, without), 2), ((self.rules,), 3)):
            column = QVBoxLayout()
            for card in cards:
                column.addWidget(card)
            column.addStretch(1)
            row.addLayout(column, stretch)
        self.setWidget(inner)

    def tell(self, found: Downtime) -> None:
        """Show the latest downtime estimate."""
        minutes = found.minutes_per_year
        self.say(tr("{low} to {high} min", low=minutes.low, high=minutes.high), shown(found.text))
        self.model.setEnabled(True)
        whole = sum(one.minutes for one in found.causes) or 1
        for row, one in enumerate(found.causes):
            bar = QProgressBar(textVisible=False, value=round(100 * one.minutes / whole))
            bar.setFixedWidth(90)
            bar.setAccessibleName(shown(one.title))
            self._causes.addWidget(label(shown(one.title), wrap=True), row, 0)
            self._causes.addWidget(bar, row, 1)
            amount = label(tr("{minutes} min", minutes=cause_minutes(one)), "amount")
            self._causes.addWidget(amount, row, 2, Qt.AlignmentFlag.AlignRight)

    def say(self, headline: str, words: str) -> None:
        """Show a headline and description, and clear the causes."""
        self.range.setText(headline)
        self._words.setText(words)
        self.model.setEnabled(False)
        clear(self._causes)
        if self.isVisible():
            screen_reader.say(headline, "downtime")
