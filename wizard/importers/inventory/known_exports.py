"""Describe the exports of known tools by their headings, implicit units and special handling."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from wizard.importers.columns.amounts import bytes_per_unit
from wizard.importers.columns.cells import FieldSheet, normalise_heading
from wizard.importers.columns.headings import heading_variants, match_headings, normalise_all, split_unit
from wizard.importers.files.tables import ANY_SHEET, ImportSource, RawTable
from wizard.importers.inventory.column_detection import complete_tool_columns
from wizard.importers.inventory.detected_columns import ColumnDetection
from wizard.importers.inventory.disk_sheets import sum_rows_by_vm
from wizard.importers.inventory.equipment import DRIVE_COLUMNS, PORT_COLUMNS, read_host_drives, read_host_ports
from wizard.importers.inventory.format_declaration import FormatMatch, InventoryFormat
from wizard.importers.inventory.guests import MachineRow, MachineTable, read_machines
from wizard.importers.inventory.host_lists import build_host
from wizard.importers.inventory.list_reading import ListOrigin, find_lists, note_further_vms, read_lists
from wizard.importers.inventory.merging import ImportAudit, ImportedHost, InventoryPart
from wizard.importers.inventory.overrides import apply_overrides, sheet_answer
from wizard.model.inventory import SourceFile
from wizard.model.project import Hypervisor
from wizard.model.text import Text
from wizard.model.understood import IGNORED_SHEET, ColumnCertainty
from wizard.model.units import MIB, TIB

_PORT_SIGNATURE = ("Host", "PNIC Name")
_DRIVE_SIGNATURE = ("Host", "Disk Name", "SSD")
_MIN_LARGEST_SIZE, _MAX_SMALLEST_MEMORY = 128 * MIB, TIB // 2
"""If a whole column is outside these limits in the tool's unit, a script has converted it."""
ToolHeadings = Mapping[str, Sequence[str]]
"""A tool's headings by field, preferred first; units may be omitted."""


def _no_postprocessing(sheet: MachineTable, audit: ImportAudit) -> None:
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
    is_scripted: bool = False
    """Whether users choose and add columns and sheets, so that unknown ones are treated as in a plain list."""
    other_headings: tuple[str, ...] = ()
    """Headings of the tool that hold nothing for sizing, although a plain list's might."""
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
    postprocess: Callable[[MachineTable, ImportAudit], None] = _no_postprocessing
    """Applies tool-specific adjustments to the rows."""

    def with_clean_headings(self, table: RawTable) -> RawTable:
        """Return the table with cleaned headings."""
        return replace(table, header=tuple(map(self.clean_heading, table.header))) if self.heading_separator else table

    def find_guest_tables(self, source: ImportSource) -> list[RawTable]:
        """Return the tables that have the tool's signature."""
        candidates = (
            table
            for table in source.tables.values()
            if sum(self.heading_separator in heading for heading in table.header) > 1
        )
        return [table for table in map(self.with_clean_headings, candidates) if has_headings(table, self.signature)]


def has_headings(table: RawTable, headings: Iterable[str]) -> bool:
    """Whether a table has all of these headings."""
    present = {form for heading in table.header for form, _ in heading_variants(heading)}
    return all(normalise_heading(heading) in present for heading in headings)


def detect_tool_columns(table: RawTable, tool: ToolProfile, overrides: Mapping[str, str]) -> ColumnDetection:
    """Map the columns of a tool's list of VMs: by the user's mapping, the tool's headings, then common ones."""
    spellings = (*tool.other_headings, *(heading for headings in tool.columns.values() for heading in headings))
    columns = ColumnDetection(
        table, tool_headings=frozenset(normalise_all(spellings)), has_fixed_layout=not tool.is_scripted
    )
    apply_overrides(columns, overrides)
    _assign_tool_headings(columns, tool, tool.columns)
    complete_tool_columns(columns, overrides)
    return columns


def _read_other_sheet(table: RawTable, tool: ToolProfile, headings: ToolHeadings) -> list[MachineRow]:
    columns = ColumnDetection(table)
    _assign_tool_headings(columns, tool, headings)
    return read_machines(columns, ImportAudit("")).machines


def _assign_tool_headings(columns: ColumnDetection, tool: ToolProfile, headings: ToolHeadings) -> None:
    reason = Text("a heading used by {tool}", tool=tool.name)
    vocabulary = {name: normalise_all(spellings) for name, spellings in headings.items()}
    open_fields = {name: spellings for name, spellings in vocabulary.items() if not columns.columns_for(name)}
    header = ["" if column in columns.assignments else text for column, text in enumerate(columns.table.header)]
    for column, match in enumerate(match_headings(header, open_fields)):
        if match is not None:
            columns.assign(column, match.field, reason, ColumnCertainty.CERTAIN, match.unit)
    for column, heading in enumerate(header if tool.numbered_disk_heading and not columns.columns_for("disk") else ()):
        stem, unit = split_unit(re.sub(r"\d+", "", heading))
        if stem == normalise_heading(tool.numbered_disk_heading):
            columns.assign(column, "disk", reason, ColumnCertainty.CERTAIN, unit)
    for column, meaning in columns.assignments.items():
        unit = tool.units.get(meaning.field, "")
        is_own_heading = normalise_heading(meaning.heading) in vocabulary.get(meaning.field, ())
        if unit and is_own_heading and not meaning.unit and (not tool.is_scripted or _fits_unit(columns, column, unit)):
            columns.assignments[column] = replace(meaning, unit=unit)


def _fits_unit(columns: ColumnDetection, column: int, unit: str) -> bool:
    sizes = [number * (bytes_per_unit(unit) or 0) for number in columns.sample_numbers(column)]
    is_memory = columns.assignments[column].field == "memory"
    return not sizes or (max(sizes) >= _MIN_LARGEST_SIZE and not (is_memory and min(sizes) > _MAX_SMALLEST_MEMORY))


def build_tool_format(
    tool: ToolProfile,
    missing_data: Text,
    extensions: tuple[str, ...] = ("csv", "xlsx"),
    sheets: frozenset[str] = ANY_SHEET,
) -> InventoryFormat:
    """Build the inventory format for a tool profile."""

    def match(source: ImportSource) -> FormatMatch:
        return FormatMatch.YES if tool.find_guest_tables(source) else FormatMatch.NO

    def read(source: ImportSource) -> InventoryPart:
        return read_export(tool, source)

    return InventoryFormat(Text("{tool}", tool=tool.name), extensions, match, read, missing_data, sheets)


def read_export(tool: ToolProfile, source: ImportSource) -> InventoryPart:
    """Read a file that has the tool's signature.

    Raises
    ------
    OpenQuestions
        If the user must answer questions first.
    """
    overrides = source.column_overrides
    lists = [
        detect_tool_columns(table, tool, overrides)
        for table in tool.find_guest_tables(source)
        if sheet_answer(overrides, table.name) != IGNORED_SHEET
    ]
    matching = {columns.table.name for columns in lists}
    lists = lists if tool.is_scripted else _distinct_lists(lists)
    signatures = [signature for signature, _ in (*tool.extra_sheets, *filter(None, [tool.host_sheet]))]
    signatures += (_PORT_SIGNATURE, _DRIVE_SIGNATURE) if tool.host_sheet else ()
    own = {table.name for table in source.tables.values() if any(has_headings(table, words) for words in signatures)}
    others = [table for table in source.tables.values() if table.name not in own | matching]
    added = [table for table in others if tool.is_scripted or sheet_answer(overrides, table.name)]
    file = SourceFile(name=source.name, format=tool.name, hypervisor=tool.hypervisor)
    origin = ListOrigin(file, partial(_adjust_rows, tool, source), own)
    part = read_lists(source, [*lists, *find_lists(added, source)], origin)
    audit, names = ImportAudit(source.name), {imported.guest.name.casefold() for imported in part.guests}
    note_further_vms([table for table in others if table not in added], source, names, audit)
    hosts = _read_hosts(tool, source)
    all_hosts = part.hosts if hosts is None else (*hosts, *(part.hosts or ()))
    return replace(part, hosts=all_hosts, notes=(*part.notes, *audit.notes))


def _distinct_lists(lists: Sequence[ColumnDetection]) -> list[ColumnDetection]:
    """Return the most complete list and those of the same layout with other VMs; the rest describe the same again."""
    ranked = sorted(lists, key=lambda columns: (len(columns.assignments), len(columns.table.rows)), reverse=True)
    kept: list[ColumnDetection] = []
    seen: set[str] = set()
    for columns in ranked:
        names = columns.names_in("name")
        if not kept or (columns.table.header == kept[0].table.header and 2 * len(names & seen) < len(names)):
            kept.append(columns)
            seen |= names
    return kept


def _adjust_rows(tool: ToolProfile, source: ImportSource, sheet: MachineTable, audit: ImportAudit) -> None:
    if not sheet.columns.tool_headings:  # a plain list beside the tool's
        return
    for signature, headings in tool.extra_sheets:
        for other in source.tables.values():
            if other.header != sheet.columns.table.header and has_headings(other, signature):
                _merge_extra_sheet(sheet, _read_other_sheet(other, tool, headings))
    for machine in sheet.machines if tool.is_snapshot else ():
        machine.measured_days = 0
    tool.postprocess(sheet, audit)


def _merge_extra_sheet(sheet: MachineTable, rows: Sequence[MachineRow]) -> None:
    """Sum the rows of another sheet for each guest, matching by identifier, else by name."""

    def key(row: MachineRow) -> str:
        return row.texts.get("identity") or row.name

    sums = sum_rows_by_vm(rows, key)
    loads: dict[str, dict[str, str]] = {
        key(row): {name: row.texts[name] for name in ("cpu_use", "memory_use") if name in row.texts} for row in rows
    }
    mapped = {name for name in ("vcpus", "memory", "disk", "used") if sheet.columns.is_mapped_by_user(name)}
    for machine in sheet.machines:
        machine.amounts |= {name: amount for name, amount in sums.get(key(machine), {}).items() if name not in mapped}
        machine.texts |= loads.get(key(machine), {})


def _read_hosts(tool: ToolProfile, source: ImportSource) -> tuple[ImportedHost, ...] | None:
    if tool.host_sheet is None:
        return None
    signature, headings = tool.host_sheet
    tables = source.tables.values()
    table = next((candidate for candidate in tables if has_headings(candidate, signature)), None)
    if table is None:
        return None
    adapters = (FieldSheet(other, PORT_COLUMNS, "") for other in tables if has_headings(other, _PORT_SIGNATURE))
    disks = (FieldSheet(other, DRIVE_COLUMNS, "") for other in tables if has_headings(other, _DRIVE_SIGNATURE))
    ports = {host: host_ports for sheet in adapters for (_, host), host_ports in read_host_ports(sheet).items()}
    drives = {host: host_drives for sheet in disks for host, host_drives in read_host_drives(sheet).items()}
    return tuple(
        replace(build_host(row), ports=ports.get(row.name.casefold(), ()), drives=drives.get(row.name.casefold(), ()))
        for row in _read_other_sheet(table, tool, headings)
    )
