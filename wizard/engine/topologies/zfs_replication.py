"""ZFS replication between nodes: interval, transfer time and data loss."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.site_pairs import slowest_site_gbps
from wizard.engine.topologies.spec import planned_rooms
from wizard.model.parts.topology import Topology
from wizard.model.values.units import BITS_PER_BYTE, GB, HOURS_PER_DAY, MINUTES_PER_HOUR, SECONDS_PER_MINUTE

TRANSFER_FORMULA = Formula("change * peak / minutes_per_day * interval / (link * link_share) + guests * job / minute")
"""Duration of a node's sequential replication jobs [minutes]: an interval's peak changes over the link."""


def replication_transfer(context: Context, interval: Fraction) -> BoundFormula:
    """Return the duration of the replication jobs [minutes] when they start every ``interval`` minutes.

    References
    ----------
    pve-manager, API2/Replication.pm: the jobs of a node run one after the other.
    """
    gbps = context.rules("network.replication_gbps")
    if _spans_rooms(context):
        site_gbps = slowest_site_gbps(context)
        if site_gbps:
            gbps = min(gbps, site_gbps)
    bytes_per_minute = gbps * GB / BITS_PER_BYTE * SECONDS_PER_MINUTE
    return BoundFormula(
        TRANSFER_FORMULA,
        {
            "change": (context.demand.disk_bytes * context.answers.daily_change, "bytes"),
            "minutes_per_day": (HOURS_PER_DAY * MINUTES_PER_HOUR, "minutes"),
            "interval": (interval, "minutes"),
            "link": (bytes_per_minute, "bytes/min"),
            # All guests may end up on one node, for example during maintenance of the others.
            "guests": (context.demand.grown_guests, "guests"),
            "minute": (SECONDS_PER_MINUTE, "s"),
        },
        peak="replication.peak",
        link_share="replication.link_share",
        job="replication.job_overhead_s",
    )


def _spans_rooms(context: Context) -> bool:
    return planned_rooms(Topology.TWO_NODE_REPLICATED, context) > 1


def replication_rpo(context: Context) -> Fraction | None:
    """Return the data loss that replication must keep [minutes]; across rooms, also that for the loss of a site.

    An RPO of 0 that nobody stated keeps the search from proposing replication, but never blocks it once it is chosen.
    """
    answers = context.answers
    rpo = context.rules("replication.interval_default") if answers.assumes_no_data_loss else answers.rpo_minutes
    site_rpo = answers.site_rpo_minutes if _spans_rooms(context) else None
    return min((limit for limit in (rpo, site_rpo) if limit is not None), default=None)


def transfer_minutes(context: Context, interval: Fraction) -> Fraction:
    """Return the value of :func:`replication_transfer`."""
    return Fraction(replication_transfer(context, interval).value(context.rules))


def min_data_loss_minutes(context: Context) -> Fraction:
    """Return the lowest RPO that replication achieves [minutes]: the shortest interval plus its transfer."""
    interval = context.rules("replication.interval_minimum")
    return interval + transfer_minutes(context, interval)


def replication_interval_minutes(context: Context) -> Fraction | None:
    """Return the longest interval up to the default that meets the RPO [minutes], or None.

    The data loss is the interval plus the transfer time; the transfer must also end before the next run begins.
    """
    rules = context.rules
    rpo = replication_rpo(context)
    if rpo is not None and rpo < min_data_loss_minutes(context):
        return None
    interval = rules("replication.interval_default")
    while interval >= rules("replication.interval_minimum"):
        duration = transfer_minutes(context, interval)
        meets_rpo = rpo is None or interval + duration <= rpo
        if duration < interval and meets_rpo:
            return interval
        interval -= 1
    return None
