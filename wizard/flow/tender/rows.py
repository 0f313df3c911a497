"""Parse a whole row of a buyer's list: its text, the other cells and the headings above it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from wizard.flow.tender.conditions import RequirementCondition
from wizard.flow.tender.parser import parse_sentence
from wizard.flow.tender.qualifiers import apply_qualifiers, with_scope
from wizard.flow.tender.topics import names_processor, topic_chapters, topic_qualifiers, topic_scope
from wizard.model.tender import Proof, Requirement, StatedScope

_OUTLINE_NUMBER: Final = re.compile(r"^(\d+(\.\d+)*[.)]?|[A-Z][.)]|[IVX]+[.)])\s+")
_NEUTRAL_WORDS: Final = re.compile(
    r"\b(stück|stk|st|pcs|pieces?)\b\.?|^(ja|yes|x|siehe datenblatt|see data ?sheet)$", re.IGNORECASE
)
"""Words of a value cell that add no condition."""
_IMPLIED_SUBJECTS: Final = {
    **dict.fromkeys(("bauhöhe", "höhe", "height", "höheneinheiten", "units"), "form"),
    "speichertyp": "memory",
}
"""Subjects that a word in a feature's name has only together with its value."""


@dataclass(frozen=True, slots=True)
class ParsedRow:
    """The conditions of a row; empty unless every cell was understood."""

    conditions: tuple[RequirementCondition, ...]
    subjects: tuple[str, ...]
    topics: tuple[frozenset[str], ...] = ()
    """The chapters allowed by each of the row's topics."""
    qualifiers: frozenset[str] = frozenset()

    def allows_proof(self, proof: Proof) -> bool:
        """Return whether a figure belongs to every topic of the row."""
        return all(proof.chapter in chapters for chapters in self.topics)


def parse_requirement_row(requirement: Requirement, scope: StatedScope | None = None) -> ParsedRow:
    """Return the conditions of a requirement together with all its cells and headings.

    ``scope`` is the bidder's choice for amounts that may be per server or in total.
    """
    values = _value_texts(requirement)
    row = _parse_with_values(requirement.text, values)
    labels = [cell.text for cell in requirement.cells if not cell.is_value]
    headings = [_OUTLINE_NUMBER.sub("", heading) for heading in requirement.headings]
    scope = scope or topic_scope((*headings, *labels, requirement.text))
    if (
        labels
        and not row.conditions
        and (named := _parse_with_values(labels[-1], (requirement.text, *values))).conditions
    ):
        row, labels = named, labels[:-1]  # "Memory | 512 GB or higher"
    if any(map(names_processor, labels)):
        row = replace(row, conditions=tuple(map(_per_processor, row.conditions)))
    for label in (*headings, *labels):
        if (chapters := topic_chapters(label)) is not None:
            row = replace(row, topics=(*row.topics, chapters), qualifiers=row.qualifiers | topic_qualifiers(label))
        elif (title := parse_sentence(label)).conditions and _subjects_of(title.conditions) <= _subjects_of(
            row.conditions
        ):
            row = replace(
                row, conditions=(*row.conditions, *title.conditions), qualifiers=row.qualifiers | title.qualifiers
            )
        else:
            return replace(row, conditions=())
    scoped = [with_scope(condition, scope) for condition in row.conditions]
    return replace(row, conditions=apply_qualifiers(scoped, row.qualifiers))


def _per_processor(condition: RequirementCondition) -> RequirementCondition:
    if condition.subject == "cores" and not condition.has_stated_scope:
        return replace(condition, subject="processor cores", has_open_scope=False)
    return condition


def _value_texts(requirement: Requirement) -> list[str]:
    values = [cell.text for cell in requirement.cells if cell.is_value]
    written = requirement.written
    if written is not None and written.status is None:
        # Without an answer in the row, text under "Value" or "Remarks" may be the buyer's.
        values += [text for field, text in written.words.items() if field in ("value", "comment")]
    return [text for value in values if (text := _NEUTRAL_WORDS.sub("", value).strip())]


def _parse_with_values(text: str, values: Sequence[str]) -> ParsedRow:
    """Parse a feature and its values as one sentence; a value never weakens the text."""
    text_only = parse_sentence(text)
    if not values:
        return ParsedRow(text_only.conditions, text_only.subjects, (), text_only.qualifiers)
    combined = parse_sentence(f"{text}: {' '.join(values)}")
    chapters = topic_chapters(text)
    if not combined.conditions and len(values) == 1 and values[0].isdecimal():
        counted = parse_sentence(f"{values[0]} {text}")  # "Servers with 512 GB RAM | 8"
        if counted.conditions and counted.conditions[0].subject == "servers":
            return ParsedRow(counted.conditions, counted.subjects, (), counted.qualifiers)
    # "SSD | capacity 7.68 TB" is about one drive, not about the cluster.
    is_feature = chapters is None and all(condition.amount is None for condition in text_only.conditions)
    named = {*text_only.subjects, *(_IMPLIED_SUBJECTS.get(word) for word in re.findall(r"\w+", text.casefold()))}
    changes_subject = is_feature and not _subjects_of(combined.conditions) <= named
    if not combined.conditions or changes_subject:
        return ParsedRow((), combined.subjects)
    stated = (condition for condition in text_only.conditions if not condition.asks_figure)
    topics = () if chapters is None else (chapters,)
    return ParsedRow((*stated, *combined.conditions), combined.subjects, topics, combined.qualifiers)


def _subjects_of(conditions: Sequence[RequirementCondition]) -> set[str]:
    return {condition.subject for condition in conditions}
