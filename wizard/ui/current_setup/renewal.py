"""The subscriptions' part of the Current setup step, which is all of it while the offer only renews."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.choices.current_setup.subscriptions import with_renewal_only
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.renewal_price import RenewalPrice
from wizard.ui.current_setup.subscriptions import SubscriptionsCard
from wizard.ui.inventory.drop_hint import DropButton
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_WITH_HARDWARE: Final = Text("Offer hardware as well")
_HALF_WIDTH_FOR_TWO_COLUMNS: Final = 480
"""In a narrower page, the total goes below the table, whose lists would otherwise be cut off."""


class RenewalColumns(ResponsiveColumns):
    """The table, and beside it the total."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            2,
            _HALF_WIDTH_FOR_TWO_COLUMNS,
            gaps=(2 * GAP, GAP),
            fill=True,
            align=Qt.AlignmentFlag.AlignTop,
            weights=(3, 1),
        )
        self._session = session
        self.card = SubscriptionsCard(session)
        self.drop_area = DropButton(
            tr("Or drop the pvereport of each node here"), tr("Keys and server IDs are never stored."), "reports-drop"
        )
        self.hardware_link = create_button(localise(_WITH_HARDWARE), "link", name="offer-hardware")
        self.hardware_link.clicked.connect(self._offer_hardware)
        table = QWidget()
        column = QVBoxLayout(table)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(GAP)
        column.addWidget(self.card)
        column.addWidget(self.drop_area)
        column.addWidget(self.hardware_link, 0, Qt.AlignmentFlag.AlignLeft)
        self.price = RenewalPrice(session)
        self.add(table)
        self.add(self.price)

    def refresh(self) -> None:
        """Show the rows, and for a renewal also the rest."""
        for widget in (self.drop_area, self.hardware_link, self.price):
            widget.setVisible(self._session.project.existing.renewal_only)
        self.card.refresh()
        self.arrange_widgets()

    def show_result(self) -> None:
        """Show the prices of the latest result."""
        offer = self._offer()
        self.card.show_offer(offer)
        if self._session.project.existing.renewal_only:
            self.price.show_offer(offer)

    def _offer(self) -> Offer | None:
        session = self._session
        if session.project.existing.held.rows:
            with suppress(*session.services.faults):  # The Offer step says why there is none.
                return session.make_offer("internal")
        return None

    def _offer_hardware(self) -> None:
        session = self._session
        self.card.focus_first_row()  # The link is about to disappear.
        session.apply_change(with_renewal_only(session.project, False, session.services.today()), _WITH_HARDWARE)
