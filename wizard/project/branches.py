"""The branches as the Sites step lists them: a line for each kind, with the VMs of one branch."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, Literal

from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Language
from wizard.project.site_layout import (
    branch_sites,
    default_site_ha,
    groups_at,
    new_branch,
    with_new_site_group,
    with_site_ha,
)

MAX_BRANCH_LINES: Final = 4
"""More kinds of branch share one line."""
BranchNames = tuple[str, ...]
"""The sites of one line."""


def branch_lines(project: Project) -> list[BranchNames]:
    """Return the sites of each line."""
    names = tuple(site.name for site in branch_sites(project))
    if len(names) > MAX_BRANCH_LINES:
        return [names]
    return [(name,) for name in names]


def site_rows(project: Project, names: BranchNames) -> list[int]:
    """Return the positions of some sites in the project's list."""
    return [row for row, site in enumerate(project.sites) if site.name in names]


def count_branches(project: Project, names: BranchNames) -> int:
    """Return how many branches some sites stand for."""
    return sum(site.count for site in project.sites if site.name in names)


def with_further_branch(project: Project, language: Language) -> Project:
    """Return the project with another kind of branch, which has no VMs yet."""
    return validated_copy(project, sites=(*project.sites, new_branch(project, language)))


def has_listed_vms(project: Project, name: str) -> bool:
    """Return whether a site's VMs do not fit on its line, because they were imported or take several rows."""
    groups = [project.workload.groups[row] for row in groups_at(project, name)]
    return len(groups) > 1 or any(group.members for group in groups)


def branch_vms(project: Project, name: str) -> GuestGroup | None:
    """Return the VMs on a site's line, if they have been entered."""
    rows = groups_at(project, name)
    return project.workload.groups[rows[0]] if rows else None


def with_branch_vms(project: Project, values: Mapping[str, Any], name: str, language: Language) -> Project:
    """Return the project with the number and the sizes of the VMs on a site's line."""
    rows = groups_at(project, name)
    if not rows:
        return with_new_site_group(project, name, values, language)
    return with_answers(project, {f"workload.groups.{rows[0]}.{field}": value for field, value in values.items()})


def restart_answer(project: Project, names: BranchNames) -> bool | Literal["mixed"]:
    """Return whether the VMs of some sites are to restart automatically."""
    answers = set()
    for row in site_rows(project, names):
        site = project.sites[row]
        default = default_site_ha(project, site)
        # VMs that are tied to their node count like the others, or the tick could never be completed and removed.
        stated = {project.workload.groups[number].ha for number in groups_at(project, site.name)} or {None}
        answers |= {default if ha is None else ha for ha in stated}
    if len(answers) > 1:
        return "mixed"
    return True in answers


def with_restart(project: Project, names: BranchNames, *, wanted: bool) -> Project:
    """Return the project with or without an automatic restart at some sites."""
    for row in site_rows(project, names):
        project = with_site_ha(project, row, ha=wanted)
    return project
