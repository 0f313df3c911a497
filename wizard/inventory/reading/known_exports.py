"""Describe the exports of known tools by their headings, implicit units and special handling."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from wizard.inventory.reading.columns.column_detection import complete_tool_columns
from wizard.inventory.reading.columns.detected_columns import LOAD_FIELDS, PERCENT_FIELDS, ColumnDetection
from wizard.inventory.reading.columns.load_columns import assign_load_columns, holds_load
from wizard.inventory.reading.columns.overrides import apply_overrides, sheet_answer
from wizard.inventory.reading.columns.traffic_columns import assign_traffic_columns
from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.list_reading import (
    ListOrigin,
    find_disk_and_host_sheets,
    find_lists,
    note_further_hosts,
    note_further_vms,
    read_lists,
)
from wizard.inventory.reading.merging import ImportAudit, InventoryPart
from wizard.inventory.reading.tool_sheets import ToolSheets
from wizard.inventory.reading.utilisation import SNAPSHOT, find_measurement
from wizard.inventory.reading.vm_details import VmDetails, fall_back_on_file_systems, lists_disks
from wizard.model.imported.column_meanings import IGNORED_COLUMN, IGNORED_SHEET, ColumnCertainty
from wizard.model.imported.inventory import SourceFile
from wizard.model.inputs.project import Hypervisor
from wizard.model.values.data_rates import split_rate_unit
from wizard.model.values.text import Text
from wizard.model.values.units import MIB, TIB
from wizard.tables.columns.byte_sizes import bytes_per_unit
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import heading_variants, match_headings, normalise_all, split_unit
from wizard.tables.columns.rows import locate_header
from wizard.tables.files.tables import ANY_SHEET, ImportSource, RawTable

_PORT_SIGNATURE = ("PNIC Name",)
_DRIVE_SIGNATURE = ("Disk Name", "SSD")
_HOST_LOAD_KEY = {"name": ("Host", "Host Name", "Server Name")}
_MIN_LARGEST_SIZE = 128 * MIB
_MAX_SMALLEST_MEMORY = TIB // 2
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
    """The signature and headings of other sheets whose rows complete the guests; a sheet takes the first match."""
    host_sheet: tuple[tuple[str, ...], ToolHeadings] | None = None
    """The signature and headings of the sheet that lists the hosts."""
    host_units: Mapping[str, str] = field(default_factory=dict)
    """Like ``units``, for that sheet."""
    datastore_signature: tuple[str, ...] = ()
    """The signature of the sheet that lists the datastores."""
    datastore_sheet: str = ""
    """The name of such a sheet whose headings do not tell it from a list of local drives."""
    host_heading: str = ""
    """A heading that marks a table with the signature as a list of hosts."""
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
    is_reconstructed: bool = False
    """Whether the layout was rebuilt from public parsers, and has not been checked against a real export."""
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
        tables = [table for table in map(self.with_clean_headings, candidates) if has_headings(table, self.signature)]
        return [table for table in tables if not has_headings(table, (self.host_heading,))]

    def lists_datastores(self, table: RawTable) -> bool:
        """Whether a table is the tool's sheet of datastores."""
        if self.datastore_sheet and table.name.casefold() == self.datastore_sheet.casefold():
            return True
        return bool(self.datastore_signature) and has_headings(table, self.datastore_signature)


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
    extra = _extra_headings(tool, table) or {}
    _assign_tool_headings(columns, tool, {name: extra[name] for name in PERCENT_FIELDS if name in extra})
    if "network_mbps" in tool.units:
        _assign_tool_traffic(columns, tool.units["network_mbps"])
    complete_tool_columns(columns, overrides)
    return columns


def _assign_tool_traffic(columns: ColumnDetection, unit: str) -> None:
    """Assign the traffic, in the tool's unit unless the heading or the user names another."""
    assign_traffic_columns(columns)
    for column in columns.columns_for("network_mbps"):
        meaning = columns.assignments[column]
        if not meaning.unit and not split_rate_unit(meaning.heading).unit:
            columns.assignments[column] = replace(meaning, unit=unit)


def _extra_headings(tool: ToolProfile, table: RawTable) -> ToolHeadings | None:
    return next((headings for signature, headings in tool.extra_sheets if has_headings(table, signature)), None)


def _detect_other_sheet(
    table: RawTable, tool: ToolProfile, headings: ToolHeadings, overrides: Mapping[str, str], loads: Collection[str]
) -> ColumnDetection:
    """Map the columns of a sheet beside the list of VMs; ``loads`` are the measurements that it may have."""
    columns = ColumnDetection(table, has_fixed_layout=True)
    mappable = {*loads, *(LOAD_FIELDS.keys() & headings.keys()), IGNORED_COLUMN}
    apply_overrides(columns, {name: answer for name, answer in overrides.items() if name in mappable})
    _assign_tool_headings(columns, tool, headings)
    assign_load_columns(columns, loads)
    if "network_mbps" in loads:
        assign_traffic_columns(columns)
    return columns


def _assign_tool_headings(columns: ColumnDetection, tool: ToolProfile, headings: ToolHeadings) -> None:
    reason = Text("a heading used by {tool}", tool=tool.name)
    vocabulary = {name: normalise_all(spellings) for name, spellings in headings.items()}
    open_fields = {name: spellings for name, spellings in vocabulary.items() if not columns.columns_for(name)}
    header = ["" if column in columns.assignments else text for column, text in enumerate(columns.table.header)]

    def accepts(name: str, column: int) -> bool:
        if name in LOAD_FIELDS:
            return holds_load(columns, name, column)
        # An empty column must not displace a filled one, as “Power State” would displace “IsRunning”.
        return bool(columns.sample_cells(column)) or name not in filled_fields

    filled = match_headings(header, open_fields, lambda _, column: bool(columns.sample_cells(column)))
    filled_fields = {match.field for match in filled if match}
    for column, match in enumerate(match_headings(header, open_fields, accepts)):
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


def find_layout(layouts: Iterable[ToolProfile], source: ImportSource) -> ToolProfile | None:
    """Return the first layout whose signature one of the source's tables has."""
    return next((layout for layout in layouts if layout.find_guest_tables(source)), None)


def build_tool_format(
    tool: ToolProfile,
    missing_data: Text | None = None,
    extensions: tuple[str, ...] = ("csv", "xlsx"),
    sheets: frozenset[str] = ANY_SHEET,
    other_layouts: Sequence[ToolProfile] = (),
) -> InventoryFormat:
    """Build the inventory format for a tool profile; a file is read by the first layout that it matches."""
    layouts = (tool, *other_layouts)

    def match(source: ImportSource) -> FormatMatch:
        return FormatMatch.YES if find_layout(layouts, source) else FormatMatch.NO

    def read(source: ImportSource) -> InventoryPart:
        return read_export(find_layout(layouts, source) or tool, source)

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
    lists = lists if tool.is_scripted else _distinct_lists(tool, lists)
    sheets = _find_other_sheets(tool, source, lists)
    own = sheets.names()
    others = [locate_header(table) for table in source.tables.values() if table.name not in own | matching]
    added = [table for table in others if tool.is_scripted or sheet_answer(overrides, table.name)]
    others = [table for table in others if table not in added]
    found = find_disk_and_host_sheets(others, source, lists)
    # A tool may describe its hosts on several sheets, so further ones are read only in place of its own.
    further_lists = [*find_lists(added, source), *found.disks, *([] if sheets.hosts else found.hosts)]
    file = SourceFile(name=source.name, format=tool.name, hypervisor=tool.hypervisor)
    measurement = SNAPSHOT if tool.is_snapshot else find_measurement(source.tables.values())
    audit = ImportAudit(source.name)
    if tool.is_reconstructed:
        text = Text("this format has not been checked against a real export, so compare the totals with {tool}")
        audit.add("info", "", text.filled(tool=tool.name))
    details = [VmDetails(columns, measurement, audit) for columns in sheets.vm_details]
    origin = ListOrigin(file, measurement, partial(_adjust_rows, tool, details), own)
    part = read_lists(source, [*lists, *further_lists], origin)
    for other in details:
        other.note_unowned_storage(audit)
    names = {imported.guest.name.casefold() for imported in part.guests}
    note_further_vms(others, source, names, audit)
    hosts = sheets.read_hosts(measurement, audit)
    if hosts is not None:
        note_further_hosts(found.hosts, hosts, audit)
    all_hosts = part.hosts if hosts is None else (*hosts, *(part.hosts or ()))
    datastores = sheets.read_datastores(audit)
    tables = (*part.tables, *sheets.summarise_mapped())
    return replace(part, hosts=all_hosts, datastores=datastores, tables=tables, notes=(*part.notes, *audit.notes))


def _distinct_lists(tool: ToolProfile, lists: Sequence[ColumnDetection]) -> list[ColumnDetection]:
    """Return the most complete list and those of the same layout with other VMs; the rest describe the same again."""

    def rank(columns: ColumnDetection) -> tuple[bool, int, int]:
        has_row_per_vm = not lists_disks(_extra_headings(tool, columns.table) or ())
        return has_row_per_vm, _count_inventory_fields(columns), len(columns.table.rows)

    ranked = sorted(lists, key=rank, reverse=True)
    kept: list[ColumnDetection] = []
    seen: set[str] = set()
    for columns in ranked:
        names = columns.names_in("name")
        if not kept or (columns.table.header == kept[0].table.header and 2 * len(names & seen) < len(names)):
            kept.append(columns)
            seen |= names
    return kept


def _count_inventory_fields(columns: ColumnDetection) -> int:
    return sum(meaning.field not in (*LOAD_FIELDS, "description") for meaning in columns.assignments.values())


def _find_other_sheets(tool: ToolProfile, source: ImportSource, lists: Sequence[ColumnDetection]) -> ToolSheets:
    """Sort the sheets beside the lists of VMs by their signatures."""
    sheets = ToolSheets()
    overrides = source.column_overrides
    listed = {columns.table.header for columns in lists}
    for table in source.tables.values():
        if table.header in listed or sheet_answer(overrides, table.name) == IGNORED_SHEET:
            continue
        if headings := _extra_headings(tool, table):
            sheets.vm_details.append(_detect_other_sheet(table, tool, headings, overrides, ("iops", "network_mbps")))
        elif tool.lists_datastores(table):
            sheets.datastores.append(table)
        elif tool.host_sheet is None:
            continue
        elif has_headings(table, tool.host_sheet[0]):
            host_tool = replace(tool, units=tool.host_units)
            sheets.hosts.append(_detect_other_sheet(table, host_tool, tool.host_sheet[1], overrides, PERCENT_FIELDS))
        elif _lists_host_parts(table, _PORT_SIGNATURE):
            sheets.ports.append(table)
        elif _lists_host_parts(table, _DRIVE_SIGNATURE):
            sheets.drives.append(table)
        elif not has_headings(table, tool.columns["name"][:1]):
            columns = _detect_other_sheet(table, tool, _HOST_LOAD_KEY, overrides, PERCENT_FIELDS)
            if columns.columns_for("name") and any(map(columns.columns_for, PERCENT_FIELDS)):
                sheets.host_loads.append(columns)
    return sheets if sheets.hosts else replace(sheets, host_loads=[], ports=[], drives=[])


def _lists_host_parts(table: RawTable, signature: Sequence[str]) -> bool:
    return any(has_headings(table, (host, *signature)) for host in _HOST_LOAD_KEY["name"])


def _adjust_rows(tool: ToolProfile, details: Sequence[VmDetails], sheet: MachineTable, audit: ImportAudit) -> None:
    if not sheet.columns.tool_headings:  # a plain list beside the tool's
        return
    for other in details:
        other.complete_vms(sheet, audit)
    fall_back_on_file_systems(sheet, audit)
    tool.postprocess(sheet, audit)
