"""Limits on how far a bill item's quantity can be raised before it implies different machines."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.engine.bill_item import BillItem
from wizard.model.catalogue import Adapter, Array, ArrayDrive, Controller, Cpu, Drive, MemoryModule, Platform


def surplus_limit(free_slots: int, machines: int) -> int:
    """Return the allowed surplus: as many as fit, or fewer than one per machine, but at least one spare."""
    return max(free_slots, machines - 1, 1)


def surplus_limits(items: Sequence[BillItem]) -> list[int | None]:
    """Return the allowed surplus of each item; None for parts that occupy no slot, such as cables."""
    limits = [item.surplus_limit for item in items]
    for chassis, indexes in _items_by_chassis(items):
        contents = [items[index] for index in indexes]
        for index in indexes:
            limits[index] = _item_surplus_limit(items[index], chassis, contents)
    return limits


def _items_by_chassis(items: Sequence[BillItem]) -> Iterator[tuple[BillItem, list[int]]]:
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


def _item_surplus_limit(item: BillItem, chassis: BillItem, contents: Sequence[BillItem]) -> int | None:
    def count_installed(*kinds: type) -> int:
        return sum(other.quantity for other in contents if isinstance(other.part, kinds))

    machines = chassis.quantity
    match chassis.part, item.part:
        case _, Platform() | Array():
            return 0
        case _, Cpu():
            return machines - 1
        case Array() as array, _:
            free = machines * array.bays - count_installed(Drive)
        case Platform() as platform, MemoryModule():
            free = count_installed(Cpu) * platform.dimm_slots // platform.sockets - count_installed(MemoryModule)
        case Platform() as platform, Drive() as drive:
            bays = sum(bay.count for bay in platform.bays)
            suitable = sum(bay.count for bay in platform.bays if drive.interface in bay.interfaces)
            free = min(machines * bays - count_installed(Drive), machines * suitable - item.quantity)
        case Platform() as platform, Adapter() | Controller():
            free = machines * (platform.pcie_slots + platform.ocp_slots) - count_installed(Adapter, Controller)
        case _:
            return None
    return surplus_limit(free, machines)
