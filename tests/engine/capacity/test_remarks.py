"""Each remark about a layout is made at the first value that is too much, and not at the last one that will do."""

from __future__ import annotations

import pytest

from tests.engine.capacity.shapes import RULES, TIB, ceph_layout
from tests.engine.capacity.test_zfs import capacity as zfs_capacity
from wizard.engine.capacity import ceph
from wizard.model.assessment import Level

ADVICE, WARNING, BLOCKER = Level.ADVICE, Level.WARNING, Level.BLOCKER


def cluster(*hosts, **pool):
    """Return what is said of hosts with so many OSDs of 1 TiB, or with these sizes [TiB]."""
    sizes = [[TIB] * host if isinstance(host, int) else [TIB * size for size in host] for host in hosts]
    return ceph.ceph_capacity(ceph_layout(sizes, **pool), RULES).findings


def pool(layout, disks, **more):
    return zfs_capacity(layout, disks, **more).findings


SITES = {"copies": 4, "copies_per_site": 2, "sites": ["a", "a", "b", "b"]}

CASES = [
    (
        BLOCKER,
        "1 coding chunk: a second failure during recovery causes data loss; use 2 or more",
        lambda: cluster(4, 4, 4, 4, 4, data=2, coding=1),
        lambda: cluster(4, 4, 4, 4, 4, data=2, coding=2),
    ),
    (
        BLOCKER,
        "2 replicas: one failure leaves 1; use 3",
        lambda: cluster(4, 4, 4, 4, copies=2),
        lambda: cluster(4, 4, 4, 4, copies=3),
    ),
    (
        BLOCKER,
        "min_size 1: writes accepted with so few replicas can be lost; set it to at least 2",
        lambda: cluster(4, 4, 4, 4, min_size=1),
        lambda: cluster(4, 4, 4, 4, min_size=2),
    ),
    (
        BLOCKER,
        "min_size 4 exceeds the 3 replicas: no writes would be accepted",
        lambda: cluster(4, 4, 4, 4, min_size=4),
        lambda: cluster(4, 4, 4, 4, min_size=3),
    ),
    (
        BLOCKER,
        "2 hosts remain at 1 site for 3 replicas or chunks (3 per site): full redundancy cannot be maintained",
        lambda: cluster(4, 4, 4, lost={"hosts": ["h0"]}),
        lambda: cluster(4, 4, 4),
    ),
    (
        WARNING,
        "A failed host’s replicas are not rebuilt until it is repaired or replaced. Rebuilding them on other hosts "
        "would require 4 hosts; 3 are planned.",
        lambda: cluster(4, 4, 4),
        lambda: cluster(4, 4, 4, 4),
    ),
    # A quarter of 18 OSDs and one more are 5, of 17 too
    (
        WARNING,
        "The monitors mark only 5 OSDs out automatically, but the largest host has 6: if it fails, the rest must be "
        "marked out manually",
        lambda: cluster(6, 4, 4, 4),
        lambda: cluster(5, 4, 4, 4),
    ),
    (
        WARNING,
        "Host sizes range from 10 TiB to 12 TiB: the balancer cannot even them out; propose equal hosts or suitable "
        "CRUSH weights",
        lambda: cluster(12, 10, 10, 10),
        lambda: cluster(11, 10, 10, 10),
    ),
    (
        WARNING,
        "Unequal sites, 8 TiB and 9 TiB: the smaller one limits the capacity, and its OSDs fill unevenly",
        lambda: cluster(4, 4, 4, 5, **SITES),
        lambda: cluster(4, 5, 4, 5, **SITES),
    ),
    (
        WARNING,
        "1 TiB can never be used: a host stores one replica of each block, at most 4 TiB",
        lambda: cluster(5, 4, 4),
        lambda: cluster(5, 4, 4, 4),
    ),
    (
        WARNING,
        "One 2 TiB OSD is 28.6 % of its host; above 25 %, losing it overfills the others",
        lambda: cluster([2, 2, 2, 1], 7, 7, 7),
        lambda: cluster([2, 2, 2, 2], 8, 8, 8),
    ),
    (
        WARNING,
        "OSD sizes range from 1 TiB to 3 TiB: the largest carry several times the load",
        lambda: cluster([3] * 4, 12, 12, 12),
        lambda: cluster([2] * 6, 12, 12, 12),
    ),
    # --- ZFS: a block of 16 KiB has four sectors, and what it takes is a multiple of one more than its parity
    (
        WARNING,
        "Single drive without redundancy: if it fails, the entire pool must be restored from backup",
        lambda: pool("mirror", 1),
        lambda: pool("mirror", 2),
    ),
    (BLOCKER, "2 disks in a vdev; this layout needs 3", lambda: pool("raidz1", 2), lambda: pool("raidz1", 3)),
    (
        WARNING,
        "A parity vdev of 6 disks delivers about the random IOPS of a single disk: mirrors are recommended for "
        "virtual machines",
        lambda: pool("raidz2", 6),
        lambda: pool("mirror", 6),
    ),
    # Two rows of two: eight sectors, and one to make them nine
    (
        WARNING,
        "With 16 KiB blocks, only 44.4 % of the disk space stores data: mirrors reach 50 % and are faster",
        lambda: pool("raidz2", 4),
        lambda: pool("raidz2", 6),
    ),
    # One row of four: six sectors
    (
        ADVICE,
        "With 16 KiB blocks, 66.7 % of the disk space stores data, not 71.4 %: the rest is short-stripe parity and "
        "padding",
        lambda: pool("raidz2", 7),
        lambda: pool("raidz2", 6),
    ),
    # dRAID fills whole stripes, seven sectors for four; ten of eleven disks do, the other is the spare
    (
        ADVICE,
        "With 16 KiB blocks, 51.9 % of the disk space stores data, not 64.9 %: the rest is short-stripe parity and "
        "padding",
        lambda: pool("draid2:5d:11c:1s", 11),
        lambda: pool("draid2:4d:11c:1s", 11),
    ),
    (
        ADVICE,
        "dRAID without distributed spares rebuilds no faster than raidz",
        lambda: pool("draid2:4d:11c:0s", 11),
        lambda: pool("draid2:4d:11c:1s", 11),
    ),
    (
        ADVICE,
        "dRAID is intended for 10 disks or more; this layout has 9",
        lambda: pool("draid2:4d:9c:1s", 9),
        lambda: pool("draid2:4d:10c:1s", 10),
    ),
]


@pytest.mark.parametrize(("level", "sentence", "beyond", "enough"), CASES, ids=[one[1][:50] for one in CASES])
def test_a_remark_is_made_just_beyond_its_limit(level, sentence, beyond, enough):
    assert (level, sentence) in (found := [(one.level, str(one.text)) for one in beyond()]), found
    assert sentence not in [str(one.text) for one in enough()]
