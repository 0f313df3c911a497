"""Ceph rebuild after a node loss: its duration, and the rate that a time limit needs."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.cores import osd_kind
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Drive
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text
from wizard.model.values.units import BITS_PER_BYTE, GB, SECONDS_PER_HOUR, ceil_exact

LOST_BYTES_FORMULA = Formula("ceil(data * copies / nodes)")
_LOST_CODED_FORMULA = Formula("ceil(data * (copies * (1 - coded) + chunks * coded) / nodes)")
LINK_RATE_FORMULA = Formula("receivers * link_share * client_share * gbps * gb / bits")
SITE_RATE_FORMULA = Formula("sites * link_share * line * gb / bits")
DRIVE_RATE_FORMULA = Formula("receivers * osds * rate")


def can_self_heal(shape: Shape) -> bool:
    """Return whether a lost node's copies can be rebuilt on a node that holds no copy of the same data."""
    chunks = 0 if shape.erasure is None else shape.erasure.total
    return shape.storage is StorageKind.CEPH and shape.nodes > max(shape.copies, chunks)


def receiving_nodes(shape: Shape) -> int:
    """Return the number of nodes that take over a lost node's copies: the others in its site or rack."""
    return shape.nodes // shape.failure_domains - 1


def lost_bytes(shape: Shape, context: Context) -> BoundFormula:
    """Return the data that the rebuild of one node moves: its share of all copies [bytes].

    A lost chunk is computed from as many others as the profile has data chunks, so it counts like a whole copy.
    """
    inputs: dict[str, tuple[int | Fraction, str]] = {
        "data": (context.demand.disk_bytes, "bytes"),
        "copies": (shape.copies, "copies"),
        "nodes": (shape.nodes, "nodes"),
    }
    if shape.erasure is None:
        return BoundFormula(LOST_BYTES_FORMULA, inputs)
    inputs |= {"coded": (context.demand.coded.data, "share"), "chunks": (shape.erasure.total, "count")}
    return BoundFormula(_LOST_CODED_FORMULA, inputs)


def drive_recovery_rate(shape: Shape, osds: int | Fraction, kind: str) -> BoundFormula:
    """Return the recovery write rate of ``osds`` OSDs in each receiving node [bytes/s]."""
    inputs = {"receivers": (receiving_nodes(shape), "nodes"), "osds": (osds, "drives")}
    return BoundFormula(DRIVE_RATE_FORMULA, inputs, rate=f"ceph.recovery_rate_{kind}")


def link_recovery_rate(shape: Shape, gbps: int) -> BoundFormula:
    """Return the recovery rate over the links of all receiving nodes, alongside client traffic [bytes/s].

    One port counts per node; the second port of a bond is for redundancy.
    """
    return BoundFormula(
        LINK_RATE_FORMULA,
        {
            "receivers": (receiving_nodes(shape), "nodes"),
            "gbps": (gbps, "gbps"),
            "gb": (GB, ""),
            "bits": (BITS_PER_BYTE, ""),
        },
        link_share="ceph.recovery_link_share",
        client_share="ceph.recovery_client_share",
    )


def site_recovery_rate(sites: int, gbps: Fraction) -> BoundFormula:
    """Return the recovery rate that the link between two sites allows [bytes/s].

    The primary copy sends the data, wherever it is, so each site sends an equal share.
    """
    inputs: dict[str, tuple[Fraction | int, str]] = {
        "sites": (sites, "sites"),
        "line": (gbps, "gbps"),
        "gb": (GB, ""),
        "bits": (BITS_PER_BYTE, ""),
    }
    return BoundFormula(SITE_RATE_FORMULA, inputs, link_share="ceph.recovery_link_share")


def required_rebuild_rate(shape: Shape, context: Context) -> Fraction | None:
    """Return the rate needed to rebuild within the time limit [bytes/s]; None if no rate is enough."""
    hours = context.answers.rebuild_hours
    if hours is None:
        return Fraction(0)
    seconds = hours * SECONDS_PER_HOUR - context.rules("ceph.recovery_out_s")
    if seconds <= 0 or not can_self_heal(shape):
        return None
    lost: int = lost_bytes(shape, context).value(context.rules)
    return lost / seconds


def min_osds_for_rebuild(shape: Shape, drive: Drive, context: Context) -> int | None:
    """Return the OSDs per node needed to rebuild in time, or None if no number is enough."""
    rate = required_rebuild_rate(shape, context)
    if rate is None:
        return None
    if rate == 0:
        return 0
    rate_with_one_osd = drive_recovery_rate(shape, 1, osd_kind(drive)).value(context.rules)
    return ceil_exact(rate / rate_with_one_osd)


def rebuild_time_reason(shape: Shape, drives: int, context: Context) -> Reason | None:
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
    if not can_self_heal(shape):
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
    ethernet_speeds = (card.ports.gbps for card in context.catalogue.adapters if card.ports.medium == "ethernet")
    fastest = max(ethernet_speeds, default=0)
    link_rate = link_recovery_rate(shape, fastest).value(context.rules)
    drive_rate = drive_recovery_rate(shape, drives, "nvme").value(context.rules)
    rate = min(link_rate, drive_rate)
    wait_hours = context.rules("ceph.recovery_out_s") / SECONDS_PER_HOUR
    min_hours = wait_hours
    if rate:
        min_hours += lost_bytes(shape, context).value(context.rules) / Fraction(rate) / SECONDS_PER_HOUR
        if min_hours <= hours:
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
            least=min_hours,
            waits=wait_hours,
        ),
    )
