"""Step 8: the chosen design, the reasons for it and the comparison with other topologies."""

from __future__ import annotations

from collections.abc import Iterator
from typing import cast

from PySide6.QtCore import QModelIndex
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QWidget

from wizard.documents.drawings.capacity import capacity_scene
from wizard.documents.drawings.descriptions import topology_alt_text
from wizard.documents.drawings.rack import build_rack_elevations, rack_alt_text, rack_scene
from wizard.documents.drawings.scene import Scene, TextMeasurer
from wizard.documents.drawings.topology import SCENE_WIDTH, topology_scene
from wizard.documents.drawings.topology_graph import build_topology_graph
from wizard.documents.formatting import Formatter
from wizard.flow.offer.accepted_warnings import unaccepted_findings
from wizard.flow.results.explaining import describe_capacity_limit
from wizard.flow.results.exploring import recommended_key_figures
from wizard.flow.results.outcome import describe_choice, offered_solution, offered_solution_name
from wizard.flow.results.pins import pinned_fields, with_standard
from wizard.model.assessment import Assessment, Design, JudgedTopology
from wizard.model.calculation import Calculation
from wizard.model.failures import ASSUMED_CABLING_NOTICE
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.pools import UNSPECIFIED_STORAGE_NOTICE
from wizard.model.project import Topology
from wizard.model.standard import STANDARD_LABELS, DesignStandard
from wizard.model.text import Text
from wizard.ui.models.grid import RECORD_ROLE
from wizard.ui.models.records import RecordColumn
from wizard.ui.pages.comparison import TopologyComparison
from wizard.ui.pages.variants import PriceSensitivityCard, VariantsPanel
from wizard.ui.pages.verdict import ResultPage
from wizard.ui.pages.whatif import WhatIfCard
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_button, create_label
from wizard.ui.widgets.graphics.diagram_tabs import DiagramTabs
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.graphics.zoom import SceneBuilder
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.results.findings import FindingList
from wizard.ui.widgets.results.placeholder import MissingResultCard, explain_missing_result
from wizard.ui.widgets.source_label import SourceLabel
from wizard.ui.widgets.tables.records import RecordsTable

_MIN_RACK_WIDTH = 110.0
"""Width of a rack in points at which its machine names are legible."""
_MAX_DIAGRAM_HEIGHT = 2400.0
"""Height in points up to which every machine is drawn individually; the user zooms in to read it."""


class RecommendationPage(ResultPage):
    """Shows the chosen design, or another topology selected from the comparison."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("Recommendation"), Text("{nothing}", nothing=""))
        self._selected_topology: Topology | None = None
        self._formatter = Formatter(i18n.current_language(), "EUR")
        session.explored.connect(self._on_explored)
        session.replaced.connect(self._on_project_replaced)
        session.explorer.changed.connect(self._on_progress)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the cards for the design, its variants and its calculations."""
        yield self._build_placeholder()
        self.variants = VariantsPanel(self.session)
        self.variants.standard_chosen.connect(self._on_standard_chosen)
        yield self.variants
        self.deviations = Notice()
        yield self.deviations
        yield self._build_topology_card()
        self.whatif = WhatIfCard(self.session)
        yield self.whatif
        yield self._build_capacity_card()
        self.sensitivity_card = PriceSensitivityCard()
        yield self.sensitivity_card
        yield self._build_comparison_card()
        yield self._build_findings_card()
        yield self._build_calculations_card()

    def build_in_steps(self) -> WorkSteps:
        """Build the page, then start exploring variants now that the results can be displayed."""
        yield from super().build_in_steps()
        self.session.explorer.set_wanted(self.isVisible() and self._shows_search)

    def _build_placeholder(self) -> Card:
        self._placeholder = MissingResultCard(self.session)
        self._placeholder.step_chosen.connect(self.step_requested)
        return self._placeholder

    def _build_topology_card(self) -> Card:
        card = self._topology_card = Card(tr("Topology"))
        drill_button = self._drill_button = create_button(tr("Failure drill …"), name="drill")
        drill_button.clicked.connect(self._on_drill)
        card.header.addWidget(drill_button)
        self.diagrams = DiagramTabs({"topology": tr("Networks"), "rack": tr("Racks")})
        card.add(self.diagrams)
        self._cabling_note = create_label(localise(ASSUMED_CABLING_NOTICE), "caption", wrap=True)
        card.add(self._cabling_note)
        return card

    def _build_capacity_card(self) -> Card:
        card = self._capacity_card = Card(tr("Storage, from raw to usable"))
        self.capacity_chart = SceneWidget(tr("Capacity diagram"))
        self.limit_label = create_label("", "caption", wrap=True)
        card.add(self.capacity_chart)
        card.add(self.limit_label)
        return card

    def _build_comparison_card(self) -> Card:
        self._comparison_card = Card(tr("All topologies"))
        self.comparison = TopologyComparison()
        self.comparison.topology_chosen.connect(self._on_topology_chosen)
        self._comparison_card.add(self.comparison)
        return self._comparison_card

    def _build_findings_card(self) -> Card:
        card = self._findings_card = Card(tr("Warnings and advice"))
        self._findings = FindingList()
        card.add(self._findings)
        self._no_findings = create_label(tr("No findings."), "quiet")
        card.add(self._no_findings)
        return card

    def _build_calculations_card(self) -> Card:
        card = self._calculations_card = Card(
            tr("Why these figures?"), tr("Select a figure to see its formula, inputs and source.")
        )
        fields = (
            RecordColumn[Calculation](Text("Figure"), _calculation_title),
            RecordColumn[Calculation](Text("Result"), self._format_result, 190, numeric=True),
        )
        self.calculations: RecordsTable[Calculation] = RecordsTable(tr("Calculations"), fields, max_rows=8)
        self.calculations.selectionModel().currentRowChanged.connect(self._on_calculation_selected)
        self.formula = create_label("", wrap=True)
        self.formula.setAccessibleName(tr("Formula, inputs and source"))
        card.add(self.calculations)
        self.source_label = SourceLabel()
        card.add(self.formula)
        card.add(self.source_label)
        return card

    # --- display ------------------------------------------------------------------------------------------------------

    def refresh_in_steps(self) -> WorkSteps:
        """Show the latest assessment."""
        yield from super().refresh_in_steps()
        assessment = self.session.assessment
        self.session.explorer.set_wanted(self.isVisible() and self._shows_search)
        judged = self._displayed_topology(assessment)
        design = judged.design if judged else offered_solution(assessment)
        self._show_cards(assessment, design)
        self._show_deviations(design)
        self._update_header(assessment, judged)
        for panel in (self.variants, self.sensitivity_card):
            panel.setVisible(False)
        if assessment is None:
            return
        self._formatter = Formatter(i18n.current_language(), assessment.currency)
        if self._shows_search:
            self._show_exploration(assessment)
        yield
        if design is not None:
            yield from self._show_design_in_steps(assessment, design)
        if self._shows_search:
            yield from self.comparison.refresh_in_steps(assessment, judged.id if judged else None, self._formatter)

    @property
    def _shows_search(self) -> bool:
        """Whether variants and other topologies apply: the search selected the design, or completed its pins."""
        assessment = self.session.assessment
        if assessment is None or assessment.offers_recommendation:
            return True
        return assessment.is_specified and self.session.project.configuration is None

    def _show_cards(self, assessment: Assessment | None, design: Design | None) -> None:
        for card in (self._findings_card, self._calculations_card):
            card.setVisible(design is not None)
        self._topology_card.setVisible(design is not None and bool(design.nodes))
        for widget in (self._drill_button, self._capacity_card):
            widget.setVisible(design is not None and design.has_nodes)
        self._comparison_card.setVisible(assessment is not None and self._shows_search)
        self._placeholder.setVisible(assessment is None)
        self.whatif.refresh()
        self.whatif.setVisible(
            bool(pinned_fields(self.session.project)) if assessment is None else assessment.extension is None
        )

    def _on_drill(self) -> None:
        judged = self._displayed_topology(self.session.assessment)
        self.session.drill_requested.emit(judged and judged.id)

    def _on_project_replaced(self) -> None:
        self._selected_topology = None

    def _displayed_topology(self, assessment: Assessment | None) -> JudgedTopology | None:
        """Return the proposal on display, or None if fixed hardware or an extension is shown."""
        if assessment is None or not assessment.offers_recommendation:
            return None
        if (
            self._selected_topology is not None
            and (selected := assessment.judged(self._selected_topology)).design is not None
        ):
            return selected
        self._selected_topology = None
        return assessment.best

    def _update_header(self, assessment: Assessment | None, judged: JudgedTopology | None) -> None:
        if assessment is None:
            self.title.setText(tr("Recommendation"))
            self.set_lead("")
            fallback = tr("No recommendation yet: enter VMs or import an inventory.")
            self._placeholder.show_reason(explain_missing_result(self.session, fallback))
            return
        name = TOPOLOGY_LABELS[judged.id] if judged else offered_solution_name(assessment)
        self.title.setText(localise(name) or tr("No topology meets every requirement"))
        lead = localise(describe_choice(assessment))
        if judged is not None and judged.id is not assessment.recommended:
            lead = tr("Not the recommended design. {ranking}", ranking=localise(judged.ranking))
        self.set_lead(" ".join(filter(None, (lead, localise(self.session.explain_total_difference())))))

    def _show_design_in_steps(self, assessment: Assessment, design: Design) -> WorkSteps:
        formatter = self._formatter

        def build_capacity_scene(measure: TextMeasurer, width: float) -> Scene:
            return capacity_scene(design.storage, formatter, measure, width)

        if design.nodes:
            self.diagrams.show_diagrams(_design_diagrams(design, formatter))
        self._cabling_note.setVisible(design.has_assumed_cabling)
        yield
        self.capacity_chart.setVisible(design.storage.specified)
        limit = localise(UNSPECIFIED_STORAGE_NOTICE)
        if design.storage.specified:
            self.capacity_chart.show_scene(build_capacity_scene)
            limit = localise(describe_capacity_limit(design.storage))
        self.limit_label.setText(limit)
        self.limit_label.setVisible(bool(limit))
        yield
        open_findings = unaccepted_findings(self.session.project.offer, design.findings)
        shown_above = (*design.blockers, *(assessment.existing.findings if assessment.existing else ()))
        remaining = [finding for finding in open_findings if finding not in shown_above]
        self._no_findings.setVisible(not open_findings)
        self._findings_card.setVisible(bool(remaining) or not open_findings)
        yield from self._findings.refresh_in_steps(remaining)
        yield
        self.calculations.show_records((*design.calculations, *assessment.calculations))

    def _on_standard_chosen(self, standard: DesignStandard) -> None:
        title = Text("Design standard: {name}", name=STANDARD_LABELS[standard])
        self.session.apply_change(with_standard(self.session.project, standard), title)

    def _show_deviations(self, design: Design | None) -> None:
        texts = [deviation.text for deviation in design.deviations] if design else []
        self.deviations.setVisible(bool(texts))
        self.deviations.set_message(
            "advice", tr("Deviations from the design standard"), "\n".join(map(localise, texts))
        )

    def _show_exploration(self, assessment: Assessment) -> None:
        """Show the variants, if exploration has found some or is still running."""
        exploration = assessment.exploration
        recommended = (exploration.recommended if exploration else None) or recommended_key_figures(
            self.session.project, assessment
        )
        self.variants.setVisible(recommended is not None or (exploration is not None and bool(exploration.relaxation)))
        self.variants.show_assessment(assessment, recommended, self._formatter)
        self.variants.show_progress()
        self.sensitivity_card.setVisible(exploration is not None)
        if exploration is not None:
            self.sensitivity_card.show_exploration(exploration, self._formatter)

    @guard_exceptions
    def showEvent(self, event: QShowEvent) -> None:
        """Explore variants while the page is visible."""
        super().showEvent(event)
        self.session.explorer.set_wanted(self.is_built and self._shows_search)

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """Stop exploring variants."""
        super().hideEvent(event)
        self.session.explorer.set_wanted(False)

    def _on_explored(self) -> None:
        if self.is_live and self.session.assessment is not None and self._shows_search:
            self._show_exploration(self.session.assessment)

    def _on_progress(self) -> None:
        if self.is_live:
            self.variants.show_progress()

    def _format_result(self, calculation: Calculation) -> str:
        return self._formatter.value_with_unit(calculation.result, calculation.unit)

    def _on_calculation_selected(self, current: QModelIndex) -> None:
        calculation = cast("Calculation | None", current.data(RECORD_ROLE))
        assessment = self.session.assessment
        if calculation is None or assessment is None:
            self.formula.setText("")
            self.source_label.show_sources()
            return
        inputs = "\n".join(f"{name} = {self._format_input(value)}" for name, value in calculation.inputs.items())
        self.formula.setText("\n".join(filter(None, (calculation.formula, inputs))))
        self.source_label.show_sources(*((rule, assessment.rule_sources.get(rule, "–")) for rule in calculation.rules))

    def _format_input(self, value: object) -> str:
        return self._formatter.value_with_unit(value, "")

    def _on_topology_chosen(self, topology: Topology) -> None:
        self._selected_topology = topology
        self.refresh()
        self.verticalScrollBar().setValue(0)


def _calculation_title(calculation: Calculation) -> str:
    return localise(calculation.title)


def _design_diagrams(design: Design, formatter: Formatter) -> dict[str, tuple[str, SceneBuilder, float]]:
    """Return the diagrams of a design: its cabling and, if it has racks, the rack layout."""
    rack_layouts = build_rack_elevations(design, formatter)

    def build_topology_scene(measure: TextMeasurer, width: float) -> Scene:
        return topology_scene(design, formatter, measure, width, _MAX_DIAGRAM_HEIGHT)

    def build_rack_scene(measure: TextMeasurer, width: float) -> Scene:
        return rack_scene(rack_layouts, formatter, measure, width, len(rack_layouts))

    description = topology_alt_text(build_topology_graph(design, formatter), formatter)
    diagrams: dict[str, tuple[str, SceneBuilder, float]] = {
        "topology": (description, build_topology_scene, SCENE_WIDTH)
    }
    if rack_layouts:
        diagrams["rack"] = (
            rack_alt_text(rack_layouts, formatter),
            build_rack_scene,
            _MIN_RACK_WIDTH * len(rack_layouts),
        )
    return diagrams
