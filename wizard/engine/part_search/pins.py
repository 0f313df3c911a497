"""Choices pinned by a project: the rest is sized around them, and impossible pins get a reason."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.part_search.platforms import PlatformVariant
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.storage.drive_selection import DrivePool, max_platform_bays
from wizard.engine.storage.node_pools import (
    StorageOption,
    context_for_medium,
    find_storage_options,
    required_storage_bytes,
)
from wizard.engine.topologies import erasure
from wizard.engine.topologies.preconditions import collect_reasons
from wizard.engine.topologies.spec import TopologySpec
from wizard.model.labels.names import short_part_name
from wizard.model.labels.pin_table import describe_pinned_properties
from wizard.model.parts.catalogue import Cpu, Drive, Platform
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text

PIN_RULE = "choice.pins_missed"
SHARED_STORAGE_TOPOLOGIES = (Topology.SINGLE_EXTERNAL, Topology.TWO_NODE_SHARED, Topology.CLUSTER_SHARED)


def needs_local_drives(context: Context) -> bool:
    """Return whether the project pins the number or kind of the nodes' own drives."""
    return context.answers.pins.drives_per_node is not None or context.answers.pins.drive_kind is not None


def pin_exclusion_reasons(kind: TopologySpec, context: Context) -> tuple[Reason, ...]:
    """Return the reasons why the pinned node count, copies or drives exclude a topology.

    Parameters
    ----------
    kind
        A topology that the requirements alone allow.
    context
        Answers with the pins.
    """
    answers = context.answers
    if needs_local_drives(context) and kind.id in SHARED_STORAGE_TOPOLOGIES:
        text = Text("The project specifies the nodes’ drives; in this topology, the nodes have 0 data drives.")
        return (context.reason("choice.guest_drives", text),)
    if reason := _erasure_reason(kind, context):
        return (reason,)
    if answers.pins.nodes_per_site is None and answers.pins.copies is None:
        return ()
    shapes = list(kind.shapes(context))
    if not shapes:
        return ()
    reasons = collect_reasons(_node_count_reason(shapes, context), _copy_count_reason(shapes, context))
    return reasons or collect_reasons(_too_few_nodes_reason(shapes, context))


def pinned_shapes(kind: TopologySpec, context: Context) -> Iterator[Shape]:
    """Yield the shapes of a topology that have the pinned node count, with the pinned copies and erasure coding."""
    needs_erasure = bool(erasure.requested_profiles(context))
    for shape in _filter_by_pinned_nodes(kind.shapes(context), context):
        if needs_erasure and shape.erasure is None:
            continue
        copies = context.answers.pins.copies
        if copies is None or copies == shape.copies:
            yield shape
        elif copies <= shape.nodes and shape.has_adjustable_copies:
            yield shape._replace(copies=copies)


def _erasure_reason(kind: TopologySpec, context: Context) -> Reason | None:
    profiles = erasure.requested_profiles(context)
    if not profiles:
        return None
    if reason := kind.erasure_reason(context):
        return reason
    nodes = context.answers.pins.nodes_per_site
    return erasure.node_count_reason(profiles[0], nodes, context) if nodes else None


def _filter_by_pinned_nodes(shapes: Iterable[Shape], context: Context) -> Iterator[Shape]:
    per_site = context.answers.pins.nodes_per_site
    return (shape for shape in shapes if per_site is None or shape.nodes == per_site * shape.sites)


def _node_count_reason(shapes: Sequence[Shape], context: Context) -> Reason | None:
    if next(_filter_by_pinned_nodes(shapes, context), None) is not None:
        return None
    node_counts = [shape.nodes // shape.sites for shape in shapes]
    if min(node_counts) == max(node_counts):
        return context.reason(
            "cluster.nodes_minimum",
            Text(
                "{asked:node per site is|nodes per site are} specified; this topology uses {only}.",
                asked=context.answers.pins.nodes_per_site,
                only=min(node_counts),
            ),
        )
    return context.reason(
        "cluster.nodes_minimum",
        Text(
            "{asked:node per site is|nodes per site are} specified; in this project, the topology allows {fewest} to "
            "{most}.",
            asked=context.answers.pins.nodes_per_site,
            fewest=min(node_counts),
            most=max(node_counts),
        ),
    )


def _copy_count_reason(shapes: Sequence[Shape], context: Context) -> Reason | None:
    requested = context.answers.pins.copies
    rules = context.rules
    min_copies = min(shape.copies for shape in shapes)
    if requested is None or requested == min_copies:
        return None
    if not any(shape.has_adjustable_copies for shape in shapes):
        text = Text(
            "{asked:replica is|replicas are} specified; this topology keeps {least}.", asked=requested, least=min_copies
        )
        return context.reason("cluster.stretch_copies" if shapes[0].sites > 1 else "choice.copies_fewer", text)
    if requested < min_copies - rules("choice.copies_fewer"):
        return context.reason(
            "choice.copies_fewer",
            Text(
                "{asked:replica is|replicas are} specified; the planned failures require at least {least}.",
                asked=requested,
                least=min_copies,
            ),
        )
    max_copies = rules.whole("ceph.copies_maximum")
    if shapes[0].storage is StorageKind.CEPH and requested > max_copies:
        return context.reason(
            "ceph.copies_maximum",
            Text(
                "{asked:replica is|replicas are} specified; a pool keeps at most {most}.",
                asked=requested,
                most=max_copies,
            ),
        )
    return None


def _too_few_nodes_reason(shapes: Sequence[Shape], context: Context) -> Reason | None:
    copies = context.answers.pins.copies
    max_nodes = max(shape.nodes for shape in _filter_by_pinned_nodes(shapes, context))
    if copies is None or copies <= max_nodes:
        return None
    return context.reason(
        "ceph.copies",
        Text(
            "{asked:replica needs|replicas need} one node each; in this project, the topology allows at most "
            "{most:node|nodes}.",
            asked=copies,
            most=max_nodes,
        ),
    )


def pinned_parts_reason(largest: Shape, search_cache: SearchCache) -> Reason | None:
    """Return the reason why the pinned parts yield no design, or None if the pins are not the cause.

    Parameters
    ----------
    largest
        Largest shape that was tried.
    search_cache
        Parts and rules.
    """
    answers = search_cache.context.answers
    parts = search_cache.context.catalogue.parts
    if pins := describe_pinned_properties(answers.pins, parts):
        text = Text(
            "No design with up to {n:node|nodes} meets the requirements with your choice of hardware ({pins}).",
            n=largest.nodes,
            pins=pins,
        )
        return search_cache.context.reason("choice.parts_checked", text)
    cpu = parts.get(answers.pins.cpu or "")
    drive = parts.get(answers.pins.drive or "")
    if isinstance(cpu, Cpu) and not search_cache.compute_variants:
        return _incompatible_cpu_reason(cpu, search_cache.context)
    platform = parts.get(answers.pins.platform or "")
    if isinstance(platform, Platform) and not search_cache.compute_variants:
        return _unusable_platform_reason(platform, search_cache.context)
    if isinstance(drive, Drive) and largest.storage is not StorageKind.EXTERNAL:
        reason = _unsuitable_drive_reason(drive, search_cache.context)
        if reason is not None:
            return reason
    if search_cache.compute_variants and (drive is not None or answers.pins.platform is not None):
        return _too_few_bays_reason(largest, search_cache)
    return None


def _incompatible_cpu_reason(cpu: Cpu, context: Context) -> Reason:
    platform = context.catalogue.parts.get(context.answers.pins.platform or "")
    if context.answers.pins.cpu_vendor not in (None, cpu.vendor):
        text = Text(
            "{cpu} is made by {vendor}; only processors from {asked} are allowed.",
            cpu=cpu.name,
            vendor=cpu.vendor,
            asked=context.answers.pins.cpu_vendor,
        )
    elif isinstance(platform, Platform):
        compatible = sum(other.family in platform.cpu_families for other in context.catalogue.cpus)
        text = Text(
            "{platform} supports {n:processor|processors} in the catalogue ({families}); {cpu} ({family}) is not "
            "among them.",
            platform=short_part_name(platform),
            n=compatible,
            families=", ".join(platform.cpu_families),
            cpu=cpu.name,
            family=cpu.family,
        )
    else:
        text = Text(
            "The catalogue has {n:platform|platforms}; none supports {cpu} ({family}).",
            n=len(context.catalogue.platforms),
            cpu=cpu.name,
            family=cpu.family,
        )
    return context.reason("host.threads", text)


def _unusable_platform_reason(platform: Platform, context: Context) -> Reason:
    """Return the reason why a platform cannot host guests in any configuration."""
    if "compute" not in platform.roles:
        text = Text(
            "{platform} is built for hard disks; these VMs need flash storage.", platform=short_part_name(platform)
        )
    else:
        vendor = context.answers.pins.cpu_vendor
        allowed = [cpu for cpu in context.catalogue.cpus if vendor in (None, cpu.vendor)]
        text = Text(
            "{platform} ({families}) supports none of the available processors ({n}).",
            platform=short_part_name(platform),
            n=len(allowed),
            families=", ".join(platform.cpu_families),
        )
    return context.reason("host.threads", text)


def _unsuitable_drive_reason(drive: Drive, context: Context) -> Reason | None:
    if drive.kind == "hdd" and context.demand.disk is not None:
        return None
    if drive.kind != "hdd" and drive.power_loss_protection:
        return None
    suitable = sum(other.kind != "hdd" and other.power_loss_protection for other in context.catalogue.drives)
    return context.reason(
        "choice.guest_drives",
        Text(
            "{drive} is not one of the flash drives with power-loss protection used for VMs ({n} in the catalogue).",
            drive=short_part_name(drive),
            n=suitable,
        ),
    )


class _BayShortfall(NamedTuple):
    """How many bays a platform lacks for a pool; negative if it has some to spare."""

    bays: int
    pool: DrivePool
    variant: PlatformVariant


def _too_few_bays_reason(largest: Shape, search_cache: SearchCache) -> Reason | None:
    """Return a reason if the largest shape needs more drives per node than any platform has bays."""
    context = search_cache.context
    shortfalls = []
    for option in _options_ignoring_bays(largest, context):
        if not option.pools:
            continue
        for variant in search_cache.compute_variants:
            by_pool = [
                _BayShortfall(pool.drives - variant.bays_for(pool.drive), pool, variant) for pool in option.pools
            ]
            shortfalls.append(max(by_pool, key=lambda shortfall: shortfall.bays))
    closest = min(shortfalls, key=lambda shortfall: shortfall.bays, default=None)
    if closest is None or closest.bays <= 0:
        return None
    return _build_bays_reason(largest, closest.pool, closest.variant, context)


def _build_bays_reason(largest: Shape, pool: DrivePool, variant: PlatformVariant, context: Context) -> Reason:
    return context.reason(
        "default.disk_failures",
        Text(
            "{needed:size} on {nodes:node|nodes} requires {drives} × {drive} per node; {platform} has {bays:bay|bays} "
            "for them.",
            needed=required_storage_bytes(largest, context_for_medium(pool.medium, context)),
            drives=pool.drives,
            drive=short_part_name(pool.drive),
            nodes=largest.nodes,
            platform=short_part_name(variant.platform),
            bays=variant.bays_for(pool.drive),
        ),
    )


def _options_ignoring_bays(shape: Shape, context: Context) -> list[StorageOption]:
    """Return the drive sets that would suffice with unlimited bays; empty if even the search limit fails."""
    bays = max_platform_bays(context.catalogue)
    limit = context.rules("choice.bays_imagined")
    while bays <= limit:
        drive_sets = find_storage_options(shape, context, bays)
        if drive_sets:
            return drive_sets
        bays *= 2
    return []
