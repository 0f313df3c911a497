"""Limits on how far a bill item's quantity can be raised before it implies different machines."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from wizard.model.catalogue import Adapter, Array, ArrayDrive, Controller, Cpu, Drive, MemoryModule, Platform

if TYPE_CHECKING:
    from wizard.engine.bill import Item


def surplus_limit(free_slots: int, machines: int) -> int:
    """Return the allowed surplus: as many as fit, or fewer than one per machine, but at least one spare."""
    return max(free_slots, machines - 1, 1)


def surplus_limits(items: Sequence[Item]) -> list[int | None]:
    """Return the allowed surplus of each item; None for parts that occupy no slot, such as cables."""
    limits = [item.surplus_limit for item in items]
    for chassis, indexes in _contents(items):
        contents = [items[index] for index in indexes]
        for index in indexes:
            limits[index] = _limit(items[index], chassis, contents)
    return limits


def _contents(items: Sequence[Item]) -> Iterator[tuple[Item, list[int]]]:
    """Yield each chassis with the indexes of its items: those after it in its group, or before the group's first."""
    groups: dict[tuple[str, bool], list[int]] = {}
    for index, item in enumerate(items):
        if item.installed and item.surplus_limit is None:
            groups.setdefault((item.group, isinstance(item.part, Array | ArrayDrive)), []).append(index)
    for indexes in groups.values():
        chassis, contents = None, list[int]()
        for index in indexes:
            if isinstance(items[index].part, Platform | Array):
                if chassis is not None:
                    yield chassis, contents
                    contents = []
                chassis = items[index]
            contents.append(index)
        if chassis is not None:
            yield chassis, contents


def _limit(item: Item, chassis: Item, contents: Sequence[Item]) -> int | None:
    def used(*kinds: type) -> int:
        return sum(other.quantity for other in contents if isinstance(other.part, kinds))

    machines = chassis.quantity
    match chassis.part, item.part:
        case _, Platform() | Array():
            return 0
        case _, Cpu():
            return machines - 1
        case Array() as array, _:
            free = machines * array.bays - used(Drive)
        case Platform() as platform, MemoryModule():
            free = used(Cpu) * platform.dimm_slots // platform.sockets - used(MemoryModule)
        case Platform() as platform, Drive() as drive:
            bays = sum(bay.count for bay in platform.bays)
            suitable = sum(bay.count for bay in platform.bays if drive.interface in bay.interfaces)
            free = min(machines * bays - used(Drive), machines * suitable - item.quantity)
        case Platform() as platform, Adapter() | Controller():
            free = machines * (platform.pcie_slots + platform.ocp_slots) - used(Adapter, Controller)
        case _:
            return None
    return surplus_limit(free, machines)
