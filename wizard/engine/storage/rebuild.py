"""Ceph rebuild after a node loss: its duration and the link speed it needs."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

from wizard.engine.compute.cores import osd_kind
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.assessment import Reason
from wizard.model.catalogue import Drive
from wizard.model.text import Text
from wizard.model.units import BITS_PER_BYTE, GB, SECONDS_PER_HOUR, count

NETWORK = "ceph"
LOST = Formula("ceil(data * copies / nodes)")
LINKS = Formula("receivers * link_share * client_share * gbps * gb / bits")
DRIVES = Formula("receivers * osds * rate")


def heals(shape: Shape) -> bool:
    """Return whether a lost node's copies can be rebuilt on a node that holds no copy of the same data."""
    return shape.storage is StorageKind.CEPH and shape.nodes > shape.copies


def receivers(shape: Shape) -> int:
    """Return the number of nodes that take over a lost node's copies: the others in its site or rack."""
    return shape.nodes // shape.domains - 1


def lost_bytes(shape: Shape, context: Context) -> Amount:
    """Return the data of one node: its share of all copies [bytes]."""
    return Amount(
        LOST,
        {
            "data": (context.demand.disk_bytes, "bytes"),
            "copies": (shape.copies, "copies"),
            "nodes": (shape.nodes, "nodes"),
        },
    )


def drive_rate(shape: Shape, osds: int, kind: str) -> Amount:
    """Return the recovery write rate of ``osds`` OSDs in each receiving node [bytes/s]."""
    given = {"receivers": (receivers(shape), "nodes"), "osds": (osds, "drives")}
    return Amount(DRIVES, given, rate=f"ceph.recovery_rate_{kind}")


def link_rate(shape: Shape, gbps: int) -> Amount:
    """Return the recovery rate over the links of all receiving nodes, alongside client traffic [bytes/s].

    One port counts per node; the second port of a bond is for redundancy.
    """
    return Amount(
        LINKS,
        {"receivers": (receivers(shape), "nodes"), "gbps": (gbps, "gbps"), "gb": (GB, ""), "bits": (BITS_PER_BYTE, "")},
        link_share="ceph.recovery_link_share",
        client_share="ceph.recovery_client_share",
    )


def asked_rate(shape: Shape, context: Context) -> Fraction | None:
    """Return the rate needed to rebuild within the time limit [bytes/s]; None if no rate is enough."""
    hours = context.answers.rebuild_hours
    if hours is None:
        return Fraction(0)
    left = hours * SECONDS_PER_HOUR - context.rules("ceph.recovery_out_s")
    return None if left <= 0 or not heals(shape) else lost_bytes(shape, context).value(context.rules) / left


def fewest_osds(shape: Shape, drive: Drive, context: Context) -> int | None:
    """Return the OSDs per node needed to rebuild in time, or None if no number is enough."""
    rate = asked_rate(shape, context)
    if rate is None:
        return None
    return count(rate / drive_rate(shape, 1, osd_kind(drive)).value(context.rules)) if rate else 0


def in_time(shape: Shape, context: Context) -> Shape | None:
    """Return the shape with the lowest Ceph port speed that rebuilds in time; None if no speed does."""
    if context.answers.rebuild_hours is None or shape.storage is not StorageKind.CEPH:
        return shape
    rate = asked_rate(shape, context)
    if rate is None:
        return None
    gbps = count(rate / link_rate(shape, 1).value(context.rules))
    because = Text(
        "A rebuild within {hours:number} h needs {gbps} Gbit/s.", hours=context.answers.rebuild_hours, gbps=gbps
    )
    return at_least(shape, gbps, because)


def at_least(shape: Shape, gbps: int, because: Text) -> Shape:
    """Return the shape with Ceph ports of at least ``gbps``, appending ``reason`` if the speed is raised."""
    needs = tuple(
        replace(need, gbps=gbps, because=Text("{reason} {more}", reason=need.because, more=because))
        if need.name == NETWORK and need.gbps < gbps
        else need
        for need in shape.networks
    )
    return replace(shape, networks=needs)


def for_many_nvme(shape: Shape, context: Context) -> Shape:
    """Return the shape with faster Ceph ports, for nodes whose NVMe OSDs saturate the default speed."""
    drives, gbps = (context.rules.whole(f"network.ceph_{name}") for name in ("nvme_per_25g", "gbps_many_nvme"))
    because = Text(
        "More than {drives:NVMe OSD|NVMe OSDs} in a node can saturate a slower port, hence {gbps} Gbit/s.",
        drives=drives,
        gbps=gbps,
    )
    return at_least(shape, gbps, because)


def many_nvme(osds: int, context: Context) -> bool:
    """Return whether this many NVMe OSDs per node can saturate ports of the default speed."""
    return osds > context.rules("network.ceph_nvme_per_25g")


def never_in_time(shape: Shape, drives: int, context: Context) -> Reason | None:
    """Return a reason if the largest shape cannot rebuild within the time limit with any parts.

    Parameters
    ----------
    shape
        Largest shape.
    drives
        Maximum number of NVMe drives of any node.
    """
    hours = context.answers.rebuild_hours
    if hours is None or shape.storage is not StorageKind.CEPH:
        return None
    if not heals(shape):
        return context.reason(
            "ceph.recovery_out_s",
            Text(
                "A failed node’s replicas must be rebuilt within {hours:number} h; with {copies:replica|replicas} on "
                "{nodes:node|nodes}, no other node can take them.",
                hours=hours,
                nodes=shape.nodes,
                copies=shape.copies,
            ),
        )
    fastest = max((one.ports.gbps for one in context.catalogue.adapters if one.ports.medium == "ethernet"), default=0)
    waits = context.rules("ceph.recovery_out_s") / SECONDS_PER_HOUR
    rate = min(one.value(context.rules) for one in (link_rate(shape, fastest), drive_rate(shape, drives, "nvme")))
    least = waits + (lost_bytes(shape, context).value(context.rules) / Fraction(rate) / SECONDS_PER_HOUR if rate else 0)
    if rate and least <= hours:
        return None
    return context.reason(
        "ceph.recovery_link_share",
        Text(
            "A failed node’s replicas must be rebuilt within {hours:number} h; on {nodes:node|nodes} with {gbps} "
            "Gbit/s and {drives:drive|drives} each, this takes {least:number} h, including Ceph’s initial wait of "
            "{waits:number} h.",
            hours=hours,
            gbps=fastest,
            drives=drives,
            nodes=shape.nodes,
            least=least,
            waits=waits,
        ),
    )
