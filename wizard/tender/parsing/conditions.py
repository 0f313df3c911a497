"""Build conditions from the clauses of a sentence. What a clause leaves unsaid gets the stricter reading."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from typing import cast, get_args

from wizard.model.inputs.tender import Amount, AmountScope, ComparisonOperator
from wizard.tender.parsing.subjects import SUBJECT_RULES, SUMMED_SUBJECTS, SubjectRule

UPPER_LIMITS = ("at most", "less")
_MAX_SERVER_UNITS = 4
"""A greater height can only be that of all equipment."""
_SHORTHAND_MEMORY_FACTOR = Fraction(2**30, 10**9)
"""Marks a size in GB, the only unit that stands for memory without the word."""
_NEEDS_KIND = ("drives", "processors", "memory", "form", "storage type", "boot")
"""Subjects that require nothing unless they have an amount, a size or a kind."""
_USABLE_SUBJECTS = ("capacity", "backup space")
"""Subjects whose figures are always usable amounts."""


@dataclass(frozen=True, slots=True)
class RequirementCondition:
    """One condition. Without an amount it requires the feature itself or, with ``asks_figure``, asks its value."""

    subject: str
    amount: Amount | None = None
    comparison: ComparisonOperator = "exactly"
    scope: AmountScope = "total"
    kinds: frozenset[str] = frozenset()
    speed: tuple[ComparisonOperator, Fraction] | None = None
    failures: int = 1
    """Number of failed servers, if the scope is the capacity left after a failure."""
    asks_figure: bool = False
    size: tuple[ComparisonOperator, Fraction] | None = None
    """Bytes of each drive."""
    has_stated_scope: bool = False
    has_open_scope: bool = False
    """Whether nothing says if the amount is per server or in total. ``scope`` is then the stricter reading."""
    is_certain: bool = True
    """False if the buyer may mean less, so that a design that fails this reading need not miss the requirement."""


@dataclass(slots=True)
class Clause:
    """The tokens and amounts of one clause of a sentence."""

    words: set[str] = field(default_factory=set)
    kinds: set[str] = field(default_factory=set)
    scopes: set[str] = field(default_factory=set)
    """Scopes, plus ``all`` for all servers, which means each server unless the sentence sums them, and
    ``apiece`` for an "each" that names no machine."""
    amounts: list[tuple[ComparisonOperator | None, Amount]] = field(default_factory=list)
    speed: tuple[ComparisonOperator | None, Fraction] | None = None
    pending_comparison: ComparisonOperator | None = None
    """A comparison that has not been followed by an amount yet."""
    failures: int = 1
    binary_factor: Fraction = Fraction(1)
    """Converts the parsed size for memory, which is sold in GB but measured in GiB."""
    asks_figure: bool = False
    has_conflict: bool = False
    has_product: bool = False
    """Whether a multiplication sign joins the first two amounts."""
    qualifiers: set[str] = field(default_factory=set, compare=False)
    """They apply to the whole sentence, so a clause with nothing else equals an empty one."""

    def merged_with(self, other: Clause) -> Clause:
        """Return this clause merged with the next one."""
        return Clause(
            self.words | other.words,
            self.kinds | other.kinds,
            self.scopes | other.scopes,
            self.amounts + other.amounts,
            self.speed or other.speed,
            self.pending_comparison or other.pending_comparison,
            max(self.failures, other.failures),
            max(self.binary_factor, other.binary_factor),
            self.asks_figure or other.asks_figure,
            self.has_conflict or other.has_conflict or bool(self.speed and other.speed),
            self.has_product or other.has_product,
        )

    def add_amount(self, amount: Amount) -> None:
        """Add an amount with the comparison that precedes it."""
        self.amounts.append((self.pending_comparison, amount))
        self.pending_comparison = None


def build_conditions(
    clauses: Sequence[Clause], previous: tuple[RequirementCondition, ...]
) -> tuple[RequirementCondition, ...] | None:
    """Return the conditions of all clauses, merging as many clauses as can be parsed together, or None."""
    if not clauses:
        return previous
    for count in range(len(clauses), 0, -1):
        merged = clauses[0]
        for other in clauses[1:count]:
            merged = merged.merged_with(other)
        extended = _with_clause(merged, previous)
        if extended is not None and (rest := build_conditions(clauses[count:], extended)) is not None:
            return rest
    return None


def _with_clause(clause: Clause, previous: tuple[RequirementCondition, ...]) -> tuple[RequirementCondition, ...] | None:
    """Return the previous conditions followed by those of a clause, or None if it is not understood."""
    for part in _expand_shorthand(clause, previous):
        if (condition := _build_condition(part, previous)) is None:
            return None
        previous = (*previous, condition)
    return previous


def _expand_shorthand(clause: Clause, previous: Sequence[RequirementCondition]) -> list[Clause]:
    """Return a clause as clauses of one condition each: "2 × 16 cores", "2 AMD processors", "…, 512 GB"."""
    if clause.pending_comparison == "at least" and [stated for stated, _ in clause.amounts] == [None]:
        clause = replace(clause, amounts=[("at least", clause.amounts[0][1])], pending_comparison=None)
    if clause.has_product and len(clause.amounts) == 2 and clause.words - {"processors"} == {"cores"}:
        counted = replace(clause, words={"processors"}, amounts=clause.amounts[:1])
        cores = replace(clause, words={"cores", "per processor"}, kinds=set(), amounts=clause.amounts[1:])
        return [*_expand_shorthand(counted, previous), cores]
    if "processors" in clause.words and clause.kinds and clause.amounts:
        return [replace(clause, kinds=set()), Clause({"processors"}, clause.kinds, clause.scopes)]
    if "usable" in clause.kinds and clause.words <= {"store"}:
        return [replace(clause, words={"capacity"})]
    follows_cores = any(condition.subject in ("cores", "processor cores") for condition in previous[-1:])
    if follows_cores and not clause.words and clause.binary_factor == _SHORTHAND_MEMORY_FACTOR:
        return [replace(clause, words={"memory"})]
    return [clause]


def _build_condition(clause: Clause, previous: tuple[RequirementCondition, ...]) -> RequirementCondition | None:
    """Return the condition of one clause; unspecified details are inherited from the previous conditions."""
    matching = [rule for rule in SUBJECT_RULES if rule.required <= clause.words <= rule.required | rule.optional]
    if len(matching) != 1 or clause.has_conflict or clause.pending_comparison is not None:
        return None
    rule = matching[0]
    scope = _resolve_scope(clause, rule, previous)
    if scope is None:
        return None
    is_stated = bool(clause.scopes) or any(earlier.has_stated_scope and earlier.scope == scope for earlier in previous)
    condition = RequirementCondition(
        rule.subject,
        scope=scope,
        kinds=frozenset(clause.kinds - {"usable"} if rule.subject in _USABLE_SUBJECTS else clause.kinds),
        failures=clause.failures,
        has_stated_scope=is_stated,
    )
    measured = _with_amounts(condition, clause, rule, previous)
    if measured is None or not _is_complete(measured) or _may_be_of_one_device(measured, clause, previous):
        return None
    implied = _with_default_kinds(_with_implied_machine(measured, clause, previous))
    if implied.subject not in SUMMED_SUBJECTS or implied.scope != "each" or implied.amount is None:
        return implied
    if clause.scopes == {"total"}:  # "Each server has 32 cores, and 2 TB RAM in total"
        return replace(implied, is_certain=implied.is_certain and previous[-1].subject == "processors")
    return replace(implied, has_open_scope=not is_stated and "servers" not in clause.words)


def _may_be_of_one_device(
    condition: RequirementCondition, clause: Clause, previous: Sequence[RequirementCondition]
) -> bool:
    """Return whether a capacity may be that of one drive or server, which the cluster's figure does not prove."""
    if condition.subject not in ("capacity", "raw") or "total" in clause.scopes:
        return False
    is_of_drive = "drives" in clause.words or any(earlier.subject in ("drives", "boot") for earlier in previous)
    return (is_of_drive and "usable" not in clause.kinds) or any(earlier.scope == "each" for earlier in previous)


def _with_amounts(
    condition: RequirementCondition, clause: Clause, rule: SubjectRule, previous: Sequence[RequirementCondition]
) -> RequirementCondition | None:
    """Return the condition with the clause's amount, port speed and drive size; None if one does not suit it."""
    amounts = clause.amounts
    if clause.speed is not None:
        if rule.subject != "ports":
            return None
        kinds = condition.kinds | (frozenset[str]() if "fc" in condition.kinds else {"ethernet"})
        condition = replace(condition, kinds=kinds, speed=(clause.speed[0] or "exactly", clause.speed[1]))
    if rule.subject in ("drives", "boot") and amounts and amounts[-1][1].unit == "bytes":
        *amounts, (stated, size) = amounts
        is_minimum = any(comparison == "at least" for comparison, _ in amounts)
        condition = replace(
            condition, size=(stated or ("at least" if is_minimum else "exactly"), Fraction(size.number))
        )
    if rule.subject in ("failures", "quorum") and not amounts:
        return replace(condition, amount=Amount("count", clause.failures), comparison="at least", failures=1)
    if not amounts:
        is_valid = clause.asks_figure or rule.amount_optional
        return replace(condition, asks_figure=clause.asks_figure) if is_valid else None
    comparison, amount = amounts[0]
    if len(amounts) > 1 or amount.unit not in rule.units or (rule.subject == "failures" and clause.failures > 1):
        return None
    if rule.subject == "memory":
        amount = Amount("bytes", amount.number * clause.binary_factor)
    return replace(condition, amount=amount, comparison=comparison or _implied_comparison(rule, amount, previous))


def _implied_comparison(
    rule: SubjectRule, amount: Amount, previous: Sequence[RequirementCondition]
) -> ComparisonOperator:
    """Return the comparison of an amount that has none; an upper limit carries over only to the same unit."""
    if rule.subject == "warranty":
        return "at least"
    last = next((earlier for earlier in reversed(previous) if earlier.amount is not None), None)
    if last is None or last.amount is None or amount.unit == "units":
        return "exactly"
    return "exactly" if last.comparison in UPPER_LIMITS and last.amount.unit != amount.unit else last.comparison


def _is_complete(condition: RequirementCondition) -> bool:
    """Return False if the type of port or drive, or the failure event, is missing."""
    if condition.subject == "ports":
        return bool(condition.kinds & {"ethernet", "fc"})
    if condition.subject == "quorum":
        return condition.scope == "failed"
    if condition.subject in _NEEDS_KIND:
        asks_figure = condition.asks_figure and condition.subject in ("processors", "memory")
        return bool(condition.kinds or condition.amount or condition.size or asks_figure)
    return True


def _with_implied_machine(
    condition: RequirementCondition, clause: Clause, previous: Sequence[RequirementCondition]
) -> RequirementCondition:
    """Decide whether an amount is that of a processor, of a server or of all equipment."""
    subject = condition.subject
    amount = condition.amount
    if subject == "cores" and "total" not in clause.scopes:
        follows_processors = any(earlier.subject == "processors" for earlier in previous)
        if follows_processors:
            return replace(condition, subject="processor cores", is_certain="each" not in clause.scopes)
    if subject == "processor cores" and "per processor" not in clause.words:
        return replace(condition, is_certain="each" not in clause.scopes)
    if subject == "drives" and (amount or condition.size):
        is_certain = amount is not None and (condition.has_stated_scope or condition.size is not None)
        return replace(condition, scope=condition.scope if clause.scopes else "each", is_certain=is_certain)
    if subject == "height" and condition.scope == "each":
        return replace(condition, subject="form")
    if subject == "height" and not clause.scopes and "overall" not in clause.words:
        is_per_server = any(earlier.subject == "form" or earlier.scope == "each" for earlier in previous)
        if is_per_server and amount is not None and amount.number <= _MAX_SERVER_UNITS:
            return replace(condition, subject="form", scope="each")
        return replace(condition, is_certain=False)
    if subject == "memory" and condition.comparison in UPPER_LIMITS:
        return replace(condition, is_certain=False)  # Data sheets give the limit of expansion in the same words.
    return condition


def _with_default_kinds(condition: RequirementCondition) -> RequirementCondition:
    """Fill in an unspecified kind with the stricter interpretation."""
    kinds = condition.kinds
    if condition.subject == "kept" and not kinds & {"daily", "monthly"}:
        return replace(condition, kinds=kinds | {"daily"})
    if condition.subject == "power" and not kinds & {"typical", "peak"}:
        return replace(condition, kinds=kinds | {"peak"})
    return condition


def _resolve_scope(clause: Clause, rule: SubjectRule, previous: Iterable[RequirementCondition]) -> AmountScope | None:
    """Return a condition's scope: as stated, else inherited from earlier clauses, else the stricter one."""
    scopes = {"each" if scope == "apiece" else scope for scope in clause.scopes}
    if "all" in scopes:
        scopes = scopes - {"all"} if "total" in scopes else scopes - {"all"} | {"each"}
    if scopes in ({"failed", "guests"}, {"failed", "total"}, {"failed", "total", "guests"}):
        return "failed"
    if scopes == {"total", "guests"}:
        return "guests"
    if scopes == {"each", "total"}:
        return "each"
    if scopes == {"total"} and rule.default_scope == "each":
        # "Each server has two processors with 64 cores in total": the total of a server.
        return "each" if any(earlier.scope == "each" for earlier in previous) else "total"
    for name in get_args(AmountScope):
        if scopes == {name}:
            return cast("AmountScope", name)
    if scopes:
        return None
    if rule.default_scope is None:
        return "total"
    return next((earlier.scope for earlier in previous if earlier.scope in ("each", "failed")), rule.default_scope)
