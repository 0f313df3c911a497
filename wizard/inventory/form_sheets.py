"""Recognise a returned questionnaire, and find its sheets of questions and of choices."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from wizard.tables.files.tables import Cell, RawTable

_FORMAT_PREFIX: Final = "rackwright-questionnaire/"


class FormSheets(NamedTuple):
    """The format of a questionnaire, and its own sheets as far as the customer has left them in."""

    format: str
    questions: RawTable | None
    choices: RawTable | None


def named_format(cells: Iterable[Cell]) -> str | None:
    """Return the questionnaire's format, if one of some cells names it."""
    texts = (cell.strip() for cell in cells if isinstance(cell, str))
    return next((text for text in texts if text.startswith(_FORMAT_PREFIX)), None)


def form_sheets(tables: Mapping[str, RawTable]) -> FormSheets | None:
    """Return the sheets that start with the format: the choices in their first cell, the questions in another."""
    marked = [(table, name) for table in tables.values() if (name := named_format(table.header)) is not None]
    if not marked:
        return None
    choices = next((table for table, _ in marked if named_format(table.header[:1]) and any(table.header[1:])), None)
    questions = next((table for table, _ in marked if table is not choices), None)
    if questions is None and len(tables) > 2:  # The hidden column with the IDs was deleted.
        questions = next(table for table in tables.values() if table is not choices)
    return FormSheets(marked[0][1], questions, choices)
