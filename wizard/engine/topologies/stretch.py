"""One Ceph cluster over two sites, with a tie-breaker at a third."""

from __future__ import annotations

from wizard.engine.demand.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.requirements import check_failover_time, check_node_limit, collect_reasons
from wizard.engine.topologies.site_pairs import data_site_pairs, inter_site_link, witness_site_pairs
from wizard.engine.topologies.spec import Fabric, Shape, StorageKind, TopologySpec
from wizard.model.assessment import Reason
from wizard.model.project import Topology
from wizard.model.text import Text

_SITE_COUNT = 2


def _check_two_sites(context: Context) -> Reason | None:
    sites = len(context.answers.sites)
    if sites == _SITE_COUNT:
        return None
    return context.reason(
        "cluster.stretch_nodes_per_site",
        Text("A stretch cluster needs 2 sites with VMs; the project has {sites}.", sites=sites),
    )


def _check_witness_site(context: Context) -> Reason | None:
    if context.answers.witnesses:
        return None
    return context.reason(
        "cluster.stretch_monitors",
        Text(
            "A tie-breaker at a third location is required: the project specifies none, and 2 sites alone cannot form "
            "a majority."
        ),
    )


def _check_site_latency(context: Context) -> Reason | None:
    """Return a reason if the latency between the sites exceeds Corosync's limit, which holds for all nodes."""
    supported = context.rules("cluster.latency_supported_ms")
    maximum = context.rules("cluster.latency_maximum_ms")
    limit = maximum if context.answers.pinned is Topology.STRETCH_CEPH else supported
    distant_pairs = [pair for pair in data_site_pairs(context) if pair.rtt_ms is not None and pair.rtt_ms > limit]
    if distant_pairs:
        worst = max(pair.rtt_ms for pair in distant_pairs if pair.rtt_ms is not None)
        return context.reason(
            "cluster.latency_maximum_ms" if worst > maximum else "cluster.latency_supported_ms",
            Text(
                "The sites are {rtt} ms apart; Corosync is documented for up to {limit} ms.", rtt=worst, limit=supported
            ),
        )
    return _check_witness_latency(context)


def _check_witness_latency(context: Context) -> Reason | None:
    """Return a reason if the tie-breaker's site is too distant even for a QDevice and a Ceph monitor."""
    times = [pair.rtt_ms for pair in witness_site_pairs(context) if pair.rtt_ms is not None]
    monitor_limit = context.rules("cluster.tie_breaker_latency_ms")
    if not times or max(times) <= monitor_limit:
        return None
    text = Text(
        "The tie-breaker location is {rtt} ms away; Corosync is documented for up to {limit} ms between all nodes, "
        "and even a standalone Ceph monitor only for up to {monitor} ms.",
        rtt=max(times),
        limit=context.rules("cluster.latency_supported_ms"),
        monitor=monitor_limit,
    )
    return context.reason("cluster.tie_breaker_latency_ms", text)


def is_tie_breaker_distant(context: Context) -> bool:
    """Return whether the tie-breaker's site is known to be too distant for a cluster node."""
    limit = context.rules("cluster.latency_supported_ms")
    return any(pair.rtt_ms is not None and pair.rtt_ms > limit for pair in witness_site_pairs(context))


def _check_site_bandwidth(context: Context) -> Reason | None:
    """Return a reason if the site link is known to be below Ceph's minimum, unless the topology is pinned."""
    link, min_gbps = inter_site_link(context), context.rules("network.ceph_gbps_minimum")
    if link is None or link.gbps is None or link.gbps >= min_gbps or context.answers.pinned is Topology.STRETCH_CEPH:
        return None
    return context.reason(
        "network.ceph_gbps_minimum",
        Text(
            "The inter-site link provides {stated:number} Gbit/s; Ceph is documented for {least} Gbit/s or more.",
            stated=link.gbps,
            least=min_gbps,
        ),
    )


def _check_guests_restart(context: Context) -> Reason | None:
    """Return a reason if a site loss must be survived but no guest would restart at the other site."""
    demand, answers = context.demand, context.answers
    if not answers.survive_site_loss or (answers.ha and demand.uses_ha):
        return None
    text = Text("The loss of 1 site must be tolerated; without HA, no VM restarts at the other site.")
    if answers.ha:
        text = Text(
            "The loss of a site must be tolerated; none of the {n:VM|VMs} is allowed to restart at the other site.",
            n=demand.guests,
        )
    return context.reason("cluster.stretch_nodes_per_site", text)


def _check_concurrent_failures(context: Context, nodes_per_site: int) -> Reason | None:
    """Return a reason if the cluster would not survive the required number of arbitrary node failures.

    Stretch mode serves data only while each site has a copy of it, unless a whole site is down. Two failed nodes at one
    site are therefore survived only if the site has no other node.

    References
    ----------
    Ceph documentation, Stretch Clusters: Stretch Peering Rule; degraded stretch mode.
    """
    required, copies = context.answers.node_failures, context.rules.whole("cluster.stretch_copies") // _SITE_COUNT
    if required < copies or required == copies == nodes_per_site:
        return None
    text = Text(
        "The project must tolerate {asked:node failure|node failures}; a stretch cluster tolerates {most} with exactly "
        "{most:node|nodes} per site, and otherwise {usual}.",
        asked=required,
        most=copies,
        usual=copies - 1,
    )
    return context.reason("cluster.stretch_copies", text)


def stretch_exclusions(context: Context) -> tuple[Reason, ...]:
    """Return the reasons that exclude a stretch cluster."""
    return collect_reasons(
        _check_two_sites(context),
        _check_witness_site(context),
        _check_site_latency(context),
        _check_site_bandwidth(context),
        _check_concurrent_failures(
            context, context.answers.nodes_per_site or context.rules.whole("cluster.stretch_nodes_per_site")
        ),
        _check_guests_restart(context),
        check_node_limit(context, context.rules.whole("cluster.stretch_nodes_per_site")),
        check_failover_time(context),
    )


def _stretch_nodes(context: Context) -> range:
    min_nodes = context.rules.whole("cluster.stretch_nodes_per_site")
    max_nodes = min(context.answers.nodes_maximum, context.rules.whole("cluster.nodes_reported") // _SITE_COUNT)
    if _check_concurrent_failures(context, min_nodes + 1):
        max_nodes = min(max_nodes, min_nodes)
    return range(_SITE_COUNT * min_nodes, _SITE_COUNT * max_nodes + 1, _SITE_COUNT)


def _build_shape(context: Context, topology: Topology, nodes: int) -> Shape:
    return Shape(
        topology,
        nodes=nodes,
        sites=_SITE_COUNT,
        failures=nodes // _SITE_COUNT,
        storage=StorageKind.CEPH,
        copies=context.rules.whole("cluster.stretch_copies"),
        networks=(
            networks.production_network(context, Fabric.PAIR),
            networks.corosync_network(context, Fabric.MANAGEMENT, uplink_targets=("lan", "site")),
            networks.ceph_network(context, uplink_targets=("site",)),
        ),
        tie_breaker=True,
        far_tie_breaker=is_tie_breaker_distant(context),
    )


STRETCH = TopologySpec(Topology.STRETCH_CEPH, stretch_exclusions, _stretch_nodes, _build_shape)
