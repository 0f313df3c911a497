"""Parse a whole row of a buyer's list: its text, the other cells and the headings above it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from wizard.flow.tender.parser import Condition, read
from wizard.flow.tender.topics import topic_chapters
from wizard.model.tender import Proof, Requirement

_OUTLINE_NUMBER: Final = re.compile(r"^(\d+(\.\d+)*[.)]?|[A-Z][.)]|[IVX]+[.)])\s+")
_NEUTRAL: Final = re.compile(
    r"\b(stück|stk|st|pcs|pieces?)\b\.?|^(ja|yes|x|siehe datenblatt|see data ?sheet)$", re.IGNORECASE
)
"""Words of a value cell that add no condition."""


@dataclass(frozen=True, slots=True)
class ParsedRow:
    """The conditions of a row; empty unless every cell was understood."""

    conditions: tuple[Condition, ...]
    subjects: tuple[str, ...]
    topics: tuple[frozenset[str], ...] = ()
    """The chapters allowed by each of the row's topics."""

    def admits(self, proof: Proof) -> bool:
        """Return whether a figure belongs to every topic of the row."""
        return all(proof.chapter in chapters for chapters in self.topics)


def parse_row(requirement: Requirement) -> ParsedRow:
    """Return the conditions of a requirement together with all its cells and headings."""
    row = _with_values(requirement.text, _values(requirement))
    labels = [cell.text for cell in requirement.cells if not cell.is_value]
    for label in (*(_OUTLINE_NUMBER.sub("", heading) for heading in requirement.headings), *labels):
        if (chapters := topic_chapters(label)) is not None:
            row = replace(row, topics=(*row.topics, chapters))
        elif (title := read(label).conditions) and _subjects(title) <= _subjects(row.conditions):
            row = replace(row, conditions=(*row.conditions, *title))
        else:
            return replace(row, conditions=())
    return row


def _values(requirement: Requirement) -> list[str]:
    values = [cell.text for cell in requirement.cells if cell.is_value]
    written = requirement.written
    if written is not None and written.status is None:
        # Without an answer in the row, text under "Value" or "Remarks" may be the buyer's.
        values += [text for field, text in written.words.items() if field in ("value", "comment")]
    return [text for value in values if (text := _NEUTRAL.sub("", value).strip())]


def _with_values(text: str, values: Sequence[str]) -> ParsedRow:
    """Parse a feature and its values as one sentence; a value never weakens the text."""
    alone = read(text)
    if not values:
        return ParsedRow(alone.conditions, alone.subjects)
    together = read(f"{text}: {' '.join(values)}")
    chapters = topic_chapters(text)
    # "SSD | capacity 7.68 TB" is about one drive, not about the cluster.
    is_feature = chapters is None and all(condition.amount is None for condition in alone.conditions)
    changes_subject = is_feature and not _subjects(together.conditions) <= set(alone.subjects)
    if not together.conditions or changes_subject:
        return ParsedRow((), together.subjects)
    stated = (condition for condition in alone.conditions if not condition.asks_figure)
    return ParsedRow((*stated, *together.conditions), together.subjects, () if chapters is None else (chapters,))


def _subjects(conditions: Sequence[Condition]) -> set[str]:
    return {condition.subject for condition in conditions}
