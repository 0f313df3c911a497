"""Capacity per storage pool. Flash and hard disks do not share capacity, so their sum is never stated."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal

from wizard.model.labels.names import POOL_LABELS, join_texts
from wizard.model.parts.erasure import describe_profile
from wizard.model.values.text import Text
from wizard.model.values.units import Exact, IntOrUnknown

PoolMedium = Literal["", "flash", "disk", "bulk", "existing", "flash-erasure", "disk-erasure", "bulk-erasure"]
ERASURE_KIND: Final = "ceph-erasure"
_CODED_MEDIA: Final[Mapping[PoolMedium, PoolMedium]] = {
    "flash": "flash-erasure",
    "disk": "disk-erasure",
    "bulk": "bulk-erasure",
}
UNSPECIFIED_STORAGE_NOTICE = Text("The storage of the existing servers is not specified; its capacity is unknown.")


@dataclass(frozen=True, slots=True)
class Storage:
    """Storage capacity from raw to usable.

    ``kind``: ceph-replicated, ceph-erasure, zfs, lvm-thin (on hardware RAID), single-disk (ZFS), single-lvm, external.
    """

    kind: str
    copies: IntOrUnknown
    min_size: int | None
    layout: str
    raw_bytes: IntOrUnknown
    nominal_bytes: IntOrUnknown
    usable_bytes: IntOrUnknown
    needed_bytes: IntOrUnknown
    limited_by: Text
    iops: int | None = None
    """Planned I/O operations per second, if the project requires IOPS and the drives are part of the design."""
    medium: PoolMedium = ""
    """The medium of a pool: ``flash`` for data that needs it, ``disk`` for data that hard disks can serve.

    The totals of a fleet also use ``bulk`` (``disk`` data on flash) and ``existing`` (the customer's storage).
    """
    pools: tuple[Storage, ...] = ()
    """One record for each pool or, in a fleet with hard disks, each medium; the enclosing record holds the totals."""
    array: str | None = None
    """Name of the storage system, if external storage is purchased."""
    flash_instead: bool = False
    """Whether a ``disk`` pool is built from flash drives instead of hard disks."""
    specified: bool = True
    """False if the storage of existing servers is not described. The capacities are then 0 and must not be stated."""
    erasure: str | None = None
    """The profile of an erasure-coded pool, such as ``4+2``; ``copies`` and ``min_size`` then count its chunks.

    The totals of a cluster have it only if all pools do, and always count the replicas.
    """
    shares_drives: bool = False
    """Whether this pool is on the drives of an earlier one of its medium. Such pools come last."""
    placement_groups: int | None = None
    """The placement groups of a Ceph pool; null for other storage and for totals."""
    drive_share: Exact | None = None
    """A Ceph pool's share of the planned data on its drives, which is its ``target_size_ratio``."""
    upmap_max_deviation: int | None = None
    """In a cluster's totals: the setting of Ceph's balancer that the usable capacity assumes."""
    nearfull_ratio: Exact | None = None
    """In a cluster's totals: the fill level at which Ceph is to warn that the usable capacity is reached."""
    disks_per_database_drive: int = 1
    """The hard disks of a Ceph pool that fail together with their database SSD."""

    @property
    def is_ceph(self) -> bool:
        """Whether the nodes' own Ceph holds the data."""
        return self.kind.startswith("ceph")

    @property
    def has_hard_disks(self) -> bool:
        """Whether any of the pools is built from hard disks."""
        return any(drive_medium(stated_medium(pool)) == "disk" for pool in self.pools)

    @property
    def erasure_profile(self) -> str | None:
        """The profile, if any of the pools is erasure-coded."""
        return next((pool.erasure for pool in (self, *self.pools) if pool.erasure), None)

    @property
    def is_single_drive(self) -> bool:
        """Whether one drive holds both the system and the VMs."""
        return self.kind in ("single-disk", "single-lvm")

    @property
    def existing(self) -> bool:
        """Whether this is the customer's existing storage, of which only the specified size is known."""
        return self.kind == "external" and self.array is None


@dataclass(frozen=True, slots=True)
class PoolSize:
    """The usable and required capacity of a pool, or the change in both between two designs."""

    medium: PoolMedium
    usable_bytes: int
    needed_bytes: int


def stated_pools(storage: Storage) -> tuple[Storage, ...]:
    """Return the records to state capacity from: each of several pools, or the storage itself, without a medium."""
    if len(storage.pools) <= 1:
        return (storage,)
    return tuple(replace(pool, medium=stated_medium(pool)) for pool in storage.pools)


def stated_medium(pool: Storage) -> PoolMedium:
    """Return the medium to name a pool by: a ``disk`` pool on flash drives is not called hard disks."""
    medium = "bulk" if pool.flash_instead and pool.medium == "disk" else pool.medium
    return _CODED_MEDIA.get(medium, medium) if pool.erasure else medium


def drive_medium(medium: PoolMedium) -> PoolMedium:
    """Return a stated medium without regard to erasure coding."""
    return next((plain for plain, coded in _CODED_MEDIA.items() if coded == medium), medium)


def with_pool_name(medium: str, text: Text) -> Text:
    """Prefix a text with the name of its pool; the only pool of a design has no medium and is not named."""
    return Text("{pool}: {text}", pool=POOL_LABELS[medium], text=text) if medium else text


def describe_pools(pools: Iterable[Storage | PoolSize], template: Text) -> Text:
    """Fill the ``size`` field of a template with the usable capacity of each pool, and name the pools."""
    texts = [with_pool_name(pool.medium, template.filled(size=pool.usable_bytes)) for pool in pools]
    return texts[0] if len(texts) == 1 else join_texts(texts, "; ")


def describe_capacity(pool: Storage) -> Text:
    """Return a pool's raw and usable capacity. The drives of the customer's own storage system are unknown."""
    if pool.existing or not pool.raw_bytes:
        return Text("raw not known, {usable:size} usable", usable=pool.usable_bytes)
    return Text("{raw:size} raw, {usable:size} usable", raw=pool.raw_bytes, usable=pool.usable_bytes)


def describe_ceph_protection(pool: Storage) -> Text:
    """Return how a Ceph pool, or a cluster's pools together, protect the data."""
    replicas = Text("{n:replica|replicas}", n=pool.copies)
    if (profile := pool.erasure_profile) is None:
        return replicas
    coding = describe_profile(profile)
    return coding if pool.erasure else Text("{others} and {last}", others=replicas, last=coding)


def describe_room(storage: Storage) -> Text:
    """Return the usable capacity of each pool as part of a sentence."""
    if len(storage.pools) <= 1:
        return Text("{size:size}", size=storage.usable_bytes)
    templates = {
        "flash": Text("{size:size} on flash"),
        "disk": Text("{size:size} on hard disks"),
        "bulk": Text("{size:size} on flash for files"),
        "flash-erasure": Text("{size:size} on erasure-coded flash"),
        "disk-erasure": Text("{size:size} on erasure-coded hard disks"),
        "bulk-erasure": Text("{size:size} on erasure-coded flash for files"),
        "existing": Text("{size:size} on the existing storage"),
    }
    rooms = [templates[pool.medium].filled(size=pool.usable_bytes) for pool in stated_pools(storage)]
    return Text("{others} and {last}", others=join_texts(rooms[:-1]), last=rooms[-1])


def pool_sizes(storage: Storage) -> tuple[PoolSize, ...]:
    """Return the size of each pool for comparison with another design; even an only pool has its medium."""
    if len(storage.pools) > 1:
        return tuple(PoolSize(pool.medium, pool.usable_bytes, pool.needed_bytes) for pool in stated_pools(storage))
    medium: PoolMedium = "flash"
    if storage.existing:
        medium = "existing"
    elif storage.has_hard_disks:
        medium = "disk"
    return (PoolSize(_CODED_MEDIA[medium] if storage.erasure else medium, storage.usable_bytes, storage.needed_bytes),)


def pool_changes(before: Sequence[PoolSize], after: Sequence[PoolSize]) -> tuple[PoolSize, ...]:
    """Return the change in each pool; empty if neither design has several pools."""
    if len(before) <= 1 and len(after) <= 1:
        return ()
    old = {pool.medium: pool for pool in before}
    new = {pool.medium: pool for pool in after}
    absent = PoolSize("", 0, 0)
    return tuple(
        PoolSize(
            medium,
            new.get(medium, absent).usable_bytes - old.get(medium, absent).usable_bytes,
            new.get(medium, absent).needed_bytes - old.get(medium, absent).needed_bytes,
        )
        for medium in sorted(old | new, key=list(POOL_LABELS).index)
    )


def describe_ceph_settings(storage: Storage) -> Text | None:
    """Return the settings that a cluster's usable capacity assumes; None for other storage."""
    if storage.nearfull_ratio is None:
        return None
    pools = []
    for pool in storage.pools:
        text = Text("{n:number} placement groups", n=pool.placement_groups)
        if pool.drive_share != 1:
            text = Text("{groups} for {share:percent} of the data on its drives", groups=text, share=pool.drive_share)
        pools.append(with_pool_name(stated_medium(pool) if len(storage.pools) > 1 else "", text))
    return Text(
        "The capacity assumes these Ceph settings: {pools}; balancer deviation {deviation}; warning at {fill:percent}.",
        pools=join_texts(pools, "; "),
        deviation=storage.upmap_max_deviation,
        fill=storage.nearfull_ratio,
    )


def lowers_storage(before: Storage, after: Storage) -> bool:
    """Return whether a pool has less usable capacity than before, as far as the printed sizes show."""
    usable = {pool.medium: pool.usable_bytes for pool in pool_sizes(after)}
    return any(_prints_smaller(usable.get(pool.medium, 0), pool.usable_bytes) for pool in pool_sizes(before))


def _prints_smaller(size: int, other: int) -> bool:
    printed = Text("{size:size}")
    return size < other and str(printed.filled(size=size)) != str(printed.filled(size=other))
