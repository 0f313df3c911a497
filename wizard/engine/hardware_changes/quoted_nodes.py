"""Put servers that a supplier has configured in place of a cluster's new nodes. Everything else stays."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import NO_PORT_PIN, Fabric, NetworkNeed, StorageKind
from wizard.engine.completion.gpu_choice import with_enough_gpus
from wizard.engine.completion.nodes import topology_for, with_third_vote
from wizard.engine.completion.wiring import choose_port_class, connect_cluster
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.network import with_backup_ports
from wizard.engine.hardware_changes.switches import has_owned_switches, switched_networks, with_planned_switches
from wizard.engine.licences.subscriptions import cheapest_subscription
from wizard.engine.network.cable_selection import cheapest_cable
from wizard.engine.network.card_selection import card_links, connection_for
from wizard.engine.network.installed_networks import NODE_STORAGE_NETWORKS, min_storage_gbps, planned_lan_gbps
from wizard.engine.network.switch_selection import SwitchPlanner, stack_request
from wizard.engine.part_search.tie_breaker import cheapest_tie_breaker
from wizard.engine.requirements.context import Context
from wizard.engine.search.new_cluster import search_new_cluster
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.topologies.spec import across_rooms, planned_rooms
from wizard.engine.upgrade_search.inventory import largest_layout
from wizard.engine.violations.network import network_violations
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.catalogue import Adapter
from wizard.model.parts.configuration import ClusterConfiguration, StorageArray, allows_node_count, storage_family
from wizard.model.parts.node_group import NodeGroup, Subscriptions
from wizard.model.parts.port_types import PortType, lacking_links
from wizard.model.parts.topology import SHARED_FAMILY, ZFS_FAMILY, Topology
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_STORAGE = (*NODE_STORAGE_NETWORKS, "storage")


def possible_topologies(edit: ClusterEdit, servers: NodeGroup) -> list[Topology]:
    """Return the topologies that a cluster can have with these servers, whatever the requirements."""
    rules = edit.context.rules
    owned = _owned_nodes(edit.cluster)
    nodes = owned + servers.count
    index = min(nodes, len(ZFS_FAMILY)) - 1
    found = []
    if servers.pools and nodes >= rules("cluster.nodes_minimum"):
        found.append(Topology.HCI_CEPH)
        if nodes <= rules("cluster.mesh_nodes_maximum"):
            found.append(Topology.HCI_CEPH_MESH)
        if len(edit.context.answers.sites) == 2 and servers.count % 2 == 0:
            found.append(Topology.STRETCH_CEPH)
    if servers.pools and servers.controller is not None and servers.controller.part.mode == "raid":
        found.append(Topology.SINGLE_RAID)
    if servers.pools:
        found.append(ZFS_FAMILY[index])
    found.append(SHARED_FAMILY[index])
    if owned:  # their drives hold data, so the kind of storage stays
        found = [topology for topology in found if storage_family(topology) == storage_family(edit.cluster.topology)]
    return [
        topology for topology in found if allows_node_count(topology, nodes) and topology in edit.request.topologies
    ]


def designed_topology(edit: ClusterEdit, servers: NodeGroup) -> Topology:
    """Return the cluster's own topology, or the one that the same kind of storage has with this many servers."""
    designed = edit.cluster.topology
    if designed is Topology.SINGLE_DISK:  # a quoted server's drives form a pool
        designed = Topology.SINGLE_ZFS
    resized = topology_for(designed, _owned_nodes(edit.cluster) + servers.count, edit.context)
    return resized if storage_family(resized) == storage_family(designed) else designed


def with_quoted_nodes(
    edit: ClusterEdit, servers: NodeGroup, topology: Topology, *, keeps_switches: bool = False
) -> ClusterEdit:
    """Return the cluster with these servers beside its owned ones. They may be too small for the VMs.

    Parameters
    ----------
    edit
        The cluster.
    servers
        The servers, with their drives in pools of any layout. Their connections are chosen here.
    topology
        The topology that they form.
    keeps_switches
        Whether the switches stay in any case, as owned ones do. The servers then get cards for them.

    Raises
    ------
    InputFault
        If the servers cannot form the topology.
    """
    possible = possible_topologies(edit, servers)
    if topology not in possible:
        raise InputFault(_describe_impossible(topology, servers, possible))
    cluster = _cluster_of(edit, servers, topology)
    designed = _designed_ports(edit.cluster, topology)
    keeps_switches = keeps_switches or has_owned_switches(edit.cluster)
    required = switched_networks(edit.cluster) if keeps_switches else set()
    cluster = _with_own_ports(cluster, designed, required, edit)
    changed = _with_switches(edit.with_cluster(with_enough_gpus(cluster, edit.context)), edit, keeps_switches)
    changed = changed.with_configuration(with_third_vote(changed.configuration, edit.project))
    if changed.configuration.backup is None:
        return changed
    # The backup servers get other ports only if theirs no longer fit.
    options = (changed, with_backup_ports(changed, edit))
    return min(options, key=lambda option: len(evaluate(option.configuration, edit.project).blockers))


def _describe_impossible(topology: Topology, servers: NodeGroup, possible: list[Topology]) -> Text:
    values = {"topology": TOPOLOGY_LABELS[topology], "n": servers.count}
    if not possible:
        return Text("{topology} is not possible with {n:server|servers} of this kind.", **values)
    return Text(
        "{topology} is not possible with {n:server|servers} of this kind. They could form this topology: {other}.",
        other=TOPOLOGY_LABELS[possible[0]],
        **values,
    )


def _owned_nodes(cluster: ClusterConfiguration) -> int:
    return sum(group.count for group in cluster.groups if group.owned)


def _cluster_of(edit: ClusterEdit, servers: NodeGroup, topology: Topology) -> ClusterConfiguration:
    """Return the cluster with these servers, but without their connections and without switches."""
    before = edit.cluster
    context = edit.context
    sites = [site.name for site in context.answers.sites][: planned_rooms(topology, context)]
    rooms = len(sites) if len(sites) > 1 and servers.count % len(sites) == 0 else 1
    shape = SPEC_BY_TOPOLOGY[topology].build_shape(context, topology, _owned_nodes(before) + servers.count)
    shape = across_rooms(shape, rooms, context)
    key = cheapest_subscription(context, "pve", servers.sockets or 1)
    pools = () if shape.storage is StorageKind.EXTERNAL else servers.pools
    group = servers.changed(
        pools=tuple(largest_layout(shape.storage, pool.medium, pool.drives, context) for pool in pools),
        subscription=key and Subscriptions(part=key),
        count=servers.count // rooms,
        site=None,
        connections=(),
    )
    quoted = tuple(group.changed(site=site) for site in sites) if rooms > 1 else (group,)
    owned = tuple(group for group in before.groups if group.owned)
    cluster = before.changed(topology=topology, groups=(*owned, *quoted), dedicated_gpus=(), switch_sets=())
    if topology is not before.topology or before.copies == 1:
        cluster = cluster.changed(copies=shape.copies)
    if topology not in SHARED_FAMILY:
        cluster = cluster.changed(array=None)
    elif before.array is None and not owned:
        cluster = cluster.changed(array=_cheapest_array(edit))
    if shape.erasure is None or not before.erasure:
        cluster = cluster.changed(erasure=shape.erasure and shape.erasure.profile)
    if not shape.tie_breaker and not owned:
        cluster = cluster.changed(tie_breaker=None)
    elif shape.tie_breaker and before.tie_breaker is None:
        witness = cheapest_tie_breaker(edit.search_cache({}))
        cluster = cluster.changed(tie_breaker=witness and witness.machine)
    return cluster


def _cheapest_array(edit: ClusterEdit) -> StorageArray | None:
    """Return the storage system that new nodes would get."""
    for topology in SHARED_FAMILY:
        cache = edit.search_cache({"topology": topology})
        if (cluster := search_new_cluster(SPEC_BY_TOPOLOGY[topology], cache, edit.backup).cluster) is not None:
            return cluster.array
    return None


def _with_switches(changed: ClusterEdit, before: ClusterEdit, keeps_switches: bool) -> ClusterEdit:
    """Return the cluster on its earlier switches if they suit it, and otherwise on planned ones."""
    earlier = before.cluster
    context = changed.context
    kept = connect_cluster(changed.cluster.changed(switch_sets=earlier.switch_sets), context, changed.backup)
    on_earlier = changed.with_cluster(kept)
    if keeps_switches:
        return on_earlier
    has_same_switches = _switch_models(kept) == _switch_models(earlier)
    is_same_kind = bool(_designed_ports(earlier, kept.topology))
    if is_same_kind and has_same_switches and not any(network_violations(on_earlier.resolved, context)):
        return on_earlier
    return with_planned_switches(changed.with_cluster(connect_cluster(changed.cluster, context, changed.backup)))


def _switch_models(cluster: ClusterConfiguration) -> list[str]:
    return [switch_set.model.id for switch_set in cluster.switch_sets]


def _designed_ports(cluster: ClusterConfiguration, topology: Topology) -> dict[str, PortClass]:
    """Return the type of port that each network has so far; none if another topology needs other networks."""
    if topology is not cluster.topology:
        return {}
    return {link.network: PortClass(link.gbps, link.connector) for link in cluster.groups[-1].connections}


def _with_own_ports(
    cluster: ClusterConfiguration, designed: Mapping[str, PortClass], required: set[str], edit: ClusterEdit
) -> ClusterConfiguration:
    """Return a cluster whose networks use the servers' cards as far as these suffice.

    A network keeps its ``designed`` type of port if the servers have it, so that the switches can stay. The
    ``required`` networks keep it even if that takes a further card. Storage chooses first and the VMs next, so
    another card that must be added is a slow one for Corosync or management.
    """
    context = edit.context
    cards = cluster.groups[-1].adapters
    taken = Counter[PortType]()
    resolved = resolve_cluster(cluster, context, edit.backup)
    needs = [
        need._replace(gbps=max(need.gbps, planned_lan_gbps(context))) if need.name == "production" else need
        for need in resolved.shape.networks
    ]
    connections = {}
    for need in sorted(needs, key=lambda need: (need.name not in _STORAGE, need.name != "production", -need.gbps)):
        free = _free_links(need, cards, taken)
        suitable = list(_suitable_ports(need, free, resolved, context))
        if need.name == "production" and need.fabric is Fabric.PAIR and need.gbps > context.answers.switch_gbps:
            # It needs new switches, and with the storage's type of port it can share theirs.
            suitable.sort(key=lambda kind: (kind.gbps, kind.connector) not in taken)
        kind = designed.get(need.name)
        if kind is None or (kind not in suitable and need.name not in required):
            kind = next(iter(suitable), None)
        if kind is not None:
            taken[kind.gbps, kind.connector] += need.links
        elif need.name == "production":  # a further card has the speed that sized nodes would get
            kind = choose_port_class(need, cluster.groups, resolved, context)
        if kind is not None:
            connections[need.name] = connection_for(need.name, need.links, kind)
    ordered = tuple(connections[need.name] for need in needs if need.name in connections)
    return cluster.changed(
        groups=tuple(group if group.owned else group.changed(connections=ordered) for group in cluster.groups)
    )


def _free_links(need: NetworkNeed, cards: Sequence[Adapter], taken: Counter[PortType]) -> list[PortClass]:
    """Return the types of link for which some cards still have a network's ports, the slowest first."""
    lacking = lacking_links(cards, taken)
    free = []
    # Of two equally fast types, a slower card's own comes first, which leaves the faster card free.
    for card, kind in card_links(sorted(cards, key=lambda card: card.ports.gbps)):
        if kind in free or card.ports.medium != need.medium or need.connector not in (None, kind.connector):
            continue
        if lacking_links(cards, taken + Counter({(kind.gbps, kind.connector): need.links})) == lacking:
            free.append(kind)
    return sorted(free, key=lambda kind: kind.gbps)


def _suitable_ports(
    need: NetworkNeed, kinds: Sequence[PortClass], cluster: ResolvedCluster, context: Context
) -> Iterator[PortClass]:
    """Yield the slowest ports that are fast enough, then the fastest of those with which the network still works.

    The fastest come first where no pin and no existing equipment sets the speed.
    """
    if need.pin == NO_PORT_PIN and not any(group.owned for group in cluster.hardware.groups):
        fastest = [kind for kind in reversed(kinds) if kind.gbps >= need.gbps]
        if need.name in NODE_STORAGE_NETWORKS:
            yield from (kind for kind in fastest if _can_be_connected(kind, need, cluster, context))
        elif need.name == "production" and need.gbps == 1 and context.answers.switch_gbps_stated is None:
            # The quoted cards are used, but at the least speed that they ask of the customer's switches.
            yield from (kind for kind in kinds if kind.gbps > 1)
    yield from (kind for kind in kinds if kind.gbps >= need.gbps)
    least = min_storage_gbps(need, context.rules) if need.name in _STORAGE else 1
    yield from (kind for kind in reversed(kinds) if kind.gbps >= least)


def _can_be_connected(kind: PortClass, need: NetworkNeed, cluster: ResolvedCluster, context: Context) -> bool:
    """Return whether the catalogue has cables for such ports, and switches if the network has any."""
    planner = SwitchPlanner(context.catalogue, context.rules)
    rules = context.rules
    return cheapest_cable(kind, context.catalogue) is not None and (
        need.fabric is not Fabric.PAIR
        or planner.cheapest_stack(stack_request(cluster.shape, kind, [need], rules)) is not None
    )
