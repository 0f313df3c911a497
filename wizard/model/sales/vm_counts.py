"""How many VMs an offer covers."""

from __future__ import annotations

from typing import NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.site_phrases import ASSUMED_VMS_NAMES
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


class VmCounts(NamedTuple):
    """The numbers of VMs, counting every branch."""

    running: int
    powered_off: int
    """Only their disks are planned."""
    left_out: int
    """They are on the customer's list, but not planned."""


def vm_counts(offer: Offer) -> VmCounts:
    """Return the counts of the offer's VM table. An offer without that table gets them from its project."""
    scope = offer.work_scope
    if scope is not None:
        running = scope.count_vms("migrated", "planned")
        return VmCounts(running, scope.count_vms("disks-only"), scope.count_vms("left-out"))
    groups = with_site_settings_in_groups(offer.project).workload.groups
    running = sum(group.count for group in groups if not group.disks_only)
    powered_off = sum(group.count for group in groups if group.disks_only)
    return VmCounts(running, powered_off, count_left_out(offer.project))


def count_left_out(project: Project) -> int:
    """Return how many VMs of an imported list are not planned, unless the project no longer uses that list."""
    if project.inventory is None or not project.uses_inventory:
        return 0
    return project.inventory.count_left_out(project.workload.groups)


def assumed_branch_group(project: Project) -> GuestGroup | None:
    """Return the VMs that were assumed for a number of branches, until the user gives them a name."""
    groups = (group for group in project.workload.groups if group.site and group.name in ASSUMED_VMS_NAMES)
    return next(groups, None)


def describe_assumed_branches(project: Project) -> Text | None:
    """Return that assumption with its sizes."""
    group = assumed_branch_group(project)
    if group is None:
        return None
    text = Text(
        "At each branch, we assume {n:VM|VMs} with {vcpus:vCPU|vCPUs}, {memory:size} of memory and {disk:size} of "
        "disk each. Check this before ordering."
    )
    return text.filled(n=group.count, vcpus=group.vcpus, memory=group.memory, disk=group.disk)
