"""Capacity of LVM-thin on hardware RAID or a single drive: RAID set size and space for guests."""

from dataclasses import dataclass, replace
from functools import lru_cache

from wizard.engine.calculation.ledger import build_calculation
from wizard.model.values.calculation import Calculation
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import floor_exact

RAID_LEVELS = ("raid0", "raid1", "raid5", "raid6", "raid10", "raid50", "raid60")


@dataclass(frozen=True, slots=True)
class ThinPool:
    """A thin pool on one disk or RAID set; sizes in bytes."""

    metadata_bytes: int
    """Size of one metadata volume."""
    pool_bytes: int
    usable_bytes: int
    calculations: tuple[Calculation, ...]


def min_raid_drives(level: str, rules: Rulebook, groups: int = 2) -> int:
    """Return the minimum number of drives for a RAID level, excluding hot spares [count].

    Raises
    ------
    ValueError
        If the level is unknown.

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> [min_raid_drives(level, bundled_rulebook()) for level in RAID_LEVELS]
    [1, 2, 3, 4, 4, 6, 8]
    """
    if level == "raid0":
        return 1
    if level in ("raid50", "raid60"):
        group_level = level.removesuffix("0")  # a stripe over groups of RAID 5 or 6
        return groups * rules.whole(f"raid.minimum.{group_level}")
    if f"raid.minimum.{level}" not in rules:
        raise ValueError(f'level: "{level[:20]}" is not known: {", ".join(RAID_LEVELS)}')
    return rules.whole(f"raid.minimum.{level}")


def tolerated_raid_failures(level: str, drives: int) -> int:
    """Return how many arbitrary drives may fail without loss of data [count].

    Examples
    --------
    >>> [tolerated_raid_failures(level, 8) for level in RAID_LEVELS]
    [0, 7, 1, 2, 1, 1, 2]
    """
    if level == "raid0":
        return 0
    if level == "raid1":
        return drives - 1
    return 2 if level in ("raid6", "raid60") else 1


def raid_data_drives(level: str, drives: int, groups: int = 2) -> int:
    """Return the capacity of a RAID set in units of one drive [count]."""
    if level == "raid10":
        return drives // 2
    redundant = {"raid0": 0, "raid1": drives - 1, "raid5": 1, "raid6": 2, "raid50": groups, "raid60": 2 * groups}
    return drives - redundant[level]


@lru_cache(maxsize=4096)
def dedicated_thin_pool(disk_bytes: int, rules: Rulebook) -> ThinPool:
    """Return a thin pool on a dedicated disk or RAID set, with the installer's metadata size.

    Parameters
    ----------
    disk_bytes
        Size of the disk or RAID set [bytes].

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> dedicated_thin_pool(100 * 2**30, bundled_rulebook()).pool_bytes // 2**30
    98
    """
    metadata = floor_exact(disk_bytes * rules("lvm.thin.metadata_share"))
    metadata = max(metadata, rules.whole("lvm.thin.metadata_min"))
    metadata = min(metadata, rules.whole("lvm.thin.metadata_max"))
    pool = build_calculation(
        "storage.pool",
        Text("Thin pool: the whole set minus metadata and spare metadata"),
        "max(0, disk-volumes*metadata)",
        "bytes",
        {
            "disk": (disk_bytes, "bytes"),
            "volumes": (rules.whole("lvm.thin.metadata_volumes"), ""),
            "metadata": (metadata, "bytes"),
        },
        ("lvm.thin.metadata_share", "lvm.thin.metadata_min", "lvm.thin.metadata_max"),
    )
    usable = _usable_calculation(pool, rules)
    return ThinPool(
        metadata_bytes=metadata,
        pool_bytes=int(pool.figure),
        usable_bytes=int(usable.figure),
        calculations=(pool, usable),
    )


@lru_cache(maxsize=256)
def system_drive_thin_pool(drive_bytes: int, rules: Rulebook) -> ThinPool:
    """Return the thin pool that the installer creates beside the system; on a small drive, a lower bound.

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> system_drive_thin_pool(960 * 10**9, bundled_rulebook()).pool_bytes // 2**30
    757
    """
    system = {"boot": "zfs.boot.reserve", "root": "lvm.boot.root", "swap": "lvm.boot.swap", "free": "lvm.boot.free"}
    inputs = {"drive": (drive_bytes, "bytes")}
    for name, rule in system.items():
        inputs[name] = (rules.whole(rule), "bytes")
    data = build_calculation(
        "storage.data",
        Text("The drive minus boot partitions, system, swap and unallocated space"),
        "max(0, drive-boot-root-swap-free)",
        "bytes",
        inputs,
        tuple(system.values()),
    )
    pool = dedicated_thin_pool(int(data.figure), rules)
    return replace(pool, calculations=(data, *pool.calculations))


def _usable_calculation(pool: Calculation, rules: Rulebook) -> Calculation:
    return build_calculation(
        "storage.usable",
        Text("VM data within the fill limit"),
        "floor(pool*fill)",
        "bytes",
        {"pool": (pool.result, "bytes"), "fill": (rules("lvm.fill_limit"), "share")},
        ("lvm.fill_limit",),
    )
