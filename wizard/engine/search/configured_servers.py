"""Build a cluster around servers that a vendor has configured: everything but the servers is added."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.engine.backup.plan import BackupPlan, resolve_backup
from wizard.engine.choice.search_cache import cheapest_subscription
from wizard.engine.choice.tie_breaker import with_quorum_host
from wizard.engine.demand.context import Context
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.evaluation.wiring import connect_cluster
from wizard.engine.extension.inventory import largest_layout
from wizard.engine.network.cabling import connection_for
from wizard.engine.network.layout import NODE_STORAGE_NETWORKS, min_storage_gbps, planned_lan_gbps
from wizard.engine.network.switching import PortClass
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.topologies.spec import NetworkNeed, StorageKind, across_rooms, planned_rooms
from wizard.model.assessment import Design
from wizard.model.configuration import NO_HARDWARE, ClusterConfiguration, Configuration, allows_node_count
from wizard.model.faults import InputFault
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.node_group import NodeGroup, Subscriptions
from wizard.model.text import Text
from wizard.model.topology import SHARED_FAMILY, ZFS_FAMILY, Topology


def possible_topologies(servers: NodeGroup, context: Context) -> list[Topology]:
    """Return the topologies that can be formed from these servers, whatever the requirements."""
    index = min(servers.count, len(ZFS_FAMILY)) - 1
    found = [SHARED_FAMILY[index]]
    if servers.pools:
        local = [ZFS_FAMILY[index]]
        if servers.controller is not None and servers.controller.part.mode == "raid":
            local.insert(0, Topology.SINGLE_RAID)
        if servers.count >= context.rules("cluster.nodes_minimum"):
            local.insert(0, Topology.HCI_CEPH)
            if servers.count <= context.rules("cluster.mesh_nodes_maximum"):
                local.append(Topology.HCI_CEPH_MESH)
            if len(context.answers.sites) == 2 and not servers.count % 2:
                local.append(Topology.STRETCH_CEPH)
        found = local + found
    return [topology for topology in found if allows_node_count(topology, servers.count)]


def design_around(
    servers: NodeGroup, topology: Topology | None, proposals: Sequence[Design], context: Context
) -> Design:
    """Return the design of these servers in a topology, or else in the one with the fewest blockers.

    Of equally suitable topologies, the one with the best proposal wins.

    Parameters
    ----------
    servers
        The servers with their drives in pools of any layout, and without connections.
    topology
        The wanted topology.
    proposals
        The project's sized designs, best first. They supply backup servers, storage system and tie-breaker.
    context
        The project's context, with the catalogue to choose the other parts from.

    Raises
    ------
    InputFault
        If the servers cannot form the wanted topology.
    """
    topologies = possible_topologies(servers, context)
    if topology is not None and topology not in topologies:
        text = Text("{topology} is not possible with {n:server|servers} of this kind.", n=servers.count)
        raise InputFault(text.filled(topology=TOPOLOGY_LABELS[topology]))
    designs = (
        evaluate(_configuration(servers, option, proposals, context), context)
        for option in (topologies if topology is None else [topology])
        # Shared storage would leave the quoted drives unused.
        if option is topology or option not in SHARED_FAMILY or not servers.pools
    )
    ranks = [proposal.topology for proposal in proposals]
    return min(designs, key=lambda design: (len(design.blockers), [*ranks, design.topology].index(design.topology)))


def _configuration(
    servers: NodeGroup, topology: Topology, proposals: Sequence[Design], context: Context
) -> Configuration:
    family = SHARED_FAMILY if topology in SHARED_FAMILY else (topology,)
    same = next((design.configuration for design in proposals if design.topology in family), None)
    base = same or next((design.configuration for design in proposals), NO_HARDWARE)
    sites = [site.name for site in context.answers.sites][: planned_rooms(topology, context)]
    rooms = len(sites) if len(sites) > 1 and not servers.count % len(sites) else 1
    shape = across_rooms(SPEC_BY_TOPOLOGY[topology].build_shape(context, topology, servers.count), rooms, context)
    key = cheapest_subscription(context, "pve", servers.sockets or 1)
    pools = () if shape.storage is StorageKind.EXTERNAL else servers.pools
    group = servers.changed(
        pools=tuple(largest_layout(shape.storage, pool.medium, pool.drives, context) for pool in pools),
        subscription=key and Subscriptions(part=key),
        count=servers.count // rooms,
    )
    cluster = ClusterConfiguration(
        topology=topology,
        groups=tuple(group.changed(site=site) for site in sites) if rooms > 1 else (group,),
        copies=shape.copies,
        array=same.clusters[0].array if same else None,
        tie_breaker=same.clusters[0].tie_breaker if same and shape.tie_breaker else None,
    )
    backup = resolve_backup(base.backup, context)
    cluster = connect_cluster(_with_own_ports(cluster, context, backup), context, backup)
    configuration = base.changed(clusters=(cluster,), quorum_host=None, quorum_cable=None)
    return with_quorum_host(configuration, context) if shape.qdevice and not cluster.tie_breaker else configuration


def _with_own_ports(cluster: ClusterConfiguration, context: Context, backup: BackupPlan | None) -> ClusterConfiguration:
    """Return a cluster whose networks use the servers' cards as far as these suffice, the fastest network first."""
    free: Counter[PortClass] = Counter()
    for card in cluster.groups[0].cards:
        free[PortClass(card.part.ports.gbps, card.part.ports.connector)] += card.count * card.part.ports.count
    needs = [
        replace(need, gbps=max(need.gbps, planned_lan_gbps(context))) if need.name == "production" else need
        for need in resolve_cluster(cluster, context, backup).shape.networks
    ]
    connections = {}
    for need in sorted(needs, key=lambda need: (need.name == "production", -need.gbps)):
        if (kind := next(_suitable_ports(need, free, context), None)) is not None:
            free[kind] -= need.links
            connections[need.name] = connection_for(need.name, need.links, kind)
    ordered = tuple(connections[need.name] for need in needs if need.name in connections)
    return cluster.changed(groups=tuple(group.changed(connections=ordered) for group in cluster.groups))


def _suitable_ports(need: NetworkNeed, free: Counter[PortClass], context: Context) -> Iterator[PortClass]:
    """Yield the slowest ports that are fast enough, then the fastest of those with which the network still works."""
    kinds = sorted(
        (
            kind
            for kind, ports in free.items()
            if ports >= need.links and need.connector in (None, kind.connector)
            if {"FC": "fc", "SAS": "sas"}.get(kind.connector or "", "ethernet") == need.medium
        ),
        key=lambda kind: kind.gbps,
    )
    is_storage = need.name in (*NODE_STORAGE_NETWORKS, "storage")
    yield from (kind for kind in kinds if kind.gbps >= need.gbps)
    yield from (
        kind for kind in reversed(kinds) if not is_storage or kind.gbps >= min_storage_gbps(need, context.rules)
    )
