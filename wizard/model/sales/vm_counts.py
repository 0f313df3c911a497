"""How many VMs an offer covers."""

from __future__ import annotations

from typing import NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.sales.offer import Offer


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
