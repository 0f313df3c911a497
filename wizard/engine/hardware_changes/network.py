"""Change a port speed or the switch model of a cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import combinations

from wizard.engine.backup.planning import resolve_backup, with_ports_of
from wizard.engine.cluster.backup_plan import BackupPlan, local_server_count
from wizard.engine.completion.wiring import connect_cluster
from wizard.engine.compute.chassis import chassis_limits
from wizard.engine.fleet.shared_backup import cluster_beside_copy
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.machines import fit_nodes
from wizard.engine.network.card_selection import Cabling
from wizard.engine.network.planning import with_planned_networks
from wizard.engine.network.port_speeds import VM_NETWORK
from wizard.engine.network.speed_reasons import is_specified
from wizard.engine.part_search.port_pins import with_pinned_ports
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import NO_LIMITS
from wizard.engine.violations.network import network_violations
from wizard.model.inputs.pins import PORT_PINS
from wizard.model.labels.pin_table import describe_pin
from wizard.model.parts.catalogue import ConfiguredPlatform
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.parts.topology import cluster_key
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def has_new_network(cluster: ClusterConfiguration) -> bool:
    """Return whether all cards and switches are bought on their own, so that they can be exchanged."""
    if any(switches.owned for switch_set in cluster.switch_sets for switches in switch_set.switches):
        return False
    return not any(
        group.owned
        or any(cards.owned for cards in group.cards)
        or (group.chassis is not None and isinstance(group.chassis.part, ConfiguredPlatform))
        for group in cluster.groups
    )


def set_network(edit: ClusterEdit, pin: str, value: object) -> ClusterEdit:
    """Return the cluster with a port speed or switch model. Of the other two, as many as possible stay.

    The VM ports follow the storage's speed where sharing its switches costs less, unless the user has set them.
    """
    asked = describe_pin(pin, value, edit.context.catalogue.parts)
    if pin == "storage_gbps" and pin not in edit.values:
        raise InputFault(Text("This topology has no storage network."))
    if pin == "storage_gbps" and edit.cluster.array is not None:
        raise InputFault(Text("The storage system determines this speed."))
    reason = Text("needed for {asked}", asked=asked)
    pins = {pin: value}
    if pin == "storage_gbps" and not is_specified(VM_NETWORK, edit.values["vm_gbps"], edit.cluster, edit.context):
        pins["vm_gbps"] = None
    for changed in rewired(edit, pins, reason):
        if changed.values.get(pin) != value:
            continue
        if pin == "vm_gbps":
            changed = changed.with_cluster(changed.cluster.changed(chosen_vm_gbps=value))
        elif pin == "storage_gbps":
            changed = changed.with_cluster(changed.cluster.changed(chosen_storage_gbps=value))
        return fit_nodes(changed, edit, pin)
    if pin == "switch":
        raise InputFault(Text("This switch has no suitable ports for these networks."))
    raise InputFault(Text("No network with {asked} can be built for this design.", asked=asked))


def rewired(
    edit: ClusterEdit, pins: Mapping[str, object], reason: Text, *, keeps_slots: bool = True
) -> Iterator[ClusterEdit]:
    """Yield the cluster with new networks that work and meet these pins; each next one keeps less of the old ones."""
    others = [name for name in PORT_PINS if name not in pins and name in edit.values]
    others = [name for name in others if name != "switch" or edit.values[name] in edit.context.catalogue.parts]
    for size in range(len(others), -1, -1):
        for kept in combinations(others, size):
            values = {name: edit.values[name] for name in kept} | dict(pins)
            if (cabling := _cheapest_cabling(edit, values, keeps_slots=keeps_slots)) is None:
                continue
            changed = _with_cabling(edit, cabling)
            if not any(network_violations(changed.resolved, changed.context)):
                yield replace(changed, required={**edit.required, **dict.fromkeys(PORT_PINS, reason)})


def _cheapest_cabling(edit: ClusterEdit, pins: Mapping[str, object], *, keeps_slots: bool) -> Cabling | None:
    """Return the cabling that fits the nodes' slots within the standard; else without the standard, or the slots."""
    nodes = edit.nodes
    assert nodes.chassis is not None
    cache = edit.search_cache(pins).for_server(nodes.chassis.part)
    slots = chassis_limits(nodes.chassis.part, nodes.sockets or 1)
    shape = edit.resolved.shape
    unlimited = sum(need.links for need in shape.networks)
    slot_counts = [(unlimited, 0)]
    if keeps_slots:
        controller_slots = 0 if nodes.controller is None else nodes.chassis.part.slots_per_controller
        slot_counts.insert(0, (slots.pcie_slots - controller_slots, slots.ocp_slots))
    any_switch = edit.limits.with_rule("switches", NO_LIMITS)
    only_speeds = NO_LIMITS.with_rule("ports", edit.limits)
    for pcie, ocp in slot_counts:
        for limits in (edit.limits, edit.limits.with_rule("cards", NO_LIMITS), any_switch, only_speeds, NO_LIMITS):
            context = replace(cache.context, limits=limits)
            planned = with_planned_networks([shape], context, local_server_count(edit.backup))
            for wired in with_pinned_ports(planned, context):
                if (cabling := cache.wiring_for(wired).cheapest_cabling(pcie, ocp, nodes.onboard_ports)) is not None:
                    return cabling
    return None


def _with_cabling(edit: ClusterEdit, cabling: Cabling) -> ClusterEdit:
    ports = {"cards": cabling.cards.as_components(), "connections": cabling.connections()}
    cluster = edit.cluster.changed(
        groups=tuple(group.changed(**ports) for group in edit.cluster.groups),
        switch_sets=tuple(stack.as_configuration() for stack in cabling.stacks),
        cables=cabling.cable_components(edit.context.catalogue),
    )
    changed = with_backup_ports(edit.with_cluster(cluster), edit)
    return changed.with_cluster(connect_cluster(cluster, changed.context, changed.backup))


def with_backup_of(hardware: Configuration, earlier: Configuration, context: Context) -> Configuration:
    """Return hardware with the backup of other hardware, whose ports follow the VM network beside it."""
    hardware = hardware.changed(backup=earlier.backup)
    central = (None, cluster_key(context.answers.headquarters.name))
    before = next((cluster for cluster in earlier.clusters if cluster.key in central), None)
    index = next((index for index, cluster in enumerate(hardware.clusters) if cluster.key in central), None)
    if before is None or index is None or before.groups == hardware.clusters[index].groups:
        return hardware
    edit = ClusterEdit.of(hardware, index, context)
    # The earlier cluster may have been the only one, which has no site.
    before = before.changed(site=edit.cluster.site, name=edit.cluster.name)
    return with_backup_ports(edit, edit.with_cluster(before)).configuration


def with_backup_ports(changed: ClusterEdit, before: ClusterEdit) -> ClusterEdit:
    """Return the edit with the ports of new backup servers adapted, if the VM network beside them has changed."""
    backup = changed.configuration.backup
    ports = changed.cluster.groups[0].connections_to("production")
    second = cluster_beside_copy(changed.configuration.clusters, changed.project)
    if backup is None or backup.servers.owned or not ports:
        return changed
    has_own_ports = second is not None and backup.locations > 1 and not backup.builds[-1].servers.owned
    is_beside_copy = has_own_ports and changed.index == second
    if not (changed.request.is_central or is_beside_copy):
        return changed
    if ports == before.cluster.groups[0].connections_to("production"):
        return changed
    stored = resolve_backup(backup, changed.project)
    if stored is not None and is_beside_copy:
        stored = stored.second_location
    plan = with_ports_of(changed.cluster, _with_free_slots(stored), changed.search_cache({}))
    if plan is None or plan.server is None:
        return changed
    if has_own_ports:
        servers = backup.new_servers_by_location()
        location = 1 if is_beside_copy else 0
        servers[location] = servers[location].with_ports_of(plan.server.machine)
        backup = backup.with_new_servers(servers)
    else:
        backup = backup.changed(servers=plan.server.machine)
    return changed.with_configuration(changed.configuration.changed(backup=backup))


def _with_free_slots(plan: BackupPlan | None) -> BackupPlan | None:
    """Return a stored plan with the slots that its servers have for network cards, unless a supplier chose these."""
    if plan is None or plan.server is None:
        return plan
    machine = plan.server.machine
    if machine.chassis is None or isinstance(machine.chassis.part, ConfiguredPlatform):
        return plan
    slots = chassis_limits(machine.chassis.part, machine.sockets or 1)
    used = plan.media.adapter_slots
    if machine.controller is not None:
        used += machine.chassis.part.slots_per_controller
    return replace(plan, server=replace(plan.server, free_slots=(slots.pcie_slots - used, slots.ocp_slots)))
