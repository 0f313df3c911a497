"""What has to be known of guests on hard disks: how fast they are, and how long a rebuild takes."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.capacity import lvm, zfs
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Formula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.storage.pools import Pool
from wizard.engine.topologies.kind import StorageKind
from wizard.model.assessment import Finding, Level
from wizard.model.text import Text
from wizard.model.units import SECONDS_PER_HOUR

REBUILD = Formula("ceil(drive * filled / (rate * hour))")


def remarks(pool: Pool, kind: StorageKind, iops: int | None, context: Context, ledger: Ledger) -> Iterator[Finding]:
    """Say how fast a pool of hard disks is, and how long it is without a drive; nothing of flash.

    Parameters
    ----------
    pool
        The pool of a node.
    kind
        What the node stores its guests on.
    iops
        Operations per second that the pools of all nodes are planned to serve.
    context
        Demand of the guests that it holds.
    ledger
        Keeps how long a rebuild takes.
    """
    if pool.drive.kind != "hdd":
        return
    text = Text(
        "{size:size} of VM data is on hard disks: each operation takes about {ms} ms, and the VMs on them share about "
        "{iops:operation|operations} per second. This suits files, archives and video, but not databases or system "
        "disks.",
        size=context.demand.disk_bytes,
        ms=context.rules("storage.disk_latency_ms"),
        iops=iops,
    )
    yield context.finding(Level.ADVICE, "storage.disk_latency_ms", text)
    if kind is StorageKind.CEPH:
        return
    hours = _rebuild_hours(pool, kind, context, ledger)
    left = _tolerated(pool, kind) - 1
    text = Text(
        "Rebuilding a failed hard disk ({label}) takes about {hours:hour|hours}; during this time, {left} more can "
        "fail without data loss. Keep a spare disk on site.",
        label=pool.drive.label,
        hours=hours,
        left=left,
    )
    yield context.finding(Level.ADVICE, "storage.disk_two_failures", text)


def _tolerated(pool: Pool, kind: StorageKind) -> int:
    if kind is StorageKind.RAID:
        return lvm.tolerated(pool.layout, pool.drives)
    return zfs.tolerated(pool.layout, pool.width)


def _rebuild_hours(pool: Pool, kind: StorageKind, context: Context, ledger: Ledger) -> int:
    """Return how long a drive is rebuilt: a controller copies all of it, ZFS what is written, with parity in pieces."""
    parity = kind is StorageKind.ZFS and pool.layout != "mirror"
    given = {"drive": (pool.drive.bytes, "bytes"), "hour": (SECONDS_PER_HOUR, "s")}
    rules = {"rate": "storage.disk_rebuild_rate_parity" if parity else "storage.disk_rebuild_rate"}
    if kind is StorageKind.RAID:
        given["filled"] = (1, "share")
    else:
        rules["filled"] = "zfs.fill_limit"
    title = Text("Time to rebuild a failed hard disk")
    return ledger.figure("storage.rebuild_hours", title, REBUILD, "hours", given, **rules)
