"""Read the vInfo rows, decide which are excluded, and match rows of the other sheets to them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, fields
from fractions import Fraction
from functools import partial
from typing import Any, Literal

from wizard.importers.columns.amounts import MOST_BYTES
from wizard.importers.columns.cells import Number, Row, Sheet, each_once, truth
from wizard.importers.columns.rows import Sums, is_sum
from wizard.importers.inventory.guests import MOST_VCPUS, is_vcls, power_of
from wizard.importers.inventory.merging import Audit, Reason
from wizard.model.project import ObstacleKind
from wizard.model.text import Text
from wizard.model.units import MIB

# Normalised headings, preferred first. Until 4.1.2, RVTools wrote MB but meant MiB.
PLACE = {
    "name": ("vm", "vmname"),
    "uuid": ("vmuuid", "uuid", "instanceuuid", "smbiosuuid", "biosuuid"),
    "vm_id": ("vmid",),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "datacenter": ("datacenter",),
    "cluster": ("cluster",),
    "host": ("host",),
}
VINFO = PLACE | {
    "power": ("powerstate",),
    "template": ("template",),
    "placeholder": ("srmplaceholder",),
    "ft_role": ("ftrole",),
    "vcpus": ("cpus", "numcpu", "vcpus", "vcpu"),
    "memory": ("memory", "memorymib", "memorymb"),
    "provisioned": ("provisionedmib", "provisionedmb", "provisioned"),
    "used": ("inusemib", "inusemb", "inuse"),
    "unshared": ("unsharedmib", "unsharedmb", "unshared"),
    "total_disk": ("totaldiskcapacitymib", "totaldiskcapacitymb", "totaldiskcapacity"),
    "disks": ("disks", "numvirtualdisks"),
    "pool": ("resourcepool",),
    "folder": ("folder",),
    "os": (
        "osaccordingtothevmwaretools",
        "osaccordingtovmwaretools",
        "ostools",
        "osaccordingtotheconfigurationfile",
        "osaccordingtoconfigurationfile",
        "guestos",
        "os",
    ),
}
VCPU = PLACE | {
    "vcpus": ("cpus",),
    "sockets": ("sockets",),
    "cores": ("coresps", "corespersocket"),
    "most_mhz": ("max",),
    "mhz": ("overall",),
}
VUSB = PLACE | {"connected": ("connected",)}
VMEMORY = PLACE | {
    "memory": ("sizemib", "sizemb", "size"),
    "consumed": ("consumed",),
    "swapped": ("swapped",),
    "ballooned": ("ballooned",),
}

_ADDED = ("vcpus", "memory", "provisioned", "used")
"""The fields that a total row may contain."""
_FT_SECONDARY = frozenset({"2", "secondary"})


@dataclass(slots=True)
class Record:
    """A named vInfo row, which is completed from the other sheets."""

    row: int
    name: str
    uuid: str
    vm_id: str
    vcenter: str
    datacenter: str
    cluster: str
    host: str
    power: Literal["on", "off", "suspended"] | None
    excluded: Reason | None
    vcpus: int | None
    memory: int | None
    provisioned: int | None
    used: int | None
    unshared: int | None
    total_disk: int | None
    disks: int | None
    os: str | None
    disk_rows: int | None = None
    """Total capacity of its vDisk rows; a shared disk counts only for its first guest."""
    disk_repeated: int = 0
    """Capacity of shared disks that are counted for another guest."""
    partitions: int | None = None
    consumed: int | None = None
    cpu_percent: Fraction | None = None
    memory_used: int | None = None
    obstacles: set[ObstacleKind] = field(default_factory=set)


def mib(value: Number | None) -> int | None:
    """Convert MiB to bytes; None if the value is not a plausible size."""
    if value is None or value < 0:
        return None
    amount = round(value * MIB)
    return amount if amount <= MOST_BYTES else None


def read_rows(sheet: Sheet, audit: Audit) -> tuple[list[Record], int]:
    """Return the named rows of vInfo and the number of rows without a name."""
    records: list[Record] = []
    unnamed: list[int] = []
    sums = Sums()
    added = 0
    for row, record in zip(sheet, _records(sheet), strict=True):
        if record.power is None and is_sum(row.cells):
            for above in records[added:]:
                sums.add({field: getattr(above, field) for field in _ADDED})
            added = len(records)
            sums.compare(row.number, {field: (sheet.heading(field), _figure(sheet, row, field)) for field in _ADDED})
        elif record.name:
            records.append(record)
        else:
            unnamed.append(row.number)
    sums.note("vInfo", audit)
    if unnamed:
        audit.add("warning", "vInfo", Text("skipped: rows without a name ({count})", count=len(unnamed)), unnamed)
    _note_cells(sheet, audit)
    return _without_repeats(records, audit), len(unnamed)


def _figure(sheet: Sheet, row: Row, field: str) -> int | None:
    value = sheet.number(row, field)
    return mib(value) if field != "vcpus" else None if value is None else int(value)


def _records(sheet: Sheet) -> Iterator[Record]:
    """Yield a record for each row. Parsing column by column takes a third of the time."""
    texts, numbers = sheet.texts, sheet.numbers
    pools = each_once(_cluster_of_pool, texts("pool"))
    marks = (each_once(truth, texts(name)) for name in ("template", "placeholder"))
    columns: dict[str, Iterable[Any]] = {
        "row": [number for number, _ in sheet.table.rows],
        **{name: texts(name) for name in ("name", "datacenter", "host")},
        **{name: map(str.casefold, texts(name)) for name in ("uuid", "vm_id", "vcenter")},
        **{name: map(mib, numbers(name)) for name in ("provisioned", "used", "unshared", "total_disk")},
        "cluster": [named or pool for named, pool in zip(texts("cluster"), pools, strict=True)],
        "power": map(power_of, texts("power")),
        "excluded": map(_excluded, texts("name"), texts("folder"), texts("ft_role"), *marks),
        "vcpus": each_once(_vcpus, numbers("vcpus")),
        "memory": each_once(lambda value: mib(value) or None, numbers("memory")),
        "disks": [None if value is None else int(value) for value in numbers("disks")],
        "os": [text or None for text in texts("os")],
    }
    return map(Record, *(columns[one.name] for one in fields(Record)[: len(columns)]))


def _vcpus(value: Number | None) -> int | None:
    if value is None or value.denominator != 1 or not 0 < value <= MOST_VCPUS:
        return None
    return int(value)


def _cluster_of_pool(pool: str) -> str:
    """Extract the cluster from ``/Datacenter/Cluster/Resources``; it is there even if its column is empty."""
    steps = pool.strip("/").split("/")
    return steps[1] if len(steps) > 2 and steps[2].casefold() == "resources" else ""


def _excluded(name: str, folder: str, ft_role: str, template: bool | None, placeholder: bool | None) -> Reason | None:
    if template:
        return "template"
    if placeholder:
        return "placeholder"
    if is_vcls(name) or folder.rstrip("/").rpartition("/")[2].casefold() == "vcls":
        return "vcls"
    if ft_role.casefold() in _FT_SECONDARY:
        return "ft_secondary"
    return None


def _note_cells(sheet: Sheet, audit: Audit) -> None:
    """Report cells whose value is invalid for their column."""
    for name in ("vcpus", "memory", "provisioned", "used", "total_disk"):
        heading = sheet.heading(name)
        if rows := sheet.unreadable(name):
            audit.add("warning", "vInfo", Text("“{heading}”: not a number, treated as unknown", heading=heading), rows)
        if wrong := sheet.rows_with(sheet.numbers(name), partial(_implausible, name)):
            text = Text(
                "“{heading}”: invalid value (zero, negative or far too large), treated as unknown", heading=heading
            )
            audit.add("warning", "vInfo", text, wrong)
    for name in ("template", "placeholder"):
        if rows := sheet.rows_with(sheet.cells(name), lambda cell: truth(cell) is None):
            text = Text("“{heading}”: neither true nor false, read as false", heading=sheet.heading(name))
            audit.add("warning", "vInfo", text, rows)


def _implausible(name: str, value: Number | None) -> bool:
    if value is None:
        return False
    if name == "vcpus":
        return _vcpus(value) is None
    return mib(value) is None or (name == "memory" and mib(value) == 0)


def _without_repeats(records: list[Record], audit: Audit) -> list[Record]:
    """Drop duplicate rows, and clear UUIDs that several guests share, since they identify none of them."""
    kept: dict[tuple[str, ...], Record] = {}
    repeats: list[int] = []
    for record in records:
        own = record.vm_id if record.uuid or record.vm_id else f"row {record.row}"
        identity = (record.vcenter, record.uuid, own, record.name)
        if kept.setdefault(identity, record) is not record:
            repeats.append(record.row)
    if repeats:
        audit.add("warning", "vInfo", Text("skipped: duplicate rows ({count})", count=len(repeats)), repeats)
    uses = Counter((record.vcenter, record.uuid) for record in kept.values() if record.uuid)
    shared = [record for record in kept.values() if uses[record.vcenter, record.uuid] > 1]
    for record in shared:
        record.uuid = ""
    if shared:
        text = Text("VMs with a duplicate UUID, all counted: {count}", count=len(shared))
        audit.add("warning", "vInfo", text, (record.row for record in shared))
    return list(kept.values())


def note_devices(sheet: Sheet, records: list[Record]) -> None:
    """Mark the guests that use a USB device of their host."""
    index = Index(records)
    for row in sheet:
        record = index.find(sheet, row) if truth(sheet.cell(row, "connected")) else None
        if record is not None:
            record.obstacles.add("passed-through")


class Index:
    """Finds the guest for a row of another sheet: by UUID, then by VM ID, then by name and location."""

    def __init__(self, records: Iterable[Record]) -> None:
        self._by_uuid: dict[tuple[str, str], Record] = {}
        self._by_id: dict[tuple[str, str], Record] = {}
        self._by_name: dict[str, list[Record]] = defaultdict(list)
        for record in records:
            if record.uuid:
                self._by_uuid[record.vcenter, record.uuid] = record
            if record.vm_id:
                self._by_id[record.vcenter, record.vm_id] = record
            self._by_name[record.name].append(record)

    def find(self, sheet: Sheet, row: Row) -> Record | None:
        """Return the guest of a row, or None if there is no unique match."""
        vcenter = (sheet.text(row, "vcenter") or "").casefold()
        found = self._by_uuid.get((vcenter, (sheet.text(row, "uuid") or "").casefold()))
        found = found or self._by_id.get((vcenter, (sheet.text(row, "vm_id") or "").casefold()))
        if found is not None:
            return found
        candidates = self._by_name.get(sheet.text(row, "name") or "", [])
        for place in ("datacenter", "cluster", "host"):
            if len(candidates) > 1 and (value := sheet.text(row, place)):
                candidates = [one for one in candidates if getattr(one, place) == value]
        return candidates[0] if len(candidates) == 1 else None


def fill_compute(records: list[Record], vcpu: Sheet | None, vmemory: Sheet | None, audit: Audit) -> None:
    """Fill vCPUs and memory missing in vInfo from vCPU and vMemory; vInfo takes precedence."""
    if vcpu is None and vmemory is None:
        return
    index = Index(records)
    if vcpu is not None:
        stated = {}
        for row in vcpu:
            if (record := index.find(vcpu, row)) is not None:
                stated[id(record)] = _vcpus(vcpu.number(row, "vcpus")) or _vcpus(_product(vcpu, row))
                record.cpu_percent = _busy(vcpu, row)
        _fill(records, "vcpus", stated, "vCPU", audit)
    if vmemory is not None:
        stated = {}
        for row in vmemory:
            if (record := index.find(vmemory, row)) is not None:
                stated[id(record)] = mib(vmemory.number(row, "memory")) or None
                record.memory_used = _held(vmemory, row)
        _recognise_gib(records, stated, audit)
        _fill(records, "memory", stated, "vMemory", audit)


def _busy(sheet: Sheet, row: Row) -> Fraction | None:
    """Return a guest's CPU utilisation at export time; None for the zeros that simulators write."""
    most, used = sheet.number(row, "most_mhz"), sheet.number(row, "mhz")
    return min(Fraction(100 * used) / most, Fraction(100)) if most and used and most > 0 and used > 0 else None


def _held(sheet: Sheet, row: Row) -> int | None:
    """Return a guest's consumed memory at export time, plus its swapped and ballooned memory."""
    return sum(mib(sheet.number(row, name)) or 0 for name in ("consumed", "swapped", "ballooned")) or None


def _product(sheet: Sheet, row: Row) -> Number | None:
    sockets, cores = sheet.number(row, "sockets"), sheet.number(row, "cores")
    return sockets * cores if sockets is not None and cores is not None else None


def _recognise_gib(records: list[Record], stated: dict[int, int | None], audit: Audit) -> None:
    pairs = [(record.memory, other) for record in records if record.memory and (other := stated.get(id(record)))]
    if pairs and all(other == memory * 1024 for memory, other in pairs):
        for record in records:
            record.memory = record.memory * 1024 if record.memory else None
        audit.add(
            "warning", "vInfo", Text("a comparison with vMemory shows that memory is in GiB; the values were converted")
        )


def _fill(records: list[Record], name: str, stated: dict[int, int | None], sheet: str, audit: Audit) -> None:
    filled = [record for record in records if getattr(record, name) is None and stated.get(id(record))]
    both = [record for record in records if getattr(record, name) is not None and stated.get(id(record))]
    own, other = sum(getattr(record, name) for record in both), sum(stated[id(record)] or 0 for record in both)
    if abs(own - other) * 100 > own:
        audit.add("warning", sheet, Text("the sheet differs from vInfo by more than 1 %; vInfo is used"))
    for record in filled:
        setattr(record, name, stated[id(record)])
    if filled:
        text = Text(
            "VMs without {what} in vInfo, taken from {sheet}: {count}", count=len(filled), what=_WHAT[name], sheet=sheet
        )
        audit.add("info", "vInfo", text, (record.row for record in filled))


_WHAT = {"vcpus": Text("vCPUs"), "memory": Text("memory")}
