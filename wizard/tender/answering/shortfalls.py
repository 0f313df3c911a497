"""Find the figures of a bid that are below those which a row names. They contradict a yes, and never prove one."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final

from wizard.model.inputs.tender import Amount, Proof
from wizard.model.values.units import SECONDS_PER_DAY
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.number_words import NUMBER_WORDS
from wizard.tender.parsing.parser import stated_limits, stated_minimums

_COUNT: Final = re.compile(
    r"(?P<limit>(?:at most|not? more than|up to|max\S*(?: of)?|höchstens|nicht mehr als|bis zu|[<≤]=?) ?)?"
    r"(?P<failed>(?:failure|loss) of (?:any |up to )?|ausfall (?:von )?(?:bis zu )?)?"
    rf"(?<![\w.,+])(?P<number>\d{{1,6}}|{'|'.join(NUMBER_WORDS)}) (?:(?:physi|identi|baugleich)\w* )?(?:cpu[- ])?"
    r"(?:(?P<cores>cores|kernen?)|nodes|hosts|knoten)\b"
)
"""As in “32 physical cores” or “höchstens vier Knoten”."""
_UNITS_OF_MINIMUMS: Final = ("bytes", "gigahertz", "months")
"""The units in which more is better. A time or a power without a comparison is usually meant as a limit."""


def smaller_figures(text: str, figures: Sequence[Proof]) -> dict[Proof, Amount]:
    """Return the sizes, clock rates or cores after a failure, if all are below the row's smallest such amount."""
    short: dict[Proof, Amount] = {}
    for unit in ("bytes", "gigahertz"):
        comparable = [proof for proof in figures if proof.amount is not None and proof.amount.unit == unit]
        if comparable:
            short |= _all_below(comparable, [amount for amount, _ in stated_minimums(text) if amount.unit == unit])
    for proof, amount in amounts_after_failure(text, figures).items():
        short |= _all_below([proof], [amount])
    return short


def doubtful_figures(text: str, figures: Sequence[Proof]) -> list[Proof]:
    """Return the figures of a unit if all are below the row's largest such amount, or above its smallest limit.

    That amount may belong to another subject or to an option, so only the bidder can tell whether it is missed.
    """
    numbers = defaultdict[str, dict[Proof, int | Fraction]](dict)
    for proof in figures:
        # A bare number in a row can count anything.
        if proof.amount is not None and proof.amount.unit != "count":
            numbers[proof.amount.unit][proof] = proof.amount.number
    doubtful: list[Proof] = []
    for unit, offered in numbers.items():
        minimums = [amount.number for amount, _ in stated_minimums(text) if amount.unit == unit]
        limits = [amount.number for amount in stated_limits(text) if amount.unit == unit]
        is_too_small = unit in _UNITS_OF_MINIMUMS and max(offered.values()) < max(minimums, default=0)
        is_too_large = bool(limits) and min(offered.values()) > min(limits)
        if is_too_small or is_too_large:
            doubtful += offered
    return doubtful


def figures_after_failure(text: str, subjects: Sequence[str], proofs: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the figure for a row such as “96 usable cores after N+1”, which the installed total would seem to meet."""
    if set(subjects) not in ({"cores", "failures"}, {"memory", "failures"}):
        return ()
    return tuple(amounts_after_failure(text, [proof for proof in proofs if proof.subject in subjects]))


def amounts_after_failure(text: str, figures: Sequence[Proof]) -> dict[Proof, Amount]:
    """Return the cores and memory after a failure, each with the smallest usable amount that a row names for it."""
    asked = {}
    for proof in figures:
        if proof.scopes == ("failed",) and proof.amount is not None:
            minimums = stated_minimums(text, is_memory=proof.subject == "memory")
            amounts = [amount for amount, kinds in minimums if "usable" in kinds and amount.unit == proof.amount.unit]
            if amounts:
                asked[proof] = min(amounts, key=lambda amount: amount.number)
    return asked


def smaller_counts(text: str, cited: Sequence[Proof]) -> dict[Proof, Amount]:
    """Return the cited cores, nodes or tolerated failures, if all of them are below the number before that word."""
    asked: dict[str, list[Amount]] = {"cores": [], "servers": [], "failures": []}
    for match in _COUNT.finditer(" ".join(text.lower().split())):
        subject = "failures" if match["failed"] else "servers"
        if match["cores"]:
            subject = "cores"
        if not match["limit"]:
            asked[subject].append(Amount("count", NUMBER_WORDS.get(match["number"]) or int(match["number"])))
    short: dict[Proof, Amount] = {}
    for subject, amounts in asked.items():
        counts = [proof for proof in cited if proof.subject.endswith(subject) and proof.subject != "backup servers"]
        short |= _all_below(counts, amounts)
    return short


def _all_below(figures: Sequence[Proof], asked: Sequence[Amount]) -> dict[Proof, Amount]:
    least = min(asked, key=lambda amount: amount.number, default=None)
    if least is None or any(proof.amount is None or proof.amount.number >= least.number for proof in figures):
        return {}
    return dict.fromkeys(figures, least)


def shorter_periods(text: str, subjects: Sequence[str], proofs: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the figures that contradict a yes. The row need not be understood as a whole, so this proves nothing."""
    terms = {"warranty", "subscription", "support"}.intersection(subjects)
    if terms == {"support"}:
        if "hardware" not in text.casefold():
            terms.add("subscription")
        elif all(proof.subject != "support" for proof in proofs):
            terms.add("warranty")
    if not terms and "kept" not in subjects:
        return ()
    minimums = list(stated_minimums(text))
    short = []
    # Of several periods, the longer ones may be an option or belong to another subject.
    months = min((amount.number for amount, _ in minimums if amount.unit == "months"), default=0)
    for proof in proofs:
        if proof.subject in terms and proof.amount is not None and proof.amount.number < months:
            short.append(proof)
    if "kept" in subjects and not all(_is_kept(amount, kinds, proofs) for amount, kinds in minimums):
        short += (proof for proof in proofs if proof.subject in ("kept", "oldest"))
    return tuple(short)


def required_periods(text: str, short: Sequence[Proof]) -> Iterator[RequirementCondition]:
    """Yield the subscription term and the retention with which a row's ``short`` periods would be long enough."""
    subjects = {proof.subject for proof in short}
    minimums = list(stated_minimums(text))
    months = [amount for amount, _ in minimums if amount.unit == "months"]
    if "subscription" in subjects and months:
        yield RequirementCondition("subscription", min(months, key=lambda amount: amount.number), "at least")
    if "kept" not in subjects:
        return
    for amount, kinds in minimums:
        if "monthly" in kinds and amount.unit in ("count", "months"):
            yield RequirementCondition(
                "kept", Amount("months", amount.number), "at least", kinds=frozenset(("monthly",))
            )
        elif amount.unit == "seconds" or (amount.unit == "count" and "daily" in kinds):
            seconds = amount.number if amount.unit == "seconds" else amount.number * SECONDS_PER_DAY
            yield RequirementCondition("kept", Amount("seconds", seconds), "at least", kinds=frozenset(("daily",)))


def _is_kept(amount: Amount, kinds: set[str], proofs: Sequence[Proof]) -> bool:
    """Return False if fewer daily or monthly backups are kept than an amount asks for, or none is that old."""
    kept = {proof.key: proof.amount.number for proof in proofs if proof.amount is not None}
    if amount.unit == "seconds":
        return kept.get("kept/daily" if "daily" in kinds else "oldest", 0) >= amount.number
    if amount.unit == "count" and "daily" in kinds:
        return kept.get("kept/daily", 0) >= amount.number * SECONDS_PER_DAY
    if amount.unit in ("count", "months") and "monthly" in kinds:
        return kept.get("kept/monthly", 0) >= amount.number
    return True
