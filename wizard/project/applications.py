"""Map typical applications to guest groups; each application comes in three sizes."""

from __future__ import annotations

from collections.abc import Mapping

from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.text import Language
from wizard.model.values.units import parse_size_input
from wizard.persistence.languages import LANGUAGES, language
from wizard.project.answers import validated_copy
from wizard.project.presets import APPLICATION_SIZES, Application, load_presets


def application_names(app: Application) -> tuple[str, ...]:
    """Return an application's names, also earlier ones, in every language; its guest group may use any of them."""
    return (*(app.text.render(language(code)) for code in LANGUAGES), *app.stored_as)


_GROUPS_BY_NAME = EqualityCache[tuple[GuestGroup, ...], dict[str, GuestGroup]](maxsize=1)


def application_size(project: Project, app: Application) -> str | None:
    """Return an application's size, ``own`` if it was customised on the expert pages, or None if it is absent."""
    groups = project.workload.groups
    by_name = _GROUPS_BY_NAME.get_or_compute(groups, lambda: {group.name: group for group in reversed(groups)})
    group = next((by_name[name] for name in application_names(app) if name in by_name), None)
    if group is None:
        return None
    # Files from before guest GB meant GiB hold decimal sizes; still older files lack the storage requirement.
    for size in APPLICATION_SIZES:
        _, values = app.sizes[size]
        decimal = GuestGroup.model_validate({"name": group.name, **values})
        presets = (application_group(app, size, group.name), decimal)
        if group in presets or group in [preset.model_copy(update={"storage": None}) for preset in presets]:
            return size
    return "own"


def application_group(app: Application, size: str, name: str) -> GuestGroup:
    """Return the guest group for an application, reading GB and TB as binary units."""
    _, values = app.sizes[size]
    (memory,) = parse_size_input(values["memory"], binary=True)
    (disk,) = parse_size_input(values["disk"], binary=True)
    return GuestGroup.model_validate({"name": name, **values, "memory": memory, "disk": disk})


def with_default_applications(project: Project, locale: Language, size: str = "medium") -> Project:
    """Add the applications that we assume, in place of those assumed so far, and mark the workload as unknown."""
    assumed = assumed_application_names(project)
    kept = [group for group in project.workload.groups if group.name not in assumed]
    names = {group.name for group in kept}
    missing = (app for app in _default_applications(project) if names.isdisjoint(application_names(app)))
    added = [application_group(app, size, app.text.render(locale)) for app in missing]
    workload = validated_copy(project.workload, groups=(*kept, *added))
    others = tuple(path for path in project.unknown if path != "workload.groups")
    return validated_copy(project, workload=workload, unknown=(*others, "workload.groups"))


def staff_size(project: Project) -> str | None:
    """Return the size for which all default applications are assumed, if they are."""
    sizes = {application_size(project, app) for app in _default_applications(project)}
    return next((size for size in staff_limits() if sizes == {size}), None)


def staff_limits() -> Mapping[str, int]:
    """Return up to how many staff we assume each size of the default applications."""
    return dict(load_presets().totals["staff"])


def assumed_application_names(project: Project) -> set[str]:
    """Return the names of the default applications whose guest groups are still unmodified."""
    size = staff_size(project) or "medium"
    unchanged = (app for app in _default_applications(project) if application_size(project, app) == size)
    return {name for app in unchanged for name in application_names(app)}


def preset_groups(project: Project) -> list[GuestGroup]:
    """Return the groups of default applications that still have a size which we assume."""
    unchanged = (app for app in _default_applications(project) if application_size(project, app) in staff_limits())
    names = {name for app in unchanged for name in application_names(app)}
    return [group for group in project.workload.groups if group.name in names]


def _default_applications(project: Project) -> list[Application]:
    kind = project.survey.get("organisation")
    return [app for app in load_presets().applications if app.universal or kind in app.typical_for]
