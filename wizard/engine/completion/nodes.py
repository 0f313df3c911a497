"""What follows from another number of nodes: topology, ports, switches, cables and the QDevice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from wizard.engine.backup.planning import resolve_backup
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.completion.paths import with_value
from wizard.engine.completion.pools import as_zfs_pool
from wizard.engine.completion.wiring import connect_cluster
from wizard.engine.compute.fitting_products import with_fitting_options
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.fleet.shared_backup import backup_for
from wizard.engine.network.installed_networks import POINT_TO_POINT
from wizard.engine.part_search.tie_breaker import with_quorum_host
from wizard.engine.requirements.cluster_requests import requests_of
from wizard.engine.requirements.context import Context
from wizard.engine.storage.bays_and_boot_drives import (
    cheapest_boot_mirror,
    cheapest_controller,
    with_fitting_boot_device,
)
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.topologies.quorum import has_qdevice_vote
from wizard.engine.violations.cluster import needs_third_vote
from wizard.model.inputs.answers import validated_copy
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, allows_node_count
from wizard.model.parts.node_group import BootDevices, Cards, Controllers, NodeGroup
from wizard.model.parts.port_types import PortType, lacking_links, link_types, port_type
from wizard.model.parts.server_options import options_for
from wizard.model.parts.topology import SHARED_FAMILY, ZFS_FAMILY, Topology


def cluster_context(configuration: Configuration, index: int, context: Context) -> tuple[Context, BackupPlan | None]:
    """Return the context and the backup plan of one cluster; in a fleet, those of its site."""
    request = requests_of(configuration, context.answers, context.rules)[index]
    return request.context_in(context), backup_for(request, resolve_backup(configuration.backup, context), context)


def with_node_counts(
    configuration: Configuration, index: int, counts: Sequence[int], context: Context
) -> Configuration:
    """Return a configuration in which the node groups of one cluster have these counts.

    A cluster cannot be empty, so without any node it keeps its parts and loses the chassis.
    """
    cluster = configuration.clusters[index]
    (local, backup) = cluster_context(configuration, index, context)
    groups = tuple(validated_copy(group, count=n) for group, n in zip(cluster.groups, counts, strict=True) if n)
    if not groups:
        groups = tuple(group.changed(chassis=None) for group in cluster.groups)
        return with_value(configuration, ("clusters", index, "groups"), groups)
    topology = topology_for(cluster.topology, sum(counts), local)
    copies = cluster.copies
    if topology is not cluster.topology:
        before = _planned_shape(cluster, local)
        after = _shape_of(topology, sum(counts), local)
        if before.storage is not after.storage:
            groups = tuple(_with_zfs(group, before.storage, local) for group in groups)
        copies = copies if after.storage is StorageKind.CEPH else min(after.copies, after.nodes)
    resized = validated_copy(cluster, topology=topology, groups=groups, copies=copies)
    connected = connect_cluster(_without_unused_ports(resized, cluster, local, backup), local, backup)
    return with_third_vote(with_value(configuration, ("clusters", index), validated_copy(connected)), context)


def _shape_of(topology: Topology, nodes: int, context: Context) -> Shape:
    return SPEC_BY_TOPOLOGY[topology].build_shape(context, topology, nodes)


def _planned_shape(cluster: ClusterConfiguration, context: Context) -> Shape:
    return _shape_of(cluster.topology, cluster.nodes, context)


def topology_for(topology: Topology, nodes: int, context: Context) -> Topology:
    """Return the topology of the same family for a node count; local storage without such a member becomes ZFS."""
    if topology is Topology.HCI_CEPH_MESH and nodes > context.rules("cluster.mesh_nodes_maximum"):
        return Topology.HCI_CEPH
    if topology not in (*SHARED_FAMILY, *ZFS_FAMILY) and allows_node_count(topology, nodes):
        return topology
    family = SHARED_FAMILY if topology in SHARED_FAMILY else ZFS_FAMILY
    return family[min(nodes, len(family)) - 1]


def _with_zfs(group: NodeGroup, storage: StorageKind, context: Context) -> NodeGroup:
    if storage is StorageKind.SINGLE:
        group = group.changed(pools=tuple(pool.model_copy(update={"layout": "mirror"}) for pool in group.pools))
    else:
        group = group.changed(pools=tuple(map(as_zfs_pool, group.pools)))
    if storage is StorageKind.RAID and not group.owned:
        drives = [(drives.part, drives.count) for pool in group.pools for drives in pool.components]
        controller = cheapest_controller(StorageKind.ZFS, drives, options_for(context.catalogue, group.model))
        group = group.changed(controller=controller and Controllers(part=controller))
    if storage is StorageKind.SINGLE and group.boot is None and not group.owned:
        boot = cheapest_boot_mirror(context.catalogue)
        group = group.changed(boot=BootDevices(part=boot.device, count=boot.quantity))
        group = with_fitting_options(with_fitting_boot_device(group, context.catalogue), context)
    return group


def _without_unused_ports(
    cluster: ClusterConfiguration, before: ClusterConfiguration, context: Context, backup: BackupPlan | None
) -> ClusterConfiguration:
    """Return a cluster without the connections, cards and switches that only its previous node count needed."""
    needs = {need.name: need for need in resolve_cluster(cluster, context, backup).shape.networks}
    links = {name: need.links for name, need in needs.items()}
    if before.topology is Topology.HCI_CEPH_MESH:  # its further links were for direct cables, not for bandwidth
        links |= {need.name: need.links for need in _planned_shape(cluster, context).networks if need.name == "ceph"}
    switch_sets = []
    for switch_set in cluster.switch_sets:
        used = tuple(name for name in switch_set.networks if name in needs and needs[name].fabric not in POINT_TO_POINT)
        if used or any(switches.owned for switches in switch_set.switches):
            switch_sets.append(switch_set.changed(networks=used or switch_set.networks))
    groups = tuple(_with_at_most(group, Counter(links)) for group in cluster.groups)
    return cluster.changed(groups=groups, switch_sets=tuple(switch_sets))


def _with_at_most(group: NodeGroup, links: Counter[str]) -> NodeGroup:
    """Return a machine with at most these links in each network, less the bought cards that this frees."""
    connections = []
    freed = Counter[PortType]()
    for connection in group.connections:
        kept = min(connection.count, links[connection.network])
        links[connection.network] -= kept
        freed[connection.gbps, connection.connector] += connection.count - kept
        connections += [connection.model_copy(update={"count": kept})] if kept else []
    group = group.changed(connections=tuple(connections))
    return group.changed(cards=tuple(_needed_cards(group, +freed))[::-1])


def _needed_cards(group: NodeGroup, freed: Counter[PortType]) -> Iterator[Cards]:
    """Yield the cards from last to first, without those whose ports are all among the ones no longer used."""
    kept = list(group.adapters)
    lacking = lacking_links(kept, group.links, group.onboard_ports).total()
    for cards in reversed(group.cards):
        count = cards.count
        while count and not cards.owned:
            link = next((link for link in link_types(port_type(cards.part)) if freed[link] > 0), None)
            others = list(kept)
            others.remove(cards.part)
            if link is None or lacking_links(others, group.links, group.onboard_ports).total() > lacking:
                break
            kept = others
            freed[link] -= cards.part.ports.count
            count -= 1
        if count:
            yield cards.changed(count=count)


def with_third_vote(configuration: Configuration, context: Context) -> Configuration:
    """Return a configuration with a QDevice host if a cluster needs one, and otherwise without a bought one."""
    if any(_needs_quorum_host(configuration, index, context) for index in range(len(configuration.clusters))):
        return with_quorum_host(configuration, context)
    if configuration.quorum_host is None or configuration.quorum_host.owned:
        return configuration
    return configuration.changed(quorum_host=None, quorum_cable=None)


def _needs_quorum_host(configuration: Configuration, index: int, context: Context) -> bool:
    cluster = configuration.clusters[index]
    if cluster.tie_breaker is not None or not has_qdevice_vote(cluster):
        return False
    if not any(group.owned for group in cluster.groups):
        return True
    # An extension buys only what the planned failure requires.
    local, backup = cluster_context(configuration, index, context)
    return needs_third_vote(resolve_cluster(cluster, local, backup))
