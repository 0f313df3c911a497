"""Clusters with ZFS replication between the nodes: two with a QDevice, or a few more."""

from __future__ import annotations

from wizard.engine.cluster.shape import Fabric, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.preconditions import (
    check_failover_time,
    check_node_failures,
    check_node_limit,
    check_single_site,
    collect_reasons,
    describe_rpo,
)
from wizard.engine.topologies.quorum import min_cluster_nodes, needs_qdevice
from wizard.engine.topologies.rooms import site_exclusions
from wizard.engine.topologies.spec import TopologySpec, planned_rooms
from wizard.engine.topologies.zfs_replication import (
    min_data_loss_minutes,
    replication_interval_minutes,
    replication_rpo,
    transfer_minutes,
)
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES, Topology
from wizard.model.results.findings import ASSUMED_LOSS_REASON, Reason
from wizard.model.values.text import Text

_TWO_NODES = 2


def _check_replication_rpo(context: Context) -> Reason | None:
    """Return a reason if asynchronous replication cannot meet the RPO or finish within its interval."""
    rpo = replication_rpo(context)
    rules = context.rules
    if replication_interval_minutes(context) is not None:
        return None
    if rpo is None:
        interval = rules("replication.interval_default")
        return context.reason(
            "replication.interval_default",
            Text(
                "A replication run takes {minutes:minutes}; it must finish within its interval of {interval:minutes}.",
                minutes=transfer_minutes(context, interval),
                interval=interval,
            ),
        )
    return context.reason(
        "replication.interval_minimum",
        Text(
            "{limit}; replication loses at least {least:minutes}.",
            limit=describe_rpo(rpo, context),
            least=min_data_loss_minutes(context),
        ),
    )


def assumed_rpo_reason(topology: Topology, context: Context, owned_nodes: int = 0) -> Reason | None:
    """Return why replication is not proposed: no data loss is assumed, and no pin, server or budget calls for it."""
    answers = context.answers
    if topology not in REPLICATED_TOPOLOGIES or not answers.assumes_no_data_loss:
        return None
    if calls_for_replication(topology, context, owned_nodes) or answers.trade_offs.allows_data_loss:
        return None
    text = ASSUMED_LOSS_REASON.filled(minutes=context.rules("replication.interval_default"))
    return context.reason("replication.interval_minimum", text)


def calls_for_replication(topology: Topology, context: Context, owned_nodes: int = 0) -> bool:
    """Return whether a replicated topology is pinned, or the nodes are too few for Ceph."""
    answers = context.answers
    most_nodes = owned_nodes or answers.pins.nodes_per_site or answers.nodes_maximum
    is_too_small_for_ceph = most_nodes < context.rules("cluster.nodes_minimum") and not _spans_rooms(topology, context)
    return answers.pins.topology is topology or is_too_small_for_ceph


def _spans_rooms(topology: Topology, context: Context) -> bool:
    return planned_rooms(topology, context) > 1


def _two_node_exclusions(context: Context) -> tuple[Reason, ...]:
    return collect_reasons(
        check_node_failures(context, 1),
        check_node_limit(context, _TWO_NODES // planned_rooms(Topology.TWO_NODE_REPLICATED, context)),
        *site_exclusions(context, Topology.TWO_NODE_REPLICATED),
        _check_replication_rpo(context),
        check_failover_time(context),
    )


def _max_nodes(context: Context) -> int:
    return min(context.answers.nodes_maximum, context.rules.whole("cluster.replicated_nodes_maximum"))


def _cluster_exclusions(context: Context) -> tuple[Reason, ...]:
    min_nodes = min_cluster_nodes(context.answers.node_failures, context.rules)
    max_nodes = context.rules.whole("cluster.replicated_nodes_maximum")
    too_many = None
    if min_nodes > max_nodes:
        too_many = context.reason(
            "cluster.replicated_nodes_maximum",
            Text(
                "{failures:node failure requires|node failures require} {fewest:node|nodes}; replication is planned "
                "for up to {most}.",
                failures=context.answers.node_failures,
                fewest=min_nodes,
                most=max_nodes,
            ),
        )
    return collect_reasons(
        too_many,
        check_node_limit(context, min_nodes),
        check_single_site(context),
        _check_replication_rpo(context),
        check_failover_time(context),
    )


def _build_shape(context: Context, topology: Topology, nodes: int) -> Shape:
    if nodes == _TWO_NODES:
        needs = (
            networks.production_network(context, Fabric.LAN),
            networks.corosync_network(context, Fabric.DIRECT),
            networks.replication_network(context, Fabric.DIRECT),
        )
    else:
        needs = (
            networks.production_network(context, Fabric.PAIR),
            networks.corosync_network(context, Fabric.MANAGEMENT),
            networks.replication_network(context, Fabric.PAIR),
        )
    replicas = max(1, context.answers.node_failures)
    return Shape(
        topology,
        nodes=nodes,
        sites=1,
        failures=context.answers.node_failures,
        storage=StorageKind.ZFS,
        copies=1 + replicas,
        networks=needs,
        qdevice=needs_qdevice(nodes),
    )


def _two_nodes(context: Context) -> range:
    return range(_TWO_NODES, _TWO_NODES + 1)


def _cluster_nodes(context: Context) -> range:
    min_nodes = min_cluster_nodes(context.answers.node_failures, context.rules)
    return range(min_nodes, _max_nodes(context) + 1)


TWO_NODES = TopologySpec(Topology.TWO_NODE_REPLICATED, _two_node_exclusions, _two_nodes, _build_shape)
CLUSTER = TopologySpec(Topology.CLUSTER_REPLICATED, _cluster_exclusions, _cluster_nodes, _build_shape)
