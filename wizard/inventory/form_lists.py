"""Tell the lists of VMs in a returned questionnaire from the other sheets that a customer has added."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from wizard.inventory.form_sheets import form_sheets
from wizard.inventory.formats import DetectedFormat, detect_format, identify_sheets
from wizard.inventory.reading.columns.detected_columns import SAMPLE_ROWS
from wizard.inventory.reading.format_declaration import FormatMatch
from wizard.tables.columns.headings import GUEST_HEADINGS, match_headings
from wizard.tables.columns.remarks import is_sentence
from wizard.tables.columns.rows import locate_header
from wizard.tables.files.tables import Cell, ImportSource, RawTable

_TITLE_ROWS: Final = 4
_FORM_FIELDS: Final = ["vcpus", "memory", "disk", "os"]
"""What the form's list asks for, after the name."""


class AddedSheets(NamedTuple):
    """The sheets in which a customer has entered something, besides the questions."""

    lists: dict[str, RawTable]
    others: list[RawTable]


def added_sheets(tables: Mapping[str, RawTable]) -> AddedSheets:
    """Return the sheets that can be imported, without the form's title above them, and the other ones."""
    form = form_sheets(tables)
    own = () if form is None else (form.questions, form.choices)
    added = {key: table for key, table in tables.items() if not any(table is sheet for sheet in own)}
    filled = {key: entries for key, table in added.items() if (entries := _entries(table)) is not None}
    tops = {key: replace(table, rows=table.rows[:SAMPLE_ROWS]) for key, table in filled.items()}
    # A customer's own table, pasted over the form's, may have any headings.
    place_of_list = next(iter(added), None)
    keys = [key for key, top in tops.items() if _lists_machines(top, is_expected=key == place_of_list)]
    export = _detect(tops)
    if export.format is not None and export.match is FormatMatch.YES:
        keys += (key for key, top in tops.items() if identify_sheets({key: top}).keys() <= export.format.sheets)
    if keys:
        keys += (key for key, top in tops.items() if "disk" in _fields(top) and _detect({key: top}).format)
    lists = {key: table for key, table in filled.items() if key in keys}
    return AddedSheets(lists, [table for key, table in filled.items() if key not in keys])


def _entries(table: RawTable) -> RawTable | None:
    """Return a sheet without the form's title and instructions; None if the customer has entered nothing."""
    rows = [(table.first_row, list[Cell](table.header)), *table.rows[:_TITLE_ROWS]]
    start = next((index for index, (_, cells) in enumerate(rows) if _has_form_headings(cells)), None)
    if start is None:
        return table if any(table.header) or table.rows else None
    # Without the form's title above it, this is the customer's own table.
    if not start or any(_count_filled(cells) > 1 for _, cells in rows[:start]):
        return table
    first_row, header = rows[start]
    entries = table.rows[start:]
    if not entries:
        return None
    if all(_is_remark(cells, is_alone=len(entries) == 1) for _, cells in entries):
        return replace(table, header=(), rows=entries)
    if all(cells[0] == "" for _, cells in entries):
        header = ["", *header[1:]]  # The importer numbers the rows of a list that has no column of names.
    return replace(table, header=tuple(map(str, header)), rows=entries, first_row=first_row, counts_bare_names=True)


def _has_form_headings(cells: list[Cell]) -> bool:
    """Whether a row has the form's headings. A column of names that was pasted in may bring its own."""
    matches = match_headings([str(cell) for cell in cells[1:]], GUEST_HEADINGS)
    return [match.field for match in matches if match] == _FORM_FIELDS


def _count_filled(cells: list[Cell]) -> int:
    return len(cells) - cells.count("")


def _is_remark(cells: list[Cell], *, is_alone: bool) -> bool:
    """Whether a row is a remark, such as “see attachment” in an otherwise empty list."""
    if _count_filled(cells) > 1:
        return False
    text = "".join(map(str, cells)).strip()
    return is_sentence(text) or (is_alone and " " in text)


def _detect(tables: Mapping[str, RawTable]) -> DetectedFormat:
    return detect_format(ImportSource("", identify_sheets(tables), tuple(tables), ""))


def _fields(table: RawTable) -> set[str]:
    return {match.field for match in match_headings(locate_header(table).header, GUEST_HEADINGS) if match}


def _lists_machines(table: RawTable, *, is_expected: bool) -> bool:
    if not table.header or not table.rows:
        return False
    if not is_expected and _fields(table).isdisjoint(("vcpus", "memory")):
        return False
    return _detect({table.name.casefold(): table}).format is not None
