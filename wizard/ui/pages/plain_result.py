"""Result of a self-assessment: the suggested design, its practical consequences and its approximate price."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.drawings.sketch import sketch_scene
from wizard.documents.formatting import Formatter
from wizard.documents.offer.plain_language import approximate_duration, describe_consequences, describe_design_plainly
from wizard.flow.results.outcome import describe_misses, offered_solution
from wizard.model.assessment import Design
from wizard.model.licence_notes import licence_note
from wizard.model.text import Text
from wizard.ui.guided.concessions import ConcessionList
from wizard.ui.pages.verdict import ResultPage
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import CARD_GAP, Card, clear_layout, create_button, create_label, not_none
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.results.extension_cards import format_price_range
from wizard.ui.widgets.results.placeholder import MissingResultCard, explain_missing_result

_SKETCH_WIDTH: Final = 300
"""Width of the sketch beside the text [px]."""


class PlainResultPage(ResultPage):
    """Describes the suggested design in plain language."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session, Text("Our recommendation"), Text("A first, non-binding estimate. It is not an offer.")
        )
        self.limit_to_readable_width()
        self.dim_while_outdated(self)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the placeholder, the summary card and the price card."""
        self.summary_card = Card(tr("In brief"))
        drill_button = create_button(tr("What happens when something fails?"), name="drill")
        drill_button.clicked.connect(self.session.drill_requested)
        self.summary_card.header.addWidget(drill_button)
        self._text_column = QVBoxLayout()
        self._text_column.setSpacing(6)
        self.sketch = SceneWidget(tr("Topology diagram"))
        self.sketch.setFixedWidth(_SKETCH_WIDTH)
        row = QHBoxLayout()
        row.setSpacing(2 * CARD_GAP)
        row.addLayout(self._text_column, 1)
        sketch_column = QVBoxLayout()
        sketch_column.setSpacing(6)
        sketch_column.addWidget(self.sketch)
        legend = tr(
            "Filled boxes: your servers. Empty boxes: machines for backups and other tasks. Above them: the network."
        )
        self.legend = create_label(legend, "caption", wrap=True)
        self.legend.setFixedWidth(_SKETCH_WIDTH)
        sketch_column.addWidget(self.legend)
        sketch_column.addStretch(1)
        row.addLayout(sketch_column)
        self.summary_card.body.addLayout(row)
        self.placeholder = MissingResultCard(self.session)
        self.placeholder.step_chosen.connect(self.step_requested)
        self.price_card = Card(tr("Estimated price"))
        self.price = create_label("", "price")
        self.price.setObjectName("price-band")
        self.price_note = create_label("", "quiet", wrap=True)
        self.price_card.add(self.price)
        self.price_card.add(self.price_note)
        self.concessions = ConcessionList(self.session)
        self.concessions.step_chosen.connect(self.step_requested)
        self.register_refreshable(self.concessions)
        self.price_card.add(self.concessions)
        yield self.placeholder
        yield self.summary_card
        yield self.price_card

    def refresh_in_steps(self) -> WorkSteps:
        """Show the latest suggestion, or the reason why there is none."""
        yield from super().refresh_in_steps()
        clear_layout(self._text_column)
        assessment = self.session.assessment
        design = offered_solution(assessment)
        self.placeholder.setVisible(design is None)
        self.summary_card.setVisible(design is not None)
        self.price_card.setVisible(design is not None and bool(design.price.total_net))
        if design is None:
            reason = explain_missing_result(
                self.session, tr("Enter what you run today, and the recommendation will appear here.")
            )
            if assessment is not None:
                reason = tr("No design meets all of these requirements. Your partner can advise where to compromise.")
            self.placeholder.show_reason(reason)
            return
        for miss in describe_misses(self.session.assessed_project or self.session.project, not_none(assessment)):
            label = create_label(localise(miss), "label", wrap=True)
            label.setProperty("level", "warning")
            self._text_column.addWidget(label)
        self._text_column.addWidget(create_label(localise(describe_design_plainly(design)), "name", wrap=True))
        for consequence in (*describe_consequences(design), *_describe_site_data_loss(design)):
            self._text_column.addWidget(create_label(localise(consequence), wrap=True))
        self._text_column.addStretch(1)
        self._show_sketch(design)
        self._show_price(design)

    def _show_sketch(self, design: Design) -> None:
        formatter = Formatter(i18n.current_language(), design.price.currency)
        # A fleet's sketch draws each site as one box, so the machine legend does not apply.
        self.legend.setVisible(design.has_nodes and not design.per_site)
        self.sketch.setVisible(bool(design.nodes))
        self.sketch.show_scene(lambda measure, width: sketch_scene(design, formatter, measure, width))

    def _show_price(self, design: Design) -> None:
        price = design.price
        self.price.setText(format_price_range(price))
        years = tr("{n:year|years}", n=price.years)
        note = Text("Servers, network, backup and annual software fees over {years}, excluding VAT and installation.")
        if design.keeps_servers:
            note = Text("Additional hardware and annual software fees over {years}, excluding VAT and installation.")
        licences = licence_note(design, Formatter(i18n.current_language(), price.currency).money)
        self.price_note.setText("\n".join(map(localise, filter(None, (note.filled(years=years), licences)))))


def _describe_site_data_loss(design: Design) -> Iterator[Text]:
    """Yield how much work the loss of a site costs, if that is known."""
    recovery = design.recovery
    if design.blockers:
        return
    if recovery.site_rpo_minutes == 0:
        yield Text("If a site is lost, saved data is not lost.")
    elif recovery.site_rpo_minutes is not None:
        text = Text("If a site is lost, at most {time} of work is lost.")
        if recovery.site_rto_minutes is None:
            text = Text("If a site is lost, at most {time} of work is lost, and new servers must be bought first.")
        yield text.filled(time=approximate_duration(recovery.site_rpo_minutes))
