"""The layout of a pool after its number of drives changed."""

from __future__ import annotations

from wizard.engine.storage.drive_selection import DATABASE_DRIVES_RULE
from wizard.engine.storage.pool_growth import grow_pool
from wizard.model.inputs.answers import validated_copy
from wizard.model.parts.node_group import MIN_GROUP_WIDTH, PoolLayout, total_count, with_total
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div

_MIRROR_WIDTH = 2
_ZFS_LAYOUTS = {"raid6": "raidz2", "raid60": "raidz2"}


def resize_pool(pool: PoolLayout, total: int, rules: Rulebook) -> PoolLayout | None:
    """Return a pool with as many of ``total`` data drives as form complete groups; None if they form none.

    Owned drives stay. Ceph's database drives follow; a ZFS special mirror only grows.
    """
    owned = total_count(drives for drives in pool.drives if drives.owned)
    for count in range(total, max(owned, 1) - 1, -1):
        if count == pool.drive_count:
            return pool
        if pool.layout == "osd":
            groups = ceil_div(count, pool.width)
            if pool.special and not owned:
                groups = max(groups, min(count, rules.whole(DATABASE_DRIVES_RULE)))
            if count % (pool.width if owned else groups) == 0:
                special = pool.special and with_total(pool.special, groups)
                return validated_copy(
                    pool, drives=_drives_with_total(pool, count), special=special, width=count // groups
                )
            continue
        if count > pool.drive_count and (grown := grow_pool(pool, count - pool.drive_count, rules)) is not None:
            return validated_copy(grown)
        if (regrouped := _regroup(pool, count, rules)) is not None:
            return validated_copy(pool, drives=_drives_with_total(pool, count), layout=regrouped[0], width=regrouped[1])
    return pool if owned else None


def _drives_with_total(pool: PoolLayout, total: int) -> object:
    """Return the data drives with another number of the last model; the other models stay."""
    model = pool.drives[-1].part
    others = tuple(drives for drives in pool.drives if drives.part != model)
    same = [drives for drives in pool.drives if drives.part == model]
    return (*others, *with_total(same, total - total_count(others)))


def _regroup(pool: PoolLayout, count: int, rules: Rulebook) -> tuple[str, int] | None:
    """Return a layout and width that use exactly ``count`` drives, keeping the kind of redundancy if possible."""
    is_raid = not pool.layout.startswith(("raidz", "mirror"))
    is_mirror = pool.layout in ("mirror", "raid1", "raid10")
    if not is_mirror and count >= MIN_GROUP_WIDTH[pool.layout]:
        if count > pool.width and count % pool.width == 0:
            return pool.layout, pool.width
        is_built = pool.has_owned_drives
        if not is_built and (count <= pool.width or (pool.groups == 1 and count <= _max_width(pool, rules))):
            return "raid6" if is_raid else pool.layout, count
        return (pool.layout, count) if count == pool.width else None
    if not is_raid:
        width = min(count, pool.width)
        return ("mirror", width) if count % width == 0 else None
    if count < MIN_GROUP_WIDTH["raid10"]:
        return ("raid1", _MIRROR_WIDTH) if count == _MIRROR_WIDTH else None
    return ("raid10", count) if count % _MIRROR_WIDTH == 0 and count <= _max_width(pool, rules) else None


def _max_width(pool: PoolLayout, rules: Rulebook) -> int:
    return rules.whole("raid.drives_maximum" if pool.layout in ("raid1", "raid10") else "backup.raidz_width_maximum")


def as_zfs_pool(pool: PoolLayout) -> PoolLayout:
    """Return the drives of a Ceph or hardware RAID pool in the closest ZFS layout."""
    if pool.layout in _ZFS_LAYOUTS:
        return validated_copy(pool, layout=_ZFS_LAYOUTS[pool.layout])
    count = pool.drive_count
    if count % _MIRROR_WIDTH and count > 1:
        return validated_copy(pool, layout="raidz1", width=count)
    return validated_copy(pool, layout="mirror", width=min(count, _MIRROR_WIDTH))


def share_database_drives(pool: PoolLayout) -> PoolLayout:
    """Return a Ceph pool with as many of its database drives as can each serve the same number of hard disks."""
    count = next((n for n in range(total_count(pool.special), 0, -1) if pool.drive_count % n == 0), 0)
    if not count:
        return validated_copy(pool, width=1)
    return validated_copy(pool, special=with_total(pool.special, count), width=pool.drive_count // count)
