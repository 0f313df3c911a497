"""The drill's main view: diagram, consequences and failure table, all showing the same failure."""

from __future__ import annotations

from itertools import pairwise

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QSplitter, QVBoxLayout, QWidget

from wizard.documents.blocks import cut
from wizard.documents.drawings.lines import draw_legend
from wizard.documents.drawings.scene import Measure, Scene
from wizard.documents.drill_words import QUESTIONS, REMEDY, answers
from wizard.documents.words import Voice
from wizard.model.assessment import Design
from wizard.model.failures import Device, Failure
from wizard.model.names import NETWORKS
from wizard.ui.drill.board import Board
from wizard.ui.drill.layout import Layout, site_of
from wizard.ui.drill.matrix import Matrix
from wizard.ui.runtime.guarding import guarded
from wizard.ui.text import screen_reader
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, Combo, button, label, set_property, there
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.scroll import ScrollPage

_ANSWERS, _ANSWERS_HEIGHT, _AROUND_BOARD, _FEW_ROWS = 380, 466, 76, 170


class Consequences(ScrollPage):
    """The current failure, with the answers to a customer's four standard questions."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("consequences")
        self.setAccessibleName(tr("Impact"))
        self.setFixedWidth(_ANSWERS)
        inner = QWidget()
        column, head = QVBoxLayout(inner), QHBoxLayout()
        column.setContentsMargins(12, 0, 4, 0)
        column.setSpacing(1)
        self._title = label("", "heading", wrap=True)
        self.details = button(tr("In detail"), "link", name="drill-details")
        head.addWidget(self._title, 1)
        head.addWidget(self.details, 0, Qt.AlignmentFlag.AlignTop)
        column.addLayout(head)
        self._answers = [(label("", "name", wrap=True), label("", wrap=True)) for _ in QUESTIONS]
        self._remedy = label("", "label", wrap=True)
        for question, parts in (*zip(QUESTIONS, self._answers, strict=True), (REMEDY, [self._remedy])):
            column.addSpacing(9)
            for part in (label(shown(question), "caption"), *parts):
                column.addWidget(part)
        column.addStretch(1)
        self.setWidget(inner)

    def tell(self, failure: Failure) -> None:
        """Show the answers and announce them to screen readers."""
        self._title.setText(cut(shown(failure.title), 140))
        self._remedy.setText(shown(failure.remedy))
        said = [f"{self._title.text()}."]
        grave = (failure.state == "stops", False, failure.data_lost, False)
        for question, (short, evidence), one, bad in zip(
            QUESTIONS, self._answers, answers(failure), grave, strict=True
        ):
            short.setText(shown(one.short))
            evidence.setText(shown(one.evidence))
            set_property(short, "level", "blocker" if bad else "")
            said.append(f"{shown(question)} {short.text()}. {evidence.text()}")
        if self.isVisible():
            screen_reader.say(" ".join(said), "drill")


class Stage(QSplitter):
    """Diagram and consequences above the failure table. A fleet is drawn one site at a time."""

    def __init__(self, voice: Voice) -> None:
        super().__init__(Qt.Orientation.Vertical)
        self._voice = voice
        self._design: Design | None = None
        self._devices: dict[str, Device] = {}
        self.board, self.consequences, self.matrix, self.site = Board(), Consequences(), Matrix(), Combo()
        self.site.setAccessibleName(tr("Site"))
        self.site.setFixedWidth(260)
        self.site.currentIndexChanged.connect(self._draw)
        self.matrix.chosen.connect(self._visit)
        self._legend = Drawing(tr("Networks"), 16)
        card, row, left = Card(), QHBoxLayout(), QVBoxLayout()
        card.body.setContentsMargins(16, 14, 4, 10)
        left.addWidget(self.site)
        left.addWidget(self.board, 1)
        left.addWidget(self._legend)
        row.addLayout(left, 1)
        row.addWidget(self.consequences)
        card.body.addLayout(row)
        self.addWidget(card)
        self.addWidget(self.matrix)
        self.setHandleWidth(12)
        self.setChildrenCollapsible(False)
        for before, after in pairwise((self.site, self.board, self.consequences.details, self.matrix)):
            QWidget.setTabOrder(before, after)

    def show_design(self, design: Design, devices: dict[str, Device]) -> None:
        """Show a design whose failures have been simulated."""
        self._design, self._devices = design, devices
        if not self.site.count():
            self.site.addItems([one.site for one in design.per_site])
        self.site.setVisible(bool(design.per_site))
        self.matrix.show_rows(design.failures)
        self._draw()
        QTimer.singleShot(0, self, self._share)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Redistribute the height."""
        super().resizeEvent(event)
        self._share()

    def _share(self) -> None:
        """Give the diagram and consequences the height they need, and the table the rest."""
        drawn = (
            there(self.board.widget()).height() + _AROUND_BOARD + (0 if self.site.isHidden() else self.site.height())
        )
        upper = min(max(drawn, _ANSWERS_HEIGHT), self.height() - _FEW_ROWS)
        self.setSizes([upper, self.height() - upper - self.handleWidth()])

    def tell(self, failure: Failure) -> None:
        """Show a failure in all three widgets."""
        self.board.tell(failure)
        self.consequences.tell(failure)
        self.matrix.follow(failure)

    def _visit(self, failure: Failure) -> None:
        if (site := site_of(failure.devices[0])) is not None:
            self.site.setCurrentIndex(site - 1)

    def _draw(self) -> None:
        if self._design is None:
            return
        voice = self._voice
        self.board.show_layout(Layout(self._design, self._devices, voice, self.site.currentIndex() + 1), self._devices)
        entries = [(*line, voice.name(NETWORKS, name)) for name, line in self.board.networks.items()]

        def legend(measure: Measure, width: float) -> Scene:
            shapes, height = draw_legend(entries, width, 8, measure)
            return Scene(width, height, tuple(shapes))

        self._legend.show_scene(legend)
