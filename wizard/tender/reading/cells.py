"""Read the cells of a buyer's row that belong to a requirement in addition to its text."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from wizard.model.inputs.tender import RequirementCell, RequirementField
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import REQUIREMENT_HEADINGS, REQUIREMENT_WORDS
from wizard.tables.columns.requirement_columns import RequirementHeader, heading_bound
from wizard.tender.reading.classes import ClassColumns, parse_class, parse_tick

_VALUE_HEADINGS: Final = frozenset(
    (
        *REQUIREMENT_WORDS["headings"],
        *REQUIREMENT_HEADINGS["text"],
        *REQUIREMENT_HEADINGS["value"],
        *REQUIREMENT_HEADINGS["comment"],
    )
)
_RATING_HEADINGS: Final = frozenset((*REQUIREMENT_HEADINGS["class"], *REQUIREMENT_HEADINGS["weight"]))
_RATING: Final = re.compile(
    r"(prio\w*|max\.?)? ?([\d.,\-– ]+|\w) ?(%|p|gp|pkt\.?|punkte?|points?)?|hoch|mittel|niedrig|high|medium|low",
    re.IGNORECASE,
)
"""A weight or priority, such as “10 Punkte”, “max. 5”, “Prio 1” or “high”."""


class RequirementCellReader:
    """Reads rows in order. An empty label left of the text inherits the one above, as in merged cells."""

    def __init__(self, head: RequirementHeader, columns: Mapping[RequirementField, int], classes: ClassColumns) -> None:
        self._headings = dict(enumerate(head.headings))
        self._text_column = columns["text"]
        self._answer_column = columns.get("answer", max(head.status_columns.values(), default=len(head.headings)))
        rating_columns = {
            column for column, heading in self._headings.items() if normalise_heading(heading) in _RATING_HEADINGS
        }
        self._ratings = {*classes.columns, columns.get("weight"), *rating_columns} - {self._text_column}
        self._skipped = {*columns.values(), *head.status_columns.values()} - self._ratings
        self._labels: dict[int, str] = {}

    def start_section(self) -> None:
        """Stop inheriting labels from the rows above."""
        self._labels.clear()

    def read_row(self, row: Sequence[str]) -> tuple[RequirementCell, ...]:
        """Return the cells that hold neither the number, text, class, weight nor an answer."""
        cells = []
        for column, text in enumerate(map(str.strip, row)):
            if column in self._skipped or (text and column in self._ratings and is_rating(text)):
                continue
            heading = self._headings.get(column, "")
            key = normalise_heading(heading)
            bound = heading_bound(heading)
            is_value = key in _VALUE_HEADINGS or bound is not None
            if column < self._text_column and not is_value:
                text = self._labels[column] = text or self._labels.get(column, "")
            is_empty_score = text == "0" and not is_value and column > self._answer_column
            if text.strip("-–") and not is_empty_score:
                cells.append(RequirementCell(heading, text, is_value, bound, key in REQUIREMENT_WORDS["sections"]))
        return tuple(cells)


def is_rating(text: str) -> bool:
    """Return whether a cell holds a class, a tick, a weight or a priority."""
    return parse_class(text) is not None or parse_tick(text) is not None or _RATING.fullmatch(text) is not None
