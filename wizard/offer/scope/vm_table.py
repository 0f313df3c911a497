"""Sort the VMs of an offer by what becomes of them, with equal VMs in one row."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final, NamedTuple, get_args

from wizard.model.imported.planned_vms import disk_size
from wizard.model.imported.vm_proposals import answer_for_kind
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, default_site_name, with_main_clusters
from wizard.model.inputs.stored_inventory import SourceVm, StoredInventory
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import join_texts
from wizard.model.parts.standby import Standby
from wizard.model.results.backup_coverage import can_take_over
from wizard.model.sales.offer import Offer
from wizard.model.sales.vm_counts import count_left_out
from wizard.model.sales.work_scope import VmFate, VmRow, VmSection
from wizard.model.values.text import Text

_MAX_NAMES_PER_ROW: Final = 8
"""Further equal VMs get another row, so that a cell stays readable and is never cut off."""
_FATE_TITLES: Final[dict[VmFate, Text]] = {
    "left-out": Text("Not migrated"),
    "disks-only": Text("Disks only: these VMs stay powered off"),
    "migrated": Text("Migrated"),
    "planned": Text("Planned"),
}
_REASONS_TO_LEAVE_OUT: Final = {
    "replica": Text("Replica of another VM"),
    "appliance": Text("Serves only the old platform"),
    "backup-server": Text("Existing backup server"),
}
_POWERED_OFF: Final = Text("Powered off today")
_ADDED: Final = Text("Added to your list")
_ESTIMATED: Final = Text("Estimated size")


class _Place(NamedTuple):
    """What the VMs of one section share. ``site`` and ``has_failover`` are None where they tell nothing apart."""

    fate: VmFate
    site: str | None = None
    has_failover: bool | None = None


class _Profile(NamedTuple):
    """What the VMs of one row share."""

    vcpus: int | None
    memory: int | None
    disk: int | None
    remarks: tuple[Text, ...]

    def row(self, names: Iterable[str], count: int) -> VmRow:
        remark = join_texts(self.remarks, " · ") if self.remarks else None
        return VmRow(tuple(names), count, self.vcpus, self.memory, self.disk, remark)


class _SectionRows:
    """Collects the rows of one section."""

    def __init__(self) -> None:
        self._groups: list[VmRow] = []
        self._names: defaultdict[_Profile, list[str]] = defaultdict(list)

    def add_vms(self, names: Sequence[str], profile: _Profile) -> None:
        """Add single VMs, which share their rows with equal ones."""
        if names:
            self._names[profile] += names

    def add_group(self, name: str, count: int, profile: _Profile) -> None:
        """Add VMs that have only a common name. They keep their own row, which says how many they are."""
        if name and count == 1:
            self.add_vms([name], profile)
        else:
            self._groups.append(profile.row([name] if name else [], count))

    def section(self, fate: VmFate, title: Text) -> VmSection:
        """Return the rows in alphabetical order, with their totals."""
        rows = list(self._groups)
        for profile, names in self._names.items():
            names.sort(key=str.casefold)
            for start in range(0, len(names), _MAX_NAMES_PER_ROW):
                shared = names[start : start + _MAX_NAMES_PER_ROW]
                rows.append(profile.row(shared, len(shared)))
        rows.sort(key=lambda row: row.names[0].casefold() if row.names else "")
        count = sum(row.count for row in rows)
        return VmSection(
            fate, title, count, _total(rows, "vcpus"), _total(rows, "memory"), _total(rows, "disk"), tuple(rows)
        )


def _total(rows: Sequence[VmRow], figure: str) -> int | None:
    """Return the sum of a size over all VMs. It is unknown if one of them lacks that size."""
    total = 0
    for row in rows:
        size: int | None = getattr(row, figure)
        if size is None:
            return None
        total += row.count * size
    return total


def vm_sections(offer: Offer, migrated_sites: Collection[str | None]) -> tuple[VmSection, ...]:
    """Return the sections of the VM table, the exceptions first.

    ``offer`` must still have the vendor's project. ``migrated_sites`` are the values of ``GuestGroup.site`` whose VMs
    a sold service migrates.
    """
    project = with_main_clusters(offer.project)
    sections = [*_left_out_sections(project), *_planned_sections(project, offer.design.standby, migrated_sites)]
    if project.offer.list_vms_by_name and not _has_lost_names(project):
        return tuple(sections)
    return tuple(replace(section, rows=()) for section in sections)


def _has_lost_names(project: Project) -> bool:
    """Return whether the project comes from a customer's PDF, which has aliases in place of the imported names."""
    if project.inventory is None or project.inventory.vms:
        return False
    return not any(group.members for group in project.workload.groups)


def _left_out_sections(project: Project) -> Iterator[VmSection]:
    count = count_left_out(project)
    inventory = project.inventory
    if inventory is None or not count:
        return
    title = _FATE_TITLES["left-out"]
    if not inventory.vms:
        yield VmSection("left-out", title, count)
        return
    planned = {name for group in project.workload.groups for name in group.members[: group.count]}
    rows = _SectionRows()
    for vm in inventory.vms:
        if vm.name not in planned:
            disk, _ = disk_size(vm, inventory.choices.storage)
            rows.add_vms([vm.name], _Profile(vm.vcpus, vm.memory, disk, _reason_to_leave_out(vm, inventory)))
    yield rows.section("left-out", title)


def _reason_to_leave_out(vm: SourceVm, inventory: StoredInventory) -> tuple[Text, ...]:
    # What a VM looks like is only a guess, until the seller has left out all VMs of that kind.
    if vm.looks_like in _REASONS_TO_LEAVE_OUT and answer_for_kind(vm, inventory.choices) == "exclude":
        return (_REASONS_TO_LEAVE_OUT[vm.looks_like],)
    return (_POWERED_OFF,) if vm.is_stopped else ()


def _planned_sections(
    project: Project, standby: Standby | None, migrated_sites: Collection[str | None]
) -> Iterator[VmSection]:
    groups = project.workload.groups
    default_site = default_site_name(project)
    has_several_sites = len({group.site or default_site for group in groups}) > 1
    group_rows = _GroupRows(project)
    by_place: defaultdict[_Place, _SectionRows] = defaultdict(_SectionRows)
    for group in groups:
        site = group.site or default_site
        branches = branch_count(project, site)
        place = _Place("disks-only")
        if not group.disks_only:
            place = _Place("migrated" if group.site in migrated_sites else "planned")
            if has_several_sites or standby is not None or branches > 1:
                place = place._replace(site=site)
            if standby is not None:
                place = place._replace(has_failover=site != standby.site and can_take_over(group, standby))
        group_rows.add(group, branches, by_place[place])

    site_order: dict[str | None, int] = {site.name: number for number, site in enumerate(project.sites)}

    def table_order(place: _Place) -> tuple[int, int, bool]:
        return get_args(VmFate).index(place.fate), site_order.get(place.site, 0), not place.has_failover

    for place in sorted(by_place, key=table_order):
        title = _section_title(place, project, standby, names_fate=bool(migrated_sites))
        yield by_place[place].section(place.fate, title)


def _section_title(place: _Place, project: Project, standby: Standby | None, *, names_fate: bool) -> Text:
    if place.site is None:
        return _FATE_TITLES[place.fate]
    title = Text("{name}", name=place.site)
    branches = branch_count(project, place.site)
    if branches > 1:
        title = Text("{name}, {n:site|sites}", name=place.site, n=branches)
    if standby is not None and standby.site is None:
        mutual = Text("{site}, with failover to another site")
        if not place.has_failover:
            mutual = Text("{site}, without failover to another site")
        title = mutual.filled(site=title)
    elif standby is not None and place.has_failover:
        title = Text("{site}, with failover to the standby site", site=title)
    elif standby is not None and place.site != standby.site:
        title = Text("{site}, without failover to the standby site", site=title)
    if names_fate:
        return Text("{fate}: {place}", fate=_FATE_TITLES[place.fate], place=title)
    return title


class _GroupRows:
    """Turns the groups of a project into rows, with the names of the imported VMs in them."""

    def __init__(self, project: Project) -> None:
        inventory = project.inventory
        if inventory is None or not project.uses_inventory:
            inventory = StoredInventory()
        self._has_list = bool(inventory.vms)
        self._counted_row_members = {vm.name for vm in inventory.vms if vm.row_name}
        self._estimated = inventory.estimated_names(project.workload.groups)
        self._average_disks = frozenset(inventory.average_disks)

    def add(self, group: GuestGroup, branches: int, rows: _SectionRows) -> None:
        """Add the VMs that a group has in all its identical branches."""
        members = group.members[: group.count]
        remarks = tuple(self._remarks(group, branches))

        def profile(*further: Text) -> _Profile:
            if group.disks_only:
                return _Profile(None, None, group.disk, (*remarks, *further))
            return _Profile(group.vcpus, group.memory, group.disk, (*remarks, *further))

        estimated = [name for name in members if name in self._estimated]
        # The VMs of a row with a count have no names of their own, and identical branches repeat theirs.
        if members and (members[0] in self._counted_row_members or branches > 1):
            rows.add_group(group.name, len(members) * branches, profile(_ESTIMATED) if estimated else profile())
        else:
            rows.add_vms([name for name in members if name not in self._estimated], profile())
            rows.add_vms(estimated, profile(_ESTIMATED))
        if added := group.count - len(members):
            # A group that is named after its only VM must not list that VM twice.
            name = "" if group.name in members else group.name
            rows.add_group(name, added * branches, profile(_ADDED) if self._has_list else profile())

    def _remarks(self, group: GuestGroup, branches: int) -> Iterator[Text]:
        if not group.backup:
            yield Text("No backup")
        if branches > 1:
            yield Text("{n} per branch", n=group.count)
        if group.cluster:
            yield Text("Cluster {n}", n=group.cluster)
        if group.apart and not group.disks_only:
            yield Text("On separate nodes: {label}", label=group.apart)
        if group.kind == "container":
            yield Text("Container")
        if any(name.startswith("sql-server") for name in group.software):
            yield Text("SQL Server")
        if group.members and group.disk in self._average_disks:
            yield Text("Average disk size")
