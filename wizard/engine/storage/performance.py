"""The planned speed of a cluster's pools: operations per second and the write rate of a restore."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula, compile_formula
from wizard.engine.cluster.resolved import ClusterPool, ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.node_capacity import raid_set_bytes
from wizard.engine.requirements.context import Context
from wizard.engine.storage.drive_selection import zfs_data_drives
from wizard.engine.storage.iops import ceph_seconds_per_io, local_seconds_per_io, raid_effective_writers
from wizard.engine.storage.pool_capacity import pool_contexts
from wizard.model.values.units import MB, floor_exact


def planned_iops(cluster: ResolvedCluster, pool: ClusterPool, context: Context) -> BoundFormula | None:
    """Return the operations per second that a pool is planned to serve; None if its drives are not rated."""
    seconds = _seconds_per_io(cluster, pool, context)
    if seconds is None:
        return None
    formula = f"floor(1 / ({seconds.formula.text}))"
    inputs = dict(seconds.given)
    array = cluster.hardware.array
    if array is not None:
        formula = f"min(controller, {formula})"
        inputs["controller"] = (array.chassis.part.iops, "iops")
    return BoundFormula(compile_formula(formula), inputs, **seconds.rules)


def _seconds_per_io(cluster: ResolvedCluster, pool: ClusterPool, context: Context) -> BoundFormula | None:
    shape = cluster.shape
    drive = pool.slowest_drive
    if shape.storage is StorageKind.CEPH:
        return ceph_seconds_per_io(shape, drive, pool.drives_per_machine, context)
    groups = sum(machines * drives.groups for machines, drives in pool.members)
    if not groups:
        return None
    if pool.first.layout.startswith("raidz"):
        # A parity group reads and writes as fast as one of its drives, regardless of its width.
        return local_seconds_per_io(drive, groups, groups, context)
    readers = sum(machines * drives.groups * drives.width for machines, drives in pool.members)
    if pool.first.layout in ("mirror", "lvm-thin"):
        return local_seconds_per_io(drive, readers, groups, context)
    writers = groups * raid_effective_writers(pool.first.layout, pool.first.width, context.rules)
    return local_seconds_per_io(drive, readers, writers, context)


def restore_write_rate(cluster: ResolvedCluster, context: Context) -> int | None:
    """Return the rate at which all guest data can be rewritten [bytes/s], or None if unknown.

    Several pools are written in parallel, so the slowest one sets the time.
    """
    rates = {pool.medium: _pool_write_rate(cluster, pool) for pool in cluster.node_pools}
    if not rates or 0 in rates.values():
        return None
    if len(rates) == 1:
        return next(iter(rates.values()))
    contexts = pool_contexts(cluster, context)
    sizes = {medium: pool_context.demand.disk_bytes for medium, pool_context in contexts.items()}
    seconds = max(Fraction(sizes[medium], rate) for medium, rate in rates.items())
    if not seconds:
        return None
    return floor_exact(sum(sizes.values()) / seconds)


def _pool_write_rate(cluster: ResolvedCluster, pool: ClusterPool) -> int:
    """Return a pool's sequential write rate [bytes/s]; 0 if unknown."""
    rate = (pool.slowest_drive.write_mb_s or 0) * MB
    if cluster.shape.storage is StorageKind.CEPH:
        return pool.drive_count * rate // cluster.shape.copies
    if cluster.shape.storage is StorageKind.RAID:
        data_drives, _ = raid_set_bytes(pool.first)
        return data_drives * rate
    data_drives = 0
    for machines, drives in pool.members:
        data_drives += machines * drives.groups * zfs_data_drives(drives.layout, drives.width)
    return data_drives * rate
