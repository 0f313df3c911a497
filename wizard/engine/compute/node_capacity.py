"""The cores and memory that a node leaves for guests after the host's own needs."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from wizard.engine.calculation.formula import BoundFormula
from wizard.engine.capacity import lvm_raid, zfs
from wizard.engine.cluster.resolved import Resources
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.cores import GUEST_CORES_FORMULA, reserved_threads
from wizard.engine.compute.memory import guest_memory, reserved_memory
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.node_group import NodeGroup, PoolLayout
from wizard.model.values.rulebook import Rulebook


class HostReservation(NamedTuple):
    """The threads and memory [bytes] of a node that are reserved for the host."""

    threads: BoundFormula
    memory: BoundFormula


def host_reservation(
    shape: Shape, group: NodeGroup, rules: Rulebook, memory_bytes: int | None = None
) -> HostReservation:
    """Return what a node reserves for the host, with its own memory or with ``memory_bytes``.

    OSDs of mixed kinds all count as the most demanding one.
    """
    storage = shape.storage
    osds = [(_most_demanding_drive(pool), pool.drive_count) for pool in group.pools]
    zfs_bytes = sum(local_pool_size(storage, pool, rules).pool_bytes for pool in group.pools)
    drives = sum(pool.drive_count for pool in group.pools)
    return HostReservation(
        reserved_threads(shape, osds),
        reserved_memory(storage, drives, zfs_bytes, memory_bytes or group.memory_bytes),
    )


def _most_demanding_drive(pool: PoolLayout) -> Drive:
    """Return a pool's first NVMe drive, or else its first drive."""
    for drives in pool.drives:
        if drives.part.kind == "nvme":
            return drives.part
    return pool.drives[0].part


def node_capacity(shape: Shape, group: NodeGroup, context: Context) -> Resources:
    """Return the cores and memory [bytes] of one node that are available to guests."""
    rules = context.rules
    share = context.core_share(group.cpu_name, group.core_share)
    host = host_reservation(shape, group, rules)
    threads = host.threads.value(rules)
    memory = host.memory.value(rules)
    cores = GUEST_CORES_FORMULA(threads=group.threads or 1, cores=group.cores * share, reserved=threads)
    return Resources(cores, guest_memory(group.memory_bytes, memory, rules))


class LocalPoolSize(NamedTuple):
    """The size of a node's ZFS pool (0 without ZFS) and the capacity available to guests."""

    pool_bytes: int
    usable_bytes: int


def vdev_sizes(storage: StorageKind, pool: PoolLayout, rules: Rulebook) -> Counter[int]:
    """Return the number of vdevs by the size that each of their drives contributes [bytes].

    A vdev uses as much of each drive as its smallest has. A single disk also holds the system.
    """
    reserve = rules.whole("zfs.boot.reserve")
    sizes = [size for size in pool.sizes if size > 2 * reserve]
    if storage is StorageKind.SINGLE:
        return Counter(size - reserve for size in sizes[:1])
    # The sizes are in descending order, so the last drive of each vdev is its smallest.
    return Counter(sizes[pool.width - 1 :: pool.width])


def raid_set_bytes(pool: PoolLayout) -> tuple[int, int]:
    """Return the data drives of a RAID set and the size that each contributes [bytes]; none if it is incomplete."""
    drives = pool.groups * pool.width
    if not drives:
        return 0, pool.sizes[-1]
    smallest_size = pool.sizes[drives - 1]
    if pool.layout == "raid60":
        return lvm_raid.raid_data_drives(pool.layout, drives, pool.groups), smallest_size
    return pool.groups * lvm_raid.raid_data_drives(pool.layout, pool.width), smallest_size


def local_pool_size(storage: StorageKind, pool: PoolLayout, rules: Rulebook) -> LocalPoolSize:
    """Return the size of a node's pool under ZFS or LVM-thin [bytes]; nothing for Ceph."""
    if storage is StorageKind.RAID:
        data_drives, size = raid_set_bytes(pool)
        if not data_drives:
            return LocalPoolSize(0, 0)
        return LocalPoolSize(0, lvm_raid.dedicated_thin_pool(data_drives * size, rules).usable_bytes)
    if pool.layout == "lvm-thin":
        return LocalPoolSize(0, lvm_raid.system_drive_thin_pool(pool.sizes[0], rules).usable_bytes)
    if storage not in (StorageKind.ZFS, StorageKind.SINGLE):
        return LocalPoolSize(0, 0)
    block = rules.whole("zfs.volblocksize_kib")
    vdevs = [
        zfs.zfs_pool_sizes(pool.layout, pool.width, number, size, block, rules)
        for size, number in vdev_sizes(storage, pool, rules).items()
    ]
    return LocalPoolSize(sum(sizes.pool_bytes for sizes in vdevs), sum(sizes.usable_bytes for sizes in vdevs))
