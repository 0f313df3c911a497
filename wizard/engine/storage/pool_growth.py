"""How a built pool grows: by more drives of the same model, in the same kind of group."""

from __future__ import annotations

from wizard.engine.capacity import zfs
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.node_capacity import local_pool_size
from wizard.engine.storage.drive_selection import SPECIAL_DEVICE_FORMULA
from wizard.model.parts.node_group import PoolLayout, total_count, with_added
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div


def grow_pool(pool: PoolLayout, added: int, rules: Rulebook) -> PoolLayout | None:
    """Return a pool with more drives and the flash that they need; None if it cannot grow by that number.

    ZFS and Ceph grow by whole groups. A RAID 6 or RAID 10 set is widened; RAID 6 becomes RAID 60 once it is too wide.
    """
    total = pool.drive_count + added
    changes: dict[str, object] = {"drives": with_added(pool.drives, added)}
    if _can_widen(pool, total, rules):
        changes["width"] = total
    elif pool.layout in ("raid1", "raid10") or total % pool.width != 0:
        return None
    elif pool.layout == "raid6":
        changes["layout"] = "raid60"
    grown = pool.model_copy(update=changes)
    if not pool.special:
        return grown
    missing = _required_special_drives(grown, rules) - total_count(pool.special)
    if missing <= 0:
        return grown
    return grown.model_copy(update={"special": with_added(pool.special, missing)})


def _can_widen(pool: PoolLayout, drive_count: int, rules: Rulebook) -> bool:
    """Return whether a pool can be a single RAID set of this many drives."""
    if pool.layout == "raid10":
        return drive_count <= rules.whole("raid.drives_maximum") and drive_count % 2 == 0
    if pool.layout == "raid6":
        is_hdd = pool.drives[-1].part.kind == "hdd"
        return drive_count <= rules.whole("backup.raidz_width_maximum" if is_hdd else "raid.drives_maximum")
    return False


def _required_special_drives(pool: PoolLayout, rules: Rulebook) -> int:
    """Return one database drive for each Ceph group, or enough special mirrors for a ZFS pool's metadata."""
    if pool.layout == "osd":
        return pool.groups
    metadata = zfs.zvol_metadata_share(rules.whole("zfs.volblocksize_kib"), rules)
    usable = local_pool_size(StorageKind.ZFS, pool, rules).usable_bytes
    needed: int = SPECIAL_DEVICE_FORMULA(data=usable, metadata=metadata, fill=rules("zfs.fill_limit"))
    mirrors = ceil_div(needed, pool.special[-1].part.bytes)
    # Losing a special mirror loses the pool, so it must survive as many failures.
    mirror_width = zfs.tolerated_zfs_failures(pool.layout, pool.width) + 1
    return mirrors * mirror_width
