"""All violations of a cluster, and those of its topology: node count, replicas, quorum and drive redundancy."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.anti_affinity import anti_affinity_reason, filter_by_anti_affinity
from wizard.engine.compute.guest_placement import GuestPlacements
from wizard.engine.gpu.installed import fullest_nodes
from wizard.engine.requirements.context import Context
from wizard.engine.storage import ceph_rebuild
from wizard.engine.storage.figures import drive_groups
from wizard.engine.topologies import SPEC_BY_TOPOLOGY, erasure
from wizard.engine.topologies.preconditions import check_drive_failures, collect_reasons
from wizard.engine.topologies.racks import rack_loss_reason
from wizard.engine.topologies.spec import planned_rooms
from wizard.engine.violations.assembly import array_violations, assembly_violations
from wizard.engine.violations.capacity import capacity_violations
from wizard.engine.violations.network import cable_violations, network_violations
from wizard.model.parts.erasure import chunks_of
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


def violations(
    cluster: ResolvedCluster, context: Context, placements: GuestPlacements | None = None
) -> Iterator[Reason]:
    """Yield the reasons why a cluster is too small, cannot be built, or misses a requirement of the project."""
    yield from capacity_violations(cluster, context, placements)
    yield from hardware_violations(cluster, context)
    if cluster.shape.sites > 1 and not cluster.shape.is_stretch:  # rooms are checked even if none is required
        context = replace(context, answers=replace(context.answers, survive_site_loss=True))
    yield from SPEC_BY_TOPOLOGY[cluster.shape.topology].exclusion_reasons(context)
    yield from _layout_violations(cluster, context)


def hardware_violations(cluster: ResolvedCluster, context: Context) -> Iterator[Reason]:
    """Yield the violations that do not depend on the guests."""
    hardware = cluster.hardware
    shape = cluster.shape
    for group in fullest_nodes(cluster, context):
        yield from assembly_violations(group, shape.storage, context)
    if hardware.array is not None:
        yield from array_violations(hardware.array, shape.nodes, context)
    if hardware.tie_breaker is not None:
        yield from standalone_violations(hardware.tie_breaker, StorageKind.EXTERNAL, context)
    yield from network_violations(cluster, context)
    if needs_third_vote(cluster) and not (shape.qdevice or shape.tie_breaker):
        text = Text(
            "After the planned failure, only half of the votes remain: a witness outside the cluster is required."
        )
        yield context.reason("cluster.nodes_minimum", text)


def needs_third_vote(cluster: ResolvedCluster) -> bool:
    """Return whether the nodes alone would lose quorum in the planned failure."""
    return 2 * cluster.shape.survivors <= cluster.shape.nodes


def standalone_violations(
    machine: NodeGroup, storage: StorageKind, context: Context, extra_cards: int = 0
) -> Iterator[Reason]:
    """Yield the reasons why a backup server or tie-breaker cannot be built or cabled."""
    yield from assembly_violations(machine, storage, context, extra_cards)
    links: list[PortClass] = []
    for ports in machine.connections:
        links.extend([PortClass(ports.gbps, ports.connector)] * ports.count)
    yield from cable_violations(links, machine.cables, context)


def _layout_violations(cluster: ResolvedCluster, context: Context) -> Iterator[Reason]:
    shape = cluster.shape
    answers = context.answers
    allowed = SPEC_BY_TOPOLOGY[shape.topology].node_counts(context)
    if allowed and not allowed[0] <= shape.nodes <= allowed[-1]:
        text = Text("{n:node|nodes}; this topology meets the requirements with {fewest} to {most}.")
        yield context.reason("cluster.nodes_minimum", text.filled(n=shape.nodes, fewest=allowed[0], most=allowed[-1]))
    rooms = planned_rooms(shape.topology, context)
    if rooms > shape.sites:
        text = Text("The loss of a site must be tolerated: this needs equally many nodes at each of {n:site|sites}.")
        yield context.reason("cluster.stretch_nodes_per_site", text.filled(n=rooms))
    if shape.has_adjustable_copies:
        yield from _replica_violations(cluster, context)
    yield from collect_reasons(_erasure_violation(cluster, context))
    if answers.survive_rack_loss and shape.sites == 1 and shape.racks == 1:
        yield rack_loss_reason(shape, context)
    if not filter_by_anti_affinity([shape], context):
        yield anti_affinity_reason([shape], context)
    if shape.storage is StorageKind.CEPH and ceph_rebuild.required_rebuild_rate(shape, context) is None:
        yield from collect_reasons(ceph_rebuild.rebuild_time_reason(shape, 1, context))
    if shape.storage not in (StorageKind.CEPH, StorageKind.SINGLE):
        tolerated: list[int] = []
        for pool in cluster.pools:
            tolerated.extend(drive_groups(member.drives).tolerated for member in pool.members)
        yield from collect_reasons(check_drive_failures(context, min(tolerated, default=answers.disk_failures)))


def _erasure_violation(cluster: ResolvedCluster, context: Context) -> Reason | None:
    """Check the stored profile, or else the smallest one that the VM groups' request allows."""
    shape = cluster.shape
    stored = cluster.hardware.erasure
    chunks = None
    if stored and context.demand.coded.data:
        chunks = chunks_of(stored)
    elif context.answers.guests.asks_for_erasure:
        chunks = next(iter(erasure.requested_profiles(context)), None)
    if chunks is None or shape.storage is not StorageKind.CEPH:
        return None
    reason = erasure.profile_reason(chunks, shape.topology, shape.sites, context)
    return reason or erasure.node_count_reason(chunks, shape.nodes, context)


def _replica_violations(cluster: ResolvedCluster, context: Context) -> Iterator[Reason]:
    shape = cluster.shape
    copies = cluster.hardware.copies
    required = SPEC_BY_TOPOLOGY[shape.topology].build_shape(context, shape.topology, shape.nodes).copies
    if copies < required - context.rules("choice.copies_fewer"):
        text = Text("{n:replica|replicas}; the planned failures require {required}.", n=copies, required=required)
        yield context.reason("choice.copies_fewer", text)
    most = min(shape.nodes, shape.copies)
    if copies > most:
        text = Text("{n:replica|replicas}; at most {most} are possible on these nodes.", n=copies, most=most)
        yield context.reason("ceph.copies_maximum", text)
