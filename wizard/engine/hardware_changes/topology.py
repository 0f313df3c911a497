"""Change the number of nodes or the topology of a cluster."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from wizard.engine.cluster.shape import StorageKind
from wizard.engine.completion.nodes import topology_for, with_node_counts, with_third_vote
from wizard.engine.completion.wiring import connect_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.machines import first_fault, fit_nodes, is_built_to_order
from wizard.engine.hardware_changes.network import has_new_network, rewired, with_backup_ports
from wizard.engine.hardware_changes.quoted_nodes import with_quoted_nodes
from wizard.engine.hardware_changes.switches import switched_networks, with_planned_switches
from wizard.engine.part_search.pin_validation import PART_PINS
from wizard.engine.search.closest_cluster import closest_cluster
from wizard.engine.search.new_cluster import search_new_cluster
from wizard.engine.topologies import SPEC_BY_TOPOLOGY, erasure
from wizard.engine.violations.corrected_servers import outgrows_corrected_model, with_stored_model
from wizard.engine.violations.network import network_violations
from wizard.model.inputs.pins import NODE_PINS, PORT_PINS
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.configuration import MAX_NODES, ClusterConfiguration, components_of, storage_family, unowned
from wizard.model.parts.erasure import Chunks
from wizard.model.parts.node_group import Drives, NodeGroup, is_quoted
from wizard.model.parts.server_options import options_for
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div

_SERVER_VALUES = (
    "nodes_per_site",
    "platform",
    "cpu",
    "sockets",
    "memory_per_node",
    "drive",
    "drives_per_node",
    "copies",
    "gpu",
)


class ChosenValues(NamedTuple):
    """The values of a cluster that the user set, by the name of their pin."""

    values: dict[str, Any]
    raised: frozenset[str] = frozenset()
    """The amounts among them that are larger than the search's."""


def set_node_count(edit: ClusterEdit, per_site: int) -> ClusterEdit:
    """Return the cluster with this many nodes in each of its rooms."""
    cluster = edit.cluster
    nodes = per_site * edit.cluster.rooms
    topology = _checked_topology(edit, nodes)
    start = edit.with_cluster(cluster.changed(groups=_with_new_groups(edit, topology, per_site)))
    counts = _node_counts(start.cluster, cluster, per_site)
    reason = Text("needed for {n:node|nodes}", n=nodes)
    follows = dict.fromkeys(("topology", "copies", "erasure", *PORT_PINS), reason)
    if edit.nodes.owned:
        follows = dict.fromkeys(NODE_PINS, Text("now showing the added node"))
    elif sum(counts) == sum(group.count for group in cluster.groups if group.owned):
        follows = dict.fromkeys(NODE_PINS, Text("now showing the existing servers"))
    changed = edit.with_configuration(with_node_counts(start.configuration, edit.index, counts, edit.project), follows)
    changed = changed.with_cluster(changed.cluster.changed(copies=min(changed.cluster.copies, nodes)))
    changed = changed.with_cluster(changed.cluster.changed(erasure=_fitting_profile(edit, nodes)))
    changed = fit_cards(changed, edit, reason)
    if switched_networks(changed.cluster) - switched_networks(cluster):
        # Further switches are those that the search would buy, not just the cheapest with enough ports.
        return with_planned_switches(changed)
    return changed


def fit_cards(changed: ClusterEdit, before: ClusterEdit, reason: Text) -> ClusterEdit:
    """Return a cluster that needs further ports with the cheapest change that makes room for their cards.

    Raises
    ------
    InputFault
        If its nodes could be built before, and no change makes them buildable again.
    """
    if first_fault(changed.nodes, changed) is None and _has_working_network(changed):
        return fit_nodes(changed, before, "nodes_per_site")
    options = []
    faults = []
    for start in (changed, *_without_controller(changed, reason)):
        wired = next(rewired(start, {}, reason), start) if has_new_network(before.cluster) else start
        try:
            options.append(fit_nodes(wired, before, "nodes_per_site"))
        except InputFault as fault:
            faults.append(fault)
    if not options:
        raise faults[0]
    return min(options, key=cluster_cents)


def _without_controller(edit: ClusterEdit, reason: Text) -> Iterator[ClusterEdit]:
    """Yield the cluster with NVMe drives of at least the same size, which free the slot of the nodes' controller."""
    nodes = edit.nodes
    if nodes.controller is None or nodes.controller.owned or not is_built_to_order(nodes) or len(nodes.pools) != 1:
        return
    if edit.context.answers.pins.pinned(("drive", "drive_kind")) or nodes.pools[0].medium != "flash":
        return
    (pool,) = nodes.pools
    listed = options_for(edit.context.catalogue, nodes.model).drives
    suitable = (drive for drive in listed if drive.kind == "nvme" and drive.bytes >= pool.sizes[0])
    allowed = (drive for drive in suitable if edit.limits.allows_flash(drive, is_ceph=pool.layout == "osd"))
    drive = min(allowed, key=lambda drive: drive.cents, default=None)
    if drive is None or any(part.owned for part in pool.components) or pool.special or pool.spares:
        return
    flash = pool.model_copy(update={"drives": (Drives(part=drive, count=pool.drive_count),)})
    required = dict.fromkeys(("drive", "drive_kind"), reason)
    yield edit.with_new_nodes(lambda group: group.changed(pools=(flash,), controller=None), required)


def cluster_cents(edit: ClusterEdit) -> int:
    """Return the price of a cluster's new nodes and switches [cents]."""
    cluster = edit.cluster
    catalogue = edit.context.catalogue
    nodes = sum(group.count * catalogue_cents(group, catalogue) for group in cluster.groups)
    return nodes + catalogue_cents((cluster.switch_sets, cluster.cables), catalogue)


def catalogue_cents(hardware: object, catalogue: Catalogue) -> int:
    """Return the price of the new components of some hardware; of a node group, those of one node [cents]."""
    total = 0
    for component in components_of(hardware):
        if not component.owned and component.part.id in catalogue.parts:
            total += component.count * catalogue.parts[component.part.id].cents
    return total


def _fitting_profile(edit: ClusterEdit, nodes: int) -> str | None:
    """Return the cluster's erasure coding, or a narrower profile if fewer nodes need one; else raise InputFault."""
    rules = edit.context.rules
    current = edit.resolved.shape.erasure
    if current is None:
        asked = erasure.requested_profiles(edit.context) if edit.context.answers.guests.asks_for_erasure else ()
        widest = erasure.widest_profile(asked, nodes, rules)
        if edit.cluster.erasure:
            return edit.cluster.erasure
        return None if widest is None else widest.profile
    if nodes >= edit.cluster.nodes:
        return current.profile
    profiles: tuple[Chunks, ...] = (current,)
    is_built = any(group.owned for group in edit.cluster.groups)
    if not is_built:  # the profile of an existing pool cannot be changed
        narrower = [chunks for chunks in erasure.standard_profiles(rules) if chunks < current]
        profiles = (*narrower, current)
    if reason := erasure.node_count_reason(profiles[0], nodes, edit.context):
        raise InputFault(reason.text)
    widest = erasure.widest_profile(profiles, nodes, rules)
    return current.profile if widest is None else widest.profile


def _checked_topology(edit: ClusterEdit, nodes: int) -> Topology:
    """Return the topology with this many nodes; raise InputFault with the limit that rules them out."""
    cluster = edit.cluster
    context = edit.context
    grows = nodes > cluster.nodes
    answers = context.answers
    if nodes < (owned := sum(group.count for group in cluster.groups if group.owned)):
        raise InputFault(Text("The {n:existing server stays|existing servers stay} in the cluster.", n=owned))
    if nodes < 1:
        raise InputFault(Text("A design needs at least 1 node."))
    if grows and nodes > min(MAX_NODES, answers.nodes_maximum * cluster.rooms):
        if answers.pins.max_nodes_per_site is not None:
            text = Text("The project allows at most {n:node|nodes} per site. Change this limit under Budget.")
            raise InputFault(text.filled(n=answers.nodes_maximum))
        raise InputFault(Text("Clusters are planned with at most {n:node|nodes} per site.", n=answers.nodes_maximum))
    is_ceph = storage_family(cluster.topology) == "ceph"
    topology = cluster.topology if is_ceph and not grows else topology_for(cluster.topology, nodes, context)
    kind = SPEC_BY_TOPOLOGY[topology]
    if topology is not cluster.topology and (reasons := kind.exclusion_reasons(context)):
        raise InputFault(Text("{topology}: {reason}", topology=TOPOLOGY_LABELS[topology], reason=reasons[0].text))
    allowed = kind.node_counts(context)
    if not grows and nodes < allowed.start:
        text = Text("{topology} needs at least {n:node|nodes} here.", n=allowed.start)
        raise InputFault(text.filled(topology=TOPOLOGY_LABELS[topology]))
    if grows and allowed and nodes > allowed[-1]:
        text = Text("{topology} can have at most {n:node|nodes} here.", n=allowed[-1])
        raise InputFault(text.filled(topology=TOPOLOGY_LABELS[topology]))
    return topology


def _room_of(group: NodeGroup, cluster: ClusterConfiguration) -> str | None:
    return group.site if cluster.rooms > 1 else None


def _with_new_groups(edit: ClusterEdit, topology: Topology, per_site: int) -> tuple[NodeGroup, ...]:
    """Return the groups with a new one for each room that grows and has only owned nodes."""
    cluster = edit.cluster
    rooms = dict.fromkeys(_room_of(group, cluster) for group in cluster.groups)
    equipped = {_room_of(group, cluster) for group in cluster.groups if not group.owned}
    if per_site * cluster.rooms < cluster.nodes or not (missing := [room for room in rooms if room not in equipped]):
        return cluster.groups
    model = _model_node(edit, topology, per_site)
    return (*cluster.groups, *(model.changed(count=1, site=room) for room in missing))


def _model_node(edit: ClusterEdit, topology: Topology, per_site: int) -> NodeGroup:
    """Return a node like the cluster's own; beside existing servers, one that carries an equal share of the VMs."""
    if edit.nodes.chassis is not None:
        return unowned(edit.nodes)
    words = {word for group in edit.cluster.groups for word in re.findall(r"\w+", group.cpu_name.casefold())}
    brands = ((cpu.vendor, cpu.name.casefold().partition(" ")[0]) for cpu in edit.context.catalogue.cpus)
    vendor = next((vendor for vendor, brand in brands if brand in words), None)  # live migration needs one vendor
    pins = {"nodes_per_site": per_site, "cpu_vendor": edit.context.answers.pins.cpu_vendor or vendor}
    found = searched_cluster(edit, topology, pins) or _closest(edit, topology, pins)
    if drive_pins := _drives_like_owned_nodes(found.groups[0], edit):
        pins |= drive_pins
        found = searched_cluster(edit, topology, pins) or _closest(edit, topology, pins)
    return found.groups[0].changed(cards=(), connections=())


def _drives_like_owned_nodes(node: NodeGroup, edit: ClusterEdit) -> dict[str, Any]:
    """Return the pins that give a new Ceph node the drive capacity of the others; a smaller one lowers the pool's."""
    if edit.resolved.shape.storage is not StorageKind.CEPH or not node.pools:
        return {}
    pool = node.pools[0]
    others = (group.pool(pool.medium) for group in edit.cluster.groups)
    largest = max((other.raw_bytes for other in others if other is not None), default=0)
    if pool.raw_bytes >= largest:
        return {}
    drive = pool.drives[-1].part
    return {"drive": drive.id, "drives_per_node": ceil_div(largest, drive.bytes)}


def _node_counts(cluster: ClusterConfiguration, before: ClusterConfiguration, per_site: int) -> list[int]:
    """Return the count of each group; in each room, the last bought ones change."""
    counts = [group.count for group in cluster.groups]
    for room in {_room_of(group, before) for group in cluster.groups}:
        rows = [row for row, group in enumerate(cluster.groups) if _room_of(group, before) == room]
        for row in reversed([row for row in rows if not cluster.groups[row].owned]):
            counts[row] = max(0, counts[row] + per_site - sum(counts[other] for other in rows))
    return counts


def searched_cluster(edit: ClusterEdit, topology: Topology, pins: Mapping[str, object]) -> ClusterConfiguration | None:
    """Return the search's cluster of a topology with these pins instead of the project's; None if none suffices."""
    cache = edit.search_cache({**pins, "topology": topology})
    return search_new_cluster(SPEC_BY_TOPOLOGY[topology], cache, edit.backup).cluster


def _closest(edit: ClusterEdit, topology: Topology, pins: Mapping[str, object]) -> ClusterConfiguration:
    kind = SPEC_BY_TOPOLOGY[topology]
    for kept in (pins, {pin: value for pin, value in pins.items() if pin not in PORT_PINS}):
        cluster = closest_cluster(kind, edit.search_cache({**kept, "topology": topology}), edit.backup)
        if cluster is not None and (kept is not pins or _has_working_network(edit.with_cluster(cluster))):
            return cluster
    raise InputFault(next((reason.text for reason in kind.exclusion_reasons(edit.context)), _not_possible(topology)))


def _has_working_network(edit: ClusterEdit) -> bool:
    return not any(network_violations(edit.resolved, edit.context))


def _not_possible(topology: Topology) -> Text:
    return Text("{topology} is not possible at this site.", topology=TOPOLOGY_LABELS[topology])


def set_topology(edit: ClusterEdit, topology: Topology, chosen: ChosenValues) -> ClusterEdit:
    """Return the search's cluster of another topology, with those of the chosen values that still suffice there."""
    if topology not in edit.request.topologies:
        raise InputFault(_not_possible(topology))
    reason = Text("needed for {asked}", asked=TOPOLOGY_LABELS[topology])
    if is_quoted(edit.nodes):
        changed = with_quoted_nodes(edit, edit.nodes.changed(count=edit.cluster.nodes), topology)
        return replace(changed, required=dict.fromkeys(NODE_PINS, reason))
    wanted = _values_that_apply(edit, topology, chosen.values)
    if edit.cluster.topology is Topology.HCI_CEPH_MESH and topology is Topology.HCI_CEPH:
        # Switches ask nothing else of the servers, so only their network is searched again.
        contents = {pin: edit.values[pin] for pin in _SERVER_VALUES if pin in edit.values}
        as_stored = replace(edit, context=with_stored_model(edit.nodes, edit.context))
        same = searched_cluster(as_stored, topology, wanted | _values_that_apply(edit, topology, contents))
        if same is not None and not outgrows_corrected_model(main_nodes(same), edit.nodes, edit.context):
            return replace(with_searched_cluster(edit, same), required=dict.fromkeys(NODE_PINS, reason))
    found = searched_cluster(edit, topology, {})
    if found is None:
        changed = with_searched_cluster(edit, _closest(edit, topology, wanted))
        return replace(changed, required=dict.fromkeys(NODE_PINS, reason))
    changed = with_searched_cluster(edit, found)
    kept: dict[str, object] = {}
    for pin, value in wanted.items():
        # Whoever adds memory, drives or nodes does not ask for less of them in a topology that needs more.
        if pin in chosen.raised and changed.values.get(pin, 0) >= value:
            continue
        if (closer := searched_cluster(edit, topology, {**kept, pin: value})) is not None:
            changed = with_searched_cluster(edit, closer)
            kept[pin] = value
    return replace(changed, required=dict.fromkeys(NODE_PINS, reason))


def _values_that_apply(edit: ClusterEdit, topology: Topology, chosen: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values without the parts that are not on sale, and without drives if an array has them."""
    context = edit.context
    storage = SPEC_BY_TOPOLOGY[topology].build_shape(context, topology, 2).storage
    dropped = {pin for pin in PART_PINS if chosen.get(pin) not in context.catalogue.parts}
    if StorageKind.EXTERNAL in (storage, edit.resolved.shape.storage):
        dropped |= {"drive", "drives_per_node"}
    return {pin: value for pin, value in chosen.items() if pin not in dropped}


def with_searched_cluster(edit: ClusterEdit, found: ClusterConfiguration) -> ClusterEdit:
    """Return the edit with a cluster from the search in place of its own, and the shared machines adapted to it."""
    found = found.changed(site=edit.cluster.site, name=edit.cluster.name, replication=edit.cluster.replication)
    changed = with_backup_ports(edit.with_cluster(found), edit)
    changed = changed.with_cluster(connect_cluster(found, changed.context, changed.backup))
    return changed.with_configuration(with_third_vote(changed.configuration, changed.project))
