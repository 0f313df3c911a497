"""The drill's main view: diagram, consequences and failure table, all showing the same failure."""

from __future__ import annotations

from itertools import pairwise

from PySide6.QtCore import QSignalBlocker, Qt, QTimer
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QSplitter, QVBoxLayout, QWidget

from wizard.documents.drawings.system.picture import View, shows_all_clusters, site_number
from wizard.documents.drill_labels import DRILL_QUESTIONS, REMEDY_HEADING, drill_answers
from wizard.documents.formatting import truncate_line
from wizard.model.parts.standby import standby_site_label
from wizard.model.results.design import Design
from wizard.model.results.failures import Device, Failure, simulated_site_label
from wizard.ui.drill.failure_table import FailureTable
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text import screen_reader
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, ComboBox, create_button, create_label, set_style_property
from wizard.ui.widgets.results.device_board import DeviceBoard
from wizard.ui.widgets.scroll import ScrollPage

_ANSWERS_WIDTH = 380
_ANSWERS_HEIGHT = 466
_BOARD_PADDING = 44
_MIN_TABLE_HEIGHT = 170


class ConsequencesPanel(ScrollPage):
    """The current failure, with the answers to a customer's four standard questions."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("consequences")
        self.setAccessibleName(tr("Impact"))
        self.setFixedWidth(_ANSWERS_WIDTH)
        inner = QWidget()
        column = QVBoxLayout(inner)
        head = QHBoxLayout()
        column.setContentsMargins(12, 0, 4, 0)
        column.setSpacing(1)
        self._title = create_label("", "heading", wrap=True)
        self.details_button = create_button(tr("In detail"), "link", name="drill-details")
        head.addWidget(self._title, 1)
        head.addWidget(self.details_button, 0, Qt.AlignmentFlag.AlignTop)
        column.addLayout(head)
        self._answers = [(create_label("", "name", wrap=True), create_label("", wrap=True)) for _ in DRILL_QUESTIONS]
        self._remedy = create_label("", "label", wrap=True)
        for question, labels in (*zip(DRILL_QUESTIONS, self._answers, strict=True), (REMEDY_HEADING, [self._remedy])):
            column.addSpacing(9)
            for widget in (create_label(localise(question), "caption"), *labels):
                column.addWidget(widget)
        column.addStretch(1)
        self.setWidget(inner)

    def show_failure(self, failure: Failure) -> None:
        """Show the answers and announce them to screen readers."""
        self._title.setText(truncate_line(localise(failure.title), 140))
        self._remedy.setText(localise(failure.remedy))
        sentences = [f"{self._title.text()}."]
        critical = (failure.state == "stops", False, failure.data_lost, False)
        for question, (short, evidence), answer, is_critical in zip(
            DRILL_QUESTIONS, self._answers, drill_answers(failure), critical, strict=True
        ):
            short.setText(localise(answer.short))
            evidence.setText(localise(answer.evidence))
            set_style_property(short, "level", "blocker" if is_critical else "")
            sentences.append(f"{localise(question)} {short.text()}. {evidence.text()}")
        if self.isVisible():
            screen_reader.announce(" ".join(sentences), "drill")


class FailureView(QSplitter):
    """Diagram and consequences above the failure table. A larger fleet is drawn one site at a time."""

    def __init__(self) -> None:
        super().__init__(Qt.Orientation.Vertical)
        self._failure: Failure | None = None
        self._design: Design | None = None
        self._devices: dict[str, Device] = {}
        self.board = DeviceBoard()
        self.consequences = ConsequencesPanel()
        self.failure_table = FailureTable()
        self.site_combo = ComboBox()
        self.site_combo.setAccessibleName(tr("Site"))
        self.site_combo.setFixedWidth(260)
        self.site_combo.currentIndexChanged.connect(self._draw_site)
        self.failure_table.failure_selected.connect(self._switch_to_failure_site)
        card = Card()
        row = QHBoxLayout()
        left = QVBoxLayout()
        card.body.setContentsMargins(16, 14, 4, 10)
        left.addWidget(self.site_combo)
        left.addWidget(self.board, 1)
        row.addLayout(left, 1)
        row.addWidget(self.consequences)
        card.body.addLayout(row)
        self.addWidget(card)
        self.addWidget(self.failure_table)
        self.setHandleWidth(12)
        self.setChildrenCollapsible(False)
        for before, after in pairwise(
            (self.site_combo, self.board, self.consequences.details_button, self.failure_table)
        ):
            QWidget.setTabOrder(before, after)

    def show_design(self, design: Design, devices: dict[str, Device]) -> None:
        """Show a design whose failures have been simulated."""
        self._design = design
        self._devices = devices
        self._failure = None
        labels = []
        for cluster in design.clusters:
            if design.is_standby_site(cluster.site):
                labels.append(localise(standby_site_label(cluster.name)))
            else:
                labels.append(localise(simulated_site_label(cluster.name, cluster.count)))
        with QSignalBlocker(self.site_combo):
            shown = self.site_combo.currentText()
            self.site_combo.clear()
            self.site_combo.addItems(labels)
            self.site_combo.setCurrentText(shown)
        self.site_combo.setVisible(not shows_all_clusters(design))
        self.failure_table.show_rows(design.failures)
        self._draw_site()
        QTimer.singleShot(0, self, self._distribute_height)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Redistribute the height."""
        super().resizeEvent(event)
        self._distribute_height()

    def _distribute_height(self) -> None:
        """Give the diagram and consequences the height they need, and the table the rest."""
        board_height = round(self.board.scene.height) + _BOARD_PADDING
        if not self.site_combo.isHidden():
            board_height += self.site_combo.height()
        upper = min(max(board_height, _ANSWERS_HEIGHT), self.height() - _MIN_TABLE_HEIGHT)
        self.setSizes([upper, self.height() - upper - self.handleWidth()])

    def show_failure(self, failure: Failure) -> None:
        """Show a failure in all three widgets."""
        self._failure = failure
        self._draw_site()
        self.consequences.show_failure(failure)
        self.failure_table.select_failure(failure)

    def _switch_to_failure_site(self, failure: Failure) -> None:
        if (site := site_number(failure.devices[0])) is not None:
            self.site_combo.setCurrentIndex(site - 1)

    def _draw_site(self) -> None:
        if self._design is None:
            return
        cluster = max(self.site_combo.currentIndex(), 0)
        self.board.show_design(self._design, View("drill", self._failure, True, cluster, devices=self._devices))
