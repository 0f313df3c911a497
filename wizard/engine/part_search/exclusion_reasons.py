"""Reasons, with figures, why the search found no design for a topology."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from wizard.engine.cluster.shape import Shape
from wizard.engine.compute.cores import node_requirement
from wizard.engine.compute.memory import guest_memory
from wizard.engine.part_search.cheapest import SearchResult
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.storage.ceph_rebuild import rebuild_time_reason
from wizard.engine.storage.drive_selection import max_platform_bays
from wizard.engine.storage.node_pools import find_storage_options, required_storage_bytes
from wizard.engine.topologies.restart_time import restart_minutes
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text, VmNames
from wizard.model.values.units import ceil_exact, floor_exact


def slow_restart_reason(shapes: Sequence[Shape], context: Context) -> Reason:
    """Return the reason, with the shortest restart time, when no node count restarts the guests in time."""
    quickest = min(restart_minutes(shape, context).value(context.rules) for shape in shapes)
    return context.reason(
        "recovery.release_s",
        Text(
            "VMs must recover within {asked:minutes}; the restart takes at least {least:minutes}.",
            asked=context.answers.rto_minutes,
            least=quickest,
        ),
    )


def no_design_reason(result: SearchResult, largest: Shape, search_cache: SearchCache) -> Reason:
    """Return the reason why the catalogue yields no design, based on the largest shape tried.

    Parameters
    ----------
    result
        Result of the search.
    largest
        Largest shape.
    search_cache
        Parts and rules.
    """
    context = search_cache.context
    if not search_cache.compute_variants:
        return context.reason("host.memory", Text("No platform in the catalogue matches the preferences."))
    for reason in (
        _node_too_large_reason(largest, search_cache),
        _slow_rebuild_reason(largest, search_cache),
        _no_drives_reason(largest, context),
        _no_ports_reason(largest, search_cache),
    ):
        if reason is not None:
            return reason
    if result.unplaced is not None:
        guest = result.unplaced.guest_class(context.demand.classes)
        return context.reason(
            "default.node_failures",
            Text(
                "After the planned failure, there is no capacity for {guest} ({memory:size}, {vcpus:vCPU|vCPUs}), "
                "even with {nodes:node|nodes}.",
                guest=VmNames((result.unplaced.name,)),
                memory=guest.memory_bytes,
                vcpus=guest.vcpus,
                nodes=result.nodes_tried,
            ),
        )
    return context.reason("cluster.nodes_reported", _describe_node_needs(largest, context))


def _describe_node_needs(largest: Shape, context: Context) -> Text:
    """Describe the node requirements that no machine meets together; high IOPS can add drives."""
    need = node_requirement(largest, context.demand)
    text = Text(
        "Each node needs cores ({cores}), memory ({memory:size}) and drives ({data:size}) for VMs, plus network ports "
        "({links}): no machine in the catalogue has enough bays, lanes and slots. Nodes tried: up to {nodes}."
    )
    if context.demand.iops:
        text = Text(
            "Each node needs cores ({cores}), memory ({memory:size}) and drives ({data:size}, {iops} IOPS) for VMs, "
            "plus network ports ({links}): no machine in the catalogue has enough bays, lanes and slots. Nodes tried: "
            "up to {nodes}."
        )
    return text.filled(
        nodes=largest.nodes,
        cores=need.cores,
        memory=need.memory_bytes,
        links=sum(network.links for network in largest.networks),
        data=ceil_exact(Fraction(required_storage_bytes(largest, context), largest.nodes)),
        iops=ceil_exact(Fraction(context.demand.iops or 0, largest.nodes)),
    )


def _node_too_large_reason(shape: Shape, search_cache: SearchCache) -> Reason | None:
    context = search_cache.context
    need = node_requirement(shape, context.demand)
    max_memory = 0
    max_threads = 0
    max_cores = 0
    for variant in search_cache.compute_variants:
        for memory in variant.memories:
            max_memory = max(max_memory, memory.bytes)
        for cpu in variant.cpus:
            max_threads = max(max_threads, cpu.threads * variant.sockets)
            max_cores = max(max_cores, floor_exact(cpu.full_cores * variant.sockets))
    max_guest_memory = guest_memory(max_memory, context.rules.whole("host.memory"), context.rules)
    if context.demand.largest_memory_bytes > max_guest_memory:
        largest = max(context.demand.classes, key=lambda guest: guest.memory_bytes)
        text = Text(
            "The largest VM ({guest}) has {needed:size} of memory; the largest available node provides {most:size}."
        )
        return context.reason(
            "host.memory",
            text.filled(guest=VmNames((largest.name,)), needed=largest.memory_bytes, most=max_guest_memory),
        )
    if need.memory_bytes > max_guest_memory:
        return context.reason(
            "host.memory",
            Text(
                "With {nodes:node|nodes}, each would need {needed:size} of memory for VMs; the largest available node "
                "provides {most:size}.",
                nodes=shape.nodes,
                needed=need.memory_bytes,
                most=max_guest_memory,
            ),
        )
    if context.demand.largest_vcpus > max_threads:
        largest = max(context.demand.classes, key=lambda guest: guest.vcpus)
        return context.reason(
            "host.threads",
            Text(
                "The largest VM ({guest}) has {needed:vCPU|vCPUs}; the largest available node has "
                "{most:thread|threads}.",
                guest=VmNames((largest.name,)),
                needed=context.demand.largest_vcpus,
                most=max_threads,
            ),
        )
    if need.cores > max_cores:
        return context.reason(
            "host.threads",
            Text(
                "With {nodes:node|nodes}, each would need {needed:core|cores} for VMs; the largest available node has "
                "{most}.",
                nodes=shape.nodes,
                needed=need.cores,
                most=max_cores,
            ),
        )
    return None


def _slow_rebuild_reason(shape: Shape, search_cache: SearchCache) -> Reason | None:
    nvme_drives = [drive for drive in search_cache.context.catalogue.drives if drive.kind == "nvme"]
    max_nvme_bays = 0
    for variant in search_cache.compute_variants:
        for drive in nvme_drives:
            max_nvme_bays = max(max_nvme_bays, variant.bays_for(drive))
    return rebuild_time_reason(shape, max_nvme_bays, search_cache.context)


def _no_drives_reason(shape: Shape, context: Context) -> Reason | None:
    if find_storage_options(shape, context, max_platform_bays(context.catalogue)):
        return None
    needed_bytes = required_storage_bytes(shape, context)
    iops = context.demand.iops
    if iops:
        text = Text(
            "The drives cannot provide {needed:size} and {iops} IOPS (nodes: {nodes}).",
            needed=needed_bytes,
            iops=iops,
            nodes=shape.nodes,
        )
    else:
        text = Text(
            "The drives cannot safely store {needed:size} (nodes: {nodes}).", needed=needed_bytes, nodes=shape.nodes
        )
    return context.reason("default.disk_failures", text)


def _no_ports_reason(shape: Shape, search_cache: SearchCache) -> Reason | None:
    if search_cache.best_case_cabling(shape) is not None:
        return None
    links = sum(need.links for need in shape.networks)
    return search_cache.context.reason(
        "network.production_links",
        Text(
            "With {nodes:node|nodes}, no cards, switches and cables in the catalogue can provide {links:port|ports} "
            "per node.",
            links=links,
            nodes=shape.nodes,
        ),
    )
