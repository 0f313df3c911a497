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
from wizard.engine.demand.formula import Amount
from wizard.engine.demand.ledger import Ledger
from wizard.engine.storage import options as choice
from wizard.engine.storage.arrays import INSIDE, Filled
from wizard.engine.storage.hard_disks import remarks
from wizard.engine.storage.iops import ceph_seconds, local_seconds
from wizard.engine.storage.pools import Pool
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.engine.topologies.requirements import store
from wizard.model.assessment import DriveSet, Finding, Storage, StorageSystem
from wizard.model.calculation import Calculation, WholeFigure, renamed
from wizard.model.failures import DriveGroups
from wizard.model.layout import CephHost, CephLayout, ReplicatedPool, ZfsLayout
from wizard.model.names import POOLS, called
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


def storage(candidate: Candidate, context: Context, ledger: Ledger) -> tuple[Storage, tuple[Finding, ...]]:
    """Return a design's storage figures, in total and per pool, and the layout's findings."""
    pools = (candidate.array or candidate.storage).pools
    if not pools:
        return _external(context, ledger, _needed(context, ledger)), ()
    if len(pools) == 1:
        found, findings = _of_pool(pools[0], candidate, context, ledger)
        return replace(found, medium="", pools=(found,), layout=_layout_of((found,), candidate)), findings
    records, remarks = [], []
    for pool in pools:
        own = Ledger(context.rules)
        found, findings = _of_pool(pool, candidate, choice.of_medium(pool.medium, context), own)
        name = partial(_in_pool, pool.medium)
        ledger.add(one.renamed(name) for one in own.calculations)
        records.append(replace(found, **{each: renamed(getattr(found, each), name) for each in (*_SUMS, "iops")}))
        remarks += [one for one in findings if one not in remarks]
    return _together(records, _layout_of(records, candidate), ledger), tuple(remarks)


def _layout_of(pools: Sequence[Storage], candidate: Candidate) -> str:
    """Return the layout of all pools or, for external storage, its protocol."""
    return " + ".join(one.layout for one in pools) if candidate.array is None else candidate.array.part.protocol


def _in_pool(medium: str, key: str) -> str:
    return key.replace("storage.", f"storage.{medium}.", 1)


_SUMS = {
    "raw_bytes": Text("Raw capacity of all pools"),
    "nominal_bytes": Text("Capacity of all pools, net of redundancy"),
    "usable_bytes": Text("Usable capacity of all pools"),
    "needed_bytes": Text("VM data to be stored"),
}


def _together(pools: list[Storage], layout: str, ledger: Ledger) -> Storage:
    """Return the totals of all pools, with the limiting factor of the fullest one."""
    sums = {
        name: ledger.figure(
            f"storage.{name}", title, "sum(pools)", "bytes", {"pools": ([getattr(one, name) for one in pools], "bytes")}
        )
        for name, title in _SUMS.items()
    }
    tightest = max(pools, key=lambda one: Fraction(one.needed_bytes, one.usable_bytes))
    return replace(
        tightest,
        limited_by=Text("{pool}: {limit}", pool=POOLS[tightest.medium], limit=tightest.limited_by),
        raw_bytes=sums["raw_bytes"],
        nominal_bytes=sums["nominal_bytes"],
        usable_bytes=sums["usable_bytes"],
        needed_bytes=sums["needed_bytes"],
        copies=min(one.copies for one in pools),
        layout=layout,
        iops=None,
        medium="",
        pools=tuple(pools),
    )


def _needed(context: Context, ledger: Ledger) -> int:
    return ledger.figure(
        "storage.needed_bytes",
        Text("VM data to be stored"),
        "disks",
        "bytes",
        {"disks": (context.demand.disk_bytes, "bytes")},
    )


def _of_pool(pool: Pool, candidate: Candidate, context: Context, ledger: Ledger) -> tuple[Storage, tuple[Finding, ...]]:
    needed = _needed(context, ledger)
    findings: tuple[Finding, ...] = ()
    shape = candidate.shape if candidate.array is None else INSIDE
    match shape.storage:
        case StorageKind.CEPH:
            found, findings = _ceph(pool, candidate.shape, context, ledger, needed)
        case StorageKind.RAID:
            found = _raid(pool, candidate.array, context, ledger, needed)
        case _:
            found, findings = _zfs(pool, candidate.shape, context, ledger, needed)
    iops = _iops(pool, shape, candidate.array, context, ledger)
    if pool.medium == "disk":  # this data tolerates the IOPS cost of parity
        findings = tuple(one for one in findings if one.rule != "zfs.mirror_ways")
    findings += tuple(remarks(pool, shape.storage, iops, context, ledger))
    return replace(found, iops=iops, medium=pool.medium), findings


def _iops(pool: Pool, shape: Shape, array: Filled | None, context: Context, ledger: Ledger) -> int | None:
    """Return the planned IOPS of a pool, if IOPS are required or the pool uses hard disks."""
    if not context.demand.iops and pool.drive.kind != "hdd":
        return None
    if shape.storage is StorageKind.CEPH:
        seconds: Amount | None = ceph_seconds(shape, pool.drive, pool.drives, context)
    else:
        seconds = local_seconds(pool.drive, *choice.readers_and_writers(shape, pool, context.rules), context)
    if seconds is None:
        return None
    title, formula = Text("Planned IOPS"), f"floor(1 / ({seconds.formula.text}))"
    given = dict(seconds.given)
    if array is not None:
        formula, given["controller"] = f"min(controller, {formula})", (array.part.iops, "iops")
    return ledger.figure("storage.iops", title, formula, "iops", given, **seconds.rules)


def ceph_layout(shape: Shape, pool: Pool, rules: Rulebook) -> CephLayout:
    """Return the layout of a hyper-converged design, as the capacity command takes it."""
    sites = [chr(ord("A") + site) for site in range(shape.domains)]
    hosts = tuple(
        CephHost(
            name=f"node-{node + 1}",
            site=sites[node % shape.domains] if shape.domains > 1 else None,
            # OSDs that share a flash database drive fail together.
            osds=(pool.width * pool.drive.bytes,) * pool.groups,
        )
        for node in range(shape.nodes)
    )
    per_site = shape.copies // shape.domains if shape.domains > 1 else None
    return CephLayout(
        format="rackwright-layout/1",
        storage="ceph",
        hosts=hosts,
        pool=ReplicatedPool(copies=shape.copies, min_size=rules.whole("ceph.min_size"), copies_per_site=per_site),
        host_failures=shape.host_failures,
    )


def _ceph(
    pool: Pool, shape: Shape, context: Context, ledger: Ledger, needed: int
) -> tuple[Storage, tuple[Finding, ...]]:
    held = ceph.capacity(ceph_layout(shape, pool, context.rules), context.rules)
    found = _added(held.calculations, ledger)
    result = Storage(
        kind="ceph-replicated",
        copies=shape.copies,
        min_size=context.rules.whole("ceph.min_size"),
        layout=f"{shape.nodes} × {pool.drives} OSD",
        raw_bytes=found["storage.raw_bytes"],
        nominal_bytes=found["storage.nominal_bytes"],
        usable_bytes=found["storage.usable_bytes"],
        needed_bytes=needed,
        limited_by=held.limited_by,
    )
    findings = held.findings
    if shape.sites > 1:
        # Recovery of a stretch cluster is reported per site, not per host.
        findings = tuple(one for one in findings if one.rule != "ceph.capacity.spare_hosts")
    return result, findings


def _zfs(
    pool: Pool, shape: Shape, context: Context, ledger: Ledger, needed: int
) -> tuple[Storage, tuple[Finding, ...]]:
    rules, single = context.rules, shape.storage is StorageKind.SINGLE
    held = zfs.capacity(_layout(pool, rules, boots=single), rules)
    node = ledger.add(one.renamed(lambda key: f"storage.node.{key.split('.')[-1]}") for one in held.calculations)
    raw = ledger.figure(
        "storage.raw_bytes",
        Text("Raw capacity of all nodes"),
        "nodes * drives * drive",
        "bytes",
        {"nodes": (shape.nodes, "nodes"), "drives": (pool.drives, "drives"), "drive": (pool.drive.bytes, "bytes")},
    )
    nominal = ledger.figure(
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
    usable = ledger.figure(
        "storage.usable_bytes",
        Text("Usable capacity for VM data"),
        "floor(nodes * pool / held)",
        "bytes",
        {
            "nodes": (shape.nodes, "nodes"),
            "pool": node["storage.node.usable"],
            "held": (choice.replica_factor(shape, context), "copies"),
        },
    )
    kind = "single-disk" if single else "zfs"
    arrangement = "1 × single" if single else f"{pool.groups} × {pool.layout} ({pool.width})"
    # A single disk was requested, so its lack of redundancy is a finding of the topology, not of the layout.
    findings = () if single else held.findings
    return Storage(kind, shape.copies, None, arrangement, raw, nominal, usable, needed, held.limited_by), findings


def _layout(pool: Pool, rules: Rulebook, *, boots: bool) -> ZfsLayout:
    """Return the ZFS layout of a node's pool, less the boot reserve if the node also boots from it."""
    return ZfsLayout.model_validate(
        {
            "format": "rackwright-layout/1",
            "storage": "zfs",
            "layout": pool.layout,
            "disks": pool.width,
            "vdevs": pool.groups,
            "disk": pool.drive.bytes - (rules.whole("zfs.boot.reserve") if boots else 0),
            "volblocksize_kib": rules.whole("zfs.volblocksize_kib"),
        }
    )


def _raid(pool: Pool, array: Filled | None, context: Context, ledger: Ledger, needed: int) -> Storage:
    rules, data = context.rules, lvm.data_drives(pool.layout, pool.drives, pool.groups)
    raw = ledger.figure(
        "storage.raw_bytes",
        Text("Raw capacity"),
        "drives * drive",
        "bytes",
        {"drives": (pool.drives, "drives"), "drive": (pool.drive.bytes, "bytes")},
    )
    nominal = ledger.figure(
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
        held = external.usable(array.part.protocol, nominal, rules)
        usable = _added(held.calculations, ledger)["storage.usable_bytes"]
        return Storage(
            "external", 1, None, layout, raw, nominal, usable, needed, held.limited_by, array=called(array.part)
        )
    found = _added(lvm.data_pool(data * pool.drive.bytes, rules).calculations, ledger)
    limited = Text("the thin pool is filled to {fill:percent}", fill=rules("lvm.fill_limit"))
    return Storage("lvm-thin", 1, None, layout, raw, nominal, found["storage.usable_bytes"], needed, limited)


def drive_groups(candidate: Candidate) -> tuple[DriveGroups, ...]:
    """Return the redundancy groups of each pool."""
    found = []
    for pool in (candidate.array or candidate.storage).pools:
        width = 2 if pool.layout == "raid10" else pool.width
        tolerated = lvm.tolerated if pool.layout in lvm.LEVELS else zfs.tolerated
        spare = 0 if candidate.shape.storage is StorageKind.CEPH else tolerated(pool.layout, width)
        drive = pool.drive
        found.append(DriveGroups(pool.drives // width, width, spare, drive.bytes, osd_kind(drive), pool.specials))
    return tuple(found)


def storage_system(array: Filled) -> StorageSystem:
    """Return a storage system with its billed drives."""
    drives = (
        DriveSet(pool.drive.id, called(pool.drive), "raid", pool.drives + array.spares, pool.drive.bytes)
        for pool in array.pools
    )
    return StorageSystem(array.part.id, called(array.part), tuple(drives))


def _external(context: Context, ledger: Ledger, needed: int) -> Storage:
    existing = store(context)
    if existing is None:
        raise ValueError("there is no external storage")
    held = external.usable(existing.kind, existing.usable, context.rules, other_bytes=existing.other_data or 0)
    raw, nominal = (
        ledger.figure(key, title, "stated", "bytes", {"stated": (existing.usable, "bytes")})
        for key, title in (
            ("storage.raw_bytes", Text("Usable capacity as specified")),
            ("storage.nominal_bytes", Text("Nominal size: redundancy already deducted")),
        )
    )
    usable = _added(held.calculations, ledger)["storage.usable_bytes"]
    return Storage("external", 1, None, existing.kind, raw, nominal, usable, needed, held.limited_by)


def _added(calculations: tuple[Calculation, ...], ledger: Ledger) -> dict[str, WholeFigure]:
    """Record a capacity module's calculations under the keys of the matching design fields."""
    names = {"raw": "raw_bytes", "nominal": "nominal_bytes", "usable": "usable_bytes"}

    def name(key: str) -> str:
        last = key.split(".")[-1].removesuffix("_bytes")
        return f"storage.{names.get(last, last)}"

    return ledger.add(one.renamed(name) for one in calculations)
