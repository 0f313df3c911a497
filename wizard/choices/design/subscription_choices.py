"""The subscriptions' term, and their levels for nodes and backup servers. A level changes nothing else."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from functools import partial
from typing import Final

from wizard.choices.configurator.keeping import keeping_design
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import MAX_SUBSCRIPTION_YEARS, Project
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.project.subscriptions import SUBSCRIPTION_PATHS, Product, offered_level, stated_level

TERM_PATH: Final = "budget.subscription_years"
TERMS: Final = (None, *range(1, MAX_SUBSCRIPTION_YEARS + 1))
"""The years that a project can state; None leaves the term to the planning rules."""


def subscription_total(offer: Offer, product: Product) -> Decimal:
    """Return what the offer's items for a product's subscriptions cost over the term."""
    lines = (line for line in offer.lines if line.counted and line.group == "subscriptions")
    return sum((line.net for line in lines if line.part.startswith(f"{product}-")), ZERO) * offer.years


def level_answers(project: Project, product: Product, level: str | None) -> dict[str, object]:
    """Return the answers that choose a level, or with None the automatic one, for one product only."""
    preferences = project.preferences
    if product == "pbs":
        automatic = None if preferences.subscription is None else "automatic"
        return {SUBSCRIPTION_PATHS["pbs"]: level or automatic}
    backup = stated_level(project, "pbs")
    if backup is None and level is not None:
        backup = "automatic"
    return {SUBSCRIPTION_PATHS["pve"]: level, SUBSCRIPTION_PATHS["pbs"]: backup}


def price_subscription(product: Product, level: str | None, pricer: ChangePricer) -> PricedChange:
    """Return the priced choice of a level, or with None of the automatic one."""
    path = SUBSCRIPTION_PATHS[product]
    return pricer.price(Change(f"{path}-{level}", FIELDS[path].label, partial(_with_level, product, level, pricer)))


def price_subscriptions(product: Product, pricer: ChangePricer) -> Iterator[dict[str | None, PricedChange]]:
    """Yield ever more prices of the levels that are not chosen."""
    prices: dict[str | None, PricedChange] = {}
    for level in (None, *SUBSCRIPTION_LEVELS):
        if level != stated_level(pricer.project, product):
            prices = {**prices, level: price_subscription(product, level, pricer)}
            yield prices


def price_term(years: int | None, pricer: ChangePricer) -> PricedChange:
    """Return the priced choice of a term, or with None of the default one."""
    return pricer.price(Change.of_answers(f"{TERM_PATH}-{years}", FIELDS[TERM_PATH].label, {TERM_PATH: years}))


def price_terms(pricer: ChangePricer) -> Iterator[dict[int | None, PricedChange]]:
    """Yield ever more prices of the terms that are not chosen, the longest first, since it is asked for most."""
    prices: dict[int | None, PricedChange] = {}
    for years in reversed(TERMS):
        if years != pricer.project.budget.subscription_years:
            prices = {**prices, years: price_term(years, pricer)}
            yield prices


def _with_level(product: Product, level: str | None, pricer: ChangePricer, project: Project) -> Project:
    answers = level_answers(project, product, level)
    changed = with_answers(project, answers)
    before = pricer.assessment.chosen
    if before is None:
        return changed
    # Stored hardware is not cut by a later budget, so it is stored only if the search would replace it.
    if _machines(pricer.sized(changed).chosen) != _machines(before):
        changed = with_answers(keeping_design(project, pricer.assessment), answers)
    backup_level = offered_level(before, "pbs")
    if product == "pve" and offered_level(pricer.sized(changed).chosen, "pbs") != backup_level:
        # The backup servers had followed the level of fixed or sent nodes.
        changed = with_answers(changed, {SUBSCRIPTION_PATHS["pbs"]: backup_level})
    return changed


def _machines(design: Design | None) -> list[tuple[str, int]] | None:
    if design is None:
        return None
    return [(line.part, line.quantity) for line in design.bill if line.group != "subscriptions"]
