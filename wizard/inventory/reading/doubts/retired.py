"""Ask about VMs that may no longer exist: those marked as retired or out of scope, and those on a hidden sheet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain, compress
from typing import Final

from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.inventory.reading.columns.overrides import sheet_answer
from wizard.inventory.reading.guests import MachineTable, describe_readings
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.imported.column_meanings import (
    IGNORED_COLUMN,
    IGNORED_SHEET,
    REASON_HEADING,
    REASON_USER_CHOICE,
    VM_SHEET,
    Choice,
    ColumnCertainty,
    Question,
)
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.tables.columns.cells import map_distinct, normalise_heading, parse_bool
from wizard.tables.columns.headings import (
    CELL_KEYWORDS,
    HEADING_KEYWORDS,
    SHEET_KEYWORDS,
    heading_words,
    normalise_all,
    split_words,
)

_RETIRED_STATES: Final = frozenset(normalise_all(CELL_KEYWORDS["retired"]))
_LIFECYCLE_WORDS: Final = HEADING_KEYWORDS["lifecycle"] | HEADING_KEYWORDS["lifecycle_of"]
_LEAVE_OUT = Text("Leave out")
_COUNT = Text("Count them")


def settle_retired_vms(sheet: MachineTable, answer: str | None, audit: ImportAudit) -> None:
    """Leave out the VMs that a column marks as retired unless the user counts them; without an answer, ask."""
    rows = _find_retired_rows(sheet.columns)
    retired = [machine for machine in sheet.machines if machine.row in rows and machine.excluded is None]
    if not retired:
        return
    names = join_first([machine.name for machine in retired])
    count = sum(machine.count for machine in retired)
    if answer == "include":
        text = Text("retired VMs, counted as you specified: {count} ({names})")
    else:
        text = Text("excluded: retired VMs, as you specified: {count} ({names})")
        rows = {machine.row for machine in retired}
        sheet.machines = [machine for machine in sheet.machines if machine.row not in rows]
    if answer is None:
        text = Text("{count:VM is|VMs are} marked as retired ({names}): leave out or count?")
        choices = (Choice("exclude", _LEAVE_OUT), Choice("include", _COUNT))
        sheet.columns.questions.append(Question("retired", text.filled(count=count, names=names), choices))
    else:
        audit.add("info", sheet.name, text.filled(count=count, names=names))


def settle_out_of_scope_vms(sheet: MachineTable, answer: str | None, audit: ImportAudit) -> None:
    """Ask about the VMs that a column such as “Migrate” rules out; they count until the user leaves them out."""
    columns = sheet.columns
    marks = {column: rows for column in columns.free_columns() if (rows := _find_out_of_scope_rows(columns, column))}
    rows = set(chain.from_iterable(marks.values()))
    marked = [machine for machine in sheet.machines if machine.row in rows and machine.excluded is None]
    if not marked:
        return
    for column in marks:
        columns.assign(column, "scope", REASON_HEADING, ColumnCertainty.CERTAIN)
    others = [machine for machine in sheet.machines if machine.row not in rows or machine.excluded]
    question = Text(
        "“{heading}” rules out {count:VM|VMs} ({names}): leave out or count?",
        heading=join_first([columns.heading(column) for column in marks]),
        count=sum(machine.count for machine in marked),
        names=join_first([machine.name for machine in marked]),
    )
    if answer is None:
        choices = (Choice("exclude", _LEAVE_OUT), Choice("include", _COUNT))
        asked = Question("out_of_scope", question, choices, is_blocking=False)
        columns.questions.append(asked)
        audit.add(
            "warning",
            sheet.name,
            describe_readings(question, _COUNT, sheet.machines, _LEAVE_OUT, others),
            question=asked,
        )
        return
    chosen = _LEAVE_OUT if answer == "exclude" else _COUNT
    audit.add("info", sheet.name, Text("{question} Your answer: {answer}", question=question, answer=chosen))
    if answer == "exclude":
        sheet.machines = others


def _find_out_of_scope_rows(columns: ColumnDetection, column: int) -> set[int]:
    words = set(split_words(columns.heading(column))) - HEADING_KEYWORDS["scope_of"]
    subjects = words - HEADING_KEYWORDS["negation"]
    if not subjects or not subjects <= HEADING_KEYWORDS["in_scope"] | HEADING_KEYWORDS["out_of_scope"]:
        return set()
    if not columns.has_flags(column) or set(columns.sample_cells(column)) <= {0, "0"}:  # such as “Active” memory
        return set()
    is_negated = words != subjects
    excluding_flag = bool(subjects & HEADING_KEYWORDS["out_of_scope"]) != is_negated
    cells = columns.column_cells(column)
    rows = {
        row: cell
        for (row, _), cell in zip(columns.table.rows, cells, strict=True)
        if parse_bool(cell) is excluding_flag
    }
    # An empty cell means “no” only in a column of ticks.
    return {row for row, cell in rows.items() if cell != ""} or set(rows)


def _find_retired_rows(columns: ColumnDetection) -> set[int]:
    rows: set[int] = set()
    state_columns = [False] * len(columns.table.header)
    for column, heading in enumerate(columns.table.header):
        meaning = columns.assignments.get(column)
        words = set(split_words(heading))
        if meaning is not None and (meaning.field, meaning.reason) == (IGNORED_COLUMN, REASON_USER_CHOICE):
            continue
        if normalise_heading(heading) in _RETIRED_STATES:
            flags = map_distinct(parse_bool, columns.column_cells(column))
            rows.update(row for row, _ in compress(columns.table.rows, flags))
        elif words & HEADING_KEYWORDS["lifecycle"] and words <= _LIFECYCLE_WORDS:
            state_columns[column] = True
    if any(state_columns):  # One pass over the rows is several times as fast as one for each column.
        states = set(chain.from_iterable(compress(cells, state_columns) for _, cells in columns.table.rows))
        if marks := {state for state in states if _is_retired_state(str(state))}:
            rows.update(
                row for row, cells in columns.table.rows if not marks.isdisjoint(compress(cells, state_columns))
            )
    return rows


def _is_retired_state(text: str) -> bool:
    """Whether a cell is a state such as “Retired”, possibly with a code or a date."""
    return normalise_heading(text).strip("0123456789") in _RETIRED_STATES


def is_set_aside(columns: ColumnDetection) -> bool:
    """Whether a sheet is hidden, or titled as a list of retired VMs."""
    return columns.table.is_hidden or bool(heading_words(columns.table.name) & SHEET_KEYWORDS["retired"])


def ask_about_sheets_set_aside(sheets: Sequence[MachineTable], overrides: Mapping[str, str]) -> None:
    """Ask whether the VMs of such a sheet count, unless the file has no other list; its other questions can wait."""
    if all(is_set_aside(sheet.columns) for sheet in sheets):
        return
    for sheet in sheets:
        if not is_set_aside(sheet.columns) or sheet_answer(overrides, sheet.name):
            continue
        if not sheet.machines and not sheet.columns.questions:
            continue
        if sheet.columns.table.is_hidden:
            text = Text("the hidden sheet “{sheet}” lists {count:VM|VMs} ({names}): leave out or count?")
        else:
            text = Text("“{sheet}” lists {count:VM|VMs} that may be retired ({names}): leave out or count?")
        names = join_first([machine.name for machine in sheet.machines], 3) or "–"
        text = text.filled(sheet=sheet.name, count=sheet.vm_count or sheet.rows, names=names)
        choices = (Choice(sheet.name, _LEAVE_OUT, IGNORED_SHEET), Choice(sheet.name, _COUNT, VM_SHEET))
        sheet.columns.questions[:] = [Question(IGNORED_SHEET, text, choices)]
