"""Link a requirement to a figure of the design, and check that link whenever the requirement is answered."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.model.inputs.tender import (
    Amount,
    AmountBound,
    Answer,
    ComparisonOperator,
    FigureLink,
    Proof,
    Requirement,
    RequirementField,
    TenderAnswer,
)
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_DAY, SECONDS_PER_MINUTE
from wizard.persistence.earlier_keys import figure_key
from wizard.tender.condition_checks import proves_condition
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.parser import parse_amounts
from wizard.tender.parsing.rows import parse_requirement_row

COMPARISON_LABELS: Final[Mapping[ComparisonOperator, Text]] = {
    "at least": Text("at least"),
    "more": Text("more than"),
    "exactly": Text("exactly"),
    "at most": Text("at most"),
    "less": Text("less than"),
}
_PROVABLE: Final[Mapping[AmountBound, tuple[ComparisonOperator, ...]]] = {
    "at least": ("at least", "more", "exactly"),
    "at most": ("at most", "less"),
    "exactly": tuple(COMPARISON_LABELS),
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
class InputUnit:
    """The unit in which a figure's required value is entered, and its size in the stored unit."""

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
    key = link.key or figure_key(link.figure)
    return next((proof for proof in proofs if proof.key == key and proof.kinds >= set(link.kinds)), None)


def provable_comparisons(proof: Proof) -> tuple[ComparisonOperator, ...]:
    """Return the comparisons that a figure can prove: a guaranteed minimum proves no upper limit."""
    return tuple(name for name in _PROVABLE[proof.bound] if not (proof.partial and name == "exactly"))


def input_unit(proof: Proof) -> InputUnit:
    """Return the unit for entering a value to compare with a figure; a size is entered with its own unit."""
    if proof.amount is not None and proof.amount.unit == "seconds":
        in_days = proof.subject in ("kept", "oldest")
        return InputUnit(Text("days"), SECONDS_PER_DAY) if in_days else InputUnit(Text("min"), SECONDS_PER_MINUTE)
    return InputUnit(None if proof.amount is None else _UNIT_LABELS.get(proof.amount.unit))


def link_to(proof: Proof, comparison: ComparisonOperator, value: int | Fraction | None) -> FigureLink:
    """Return a link to a figure.

    Raises
    ------
    pydantic.ValidationError
        If the value is negative or too large.
    """
    exact = None if value is None else Decimal(value.numerator) / Decimal(value.denominator)
    kinds = tuple(sorted(proof.kinds))
    return FigureLink(figure=str(figure_name(proof)), kinds=kinds, comparison=comparison, value=exact, key=proof.key)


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
    unit = input_unit(proof)
    number = Text("{n:number}", n=Fraction(link.value) / unit.factor)
    value = Text("{size:size}", size=int(link.value)) if proof.amount.unit == "bytes" else number
    return Text(
        "Linked to “{figure}”: {comparison} {value} required, {actual} offered.",
        figure=figure_name(proof),
        comparison=COMPARISON_LABELS[link.comparison],
        value=value if unit.label is None else join_texts((value, unit.label), " "),
        actual=proof.value,
    )


def propose_figure(requirement: Requirement, proofs: Sequence[Proof]) -> Proof | None:
    """Return the figure that a requirement is most likely about, judging by its subjects and units."""
    row = parse_requirement_row(requirement)
    scopes = {(condition.subject, condition.scope) for condition in row.conditions}
    # An unparsed sentence often mentions servers and guests regardless of its subject.
    subjects = {subject for subject, _ in scopes} or set(row.subjects) - {"servers", "guests"} or set(row.subjects)
    return min(
        (proof for proof in proofs if proof.subject in subjects),
        key=lambda proof: (
            not any((proof.subject, scope) in scopes for scope in proof.scopes),
            propose_condition(requirement, proof)[1] is None,
        ),
        default=None,
    )


def propose_condition(requirement: Requirement, proof: Proof) -> tuple[ComparisonOperator, Fraction | None]:
    """Return the comparison and value that a requirement states in a figure's unit; None if it states none."""
    provable = provable_comparisons(proof)
    text = " ".join((requirement.text, *(cell.text for cell in requirement.cells if cell.is_value)))
    conditions = (entry for entry in parse_requirement_row(requirement).conditions if entry.subject == proof.subject)
    amounts = [
        *((condition.comparison, condition.amount) for condition in conditions),
        *parse_amounts(text, proof.subject),
    ]
    for comparison, amount in amounts:
        if amount is None or proof.amount is None or amount.unit != proof.amount.unit:
            continue
        if comparison is None or comparison == "exactly":  # "512 GB" is usually a minimum
            return provable[0], Fraction(amount.number)
        if comparison in provable:
            return comparison, Fraction(amount.number)
    return provable[0], None
