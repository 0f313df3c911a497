"""A generic list of machines, written by hand or by an unknown tool."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.importers.columns.headings import GUESTS
from wizard.importers.columns.rows import lists_in
from wizard.importers.files.tables import Source
from wizard.importers.formats import Format, Match
from wizard.importers.inventory.column_detection import FIELDS, Columns, understand, understood
from wizard.importers.inventory.guests import Listed, guests, machines, note_left_out
from wizard.importers.inventory.merging import Audit, Part
from wizard.importers.inventory.utilisation import days_measured
from wizard.model.inventory import SourceFile
from wizard.model.progress import in_stages, stage
from wizard.model.text import Text
from wizard.model.understood import ColumnMeaning, OpenQuestions, Sureness

_SIZED = frozenset({"vcpus", "memory", "disk", "used"})


def match(source: Source) -> Match:
    """Accept any table that lists machines and their resources."""
    return Match.PERHAPS if _lists(source) else Match.NO


def _lists(source: Source) -> list[Columns]:
    """Return the tables that have a size column and a name column, which may still be ambiguous."""
    tables = [one for table in source.tables.values() for one in lists_in(table)]
    found = [understand(table, source.given, (GUESTS, source.own)) for table in tables if table.rows]
    return [one for one in found if any(map(one.knows, _SIZED)) and one.knows("name")]


def read(source: Source) -> Part:
    """Read the machines from every table that lists any.

    Raises
    ------
    OpenQuestions
        If the user must answer questions about the columns first.
    """
    audit = Audit(source.name)
    found = _lists(source)
    with stage(0, 0.7):
        listed = in_stages(lambda columns: machines(columns, audit), found)
    _each_once(listed, audit)
    days = days_measured(source.tables.values())
    for machine in (machine for one in listed for machine in one.machines):
        machine.days = days
    tables = tuple(
        understood(columns, one.sums, sum(machine.count for machine in one.machines if machine.excluded is None))
        for columns, one in zip(found, listed, strict=True)
    )
    if any(table.questions for table in tables):
        raise OpenQuestions(source.name, tables)
    for sheet in listed:
        note_left_out(((machine.row, machine.excluded) for machine in sheet.machines), sheet.name, audit)
    for columns in found:
        for one in columns.found.values():
            if one.sure is Sureness.LIKELY:
                audit.add("warning", columns.table.name, _guess(one))
    return Part(
        file=SourceFile(name=source.name, format="list"),
        digest=source.digest,
        created=None,
        rows=sum(one.rows for one in listed),
        unnamed=sum(one.unnamed for one in listed),
        guests=tuple(guest for one in listed for guest in guests(one.machines, source.digest)),
        hosts=None,
        notes=tuple(audit.notes),
        tables=tables,
    )


def _guess(one: ColumnMeaning) -> Text:
    """Describe how an uncertain column was interpreted."""
    if one.field in FIELDS:
        text = Text("“{heading}” is read as the {what}: {reason}", what=FIELDS[one.field])
    else:
        text = Text("“{heading}” is ignored: {reason}")
    return text.filled(heading=one.heading, reason=one.reason or "")


def _each_once(listed: Sequence[Listed], audit: Audit) -> None:
    """Drop rows that an earlier sheet also has: workbooks often contain copies and extracts."""
    seen: set[tuple[object, ...]] = set()
    for one in listed:
        own = {id(machine): (machine.name.casefold(), *sorted(machine.figures.items())) for machine in one.machines}
        repeated = [machine.row for machine in one.machines if own[id(machine)] in seen]
        if repeated:
            text = Text("skipped: rows already on an earlier sheet ({count})", count=len(repeated))
            audit.add("warning", one.name, text, repeated)
            one.machines = [machine for machine in one.machines if own[id(machine)] not in seen]
        seen.update(own.values())


FORMAT = Format(
    name=Text("VM tables with name, CPU, memory and disk"),
    endings=("xlsx", "csv", "txt"),
    match=match,
    read=read,
    lacks=Text("a list has no measured IOPS: enter them for I/O-intensive VMs"),
)
