"""Read guest storage from the sheets vDisk, vPartition, vSnapshot and vDatastore."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from wizard.importers.columns.cells import Row, Sheet, truth
from wizard.importers.formats.rvtools.rows import PLACE, Index, Record, mib
from wizard.importers.inventory.merging import Audit, Level
from wizard.model.text import Text

VDISK = PLACE | {
    "capacity": ("capacitymib", "capacitymb", "capacity"),
    "path": ("path", "diskpath"),
    "raw": ("raw",),
    "raw_mode": ("rawcompmode", "rawcommode"),
    "mode": ("diskmode", "mode"),
    "sharing": ("sharingmode",),
    "bus": ("sharedbus",),
}
VPARTITION = PLACE | {
    "disk_key": ("diskkey",),
    "capacity": ("capacitymib", "capacitymb", "capacity"),
    "consumed": ("consumedmib", "consumedmb", "consumed"),
}
VSNAPSHOT = PLACE | {"size": ("sizemibtotal", "sizembtotal", "sizemib", "sizemb", "sizemibvmsn", "sizembvmsn")}
VDATASTORE: Mapping[str, tuple[str, ...]] = {
    "size": ("capacitymib", "capacitymb"),
    "hosts": ("#hosts",),
    "used": ("inusemib", "inusemb", "inuse"),
    "type": ("type",),
}

_SNAPSHOTS_WORTH_A_WORD = 20
"""Warn when snapshots exceed the used space divided by this number."""


@dataclass
class _Disks:
    """Bytes and row numbers by kind of audit note, collected while summing the vDisk rows."""

    bytes: dict[str, int] = field(default_factory=lambda: defaultdict(int))
    rows: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    owners: dict[tuple[str, ...], tuple[Record, bool]] = field(default_factory=dict)

    def note(self, what: str, row: Row, capacity: int = 0) -> None:
        self.rows[what].append(row.number)
        self.bytes[what] += capacity


def add_disks(sheet: Sheet, records: list[Record], audit: Audit) -> None:
    """Add the virtual disks to their guests, a disk that several guests share to the first of them only."""
    found = _Disks()
    index = Index(records)
    for row in sheet:
        record = index.find(sheet, row)
        capacity = mib(sheet.number(row, "capacity"))
        if record is None:
            found.note("stranger", row)
        elif capacity is None:
            found.note("unknown", row)
        elif record.excluded is not None:
            found.note("left_out", row, capacity)
        else:
            _add_disk(sheet, row, record, capacity, found)
    for what, text in _DISK_NOTES.items():
        if rows := found.rows[what]:
            audit.add(
                _DISK_LEVELS.get(what, "warning"), "vDisk", text.filled(count=len(rows), amount=found.bytes[what]), rows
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
    "stranger": Text("rows matching no VM or several VMs in vInfo, not counted: {count}"),
}
_DISK_LEVELS: dict[str, Level] = {"virtual": "info", "independent": "info", "left_out": "info"}


def _add_disk(sheet: Sheet, row: Row, record: Record, capacity: int, found: _Disks) -> None:
    if record.disk_rows is None:
        record.disk_rows = 0
    if path := (sheet.text(row, "path") or "").casefold():
        shared = _is_shared(sheet, row)
        place = (record.vcenter, record.datacenter, path)
        owner, owner_shares = found.owners.setdefault(place, (record, shared))
        # Local datastores on two hosts may have the same name, so equal paths mean one disk only if the disk is not
        # known to be unshared.
        mine = (*place, str(record.row))
        if mine in found.owners or (owner is not record and (shared or owner_shares)):
            found.note("repeated", row, capacity)
            if owner is not record:
                record.disk_repeated += capacity
                owner.obstacles.add("shared-disk")
                record.obstacles.add("shared-disk")
            return
        found.owners[mine] = (record, shared)
        if owner is not record:
            found.note("same_path", row)
    record.disk_rows += capacity
    if truth(sheet.cell(row, "raw")):
        physical = "physical" in (sheet.text(row, "raw_mode") or "").casefold()
        found.note("physical" if physical else "virtual", row, capacity)
        record.obstacles.add("raw-mapping")
    if (sheet.text(row, "mode") or "").casefold().startswith("independent"):
        found.note("independent", row, capacity)


def _is_shared(sheet: Sheet, row: Row) -> bool:
    if not (sheet.has("sharing") or sheet.has("bus")):
        return True
    mode, bus = ((sheet.text(row, field) or "").casefold() for field in ("sharing", "bus"))
    return "multi" in mode or bus.startswith(("physical", "virtual"))


def add_partitions(sheet: Sheet, records: list[Record], audit: Audit) -> None:
    """Add the file systems to their guests, once each: bind mounts list one under several paths."""
    index = Index(records)
    seen: set[tuple[int, str, int | None, int | None]] = set()
    repeated: list[int] = []
    for row in sheet:
        record = index.find(sheet, row)
        if record is None:
            continue
        capacity, consumed = mib(sheet.number(row, "capacity")), mib(sheet.number(row, "consumed"))
        disk = sheet.text(row, "disk_key")
        if disk is not None:
            one = (record.row, disk, capacity, consumed)
            if one in seen:
                repeated.append(row.number)
                continue
            seen.add(one)
        if capacity is not None:
            record.partitions = (record.partitions or 0) + capacity
        if consumed is not None:
            record.consumed = (record.consumed or 0) + consumed
    if repeated:
        text = Text("duplicate file system rows, not counted: {count}", count=len(repeated))
        audit.add("info", "vPartition", text, repeated)


def disk_bytes(record: Record) -> int | None:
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


def used_bytes(record: Record) -> int | None:
    """Return a guest's used space from vInfo, falling back to the usage of its file systems."""
    return record.used or record.consumed or record.used


_STAND_INS: dict[Text, Callable[[Record], bool]] = {
    Text("VMs without disk data in vInfo: {count}; the vDisk rows are added up"): lambda one: (
        not one.total_disk and bool(one.disk_rows)
    ),
    Text(
        "VMs without disk data: {count}; the file systems in vPartition are used instead, which gives a minimum"
    ): lambda one: not one.total_disk and not one.disk_rows and not one.provisioned and bool(one.partitions),
    Text(
        "VMs without a value for used space: {count}; the file system usage in vPartition ({amount:size}) is used "
        "instead"
    ): lambda one: not one.used and bool(one.consumed),
}


def note_storage(sized: list[Record], audit: Audit) -> None:
    """Report which storage figures were missing and which values replace them."""
    for text, applies in _STAND_INS.items():
        if those := [one for one in sized if applies(one)]:
            amount = sum(one.consumed or 0 for one in those)
            audit.add("info", "vInfo", text.filled(count=len(those), amount=amount))
    both = [one for one in sized if one.total_disk and one.disk_rows]
    total = sum(one.total_disk or 0 for one in both)
    rows = sum((one.disk_rows or 0) + one.disk_repeated for one in both)
    if abs(total - rows) * 100 > total:
        text = Text(
            "the disks add up to {rows:size} but vInfo reports {total:size}; vInfo is used", rows=rows, total=total
        )
        audit.add("warning", "vDisk", text)


def note_snapshots(sheet: Sheet, records: list[Record], audit: Audit) -> None:
    """Warn about large snapshots: they are not permanent capacity and must be removed before migration."""
    index = Index(records)
    size = 0
    for row in sheet:
        record = index.find(sheet, row)
        if record is not None and record.excluded is None:
            record.obstacles.add("snapshot")
            size += mib(sheet.number(row, "size")) or 0
    used = sum(used_bytes(record) or 0 for record in records if record.excluded is None)
    if size * _SNAPSHOTS_WORTH_A_WORD > used:
        audit.add(
            "warning",
            "vSnapshot",
            Text("snapshots occupy {size:size}; no space is planned for them: remove them before migration", size=size),
        )


def note_datastores(sheet: Sheet, sized: list[Record], audit: Audit) -> None:
    """Warn if the guests' figures include replicas or shared blocks."""
    if any((sheet.text(row, "type") or "").casefold() == "vsan" for row in sheet):
        text = Text("vSAN datastores found: Provisioned and In Use include vSAN’s replicas")
        audit.add("warning", "vDatastore", text)
    # Not imported as existing storage: every new design would then rely on an array that may be due for retirement.
    arrays = (row for row in sheet if (sheet.text(row, "type") or "").casefold().startswith(("vmfs", "nfs")))
    if shared := sum(mib(sheet.number(row, "size")) or 0 for row in arrays if (sheet.number(row, "hosts") or 0) > 1):
        text = Text(
            "the hosts share {size:size} of datastores: enter them as existing storage if they will be kept",
            size=shared,
        )
        audit.add("info", "vDatastore", text)
    held = [size for row in sheet if (size := mib(sheet.number(row, "used"))) is not None]
    used = sum(record.used or 0 for record in sized)
    if held and sum(held) and used > sum(held):
        text = Text(
            "the VMs report {used:size} in use, but the datastores contain {held:size}: linked clones share a base "
            "disk",
            used=used,
            held=sum(held),
        )
        audit.add("warning", "vDatastore", text)
