"""The card Hardware reuse: rows of priced segments, or tiles for several clusters and for a running one."""

from __future__ import annotations

from typing import Final, get_args

from PySide6.QtCore import Qt, Signal

from wizard.choices.current_setup.array_outlook import clusters_to_decide
from wizard.choices.current_setup.follow_up import continues_sale
from wizard.choices.current_setup.hardware_ways import PlannedCluster, has_reuse_rows
from wizard.choices.current_setup.prices import TodayPrices
from wizard.choices.current_setup.verdict import describe_verdict
from wizard.choices.current_setup.way_facts import describe_way, way_hardware, way_title
from wizard.choices.current_setup.way_prices import way_change
from wizard.documents.drawings.equipment import equipment_scene
from wizard.flow.outcome import offered_solution
from wizard.inventory.places import Place
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.values.text import Text
from wizard.offer.server_decision import describe_chosen_servers
from wizard.ui.current_setup.controls import GAP, DecisionCard
from wizard.ui.current_setup.reuse_result import ReuseResult
from wizard.ui.current_setup.reuse_rows import ReuseRows
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    ComboBox,
    create_button,
    set_checked_silently,
)
from wizard.ui.widgets.priced_choices import PricedTile, format_against_offer
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_TILE_WIDTH: Final = 220


class HardwareWays(DecisionCard):
    """The verdict on the hosts, and the ways of one planned cluster; hidden if nothing can be reused."""

    cluster_selected = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Hardware reuse"))
        self._session = session
        self._clusters: list[PlannedCluster] = []
        self._drawn_for: dict[HardwareWay, Place] = {}
        session.replaced.connect(self._forget_pictures)
        self.selector = ComboBox()
        self.selector.setAccessibleName(tr("Hardware for"))
        self.selector.setMinimumContentsLength(36)
        self.selector.activated.connect(self._on_selected)
        self.body.addWidget(self.selector, 0, Qt.AlignmentFlag.AlignLeft)
        blank = equipment_scene(0, 0, keeps_array=False)
        self.tiles = {
            way: PricedTile("", "…", name=f"way-{way}", picture=blank, is_low=True) for way in get_args(HardwareWay)
        }
        self._columns = ResponsiveColumns(len(self.tiles), _MIN_TILE_WIDTH, gaps=(GAP, GAP), fill=True)
        for tile in self.tiles.values():
            tile.toggled.connect(self._on_toggled)
            self._columns.add(tile)
        self.add(self._columns)
        self.rows = ReuseRows(session)
        self.add(self.rows)
        self.result = ReuseResult()
        self.add(self.result)
        self.array_link = create_button(tr("Show the design on the array"), "link", name="array-alternative")
        self.array_link.clicked.connect(self._open_array_design)
        self.array_link.hide()
        self.body.addWidget(self.array_link, 0, Qt.AlignmentFlag.AlignLeft)

    @property
    def cluster(self) -> PlannedCluster | None:
        """The cluster whose ways are shown."""
        return self._clusters[max(0, self.selector.currentIndex())] if self._clusters else None

    def refresh(self) -> None:
        """Show the project's clusters; :meth:`show_prices` fills the tiles."""
        project = self._session.project
        selected = self.cluster
        self._clusters = clusters_to_decide(project)
        places = [cluster.place for cluster in self._clusters]
        self.selector.clear()
        for reusable in self._clusters:
            self.selector.addItem(tr("{location}: {text}", location=reusable.label, text=reusable.title(reusable.way)))
        self.selector.setCurrentIndex(places.index(selected.place) if selected and selected.place in places else 0)
        has_equipment = bool(places or (project.workload.groups and project.existing.servers))
        self.setVisible(has_equipment and not (continues_sale(project) or project.existing.renewal_only))
        self.selector.setVisible(len(places) > 1)
        has_rows = has_reuse_rows(self._clusters)
        self.rows.show_clusters(self._clusters)
        self.result.setVisible(has_rows)
        self._columns.setVisible(not has_rows)
        ways = self.cluster.ways if self.cluster and not has_rows else ()
        for way, tile in self.tiles.items():
            tile.setVisible(way in ways)
        self._columns.arrange_widgets()

    def show_verdict(self) -> None:
        """Show what becomes of the hosts, and why."""
        session = self._session
        verdict = None
        if session.sizing.awaits_verdict:
            verdict = Text("Checking whether the existing servers are sufficient …")
        elif session.assessment is not None:
            project = session.assessed_project or session.project
            verdict = describe_chosen_servers(project, session.assessment) or describe_verdict(session.assessment)
            design = session.assessment.chosen
            if has_reuse_rows(self._clusters) and design is not None and design.keeps_servers:
                verdict = Text("Kept servers are reinstalled with Proxmox VE.")  # The result below says the rest.
        self.sentence.setText(localise(verdict))

    def show_prices(self, prices: TodayPrices) -> None:
        """Show each way with its price, if that is known."""
        cluster = self.cluster
        self.array_link.setVisible(cluster is not None and any(price.is_alternative for price in prices.ways.values()))
        self.rows.show_prices(prices.answers)
        if cluster is None:
            return
        if has_reuse_rows(self._clusters):
            if cluster.way in prices.ways:
                offered = offered_solution(self._session.assessment)
                self.result.show_design(self._session.project, cluster, prices.ways[cluster.way], offered)
            return
        for way in cluster.ways:
            self._show_way(cluster, way, prices)

    def _show_way(self, cluster: PlannedCluster, way: HardwareWay, prices: TodayPrices) -> None:
        price = prices.ways.get(way)
        tile = self.tiles[way]
        set_checked_silently(tile, way == cluster.way)
        tile.set_title(localise(way_title(cluster, way, price)))
        # While a way is priced again, its last picture is a better guess than today's number of servers.
        if price is not None or self._drawn_for.get(way) != cluster.place:
            self._drawn_for[way] = cluster.place
            tile.set_picture(equipment_scene(*way_hardware(cluster, way, price)))
        tile.set_description(
            "…" if price is None else localise(describe_way(cluster, way, price, prices.ways.values()))
        )
        if price is None or price.is_alternative or (way == cluster.way and price.total_net is not None):
            tile.show_price("")
        else:
            tile.show_price(format_against_offer(price.total_net, self._session))

    def _open_array_design(self) -> None:
        # Only with this way do the alternatives include the array.
        self._choose("new-servers")
        self._session.navigation.alternatives_requested.emit()

    def _forget_pictures(self) -> None:
        self._drawn_for.clear()
        self.result.clear()

    def _on_toggled(self) -> None:
        way = next(way for way, tile in self.tiles.items() if tile is self.sender())
        set_checked_silently(self.tiles[way], True)
        self._choose(way)

    def _choose(self, way: HardwareWay) -> None:
        cluster = self.cluster
        if cluster is not None and cluster.way != way:
            self._session.apply_choice(way_change(cluster, way))

    def _on_selected(self) -> None:
        self.refresh()
        self.cluster_selected.emit()
