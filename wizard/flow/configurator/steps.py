"""The values that plus and minus step through. They can be built, but may be too small for the workload."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from wizard.engine.assess import evaluation_context
from wizard.engine.compute.chassis import free_bays
from wizard.engine.compute.memory import platform_memory_sets
from wizard.engine.demand.context import Context
from wizard.engine.demand.requests import answers_for, plan_clusters
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.spec import Shape, StorageKind, TopologySpec
from wizard.flow.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.flow.configurator.rows import design_values, shown_cluster, shown_nodes
from wizard.flow.sizing import Sizer
from wizard.model.catalogue import Platform
from wizard.model.configuration import ClusterConfiguration
from wizard.model.design import Design
from wizard.model.node_group import NodeGroup
from wizard.model.project import Project


def step_pin(
    project: Project,
    design: Design | None,
    pin: str,
    direction: int,
    sizer: Sizer,
    on: date,
    scope: PinScope = WHOLE_PROJECT,
) -> int | None:
    """Return the next larger (+1) or smaller (-1) value of a pin, or None if there is none.

    Values that the design's own server takes come first, so that a step changes as little else as possible.
    """
    current = getattr(scope.pins(project), pin) or design_values(design, scope).get(pin, 0)
    context = evaluation_context(project, sizer.catalogue, sizer.rulebook, on)
    cluster = shown_cluster(design, scope)
    if design is not None and scope.site is not None:
        requests = plan_clusters(answers_for(design.configuration, context.answers), context.rules)
        context = next((request.context_in(context) for request in requests if request.site == scope.site), context)
    nodes = shown_nodes(cluster) if cluster else None
    own = [nodes.chassis.part] if nodes is not None and nodes.chassis is not None else []
    for platforms in (own, _allowed_platforms(context)):
        values = _buildable_values(pin, platforms, nodes if platforms is own else None, cluster, context)
        if pin == "nodes_per_site" and cluster is not None:
            owned = sum(group.count for group in cluster.groups if group.owned) // cluster.rooms
            values = (value for value in values if value >= owned)
        if further := [value for value in values if (value - current) * direction > 0]:
            return min(further) if direction > 0 else max(further)
    return None


def _allowed_platforms(context: Context) -> list[Platform]:
    answers = context.answers
    if answers.pins.platform is not None:
        return [platform for platform in context.catalogue.platforms if platform.id == answers.pins.platform]
    nodes = (platform for platform in context.catalogue.platforms if "compute" in platform.roles)
    return [platform for platform in nodes if answers.pins.vendor is None or platform.is_made_by(answers.pins.vendor)]


def _buildable_values(
    pin: str, platforms: list[Platform], nodes: NodeGroup | None, cluster: ClusterConfiguration | None, context: Context
) -> Iterable[int]:
    match pin:
        case "nodes_per_site":
            return (nodes for kind in _allowed_topologies(context) for nodes in kind.nodes_per_site(context))
        case "copies":
            shapes = (shape for kind in _allowed_topologies(context) for shape in kind.shapes(context))
            return (copies for shape in shapes for copies in _copy_counts(shape, context))
        case "sockets":
            return range(1, max((platform.sockets for platform in platforms), default=0) + 1)
        case "memory_per_node":
            return (size for platform in platforms for size in _memory_sizes(platform, nodes, context))
    return _drive_counts(platforms, nodes, cluster)


def _allowed_topologies(context: Context) -> Iterable[TopologySpec]:
    """Return the pinned topology, or else all that the requirements allow at one site."""
    pinned = [kind for kind in TOPOLOGY_SPECS if kind.id is context.answers.pins.topology]
    return pinned or [kind for kind in TOPOLOGY_SPECS if not kind.exclusion_reasons(context)] or TOPOLOGY_SPECS


def _copy_counts(shape: Shape, context: Context) -> range:
    if context.answers.pins.nodes_per_site not in (None, shape.nodes // shape.sites) or not shape.has_adjustable_copies:
        return range(0)
    most = context.rules.whole("ceph.copies_maximum") if shape.storage is StorageKind.CEPH else shape.nodes
    return range(shape.copies, min(most, shape.nodes) + 1)


def _memory_sizes(platform: Platform, nodes: NodeGroup | None, context: Context) -> Iterable[int]:
    pinned = context.answers.pins.sockets or (nodes and nodes.sockets)
    limit = nodes.cpus.part.maximum_memory * nodes.cpus.count if nodes and nodes.cpus else platform.maximum_memory
    return (
        memory.bytes
        for sockets in range(1, platform.sockets + 1)
        if pinned in (None, sockets)
        for memory in platform_memory_sets(platform, sockets, context.catalogue, context.rules)
        if memory.bytes <= limit
    )


def _drive_counts(platforms: list[Platform], nodes: NodeGroup | None, cluster: ClusterConfiguration | None) -> range:
    """Return the counts that fill whole mirrors or single OSDs, up to the bays."""
    pool = next(iter(shown_nodes(cluster).pools), None) if cluster else None
    step = 1 if pool is None else {"mirror": pool.width, "raid1": 2, "raid10": 2}.get(pool.layout, 1)
    most = max((platform.bay_count for platform in platforms), default=0)
    if nodes is not None and nodes.chassis is not None and pool is not None:
        most = pool.drive_count + free_bays(nodes.chassis.part, nodes, pool.drives[-1].part)
    return range(step, most + 1, step)
