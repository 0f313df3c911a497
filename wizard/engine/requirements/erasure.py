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
    assumed_iops = rules.whole("default.iops")

    def iops_of(group: GuestGroup) -> int:
        if group.disks_only:
            return 0
        if group.iops is not None:
            return group.count * group.iops
        return 0 if id(group) in disk_ids else group.count * assumed_iops

    coded_here = [group for group in guests.groups if id(group) in coded_ids]
    coded_bytes = sum(group.count * group.disk for group in coded_here)
    data_share = Fraction(coded_bytes, guests.disk_bytes)
    total_iops = sum(iops_of(group) for group in guests.groups)
    if not total_iops:
        return CodedShare(data=data_share, operations=data_share)
    coded_iops = sum(iops_of(group) for group in coded_here)
    return CodedShare(data=data_share, operations=Fraction(coded_iops, total_iops))
