"""Step 7: the budget, and preferences that narrow the search."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtWidgets import QWidget

from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import MoneyEntry, NumberEntry
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.default_field import DefaultField
from wizard.ui.widgets.fields.form import ChoiceField, Grid, LineField, Option
from wizard.ui.widgets.fields.pins import TOPOLOGY_OPTIONS, part_fields
from wizard.ui.widgets.fields.rules import RulesCard
from wizard.ui.widgets.fields.search import SearchField

_SUBSCRIPTIONS: tuple[Option, ...] = (
    (None, Text("default: Basic (Standard if offline)")),
    ("community", Text("Community")),
    ("basic", Text("Basic")),
    ("standard", Text("Standard")),
    ("premium", Text("Premium")),
)
_VENDORS: tuple[Option, ...] = ((None, Text("no preference")), ("AMD", Text("AMD")), ("Intel", Text("Intel")))


class BudgetPage(Page):
    """Budget, subscription and preferences."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("What is the budget?"),
            Text("Excluding VAT, including the subscriptions for all years. Empty: no limit."),
        )

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for budget, preferences, pinned parts and rule overrides."""
        yield self._budget_card()
        yield self._preferences_card()
        yield self._pins_card()
        rules = RulesCard(self.session, self.session.services.rulebook())
        self.follow(rules)
        yield rules

    def _budget_card(self) -> Card:
        card, grid, session = Card(tr("Budget")), Grid(), self.session
        self.field(grid, LineField(session, "budget.net", Text("Budget, net"), MoneyEntry(), empty=tr("no limit")))
        self.field(grid, self._currency())
        self.field(grid, ChoiceField(session, "preferences.subscription", Text("Subscription"), _SUBSCRIPTIONS))
        years = DefaultField(
            session,
            "budget.subscription_years",
            Text("Subscription term"),
            NumberEntry("years", whole=True),
            unit=tr("years"),
        )
        self.field(grid, years)
        card.add(grid)
        return card

    def _currency(self) -> SearchField:
        """Create the currency field; a budget can only be compared with prices in the same currency."""
        priced = self.session.services.currency()
        hint = Text("The currency of the catalogue prices. You can set a different one in the offer terms.")
        known = ({priced: priced},)
        return SearchField(self.session, "budget.currency", Text("Currency"), known, letters=3, hint=hint)

    def _pins_card(self) -> Card:
        card = Card(
            tr("Fixed parts"), tr("Parts selected here are fixed. If no design fits them, the reason is shown.")
        )
        grid = Grid()
        for field in part_fields(self.session):
            self.field(grid, field)
        card.add(grid)
        return card

    def _preferences_card(self) -> Card:
        card = Card(
            tr("Preferences"), tr("Each of these narrows the search. Leave them unset for the lowest-cost design.")
        )
        grid, session = Grid(), self.session
        pinned = ChoiceField(
            session,
            "preferences.topology",
            Text("Topology"),
            TOPOLOGY_OPTIONS,
            Text("The selected topology is offered even if another would be cheaper."),
        )
        most = LineField(
            session,
            "preferences.max_nodes_per_site",
            Text("Maximum nodes per site"),
            NumberEntry(whole=True),
            empty=tr("no limit"),
            hint=Text("For example, if rack space is limited."),
        )
        self.field(grid, pinned)
        self.field(grid, ChoiceField(session, "preferences.cpu_vendor", Text("Processor manufacturer"), _VENDORS))
        self.field(grid, most)
        card.add(grid)
        return card
