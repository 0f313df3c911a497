"""The names that Rackwright proposes for sites are printed, so they follow the language of the documents."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.inputs.project import Project
from wizard.model.values.text import Language, Text
from wizard.persistence import languages
from wizard.project.answers import rename_site, validated_copy

SITE_NAME = Text("Site {n}")
ROOM_NAME = Text("Room {n}")
_GROUP_NAME = Text("VMs at {site}")


def naming_language(project: Project) -> Language:
    """Return the language in which a new site is named."""
    return languages.language(project.customer.language)


def with_translated_default_names(before: Project, edited: Project) -> Project:
    """Return a project whose proposed names are in its language, if the edit has changed that language."""
    if before.customer.language == edited.customer.language or not edited.sites:
        return edited
    old = languages.language(before.customer.language)
    new = languages.language(edited.customer.language)
    translations = {name.render(old): name.render(new) for name in _proposed_names(len(edited.sites))}
    project = edited
    for row, site in enumerate(edited.sites):
        name = translations.get(site.name, site.name)
        if all(other.name != name for other in project.sites):
            project = rename_site(project, row, name)
        old_group = _GROUP_NAME.filled(site=site.name).render(old)
        project = _with_group_renamed(project, old_group, _GROUP_NAME.filled(site=project.sites[row].name).render(new))
    return project


def with_numbered_names(project: Project, old: Text, new: Text, language: Language) -> Project:
    """Return the project with one kind of proposed name in place of another, such as “Room 1” for “Site 1”."""
    for number in range(1, len(project.sites) + 1):
        names = [site.name for site in project.sites]
        was = old.filled(n=number).render(language)
        now = new.filled(n=number).render(language)
        if was in names and now not in names:
            project = rename_site(project, names.index(was), now)
    return project


def _proposed_names(sites: int) -> Iterator[Text]:
    yield from (Text("Headquarters"), Text("Standby site"), Text("Branch"))
    for number in range(1, sites + 1):
        yield from (SITE_NAME.filled(n=number), ROOM_NAME.filled(n=number), Text("Branch {n}", n=number))


def _with_group_renamed(project: Project, was: str, now: str) -> Project:
    groups = project.workload.groups
    if all(group.name != was for group in groups):
        return project
    renamed = tuple(validated_copy(group, name=now) if group.name == was else group for group in groups)
    return validated_copy(project, workload=validated_copy(project.workload, groups=renamed))
