"""The amount of the budget, which is entered in the currency of the prices."""

from __future__ import annotations

from decimal import Decimal

from wizard.flow.project.budget import budget_answers, currency_of_budget
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.ui.state.session import Session
from wizard.ui.widgets.fields.form import ValueAccessor


def budget_currency(session: Session) -> str:
    """Return the currency of the stored budget; a new one is in that of the prices, unless another was chosen."""
    return currency_of_budget(session.project, session.services.currency())


def budget_accessor(session: Session) -> ValueAccessor:
    """Return the accessor that stores an amount together with its currency."""

    def with_budget(project: Project, amount: Decimal | None) -> Project:
        return with_answers(project, budget_answers(project, amount, session.services.currency()))

    return ValueAccessor(lambda project: project.budget.net, with_budget)
