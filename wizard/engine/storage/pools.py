"""Guest data pools: the fewest drives of one model that meet capacity, redundancy and IOPS."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache, partial
from typing import Literal

from wizard.engine.capacity import ceph, lvm, zfs
from wizard.engine.compute.cores import osd_kind
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Formula
from wizard.engine.storage.iops import ceph_seconds, local_seconds, raid_writers, sets_needed
from wizard.engine.storage.rebuild import fewest_osds
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.catalogue import Catalogue, Drive, DriveForm, Interface
from wizard.model.rulebook import Rulebook
from wizard.model.units import count, smallest

Medium = Literal["flash", "disk"]
BayKind = tuple[DriveForm, Interface]
SPECIAL = Formula("ceil(data * metadata / fill)")
"""Metadata of full volumes, with the same free headroom as the pool [bytes]."""


@dataclass(frozen=True, slots=True)
class Pool:
    """Identical drives of a node that hold the data of some guests.

    Parameters
    ----------
    medium
        ``flash`` for data that needs it; ``disk`` for data that hard disks suffice for, on the cheaper drive type.
    layout
        Layout of one group, such as ``mirror``, ``raidz2``, ``raid10`` or ``osd``.
    usable
        Usable capacity of this pool on all nodes together [bytes].
    bytes
        Size of one node's ZFS pool [bytes]; 0 without ZFS.
    special, specials
        Flash drives for a hard disk pool: a ZFS metadata mirror, or one Ceph database drive per group.
    """

    medium: Medium
    drive: Drive
    drives: int
    layout: str
    groups: int
    usable: int
    bytes: int
    special: Drive | None = None
    specials: int = 0

    @property
    def width(self) -> int:
        """Number of drives per group."""
        return self.drives // self.groups

    @property
    def data_drives(self) -> int:
        """Capacity of one group of a ZFS pool, in units of one drive."""
        return 1 if self.layout == "mirror" else self.width - zfs.tolerated(self.layout, self.width)

    @property
    def cents(self) -> int:
        """Price of the drives of one node [cents]."""
        return self.drives * self.drive.cents + (0 if self.special is None else self.specials * self.special.cents)

    @property
    def parts(self) -> tuple[tuple[Drive, int], ...]:
        """Each drive model with its quantity per node, including special drives."""
        own = (self.drive, self.drives)
        return (own,) if self.special is None else (own, (self.special, self.specials))

    @property
    def bays(self) -> dict[BayKind, int]:
        """Number of bays occupied per node, by bay kind."""
        found: dict[BayKind, int] = {}
        for drive, number in self.parts:
            found[bay_of(drive)] = found.get(bay_of(drive), 0) + number
        return found

    def grows_to(self, layout: str, groups: int, drives: int) -> bool:
        """Return whether adding drives yields this pool: more identical groups, or RAID capacity expansion."""
        if drives < self.drives:
            return False
        if self.layout == "raid1" or (layout, groups) == (self.layout, self.groups):
            return groups == self.groups and (drives == self.drives or (not self.bytes and layout != "osd"))
        alike = layout == self.layout or (self.layout, layout) == ("raid6", "raid60")
        return alike and drives == groups * self.width


@dataclass(frozen=True, slots=True)
class Asked:
    """Requirements for a pool: all nodes hold ``required_bytes``, which takes at least ``min_raw_bytes``."""

    shape: Shape
    context: Context
    medium: Medium
    wanted: int
    raw: int
    most: int
    sold: Pool | None = None
    """The sold pool to expand, if any."""

    @property
    def groups(self) -> int:
        """Minimum number of drive groups."""
        return 1 if self.sold is None else self.sold.groups

    def least(self, drive: Drive) -> int:
        """Return a lower bound on the number of these drives per node."""
        return -(-self.raw // (self.shape.nodes * drive.bytes))

    def takes(self, drive: Drive) -> bool:
        """Return whether guests may be stored on a drive; flash needs power-loss protection."""
        if drive.kind == "hdd":
            # A single hard disk is unsuitable for a system, and a cluster over two sites is all flash.
            return self.medium == "disk" and self.shape.storage is not StorageKind.SINGLE and self.shape.sites == 1
        return drive.power_loss_protection

    def failures(self, drive: Drive) -> int:
        """Return the drive failures to tolerate per node; at least two for large, slow-to-rebuild hard disks."""
        rules, asked = self.context.rules, self.context.answers.disk_failures
        slow = drive.kind == "hdd" and drive.bytes >= rules("storage.disk_two_failures")
        return max(asked, rules.whole("storage.failures_of_large_disks")) if slow else asked


def pools(asked: Asked, drive: Drive) -> Iterator[Pool]:
    """Yield the smallest sufficient pool of a drive model for each layout."""
    return _POOLS[asked.shape.storage](asked, drive)


def _single(asked: Asked, drive: Drive) -> Iterator[Pool]:
    context, rules = asked.context, asked.context.rules
    size = drive.bytes - rules.whole("zfs.boot.reserve")
    _, pool, _, usable = zfs.usable("mirror", 1, 1, size, rules.whole("zfs.volblocksize_kib"), rules)
    if usable >= asked.wanted and _fast(drive, 1, 1, context) and asked.most:
        yield Pool(asked.medium, drive, 1, "mirror", 1, usable, pool)


def _raid(asked: Asked, drive: Drive) -> Iterator[Pool]:
    return raid_pools(asked, drive, lambda size: lvm.data_pool(size, asked.context.rules).usable_bytes)


def raid_pools(asked: Asked, drive: Drive, usable: Callable[[int], int]) -> Iterator[Pool]:
    """Yield the smallest RAID set of each level; ``usable_of`` maps its size to guest capacity [bytes]."""
    context, rules = asked.context, asked.context.rules
    for level, groups, every in _raid_sets(asked, drive):
        sold = asked.sold
        counts = every if sold is None else [number for number in every if sold.grows_to(level, groups, number)]
        held = partial(_held_by_raid, level, groups, drive, usable)

        def serves(
            place: int, level: str = level, counts: Sequence[int] = counts, held: Callable[[int], int] = held
        ) -> bool:
            drives = counts[place]
            return held(drives) >= asked.wanted and _fast(drive, drives, raid_writers(level, drives, rules), context)

        place = smallest(0, len(counts) - 1, serves)
        if place is not None:
            yield Pool(asked.medium, drive, counts[place], level, groups, held(counts[place]), 0)


def _held_by_raid(level: str, groups: int, drive: Drive, usable: Callable[[int], int], drives: int) -> int:
    return usable(lvm.data_drives(level, drives, groups) * drive.bytes)


def _fast(drive: Drive, readers: int, writers: Fraction | int, context: Context) -> bool:
    """Return whether one set of drives delivers the required IOPS."""
    return not context.demand.iops or sets_needed(local_seconds(drive, readers, writers, context), context) == 1


def _raid_sets(asked: Asked, drive: Drive) -> Iterator[tuple[str, int, range]]:
    """Yield each RAID level with its group count and the drive counts that survive the required failures.

    A set of several drives survives at least one failure. Single parity is not planned: a rebuild that hits an
    unreadable sector loses data, and small writes cost four operations. Large sets of hard disks are split into groups.
    """
    rules, failures = asked.context.rules, asked.failures(drive)
    most = min(asked.most, rules.whole("raid.drives_maximum"))
    mirror = max(lvm.minimum_drives("raid1", rules), failures + 1)
    if drive.kind != "hdd" or failures == 1:  # not every controller mirrors three drives; parity costs one disk more
        yield "raid1", 1, range(mirror, mirror + 1)  # the minimum width only
    fewest = lvm.minimum_drives("raid6", rules)
    width = rules.whole("backup.raidz_width_maximum") if drive.kind == "hdd" else most
    if lvm.tolerated("raid6", fewest) >= failures:
        yield "raid6", 1, range(fewest, min(most, width) + 1)
        for groups in range(2, asked.most // fewest + 1) if drive.kind == "hdd" else ():
            yield "raid60", groups, range(groups * fewest, min(asked.most, groups * width) + 1, groups)
    if lvm.tolerated("raid10", most) >= failures:
        yield "raid10", 1, range(lvm.minimum_drives("raid10", rules), most + 1, 2)


def _zfs(asked: Asked, drive: Drive) -> Iterator[Pool]:
    shape, context, rules = asked.shape, asked.context, asked.context.rules
    per_node = -(-asked.wanted // shape.nodes)
    block = rules.whole("zfs.volblocksize_kib")
    for layout, width in _vdevs(asked, drive):
        busy: int | None = 0
        if context.demand.iops:
            # A parity group reads and writes as fast as one of its drives, regardless of its width.
            readers = shape.nodes * (width if layout == "mirror" else 1)
            busy = sets_needed(local_seconds(drive, readers, shape.nodes, context), context)
        if busy is None:
            return
        # A group holds less than its raw size, which gives a lower bound to start from.
        fewest = max(asked.groups, -(-asked.least(drive) // (1 if layout == "mirror" else width)), busy)

        held = partial(_held_by_zfs, layout, width, drive, rules)
        groups = smallest(fewest, asked.most // width, partial(_enough, held, per_node))
        if groups is not None:
            _, pool, _, usable = zfs.usable(layout, width, groups, drive.bytes, block, rules)
            plain = Pool(asked.medium, drive, width * groups, layout, groups, usable * shape.nodes, pool)
            yield from _with_special(plain, usable, context)


def _held_by_zfs(layout: str, width: int, drive: Drive, rules: Rulebook, groups: int) -> int:
    return zfs.usable(layout, width, groups, drive.bytes, rules.whole("zfs.volblocksize_kib"), rules)[-1]


def _vdevs(asked: Asked, drive: Drive) -> Iterator[tuple[str, int]]:
    """Yield vdev layouts with their widths; parity only for data that tolerates its low IOPS."""
    # A set of several drives is at least a mirror, even if a restore after a drive failure is acceptable.
    failures, rules = asked.failures(drive), asked.context.rules
    yield "mirror", max(2, failures + 1)
    if asked.medium == "disk":
        parity = max(2, failures)
        for width in range(rules.whole("backup.raidz_width_minimum"), rules.whole("backup.raidz_width_maximum") + 1):
            yield f"raidz{parity}", width


def _with_special(pool: Pool, usable: int, context: Context) -> Iterator[Pool]:
    """Yield a hard disk pool with the cheapest special mirror per bay kind; yield flash pools unchanged."""
    if pool.drive.kind != "hdd":
        yield pool
        return
    rules = context.rules
    block = rules.whole("zfs.volblocksize_kib")
    needed = SPECIAL(data=usable, metadata=zfs.metadata_share(block, rules), fill=rules("zfs.fill_limit"))
    # Losing the special mirror loses the pool, so it must survive as many failures.
    copies = zfs.tolerated(pool.layout, pool.width) + 1
    for drive in _cheapest_flash(needed, context.catalogue):
        yield Pool(
            pool.medium, pool.drive, pool.drives, pool.layout, pool.groups, pool.usable, pool.bytes, drive, copies
        )


def _cheapest_flash(size: int, catalogue: Catalogue) -> Iterable[Drive]:
    """Return the cheapest flash drive of at least ``min_bytes`` for each bay kind."""
    cheapest: dict[BayKind, Drive] = {}
    for drive in catalogue.drives:
        if drive.kind != "hdd" and drive.power_loss_protection and drive.bytes >= size:
            known = cheapest.get(bay_of(drive))
            if known is None or (drive.cents, drive.id) < (known.cents, known.id):
                cheapest[bay_of(drive)] = drive
    return cheapest.values()


def bay_of(drive: Drive) -> BayKind:
    """Return the kind of bay that a drive needs."""
    return drive.form, drive.interface


def _ceph(asked: Asked, drive: Drive) -> Iterator[Pool]:
    shape, context = asked.shape, asked.context
    in_time = fewest_osds(shape, drive, context)
    busy: int | None = 0
    if context.demand.iops:
        busy = sets_needed(ceph_seconds(shape, drive, 1, context), context)
    if in_time is None or busy is None:
        return
    for database, disks in _databases(drive, context):
        fewest = max(asked.groups, fewest_drives(shape, context), -(-max(in_time, asked.least(drive), busy) // disks))

        # OSDs that share a database drive fail together, so they count as one OSD for capacity.
        held = partial(_held_by_ceph, shape, disks * drive.bytes, context.rules)
        groups = smallest(fewest, asked.most // disks, partial(_enough, held, asked.wanted))
        if groups is not None:
            specials = 0 if database is None else groups
            yield Pool(asked.medium, drive, groups * disks, "osd", groups, held(groups), 0, database, specials)


def _held_by_ceph(shape: Shape, size: int, rules: Rulebook, osds: int) -> int:
    return ceph.homogeneous(shape.nodes, osds, size, shape.copies, shape.domains, rules, shape.host_failures)


def _enough(held: Callable[[int], int], wanted: int, groups: int) -> bool:
    return held(groups) >= wanted


def _databases(drive: Drive, context: Context) -> Iterator[tuple[Drive | None, int]]:
    """Yield each flash database drive with the number of hard disks it serves; flash OSDs need none."""
    if drive.kind != "hdd":
        yield None, 1
        return
    rules = context.rules
    for disks in range(1, rules.whole("ceph.db_disks_nvme") + 1):
        for one in _cheapest_flash(count(disks * drive.bytes * rules("ceph.db_share")), context.catalogue):
            if disks <= rules(f"ceph.db_disks_{osd_kind(one)}"):
                yield one, disks


_POOLS: dict[StorageKind, Callable[[Asked, Drive], Iterator[Pool]]] = {
    StorageKind.SINGLE: _single,
    StorageKind.RAID: _raid,
    StorageKind.ZFS: _zfs,
    StorageKind.CEPH: _ceph,
}


def fewest_drives(shape: Shape, context: Context) -> int:
    """Return the minimum number of guest drives per node for a shape, regardless of capacity."""
    if shape.storage is StorageKind.EXTERNAL:
        return 0
    if shape.storage is not StorageKind.CEPH:
        return 1
    return _fewest_of_ceph(shape.nodes, context.rules)


@lru_cache(maxsize=1024)
def _fewest_of_ceph(nodes: int, rules: Rulebook) -> int:
    return max(count(rules("ceph.osds_minimum") / nodes), count(1 / rules("ceph.osd_share_maximum")))


def most_drives(catalogue: Catalogue) -> int:
    """Return the largest number of drive bays of any platform."""
    return max(sum(bay.count for bay in platform.bays) for platform in catalogue.platforms)
