"""Check a stored link between a requirement and a figure of the design."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final

from wizard.model.inputs.tender import (
    Amount,
    Answer,
    ComparisonOperator,
    FigureLink,
    Proof,
    RequirementField,
    TenderAnswer,
)
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_DAY, SECONDS_PER_MINUTE
from wizard.tender.answering.condition_checks import proves_condition
from wizard.tender.parsing.conditions import RequirementCondition

_COMPARISON_LABELS: Final[Mapping[ComparisonOperator, Text]] = {
    "at least": Text("at least"),
    "more": Text("more than"),
    "exactly": Text("exactly"),
    "at most": Text("at most"),
    "less": Text("less than"),
}
_QUALIFIERS: Final = ("pool", "connector", "how")
"""Fields of a figure's value that tell it apart from another figure with the same label."""
_UNIT_LABELS: Final[Mapping[str, Text]] = {
    "months": Text("months"),
    "watts": Text("W"),
    "btu": Text("BTU/h"),
    "units": Text("rack units"),
    "gigahertz": Text("GHz"),
}


@dataclass(frozen=True, slots=True)
class _ValueUnit:
    """The unit in which a figure's required value is shown, and its size in the stored unit."""

    label: Text | None
    factor: int = 1


def figure_name(proof: Proof) -> Text:
    """Return the name of a figure in any design: its label, but not its amount."""
    if proof.amount is None:
        return _describe_figure(proof)
    values = dict(proof.value.values)
    qualifiers = [Text("{text}", text=values[name]) for name in _QUALIFIERS if name in values]
    if proof.speed is not None:
        qualifiers.insert(0, Text("{gbps} Gbit/s", gbps=proof.speed))
    return join_texts((proof.label, *qualifiers))


def _describe_figure(proof: Proof) -> Text:
    return Text("{name}: {value}", name=proof.label, value=proof.value)


def find_figure(link: FigureLink, proofs: Sequence[Proof]) -> Proof | None:
    """Return the linked figure, or None if the design lacks it or one of its attributes."""
    return next((proof for proof in proofs if proof.key == link.key and proof.kinds >= set(link.kinds)), None)


def _value_unit(proof: Proof) -> _ValueUnit:
    """Return the unit of a link's value; a size has its own."""
    if proof.amount is not None and proof.amount.unit == "seconds":
        in_days = proof.subject in ("kept", "oldest")
        return _ValueUnit(Text("days"), SECONDS_PER_DAY) if in_days else _ValueUnit(Text("min"), SECONDS_PER_MINUTE)
    return _ValueUnit(None if proof.amount is None else _UNIT_LABELS.get(proof.amount.unit))


def is_link_met(link: FigureLink, proof: Proof) -> bool:
    """Return whether the linked figure meets the link's condition."""
    if proof.amount is None or link.value is None:
        return proof.amount is None and link.value is None
    return proves_condition(proof, link_condition(link, proof))


def link_condition(link: FigureLink, proof: Proof) -> RequirementCondition:
    """Return the condition that a link puts on its figure."""
    amount = None if proof.amount is None or link.value is None else Amount(proof.amount.unit, Fraction(link.value))
    condition = RequirementCondition(proof.subject, amount, link.comparison, proof.scopes[0])
    condition = replace(condition, kinds=proof.kinds.intersection(link.kinds))
    return condition if proof.speed is None else replace(condition, speed=("exactly", Fraction(proof.speed)))


def answer_from_link(manual: Answer, stored: TenderAnswer | None, proofs: Sequence[Proof] | None) -> Answer:
    """Return the answer that a stored link gives, or ``manual`` if there is none. Without ``proofs`` it is open.

    The bidder's explanation and evidence were written for a yes, so they apply only while the link is met.
    """
    if stored is None or stored.link is None:
        return manual
    link = stored.link
    requirement = manual.requirement
    if proofs is None:
        return Answer(requirement, None, link=link)
    proof = find_figure(link, proofs)
    if proof is None:
        return Answer(requirement, "not", own=True, link=link)
    if not is_link_met(link, proof):
        return Answer(requirement, "not", _describe_figure(proof), proof.value, own=True, link=link)
    kept = manual.kept & frozenset[RequirementField](("comment", "evidence"))
    comment = manual.comment if stored.comment is not None or "comment" in kept else _describe_figure(proof)
    return Answer(
        requirement, "fulfilled", comment, proof.value, manual.evidence, (proof,), own=True, kept=kept, link=link
    )


def describe_link(link: FigureLink, proofs: Sequence[Proof]) -> Text:
    """Return a link's condition and the design's current figure."""
    proof = find_figure(link, proofs)
    if proof is None:
        return Text("Linked to “{figure}”, which this design does not provide as linked.", figure=link.figure)
    if proof.amount is None or link.value is None:
        return Text("Linked to “{figure}”.", figure=figure_name(proof))
    unit = _value_unit(proof)
    number = Text("{n:number}", n=Fraction(link.value) / unit.factor)
    value = Text("{size:size}", size=int(link.value)) if proof.amount.unit == "bytes" else number
    return Text(
        "Linked to “{figure}”: {comparison} {value} required, {actual} offered.",
        figure=figure_name(proof),
        comparison=_COMPARISON_LABELS[link.comparison],
        value=value if unit.label is None else join_texts((value, unit.label), " "),
        actual=proof.value,
    )
