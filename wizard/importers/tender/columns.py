"""Find the header row of a buyer's list and map its columns to fields."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from wizard.importers.columns.cells import squash
from wizard.importers.columns.headings import REQUIREMENTS, meanings
from wizard.importers.columns.rows import headed
from wizard.importers.files.tables import Table
from wizard.model.tender import BUYERS_WORDS, AnswerStatus, RequirementField

_KNOWN: Final = frozenset(word for words in REQUIREMENTS.values() for word in words)
_BRACKETS: Final = re.compile(r"[\[(].*?[\])]")
_LONG: Final = 7
"""Minimum length of a known heading for it to match as a prefix."""
_HEADING: Final = 40
"""Maximum length of a heading; longer text is a sentence."""


@dataclass(frozen=True, slots=True)
class Head:
    """The header row of a requirement list and its column mapping."""

    words: tuple[str, ...] = ()
    columns: dict[RequirementField, int] = field(default_factory=dict)
    marks: dict[AnswerStatus, int] = field(default_factory=dict)
    """Columns whose headings are the answers, such as yes, no and partly."""

    @property
    def known(self) -> int:
        """The number of mapped columns."""
        return len(self.columns) + len(self.marks)

    @property
    def is_answered(self) -> bool:
        """Whether the list has a requirement column and columns for answers."""
        return "text" in self.columns and bool({"answer", "comment"} & set(self.columns) or self.marks)


def from_heading(table: Table, given: Mapping[str, str]) -> tuple[Table, Head]:
    """Find the header row; return the table from there on and its column mapping."""
    found = headed(table, lambda words: head_of(words, given).known)
    return found, head_of(found.header, given)


def head_of(header: Sequence[str], given: Mapping[str, str]) -> Head:
    """Map a header row to fields. An empty override marks the column as absent."""
    words = tuple(word.strip() for word in header)
    marks = _status_columns(words) if "answer" not in given else {}
    columns: dict[RequirementField, int] = {}
    keys = [squash(word) for word in words]
    for name in REQUIREMENTS:
        if (said := squash(given.get(name, ""))) and said in keys:
            columns[name] = keys.index(said)
    taken = {*columns.values(), *marks.values()}
    free = ["" if at in taken else _plain(word) for at, word in enumerate(words)]
    open_yet = {name: known for name, known in REQUIREMENTS.items() if name not in given}
    columns |= {one.field: at for at, one in enumerate(meanings(free, open_yet)) if one is not None}
    return Head(words, columns, marks)


def _plain(heading: str) -> str:
    """Return the recognised part of a heading: all of it, the text outside brackets, or a prefix."""
    if squash(heading) in _KNOWN:
        return heading
    bare = squash(_BRACKETS.sub("", heading))
    if bare in _KNOWN or len(bare) > _HEADING:
        return bare
    return max((word for word in _KNOWN if len(word) >= _LONG and bare.startswith(word)), key=len, default="")


def _status_columns(words: Sequence[str]) -> dict[AnswerStatus, int]:
    """Return the columns whose headings are the answers."""
    headings = [word.casefold().strip(" ?:") for word in words]
    statuses = {
        column: status
        for column, heading in enumerate(headings)
        for status, names in reversed(list(BUYERS_WORDS.items()))
        if heading in names and len(heading) > 1
    }
    found: dict[AnswerStatus, int] = {}
    for column, status in statuses.items():
        # "No" is the row number column, unless it is adjacent to answer columns that include "Yes".
        if headings[column] != "no" or ("yes" in headings and statuses.keys() & {column - 1, column + 1}):
            found.setdefault(status, column)
    return found if {"fulfilled", "not"} <= set(found) else {}
