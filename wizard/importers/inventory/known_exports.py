"""Describe the exports of known tools by their headings, implicit units and special handling."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from wizard.importers.columns.cells import Number, Sheet, squash
from wizard.importers.columns.headings import bare, forms, meanings
from wizard.importers.files.tables import ANY_SHEET, Source, Table
from wizard.importers.formats import Format, Match
from wizard.importers.inventory.column_detection import Columns, understood
from wizard.importers.inventory.equipment import DRIVES, PORTS, drives_of, ports_of
from wizard.importers.inventory.guests import Listed, Machine, guests, machines, note_left_out
from wizard.importers.inventory.merging import Audit, FoundHost, Part, key
from wizard.importers.inventory.utilisation import days_measured
from wizard.model.inventory import SourceFile
from wizard.model.text import Text
from wizard.model.understood import Sureness

Headings = Mapping[str, Sequence[str]]
"""A tool's headings by field, preferred first; units may be omitted."""


def _nothing(found: list[Machine], source: Source, audit: Audit) -> None:
    """Leave the rows unchanged."""


@dataclass(frozen=True)
class Tool:
    """The table layout of one tool's exports."""

    name: str
    signs: tuple[str, ...]
    """A combination of headings that no other table has."""
    columns: Headings
    units: Mapping[str, str] = field(default_factory=dict)
    """The unit of unitless numbers by field, used if the heading names none."""
    beside: tuple[tuple[tuple[str, ...], Headings], ...] = ()
    """The signature and headings of other sheets whose rows are summed into fields of the guest."""
    hosts: tuple[tuple[str, ...], Headings] | None = None
    """The signature and headings of the sheet that lists the hosts."""
    numbered: str = ""
    """The heading, without its number, of numbered columns that are summed to give the disk size."""
    between: str = ""
    """The separator within the tool's headings; at least two headings must contain it."""
    written: Callable[[str], str] = str
    """Strips the tool's prefixes and suffixes from a heading."""
    moment: bool = False
    """Whether the load is a point-in-time value, not a measurement over days."""
    finish: Callable[[list[Machine], Source, Audit], None] = _nothing
    """Applies tool-specific adjustments to the rows."""

    def plain(self, table: Table) -> Table:
        """Return the table with cleaned headings."""
        return replace(table, header=tuple(map(self.written, table.header))) if self.between else table

    def main(self, source: Source) -> Table | None:
        """Return the table that lists the guests; if several do, the most complete one, as they overlap."""
        joined = (table for table in source.tables.values() if sum(self.between in one for one in table.header) > 1)
        fitting = [table for table in map(self.plain, joined) if has(table, self.signs)]
        return max(fitting, key=lambda one: (len(columns_of(one, self).found), len(one.rows)), default=None)


def has(table: Table, signs: Iterable[str]) -> bool:
    """Whether a table has all of these headings."""
    found = {form for heading in table.header for form, _ in forms(heading)}
    return all(squash(sign) in found for sign in signs)


def columns_of(table: Table, tool: Tool, headings: Headings | None = None) -> Columns:
    """Map the columns of a table using a tool's known headings."""
    columns = Columns(table)
    reason = Text("a heading used by {tool}", tool=tool.name)
    words = {name: tuple(map(squash, known)) for name, known in (headings or tool.columns).items()}
    for number, one in enumerate(meanings(table.header, words)):
        if one is not None:
            unit = one.unit or tool.units.get(one.field, "")
            columns.take(number, one.field, reason, Sureness.CERTAIN, unit)
    for number, heading in enumerate(table.header if tool.numbered and not columns.of("disk") else ()):
        plain, unit = bare(re.sub(r"\d+", "", heading))
        if plain == squash(tool.numbered):
            columns.take(number, "disk", reason, Sureness.CERTAIN, unit)
    return columns


def tool_format(
    tool: Tool, lacks: Text, endings: tuple[str, ...] = ("csv", "xlsx"), sheets: frozenset[str] = ANY_SHEET
) -> Format:
    """Build the inventory format for a tool profile."""

    def match(source: Source) -> Match:
        return Match.YES if tool.main(source) else Match.NO

    def read(source: Source) -> Part:
        return _read(tool, source)

    return Format(Text("{tool}", tool=tool.name), endings, match, read, lacks, sheets)


def _read(tool: Tool, source: Source) -> Part:
    table = tool.main(source)
    assert table is not None  # guaranteed by match()
    audit = Audit(source.name)
    columns = columns_of(table, tool)
    listed = machines(columns, audit)
    for signs, headings in tool.beside:
        for other in source.tables.values():
            if other is not table and has(other, signs):
                _add(listed.machines, machines(columns_of(other, tool, headings), Audit(source.name)))
    days = 0 if tool.moment else days_measured(source.tables.values())
    for machine in listed.machines:
        machine.days = days
    tool.finish(listed.machines, source, audit)
    note_left_out(((one.row, one.excluded) for one in listed.machines), table.name, audit)
    return Part(
        file=SourceFile(name=source.name, format=tool.name),
        digest=source.digest,
        created=None,
        rows=listed.rows,
        unnamed=listed.unnamed,
        guests=tuple(guests(listed.machines, source.digest)),
        hosts=_hosts(tool, source),
        notes=tuple(audit.notes),
        tables=(understood(columns, listed.sums),),
    )


def _add(found: Sequence[Machine], other: Listed) -> None:
    """Sum the rows of another sheet for each guest, matching by identifier, else by name."""
    sums: dict[str, dict[str, Number]] = {}
    loads: dict[str, dict[str, str]] = {}
    for row in other.machines:
        whose = row.texts.get("identity") or row.name
        own = sums.setdefault(whose, {})
        loads[whose] = {name: text for name, text in row.texts.items() if name in ("cpu_use", "memory_use")}
        for name, figure in row.figures.items():
            if figure is not None:
                own[name] = own.get(name, 0) + figure
    for machine in found:
        whose = machine.texts.get("identity") or machine.name
        machine.figures |= sums.get(whose, {})
        machine.texts |= loads.get(whose, {})


def _hosts(tool: Tool, source: Source) -> tuple[FoundHost, ...] | None:
    if tool.hosts is None:
        return None
    signs, headings = tool.hosts
    table = next((one for one in source.tables.values() if has(one, signs)), None)
    if table is None:
        return None
    rows = machines(columns_of(table, tool, headings), Audit(source.name)).machines
    tables = source.tables.values()
    adapters = (Sheet(one, PORTS, "") for one in tables if has(one, ("Host", "PNIC Name")))
    disks = (Sheet(one, DRIVES, "") for one in tables if has(one, ("Host", "Disk Name", "SSD")))
    ports = {host: found for sheet in adapters for (_, host), found in ports_of(sheet).items()}
    drives = {host: found for sheet in disks for host, found in drives_of(sheet).items()}
    return tuple(
        replace(_host(row), ports=ports.get(row.name.casefold(), ()), drives=drives.get(row.name.casefold(), ()))
        for row in rows
    )


def _host(row: Machine) -> FoundHost:
    sizes = (
        None if one is None else round(one) for one in map(row.figures.get, ("sockets", "cores", "memory", "vcpus"))
    )
    sockets, cores, memory, threads = sizes
    cpu, model = row.texts.get("cpu", ""), row.texts.get("model", "")
    return FoundHost(key("host", row.name.casefold()), sockets, cores, memory, threads, cpu=cpu, model=model)
