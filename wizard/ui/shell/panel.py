"""The live sizing panel on the right, updated as the user types."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.drawings.scene import Measure, Scene
from wizard.documents.drawings.sketch import sketch_scene
from wizard.documents.words import Voice
from wizard.flow.offer.accepted_warnings import still_open
from wizard.flow.results.changes import changes, compute_nodes
from wizard.flow.results.explaining import explain, explain_extension
from wizard.flow.results.outcome import offered, offered_name
from wizard.flow.results.verdict import RESOURCES, findings, first, in_short, unpriced
from wizard.model.assessment import Assessment, Compute, Design, Finding, Level
from wizard.model.existing import Extension
from wizard.model.loads import used_share
from wizard.model.names import LEVELS
from wizard.model.text import Text
from wizard.ui.shell.change_summary import Changing
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tip, tr
from wizard.ui.widgets.base import Card, button, label, laid_out_once, rule, set_property, there
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.origin import named
from wizard.ui.widgets.results.figure import INSET, Bar, Figure
from wizard.ui.widgets.results.placeholder import first_is_awaited, why_none
from wizard.ui.widgets.results.why import WhyCard
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.terms import TermButton

_WIDTH: Final = 326
_SMALL_WIDTH: Final = 294
_ROOMY: Final = 1400
_MOST_FINDINGS: Final = 3

_FIGURES: Final = {
    "nodes": Text("Nodes"),
    "cores": Text("Cores after failure"),
    "memory": Text("Memory after failure"),
    "storage": Text("Storage"),
    "ports": Text("Ports per node"),
    "recovery": Text("Recovery"),
    "power": Text("Typical power"),
}


class Panel(ScrollArea):
    """Live sizing: key figures of the recommended topology, their recent changes and their explanations."""

    findings_requested = Signal()

    def __init__(self, session: Session, changing: Changing) -> None:
        super().__init__()
        self._session, self._changing = session, changing
        self._asked: Figure | None = None
        self._why: WhyCard | None = None
        self.setObjectName("panel")
        self.setFixedWidth(_WIDTH)
        self.setWidgetResizable(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        # A Tab stop, so that the arrow keys can scroll the panel even when it shows no figure.
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setAccessibleName(tr("Live sizing"))
        inner = QWidget()
        inner.setObjectName("page")
        outer = QVBoxLayout(inner)
        outer.setContentsMargins(0, 20, 14, 16)
        self.card = Card(tr("Live sizing"))
        outer.addWidget(self.card)
        outer.addStretch(1)
        self.setWidget(inner)
        self._build()
        changing.settled.connect(self._show_changes)
        session.assessed.connect(self.refresh)
        session.busy_changed.connect(self._on_busy)
        session.project_changed.connect(self._on_project)
        session.replaced.connect(self._on_replaced)
        self.refresh()

    # --- building ---------------------------------------------------------------------------------------------------

    def _build(self) -> None:
        # Figures have padding for their focus frame; indent the other widgets by the same amount.
        margins = self.card.body.contentsMargins()
        self.card.body.setContentsMargins(
            margins.left() - INSET, margins.top(), margins.right() - INSET, margins.bottom()
        )
        self.card.head.setContentsMargins(INSET, 0, INSET, 0)
        self.time = label("", "caption")
        self.card.head.addWidget(self.time)
        self.about = TermButton()
        self.card.head.addWidget(self.about)
        self.topology = label("", "name", wrap=True)
        self.topology.setObjectName("panel-topology")
        self.before = label("", "change", wrap=True)
        self.before.setObjectName("panel-before")
        self.message = label("", "quiet", wrap=True)
        self.picture = Drawing(tr("Topology diagram"))
        framed = QWidget()
        frame = QVBoxLayout(framed)
        frame.setContentsMargins(INSET, 0, INSET, 0)
        frame.addWidget(self.picture)
        self.picture_box = framed
        self.figures_box = QWidget()
        self._build_figures(QVBoxLayout(self.figures_box))
        self.findings_box = QWidget()
        self._build_findings(QVBoxLayout(self.findings_box))
        for words in (self.topology, self.before, self.message):
            line = QHBoxLayout()
            line.setContentsMargins(INSET, 0, INSET, 0)
            line.addWidget(words)
            self.card.body.addLayout(line)
        for widget in (framed, self.figures_box, self.findings_box):
            self.card.add(widget)

    def _build_figures(self, rows: QVBoxLayout) -> None:
        rows.setContentsMargins(0, 0, 0, 0)
        rows.setSpacing(0)
        self.figures = {key: Figure(key, shown(name)) for key, name in _FIGURES.items()}
        self._lines = {key: rule() for key in _FIGURES}
        self.figures["price"] = self.price_figure = Figure("price", "", "price")
        for figure in self.figures.values():
            figure.clicked.connect(self._on_why)
            rows.addWidget(figure)
            if figure is not self.price_figure:
                line = QHBoxLayout()
                line.setContentsMargins(INSET, 0, INSET, 0)
                line.addWidget(self._lines[figure.key])
                rows.addLayout(line)
        self.price_name, self.price = self.price_figure.name, self.price_figure.value
        self.price.setObjectName("panel-price")
        self.price_remark = label("", "caption", wrap=True)
        self.unsaid = label("", "caption", wrap=True)
        self.unsaid.setObjectName("panel-unsaid")
        self.bar = Bar()
        below = QVBoxLayout()
        below.setContentsMargins(INSET, 2, INSET, 0)
        below.setSpacing(4)
        below.addWidget(self.bar)
        below.addWidget(self.price_remark)
        below.addWidget(self.unsaid)
        rows.addLayout(below)

    def _build_findings(self, rows: QVBoxLayout) -> None:
        rows.setContentsMargins(INSET, 0, INSET, 0)
        rows.setSpacing(8)
        # Reuse the notices: creating and styling them on every keystroke would cost more than the rest of the panel.
        self.findings = [Notice() for _ in range(_MOST_FINDINGS)]
        for notice in self.findings:
            rows.addWidget(notice)
        self.more = button("", "link", name="more-findings")
        self.more.clicked.connect(self.findings_requested)
        rows.addWidget(self.more, 0, Qt.AlignmentFlag.AlignLeft)

    def fit(self, window_width: int) -> None:
        """Use the narrow width in a small window."""
        self.setFixedWidth(_WIDTH if window_width >= _ROOMY else _SMALL_WIDTH)

    # --- showing ----------------------------------------------------------------------------------------------------

    def refresh(self) -> None:
        """Show the newest assessment, or why there is none."""
        with laid_out_once(there(self.widget()), self.card, self.figures_box, self.findings_box):
            self._show()

    def _show(self) -> None:
        assessment = self._session.assessment
        bought = offered(assessment)
        self._show_time()
        for part in (self.figures_box, self.findings_box):
            part.setVisible(bought is not None)
        self.picture_box.setVisible(isinstance(bought, Design))
        self._show_words(assessment)
        self._show_changes()
        if assessment is not None and bought is not None:
            if isinstance(bought, Design):
                self._show_design(assessment, bought)
            else:
                self._show_extension(assessment, bought)
            self._show_price(assessment, bought)
        self._explain_again()

    def _show_only(self, keys: Container[str]) -> None:
        for key, line in self._lines.items():
            self.figures[key].setVisible(key in keys)
            line.setVisible(key in keys)

    def _show_extension(self, assessment: Assessment, way: Extension) -> None:
        voice = Voice(i18n.current(), assessment.currency)
        kept, added = (sum(one.count for one in servers) for servers in (way.kept, way.added))
        self._show_only({"nodes", *(one.resource for one in way.lasting)} if kept else ())
        self.figures["nodes"].show_figure(str(kept + added), tr("{n:retained|retained}", n=kept))
        for key, name in RESOURCES.items():
            if (scarcest := first(one for one in way.lasting if one.resource == key)) is not None:
                self.figures[key].name.setText(shown(_FIGURES[key] if scarcest.failures else name))
                self._show_use(key, scarcest.needed, scarcest.available, voice.number if key == "cores" else voice.size)
        self._show_findings(findings(assessment))

    def _show_time(self) -> None:
        milliseconds = self._session.milliseconds
        busy = self._session.busy
        self.time.setText("…" if busy else "" if milliseconds is None else tr("{n} ms", n=milliseconds))

    def _show_words(self, assessment: Assessment | None) -> None:
        name = offered_name(assessment) if assessment else None
        self.about.tell(*((name, *_FIGURES.values()) if name is not None else ()))
        if assessment is not None and name is not None:
            self.topology.setText(shown(name))
            self.message.setText(shown(in_short(assessment)))
        elif assessment is not None:
            self.topology.setText(tr("No topology fits"))
            self.message.setText(shown(assessment.recommendation))
        else:
            on_its_way = first_is_awaited(self._session)
            self.topology.setText(tr("Calculating …") if on_its_way else tr("No result yet"))
            words = tr("Enter VMs or import an inventory: the result appears here as you type.")
            self.message.setText("" if on_its_way else why_none(self._session, words))
        self.message.setVisible(bool(self.message.text()))

    def _show_design(self, assessment: Assessment, design: Design) -> None:
        voice = Voice(i18n.current(), assessment.currency)

        def sketch(measure: Measure, width: float) -> Scene:
            return sketch_scene(design, voice, measure, width)

        self._show_only(_FIGURES)
        self._show_findings(design.findings)
        # Most edits change figures but no machine or cable, so the picture is cached on those.
        self.picture.show_scene(sketch, (voice, design.nodes, design.links, design.bill, design.per_site))
        nodes = [node for node in design.nodes if node.role == "compute"]
        count = compute_nodes(design)
        others = sum(node.count for node in design.nodes) - count
        remark = tr("plus {n:other device|other devices}", n=others) if others else ""
        self.figures["nodes"].show_figure(str(count), remark)
        self.figures["nodes"].setToolTip(tip(", ".join(dict.fromkeys(node.platform_text for node in nodes))))
        self._show_compute(design.compute, voice)
        storage, power = design.storage, design.power
        self._show_use("storage", storage.needed_bytes, storage.usable_bytes, voice.size)
        self.figures["ports"].show_figure(voice.number(design.ports_per_node), _ports(design))
        rpo = design.recovery.rpo_minutes
        lost = tr("no data loss") if rpo == 0 else tr("data loss: {rpo}", rpo=voice.minutes(rpo))
        self.figures["recovery"].show_figure(voice.minutes(design.recovery.rto_minutes), lost)
        self.figures["recovery"].setToolTip(tip(shown(design.recovery.text)))
        heat = tr("{heat:number} BTU/h, {units} U", heat=power.heat_btu_per_hour, units=power.rack_units)
        self.figures["power"].show_figure(f"{voice.number(power.typical_watts)} W", heat)

    def _show_compute(self, compute: Compute, voice: Voice) -> None:
        """Show the utilisation after the planned failure, or in normal operation if none is planned."""
        planned = compute.failures_tolerated > 0
        cores, memory = self.figures["cores"], self.figures["memory"]
        cores.name.setText(tr("Cores after failure") if planned else tr("Cores"))
        memory.name.setText(tr("Memory after failure") if planned else tr("Memory"))
        if planned:
            self._show_use("cores", compute.cores_needed_after_failure, compute.cores_after_failure, voice.number)
            needed, available = compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes
        else:
            self._show_use("cores", compute.cores_needed, compute.cores_available, voice.number)
            needed, available = compute.memory_needed_bytes, compute.memory_available_bytes
        self._show_use("memory", needed, available, voice.size)

    def _show_use(self, key: str, needed: int, available: int, write: Callable[[int], str]) -> None:
        share = used_share(needed, available)
        remark = "" if share is None else tr("{share:percent}", share=share)
        self.figures[key].show_figure(
            tr("{needed} of {available}", needed=write(needed), available=write(available)), remark
        )

    def _show_price(self, assessment: Assessment, bought: Design | Extension) -> None:
        voice = Voice(i18n.current(), assessment.currency)
        years, budget = bought.price.years, assessment.budget_net
        total = self._session.total() or bought.price.total_net
        self.price_name.setText(price_over(years))
        self.price_figure.show_figure(voice.money(total))
        self.price_remark.setText(against_budget(total, budget, voice))
        said = [one.saves for one in assessment.assumptions] if isinstance(bought, Design) else [unpriced(bought.bill)]
        self.unsaid.setText("\n".join(shown(one) for one in said if one is not None))
        self.unsaid.setVisible(bool(self.unsaid.text()))
        self.bar.show_share(None if not budget else used_share(Fraction(total), Fraction(budget)))
        set_property(self.price, "level", "blocker" if budget is not None and total > budget else "")
        self.price.setAccessibleName(tr("Price: {price}", price=self.price.text()))

    def _show_findings(self, found: Iterable[Finding]) -> None:
        order = list(Level)
        findings = sorted(still_open(self._session.project.offer, found), key=lambda one: order.index(one.level))
        for number, notice in enumerate(self.findings):
            notice.setVisible(number < len(findings))
            if number < len(findings):
                finding = findings[number]
                notice.tell(finding.level, shown(LEVELS[finding.level]), shown(finding.text), terms=[finding.text])
                notice.setToolTip(tip(named(finding.source)))
        rest = len(findings) - _MOST_FINDINGS
        self.more.setVisible(rest > 0)
        self.more.setText(tr("More findings: {n}", n=rest))
        self.more.setAccessibleName(self.more.text())

    # --- changes ----------------------------------------------------------------------------------------------------

    def _show_changes(self) -> None:
        """Show the differences from the state before the current run of edits."""
        before, now, found = self._changing.before, self._changing.now, {}
        if before is not None and now is not None:
            found = changes(before[0], now[0], now[1] - before[1])
        for key, figure in self.figures.items():
            figure.show_change(shown(found.get(key)))
        self.before.setText(shown(found.get("topology")))
        self.before.setVisible("topology" in found)

    # --- explanations -----------------------------------------------------------------------------------------------

    def _on_why(self) -> None:
        figure = self.sender()
        if not isinstance(figure, Figure):
            return
        card = self._why = self._why or WhyCard(self.parentWidget() or self)
        if self._asked is figure and card.isVisible():
            card.dismiss()
            return
        self._asked = figure
        self._explain(card, figure)
        card.open_beside(figure)

    def _explain(self, card: WhyCard, figure: Figure) -> None:
        assessment = self._session.assessment
        if assessment is not None and assessment.extension is not None:
            found = explain_extension(assessment, assessment.extension, figure.key)
        elif assessment is not None and assessment.best is not None:
            found = explain(assessment, assessment.best, figure.key)
        else:
            return
        if figure is self.price_figure:
            found = replace(found, sentence=self._session.parts_alone())
        title = f"{figure.name.text()}: {figure.value.text()}"
        card.show_explanation(title, found, Voice(i18n.current(), assessment.currency))

    def _explain_again(self) -> None:
        """Keep an open explanation up to date as the figures change."""
        if self._why is not None and self._asked is not None and self._why.isVisible():
            self._explain(self._why, self._asked)

    def _on_replaced(self) -> None:
        if self._why is not None:
            self._why.dismiss()

    def _on_busy(self, busy: bool) -> None:
        self._show_time()

    def _on_project(self) -> None:
        if self._session.assessment is None:
            self.refresh()


def price_over(years: int) -> str:
    """Return the caption for an offer's net price over ``years``."""
    return tr("Price over {n:year|years}, net", n=years) if years != 1 else tr("Price over 1 year, net")


def against_budget(total: Decimal, budget: Decimal | None, voice: Voice) -> str:
    """Describe how a total compares with the budget."""
    if budget is None:
        return tr("no budget set")
    if total > budget:
        missing = voice.money(total - budget)
        return tr("{missing} over the budget of {budget}", missing=missing, budget=voice.money(budget))
    return tr("within the budget of {budget}", budget=voice.money(budget))


def _ports(design: Design) -> str:
    """Describe the Ethernet ports, then the storage ports; for a fleet, those of the site with the most."""
    most = max((one.design for one in design.per_site), key=lambda one: one.ports_per_node, default=design)
    other = [one for one in most.networks if one.connector in ("SAS", "FC")]
    speeds = Counter(one.gbps for one in most.networks if one not in other for _ in range(one.links))
    counted = [tr("{n} × {gbps} G", n=count, gbps=gbps) for gbps, count in speeds.items()]
    return _joined([*counted, *(tr("plus {n} × {kind}", n=one.links, kind=one.connector) for one in other)])


def _joined(parts: list[str]) -> str:
    return ", ".join(parts[:3]) + (" …" if len(parts) > 3 else "")
