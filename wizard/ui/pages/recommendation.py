"""Step 8: the recommended design, the reasons for it and the comparison with other topologies."""

from __future__ import annotations

from collections.abc import Iterator
from typing import cast

from PySide6.QtCore import QModelIndex
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QWidget

from wizard.documents.drawings.capacity import capacity_scene
from wizard.documents.drawings.plan import plan
from wizard.documents.drawings.rack import rack_scene, rack_words, racks
from wizard.documents.drawings.scene import Measure, Scene
from wizard.documents.drawings.scenes import WIDTH, topology_scene
from wizard.documents.drawings.words import topology_words
from wizard.documents.words import Voice
from wizard.flow.offer.accepted_warnings import still_open
from wizard.flow.results.explaining import limiting
from wizard.flow.results.exploring import own_figures
from wizard.flow.results.pins import pinned, taken
from wizard.model.assessment import Assessment, Design, JudgedTopology
from wizard.model.calculation import Calculation
from wizard.model.exploration import Variant
from wizard.model.names import TOPOLOGIES
from wizard.model.project import Topology
from wizard.model.text import Text
from wizard.ui.models.grid import RECORD_ROLE
from wizard.ui.models.records import Field
from wizard.ui.pages.comparison import Comparison
from wizard.ui.pages.variants import Levers, Variants
from wizard.ui.pages.verdict import ResultPage
from wizard.ui.pages.whatif import WhatIf
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, button, label
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.graphics.pictures import Pictures
from wizard.ui.widgets.graphics.zoom import Make
from wizard.ui.widgets.origin import Origin
from wizard.ui.widgets.results.findings import Findings
from wizard.ui.widgets.results.placeholder import Missing, why_none
from wizard.ui.widgets.tables.records import RecordsTable

_RACK_POINTS = 110.0
"""Width of a rack in points at which its machine names are legible."""
_ROOM = 2400.0
"""Height in points up to which every machine is drawn individually; the user zooms in to read it."""


class RecommendationPage(ResultPage):
    """Shows the recommended design, or another topology selected from the comparison."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("Recommendation"), Text("{nothing}", nothing=""))
        self._chosen: Topology | None = None
        self._voice = Voice(i18n.current(), "EUR")
        self._cards: list[Card] = []
        session.explored.connect(self._on_explored)
        session.replaced.connect(self._on_replaced)
        session.explorer.changed.connect(self._on_progress)

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for the design, its variants and its calculations."""
        yield self._notice_card()
        self.variants = Variants(self.session.explorer)
        self.variants.taken.connect(self._on_taken)
        yield self.variants
        yield self._topology_card()
        self.whatif = WhatIf(self.session)
        yield self.whatif
        yield self._capacity_card()
        self.levers = Levers()
        yield self.levers
        yield self._comparison_card()
        yield self._findings_card()
        yield self._calculations_card()

    def build(self) -> Steps:
        """Build the page, then start exploring variants now that the results can be displayed."""
        yield from super().build()
        self.session.explorer.want(self.isVisible() and not self._extends)

    def _notice_card(self) -> Card:
        self._missing = Missing(self.session)
        self._missing.step_chosen.connect(self.step_requested)
        return self._missing

    def _topology_card(self) -> Card:
        card = Card(tr("Topology"))
        drill = button(tr("Failure drill …"), name="drill")
        drill.clicked.connect(self._on_drill)
        card.head.addWidget(drill)
        self.pictures = Pictures({"topology": tr("Networks"), "rack": tr("Racks")})
        card.add(self.pictures)
        self._cards.append(card)
        return card

    def _capacity_card(self) -> Card:
        card = Card(tr("Storage, from raw to usable"))
        self.capacity = Drawing(tr("Capacity diagram"))
        self.limit = label("", "caption", wrap=True)
        card.add(self.capacity)
        card.add(self.limit)
        self._cards.append(card)
        return card

    def _comparison_card(self) -> Card:
        self._comparison_box = Card(tr("All topologies"))
        self.comparison = Comparison()
        self.comparison.chosen.connect(self._on_chosen)
        self._comparison_box.add(self.comparison)
        return self._comparison_box

    def _findings_card(self) -> Card:
        card = Card(tr("Warnings and advice"))
        self._findings = Findings()
        card.add(self._findings)
        self._no_findings = label(tr("No findings."), "quiet")
        card.add(self._no_findings)
        self._cards.append(card)
        return card

    def _calculations_card(self) -> Card:
        card = Card(tr("Why these figures?"), tr("Select a figure to see its formula, inputs and source."))
        fields = (
            Field[Calculation](Text("Figure"), _title),
            Field[Calculation](Text("Result"), self._result, 190, numeric=True),
        )
        self.calculations: RecordsTable[Calculation] = RecordsTable(tr("Calculations"), fields, most_rows=8)
        self.calculations.selectionModel().currentRowChanged.connect(self._on_calculation)
        self.formula = label("", wrap=True)
        self.formula.setAccessibleName(tr("Formula, inputs and source"))
        card.add(self.calculations)
        self.origin = Origin()
        card.add(self.formula)
        card.add(self.origin)
        self._cards.append(card)
        return card

    # --- display ------------------------------------------------------------------------------------------------------

    def showing(self) -> Steps:
        """Show the latest assessment."""
        yield from super().showing()
        assessment = self.session.assessment
        self.session.explorer.want(self.isVisible() and not self._extends)
        if self._extends:
            for other in (*self._cards, self._comparison_box, self._missing, self.whatif, self.variants, self.levers):
                other.hide()
            return
        judged = self._judged(assessment)
        design = judged.design if judged else None
        for card in self._cards:
            card.setVisible(design is not None)
        self._comparison_box.setVisible(assessment is not None)
        self._missing.setVisible(assessment is None)
        self._say(assessment, judged)
        self.whatif.refresh()
        self.whatif.setVisible(assessment is not None or bool(pinned(self.session.project)))
        for part in (self.variants, self.levers):
            part.setVisible(False)
        if assessment is None:
            return
        self._voice = Voice(i18n.current(), assessment.currency)
        self._show_exploration(assessment)
        yield
        if design is not None:
            yield from self._show_design(assessment, design)
        yield from self.comparison.show_assessment(assessment, judged.id if judged else None, self._voice)

    @property
    def _extends(self) -> bool:
        """Whether the existing servers are kept, in which case no new design is shown or explored."""
        return self.session.assessment is not None and self.session.assessment.extension is not None

    def _on_drill(self) -> None:
        judged = self._judged(self.session.assessment)
        self.session.drill_wanted.emit(judged and judged.id)

    def _on_replaced(self) -> None:
        self._chosen = None

    def _judged(self, assessment: Assessment | None) -> JudgedTopology | None:
        if assessment is None:
            return None
        if self._chosen is not None and (chosen := assessment.judged(self._chosen)).design is not None:
            return chosen
        self._chosen = None
        return assessment.best

    def _say(self, assessment: Assessment | None, judged: JudgedTopology | None) -> None:
        if assessment is None:
            self.title.setText(tr("Recommendation"))
            self.say_lead("")
            nothing = tr("No recommendation yet: enter VMs or import an inventory.")
            self._missing.tell(why_none(self.session, nothing))
            return
        self.title.setText(shown(TOPOLOGIES[judged.id]) if judged else tr("No topology meets every requirement"))
        words = shown(assessment.recommendation)
        if judged is not None and judged.id is not assessment.recommended:
            words = tr("Not the recommended design. {ranking}", ranking=shown(judged.ranking))
        self.say_lead(" ".join(filter(None, (words, shown(self.session.parts_alone())))))

    def _show_design(self, assessment: Assessment, design: Design) -> Steps:
        voice = self._voice

        def capacity(measure: Measure, width: float) -> Scene:
            return capacity_scene(design.storage, voice, measure, width)

        self.pictures.show_pictures(_pictures(design, voice))
        yield
        self.capacity.show_scene(capacity)
        limit = shown(limiting(design.storage))
        self.limit.setText(limit)
        self.limit.setVisible(bool(limit))
        yield
        found = still_open(self.session.project.offer, design.findings)
        self._no_findings.setVisible(not found)
        yield from self._findings.showing(found)
        yield
        self.calculations.show_records((*design.calculations, *assessment.calculations))

    def _on_taken(self, variant: Variant) -> None:
        session = self.session
        # The variant is only valid for the project as it was assessed.
        if session.project is session.assessed_project:
            session.change(taken(session.project, variant), variant.title)

    def _show_exploration(self, assessment: Assessment) -> None:
        """Show the variants, if exploration has found some or is still running."""
        found = assessment.exploration
        own = (found.recommended if found else None) or own_figures(self.session.project, assessment)
        self.variants.setVisible(own is not None or (found is not None and bool(found.variants)))
        self.variants.show_assessment(assessment, own, self._voice)
        self.variants.show_progress()
        self.levers.setVisible(found is not None)
        if found is not None:
            self.levers.show_exploration(found, self._voice)

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Explore variants while the page is visible."""
        super().showEvent(event)
        self.session.explorer.want(self.made and not self._extends)

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:
        """Stop exploring variants."""
        super().hideEvent(event)
        self.session.explorer.want(False)

    def _on_explored(self) -> None:
        if self.live and self.session.assessment is not None and not self._extends:
            self._show_exploration(self.session.assessment)

    def _on_progress(self) -> None:
        if self.live:
            self.variants.show_progress()

    def _result(self, calculation: Calculation) -> str:
        return self._voice.figure(calculation.result, calculation.unit)

    def _on_calculation(self, current: QModelIndex) -> None:
        calculation = cast("Calculation | None", current.data(RECORD_ROLE))
        assessment = self.session.assessment
        if calculation is None or assessment is None:
            self.formula.setText("")
            self.origin.tell()
            return
        inputs = "\n".join(f"{name} = {self._input(value)}" for name, value in calculation.inputs.items())
        self.formula.setText("\n".join(filter(None, (calculation.formula, inputs))))
        self.origin.tell(*((rule, assessment.rule_sources.get(rule, "–")) for rule in calculation.rules))

    def _input(self, value: object) -> str:
        return self._voice.figure(value, "")

    def _on_chosen(self, topology: Topology) -> None:
        self._chosen = topology
        self.refresh()
        self.verticalScrollBar().setValue(0)


def _title(calculation: Calculation) -> str:
    return shown(calculation.title)


def _pictures(design: Design, voice: Voice) -> dict[str, tuple[str, Make, float]]:
    """Return the diagrams of a design: its cabling and, if it has racks, the rack layout."""
    stands = racks(design, voice)

    def topology(measure: Measure, width: float) -> Scene:
        return topology_scene(design, voice, measure, width, _ROOM)

    def rack(measure: Measure, width: float) -> Scene:
        return rack_scene(stands, voice, measure, width, len(stands))

    words = topology_words(plan(design, voice), voice)
    found: dict[str, tuple[str, Make, float]] = {"topology": (words, topology, WIDTH)}
    if stands:
        found["rack"] = (rack_words(stands, voice), rack, _RACK_POINTS * len(stands))
    return found
