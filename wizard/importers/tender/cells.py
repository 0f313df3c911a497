"""Read the cells of a buyer's row that belong to a requirement in addition to its text."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from wizard.importers.columns.cells import squash
from wizard.importers.columns.headings import REQUIREMENT_VALUES, REQUIREMENTS
from wizard.importers.tender.classes import ClassColumns, class_of, ticked
from wizard.importers.tender.columns import Head
from wizard.model.tender import RequirementCell, RequirementField

_VALUE_HEADINGS: Final = frozenset(
    (*REQUIREMENT_VALUES, *REQUIREMENTS["text"], *REQUIREMENTS["value"], *REQUIREMENTS["comment"])
)
_RATING_HEADINGS: Final = frozenset((*REQUIREMENTS["class"], *REQUIREMENTS["weight"]))
_RATING: Final = re.compile(
    r"(prio\w*|max\.?)? ?([\d.,\-– ]+|\w) ?(%|p|gp|pkt\.?|punkte?|points?)?|hoch|mittel|niedrig|high|medium|low",
    re.IGNORECASE,
)


class CellReader:
    """Reads rows in order. An empty label left of the text inherits the one above, as in merged cells."""

    def __init__(self, head: Head, columns: Mapping[RequirementField, int], classes: ClassColumns) -> None:
        self._headings = dict(enumerate(head.words))
        self._text_column = columns["text"]
        self._answer_column = columns.get("answer", max(head.marks.values(), default=len(head.words)))
        named = {column for column, heading in self._headings.items() if squash(heading) in _RATING_HEADINGS}
        self._ratings = {*classes.columns, columns.get("weight"), *named} - {self._text_column}
        self._skipped = {*columns.values(), *head.marks.values()} - self._ratings
        self._labels: dict[int, str] = {}

    def start_section(self) -> None:
        """Stop inheriting labels from the rows above."""
        self._labels.clear()

    def read(self, row: Sequence[str]) -> tuple[RequirementCell, ...]:
        """Return the cells that hold neither the number, text, class, weight nor an answer."""
        cells = []
        for column, text in enumerate(map(str.strip, row)):
            if column in self._skipped or (text and column in self._ratings and _is_rating(text)):
                continue
            heading = self._headings.get(column, "")
            is_value = squash(heading) in _VALUE_HEADINGS
            if column < self._text_column and not is_value:
                text = self._labels[column] = text or self._labels.get(column, "")
            is_empty_score = text == "0" and not is_value and column > self._answer_column
            if text.strip("-–") and not is_empty_score:
                cells.append(RequirementCell(heading, text, is_value))
        return tuple(cells)


def _is_rating(text: str) -> bool:
    return class_of(text) is not None or ticked(text) is not None or _RATING.fullmatch(text) is not None
