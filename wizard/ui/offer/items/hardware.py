"""The hardware actions of the grid: quantities, spares, and parts that the customer has."""

from __future__ import annotations

from decimal import Decimal
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QMessageBox, QWidget

from wizard.flow.configurator.hardware_edits import (
    QuantityChange,
    buy_part_again,
    change_quantity,
    install_spares,
    is_hardware_line,
    is_spares_line,
    mark_line_owned,
    parts_marked_owned,
)
from wizard.flow.offer.position_edits import add_spare
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import OfferLine
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr


class HardwareActions:
    """The hardware actions for the current item, and the question about parts that cannot all be installed."""

    def __init__(self, session: Session, owner: QWidget) -> None:
        self._session = session
        self._owner = owner

    def add_to(self, menu: QMenu, line: OfferLine | None) -> None:
        """Add the actions for an item to a menu."""
        is_hardware = line is not None and is_hardware_line(line)
        is_spares = line is not None and is_spares_line(line)
        for text, is_enabled, run in (
            (tr("Add a spare"), is_hardware or is_spares, self._add_spare),
            (tr("These are installed"), is_spares, self._install_spares),
            (tr("Customer already has these"), is_hardware, self._mark_owned),
        ):
            menu.addAction(text, partial(run, line) if line else menu.close).setEnabled(is_enabled)
        for part in parts_marked_owned(self._session.project):
            text = tr("Buy after all: {name:part}", name=part.full_name).replace("&", "&&")
            menu.addAction(text, partial(self._buy_again, part.id))

    def _add_spare(self, line: OfferLine) -> None:
        self._session.apply_change(add_spare(self._session.project, line), Text("Spare added"))

    def _install_spares(self, line: OfferLine) -> None:
        session = self._session
        project = install_spares(session.project, line, session.services.sizer(), session.services.today())
        if project is not None:
            session.apply_change(project, Text("Spares installed"))
            return
        box = self._create_box(
            tr("These spares cannot be installed: each machine needs the same number, and drives a complete group.")
        )
        box.addButton(tr("Close"), QMessageBox.ButtonRole.RejectRole)
        box.open()

    def _mark_owned(self, line: OfferLine) -> None:
        session = self._session
        project = mark_line_owned(session.project, line, session.services.sizer(), session.services.today())
        session.apply_change(project, Text("Customer already has these"))

    def _buy_again(self, part: str) -> None:
        self._session.apply_change(buy_part_again(self._session.project, part), Text("Item added"))

    def edit_quantity(self, line: OfferLine, quantity: Decimal | None, name: Text) -> Project:
        """Return the project with a new quantity; unchanged if the user is first asked what to do with a remainder."""
        session = self._session
        change = change_quantity(session.project, line, quantity, session.services.sizer(), session.services.today())
        if change.all_as_spares is None:
            return change.project
        self._ask_about_remainder(change, change.all_as_spares, name)
        return session.project

    def _ask_about_remainder(self, change: QuantityChange, all_as_spares: Project, name: Text) -> None:
        box = self._create_box(tr("Not all of these parts can be installed evenly. Which are spares?"))
        install = tr("Install {n}, spares: {spares:number}", n=change.installed, spares=change.spares)
        if change.per_server is not None:
            install = tr("Install {n} per server, spares: {spares:number}", n=change.per_server, spares=change.spares)
        for text, project in ((tr("All additional ones are spares"), all_as_spares), (install, change.project)):
            button = box.addButton(text, QMessageBox.ButtonRole.AcceptRole)
            button.clicked.connect(lambda _=False, project=project: self._session.apply_change(project, name))
            box.setDefaultButton(button)
        box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole)
        box.open()

    def _create_box(self, text: str) -> QMessageBox:
        """Create a message box to be opened without an event loop of its own, since a cell editor may be closing."""
        box = QMessageBox(self._owner)
        box.setObjectName("spares-question")
        box.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        box.setTextFormat(Qt.TextFormat.PlainText)
        box.setWindowTitle(tr("Spares"))
        box.setText(text)
        return box
