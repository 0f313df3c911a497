"""The designs that can be chosen, with their prices; and in a fold, why the other topologies are impossible."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.results.outcome import topology_verdict
from wizard.model.labels.names import TOPOLOGY_LABELS, VERDICT_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment, JudgedTopology
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design_names import design_headline
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.values.judgement import Verdict
from wizard.model.values.money import ZERO
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    create_button,
    create_label,
    create_separator,
    set_style_property,
    suspend_layout_and_painting,
)
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.priced_choices import format_difference
from wizard.ui.widgets.results.price import format_amount

_NAME_WIDTH: Final = 270
_PRICE_WIDTH: Final = 190


class _TopologyRow(QWidget):
    """One topology: its name, what it gains or loses or why it is impossible, and its price."""

    def __init__(self, topology: Topology) -> None:
        super().__init__()
        self.topology = topology
        self._name = create_label(localise(TOPOLOGY_LABELS[topology]), "label", wrap=True)
        self._size = create_label("", "caption")
        self._verdict = create_label("", "caption")
        self._reasons = create_label("", "quiet", wrap=True)
        self._price = create_label("", "amount")
        self._offered = create_label(tr("offered"), "caption")
        self.select_button = create_button(tr("Select"), "link", name=f"take-{topology}")
        self.select_button.setAccessibleName(tr("Select: {name}", name=self._name.text()))
        self.select_button.setProperty("topology", str(topology))
        for label in (self._name, self._verdict):
            label.setBuddy(self)
        row = QHBoxLayout()
        row.setSpacing(16)
        row.addWidget(_column(_NAME_WIDTH, Qt.AlignmentFlag(0), self._name, self._size, self._verdict))
        row.addWidget(self._reasons, 1, Qt.AlignmentFlag.AlignTop)
        row.addWidget(
            _column(_PRICE_WIDTH, Qt.AlignmentFlag.AlignRight, self._price, self._offered, self.select_button)
        )
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(row)
        column.addWidget(create_separator())

    def show_topology(
        self, assessment: Assessment, priced: PricedChange | None, offered: Topology | None, *, is_chosen: bool
    ) -> None:
        """Show the verdict, and the offer's total with this topology as far as it is known."""
        judged = assessment.judged(self.topology)
        verdict = topology_verdict(judged, assessment, priced)
        keeps_servers = assessment.chosen is not None and assessment.chosen.keeps_servers
        can_choose = verdict is not Verdict.EXCLUDED and not keeps_servers
        design = None if priced is None else priced.design
        self._size.setText("" if design is None else localise(design_headline(design)))
        self._verdict.setText(_describe_verdict(judged, assessment, verdict, is_chosen=is_chosen))
        set_style_property(self._verdict, "level", "good" if verdict is Verdict.FITS else "warning")
        self._verdict.setVisible(bool(self._verdict.text()))
        self._size.setVisible(can_choose)
        self._price.setVisible(can_choose)
        if priced is None:
            self._price.setText("…")
            self._reasons.setText("\n".join(localise(reason.text) for reason in judged.reasons))
        else:
            self._price.setText(_format_price(priced, assessment) if can_choose else "")
            self._reasons.setText(_describe_priced(priced, assessment))
        self._offered.setVisible(self.topology is offered)
        self.select_button.setVisible(can_choose and self.topology is not offered)
        # Give screen readers the row as one sentence; they would skip a reason already read for another topology.
        labels = (self._name, self._verdict, self._price)
        facts = ", ".join(label.text() for label in labels if not label.isHidden())
        self._reasons.setAccessibleName(f"{facts}: {self._reasons.text()}")


class TopologyComparison(QWidget):
    """One row per possible topology, the best first."""

    topology_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._possible = QVBoxLayout()
        self.fold = CollapsibleSection("", name="impossible-topologies")
        self.fold.hide()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(self._possible)
        column.addWidget(self.fold)
        self._rows: dict[Topology, _TopologyRow] = {}

    def show_topologies(
        self,
        assessment: Assessment,
        prices: Mapping[Topology, PricedChange],
        offered: Topology | None,
        *,
        is_chosen: bool,
    ) -> None:
        """Show every topology. One whose price shows that it cannot be built goes into the fold.

        Once the user has chosen a topology, none is called recommended.
        """
        impossible = 0
        with suspend_layout_and_painting(self):
            for row in self._rows.values():
                self._possible.removeWidget(row)
                self.fold.body.removeWidget(row)
            for judged in sorted(assessment.topologies, key=lambda judged: (judged.rank is None, judged.rank or 0)):
                priced = prices.get(judged.id)
                is_possible = topology_verdict(judged, assessment, priced) is not Verdict.EXCLUDED
                impossible += not is_possible
                row = self._rows.get(judged.id) or self._create_row(judged.id)
                (self._possible if is_possible else self.fold.body).addWidget(row)
                row.show_topology(assessment, priced, offered, is_chosen=is_chosen)
                row.show()
            self.fold.set_title(tr("{n:topology is|topologies are} not possible", n=impossible))
            # These topologies are those of one cluster, so a fleet's own would be listed as impossible.
            self.fold.setVisible(impossible > 0 and offered is not Topology.FLEET)

    def _create_row(self, topology: Topology) -> _TopologyRow:
        row = self._rows[topology] = _TopologyRow(topology)
        row.select_button.clicked.connect(self._on_select)
        return row

    def _on_select(self) -> None:
        self.topology_chosen.emit(Topology(self.sender().property("topology")))


def _column(width: int, alignment: Qt.AlignmentFlag, *widgets: QWidget) -> QWidget:
    column = QWidget()
    column.setMinimumWidth(width)
    layout = QVBoxLayout(column)
    layout.setContentsMargins(0, 0, 0, 0)
    layout.setSpacing(0)
    for widget in widgets:
        layout.addWidget(widget, 0, alignment)
    layout.addStretch(1)
    return column


def _format_price(priced: PricedChange, assessment: Assessment) -> str:
    total = format_amount(priced.total_net or ZERO, assessment)
    return f"{total} ({format_difference(priced)})" if priced.difference_net else total


def _describe_verdict(judged: JudgedTopology, assessment: Assessment, verdict: Verdict, *, is_chosen: bool) -> str:
    if judged.design is not None and judged.design.missed_requirements:
        return tr("closest match")
    if verdict is Verdict.OVER_BUDGET:
        return localise(VERDICT_LABELS[verdict])
    if judged.id is assessment.recommended and judged.rank == 1 and not is_chosen:
        return tr("recommended")
    return ""


def _describe_priced(priced: PricedChange, assessment: Assessment) -> str:
    texts = [priced.details]
    if priced.design is not None:
        if assessment.chosen is None or priced.design.licences_to_buy_net != assessment.chosen.licences_to_buy_net:
            texts.append(separate_licence_note(priced.design, partial(format_amount, assessment=assessment)))
        texts.extend(priced.design.missed_requirements)
    return "\n".join(localise(text) for text in texts if text is not None)
