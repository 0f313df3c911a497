"""Match the current guests with the sold ones, which keep their IDs and names, and describe the differences."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from dataclasses import replace
from itertools import count
from typing import Final, NamedTuple

from wizard.model.delivery.handover import Guest
from wizard.model.delivery.vm_changes import VmChange
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text

_SETTINGS: Final = {
    "kind": Text("Kind"),
    "storage": Text("Storage"),
    "ha": Text("HA"),
    "standby": Text("Standby"),
    "apart": Text("Anti-affinity"),
    "migratable": Text("Migratable"),
    "gpu": Text("GPU"),
    "disks_only": Text("Disks only"),
    "software": Text("Licences"),
}


class LocatedGuest(NamedTuple):
    """A guest with its site, and its number among identical branches."""

    guest: Guest
    site: str
    branch: int = 1

    @property
    def identity(self) -> tuple[str, int]:
        """What is the same in every list: a VM's own name, or else only that of its group."""
        return self.guest.source.name if self.guest.source else self.guest.group.name, self.branch


_MATCH_KEYS: Final[tuple[Callable[[LocatedGuest], Hashable], ...]] = (
    lambda one: (one.identity, one.site, *_figures(one.guest.group)),
    lambda one: (one.identity, *_figures(one.guest.group)),
    lambda one: (one.identity, one.site),
    lambda one: one.identity,
)
"""From the closest match to the loosest, so that a typed group's unchanged VMs are paired first."""


def _figures(group: GuestGroup) -> tuple[object, ...]:
    return group.vcpus, group.memory, group.disk, *(getattr(group, field) for field in _SETTINGS)


def follow_sold_guests(
    sold: Sequence[LocatedGuest], current: Sequence[LocatedGuest], next_id: int, average_disks: Collection[int]
) -> tuple[list[Guest], list[VmChange]]:
    """Return the current guests in their order, and the changes.

    Guests that are added, or whose ID was unknown (negative), get the IDs from ``next_id``. A disk size in
    ``average_disks`` is that of a group and says nothing about one VM.
    """
    partners = _match(sold, current)
    new_ids = count(next_id)
    names = {one.guest.name for one in sold}
    numbers = Counter(one.identity for one in sold)
    guests = []
    changes = []
    for index, one in enumerate(current):
        if (partner := partners.get(index)) is None:
            name = one.guest.name
            while name in names:
                numbers[one.identity] += 1
                name = f"{one.identity[0] or 'VM'} {numbers[one.identity]}"
            names.add(name)
            guest = replace(one.guest, id=next(new_ids), name=name, change=Text("added"))
            changes.append(VmChange(name, "added", Text("added")))
        else:
            differences = list(_differences(partner, one, average_disks))
            change = join_texts(differences, "; ") if differences else None
            guest_id = partner.guest.id if partner.guest.id > 0 else next(new_ids)
            guest = replace(one.guest, id=guest_id, name=partner.guest.name, change=change)
            changes += [VmChange(guest.name, "changed", change)] if change else []
        guests.append(guest)
    kept = {partner.guest.id for partner in partners.values()}
    changes += (VmChange(one.guest.name, "removed", Text("removed")) for one in sold if one.guest.id not in kept)
    return guests, sorted(changes, key=lambda change: change.kind)


def _match(sold: Sequence[LocatedGuest], current: Sequence[LocatedGuest]) -> dict[int, LocatedGuest]:
    """Return the sold guest of each current one that has any, by its index."""
    partners: dict[int, LocatedGuest] = {}
    for key in _MATCH_KEYS:
        taken = {partner.guest.id for partner in partners.values()}
        waiting = dict[Hashable, deque[LocatedGuest]]()
        for one in (one for one in sold if one.guest.id not in taken):
            waiting.setdefault(key(one), deque()).append(one)
        for index, one in enumerate(current):
            if index not in partners and (candidates := waiting.get(key(one))):
                partners[index] = candidates.popleft()
    return partners


def _differences(sold: LocatedGuest, current: LocatedGuest, average_disks: Collection[int]) -> Iterator[Text]:
    old = sold.guest.group
    new = current.guest.group
    if sold.site != current.site:
        yield Text("moved from {old} to {new}", old=sold.site, new=current.site)
    if old.vcpus != new.vcpus:
        yield Text("{new:vCPU|vCPUs} instead of {old}", old=old.vcpus, new=new.vcpus)
    if old.memory != new.memory:
        yield Text("{new:size} of memory instead of {old:size}", old=old.memory, new=new.memory)
    if old.disk != new.disk and not (current.guest.source and new.disk in average_disks):
        yield Text("{new:size} of disk space instead of {old:size}", old=old.disk, new=new.disk)
    if labels := [label for field, label in _SETTINGS.items() if getattr(old, field) != getattr(new, field)]:
        yield Text("changed: {settings}", settings=join_texts(labels))
