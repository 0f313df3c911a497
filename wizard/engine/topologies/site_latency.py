"""The limits on the round-trip time between sites: reasons that exclude a topology, and warnings on a design."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.site_pairs import (
    all_site_pairs,
    data_site_pairs,
    witness_site_pairs,
)
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Finding, Reason
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


def check_data_site_latency(context: Context, topology: Topology) -> Reason | None:
    """Return a reason if the latency between the sites exceeds Corosync's limit, which holds for all nodes."""
    supported = context.rules("cluster.latency_supported_ms")
    maximum = context.rules("cluster.latency_maximum_ms")
    worst = max((pair.rtt_ms for pair in data_site_pairs(context) if pair.rtt_ms is not None), default=0)
    # A pinned topology may exceed the documented limit, up to the time at which a cluster is unlikely to work.
    allowed = maximum if context.answers.pinned is topology else supported
    if worst <= allowed:
        return None
    rule_id = "cluster.latency_maximum_ms" if worst > maximum else "cluster.latency_supported_ms"
    text = Text(
        "The sites are {rtt} ms apart; Corosync is documented for up to {limit} ms.", rtt=worst, limit=supported
    )
    return context.reason(rule_id, text)


def check_witness_latency(context: Context) -> Reason | None:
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


def check_site_latency(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Check the round-trip times of a cluster that spans sites; a QDevice tolerates longer ones."""
    if cluster.shape.sites == 1:
        return
    limit = context.rules("cluster.latency_supported_ms")
    has_voting_node = cluster.shape.is_stretch and not cluster.shape.far_tie_breaker
    pairs = all_site_pairs(context) if has_voting_node else data_site_pairs(context)
    for pair in pairs:
        params = {"one": pair.first.name, "other": pair.second.name, "limit": limit}
        if pair.rtt_ms is None:
            text = Text(
                "The round-trip time between {one} and {other} is unknown; it must be below {limit} ms.", **params
            )
            yield context.finding(Level.WARNING, "cluster.latency_supported_ms/unknown", text)
        elif pair.rtt_ms > limit:
            text = Text(
                "{rtt} ms between {one} and {other} is outside the documented limit of {limit} ms: measure and record "
                "latency and jitter over several days.",
                rtt=pair.rtt_ms,
                **params,
            )
            yield context.finding(Level.WARNING, "cluster.latency_supported_ms/exceeded", text)
