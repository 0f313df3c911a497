"""Change the number or model of the data drives, and the replicas."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from wizard.engine.cluster.shape import StorageKind
from wizard.engine.completion.pools import resize_pool
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.machines import fit_nodes
from wizard.engine.storage.pool_capacity import pool_capacities
from wizard.engine.topologies import SPEC_BY_TOPOLOGY, erasure
from wizard.engine.upgrade_search.inventory import largest_layout
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.labels.pin_table import DRIVE_KIND_LABELS, data_pools
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.erasure import NO_ERASURE, chunks_of
from wizard.model.parts.node_group import MAX_POOL_DRIVES, Drives, PoolLayout, StorageMedium, total_count
from wizard.model.parts.server_options import options_for
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def _first_pool(edit: ClusterEdit, medium: StorageMedium | None = None) -> PoolLayout:
    pools = [pool for pool in data_pools(edit.cluster) if medium in (None, pool.medium)]
    if not pools:
        raise InputFault(Text("The VMs use the existing storage system."))
    return pools[0]


def _with_pool(edit: ClusterEdit, old: PoolLayout, new: PoolLayout, pin: str) -> ClusterEdit:
    def replaced(pools: tuple[PoolLayout, ...]) -> tuple[PoolLayout, ...]:
        return tuple(new if pool.medium == old.medium else pool for pool in pools)

    if (array := edit.cluster.array) is not None:
        return edit.with_cluster(edit.cluster.changed(array=array.changed(pools=replaced(array.pools))))
    return fit_nodes(edit.with_new_nodes(lambda group: group.changed(pools=replaced(group.pools))), edit, pin)


def _fewest_drives(edit: ClusterEdit, pool: PoolLayout) -> int:
    """Return the drives that must stay: those that are owned or included, and one group with redundancy."""
    fixed = total_count(drives for drives in pool.drives if drives.owned)
    fixed = max(fixed, edit.nodes.included_parts()[pool.drives[-1].part.id])
    return max(fixed, pool.width if pool.layout == "mirror" else 1)


def _resized(edit: ClusterEdit, pool: PoolLayout, count: int) -> PoolLayout | None:
    if not _fewest_drives(edit, pool) <= count <= MAX_POOL_DRIVES - total_count((*pool.special, *pool.spares)):
        return None
    resized = resize_pool(pool, count, edit.context.rules)
    if resized is None or resized.drive_count != count:
        return None
    loses_parity = pool.layout.startswith("raidz") and resized.layout != pool.layout
    return None if loses_parity else resized


def drive_steps(edit: ClusterEdit, direction: int, medium: StorageMedium | None = None) -> Iterator[int]:
    """Yield the nearest number of drives beyond the current one that forms complete groups."""
    pool = _first_pool(edit, medium)
    counts = (pool.drive_count + direction * step for step in range(1, pool.width + pool.groups + 2))
    if (count := next((count for count in counts if _resized(edit, pool, count)), None)) is None:
        if direction > 0:
            raise InputFault(Text("The RAID set cannot have more than {n:drive|drives}.", n=pool.drive_count))
        raise InputFault(Text("This pool needs at least {n:drive|drives}.", n=pool.drive_count))
    yield count


def set_drive_count(edit: ClusterEdit, count: int, medium: StorageMedium | None = None) -> ClusterEdit:
    """Return the nodes, or their new storage system, with this many data drives in a pool; by default the first."""
    pool = _first_pool(edit, medium)
    if edit.resolved.shape.storage is StorageKind.SINGLE:
        raise InputFault(Text("This topology has one drive. Choose one with ZFS or RAID for more."))
    if (resized := _resized(edit, pool, count)) is None:
        raise InputFault(Text("{n:drive does|drives do} not form complete groups in this pool.", n=count))
    return _with_pool(edit, pool, resized, "drives_per_node")


def set_drive(edit: ClusterEdit, drive: Drive) -> ClusterEdit:
    """Return the nodes with another model in the pool that it suits, or else in the first one."""
    medium: StorageMedium = "disk" if drive.kind == "hdd" else "flash"
    pool = edit.nodes.pool(medium) or _first_pool(edit)
    drives = (Drives(part=drive, count=pool.drive_count),)
    if (pool.drives[-1].part.kind == "hdd") == (drive.kind == "hdd"):
        spares = tuple(Drives(part=drive, count=spare.count) for spare in pool.spares)
        changed = pool.model_copy(update={"drives": drives, "spares": spares})
    else:
        changed = largest_layout(edit.resolved.shape.storage, medium, drives, edit.context, uses_all=True)
    return _with_pool(edit, pool, changed, "drive")


def set_sufficient_drives(edit: ClusterEdit, drive: Drive) -> ClusterEdit:
    """Return the nodes with another model, and with more of it if the data would otherwise no longer fit."""
    changed = set_drive(edit, drive)
    if _lacks_capacity(edit):
        return changed
    medium: StorageMedium = "disk" if drive.kind == "hdd" else "flash"
    grown = changed
    try:
        while _lacks_capacity(grown):
            grown = set_drive_count(grown, next(drive_steps(grown, 1, medium)), medium)
    except InputFault:  # No number of them fits, which the design reports.
        return changed
    return grown if grown.nodes.chassis == changed.nodes.chassis else changed


def _lacks_capacity(edit: ClusterEdit) -> bool:
    pools = pool_capacities(edit.resolved, edit.context)
    return pools is not None and bool(pools.shortfall(edit.context.demand))


def set_drive_kind(edit: ClusterEdit, kind: str) -> ClusterEdit:
    """Return the nodes with the cheapest drives of a kind that are as large as their own, or else the largest.

    The seller's own drives come first, if the same server takes enough of them.
    """
    pool = _first_pool(edit)
    size = pool.drives[-1].part.bytes
    drives = [drive for drive in options_for(edit.context.catalogue, edit.nodes.model).drives if drive.kind == kind]
    if not drives:
        raise InputFault(Text("The catalogue has no {kind}.", kind=DRIVE_KIND_LABELS[kind]))
    drives.sort(key=lambda drive: (max(0, size - drive.bytes), drive.cents))
    own = next((drive for drive in drives if edit.context.catalogue.is_listed_by_vendor(drive)), None)
    if own is not None and own is not drives[0]:
        with suppress(InputFault):
            changed = _with_raw_bytes(set_drive(edit, own), own, size * pool.drive_count)
            if changed.nodes.chassis == edit.nodes.chassis:
                return changed
    return set_drive(edit, drives[0])


def _with_raw_bytes(edit: ClusterEdit, drive: Drive, raw_bytes: int) -> ClusterEdit:
    """Return the nodes with enough drives of their model for a raw capacity each; raise InputFault at the limit."""
    medium = next(pool.medium for pool in data_pools(edit.cluster) if pool.drives[-1].part.bytes == drive.bytes)
    while _first_pool(edit, medium).drive_count * drive.bytes < raw_bytes:
        edit = set_drive_count(edit, next(drive_steps(edit, 1, medium)), medium)
    return edit


def set_single_drive(edit: ClusterEdit, storage: str) -> ClusterEdit:
    """Return the node with ZFS or LVM-thin on its only drive."""
    if edit.resolved.shape.storage is not StorageKind.SINGLE:
        raise InputFault(Text("This choice exists only for a node with a single drive."))
    pool = _first_pool(edit)
    changed = pool.model_copy(update={"layout": "mirror" if storage == "zfs" else storage})
    return _with_pool(edit, pool, changed, "single_drive")


def set_copies(edit: ClusterEdit, copies: int) -> ClusterEdit:
    """Return the cluster with this many replicas."""
    cluster = edit.cluster
    shape = edit.resolved.shape
    rules = edit.context.rules
    if not shape.has_adjustable_copies:
        text = Text("{topology} has a fixed number of replicas here.", topology=TOPOLOGY_LABELS[cluster.topology])
        raise InputFault(text)
    planned = SPEC_BY_TOPOLOGY[cluster.topology].build_shape(edit.context, cluster.topology, cluster.nodes).copies
    if copies < min(cluster.copies, fewest := max(1, planned - rules.whole("choice.copies_fewer"))):
        raise InputFault(Text("The planned failures require at least {n:replica|replicas}.", n=fewest))
    if copies > cluster.nodes:
        raise InputFault(Text("Each replica needs its own node; the cluster has {n}.", n=cluster.nodes))
    if shape.storage is StorageKind.CEPH and copies > (most := rules.whole("ceph.copies_maximum")):
        raise InputFault(Text("A Ceph pool has at most {n:replica|replicas}.", n=most))
    return edit.with_cluster(cluster.changed(copies=copies))


def set_erasure(edit: ClusterEdit, profile: str) -> ClusterEdit:
    """Return the cluster with an erasure-coded pool on the same drives, or without one."""
    cluster = edit.cluster
    context = edit.context
    if profile == NO_ERASURE:
        if context.answers.guests.asks_for_erasure:
            raise InputFault(Text("Some VMs ask for erasure coding: change their protection under Workload."))
        return edit.with_cluster(cluster.changed(erasure=None))
    chunks = chunks_of(profile)
    reason = erasure.profile_reason(chunks, cluster.topology, cluster.rooms, context)
    if reason := reason or erasure.node_count_reason(chunks, cluster.nodes, context):
        raise InputFault(reason.text)
    if not context.demand.coded.data:
        text = Text("No VM is large and quiet enough. Choose erasure coding for single VMs under Workload.")
        raise InputFault(text)
    return edit.with_cluster(cluster.changed(erasure=profile))
