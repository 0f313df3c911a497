"""Size a project's automatic parts around those that are given."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from wizard.engine.backup.planning import resolve_backup
from wizard.engine.bill_edits.quantity import with_subscription_level
from wizard.engine.completion.paths import with_value
from wizard.engine.compute.fitting_products import with_products
from wizard.engine.fixed_parts.sources import GivenParts
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.network import with_backup_of
from wizard.engine.hardware_changes.switches import with_fixed_switches, with_planned_switches
from wizard.engine.requirements.cluster_requests import ClusterRequest
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import cluster_subscription_level
from wizard.engine.search.layout import Layout
from wizard.engine.search.project_search import ProjectSearch
from wizard.engine.search.standby_replication import size_layout
from wizard.engine.topologies.quorum import has_qdevice_vote
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, cluster_parts
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design


@dataclass(frozen=True)
class Surroundings:
    """What the automatic parts are sized with."""

    search: ProjectSearch
    layouts: Sequence[Layout]
    """The ways to divide the project into clusters."""
    proposed: Callable[[], Design | None]
    """Returns the design that the project would get without given parts. The first call searches for it."""


def design_with(given: GivenParts, around: Surroundings) -> Design | None:
    """Return the design with the given parts, in their own layout or, if that has blockers, in the proposal's."""
    designs = []
    tried: list[Layout] = []
    for hardware in _hardware_to_follow(given, around):
        layout = _layout_like(hardware, around.layouts)
        if layout is None or any(layout is other for other in tried) or not _holds_fixed_servers(layout, given):
            continue
        tried.append(layout)
        design = _size(layout, given, around)
        if design is None:
            continue
        if not design.blockers:
            return design
        designs.append(design)
    if not tried:
        remaining = (_size(layout, given, around) for layout in around.layouts if _holds_fixed_servers(layout, given))
        designs = [design for design in remaining if design is not None]
    return min(designs, key=lambda design: len(design.blockers), default=None)


def _hardware_to_follow(given: GivenParts, around: Surroundings) -> Iterator[Configuration]:
    """Yield the hardware whose layout to try. The proposal takes a search, so it rarely comes first."""
    stored = given.layout
    if stored is not None and not _may_join_rooms(stored, given, around):
        yield stored
    if (proposed := around.proposed()) is not None:
        yield proposed.configuration
    if stored is not None:
        yield stored


def _may_join_rooms(stored: Configuration, given: GivenParts, around: Surroundings) -> bool:
    """Return whether new servers could now span rooms. The given servers of a branch must not prevent that."""
    if any(cluster.rooms > 1 for cluster in stored.clusters):
        return False
    rooms = [room for layout in around.layouts for room in layout.answers.rooms]
    return bool(rooms) and all(given.state(DesignPart("servers", room)) == "automatic" for room in rooms)


def _layout_like(hardware: Configuration, layouts: Sequence[Layout]) -> Layout | None:
    if not hardware.clusters:
        return None
    is_fleet = hardware.topology is Topology.FLEET
    spans_rooms = any(cluster.rooms > 1 for cluster in hardware.clusters)
    alike = [layout for layout in layouts if layout.is_fleet == is_fleet]
    for layout in alike:
        if bool(layout.answers.rooms) == spans_rooms:
            return layout
    return alike[0] if alike else None


def _holds_fixed_servers(layout: Layout, given: GivenParts) -> bool:
    keys = {request.key or given.main_cluster for request in layout.requests}
    return all(part.cluster in keys for part in given.fixed.sources if part.kind == "servers")


def _size(layout: Layout, given: GivenParts, around: Surroundings) -> Design | None:
    layout = layout.changed(lambda request: _with_given_cluster(request, given, around))
    search = replace(around.search, accepts_closest=True)
    if (source := given.sources.get(BACKUP_PART)) is not None:
        backup = source.hardware.backup
        plan = resolve_backup(backup, search.context)
        search = replace(search, backup=plan, owned=search.owned.changed(backup=backup), keeps_backup=True)
    fixed_switches = frozenset(part.cluster for part in given.fixed.sources if part.kind == "switches")
    search = replace(search, finish=lambda hardware: _joined(hardware, given, search), fixed_switches=fixed_switches)
    # The replication method belongs to the standby site's servers, so it stays while it works.
    clusters = (request.given for request in layout.requests if request.given is not None)
    methods = [cluster.replication.method for cluster in clusters if cluster.replication]
    if methods:
        with_same_method = size_layout(layout, replace(search, accepts_closest=False), methods)
        if with_same_method.fits:
            return with_same_method.design
    return size_layout(layout, search).design


def _with_given_cluster(request: ClusterRequest, given: GivenParts, around: Surroundings) -> ClusterRequest:
    servers = DesignPart("servers", request.key)
    cluster = given.cluster(servers)
    if cluster is not None and (request.needs_servers or given.state(servers) == "fixed"):
        if request.site is None:
            cluster = cluster.unplaced()
        return replace(request, given=cluster, topologies=(cluster.topology,), needs_servers=True)
    if not request.answers.pins.pinned(("platform",)):
        request = replace(request, priced_model=given.priced_models.get(servers.at(given.main_cluster)))
    if request.site is not None:
        return request
    # The only cluster is the recommended one, whose ranking has also weighed prices, rates and the budget.
    proposed = around.proposed()
    if proposed is None or proposed.per_site:
        return request
    cluster = next(iter(proposed.configuration.clusters), None)
    if cluster is not None and request.priced_model not in (None, main_nodes(cluster).chassis_id):
        return request
    return replace(request, given=cluster)


def _joined(hardware: Configuration, given: GivenParts, search: ProjectSearch) -> Configuration:
    """Return assembled hardware in which the automatic parts suit the given ones."""
    hardware = _with_stored_small_machines(hardware, given, search.context)
    for index, cluster in enumerate(hardware.clusters):
        servers, switches = cluster_parts(cluster.key)
        source = given.cluster(switches)
        if source is not None and source.groups == cluster.groups:
            as_cabled = cluster.changed(switch_sets=source.switch_sets, cables=source.cables)
            hardware = with_value(hardware, ("clusters", index), as_cabled)
        elif source is not None:
            edit = ClusterEdit.of(hardware, index, search.cache.context)
            hardware = with_fixed_switches(edit, source).configuration
        elif given.state(servers) != "automatic":
            edit = ClusterEdit.of(hardware, index, search.cache.context)
            hardware = with_planned_switches(edit).configuration
    if given.state(BACKUP_PART) in ("kept", "sent"):
        hardware = with_backup_of(hardware, given.sources[BACKUP_PART].hardware, search.cache.context)
    hardware = _with_subscriptions(hardware, given, search.context)
    return with_products(hardware, search.context)


def _with_stored_small_machines(hardware: Configuration, given: GivenParts, context: Context) -> Configuration:
    """Keep the QDevice host and the Offline Mirror that came with the given servers, while they are of use."""
    if (stored := given.layout) is None:
        return hardware
    can_vote = not context.answers.quorum_host and any(map(has_qdevice_vote, hardware.clusters))
    if can_vote and stored.quorum_host is not None:
        hardware = hardware.changed(quorum_host=stored.quorum_host, quorum_cable=stored.quorum_cable)
    if hardware.mirror_host is not None and stored.mirror_host is not None:
        hardware = hardware.changed(mirror_host=stored.mirror_host, mirror_medium=stored.mirror_medium)
    return hardware


def _with_subscriptions(hardware: Configuration, given: GivenParts, context: Context) -> Configuration:
    """Return the hardware at the stated subscription level. Without one, fixed and sent servers keep theirs."""
    if not context.answers.has_own_subscription_levels:
        return with_subscription_level(hardware, context)
    servers = [DesignPart("servers", cluster.key) for cluster in hardware.clusters]
    unchanged = {part for part in servers if given.state(part) in ("fixed", "sent")}
    main_servers = DesignPart("servers")
    main = given.cluster(main_servers) if given.state(main_servers) in ("fixed", "sent") else None
    level = None if main is None else cluster_subscription_level(main)
    if level is not None:
        # The machines beside the main cluster share its level.
        context = replace(context, answers=replace(context.answers, subscription=level))
        if given.state(BACKUP_PART) == "sent" and not context.answers.is_backup_subscription_stated:
            unchanged.add(BACKUP_PART)
    return with_subscription_level(hardware, context, unchanged)
