"""Usable capacity of mixed drives in heterogeneous servers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import lru_cache
from typing import Any

from wizard.engine.capacity import ceph, lvm, zfs
from wizard.engine.demand.context import Context
from wizard.engine.storage.options import replica_factor
from wizard.engine.storage.pools import Medium
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.catalogue import Drive
from wizard.model.layout import CephCapacity, CephHost, CephLayout, ReplicatedPool
from wizard.model.project import Server
from wizard.model.rulebook import Rulebook
from wizard.model.units import whole

_KNOWN: dict[Medium, dict[str, Any]] = {"flash": {"kind": "sata-ssd"}, "disk": {"kind": "hdd"}}
STAND_INS = {medium: Drive.model_construct(**known) for medium, known in _KNOWN.items()}
"""A drive per medium. Only the medium of an existing drive is known, so flash counts as the slower kind."""


def sizes(server: Server, medium: Medium) -> tuple[int, ...]:
    """Return a server's drive sizes [bytes], largest first; drives of unspecified kind count as flash."""
    own = (one for one in server.drives if (one.kind or "flash") == medium)
    return tuple(sorted((one.size for one in own for _ in range(one.count)), reverse=True))


def pool_holds(shape: Shape, servers: Sequence[Server], medium: Medium, context: Context) -> int:
    """Return the guest data that all drives of a medium can safely hold [bytes]."""
    if shape.storage is StorageKind.CEPH:
        found = ceph_pool(shape, servers, medium, context.rules)
        return 0 if found is None else found.usable_bytes
    each = [local_pool(shape.storage, one, medium, context)[1] for one in servers for _ in range(one.count)]
    return whole(ceph.bound(each, shape.copies) * shape.copies / replica_factor(shape, context))


def at_most(shape: Shape, servers: Sequence[Server], medium: Medium, context: Context) -> int:
    """Return a fast upper bound for :func:`pool_usable_bytes`."""
    if shape.storage is not StorageKind.CEPH:
        return pool_holds(shape, servers, medium, context)
    raw = sorted(sum(sizes(one, medium)) for one in servers for _ in range(one.count))
    healed = raw[:-1] if shape.domains == 1 and sum(map(bool, raw)) > shape.copies else raw
    return whole(ceph.bound(healed, shape.copies) * context.rules("ceph.full.nearfull"))


def ceph_pool(shape: Shape, servers: Sequence[Server], medium: Medium, rules: Rulebook) -> CephCapacity | None:
    """Return the capacity of the Ceph pool of one device class, or None without such drives."""
    nodes = [one for one in servers for _ in range(one.count)]
    hosts = tuple(
        (str(one.site if shape.sites > 1 else number % shape.domains), osds)
        for number, one in enumerate(nodes)
        if (osds := sizes(one, medium))
    )
    return _ceph(hosts, shape.copies, shape.domains, shape.host_failures, rules) if hosts else None


@lru_cache(maxsize=1024)
def _ceph(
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
    return ceph.capacity(layout, rules)


def local_pool(storage: StorageKind, server: Server, medium: Medium, context: Context) -> tuple[int, int]:
    """Return the size of a server's ZFS pool and the capacity available to guests [bytes]."""
    if storage in (StorageKind.CEPH, StorageKind.EXTERNAL):
        return 0, 0
    large = tuple(size for size in sizes(server, medium) if size > 2 * context.rules("zfs.boot.reserve"))
    return _local(storage, large, medium, max(1, context.answers.disk_failures), context.rules) if large else (0, 0)


@lru_cache(maxsize=4096)
def _local(
    storage: StorageKind, drives: tuple[int, ...], medium: Medium, failures: int, rules: Rulebook
) -> tuple[int, int]:
    """Return pool size and usable bytes of the best layout; mixed drives count as their group's smallest."""
    if storage is StorageKind.SINGLE:
        return _vdevs("mirror", 1, (drives[0] - rules.whole("zfs.boot.reserve"),), rules)
    if storage is StorageKind.RAID:
        sets = (
            lvm.data_drives(level, number) * size
            for level in ("raid1", "raid6", "raid10")
            for number, size in enumerate(drives, start=1)
            if number >= lvm.minimum_drives(level, rules) and lvm.tolerated(level, number) >= failures
        )
        largest = max(sets, default=0)
        return 0, largest and lvm.data_pool(largest, rules).usable_bytes
    ways = [_vdevs("mirror", failures + 1, drives, rules)]
    if medium == "disk":
        widths = range(rules.whole("backup.raidz_width_minimum"), rules.whole("backup.raidz_width_maximum") + 1)
        ways += [_vdevs(f"raidz{max(2, failures)}", width, drives, rules) for width in widths]
    return max(ways, key=lambda way: way[1])


def _vdevs(layout: str, width: int, drives: tuple[int, ...], rules: Rulebook) -> tuple[int, int]:
    block = rules.whole("zfs.volblocksize_kib")
    made = [zfs.usable(layout, width, n, size, block, rules) for size, n in Counter(drives[width - 1 :: width]).items()]
    return sum(one[1] for one in made), sum(one[-1] for one in made)
