"""RVTools: a workbook with up to 27 sheets, or a CSV file for each of them.

Only vInfo is required. Columns are found by heading, never by position. Names, addresses, serial numbers and licence
keys are discarded unless sizing needs them.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from wizard.inventory.formats.rvtools import checks, hosts, licences, migration, rows, storage
from wizard.inventory.formats.rvtools.added_sheets import read_added_sheets
from wizard.inventory.formats.rvtools.cluster_rules import add_cluster_rules
from wizard.inventory.formats.rvtools.columns import (
    convert_to_mib,
    detect_vinfo_columns,
    find_added_columns,
    may_hold_vm_field,
    summarise_vinfo,
    to_own_layout,
)
from wizard.inventory.formats.rvtools.rows import VmRecord
from wizard.inventory.reading.columns.descriptions import read_descriptions
from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.inventory.reading.columns.load_columns import column_statistic
from wizard.inventory.reading.datastore_sheets import DATASTORE_COLUMNS, read_datastores
from wizard.inventory.reading.doubts.unread_columns import ask_about_unread_columns
from wizard.inventory.reading.equipment import PORT_COLUMNS
from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.guests import (
    location_name,
    note_excluded_rows,
    note_vm_count,
    sanitise_name,
    short_host_name,
)
from wizard.inventory.reading.hosts import ImportedHost
from wizard.inventory.reading.list_reading import note_further_vms
from wizard.inventory.reading.merging import (
    ImportAudit,
    ImportedGuest,
    InventoryPart,
    hashed_key,
)
from wizard.inventory.reading.utilisation import (
    SNAPSHOT,
    UNSPECIFIED,
    Measurement,
    note_load_columns,
    rates_of_guest,
    read_percentages,
    read_rates,
)
from wizard.model.imported.inventory import Guest, SourceFile
from wizard.model.values.faults import FileFault
from wizard.model.values.name_lists import join_first
from wizard.model.values.progress import iter_with_progress, progress_stage
from wizard.model.values.text import Text
from wizard.tables.columns.cells import FieldSheet, normalise_heading
from wizard.tables.columns.headings import heading_variants
from wizard.tables.files.tables import ImportSource, RawTable, normalise_sheet_name

_NAME = "RVTools"
_UNUSED_SHEET = re.compile(
    r"(tab)?(v(cd|floppy|tools|source|rp|cluster|network|sc_?(vmk)?"
    r"|multipath|fileinfo|health)|d?v(switch|port))",
    re.IGNORECASE,
)
"""The names of the other sheets that RVTools writes."""

_METADATA_FIELDS = {"version": ("rvtoolsversion",), "created": ("xlsxcreationdatetime",)}
_FIELDS_BY_SHEET: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "vinfo": rows.VINFO,
    "vcpu": rows.VCPU,
    "vmemory": rows.VMEMORY,
    "vdisk": storage.VDISK,
    "vpartition": storage.VPARTITION,
    "vsnapshot": storage.VSNAPSHOT,
    "vdatastore": DATASTORE_COLUMNS,
    "vhost": hosts.VHOST,
    "vnic": PORT_COLUMNS,
    "vhba": hosts.VHBA,
    "vlicense": licences.VLICENSE,
    "vusb": migration.VUSB,
    "vnetwork": migration.VNETWORK,
    "vmetadata": _METADATA_FIELDS,
}

_FOREIGN_HEADING = "moid"
"""A heading that identifies the vInfo sheet of another tool."""
_SHEET_IN_FILE_NAME = re.compile(r"tab(d?v[a-z]+)")
"""The sheet name within a file name, which may also contain a customer name or a date."""
# Headings that identify the sheet of a CSV file whose name does not.
_SIGNATURES = (
    ("vinfo", {"vm", "powerstate", "cpus", "memory"}),
    ("vdisk", {"vm", "disk", "capacity"}),
    ("vhost", {"host", "#cpu", "#cores"}),
)


def identify_csv_sheet(path_name: str, headings: tuple[str, ...]) -> str | None:
    """Identify the sheet in a CSV file by its RVTools file name or its headings."""
    if named := _SHEET_IN_FILE_NAME.search(path_name.casefold()):
        return named[1]
    normalised = {form for heading in headings for form, _ in heading_variants(heading)}
    if "vinfovmname" in normalised:
        return "vinfo"
    return next((sheet for sheet, signature in _SIGNATURES if signature <= normalised), None)


_KNOWN_HEADINGS = {
    sheet: {name for names in fields.values() for name in names} for sheet, fields in _FIELDS_BY_SHEET.items()
}


def unused_columns(sheet: str, header: Sequence[str]) -> list[int]:
    """Return the columns of a sheet that need not be loaded."""
    added = find_added_columns(header) if sheet == "vinfo" else ()
    return [
        column
        for column, heading in enumerate(header)
        if heading and column not in added and not _uses_column(sheet, heading)
    ]


def _uses_column(sheet: str, heading: str) -> bool:
    """Whether a column is imported or identifies the tool that wrote the sheet."""
    return (sheet == "vinfo" and may_hold_vm_field(heading)) or any(
        form.removeprefix(sheet) in _KNOWN_HEADINGS[sheet] or form == _FOREIGN_HEADING
        for form, _ in heading_variants(heading)
    )


def unused_sheets(preview: ImportSource) -> frozenset[str]:
    """Return the sheets of RVTools that are never read, and vNetwork if vInfo already names the networks."""
    names = map(normalise_sheet_name, preview.sheets)
    unused = frozenset(name for name in names if _UNUSED_SHEET.fullmatch(name) and name not in _FIELDS_BY_SHEET)
    has_networks = FieldSheet(preview.tables["vinfo"], rows.VINFO, "vinfo").has_field(rows.NETWORK_FIELDS[0])
    return unused | {"vnetwork"} if has_networks else unused


def match_source(source: ImportSource) -> FormatMatch:
    """Recognise RVTools by its vInfo sheet; Nutanix Collector has one too, with other headings."""
    table = source.tables.get("vinfo")
    if table is None:
        return FormatMatch.NO
    headings = {normalise_heading(heading) for heading in table.header}
    if not headings:
        return FormatMatch.YES  # Named like the RVTools sheet; the import then reports that it is empty.
    known = headings & {"vm", "vinfovmname"} or (
        {"vmname", "powerstate"} <= headings and _FOREIGN_HEADING not in headings
    )
    return FormatMatch.YES if known else FormatMatch.NO


def read_source(source: ImportSource) -> InventoryPart:
    """Read an RVTools export.

    Raises
    ------
    FileFault
        If vInfo has no column for the guest name.
    """
    audit = ImportAudit(source.name)
    columns = detect_vinfo_columns(
        source.tables["vinfo"], source.column_overrides, has_disk_sheet="vdisk" in source.tables
    )
    sheets = _build_sheets(source, columns)
    vinfo = sheets["vinfo"]
    if not vinfo.has_field("name"):
        raise FileFault(source.name, [Text("the vInfo sheet has no heading for VM names: export it again")])
    with progress_stage(0, 0.3):
        records, unnamed = rows.read_vinfo_rows(vinfo, audit)
    note_excluded_rows(((record.row, record.excluded) for record in records), "vInfo", audit)
    sized = [record for record in records if record.excluded is None]
    note_vm_count(source.tables["vinfo"], len(sized), audit)
    found_hosts = _read_other_sheets(sheets, records, sized, audit)
    others = [table for name, table in source.tables.items() if name not in _FIELDS_BY_SHEET]
    foreign = [table for table in others if not _UNUSED_SHEET.fullmatch(table.name)]
    added = read_added_sheets(foreign, source, columns, sized, found_hosts, audit)
    _add_notes_and_loads(columns, records, audit)
    add_cluster_rules(vinfo, sized, audit)
    datastores = read_datastores(sheets["vdatastore"], audit) if "vdatastore" in sheets else ()
    contract = licences.read_contract(sheets["vlicense"], audit) if "vlicense" in sheets else None
    checks.check_plausibility(sized, audit)
    columns.questions += checks.unit_questions(sized, columns)
    read_names = {table.name for table in added.tables}
    _account_for_rest(source, columns, sized, [table for table in others if table.name not in read_names], audit)
    note_further_vms(foreign, source, {record.name.casefold() for record in sized} if foreign else (), audit)
    _note_sheet_issues(sheets, audit)
    version, created = _read_metadata(sheets.get("vmetadata"))
    with progress_stage(0.7, 1):
        guests = tuple(_build_guest(record, source.digest) for record in iter_with_progress(records))
    return InventoryPart(
        file=SourceFile(name=source.name, format=_NAME, version=version, hypervisor="vmware"),
        digest=source.digest,
        created=created,
        rows=len(vinfo),
        unnamed=unnamed,
        guests=guests,
        hosts=added.hosts or found_hosts,
        datastores=datastores,
        contract=contract,
        notes=tuple(audit.notes),
        tables=(summarise_vinfo(columns, len(sized)), *added.tables),
    )


def _read_other_sheets(
    sheets: Mapping[str, FieldSheet], records: list[VmRecord], sized: list[VmRecord], audit: ImportAudit
) -> tuple[ImportedHost, ...] | None:
    """Complete the guests from the sheets other than vInfo, and return the hosts."""
    with progress_stage(0.3, 0.5):
        rows.fill_cpu_and_memory(records, sheets.get("vcpu"), sheets.get("vmemory"), audit)
    with progress_stage(0.5, 0.7):
        _add_storage(sheets, records, sized, audit)
        migration.add_migration_details(sheets, records)
        return _read_host_sheet(sheets, sized, audit)


def _add_notes_and_loads(columns: ColumnDetection, records: list[VmRecord], audit: ImportAudit) -> None:
    """Complete the guests from the columns of vInfo that are read as in a plain list."""
    positions = {number: position for position, (number, _) in enumerate(columns.table.rows)}
    descriptions = read_descriptions(columns)
    rates = read_rates(columns, audit)
    cpu_percentages = read_percentages(replace(columns, has_fixed_layout=False), "cpu_use", audit)
    statistic = column_statistic(columns, "cpu_use")
    measurement = Measurement(statistic=statistic) if statistic else SNAPSHOT
    note_load_columns(columns, UNSPECIFIED, audit)
    for record in records:
        position = positions[record.row]
        record.description = descriptions[position]
        record.rates = rates_of_guest({name: values[position] for name, values in rates.items()})
        if cpu_percentages[position]:
            record.cpu_percent = cpu_percentages[position]
            record.measurement = measurement


def _build_sheets(source: ImportSource, vinfo: ColumnDetection) -> dict[str, FieldSheet]:
    tables = {**source.tables, "vinfo": to_own_layout(vinfo)}
    return {
        name: FieldSheet(convert_to_mib(tables[name]), fields, name)
        for name, fields in _FIELDS_BY_SHEET.items()
        if name in tables
    }


def _account_for_rest(
    source: ImportSource,
    columns: ColumnDetection,
    sized: list[VmRecord],
    others: Sequence[RawTable],
    audit: ImportAudit,
) -> None:
    """Ask about columns that may hold a missing figure, and name what is left out in one remark."""
    figures = {
        "vcpus": (record.vcpus for record in sized),
        "memory": (record.memory for record in sized),
        "disk": (record.provisioned or storage.disk_bytes(record) for record in sized),
    }
    unread = ask_about_unread_columns(columns, [name for name, values in figures.items() if any(values)], audit)
    used = _KNOWN_HEADINGS["vinfo"]
    headings = [
        columns.heading(column)
        for column in unread
        if normalise_heading(columns.heading(column)).removeprefix("vinfo") not in used
    ]
    # Sheets that RVTools does not write come first.
    sheets = sorted(
        [*(table.name for table in others), *source.unloaded_sheets],
        key=lambda name: bool(_UNUSED_SHEET.fullmatch(name)),
    )
    if left_out := [*headings, *sheets, *source.skipped_headings.get("vinfo", ())]:
        audit.add("info", "", Text("sheets and columns that sizing does not need: {names}", names=join_first(left_out)))


def _add_storage(
    sheets: Mapping[str, FieldSheet], records: list[VmRecord], sized: list[VmRecord], audit: ImportAudit
) -> None:
    if "vdisk" in sheets:
        storage.add_disks(sheets["vdisk"], records, audit)
    if "vpartition" in sheets:
        storage.add_partitions(sheets["vpartition"], records, audit)
    storage.note_storage_fallbacks(sized, audit)
    if "vsnapshot" in sheets:
        storage.note_snapshots(sheets["vsnapshot"], records, audit)
    if "vdatastore" in sheets:
        storage.note_datastores(sheets["vdatastore"], sized, audit)


def _read_host_sheet(
    sheets: Mapping[str, FieldSheet], sized: list[VmRecord], audit: ImportAudit
) -> tuple[ImportedHost, ...] | None:
    if "vhost" not in sheets:
        return None
    found_hosts = hosts.read_hosts(sheets["vhost"], sheets.get("vnic"), audit, sheets.get("vhba"))
    if found_hosts:
        hosts.note_missing_hosts(sheets["vhost"], sized, audit)
    return found_hosts


def _note_sheet_issues(sheets: Mapping[str, FieldSheet], audit: ImportAudit) -> None:
    for sheet in sheets.values():
        audit.add_sheet_notes(sheet)
    missing = [_SHEET_LABELS[name] for name in ("vdisk", "vhost") if not len(sheets.get(name, ()))]
    if missing:
        audit.add("info", "", Text("the export has no rows in {sheets}", sheets=", ".join(missing)))
    if not len(sheets["vinfo"]):
        audit.add("warning", "vInfo", Text("the sheet has headings but no VMs"))
    size_fields = ("memory", "provisioned", "used", "total_disk", "capacity")
    headings = {sheet.heading(name) for sheet in sheets.values() for name in size_fields}
    megabytes = sorted(heading for heading in headings if normalise_heading(heading).endswith("mb"))
    if megabytes:
        audit.add("info", "", Text("{headings}: RVTools writes MB but means MiB", headings=", ".join(megabytes)))


_SHEET_LABELS = {"vdisk": "vDisk", "vhost": "vHost"}


def _read_metadata(sheet: FieldSheet | None) -> tuple[str | None, str | None]:
    for row in sheet or ():
        return (sheet.text(row, "version"), sheet.text(row, "created")) if sheet else (None, None)
    return None, None


def _build_guest(record: VmRecord, digest: str) -> ImportedGuest:
    identity = None
    if record.uuid:
        identity = f"uuid {record.uuid}"
    elif record.vcenter and record.vm_id:
        identity = f"id {record.vcenter} {record.vm_id}"
    guest = Guest(
        name=sanitise_name(record.name),
        key=hashed_key("guest", record.vcenter, record.uuid or record.vm_id or f"{digest}/{record.row}"),
        power=record.power,
        vcpus=record.vcpus,
        memory_bytes=record.memory,
        provisioned_bytes=record.provisioned,
        used_bytes=storage.used_bytes(record),
        disk_bytes=storage.disk_bytes(record),
        file_system_bytes=record.partitions,
        file_system_used_bytes=record.consumed,
        os=record.os,
        site=location_name(record.datacenter) or None,
        cluster=location_name(record.cluster) or None,
        networks=record.networks,
        firmware=record.firmware,
        host=short_host_name(record.host) or None,
        obstacles=tuple(sorted(record.obstacles)) if record.obstacles else (),
        description=record.description,
        rules=record.rules,
        **_utilisation_fields(record),
    )
    return ImportedGuest(guest, record.row, record.excluded, record.used, identity, record.vcenter)


def _utilisation_fields(record: VmRecord) -> dict[str, Any]:
    """Return the measurements of a guest, unless it is stopped."""
    if record.power in ("off", "suspended"):
        return {}
    fields: dict[str, Any] = {**record.rates, "is_short_of_memory": record.is_short_of_memory}
    if record.cpu_percent is not None:
        fields["cpu_percent"] = record.cpu_percent
        fields["statistic"] = record.measurement.statistic
    if record.memory_used:
        fields["memory_used_bytes"] = min(record.memory_used, record.memory or record.memory_used)
    if record.cpu_percent is not None or record.memory_used:
        fields["measured_days"] = record.measurement.days
    return fields


FORMAT = InventoryFormat(
    name=Text("RVTools"),
    extensions=("xlsx", "csv"),
    match=match_source,
    read=read_source,
    sheets=frozenset(_FIELDS_BY_SHEET),
    unused_columns=unused_columns,
    csv_sheet=identify_csv_sheet,
    unused_sheets=unused_sheets,
)
