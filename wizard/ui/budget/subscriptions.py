"""The list of subscription levels for one product, with what each adds to the total."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from functools import partial

from wizard.choices.design.subscription_choices import (
    level_answers,
    price_subscription,
    price_subscriptions,
    subscription_total,
)
from wizard.engine.bill.companion_products import OFFLINE_LEVELS
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.project.subscriptions import SUBSCRIPTION_PATHS, Product, offered_level, offered_levels, stated_level
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.fields.form import FormField
from wizard.ui.widgets.priced_choices import format_against_offer
from wizard.ui.widgets.priced_list import PricedEntry, PricedList


class SubscriptionField(FormField):
    """Closed, it shows the amount for the term. Its entries are priced while it is open."""

    def __init__(self, session: Session, product: Product) -> None:
        spec = FIELDS[SUBSCRIPTION_PATHS[product]]
        super().__init__(session, spec.path, spec.label)
        self._product = product
        self.list = PricedList(f"subscription-{product}")
        self.list.chosen.connect(self._on_chosen)
        self.build_layout(self.list)
        no_prices: Mapping[str | None, PricedChange] = {}
        self.pricer = BackgroundPricer(session, partial(price_subscriptions, product), no_prices, self.list.view())
        self.pricer.priced.connect(self.refresh)

    @property
    def _design(self) -> Design | None:
        return None if self.session.assessment is None else self.session.assessment.chosen

    @property
    def has_subscriptions(self) -> bool:
        """Whether the design has anything of this product to license."""
        return offered_level(self._design, self._product) is not None

    def refresh(self) -> None:
        """Show the level with its amount, and the prices that are known."""
        self.show_error("")
        stated = stated_level(self.session.project, self._product)
        self.list.show_entries([self._entry(level, stated) for level in (None, *SUBSCRIPTION_LEVELS)], stated)
        self.list.show_amount(self._amount())

    def _amount(self) -> str:
        with suppress(*self.session.services.faults):  # The Offer step says why there is no offer.
            offer = self.session.make_offer()
            if offer is not None and self.has_subscriptions:
                return tr("{n:number}", n=round(subscription_total(offer, self._product)))
        return ""

    def _entry(self, level: str | None, stated: str | None) -> PricedEntry:
        priced = self.pricer.prices.get(level)
        title = self._automatic_title(stated, priced) if level is None else level.title()
        if level == stated or self._design is None:
            return PricedEntry(level, title)
        if self.session.project.air_gapped and level not in (None, *OFFLINE_LEVELS):
            return PricedEntry(level, title, tr("no offline key"), is_enabled=False)
        if priced is None:
            return PricedEntry(level, title, "…")
        price = "" if priced.difference_net == 0 else format_against_offer(priced.total_net, self.session)
        return PricedEntry(level, title, price)

    def _automatic_title(self, stated: str | None, priced: PricedChange | None) -> str:
        design = self._design if stated is None else None
        if priced is not None and priced.assessment is not None:
            design = priced.assessment.chosen
        level = offered_level(design, self._product)
        if design is None or level is None:
            return tr("automatic")
        if len(offered_levels(design, self._product)) > 1:  # A branch or an off-site copy has a lower one.
            return tr("Up to {level} (automatic)", level=level.title())
        return tr("{level} (automatic)", level=level.title())

    def _on_chosen(self, level: str | None) -> None:
        session = self.session
        if self._design is None:
            answers = level_answers(session.project, self._product, level)
            session.apply_change(with_answers(session.project, answers), self.name)
        else:
            session.choose(partial(price_subscription, self._product, level), self.pricer.prices.get(level))
