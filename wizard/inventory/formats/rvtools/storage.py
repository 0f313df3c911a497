"""Read guest storage from the sheets vDisk, vPartition, vSnapshot and vDatastore."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field

from wizard.inventory.formats.rvtools.rows import GUEST_KEY_COLUMNS, VmRecord, VmRecordIndex, mib_to_bytes
from wizard.inventory.reading.merging import AuditLevel, ImportAudit
from wizard.model.values.text import Text
from wizard.tables.columns.cells import FieldSheet, SheetRow, parse_bool

VDISK = GUEST_KEY_COLUMNS | {
    "capacity": ("capacitymib", "capacitymb", "capacity"),
    "path": ("path", "diskpath"),
    "raw": ("raw",),
    "raw_mode": ("rawcompmode", "rawcommode"),
    "mode": ("diskmode", "mode"),
    "sharing": ("sharingmode",),
    "bus": ("sharedbus",),
}
VPARTITION = GUEST_KEY_COLUMNS | {
    "disk_key": ("diskkey",),
    "capacity": ("capacitymib", "capacitymb", "capacity"),
    "consumed": ("consumedmib", "consumedmb", "consumed"),
}
VSNAPSHOT = GUEST_KEY_COLUMNS | {
    "size": ("sizemibtotal", "sizembtotal", "sizemib", "sizemb", "sizemibvmsn", "sizembvmsn")
}

_SNAPSHOT_WARNING_DIVISOR = 20
"""Warn when snapshots exceed the used space divided by this number."""


@dataclass
class _DiskTally:
    """Bytes and row numbers by kind of audit note, collected while summing the vDisk rows."""

    bytes: dict[str, int] = field(default_factory=lambda: defaultdict(int))
    rows: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    owners: dict[tuple[str, ...], tuple[VmRecord, bool]] = field(default_factory=dict)

    def count_row(self, kind: str, row: SheetRow, capacity: int = 0) -> None:
        self.rows[kind].append(row.number)
        self.bytes[kind] += capacity


def add_disks(sheet: FieldSheet, records: list[VmRecord], audit: ImportAudit) -> None:
    """Add the virtual disks to their guests, a disk that several guests share to the first of them only."""
    tally = _DiskTally()
    index = VmRecordIndex(records)
    for row in sheet:
        record = index.find_record(sheet, row)
        capacity = mib_to_bytes(sheet.number(row, "capacity"))
        if record is None:
            tally.count_row("stranger", row, capacity or 0)
        elif capacity is None:
            tally.count_row("unknown", row)
        elif record.excluded is not None:
            tally.count_row("left_out", row, capacity)
        else:
            _add_disk(sheet, row, record, capacity, tally)
    for kind, text in _DISK_NOTES.items():
        if rows := tally.rows[kind]:
            audit.add(
                _DISK_LEVELS.get(kind, "warning"), "vDisk", text.filled(count=len(rows), amount=tally.bytes[kind]), rows
            )


_DISK_NOTES = {
    "repeated": Text(
        "rows referring to a disk already counted: {count} ({amount:size}); a shared disk is counted once"
    ),
    "same_path": Text("disks with the same path as another VM’s disk, but not shared: {count}; all are counted"),
    "physical": Text(
        "raw device mappings in physical mode (array LUNs): {count} ({amount:size}); they are counted, so decide "
        "whether to migrate them"
    ),
    "virtual": Text("raw device mappings in virtual mode: {count} ({amount:size}); they are counted as disks"),
    "independent": Text(
        "independent disks: {count} ({amount:size}); snapshots exclude them, so check how they are backed up"
    ),
    "left_out": Text("disks in excluded rows: {count} ({amount:size}); templates must also be migrated"),
    "unknown": Text("disks without a readable capacity, not counted: {count}"),
    "stranger": Text("rows matching no VM or several VMs in vInfo, not counted: {count} ({amount:size})"),
}
_DISK_LEVELS: dict[str, AuditLevel] = {"virtual": "info", "independent": "info", "left_out": "info"}


def _add_disk(sheet: FieldSheet, row: SheetRow, record: VmRecord, capacity: int, tally: _DiskTally) -> None:
    if record.disk_rows is None:
        record.disk_rows = 0
    if path := (sheet.text(row, "path") or "").casefold():
        record.disk_paths += (path,)
        shared = _is_shared(sheet, row)
        location = (record.vcenter, record.datacenter, path)
        owner, owner_shares = tally.owners.setdefault(location, (record, shared))
        # Local datastores on two hosts may have the same name, so equal paths mean one disk only if the disk is not
        # known to be unshared.
        guest_key = (*location, str(record.row))
        if guest_key in tally.owners or (owner is not record and (shared or owner_shares)):
            tally.count_row("repeated", row, capacity)
            if owner is not record:
                record.disk_repeated += capacity
                owner.obstacles.add("shared-disk")
                record.obstacles.add("shared-disk")
            return
        tally.owners[guest_key] = (record, shared)
        if owner is not record:
            tally.count_row("same_path", row)
    record.disk_rows += capacity
    if parse_bool(sheet.cell(row, "raw")):
        physical = "physical" in (sheet.text(row, "raw_mode") or "").casefold()
        tally.count_row("physical" if physical else "virtual", row, capacity)
        record.obstacles.add("raw-mapping")
    if (sheet.text(row, "mode") or "").casefold().startswith("independent"):
        tally.count_row("independent", row, capacity)
        record.obstacles.add("independent-disk")


def _is_shared(sheet: FieldSheet, row: SheetRow) -> bool:
    if not (sheet.has_field("sharing") or sheet.has_field("bus")):
        return True
    mode = (sheet.text(row, "sharing") or "").casefold()
    bus = (sheet.text(row, "bus") or "").casefold()
    return "multi" in mode or bus.startswith(("physical", "virtual"))


def add_partitions(sheet: FieldSheet, records: list[VmRecord], audit: ImportAudit) -> None:
    """Add the file systems to their guests, once each: bind mounts list one under several paths."""
    index = VmRecordIndex(records)
    seen: set[tuple[int, str, int | None, int | None]] = set()
    repeated: list[int] = []
    for row in sheet:
        record = index.find_record(sheet, row)
        if record is None:
            continue
        capacity = mib_to_bytes(sheet.number(row, "capacity"))
        consumed = mib_to_bytes(sheet.number(row, "consumed"))
        disk = sheet.text(row, "disk_key")
        if disk is not None:
            file_system = (record.row, disk, capacity, consumed)
            if file_system in seen:
                repeated.append(row.number)
                continue
            seen.add(file_system)
        if capacity is not None:
            record.partitions = (record.partitions or 0) + capacity
        if consumed is not None:
            record.consumed = (record.consumed or 0) + consumed
    if repeated:
        text = Text("duplicate file system rows, not counted: {count}", count=len(repeated))
        audit.add("info", "vPartition", text, repeated)


def disk_bytes(record: VmRecord) -> int | None:
    """Return the total size of a guest's virtual disks, or None if it is unknown.

    Zero is accepted only for a diskless guest that has other files, because simulators write zero everywhere.
    """
    if record.total_disk:
        rest = record.total_disk - record.disk_repeated
        return rest if rest >= 0 else record.total_disk
    if record.disk_rows or record.disk_repeated:
        return record.disk_rows
    if record.disks == 0 and (record.provisioned or record.used):
        return 0
    return None if record.provisioned else record.partitions or None


def used_bytes(record: VmRecord) -> int | None:
    """Return a guest's used space from vInfo, falling back to the usage of its file systems."""
    return record.used or record.consumed or record.used


_FALLBACK_NOTES: dict[Text, Callable[[VmRecord], bool]] = {
    Text("VMs without disk data in vInfo: {count}; the vDisk rows are added up"): lambda record: (
        not record.total_disk and bool(record.disk_rows)
    ),
    Text(
        "VMs without disk data: {count}; the file systems in vPartition are used instead, which gives a minimum"
    ): lambda record: (
        not record.total_disk and not record.disk_rows and not record.provisioned and bool(record.partitions)
    ),
    Text(
        "VMs without a value for used space: {count}; the file system usage in vPartition ({amount:size}) is used "
        "instead"
    ): lambda record: not record.used and bool(record.consumed),
}


def note_storage_fallbacks(sized: list[VmRecord], audit: ImportAudit) -> None:
    """Report which storage figures were missing and which values replace them."""
    for text, applies in _FALLBACK_NOTES.items():
        if affected := [record for record in sized if applies(record)]:
            amount = sum(record.consumed or 0 for record in affected)
            audit.add("info", "vInfo", text.filled(count=len(affected), amount=amount))
    both = [record for record in sized if record.total_disk and record.disk_rows]
    total = sum(record.total_disk or 0 for record in both)
    vdisk_total = sum((record.disk_rows or 0) + record.disk_repeated for record in both)
    if abs(total - vdisk_total) * 100 > total:
        text = Text(
            "the disks add up to {rows:size} but vInfo reports {total:size}; vInfo is used",
            rows=vdisk_total,
            total=total,
        )
        audit.add("warning", "vDisk", text)


def note_snapshots(sheet: FieldSheet, records: list[VmRecord], audit: ImportAudit) -> None:
    """Warn about large snapshots: they are not permanent capacity and must be removed before migration."""
    index = VmRecordIndex(records)
    size = 0
    for row in sheet:
        record = index.find_record(sheet, row)
        if record is not None and record.excluded is None:
            record.obstacles.add("snapshot")
            size += mib_to_bytes(sheet.number(row, "size")) or 0
    used = sum(used_bytes(record) or 0 for record in records if record.excluded is None)
    if size * _SNAPSHOT_WARNING_DIVISOR > used:
        audit.add(
            "warning",
            "vSnapshot",
            Text("snapshots occupy {size:size}; no space is planned for them: remove them before migration", size=size),
        )


def note_datastores(sheet: FieldSheet, sized: list[VmRecord], audit: ImportAudit) -> None:
    """Warn if the guests' figures include replicas or shared blocks."""
    if any((sheet.text(row, "type") or "").casefold() == "vsan" for row in sheet):
        text = Text("vSAN datastores found: Provisioned and In Use include vSAN’s replicas")
        audit.add("warning", "vDatastore", text)
    datastore_usage = [size for row in sheet if (size := mib_to_bytes(sheet.number(row, "used"))) is not None]
    used = sum(record.used or 0 for record in sized)
    if datastore_usage and sum(datastore_usage) and used > sum(datastore_usage):
        text = Text(
            "the VMs report {used:size} in use, but the datastores contain {held:size}: linked clones share a base "
            "disk",
            used=used,
            held=sum(datastore_usage),
        )
        audit.add("warning", "vDatastore", text)
