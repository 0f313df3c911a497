"""Step 2: what runs today, what of it moves and how it is sized, and the equipment that stays."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from wizard.flow.guided.steps import StepId
from wizard.flow.today.hardware_ways import reusable_clusters
from wizard.flow.today.prices import TodayPrices, today_prices
from wizard.model.inputs.stored_inventory import StoredInventory
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Text
from wizard.ui.inventory.servers import ExistingServersCard
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, tr
from wizard.ui.today.bases import SizingBases
from wizard.ui.today.cluster_switches import ClusterSwitches
from wizard.ui.today.equipment import EquipmentQuestion
from wizard.ui.today.estate import EstateCard
from wizard.ui.today.moves import MovesCard
from wizard.ui.today.storage import ImportedDatastores, create_storage_table
from wizard.ui.today.ways import HardwareWays
from wizard.ui.widgets.base import (
    create_button,
)
from wizard.ui.widgets.fields.project_fields import MoreSection, ProjectFields
from wizard.ui.widgets.tab_order import set_visual_tab_order

_GAP: Final = 10
_IMPORTED_PATHS: Final = (
    "existing.servers.",
    "existing.keep_nodes",
    "existing.hypervisor",
    "existing.topology",
    "existing.replication",
    "existing.version",
    "existing.subscription",
)
_NETWORK_PATHS: Final = (
    "existing.switch_gbps",
    "existing.quorum_host",
    "existing.qdevice_on_storage",
    "preferences.management_network",
    "preferences.new_switches",
    "preferences.two_cards",
)


class TodayPage(Page):
    """Shows the estate at once; the verdict and the prices follow."""

    import_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("What runs today?"))
        self._had_imported_hosts: bool | None = None
        self.column.setSpacing(_GAP)
        self.pricer = BackgroundPricer(session, session.today_worker, self._prices, TodayPrices(), self)
        self.pricer.priced.connect(self._show_prices)
        session.assessed.connect(self._show_result)
        self._doubts = create_button("", "link", name="import-doubts")
        self._doubts.clicked.connect(partial(self.step_requested.emit, StepId.WORKLOAD))
        import_button = create_button(tr("Import a VM list …"), "link", name="import-today")
        import_button.clicked.connect(self.import_requested)
        for button in (self._doubts, import_button):
            self.title_row.addWidget(button)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the estate and the decisions about it, then the editors for servers, storage and network."""
        session = self.session
        self.estate = EstateCard(session)
        self.dim_while_outdated(self.estate.verdict)
        self.ways = HardwareWays(session)
        self.ways.cluster_selected.connect(self._on_cluster_selected)
        self.moves = MovesCard(session)
        self.bases = SizingBases(session)
        for card in (self.estate, self.bases, self.ways, self.moves):
            self.register_refreshable(card)
            yield card
        self.servers = ExistingServersCard(session)
        self.table = create_storage_table(session)
        self.storage = self.create_card(tr("Existing storage"), ImportedDatastores(session), self.table)
        fields = ProjectFields(session, *_NETWORK_PATHS)
        network = self.create_card(tr("Switches and witness"), fields, ClusterSwitches(session))
        array = self.create_card("", ProjectFields(session, "preferences.array"))
        topics = tr("Details of servers and storage, switches, witness")
        self.more = MoreSection(topics, self.servers, self.storage, self.servers.details, network, array)
        self.register_refreshable(self.more)
        self.servers.table.view.selectionModel().currentRowChanged.connect(self.more.show_summary)
        self.equipment = EquipmentQuestion(session)
        self.equipment.body.addWidget(self.more)
        self.register_refreshable(self.equipment)
        yield self.equipment

    def refresh_in_steps(self) -> WorkSteps:
        """Show the project, and the results that are known for it."""
        doubts = (self.session.project.inventory or StoredInventory()).points_to_check
        self._doubts.setText(tr("Import: {n:point|points} to check", n=doubts))
        self._doubts.setAccessibleName(self._doubts.text())
        self._doubts.setVisible(bool(doubts))
        self._fold_equipment()
        yield from super().refresh_in_steps()
        set_visual_tab_order(self)
        self._show_prices()
        self._show_result()

    def _fold_equipment(self) -> None:
        """Fold the editors when an import has filled them, and open them when they are the only way to enter hosts."""
        inventory = self.session.project.inventory
        has_imported_hosts = inventory is not None and bool(inventory.hosts)
        if has_imported_hosts != self._had_imported_hosts:
            self._had_imported_hosts = has_imported_hosts
            self.more.unnamed_paths = _IMPORTED_PATHS if has_imported_hosts else ()
            section = self.more if has_imported_hosts else self.equipment
            for position, card in enumerate((self.servers, self.storage)):
                section.body.insertWidget(position, card)
                card.show()

    def _show_result(self) -> None:
        if self.is_built:
            self.estate.show_verdict()
            self.refresh_dimmers()
            self.pricer.update()

    def _show_prices(self) -> None:
        prices = self.pricer.prices if self.pricer.is_current else TodayPrices()
        self.ways.show_prices(prices)
        self.bases.show_prices(prices)

    def _prices(self, pricer: ChangePricer) -> Iterator[TodayPrices]:
        project = pricer.project
        clusters = reusable_clusters(project)
        shown = self.ways.cluster if self.is_built else None
        cluster = next(iter(clusters), None)
        if shown:
            cluster = next((candidate for candidate in clusters if candidate.place == shown.place), cluster)
        return today_prices(project, pricer.size, pricer.on, current_language(), cluster)

    def _on_cluster_selected(self) -> None:
        self.pricer.discard()
        self._show_prices()
        self._show_result()
