"""Obstacles to migrating an inventory's guests unchanged, by kind, with the affected guests' names."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Final, get_args

from wizard.inventory.reading.os_names import is_legacy_os
from wizard.model.imported.guest_software import is_windows_server
from wizard.model.imported.inventory import MAX_PLAUSIBLE_GUEST_BYTES, Guest
from wizard.model.inputs.stored_inventory import SourceVm, VmObstacle
from wizard.model.inputs.workload import Obstacle, ObstacleKind
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook

_OBSTACLE_LABELS: Final[Mapping[ObstacleKind, Text]] = {
    "raw-mapping": Text("raw device mappings"),
    "shared-disk": Text("shared disks"),
    "snapshot": Text("snapshots"),
    "old-system": Text("legacy systems"),
    "passed-through": Text("host devices"),
    "large-disks": Text("very large disks"),
    "suspended": Text("suspended"),
}


def migration_summary(vms: Iterable[SourceVm]) -> Iterator[Text]:
    """Yield the number of per-core licensed VMs and of VMs with obstacles; the findings give details."""
    vms = tuple(vms)
    systems = Counter(vm.system for vm in vms)
    if licensed := sum(count for system, count in systems.items() if is_windows_server(system)):
        yield Text("Windows Server: {n:VM|VMs}", n=licensed)
    if obstacles := collect_obstacles(vms):
        counts = (
            Text("{what} ({n})", what=_OBSTACLE_LABELS[obstacle.kind], n=len(obstacle.guests)) for obstacle in obstacles
        )
        yield Text("To do before migration: {what}", what=join_texts(counts))


def guest_obstacles(guest: Guest) -> tuple[VmObstacle, ...]:
    """Return the obstacles that the inventory states for a guest, and those that follow from its figures."""
    derived: dict[VmObstacle, bool] = {
        "old-system": _is_legacy_os(guest.os or ""),
        "suspended": guest.power == "suspended",
        "large-disks": bundled_rulebook().whole("moving.large_disks")
        < (guest.disk_bytes or 0)
        <= MAX_PLAUSIBLE_GUEST_BYTES,
    }
    return tuple(dict.fromkeys((*guest.obstacles, *(kind for kind, applies in derived.items() if applies))))


_is_legacy_os = lru_cache(maxsize=1024)(is_legacy_os)


def collect_obstacles(
    vms: Iterable[SourceVm], earlier: Iterable[Obstacle] = (), replaced: Container[str] = ()
) -> tuple[Obstacle, ...]:
    """Return the obstacles that an offer names: the ``earlier`` ones of VMs that are not ``replaced``, and the new."""
    names_by_kind: dict[str, list[str]] = {}
    for obstacle in earlier:
        names_by_kind.setdefault(obstacle.kind, []).extend(name for name in obstacle.guests if name not in replaced)
    for vm in vms:
        for kind in vm.obstacles:
            names_by_kind.setdefault(kind, []).append(vm.name)
    return tuple(
        Obstacle(kind=kind, guests=tuple(dict.fromkeys(names_by_kind[kind])))
        for kind in get_args(ObstacleKind)
        if names_by_kind.get(kind)
    )
