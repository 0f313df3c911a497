"""The card for the customer's details."""

from __future__ import annotations

from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.address import AddressField
from wizard.ui.widgets.fields.form import create_language_field
from wizard.ui.widgets.fields.project_fields import FoldedSection, ProjectFields
from wizard.ui.widgets.fields.search import create_country_field


class CustomerCard(Card):
    """Details for the cover of the offer; none of them affects the sizing."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Who is it for?"))
        country = create_country_field(session)
        language = create_language_field(session)
        fields = ("customer.name", "customer.contact", country, "title", "offer.goal", language)
        self._main = ProjectFields(session, *fields, columns=3)
        ordering = ProjectFields(
            session,
            AddressField(session, "customer.address"),
            AddressField(session, "customer.delivery_address"),
            "customer.number",
            "customer.reference",
            "customer.tax_number",
        )
        self._ordering = FoldedSection(tr("Ordering information"), "ordering", ordering)
        self.add(self._main)
        self.add(self._ordering)

    def refresh(self) -> None:
        """Show the project's values."""
        self._main.refresh()
        self._ordering.refresh()
