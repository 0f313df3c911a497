"""Planned IOPS of drives: the time per operation of a read/write mix, and the drives that the load needs."""

from __future__ import annotations

from fractions import Fraction
from functools import lru_cache

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.capacity import lvm_raid
from wizard.engine.cluster.shape import Shape
from wizard.engine.compute.cores import osd_kind
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Drive
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_exact, floor_exact

CEPH_SECONDS_FORMULA = Formula(
    "(1 - writes) / (nodes * osds * min(read, threads * read_thread)) "
    "+ writes * copies / (nodes * osds * min(write, threads * write_thread))"
)
CODED_SECONDS_FORMULA = Formula(
    "(1 - writes) * (1 - coded + coded / coded_reads) / (nodes * osds * min(read, threads * read_thread)) "
    "+ writes * (copies * (1 - coded) + replicas * coded / coded_writes) "
    "/ (nodes * osds * min(write, threads * write_thread))"
)
"""The same with a share of the operations on an erasure-coded pool, which is compared with the default replicas."""
LOCAL_SECONDS_FORMULA = Formula("(1 - writes) / (readers * read * planned) + writes / (writers * write * planned)")


def ceph_seconds_per_io(shape: Shape, drive: Drive, osds: int | Fraction, context: Context) -> BoundFormula:
    """Return the pool time per operation of the read/write mix, with ``osds`` OSDs per node [seconds].

    An OSD is limited by both its drive and the threads reserved for it.
    """
    kind = osd_kind(drive)
    demand = context.demand
    inputs = {
        "writes": (demand.write_share, "share"),
        "nodes": (shape.nodes, "nodes"),
        "osds": (osds, "drives"),
        "copies": (shape.copies, "copies"),
    }
    rules = {
        "read": f"ceph.iops_read_{kind}",
        "write": f"ceph.iops_write_{kind}",
        "threads": f"host.osd_threads_{kind}",
        "read_thread": "ceph.iops_read_thread",
        "write_thread": "ceph.iops_write_thread",
    }
    if shape.erasure is None or not demand.coded.operations:
        return BoundFormula(CEPH_SECONDS_FORMULA, inputs, **rules)
    inputs["coded"] = (demand.coded.operations, "share")
    rules |= {"coded_reads": "ceph.erasure.read_share", "coded_writes": "ceph.erasure.write_share"}
    return BoundFormula(CODED_SECONDS_FORMULA, inputs, replicas="ceph.copies", **rules)


def local_seconds_per_io(drive: Drive, readers: int, writers: Fraction | int, context: Context) -> BoundFormula | None:
    """Return the local drive time per operation of the mix [seconds]; None if the drive's IOPS are unknown.

    Parameters
    ----------
    readers, writers
        Read and write performance, in units of one drive.
    """
    if drive.read_iops is None or drive.write_iops is None:
        return None
    return BoundFormula(
        LOCAL_SECONDS_FORMULA,
        {
            "writes": (context.demand.write_share, "share"),
            "readers": (readers, "drives"),
            "writers": (writers, "drives"),
            "read": (drive.read_iops, "iops"),
            "write": (drive.write_iops, "iops"),
        },
        planned="local.iops_share",
    )


@lru_cache(maxsize=4096)
def local_iops(read: int, write: int, readers: int, writers: Fraction | int, writes: Fraction, rules: Rulebook) -> int:
    """Return the operations per second of one drive set: the inverse of :func:`local_seconds_per_io`."""
    inputs = {"writes": writes, "readers": readers, "writers": writers, "read": read, "write": write}
    return floor_exact(Fraction(1) / LOCAL_SECONDS_FORMULA(**inputs, planned=rules.number("local.iops_share")))


def drive_sets_for_iops(seconds: BoundFormula | None, context: Context) -> int | None:
    """Return how many drive sets with this time per operation deliver the expected IOPS.

    Return None if the drive's IOPS are unknown and the project specifies some; an assumed load does not exclude it.
    """
    if seconds is None:
        return None if context.demand.iops else 1
    return ceil_exact(seconds.value(context.rules) * context.demand.expected_iops)


def raid_effective_writers(level: str, drives: int, rules: Rulebook) -> Fraction:
    """Return a RAID set's small random write performance, in units of one drive."""
    if level in ("raid6", "raid60"):
        return drives / rules("raid.write_penalty_raid6")
    return Fraction(lvm_raid.raid_data_drives(level, drives))
