"""Findings for guests on hard disks: performance and rebuild time."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.calculation.formula import Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.capacity import lvm_raid, zfs
from wizard.engine.cluster.resolved import ClusterPool
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.node_group import PoolLayout
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_HOUR

REBUILD_HOURS_FORMULA = Formula("ceil(drive * filled / (rate * hour))")


def check_hard_disk_pool(
    pool: ClusterPool, kind: StorageKind, iops: int | None, context: Context, ledger: Ledger
) -> Iterator[Finding]:
    """Report the performance and rebuild time of a hard disk pool; yield nothing for flash.

    Parameters
    ----------
    pool
        The pool.
    kind
        Storage kind of the guests' disks.
    iops
        Operations per second that the pools of all nodes are planned to serve.
    context
        Context with the demand of this pool's guests.
    ledger
        Records the rebuild time.
    """
    drive = _largest_hard_disk(pool)
    if drive is None or not context.demand.disk_bytes:
        return
    text = Text(
        "{size:size} of VM data is on hard disks, which are slower than flash: about {ms} ms for an operation, and "
        "{iops:operation|operations} per second in all. This suits files and archives, but not databases.",
        size=context.demand.disk_bytes,
        ms=context.rules("storage.disk_latency_ms"),
        iops=iops,
    )
    if iops is not None:
        yield context.advice("limit", "storage.disk_latency_ms", text)
    if kind is StorageKind.CEPH:
        return
    hours = _record_rebuild_hours(drive, pool.first.layout, kind, ledger)
    further_failures = max(0, _tolerated_failures(pool.first, kind) - 1)
    text = Text(
        "Rebuilding a failed hard disk ({label}) takes about {hours:hour|hours}; during this time, {left} more can "
        "fail without data loss. Keep a spare disk on site.",
        label=drive.label,
        hours=hours,
        left=further_failures,
    )
    yield context.finding(Level.ADVICE, "storage.disk_two_failures", text)


def _largest_hard_disk(pool: ClusterPool) -> Drive | None:
    hard_disks = []
    for member in pool.members:
        hard_disks += [drives.part for drives in member.drives.drives if drives.part.kind == "hdd"]
    return max(hard_disks, key=lambda drive: drive.bytes, default=None)


def _tolerated_failures(pool: PoolLayout, kind: StorageKind) -> int:
    if kind is StorageKind.RAID:
        return lvm_raid.tolerated_raid_failures(pool.layout, pool.width)
    return zfs.tolerated_zfs_failures(pool.layout, pool.width)


def _record_rebuild_hours(drive: Drive, layout: str, kind: StorageKind, ledger: Ledger) -> int:
    """Return a drive's rebuild time; RAID copies all of it, ZFS only used space, in fragments with parity."""
    has_parity = kind is StorageKind.ZFS and layout != "mirror"
    inputs = {"drive": (drive.bytes, "bytes"), "hour": (SECONDS_PER_HOUR, "s")}
    rules = {"rate": "storage.disk_rebuild_rate_parity" if has_parity else "storage.disk_rebuild_rate"}
    if kind is StorageKind.RAID:
        inputs["filled"] = (1, "share")
    else:
        rules["filled"] = "zfs.fill_limit"
    title = Text("Time to rebuild a failed hard disk")
    return ledger.record_figure("storage.rebuild_hours", title, REBUILD_HOURS_FORMULA, "hours", inputs, **rules)
