"""Hyper-converged Ceph: with switches, at one site or across three rooms, or as a full mesh."""

from __future__ import annotations

from wizard.engine.cluster.shape import Fabric, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import erasure, networks
from wizard.engine.topologies.preconditions import (
    check_failover_time,
    check_node_limit,
    collect_reasons,
)
from wizard.engine.topologies.quorum import min_cluster_nodes, needs_qdevice
from wizard.engine.topologies.rooms import max_cluster_nodes, site_exclusions
from wizard.engine.topologies.spec import TopologySpec, planned_rooms
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div


def required_ceph_copies(context: Context) -> int:
    """Return the copies that keep a pool writable through the planned failures.

    Writes need ``min_size`` copies, and each lost node may take one; lost drives must leave a copy to restore from:
    copies = max(min_size + node failures, drive failures + 1), and never fewer than the default of three.
    """
    answers = context.answers
    rules = context.rules
    writable = rules.whole("ceph.min_size") + answers.node_failures
    return max(rules.whole("ceph.copies"), writable, answers.disk_failures + 1)


def min_ceph_nodes(context: Context) -> int:
    """Return the minimum node count: one per copy, and a majority of monitors after the planned failures.

    A QDevice votes in Corosync but not among the monitors, so it does not make an even count sufficient.
    """
    for_copies = required_ceph_copies(context)
    for_monitors = 2 * context.answers.node_failures + 1
    return max(for_copies, for_monitors, min_cluster_nodes(0, context.rules))


def _check_copy_limit(context: Context) -> Reason | None:
    needed = required_ceph_copies(context)
    maximum = context.rules.whole("ceph.copies_maximum")
    if needed <= maximum:
        return None
    return context.reason(
        "ceph.copies_maximum",
        Text(
            "{needed:replica|replicas} would be required to stay writable; a pool keeps at most {most}.",
            needed=needed,
            most=maximum,
        ),
    )


def _switched_exclusions(context: Context, topology: Topology = Topology.HCI_CEPH) -> tuple[Reason, ...]:
    min_nodes_per_room = ceil_div(min_ceph_nodes(context), planned_rooms(topology, context))
    return collect_reasons(
        _check_copy_limit(context),
        check_node_limit(context, min_nodes_per_room),
        *site_exclusions(context, topology),
        check_failover_time(context),
    )


def _mesh_exclusions(context: Context) -> tuple[Reason, ...]:
    maximum = context.rules.whole("cluster.mesh_nodes_maximum")
    needed = min_ceph_nodes(context)
    too_many = None
    if needed > maximum:
        too_many = context.reason(
            "cluster.mesh_nodes_maximum",
            Text(
                "At least {needed:node is|nodes are} required; a full mesh has at most {most}.",
                needed=needed,
                most=maximum,
            ),
        )
    return collect_reasons(too_many, *_switched_exclusions(context, Topology.HCI_CEPH_MESH))


def _build_shape(context: Context, topology: Topology, nodes: int) -> Shape:
    is_mesh = topology is Topology.HCI_CEPH_MESH
    profiles = erasure.requested_profiles(context)
    profile = None
    if not context.answers.survive_rack_loss:  # each chunk would need a rack of its own
        profile = erasure.widest_profile(profiles, nodes, context.rules)
    return Shape(
        topology,
        nodes=nodes,
        sites=1,
        failures=context.answers.node_failures,
        storage=StorageKind.CEPH,
        copies=required_ceph_copies(context),
        networks=(
            networks.production_network(context, Fabric.LAN if is_mesh else Fabric.PAIR),
            networks.corosync_network(context, Fabric.MANAGEMENT),
            networks.mesh_network(context, nodes) if is_mesh else networks.ceph_network(context),
        ),
        qdevice=needs_qdevice(nodes),
        erasure=profile,
    )


def _switched_nodes(context: Context) -> range:
    return range(min_ceph_nodes(context), max_cluster_nodes(Topology.HCI_CEPH, context) + 1)


def _mesh_nodes(context: Context) -> range:
    max_nodes = min(context.answers.nodes_maximum, context.rules.whole("cluster.mesh_nodes_maximum"))
    return range(min_ceph_nodes(context), max_nodes + 1)


HCI = TopologySpec(Topology.HCI_CEPH, _switched_exclusions, _switched_nodes, _build_shape)
MESH = TopologySpec(Topology.HCI_CEPH_MESH, _mesh_exclusions, _mesh_nodes, _build_shape)
