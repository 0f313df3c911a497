"""The Sizing view: storage, cores and memory as bars, beside the ports and the sizing basis."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QScrollArea, QWidget

from wizard.choices.configurator.rows import shown_site
from wizard.choices.design.main_findings import summarise_deviations
from wizard.choices.results.explaining import explain_capacity, explain_need
from wizard.choices.results.sizing_bars import column_heading
from wizard.choices.sites.site_loss import describe_standby
from wizard.documents.wording.formatting import Formatter
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.findings import SITE_LINKS_RULE
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE
from wizard.model.results.sizing_basis import sizing_basis
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import SizingColumn
from wizard.model.values.text import Text
from wizard.ui.configurator.basis_card import BasisCard
from wizard.ui.configurator.capacity_card import ROW_PADDING, CapacityCard, SizingCard, StepButton
from wizard.ui.configurator.details import DetailView
from wizard.ui.configurator.ports_card import PortsCard
from wizard.ui.configurator.site_choice import SiteChoice
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_label, not_none
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.results.explainer import FigureExplainer
from wizard.ui.widgets.results.explanation import ExplanationPopup
from wizard.ui.widgets.results.figure_button import FigureButton

_GAP: Final = 10
_MIN_SIDE_WIDTH: Final = 330
_MIN_SITE_WIDTH: Final = 260


class _StepExplainer(FigureExplainer):
    """Explains a bar of the shown cluster, which need not be the fullest one."""

    def _show(self, popup: ExplanationPopup, figure: FigureButton) -> None:
        assert isinstance(figure, StepButton)
        assessment = self._session.assessment
        if assessment is None or assessment.chosen is None or not figure.isVisible():
            popup.dismiss()
            return
        _, cluster = shown_site(assessment.chosen, self._session.navigation.pin_scope)
        explain = explain_need if figure.kind == "need" else explain_capacity
        formatter = Formatter(current_language(), assessment.currency)
        title = localise(column_heading(figure.column))
        popup.show_explanation(title, explain(assessment, cluster, figure.column), formatter)
        self._dimmer.refresh()


class SizingView(DetailView):
    """How the cluster that the hardware rows describe gets from installed to required, and on which basis."""

    site_selected = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.setProperty("role", "")  # It holds cards, and is none itself.
        self.body.setContentsMargins(0, 0, 0, 0)
        self.site_choice = SiteChoice(session, "sized-site", tr("Cluster to show"))
        self.site_choice.setMinimumWidth(_MIN_SITE_WIDTH)
        self.site_choice.chosen.connect(self.site_selected)
        self.body.addWidget(self.site_choice, 0, Qt.AlignmentFlag.AlignLeft)
        self.pools = [self._create_card()]
        self.cores = self._create_card()
        self.memory = self._create_card()
        self.notes = SizingCard(tr("Prerequisites and notes"))
        self.ports = PortsCard()
        self.basis = BasisCard()
        self.basis.step_chosen.connect(session.navigation.step_requested)
        self._compute = ResponsiveColumns(2, gaps=(_GAP, _GAP))
        self._compute.add(self.cores)
        self._compute.add(self.memory)
        self._no_pool = Card(tr("Storage"), localise(UNSPECIFIED_STORAGE_NOTICE))
        self._no_pool.body.addStretch()
        self._further_pools = ResponsiveColumns(1, gaps=(_GAP, _GAP), fill=True)
        self._columns = ResponsiveColumns(2, _MIN_SIDE_WIDTH, gaps=(_GAP, _GAP), weights=(2, 1), fill=True)
        for card in (self.pools[0], self._no_pool, self.ports, self._further_pools, self._compute, self.basis):
            self._columns.add(card, span=2 if card is self._further_pools else 1)
        for widget in (self._columns, self.notes):
            self.add(widget)
            widget.hide()  # until it is filled

    @cached_property
    def explainer(self) -> FigureExplainer:
        """Opens the calculations above the page, so that they do not scroll with it."""
        page: QWidget = self
        while not isinstance(page, QScrollArea):
            page = not_none(page.parentWidget())
        return _StepExplainer(self.session, page)

    def _create_card(self) -> CapacityCard:
        card = CapacityCard()
        card.row_added.connect(self._on_row_added)
        return card

    def _on_row_added(self, row: StepButton) -> None:
        self.explainer.attach(row)

    def refresh_in_steps(self, assessment: Assessment, formatter: Formatter) -> WorkSteps:
        """Show the chosen design."""
        if (design := assessment.chosen) is None:
            return
        _, cluster = shown_site(design, self.session.navigation.pin_scope)
        self.site_choice.show_design(design)
        columns = [column for table in sizing_tables(cluster, assessment) for column in table.columns]
        self._show_pools([column for column in columns if column.resource == "storage"])
        yield
        self._show_compute([column for column in columns if column.resource != "storage"])
        yield
        self.ports.show_cluster(cluster)
        project = self.session.assessed_project or self.session.project
        self.basis.show_facts(sizing_basis(project, assessment, design))
        self._show_notes([note for note in _notes(assessment, design) if note is not None])
        self._columns.show()
        for grid in (self._further_pools, self._compute, self._columns):
            grid.arrange_widgets()
        self.explainer.refresh()

    def _show_pools(self, columns: Sequence[SizingColumn]) -> None:
        while len(self.pools) < len(columns):
            card = self._create_card()
            self._further_pools.add(card)
            self.pools.append(card)
        for card, column in zip(self.pools, columns, strict=False):
            card.show_column(column)
        for number, card in enumerate(self.pools):
            card.setVisible(number < len(columns))
        self._no_pool.setVisible(not columns)
        self._further_pools.setVisible(len(columns) > 1)

    def _show_compute(self, columns: Sequence[SizingColumn]) -> None:
        for column in columns:
            card = self.cores if column.resource == "cores" else self.memory
            card.show_column(column)
        self._compute.setVisible(bool(columns))

    def _show_notes(self, notes: Sequence[Text]) -> None:
        clear_layout(self.notes.lines)
        for note in notes:
            label = create_label(f"{localise(note).removesuffix('.')}.", "quiet", wrap=True)
            label.setContentsMargins(ROW_PADDING, 2, ROW_PADDING, 2)
            self.notes.lines.addWidget(label)
        self.notes.setVisible(bool(notes))


def _notes(assessment: Assessment, design: Design) -> Iterator[Text | None]:
    yield from (finding.text for finding in design.findings if finding.key == SITE_LINKS_RULE)
    arrays = filter(None, (cluster.array for cluster in design.configuration.clusters))
    if any(pool.spares for array in arrays for pool in array.pools):
        yield Text("The storage system’s hot spares are not part of its raw capacity.")
    yield describe_standby(design)
    yield summarise_deviations(assessment)
