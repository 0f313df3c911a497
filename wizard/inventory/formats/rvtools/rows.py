"""Read the vInfo rows, decide which are excluded, and match rows of the other sheets to them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, fields
from fractions import Fraction
from functools import lru_cache, partial
from typing import Any, Literal

from wizard.inventory.reading.columns.detected_columns import parse_firmware
from wizard.inventory.reading.guests import (
    MAX_VCPUS,
    is_vcls,
    network_names,
    note_unknown_power_states,
    parse_power_state,
)
from wizard.inventory.reading.merging import ExclusionReason, ImportAudit
from wizard.inventory.reading.utilisation import SNAPSHOT, Measurement
from wizard.model.inputs.stored_inventory import Firmware, VmObstacle, VmRule
from wizard.model.values.text import Text
from wizard.model.values.units import MIB
from wizard.tables.columns.byte_sizes import MAX_BYTES
from wizard.tables.columns.cells import FieldSheet, SheetRow, map_distinct, parse_bool
from wizard.tables.columns.numbers import Number
from wizard.tables.columns.remarks import is_blank
from wizard.tables.columns.rows import RunningTotals, is_total_row

# Normalised headings, preferred first. Until 4.1.2, RVTools wrote MB but meant MiB.
GUEST_KEY_COLUMNS = {
    "name": ("vm", "vmname"),
    "uuid": ("vmuuid", "uuid", "instanceuuid", "smbiosuuid", "biosuuid"),
    "vm_id": ("vmid",),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "datacenter": ("datacenter",),
    "cluster": ("cluster",),
    "host": ("host",),
}
NETWORK_FIELDS = tuple(f"network{number}" for number in range(1, 11))
VINFO = GUEST_KEY_COLUMNS | {
    "power": ("powerstate",),
    "template": ("template",),
    "placeholder": ("srmplaceholder",),
    "ft_role": ("ftrole",),
    "ft_state": ("ftstate", "faulttolerancestate"),
    "firmware": ("firmware",),
    "secure_boot": ("efisecureboot",),
    **{name: (name.replace("network", "network#"), name) for name in NETWORK_FIELDS},
    "vcpus": ("cpus", "numcpu", "vcpus", "vcpu"),
    "memory": ("memory", "memorymib", "memorymb"),
    "provisioned": ("provisionedmib", "provisionedmb", "provisioned"),
    "used": ("inusemib", "inusemb", "inuse"),
    "total_disk": ("totaldiskcapacitymib", "totaldiskcapacitymb", "totaldiskcapacity"),
    "disks": ("disks", "numvirtualdisks"),
    "pool": ("resourcepool",),
    "folder": ("folder",),
    "rule_kinds": ("clusterrules", "clusterrule"),
    "rule_names": ("clusterrulenames", "clusterrulename"),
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
VCPU = GUEST_KEY_COLUMNS | {
    "vcpus": ("cpus",),
    "sockets": ("sockets",),
    "cores": ("coresps", "corespersocket"),
    "most_mhz": ("max",),
    "mhz": ("overall",),
}
VMEMORY = GUEST_KEY_COLUMNS | {
    "memory": ("sizemib", "sizemb", "size"),
    "consumed": ("consumed",),
    "swapped": ("swapped",),
    "ballooned": ("ballooned",),
}

_TOTALLED_FIELDS = ("vcpus", "memory", "provisioned", "used")
"""The fields that a total row may contain."""
_FT_STATES = frozenset({"enabled", "disabled", "needsecondary", "starting", "running"})
"""The states of a VM for which Fault Tolerance is configured."""
_FT_SECONDARY = frozenset({"2", "secondary"})


@dataclass(slots=True)
class VmRecord:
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
    excluded: ExclusionReason | None
    vcpus: int | None
    memory: int | None
    provisioned: int | None
    used: int | None
    total_disk: int | None
    disks: int | None
    os: str | None
    networks: tuple[str, ...]
    firmware: Firmware | None
    obstacles: set[VmObstacle]
    disk_paths: tuple[str, ...] = ()
    """The case-folded paths of its disks, each starting with its datastore in brackets."""
    disk_rows: int | None = None
    """Total capacity of its vDisk rows; a shared disk counts only for its first guest."""
    disk_repeated: int = 0
    """Capacity of shared disks that are counted for another guest."""
    partitions: int | None = None
    consumed: int | None = None
    cpu_percent: Fraction | None = None
    memory_used: int | None = None
    is_short_of_memory: bool = False
    measurement: Measurement = SNAPSHOT
    rates: dict[str, Number] = field(default_factory=dict)
    description: str = ""
    rules: tuple[VmRule, ...] = ()


def mib_to_bytes(value: Number | None) -> int | None:
    """Convert MiB to bytes; None if the value is not a plausible size."""
    if value is None or value < 0:
        return None
    amount = value * MIB if type(value) is int else round(value * MIB)
    return amount if amount <= MAX_BYTES else None


def read_vinfo_rows(sheet: FieldSheet, audit: ImportAudit) -> tuple[list[VmRecord], int]:
    """Return the named rows of vInfo and the number of rows without a name."""
    records: list[VmRecord] = []
    unnamed: list[int] = []
    totals = RunningTotals()
    totalled = 0
    for row, record in zip(sheet, _iter_records(sheet), strict=True):
        if record.power is None and is_total_row(row.cells):
            for above in records[totalled:]:
                totals.add_row({field: getattr(above, field) for field in _TOTALLED_FIELDS})
            totalled = len(records)
            totals.compare_total_row(
                row.number,
                {field: (sheet.heading(field), _total_value(sheet, row, field)) for field in _TOTALLED_FIELDS},
            )
        elif record.name:
            records.append(record)
        else:
            unnamed.append(row.number)
    audit.add_total_rows("vInfo", totals)
    if unnamed:
        audit.add("warning", "vInfo", Text("skipped: rows without a name ({count})", count=len(unnamed)), unnamed)
    _note_invalid_cells(sheet, audit)
    if unknown := {record.row for record in records if record.power is None and record.excluded is None}:
        states = dict(zip((number for number, _ in sheet.table.rows), sheet.texts("power"), strict=False))
        note_unknown_power_states(((row, states.get(row, "")) for row in sorted(unknown)), "vInfo", audit)
        if blank := [row for row in sorted(unknown) if is_blank(states.get(row, ""))]:
            audit.add("warning", "vInfo", Text("VMs with an unknown power state: {count}", count=len(blank)), blank)
    return _deduplicate(records, audit), len(unnamed)


def _total_value(sheet: FieldSheet, row: SheetRow, field: str) -> int | None:
    value = sheet.number(row, field)
    if field != "vcpus":
        return mib_to_bytes(value)
    return None if value is None else int(value)


def _iter_records(sheet: FieldSheet) -> Iterator[VmRecord]:
    """Yield a record for each row. Parsing column by column takes a third of the time."""
    texts = sheet.texts
    numbers = sheet.numbers
    pools = map_distinct(_cluster_of_pool, texts("pool"))
    flags = (map_distinct(parse_bool, texts(name)) for name in ("template", "placeholder"))
    columns: dict[str, Iterable[Any]] = {
        "row": [number for number, _ in sheet.table.rows],
        **{name: texts(name) for name in ("name", "datacenter", "host")},
        **{name: map(str.casefold, texts(name)) for name in ("uuid", "vm_id", "vcenter")},
        **{name: map(mib_to_bytes, numbers(name)) for name in ("provisioned", "used", "total_disk")},
        "cluster": [cluster or pool for cluster, pool in zip(texts("cluster"), pools, strict=True)],
        "power": map(parse_power_state, texts("power")),
        "excluded": map(_exclusion_reason, texts("name"), texts("folder"), texts("ft_role"), *flags, strict=False),
        "vcpus": map_distinct(_valid_vcpus, numbers("vcpus")),
        "memory": map_distinct(lambda value: mib_to_bytes(value) or None, numbers("memory")),
        "disks": [None if value is None else int(value) for value in numbers("disks")],
        "os": [text or None for text in texts("os")],
        "networks": map(
            network_names,
            texts(NETWORK_FIELDS[0]),
            *map(texts, filter(sheet.has_field, NETWORK_FIELDS[1:])),
            strict=False,
        ),
        "firmware": map_distinct(parse_firmware, texts("firmware")),
        "obstacles": map(
            _vinfo_obstacles, texts("ft_state"), map_distinct(parse_bool, texts("secure_boot")), strict=False
        ),
    }
    return map(
        VmRecord, *(columns[record_field.name] for record_field in fields(VmRecord)[: len(columns)]), strict=False
    )


def _vinfo_obstacles(ft_state: str, has_secure_boot: bool | None) -> set[VmObstacle]:
    obstacles: set[VmObstacle] = {"secure-boot"} if has_secure_boot else set()
    if ft_state.casefold() in _FT_STATES:
        obstacles.add("fault-tolerance")
    return obstacles


def _valid_vcpus(value: Number | None) -> int | None:
    if value is None or value.denominator != 1 or not 0 < value <= MAX_VCPUS:
        return None
    return int(value)


def _cluster_of_pool(pool: str) -> str:
    """Extract the cluster from ``/Datacenter/Cluster/Resources``; it is there even if its column is empty."""
    segments = pool.strip("/").split("/")
    return segments[1] if len(segments) > 2 and segments[2].casefold() == "resources" else ""


def _exclusion_reason(
    name: str, folder: str, ft_role: str, template: bool | None, placeholder: bool | None
) -> ExclusionReason | None:
    if template:
        return "template"
    if placeholder:
        return "placeholder"
    if is_vcls(name) or _is_vcls_folder(folder):
        return "vcls"
    if ft_role.casefold() in _FT_SECONDARY:
        return "ft_secondary"
    return None


@lru_cache(maxsize=1024)
def _is_vcls_folder(folder: str) -> bool:
    return folder.rstrip("/").rpartition("/")[2].casefold() == "vcls"


def _note_invalid_cells(sheet: FieldSheet, audit: ImportAudit) -> None:
    """Report cells whose value is invalid for their column."""
    for name in ("vcpus", "memory", "provisioned", "used", "total_disk"):
        heading = sheet.heading(name)
        if rows := sheet.non_numeric_rows(name):
            audit.add("warning", "vInfo", Text("“{heading}”: not a number, treated as unknown", heading=heading), rows)
        numbers = {number for number in sheet.numbers(name) if number is not None}
        # A size is valid within a range, so its extremes tell whether any row needs a look.
        suspects = numbers if name == "vcpus" or not numbers else (min(numbers), max(numbers))
        if any(_is_implausible(name, number) for number in suspects):
            implausible = sheet.invalid_rows(sheet.numbers(name), partial(_is_implausible, name))
            text = Text(
                "“{heading}”: invalid value (zero, negative or far too large), treated as unknown", heading=heading
            )
            audit.add("warning", "vInfo", text, implausible)
    for name in ("template", "placeholder"):
        if rows := sheet.invalid_rows(sheet.cells(name), lambda cell: parse_bool(cell) is None):
            text = Text("“{heading}”: neither true nor false, read as false", heading=sheet.heading(name))
            audit.add("warning", "vInfo", text, rows)


def _is_implausible(name: str, value: Number | None) -> bool:
    if value is None:
        return False
    if name == "vcpus":
        return _valid_vcpus(value) is None
    return mib_to_bytes(value) is None or (name == "memory" and mib_to_bytes(value) == 0)


def _deduplicate(records: list[VmRecord], audit: ImportAudit) -> list[VmRecord]:
    """Drop duplicate rows, and clear UUIDs that several guests share, since they identify none of them."""
    kept: dict[tuple[str, ...], VmRecord] = {}
    repeats: list[int] = []
    for record in records:
        row_id = record.vm_id if record.uuid or record.vm_id else f"row {record.row}"
        identity = (record.vcenter, record.uuid, row_id, record.name)
        if kept.setdefault(identity, record) is not record:
            repeats.append(record.row)
    if repeats:
        audit.add("warning", "vInfo", Text("skipped: duplicate rows ({count})", count=len(repeats)), repeats)
    uuid_counts = Counter((record.vcenter, record.uuid) for record in kept.values() if record.uuid)
    shared = [record for record in kept.values() if uuid_counts[record.vcenter, record.uuid] > 1]
    for record in shared:
        record.uuid = ""
    if shared:
        text = Text("VMs with a duplicate UUID, all counted: {count}", count=len(shared))
        audit.add("warning", "vInfo", text, (record.row for record in shared))
    return list(kept.values())


class VmRecordIndex:
    """Finds the guest for a row of another sheet: by UUID, then by VM ID, then by name and location."""

    def __init__(self, records: Iterable[VmRecord]) -> None:
        self._by_uuid: dict[tuple[str, str], VmRecord] = {}
        self._by_id: dict[tuple[str, str], VmRecord] = {}
        self._by_name: dict[str, list[VmRecord]] = defaultdict(list)
        for record in records:
            if record.uuid:
                self._by_uuid[record.vcenter, record.uuid] = record
            if record.vm_id:
                self._by_id[record.vcenter, record.vm_id] = record
            self._by_name[record.name].append(record)

    def find_record(self, sheet: FieldSheet, row: SheetRow) -> VmRecord | None:
        """Return the guest of a row, or None if there is no unique match."""
        vcenter = (sheet.text(row, "vcenter") or "").casefold()
        record = self._by_uuid.get((vcenter, (sheet.text(row, "uuid") or "").casefold()))
        record = record or self._by_id.get((vcenter, (sheet.text(row, "vm_id") or "").casefold()))
        if record is not None:
            return record
        candidates = self._by_name.get(sheet.text(row, "name") or "", [])
        for location in ("datacenter", "cluster", "host"):
            if len(candidates) > 1 and (value := sheet.text(row, location)):
                candidates = [candidate for candidate in candidates if getattr(candidate, location) == value]
        return candidates[0] if len(candidates) == 1 else None


def fill_cpu_and_memory(
    records: list[VmRecord], vcpu: FieldSheet | None, vmemory: FieldSheet | None, audit: ImportAudit
) -> None:
    """Fill vCPUs and memory missing in vInfo from vCPU and vMemory; vInfo takes precedence."""
    if vcpu is None and vmemory is None:
        return
    index = VmRecordIndex(records)
    if vcpu is not None:
        values = {}
        for row in vcpu:
            if (record := index.find_record(vcpu, row)) is not None:
                values[id(record)] = _valid_vcpus(vcpu.number(row, "vcpus")) or _valid_vcpus(
                    _sockets_times_cores(vcpu, row)
                )
                record.cpu_percent = _cpu_percent(vcpu, row)
        _fill_missing(records, "vcpus", values, "vCPU", audit)
    if vmemory is not None:
        values = {}
        for row in vmemory:
            if (record := index.find_record(vmemory, row)) is not None:
                values[id(record)] = mib_to_bytes(vmemory.number(row, "memory")) or None
                _read_memory_use(record, vmemory, row)
        _convert_if_gib(records, values, audit)
        _fill_missing(records, "memory", values, "vMemory", audit)


def _cpu_percent(sheet: FieldSheet, row: SheetRow) -> Fraction | None:
    """Return a guest's CPU utilisation at export time; None for the zeros that simulators write."""
    maximum = sheet.number(row, "most_mhz")
    used = sheet.number(row, "mhz")
    return Fraction(100 * min(used, maximum), maximum) if maximum and used and maximum > 0 and used > 0 else None


def _read_memory_use(record: VmRecord, sheet: FieldSheet, row: SheetRow) -> None:
    """Read a guest's consumed memory at export time, plus its swapped and ballooned memory."""
    consumed = mib_to_bytes(sheet.number(row, "consumed")) or 0
    swapped = mib_to_bytes(sheet.number(row, "swapped")) or 0
    ballooned = mib_to_bytes(sheet.number(row, "ballooned")) or 0
    record.memory_used = consumed + swapped + ballooned if consumed else None
    record.is_short_of_memory = bool(swapped or ballooned)


def _sockets_times_cores(sheet: FieldSheet, row: SheetRow) -> Number | None:
    sockets = sheet.number(row, "sockets")
    cores = sheet.number(row, "cores")
    return sockets * cores if sockets is not None and cores is not None else None


def _convert_if_gib(records: list[VmRecord], vmemory_sizes: dict[int, int | None], audit: ImportAudit) -> None:
    pairs = [(record.memory, other) for record in records if record.memory and (other := vmemory_sizes.get(id(record)))]
    if pairs and all(other == memory * 1024 for memory, other in pairs):
        for record in records:
            record.memory = record.memory * 1024 if record.memory else None
        audit.add(
            "warning", "vInfo", Text("a comparison with vMemory shows that memory is in GiB; the values were converted")
        )


def _fill_missing(
    records: list[VmRecord], name: str, values: dict[int, int | None], sheet: str, audit: ImportAudit
) -> None:
    filled = [record for record in records if getattr(record, name) is None and values.get(id(record))]
    both = [record for record in records if getattr(record, name) is not None and values.get(id(record))]
    vinfo_total = sum(getattr(record, name) for record in both)
    sheet_total = sum(values[id(record)] or 0 for record in both)
    if abs(vinfo_total - sheet_total) * 100 > vinfo_total:
        audit.add("warning", sheet, Text("the sheet differs from vInfo by more than 1 %; vInfo is used"))
    for record in filled:
        setattr(record, name, values[id(record)])
    if filled:
        text = Text(
            "VMs without {what} in vInfo, taken from {sheet}: {count}",
            count=len(filled),
            what=_FIELD_LABELS[name],
            sheet=sheet,
        )
        audit.add("info", "vInfo", text, (record.row for record in filled))


_FIELD_LABELS = {"vcpus": Text("vCPUs"), "memory": Text("memory")}
