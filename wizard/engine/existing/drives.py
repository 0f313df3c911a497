"""Usable capacity of mixed drives in heterogeneous servers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import lru_cache
from typing import Any, NamedTuple

from wizard.engine.capacity import ceph, lvm, zfs
from wizard.engine.demand.context import Context
from wizard.engine.storage.options import replica_factor
from wizard.engine.storage.pools import StorageMedium
from wizard.engine.topologies.spec import Shape, StorageKind
from wizard.model.catalogue import Drive
from wizard.model.layout import CephCapacity, CephHost, CephLayout, ReplicatedPool
from wizard.model.project import Server
from wizard.model.rulebook import Rulebook
from wizard.model.units import floor_exact

_PLACEHOLDER_FIELDS: dict[StorageMedium, dict[str, Any]] = {"flash": {"kind": "sata-ssd"}, "disk": {"kind": "hdd"}}
PLACEHOLDER_DRIVES = {medium: Drive.model_construct(**fields) for medium, fields in _PLACEHOLDER_FIELDS.items()}
"""A drive per medium. Only the medium of an existing drive is known, so flash counts as the slower kind."""


def drive_sizes(server: Server, medium: StorageMedium) -> tuple[int, ...]:
    """Return a server's drive sizes [bytes], largest first; drives of unspecified kind count as flash."""
    matching = (drives for drives in server.drives if (drives.kind or "flash") == medium)
    return tuple(sorted((drives.size for drives in matching for _ in range(drives.count)), reverse=True))


def pool_usable_bytes(shape: Shape, servers: Sequence[Server], medium: StorageMedium, context: Context) -> int:
    """Return the guest data that all drives of a medium can safely hold [bytes]."""
    if shape.storage is StorageKind.CEPH:
        capacity = existing_ceph_capacity(shape, servers, medium, context.rules)
        return 0 if capacity is None else capacity.usable_bytes
    node_bytes = [
        local_pool_bytes(shape.storage, server, medium, context).usable_bytes
        for server in servers
        for _ in range(server.count)
    ]
    return floor_exact(ceph.replicated_bound(node_bytes, shape.copies) * shape.copies / replica_factor(shape, context))


def usable_bytes_upper_bound(shape: Shape, servers: Sequence[Server], medium: StorageMedium, context: Context) -> int:
    """Return a fast upper bound for :func:`pool_usable_bytes`."""
    if shape.storage is not StorageKind.CEPH:
        return pool_usable_bytes(shape, servers, medium, context)
    raw = sorted(sum(drive_sizes(server, medium)) for server in servers for _ in range(server.count))
    after_host_loss = raw[:-1] if shape.failure_domains == 1 and sum(map(bool, raw)) > shape.copies else raw
    return floor_exact(ceph.replicated_bound(after_host_loss, shape.copies) * context.rules("ceph.full.nearfull"))


def existing_ceph_capacity(
    shape: Shape, servers: Sequence[Server], medium: StorageMedium, rules: Rulebook
) -> CephCapacity | None:
    """Return the capacity of the Ceph pool of one device class, or None without such drives."""
    nodes = [server for server in servers for _ in range(server.count)]
    hosts = tuple(
        (str(server.site if shape.sites > 1 else index % shape.failure_domains), osds)
        for index, server in enumerate(nodes)
        if (osds := drive_sizes(server, medium))
    )
    return (
        _cached_ceph_capacity(hosts, shape.copies, shape.failure_domains, shape.host_failures, rules) if hosts else None
    )


@lru_cache(maxsize=1024)
def _cached_ceph_capacity(
    hosts: tuple[tuple[str, tuple[int, ...]], ...], copies: int, domains: int, failures: int, rules: Rulebook
) -> CephCapacity:
    layout = CephLayout(
        format="rackwright-layout/1",
        storage="ceph",
        hosts=tuple(
            CephHost.model_construct(name=str(n), site=site, osds=osds) for n, (site, osds) in enumerate(hosts, start=1)
        ),
        pool=ReplicatedPool(copies=copies, copies_per_site=copies // domains if domains > 1 else None),
        host_failures=failures,
    )
    return ceph.ceph_capacity(layout, rules)


class LocalPoolSize(NamedTuple):
    """The size of a server's ZFS pool (0 without ZFS) and the capacity available to guests."""

    pool_bytes: int
    usable_bytes: int


def local_pool_bytes(storage: StorageKind, server: Server, medium: StorageMedium, context: Context) -> LocalPoolSize:
    """Return the size of a server's ZFS pool and the capacity available to guests [bytes]."""
    if storage in (StorageKind.CEPH, StorageKind.EXTERNAL):
        return LocalPoolSize(0, 0)
    eligible = tuple(size for size in drive_sizes(server, medium) if size > 2 * context.rules("zfs.boot.reserve"))
    return (
        _cached_local_pool_bytes(storage, eligible, medium, max(1, context.answers.disk_failures), context.rules)
        if eligible
        else LocalPoolSize(0, 0)
    )


@lru_cache(maxsize=4096)
def _cached_local_pool_bytes(
    storage: StorageKind, drives: tuple[int, ...], medium: StorageMedium, failures: int, rules: Rulebook
) -> LocalPoolSize:
    """Return pool size and usable bytes of the best layout; mixed drives count as their group's smallest."""
    if storage is StorageKind.SINGLE:
        return _vdev_bytes("mirror", 1, (drives[0] - rules.whole("zfs.boot.reserve"),), rules)
    if storage is StorageKind.RAID:
        set_sizes = (
            lvm.raid_data_drives(level, number) * size
            for level in ("raid1", "raid6", "raid10")
            for number, size in enumerate(drives, start=1)
            if number >= lvm.min_raid_drives(level, rules) and lvm.tolerated_raid_failures(level, number) >= failures
        )
        largest = max(set_sizes, default=0)
        return LocalPoolSize(0, largest and lvm.dedicated_thin_pool(largest, rules).usable_bytes)
    layouts = [_vdev_bytes("mirror", failures + 1, drives, rules)]
    if medium == "disk":
        widths = range(rules.whole("backup.raidz_width_minimum"), rules.whole("backup.raidz_width_maximum") + 1)
        layouts += [_vdev_bytes(f"raidz{max(2, failures)}", width, drives, rules) for width in widths]
    return max(layouts, key=lambda layout: layout.usable_bytes)


def _vdev_bytes(layout: str, width: int, drives: tuple[int, ...], rules: Rulebook) -> LocalPoolSize:
    block = rules.whole("zfs.volblocksize_kib")
    capacities = [
        zfs.zfs_pool_sizes(layout, width, n, size, block, rules)
        for size, n in Counter(drives[width - 1 :: width]).items()
    ]
    return LocalPoolSize(sum(sizes.pool_bytes for sizes in capacities), sum(sizes.usable_bytes for sizes in capacities))
