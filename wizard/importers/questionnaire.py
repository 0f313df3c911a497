"""Tell the sheets of a returned questionnaire apart, so that only its list of VMs is imported as one."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from wizard.importers.files.tables import Cell, RawTable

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


def list_sheets(tables: Mapping[str, RawTable]) -> dict[str, RawTable]:
    """Return the sheets of a questionnaire that have more than headings, without the form's title above them."""
    form = form_sheets(tables)
    own = () if form is None else (form.questions, form.choices)
    lists = {}
    for key, table in tables.items():
        if any(table is sheet for sheet in own):
            continue
        rows = [(table.first_row, list[Cell](table.header)), *table.rows]
        while rows and sum(cell != "" for cell in rows[0][1]) == 1:
            first_text = next(str(cell) for cell in rows[0][1] if cell != "")
            if " " not in first_text.strip():  # One word may head a list that has only names.
                break
            rows.pop(0)
        if rows[1:]:
            lists[key] = replace(table, header=tuple(map(str, rows[0][1])), rows=tuple(rows[1:]), first_row=rows[0][0])
    return lists
