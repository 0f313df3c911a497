"""Findings on existing servers: assumptions behind the verdict, and checks to make before extending."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from wizard.engine.choice.findings import efficiency_cores_finding
from wizard.engine.demand.context import Context
from wizard.engine.existing.cluster import ExistingCluster
from wizard.engine.existing.conditions import verdict_conditions
from wizard.engine.existing.drives import PLACEHOLDER_DRIVES, drive_sizes, existing_ceph_capacity
from wizard.engine.existing.parts import DEFAULT_MEMORY_TYPE
from wizard.engine.existing.plan import ExtensionPlan, SlotKind
from wizard.engine.storage.findings import check_shared_lvm
from wizard.engine.topologies.requirements import best_existing_storage
from wizard.engine.topologies.spec import StorageKind
from wizard.model.assessment import Finding, Level
from wizard.model.catalogue import Array
from wizard.model.project import Existing
from wizard.model.text import Text

_UNKNOWN_SLOT_TEXTS: dict[SlotKind, Text] = {
    "free_memory_slots": Text("Free memory slots not specified: check that each server to be upgraded has {n}."),
    "free_bays": Text("Free drive bays not specified: check that each server to be upgraded has {n}."),
    "free_pcie_slots": Text("Free PCIe slots not specified: check that each server to be upgraded has {n}."),
}


def check_server_assumptions(cluster: ExistingCluster) -> Iterator[Finding]:
    """Yield findings on unknown server properties and the values assumed for them."""
    context, servers = cluster.context, cluster.servers
    if any(server.threads is None for server in servers):
        text = Text("The thread count is unknown: one per core is assumed. With two, the host uses fewer cores.")
        yield context.finding(Level.ADVICE, "host.threads", text)
    for server in servers:
        if server.cpu and server.core_share is not None and server.core_share != 1:
            yield efficiency_cores_finding(server.cpu, server.core_share, context)
    yield from (condition.warning for condition in verdict_conditions(cluster) if condition.warning is not None)
    recommended_ports = sum(need.links for need in cluster.shape.networks if need.medium == "ethernet")
    fewest_ports = min(
        (sum(port.count for port in server.ports) for server in servers if server.ports), default=recommended_ports
    )
    if cluster.shape.nodes > 1 and fewest_ports < recommended_ports:
        text = Text(
            "A server has {n:port|ports} where a new one would have {wanted}, so networks share ports. Give Corosync "
            "a dedicated port; otherwise nodes may reboot under load."
        )
        yield context.finding(
            Level.WARNING, "network.corosync_links", text.filled(n=fewest_ports, wanted=recommended_ports)
        )
    yield from _check_storage(cluster)


def _check_storage(cluster: ExistingCluster) -> Iterator[Finding]:
    context, storage = cluster.context, cluster.shape.storage
    if storage is StorageKind.EXTERNAL:
        if isinstance(array := context.catalogue.parts.get(cluster.shape.array or ""), Array):
            yield from check_shared_lvm(array.protocol, context)
        elif (system := best_existing_storage(context)) is not None:
            yield from check_shared_lvm(system.kind, context)
        return
    if context.demand.disk is None and any(drive_sizes(server, "disk") for server in cluster.servers):
        text = Text("The hard disks are not counted: no VM is marked as suitable for hard disks.")
        yield context.finding(Level.WARNING, "existing.storage", text)
    if storage in (StorageKind.CEPH, StorageKind.ZFS):
        text = Text(
            "Ceph and ZFS need drives without hardware RAID, flash with power-loss protection, and separate boot "
            "drives: check that the servers have these."
        )
        yield context.finding(Level.ADVICE, "existing.storage", text)
    for medium in PLACEHOLDER_DRIVES if storage is StorageKind.CEPH else ():
        if (
            pool := existing_ceph_capacity(cluster.shape, cluster.servers, medium, context.rules)
        ) is not None and pool.usable_bytes:
            yield from pool.findings


def check_upgrade_prerequisites(plan: ExtensionPlan) -> Iterator[Finding]:
    """Yield the prerequisites that the servers must meet for the additions to fit."""
    context = plan.cluster.context
    for kind, message in _UNKNOWN_SLOT_TEXTS.items():
        unknown = Counter(
            use.server_index
            for use in plan.used_slots
            if use.kind == kind and getattr(plan.kept_servers[use.server_index], kind) is None
            for _ in range(use.quantity)
        )
        if unknown:
            yield context.finding(Level.WARNING, f"existing.{kind}", message.filled(n=max(unknown.values())))
    if any(
        use.kind == "free_memory_slots" and plan.kept_servers[use.server_index].memory_type is None
        for use in plan.used_slots
    ):
        text = Text("The memory type is unknown: {type} is offered.", type=DEFAULT_MEMORY_TYPE)
        yield context.finding(Level.WARNING, "existing.free_memory_slots", text)
    if plan.used_slots:
        text = Text(
            "Before ordering, check the added parts against the manufacturer’s rules for these servers: module "
            "combinations, bay size and drive trays."
        )
        yield context.finding(Level.ADVICE, "choice.parts_checked", text)
    if plan.new_servers:
        text = Text("The new nodes need free ports in the existing network: check the number and connector type.")
        yield context.finding(Level.ADVICE, "network.production_links", text)
    if plan.new_servers and plan.cluster.shape.storage is StorageKind.CEPH and not plan.new_servers[0].drives:
        text = Text(
            "The new nodes have no Ceph drives: their VMs use the pool on the other nodes, which is large enough."
        )
        yield context.finding(Level.ADVICE, "existing.storage", text)


def check_omitted_items(
    existing: Existing, context: Context, *, backup: bool, subscriptions: bool
) -> Iterator[Finding]:
    """Yield findings on items that a new design includes but the extension does not."""
    if not backup:
        text = Text("No backup server is included: the VMs still need a backup.")
        yield context.finding(Level.ADVICE, "backup.copies", text)
    if existing.servers and not subscriptions and existing.subscription is None:
        text = Text(
            "Subscriptions for the existing servers are not included. All nodes of a cluster need the same level."
        )
        yield context.finding(Level.WARNING, "existing.subscription_levels", text)
