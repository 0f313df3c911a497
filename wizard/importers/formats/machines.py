"""A generic list of machines, written by hand or by an unknown tool."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.importers.columns.headings import GUEST_HEADINGS
from wizard.importers.columns.rows import split_machine_lists
from wizard.importers.files.tables import ImportSource
from wizard.importers.formats import FormatMatch, InventoryFormat
from wizard.importers.inventory.column_detection import (
    FIELD_LABELS,
    ColumnDetection,
    detect_columns,
    summarise_detection,
)
from wizard.importers.inventory.guests import MachineTable, expand_to_guests, note_excluded_rows, read_machines
from wizard.importers.inventory.merging import ImportAudit, InventoryPart
from wizard.importers.inventory.utilisation import find_measured_days
from wizard.model.inventory import SourceFile
from wizard.model.progress import map_with_progress, progress_stage
from wizard.model.text import Text
from wizard.model.understood import ColumnCertainty, ColumnMeaning, OpenQuestions

_SIZE_FIELDS = frozenset({"vcpus", "memory", "disk", "used"})


def match_source(source: ImportSource) -> FormatMatch:
    """Accept any table that lists machines and their resources."""
    return FormatMatch.PERHAPS if _find_machine_lists(source) else FormatMatch.NO


def _find_machine_lists(source: ImportSource) -> list[ColumnDetection]:
    """Return the tables that have a size column and a name column, which may still be ambiguous."""
    tables = [machine_table for table in source.tables.values() for machine_table in split_machine_lists(table)]
    detected = [
        detect_columns(table, source.column_overrides, (GUEST_HEADINGS, source.own_headings))
        for table in tables
        if table.rows
    ]
    return [
        columns
        for columns in detected
        if any(map(columns.may_have_field, _SIZE_FIELDS)) and columns.may_have_field("name")
    ]


def read_source(source: ImportSource) -> InventoryPart:
    """Read the machines from every table that lists any.

    Raises
    ------
    OpenQuestions
        If the user must answer questions about the columns first.
    """
    audit = ImportAudit(source.name)
    detected = _find_machine_lists(source)
    with progress_stage(0, 0.7):
        sheets = map_with_progress(lambda columns: read_machines(columns, audit), detected)
    _drop_repeated_rows(sheets, audit)
    days = find_measured_days(source.tables.values())
    for machine in (machine for sheet in sheets for machine in sheet.machines):
        machine.measured_days = days
    tables = tuple(
        summarise_detection(
            columns, sheet.sums, sum(machine.count for machine in sheet.machines if machine.excluded is None)
        )
        for columns, sheet in zip(detected, sheets, strict=True)
    )
    if any(table.questions for table in tables):
        raise OpenQuestions(source.name, tables)
    for sheet in sheets:
        note_excluded_rows(((machine.row, machine.excluded) for machine in sheet.machines), sheet.name, audit)
    for columns in detected:
        for column in columns.assignments.values():
            if column.sure is ColumnCertainty.LIKELY:
                audit.add("warning", columns.table.name, _describe_guess(column))
    return InventoryPart(
        file=SourceFile(name=source.name, format="list"),
        digest=source.digest,
        created=None,
        rows=sum(sheet.rows for sheet in sheets),
        unnamed=sum(sheet.unnamed for sheet in sheets),
        guests=tuple(guest for sheet in sheets for guest in expand_to_guests(sheet.machines, source.digest)),
        hosts=None,
        notes=tuple(audit.notes),
        tables=tables,
    )


def _describe_guess(column: ColumnMeaning) -> Text:
    """Describe how an uncertain column was interpreted."""
    if column.field in FIELD_LABELS:
        text = Text("“{heading}” is read as the {what}: {reason}", what=FIELD_LABELS[column.field])
    else:
        text = Text("“{heading}” is ignored: {reason}")
    return text.filled(heading=column.heading, reason=column.reason or "")


def _drop_repeated_rows(sheets: Sequence[MachineTable], audit: ImportAudit) -> None:
    """Drop rows that an earlier sheet also has: workbooks often contain copies and extracts."""
    seen: set[tuple[object, ...]] = set()
    for sheet in sheets:
        fingerprints = {
            id(machine): (machine.name.casefold(), *sorted(machine.amounts.items())) for machine in sheet.machines
        }
        repeated = [machine.row for machine in sheet.machines if fingerprints[id(machine)] in seen]
        if repeated:
            text = Text("skipped: rows already on an earlier sheet ({count})", count=len(repeated))
            audit.add("warning", sheet.name, text, repeated)
            sheet.machines = [machine for machine in sheet.machines if fingerprints[id(machine)] not in seen]
        seen.update(fingerprints.values())


FORMAT = InventoryFormat(
    name=Text("VM tables with name, CPU, memory and disk"),
    extensions=("xlsx", "csv", "txt"),
    match=match_source,
    read=read_source,
    missing_data=Text("a list has no measured IOPS: enter them for I/O-intensive VMs"),
)
