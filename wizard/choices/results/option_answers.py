"""The answers that belong to a stored design: its sites, and whatever sets it apart from the other designs."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.project import Availability, DesignAnswers, DesignOption, Project, Site, UnnamedDesign
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.configuration import Configuration
from wizard.project.answers import remove_sites
from wizard.project.site_layout import SITE_LOSS_PATH, SITE_TARGET_PATHS

StoredDesign = DesignOption | UnnamedDesign

_SITE_PATHS = (SITE_LOSS_PATH, *SITE_TARGET_PATHS)
_COMPARED_PATHS = (
    *(f"availability.{name}" for name in Availability.model_fields if f"availability.{name}" not in _SITE_PATHS),
    *(f"backup.{name}" for name in ("wanted", "product", "offsite", "tape", "removable", "s3", "keep", "own_network")),
)


def design_answers(project: Project) -> DesignAnswers:
    """Return the answers to store with a project's design."""
    main = default_site_name(project)
    further = (group for group in project.workload.groups if group.site not in (None, main))
    return DesignAnswers(
        sites=project.sites,
        site_links=project.site_links,
        site_groups=tuple(_unnamed(group, group.site) for group in further),
        availability=project.availability,
        backup=project.backup,
    )


def _unnamed(group: GuestGroup, site: str | None) -> GuestGroup:
    return group.model_copy(update={"name": "", "members": (), "site": site})


def _has_same_vms(group: GuestGroup, stored: GuestGroup) -> bool:
    return _unnamed(group, stored.site).model_copy(update={"standby": stored.standby}) == stored


def has_other_sites(project: Project, design: StoredDesign) -> bool:
    """Return whether selecting a design changes the project's sites."""
    if design.answers is None:
        return _with_sites_of_hardware(project, design.configuration) is not project
    return _site_roles(design.answers) != _site_roles(project)


def with_answers_of(project: Project, design: StoredDesign) -> Project:
    """Return the project with a design's sites, and with the answers in which the stored designs differ."""
    stored = design.answers
    if stored is None:
        return _with_sites_of_hardware(project, design.configuration)
    option_answers = [option.answers for option in project.options if option.answers is not None]
    paths = []
    for path in _COMPARED_PATHS:
        values = {_answer(answers, path) for answers in option_answers}
        if len(values) > 1:
            paths.append(path)
    if _site_roles(stored) != _site_roles(project):
        project = _with_sites(project, stored)
        paths += _SITE_PATHS
    changes = {path: _answer(stored, path) for path in paths if _answer(stored, path) != _answer(project, path)}
    return with_answers(project, changes)


def _site_roles(answers: DesignAnswers | Project) -> dict[str, str]:
    """Return the role of each site; nothing for a single one, which needs no name."""
    return {site.name: site.role for site in answers.sites} if len(answers.sites) > 1 else {}


def _answer(answers: DesignAnswers | Project, path: str) -> object:
    """Return a stated answer; None for the default."""
    section, name = path.split(".")
    if (model := getattr(answers, section)) is None:
        return None
    value = getattr(model, name)
    return None if value == type(model).model_fields[name].default else value


def _with_sites(project: Project, stored: DesignAnswers) -> Project:
    """Return the project with exactly the stored sites. Those that it still has keep today's settings."""
    names = {site.name for site in stored.sites}
    project = remove_sites(project, {row for row, site in enumerate(project.sites) if site.name not in names})
    today = {site.name: site for site in project.sites}
    same_role = {site.name for site in stored.sites if site.name in today and today[site.name].role == site.role}
    sites = tuple(today[site.name] if site.name in same_role else site for site in stored.sites)
    linked = {frozenset(link.between) for link in project.site_links}
    links = (*project.site_links, *(link for link in stored.site_links if frozenset(link.between) not in linked))
    groups = list(project.workload.groups)
    for returning in (group for group in stored.site_groups if group.site not in today):
        # The VMs of a removed site have moved to the main site, unless the user deleted them.
        rows = (row for row, group in enumerate(groups) if group.site is None and _has_same_vms(group, returning))
        if (row := max(rows, default=None)) is None:
            groups.append(returning.model_copy(update={"name": returning.site}))
        else:
            groups[row] = groups[row].model_copy(update={"site": returning.site})
    # The design's standby site was sized for the VMs that it covered then.
    for row, group in enumerate(groups):
        alike = (other for other in stored.site_groups if other.site == group.site and _has_same_vms(group, other))
        ticks = {other.standby for other in alike}
        if ticks and group.standby not in ticks:
            groups[row] = group.model_copy(update={"standby": not group.standby})
    workload = project.workload.model_copy(update={"groups": tuple(groups)})
    return validated_copy(project, sites=sites, site_links=links, workload=workload)


def _with_sites_of_hardware(project: Project, hardware: Configuration) -> Project:
    """Return the project with each site that some hardware stands at."""
    known = {site.name for site in project.sites}
    missing = [site for site in _sites_of(hardware) if site.name not in known]
    if not missing:
        return project
    return validated_copy(project, sites=(*project.sites, *missing))


def _sites_of(hardware: Configuration) -> Iterator[Site]:
    for number, cluster in enumerate(hardware.clusters):
        if cluster.rooms > 1:
            yield from (Site(name=room) for room in dict.fromkeys(group.site for group in cluster.groups) if room)
        elif cluster.replication is not None and cluster.site is not None:
            yield Site(name=cluster.site, role="standby")
        elif cluster.site and not cluster.name:
            yield Site(name=cluster.site, role="branch" if number else "data")
        if cluster.tie_breaker is not None and cluster.tie_breaker.site is not None:
            yield Site(name=cluster.tie_breaker.site, role="witness")
