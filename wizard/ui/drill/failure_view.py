"""The drill's main view: diagram, consequences and failure table, all showing the same failure."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from PySide6.QtCore import QSignalBlocker
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.choices.results.failure_list import FailureRow, list_failures, worded_titles
from wizard.documents.drawings.system.picture import View, main_devices, shows_all_clusters, site_number
from wizard.model.parts.standby import standby_site_label
from wizard.model.results.design import Design
from wizard.model.results.failures import Device, Failure, simulated_site_label
from wizard.model.values.text import Text
from wizard.ui.drill.consequences import ConsequencesPanel
from wizard.ui.drill.failure_table import FailureTable
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, ComboBox, create_separator
from wizard.ui.widgets.results.device_board import DeviceBoard

_LIST_WIDTH: Final = 476
_NARROW_LIST_SHARE: Final = 0.4
"""In a narrow window, the list gives way to the answers."""


class FailureView(QWidget):
    """The list beside the picture and its answers. The tool's header places ``site_combo``."""

    def __init__(self, *, is_plain: bool) -> None:
        super().__init__()
        self._is_plain = is_plain
        self._failure: Failure | None = None
        self._design: Design | None = None
        self._devices: dict[str, Device] = {}
        self._upgrades: dict[Text, str] = {}
        self.board = DeviceBoard()
        self.consequences = ConsequencesPanel(is_plain=is_plain)
        self.failure_table = FailureTable()
        self.site_combo = ComboBox()
        self.site_combo.setAccessibleName(tr("Site"))
        self.site_combo.setFixedWidth(220)
        self.site_combo.currentIndexChanged.connect(self._draw_site)
        self.failure_table.failure_selected.connect(self._switch_to_failure_site)
        card = Card()
        card.body.setContentsMargins(1, 12, 1, 6)
        card.body.setSpacing(0)
        card.add(self.board, 1)
        card.body.addSpacing(10)
        card.add(create_separator())
        card.add(self.consequences)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(12)
        row.addWidget(self.failure_table)
        row.addWidget(card, 1)

    def show_design(self, design: Design, devices: dict[str, Device]) -> None:
        """Show a design whose failures have been simulated."""
        self._design = design
        titles = worded_titles([device.title for device in devices.values()], is_plain=self._is_plain)
        self._devices = {key: replace(device, title=titles[device.title]) for key, device in devices.items()}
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
        self._upgrades = {}
        self.failure_table.show_rows(list_failures(design.failures, devices, is_plain=self._is_plain))
        self._draw_site()

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Give all further width to the picture."""
        super().resizeEvent(event)
        self.failure_table.setFixedWidth(min(_LIST_WIDTH, round(self.width() * _NARROW_LIST_SHARE)))

    def show_failure(self, failure: Failure, title: Text) -> None:
        """Show a failure in all three widgets."""
        self._failure = failure
        self._draw_site()
        self.consequences.show_failure(failure, title)
        self.failure_table.select_failure(failure)
        self.show_upgrades(self._upgrades)

    def show_upgrades(self, upgrades: dict[Text, str]) -> None:
        """Take the purchasable remedies by the title of their failure, and show that of the selected row."""
        self._upgrades = upgrades
        row = self.failure_table.selected
        self.consequences.show_upgrade("" if row is None else upgrades.get(row.failure.title, ""))

    def listed_devices(self) -> list[Device]:
        """Return the devices that the menu offers beside the shown sites."""
        if self._design is None:
            return []
        return main_devices(self._design, self._devices, max(self.site_combo.currentIndex(), 0))

    def _switch_to_failure_site(self, row: FailureRow) -> None:
        if (site := site_number(row.failure.devices[0])) is not None:
            self.site_combo.setCurrentIndex(site - 1)

    def _draw_site(self) -> None:
        if self._design is None:
            return
        view = View(
            detail="drill",
            state=self._failure,
            shows_failure=True,
            cluster=max(self.site_combo.currentIndex(), 0),
            has_captions=False,
            devices=self._devices,
            is_plain=self._is_plain,
        )
        self.board.show_design(self._design, view)
