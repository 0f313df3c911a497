"""Group planned VMs of equal size into the rows of the workload."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from fractions import Fraction
from functools import lru_cache
from typing import Any, Final, NamedTuple

from wizard.flow.inventory.planned_vms import PlannedVm, disk_size
from wizard.flow.inventory.source_vms import round_up_percent
from wizard.importers.inventory.os_names import is_windows_server
from wizard.model.project import GuestGroup, Measured
from wizard.model.stored_inventory import SourceVm, StoredInventory
from wizard.model.text import Language, Text
from wizard.model.units import ceil_exact

MAX_GUEST_GROUPS: Final = 200
"""Above this many distinct sizes, disks of guests with equal vCPUs and memory are averaged for readability."""
AVERAGED_DISKS_NOTE: Final = Text(
    "more than {most:different size|different sizes}: disk space is averaged across VMs with the same "
    "vCPUs and memory; the total is exact",
    most=MAX_GUEST_GROUPS,
)
GENERATED_NAME: Final = re.compile(r"\d+ vCPU, \d[\d.,]*\s\w+(,|$)")

Edits = tuple[tuple[str, Any], ...]
"""The fields of a VM's group that the user has changed, with their values."""


class GroupProfile(NamedTuple):
    """The fields that the VMs of one group share, apart from the disk size."""

    kind: str
    vcpus: int
    memory: int
    software: tuple[str, ...]
    disks_only: bool
    site: str | None
    edits: Edits = ()

    @property
    def size(self) -> tuple[object, ...]:
        """The fields that describe the machine itself."""
        return self.kind, self.vcpus, self.memory, self.software


class Grouping(NamedTuple):
    """The groups, and those of their disk sizes that are averages."""

    groups: tuple[GuestGroup, ...]
    average_disks: tuple[int, ...]


_VmsByGroup = dict[tuple[GroupProfile, int], list[SourceVm]]


def profile_of(vm: PlannedVm, site: str | None, edits: Edits = ()) -> GroupProfile:
    """Return the fields that the import gives a VM's group, overridden by the user's edits."""
    profile = GroupProfile(vm.source.kind, vm.vcpus, vm.memory, _software(vm.source.system), vm.disks_only, site)
    if not edits:
        return profile
    own = {name: value for name, value in edits if name in GroupProfile._fields}
    return profile._replace(**own, edits=tuple(edit for edit in edits if edit[0] not in own))


@lru_cache(maxsize=1024)
def _software(system: str) -> tuple[str, ...]:
    return ("windows-server",) if is_windows_server(system) else ()


def vms_of_unique_size(inventory: StoredInventory, *, is_averaged: bool) -> set[str]:
    """Return the VMs that give their name to their group; no import choice singles out others."""
    by_size: dict[tuple[object, ...], list[str]] = {}
    for vm in inventory.vms:
        disk = None if is_averaged else disk_size(vm, inventory.choices.storage)[0]
        by_size.setdefault((vm.kind, vm.vcpus, vm.memory, _software(vm.system), disk), []).append(vm.name)
    return {names[0] for names in by_size.values() if len(names) == 1}


def group_vms(
    vms: Iterable[tuple[PlannedVm, GroupProfile]], inventory: StoredInventory, language: Language
) -> Grouping:
    """Group VMs of equal size, preserving each VM's vCPUs and memory and the total disk size."""
    by_group: _VmsByGroup = {}
    for vm, profile in vms:
        by_group.setdefault((profile, dict(profile.edits).get("disk", vm.disk)), []).append(vm.source)
    is_averaged = len({(profile.size, disk) for profile, disk in by_group}) > MAX_GUEST_GROUPS
    if is_averaged:
        by_group = _average_disks(by_group)
    namer = _GroupNamer(
        [profile for profile, _ in by_group], vms_of_unique_size(inventory, is_averaged=is_averaged), language
    )
    groups = tuple(_build_group(profile, disk, members, namer) for (profile, disk), members in by_group.items())
    return Grouping(groups, tuple(sorted({disk for _, disk in by_group})) if is_averaged else ())


def _build_group(profile: GroupProfile, disk: int, members: Sequence[SourceVm], namer: _GroupNamer) -> GuestGroup:
    fields = profile._asdict() | {
        "name": namer.name(profile, disk, members),
        "count": len(members),
        "disk": disk,
        "measured": _average_usage(members),
        "members": tuple(vm.name for vm in members),
    }
    edits = dict(fields.pop("edits"))
    return GuestGroup.model_validate(fields | edits)


def _average_usage(vms: Sequence[SourceVm]) -> Measured | None:
    """Return the VMs' average usage, or None if none was measured; stopped VMs count like the others."""
    if not (samples := [vm.measured for vm in vms if vm.measured is not None]):
        return None
    busy = [sample.cpu_percent for sample in samples if sample.cpu_percent is not None]
    memory = [sample.memory for sample in samples if sample.memory]
    return Measured(
        cpu_percent=round_up_percent(sum(busy) / Fraction(len(busy))) if busy else None,
        memory=ceil_exact(Fraction(sum(memory), len(memory))) if memory else None,
        days=min((sample.days for sample in samples if sample.days is not None), default=None),
    )


def _average_disks(by_group: _VmsByGroup) -> _VmsByGroup:
    """Merge groups that differ only in disk size; the remainder is spread over some VMs, one byte each."""
    totals = Counter[GroupProfile]()
    by_profile: dict[GroupProfile, list[SourceVm]] = {}
    for (profile, disk), members in by_group.items():
        totals[profile] += disk * len(members)
        by_profile.setdefault(profile, []).extend(members)
    merged: _VmsByGroup = {}
    for profile, members in by_profile.items():
        average, remainder = divmod(totals[profile], len(members))
        if remainder:
            merged[profile, average + 1] = members[:remainder]
        merged[profile, average] = members[remainder:]
    return merged


class _GroupNamer:
    """Names a group after its only VM, or by its size and by what tells it from similar groups."""

    def __init__(self, profiles: Sequence[GroupProfile], unique_vms: set[str], language: Language) -> None:
        self._language, self._unique_vms = language, unique_vms
        self._groups_of_profile = Counter(profiles)
        self._sizes = {profile.size for profile in profiles}

    def name(self, profile: GroupProfile, disk: int, members: Sequence[SourceVm]) -> str:
        if len(members) == 1 and members[0].name in self._unique_vms:
            return members[0].name
        text = Text("{vcpus} vCPU, {memory:size}", vcpus=profile.vcpus, memory=profile.memory)
        if self._groups_of_profile[profile] > 1:
            text = Text("{size}, {disk:size} disk", size=text, disk=disk)
        if "windows-server" in profile.software and profile._replace(software=()).size in self._sizes:
            text = Text("{size}, Windows Server", size=text)
        if profile.disks_only:
            text = Text("{size}, powered off", size=text)
        return text.render(self._language)
