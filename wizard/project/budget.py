"""Enter a budget, which is in the currency of the prices unless the project has chosen another."""

from __future__ import annotations

from decimal import Decimal

from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.project import Project
from wizard.model.values.exchange import DEFAULTS_CURRENCY


def currency_of_budget(project: Project, price_currency: str) -> str:
    """Return the currency in which an entered amount is meant."""
    budget = project.budget
    is_open = budget.net is None and budget.currency == DEFAULTS_CURRENCY
    return price_currency if is_open else budget.currency


def budget_answers(project: Project, amount: Decimal | None, price_currency: str) -> AnswerChanges:
    """Return the answers that store an amount together with its currency, and let it choose its trade-offs."""
    currency = currency_of_budget(project, price_currency)
    answers = {"budget.net": amount, "budget.concessions": None}
    if amount is None or currency == project.budget.currency:
        return answers
    return {"budget.currency": currency, **answers}
