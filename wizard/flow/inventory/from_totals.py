"""A workload that is known only by its totals, stored as a group of VMs of average size."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final

from pydantic import ValidationError

from wizard.flow.guided.programs import assumed_programs
from wizard.flow.guided.questions import survey
from wizard.flow.project.answers import changed
from wizard.model.faults import InputFault
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Language, Text
from wizard.model.units import GIB, MIB, TIB, count, parse_size
from wizard.persistence.faults import faults_of
from wizard.persistence.languages import LANGUAGES, language

_OF_SUMS: Final = Text("VMs of average size")
_GROUPS: Final = "workload.groups"
_STEPS: Final = {"vcpus": 1, "memory": MIB, "disk": MIB}
"""The step to which each figure of an average VM is rounded up."""


@dataclass(frozen=True, slots=True)
class Totals:
    """Totals over all guests, used when there is no VM list. None means unknown."""

    guests: int | None = None
    vcpus: int | None = None
    memory: int | None = None
    disk: int | None = None


def guests_assumed(project: Project) -> int | None:
    """Estimate the number of guests from the headcount; None if that is unknown too."""
    people = project.survey.get("people")
    return None if people is None else count(Fraction(int(people), int(survey().totals["people_per_server"])))


def _average_group(totals: Totals, listed: Sequence[GuestGroup], name: str) -> GuestGroup | None:
    """Return average VMs (rounded up) that make up the difference to the totals; None if none are needed."""
    if not totals.guests:
        raise InputFault(Text("Enter at least the count."))
    guests = totals.guests - sum(group.count for group in listed)
    stated = {field: total for field in _STEPS if (total := getattr(totals, field)) is not None}
    rest = {field: total - _sum(listed, field) for field, total in stated.items()}
    if not guests and not any(rest.values()):
        return None
    if listed and min(guests, *rest.values(), 1) <= 0:
        raise InputFault(
            Text(
                "The totals include the {n:server|servers} with {disk:size} of data already entered. Enter larger "
                "totals, or remove those servers.",
                n=totals.guests - guests,
                disk=_sum(listed, "disk"),
            )
        )
    each = {field: _per_guest(field, rest.get(field), guests) for field in _STEPS}
    try:
        return GuestGroup.model_validate({"name": name, "count": guests, **each})
    except ValidationError as error:
        raise InputFault(*faults_of(error, GuestGroup)) from None


def _sum(groups: Sequence[GuestGroup], field: str) -> int:
    return sum(group.count * int(getattr(group, field)) for group in groups)


def _per_guest(field: str, total: int | None, guests: int) -> int:
    if total is None:
        default = survey().totals[field]
        return int(default) if field == "vcpus" else parse_size(default)
    return count(Fraction(total, guests * _STEPS[field])) * _STEPS[field]


def totals_group(project: Project) -> GuestGroup | None:
    """Return the guest group created from totals, found by its name in any language."""
    names = {_OF_SUMS.render(language(code)) for code in LANGUAGES}
    return next((group for group in project.workload.groups if group.name in names), None)


def with_totals(project: Project, totals: Totals, words: Language) -> Project:
    """Return the project with a workload that adds up to the totals.

    VMs that the user entered stay and count towards them. Applications that were only assumed are replaced.

    Raises
    ------
    InputFault
        If the number of VMs is unknown, or the totals are below the VMs already entered.
    """
    before = totals_group(project)
    if before is None and totals == Totals():
        return project
    groups = [group for group in project.workload.groups if group is not before]
    if before is None and _GROUPS in project.unknown:
        assumed = assumed_programs(project)
        groups = [group for group in groups if group.name not in assumed]
    unknown = [path for path in project.unknown if path != _GROUPS]
    if totals != Totals():
        if totals.guests is None:
            totals = replace(totals, guests=guests_assumed(project))
            unknown.append(_GROUPS)
        if average := _average_group(totals, groups, _OF_SUMS.render(words)):
            sizes = {field: getattr(average, field) for field in ("count", *_STEPS)}
            groups.append(average if before is None else before.model_copy(update=sizes))
    return changed(project, workload=changed(project.workload, groups=tuple(groups)), unknown=tuple(unknown))


def keep_totals(before: Project, after: Project, words: Language) -> Project:
    """Reapply the earlier totals after the applications changed, if the totals still cover them."""
    try:
        return with_totals(after, totals_of(before), words)
    except InputFault:
        return after


def totals_of(project: Project) -> Totals:
    """Return the roundest totals that reproduce the workload; a field is None if the per-VM default applies."""
    average, groups = totals_group(project), project.workload.groups
    if average is None:
        return Totals()

    def total(field: str, *steps: int) -> int | None:
        each = getattr(average, field)
        if each == _per_guest(field, None, average.count):
            return None
        exact = _sum(groups, field)
        listed = exact - each * average.count
        rounded = (exact // step * step for step in steps)
        return next((value for value in rounded if _per_guest(field, value - listed, average.count) == each), exact)

    guests = None if _GROUPS in project.unknown else sum(group.count for group in groups)
    return Totals(guests, total("vcpus"), total("memory", TIB, GIB), total("disk", TIB, GIB))
