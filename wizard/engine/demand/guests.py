"""Summary of today's guests: identical guests grouped together, and their totals.

The summary is cached, because a project is sized on every keystroke and its guests rarely change.
"""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction
from operator import attrgetter

from wizard.engine.demand.remembered import Remembered
from wizard.model.project import GuestGroup


@dataclass(frozen=True, slots=True)
class Alike:
    """Guests that are identical for placement, from any number of groups."""

    first: GuestGroup
    number: int
    names: tuple[str, ...]
    """Names of their groups."""


@dataclass(frozen=True, slots=True)
class Guests:
    """Totals and maxima of some guest groups before growth."""

    number: int
    vcpus: int
    memory_bytes: int
    disk_bytes: int
    iops: int | None
    """Operations per second; None where no group states them."""
    operations: dict[Fraction | None, int]
    """Operations per second by their groups' write share [%], with None for an unspecified share."""
    largest: GuestGroup
    """The first group whose guests have the most memory, then the most vCPUs."""
    most_vcpus: int
    most_disk_bytes: int
    alike: tuple[Alike, ...]
    """All guests, grouped by kind in order of first appearance."""


_COUNT, _NAME, _DISK = attrgetter("count"), attrgetter("name"), attrgetter("disk")
_KIND = attrgetter("vcpus", "vcpus_per_core", "memory", "ha", "kind", "migratable", "apart")
"""The attributes that distinguish guests for placement."""
_REMEMBERED = Remembered[tuple[GuestGroup, ...], Guests](maxsize=8)


def guests_of(groups: tuple[GuestGroup, ...]) -> Guests:
    """Return the cached summary of one or more guest groups."""
    return _REMEMBERED.answer(groups, lambda: _count(groups))


def _count(groups: tuple[GuestGroup, ...]) -> Guests:
    alike = _alike(groups)
    number = vcpus = memory = 0
    for one in alike:
        number += one.number
        vcpus += one.number * one.first.vcpus
        memory += one.number * one.first.memory
    stated = [group for group in groups if group.iops is not None]
    shares: dict[Fraction | None, int] = {}
    for group in stated:
        if group.iops:
            shares[group.write_percent] = shares.get(group.write_percent, 0) + group.count * group.iops
    return Guests(
        number=number,
        vcpus=vcpus,
        memory_bytes=memory,
        disk_bytes=sum(group.count * group.disk for group in groups),
        iops=sum(shares.values()) if stated else None,
        operations=shares,
        largest=max((one.first for one in alike), key=lambda group: (group.memory, group.vcpus)),
        most_vcpus=max(one.first.vcpus for one in alike),
        most_disk_bytes=max(map(_DISK, groups)),
        alike=alike,
    )


def _alike(groups: tuple[GuestGroup, ...]) -> tuple[Alike, ...]:
    """Group identical guests, however many rows they were entered in."""
    found: dict[object, list[GuestGroup]] = {}
    for group in groups:
        found.setdefault(_KIND(group), []).append(group)
    return tuple(Alike(same[0], sum(map(_COUNT, same)), tuple(map(_NAME, same))) for same in found.values())
