"""Leave the VMs of branches out of a standby site until the user ticks them: mirroring makes each branch a cluster.

A file's groups go to the standby site by default, so this is a rule for edits, and changes no stored project.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping

from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup


def branch_rows(project: Project) -> list[int]:
    """Return the rows of the groups at branches; none without a standby site."""
    if not any(site.role == "standby" for site in project.sites):
        return []
    branches = {site.name for site in project.sites if site.role == "branch"} - {project.main_site}
    return [row for row, group in enumerate(project.workload.groups) if group.site in branches]


def covers_branches(project: Project) -> bool:
    """Return whether the standby site takes over every VM of the branches."""
    return all(project.workload.groups[row].standby for row in branch_rows(project))


def with_branches_covered(project: Project, *, is_covered: bool) -> Project:
    """Return the project whose standby site takes over all VMs of the branches, or none."""
    return _with_standby(project, dict.fromkeys(branch_rows(project), is_covered))


def with_branch_defaults(before: Project, after: Project) -> Project:
    """Return an edited project that leaves out the VMs which are new at a branch, or whose standby site is new.

    VMs that move from a branch to the main site are covered again, like the others there.
    """
    old_groups = before.workload.groups
    groups = after.workload.groups
    if groups is old_groups and after.sites == before.sites:
        return after
    old_rows = set(branch_rows(before))
    rows = set(branch_rows(after))
    if not (old_rows or rows) or _selects_stored_design(before, after) or _keeps_vms_in_place(before, after):
        return after
    ticked = _identities(old_groups[row] for row in old_rows if old_groups[row].standby)
    left_out = _identities(old_groups[row] for row in old_rows if not old_groups[row].standby)
    changes = {}
    for row, group in enumerate(groups):
        # An edit of a row changes its name or its site, but not both.
        is_same_row = row in old_rows and len(groups) == len(old_groups) and _is_alike(old_groups[row], group)
        if row in rows and group.standby:
            if not is_same_row and ticked.isdisjoint(_identities([group])):
                changes[row] = False
        elif row not in rows and not group.standby:
            was_at_branch = is_same_row or not left_out.isdisjoint(group.members)
            if was_at_branch:
                changes[row] = True
    return _with_standby(after, changes)


def _keeps_vms_in_place(before: Project, after: Project) -> bool:
    """Return whether an edit neither adds nor moves a VM. Its ticks are then the user's, even if rows were split."""
    if after.sites != before.sites or before.inventory is None or after.inventory is None:
        return False
    is_same_import = after.inventory.file_notes is before.inventory.file_notes
    return is_same_import and _count_by_site(after) == _count_by_site(before)


def _count_by_site(project: Project) -> Counter[str | None]:
    counts = Counter[str | None]()
    for group in project.workload.groups:
        counts[group.site] += group.count
    return counts


def _is_alike(old: GuestGroup, new: GuestGroup) -> bool:
    if old.members and new.members:  # Imported rows are named by their size, so different ones can share a name.
        return not set(old.members).isdisjoint(new.members)
    return old.name == new.name or old.site == new.site


def _identities(groups: Iterable[GuestGroup]) -> set[Hashable]:
    """Return what finds VMs again after rows were added or regrouped: their own names, else their group's."""
    identities: set[Hashable] = set()
    for group in groups:
        identities.update(group.members or [(group.name, group.site)])
    return identities


def _selects_stored_design(before: Project, after: Project) -> bool:
    """Return whether an edit brings back the sites of an option, whose hardware was chosen for its own ticks."""
    if after.sites == before.sites:
        return False
    if any(design not in after.unnamed_designs for design in before.unnamed_designs):
        return True
    hardware = after.configuration
    return hardware != before.configuration and any(option.configuration == hardware for option in before.options)


def _with_standby(project: Project, by_row: Mapping[int, bool]) -> Project:
    if not by_row:
        return project
    groups = list(project.workload.groups)
    for row, is_covered in by_row.items():
        groups[row] = groups[row].model_copy(update={"standby": is_covered})
    return with_answer(project, "workload.groups", tuple(groups))
