"""Storage figures of a chosen design, from raw to usable capacity, with their calculations."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from functools import partial
from typing import NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.capacity import external, lvm, zfs
from wizard.engine.cluster.resolved import ClusterPool, PoolMember, ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.cores import osd_kind
from wizard.engine.compute.node_capacity import raid_set_bytes
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.erasure import CodedShare
from wizard.engine.storage.ceph_figures import record_capacity_calculations, replicated_figures, shared_figures
from wizard.engine.storage.ceph_settings import with_ceph_settings
from wizard.engine.storage.hard_disks import check_hard_disk_pool
from wizard.engine.storage.performance import planned_iops
from wizard.engine.storage.pool_capacity import coded_share_on, pool_contexts
from wizard.engine.storage.zfs_figures import TOO_FEW_DRIVES, record_raw_bytes, zfs_figures
from wizard.engine.topologies.requirements import existing_capacity
from wizard.model.labels.names import short_part_name
from wizard.model.parts.catalogue import Array, BootDevice, Drive
from wizard.model.parts.configuration import StorageArray
from wizard.model.parts.node_group import Component, PoolLayout, total_count
from wizard.model.results.bill import DriveSet
from wizard.model.results.design import StorageSystem
from wizard.model.results.failures import DriveGroups
from wizard.model.results.findings import Finding
from wizard.model.results.pools import Storage, stated_medium, with_pool_name
from wizard.model.values.calculation import rename_provenance
from wizard.model.values.text import Text

_THIN_POOL_LIMIT = Text("the thin pool is filled to {fill:percent}")


def build_storage_figures(
    cluster: ResolvedCluster, context: Context, ledger: Ledger
) -> tuple[Storage, tuple[Finding, ...]]:
    """Return a design's storage figures, in total and per pool, and the layout's findings."""
    if not cluster.pools or not cluster.hardware.storage_specified:
        return _figures_without_pools(cluster, context, ledger), ()
    parts = _pool_parts(cluster, context)
    if len(parts) == 1:
        record, findings = _pool_figures(parts[0], cluster, ledger)
        total = replace(record, medium="", flash_instead=False, layout=_describe_layout((record,), cluster))
        return _with_pools(total, [record], cluster, ledger), findings
    records = list[Storage]()
    all_findings = list[Finding]()
    for part in parts:
        pool_ledger = Ledger(context.rules)
        record, findings = _pool_figures(part, cluster, pool_ledger)
        rename_key = partial(_pool_key, f"{part.pool.medium}_erasure" if part.is_coded else part.pool.medium)
        ledger.add_calculations(calculation.renamed(rename_key) for calculation in pool_ledger.calculations)
        renamed = {field: rename_provenance(getattr(record, field), rename_key) for field in (*_TOTAL_TITLES, "iops")}
        records.append(replace(record, **renamed))
        all_findings += findings
    total = _sum_pools(records, _describe_layout(records[: len(cluster.pools)], cluster), ledger)
    return _with_pools(total, records, cluster, ledger), tuple(all_findings)


class _PoolPart(NamedTuple):
    """A pool on a set of drives, with the context and the erasure-coded share of all data on these drives."""

    pool: ClusterPool
    context: Context
    coded: CodedShare
    is_coded: bool

    @property
    def shares_drives(self) -> bool:
        return self.is_coded and self.coded.data < 1


def _pool_parts(cluster: ResolvedCluster, context: Context) -> list[_PoolPart]:
    """Return one pool for each set of drives, and then the erasure-coded pools that share these drives."""
    parts = []
    for pool, own in zip(cluster.pools, pool_contexts(cluster, context).values(), strict=True):
        coded = coded_share_on(cluster, pool, context)
        parts.append(_PoolPart(pool, own, coded, coded.data == 1))
    return parts + [part._replace(is_coded=True) for part in parts if 0 < part.coded.data < 1]


def _with_pools(total: Storage, pools: list[Storage], cluster: ResolvedCluster, ledger: Ledger) -> Storage:
    """Return the totals with their pools. They count replicas, which Ceph's metadata always has."""
    if cluster.shape.erasure is not None:
        least = min(pools, key=lambda pool: pool.erasure is not None)
        replicas = cluster.shape.copies
        min_size = ledger.rules.whole("ceph.min_size")
        total = replace(total, kind=least.kind, erasure=least.erasure, copies=replicas, min_size=min_size)
    total = replace(total, pools=tuple(pools), shares_drives=False)
    if not total.is_ceph:
        return total
    osds: dict[str, int] = {pool.medium: pool.drive_count for pool in cluster.pools}
    return with_ceph_settings(total, osds, ledger, is_uniform=all(pool.is_uniform for pool in cluster.pools))


def _describe_layout(pools: Sequence[Storage], cluster: ResolvedCluster) -> str:
    """Return the layout of all pools or, for external storage, its protocol."""
    array = cluster.hardware.array
    return " + ".join(pool.layout for pool in pools) if array is None else array.chassis.part.protocol


def _pool_key(medium: str, key: str) -> str:
    return key.replace("storage.", f"storage.{medium}.", 1)


_TOTAL_TITLES = {
    "raw_bytes": Text("Raw capacity of all pools"),
    "nominal_bytes": Text("Capacity of all pools, net of redundancy"),
    "usable_bytes": Text("Usable capacity of all pools"),
    "needed_bytes": Text("VM data to be stored"),
}


def _sum_pools(pools: list[Storage], layout: str, ledger: Ledger) -> Storage:
    """Return the totals of all pools, with the limiting factor of the fullest one."""
    sums = {
        name: ledger.record_figure(
            f"storage.{name}",
            title,
            "sum(pools)",
            "bytes",
            {"pools": ([getattr(pool, name) for pool in pools], "bytes")},
        )
        for name, title in _TOTAL_TITLES.items()
    }
    fullest = max(pools, key=lambda pool: Fraction(pool.needed_bytes, pool.usable_bytes or 1))
    return replace(
        fullest,
        limited_by=with_pool_name(stated_medium(fullest), fullest.limited_by),
        raw_bytes=sums["raw_bytes"],
        nominal_bytes=sums["nominal_bytes"],
        usable_bytes=sums["usable_bytes"],
        needed_bytes=sums["needed_bytes"],
        copies=min(pool.copies for pool in pools),
        layout=layout,
        iops=None,
        medium="",
        flash_instead=False,
    )


def _record_needed_bytes(context: Context, ledger: Ledger) -> int:
    return ledger.record_figure(
        "storage.needed_bytes",
        Text("VM data to be stored"),
        "disks",
        "bytes",
        {"disks": (context.demand.disk_bytes, "bytes")},
    )


def _pool_figures(part: _PoolPart, cluster: ResolvedCluster, ledger: Ledger) -> tuple[Storage, tuple[Finding, ...]]:
    (pool, context, coded, is_coded) = part
    array = cluster.hardware.array
    storage = cluster.shape.storage if array is None else StorageKind.RAID
    needed = context.demand.disk_bytes if coded.data else _record_needed_bytes(context, ledger)
    findings: tuple[Finding, ...] = ()
    match storage:
        case StorageKind.CEPH if coded.data:
            record, findings = shared_figures(pool, cluster, coded.data, needed, ledger, is_coded=is_coded)
        case StorageKind.CEPH:
            record, findings = replicated_figures(pool, cluster, ledger, needed)
        case StorageKind.RAID:
            record = _raid_figures(pool.first, array.chassis.part if array else None, ledger, needed)
        case StorageKind.SINGLE if pool.first.layout == "lvm-thin":
            record = _single_thin_figures(pool.first, ledger, needed)
        case _:
            record, findings = zfs_figures(pool, cluster, context, ledger, needed)
    is_limited = context.demand.iops or pool.slowest_drive.kind == "hdd" or coded.data
    planned = planned_iops(cluster, pool, context) if is_limited else None
    key = "storage.all_iops" if 0 < coded.data < 1 else "storage.iops"
    iops = ledger.record_amount(key, Text("Planned IOPS"), planned, "iops") if planned else None
    if pool.medium == "disk":  # this data tolerates the IOPS cost of parity
        findings = tuple(finding for finding in findings if finding.rule != "zfs.mirror_ways")
    findings += tuple(check_hard_disk_pool(pool, storage, iops, context, ledger))
    if iops and 0 < coded.data < 1:
        inputs = {"iops": (iops, "iops"), "share": (coded.operations if is_coded else 1 - coded.operations, "share")}
        iops = ledger.record_figure("storage.iops", Text("Planned IOPS"), "floor(iops * share)", "iops", inputs) or None
    record = replace(record, iops=iops, medium=pool.medium, flash_instead=pool.flash_instead)
    return replace(record, shares_drives=part.shares_drives), findings


def _raid_figures(pool: PoolLayout, array: Array | None, ledger: Ledger, needed: int) -> Storage:
    rules = ledger.rules
    (data, size) = raid_set_bytes(pool)
    raw = record_raw_bytes(Text("Raw capacity"), [PoolMember(1, pool)], ledger)
    inputs = {"data": (data, "drives"), "drive": (size, "bytes")}
    nominal = ledger.record_figure("storage.nominal_bytes", Text("RAID set capacity"), "data * drive", "bytes", inputs)
    layout = f"{pool.layout.upper()} ({pool.drive_count})"
    if pool.layout == "raid60":
        layout = f"RAID60 = {pool.groups} × RAID6 ({pool.width})"
    kind, name = ("lvm-thin", None) if array is None else ("external", short_part_name(array))
    if not data:
        return Storage(kind, 1, None, layout, raw, nominal, nominal, needed, TOO_FEW_DRIVES, array=name)
    if array is None:
        calculations = lvm.dedicated_thin_pool(data * size, rules).calculations
        limited_by = _THIN_POOL_LIMIT.filled(fill=rules("lvm.fill_limit"))
    else:
        capacity = external.shared_storage_capacity(array.protocol, nominal, rules)
        calculations = capacity.calculations
        limited_by = capacity.limited_by
    usable = record_capacity_calculations(calculations, ledger)["storage.usable_bytes"]
    return Storage(kind, 1, None, layout, raw, nominal, usable, needed, limited_by, array=name)


def _single_thin_figures(pool: PoolLayout, ledger: Ledger, needed: int) -> Storage:
    rules = ledger.rules
    size = pool.sizes[0]
    raw = record_raw_bytes(Text("Raw capacity"), [PoolMember(1, pool)], ledger)
    inputs = {"drive": (size, "bytes")}
    nominal = ledger.record_figure("storage.nominal_bytes", Text("Size of the drive"), "drive", "bytes", inputs)
    figures = record_capacity_calculations(lvm.system_drive_thin_pool(size, rules).calculations, ledger)
    usable = figures["storage.usable_bytes"]
    limited_by = _THIN_POOL_LIMIT.filled(fill=rules("lvm.fill_limit"))
    return Storage("single-lvm", 1, None, "1 × single (LVM-thin)", raw, nominal, usable, needed, limited_by)


def drive_groups(pool: PoolLayout) -> DriveGroups:
    """Return the redundancy groups of a machine's drives in a pool; mixed drives are described by the largest."""
    width = 2 if pool.layout == "raid10" else pool.width
    count_tolerated = lvm.tolerated_raid_failures if pool.layout in lvm.RAID_LEVELS else zfs.tolerated_zfs_failures
    failures = 0 if pool.layout in ("osd", "lvm-thin") else count_tolerated(pool.layout, width)
    drive = max((drives.part for drives in pool.drives), key=lambda drive: drive.bytes)
    return DriveGroups(
        pool.drive_count // width, width, failures, drive.bytes, osd_kind(drive), total_count(pool.special)
    )


def drive_sets(components: Iterable[Component[Drive | BootDevice]], use: str) -> Iterator[DriveSet]:
    """Yield one record for each drive model, whether owned or bought."""
    counts: Counter[tuple[str, str, int]] = Counter()
    for drives in components:
        counts[drives.part.id, short_part_name(drives.part), drives.part.bytes] += drives.count
    return (DriveSet(part, name, use, count, size) for (part, name, size), count in counts.items())


def build_storage_system(array: StorageArray) -> StorageSystem:
    """Return a storage system with its drives, including hot spares."""
    drives = (drives for pool in array.pools for drives in drive_sets(pool.components, "raid"))
    return StorageSystem(array.chassis.part.id, short_part_name(array.chassis.part), tuple(drives))


def _figures_without_pools(cluster: ResolvedCluster, context: Context, ledger: Ledger) -> Storage:
    """Return the figures of the customer's storage system, or of storage that is missing or not described."""
    needed = _record_needed_bytes(context, ledger)
    shape = cluster.shape
    specified = cluster.hardware.storage_specified
    if (existing := cluster.external) is None or not specified:
        min_size = context.rules.whole("ceph.min_size") if shape.storage is StorageKind.CEPH else None
        limited_by = TOO_FEW_DRIVES if specified else Text("the storage is not specified")
        return Storage(
            shape.storage.value, shape.copies, min_size, "", 0, 0, 0, needed, limited_by, specified=specified
        )
    capacity = existing_capacity(existing, context)
    raw, nominal = (
        ledger.record_figure(key, title, "stated", "bytes", {"stated": (existing.usable, "bytes")})
        for key, title in (
            ("storage.raw_bytes", Text("Usable capacity as specified")),
            ("storage.nominal_bytes", Text("Nominal size: redundancy already deducted")),
        )
    )
    usable = record_capacity_calculations(capacity.calculations, ledger)["storage.usable_bytes"]
    return Storage("external", 1, None, existing.kind, raw, nominal, usable, needed, capacity.limited_by)
