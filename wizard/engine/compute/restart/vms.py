"""Today's guests one by one, with the properties that decide where each can run."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import count
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.grown_demand import is_restarted_by_ha
from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.qemu_memory import memory_overhead
from wizard.engine.requirements.storage_media import classify_by_medium
from wizard.model.inputs.workload import GpuNeed, GuestGroup
from wizard.model.parts.node_group import StorageMedium
from wizard.model.values.rulebook import Rulebook


class Vm(NamedTuple):
    """A running guest."""

    name: str
    resource_id: str
    """Its name in HA, such as ``vm:100``."""
    memory_bytes: int
    """What it occupies on a node, including the overhead."""
    configured_bytes: int
    vcpus: int
    disk_bytes: int
    medium: StorageMedium
    restarts: bool
    """Whether HA or an administrator restarts it on another node."""
    apart: str | None
    site: str | None
    gpu: GpuNeed | None


def guest_names(groups: Sequence[GuestGroup]) -> Iterator[tuple[GuestGroup, list[str]]]:
    """Yield each group that runs with the names of its guests, numbering guests that share a name."""
    groups = [group for group in groups if not group.disks_only]
    name_counts = Counter[str]()
    seen = Counter[str]()
    for group in groups:
        name_counts[group.name] += group.count
    for group in groups:
        name = group.name or "VM"
        if name_counts[group.name] == 1:
            yield group, [name]
        else:
            first = seen[group.name] + 1
            yield group, [f"{name} {number}" for number in range(first, first + group.count)]
        seen[group.name] += group.count


def list_vms(
    groups: tuple[GuestGroup, ...],
    answers: Answers,
    rules: Rulebook,
    *,
    plans_failure: bool = True,
    ids: Sequence[int] | None = None,
) -> tuple[Vm, ...]:
    """Return the running guests of some groups. Without ``ids``, they are numbered as a handover proposes."""
    numbers = count(rules.whole("placement.first_id")) if ids is None else iter(ids)
    disk_groups = classify_by_medium(summarise_guests(groups), rules).disk.groups
    on_hard_disks = {id(group) for group in disk_groups}
    overheads: dict[tuple[str, int], int] = {}
    vms = list[Vm]()
    for group, names in with_checkpoints(guest_names(groups)):
        overhead_key = (group.kind, group.vcpus)
        if overhead_key not in overheads:
            overheads[overhead_key] = memory_overhead(group, rules)
        prefix = "ct" if group.kind == "container" else "vm"
        medium: StorageMedium = "disk" if id(group) in on_hard_disks else "flash"
        restarts = answers.restarts_manually or (plans_failure and is_restarted_by_ha(group, answers))
        for name in names:
            vm = Vm(
                name=name,
                resource_id=f"{prefix}:{next(numbers)}",
                memory_bytes=group.memory + overheads[overhead_key],
                configured_bytes=group.memory,
                vcpus=group.vcpus,
                disk_bytes=group.disk,
                medium=medium,
                restarts=restarts,
                apart=group.apart,
                site=group.site,
                gpu=group.gpu,
            )
            vms.append(vm)
    return tuple(vms)
