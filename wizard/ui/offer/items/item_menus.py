"""The menus that add an item to the offer, and that change or remove the current one."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QWidget

from wizard.flow.configurator.optional_items import without_optional_item
from wizard.flow.offer.grid import GridRow
from wizard.flow.offer.position_edits import (
    STANDARD_SERVICES,
    add_accessory,
    add_position_after,
    add_service,
    edit_to_reset,
    remove_position,
    reset_position,
)
from wizard.model.labels.names import POSITION_KIND_LABELS
from wizard.model.parts.article import ACCESSORIES
from wizard.model.sales.offer import OfferLine
from wizard.model.values.text import Text
from wizard.ui.offer.items.hardware import HardwareActions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr

CurrentRow = Callable[[], GridRow | None]


class AddItemMenu(QMenu):
    """Services, items of each kind, and the accessories that the current device lacks."""

    added = Signal(str)
    """Carries the key of the new item."""
    proposal_requested = Signal()

    def __init__(self, session: Session, current_row: CurrentRow, parent: QWidget) -> None:
        super().__init__(parent)
        self._session = session
        self._current_row = current_row
        self.lines: Sequence[OfferLine] = ()
        self.addSection(tr("Services (days and rate)"))
        self.propose_action = self.addAction(tr("Propose services"), self.proposal_requested.emit)
        for key, (_, _, text) in STANDARD_SERVICES.items():
            self.addAction(localise(text)).setData(key)
        self.addSection(tr("After the selected item"))
        for kind, text in POSITION_KIND_LABELS.items():
            self.addAction(localise(text)).setData(kind)
        for accessory, text in ACCESSORIES.items():
            self.addAction(tr("For this device: {thing}", thing=text)).setData(accessory)
        self.aboutToShow.connect(self._show_accessories)
        self.triggered.connect(self._on_add)

    def _show_accessories(self) -> None:
        row = self._current_row()
        for action in (action for action in self.actions() if action.data() in ACCESSORIES):
            action.setVisible(row is not None and action.data() in row.line.article.lacks)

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
        self.hardware = HardwareActions(session, parent)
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
        self.hardware.add_to(self, None if row is None else row.line)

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
