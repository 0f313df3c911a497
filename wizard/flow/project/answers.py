"""Get, set and clear a project's answers by dotted path; rename and remove sites throughout a project."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from pydantic import BaseModel

from wizard.model.commercial import RunningCosts
from wizard.model.project import Availability, Backup, Keep, Project, SiteLink

_Model = TypeVar("_Model", bound=BaseModel)
_OPTIONAL_SECTIONS: dict[str, Callable[[], BaseModel]] = {
    "availability": Availability,
    "backup": Backup,
    "keep": Keep,
    "costs": RunningCosts,
}


def validated_copy(model: _Model, **changes: Any) -> _Model:
    """Return a revalidated copy of a frozen model with some fields changed.

    Raises
    ------
    pydantic.ValidationError
        If a new value is invalid.
    """
    fields = {name: getattr(model, name) for name in model.model_fields_set}
    return type(model).model_validate(fields | changes)


def get_answer(project: Project, path: str) -> Any:
    """Return the answer at a dotted path, such as ``availability.rpo_minutes`` or ``sites.0.name``."""
    value: Any = project
    for name in path.split("."):
        if value is None:
            return None
        value = value[int(name)] if isinstance(value, tuple) else getattr(value, name)
    return value


def is_answered(project: Project, path: str) -> bool:
    """Return whether the field at ``path`` is set explicitly rather than left at its default."""
    parent_path, _, name = path.rpartition(".")
    parent = get_answer(project, parent_path) if parent_path else project
    return parent is not None and name in parent.model_fields_set


def with_answer(project: Project, path: str, value: Any) -> Project:
    """Return the project with the answer at ``path`` replaced; None clears it.

    Raises
    ------
    pydantic.ValidationError
        If the answer is invalid.
    """
    result = _set_path(project, path.split("."), value)
    assert isinstance(result, Project)
    if path in result.unknown:
        # Setting an answer closes the open question.
        result = validated_copy(result, unknown=tuple(other for other in result.unknown if other != path))
    return result


def _set_path(parent: Any, names: list[str], value: Any) -> Any:
    name, *rest = names
    if isinstance(parent, tuple):
        row = int(name)
        return (*parent[:row], _set_path(parent[row], rest, value) if rest else value, *parent[row + 1 :])
    if not rest:
        return _unset_field(parent, name) if value is None else validated_copy(parent, **{name: value})
    child = getattr(parent, name)
    if child is None:
        child = _OPTIONAL_SECTIONS[name]()
    child = _set_path(child, rest, value)
    if name in _OPTIONAL_SECTIONS and not child.model_fields_set:
        # The section's last answer was cleared, so unset the section too.
        return _unset_field(parent, name)
    return validated_copy(parent, **{name: child})


def _unset_field(model: BaseModel, name: str) -> BaseModel:
    fields = {field: getattr(model, field) for field in model.model_fields_set if field != name}
    return type(model).model_validate(fields)


def rename_site(project: Project, row: int, name: str) -> Project:
    """Return the project with a site renamed, including all references to it."""
    old = project.sites[row].name
    site = validated_copy(project.sites[row], name=name)

    def renamed(end: str) -> str:
        return name if end == old else end

    return validated_copy(
        _reassign_servers(project, {old}, name),
        sites=(*project.sites[:row], site, *project.sites[row + 1 :]),
        site_links=tuple(
            validated_copy(link, between=(renamed(link.between[0]), renamed(link.between[1])))
            if old in link.between
            else link
            for link in project.site_links
        ),
        workload=validated_copy(
            project.workload,
            groups=tuple(
                validated_copy(group, site=name) if group.site == old else group for group in project.workload.groups
            ),
        ),
    )


def remove_sites(project: Project, rows: set[int]) -> Project:
    """Return the project without the given sites and their links; their guests are no longer tied to a site."""
    removed = {project.sites[row].name for row in rows}
    groups = tuple(
        validated_copy(group, site=None) if group.site in removed else group for group in project.workload.groups
    )
    return validated_copy(
        _reassign_servers(project, removed, None),
        sites=tuple(site for site in project.sites if site.name not in removed),
        site_links=tuple(link for link in project.site_links if not removed.intersection(link.between)),
        workload=validated_copy(project.workload, groups=groups),
    )


def _reassign_servers(project: Project, sites: set[str], new_site: str | None) -> Project:
    servers = tuple(
        validated_copy(server, site=new_site) if server.site in sites else server for server in project.existing.servers
    )
    if servers == project.existing.servers:
        return project
    return project.model_copy(update={"existing": validated_copy(project.existing, servers=servers)})


def propose_site_link(project: Project) -> SiteLink | None:
    """Return a link between the first two sites that are not linked yet."""
    linked = {frozenset(link.between) for link in project.site_links}
    names = [site.name for site in project.sites]
    for index, first in enumerate(names):
        for second in names[index + 1 :]:
            if frozenset((first, second)) not in linked:
                return SiteLink(between=(first, second))
    return None
