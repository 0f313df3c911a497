"""The least that a choice over the budget can cost, and the budget that buys it."""

from __future__ import annotations

from dataclasses import replace
from decimal import ROUND_CEILING, Decimal

from wizard.choices.alternatives.budget_range import price_with_budget
from wizard.choices.availability.failure_levels import achieved_failure_level
from wizard.flow.outcome import lowest_total
from wizard.model.inputs.answers import with_answers
from wizard.model.results.change_pricing import Change, ChangePricer
from wizard.model.sales.self_assessment import PRICE_DIGITS
from wizard.model.values.money import round_to_digits
from wizard.self_assessment.alternatives import Alternative, as_alternative
from wizard.self_assessment.fitting import refit_with_same_protection


def find_lowest(choice: Alternative, pricer: ChangePricer) -> Alternative | None:
    """Return the design with a choice's protection that fits the budget, or else the cheapest one.

    The result is None if the budget's trade-offs save nothing.
    """
    asked = refit_with_same_protection(choice, pricer)
    if asked is None:
        return None
    if asked.fits_budget:
        return asked
    total = lowest_total(asked.assessment)
    if total is None or total >= choice.total_net:
        return None
    level = achieved_failure_level(choice.design)
    lowest = with_budget_for(asked, total, pricer)
    if lowest is None or lowest.total_net >= choice.total_net or achieved_failure_level(lowest.design) != level:
        return None
    return lowest


def with_budget_for(choice: Alternative, total_net: Decimal, pricer: ChangePricer) -> Alternative | None:
    """Return a choice with its budget raised to a total, rounded up so that the page keeps its round figures."""
    budget = round_to_digits(total_net, PRICE_DIGITS, ROUND_CEILING)
    answers = {"budget.net": budget, "budget.currency": choice.assessment.currency, "budget.concessions": None}
    raised = as_alternative(pricer.price(Change.to(with_answers(choice.project, answers), choice.key, choice.title)))
    if raised is not None and raised.total_net <= budget:
        return raised
    # A partner's discounts or further items hide the design from the usual search.
    own_pricer = replace(pricer, project=choice.project, assessment=choice.assessment)
    fitted = price_with_budget(own_pricer, choice.key, choice.title, total_net)
    return None if fitted is None else as_alternative(fitted)
