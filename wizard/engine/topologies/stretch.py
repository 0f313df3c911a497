"""One Ceph cluster over two sites, with a tie-breaker at a third."""

from __future__ import annotations

from wizard.engine.cluster.shape import Fabric, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.preconditions import (
    check_failover_time,
    check_node_limit,
    check_single_site,
    collect_reasons,
)
from wizard.engine.topologies.rooms import check_ceph_bandwidth, check_guests_restart, check_witness_site
from wizard.engine.topologies.site_latency import check_data_site_latency, check_witness_latency
from wizard.engine.topologies.site_pairs import is_tie_breaker_distant
from wizard.engine.topologies.spec import TopologySpec
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text

_SITE_COUNT = 2


def _check_two_sites(context: Context) -> Reason | None:
    sites = sum(site.count for site in context.answers.sites)
    if any(site.role == "standby" for site in context.answers.sites):
        return check_single_site(context)
    if sites == _SITE_COUNT:
        return None
    return context.reason(
        "cluster.stretch_nodes_per_site",
        Text("A stretch cluster spans 2 sites with nodes; the project has {sites}.", sites=sites),
    )


def _check_concurrent_failures(context: Context, nodes_per_site: int) -> Reason | None:
    """Return a reason if the cluster would not survive the required number of arbitrary node failures.

    Stretch mode serves data only while each site has a copy of it, unless a whole site is down. Two failed nodes at one
    site are therefore survived only if the site has no other node.

    References
    ----------
    Ceph documentation, Stretch Clusters: Stretch Peering Rule; degraded stretch mode.
    """
    required = context.answers.node_failures
    copies_per_site = context.rules.whole("cluster.stretch_copies") // _SITE_COUNT
    if required < copies_per_site:
        return None
    if required == copies_per_site and nodes_per_site == copies_per_site:
        return None
    text = Text(
        "The project must tolerate {asked:node failure|node failures}; a stretch cluster tolerates {most} with exactly "
        "{most:node|nodes} per site, and otherwise {usual}.",
        asked=required,
        most=copies_per_site,
        usual=copies_per_site - 1,
    )
    return context.reason("cluster.stretch_copies", text)


def stretch_exclusions(context: Context) -> tuple[Reason, ...]:
    """Return the reasons that exclude a stretch cluster."""
    min_nodes_per_site = context.rules.whole("cluster.stretch_nodes_per_site")
    nodes_per_site = context.answers.pins.nodes_per_site or min_nodes_per_site
    return collect_reasons(
        _check_two_sites(context),
        check_witness_site(context),
        check_data_site_latency(context, Topology.STRETCH_CEPH) or check_witness_latency(context),
        check_ceph_bandwidth(context, Topology.STRETCH_CEPH),
        _check_concurrent_failures(context, nodes_per_site),
        check_guests_restart(context),
        check_node_limit(context, min_nodes_per_site),
        check_failover_time(context),
    )


def _stretch_nodes(context: Context) -> range:
    min_per_site = context.rules.whole("cluster.stretch_nodes_per_site")
    max_per_site = min(context.answers.nodes_maximum, context.rules.whole("cluster.nodes_reported") // _SITE_COUNT)
    if _check_concurrent_failures(context, min_per_site + 1):  # a larger site would not survive the failures
        max_per_site = min(max_per_site, min_per_site)
    return range(_SITE_COUNT * min_per_site, _SITE_COUNT * max_per_site + 1, _SITE_COUNT)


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
