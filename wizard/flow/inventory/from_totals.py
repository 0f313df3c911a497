"""A workload that is known only by its totals, stored as a group of VMs of average size."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final

from pydantic import ValidationError

from wizard.flow.guided.applications import assumed_application_names
from wizard.flow.guided.questions import load_questionnaire
from wizard.flow.project.answers import validated_copy
from wizard.flow.project.site_layout import main_site_name, site_names
from wizard.model.faults import InputFault
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Language, Text
from wizard.model.units import GIB, MIB, TIB, ceil_exact, parse_size
from wizard.persistence.faults import describe_validation_errors
from wizard.persistence.languages import LANGUAGES, language

_AVERAGE_GROUP_NAME: Final = Text("VMs of average size")
_GROUPS_PATH: Final = "workload.groups"
_ROUNDING_STEPS: Final = {"vcpus": 1, "memory": MIB, "disk": MIB}
"""The step to which each figure of an average VM is rounded up."""


@dataclass(frozen=True, slots=True)
class WorkloadTotals:
    """Totals over all guests, used when there is no VM list. None means unknown."""

    guests: int | None = None
    vcpus: int | None = None
    memory: int | None = None
    disk: int | None = None


def estimate_guest_count(project: Project) -> int | None:
    """Estimate the number of guests from the headcount; None if that is unknown too."""
    people = project.survey.get("people")
    return (
        None
        if people is None
        else ceil_exact(Fraction(int(people), int(load_questionnaire().totals["people_per_server"])))
    )


def _average_group(totals: WorkloadTotals, listed: Sequence[GuestGroup], name: str) -> GuestGroup | None:
    """Return average VMs (rounded up) that make up the difference to the totals; None if none are needed."""
    if not totals.guests:
        raise InputFault(Text("Enter at least the count."))
    guests = totals.guests - sum(group.count for group in listed)
    specified = {field: total for field in _ROUNDING_STEPS if (total := getattr(totals, field)) is not None}
    remainder = {field: total - _sum_field(listed, field) for field, total in specified.items()}
    if not guests and not any(remainder.values()):
        return None
    if listed and min(guests, *remainder.values(), 1) <= 0:
        raise InputFault(
            Text(
                "The totals include the {n:server|servers} with {disk:size} of data already entered. Enter larger "
                "totals, or remove those servers.",
                n=totals.guests - guests,
                disk=_sum_field(listed, "disk"),
            )
        )
    per_guest = {field: _average_per_guest(field, remainder.get(field), guests) for field in _ROUNDING_STEPS}
    try:
        return GuestGroup.model_validate({"name": name, "count": guests, **per_guest})
    except ValidationError as error:
        raise InputFault(*describe_validation_errors(error, GuestGroup)) from None


def _sum_field(groups: Sequence[GuestGroup], field: str) -> int:
    return sum(group.count * int(getattr(group, field)) for group in groups)


def _average_per_guest(field: str, total: int | None, guests: int) -> int:
    if total is None:
        default = load_questionnaire().totals[field]
        return int(default) if field == "vcpus" else parse_size(default)
    return ceil_exact(Fraction(total, guests * _ROUNDING_STEPS[field])) * _ROUNDING_STEPS[field]


def find_average_group(project: Project) -> GuestGroup | None:
    """Return the guest group created from totals, found by its name in any language and version."""
    names = {_AVERAGE_GROUP_NAME.render(language(code)) for code in LANGUAGES}
    names.update(load_questionnaire().totals["stored_as"])
    return next((group for group in project.workload.groups if group.name in names), None)


def _branch_names(project: Project) -> set[str]:
    return set(site_names(project, "branch")) - {main_site_name(project)}


def _counted_groups(project: Project) -> list[GuestGroup]:
    branches, average = _branch_names(project), find_average_group(project)
    return [group for group in project.workload.groups if group is average or group.site not in branches]


def has_branch_guests(project: Project) -> bool:
    """Return whether there are VMs that the totals leave out."""
    return len(_counted_groups(project)) < len(project.workload.groups)


def sized_totals(project: Project) -> WorkloadTotals:
    """Return the totals that the sizing uses, entered or not; all are None without VMs."""
    if not (groups := _counted_groups(project)):
        return WorkloadTotals()
    sums = {field: _sum_field(groups, field) for field in _ROUNDING_STEPS}
    return WorkloadTotals(sum(group.count for group in groups), **sums)


def with_totals(project: Project, totals: WorkloadTotals, locale: Language) -> Project:
    """Return the project with a workload that adds up to the totals.

    VMs that the user entered stay and count towards them. Applications that were only assumed are replaced.
    The VMs at branches are entered with their site, and do not count.

    Raises
    ------
    InputFault
        If the number of VMs is unknown, or the totals are below the VMs already entered.
    """
    before = find_average_group(project)
    if before is None and totals == WorkloadTotals():
        return project
    groups = [group for group in project.workload.groups if group is not before]
    branches = _branch_names(project)
    if before is None and _GROUPS_PATH in project.unknown:
        assumed = assumed_application_names(project)
        groups = [group for group in groups if group.name not in assumed]
    unknown = [path for path in project.unknown if path != _GROUPS_PATH]
    if totals != WorkloadTotals():
        if totals.guests is None:
            totals = replace(totals, guests=estimate_guest_count(project))
            unknown.append(_GROUPS_PATH)
        listed = [group for group in groups if group.site not in branches]
        if average := _average_group(totals, listed, _AVERAGE_GROUP_NAME.render(locale)):
            sizes = {field: getattr(average, field) for field in ("count", *_ROUNDING_STEPS)}
            row = len(groups) if before is None else project.workload.groups.index(before)
            groups.insert(row, average if before is None else before.model_copy(update=sizes))
    return validated_copy(
        project, workload=validated_copy(project.workload, groups=tuple(groups)), unknown=tuple(unknown)
    )


def keep_totals(before: Project, after: Project, locale: Language) -> Project:
    """Reapply the earlier totals after the applications changed, if the totals still cover them."""
    try:
        return with_totals(after, infer_totals(before), locale)
    except InputFault:
        return after


def infer_totals(project: Project) -> WorkloadTotals:
    """Return the roundest totals that reproduce the workload; a field is None if the per-VM default applies."""
    average, groups = find_average_group(project), _counted_groups(project)
    if average is None:
        return WorkloadTotals()

    def roundest_total(field: str, *steps: int) -> int | None:
        per_guest = getattr(average, field)
        if per_guest == _average_per_guest(field, None, average.count):
            return None
        exact = _sum_field(groups, field)
        listed = exact - per_guest * average.count
        rounded = (exact // step * step for step in steps)
        return next(
            (value for value in rounded if _average_per_guest(field, value - listed, average.count) == per_guest), exact
        )

    guests = None if _GROUPS_PATH in project.unknown else sum(group.count for group in groups)
    return WorkloadTotals(
        guests, roundest_total("vcpus"), roundest_total("memory", TIB, GIB), roundest_total("disk", TIB, GIB)
    )
