"""Turn the groups of a workload into single guests with IDs, unique names and the details of the inventory."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, count, islice
from typing import Final, NamedTuple

from wizard.documents.files import ascii_name
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.handover.installation.guest_changes import LocatedGuest, follow_sold_guests
from wizard.model.delivery.handover import Guest, Installation
from wizard.model.delivery.vm_changes import VmChange
from wizard.model.imported.vm_proposals import open_proposal_obstacles, vms_with_unplanned_rules
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.inputs.stored_inventory import SourceVm, VmObstacle
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import SECONDS_PER_MINUTE, ceil_div

_MAX_NAME_LENGTH: Final = 63
"""The limit of a DNS label; a container uses its name as its host name."""
_DNS_LABEL: Final = r"[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?"
_DNS_NAME: Final = re.compile(rf"(?=.{{1,{_MAX_NAME_LENGTH}}}\Z){_DNS_LABEL}(\.{_DNS_LABEL})*")
"""Labels with dots between them, such as “Web-01.example”."""


class _UniqueNames:
    """Issues names, and appends a number to one that is taken."""

    def __init__(self, numbered: str, max_length: int | None = None) -> None:
        self._numbered = numbered
        self._max_length = max_length
        self._last_number: dict[str, int] = {}

    def claim(self, name: str) -> bool:
        """Take a name, and return whether it was free."""
        is_free = name not in self._last_number
        self._last_number.setdefault(name, 1)
        return is_free

    def issue(self, name: str) -> str:
        """Take the name or its first free numbered form."""
        candidate = name
        while not self.claim(candidate):
            self._last_number[name] += 1
            suffix = self._numbered.format(self._last_number[name])
            stem = name if self._max_length is None else name[: self._max_length - len(suffix)].rstrip("-")
            candidate = stem + suffix
        return candidate


class GuestLists(NamedTuple):
    """The guests of each cluster, not yet placed, and how they differ from the sold ones."""

    by_cluster: list[list[Guest]]
    """Empty for a running cluster."""
    manager_id: int
    changes: list[VmChange]


def list_guests(
    clusters: Sequence[Installation],
    sold_models: Sequence[ClusterModel],
    project: Project,
    first_id: int,
    host_names: Iterable[str],
    current: tuple[Sequence[ClusterModel], Sequence[GuestGroup]] | None = None,
) -> GuestLists:
    """Return the guests of each cluster in project order. None is named like a host.

    ``current`` has the models with the current VMs and the groups that no cluster takes, if the VMs have changed.
    """
    if not sold_models:
        return GuestLists([], first_id, [])
    located = _located_guests(clusters, sold_models, project, first_id)
    sold = list(chain.from_iterable(located.values()))
    new = [index for index in located if clusters[index].running is None]
    manager_id = first_id + sum(len(located[index]) for index in new)
    guests = [sold_guest.guest for sold_guest in sold]
    changes: list[VmChange] = []
    if current is not None:
        current_models, stranded_groups = current
        located = _located_guests(clusters, current_models, project, first_id)
        stranded = _stranded_guests(stranded_groups)
        averages = frozenset(project.inventory.average_disks if project.inventory else ())
        guests, changes = follow_sold_guests(sold, [*chain(*located.values()), *stranded], manager_id + 1, averages)
    listed = guests[: sum(len(located[index]) for index in new)]
    complete = _with_names_and_copy_times(listed, sold_models[0].rules, host_names)
    lists = {index: list(islice(complete, len(located[index]))) for index in new}
    return GuestLists([lists.get(index, []) for index in range(len(clusters))], manager_id, changes)


def _stranded_guests(groups: Sequence[GuestGroup]) -> Iterator[LocatedGuest]:
    """Yield the guests of the groups that no cluster takes."""
    for group, name, is_member in _named_guests(groups):
        source = SourceVm(name=name) if is_member else None
        guest = Guest(id=0, name=name, group=group, nodes=(), pool="", ha=False, target="", source=source)
        yield LocatedGuest(guest, group.site or "")


def _located_guests(
    clusters: Sequence[Installation], models: Sequence[ClusterModel], project: Project, first_id: int
) -> dict[int, list[LocatedGuest]]:
    """Return the guests by the index of their cluster. Those of running clusters come last, and have no real ID."""
    known = project.inventory.vms_by_name() if project.inventory else {}
    obstacles: dict[str, list[VmObstacle]] = {}
    for obstacle in project.workload.obstacles:
        for name in obstacle.guests:
            obstacles.setdefault(name, []).append(obstacle.kind)
    undecided = open_proposal_obstacles(project.inventory) if project.inventory else {}
    with_unplanned_rules = vms_with_unplanned_rules(project)
    names = _UniqueNames(" ({})")
    default_site = default_site_name(project)

    def locate(cluster: Installation, guest_id: int, group: GuestGroup, name: str, is_member: bool) -> LocatedGuest:
        source = None
        kinds = tuple(obstacles.get(name, ()))
        if is_member:
            source = known.get(name) or SourceVm(name=name)
            if name in known:
                kinds = source.obstacles
            kinds += undecided.get(name, ())
            if name in with_unplanned_rules:
                kinds += ("cluster-rule",)
        guest = Guest(
            id=guest_id,
            name=names.issue(name),
            group=group,
            nodes=(),
            pool="",
            ha=False,
            target="",
            source=source,
            obstacles=kinds,
        )
        return LocatedGuest(guest, group.site or default_site or "", cluster.branch)

    located: dict[int, list[LocatedGuest]] = {}
    for is_running, ids in ((False, count(first_id)), (True, count(-1, -1))):
        indices = [index for index in range(len(models)) if (clusters[index].running is not None) == is_running]
        named = _guests_of_all_branches([(clusters[index], models[index]) for index in indices])
        for index in indices:
            guest_count = sum(group.count for group in models[index].groups)
            located[index] = [
                locate(clusters[index], next(ids), group, name, is_member)
                for group, name, is_member in islice(named, guest_count)
            ]
    return located


def _with_names_and_copy_times(guests: Sequence[Guest], rules: Rulebook, host_names: Iterable[str]) -> Iterator[Guest]:
    bytes_per_minute = max(1, rules.whole("moving.copy_rate")) * SECONDS_PER_MINUTE
    by_id = sorted(guests, key=lambda guest: guest.id)  # an added guest never takes the name of a sold one
    names = dict(zip((guest.id for guest in by_id), _proxmox_names(by_id, host_names), strict=True))
    for guest in guests:
        yield replace(guest, proxmox_name=names[guest.id], copy_minutes=ceil_div(guest.disk_bytes, bytes_per_minute))


def _guests_of_all_branches(
    clusters: Sequence[tuple[Installation, ClusterModel]],
) -> Iterator[tuple[GuestGroup, str, bool]]:
    """Yield like :func:`_named_guests`. A further branch repeats the first one's guests, with its label added."""
    named = _named_guests([group for cluster, model in clusters if cluster.branch == 1 for group in model.groups])
    first: list[tuple[GuestGroup, str, bool]] = []
    for cluster, model in clusters:
        if cluster.branch == 1:
            yield from (first := list(islice(named, sum(group.count for group in model.groups))))
        else:
            yield from ((group, f"{name} ({cluster.label})", False) for group, name, _ in first)


def _named_guests(groups: Sequence[GuestGroup]) -> Iterator[tuple[GuestGroup, str, bool]]:
    """Yield each guest's group, its name, and whether that is its own. The others are numbered after their group."""
    totals = Counter[str]()
    seen = Counter[str]()
    for group in groups:
        totals[group.name] += group.count
    for group in groups:
        for index in range(group.count):
            seen[group.name] += 1
            if index < len(group.members) and group.members[index]:
                yield group, group.members[index], True
                continue
            name = group.name or "VM"
            if totals[group.name] > 1:
                name += f" {seen[group.name]}"
            yield group, name, False


def _proxmox_names(guests: Sequence[Guest], host_names: Iterable[str]) -> list[str]:
    """Return a DNS name for each guest, unique regardless of case. A name that is valid already has priority."""
    names = _UniqueNames("-{}", _MAX_NAME_LENGTH)
    for name in host_names:
        names.claim(name)
    kept = {guest.id for guest in guests if _DNS_NAME.fullmatch(guest.name) and names.claim(guest.name.lower())}
    return [
        guest.name
        if guest.id in kept
        else names.issue(ascii_name(guest.name, _MAX_NAME_LENGTH).lower() or f"vm-{guest.id}")
        for guest in guests
    ]
