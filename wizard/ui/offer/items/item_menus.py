"""The menus that add an item to the offer, and that change or remove the current one."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QEvent, QPoint, Signal
from PySide6.QtGui import QAction, QActionEvent, QKeyEvent, QShowEvent
from PySide6.QtWidgets import QApplication, QMenu, QWidget, QWidgetAction

from wizard.choices.configurator.hardware_edits import (
    buy_part_again,
    is_hardware_line,
    is_spares_line,
    mark_line_owned,
    parts_marked_owned,
)
from wizard.choices.configurator.optional_items import without_optional_item
from wizard.model.labels.names import POSITION_KIND_LABELS, short_part_name
from wizard.model.parts.article import ACCESSORIES
from wizard.model.sales.offer import OfferLine
from wizard.model.values.text import Text
from wizard.offer.editing.grid import GridRow
from wizard.offer.items.position_edits import (
    STANDARD_SERVICES,
    add_accessory,
    add_position_after,
    add_service,
    add_spare,
    edit_to_reset,
    remove_position,
    reset_position,
)
from wizard.ui import theme
from wizard.ui.offer.items.item_search import ItemSearch, is_typing
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr

CurrentRow = Callable[[], GridRow | None]


class AddItemMenu(QMenu):
    """A search field. While it is empty: services, items of each kind, and the accessories that the device lacks."""

    added = Signal(str)
    """Carries the key of the new item."""
    proposal_requested = Signal()

    def __init__(self, session: Session, current_row: CurrentRow, parent: QWidget) -> None:
        super().__init__(parent)
        self._session = session
        self._current_row = current_row
        self.lines: Sequence[OfferLine] = ()
        self._button: QWidget = parent
        self.search = ItemSearch(session)
        self.search.added.connect(self._on_hit_added)
        self.search.field.textChanged.connect(self._show_entries)
        self.search.resized.connect(self._fit_to_search)
        self._search_action = QWidgetAction(self)
        self._search_action.setDefaultWidget(self.search)
        self.addAction(self._search_action)
        self.addSection(tr("Services (days and rate)"))
        self.propose_action = self.addAction(tr("Propose services"), self.proposal_requested.emit)
        for key, (_, _, text) in STANDARD_SERVICES.items():
            self.addAction(localise(text)).setData(key)
        self.addSection(tr("After the selected item"))
        for kind, text in POSITION_KIND_LABELS.items():
            self.addAction(localise(text)).setData(kind)
        for accessory, text in ACCESSORIES.items():
            self.addAction(tr("For this device: {thing}", thing=text)).setData(accessory)
        self.aboutToShow.connect(self._start_anew)
        self.triggered.connect(self._on_add)

    def open_above(self, button: QWidget) -> None:
        """Keep the menu above its button when the hits change its size, and as wide as the button's card."""
        self._button = button

    def _start_anew(self) -> None:
        card = self._button.parentWidget()
        if card is not None:
            self.search.set_hits_width(card.width() - 2 * self._button.x())
        theme.apply_style_sheet(self.search)  # A menu does not pass the theme on to its widgets.
        self.search.field.clear()
        self._show_entries()
        self._fit_to_search()

    def _show_entries(self) -> None:
        row = self._current_row()
        lacking = () if row is None else row.line.article.lacks
        for action in self.actions():
            if action is not self._search_action:
                applies = action.data() not in ACCESSORIES or action.data() in lacking
                action.setVisible(applies and not self.search.is_searching)
        self.propose_action.setEnabled(not self._session.project.existing.renewal_only)
        if self.isVisible():  # Hiding entries makes the menu forget where the arrow keys start.
            self.setActiveAction(self._search_action)

    def _fit_to_search(self) -> None:
        # A menu measures its entries again only when an action has changed.
        QApplication.sendEvent(self, QActionEvent(QEvent.Type.ActionChanged, self._search_action))
        if self.isVisible():
            corner = self._button.mapToGlobal(QPoint(0, -self.height()))
            self.move(corner.x(), max(corner.y(), self.screen().availableGeometry().top()))

    @guard_exceptions
    def showEvent(self, event: QShowEvent) -> None:
        """Start in the search field."""
        super().showEvent(event)
        self.setActiveAction(self._search_action)
        self.search.field.setFocus()

    @guard_exceptions
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Send typing to the search field, also after the arrow keys or the mouse have moved to an entry."""
        if is_typing(event):
            self.setActiveAction(self._search_action)
            self.search.continue_typing(event)
        else:
            super().keyPressEvent(event)

    def _on_hit_added(self, key: str) -> None:
        self.close()
        self.added.emit(key)

    def _on_add(self, action: QAction) -> None:
        session = self._session
        choice = action.data()
        row = self._current_row()
        language = session.services.language(session.project.customer.language)
        if choice is None:
            return
        if choice in STANDARD_SERVICES:
            project = add_service(session.project, choice, language)
        elif choice in ACCESSORIES and row is not None:
            project = add_accessory(session.project, row.line, choice, language, self.lines)
        else:
            before = None if row is None or row.line.dropped else row.line
            project = add_position_after(session.project, before, choice, language)
        self.added.emit(project.offer.positions[-1].id)
        session.apply_change(project, Text("Service added") if choice in STANDARD_SERVICES else Text("Item added"))


class EditItemMenu(QMenu):
    """Removes or resets the current row, and holds its hardware actions."""

    def __init__(self, session: Session, current_row: CurrentRow, parent: QWidget) -> None:
        super().__init__(parent)
        self._session = session
        self._current_row = current_row
        self.aboutToShow.connect(self._add_actions)

    def _add_actions(self) -> None:
        self.clear()
        row = self._current_row()
        if row is not None:
            lines = [part.line for part in row.parts] or [row.line]
            keys = [key for line in lines if (key := edit_to_reset(self._session.project, line)) is not None]
            can_remove = not (row.parts or row.line.dropped)
            self.addAction(tr("Remove"), partial(self._remove, row.line)).setEnabled(can_remove)
            self.addAction(tr("Reset"), partial(self._reset, row.line, keys)).setEnabled(bool(keys))
            self.addSeparator()
            is_hardware = is_hardware_line(row.line)
            can_add_spare = is_hardware or is_spares_line(row.line)
            self.addAction(tr("Add a spare"), partial(self._add_spare, row.line)).setEnabled(can_add_spare)
            self.addAction(tr("Customer already has these"), partial(self._mark_owned, row.line)).setEnabled(
                is_hardware
            )
        for part in parts_marked_owned(self._session.project):
            text = tr("Buy after all: {name:part}", name=short_part_name(part, with_vendor=True)).replace("&", "&&")
            self.addAction(text, partial(self._buy_again, part.id))

    def _add_spare(self, line: OfferLine) -> None:
        self._session.apply_change(add_spare(self._session.project, line), Text("Spare added"))

    def _mark_owned(self, line: OfferLine) -> None:
        session = self._session
        project = mark_line_owned(session.project, line, session.services.sizer(), session.services.today())
        session.apply_change(project, Text("Customer already has these"))

    def _buy_again(self, part: str) -> None:
        self._session.apply_change(buy_part_again(self._session.project, part), Text("Item added"))

    def _remove(self, line: OfferLine) -> None:
        session = self._session
        services = session.services
        withdrawn = without_optional_item(session.project, line, services.sizer(), services.today())
        if withdrawn is None:
            session.apply_change(remove_position(session.project, line), Text("Item {n} removed", n=line.position))
        else:
            session.apply_change(withdrawn, Text("No longer requested: {item}", item=line.text))

    def _reset(self, line: OfferLine, keys: Sequence[str]) -> None:
        project = self._session.project
        for key in keys:
            project = reset_position(project, key)
        self._session.apply_change(project, Text("Item {n} reset", n=line.position))
