"""Reasons, with figures, why the search found no design for a topology."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from wizard.engine.choice.cheapest import Found
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.cores import node_need
from wizard.engine.demand.context import Context
from wizard.engine.storage import options as storage
from wizard.engine.storage.pools import most_drives
from wizard.engine.storage.rebuild import never_in_time
from wizard.engine.topologies.kind import Shape
from wizard.engine.topologies.restart import restart_minutes
from wizard.model.assessment import Reason
from wizard.model.text import Text
from wizard.model.units import count, whole


def too_slow(shapes: Sequence[Shape], context: Context) -> Reason:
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


def why_not(found: Found, last: Shape, workshop: Workshop) -> Reason:
    """Return the reason why the catalogue yields no design, based on the largest shape tried.

    Parameters
    ----------
    found
        Result of the search.
    last
        Largest shape.
    workshop
        Parts and rules.
    """
    context = workshop.context
    if not workshop.compute:
        return context.reason("host.memory", Text("No platform in the catalogue matches the preferences."))
    for reason in (
        _too_large(last, workshop),
        _slow_rebuild(last, workshop),
        _no_drives(last, context),
        _no_ports(last, workshop),
    ):
        if reason is not None:
            return reason
    if found.unplaced is not None:
        return context.reason(
            "default.node_failures",
            Text(
                "After the planned failure, there is no capacity for {guest} ({memory:size}, {vcpus:vCPU|vCPUs}), "
                "even with {nodes:node|nodes}.",
                guest=found.unplaced.name,
                memory=found.unplaced.memory_bytes,
                vcpus=next(one.vcpus for one in context.demand.classes if one.name == found.unplaced.name),
                nodes=found.nodes_tried,
            ),
        )
    return context.reason("cluster.nodes_reported", _no_machine(last, context))


def _no_machine(last: Shape, context: Context) -> Text:
    """Describe the node requirements that no machine meets together; high IOPS can add drives."""
    need = node_need(last, context.demand)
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
        nodes=last.nodes,
        cores=need.cores,
        memory=need.memory,
        links=sum(one.links for one in last.networks),
        data=count(Fraction(storage.needed(last, context), last.nodes)),
        iops=count(Fraction(context.demand.iops or 0, last.nodes)),
    )


def _too_large(shape: Shape, workshop: Workshop) -> Reason | None:
    context = workshop.context
    need = node_need(shape, context.demand)
    memory = max(one.bytes for variant in workshop.compute for one in variant.memories)
    given = memory - context.rules.whole("host.memory")
    threads = max(cpu.threads * variant.sockets for variant in workshop.compute for cpu in variant.cpus)
    cores = max(whole(cpu.full_cores * variant.sockets) for variant in workshop.compute for cpu in variant.cpus)
    if need.memory > given:
        return context.reason(
            "host.memory",
            Text(
                "With {nodes:node|nodes}, each would need {needed:size} of memory for VMs; the largest available node "
                "provides {most:size}.",
                nodes=shape.nodes,
                needed=need.memory,
                most=given,
            ),
        )
    if need.threads > threads:
        return context.reason(
            "host.threads",
            Text(
                "The largest VM has {needed:vCPU|vCPUs}; the largest available node has {most:thread|threads}.",
                needed=need.threads,
                most=threads,
            ),
        )
    if need.cores > cores:
        return context.reason(
            "host.threads",
            Text(
                "With {nodes:node|nodes}, each would need {needed:core|cores} for VMs; the largest available node has "
                "{most}.",
                nodes=shape.nodes,
                needed=need.cores,
                most=cores,
            ),
        )
    return None


def _slow_rebuild(shape: Shape, workshop: Workshop) -> Reason | None:
    most = max(
        (
            variant.bays(drive)
            for variant in workshop.compute
            for drive in workshop.context.catalogue.drives
            if drive.kind == "nvme"
        ),
        default=0,
    )
    return never_in_time(shape, most, workshop.context)


def _no_drives(shape: Shape, context: Context) -> Reason | None:
    if storage.options(shape, context, most_drives(context.catalogue)):
        return None
    wanted = storage.needed(shape, context)
    operations = context.demand.iops
    if operations:
        text = Text(
            "The drives cannot provide {needed:size} and {iops} IOPS (nodes: {nodes}).",
            needed=wanted,
            iops=operations,
            nodes=shape.nodes,
        )
    else:
        text = Text("The drives cannot safely store {needed:size} (nodes: {nodes}).", needed=wanted, nodes=shape.nodes)
    return context.reason("default.disk_failures", text)


def _no_ports(shape: Shape, workshop: Workshop) -> Reason | None:
    if workshop.roomiest_cabling(shape) is not None:
        return None
    links = sum(need.links for need in shape.networks)
    return workshop.context.reason(
        "network.production_links",
        Text(
            "With {nodes:node|nodes}, no cards, switches and cables in the catalogue can provide {links:port|ports} "
            "per node.",
            links=links,
            nodes=shape.nodes,
        ),
    )
