"""The guests whose data an erasure-coded pool holds, and their share of the storage demand."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.engine.requirements.guests import GuestSummary
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.rulebook import Rulebook


class CodedShare(NamedTuple):
    """The shares of some guests' data and operations that go to an erasure-coded pool, if the cluster has one."""

    data: Fraction = Fraction(0)
    operations: Fraction = Fraction(0)


NOTHING_CODED: Final = CodedShare()
ALL_CODED: Final = CodedShare(Fraction(1), Fraction(1))


def is_coded(guests: GuestSummary, group: GuestGroup, rules: Rulebook) -> bool:
    """Return whether a group asks for erasure coding or, if none of the guests does, is large and quiet."""
    if guests.asks_for_erasure:
        return group.protection == "erasure"
    if group.disk < rules.whole("ceph.erasure.vm_from"):
        return False
    if group.storage == "disk" or group.iops is None:
        return group.storage != "flash"
    return group.iops <= rules.whole("storage.disk_iops")


def coded_groups(guests: GuestSummary, rules: Rulebook) -> tuple[GuestGroup, ...]:
    """Return the groups whose data an erasure-coded pool holds."""
    if not guests.asks_for_erasure and guests.max_disk_bytes < rules.whole("ceph.erasure.vm_from"):
        return ()
    return tuple(group for group in guests.groups if is_coded(guests, group, rules))


def coded_share(
    guests: GuestSummary, coded: Sequence[GuestGroup], on_disk: GuestSummary, rules: Rulebook
) -> CodedShare:
    """Return the share that the ``coded`` groups have among some guests; those ``on_disk`` have no assumed load."""
    if not coded or not guests.disk_bytes:
        return NOTHING_CODED
    coded_ids = set(map(id, coded))
    disk_ids = set(map(id, on_disk.groups))
    assumed = rules.whole("default.iops")

    def operations(group: GuestGroup) -> int:
        each = assumed * (id(group) not in disk_ids) if group.iops is None else group.iops
        return 0 if group.disks_only else group.count * each

    own = [group for group in guests.groups if id(group) in coded_ids]
    data = Fraction(sum(group.count * group.disk for group in own), guests.disk_bytes)
    total = sum(map(operations, guests.groups))
    return CodedShare(data, Fraction(sum(map(operations, own)), total) if total else data)
