"""Findings on existing servers: assumptions behind the verdict, and checks to make before extending."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from wizard.engine.choice.findings import efficiency_cores
from wizard.engine.demand.context import Context
from wizard.engine.existing.cluster import Cluster
from wizard.engine.existing.conditions import conditions
from wizard.engine.existing.drives import STAND_INS, ceph_pool, sizes
from wizard.engine.existing.parts import USUAL_MEMORY
from wizard.engine.existing.plan import Free, Plan
from wizard.engine.storage.findings import on_luns
from wizard.engine.topologies.kind import StorageKind
from wizard.engine.topologies.requirements import store
from wizard.model.assessment import Finding, Level
from wizard.model.catalogue import Array
from wizard.model.project import Existing
from wizard.model.text import Text

_FREE: dict[Free, Text] = {
    "free_memory_slots": Text("Free memory slots not specified: check that each server to be upgraded has {n}."),
    "free_bays": Text("Free drive bays not specified: check that each server to be upgraded has {n}."),
    "free_pcie_slots": Text("Free PCIe slots not specified: check that each server to be upgraded has {n}."),
}


def depends_on(cluster: Cluster) -> Iterator[Finding]:
    """Yield findings on unknown server properties and the values assumed for them."""
    context, servers = cluster.context, cluster.servers
    if any(one.threads is None for one in servers):
        text = Text("The thread count is unknown: one per core is assumed. With two, the host uses fewer cores.")
        yield context.finding(Level.ADVICE, "host.threads", text)
    for one in servers:
        if one.cpu and one.core_share is not None and one.core_share != 1:
            yield efficiency_cores(one.cpu, one.core_share, context)
    yield from (one.warning for one in conditions(cluster) if one.warning is not None)
    wanted = sum(need.links for need in cluster.shape.networks if need.medium == "ethernet")
    fewest = min((sum(port.count for port in one.ports) for one in servers if one.ports), default=wanted)
    if cluster.shape.nodes > 1 and fewest < wanted:
        text = Text(
            "A server has {n:port|ports} where a new one would have {wanted}, so networks share ports. Give Corosync "
            "a dedicated port; otherwise nodes may reboot under load."
        )
        yield context.finding(Level.WARNING, "network.corosync_links", text.filled(n=fewest, wanted=wanted))
    yield from _storage(cluster)


def _storage(cluster: Cluster) -> Iterator[Finding]:
    context, storage = cluster.context, cluster.shape.storage
    if storage is StorageKind.EXTERNAL:
        if isinstance(array := context.catalogue.parts.get(cluster.shape.array or ""), Array):
            yield from on_luns(array.protocol, context)
        elif (kept := store(context)) is not None:
            yield from on_luns(kept.kind, context)
        return
    if context.demand.disk is None and any(sizes(one, "disk") for one in cluster.servers):
        text = Text("The hard disks are not counted: no VM is marked as suitable for hard disks.")
        yield context.finding(Level.WARNING, "existing.storage", text)
    if storage in (StorageKind.CEPH, StorageKind.ZFS):
        text = Text(
            "Ceph and ZFS need drives without hardware RAID, flash with power-loss protection, and separate boot "
            "drives: check that the servers have these."
        )
        yield context.finding(Level.ADVICE, "existing.storage", text)
    for medium in STAND_INS if storage is StorageKind.CEPH else ():
        if (pool := ceph_pool(cluster.shape, cluster.servers, medium, context.rules)) is not None and pool.usable_bytes:
            yield from pool.findings


def to_check(plan: Plan) -> Iterator[Finding]:
    """Yield the prerequisites that the servers must meet for the additions to fit."""
    context = plan.cluster.context
    for kind, words in _FREE.items():
        unknown = Counter(
            at for at, what, n in plan.taken if what == kind and getattr(plan.old[at], kind) is None for _ in range(n)
        )
        if unknown:
            yield context.finding(Level.WARNING, f"existing.{kind}", words.filled(n=max(unknown.values())))
    if any(kind == "free_memory_slots" and plan.old[at].memory_type is None for at, kind, _ in plan.taken):
        text = Text("The memory type is unknown: {type} is offered.", type=USUAL_MEMORY)
        yield context.finding(Level.WARNING, "existing.free_memory_slots", text)
    if plan.taken:
        text = Text(
            "Before ordering, check the added parts against the manufacturer’s rules for these servers: module "
            "combinations, bay size and drive trays."
        )
        yield context.finding(Level.ADVICE, "choice.parts_checked", text)
    if plan.new:
        text = Text("The new nodes need free ports in the existing network: check the number and connector type.")
        yield context.finding(Level.ADVICE, "network.production_links", text)
    if plan.new and plan.cluster.shape.storage is StorageKind.CEPH and not plan.new[0].drives:
        text = Text(
            "The new nodes have no Ceph drives: their VMs use the pool on the other nodes, which is large enough."
        )
        yield context.finding(Level.ADVICE, "existing.storage", text)


def left_out(existing: Existing, context: Context, *, backup: bool, keys: bool) -> Iterator[Finding]:
    """Yield findings on items that a new design includes but the extension does not."""
    if not backup:
        text = Text("No backup server is included: the VMs still need a backup.")
        yield context.finding(Level.ADVICE, "backup.copies", text)
    if existing.servers and not keys and existing.subscription is None:
        text = Text(
            "Subscriptions for the existing servers are not included. All nodes of a cluster need the same level."
        )
        yield context.finding(Level.WARNING, "existing.subscription_levels", text)
