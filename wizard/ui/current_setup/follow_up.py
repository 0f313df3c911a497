"""The two cards of a follow-up: what was sold, and three priced rows for what the customer needs now."""

from __future__ import annotations

from decimal import Decimal
from functools import partial
from typing import Final

from PySide6.QtCore import QPointF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout

from wizard.choices.current_setup.follow_up import (
    RENEWAL_TITLE,
    can_be_renewed,
    continues_sale,
    count_sold_nodes,
    describe_extension,
    describe_renewed,
    describe_sale,
    describe_sold_hardware,
    is_extended,
    renewal_change,
)
from wizard.choices.current_setup.hardware_ways import PlannedCluster, reusable_clusters
from wizard.choices.current_setup.prices import TodayPrices
from wizard.choices.current_setup.way_facts import describe_way
from wizard.choices.current_setup.way_prices import WayPrice, way_change
from wizard.documents.drawings.equipment import equipment_scene
from wizard.flow.steps import StepId
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.installed import describe_installed_hardware
from wizard.model.sales.quantity_rules import count_vms
from wizard.model.values.scales import round_to_whole
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.current_setup.controls import GAP, PICTURE_WIDTH
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    CARD_PADDING,
    Card,
    create_button,
    create_label,
    set_button_text,
    set_checked_silently,
)
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.fields.project_fields import ProjectFields
from wizard.ui.widgets.graphics.drawing import Pictogram
from wizard.ui.widgets.priced_choices import PricedTile

_DOT_LEFT: Final = 24
_DOT_RADIUS: Final = 8
_TEXT_LEFT: Final = 50
_PRICE_WIDTH: Final = 90


class SoldCard(Card):
    """The sold machines in one line; their sizes and the hypervisor are behind Details."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setAccessibleName(tr("What was sold"))
        self._picture = Pictogram(equipment_scene(0, 1, keeps_array=False))
        self._picture.setFixedWidth(PICTURE_WIDTH)
        self.machines = create_label("", "heading", wrap=True)
        self.sale = create_label("", "quiet", wrap=True)
        self.details = LinkedSection(tr("Details"), name="sold-details")
        self.installed = create_label("", wrap=True)
        self._fields = ProjectFields(session, "existing.hypervisor")
        self.details.body.setContentsMargins(0, GAP, 0, 0)
        self.details.body.addWidget(self.installed)
        self.details.body.addWidget(self._fields)
        texts = QVBoxLayout()
        texts.setSpacing(2)
        texts.addWidget(self.machines)
        texts.addWidget(self.sale)
        row = QHBoxLayout()
        row.setSpacing(GAP)
        row.addWidget(self._picture)
        row.addLayout(texts, 1)
        row.addWidget(self.details.button)
        self.body.setSpacing(0)
        self.body.addLayout(row)
        self.add(self.details)

    def refresh(self) -> None:
        """Show the sale, if the project continues one."""
        project = self._session.project
        self.setVisible(continues_sale(project))
        if not continues_sale(project):
            return
        self._picture.show_scene(equipment_scene(count_sold_nodes(project), 0, keeps_array=False))
        self.machines.setText(localise(describe_sold_hardware(project)))
        self.sale.setText(localise(describe_sale(project)))
        self.installed.setText(localise(describe_installed_hardware(project)))
        self._fields.refresh()


class NeedRow(PricedTile):
    """A wide tile with the dot of a radio button."""

    def __init__(self, title: str, name: str) -> None:
        super().__init__(title, "…", name=name, is_low=True)
        self._column.setContentsMargins(_TEXT_LEFT, GAP, CARD_PADDING, GAP)
        self.move_price_beside_title()
        self.price.setMinimumWidth(_PRICE_WIDTH)
        self.price.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)

    def show_total(self, description: str, total_net: Decimal | None) -> None:
        self.set_description(description)
        self.show_price("" if total_net is None else tr("{n:number}", n=round_to_whole(total_net)))

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the tile and its dot."""
        super().paintEvent(event)
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        centre = QPointF(_DOT_LEFT, self.height() / 2)
        colour = theme.colour("accent" if self.isChecked() else "quiet")
        painter.setPen(QPen(colour, 1.4))
        painter.drawEllipse(centre, _DOT_RADIUS, _DOT_RADIUS)
        if self.isChecked():
            painter.setBrush(colour)
            painter.drawEllipse(centre, _DOT_RADIUS / 2, _DOT_RADIUS / 2)
        painter.end()


class NeedsCard(Card):
    """An extension, only the renewal, or all new, each with its total."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setAccessibleName(tr("What does the customer need now?"))
        self.body.setContentsMargins(GAP, GAP, GAP, GAP)
        self.body.setSpacing(6)
        self._caption = create_label("", "caption")
        self._caption.setAlignment(Qt.AlignmentFlag.AlignRight)
        self._caption.setIndent(CARD_PADDING)
        self.extension = NeedRow(tr("An extension"), "need-extension")
        self.vms_link = create_button("", "link", name="need-vms")
        self.vms_link.clicked.connect(partial(session.navigation.step_requested.emit, StepId.WORKLOAD))
        self.extension.title_row.insertWidget(1, self.vms_link)
        self.renewal = NeedRow(localise(RENEWAL_TITLE), "need-renewal")
        self.all_new = NeedRow(tr("All new"), "need-new")
        self.extension.toggled.connect(partial(self._choose_way, "keep"))
        self.all_new.toggled.connect(partial(self._choose_way, "new"))
        self.renewal.toggled.connect(self._choose_renewal)
        for widget in (self._caption, self.extension, self.renewal, self.all_new):
            self.add(widget)

    @property
    def _cluster(self) -> PlannedCluster:
        return reusable_clusters(self._session.project)[0]

    def show_prices(self, prices: TodayPrices) -> None:
        """Show the rows, with the totals that are known."""
        project = self._session.project
        self.setVisible(continues_sale(project))
        if not continues_sale(project):
            return
        if self._session.assessment is not None:
            self._caption.setText(tr("Price, {currency}", currency=self._session.assessment.currency))
        self._show_choice()
        self._show_extension(prices.ways.get("keep"))
        self.renewal.setVisible(can_be_renewed(project))
        self._show_renewal(prices.renewal)
        if (price := prices.ways.get("new")) is None:
            self.all_new.show_total("…", None)
        else:
            facts = describe_way(self._cluster, "new", price, prices.ways.values())
            self.all_new.show_total(_with_term(facts, price), price.total_net)

    def _show_choice(self) -> None:
        keeps_nodes = self._cluster.way == "keep"
        set_checked_silently(self.extension, keeps_nodes)
        set_checked_silently(self.all_new, not keeps_nodes)
        set_checked_silently(self.renewal, False)

    def _show_extension(self, price: WayPrice | None) -> None:
        project = self._session.project
        row = self.extension
        has_more = is_extended(project, price.design if price else None)
        row.set_title(tr("An extension for {n:VM|VMs}", n=count_vms(project)) if has_more else tr("An extension"))
        set_button_text(self.vms_link, tr("Change the VMs") if has_more else tr("Add VMs"))
        if price is None:
            row.show_total("…", None)
        elif price.design is None or price.headline is None:
            row.show_total(localise(price.obstacle), None)
        elif has_more:
            row.show_total(_with_term(describe_extension(price.headline, price.design), price), price.total_net)
        else:
            row.show_total(tr("The sold hardware is sufficient for today’s VMs."), None)

    def _show_renewal(self, priced: PricedChange | None) -> None:
        if priced is None:
            self.renewal.show_total("…", None)
        elif priced.design is None:
            self.renewal.show_total(localise(priced.obstacle), None)
        else:
            renewed = describe_renewed(priced.project.existing.held)
            text = tr("{what} for {n:year|years}", what=renewed, n=priced.design.price.years)
            if not self._session.project.existing.held.has_renewal:
                text = tr("{text}; none is ticked, so these are the next to fall due", text=text)
            self.renewal.show_total(text, priced.total_net)

    def _choose_way(self, way: HardwareWay, _is_checked: bool) -> None:
        self._show_choice()
        if self._cluster.way != way:
            self._session.apply_choice(way_change(self._cluster, way))

    def _choose_renewal(self) -> None:
        self._show_choice()
        change = renewal_change(self._session.services.today())
        self._session.apply_change(change.apply(self._session.project), change.title)


def _with_term(facts: Text | None, price: WayPrice) -> str:
    """Add the years that a total covers, because those of a renewal differ."""
    if price.design is None:
        return localise(facts)
    return f"{localise(facts)} · {tr('over {n:year|years}', n=price.design.price.years)}"
