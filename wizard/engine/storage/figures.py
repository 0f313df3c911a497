"""Storage figures of a chosen design, from raw to usable capacity, with their calculations."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from fractions import Fraction
from functools import partial

from wizard.engine.candidate import Candidate
from wizard.engine.capacity import ceph, external, lvm, zfs
from wizard.engine.compute.cores import osd_kind
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.storage.arrays import ARRAY_SHAPE, PopulatedArray
from wizard.engine.storage.hard_disks import check_hard_disk_pool
from wizard.engine.storage.iops import ceph_seconds_per_io, local_seconds_per_io
from wizard.engine.storage.options import context_for_medium, effective_readers_and_writers, replica_factor
from wizard.engine.storage.pools import DrivePool
from wizard.engine.topologies.requirements import best_existing_storage
from wizard.engine.topologies.spec import Shape, StorageKind
from wizard.model.assessment import DriveSet, Finding, Storage, StorageSystem
from wizard.model.calculation import Calculation, WholeFigure, rename_provenance
from wizard.model.failures import DriveGroups
from wizard.model.layout import CephHost, CephLayout, ReplicatedPool, ZfsLayout
from wizard.model.names import short_part_name
from wizard.model.pools import stated_medium, with_pool_name
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


def build_storage_figures(
    candidate: Candidate, context: Context, ledger: Ledger
) -> tuple[Storage, tuple[Finding, ...]]:
    """Return a design's storage figures, in total and per pool, and the layout's findings."""
    pools = (candidate.array or candidate.storage).pools
    if not pools:
        return _existing_storage_figures(context, ledger, _record_needed_bytes(context, ledger)), ()
    if len(pools) == 1:
        record, findings = _pool_figures(pools[0], candidate, context, ledger)
        return replace(
            record, medium="", flash_instead=False, pools=(record,), layout=_describe_layout((record,), candidate)
        ), findings
    records, all_findings = [], []
    for pool in pools:
        pool_ledger = Ledger(context.rules)
        record, findings = _pool_figures(pool, candidate, context_for_medium(pool.medium, context), pool_ledger)
        rename_key = partial(_pool_key, pool.medium)
        ledger.add_calculations(calculation.renamed(rename_key) for calculation in pool_ledger.calculations)
        records.append(
            replace(
                record,
                **{field: rename_provenance(getattr(record, field), rename_key) for field in (*_TOTAL_TITLES, "iops")},
            )
        )
        all_findings += [finding for finding in findings if finding not in all_findings]
    return _sum_pools(records, _describe_layout(records, candidate), ledger), tuple(all_findings)


def _describe_layout(pools: Sequence[Storage], candidate: Candidate) -> str:
    """Return the layout of all pools or, for external storage, its protocol."""
    return " + ".join(pool.layout for pool in pools) if candidate.array is None else candidate.array.part.protocol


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
    fullest = max(pools, key=lambda pool: Fraction(pool.needed_bytes, pool.usable_bytes))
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
        pools=tuple(pools),
    )


def _record_needed_bytes(context: Context, ledger: Ledger) -> int:
    return ledger.record_figure(
        "storage.needed_bytes",
        Text("VM data to be stored"),
        "disks",
        "bytes",
        {"disks": (context.demand.disk_bytes, "bytes")},
    )


def _pool_figures(
    pool: DrivePool, candidate: Candidate, context: Context, ledger: Ledger
) -> tuple[Storage, tuple[Finding, ...]]:
    needed = _record_needed_bytes(context, ledger)
    findings: tuple[Finding, ...] = ()
    shape = candidate.shape if candidate.array is None else ARRAY_SHAPE
    match shape.storage:
        case StorageKind.CEPH:
            record, findings = _ceph_figures(pool, candidate.shape, context, ledger, needed)
        case StorageKind.RAID:
            record = _raid_figures(pool, candidate.array, context, ledger, needed)
        case _:
            record, findings = _zfs_figures(pool, candidate.shape, context, ledger, needed)
    iops = _record_iops(pool, shape, candidate.array, context, ledger)
    if pool.medium == "disk":  # this data tolerates the IOPS cost of parity
        findings = tuple(finding for finding in findings if finding.rule != "zfs.mirror_ways")
    findings += tuple(check_hard_disk_pool(pool, shape.storage, iops, context, ledger))
    return replace(record, iops=iops, medium=pool.medium, flash_instead=pool.flash_instead), findings


def _record_iops(
    pool: DrivePool, shape: Shape, array: PopulatedArray | None, context: Context, ledger: Ledger
) -> int | None:
    """Return the planned IOPS of a pool, if IOPS are required or the pool uses hard disks."""
    if not context.demand.iops and pool.drive.kind != "hdd":
        return None
    if shape.storage is StorageKind.CEPH:
        seconds: BoundFormula | None = ceph_seconds_per_io(shape, pool.drive, pool.drives, context)
    else:
        seconds = local_seconds_per_io(pool.drive, *effective_readers_and_writers(shape, pool, context.rules), context)
    if seconds is None:
        return None
    title, formula = Text("Planned IOPS"), f"floor(1 / ({seconds.formula.text}))"
    inputs = dict(seconds.given)
    if array is not None:
        formula, inputs["controller"] = f"min(controller, {formula})", (array.part.iops, "iops")
    return ledger.record_figure("storage.iops", title, formula, "iops", inputs, **seconds.rules)


def build_ceph_layout(shape: Shape, pool: DrivePool, rules: Rulebook) -> CephLayout:
    """Return the layout of a hyper-converged design, as the capacity command takes it."""
    sites = [chr(ord("A") + site) for site in range(shape.failure_domains)]
    hosts = tuple(
        CephHost(
            name=f"node-{node + 1}",
            site=sites[node % shape.failure_domains] if shape.failure_domains > 1 else None,
            # OSDs that share a flash database drive fail together.
            osds=(pool.width * pool.drive.bytes,) * pool.groups,
        )
        for node in range(shape.nodes)
    )
    per_site = shape.copies // shape.failure_domains if shape.failure_domains > 1 else None
    return CephLayout(
        format="rackwright-layout/1",
        storage="ceph",
        hosts=hosts,
        pool=ReplicatedPool(copies=shape.copies, min_size=rules.whole("ceph.min_size"), copies_per_site=per_site),
        host_failures=shape.host_failures,
    )


def _ceph_figures(
    pool: DrivePool, shape: Shape, context: Context, ledger: Ledger, needed: int
) -> tuple[Storage, tuple[Finding, ...]]:
    pool_capacity = ceph.ceph_capacity(build_ceph_layout(shape, pool, context.rules), context.rules)
    results = _record_capacity_calculations(pool_capacity.calculations, ledger)
    result = Storage(
        kind="ceph-replicated",
        copies=shape.copies,
        min_size=context.rules.whole("ceph.min_size"),
        layout=f"{shape.nodes} × {pool.drives} OSD",
        raw_bytes=results["storage.raw_bytes"],
        nominal_bytes=results["storage.nominal_bytes"],
        usable_bytes=results["storage.usable_bytes"],
        needed_bytes=needed,
        limited_by=pool_capacity.limited_by,
    )
    findings = pool_capacity.findings
    if shape.sites > 1:
        # Recovery of a stretch cluster is reported per site, not per host.
        findings = tuple(finding for finding in findings if finding.rule != "ceph.capacity.spare_hosts")
    return result, findings


def _zfs_figures(
    pool: DrivePool, shape: Shape, context: Context, ledger: Ledger, needed: int
) -> tuple[Storage, tuple[Finding, ...]]:
    rules, single = context.rules, shape.storage is StorageKind.SINGLE
    pool_capacity = zfs.zfs_capacity(_build_zfs_layout(pool, rules, is_boot_drive=single), rules)
    node_results = ledger.add_calculations(
        calculation.renamed(lambda key: f"storage.node.{key.split('.')[-1]}")
        for calculation in pool_capacity.calculations
    )
    raw = ledger.record_figure(
        "storage.raw_bytes",
        Text("Raw capacity of all nodes"),
        "nodes * drives * drive",
        "bytes",
        {"nodes": (shape.nodes, "nodes"), "drives": (pool.drives, "drives"), "drive": (pool.drive.bytes, "bytes")},
    )
    nominal = ledger.record_figure(
        "storage.nominal_bytes",
        Text("Raw capacity divided by the replica count"),
        "floor(raw * data / (width * replicas))",
        "bytes",
        {
            "raw": raw,
            "data": (pool.data_drives, "drives"),
            "width": (pool.width, "drives"),
            "replicas": (shape.copies, "copies"),
        },
    )
    usable = ledger.record_figure(
        "storage.usable_bytes",
        Text("Usable capacity for VM data"),
        "floor(nodes * pool / held)",
        "bytes",
        {
            "nodes": (shape.nodes, "nodes"),
            "pool": node_results["storage.node.usable"],
            "held": (replica_factor(shape, context), "copies"),
        },
    )
    kind = "single-disk" if single else "zfs"
    arrangement = "1 × single" if single else f"{pool.groups} × {pool.layout} ({pool.width})"
    # A single disk was requested, so its lack of redundancy is a finding of the topology, not of the layout.
    findings = () if single else pool_capacity.findings
    return Storage(
        kind, shape.copies, None, arrangement, raw, nominal, usable, needed, pool_capacity.limited_by
    ), findings


def _build_zfs_layout(pool: DrivePool, rules: Rulebook, *, is_boot_drive: bool) -> ZfsLayout:
    """Return the ZFS layout of a node's pool, less the boot reserve if the node also boots from it."""
    return ZfsLayout.model_validate(
        {
            "format": "rackwright-layout/1",
            "storage": "zfs",
            "layout": pool.layout,
            "disks": pool.width,
            "vdevs": pool.groups,
            "disk": pool.drive.bytes - (rules.whole("zfs.boot.reserve") if is_boot_drive else 0),
            "volblocksize_kib": rules.whole("zfs.volblocksize_kib"),
        }
    )


def _raid_figures(
    pool: DrivePool, array: PopulatedArray | None, context: Context, ledger: Ledger, needed: int
) -> Storage:
    rules, data = context.rules, lvm.raid_data_drives(pool.layout, pool.drives, pool.groups)
    raw = ledger.record_figure(
        "storage.raw_bytes",
        Text("Raw capacity"),
        "drives * drive",
        "bytes",
        {"drives": (pool.drives, "drives"), "drive": (pool.drive.bytes, "bytes")},
    )
    nominal = ledger.record_figure(
        "storage.nominal_bytes",
        Text("RAID set capacity"),
        "data * drive",
        "bytes",
        {"data": (data, "drives"), "drive": (pool.drive.bytes, "bytes")},
    )
    layout = f"{pool.layout.upper()} ({pool.drives})"
    if pool.groups > 1:
        layout = f"{pool.layout.upper()} = {pool.groups} × RAID6 ({pool.width})"
    if array is not None:
        array_capacity = external.shared_storage_capacity(array.part.protocol, nominal, rules)
        usable = _record_capacity_calculations(array_capacity.calculations, ledger)["storage.usable_bytes"]
        return Storage(
            "external",
            1,
            None,
            layout,
            raw,
            nominal,
            usable,
            needed,
            array_capacity.limited_by,
            array=short_part_name(array.part),
        )
    results = _record_capacity_calculations(
        lvm.dedicated_thin_pool(data * pool.drive.bytes, rules).calculations, ledger
    )
    limited_by = Text("the thin pool is filled to {fill:percent}", fill=rules("lvm.fill_limit"))
    return Storage("lvm-thin", 1, None, layout, raw, nominal, results["storage.usable_bytes"], needed, limited_by)


def redundancy_groups(candidate: Candidate) -> tuple[DriveGroups, ...]:
    """Return the redundancy groups of each pool."""
    groups = []
    for pool in (candidate.array or candidate.storage).pools:
        width = 2 if pool.layout == "raid10" else pool.width
        count_tolerated = lvm.tolerated_raid_failures if pool.layout in lvm.RAID_LEVELS else zfs.tolerated_zfs_failures
        failures = 0 if candidate.shape.storage is StorageKind.CEPH else count_tolerated(pool.layout, width)
        drive = pool.drive
        groups.append(
            DriveGroups(pool.drives // width, width, failures, drive.bytes, osd_kind(drive), pool.special_count)
        )
    return tuple(groups)


def build_storage_system(array: PopulatedArray) -> StorageSystem:
    """Return a storage system with its billed drives."""
    drives = (
        DriveSet(pool.drive.id, short_part_name(pool.drive), "raid", pool.drives + array.spares, pool.drive.bytes)
        for pool in array.pools
    )
    return StorageSystem(array.part.id, short_part_name(array.part), tuple(drives))


def _existing_storage_figures(context: Context, ledger: Ledger, needed: int) -> Storage:
    existing = best_existing_storage(context)
    if existing is None:
        raise ValueError("there is no external storage")
    existing_capacity = external.shared_storage_capacity(
        existing.kind, existing.usable, context.rules, other_bytes=existing.other_data or 0
    )
    raw, nominal = (
        ledger.record_figure(key, title, "stated", "bytes", {"stated": (existing.usable, "bytes")})
        for key, title in (
            ("storage.raw_bytes", Text("Usable capacity as specified")),
            ("storage.nominal_bytes", Text("Nominal size: redundancy already deducted")),
        )
    )
    usable = _record_capacity_calculations(existing_capacity.calculations, ledger)["storage.usable_bytes"]
    return Storage("external", 1, None, existing.kind, raw, nominal, usable, needed, existing_capacity.limited_by)


def _record_capacity_calculations(calculations: tuple[Calculation, ...], ledger: Ledger) -> dict[str, WholeFigure]:
    """Record a capacity module's calculations under the keys of the matching design fields."""
    names = {"raw": "raw_bytes", "nominal": "nominal_bytes", "usable": "usable_bytes"}

    def design_key(key: str) -> str:
        last = key.split(".")[-1].removesuffix("_bytes")
        return f"storage.{names.get(last, last)}"

    return ledger.add_calculations(calculation.renamed(design_key) for calculation in calculations)
