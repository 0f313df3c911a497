"""Find the header row of a buyer's list and map its columns to fields."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Final

from wizard.model.inputs.tender import STATUS_SYNONYMS, AnswerStatus, RequirementField, StatedBound
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import REQUIREMENT_HEADINGS, REQUIREMENT_WORDS, match_headings
from wizard.tables.columns.rows import locate_header
from wizard.tables.files import limits
from wizard.tables.files.tables import RawTable

_KNOWN_HEADINGS: Final = frozenset(word for words in REQUIREMENT_HEADINGS.values() for word in words)
_BRACKETS: Final = re.compile(r"[\[(].*?[\])]")
_MIN_PREFIX_LENGTH: Final = 7
"""Minimum length of a known heading for it to match as a prefix."""
_MAX_HEADING_LENGTH: Final = 40
"""Maximum length of a heading; longer text is a sentence."""
_BOUNDED: Final = f"(?:{'|'.join(REQUIREMENT_WORDS['bounded'])})*"
_BOUND_HEADINGS: Final[Mapping[StatedBound, re.Pattern[str]]] = {
    "at least": re.compile(f"{_BOUNDED}(?:{'|'.join(REQUIREMENT_WORDS['minimum'])}){_BOUNDED}"),
    "at most": re.compile(f"{_BOUNDED}(?:{'|'.join(REQUIREMENT_WORDS['maximum'])}){_BOUNDED}"),
}
"""A normalised heading that states a bound, such as “minimum” or “maximum”."""


@dataclass(frozen=True, slots=True)
class RequirementHeader:
    """The header row of a requirement list and its column mapping."""

    headings: tuple[str, ...] = ()
    columns: dict[RequirementField, int] = field(default_factory=dict)
    status_columns: dict[AnswerStatus, int] = field(default_factory=dict)
    """Columns whose headings are the answers, such as yes, no and partly."""

    @property
    def mapped_count(self) -> int:
        """The number of mapped columns."""
        return len(self.columns) + len(self.status_columns)

    @property
    def is_answerable(self) -> bool:
        """Whether the list has a requirement column and columns for answers."""
        return "text" in self.columns and bool({"answer", "comment"} & set(self.columns) or self.status_columns)


def split_header(table: RawTable, overrides: Mapping[str, str]) -> tuple[RawTable, RequirementHeader]:
    """Find the header row; return the table from there on and its column mapping."""
    trimmed = locate_header(table, lambda headings: parse_header(headings, overrides).mapped_count)
    return trimmed, parse_header(trimmed.header, overrides)


def parse_header(header: Sequence[str], overrides: Mapping[str, str]) -> RequirementHeader:
    """Map a header row to fields. An empty override marks the column as absent."""
    headings = tuple(heading.strip() for heading in header)
    status_columns = _find_status_columns(headings) if "answer" not in overrides else {}
    columns: dict[RequirementField, int] = {}
    keys = [normalise_heading(heading) for heading in headings]
    for name in REQUIREMENT_HEADINGS:
        if (override := normalise_heading(overrides.get(name, ""))) and override in keys:
            columns[name] = keys.index(override)
    taken = {*columns.values(), *status_columns.values()}
    free = ["" if column in taken else _known_part(heading) for column, heading in enumerate(headings)]
    unassigned = {name: spellings for name, spellings in REQUIREMENT_HEADINGS.items() if name not in overrides}
    columns |= {
        meaning.field: column for column, meaning in enumerate(match_headings(free, unassigned)) if meaning is not None
    }
    if "text" not in columns and "text" not in overrides:
        taken |= set(columns.values())
        columns |= _feature_column(["" if column in taken else heading for column, heading in enumerate(headings)])
    return RequirementHeader(headings, columns, status_columns)


def _feature_column(headings: Sequence[str]) -> dict[RequirementField, int]:
    """Return the text column of a list of required values, such as "Parameter | Minimum", or nothing."""
    keys = list(map(normalise_heading, headings))
    bounded = [column for column, heading in enumerate(headings) if heading_bound(heading) == "at least"]
    if not bounded and set(keys).isdisjoint(REQUIREMENT_WORDS["headings"]):
        return {}
    features = [column for column, key in enumerate(keys) if key in REQUIREMENT_WORDS["features"]]
    return {"text": candidates[0]} if (candidates := features + bounded) else {}


@lru_cache(maxsize=1024)
def heading_bound(heading: str) -> StatedBound | None:
    """Return whether a column's heading makes its amounts minimums or maximums.

    Examples
    --------
    >>> heading_bound("Specification (min.)"), heading_bound("Höchstwert"), heading_bound("Minimum score")
    ('at least', 'at most', None)
    """
    key = normalise_heading(heading)
    if len(key) > 2 * _MAX_HEADING_LENGTH:
        return None
    return next((bound for bound, pattern in _BOUND_HEADINGS.items() if pattern.fullmatch(key)), None)


def is_known_heading(text: str) -> bool:
    """Return whether a text is the heading of a column, such as "Requirements"."""
    return normalise_heading(text) in _KNOWN_HEADINGS


def _known_part(heading: str) -> str:
    """Return the recognised part of a heading: all of it, the text outside brackets, or a prefix."""
    if is_known_heading(heading):
        return heading
    if len(heading) > limits.HEADING_CHARACTERS:  # the search for brackets takes quadratic time
        return ""
    stripped = normalise_heading(_BRACKETS.sub("", heading))
    if not stripped or stripped in _KNOWN_HEADINGS or len(stripped) > _MAX_HEADING_LENGTH:
        return stripped
    return max(
        (word for word in _KNOWN_HEADINGS if len(word) >= _MIN_PREFIX_LENGTH and stripped.startswith(word)),
        key=len,
        default="",
    )


def _find_status_columns(header: Sequence[str]) -> dict[AnswerStatus, int]:
    """Return the columns whose headings are the answers."""
    headings = [word.casefold().strip(" ?:") for word in header]
    statuses = {
        column: status
        for column, heading in enumerate(headings)
        for status, names in reversed(list(STATUS_SYNONYMS.items()))
        if heading in names and len(heading) > 1
    }
    columns: dict[AnswerStatus, int] = {}
    for column, status in statuses.items():
        # "No" is the row number column, unless it is adjacent to answer columns that include "Yes".
        if headings[column] != "no" or ("yes" in headings and statuses.keys() & {column - 1, column + 1}):
            columns.setdefault(status, column)
    return columns if {"fulfilled", "not"} <= set(columns) else {}
