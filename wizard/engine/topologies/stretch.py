"""One Ceph cluster over two sites, with a tie-breaker at a third."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.engine.demand.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.kind import Fabric, Kind, Shape, StorageKind
from wizard.engine.topologies.pairs import data_pairs, link_between, witness_pairs
from wizard.engine.topologies.requirements import collect, fails_over_in_time, nodes_allowed
from wizard.model.assessment import Reason
from wizard.model.project import Topology
from wizard.model.text import Text

_SITES = 2


def _two_sites(context: Context) -> Reason | None:
    sites = len(context.answers.sites)
    if sites == _SITES:
        return None
    return context.reason(
        "cluster.stretch_nodes_per_site",
        Text("A stretch cluster needs two sites with VMs; the project has {sites}.", sites=sites),
    )


def _third_place(context: Context) -> Reason | None:
    if context.answers.witnesses:
        return None
    return context.reason(
        "cluster.stretch_monitors",
        Text(
            "A tie-breaker at a third location is required: the project specifies none, and two sites alone cannot "
            "form a majority."
        ),
    )


def _near_enough(context: Context) -> Reason | None:
    """Return a reason if the latency between the sites exceeds Corosync's limit, which holds for all nodes."""
    supported = context.rules("cluster.latency_supported_ms")
    brittle = context.rules("cluster.latency_maximum_ms")
    limit = brittle if context.answers.pinned is Topology.STRETCH_CEPH else supported
    far = [pair for pair in data_pairs(context) if pair.rtt is not None and pair.rtt > limit]
    if far:
        worst = max(pair.rtt for pair in far if pair.rtt is not None)
        return context.reason(
            "cluster.latency_maximum_ms" if worst > brittle else "cluster.latency_supported_ms",
            Text(
                "The sites are {rtt} ms apart; Corosync is documented for up to {limit} ms.", rtt=worst, limit=supported
            ),
        )
    return _witness_near_enough(context)


def _witness_near_enough(context: Context) -> Reason | None:
    """Return a reason if the tie-breaker's site is too distant even for a QDevice and a Ceph monitor."""
    times = [pair.rtt for pair in witness_pairs(context) if pair.rtt is not None]
    monitor = context.rules("cluster.tie_breaker_latency_ms")
    if not times or max(times) <= monitor:
        return None
    text = Text(
        "The tie-breaker location is {rtt} ms away; Corosync is documented for up to {limit} ms between all nodes, "
        "and even a standalone Ceph monitor only for up to {monitor} ms.",
        rtt=max(times),
        limit=context.rules("cluster.latency_supported_ms"),
        monitor=monitor,
    )
    return context.reason("cluster.tie_breaker_latency_ms", text)


def is_far(context: Context) -> bool:
    """Return whether the tie-breaker's site is known to be too distant for a cluster node."""
    limit = context.rules("cluster.latency_supported_ms")
    return any(pair.rtt is not None and pair.rtt > limit for pair in witness_pairs(context))


def _wide_enough(context: Context) -> Reason | None:
    """Return a reason if the site link is known to be below Ceph's minimum, unless the topology is pinned."""
    link, least = link_between(context), context.rules("network.ceph_gbps_minimum")
    if link is None or link.gbps is None or link.gbps >= least or context.answers.pinned is Topology.STRETCH_CEPH:
        return None
    return context.reason(
        "network.ceph_gbps_minimum",
        Text(
            "The inter-site link provides {stated:number} Gbit/s; Ceph is documented for {least} Gbit/s or more.",
            stated=link.gbps,
            least=least,
        ),
    )


def _guests_restart(context: Context) -> Reason | None:
    """Return a reason if a site loss must be survived but no guest would restart at the other site."""
    demand, answers = context.demand, context.answers
    if not answers.survive_site_loss or (answers.ha and demand.surviving_guests):
        return None
    text = Text("The loss of one site must be tolerated; without HA, no VM restarts at the other site.")
    if answers.ha:
        text = Text(
            "The loss of a site must be tolerated; none of the {n:VM|VMs} is allowed to restart at the other site.",
            n=demand.guests,
        )
    return context.reason("cluster.stretch_nodes_per_site", text)


def _failures_at_once(context: Context) -> Reason | None:
    """Return a reason if more than one node failure is required; a site loss leaves only two copies."""
    asked = context.answers.node_failures
    if asked <= 1:
        return None
    return context.reason(
        "cluster.stretch_copies",
        Text(
            "The project must tolerate {asked:node failure|node failures} at one site; with two replicas per site, "
            "only one is possible.",
            asked=asked,
        ),
    )


def against(context: Context) -> tuple[Reason, ...]:
    """Return the reasons that exclude a stretch cluster."""
    return collect(
        _two_sites(context),
        _third_place(context),
        _near_enough(context),
        _wide_enough(context),
        _failures_at_once(context),
        _guests_restart(context),
        nodes_allowed(context, context.rules.whole("cluster.stretch_nodes_per_site")),
        fails_over_in_time(context),
    )


def _shapes(context: Context) -> Iterable[Shape]:
    fewest = context.rules.whole("cluster.stretch_nodes_per_site")
    most = min(context.answers.nodes_maximum, context.rules.whole("cluster.nodes_reported") // _SITES)
    for per_site in range(fewest, most + 1):
        yield Shape(
            Topology.STRETCH_CEPH,
            nodes=_SITES * per_site,
            sites=_SITES,
            failures=per_site,
            storage=StorageKind.CEPH,
            copies=context.rules.whole("cluster.stretch_copies"),
            networks=(
                networks.production(context, Fabric.PAIR),
                networks.corosync(context, Fabric.MANAGEMENT, leads_to=("lan", "site")),
                networks.ceph(context, leads_to=("site",)),
            ),
            tie_breaker=True,
            far_tie_breaker=is_far(context),
        )


STRETCH = Kind(Topology.STRETCH_CEPH, against, _shapes)
