"""Read the cells of a returned questionnaire. The IDs and letters decide, never a sheet's name or a row's number."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from wizard.inventory.form_lists import added_sheets
from wizard.inventory.form_sheets import form_sheets
from wizard.inventory.sniffing import sniff_kind
from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.customer_answers import QUESTIONNAIRE_FORMAT
from wizard.model.values.exchange import DEFAULTS_CURRENCY
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.persistence.languages import LANGUAGES
from wizard.self_assessment.questionnaire.form import form_questions
from wizard.tables.files.tables import ANY_SHEET, Cell, RawTable, read_workbook

_ARROW: Final = "▼"
"""The forms of 0.10.0 have it beside each field with choices."""
_QUOTED_ROWS: Final = 5
_CURRENCY_CODE: Final = re.compile(r"[A-Z]{3}")
_QUESTION_ID: Final = re.compile(r"[a-z][a-z-]{1,40}")


@dataclass(frozen=True, slots=True)
class ReturnedForm:
    """What a customer has entered, before any of it is interpreted."""

    path: Path
    language: str
    currency: str
    cells: Mapping[str, Cell]
    """The field of each question that was found, by ID; an empty field is an empty text."""
    options: Mapping[str, Mapping[str, str]]
    """The options of each question as this form lists them, such as “a) One site”, by their IDs."""
    has_list: bool
    further_sheets: Mapping[str, str]
    """The first lines of each sheet that is no list of VMs, by its name."""
    list_fault: str = ""
    """Why the list was not imported."""

    def without_list(self, reason: str) -> ReturnedForm:
        """Return the form whose answers open although its list was not imported."""
        return replace(self, has_list=False, list_fault=reason)


def find_returned_form(paths: Sequence[Path]) -> Path | None:
    """Return the questionnaire among some files.

    Raises
    ------
    FileFault
        If there are several.
    """
    forms = [path for path in paths if sniff_kind(path) == "questionnaire"]
    if forms[1:]:
        raise FileFault(forms[1].name, [Text("is a second questionnaire: open one at a time")])
    return next(iter(forms), None)


def read_returned_form(path: Path) -> ReturnedForm:
    """Read a questionnaire with the limits of any workbook.

    Raises
    ------
    FileFault
        If it cannot be read, or a later version has written it.
    """
    tables = read_workbook(path, ANY_SHEET).tables
    sheets = form_sheets(tables)
    if sheets is None:
        raise FileFault(path.name, [Text("is neither a project nor a questionnaire: if it is a VM list, import it")])
    if sheets.format != QUESTIONNAIRE_FORMAT:
        raise FileFault(
            path.name, [Text("has the format {name}: update Rackwright to open it", name=sheets.format[:40])]
        )
    language, currency = "en", DEFAULTS_CURRENCY
    options: dict[str, dict[str, str]] = {}
    if sheets.choices is not None:
        header = [cell.strip() for cell in sheets.choices.header]
        language = next((cell for cell in header if cell in LANGUAGES), language)
        currency = next((cell for cell in header if _CURRENCY_CODE.fullmatch(cell)), currency)
        for _, row in sheets.choices.rows:
            texts = [cell_as_text(cell) for cell in row if cell != ""]
            if texts[2:]:
                options.setdefault(texts[0], {})[texts[1]] = texts[2]
    cells = {} if sheets.questions is None else _fields(sheets.questions)
    added = added_sheets(tables)
    further = {sheet.name: _first_lines(sheet) for sheet in added.others}
    return ReturnedForm(path, language, currency, cells, options, bool(added.lists), further)


def _first_lines(sheet: RawTable) -> str:
    rows = (sheet.header, *(cells for _, cells in sheet.rows[:_QUOTED_ROWS]))
    lines = [", ".join(cell_as_text(cell) for cell in row if cell != "") for row in rows]
    if sheet.rows[_QUOTED_ROWS:]:
        lines.append("…")
    return " / ".join(filter(None, lines))


def _fields(sheet: RawTable) -> dict[str, Cell]:
    """Return the field beside each ID. The IDs are the last cells of their rows, in one hidden column."""
    known = form_questions()
    rows = [row for _, row in sheet.rows]
    columns = [column for row in rows for column, cell in enumerate(row) if cell in known]
    if not columns:
        return {}
    id_column = max(set(columns), key=columns.count)
    fields: dict[str, Cell] = {}
    for row in rows:
        question_id = row[id_column] if id_column < len(row) else ""
        if not isinstance(question_id, str) or not _QUESTION_ID.fullmatch(question_id):
            continue
        filled = [cell for cell in row[:id_column] if str(cell).strip() not in ("", _ARROW)]
        if question_id != "remarks":  # Its label has a row of its own.
            if not filled:  # Without its label, the columns have been moved, and the answer is somewhere else.
                continue
            label = next((index for index, cell in enumerate(filled) if isinstance(cell, str)), len(filled))
            filled = filled[label + 1 :]
        fields.setdefault(question_id, filled[0] if len(filled) == 1 else " ".join(map(cell_as_text, filled)))
    return fields
