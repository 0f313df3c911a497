"""The design of pinned hardware for which the search found no design that fits. It is shown with its blockers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from wizard.engine.backup.plan import BackupPlan, backup_configuration, local_server_count, with_separate_networks
from wizard.engine.bill.companion_products import with_offline_mirror
from wizard.engine.choice.cheapest import find_cheapest_design
from wizard.engine.choice.pins import SHARED_STORAGE_TOPOLOGIES, needs_local_drives
from wizard.engine.choice.planned_networks import with_planned_networks
from wizard.engine.choice.port_pins import with_pinned_ports
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.choice.tie_breaker import cheapest_tie_breaker
from wizard.engine.compute.anti_affinity import filter_by_anti_affinity
from wizard.engine.demand.context import Context
from wizard.engine.demand.limits import LOOSEST_LIMITS, NO_LIMITS, enforced_limits
from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.evaluation.design import as_blockers
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.wiring import with_cables
from wizard.engine.fleet.sites import with_fleet_locations, workload_key
from wizard.engine.search.closest_candidate import find_closest_candidate, for_largest_share
from wizard.engine.search.cluster import ClusterSearch, evaluate_proposal
from wizard.engine.search.fleet import fleet_exclusion_reason, has_site_failover
from wizard.engine.search.sites import evaluate_fleet, occupied_sites, site_search, site_topologies, size_site
from wizard.engine.storage.arrays import PopulatedArray, attach_external_storage, cheapest_arrays
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.racks import distribute_over_racks
from wizard.engine.topologies.spec import Shape, StorageKind, TopologySpec, across_rooms, planned_rooms
from wizard.model.assessment import Design, JudgedTopology
from wizard.model.catalogue import Switch
from wizard.model.configuration import MAX_NODES, ClusterConfiguration, Configuration, Switches, allows_node_count
from wizard.model.project import HARDWARE_PINS, NODE_PINS, Topology


def design_for_pins(judged: Sequence[JudgedTopology], cache: SearchCache, plan: BackupPlan | None) -> Design | None:
    """Return the closest design that keeps every pin; None if a sized topology keeps them, or none can be formed.

    In a project without guests that pins only the backup server, the design is that server alone.
    """
    context, pinned = cache.context, cache.context.answers.pinned
    if not context.answers.has_pins(HARDWARE_PINS):
        return None
    if not context.answers.groups and not context.answers.has_pins(NODE_PINS):
        backup = backup_configuration(plan, context)
        return None if backup is None else evaluate(with_offline_mirror(Configuration(backup=backup), context), context)
    if any(topology.design is not None and pinned in (None, topology.id) for topology in judged):
        return None
    kinds = (kind for kind in TOPOLOGY_SPECS if pinned in (None, kind.id))
    designs = list(_closest_clusters(kinds, ClusterSearch(cache, plan, partial(evaluate_proposal, cache, plan))))
    if pinned in (None, Topology.FLEET) and len(context.answers.sites) > 1:
        designs += _closest_fleet(plan, context, has_failover=has_site_failover(judged))
    return _least_blocked(designs, context)


def _least_blocked(designs: Iterable[Design], context: Context) -> Design | None:
    """Return the design with the fewest blockers, then the least shortfall, then the lowest price.

    A topology that the requirements rule out comes last, because no other hardware can make it fit.
    """
    ruled_out = {kind.id for kind in TOPOLOGY_SPECS if kind.exclusion_reasons(context)}
    return min(
        designs,
        key=lambda design: (
            bool(design.blockers) and design.topology in ruled_out,
            len(design.blockers),
            _missing_share(design),
            design.comparison_net,
        ),
        default=None,
    )


def _missing_share(design: Design) -> float:
    compute, storage = design.compute, design.storage
    amounts = (
        (compute.cores_needed, compute.cores_after_failure),
        (compute.memory_needed_bytes, compute.memory_after_failure_bytes),
        (storage.needed_bytes, storage.usable_bytes),
    )
    return sum(1 - there / needed for needed, there in amounts if needed > there)


def _closest_fleet(backup: BackupPlan | None, context: Context, *, has_failover: bool) -> Iterator[Design]:
    backup = with_fleet_locations(backup, context.answers)
    by_workload: dict[object, Design | None] = {}
    clusters = []
    for site, groups in occupied_sites(context.answers):
        key = workload_key(site, groups, context.answers)
        if key not in by_workload:
            search, kinds = site_search(site, groups, backup, context), site_topologies(site, context.answers)
            by_workload[key] = size_site(search, kinds).design or _least_blocked(
                _closest_clusters(kinds, search), search.cache.context
            )
        if (design := by_workload[key]) is None:
            return
        clusters.append(design.configuration.clusters[0].changed(site=site.name))
    excluded = tuple(as_blockers(filter(None, [fleet_exclusion_reason(context, has_failover)])))
    synced = [replace(backup, locations=2)] if backup is not None and context.answers.standby is not None else []
    for plan in (backup, *synced):
        fleet = evaluate_fleet(clusters, plan, context)
        yield replace(fleet, findings=sort_by_severity((*fleet.findings, *excluded)))


def _closest_clusters(kinds: Iterable[TopologySpec], search: ClusterSearch) -> Iterator[Design]:
    """Yield a design for each topology that can be formed with the pins."""
    cache = search.cache.with_limits(LOOSEST_LIMITS)
    context = cache.context
    for kind in kinds:
        shapes = _prefer_allowed_layouts(list(_formable_shapes(kind, context)), context)
        arrays: Sequence[PopulatedArray] = ()
        if kind.id in SHARED_STORAGE_TOPOLOGIES:
            shapes, arrays = _with_closest_external_storage(shapes, context)
        shapes = _with_networks(shapes, search)
        # The search still finds the best nodes if the obstacle is a requirement or the backup server.
        candidate = None
        if not arrays or arrays == cache.arrays:
            candidate = find_cheapest_design(filter(_can_hold_replicas, shapes), cache).candidate
        if (candidate := candidate or find_closest_candidate(shapes, cache, arrays)) is None:
            continue
        cluster = candidate.as_configuration([site.name for site in context.answers.sites], context.catalogue)
        if candidate.shape.tie_breaker and (witness := cheapest_tie_breaker(cache)) is not None:
            cluster = cluster.changed(tie_breaker=witness.machine)
        yield search.evaluate_cluster(_with_pinned_switch(cluster, candidate.shape, search))


def _with_networks(shapes: Sequence[Shape], search: ClusterSearch) -> list[Shape]:
    """Return the shapes with the standard's port speeds if the catalogue has the parts, and with the pins."""
    context = search.cache.context
    shapes = with_separate_networks(shapes, search.backup, context)
    ports = replace(context, limits=NO_LIMITS.with_rule("ports", enforced_limits(context.answers, context.rules)))
    planned = list(with_pinned_ports(with_planned_networks(shapes, ports, local_server_count(search.backup)), context))
    if planned and search.cache.best_case_cabling(planned[0]) is not None:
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
    has_drive_pin = needs_local_drives(context) or (answers.drive is not None and answers.pinned is not kind.id)
    if len(answers.sites) < sites or (has_drive_pin and kind.id in SHARED_STORAGE_TOPOLOGIES):
        return
    allowed = kind.node_counts(context)
    for nodes in [answers.nodes_per_site * sites] if answers.nodes_per_site else allowed or [allowed.start]:
        if nodes > MAX_NODES or nodes % sites or not allows_node_count(kind.id, nodes):
            continue
        shape = across_rooms(kind.build_shape(context, kind.id, nodes), sites, context)
        shape = replace(shape, failures=min(shape.failures, nodes - 1))
        if shape.has_adjustable_copies and answers.copies is not None:
            shape = replace(shape, copies=answers.copies)
            if not answers.nodes_per_site and nodes < answers.copies <= allowed.stop - 1:
                continue
        if answers.copies in (None, shape.copies):
            yield shape


def _with_closest_external_storage(
    shapes: Sequence[Shape], context: Context
) -> tuple[list[Shape], Sequence[PopulatedArray]]:
    """Return the shapes with the existing or new storage system that holds the largest share of the demand."""

    def attach(reduced: Context) -> list[tuple[list[Shape], Sequence[PopulatedArray]]]:
        arrays = cheapest_arrays(reduced)
        attached = list(attach_external_storage(shapes, arrays, reduced))
        return [(attached, arrays)] if attached else []

    _, found = for_largest_share(context, attach) if shapes else (0, ())
    return found[0] if found else ([], ())


def _with_pinned_switch(cluster: ClusterConfiguration, shape: Shape, search: ClusterSearch) -> ClusterConfiguration:
    """Return a cluster with the pinned switch model, even if it lacks the ports."""
    context = search.cache.context
    model = context.catalogue.parts.get(context.answers.switch or "")
    if not isinstance(model, Switch):
        return cluster
    pinned = {need.name for need in shape.networks if need.pin.switch}
    switch_sets = tuple(
        switch_set.changed(switches=(Switches(part=model, count=switch_set.switches[0].count),))
        if pinned.intersection(switch_set.networks)
        else switch_set
        for switch_set in cluster.switch_sets
    )
    if switch_sets == cluster.switch_sets:
        return cluster
    return with_cables(cluster.changed(switch_sets=switch_sets), context, search.backup)
