"""Describe the exports of known tools by their headings, implicit units and special handling."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from wizard.importers.columns.cells import FieldSheet, Number, normalise_heading
from wizard.importers.columns.headings import heading_variants, match_headings, split_unit
from wizard.importers.files.tables import ANY_SHEET, ImportSource, RawTable
from wizard.importers.formats import FormatMatch, InventoryFormat
from wizard.importers.inventory.column_detection import ColumnDetection, summarise_detection
from wizard.importers.inventory.equipment import DRIVE_COLUMNS, PORT_COLUMNS, read_host_drives, read_host_ports
from wizard.importers.inventory.guests import (
    MachineRow,
    MachineTable,
    expand_to_guests,
    note_excluded_rows,
    read_machines,
)
from wizard.importers.inventory.merging import ImportAudit, ImportedHost, InventoryPart, hashed_key
from wizard.importers.inventory.utilisation import find_measured_days
from wizard.model.inventory import SourceFile
from wizard.model.project import Hypervisor
from wizard.model.text import Text
from wizard.model.understood import ColumnCertainty

ToolHeadings = Mapping[str, Sequence[str]]
"""A tool's headings by field, preferred first; units may be omitted."""


def _no_postprocessing(machines: list[MachineRow], source: ImportSource, audit: ImportAudit) -> None:
    """Leave the rows unchanged."""


@dataclass(frozen=True)
class ToolProfile:
    """The table layout of one tool's exports."""

    name: str
    signature: tuple[str, ...]
    """A combination of headings that no other table has."""
    columns: ToolHeadings
    units: Mapping[str, str] = field(default_factory=dict)
    """The unit of unitless numbers by field, used if the heading names none."""
    extra_sheets: tuple[tuple[tuple[str, ...], ToolHeadings], ...] = ()
    """The signature and headings of other sheets whose rows are summed into fields of the guest."""
    host_sheet: tuple[tuple[str, ...], ToolHeadings] | None = None
    """The signature and headings of the sheet that lists the hosts."""
    numbered_disk_heading: str = ""
    """The heading, without its number, of numbered columns that are summed to give the disk size."""
    heading_separator: str = ""
    """The separator within the tool's headings; at least two headings must contain it."""
    clean_heading: Callable[[str], str] = str
    """Strips the tool's prefixes and suffixes from a heading."""
    hypervisor: Hypervisor | None = None
    """The hypervisor, if the tool reads only one."""
    is_snapshot: bool = False
    """Whether the load is a point-in-time value, not a measurement over days."""
    postprocess: Callable[[list[MachineRow], ImportSource, ImportAudit], None] = _no_postprocessing
    """Applies tool-specific adjustments to the rows."""

    def with_clean_headings(self, table: RawTable) -> RawTable:
        """Return the table with cleaned headings."""
        return replace(table, header=tuple(map(self.clean_heading, table.header))) if self.heading_separator else table

    def find_guest_table(self, source: ImportSource) -> RawTable | None:
        """Return the table that lists the guests; if several do, the most complete one, as they overlap."""
        candidates = (
            table
            for table in source.tables.values()
            if sum(self.heading_separator in heading for heading in table.header) > 1
        )
        matching = [table for table in map(self.with_clean_headings, candidates) if has_headings(table, self.signature)]
        return max(
            matching, key=lambda table: (len(map_tool_columns(table, self).assignments), len(table.rows)), default=None
        )


def has_headings(table: RawTable, headings: Iterable[str]) -> bool:
    """Whether a table has all of these headings."""
    present = {form for heading in table.header for form, _ in heading_variants(heading)}
    return all(normalise_heading(heading) in present for heading in headings)


def map_tool_columns(table: RawTable, tool: ToolProfile, headings: ToolHeadings | None = None) -> ColumnDetection:
    """Map the columns of a table using a tool's known headings."""
    columns = ColumnDetection(table)
    reason = Text("a heading used by {tool}", tool=tool.name)
    vocabulary = {
        name: tuple(map(normalise_heading, spellings)) for name, spellings in (headings or tool.columns).items()
    }
    for column, meaning in enumerate(match_headings(table.header, vocabulary)):
        if meaning is not None:
            unit = meaning.unit or tool.units.get(meaning.field, "")
            columns.assign(column, meaning.field, reason, ColumnCertainty.CERTAIN, unit)
    for column, heading in enumerate(
        table.header if tool.numbered_disk_heading and not columns.columns_for("disk") else ()
    ):
        stem, unit = split_unit(re.sub(r"\d+", "", heading))
        if stem == normalise_heading(tool.numbered_disk_heading):
            columns.assign(column, "disk", reason, ColumnCertainty.CERTAIN, unit)
    return columns


def build_tool_format(
    tool: ToolProfile,
    missing_data: Text,
    extensions: tuple[str, ...] = ("csv", "xlsx"),
    sheets: frozenset[str] = ANY_SHEET,
) -> InventoryFormat:
    """Build the inventory format for a tool profile."""

    def match(source: ImportSource) -> FormatMatch:
        return FormatMatch.YES if tool.find_guest_table(source) else FormatMatch.NO

    def read(source: ImportSource) -> InventoryPart:
        return _read_export(tool, source)

    return InventoryFormat(Text("{tool}", tool=tool.name), extensions, match, read, missing_data, sheets)


def _read_export(tool: ToolProfile, source: ImportSource) -> InventoryPart:
    table = tool.find_guest_table(source)
    assert table is not None  # guaranteed by match()
    audit = ImportAudit(source.name)
    columns = map_tool_columns(table, tool)
    machine_table = read_machines(columns, audit)
    for signature, headings in tool.extra_sheets:
        for other in source.tables.values():
            if other is not table and has_headings(other, signature):
                _merge_extra_sheet(
                    machine_table.machines,
                    read_machines(map_tool_columns(other, tool, headings), ImportAudit(source.name)),
                )
    days = 0 if tool.is_snapshot else find_measured_days(source.tables.values())
    for machine in machine_table.machines:
        machine.measured_days = days
    tool.postprocess(machine_table.machines, source, audit)
    note_excluded_rows(((machine.row, machine.excluded) for machine in machine_table.machines), table.name, audit)
    return InventoryPart(
        file=SourceFile(name=source.name, format=tool.name, hypervisor=tool.hypervisor),
        digest=source.digest,
        created=None,
        rows=machine_table.rows,
        unnamed=machine_table.unnamed,
        guests=tuple(expand_to_guests(machine_table.machines, source.digest)),
        hosts=_read_hosts(tool, source),
        notes=tuple(audit.notes),
        tables=(summarise_detection(columns, machine_table.sums),),
    )


def _merge_extra_sheet(machines: Sequence[MachineRow], other: MachineTable) -> None:
    """Sum the rows of another sheet for each guest, matching by identifier, else by name."""
    sums: dict[str, dict[str, Number]] = {}
    loads: dict[str, dict[str, str]] = {}
    for row in other.machines:
        guest_key = row.texts.get("identity") or row.name
        guest_sums = sums.setdefault(guest_key, {})
        loads[guest_key] = {name: text for name, text in row.texts.items() if name in ("cpu_use", "memory_use")}
        for name, amount in row.amounts.items():
            if amount is not None:
                guest_sums[name] = guest_sums.get(name, 0) + amount
    for machine in machines:
        guest_key = machine.texts.get("identity") or machine.name
        machine.amounts |= sums.get(guest_key, {})
        machine.texts |= loads.get(guest_key, {})


def _read_hosts(tool: ToolProfile, source: ImportSource) -> tuple[ImportedHost, ...] | None:
    if tool.host_sheet is None:
        return None
    signature, headings = tool.host_sheet
    table = next((candidate for candidate in source.tables.values() if has_headings(candidate, signature)), None)
    if table is None:
        return None
    rows = read_machines(map_tool_columns(table, tool, headings), ImportAudit(source.name)).machines
    tables = source.tables.values()
    adapters = (
        FieldSheet(candidate, PORT_COLUMNS, "")
        for candidate in tables
        if has_headings(candidate, ("Host", "PNIC Name"))
    )
    disks = (
        FieldSheet(candidate, DRIVE_COLUMNS, "")
        for candidate in tables
        if has_headings(candidate, ("Host", "Disk Name", "SSD"))
    )
    ports = {host: host_ports for sheet in adapters for (_, host), host_ports in read_host_ports(sheet).items()}
    drives = {host: host_drives for sheet in disks for host, host_drives in read_host_drives(sheet).items()}
    return tuple(
        replace(_build_host(row), ports=ports.get(row.name.casefold(), ()), drives=drives.get(row.name.casefold(), ()))
        for row in rows
    )


def _build_host(row: MachineRow) -> ImportedHost:
    sizes = (
        None if amount is None else round(amount)
        for amount in map(row.amounts.get, ("sockets", "cores", "memory", "vcpus"))
    )
    sockets, cores, memory, threads = sizes
    cpu, model = row.texts.get("cpu", ""), row.texts.get("model", "")
    return ImportedHost(hashed_key("host", row.name.casefold()), sockets, cores, memory, threads, cpu=cpu, model=model)
