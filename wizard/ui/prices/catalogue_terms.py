"""What applies to many prices of the catalogue: exchange rates, the reseller discount, and their validity."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.parts.catalogue import DEFAULT_PRICE_VALID_DAYS
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.items.subscription_list import UPDATE_PROXMOX_PRICES, describe_ending_subscriptions
from wizard.prices.catalogue.part_edits import (
    extend_prices,
    reseller_discount,
    with_reseller_discount,
)
from wizard.ui.offer.subscription_form import CatalogueChange, SubscriptionForm
from wizard.ui.prices.catalogue_editor import CatalogueEditor
from wizard.ui.prices.exchange_rates import ExchangeRateRows
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, DecimalCodec, describe_input_error
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.text_edits import LineEdit


class CatalogueTerms(QWidget):
    """Each action is one change that can be undone."""

    renewed = Signal()
    """The subscription prices were renewed, and are to be saved."""

    def __init__(self, session: Session, editor: CatalogueEditor) -> None:
        super().__init__()
        self._session = session
        self._today = session.services.today
        self._editor = editor
        self.rates = ExchangeRateRows(editor, self._today)
        label = create_label(tr("Reseller discount on subscriptions, %"))
        self.discount = LineEdit()
        self.discount.setObjectName("reseller-discount")
        self.discount.setAccessibleName(label.text())
        self.discount.setFixedWidth(72)
        self.discount.editingFinished.connect(self._apply_discount)
        self.error = create_label("", "error", wrap=True)
        self.renew_button = create_button(f"{localise(UPDATE_PROXMOX_PRICES)} …", name="bulk-subscriptions")
        self.renew_button.clicked.connect(self._open_renewal)
        text = tr("Extend prices by {n:day|days}", n=DEFAULT_PRICE_VALID_DAYS)
        self.extend_button = create_button(text, name="bulk-extend")
        self.extend_button.clicked.connect(self._extend_prices)
        row = QHBoxLayout()
        for widget in (label, self.discount, self.error, self.renew_button, self.extend_button):
            row.addWidget(widget, int(widget is self.error))
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.rates)
        column.addLayout(row)
        self.ending = create_label("", "caption", wrap=True)
        column.addWidget(self.ending)

    def refresh(self) -> None:
        """Show the edited catalogue's terms, and only the actions that it needs."""
        catalogue = self._editor.catalogue
        today = self._today()
        self.rates.show_rates(self._session.sizing.missing_rates)
        self.discount.setText(DecimalCodec().to_text(reseller_discount(catalogue), i18n.current_language()))
        self.error.clear()
        self.renew_button.setVisible(bool(catalogue.subscriptions))
        ending = describe_ending_subscriptions(catalogue, today)
        self.ending.setText(localise(ending))
        self.ending.setVisible(ending is not None)
        own_prices = (part.price for part in catalogue.parts.values() if part.price.is_own and not catalogue.indicative)
        self.extend_button.setVisible(any(price.valid_until < today for price in own_prices))

    def _apply_discount(self) -> None:
        if not self.discount.isModified():
            return
        language = i18n.current_language()
        try:
            percent = DecimalCodec().parse(self.discount.text(), language) or ZERO
            catalogue = with_reseller_discount(self._editor.catalogue, percent, self._today(), language)
        except INPUT_ERRORS as error:
            self.error.setText(describe_input_error(error))
            return
        self._editor.apply_change(catalogue, Text("Reseller discount on subscriptions, %"))

    def _extend_prices(self) -> None:
        self._editor.apply_change(extend_prices(self._editor.catalogue, self._today()), Text("Extend prices"))

    def _open_renewal(self) -> None:
        form = SubscriptionForm(self._session, self._editor.catalogue, self._renew, self.window())
        form.accepted.connect(self.renewed)
        form.open()

    def _renew(self, change: CatalogueChange) -> str:
        self._editor.apply_change(change(self._editor.catalogue), UPDATE_PROXMOX_PRICES)
        return ""
