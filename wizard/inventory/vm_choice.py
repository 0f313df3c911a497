"""List, count and change the VMs that a standby site takes over, or that are backed up."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Literal, NamedTuple

from wizard.inventory.regrouping import with_inventory, with_own_rates
from wizard.inventory.vm_search import VmSearch
from wizard.model.imported.planned_vms import disk_size
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.mail_gateways import mail_gateway_vms
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, default_site_name
from wizard.model.inputs.stored_inventory import SourceVm, StoredInventory
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.standby import Standby, VmCoverage
from wizard.model.results.backup_coverage import can_take_over
from wizard.model.values.text import Language, Text
from wizard.project.site_layout import site_names

TickField = Literal["standby", "backup"]
"""The switch of a VM group that a tick sets."""
VmKey = str | int
"""The name of an imported VM, or the index of a workload row whose VMs share one tick."""


def standby_coverage(project: Project, standby: Standby | None = None) -> VmCoverage | None:
    """Return the counts that the offer states, even without a design; None if there is nothing to take over."""
    standby_sites = site_names(project, "standby")
    groups = project.workload.groups
    if not standby_sites or all(group.site in standby_sites for group in groups):
        return None
    covered = mail_gateway_vms(project)
    left_out = 0
    for group in groups:
        count = group.count * branch_count(project, group.site)
        if not can_take_over(group, standby):
            left_out += count
        elif group.site not in standby_sites:
            covered += count
    return VmCoverage(covered, left_out)


def backup_coverage(project: Project) -> VmCoverage:
    """Return how many VMs have a backup and how many are left out of it, counting every branch."""
    covered = mail_gateway_vms(project)
    left_out = 0
    for group in project.workload.groups:
        count = group.count * branch_count(project, group.site)
        if group.backup:
            covered += count
        else:
            left_out += count
    return VmCoverage(covered, left_out)


def describe_backup_coverage(coverage: VmCoverage) -> Text:
    """Return how many of the VMs are backed up."""
    total = coverage.covered + coverage.left_out
    if coverage.left_out or total == 1:
        return Text("The backup covers {n:number} of {total:VM|VMs}.", n=coverage.covered, total=total)
    return Text("The backup covers all {n:VM|VMs}.", n=total)


class VmEntry(NamedTuple):
    """The VMs behind one tick."""

    key: VmKey
    name: str
    site: str
    branches: int
    vms_each: int
    disk: int
    group: GuestGroup


def count_vms(entries: Iterable[VmEntry]) -> int:
    """Return the number of VMs in some entries, counting every branch."""
    return sum(entry.branches * entry.vms_each for entry in entries)


class TickList:
    """The VMs that can be ticked. Those that already run at the standby site are not listed for that site."""

    def __init__(self, project: Project, field: TickField = "standby") -> None:
        self.project = project
        self.field = field
        self.entries = sorted(_list_entries(project, field), key=_sort_key)
        self.left_out = frozenset(entry.key for entry in self.entries if not getattr(entry.group, field))
        self._search = VmSearch()

    def find(self, text: str) -> Sequence[VmEntry]:
        """Return the entries that have every word in their name or site, or else in the details of their import."""
        found: Sequence[VmEntry] = self.entries
        for word in text.casefold().split():
            # The details are not shown, so “erp” must not also find every VM with an Enterprise Linux.
            keys = {entry.key for entry in self.entries if word in f"{entry.name} {entry.site}".casefold()}
            if not keys:
                keys = self._find_in_details(word)
            found = [entry for entry in found if entry.key in keys]
        return found

    def _find_in_details(self, word: str) -> set[VmKey]:
        keys: set[VmKey] = set()
        for vm, row in self._search.find(self.project, [word], ()):
            if row is not None:
                keys.add(row if vm.list_row else vm.name)
        return keys

    def describe_ticks(self, left_out: Collection[VmKey]) -> Text:
        """Return how many VMs are ticked."""
        ticked = count_vms(entry for entry in self.entries if entry.key not in left_out)
        total = count_vms(self.entries)
        if not ticked:
            return Text("Tick at least one VM.")
        if ticked == 1:
            return Text("1 of {total:VM|VMs} is ticked.", total=total)
        return Text("{n:number} of {total:VM|VMs} are ticked.", n=ticked, total=total)

    def notes(self) -> Iterator[Text]:
        """Yield a sentence for each kind of VM that has no tick of its own."""
        has_rows = any(entry.vms_each > 1 for entry in self.entries)
        gateways = mail_gateway_vms(self.project)
        if self.field == "backup":
            if has_rows:
                yield Text("To back up only some VMs of a row, split the row under Workload.")
            if gateways:
                yield Text("The backup also covers {n:VM|VMs} for Mail Gateway.", n=gateways)
            return
        if has_rows:
            yield Text("To take over only some VMs of a row, split the row under Workload.")
        if gateways:
            yield Text("The standby site also takes over {n:VM|VMs} for Mail Gateway.", n=gateways)
        standby_sites = site_names(self.project, "standby")
        if any(group.site in standby_sites for group in self.project.workload.groups):
            yield Text("VMs that already run at the standby site are not listed.")


def _sort_key(entry: VmEntry) -> str:
    """Put whole rows first, in their own order. Single VMs follow by name, so that a split does not move them."""
    return entry.key.casefold() if isinstance(entry.key, str) else ""


def _list_entries(project: Project, field: TickField) -> Iterator[VmEntry]:
    inventory = project.inventory or StoredInventory()
    vms = inventory.vms_by_name()
    standby_sites = site_names(project, "standby")
    default_site = default_site_name(project) or ""
    for row, group in enumerate(project.workload.groups):
        if field == "standby" and group.site in standby_sites:
            continue
        site = group.site or default_site
        branches = branch_count(project, site)
        names = _single_vms(group, vms)
        is_averaged = group.disk in inventory.average_disks
        for name in names:
            disk = group.disk
            if is_averaged:
                own_disk, _ = disk_size(vms[name], inventory.choices.storage)
                disk = own_disk or disk
            yield VmEntry(name, name, site, branches, 1, disk, group)
        if group.count > len(names):
            yield VmEntry(row, group.name, site, branches, group.count - len(names), group.disk, group)


def _single_vms(group: GuestGroup, vms: Mapping[str, SourceVm]) -> list[str]:
    """Return the members that have a tick of their own. The row of a hand-kept list stays together."""
    return [name for name in group.members[: group.count] if name in vms and not vms[name].list_row]


def with_vms_left_out(
    project: Project, left_out: Collection[VmKey], language: Language, field: TickField = "standby"
) -> Project:
    """Return the project whose standby site or backup covers all VMs but these.

    An imported row is split if its VMs differ, and merges again once they agree.
    """
    inventory = project.inventory or StoredInventory()
    vms = inventory.vms_by_name()
    groups: list[GuestGroup] = []
    needs_regrouping = False
    for row, group in enumerate(project.workload.groups):
        names = _single_vms(group, vms)
        parts = list(_split_by_tick(group, row, names, left_out, field))
        if all(getattr(part, field) == getattr(group, field) for part in parts):
            groups.append(group)
        elif names:
            groups += with_own_rates(parts, group, vms)
            needs_regrouping = True
        else:
            groups += parts
    if tuple(groups) == project.workload.groups:
        return project
    changed = with_answer(project, "workload.groups", tuple(groups))
    return with_inventory(changed, inventory, language) if needs_regrouping else changed


def _split_by_tick(
    group: GuestGroup, row: int, names: Sequence[str], left_out: Collection[VmKey], field: TickField
) -> Iterator[GuestGroup]:
    if not names:
        yield group.model_copy(update={field: row not in left_out})
        return
    ticked = tuple(name for name in names if name not in left_out)
    unticked = tuple(name for name in names if name in left_out)
    for members, is_covered in ((ticked, True), (unticked, False)):
        if members:
            yield group.model_copy(update={"count": len(members), "members": members, field: is_covered})
    added = group.count - len(names)
    if added:  # The user has raised the count of an imported row.
        yield group.model_copy(update={"count": added, "members": (), field: row not in left_out})
