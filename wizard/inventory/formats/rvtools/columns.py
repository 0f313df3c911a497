"""Interpret the columns of vInfo, and rewrite those that differ from RVTools' own into its headings and units."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from wizard.inventory.formats.rvtools.rows import NETWORK_FIELDS, VINFO
from wizard.inventory.reading.columns.column_detection import assign_by_heading, assign_units
from wizard.inventory.reading.columns.descriptions import assign_description_columns, is_description_heading
from wizard.inventory.reading.columns.detected_columns import SIZE_FIELDS, ColumnDetection, summarise_detection
from wizard.inventory.reading.columns.disk_columns import assign_extra_disks, detect_disk_lists
from wizard.inventory.reading.columns.load_columns import assign_load_columns, parse_load_heading
from wizard.inventory.reading.columns.overrides import apply_overrides
from wizard.inventory.reading.columns.traffic_columns import assign_traffic_columns
from wizard.inventory.reading.guests import location_name, short_host_name
from wizard.model.imported.column_meanings import IGNORED_COLUMN, REASON_HEADING, ColumnCertainty, TableInterpretation
from wizard.model.values.text import Text
from wizard.model.values.units import MIB
from wizard.tables.columns.byte_sizes import SizeParser, has_unit
from wizard.tables.columns.cells import FieldSheet, normalise_heading
from wizard.tables.columns.headings import GUEST_HEADINGS, HEADING_KEYWORDS, heading_words, split_unit
from wizard.tables.files.tables import Cell, RawTable

_OWN_FIELDS: Final[Mapping[str, tuple[str, ...]]] = {
    **{
        name: (name,)
        for name in (
            "name",
            "power",
            "template",
            "vcpus",
            "memory",
            "provisioned",
            "used",
            "os",
            "cluster",
            "host",
            "firmware",
        )
    },
    "disk": ("total_disk",),
    "site": ("datacenter",),
    "networks": NETWORK_FIELDS,
}
"""The fields of ``VINFO`` by the field of a machine list."""
_ADDED_LOADS: Final = ("iops", "network_mbps", "cpu_use")
"""Measurements that users add to vInfo."""
_COMMON_HEADINGS: Final = {name: GUEST_HEADINGS[name] for name in _OWN_FIELDS if name in GUEST_HEADINGS}
_ALL_COMMON_HEADINGS: Final = frozenset(heading for headings in _COMMON_HEADINGS.values() for heading in headings)
_OWN_HEADINGS: Final = frozenset(heading for headings in VINFO.values() for heading in headings)
_OTHER_HEADINGS: Final = frozenset({"videoram", "activememory", "unshared"})
_CONVERTED_UNITS: Final = ("gb", "gib", "tb", "tib")
_CELL_CLEANERS: Final[Mapping[str, Callable[[str], str]]] = {
    "host": short_host_name,
    **dict.fromkeys(("site", "cluster", "networks"), location_name),
}
"""Remove the addresses from the sample cells of these fields."""
_SAMPLE_ROWS: Final = 20
_REASON: Final = Text("a heading used by {tool}", tool="RVTools")


def may_hold_vm_field(heading: str) -> bool:
    """Whether a column has a unit of size, or a heading that describes a VM in a plain list."""
    stem, unit = split_unit(heading)
    return stem not in _OTHER_HEADINGS and (bool(unit) or stem in _ALL_COMMON_HEADINGS)


def find_added_columns(header: Sequence[str]) -> set[int]:
    """Return the columns of vInfo that may hold notes, software or a load.

    RVTools writes custom attributes and tags between Annotation and Datacenter; other columns count by their heading.
    """
    positions = {normalise_heading(heading).removeprefix("vinfo"): column for column, heading in enumerate(header)}
    return {
        column
        for column, heading in enumerate(header)
        if positions.get("annotation", len(header)) < column < positions.get("datacenter", 0)
        or is_description_heading(heading)
        or heading_words(heading) & HEADING_KEYWORDS["software"]
        or parse_load_heading(heading).field in _ADDED_LOADS
    }


def detect_vinfo_columns(table: RawTable, overrides: Mapping[str, str], *, has_disk_sheet: bool) -> ColumnDetection:
    """Map the columns of vInfo: by the user's mapping, the headings of RVTools, then common ones."""
    columns = ColumnDetection(table, tool_headings=_OWN_HEADINGS | _OTHER_HEADINGS, has_fixed_layout=True)
    mappable = (*_OWN_FIELDS, *_ADDED_LOADS, "description", IGNORED_COLUMN)
    apply_overrides(columns, {name: text for name, text in overrides.items() if name in mappable})
    _assign_rvtools_headings(columns, table)
    assign_load_columns(columns, _ADDED_LOADS)
    assign_traffic_columns(columns)
    has_storage = has_disk_sheet or any(map(columns.columns_for, ("provisioned", "disk")))
    common_headings = {name: words for name, words in _COMMON_HEADINGS.items() if name != "disk" or not has_storage}
    assign_by_heading(columns, common_headings)
    if not has_storage:  # a plain list that shares some headings with RVTools
        assign_extra_disks(columns)
    detect_disk_lists(columns, overrides.get("commas"))
    assign_units(columns)
    assign_description_columns(columns)
    return columns


def _assign_rvtools_headings(columns: ColumnDetection, table: RawTable) -> None:
    """Assign the fields that the user has not mapped by the headings of RVTools, whose sizes are in MB by default."""
    headings_only = replace(table, header=tuple(map(_heading_in_mib, table.header)), rows=())
    vinfo_columns = FieldSheet(headings_only, VINFO, "vinfo").columns
    for name, vinfo_fields in _OWN_FIELDS.items():
        if columns.columns_for(name):
            continue
        for vinfo_field in vinfo_fields:
            for column in vinfo_columns[vinfo_field]:
                if column not in columns.assignments:
                    unit = split_unit(table.header[column]).unit
                    columns.assign(column, name, _REASON, ColumnCertainty.CERTAIN, unit)
    for column, meaning in columns.assignments.items():
        lacks_unit = meaning.field in SIZE_FIELDS and not meaning.unit
        if lacks_unit and column in vinfo_columns[_OWN_FIELDS[meaning.field][0]]:
            columns.assignments[column] = replace(meaning, unit="MB")


def summarise_vinfo(columns: ColumnDetection, machines: int) -> TableInterpretation:
    """Return the columns that may describe a VM; the others hold addresses, identifiers and annotations."""
    table = summarise_detection(columns, machines=machines)
    asked = {choice.answer for question in table.questions for choice in question.choices}
    shown = [
        index
        for index, column in enumerate(table.columns)
        if (index in columns.assignments and (column.field, column.reason) != ("description", REASON_HEADING))
        or column.heading in asked
        or may_hold_vm_field(column.heading)
    ]
    cleaners = [_CELL_CLEANERS.get(table.columns[index].field, str) for index in shown]
    rows = tuple(
        tuple(clean(cells[index]) if index < len(cells) else "" for index, clean in zip(shown, cleaners, strict=True))
        for cells in table.first_rows
    )
    return replace(table, columns=tuple(table.columns[index] for index in shown), first_rows=rows)


def to_own_layout(columns: ColumnDetection) -> RawTable:
    """Return vInfo with each field under its RVTools heading, in MiB."""
    table = columns.table
    header = ["" if column in columns.columns_for(IGNORED_COLUMN) else text for column, text in enumerate(table.header)]
    added: dict[str, list[Cell]] = {}
    for name, own_names in _OWN_FIELDS.items():
        indices = columns.columns_for(name)
        if all(
            columns.assignments[column].reason == _REASON and column not in columns.disk_lists for column in indices
        ):
            continue
        replaced = {heading for own_name in own_names for heading in VINFO[own_name]}
        header = [
            ""
            if column in indices or normalise_heading(_heading_in_mib(text)).removeprefix("vinfo") in replaced
            else text
            for column, text in enumerate(header)
        ]
        added[VINFO[own_names[0]][0]] = _field_cells(columns, name)
    if columns.columns_for("disk") and not columns.columns_for("provisioned") and VINFO["total_disk"][0] in added:
        added[VINFO["provisioned"][0]] = added[VINFO["total_disk"][0]]
    if not added:
        return replace(table, header=tuple(header))
    rows = tuple(
        (number, [*extra, *cells]) for (number, cells), *extra in zip(table.rows, *added.values(), strict=True)
    )
    return replace(table, header=(*added, *header), rows=rows)


def _field_cells(columns: ColumnDetection, name: str) -> list[Cell]:
    """Return a field's cell for each row: the sum of its sizes in MiB, or its texts."""
    parts = []
    for column in columns.columns_for(name):
        cells = columns.column_cells(column)
        if name in SIZE_FIELDS:
            cells = _cells_in_mib(cells, columns.size_parser(column))
        parts.append(cells)
    if name in SIZE_FIELDS:
        return [
            sum(sizes) if (sizes := [cell for cell in row if isinstance(cell, float)]) else row[0]
            for row in zip(*parts, strict=True)
        ]
    return parts[0] if len(parts) == 1 else ["\n".join(map(str, row)) for row in zip(*parts, strict=True)]


def _cells_in_mib(cells: list[Cell], parser: SizeParser) -> list[Cell]:
    return [cell if (size := parser.parse_bytes(cell)) is None else float(size / MIB) for cell in cells]


def _heading_in_mib(heading: str) -> str:
    stem, unit = split_unit(heading) if heading.rstrip(" )]").casefold().endswith(_CONVERTED_UNITS) else ("", "")
    return f"{stem}mib" if unit else heading


def convert_to_mib(table: RawTable) -> RawTable:
    """Convert columns whose heading names GB or TB, or whose cells have units, back to MiB, the unit of RVTools."""
    units = {}
    for column, heading in enumerate(table.header):
        if _heading_in_mib(heading) != heading:
            units[column] = split_unit(heading).unit
        elif _is_size_heading(heading) and any(
            has_unit(cell) for _, row in table.rows[:_SAMPLE_ROWS] for cell in row[column : column + 1]
        ):
            units[column] = "MB"
    if not units:
        return table
    rows = [(number, list(cells)) for number, cells in table.rows]
    for column, unit in units.items():
        filled = [cells for _, cells in rows if column < len(cells)]
        values = [cells[column] for cells in filled]
        for cells, value in zip(filled, _cells_in_mib(values, SizeParser(values, unit)), strict=True):
            cells[column] = value
    notes = table.notes
    if renamed := [heading.strip() for heading in table.header if _heading_in_mib(heading) != heading]:
        notes += (Text("{headings}: read in the unit given in the heading", headings=", ".join(renamed)[:200]),)
    return replace(table, header=tuple(map(_heading_in_mib, table.header)), rows=tuple(rows), notes=notes)


def _is_size_heading(heading: str) -> bool:
    stem, unit = split_unit(heading)
    return bool(unit) or stem.endswith(("memory", "provisioned", "inuse", "capacity", "size", "consumed"))
