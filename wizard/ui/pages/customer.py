"""Step 1: the customer's details."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtWidgets import QWidget

from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextEntry
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.address import AddressField
from wizard.ui.widgets.fields.form import Grid, LineField, language_field
from wizard.ui.widgets.fields.search import country_field
from wizard.ui.widgets.survey.open_questions import OpenQuestions


class CustomerPage(Page):
    """Details for the cover of the offer; none of them affects the sizing."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session, Text("Who is it for?"), Text("These details are for the offer. They do not affect the sizing.")
        )

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for the project, customer, open questions and order details."""
        yield self._project_card()
        yield self._customer_card()
        self.questions = OpenQuestions(self.session)
        self.questions.step_chosen.connect(self.step_requested)
        self.follow(self.questions)
        yield self.questions
        yield self._order_card()

    def _project_card(self) -> Card:
        card, grid = Card(tr("Project")), Grid()
        title = LineField(
            self.session, "title", Text("Title"), TextEntry(), hint=Text("A short description of this offer.")
        )
        self.field(grid, title, span=2)
        card.add(grid)
        return card

    def _customer_card(self) -> Card:
        card, grid, session = Card(tr("Customer")), Grid(), self.session
        self.field(grid, LineField(session, "customer.name", Text("Customer"), TextEntry()))
        self.field(grid, LineField(session, "customer.contact", Text("Contact"), TextEntry()))
        self.field(grid, country_field(session, Text("Determines the VAT rate. Type a few letters to search.")))
        language_hint = Text("Independent of the interface language.")
        self.field(grid, language_field(session, language_hint))
        card.add(grid)
        return card

    def _order_card(self) -> Card:
        card, grid, session = (
            Card(tr("Ordering information"), tr("Empty fields are not printed.")),
            Grid(),
            self.session,
        )
        self.field(grid, AddressField(session, "customer.address", Text("Postal address")))
        self.field(
            grid, AddressField(session, "customer.delivery_address", Text("Delivery address"), tr("if different"))
        )
        self.field(grid, LineField(session, "customer.number", Text("Customer number"), TextEntry()))
        self.field(grid, LineField(session, "customer.reference", Text("Customer reference"), TextEntry()))
        self.field(grid, LineField(session, "customer.tax_number", Text("Customer VAT ID"), TextEntry()))
        card.add(grid)
        return card
