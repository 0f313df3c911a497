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
        "1 coding chunk: a second failure during the repair loses data; take 2 or more",
        lambda: cluster(4, 4, 4, 4, 4, data=2, coding=1),
        lambda: cluster(4, 4, 4, 4, 4, data=2, coding=2),
    ),
    (
        BLOCKER,
        "2 copies: one failure leaves 1; take 3",
        lambda: cluster(4, 4, 4, 4, copies=2),
        lambda: cluster(4, 4, 4, 4, copies=3),
    ),
    (
        BLOCKER,
        "min_size 1: writes are accepted with so few copies and can be lost; set it to at least 2",
        lambda: cluster(4, 4, 4, 4, min_size=1),
        lambda: cluster(4, 4, 4, 4, min_size=2),
    ),
    (
        BLOCKER,
        "min_size 4 is above the 3 copies: no write would be accepted",
        lambda: cluster(4, 4, 4, 4, min_size=4),
        lambda: cluster(4, 4, 4, 4, min_size=3),
    ),
    (
        BLOCKER,
        "2 hosts are left in 1 site for 3 copies or chunks (3 per site): the full redundancy cannot be kept",
        lambda: cluster(4, 4, 4, lost={"hosts": ["h0"]}),
        lambda: cluster(4, 4, 4),
    ),
    (
        WARNING,
        "The copies of a failed host are not rebuilt until it is repaired or replaced. Rebuilding them on "
        "other hosts would take 4 hosts; 3 are planned.",
        lambda: cluster(4, 4, 4),
        lambda: cluster(4, 4, 4, 4),
    ),
    # A quarter of 18 OSDs and one more are 5, of 17 too
    (
        WARNING,
        "The monitors mark only 5 OSDs out automatically; the largest host has 6: if it fails, the others have "
        "to be marked out by hand",
        lambda: cluster(6, 4, 4, 4),
        lambda: cluster(5, 4, 4, 4),
    ),
    (
        WARNING,
        "Unequal hosts, from 10 TiB to 12 TiB: the balancer cannot even them out; propose equal hosts or CRUSH "
        "weights that fit",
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
        "1 TiB can never be used: a host holds one copy of each block, 4 TiB at most",
        lambda: cluster(5, 4, 4),
        lambda: cluster(5, 4, 4, 4),
    ),
    (
        WARNING,
        "One OSD of 2 TiB is 28.6 % of its host; above 25 % its loss overfills the others",
        lambda: cluster([2, 2, 2, 1], 7, 7, 7),
        lambda: cluster([2, 2, 2, 2], 8, 8, 8),
    ),
    (
        WARNING,
        "OSDs from 1 TiB to 3 TiB: the largest carry a multiple of the load",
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
        "A parity vdev of 6 disks does about as many random operations as a single disk: for virtual machines "
        "mirrors are recommended",
        lambda: pool("raidz2", 6),
        lambda: pool("mirror", 6),
    ),
    # Two rows of two: eight sectors, and one to make them nine
    (
        WARNING,
        "With blocks of 16 KiB only 44.4 % of the disk space holds data: mirrors reach 50 % and are faster",
        lambda: pool("raidz2", 4),
        lambda: pool("raidz2", 6),
    ),
    # One row of four: six sectors
    (
        ADVICE,
        "With blocks of 16 KiB 66.7 % of the disk space holds data, not 71.4 %: the rest is parity of short "
        "stripes and padding",
        lambda: pool("raidz2", 7),
        lambda: pool("raidz2", 6),
    ),
    # dRAID fills whole stripes, seven sectors for four; ten of eleven disks do, the other is the spare
    (
        ADVICE,
        "With blocks of 16 KiB 51.9 % of the disk space holds data, not 64.9 %: the rest is parity of short "
        "stripes and padding",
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
        "dRAID is meant for 10 disks and more; here: 9",
        lambda: pool("draid2:4d:9c:1s", 9),
        lambda: pool("draid2:4d:10c:1s", 10),
    ),
]


@pytest.mark.parametrize(("level", "sentence", "beyond", "enough"), CASES, ids=[one[1][:50] for one in CASES])
def test_a_remark_is_made_just_beyond_its_limit(level, sentence, beyond, enough):
    assert (level, sentence) in (found := [(one.level, str(one.text)) for one in beyond()]), found
    assert sentence not in [str(one.text) for one in enough()]
