"""Group planned VMs of equal size into the rows of the workload."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable, Sequence
from fractions import Fraction
from typing import Any, Final, NamedTuple

from wizard.inventory.places import Place
from wizard.model.imported.guest_software import software_of
from wizard.model.imported.measured import round_up_hundredths, weakest_statistic
from wizard.model.imported.planned_vms import PlannedVm, disk_size
from wizard.model.inputs.stored_inventory import SourceVm, StoredInventory
from wizard.model.inputs.workload import GuestGroup, Measured
from wizard.model.values.text import Language, Text
from wizard.model.values.units import ceil_div

MAX_GUEST_GROUPS: Final = 200
"""Above this many distinct sizes, disks of guests with equal vCPUs and memory are averaged for readability."""
AVERAGED_DISKS_NOTE: Final = Text(
    "more than {most:different size|different sizes}: disk space is averaged across VMs with the same "
    "vCPUs and memory; the total is exact",
    most=MAX_GUEST_GROUPS,
)
GENERATED_NAME: Final = re.compile(r"\d+ vCPU, \d[\d.,]*\s\w+(,|$)")
"""The start of a name that a group got from its size, such as “4 vCPU, 16 GiB”."""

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
    cluster: str | None
    stopped: bool
    keeps_memory: bool
    ha: bool | None
    apart: str | None
    row_name: str = ""
    list_row: int | None = None
    edits: Edits = ()
    load_class: Hashable = None
    """Keeps VMs apart whose measurements must not be averaged."""

    @property
    def size(self) -> tuple[object, ...]:
        """The fields that describe the machine itself."""
        return self.kind, self.vcpus, self.memory, self.software


class Grouping(NamedTuple):
    """The groups, and those of their disk sizes that are averages."""

    groups: tuple[GuestGroup, ...]
    average_disks: tuple[int, ...]


_VmsByGroup = dict[tuple[GroupProfile, int], list[SourceVm]]


def profile_of(vm: PlannedVm, place: Place, edits: Edits = ()) -> GroupProfile:
    """Return the fields that the import gives a VM's group, overridden by the user's edits."""
    source = vm.source
    software = software_of(vm.source.system, vm.sql_edition)
    profile = GroupProfile(
        source.kind,
        vm.vcpus,
        vm.memory,
        software,
        vm.disks_only,
        place.site,
        place.cluster,
        source.is_stopped,
        source.keeps_memory,
        source.ha,
        vm.apart,
    )
    if not edits:
        return profile
    own = {name: value for name, value in edits if name in GroupProfile._fields}
    return profile._replace(**own, edits=tuple(edit for edit in edits if edit[0] not in own))


def vms_of_unique_size(inventory: StoredInventory, *, is_averaged: bool) -> set[str]:
    """Return the VMs that give their name to their group; no import choice singles out others."""
    by_size: dict[tuple[object, ...], list[str]] = {}
    for vm in inventory.vms:
        disk = None if is_averaged else disk_size(vm, inventory.choices.storage)[0]
        by_size.setdefault((vm.kind, vm.vcpus, vm.memory, software_of(vm.system), disk), []).append(vm.name)
    return {names[0] for names in by_size.values() if len(names) == 1}


def group_vms(
    vms: Sequence[tuple[PlannedVm, GroupProfile]],
    inventory: StoredInventory,
    language: Language,
    shrink: Callable[[int, int], int] | None,
) -> Grouping:
    """Group VMs of equal size, preserving each VM's vCPUs and memory and the total disk size.

    If VMs get less memory, ``shrink`` returns it for their allocated and used memory.
    """
    by_group: _VmsByGroup = {}
    keeps_rows = len({vm.source.row_name for vm, _ in vms}) <= MAX_GUEST_GROUPS
    # The marked rows of a long list come first.
    for vm, profile in sorted(vms, key=lambda pair: not pair[0].source.list_row):
        if vm.source.list_row:
            profile = profile._replace(list_row=vm.source.list_row, row_name=vm.source.row_name)
        elif keeps_rows and vm.source.row_name:
            profile = profile._replace(row_name=vm.source.row_name)
        if vm.source.measured is not None or vm.source.iops is not None or vm.source.network_mbps is not None:
            load_class = _load_class(vm.source, profile, shrink, is_exact=len(vms) <= MAX_GUEST_GROUPS)
            profile = GroupProfile._make((*profile[:-1], load_class))
        by_group.setdefault((profile, dict(profile.edits).get("disk", vm.disk)), []).append(vm.source)
    is_averaged = len({(profile.size, disk) for profile, disk in by_group if not profile.list_row}) > MAX_GUEST_GROUPS
    if is_averaged:
        by_group = _average_disks(by_group)
    namer = _GroupNamer(
        [profile._replace(load_class=None) for profile, _ in by_group],
        vms_of_unique_size(inventory, is_averaged=is_averaged),
        language,
    )
    groups = tuple(_build_group(profile, disk, members, namer) for (profile, disk), members in by_group.items())
    return Grouping(groups, tuple(sorted({disk for _, disk in by_group})) if is_averaged else ())


def _load_class(
    vm: SourceVm, profile: GroupProfile, shrink: Callable[[int, int], int] | None, *, is_exact: bool
) -> Hashable:
    """Return what was measured, the VM's smaller memory, and its rates or else their order of magnitude."""
    rates: Hashable = (vm.iops, vm.write_percent, vm.network_mbps)
    if not is_exact:
        rates = (_magnitude(vm.iops), vm.write_percent is None, _magnitude(vm.network_mbps))
    if vm.measured is None:
        return rates
    used = vm.measured.memory
    memory = shrink(profile.memory, used) if shrink and used and not profile.keeps_memory else bool(used)
    # Each kind of measurement gets its own reserve.
    measurement = vm.measured.statistic, vm.measured.days
    return rates, memory, vm.measured.cpu_percent is None, vm.measured.core_points is None, measurement


def _magnitude(rate: int | Fraction | None) -> int | None:
    return None if rate is None else len(str(int(rate)))


def average_rates(vms: Sequence[SourceVm]) -> dict[str, int | Fraction | None]:
    """Return the fields of a group that keep the total IOPS, writes and traffic of its VMs."""
    iops = [vm.iops for vm in vms if vm.iops is not None]
    traffic = [vm.network_mbps for vm in vms if vm.network_mbps is not None]
    split_iops = sum(vm.iops or 0 for vm in vms if vm.write_percent is not None)
    weighted_shares = sum((vm.iops or 0) * vm.write_percent for vm in vms if vm.write_percent)
    return {
        "iops": _mean(iops) if iops else None,
        "write_percent": round(Fraction(weighted_shares, split_iops)) if split_iops else None,
        "network_mbps": round_up_hundredths(sum(traffic) / Fraction(len(traffic))) if traffic else None,
    }


def _build_group(profile: GroupProfile, disk: int, members: Sequence[SourceVm], namer: _GroupNamer) -> GuestGroup:
    fields: dict[str, Any] = profile._asdict() | {
        "name": namer.name(profile._replace(load_class=None), disk, members),
        "count": len(members),
        "disk": disk,
        "disk_used": _average_used_space(members, disk),
        **average_rates(members),
        "measured": _average_usage(members),
        "members": tuple(vm.name for vm in members),
    }
    del fields["load_class"], fields["row_name"], fields["list_row"]
    edits = dict(fields.pop("edits"))
    return GuestGroup.model_validate(fields | edits)


def _mean(values: Sequence[int]) -> int:
    return ceil_div(sum(values), len(values))


def _average_used_space(vms: Sequence[SourceVm], disk: int) -> int | None:
    """Return the VMs' average used space, or None if none states it; a VM that does not counts as full."""
    if not any(vm.used for vm in vms):
        return None
    sizes = [disk_size(vm, "disk")[0] or disk for vm in vms]
    return _mean([min(vm.used or size, size) for vm, size in zip(vms, sizes, strict=True)])


def _average_usage(vms: Sequence[SourceVm]) -> Measured | None:
    """Return the VMs' average usage, or None if none was measured."""
    if not (samples := [vm.measured for vm in vms if vm.measured is not None]):
        return None
    busy = [sample.cpu_percent for sample in samples if sample.cpu_percent is not None]
    memory = [sample.memory for sample in samples if sample.memory]
    return Measured(
        cpu_percent=round_up_hundredths(sum(busy) / Fraction(len(busy))) if busy else None,
        memory=_mean(memory) if memory else None,
        days=min((sample.days for sample in samples if sample.days is not None), default=None),
        statistic=weakest_statistic(sample.statistic for sample in samples),
        core_points=_mean_core_points(samples),
        from_hosts=all(sample.from_hosts for sample in samples),
    )


def _mean_core_points(samples: Sequence[Measured]) -> Fraction | None:
    first = samples[0].core_points
    if all(sample.core_points is first or sample.core_points == first for sample in samples):
        return first
    busy = sum(sample.cpu_percent or 0 for sample in samples)
    points = sum((sample.cpu_percent or 0) * (sample.core_points or 0) for sample in samples)
    return round_up_hundredths(Fraction(points) / busy) if busy else first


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
    """Names a group after its typed row or its only VM, or by its size and by what tells it from similar groups."""

    def __init__(self, profiles: Sequence[GroupProfile], unique_vms: set[str], language: Language) -> None:
        self._language = language
        self._unique_vms = unique_vms
        self._groups_of_profile = Counter(profiles)
        self._sizes = {profile.size for profile in profiles}

    def name(self, profile: GroupProfile, disk: int, members: Sequence[SourceVm]) -> str:
        if profile.row_name:
            return profile.row_name
        if profile.list_row or (len(members) == 1 and members[0].name in self._unique_vms):
            return members[0].name
        text = Text("{vcpus} vCPU, {memory:size}", vcpus=profile.vcpus, memory=profile.memory)
        if self._groups_of_profile[profile] > 1:
            text = Text("{size}, {disk:size} disk", size=text, disk=disk)
        if "windows-server" in profile.software and profile._replace(software=()).size in self._sizes:
            text = Text("{size}, Windows Server", size=text)
        if any(name.startswith("sql") for name in profile.software):
            text = Text("{size}, SQL Server", size=text)
        if profile.disks_only or profile.stopped:
            text = Text("{size}, powered off", size=text)
        return text.render(self._language)
