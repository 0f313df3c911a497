"""Match the design's figures against a requirement's conditions."""

from __future__ import annotations

from fractions import Fraction

from wizard.flow.tender.parser import Comparison, Condition
from wizard.model.tender import Bound, Proof


def proves(proof: Proof, condition: Condition) -> bool:
    """Return whether a figure has the condition's subject and scope, and meets it."""
    same = proof.subject == condition.subject and condition.scope in proof.scopes and condition.kinds <= proof.kinds
    if not same:
        return False
    if condition.speed is not None:
        comparison, speed = condition.speed
        if proof.speed is None or not _meets(Fraction(proof.speed), "exactly", comparison, speed):
            return False
    if condition.amount is None:
        return not condition.asks_figure or proof.speed is None
    if proof.amount is None or proof.amount.unit != condition.amount.unit:
        return False
    reached, wanted = Fraction(proof.amount.number), Fraction(condition.amount.number)
    return _meets(reached, proof.bound, condition.comparison, wanted)


def _meets(reached: Fraction, bound: Bound, comparison: Comparison, wanted: Fraction) -> bool:
    match comparison:
        case "at least":
            return bound != "at most" and reached >= wanted
        case "more":
            return bound != "at most" and reached > wanted
        case "at most":
            return bound != "at least" and reached <= wanted
        case "less":
            return bound != "at least" and reached < wanted
    return bound != "at most" and reached == wanted
