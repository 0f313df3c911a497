"""Summary of today's guests: identical guests grouped together, and their totals.

The summary is cached, because a project is sized on every keystroke and its guests rarely change.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from fractions import Fraction
from itertools import filterfalse
from operator import attrgetter
from typing import NamedTuple

from wizard.model.imported.measured import MeasuredUse, total_measured_use
from wizard.model.inputs.licences import Software
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.units import percent_to_share


@dataclass(frozen=True, slots=True)
class IdenticalGuests:
    """Guests that are identical for placement, from any number of groups."""

    first_group: GuestGroup
    guest_count: int
    names: tuple[str, ...]
    """Names of their groups."""


class LicensedGuests(NamedTuple):
    """The guests with the same number of vCPUs that run a product licensed per core."""

    software: Software
    vcpus: int
    number: int


class CpuLoad(NamedTuple):
    """The measured load of the running guests that have no vCPU ratio of their own."""

    use: MeasuredUse
    vcpus: int
    """Their vCPUs, measured or not."""
    rated_cores: Fraction
    """The busy cores whose throughput is known."""
    points: Fraction
    """The throughput of those."""


@dataclass(frozen=True, slots=True, eq=False)
class GuestSummary:
    """Totals and maxima of some guest groups before growth. Guests that stay off count only towards the disks."""

    groups: tuple[GuestGroup, ...]
    guest_count: int
    vm_count: int
    """The guests without containers."""
    disks_only_count: int
    vcpus: int
    memory_bytes: int
    disk_bytes: int
    iops: int | None
    """Operations per second; None where no group states them."""
    iops_by_write_percent: dict[Fraction | None, int]
    """Operations per second by their groups' write share [%], with None for an unspecified share."""
    network_mbps: Fraction
    """The traffic that the groups state."""
    largest: GuestGroup | None
    """The first group whose guests have the most memory, then the most vCPUs."""
    max_vcpus: int
    max_disk_bytes: int
    max_iops: int
    """Operations per second of the busiest guest; 0 where no group states them."""
    identical: tuple[IdenticalGuests, ...]
    """All guests, grouped by kind in order of first appearance."""
    licensed: tuple[LicensedGuests, ...]
    cpu_load: CpuLoad | None
    asks_for_erasure: bool
    """Whether any group is to be erasure-coded."""
    with_gpu: tuple[GuestGroup, ...]
    """The groups that need a GPU. Those that stay off are among them, since a backup starts them."""
    has_used_space: bool
    """Whether any group states the space that it uses."""
    without_backup: int
    """The guests that are left out of the backup, including those that stay off."""

    def __eq__(self, other: object) -> bool:
        return isinstance(other, GuestSummary) and hash(self) == hash(other) and self.groups == other.groups

    def __hash__(self) -> int:
        """Hash the totals, which is much quicker than hashing thousands of groups."""
        return hash((len(self.groups), self.vcpus, self.memory_bytes, self.disk_bytes))


_GET_COUNT = attrgetter("count")
_GET_NAME = attrgetter("name")
_GET_DISK = attrgetter("disk")
_PLACEMENT_KEY = attrgetter("vcpus", "vcpus_per_core", "memory", "ha", "kind", "migratable", "apart", "gpu")
"""The attributes that distinguish guests for placement."""


_SUMMARY_CACHE = EqualityCache[tuple[int, ...], tuple[object, GuestSummary]](maxsize=4)
"""By the identity of the groups, which each entry keeps alive. An edit of anything else asks for them several times."""


def summarise_guests(groups: tuple[GuestGroup, ...]) -> GuestSummary:
    """Return the totals and maxima of guest groups."""
    key = tuple(map(id, groups))
    _, summary = _SUMMARY_CACHE.get_or_compute(key, lambda: (groups, _summarise(groups)))
    return summary


def _summarise(groups: tuple[GuestGroup, ...]) -> GuestSummary:
    running = tuple(filterfalse(attrgetter("disks_only"), groups))
    identical = _group_identical(running)
    guest_count = 0
    vcpus = 0
    memory = 0
    for guests in identical:
        guest_count += guests.guest_count
        vcpus += guests.guest_count * guests.first_group.vcpus
        memory += guests.guest_count * guests.first_group.memory
    with_iops = [group for group in running if group.iops is not None]
    iops_by_share: dict[Fraction | None, int] = {}
    for group in with_iops:
        if group.iops:
            iops_by_share[group.write_percent] = iops_by_share.get(group.write_percent, 0) + group.count * group.iops
    disks_only_count = 0
    if len(running) < len(groups):
        disks_only_count = sum(map(_GET_COUNT, groups)) - guest_count
    first_groups = [guests.first_group for guests in identical]
    is_measured = any(map(attrgetter("measured"), running))
    return GuestSummary(
        groups=groups,
        guest_count=guest_count,
        vm_count=sum(guests.guest_count for guests in identical if guests.first_group.kind == "vm"),
        disks_only_count=disks_only_count,
        vcpus=vcpus,
        memory_bytes=memory,
        disk_bytes=sum(group.count * group.disk for group in groups),
        iops=sum(iops_by_share.values()) if with_iops else None,
        iops_by_write_percent=iops_by_share,
        network_mbps=Fraction(sum(group.count * group.network_mbps for group in running if group.network_mbps)),
        largest=max(first_groups, key=lambda group: (group.memory, group.vcpus), default=None),
        max_vcpus=max((group.vcpus for group in first_groups), default=0),
        max_disk_bytes=max(map(_GET_DISK, groups), default=0),
        max_iops=max((group.iops or 0 for group in with_iops), default=0),
        identical=identical,
        licensed=_count_licensed(running),
        cpu_load=_sum_cpu_load(running) if is_measured else None,
        asks_for_erasure="erasure" in map(attrgetter("protection"), groups),
        with_gpu=tuple(filter(attrgetter("gpu"), groups)),
        has_used_space=any(group.disk_used is not None for group in groups),
        without_backup=sum(map(_GET_COUNT, filterfalse(attrgetter("backup"), groups))),
    )


def _sum_cpu_load(running: tuple[GuestGroup, ...]) -> CpuLoad | None:
    groups = [group for group in running if group.vcpus_per_core is None]
    use = total_measured_use(groups)
    if use is None:
        return None
    rated_cores = Fraction(0)
    points = Fraction(0)
    for group in groups:
        measured = group.measured
        if measured and measured.core_points and measured.cpu_percent:
            busy_cores = group.count * group.vcpus * percent_to_share(measured.cpu_percent)
            rated_cores += busy_cores
            points += busy_cores * measured.core_points
    vcpus = sum(group.count * group.vcpus for group in groups)
    return CpuLoad(use, vcpus, rated_cores, points)


def _count_licensed(groups: tuple[GuestGroup, ...]) -> tuple[LicensedGuests, ...]:
    counts: Counter[tuple[Software, int]] = Counter()
    for group in filter(attrgetter("software"), groups):
        for software in set(group.software):
            counts[software, group.vcpus] += group.count
    return tuple(LicensedGuests(software, vcpus, number) for (software, vcpus), number in sorted(counts.items()))


def _group_identical(groups: tuple[GuestGroup, ...]) -> tuple[IdenticalGuests, ...]:
    """Group identical guests, however many rows they were entered in."""
    by_key: dict[object, list[GuestGroup]] = {}
    for group in groups:
        by_key.setdefault(_PLACEMENT_KEY(group), []).append(group)
    identical = []
    for members in by_key.values():
        guest_count = sum(map(_GET_COUNT, members))
        names = tuple(map(_GET_NAME, members))
        identical.append(IdenticalGuests(members[0], guest_count, names))
    return tuple(identical)
