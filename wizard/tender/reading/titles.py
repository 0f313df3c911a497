"""Tell the titles in a buyer's table from its requirements."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.tender import RequirementField
from wizard.tables.files.tables import Cell
from wizard.tender.parsing.parser import parse_sentence
from wizard.tender.parsing.topics import topic_chapters
from wizard.tender.reading.classes import ClassColumns, class_in_text

_SENTENCE = re.compile(r"\d|[.?!]\s*$|(\S+\s+){8}")
"""Features of a sentence that a section heading does not have."""
_NUMBERED_PART = re.compile(
    r"\b(lot|los|part|teil|section|abschnitt|chapter|kapitel|annex|anlage|type?) \d+\b", re.IGNORECASE
)
"""Such as “Lot 2” or “Anlage 3”."""
_MAX_TITLE_WORDS = 4


class ClassTitle(NamedTuple):
    """A heading that only its lack of a class tells from the requirements below it."""

    text: str
    is_doubtful: bool
    """Whether it may be a requirement whose class the buyer has forgotten."""


def find_class_titles(
    rows: Sequence[tuple[int, list[Cell]]], columns: Mapping[RequirementField, int], classes: ClassColumns
) -> dict[int, ClassTitle]:
    """Return the short titles without a class that stand above a row with one, by row number."""
    if not classes.columns:
        return {}
    titles: dict[int, ClassTitle] = {}
    id_below: str | None = None  # The number of the next requirement, if that has a class.
    for number, cells in reversed(rows):
        filled = non_empty_texts(cells)
        row_id = cell_text(cells, columns.get("id")).strip().rstrip(".")
        text = cell_text(cells, columns["text"]).strip()
        if not filled or (len(filled) == 1 and not text):
            continue
        is_bare = bool(text) and len(filled) == 1 + bool(row_id)
        if not is_bare:
            has_class = any(cell_text(cells, column).strip() for column in classes.columns)
            id_below = row_id if has_class else None
            continue
        is_numbered_alike = id_below is not None and _numbering(row_id) == _numbering(id_below)
        if id_below is None or not _is_title(text, is_numbered_alike=is_numbered_alike):
            id_below = None
            continue
        titles[number] = ClassTitle(text, is_numbered_alike and topic_chapters(text) is None)
    # A list that does not start with a title rather has a requirement whose class was forgotten.
    first_row = next((number for number, cells in rows if cell_text(cells, columns["text"]).strip()), None)
    return {number: title for number, title in reversed(titles.items()) if first_row in titles or not title.is_doubtful}


def _numbering(row_id: str) -> str:
    """Return the form of a number, such as “A9” for “B12”."""
    return re.sub(r"[^\W\d]+", "A", re.sub(r"0*[1-9]\d*", "9", row_id))


def _is_title(text: str, *, is_numbered_alike: bool) -> bool:
    """Return whether a text is a title. Among rows that are numbered alike, it must not read as a requirement."""
    if not is_short_title(text):
        return False
    if topic_chapters(text) is not None:
        return True
    if class_in_text(text) is not None:
        return False
    if not is_numbered_alike:
        return True
    return len(text.split()) <= _MAX_TITLE_WORDS and not parse_sentence(text).conditions


def is_short_title(text: str) -> bool:
    """Return whether a text has nothing of a sentence, apart from its number."""
    return not _SENTENCE.search(_NUMBERED_PART.sub("", text.lstrip("0123456789. ")))


def cell_text(cells: Sequence[Cell], column: int | None) -> str:
    """Return the text of a row's cell; empty if it has no such column."""
    if column is None or column >= len(cells):
        return ""
    return cell_as_text(cells[column])


def non_empty_texts(cells: Sequence[Cell]) -> list[str]:
    """Return the texts of a row's filled cells."""
    return [text for cell in cells if (text := str(cell).strip())]
