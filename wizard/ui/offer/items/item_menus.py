"""The menus that add an item to the offer, and that change or remove the current one."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QWidget

from wizard.choices.configurator.hardware_edits import (
    buy_part_again,
    is_hardware_line,
    is_spares_line,
    mark_line_owned,
    parts_marked_owned,
)
from wizard.choices.configurator.optional_items import without_optional_item
from wizard.model.labels.names import POSITION_KIND_LABELS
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
            text = tr("Buy after all: {name:part}", name=part.full_name).replace("&", "&&")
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
