"""RVTools: a workbook with up to 27 sheets, or a CSV file for each of them.

Only vInfo is required. Columns are found by heading, never by position. Names, addresses, serial numbers, licence keys
and annotations are discarded unless sizing needs them.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from wizard.importers.columns.amounts import Sizes
from wizard.importers.columns.cells import Sheet, squash
from wizard.importers.columns.headings import bare, forms
from wizard.importers.files.tables import Source, Table
from wizard.importers.formats import Format, Match
from wizard.importers.formats.rvtools import checks, hosts, rows, storage
from wizard.importers.formats.rvtools.rows import Record
from wizard.importers.inventory.equipment import PORTS
from wizard.importers.inventory.guests import note_left_out, plain_name, short_name
from wizard.importers.inventory.merging import Audit, FoundGuest, FoundHost, Part, key
from wizard.model.faults import FileFault
from wizard.model.inventory import Guest, SourceFile
from wizard.model.progress import counted, stage
from wizard.model.text import Text
from wizard.model.understood import Understood
from wizard.model.units import MIB

_NAME = "RVTools"
_OTHER_UNITS = ("gb", "gib", "tb", "tib")

_META = {"version": ("rvtoolsversion",), "created": ("xlsxcreationdatetime",)}
_FIELDS: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "vinfo": rows.VINFO,
    "vcpu": rows.VCPU,
    "vmemory": rows.VMEMORY,
    "vdisk": storage.VDISK,
    "vpartition": storage.VPARTITION,
    "vsnapshot": storage.VSNAPSHOT,
    "vdatastore": storage.VDATASTORE,
    "vhost": hosts.VHOST,
    "vnic": PORTS,
    "vusb": rows.VUSB,
    "vmetadata": _META,
}

_NOT_OURS = "moid"
"""A heading that identifies the vInfo sheet of another tool."""
_TAB = re.compile(r"tab(d?v[a-z]+)")
"""The sheet name within a file name, which may also contain a customer name or a date."""
# Headings that identify the sheet of a CSV file whose name does not.
_SIGNATURES = (
    ("vinfo", {"vm", "powerstate", "cpus", "memory"}),
    ("vdisk", {"vm", "disk", "capacity"}),
    ("vhost", {"host", "#cpu", "#cores"}),
)


def csv_sheet(path_name: str, headings: tuple[str, ...]) -> str | None:
    """Identify the sheet in a CSV file by its RVTools file name or its headings."""
    if named := _TAB.search(path_name.casefold()):
        return named[1]
    squashed = {form for heading in headings for form, _ in forms(heading)}
    if "vinfovmname" in squashed:
        return "vinfo"
    return next((sheet for sheet, signs in _SIGNATURES if signs <= squashed), None)


_KNOWN = {sheet: {name for names in fields.values() for name in names} for sheet, fields in _FIELDS.items()}


def reads(sheet: str, heading: str) -> bool:
    """Whether a column is imported or identifies the tool that wrote the sheet."""
    return any(form.removeprefix(sheet) in _KNOWN[sheet] or form == _NOT_OURS for form, _ in forms(heading))


def match(source: Source) -> Match:
    """Recognise RVTools by its vInfo sheet; Nutanix Collector has one too, with other headings."""
    table = source.tables.get("vinfo")
    if table is None:
        return Match.NO
    headings = {squash(heading) for heading in table.header}
    if not headings:
        return Match.YES  # Named like the RVTools sheet; the import then reports that it is empty.
    known = headings & {"vm", "vinfovmname"} or ({"vmname", "powerstate"} <= headings and _NOT_OURS not in headings)
    return Match.YES if known else Match.NO


def read(source: Source) -> Part:
    """Read an RVTools export.

    Raises
    ------
    FileFault
        If vInfo has no column for the guest name.
    """
    audit = Audit(source.name)
    sheets = {name: _sheet(_as_said(source, name), name) for name in _FIELDS if name in source.tables}
    vinfo = sheets["vinfo"]
    if not vinfo.has("name"):
        raise FileFault(source.name, [Text("the vInfo sheet has no heading for VM names: export it again")])
    with stage(0, 0.3):
        records, unnamed = rows.read_rows(vinfo, audit)
    note_left_out(((record.row, record.excluded) for record in records), "vInfo", audit)
    sized = [record for record in records if record.excluded is None]
    with stage(0.3, 0.5):
        rows.fill_compute(records, sheets.get("vcpu"), sheets.get("vmemory"), audit)
    with stage(0.5, 0.7):
        _add_storage(sheets, records, sized, audit)
        if "vusb" in sheets:
            rows.note_devices(sheets["vusb"], records)
        found_hosts = _hosts(sheets, sized, audit)
    checks.note_doubts(sized, audit)
    questions = checks.questions(sized, vinfo)
    _note_sheets(sheets, audit)
    version, created = _meta(sheets.get("vmetadata"))
    with stage(0.7, 1):
        guests = tuple(_guest(record, source.digest) for record in counted(records))
    return Part(
        file=SourceFile(name=source.name, format=_NAME, version=version),
        digest=source.digest,
        created=created,
        rows=len(vinfo),
        unnamed=unnamed,
        guests=guests,
        hosts=found_hosts,
        notes=tuple(audit.notes),
        tables=(Understood("vInfo", (), questions=questions),) if questions else (),
    )


def _as_said(source: Source, name: str) -> Table:
    """Return a sheet with the user's units added to its headings."""
    table = source.tables[name]
    said = {bare(heading)[0]: heading for heading in source.given.values()} if name == "vinfo" else {}
    return replace(table, header=tuple(said.get(squash(text), text) for text in table.header)) if said else table


def _sheet(table: Table, name: str) -> Sheet:
    return Sheet(_in_mebibytes(table), _FIELDS[name], name)


def _in_mebibytes(table: Table) -> Table:
    """Convert columns whose heading names GB or TB back to MiB, the unit of RVTools."""
    converted = {
        at: (rest, Sizes((cells[at] for _, cells in table.rows if at < len(cells)), unit))
        for at, heading in enumerate(table.header)
        if heading.rstrip(" )]").casefold().endswith(_OTHER_UNITS)
        for rest, unit in [bare(heading)]
        if unit
    }
    if not converted:
        return table
    rows = []
    for number, cells in table.rows:
        cells = list(cells)
        for at, (_, sizes) in converted.items():
            if at < len(cells) and (size := sizes.bytes(cells[at])) is not None:
                cells[at] = float(size / MIB)
        rows.append((number, cells))
    header = tuple(f"{converted[at][0]}mib" if at in converted else text for at, text in enumerate(table.header))
    listed = ", ".join(table.header[at].strip() for at in converted)
    note = Text("{headings}: read in the unit given in the heading", headings=listed[:200])
    return replace(table, header=header, rows=tuple(rows), notes=(*table.notes, note))


def _add_storage(sheets: Mapping[str, Sheet], records: list[Record], sized: list[Record], audit: Audit) -> None:
    if "vdisk" in sheets:
        storage.add_disks(sheets["vdisk"], records, audit)
    if "vpartition" in sheets:
        storage.add_partitions(sheets["vpartition"], records, audit)
    storage.note_storage(sized, audit)
    if "vsnapshot" in sheets:
        storage.note_snapshots(sheets["vsnapshot"], records, audit)
    if "vdatastore" in sheets:
        storage.note_datastores(sheets["vdatastore"], sized, audit)


def _hosts(sheets: Mapping[str, Sheet], sized: list[Record], audit: Audit) -> tuple[FoundHost, ...] | None:
    if "vhost" not in sheets:
        return None
    found = hosts.read_hosts(sheets["vhost"], sheets.get("vnic"), audit)
    if found:
        hosts.note_missing_hosts(sheets["vhost"], sized, audit)
    return found


def _note_sheets(sheets: Mapping[str, Sheet], audit: Audit) -> None:
    for sheet in sheets.values():
        audit.take(sheet)
    missing = [_SPELLED[name] for name in ("vdisk", "vhost") if not len(sheets.get(name, ()))]
    if missing:
        audit.add("info", "", Text("the export has no rows in {sheets}", sheets=", ".join(missing)))
    if not len(sheets["vinfo"]):
        audit.add("warning", "vInfo", Text("the sheet has headings but no VMs"))
    sizes = ("memory", "provisioned", "used", "total_disk", "capacity")
    headings = {sheet.heading(name) for sheet in sheets.values() for name in sizes}
    megabytes = sorted(heading for heading in headings if squash(heading).endswith("mb"))
    if megabytes:
        audit.add("info", "", Text("{headings}: RVTools writes MB but means MiB", headings=", ".join(megabytes)))


_SPELLED = {"vdisk": "vDisk", "vhost": "vHost"}


def _meta(sheet: Sheet | None) -> tuple[str | None, str | None]:
    for row in sheet or ():
        return (sheet.text(row, "version"), sheet.text(row, "created")) if sheet else (None, None)
    return None, None


def _guest(record: Record, digest: str) -> FoundGuest:
    identity = None
    if record.uuid:
        identity = key("uuid", record.uuid)
    elif record.vcenter and record.vm_id:
        identity = key("id", record.vcenter, record.vm_id)
    guest = Guest(
        name=plain_name(record.name),
        key=key("guest", record.vcenter, record.uuid or record.vm_id or f"{digest}/{record.row}"),
        power=record.power,
        vcpus=record.vcpus,
        memory_bytes=record.memory,
        provisioned_bytes=record.provisioned,
        used_bytes=storage.used_bytes(record),
        disk_bytes=storage.disk_bytes(record),
        os=record.os,
        cluster=record.cluster or None,
        host=short_name(record.host) or None,
        obstacles=tuple(sorted(record.obstacles)),
        **_use(record),
    )
    return FoundGuest(guest, record.row, record.excluded, record.used, identity, record.vcenter)


def _use(record: Record) -> dict[str, Any]:
    """Return the utilisation of a running guest at the time of the export."""
    if record.power != "on" or (record.cpu_percent is None and record.memory_used is None):
        return {}
    held = record.memory_used and min(record.memory_used, record.memory or record.memory_used)
    return {"cpu_percent": record.cpu_percent, "memory_used_bytes": held, "measured_days": 0}


FORMAT = Format(
    name=Text("RVTools"),
    endings=("xlsx", "csv"),
    match=match,
    read=read,
    lacks=Text("RVTools does not measure IOPS: enter them for I/O-intensive VMs"),
    sheets=frozenset(_FIELDS),
    reads=reads,
    csv_sheet=csv_sheet,
)
