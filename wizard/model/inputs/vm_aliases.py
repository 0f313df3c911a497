"""Neutral aliases for imported VM names, which the project in a customer's file has unless the VM list is attached."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from itertools import count

from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import Workload
from wizard.model.values.text import VM_ALIAS


def imported_names(project: Project) -> set[str]:
    """Return the VM names that came from an import; any other group name is the user's own text."""
    names = {vm.name for vm in project.inventory.vms} if project.inventory else set()
    names.update(*(group.members for group in project.workload.groups))
    names.update(*(obstacle.guests for obstacle in project.workload.obstacles))
    return names - row_names(project)


def row_names(project: Project) -> set[str]:
    """Return the names that someone has typed for the rows of an imported list."""
    return {vm.row_name for vm in project.inventory.vms} if project.inventory else set()


def vm_aliases(workload: Workload, imported: Collection[str]) -> dict[str, str]:
    """Return an alias for each imported name that a group or an obstacle has, numbered in their order.

    Aliases are kept, so a project that was opened from a customer's PDF gives the same files again.
    """
    if not imported:
        return {}
    names = dict.fromkeys(group.name for group in workload.groups)
    names |= dict.fromkeys(name for obstacle in workload.obstacles for name in obstacle.guests)
    unused = (alias for number in count(1) if (alias := f"VM #{number}") not in names)
    return {name: next(unused) for name in names if name and name in imported and not VM_ALIAS.fullmatch(name)}


def with_vm_aliases(workload: Workload, aliases: Mapping[str, str]) -> Workload:
    """Return the workload with aliases in the names of its groups and in its obstacles."""
    if not aliases:
        return workload
    groups = tuple(
        group.model_copy(update={"name": aliases[group.name]}) if group.name in aliases else group
        for group in workload.groups
    )
    obstacles = tuple(
        obstacle.model_copy(update={"guests": tuple(aliases.get(name, name) for name in obstacle.guests)})
        for obstacle in workload.obstacles
    )
    return workload.model_copy(update={"groups": groups, "obstacles": obstacles})
