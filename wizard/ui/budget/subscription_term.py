"""The list of subscription terms, with what each adds to the total."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from wizard.choices.design.subscription_choices import TERM_PATH, TERMS, price_term, price_terms
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.change_pricing import PricedChange
from wizard.project.answers import with_answer
from wizard.project.planning_rules import project_rules
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.fields.form import FormField
from wizard.ui.widgets.priced_choices import format_difference
from wizard.ui.widgets.priced_list import PricedEntry, PricedList


class SubscriptionTermField(FormField):
    """Its entries are priced while it is open."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, TERM_PATH, FIELDS[TERM_PATH].label)
        self.list = PricedList("subscription-term")
        self.list.chosen.connect(self._on_chosen)
        self.build_layout(self.list)
        no_prices: Mapping[int | None, PricedChange] = {}
        self.pricer = BackgroundPricer(session, price_terms, no_prices, self.list.view())
        self.pricer.priced.connect(self.refresh)

    @property
    def _has_design(self) -> bool:
        return self.session.assessment is not None and self.session.assessment.chosen is not None

    def refresh(self) -> None:
        """Show the term, and the prices that are known."""
        self.show_error("")
        stated = self.session.project.budget.subscription_years
        entries = [PricedEntry(str(years), self._title(years), self._price(years, stated)) for years in TERMS]
        self.list.show_entries(entries, str(stated))

    def _title(self, years: int | None) -> str:
        if years is not None:
            return tr("{n:year|years}", n=years)
        project = self.session.project
        rule = "default.renewal_years" if project.existing.renewal_only else "default.subscription_years"
        return tr("{n:year|years} (default)", n=project_rules(project)(rule))

    def _price(self, years: int | None, stated: int | None) -> str:
        priced = self.pricer.prices.get(years)
        is_same_price = priced is not None and priced.difference_net == 0
        if years == stated or is_same_price or not self._has_design:
            return ""
        return format_difference(priced)

    def _on_chosen(self, value: str) -> None:
        session = self.session
        years = next(years for years in TERMS if str(years) == value)
        if self._has_design:
            session.choose(partial(price_term, years), self.pricer.prices.get(years))
        else:
            session.apply_change(with_answer(session.project, TERM_PATH, years), self.name)
