"""Find the sizes in a project that were probably entered in the wrong unit."""

from __future__ import annotations

from typing import Final, Literal, NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text, VmNames
from wizard.model.values.units import KIB, MB

SizeField = Literal["memory", "disk"]
SIZE_DOUBT_RULES: Final = (
    "workload.memory_minimum",
    "workload.memory_maximum",
    "workload.disk_minimum",
    "workload.memory_unit",
)
_LIMIT_RULES: Final = {
    "memory": ("workload.memory_minimum", "workload.memory_maximum"),
    "disk": ("workload.disk_minimum", "workload.disk_maximum"),
}


class SizeDoubts(NamedTuple):
    """The doubtful sizes of a project [bytes]; None where there is no doubt."""

    tiny_memory: int | None = None
    tiny_average_disk: int | None = None
    decimal_memory: int | None = None
    huge_vm: GuestGroup | None = None
    """The first group whose memory was probably typed in MiB without the unit."""


NO_SIZE_DOUBTS: Final = SizeDoubts()


def likelier_total(field: SizeField, total: int, guests: int, rules: Rulebook) -> int | None:
    """Return a total [bytes] in the next larger or smaller unit if it is implausible for this many guests."""
    minimum_rule, maximum_rule = _LIMIT_RULES[field]
    minimum = rules.whole(minimum_rule)
    maximum = rules.whole(maximum_rule)
    if 0 < total < guests * minimum:
        return total * KIB
    return total // KIB if total > guests * maximum else None


def find_size_doubts(project: Project, rules: Rulebook) -> SizeDoubts:
    """Return the doubts about typed sizes. An import has its own checks, and a container may well be tiny."""
    groups = project.workload.groups
    vms = [group for group in groups if not group.members and group.kind == "vm"]
    least_memory = min((group.memory for group in vms), default=0)
    vm_count = sum(group.count for group in vms)
    disk_bytes = sum(group.count * group.disk for group in vms)
    average_disk = disk_bytes // vm_count if vm_count else 0
    # Memory comes in binary units, so a size that is round only in MB was probably meant as one of them.
    binary_unit = rules.whole("workload.memory_unit")
    sizes = {group.memory for group in groups} | {server.memory for server in project.existing.servers}
    decimal_sizes = [size for size in sizes if size % MB == 0 and size % binary_unit != 0]
    return SizeDoubts(
        tiny_memory=least_memory if 0 < least_memory < rules.whole("workload.memory_minimum") else None,
        tiny_average_disk=average_disk if 0 < average_disk < rules.whole("workload.disk_minimum") else None,
        decimal_memory=max(decimal_sizes, default=None),
        huge_vm=find_huge_vm(project, rules),
    )


def find_huge_vm(project: Project, rules: Rulebook) -> GuestGroup | None:
    """Return the first typed group with implausibly much memory."""
    maximum = rules.whole("workload.memory_maximum")
    return next((group for group in project.workload.groups if group.memory > maximum and not group.members), None)


def likelier_memory(huge_vm: GuestGroup) -> int:
    """Return the memory of such a group in the next smaller unit [bytes]."""
    return huge_vm.memory // KIB


def question_memory(huge_vm: GuestGroup) -> Text:
    """Return the question about the unit of such a group's memory."""
    text = Text("{guest}: {size:size} of memory per VM is unusual. Did you mean {likelier:size}?")
    return text.filled(guest=VmNames((huge_vm.name,)), size=huge_vm.memory, likelier=likelier_memory(huge_vm))
