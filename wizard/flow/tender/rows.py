"""Parse a whole row of a buyer's list: its text, the other cells and the headings above it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from wizard.flow.tender.parser import RequirementCondition, parse_sentence
from wizard.flow.tender.topics import topic_chapters
from wizard.model.tender import Proof, Requirement

_OUTLINE_NUMBER: Final = re.compile(r"^(\d+(\.\d+)*[.)]?|[A-Z][.)]|[IVX]+[.)])\s+")
_NEUTRAL_WORDS: Final = re.compile(
    r"\b(stück|stk|st|pcs|pieces?)\b\.?|^(ja|yes|x|siehe datenblatt|see data ?sheet)$", re.IGNORECASE
)
"""Words of a value cell that add no condition."""


@dataclass(frozen=True, slots=True)
class ParsedRow:
    """The conditions of a row; empty unless every cell was understood."""

    conditions: tuple[RequirementCondition, ...]
    subjects: tuple[str, ...]
    topics: tuple[frozenset[str], ...] = ()
    """The chapters allowed by each of the row's topics."""

    def allows_proof(self, proof: Proof) -> bool:
        """Return whether a figure belongs to every topic of the row."""
        return all(proof.chapter in chapters for chapters in self.topics)


def parse_requirement_row(requirement: Requirement) -> ParsedRow:
    """Return the conditions of a requirement together with all its cells and headings."""
    row = _parse_with_values(requirement.text, _value_texts(requirement))
    labels = [cell.text for cell in requirement.cells if not cell.is_value]
    for label in (*(_OUTLINE_NUMBER.sub("", heading) for heading in requirement.headings), *labels):
        if (chapters := topic_chapters(label)) is not None:
            row = replace(row, topics=(*row.topics, chapters))
        elif (title := parse_sentence(label).conditions) and _subjects_of(title) <= _subjects_of(row.conditions):
            row = replace(row, conditions=(*row.conditions, *title))
        else:
            return replace(row, conditions=())
    return row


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
        return ParsedRow(text_only.conditions, text_only.subjects)
    combined = parse_sentence(f"{text}: {' '.join(values)}")
    chapters = topic_chapters(text)
    # "SSD | capacity 7.68 TB" is about one drive, not about the cluster.
    is_feature = chapters is None and all(condition.amount is None for condition in text_only.conditions)
    changes_subject = is_feature and not _subjects_of(combined.conditions) <= set(text_only.subjects)
    if not combined.conditions or changes_subject:
        return ParsedRow((), combined.subjects)
    stated = (condition for condition in text_only.conditions if not condition.asks_figure)
    return ParsedRow((*stated, *combined.conditions), combined.subjects, () if chapters is None else (chapters,))


def _subjects_of(conditions: Sequence[RequirementCondition]) -> set[str]:
    return {condition.subject for condition in conditions}
