"""Clusters on shared storage: two nodes with a QDevice, or three or more nodes."""

from __future__ import annotations

from wizard.engine.cluster.shape import Fabric, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.preconditions import (
    check_failover_time,
    check_node_failures,
    check_node_limit,
    collect_reasons,
)
from wizard.engine.topologies.quorum import min_cluster_nodes, needs_qdevice
from wizard.engine.topologies.rooms import max_cluster_nodes, site_exclusions
from wizard.engine.topologies.spec import TopologySpec, planned_rooms
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.units import ceil_div

_TWO_NODES = 2


def _two_node_exclusions(context: Context) -> tuple[Reason, ...]:
    return collect_reasons(
        check_node_failures(context, 1),
        check_node_limit(context, _TWO_NODES // planned_rooms(Topology.TWO_NODE_SHARED, context)),
        *site_exclusions(context, Topology.TWO_NODE_SHARED),
        check_failover_time(context),
    )


def _cluster_exclusions(context: Context) -> tuple[Reason, ...]:
    rooms = planned_rooms(Topology.CLUSTER_SHARED, context)
    min_nodes = min_cluster_nodes(context.answers.node_failures, context.rules)
    return collect_reasons(
        check_node_limit(context, ceil_div(min_nodes, rooms)),
        *site_exclusions(context, Topology.CLUSTER_SHARED),
        check_failover_time(context),
    )


def _build_shape(context: Context, topology: Topology, nodes: int) -> Shape:
    is_pair = nodes == _TWO_NODES
    production = networks.production_network(context, Fabric.LAN if is_pair else Fabric.PAIR)
    corosync = networks.corosync_network(context, Fabric.DIRECT if is_pair else Fabric.MANAGEMENT)
    return Shape(
        topology,
        nodes=nodes,
        sites=1,
        failures=context.answers.node_failures,
        storage=StorageKind.EXTERNAL,
        copies=1,
        networks=(production, corosync),
        qdevice=needs_qdevice(nodes),
    )


def _two_nodes(context: Context) -> range:
    return range(_TWO_NODES, _TWO_NODES + 1)


def _cluster_nodes(context: Context) -> range:
    max_nodes = max_cluster_nodes(Topology.CLUSTER_SHARED, context)
    min_nodes = min_cluster_nodes(context.answers.node_failures, context.rules)
    return range(min_nodes, max_nodes + 1)


TWO_NODES = TopologySpec(Topology.TWO_NODE_SHARED, _two_node_exclusions, _two_nodes, _build_shape)
CLUSTER = TopologySpec(Topology.CLUSTER_SHARED, _cluster_exclusions, _cluster_nodes, _build_shape)
