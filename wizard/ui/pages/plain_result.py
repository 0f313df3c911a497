"""Result of a self-assessment: the suggested design, its practical consequences and its approximate price."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.drawings.sketch import sketch_scene
from wizard.documents.offer.everyday import consequences, sentence
from wizard.documents.words import Voice
from wizard.model.assessment import Design
from wizard.model.text import Text
from wizard.ui.pages.verdict import ResultPage
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import GAP, Card, button, clear, label
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.results.extension_cards import roughly
from wizard.ui.widgets.results.placeholder import Missing, why_none
from wizard.ui.widgets.survey.concessions import ConcessionList

_PICTURE: Final = 300
"""Width of the sketch beside the text [px]."""


class PlainResultPage(ResultPage):
    """Describes the suggested design in plain language."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session, Text("Our recommendation"), Text("A first, non-binding estimate. It is not an offer.")
        )
        self.keep_readable()

    def cards(self) -> Iterator[QWidget]:
        """Yield the placeholder, the summary card and the price card."""
        self.card = Card(tr("In brief"))
        drill = button(tr("What happens when something fails?"), name="drill")
        drill.clicked.connect(lambda: self.session.drill_wanted.emit(None))
        self.card.head.addWidget(drill)
        self._words = QVBoxLayout()
        self._words.setSpacing(6)
        self.picture = Drawing(tr("Topology diagram"))
        self.picture.setFixedWidth(_PICTURE)
        row = QHBoxLayout()
        row.setSpacing(2 * GAP)
        row.addLayout(self._words, 1)
        seen = QVBoxLayout()
        seen.setSpacing(6)
        seen.addWidget(self.picture)
        legend = tr(
            "Filled boxes: your servers. Empty boxes: machines for backups and other tasks. Above them: the network."
        )
        self.legend = label(legend, "caption", wrap=True)
        self.legend.setFixedWidth(_PICTURE)
        seen.addWidget(self.legend)
        seen.addStretch(1)
        row.addLayout(seen)
        self.card.body.addLayout(row)
        self.missing = Missing(self.session)
        self.missing.step_chosen.connect(self.step_requested)
        self.price_card = Card(tr("Estimated price"))
        self.price = label("", "price")
        self.price.setObjectName("price-band")
        self.price_words = label("", "quiet", wrap=True)
        self.price_card.add(self.price)
        self.price_card.add(self.price_words)
        self.concessions = ConcessionList(self.session)
        self.concessions.step_chosen.connect(self.step_requested)
        self.follow(self.concessions)
        self.price_card.add(self.concessions)
        yield self.missing
        yield self.card
        yield self.price_card

    def showing(self) -> Steps:
        """Show the latest suggestion, or the reason why there is none."""
        yield from super().showing()
        clear(self._words)
        assessment = self.session.assessment
        if assessment is not None and assessment.extension is not None:
            for other in (self.missing, self.card, self.price_card):
                other.hide()
            return
        best = assessment.best if assessment is not None else None
        design = best.design if best is not None else None
        self.missing.setVisible(design is None)
        for card in (self.card, self.price_card):
            card.setVisible(design is not None)
        if best is None or design is None:
            reason = why_none(self.session, tr("Enter what you run today, and the recommendation will appear here."))
            if assessment is not None:
                reason = tr("No design meets all of these requirements. Your partner can advise where to compromise.")
            self.missing.tell(reason)
            return
        self._words.addWidget(label(shown(sentence(best.id)), "name", wrap=True))
        for words in consequences(design):
            self._words.addWidget(label(shown(words), wrap=True))
        self._words.addStretch(1)
        self._show_picture(design)
        self._show_price(design)

    def _show_picture(self, design: Design) -> None:
        voice = Voice(i18n.current(), design.price.currency)
        # A fleet's sketch draws each site as one box, so the machine legend does not apply.
        self.legend.setVisible(not design.per_site)
        self.picture.show_scene(lambda measure, width: sketch_scene(design, voice, measure, width))

    def _show_price(self, design: Design) -> None:
        price = design.price
        self.price.setText(roughly(price))
        years = tr("{n:year|years}", n=price.years)
        self.price_words.setText(
            tr(
                "Servers, network, backup and annual software fees over {years}, excluding VAT and installation.",
                years=years,
            )
        )
