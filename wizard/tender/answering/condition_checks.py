"""Match the design's figures against a requirement's conditions."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import get_args

from wizard.model.inputs.tender import AmountBound, ComparisonOperator, Proof, StatedScope
from wizard.tender.parsing.conditions import UPPER_LIMITS, RequirementCondition
from wizard.tender.parsing.qualifiers import with_scope

_LABEL_TOLERANCE = Fraction(101, 100)
"""A drive holds slightly more than its label says."""
_EXACT_PER_SERVER = ("cores", "processor cores", "processors", "threads")
"""Subjects whose figure per server also proves an upper limit, as licences require."""
_EXCLUSIVE_KINDS = tuple(
    frozenset(kinds.split())
    for kinds in (
        "nvme sata",
        "ddr4 ddr5",
        "rdimm udimm",
        "amd intel",
        "epyc xeon",
        "rack tower",
        "ceph zfs",
        "ethernet fc",
        "peak typical",
        "daily monthly",
        "community basic standard premium",
    )
)
"""A figure with one kind of a set is known to lack the others that it does not list."""
BACKUP_EXTRAS = ("tape", "elsewhere")
"""Subjects that a designed backup lacks if they have no figure."""


def proves_condition(proof: Proof, condition: RequirementCondition) -> bool:
    """Return whether a figure has the condition's subject and scope, and meets it."""
    applies = proof.subject == condition.subject and condition.scope in proof.scopes and condition.kinds <= proof.kinds
    if not applies or not meets_size(proof.size, condition):
        return False
    if condition.speed is not None:
        comparison, speed = condition.speed
        if proof.speed is None or not meets_bound(Fraction(proof.speed), "exactly", comparison, speed):
            return False
    if condition.amount is None:
        return not condition.asks_figure or (proof.speed is None and proof.amount is not None)
    if proof.amount is None or proof.amount.unit != condition.amount.unit:
        return False
    if proof.partial and condition.comparison == "exactly":
        return False
    is_per_server = condition.scope == "each" and condition.has_stated_scope and not proof.partial
    bound = "exactly" if is_per_server and proof.subject in _EXACT_PER_SERVER else proof.bound
    return meets_bound(Fraction(proof.amount.number), bound, condition.comparison, Fraction(condition.amount.number))


def meets_size(size: int | None, condition: RequirementCondition) -> bool:
    """Return whether a drive of this size [bytes] suits a condition."""
    if condition.size is None or size is None:
        return condition.size is None
    comparison, required = condition.size
    labelled = required if required <= size <= required * _LABEL_TOLERANCE else Fraction(size)
    return meets_bound(labelled, "exactly", comparison, required)


def meets_bound(actual: Fraction, bound: AmountBound, comparison: ComparisonOperator, required: Fraction) -> bool:
    """Return whether a figure that is guaranteed in the direction of ``bound`` satisfies a comparison."""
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


def misses_condition(proofs: Sequence[Proof], condition: RequirementCondition) -> bool:
    """Return whether the figures show that a condition is not met, which is more than failing to prove it."""
    if not condition.is_certain:
        return False
    if condition.has_open_scope:
        return all(misses_condition(proofs, with_scope(condition, scope)) for scope in get_args(StatedScope))
    relevant = [proof for proof in proofs if proof.subject == condition.subject and condition.scope in proof.scopes]
    if not relevant:
        has_backup = any(proof.subject == "backup" for proof in proofs)
        is_absent = all(proof.subject != condition.subject for proof in proofs)
        return condition.subject in BACKUP_EXTRAS and has_backup and is_absent
    if condition.subject == "servers" and condition.comparison not in UPPER_LIMITS:
        relevant = [proof for proof in relevant if proof.bound != "at most"]
    if condition.speed is not None:
        relevant = [proof for proof in relevant if proof.speed is not None]
        if len({proof.speed for proof in relevant if (proof.speed or 0) >= condition.speed[1]}) > 1:
            return False  # Ports of several speeds may add up.
    if condition.subject in ("processors", "subscription"):
        relevant = [proof for proof in relevant if (proof.amount is None) == (condition.amount is None)]
    return bool(relevant) and all(_contradicts(proof, condition) for proof in relevant)


def _contradicts(proof: Proof, condition: RequirementCondition) -> bool:
    if any(kinds & proof.kinds and kinds & (condition.kinds - proof.kinds) for kinds in _EXCLUSIVE_KINDS):
        return True
    for actual, wanted in ((proof.speed, condition.speed), (proof.size, condition.size)):
        if actual is not None and wanted is not None and wanted[0] not in UPPER_LIMITS and actual < wanted[1]:
            return True
    if proof.amount is None or condition.amount is None or proof.amount.unit != condition.amount.unit:
        return False
    if proof.partial and condition.scope != "each":
        return False
    comparison = condition.comparison
    if comparison == "exactly":  # A buyer may accept a better figure than the one named.
        comparison = "at most" if proof.bound == "at most" or proof.subject.endswith("form") else "at least"
    return not meets_bound(Fraction(proof.amount.number), "exactly", comparison, Fraction(condition.amount.number))
