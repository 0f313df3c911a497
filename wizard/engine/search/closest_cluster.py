"""The closest cluster that keeps the pins, if none fits. Its design is shown with its blockers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.engine.backup.planning import with_separate_networks
from wizard.engine.cluster.backup_plan import BackupPlan, local_server_count
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.completion.gpu_choice import with_enough_gpus
from wizard.engine.completion.wiring import with_cables
from wizard.engine.compute.anti_affinity import filter_by_anti_affinity
from wizard.engine.network.planning import with_planned_networks
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.pins import SHARED_STORAGE_TOPOLOGIES, needs_local_drives, pin_exclusion_reasons
from wizard.engine.part_search.port_pins import with_pinned_ports
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.part_search.tie_breaker import cheapest_tie_breaker
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import LOOSEST_LIMITS, NO_LIMITS, enforced_limits
from wizard.engine.search.closest_candidate import find_closest_candidate, for_largest_share
from wizard.engine.storage.arrays import PopulatedArray, attach_external_storage, cheapest_arrays
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.topologies.racks import distribute_over_racks
from wizard.engine.topologies.spec import TopologySpec, across_rooms, planned_rooms
from wizard.engine.topologies.zfs_clusters import assumed_rpo_reason
from wizard.model.parts.catalogue import Switch
from wizard.model.parts.configuration import MAX_NODES, ClusterConfiguration, Switches, allows_node_count
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design


def shortfall_rank(design: Design, context: Context, preferred: Sequence[Topology] = ()) -> tuple[object, ...]:
    """Return a sort key: the fewest blockers, then the least shortfall, then the lowest price.

    A topology that the requirements rule out comes last, because no other hardware can make it fit. A preferred one
    comes first, unless the pins rule it out.
    """
    kind = SPEC_BY_TOPOLOGY.get(design.topology or Topology.FLEET)
    is_ruled_out = False
    is_preferred = False
    if kind is not None:
        is_ruled_out = bool(design.blockers and kind.exclusion_reasons(context))
        if kind.id in preferred:
            is_preferred = not pin_exclusion_reasons(kind, context)
        elif assumed_rpo_reason(kind.id, context) is not None:
            is_ruled_out = True
    blockers = len(design.blockers)
    return is_ruled_out, bool(blockers), not is_preferred, blockers, _missing_share(design), design.comparison_net


def _missing_share(design: Design) -> float:
    compute = design.compute
    storage = design.storage
    amounts = (
        (compute.cores_needed, compute.cores_after_failure),
        (compute.memory_needed_bytes, compute.memory_after_failure_bytes),
        (storage.needed_bytes, storage.usable_bytes),
    )
    return sum(1 - available / needed for needed, available in amounts if needed > available)


def closest_cluster(kind: TopologySpec, cache: SearchCache, backup: BackupPlan | None) -> ClusterConfiguration | None:
    """Return the cluster of a topology that keeps every pin; None if it cannot be formed with them."""
    loosest = cache.with_limits(LOOSEST_LIMITS)
    context = loosest.context
    shapes = _prefer_allowed_layouts(list(_formable_shapes(kind, context)), context)
    arrays: Sequence[PopulatedArray] = ()
    if kind.id in SHARED_STORAGE_TOPOLOGIES:
        shapes, arrays = _with_closest_external_storage(shapes, context)
    shapes = _with_networks(shapes, cache, backup)
    # The search still finds the best nodes if the obstacle is a requirement or the backup server.
    candidate = None
    if not arrays or arrays == loosest.arrays:
        candidate = find_cheapest_design(filter(_can_hold_replicas, shapes), loosest).candidate
    if candidate is None:
        candidate = find_closest_candidate(shapes, loosest, arrays)
    if candidate is None:
        return None
    cluster = candidate.as_configuration([site.name for site in context.answers.sites], context.catalogue)
    witness = cheapest_tie_breaker(loosest) if candidate.shape.tie_breaker else None
    if witness is not None:
        cluster = cluster.changed(tie_breaker=witness.machine)
    cluster = with_enough_gpus(cluster, context)
    return _with_pinned_switch(cluster, candidate.shape, cache.context, backup)


def _with_networks(shapes: Sequence[Shape], cache: SearchCache, backup: BackupPlan | None) -> list[Shape]:
    """Return the shapes with the standard's port speeds if the catalogue has the parts, and with the pins."""
    context = cache.context
    shapes = with_separate_networks(shapes, backup, context)
    port_limits = NO_LIMITS.with_rule("ports", enforced_limits(context.answers, context.rules))
    at_standard_speed = with_planned_networks(shapes, replace(context, limits=port_limits), local_server_count(backup))
    planned = list(with_pinned_ports(at_standard_speed, context))
    if planned and cache.best_case_cabling(planned[0]) is not None:
        return planned
    return list(with_pinned_ports(shapes, context))


def _can_hold_replicas(shape: Shape) -> bool:
    return shape.copies <= shape.nodes


def _prefer_allowed_layouts(shapes: list[Shape], context: Context) -> list[Shape]:
    """Return the shapes that meet the rack and anti-affinity requirements, as far as there are any."""
    can_span_racks = (shape for shape in shapes if shape.copies > 1 or shape.storage is not StorageKind.CEPH)
    shapes = list(distribute_over_racks(can_span_racks, context)) or shapes
    return list(filter_by_anti_affinity(shapes, context)) or shapes


def _formable_shapes(kind: TopologySpec, context: Context) -> Iterator[Shape]:
    """Yield the shapes with the pinned node count and replicas, whether or not they meet the requirements."""
    answers = context.answers
    sites = planned_rooms(kind.id, context)
    has_drive_pin = needs_local_drives(context) or (answers.pins.drive is not None and answers.pinned is not kind.id)
    if len(answers.sites) < sites or (has_drive_pin and kind.id in SHARED_STORAGE_TOPOLOGIES):
        return
    allowed = kind.node_counts(context)
    if answers.pins.nodes_per_site:
        node_counts = [answers.pins.nodes_per_site * sites]
    else:
        node_counts = list(allowed) or [allowed.start]
    for nodes in node_counts:
        if nodes > MAX_NODES or nodes % sites or not allows_node_count(kind.id, nodes):
            continue
        shape = across_rooms(kind.build_shape(context, kind.id, nodes), sites, context)
        shape = shape._replace(failures=min(shape.failures, nodes - 1))
        if shape.has_adjustable_copies and answers.pins.copies is not None:
            shape = shape._replace(copies=answers.pins.copies)
            can_add_nodes_for_copies = not answers.pins.nodes_per_site and nodes < answers.pins.copies < allowed.stop
            if can_add_nodes_for_copies:
                continue
        if answers.pins.copies in (None, shape.copies):
            yield shape


def _with_closest_external_storage(
    shapes: Sequence[Shape], context: Context
) -> tuple[list[Shape], Sequence[PopulatedArray]]:
    """Return the shapes with the existing or new storage system that holds the largest share of the demand."""

    def attach(reduced: Context) -> list[tuple[list[Shape], Sequence[PopulatedArray]]]:
        arrays = cheapest_arrays(reduced)
        attached = list(attach_external_storage(shapes, arrays, reduced))
        return [(attached, arrays)] if attached else []

    if not shapes:
        return [], ()
    _, found = for_largest_share(context, attach)
    return found[0] if found else ([], ())


def _with_pinned_switch(
    cluster: ClusterConfiguration, shape: Shape, context: Context, backup: BackupPlan | None
) -> ClusterConfiguration:
    """Return a cluster with the pinned switch model, even if it lacks the ports."""
    model = context.catalogue.parts.get(context.answers.pins.switch or "")
    if not isinstance(model, Switch):
        return cluster
    pinned = {need.name for need in shape.networks if need.pin.switch}
    switch_sets = []
    for switch_set in cluster.switch_sets:
        if pinned.intersection(switch_set.networks):
            switches = Switches(part=model, count=switch_set.switches[0].count)
            switch_set = switch_set.changed(switches=(switches,))
        switch_sets.append(switch_set)
    if tuple(switch_sets) == cluster.switch_sets:
        return cluster
    return with_cables(cluster.changed(switch_sets=tuple(switch_sets)), context, backup)
