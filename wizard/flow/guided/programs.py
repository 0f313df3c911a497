"""Map the applications a non-expert selects to guest groups; each application comes in three sizes."""

from __future__ import annotations

from wizard.engine.demand.remembered import Remembered
from wizard.flow.guided.questions import SIZES, Program, survey
from wizard.flow.project.answers import changed
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Language
from wizard.model.units import sizes
from wizard.persistence.languages import LANGUAGES, language


def program_names(program: Program) -> tuple[str, ...]:
    """Return an application's name in every language; its guest group may use any of them."""
    return tuple(program.text.render(language(code)) for code in LANGUAGES)


_NAMED = Remembered[tuple[GuestGroup, ...], dict[str, GuestGroup]](maxsize=1)


def program_size(project: Project, program: Program) -> str | None:
    """Return an application's size, ``own`` if it was customised on the expert pages, or None if it is absent."""
    groups = project.workload.groups
    named = _NAMED.answer(groups, lambda: {one.name: one for one in reversed(groups)})
    group = next((named[name] for name in program_names(program) if name in named), None)
    if group is None:
        return None
    # Files from before guest GB meant GiB hold decimal sizes; still older files lack the storage requirement.
    for size in SIZES:
        decimal = GuestGroup.model_validate({"name": group.name, **program.sizes[size][1]})
        known = (program_group(program, size, group.name), decimal)
        if group in known or group in [one.model_copy(update={"storage": None}) for one in known]:
            return size
    return "own"


def program_group(program: Program, size: str, name: str) -> GuestGroup:
    """Return the guest group for an application, reading GB and TB as binary units."""
    values = program.sizes[size][1]
    (memory,), (disk,) = (sizes(values[field], binary=True) for field in ("memory", "disk"))
    return GuestGroup.model_validate({"name": name, **values, "memory": memory, "disk": disk})


def with_program(project: Project, program: Program, size: str | None, words: Language) -> Project:
    """Return the project with an application resized, or removed if ``size`` is None; other groups are kept."""
    groups, names, name = project.workload.groups, program_names(program), program.text.render(words)
    row = next((number for number, one in enumerate(groups) if one.name in names), len(groups))
    fresh = (program_group(program, size, name),) if size is not None else ()
    workload = changed(project.workload, groups=(*groups[:row], *fresh, *groups[row + 1 :]))
    unknown = tuple(path for path in project.unknown if path != "workload.groups")
    return changed(project, workload=workload, unknown=unknown)


def with_usual_programs(project: Project, words: Language) -> Project:
    """Add the applications typical of the organisation, and mark the workload as unknown."""
    usual = _usual_programs(project)
    there = {one.name for one in project.workload.groups}
    groups = [program_group(one, "medium", one.text.render(words)) for one in usual]
    fresh = [group for one, group in zip(usual, groups, strict=True) if there.isdisjoint(program_names(one))]
    workload = changed(project.workload, groups=(*project.workload.groups, *fresh))
    others = tuple(path for path in project.unknown if path != "workload.groups")
    return changed(project, workload=workload, unknown=(*others, "workload.groups"))


def assumed_programs(project: Project) -> set[str]:
    """Return the names of the default applications whose guest groups are still unmodified."""
    unchanged = (program for program in _usual_programs(project) if program_size(project, program) == "medium")
    return {name for program in unchanged for name in program_names(program)}


def _usual_programs(project: Project) -> list[Program]:
    kind = project.survey.get("organisation")
    return [program for program in survey().programs if program.assumed or kind in program.usual_for]
