"""Compare the warranty, support and retention that a row names with those of the bid, which may be mere defaults."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.inputs.tender import Amount, Proof
from wizard.model.values.units import SECONDS_PER_DAY
from wizard.tender.parsing.parser import stated_minimums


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
