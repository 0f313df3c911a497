"""Guest data pools: the fewest drives of one model that meet capacity, redundancy and IOPS."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache, partial

from wizard.engine.calculation.formula import Formula
from wizard.engine.capacity import ceph, lvm_raid, zfs
from wizard.engine.capacity.ceph_mixed_pools import mixed_capacity
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.chassis import BayKind, bay_kind_of
from wizard.engine.compute.cores import osd_kind
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import NO_LIMITS
from wizard.engine.storage.ceph_rebuild import min_osds_for_rebuild
from wizard.engine.storage.iops import (
    ceph_seconds_per_io,
    drive_sets_for_iops,
    local_iops,
    local_seconds_per_io,
    raid_effective_writers,
)
from wizard.model.parts.catalogue import Catalogue, Drive
from wizard.model.parts.node_group import Drives, PoolLayout, StorageMedium
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div, ceil_exact, find_smallest

DATABASE_DRIVES_RULE = "ceph.db_drives_minimum"

SPECIAL_DEVICE_FORMULA = Formula("ceil(data * metadata / fill)")
"""Metadata of full volumes, with the same free headroom as the pool [bytes]."""


@dataclass(frozen=True, slots=True)
class DrivePool:
    """Identical drives of a node that hold the data of some guests.

    Parameters
    ----------
    medium
        ``flash`` for data that needs it; ``disk`` for data that hard disks suffice for, on the cheaper drive type.
    layout
        Layout of one group, such as ``mirror``, ``raidz2``, ``raid10`` or ``osd``.
    usable_bytes
        Usable capacity of this pool on all nodes together [bytes].
    zfs_bytes
        Size of one node's ZFS pool [bytes]; 0 without ZFS.
    special, special_count
        Flash drives for a hard disk pool: a ZFS metadata mirror, or one Ceph database drive per group.
    """

    medium: StorageMedium
    drive: Drive
    drives: int
    layout: str
    groups: int
    usable_bytes: int
    zfs_bytes: int
    special: Drive | None = None
    special_count: int = 0

    @property
    def width(self) -> int:
        """Number of drives per group."""
        return self.drives // self.groups

    @property
    def cents(self) -> int:
        """Price of the drives of one node [cents]."""
        cents = self.drives * self.drive.cents
        if self.special is not None:
            cents += self.special_count * self.special.cents
        return cents

    @property
    def drive_quantities(self) -> tuple[tuple[Drive, int], ...]:
        """Each drive model with its quantity per node, including special drives."""
        main_drives = (self.drive, self.drives)
        if self.special is None:
            return (main_drives,)
        return main_drives, (self.special, self.special_count)

    @property
    def bays(self) -> dict[BayKind, int]:
        """Number of bays occupied per node, by bay kind."""
        counts: dict[BayKind, int] = {}
        for drive, number in self.drive_quantities:
            counts[bay_kind_of(drive)] = counts.get(bay_kind_of(drive), 0) + number
        return counts

    def as_layout(self, spares: int = 0) -> PoolLayout:
        """Return the pool as a configuration stores it."""
        fields = {
            "medium": self.medium,
            "layout": self.layout,
            "width": self.width,
            "drives": (Drives(part=self.drive, count=self.drives),),
            "special": () if self.special is None else (Drives(part=self.special, count=self.special_count),),
            "spares": (Drives(part=self.drive, count=spares),) if spares else (),
        }
        return PoolLayout.model_validate(fields)


@dataclass(frozen=True, slots=True)
class PoolRequest:
    """Requirements for a pool: all nodes hold ``required_bytes``, which takes at least ``min_raw_bytes``."""

    shape: Shape
    context: Context
    medium: StorageMedium
    required_bytes: int
    min_raw_bytes: int
    max_drives: int
    exact_drives: int | None = None
    """The pinned number of data drives, which is then also ``max_drives``."""

    def min_groups(self, width: int) -> int:
        """Return the fewest groups of ``width`` drives that reach the pinned number of drives."""
        return ceil_div(self.exact_drives or 1, width)

    def min_drives(self, drive: Drive) -> int:
        """Return a lower bound on the number of these drives per node."""
        return ceil_div(self.min_raw_bytes, self.shape.nodes * drive.bytes)

    def accepts_drive(self, drive: Drive) -> bool:
        """Return whether guests may be stored on a drive; flash needs power-loss protection."""
        if drive.kind == "hdd":
            # A single hard disk is unsuitable for a system, and a cluster over two sites is all flash.
            return self.medium == "disk" and self.shape.storage is not StorageKind.SINGLE and not self.shape.is_stretch
        return drive.power_loss_protection

    def failures_to_tolerate(self, drive: Drive) -> int:
        """Return the drive failures to tolerate per node; at least two for large, slow-to-rebuild hard disks."""
        rules = self.context.rules
        requested = self.context.answers.disk_failures
        if drive.kind == "hdd" and drive.bytes >= rules("storage.disk_two_failures"):
            return max(requested, rules.whole("storage.failures_of_large_disks"))
        return requested


def smallest_pools(request: PoolRequest, drive: Drive) -> Iterator[DrivePool]:
    """Yield the smallest sufficient pool of a drive model for each layout."""
    pools = _POOL_BUILDERS[request.shape.storage](request, drive)
    return (pool for pool in pools if request.exact_drives in (None, pool.drives))


def single_drive_layout(context: Context) -> str:
    """Return the layout of a node's only drive. To ZFS, it is a mirror with one member."""
    return "lvm-thin" if context.answers.pins.single_drive == "lvm-thin" else "mirror"


def _single_disk_pools(request: PoolRequest, drive: Drive) -> Iterator[DrivePool]:
    context = request.context
    rules = request.context.rules
    layout = single_drive_layout(context)
    if layout == "lvm-thin":
        pool_bytes = 0
        usable = lvm_raid.system_drive_thin_pool(drive.bytes, rules).usable_bytes
    else:
        size = drive.bytes - rules.whole("zfs.boot.reserve")
        block = rules.whole("zfs.volblocksize_kib")
        sizes = zfs.zfs_pool_sizes(layout, 1, 1, size, block, rules)
        pool_bytes = sizes.pool_bytes
        usable = sizes.usable_bytes
    if usable < request.required_bytes or not request.max_drives:
        return
    if _meets_iops(drive, readers=1, writers=1, context=context):
        yield DrivePool(
            request.medium, drive, drives=1, layout=layout, groups=1, usable_bytes=usable, zfs_bytes=pool_bytes
        )


def _thin_raid_pools(request: PoolRequest, drive: Drive) -> Iterator[DrivePool]:
    return raid_pools(
        request, drive, lambda size: lvm_raid.dedicated_thin_pool(size, request.context.rules).usable_bytes
    )


def raid_pools(request: PoolRequest, drive: Drive, usable_of: Callable[[int], int]) -> Iterator[DrivePool]:
    """Yield the smallest RAID set of each level; ``usable_of`` maps its size to guest capacity [bytes]."""
    for level, groups, allowed_counts in raid_layouts(request, drive):
        counts: Sequence[int] = allowed_counts
        if request.exact_drives is not None:
            counts = [count for count in allowed_counts if count == request.exact_drives]
        capacity_of = partial(_raid_capacity, level, groups, drive, usable_of)
        count = _fewest_raid_drives(request, drive, level, counts, capacity_of)
        if count is not None:
            yield DrivePool(
                request.medium,
                drive,
                drives=count,
                layout=level,
                groups=groups,
                usable_bytes=capacity_of(count),
                zfs_bytes=0,
            )


def _fewest_raid_drives(
    request: PoolRequest, drive: Drive, level: str, counts: Sequence[int], capacity_of: Callable[[int], int]
) -> int | None:
    """Return the first of the ascending drive counts with enough capacity and IOPS; None if there is none."""
    context = request.context

    def is_sufficient(index: int) -> bool:
        count = counts[index]
        if capacity_of(count) < request.required_bytes:
            return False
        writers = raid_effective_writers(level, count, context.rules)
        return _meets_iops(drive, count, writers, context)

    index = find_smallest(0, len(counts) - 1, is_sufficient)
    return None if index is None else counts[index]


def _raid_capacity(level: str, groups: int, drive: Drive, usable_of: Callable[[int], int], drives: int) -> int:
    return usable_of(lvm_raid.raid_data_drives(level, drives, groups) * drive.bytes)


def _meets_iops(drive: Drive, readers: int, writers: Fraction | int, context: Context) -> bool:
    """Return whether one set of drives delivers the required IOPS."""
    demand = context.demand
    if not demand.expected_iops:
        return True
    if drive.read_iops is None or drive.write_iops is None:
        return drive_sets_for_iops(None, context) == 1
    iops = local_iops(drive.read_iops, drive.write_iops, readers, writers, demand.write_share, context.rules)
    return demand.expected_iops <= iops


def raid_layouts(request: PoolRequest, drive: Drive) -> Iterator[tuple[str, int, range]]:
    """Yield each RAID level with its group count and the drive counts that survive the required failures.

    A set of several drives survives at least one failure. Single parity is not planned: a rebuild that hits an
    unreadable sector loses data, and small writes cost four operations. Large sets of hard disks are split into groups.
    """
    rules = request.context.rules
    failures = request.failures_to_tolerate(drive)
    max_drives = min(request.max_drives, rules.whole("raid.drives_maximum"))
    mirror_width = max(lvm_raid.min_raid_drives("raid1", rules), failures + 1)
    if drive.kind != "hdd" or failures == 1:  # not every controller mirrors three drives; parity costs one disk more
        yield "raid1", 1, range(mirror_width, mirror_width + 1)  # the minimum width only
    min_raid6 = lvm_raid.min_raid_drives("raid6", rules)
    if request.exact_drives and mirror_width < request.exact_drives < min_raid6:
        yield "raid1", 1, range(request.exact_drives, request.exact_drives + 1)
    max_width = rules.whole("backup.raidz_width_maximum") if drive.kind == "hdd" else max_drives
    if lvm_raid.tolerated_raid_failures("raid6", min_raid6) >= failures:
        yield "raid6", 1, range(min_raid6, min(max_drives, max_width) + 1)
        if drive.kind == "hdd":
            max_groups = request.max_drives // min_raid6
            for groups in range(2, max_groups + 1):
                most_drives = min(request.max_drives, groups * max_width)
                yield "raid60", groups, range(groups * min_raid6, most_drives + 1, groups)
    if lvm_raid.tolerated_raid_failures("raid10", max_drives) >= failures:
        yield "raid10", 1, range(lvm_raid.min_raid_drives("raid10", rules), max_drives + 1, 2)


def _zfs_pools(request: PoolRequest, drive: Drive) -> Iterator[DrivePool]:
    shape = request.shape
    context = request.context
    rules = request.context.rules
    per_node = ceil_div(request.required_bytes, shape.nodes)
    block = rules.whole("zfs.volblocksize_kib")
    for layout, width in vdev_layouts(request, drive):
        groups_for_iops: int | None = 0
        if context.demand.expected_iops:
            # A parity group reads and writes as fast as one of its drives, regardless of its width.
            readers = shape.nodes * (width if layout == "mirror" else 1)
            groups_for_iops = drive_sets_for_iops(local_seconds_per_io(drive, readers, shape.nodes, context), context)
        if groups_for_iops is None:
            return
        # A group holds less than its raw size, which gives a lower bound to start from.
        groups_for_size = ceil_div(request.min_drives(drive), 1 if layout == "mirror" else width)
        min_groups = max(request.min_groups(width), groups_for_size, groups_for_iops)

        capacity_of = partial(_zfs_capacity, layout, width, drive, rules)
        groups = find_smallest(min_groups, request.max_drives // width, partial(_has_capacity, capacity_of, per_node))
        if groups is not None:
            sizes = zfs.zfs_pool_sizes(layout, width, groups, drive.bytes, block, rules)
            base_pool = DrivePool(
                request.medium,
                drive,
                drives=width * groups,
                layout=layout,
                groups=groups,
                usable_bytes=sizes.usable_bytes * shape.nodes,
                zfs_bytes=sizes.pool_bytes,
            )
            yield from _add_special_mirrors(base_pool, sizes.usable_bytes, context)


@lru_cache(maxsize=256)
def zfs_data_drives(layout: str, width: int) -> int:
    """Return the capacity of one vdev, in units of one drive."""
    return 1 if layout in ("mirror", "lvm-thin") else width - zfs.tolerated_zfs_failures(layout, width)


def _zfs_capacity(layout: str, width: int, drive: Drive, rules: Rulebook, groups: int) -> int:
    block = rules.whole("zfs.volblocksize_kib")
    return zfs.zfs_pool_sizes(layout, width, groups, drive.bytes, block, rules).usable_bytes


def vdev_layouts(request: PoolRequest, drive: Drive) -> Iterator[tuple[str, int]]:
    """Yield vdev layouts with their widths; parity only for data that tolerates its low IOPS."""
    # A set of several drives is at least a mirror, even if a restore after a drive failure is acceptable.
    failures = request.failures_to_tolerate(drive)
    rules = request.context.rules
    mirror_width = max(2, failures + 1)
    parity = max(2, failures)
    yield "mirror", mirror_width
    pinned = request.exact_drives
    if pinned and pinned % mirror_width != 0:
        # A pinned number that such mirrors cannot divide forms a single vdev.
        if pinned >= parity + 2:
            yield f"raidz{parity}", pinned
        elif pinned > failures:
            yield "mirror", pinned
    if request.medium == "disk":
        for width in range(rules.whole("backup.raidz_width_minimum"), rules.whole("backup.raidz_width_maximum") + 1):
            yield f"raidz{parity}", width


def _add_special_mirrors(pool: DrivePool, usable: int, context: Context) -> Iterator[DrivePool]:
    """Yield a hard disk pool with the cheapest special mirror per bay kind; yield flash pools unchanged."""
    if pool.drive.kind != "hdd":
        yield pool
        return
    rules = context.rules
    block = rules.whole("zfs.volblocksize_kib")
    needed = SPECIAL_DEVICE_FORMULA(
        data=usable, metadata=zfs.zvol_metadata_share(block, rules), fill=rules("zfs.fill_limit")
    )
    # Losing the special mirror loses the pool, so it must survive as many failures.
    copies = zfs.tolerated_zfs_failures(pool.layout, pool.width) + 1
    for drive in _cheapest_flash_drives(needed, context.catalogue):
        yield DrivePool(
            pool.medium,
            pool.drive,
            drives=pool.drives,
            layout=pool.layout,
            groups=pool.groups,
            usable_bytes=pool.usable_bytes,
            zfs_bytes=pool.zfs_bytes,
            special=drive,
            special_count=copies,
        )


def _cheapest_flash_drives(min_bytes: int, catalogue: Catalogue) -> Iterable[Drive]:
    """Return the cheapest flash drive of at least ``min_bytes`` for each bay kind."""
    cheapest: dict[BayKind, Drive] = {}
    for drive in catalogue.drives:
        if drive.kind != "hdd" and drive.power_loss_protection and drive.bytes >= min_bytes:
            best = cheapest.get(bay_kind_of(drive))
            if best is None or (drive.cents, drive.id) < (best.cents, best.id):
                cheapest[bay_kind_of(drive)] = drive
    return cheapest.values()


def _ceph_pools(request: PoolRequest, drive: Drive) -> Iterator[DrivePool]:
    shape = request.shape
    context = request.context
    osds_for_rebuild = min_osds_for_rebuild(shape, drive, context)
    osds_for_iops: int | None = 0
    if context.demand.expected_iops:
        osds_for_iops = drive_sets_for_iops(ceph_seconds_per_io(shape, drive, 1, context), context)
    if osds_for_rebuild is None or osds_for_iops is None:
        return
    limits = context.limits if request.medium == "flash" else NO_LIMITS
    max_drives = min(request.max_drives, limits.max_osds or request.max_drives)
    base_osds = request.exact_drives or _min_osds_per_node(shape.nodes, context.rules)
    options = list(_database_drive_options(drive, context))
    shared = [(database, disks) for database, disks in options if disks > 1]
    if shared and not request.exact_drives:
        # An SSD for each hard disk wastes bays. Only a pinned number of disks, such as five, may need that.
        options = shared
    for database, disks in options:
        osds = max(base_osds, osds_for_rebuild, request.min_drives(drive), osds_for_iops)
        min_groups = max(limits.min_osds, ceil_div(osds, disks))
        if disks > 1:
            min_groups = max(min_groups, context.rules.whole(DATABASE_DRIVES_RULE))

        # OSDs that share a database drive fail together, so they count as one OSD for capacity.
        capacity_of = partial(_ceph_capacity, shape, disks * drive.bytes, context.demand.coded.data, context.rules)
        groups = find_smallest(
            min_groups, max_drives // disks, partial(_has_capacity, capacity_of, request.required_bytes)
        )
        if groups is not None:
            yield DrivePool(
                request.medium,
                drive,
                drives=groups * disks,
                layout="osd",
                groups=groups,
                usable_bytes=capacity_of(groups),
                zfs_bytes=0,
                special=database,
                special_count=0 if database is None else groups,
            )


def _ceph_capacity(shape: Shape, size: int, coded_share: Fraction, rules: Rulebook, osds: int) -> int:
    usable = partial(ceph.homogeneous_usable_bytes, shape.nodes, osds, size)
    failures = shape.host_failures
    replicated = usable(shape.copies, shape.failure_domains, rules, failures)
    chunks = shape.erasure
    if chunks is None or not coded_share:
        return replicated
    coded = usable(chunks.total, 1, rules, failures, chunks.data)
    return int(mixed_capacity(replicated, coded, coded_share).value(rules))


def _has_capacity(capacity_of: Callable[[int], int], required_bytes: int, groups: int) -> bool:
    return capacity_of(groups) >= required_bytes


def _database_drive_options(drive: Drive, context: Context) -> Iterator[tuple[Drive | None, int]]:
    """Yield each flash database drive with the number of hard disks it serves; flash OSDs need none."""
    if drive.kind != "hdd":
        yield None, 1
        return
    rules = context.rules
    for disks in range(1, rules.whole("ceph.db_disks_nvme") + 1):
        database_bytes = ceil_exact(disks * drive.bytes * rules("ceph.db_share"))
        least_bytes = max(database_bytes, context.limits.mirror_only_below_bytes)
        for flash_drive in _cheapest_flash_drives(least_bytes, context.catalogue):
            if disks <= rules(f"ceph.db_disks_{osd_kind(flash_drive)}"):
                yield flash_drive, disks


_POOL_BUILDERS: dict[StorageKind, Callable[[PoolRequest, Drive], Iterator[DrivePool]]] = {
    StorageKind.SINGLE: _single_disk_pools,
    StorageKind.RAID: _thin_raid_pools,
    StorageKind.ZFS: _zfs_pools,
    StorageKind.CEPH: _ceph_pools,
}


def min_guest_drives(shape: Shape, context: Context) -> int:
    """Return the minimum number of guest drives per node for a shape, regardless of capacity."""
    if shape.storage is StorageKind.EXTERNAL:
        return 0
    if shape.storage is not StorageKind.CEPH:
        return 1
    return context.answers.pins.drives_per_node or _min_osds_per_node(shape.nodes, context.rules)


@lru_cache(maxsize=1024)
def _min_osds_per_node(nodes: int, rules: Rulebook) -> int:
    for_cluster_minimum = ceil_exact(rules("ceph.osds_minimum") / nodes)
    for_share_of_one_osd = ceil_exact(1 / rules("ceph.osd_share_maximum"))
    return max(for_cluster_minimum, for_share_of_one_osd)


def max_platform_bays(catalogue: Catalogue) -> int:
    """Return the largest number of drive bays of any platform."""
    return max(platform.bay_count for platform in catalogue.platforms)
