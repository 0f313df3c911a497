"""Add to the offered hardware what new answers ask for. Extras and fixes are priced from these changes."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from wizard.engine.backup.planning import backup_configuration, plan_backup, resolve_backup, separate_networks
from wizard.engine.bill_edits.quantity import with_backup
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.completion.backup_additions import with_backup_additions
from wizard.engine.completion.wiring import connect_cluster
from wizard.engine.compute.guest_placement import GuestPlacements
from wizard.engine.evaluation.backup_requests import unwanted_items, without_items
from wizard.engine.evaluation.part_findings import is_at_memory_limit
from wizard.engine.evaluation.restart import find_restart_failure
from wizard.engine.fleet.shared_backup import with_fleet_locations
from wizard.engine.hardware_changes.change import changeable_pins, changed_cluster, stepped_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.machines import fit_nodes, with_larger_memory_limit
from wizard.engine.hardware_changes.network import has_new_network, rewired
from wizard.engine.hardware_changes.switches import with_planned_switches
from wizard.engine.hardware_changes.topology import fit_cards
from wizard.engine.network.traffic import calculate_traffic, faster_ceph_ports
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.part_search.pin_validation import parts_required_by_pins
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.search.project_search import ProjectSearch, connected_backup
from wizard.engine.search.standby_replication import plan_standby_backup
from wizard.engine.violations.backup import backup_violations
from wizard.engine.violations.cluster import violations
from wizard.model.parts.configuration import Configuration, storage_family
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

Addition = Callable[[Configuration, Context], Iterator[Configuration]]
"""Yields some hardware with something added, the smallest change first. The results are not yet evaluated."""


def unchanged(hardware: Configuration, _context: Context) -> Iterator[Configuration]:
    """Yield the hardware as it is, for an answer that adds something beside it."""
    yield hardware


def with_requested_backup(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with exactly the backup and the copies that the answers ask for."""
    if hardware.backup is not None:
        unwanted = unwanted_items(hardware, context.answers)
        if unwanted:
            hardware = with_backup(hardware, without_items(hardware.backup, unwanted), context)
    if not context.answers.backup_wanted and hardware.backup is None:
        yield hardware
        return
    pinned = frozenset(filter(None, (context.answers.backup_platform, context.answers.backup_drive)))
    pinned |= parts_required_by_pins(context.answers.pins, context.catalogue)
    parts = catalogue_cache_for(context.catalogue, context.rules).without_dominated(
        pinned, bool(context.demand.licensed)
    )
    cache = SearchCache(replace(context, catalogue=parts))
    if any(cluster.replication and cluster.replication.method == "backup-sync" for cluster in hardware.clusters):
        plan = plan_standby_backup(cache.context)
    elif hardware.topology is Topology.FLEET:
        plan = with_fleet_locations(plan_backup(cache), context.answers)
    else:
        plan = plan_backup(cache)
    if plan is None:
        return
    connected = connected_backup(plan, hardware.clusters, ProjectSearch(cache, plan, context))
    planned = backup_configuration(connected, context)
    for option in with_backup_additions(hardware, hardware.changed(backup=planned)):
        if not any(backup_violations(option.backup, resolve_backup(option.backup, context), context)):
            yield with_backup(hardware, option.backup, context)


def with_one_more_node(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with one more node in each room of the Ceph clusters that run VMs."""

    def add(edit: ClusterEdit) -> ClusterEdit:
        topology = edit.cluster.topology
        if storage_family(topology) != "ceph" or edit.request.role == "standby":
            return edit
        outgrows_mesh = edit.cluster.nodes >= context.rules("cluster.mesh_nodes_recommended")
        can_change = "topology" in changeable_pins(edit.configuration, edit.index)
        if topology is Topology.HCI_CEPH_MESH and outgrows_mesh and can_change:
            edit = changed_cluster(edit, "topology", Topology.HCI_CEPH)
        return stepped_cluster(edit, "nodes_per_site", 1)

    return _in_each_cluster(hardware, context, add)


def with_failover_nodes(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with the fewest further nodes that let each cluster survive its planned failure."""

    def add(edit: ClusterEdit) -> ClusterEdit:
        while any(violations(edit.resolved, edit.context)):
            edit = stepped_cluster(edit, "nodes_per_site", 1)
        return edit

    return _in_each_cluster(hardware, context, add)


def with_room_to_restart(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with the least further memory, or else the fewest further nodes, that restart every VM."""

    def add(pin: str, edit: ClusterEdit) -> ClusterEdit:
        placements = GuestPlacements(edit.context)
        while find_restart_failure(edit.resolved, edit.context, placements) is not None:
            if pin not in changeable_pins(edit.configuration, edit.index):
                raise InputFault(Text("No cluster can be built with this value."))
            edit = stepped_cluster(edit, pin, 1)
        return edit

    for pin in ("memory_per_node", "nodes_per_site"):
        yield from _in_each_cluster(hardware, context, partial(add, pin))


def with_room_for_memory(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with another server model wherever the nodes are at their memory limit."""

    def change(edit: ClusterEdit) -> ClusterEdit:
        return with_larger_memory_limit(edit) if is_at_memory_limit(edit.nodes, edit.context) else edit

    return _in_each_cluster(hardware, context, change)


def with_topology(old: Topology, new: Topology, hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with its clusters of one topology in another, keeping as much of the nodes as possible."""

    def change(edit: ClusterEdit) -> ClusterEdit:
        is_changed = edit.cluster.topology is old and "topology" in changeable_pins(edit.configuration, edit.index)
        return changed_cluster(edit, "topology", new) if is_changed else edit

    return _in_each_cluster(hardware, context, change)


def with_nvme_drives(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with NVMe drives in place of the SATA SSDs of its Ceph clusters."""

    def change(edit: ClusterEdit) -> ClusterEdit:
        is_ceph = storage_family(edit.cluster.topology) == "ceph"
        can_change = is_ceph and "drive_kind" in changeable_pins(edit.configuration, edit.index)
        return changed_cluster(edit, "drive_kind", "nvme") if can_change else edit

    return _in_each_cluster(hardware, context, change)


def with_faster_ceph_ports(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the same servers with the Ceph ports that clearly shorten a rebuild."""

    def change(edit: ClusterEdit) -> ClusterEdit:
        if storage_family(edit.cluster.topology) != "ceph" or not has_new_network(edit.cluster):
            return edit
        traffic = calculate_traffic(edit.resolved, edit.context, Ledger(context.rules))
        faster = None if traffic is None else faster_ceph_ports(edit.resolved, traffic, edit.context)
        if faster is None:
            return edit
        changed = changed_cluster(edit, "storage_gbps", faster.gbps)
        return changed if changed.nodes.chassis == edit.nodes.chassis else edit

    return _in_each_cluster(hardware, context, change)


def with_requested_networks(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with the separate networks and the new switches that the answers ask for."""
    return _in_each_cluster(hardware, context, lambda edit: _with_vm_switches(_with_separate_networks(edit)))


def with_second_cards(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with the cards that the answers ask for, as far as the nodes have slots."""

    def change(edit: ClusterEdit) -> ClusterEdit:
        return next(rewired(edit, {}, Text("")), edit) if has_new_network(edit.cluster) else edit

    return _in_each_cluster(hardware, context, change)


def with_switches_and_second_cards(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with switches in place of a mesh, and with the cards that the answers ask for."""
    for switched in with_topology(Topology.HCI_CEPH_MESH, Topology.HCI_CEPH, hardware, context):
        yield from with_second_cards(switched, context)


def with_slots_for_second_cards(hardware: Configuration, context: Context) -> Iterator[Configuration]:
    """Yield the hardware with the cards that the answers ask for, in a server model that has the slots."""

    def change(edit: ClusterEdit) -> ClusterEdit:
        if not has_new_network(edit.cluster):
            return edit
        return fit_nodes(next(rewired(edit, {}, Text(""), keeps_slots=False), edit), edit, "cards")

    return _in_each_cluster(hardware, context, change)


def _with_separate_networks(edit: ClusterEdit) -> ClusterEdit:
    shape = edit.resolved.shape
    missing = [
        need for need in separate_networks(shape, edit.backup, edit.context) if not shape.find_network(need.name)
    ]
    if not missing:
        return edit
    return fit_cards(
        edit.with_cluster(connect_cluster(edit.cluster, edit.context, edit.backup, missing)), edit, Text("")
    )


def _with_vm_switches(edit: ClusterEdit) -> ClusterEdit:
    def has_switches(other: ClusterEdit) -> bool:
        return other.resolved.network.stack_for("production") is not None

    if not edit.context.answers.new_switches or has_switches(edit):
        return edit
    if has_switches(planned := with_planned_switches(edit)) or not has_new_network(edit.cluster):
        return planned
    return fit_nodes(next(rewired(edit, {}, Text("")), edit), edit, "switch")


def _in_each_cluster(
    hardware: Configuration, context: Context, change: Callable[[ClusterEdit], ClusterEdit]
) -> Iterator[Configuration]:
    """Yield the hardware with a change made to every cluster; nothing if a limit rules one out."""
    try:
        for index in range(len(hardware.clusters)):
            hardware = change(ClusterEdit.of(hardware, index, context)).configuration
    except InputFault:
        return
    yield hardware
