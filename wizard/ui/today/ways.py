"""The ways of reusing a cluster's hardware side by side."""

from __future__ import annotations

from typing import Final, get_args

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.today.hardware_ways import PlannedCluster, reusable_clusters, with_way
from wizard.flow.today.prices import TodayPrices
from wizard.flow.today.way_facts import describe_way, way_title
from wizard.flow.today.way_prices import WayPrice
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    Card,
    ComboBox,
    create_button,
    create_label,
    set_checked_silently,
    set_style_property,
)
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_CARD_WIDTH: Final = 320
_FACTS: Final = 2


class WayCard(Card):
    """One way: the price of the whole offer and the cluster's hardware, or why it has no design."""

    def __init__(self, session: Session, way: HardwareWay) -> None:
        super().__init__()
        self._session = session
        self._way = way
        self._cluster: PlannedCluster | None = None
        self.body.setSpacing(5)
        self.button = create_button("", "choice", name=f"way-{way}")
        self.button.setCheckable(True)
        self.button.toggled.connect(self._on_toggled)
        self._price_label = create_label("", "quiet")
        self.price = create_label("", "figure")
        self._facts = [(create_label("", "quiet"), create_label("", "", wrap=True)) for _ in range(_FACTS)]
        grid = QGridLayout()
        grid.setVerticalSpacing(2)
        grid.setHorizontalSpacing(12)
        grid.setColumnStretch(1, 1)
        for row, labels in enumerate(((self._price_label, self.price), *self._facts)):
            for column, label in enumerate(labels):
                grid.addWidget(label, row, column)
        self.obstacle = create_label("", "caption", wrap=True)
        self.add(self.button)
        self.body.addLayout(grid)
        self.body.addStretch(1)
        self.add(self.obstacle)

    def show_way(self, cluster: PlannedCluster, price: WayPrice | None, currency: str) -> None:
        """Show the way, with its price once that is known."""
        self._cluster = cluster
        self.button.setText(localise(way_title(cluster, self._way, price)))
        self.button.setAccessibleName(self.button.text())
        set_checked_silently(self.button, cluster.way == self._way)
        set_style_property(self, "chosen", cluster.way == self._way)
        for labels, texts in zip(self._facts, describe_way(cluster, self._way, price), strict=True):
            for label, text in zip(labels, texts, strict=True):
                label.setText(localise(text))
        total = "…"
        obstacle = ""
        if price is not None:
            known = price.total_net is not None
            total = (
                tr("{amount:estimate} {currency}", amount=price.total_net, currency=currency)
                if known
                else tr("no design")
            )
            obstacle = localise(price.obstacle)
        assessment = self._session.assessment
        years = assessment.chosen.price.years if assessment and assessment.chosen else None
        self._price_label.setText(tr("Offer, {n:year|years}", n=years) if years else tr("Whole offer"))
        self.price.setText(total)
        self.obstacle.setText(obstacle)
        self.obstacle.setVisible(bool(obstacle))
        self.button.setAccessibleDescription(obstacle or total)

    def _on_toggled(self) -> None:
        set_checked_silently(self.button, True)
        if (cluster := self._cluster) is not None and cluster.way != self._way:
            changed = with_way(self._session.project, cluster.place, self._way)
            self._session.apply_change(changed, cluster.title(self._way))


class HardwareWays(QWidget):
    """The ways of one planned cluster; hidden if nothing can be reused."""

    cluster_selected = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._clusters: list[PlannedCluster] = []
        self._heading = create_label("", "heading")
        self.selector = ComboBox()
        self.selector.setAccessibleName(tr("Hardware for"))
        self.selector.setMinimumContentsLength(30)
        self.selector.activated.connect(self._on_selected)
        header = QHBoxLayout()
        header.addWidget(self._heading)
        header.addWidget(self.selector)
        header.addStretch(1)
        self.cards = {way: WayCard(session, way) for way in get_args(HardwareWay)}
        self._columns = ResponsiveColumns(len(self.cards), _MIN_CARD_WIDTH, gaps=(10, 10), fill=True)
        for card in self.cards.values():
            self._columns.add(card)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(header)
        column.addWidget(self._columns)

    @property
    def cluster(self) -> PlannedCluster | None:
        """The cluster whose ways are shown."""
        return self._clusters[max(0, self.selector.currentIndex())] if self._clusters else None

    def refresh(self) -> None:
        """Show the project's clusters; :meth:`show_prices` fills the cards."""
        project = self._session.project
        selected = self.cluster
        self._clusters = reusable_clusters(project)
        places = [cluster.place for cluster in self._clusters]
        self.selector.clear()
        for reusable in self._clusters:
            self.selector.addItem(tr("{location}: {text}", location=reusable.label, text=reusable.title(reusable.way)))
        self.selector.setCurrentIndex(places.index(selected.place) if selected and selected.place in places else 0)
        self.setVisible(bool(places))
        self.selector.setVisible(len(places) > 1)
        self._heading.setText(tr("Hardware for") if len(places) > 1 else tr("Hardware"))
        if (cluster := self.cluster) is not None:
            for way, card in self.cards.items():
                card.setVisible(way in cluster.ways)
            self._columns.arrange_widgets()

    def show_prices(self, prices: TodayPrices) -> None:
        """Show each way with its price, if that is known."""
        currency = self._session.assessment.currency if self._session.assessment else ""
        if (cluster := self.cluster) is not None:
            for way in cluster.ways:
                self.cards[way].show_way(cluster, prices.ways.get(way), currency)

    def _on_selected(self) -> None:
        self.refresh()
        self.cluster_selected.emit()
