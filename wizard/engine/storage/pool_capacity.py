"""The usable capacity of a cluster's pools, for equal and unequal nodes, and the data that each must hold."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

from wizard.engine.capacity import ceph, external
from wizard.engine.capacity.ceph_mixed_pools import mixed_capacity
from wizard.engine.cluster.resolved import ClusterPool, ResolvedCluster
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.node_capacity import local_pool_size, raid_set_bytes
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.erasure import NOTHING_CODED, CodedShare
from wizard.engine.requirements.grown_demand import Demand
from wizard.engine.storage.node_pools import context_for_medium, demand_by_medium, replica_factor
from wizard.engine.topologies.preconditions import existing_usable_bytes
from wizard.model.parts.erasure import Chunks
from wizard.model.parts.node_group import NodeGroup, PoolLayout, StorageMedium
from wizard.model.results.layout import CephCapacity, CephHost, CephLayout, ErasurePool, ReplicatedPool
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import floor_exact

_CephHosts = tuple[tuple[str, int, tuple[int, ...]], ...]
"""The name, failure domain and OSD sizes of each host."""


class PoolCapacities(NamedTuple):
    """The usable capacity of the flash pool and of the hard disk pool. External storage counts as flash."""

    flash_bytes: int
    disk_bytes: int

    def shortfall(self, demand: Demand) -> int:
        """Return the bytes that the pools lack; flash takes any data, hard disks only data suited to them."""
        on_flash = demand.flash.disk_bytes if demand.flash else 0
        return max(0, demand.disk_bytes - self.flash_bytes - self.disk_bytes, on_flash - self.flash_bytes)


def demand_with_headroom(cluster: ResolvedCluster, context: Context) -> Demand:
    """Return the demand that leaves the limits' headroom in each pool. The customer's own storage system gets none."""
    demand = context.demand
    limits = context.limits
    if limits.storage_fill == 1 or cluster.external is not None:
        return demand
    flash = demand.flash and replace(demand.flash, disk_bytes=limits.with_storage_headroom(demand.flash.disk_bytes))
    return replace(demand, disk_bytes=limits.with_storage_headroom(demand.disk_bytes), flash=flash)


def pool_capacities(cluster: ResolvedCluster, context: Context) -> PoolCapacities | None:
    """Return the usable capacity of each pool; None if the storage is not described."""
    if not cluster.hardware.storage_specified:
        return None
    if cluster.external is not None:
        return PoolCapacities(existing_usable_bytes(cluster.external, context), 0)
    usable = {pool.medium: pool_usable_bytes(cluster, pool, context) for pool in cluster.pools}
    return PoolCapacities(usable.get("flash", 0), usable.get("disk", 0))


def pool_usable_bytes(cluster: ResolvedCluster, pool: ClusterPool, context: Context) -> int:
    """Return the guest data that a pool can safely hold [bytes]."""
    shape = cluster.shape
    rules = context.rules
    array = cluster.hardware.array
    if array is not None:
        data_drives, size = raid_set_bytes(pool.first)
        return floor_exact(data_drives * size * external.shared_usable_share(array.chassis.part.protocol, rules))
    if shape.storage is StorageKind.CEPH:
        replicated = ceph_pool_capacity(cluster, pool.medium, rules).usable_bytes
        share = coded_share_on(cluster, pool, context).data
        if not share:
            return replicated
        coded = ceph_pool_capacity(cluster, pool.medium, rules, shape.erasure).usable_bytes
        return int(mixed_capacity(replicated, coded, share).value(rules))
    return floor_exact(sum(replicable_node_bytes(cluster, pool, rules)) / replica_factor(shape, context))


def coded_share_on(cluster: ResolvedCluster, pool: ClusterPool, context: Context) -> CodedShare:
    """Return the erasure-coded share of what a set of drives holds."""
    if cluster.shape.erasure is None:
        return NOTHING_CODED
    if len(cluster.pools) == 1:
        return context.demand.coded
    demand = demand_by_medium(context).get(pool.medium)
    return NOTHING_CODED if demand is None else demand.coded


def replicated_ceph_upper_bound(
    shape: Shape, groups: Sequence[NodeGroup], medium: StorageMedium, rules: Rulebook
) -> int:
    """Return a fast upper bound for :func:`pool_usable_bytes` of a Ceph pool without erasure coding."""
    host_bytes = []
    for group in groups:
        if (pool := group.pool(medium)) is not None:
            host_bytes += [pool.raw_bytes] * group.count
    if not host_bytes:
        return 0
    host_bytes.sort()
    if shape.failure_domains == 1 and len(host_bytes) > shape.copies:
        host_bytes.pop()  # the data must still fit after the loss of the largest host
    return floor_exact(ceph.replicated_bound(host_bytes, shape.copies) * rules("ceph.full.nearfull"))


def replicable_node_bytes(cluster: ResolvedCluster, pool: ClusterPool, rules: Rulebook) -> list[int]:
    """Return the usable size of each node's local pool, less what the other nodes cannot hold replicas of [bytes]."""
    storage = cluster.shape.storage
    copies = cluster.shape.copies
    sizes = []
    for member in pool.members:
        usable = local_pool_size(storage, member.drives, rules).usable_bytes
        sizes += [usable] * member.machines
    if len(sizes) >= copies and len(set(sizes)) == 1:
        return sizes
    data = ceph.replicated_bound(sizes, copies)
    return [min(size, data) for size in sizes]


def ceph_pool_capacity(
    cluster: ResolvedCluster, medium: StorageMedium, rules: Rulebook, erasure: Chunks | None = None
) -> CephCapacity:
    """Return the capacity of a replicated or erasure-coded Ceph pool that has one device class to itself."""
    shape = cluster.shape
    hosts = _ceph_hosts(cluster, medium)
    return _cached_ceph_capacity(hosts, erasure or shape.copies, shape.failure_domains, shape.host_failures, rules)


def _ceph_hosts(cluster: ResolvedCluster, medium: StorageMedium) -> _CephHosts:
    """Return the nodes that have OSDs of a medium. Sites are filled one after the other, racks in turn."""
    shape = cluster.shape
    osds_per_node = []
    for group, _ in cluster.groups:
        layout = group.pool(medium)
        sizes = () if layout is None else _failure_unit_sizes(layout)
        osds_per_node += [sizes] * group.count
    nodes_per_site = shape.nodes // shape.sites
    hosts = []
    for index, sizes in enumerate(osds_per_node):
        if sizes:
            domain = index // nodes_per_site if shape.sites > 1 else index % shape.failure_domains
            hosts.append((f"node-{index + 1}", domain, sizes))
    return tuple(hosts)


def _failure_unit_sizes(pool: PoolLayout) -> tuple[int, ...]:
    """Return the size of each set of OSDs that fail together because they share a database drive [bytes]."""
    sizes = pool.sizes
    return tuple(sum(sizes[start : start + pool.width]) for start in range(0, len(sizes), pool.width))


@lru_cache(maxsize=1024)
def _cached_ceph_capacity(
    hosts: _CephHosts, copies: int | Chunks, domains: int, failures: int, rules: Rulebook
) -> CephCapacity:
    pool: ErasurePool | ReplicatedPool
    if isinstance(copies, Chunks):
        pool = ErasurePool(kind="erasure", data=copies.data, coding=copies.coding)
    else:
        per_site = copies // domains if domains > 1 else None
        pool = ReplicatedPool(
            copies=copies, min_size=min(copies, rules.whole("ceph.min_size")), copies_per_site=per_site
        )
    ceph_hosts = []
    for name, domain, osds in hosts:
        site = chr(ord("A") + domain) if domains > 1 else None
        ceph_hosts.append(CephHost.model_construct(name=name, site=site, osds=osds))
    layout = CephLayout(
        format="rackwright-layout/1", storage="ceph", hosts=tuple(ceph_hosts), pool=pool, host_failures=failures
    )
    return ceph.ceph_capacity(layout, rules)


def pool_contexts(cluster: ResolvedCluster, context: Context) -> dict[StorageMedium, Context]:
    """Return for each pool a context whose storage demand is the data in that pool.

    An only pool gets all data. Of two, flash also takes what the hard disks have no room for, if it fits.
    """
    if len(cluster.pools) <= 1:
        return {pool.medium: context for pool in cluster.pools}
    demand = context.demand
    media = demand_by_medium(context)
    no_data = replace(demand, disk_bytes=0, iops=None, assumed_iops=0, largest_disk_bytes=0, coded=NOTHING_CODED)
    empty = replace(context, demand=no_data)
    contexts = {
        pool.medium: context_for_medium(pool.medium, context) if pool.medium in media else empty
        for pool in cluster.pools
    }
    flash_pool, disk_pool = cluster.pools
    free_on_flash = pool_usable_bytes(cluster, flash_pool, context) - contexts["flash"].demand.disk_bytes
    missing_on_disks = contexts["disk"].demand.disk_bytes - pool_usable_bytes(cluster, disk_pool, context)
    moved = min(missing_on_disks, free_on_flash)
    if moved <= 0:
        return contexts
    return {"flash": _with_more_data(contexts["flash"], moved), "disk": _with_more_data(contexts["disk"], -moved)}


def _with_more_data(context: Context, added_bytes: int) -> Context:
    demand = replace(context.demand, disk_bytes=context.demand.disk_bytes + added_bytes)
    return replace(context, demand=demand)
