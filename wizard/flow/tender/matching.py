"""Match the design's figures against a requirement's conditions."""

from __future__ import annotations

from fractions import Fraction

from wizard.flow.tender.parser import ComparisonOperator, RequirementCondition
from wizard.model.tender import AmountBound, Proof


def proves_condition(proof: Proof, condition: RequirementCondition) -> bool:
    """Return whether a figure has the condition's subject and scope, and meets it."""
    applies = proof.subject == condition.subject and condition.scope in proof.scopes and condition.kinds <= proof.kinds
    if not applies:
        return False
    if condition.speed is not None:
        comparison, speed = condition.speed
        if proof.speed is None or not _meets_bound(Fraction(proof.speed), "exactly", comparison, speed):
            return False
    if condition.amount is None:
        return not condition.asks_figure or proof.speed is None
    if proof.amount is None or proof.amount.unit != condition.amount.unit:
        return False
    if proof.partial and condition.comparison == "exactly":
        return False
    actual, required = Fraction(proof.amount.number), Fraction(condition.amount.number)
    return _meets_bound(actual, proof.bound, condition.comparison, required)


def _meets_bound(actual: Fraction, bound: AmountBound, comparison: ComparisonOperator, required: Fraction) -> bool:
    match comparison:
        case "at least":
            return bound != "at most" and actual >= required
        case "more":
            return bound != "at most" and actual > required
        case "at most":
            return bound != "at least" and actual <= required
        case "less":
            return bound != "at least" and actual < required
    return bound != "at most" and actual == required
