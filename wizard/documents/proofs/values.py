"""Build the proof of a count, a size or a duration."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from wizard.model.inputs.tender import Amount, AmountBound, AmountScope, Proof
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR, SECONDS_PER_MINUTE, TB

CLUSTER_SCOPES: tuple[AmountScope, ...] = ("total", "failed", "guests")


def per_server_proof(subject: str, chapter: str, label: Text, numbers: list[int], **extra: Any) -> Proof:
    """Return the proof of a count that every server reaches."""
    return count_proof(subject, chapter, label, min(numbers), scopes=("each",), partial=len(set(numbers)) > 1, **extra)


def number_text(number: int) -> Text:
    return Text("{n:number}", n=number)


def count_proof(
    subject: str, chapter: str, label: Text, number: int, bound: AmountBound = "at least", **extra: Any
) -> Proof:
    return Proof(subject, chapter, label, number_text(number), Amount("count", number), bound, **extra)


def size_proof(subject: str, chapter: str, label: Text, size: int, **extra: Any) -> Proof:
    value = Text("{size:size}", size=size)
    if subject in ("capacity", "raw", "backup space"):
        # Buyers mostly ask for TB. Rounding up could reach their figure.
        value = Text("{size:size} ({n:number} TB)", size=size, n=Fraction(size * 10 // TB, 10))
    return Proof(subject, chapter, label, value, Amount("bytes", size), **extra)


def duration_proof(subject: str, chapter: str, label: Text, minutes: int | Fraction, **extra: Any) -> Proof:
    return Proof(subject, chapter, label, *duration_value(minutes), "at most", CLUSTER_SCOPES, **extra)


def duration_value(minutes: int | Fraction) -> tuple[Text, Amount]:
    amount = Amount("seconds", Fraction(minutes) * SECONDS_PER_MINUTE)
    if minutes < 2 * MINUTES_PER_HOUR:
        return Text("{n:number} min", n=minutes), amount
    hours, rest = divmod(round(minutes), MINUTES_PER_HOUR)
    return (Text("{hours} h {minutes} min", hours=hours, minutes=rest) if rest else Text("{n} h", n=hours)), amount
