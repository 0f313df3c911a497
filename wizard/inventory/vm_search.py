"""Find imported VMs by their name or details, and the rows of the workload that they belong to."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import SourceVm, StoredInventory
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


class ListedVm(NamedTuple):
    """An imported VM and the index of its group; None if it is not planned."""

    vm: SourceVm
    row: int | None


class VmSearch:
    """Keeps the searchable text of the VMs from one keystroke to the next."""

    def __init__(self) -> None:
        self._cached: tuple[tuple[SourceVm, ...], dict[str, str]] = ((), {})

    def find(self, project: Project, words: Sequence[str], rows: Collection[int]) -> list[ListedVm]:
        """Return the VMs that contain all the lower-case words and, if ``rows`` has any, belong to one of those."""
        groups = project.workload.groups
        texts = self._texts(project)
        row_of = {name: row for row, group in enumerate(groups) for name in group.members[: group.count]}
        vms: Sequence[SourceVm] = project.inventory.vms if project.inventory else ()
        for word in words:
            vms = [vm for vm in vms if word in texts[vm.name]]
        return [ListedVm(vm, row_of.get(vm.name)) for vm in vms if not rows or row_of.get(vm.name) in rows]

    def members_text(self, project: Project, group: GuestGroup) -> str:
        """Return the searchable text of all VMs of a group."""
        texts = self._texts(project)
        return "\n".join(texts.get(name, name) for name in group.members)

    def _texts(self, project: Project) -> dict[str, str]:
        vms = project.inventory.vms if project.inventory else ()
        cached = self._cached
        if cached[0] is not vms:
            texts = {
                vm.name: " ".join(
                    (vm.name, vm.system, *vm.location, vm.host, *vm.networks, vm.firmware or "")
                ).casefold()
                for vm in vms
            }
            cached = self._cached = (vms, texts)
        return cached[1]


def matching_vm_names(inventory: StoredInventory, patterns: Sequence[str]) -> set[str]:
    """Return the VMs with one of these names, ignoring case; ``*`` and ``?`` are wildcards.

    Raises
    ------
    InputFault
        If a name matches no VM.
    """
    names: set[str] = set()
    for pattern in patterns:
        wanted = pattern.casefold().replace("[", "[[]")
        if not (found := {vm.name for vm in inventory.vms if fnmatchcase(vm.name.casefold(), wanted)}):
            raise InputFault(Text("no imported VM is named “{name}”", name=pattern[:80]))
        names |= found
    return names
