"""Add to sent or priced hardware what a changed workload needs: more of its own modules, drives or nodes."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import chain, islice, takewhile

from wizard.checkpoint import checkpoint
from wizard.engine.backup.planning import resolve_backup
from wizard.engine.compute.memory import larger_memory_sets
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.fixed_parts.sources import GivenParts, Source, without_dependent_parts
from wizard.engine.hardware_changes.backup import set_backup_part
from wizard.engine.hardware_changes.change import changeable_pins, larger_clusters, stepped_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.topology import catalogue_cents, cluster_cents
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import NO_LIMITS, Limits
from wizard.engine.storage.pool_capacity import pool_capacities
from wizard.engine.violations.backup import backup_violations
from wizard.engine.violations.capacity import capacity_violations, resource_of, total_shortfall
from wizard.engine.violations.cluster import violations
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, cluster_parts
from wizard.model.labels.pin_table import backup_values
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, Switches
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.topology import Topology
from wizard.model.results.runway import Resource
from wizard.model.values.faults import InputFault


def with_extensions(
    start: GivenParts, changed: Collection[DesignPart], hardware: Configuration, context: Context
) -> GivenParts:
    """Return the parts with the additions that they need. A part for which no addition suffices is left out.

    Parameters
    ----------
    start
        The parts that keep their hardware or start from it.
    changed
        Those whose workload has changed.
    hardware
        The whole design with these parts.
    context
        The context in which that design was evaluated.
    """
    sources = dict(start.sources)
    for index, cluster in enumerate(hardware.clusters):
        servers, switches = cluster_parts(cluster.key or start.main_cluster)
        if servers not in changed:
            continue
        edit = ClusterEdit.of(hardware, index, context)
        extended = _extended_cluster(edit)
        if extended is None:
            del sources[servers]
        elif extended is not edit:
            sources[servers] = Source("kept", extended.configuration)
            # The switches stay, unless further nodes have needed others.
            if start.state(switches) in ("kept", "sent") and _switches(extended.cluster) == _switches(cluster):
                sources[switches] = sources[servers]
    if BACKUP_PART in changed and not _backup_suffices(hardware, context):
        with_larger_backup = _extended_backup(hardware, context)
        if with_larger_backup is None:
            del sources[BACKUP_PART]
        else:
            sources[BACKUP_PART] = Source("kept", with_larger_backup)
    return without_dependent_parts(replace(start, sources=sources))


def _switches(cluster: ClusterConfiguration) -> list[Switches]:
    return [switches for switch_set in cluster.switch_sets for switches in switch_set.switches]


def _extended_cluster(edit: ClusterEdit) -> ClusterEdit | None:
    """Return the cluster itself if it suffices, or else its cheapest sufficient extension, if there is one."""
    if _suffices(edit):
        return edit
    options = []
    with_more_nodes = islice(_with_more_nodes(edit), edit.context.rules.whole("kept.added_nodes"))
    for start in chain([edit], with_more_nodes):
        checkpoint()
        if _main_parts(start) != _main_parts(edit):
            break
        option = _with_enough_drives_and_memory(start)
        if option is None or not _suffices(option):
            continue
        options.append(option)
        if cluster_cents(option) - cluster_cents(start) <= catalogue_cents(start.nodes, edit.context.catalogue):
            break  # A further node would cost more than these modules and drives.
    if len(options) <= 1:
        return next(iter(options), None)
    return min(options, key=lambda option: evaluate(option.configuration, edit.project).price.total_net)


def _with_enough_drives_and_memory(edit: ClusterEdit) -> ClusterEdit | None:
    if total_shortfall(edit.resolved, _context_with_limits(edit)).cores:
        return None
    # Drives come first, as they take memory.
    with_drives = _first_with_enough("storage", edit, larger_clusters(edit, "drives_per_node"))
    if with_drives is None:
        return None
    return _first_with_enough("memory", with_drives, _with_more_modules(with_drives))


def _first_with_enough(resource: Resource, edit: ClusterEdit, larger: Iterator[ClusterEdit]) -> ClusterEdit | None:
    alike = takewhile(lambda option: _main_parts(option) == _main_parts(edit), larger)
    return next((option for option in chain([edit], alike) if resource not in _short_resources(option)), None)


def _suffices(edit: ClusterEdit) -> bool:
    return not any(_short_resources(edit)) and not any(violations(edit.resolved, edit.context))


def _short_resources(edit: ClusterEdit) -> Iterator[Resource]:
    """Yield the resources that are too small, or fuller than kept hardware may be."""
    context = _context_with_limits(edit)
    pools = pool_capacities(edit.resolved, context)
    if pools is not None and edit.resolved.external is None:
        needed_bytes = context.limits.with_storage_headroom(context.demand.disk_bytes)
        if pools.flash_bytes + pools.disk_bytes < needed_bytes:
            yield "storage"
    yield from map(resource_of, capacity_violations(edit.resolved, context))


def _context_with_limits(edit: ClusterEdit) -> Context:
    return replace(edit.context, limits=_kept_limits(edit))


def _kept_limits(edit: ClusterEdit) -> Limits:
    fill = edit.context.rules("kept.fill")
    own = edit.limits
    return replace(
        NO_LIMITS,
        cpu_fill=max(fill, own.cpu_fill),
        memory_fill=max(fill, own.memory_fill),
        storage_fill=max(fill, own.storage_fill),
    )


def _main_parts(edit: ClusterEdit) -> object:
    """Return what an extension must not replace."""
    modules = {modules.part.id for modules in edit.nodes.memory}
    return modules, [edit.values.get(pin) for pin in ("platform", "cpu", "sockets", "drive")]


def _with_more_nodes(edit: ClusterEdit) -> Iterator[ClusterEdit]:
    if edit.cluster.nodes == 1:
        return  # A second server would make it a cluster, which is another design.
    with suppress(InputFault):
        while "nodes_per_site" in changeable_pins(edit.configuration, edit.index):
            if _outgrows_mesh(edit):
                # Changing the topology as the user does would search the nodes again, which are too few at this point.
                edit = edit.with_cluster(edit.cluster.changed(topology=Topology.HCI_CEPH))
            edit = stepped_cluster(edit, "nodes_per_site", 1)
            yield edit


def _outgrows_mesh(edit: ClusterEdit) -> bool:
    """Return whether the design standard asks for switches with a further node."""
    most = edit.limits.max_mesh_nodes
    if edit.cluster.topology is not Topology.HCI_CEPH_MESH or most is None:
        return False
    may_have_switches = Topology.HCI_CEPH in edit.request.topologies and edit.context.answers.pins.topology is None
    return may_have_switches and edit.cluster.nodes >= most


def _with_more_modules(edit: ClusterEdit) -> Iterator[ClusterEdit]:
    if "memory_per_node" not in changeable_pins(edit.configuration, edit.index):
        return
    for memory in larger_memory_sets(edit.nodes, edit.context.rules):
        if memory.bytes > edit.nodes.memory_bytes:
            yield _with_module_count(edit, memory.count)


def _with_module_count(edit: ClusterEdit, count: int) -> ClusterEdit:
    def with_modules(group: NodeGroup) -> NodeGroup:
        if group != edit.nodes:
            return group
        return group.changed(memory=(group.memory[0].changed(count=count),))

    return edit.with_new_nodes(with_modules)


def _backup_suffices(hardware: Configuration, context: Context) -> bool:
    return not any(backup_violations(hardware.backup, resolve_backup(hardware.backup, context), context))


def _extended_backup(hardware: Configuration, context: Context) -> Configuration | None:
    """Return the hardware with a backup that suffices with its own server model and drives; None if there is none."""
    values = backup_values(hardware)
    if not values or values["backup_drive"] not in context.catalogue.parts:
        return None
    try:
        extended, _ = set_backup_part(hardware, "backup_drive", values["backup_drive"], context)
    except InputFault:
        return None
    return extended if backup_values(extended) == values and _backup_suffices(extended, context) else None
