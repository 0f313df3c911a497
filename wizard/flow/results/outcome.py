"""The outcome of an assessment: the chosen extension of the existing servers, else the recommended design."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING

from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.text import Text

if TYPE_CHECKING:
    from wizard.model.assessment import Assessment, Design
    from wizard.model.existing import Extension


def offered_solution(assessment: Assessment | None) -> Extension | Design | None:
    """Return the extension or design that an offer would contain."""
    if assessment is None:
        return None
    return assessment.extension or (None if assessment.best is None else assessment.best.design)


def offered_solution_name(assessment: Assessment) -> Text | None:
    """Return the display name of the offered extension or topology."""
    if assessment.extension is not None:
        return assessment.extension.title
    return None if assessment.recommended is None else TOPOLOGY_LABELS[assessment.recommended]


def budget_shortfall(assessment: Assessment) -> Decimal | None:
    """Return the amount by which the offered solution exceeds the budget, or None if it fits."""
    extension, budget = assessment.extension, assessment.budget_net
    if extension is None:
        return None if assessment.best is None else assessment.best.missing_net
    return None if budget is None or extension.price.total_net <= budget else extension.price.total_net - budget
