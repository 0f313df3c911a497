"""Apply the words that qualify all amounts of a requirement, such as "usable" or "N+1".

Grammar rarely shows how far such a word reaches, so the design must also meet the reading in which it covers every
amount. Failing only that reading leaves the requirement open.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import combinations
from typing import Final

from wizard.model.inputs.tender import AmountScope, StatedBound, StatedScope
from wizard.tender.parsing.conditions import UPPER_LIMITS, RequirementCondition
from wizard.tender.parsing.subjects import SUMMED_SUBJECTS

_REDUCED_BY_OVERHEAD: Final = frozenset((*SUMMED_SUBJECTS, "processor cores"))
_REDUCED_BY_FAILURE: Final = frozenset((*SUMMED_SUBJECTS, "capacity", "raw"))
_REDUNDANT_PARTS: Final = frozenset(("ports", "paths", "drives", "boot", "backup servers", "backup space", "tape"))
"""Next to these subjects, "N+1" may ask for a spare part instead of a spare server."""
_PART_SUBJECTS: Final = _REDUCED_BY_OVERHEAD | _REDUCED_BY_FAILURE | _REDUNDANT_PARTS | {"servers", "processors"}
_LESS_IS_BETTER: Final = frozenset(
    ("power", "heat", "height", "restart", "loss", "site loss", "site restart", "window", "restore one", "restore all")
)
"""A minimum specification limits these from above, but a "minimum" may also be meant literally."""
_EXACT: Final = re.compile(r"\b(genau|exakt|exactly|single|only|nur)\b", re.IGNORECASE)
"""As in “exactly 2 processors” or “single socket”."""


def with_scope(condition: RequirementCondition, scope: StatedScope | None) -> RequirementCondition:
    """Return a condition with the scope of its heading or of the bidder's choice, unless it states its own."""
    if scope is None or not condition.has_open_scope:
        return condition
    return replace(condition, scope=scope, has_open_scope=False)


def with_bound(
    conditions: Sequence[RequirementCondition],
    bound: StatedBound | None,
    text: str,
    stated: Collection[RequirementCondition],
) -> tuple[RequirementCondition, ...]:
    """Return the conditions of a minimum or maximum column; none if it is unclear what a maximum limits.

    A comparison in ``text`` takes precedence, and the conditions ``stated`` outside the column do not change.
    """
    if bound is None or _EXACT.search(text):
        return tuple(conditions)
    sized = [condition for condition in conditions if (condition.amount or condition.size) and condition not in stated]
    if bound == "at most":
        if len(sized) > 1:
            return ()
        if any(condition.size or condition.comparison in ("at least", "more") for condition in sized):
            return ()
    return tuple(_bounded(condition, bound) if condition in sized else condition for condition in conditions)


def _bounded(condition: RequirementCondition, bound: StatedBound) -> RequirementCondition:
    if bound == "at least" and (condition.subject in _LESS_IS_BETTER or condition.subject == "form"):
        return condition
    if condition.size is not None and condition.size[0] == "exactly":
        condition = replace(condition, size=(bound, condition.size[1]))
    if condition.amount is None or condition.comparison != "exactly":
        return condition
    is_expansion_limit = bound == "at most" and condition.subject == "memory"
    return replace(condition, comparison=bound, is_certain=condition.is_certain and not is_expansion_limit)


def apply_qualifiers(
    conditions: Sequence[RequirementCondition], qualifiers: Collection[str]
) -> tuple[RequirementCondition, ...]:
    """Return the conditions with their stricter readings; none if no figure can prove such a reading."""
    conditions = [_as_vm_share(condition) if "usable" in condition.kinds else condition for condition in conditions]
    sized = [condition for condition in conditions if condition.amount is not None]
    if _is_unprovable(conditions, sized, qualifiers):
        return ()
    failures = _failure_count(conditions)
    if not failures and "failure" in qualifiers:
        failures = 1
    if any(condition.scope == "failed" for condition in sized):
        qualifiers = {*qualifiers, "spare"}
    stricter: list[RequirementCondition] = []
    for condition in sized:
        readings = _stricter_readings(condition, qualifiers, failures)
        stricter += [replace(reading, is_certain=False) for reading in readings if reading not in conditions]
    return (*conditions, *stricter)


def _is_unprovable(
    conditions: Sequence[RequirementCondition], sized: Sequence[RequirementCondition], qualifiers: Collection[str]
) -> bool:
    subjects = {condition.subject for condition in sized}
    server_parts = _PART_SUBJECTS - {"servers", "backup servers", "backup space"}
    if "guests" in subjects and subjects & server_parts:
        return True
    is_not_per_server = any(condition.scope != "each" and condition.subject != "warranty" for condition in sized)
    if "apiece" in qualifiers and is_not_per_server:
        return True
    if "spare" in qualifiers and any(condition.subject in _REDUNDANT_PARTS for condition in conditions):
        return True
    if "available" in qualifiers and "ports" in subjects:
        return True
    if "remaining" in qualifiers and subjects and not _failure_count(conditions):
        return True
    has_totals = any(
        condition.subject in _REDUCED_BY_FAILURE and (condition.scope != "each" or condition.has_open_scope)
        for condition in sized
    )
    return has_totals and any(condition.subject.startswith("site") for condition in conditions)


def _failure_count(conditions: Sequence[RequirementCondition]) -> int:
    """Return the number of failed servers that a requirement speaks of."""
    counts = []
    for condition in conditions:
        if condition.scope == "failed" or condition.subject in ("restart", "loss"):
            counts.append(condition.failures)
        if condition.subject in ("failures", "quorum") and condition.amount:
            counts.append(int(condition.amount.number))
    return max(counts, default=0)


def _as_vm_share(condition: RequirementCondition) -> RequirementCondition:
    """Return the condition on what is left for VMs. The design has that figure only for the whole cluster."""
    if condition.subject not in ("cores", "memory") or condition.scope == "each":
        return replace(condition, kinds=condition.kinds | {"usable"})
    scope: AmountScope = "failed" if condition.scope == "failed" else "guests"
    return replace(condition, scope=scope, kinds=condition.kinds - {"usable"})


def _stricter_readings(
    condition: RequirementCondition, qualifiers: Collection[str], failures: int
) -> Iterator[RequirementCondition]:
    if condition.amount is None or condition.comparison in UPPER_LIMITS:
        return
    if condition.subject in _REDUCED_BY_OVERHEAD and ("available" in qualifiers or "remaining" in qualifiers):
        yield _as_vm_share(condition)
    if (
        failures
        and condition.subject in _REDUCED_BY_FAILURE
        and (condition.scope != "each" or condition.has_open_scope)
    ):
        comparison = "at least" if condition.comparison == "exactly" else condition.comparison
        yield replace(condition, scope="failed", failures=failures, comparison=comparison, has_open_scope=False)
    if condition.subject == "servers" and ("spare" in qualifiers or "remaining" in qualifiers):
        amount = replace(condition.amount, number=condition.amount.number + failures)
        yield replace(condition, amount=amount, comparison="at least")


def has_shared_parts(conditions: Sequence[RequirementCondition]) -> bool:
    """Return whether the same parts could count towards two amounts, which the buyer may want added up."""
    sized = [condition for condition in conditions if condition.amount is not None]
    minimums = [condition for condition in sized if condition.comparison not in UPPER_LIMITS]
    return any(_may_overlap(first, second) for first, second in combinations(minimums, 2))


def _may_overlap(first: RequirementCondition, second: RequirementCondition) -> bool:
    if first.subject != second.subject or (first.scope == "each") != (second.scope == "each"):
        return False
    if first.subject == "ports" and first.speed and second.speed and first.speed[0] == second.speed[0] == "exactly":
        return first.speed == second.speed
    return first.subject in _PART_SUBJECTS or first.subject == "guests"
