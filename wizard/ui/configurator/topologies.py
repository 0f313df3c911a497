"""Comparison of the twelve topologies: verdict, price and reasons for exclusion."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QLabel, QVBoxLayout, QWidget

from wizard.documents.formatting import Formatter
from wizard.flow.results.outcome import topology_verdict
from wizard.model.labels.names import TOPOLOGY_LABELS, VERDICT_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment, JudgedTopology
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.values.judgement import Verdict
from wizard.model.values.money import ZERO
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    clear_layout,
    create_button,
    create_label,
    create_separator,
    set_style_property,
    suspend_layout_and_painting,
)
from wizard.ui.widgets.glossary import GlossaryButton
from wizard.ui.widgets.results.price import format_amount

_ROWS_PER_STEP = 4
_VERDICT_LEVELS = {Verdict.FITS: "good", Verdict.OVER_BUDGET: "warning", Verdict.EXCLUDED: "advice"}


class _PricedRow(NamedTuple):
    """The labels of a topology that change when its price arrives."""

    name: str
    verdict: QLabel
    reasons: QLabel
    price: QLabel


class TopologyComparison(QWidget):
    """One row per topology, ranked best first, followed by the excluded ones."""

    topology_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(6)
        self._grid.setColumnStretch(1, 1)
        self._grid.setColumnMinimumWidth(0, 224)
        self._cache_key: tuple[object, ...] = ()
        self._assessment: Assessment | None = None
        self._can_choose = True
        self._rows: dict[Topology, _PricedRow] = {}

    def show_prices(self, prices: Mapping[Topology, PricedChange]) -> None:
        """Show the offer's total with each topology and the verdict on it, as far as it is known."""
        assessment = self._assessment
        if assessment is None:
            return
        for topology, row in self._rows.items():
            priced = prices.get(topology)
            row.price.setText("…")
            if priced is not None:
                can_be_built = priced.design is not None and priced.total_net is not None
                row.price.setText(format_amount(priced.total_net or ZERO, assessment) if can_be_built else "")
                row.reasons.setText(_describe_priced(priced, assessment))
            _show_verdict(row.verdict, assessment.judged(topology), assessment, priced)
            row.reasons.setAccessibleName(f"{row.name}, {row.verdict.text()}, {row.price.text()}: {row.reasons.text()}")

    def refresh_in_steps(
        self, assessment: Assessment, offered: Topology | None, formatter: Formatter, *, can_choose: bool = True
    ) -> WorkSteps:
        """Rebuild the rows in event-loop steps; their prices follow with :meth:`show_prices`."""
        self._can_choose = can_choose
        key = (assessment, offered, formatter.language.code)
        if key == self._cache_key:
            return
        self._cache_key = ()
        self._assessment = assessment
        self._rows = {}
        clear_layout(self._grid)
        ranked = sorted(assessment.topologies, key=lambda judged: (judged.rank is None, judged.rank or 0))
        with suspend_layout_and_painting(self):
            for number, judged in enumerate(ranked):
                if number:
                    self._grid.addWidget(create_separator(), 2 * number - 1, 0, 1, 3)
                self._add_topology_row(2 * number, judged, assessment, is_offered=judged.id is offered)
                if number % _ROWS_PER_STEP == 0:
                    yield
            # The last rows added become visible in the next step.
            yield
        self._cache_key = key

    def _add_topology_row(self, row: int, judged: JudgedTopology, assessment: Assessment, *, is_offered: bool) -> None:
        top = Qt.AlignmentFlag.AlignTop
        name_column = QVBoxLayout()
        name_column.setSpacing(0)
        title_row = QHBoxLayout()
        title_row.setSpacing(4)
        heading = create_label(localise(TOPOLOGY_LABELS[judged.id]), "label", wrap=True)
        title_row.addWidget(heading, 1)
        glossary_button = GlossaryButton(TOPOLOGY_LABELS[judged.id], *(reason.text for reason in judged.reasons))
        glossary_button.setAccessibleDescription(heading.text())
        title_row.addWidget(glossary_button, 0, top)
        name_column.addLayout(title_row)
        verdict_label = create_label("", "caption")
        _show_verdict(verdict_label, judged, assessment, None)
        name_column.addWidget(verdict_label)
        name_column.addStretch(1)
        self._grid.addLayout(name_column, row, 0)
        reasons_label = create_label("\n".join(localise(reason.text) for reason in judged.reasons), "quiet", wrap=True)
        self._grid.addWidget(reasons_label, row, 1, top)
        # Give screen readers the row as one sentence; they would skip a reason already read for another topology.
        reasons_label.setAccessibleName(f"{heading.text()}, {verdict_label.text()}: {reasons_label.text()}")
        for widget in (heading, verdict_label):
            widget.setBuddy(self)
        if judged.design is None or not self._can_choose:
            return
        price_column = QVBoxLayout()
        price_column.setSpacing(0)
        price = create_label("", "amount")
        self._rows[judged.id] = _PricedRow(heading.text(), verdict_label, reasons_label, price)
        price_column.addWidget(price, 0, Qt.AlignmentFlag.AlignRight)
        price_column.addLayout(self._build_select_link(judged, is_offered=is_offered))
        self._grid.addLayout(price_column, row, 2, top)

    def _build_select_link(self, judged: JudgedTopology, *, is_offered: bool) -> QHBoxLayout:
        row = QHBoxLayout()
        row.addStretch(1)
        if is_offered:
            row.addWidget(create_label(tr("offered"), "caption"))
            return row
        select_button = create_button(tr("Select"), "link", name=f"take-{judged.id}")
        select_button.setAccessibleName(tr("Select: {name}", name=localise(TOPOLOGY_LABELS[judged.id])))
        select_button.setProperty("topology", str(judged.id))
        select_button.clicked.connect(self._on_select)
        row.addWidget(select_button)
        return row

    def _on_select(self) -> None:
        sender = self.sender()
        if sender is not None:
            self.topology_chosen.emit(Topology(sender.property("topology")))


def _show_verdict(label: QLabel, judged: JudgedTopology, assessment: Assessment, priced: PricedChange | None) -> None:
    verdict = topology_verdict(judged, assessment, priced)
    text = localise(VERDICT_LABELS[verdict])
    if judged.design is not None and judged.design.missed_requirements:
        text = tr("closest match")
    elif judged.id is assessment.recommended and judged.rank == 1:  # otherwise the user has chosen it
        text = tr("recommended")
    label.setText(text)
    set_style_property(label, "level", _VERDICT_LEVELS[verdict])


def _describe_priced(priced: PricedChange, assessment: Assessment) -> str:
    texts = [priced.details]
    if priced.design is not None:
        texts.append(separate_licence_note(priced.design, partial(format_amount, assessment=assessment)))
        texts.extend(priced.design.missed_requirements)
    return "\n".join(localise(text) for text in texts if text is not None)
