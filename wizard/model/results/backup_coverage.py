"""What every view says about the VMs that are left out of the backup."""

from __future__ import annotations

from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.standby import Standby
from wizard.model.values.text import Text


def describe_vms_without_backup(count: int) -> Text | None:
    """Return how many VMs have no backup, and what that means; None if all have one."""
    if not count:
        return None
    return Text("{n:VM has|VMs have} no backup and cannot be restored after a loss of data.", n=count)


def can_take_over(group: GuestGroup, standby: Standby | None) -> bool:
    """Return whether a group is meant for the standby site, and has a backup if that site restores from backups."""
    needs_backup = standby is not None and standby.needs_backups
    return group.standby and (group.backup or not needs_backup)


def full_restore_title(is_partial: bool) -> Text:
    """Name the restore of everything that is backed up."""
    return Text("Restore of all backed-up VMs") if is_partial else Text("Restore of all VMs")


def largest_restore_title(is_partial: bool) -> Text:
    """Name the restore of the largest VM that is backed up."""
    return Text("Restore of the largest backed-up VM") if is_partial else Text("Restore of the largest VM")
