"""Obstacles to migrating an inventory's guests unchanged, by kind, with the affected guests' names."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, get_args

from wizard.importers.inventory.os_names import is_old, is_windows_server
from wizard.model.inventory import LARGEST_PLAUSIBLE, Guest, Inventory
from wizard.model.names import joined
from wizard.model.project import Obstacle, ObstacleKind
from wizard.model.text import Text
from wizard.persistence.rulebook import bundled_rulebook

_NAMES: Final[Mapping[ObstacleKind, Text]] = {
    "raw-mapping": Text("raw device mappings"),
    "shared-disk": Text("shared disks"),
    "snapshot": Text("snapshots"),
    "old-system": Text("legacy systems"),
    "passed-through": Text("host devices"),
    "large-disks": Text("very large disks"),
    "suspended": Text("suspended"),
}


def remarks(inventory: Inventory) -> Iterator[Text]:
    """Yield the number of per-core licensed guests and of guests with obstacles; the findings give details."""
    licensed = sum(is_windows_server(guest.os or "") for guest in inventory.guests)
    if licensed:
        yield Text("Windows Server: {n:VM|VMs}", n=licensed)
    found = obstacles(inventory.guests)
    if found:
        counted = (Text("{what} ({n})", what=_NAMES[one.kind], n=len(one.guests)) for one in found)
        yield Text("To do before migration: {what}", what=joined(counted))


def obstacles(guests: Iterable[Guest]) -> tuple[Obstacle, ...]:
    """Return the obstacles to resolve before the guests can be migrated."""
    large = bundled_rulebook().whole("moving.large_disks")
    found: dict[ObstacleKind, list[str]] = {}
    for guest in guests:
        kinds = set(guest.obstacles)
        if guest.os and is_old(guest.os):
            kinds.add("old-system")
        if guest.power == "suspended":
            kinds.add("suspended")
        if large < (guest.disk_bytes or 0) <= LARGEST_PLAUSIBLE:
            kinds.add("large-disks")
        for kind in kinds:
            found.setdefault(kind, []).append(guest.name)
    return _sorted(found)


def together(one: Sequence[Obstacle], other: Sequence[Obstacle]) -> tuple[Obstacle, ...]:
    """Merge the obstacles of two inventories, naming each guest once."""
    found: dict[ObstacleKind, list[str]] = {}
    for obstacle in (*one, *other):
        found.setdefault(obstacle.kind, []).extend(obstacle.guests)
    return _sorted({kind: list(dict.fromkeys(names)) for kind, names in found.items()})


def _sorted(found: dict[ObstacleKind, list[str]]) -> tuple[Obstacle, ...]:
    return tuple(Obstacle(kind=kind, guests=tuple(found[kind])) for kind in get_args(ObstacleKind) if kind in found)
