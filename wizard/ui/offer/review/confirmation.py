"""The confirmation of a binding offer's prices."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.offer.confirmation import confirm_prices
from wizard.flow.offer.order_checks import describe_confirmation
from wizard.flow.offer.send_checks import group_remarks_by_reason
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_style_property
from wizard.ui.widgets.collapsible import CollapsibleSection

_ACTION: Final = Text("Confirm what the prices include")


class PriceConfirmation(QWidget):
    """One sentence and one button, with the items in a fold."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._offer: Offer | None = None
        self._sentence = create_label("", wrap=True)
        self._details = create_label("", "small", wrap=True)
        self._fold = CollapsibleSection(tr("Details"), name="confirmation-details")
        self._fold.body.addWidget(self._details)
        button = create_button(localise(_ACTION), name="confirm-prices")
        button.clicked.connect(self._confirm)
        self._fold.title_row.insertWidget(0, button)
        QWidget.setTabOrder(button, self._fold.button)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._sentence)
        column.addWidget(self._fold)
        self.hide()

    def show_offer(self, internal: Offer) -> None:
        """Ask for the confirmation, if the offer needs one."""
        self._offer = internal
        sentence = describe_confirmation(internal)
        self.setVisible(sentence is not None)
        self._sentence.setText(localise(sentence))
        remarks = [remark for remark in internal.remarks if remark.asks_confirmation]
        is_blocking = any(remark.level == "blocker" for remark in remarks)
        set_style_property(self._sentence, "level", "blocker" if is_blocking else "")
        details = [text for text in group_remarks_by_reason(remarks) if text != sentence]
        if details and (warranty := internal.particulars.warranty):
            details.insert(0, Text("{label}: {text}", label=Text("Warranty"), text=warranty))
        self._details.setText("\n".join(f"• {localise(text)}" for text in details))
        self._fold.button.setVisible(bool(details))

    def _confirm(self) -> None:
        session = self._session
        if self._offer is not None:
            session.apply_change(confirm_prices(session.project, self._offer, session.services.today()), _ACTION)
