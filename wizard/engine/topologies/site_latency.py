"""The limits on the round-trip time between sites that exclude a topology. ``findings.py`` has the warnings."""

from __future__ import annotations

from wizard.engine.requirements.context import Context
from wizard.engine.topologies.site_pairs import (
    longest_round_trip,
    witness_site_pairs,
)
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


def check_data_site_latency(context: Context, topology: Topology) -> Reason | None:
    """Return a reason if the latency between the sites exceeds Corosync's limit, which holds for all nodes."""
    supported = context.rules("cluster.latency_supported_ms")
    maximum = context.rules("cluster.latency_maximum_ms")
    worst = longest_round_trip(context)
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
        "The witness is {rtt} ms away; Corosync is documented for up to {limit} ms between all nodes, and "
        "even a standalone Ceph monitor only for up to {monitor} ms.",
        rtt=max(times),
        limit=context.rules("cluster.latency_supported_ms"),
        monitor=monitor_limit,
    )
    return context.reason("cluster.tie_breaker_latency_ms", text)
