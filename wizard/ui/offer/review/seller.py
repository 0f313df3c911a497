"""The seller's details and usual terms that the branding lacks."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.offer.order_checks import EXPECTED_TERMS, lacks_warranty_terms
from wizard.flow.offer.usual_terms import COMPANY_DETAILS, lacking_details
from wizard.model.sales.offer import Offer
from wizard.ui.offer.remember import RememberDetails
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.text.vendor_labels import CONTACT_LABELS
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.address import AddressField
from wizard.ui.widgets.fields.form import FormField, LineField
from wizard.ui.widgets.fields.project_fields import create_field

_ROWS: Final = (("vendor",), ("address",), ("tax_number",), ("contact",), ("delivery", "payment"), ("warranty",))


class SellerDetails(QWidget):
    """A fold that opens if the offer needs one of its fields, and is gone once the branding has those."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._offer: Offer | None = None
        self._missing: set[str] = set()
        self._fields: dict[str, list[FormField]] = {}
        self._fold = CollapsibleSection(tr("Your company and terms"), name="seller-details")
        for names in _ROWS:
            row = QHBoxLayout()
            self._fold.body.addLayout(row)
            for name in names:
                self._fields[name] = self._create_fields(name)
                for field in self._fields[name]:
                    row.addWidget(field, 1)
        self._remember = RememberDetails(session)
        self._remember.saved.connect(self._on_saved)
        self._fold.toggled.connect(self._show_button)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._fold)
        column.addWidget(self._remember)
        session.replaced.connect(self._on_replaced)
        self.hide()

    def _create_fields(self, name: str) -> list[FormField]:
        session = self._session
        if name == "contact":
            labels = CONTACT_LABELS.items()
            return [LineField(session, f"offer.contact.{part}", label, TextCodec()) for part, label in labels]
        if name == "address":
            return [AddressField(session, "offer.address")]
        return [create_field(session, f"offer.{name}")]

    def show_offer(self, offer: Offer) -> None:
        """Ask for what the branding lacks. Only a binding offer is asked for terms."""
        self._offer = offer
        session = self._session
        asked = lacking_details(session.services.vendor_details(session.project.customer.language))
        if offer.mode != "binding":
            asked.intersection_update(COMPANY_DETAILS)
        for name, fields in self._fields.items():
            for field in fields:
                field.setVisible(name in asked)
                field.refresh()
        unstated = lacking_details(offer.particulars)
        missing = _needed_details(offer) & unstated
        if missing - self._missing:
            self._fold.button.setChecked(True)
        self._missing = missing
        if "vendor" in missing and "offer.vendor" not in session.drafts:
            self._fields["vendor"][0].show_error(tr("Needed for the offer."))
        # An open fold stays while its fields are being edited.
        is_useful = bool(missing or asked - unstated) or self._fold.is_open
        self._fold.setVisible(bool(asked) and is_useful)
        self._remember.offer_details(asked)
        self._show_button()

    def _show_button(self) -> None:
        has_fold = not self._fold.isHidden()
        self._remember.show_button(is_shown=has_fold and self._fold.is_open)
        self.setVisible(has_fold or not self._remember.isHidden())

    def _on_saved(self) -> None:
        self._fold.button.setChecked(bool(self._missing))
        if self._offer is not None:
            self.show_offer(self._offer)

    def _on_replaced(self) -> None:
        self._missing = set()
        self._fold.button.setChecked(False)


def _needed_details(offer: Offer) -> set[str]:
    if offer.self_assessment or not offer.draft:
        return set()
    needed = {"vendor"}
    if offer.mode == "binding":
        needed.update(EXPECTED_TERMS)
        if any(lacks_warranty_terms(line, offer) for line in offer.lines):
            needed.add("warranty")
    return needed
