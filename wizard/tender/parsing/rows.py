"""Parse a whole row of a buyer's list: its text, the other cells and the headings above it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from wizard.model.inputs.tender import Proof, Requirement, SectionMachine, StatedBound, StatedScope
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.machines import (
    BACKUP_SERVER_CHAPTERS,
    HARDWARE_SUBJECTS,
    MACHINE_TOPICS,
    backup_subject,
    holds_under_titles,
    of_backup_server,
    of_one_node,
    title_qualifiers,
)
from wizard.tender.parsing.parser import parse_sentence
from wizard.tender.parsing.qualifiers import apply_qualifiers, with_bound, with_scope
from wizard.tender.parsing.topics import (
    is_per_server,
    names_backup_server,
    names_processor,
    names_several_machines,
    topic_chapters,
    topic_qualifiers,
    topic_scope,
)

_OUTLINE_NUMBER: Final = re.compile(r"^(\d+(\.\d+)*[.)]?|[A-Z][.)]|[IVX]+[.)])[\s_]+")
"""The start of “2.1 Servers”, “B) Servers” or “IV. Servers”."""
_NEUTRAL_WORDS: Final = re.compile(
    r"\b(stück|stk|st|pcs|pieces?)\b\.?|^(ja|yes|x|siehe datenblatt|see data ?sheet)$", re.IGNORECASE
)
"""Words of a value cell that add no condition, as in “4 pcs.” or “see data sheet”."""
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
    section: tuple[str, ...] = ()
    """The headings down to the last one that leaves the machine unclear; empty if none does."""
    asks_machine: bool = False
    """Whether the row is an understood hardware requirement, but the bidder has not chosen that section's machine."""

    def allows_proof(self, proof: Proof) -> bool:
        """Return whether a figure belongs to every topic of the row."""
        return all(proof.chapter in chapters for chapters in self.topics)


class _Label(NamedTuple):
    text: str
    is_section: bool = True


class _Value(NamedTuple):
    text: str
    bound: StatedBound | None = None


def parse_requirement_row(
    requirement: Requirement, scope: StatedScope | None = None, machine: SectionMachine | None = None
) -> ParsedRow:
    """Return the conditions of a requirement together with all its cells and headings.

    ``scope`` is the bidder's choice for amounts that may be per server or in total, and ``machine`` that for the
    row's unclear section.
    """
    row, cell_labels = _parse_cells(requirement)
    labels = [*map(_Label, requirement.headings), *cell_labels]
    texts = [_OUTLINE_NUMBER.sub("", heading) for heading in requirement.headings]
    texts += [label.text for label in cell_labels]
    unclear = [index for index, text in enumerate(texts) if _is_unclear(text, row, texts)]
    if not all(labels[index].is_section for index in unclear):
        return replace(row, conditions=())
    if not unclear:
        return _under_topics(row, texts, requirement, scope)
    *outer_unclear, innermost_unclear = unclear
    row = replace(row, section=tuple(label.text for label in labels[: innermost_unclear + 1]))
    if machine is None or machine == "other":
        is_hardware = not HARDWARE_SUBJECTS.isdisjoint(_subjects_of(row.conditions))
        return replace(row, conditions=(), asks_machine=machine is None and is_hardware)
    titles = [texts[index] for index in unclear]
    for title in titles:
        row = _with_title(row, title)
    texts[innermost_unclear] = MACHINE_TOPICS[machine]
    clear_texts = [text for index, text in enumerate(texts) if index not in outer_unclear]
    row = _under_topics(row, clear_texts, requirement, scope)
    return row if holds_under_titles(row.conditions, titles) else replace(row, conditions=())


def _parse_cells(requirement: Requirement) -> tuple[ParsedRow, list[_Label]]:
    """Return what the text and values of a row require, and the labels that are not part of that."""
    values = _values(requirement)
    text = _Value(requirement.text, requirement.bound)
    row = _parse_bounded(text, values)
    labels = [_Label(cell.text, cell.is_section) for cell in requirement.cells if not cell.is_value]
    if labels and not row.conditions:
        named = _parse_bounded(_Value(labels[-1].text), (text, *values))
        if named.conditions:
            # "Memory | 512 GB or higher"
            row = named
            labels = labels[:-1]
    if any(names_processor(label.text) for label in labels):
        row = replace(row, conditions=tuple(map(_per_processor, row.conditions)))
    return row, labels


def _is_unclear(label: str, row: ParsedRow, labels: Sequence[str]) -> bool:
    """Return whether a label leaves open which machine a row describes."""
    if (chapters := topic_chapters(label)) is not None:
        is_of_parts = not _subjects_of(row.conditions).isdisjoint(BACKUP_SERVER_CHAPTERS)
        is_any_backup = chapters == {"backup"} and not any(map(names_backup_server, labels))
        return is_of_parts and (is_any_backup or names_several_machines(label))
    title = parse_sentence(label)
    return not (title.conditions and _subjects_of(title.conditions) <= _subjects_of(row.conditions))


def _with_title(row: ParsedRow, label: str) -> ParsedRow:
    """Add what a label requires itself, such as "6 servers", to a row that is understood."""
    title = parse_sentence(label)
    conditions = (*row.conditions, *title.conditions) if row.conditions else ()
    return replace(row, conditions=conditions, qualifiers=row.qualifiers | title.qualifiers | title_qualifiers(label))


def _under_topics(
    row: ParsedRow, labels: Sequence[str], requirement: Requirement, scope: StatedScope | None
) -> ParsedRow:
    """Apply labels that are all understood: their chapters, scope, qualifiers and machine."""
    for label in labels:
        if (chapters := topic_chapters(label)) is None:
            row = _with_title(row, label)
        else:
            row = replace(row, topics=(*row.topics, chapters), qualifiers=row.qualifiers | topic_qualifiers(label))
    implied = topic_scope((*labels, *_feature_names(requirement)))
    conditions = tuple(with_scope(condition, scope or implied) for condition in row.conditions)
    backup = next((index for index, label in enumerate(labels) if names_backup_server(label)), None)
    if backup is None and is_per_server(labels):
        conditions = of_one_node(conditions, requirement.full_text, is_total=scope == "total")
    row = replace(row, conditions=apply_qualifiers(conditions, row.qualifiers))
    if backup is None:
        return row
    conditions, chapters = of_backup_server(row.conditions, row.topics, (*labels[backup:], requirement.full_text))
    return replace(row, conditions=conditions, subjects=tuple(map(backup_subject, row.subjects)), topics=(chapters,))


def _feature_names(requirement: Requirement) -> list[str]:
    """Return the last label and the text, either of which may name the feature."""
    return [*[cell.text for cell in requirement.cells if not cell.is_value][-1:], requirement.text]


def _per_processor(condition: RequirementCondition) -> RequirementCondition:
    if condition.subject == "cores" and not condition.has_stated_scope:
        return replace(condition, subject="processor cores", has_open_scope=False)
    return condition


def _values(requirement: Requirement) -> list[_Value]:
    values = [_Value(cell.text, cell.bound) for cell in requirement.cells if cell.is_value]
    written = requirement.written
    if written is not None and written.status is None:
        # Without an answer in the row, text under "Value" or "Remarks" may be the buyer's.
        values += [_Value(text) for field, text in written.words.items() if field in ("value", "comment")]
    return [_Value(text, value.bound) for value in values if (text := _NEUTRAL_WORDS.sub("", value.text).strip())]


def _parse_bounded(feature: _Value, values: Sequence[_Value]) -> ParsedRow:
    """Parse a feature once with its minimums and once with its maximums; each must be understood."""
    rows = []
    for bound in dict.fromkeys(value.bound for value in values if value.bound) or (feature.bound,):
        texts = [value.text for value in values if value.bound in (bound, None)]
        row = _parse_with_values(feature.text, texts)
        stated = () if feature.bound else parse_sentence(feature.text).conditions
        conditions = with_bound(row.conditions, bound, " ".join((feature.text, *texts)), stated)
        if not conditions:
            return replace(row, conditions=())
        rows.append(replace(row, conditions=conditions))
    conditions = tuple(condition for row in rows for condition in row.conditions)
    return replace(rows[0], conditions=conditions, qualifiers=rows[0].qualifiers | rows[-1].qualifiers)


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
