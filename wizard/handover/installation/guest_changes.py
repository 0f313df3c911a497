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
    "backup": Text("Backup"),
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
    lambda located: (located.identity, located.site, *_figures(located.guest.group)),
    lambda located: (located.identity, *_figures(located.guest.group)),
    lambda located: (located.identity, located.site),
    lambda located: located.identity,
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
    names = {located.guest.name for located in sold}
    numbers = Counter(located.identity for located in sold)
    guests = []
    changes = []
    for index, located in enumerate(current):
        partner = partners.get(index)
        if partner is None:
            name = located.guest.name
            while name in names:
                numbers[located.identity] += 1
                name = f"{located.identity[0] or 'VM'} {numbers[located.identity]}"
            names.add(name)
            guest = replace(located.guest, id=next(new_ids), name=name, change=Text("added"))
            changes.append(VmChange(name, "added", Text("added")))
        else:
            differences = list(_differences(partner, located, average_disks))
            change = join_texts(differences, "; ") if differences else None
            guest_id = partner.guest.id if partner.guest.id > 0 else next(new_ids)
            guest = replace(located.guest, id=guest_id, name=partner.guest.name, change=change)
            if change:
                changes.append(VmChange(guest.name, "changed", change))
        guests.append(guest)
    kept = {partner.guest.id for partner in partners.values()}
    removed = (located.guest for located in sold if located.guest.id not in kept)
    changes += (VmChange(guest.name, "removed", Text("removed")) for guest in removed)
    return guests, sorted(changes, key=lambda change: change.kind)


def _match(sold: Sequence[LocatedGuest], current: Sequence[LocatedGuest]) -> dict[int, LocatedGuest]:
    """Return the sold guest of each current one that has any, by its index."""
    partners: dict[int, LocatedGuest] = {}
    for key in _MATCH_KEYS:
        taken = {partner.guest.id for partner in partners.values()}
        waiting = dict[Hashable, deque[LocatedGuest]]()
        for located in sold:
            if located.guest.id not in taken:
                waiting.setdefault(key(located), deque()).append(located)
        for index, located in enumerate(current):
            if index in partners:
                continue
            candidates = waiting.get(key(located))
            if candidates:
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
