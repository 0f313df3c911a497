"""The prices on the configurator that need further sizings. They are calculated after the design is shown."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import partial

from wizard.flow.configurator.pin_scope import WHOLE_PROJECT, PinScope, with_pins
from wizard.flow.configurator.rows import HARDWARE_ROWS
from wizard.flow.configurator.tabs import design_tabs
from wizard.flow.offer.remedy_options import RemedyTrial
from wizard.flow.offers import offered_total
from wizard.flow.scenarios.remedies import find_remedies
from wizard.model.assessment import Assessment
from wizard.model.faults import InputFault
from wizard.model.offer import default_solution
from wizard.model.project import Project
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class TabPrice:
    """The offer's total if a tab is selected, and what to know about it first."""

    total_net: Decimal | None
    """None if there is no design."""
    remark: Text | None = None


@dataclass(frozen=True, slots=True)
class FurtherPrices:
    """The prices that are known so far."""

    pins: Mapping[str, Decimal] = field(default_factory=dict)
    """By row: the offer's total less the total with that row released."""
    tabs: Mapping[str, TabPrice] = field(default_factory=dict)
    remedies: tuple[RemedyTrial, ...] = ()


def tab_price(project: Project, assessment: Assessment) -> TabPrice:
    """Return the price of a project's chosen design."""
    if (design := assessment.chosen) is None:
        return TabPrice(None)
    relaxation = assessment.budget_relaxation if assessment.offers_recommendation else None
    remark = Text("does not fit") if design.blockers else Text("relaxed") if relaxation and relaxation.rules else None
    return TabPrice(offered_total(project, assessment.priced_on, design), remark)


def _other_tab_price(project: Project, assessment: Assessment) -> TabPrice:
    """Return the price of a tab that is not offered: of a standard's own design, even if the budget relaxes it."""
    relaxation = assessment.budget_relaxation if assessment.offers_recommendation else None
    if relaxation is None:
        return tab_price(project, assessment)
    return TabPrice(offered_total(project, assessment.priced_on, relaxation.standard_design), Text("over budget"))


def further_prices(
    project: Project,
    assessment: Assessment,
    size: Callable[[Project, date], Assessment],
    scope: PinScope = WHOLE_PROJECT,
) -> Iterator[FurtherPrices]:
    """Yield ever more prices: of the pins, the other tabs and the remedies. Invalid variants are left out."""
    on, prices, total = assessment.priced_on, FurtherPrices(), tab_price(project, assessment).total_net

    def price_of(
        change: Callable[[Project], Project], price: Callable[[Project, Assessment], TabPrice] = tab_price
    ) -> TabPrice:
        with suppress(InputFault):
            changed = change(project)
            return price(changed, size(changed, on))
        return TabPrice(None)

    for row in HARDWARE_ROWS if total is not None else ():
        if pinned := scope.pins(project).pinned(row.pins):
            released = price_of(partial(with_pins, pins=dict.fromkeys(pinned), scope=scope)).total_net
            if total is not None and released is not None:
                yield (prices := replace(prices, pins={**prices.pins, row.key: total - released}))
    for tab in design_tabs(project, assessment):
        if not tab.is_offered:
            yield (prices := replace(prices, tabs={**prices.tabs, tab.key: price_of(tab.select, _other_tab_price)}))
    if (solution := default_solution(assessment)) is not None and assessment.chosen and not assessment.chosen.blockers:
        with suppress(InputFault):
            yield replace(prices, remedies=find_remedies(project, solution, size, on))
