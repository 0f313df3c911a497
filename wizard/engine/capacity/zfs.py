"""ZFS capacity: from a pool's drives to usable guest data, using the allocation arithmetic of OpenZFS."""

from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from typing import NamedTuple

from wizard.engine.capacity import zfs_report
from wizard.engine.capacity.zfs_layouts import Vdev, parse_vdev
from wizard.model.results.layout import ZfsCapacity, ZfsLayout
from wizard.model.values.faults import InputFault
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import KIB, SECTOR_BYTES, ceil_div


@dataclass(frozen=True, slots=True)
class ZfsPoolSpace:
    """Space accounting of an empty pool; sizes in bytes."""

    vdev_bytes: int
    metaslabs: int
    deflate: int
    """Visible bytes of each 512 bytes on disk, fixed for blocks of 128 KiB."""
    normal_bytes: int
    log_bytes: int
    slop_bytes: int
    pool_bytes: int


def allocated_block_bytes(vdev: Vdev, block: int, rules: Rulebook) -> int:
    """Return the on-disk size of a block, including parity and padding but not mirror copies.

    Parameters
    ----------
    vdev
        Shape of one vdev.
    block
        Size of the block after compression [bytes].
    rules
        Rulebook with the sector size.

    Notes
    -----
    OpenZFS 2.4: vdev_raidz.c ``vdev_raidz_psize_to_asize``, vdev_draid.c ``vdev_draid_psize_to_asize``, vdev.c.

    Examples
    --------
    A block of 16 KiB on raidz2 of five disks occupies nine sectors:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> allocated_block_bytes(parse_vdev("raidz2", 5), 16 * 1024, bundled_rulebook())
    36864
    """
    sector = rules.whole("zfs.sector")
    data_sectors = ceil_div(block, sector)
    if vdev.kind == "mirror":
        return data_sectors * sector
    stripes = ceil_div(data_sectors, vdev.data)
    if vdev.kind == "draid":
        return stripes * (vdev.data + vdev.parity) * sector
    total = data_sectors + vdev.parity * stripes
    # RAIDZ pads each allocation, so that the gap which it leaves can hold a sector with its parity.
    padded = ceil_div(total, vdev.parity + 1) * (vdev.parity + 1)
    return padded * sector


def _vdev_bytes(vdev: Vdev, disk_bytes: int, rules: Rulebook) -> int:
    """Return the size of one vdev without labels; dRAID is rounded down to whole rows and groups."""
    alignment = rules.whole("zfs.label_alignment")
    disk = _round_down(disk_bytes, alignment) - rules.whole("zfs.labels")
    if disk <= 0:
        return 0
    if vdev.kind == "mirror":
        return disk
    if vdev.kind == "raidz":
        return disk * vdev.disks
    row_bytes = rules.whole("zfs.draid.row_height")
    usable_per_disk = _round_down(disk - rules.whole("zfs.draid.expansion_reserve"), row_bytes)
    group_bytes = (vdev.data + vdev.parity) * row_bytes
    return max(0, _round_down(usable_per_disk * (vdev.disks - vdev.spares), group_bytes))


def _round_down(amount: int, step: int) -> int:
    return amount // step * step


def _metaslab_bytes(vdev_bytes: int, rules: Rulebook) -> int:
    """Return the metaslab size: a power of two, within bounds, that gives about 200 metaslabs."""
    size = rules.whole("zfs.metaslab.default_bytes")
    min_count = rules.whole("zfs.metaslab.min_count")
    target_count = rules.whole("zfs.metaslab.default_count")
    if vdev_bytes // size < min_count:
        size = _next_power_of_two(vdev_bytes // min_count)
    elif vdev_bytes // size > target_count:
        size = _next_power_of_two(vdev_bytes // target_count)
    max_size = rules.whole("zfs.metaslab.max_bytes")
    max_count = rules.whole("zfs.metaslab.limit_count")
    if size > max_size:
        size = max_size
        if vdev_bytes // size > max_count:
            size = _next_power_of_two(vdev_bytes // max_count)
    return max(size, rules.whole("zfs.metaslab.min_bytes"))


def _next_power_of_two(amount: int) -> int:
    """Return the smallest power of two above ``amount``."""
    return 1 << amount.bit_length()


def _metaslab_space(vdev: Vdev, size: int, count: int, rules: Rulebook) -> tuple[int, int]:
    """Return the space of the first metaslab and of all; dRAID aligns both ends of each to whole stripes."""
    if not count:
        return 0, 0
    if vdev.kind != "draid":
        return size, size * count
    stripe = (vdev.data + vdev.parity) * rules.whole("zfs.sector")
    aligned = []
    for index in range(count):
        start = index * size
        gap_to_next_stripe = -start % stripe
        aligned.append(_round_down(size - gap_to_next_stripe, stripe))
    return aligned[0], sum(aligned)


def empty_pool_space(layout: str, disks: int, vdevs: int, disk_bytes: int, rules: Rulebook) -> ZfsPoolSpace:
    """Return the space of an empty pool, exactly as ``zfs list`` shows it.

    Parameters
    ----------
    layout
        ``mirror``, ``raidz1``, ``raidz2``, ``raidz3`` or a dRAID layout such as ``draid2:8d:24c:2s``.
    disks
        Disks of one vdev [count].
    vdevs
        Number of identical vdevs in the pool [count].
    disk_bytes
        Size of the pool's partition on each disk [bytes].
    rules
        Rulebook with the constants of OpenZFS.

    Raises
    ------
    ValueError
        If the layout is unknown or the vdev has fewer disks than parity and data need.

    Notes
    -----
    OpenZFS 2.4: vdev.c ``vdev_metaslab_set_size`` and ``vdev_set_deflate_ratio``, vdev_draid.c ``vdev_draid_open``,
    spa_misc.c ``spa_get_slop_space``. 119 pools created with OpenZFS 2.4.4 agree to the byte.

    Examples
    --------
    Six drives of 3.84 TB in three mirrors:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> empty_pool_space("mirror", 2, 3, 3840755982336, bundled_rulebook()).pool_bytes
    11355893530624
    """
    return _cached_pool_space(parse_vdev(layout, disks), vdevs, disk_bytes, rules)


@lru_cache(maxsize=4096)
def _cached_pool_space(vdev: Vdev, vdevs: int, disk_bytes: int, rules: Rulebook) -> ZfsPoolSpace:
    vdev_bytes = _vdev_bytes(vdev, disk_bytes, rules)
    slab_bytes = _metaslab_bytes(vdev_bytes, rules)
    slabs = vdev_bytes // slab_bytes
    first_slab, all_slabs = _metaslab_space(vdev, slab_bytes, slabs, rules)
    # ZFS reports space as if every block had this size.
    reference_block = rules.whole("zfs.deflate_block")
    reference_sectors = allocated_block_bytes(vdev, reference_block, rules) // SECTOR_BYTES
    deflate = reference_block // reference_sectors
    # The first metaslab of a vdev holds the embedded intent log, unless the vdev has very few.
    log = 0
    if slabs > rules.whole("zfs.embedded_log.min_metaslabs"):
        log = first_slab // SECTOR_BYTES * deflate * vdevs
    normal = all_slabs // SECTOR_BYTES * deflate * vdevs - log
    slop = _slop_bytes(normal, log, rules)
    return ZfsPoolSpace(
        vdev_bytes=vdev_bytes,
        metaslabs=slabs,
        deflate=deflate,
        normal_bytes=normal,
        log_bytes=log,
        slop_bytes=slop,
        pool_bytes=normal - slop,
    )


def _slop_bytes(normal_bytes: int, log_bytes: int, rules: Rulebook) -> int:
    """Return the space that ZFS reserves for itself. The intent log counts towards at most half of it."""
    slop = min(normal_bytes // rules.whole("zfs.slop.divisor"), rules.whole("zfs.slop.max_bytes"))
    slop -= min(log_bytes, slop // 2)
    minimum = min(normal_bytes // 2, rules.whole("zfs.slop.min_bytes"))
    return max(slop, minimum)


class ZfsPoolSizes(NamedTuple):
    """The sizes of a pool, from its drives down to what guests may fill."""

    raw_bytes: int
    pool_bytes: int
    zvol_bytes: int
    usable_bytes: int


def zfs_pool_sizes(
    layout: str, disks: int, vdevs: int, disk_bytes: int, volblocksize_kib: int, rules: Rulebook
) -> ZfsPoolSizes:
    """Return raw, pool, zvol and usable bytes of a pool: the fast path of the search.

    Parameters
    ----------
    layout, disks, vdevs, disk_bytes, rules
        As for :func:`empty_pool_space`.
    volblocksize_kib
        Block size of the guests' volumes [KiB].

    Raises
    ------
    ValueError
        If the layout or the number of disks is invalid.

    Examples
    --------
    Four drives of 3.84 TB in two mirrors show 6.844 TiB; 80 % of the data that fits in 16 KiB blocks is usable:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> tuple(zfs_pool_sizes("mirror", 2, 2, 3840755982336, 16, bundled_rulebook()))
    (15363023929344, 7524782702592, 7482878582529, 5986302866023)
    """
    return _cached_pool_sizes(parse_vdev(layout, disks), vdevs, disk_bytes, volblocksize_kib, rules)


@lru_cache(maxsize=4096)
def _cached_pool_sizes(vdev: Vdev, vdevs: int, disk_bytes: int, volblocksize_kib: int, rules: Rulebook) -> ZfsPoolSizes:
    volblock = volblocksize_kib * KIB
    space = _cached_pool_space(vdev, vdevs, disk_bytes, rules)
    zvol = zfs_report.ZVOL_FORMULA(
        pool=space.pool_bytes,
        block=volblock,
        sector=SECTOR_BYTES,
        block_on_disk=allocated_block_bytes(vdev, volblock, rules),
        visible_per_sector=space.deflate,
        metadata=zvol_metadata_share(volblocksize_kib, rules),
    )
    usable_bytes = zfs_report.USABLE_FORMULA(zvol=zvol, fill=rules("zfs.fill_limit"))
    return ZfsPoolSizes(vdev.disks * vdevs * disk_bytes, space.pool_bytes, zvol, usable_bytes)


def zvol_metadata_share(volblocksize_kib: int, rules: Rulebook) -> Fraction:
    """Return the metadata that a full zvol needs on top of its data [share of the data]."""
    return rules(f"zfs.metadata.{volblocksize_kib}k")


def tolerated_zfs_failures(layout: str, disks: int) -> int:
    """Return how many arbitrary drives of a pool may fail without loss of data.

    Examples
    --------
    >>> (tolerated_zfs_failures("mirror", 2), tolerated_zfs_failures("mirror", 3),
    ...  tolerated_zfs_failures("raidz2", 6), tolerated_zfs_failures("mirror", 1))
    (1, 2, 2, 0)
    """
    return parse_vdev(layout, disks).tolerated_failures


def min_vdev_disks(layout: str, rules: Rulebook) -> int:
    """Return the fewest disks of one vdev that the Proxmox VE installer and GUI accept [count].

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> [min_vdev_disks(layout, bundled_rulebook()) for layout in ("mirror", "raidz1", "raidz2", "raidz3")]
    [2, 3, 4, 5]
    """
    kind = layout.split(":")[0]
    if kind.startswith("draid"):
        vdev = parse_vdev(layout, None)
        return vdev.data + vdev.parity + vdev.spares + rules.whole("zfs.minimum.draid_extra")
    if f"zfs.minimum.{kind}" not in rules:
        raise ValueError(f'layout: "{layout[:40]}" is not a layout of ZFS')
    return rules.whole(f"zfs.minimum.{kind}")


def zfs_capacity(layout: ZfsLayout, rules: Rulebook) -> ZfsCapacity:
    """Return the capacity of a ZFS pool, with its calculations and findings.

    Parameters
    ----------
    layout
        Layout, disks of one vdev [count], vdevs [count], size of a disk [bytes] and volblocksize [KiB].
    rules
        Rulebook.

    Raises
    ------
    ValueError
        ``field: reason`` if the layout is unknown or impossible.

    Notes
    -----
    Proxmox VE Administration Guide, "ZFS on Linux"; OpenZFS 2.4 allocation code as for :func:`empty_pool_space`.

    Examples
    --------
    >>> from wizard.model.results.layout import LAYOUT_ADAPTER
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> six = {"format": "rackwright-layout/1", "storage": "zfs", "layout": "raidz2", "disks": 6, "disk": 3840755982336}
    >>> answer = zfs_capacity(LAYOUT_ADAPTER.validate_python(six), bundled_rulebook())
    >>> round(answer.pool_bytes / 2**40, 3), round(answer.usable_bytes / 2**40, 2)
    (13.83, 11.01)
    """
    vdev = parse_vdev(layout.layout, layout.disks)
    if layout.boot_reserve >= layout.disk:
        raise InputFault(Text("boot_reserve: takes up the whole disk"))
    disk = layout.disk - layout.boot_reserve
    space = _cached_pool_space(vdev, layout.vdevs, disk, rules)
    sizes = _cached_pool_sizes(vdev, layout.vdevs, disk, layout.volblocksize_kib, rules)
    block = allocated_block_bytes(vdev, layout.volblocksize_kib * KIB, rules)
    figures = zfs_report.ZfsFigures(
        vdev=vdev,
        vdevs=layout.vdevs,
        disk_bytes=layout.disk,
        volblock=layout.volblocksize_kib * KIB,
        block_on_disk=block,
        metadata=zvol_metadata_share(layout.volblocksize_kib, rules),
        deflate=space.deflate,
        normal=space.normal_bytes,
        slop=space.slop_bytes,
        pool=sizes.pool_bytes,
        zvol=sizes.zvol_bytes,
        usable=sizes.usable_bytes,
        min_disks=min_vdev_disks(layout.layout, rules),
    )
    return ZfsCapacity(
        raw_bytes=vdev.disks * layout.vdevs * layout.disk,
        pool_bytes=sizes.pool_bytes,
        zvol_bytes=sizes.zvol_bytes,
        usable_bytes=sizes.usable_bytes,
        limited_by=zfs_report.describe_limit(figures, rules),
        findings=zfs_report.check_zfs_layout(figures, rules),
        calculations=zfs_report.build_calculations(figures, rules),
    )
