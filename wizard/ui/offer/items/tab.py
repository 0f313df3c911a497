"""The Items tab: the grid, the actions below it, and the details that open on request."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.flow.offer.grid import GridRow
from wizard.flow.prices.typed_prices import has_prices_to_keep, with_typed_fields
from wizard.model.values.text import Text
from wizard.ui.offer.catalogue_change import save_catalogue_change
from wizard.ui.offer.items.grid_model import OfferGridModel
from wizard.ui.offer.items.grid_view import OfferGrid
from wizard.ui.offer.items.item_details import OfferItemDetails
from wizard.ui.offer.items.item_menus import AddItemMenu, EditItemMenu
from wizard.ui.offer.items.services import ServiceProposalPanel
from wizard.ui.offer.items.totals import OfferTotals
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently
from wizard.ui.widgets.fixed_hardware import FixedHardwareNotice
from wizard.ui.widgets.price_gap_notice import PriceGapNotice
from wizard.ui.widgets.redesign_notice import RedesignNotice
from wizard.ui.widgets.scroll import ScrollPage
from wizard.ui.widgets.tables.editable_records import RejectedInputNotice

_DRAWER_HEIGHT: Final = 220


class ItemsTab(OfferTab):
    """One grid that fills the page. At most one drawer is open below it."""

    title = Text("Items")
    fills_page = True

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.column.setSpacing(6)
        self._displayed: DisplayedOffer | None = None
        self._added_key: str | None = None
        self._shows_last_row = False
        self._open_drawer: QWidget | None = None
        session.replaced.connect(self._close_drawer)
        self._is_loading_prices = False

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the notices, the grid, its actions and the drawers."""
        session = self.session
        self.fixed_notice = FixedHardwareNotice(session)
        self.redesign = RedesignNotice(session)
        self.gap_notice = PriceGapNotice(session)
        for notice in (self.fixed_notice, self.redesign, self.gap_notice):
            self.register_refreshable(notice)
            yield notice
        self.add_menu = AddItemMenu(session, self.current_row, self)
        self.edit_menu = EditItemMenu(session, self.current_row, self)
        self.model = OfferGridModel(session)
        yield RejectedInputNotice(session, self.model.path)
        self.grid = OfferGrid(session, self.model)
        self.grid.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.grid.customContextMenuRequested.connect(self._show_context_menu)
        yield self.grid
        self.column.setStretchFactor(self.grid, 1)
        self.details = OfferItemDetails(session)
        self.services = ServiceProposalPanel(session)
        self.totals = OfferTotals()
        yield self._build_actions()
        self.error_label = create_label("", "error", wrap=True)
        self.error_label.hide()
        yield self.error_label
        yield self._build_drawers()
        self.grid.selectionModel().currentChanged.connect(self._refresh_drawer)
        self.grid.itemDelegate().commitData.connect(self._stop_waiting_for_prices)
        self.add_menu.added.connect(self._on_added)
        self.add_menu.proposal_requested.connect(self._propose_services)

    def _build_actions(self) -> QWidget:
        self.add_button = create_button(tr("+ Add item"), "link", name="position-add")
        self.add_button.setMenu(self.add_menu)
        self.edit_button = create_button(tr("Change item"), "link", name="position-edit")
        self.edit_button.setMenu(self.edit_menu)
        hint = tr("A price list, or a supplier’s quote for configured servers (CSV or xlsx)")
        load_button = create_button(tr("Load prices …"), "link", name="load-prices", hint=hint)
        load_button.clicked.connect(self._load_prices)
        self.examples_button = create_button("", "link", name="example-prices", hint=tr("Go to the next example price"))
        self.examples_button.setProperty("level", "warning")
        self.examples_button.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # A click leaves the grid at its cell.
        self.examples_button.clicked.connect(self.grid.go_to_example_price)
        hint = tr("Saves the typed prices and part numbers in your catalogue, for later offers")
        self.keep_button = create_button(tr("Keep my prices"), "link", name="keep-prices", hint=hint)
        self.keep_button.clicked.connect(self._keep_prices)
        bar = QWidget()
        row = QHBoxLayout(bar)
        row.setContentsMargins(0, 0, 0, 0)
        for button in (self.add_button, self.edit_button, load_button, self.examples_button, self.keep_button):
            row.addWidget(button)
        row.addStretch(1)
        self.columns_switch = QCheckBox(tr("All columns"))
        self.columns_switch.setAccessibleName(self.columns_switch.text())
        self.columns_switch.setToolTip(tr("To enter part numbers, costs, margins and discounts"))
        self.columns_switch.setChecked(self.grid.shows_empty_columns)
        self.columns_switch.toggled.connect(self.grid.set_shows_empty_columns)
        row.addWidget(self.columns_switch)
        self._drawer_buttons: dict[QWidget, QPushButton] = {
            self.services: create_button(tr("Day rate"), "link", name="offer-services"),
            self.details: create_button(tr("Details"), "link", name="position-details"),
            self.totals: create_button(tr("Totals"), "link", name="offer-totals"),
        }
        for drawer, button in self._drawer_buttons.items():
            button.setCheckable(True)
            button.toggled.connect(partial(self._toggle_drawer, drawer))
            row.addWidget(button)
        return bar

    def _build_drawers(self) -> QWidget:
        content = QWidget()
        column = QVBoxLayout(content)
        column.setContentsMargins(0, 0, 8, 0)
        for drawer in self._drawer_buttons:
            column.addWidget(drawer)
            drawer.hide()
        column.addStretch(1)
        self._drawers = ScrollPage()
        self._drawers.setWidget(content)
        self._drawers.setFixedHeight(_DRAWER_HEIGHT)
        self._drawers.hide()
        return self._drawers

    def current_row(self) -> GridRow | None:
        """Return the row of the grid's current cell."""
        return self.model.record(self.grid.currentIndex().row())

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Show the items, and focus one that was just added."""
        self._displayed = displayed
        self.grid.show_offer(displayed.internal, displayed.formatter)
        if self._is_loading_prices and not self.session.busy:
            self._is_loading_prices = False
            self.grid.select_first_example()
        self.add_menu.lines = displayed.internal.lines
        if self._added_key is not None and self.grid.reveal(self._added_key):
            self._added_key = None
            self.grid.focus_row(self.grid.currentIndex().row())
        if self._shows_last_row and not self.session.busy:  # Proposed services follow the hardware.
            self._shows_last_row = False
            self.grid.scrollToBottom()
        count = sum(row.is_example for row in self.model.top_rows)
        self.examples_button.setText(tr("{n:example price|example prices}", n=count))
        self.examples_button.setAccessibleName(self.examples_button.text())
        self.examples_button.setVisible(count > 0)
        self.keep_button.setVisible(has_prices_to_keep(displayed.internal, self.session.services.sizer().catalogue))
        self.services.show_offer(displayed.offer)
        self._drawer_buttons[self.services].setVisible(self.services.has_rate or self._open_drawer is self.services)
        self._refresh_drawer()

    def _toggle_drawer(self, toggled: QWidget, is_open: bool) -> None:
        self._open_drawer = toggled if is_open else None
        for drawer, button in self._drawer_buttons.items():
            drawer.setVisible(drawer is self._open_drawer)
            set_checked_silently(button, drawer is self._open_drawer)
        self._drawers.setVisible(is_open)
        self._refresh_drawer()

    def _close_drawer(self) -> None:
        if self._open_drawer is not None:
            self._toggle_drawer(self._open_drawer, is_open=False)

    def _refresh_drawer(self) -> None:
        if (displayed := self._displayed) is None:
            return
        if self._open_drawer is self.details:
            row = self.current_row()
            self.details.show_line(None if row is None else row.line, displayed.offer)
        elif self._open_drawer is self.totals:
            self.totals.show_offer(displayed)

    def _show_context_menu(self, position: QPoint) -> None:
        self.edit_menu.popup(self.grid.viewport().mapToGlobal(position))

    def _load_prices(self) -> None:
        """Come back to the grid afterwards, at the first price that is still missing."""
        self.grid.setFocus(Qt.FocusReason.OtherFocusReason)
        self._is_loading_prices = True
        self.session.price_list_requested.emit()

    def _stop_waiting_for_prices(self) -> None:
        self._is_loading_prices = False

    def _on_added(self, key: str) -> None:
        self._added_key = key

    def _propose_services(self) -> None:
        self._toggle_drawer(self.services, is_open=True)
        self._drawer_buttons[self.services].show()
        self._shows_last_row = True
        self.services.propose()

    def _keep_prices(self) -> None:
        if self._displayed is None or self.session.busy:  # The shown offer would lack the last price.
            return
        offer = self._displayed.internal
        today = self.session.services.today()
        change = partial(with_typed_fields, offer=offer, on=today, language=i18n.current_language())
        error = save_catalogue_change(self.session, change, Text("Keep my prices"), offer.design)
        self.error_label.setText(error)
        self.error_label.setVisible(bool(error))
