"""A workload that is known only by its totals, stored as up to four groups of VMs of about average size."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import pairwise
from typing import Final, NamedTuple, get_args

from pydantic import ValidationError

from wizard.engine.requirements.size_doubts import SizeField, likelier_total
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.model.values.units import GIB, MIB, ceil_exact, parse_size
from wizard.persistence.faults import describe_validation_errors
from wizard.persistence.languages import LANGUAGES, language
from wizard.project.answers import validated_copy
from wizard.project.applications import assumed_application_names, preset_groups, staff_size
from wizard.project.planning_rules import project_rules
from wizard.project.presets import load_presets
from wizard.project.site_layout import main_site_name, site_names

_AVERAGE_GROUP_NAME: Final = Text("VMs of average size")
_GROUPS_PATH: Final = "workload.groups"
_FIGURES: Final = ("vcpus", "memory", "disk")
_SIZE_FIELDS: Final = {"count", *_FIGURES}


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
        None if people is None else ceil_exact(Fraction(int(people), int(load_presets().totals["people_per_server"])))
    )


def _average_sizes(totals: WorkloadTotals, listed: Sequence[GuestGroup]) -> list[dict[str, int]]:
    """Return the counts and sizes of the VMs that make up exactly the difference to the totals."""
    if not totals.guests:
        raise InputFault(Text("Enter at least the count."))
    guests = totals.guests - sum(group.count for group in listed)
    specified = {field: total for field in _FIGURES if (total := getattr(totals, field)) is not None}
    remainder = {field: total - _sum_field(listed, field) for field, total in specified.items()}
    if not guests and not any(remainder.values()):
        return []
    if listed and min(guests, *remainder.values(), 1) <= 0:
        raise InputFault(
            Text(
                "The totals include the {n:server|servers} with {disk:size} of data already entered. Enter larger "
                "totals, or remove those servers.",
                n=totals.guests - guests,
                disk=_sum_field(listed, "disk"),
            )
        )
    if remainder.get("vcpus", guests) < guests:
        least = guests + _sum_field(listed, "vcpus")
        raise InputFault(Text("Each VM needs a vCPU: enter at least {n:vCPU|vCPUs} in total.", n=least))
    shares = {
        field: _divide(field, remainder.get(field, guests * default_per_guest(field)), guests) for field in _FIGURES
    }
    bounds = sorted({0, guests, *(share.larger_guests for share in shares.values())})
    return [
        {"count": end - start} | {field: share.of_guest(start) for field, share in shares.items()}
        for start, end in pairwise(bounds)
    ]


class _Share(NamedTuple):
    """A total divided among guests, of which the first ones get a step more."""

    size: int
    step: int
    larger_guests: int

    def of_guest(self, position: int) -> int:
        return self.size + self.step if position < self.larger_guests else self.size


def _divide(field: str, total: int, guests: int) -> _Share:
    """Divide a total in the largest unit that keeps it exact."""
    units = () if field == "vcpus" else (GIB, MIB)
    step = next((unit for unit in units if total % unit == 0 and total >= guests * unit), 1)
    steps, larger_guests = divmod(total // step, guests)
    return _Share(steps * step, step, larger_guests)


def _build_groups(sizes: Sequence[Mapping[str, int]], settings: Mapping[str, object]) -> list[GuestGroup]:
    try:
        return [GuestGroup.model_validate({**settings, **size}) for size in sizes]
    except ValidationError as error:
        raise InputFault(*describe_validation_errors(error, GuestGroup)) from error


def _settings_of(group: GuestGroup) -> dict[str, object]:
    return {name: value for name, value in group if name not in _SIZE_FIELDS}


def _sum_field(groups: Sequence[GuestGroup], field: str) -> int:
    return sum(group.count * int(getattr(group, field)) for group in groups)


def default_per_guest(field: str) -> int:
    """Return the vCPUs, the memory or the disk of a typical VM."""
    default = load_presets().totals[field]
    return int(default) if field == "vcpus" else parse_size(default)


def find_average_groups(project: Project) -> tuple[GuestGroup, ...]:
    """Return the groups created from totals, found by their name in any language and version.

    One to which the user has given other settings than the first, such as a licence, counts as entered by hand.
    """
    names = {_AVERAGE_GROUP_NAME.render(language(code)) for code in LANGUAGES}
    names.update(load_presets().totals["stored_as"])
    named = [group for group in project.workload.groups if group.name in names]
    return tuple(group for group in named if _settings_of(group) == _settings_of(named[0]))


def _branch_names(project: Project) -> set[str]:
    return set(site_names(project, "branch")) - {main_site_name(project)}


def counted_groups(project: Project) -> list[GuestGroup]:
    """Return the groups that the totals cover."""
    branches = _branch_names(project)
    average = find_average_groups(project)
    return [group for group in project.workload.groups if group.site not in branches or group in average]


def has_branch_guests(project: Project) -> bool:
    """Return whether there are VMs that the totals leave out."""
    return len(counted_groups(project)) < len(project.workload.groups)


def sized_totals(project: Project) -> WorkloadTotals:
    """Return the totals that the sizing uses, entered or not; all are None without VMs."""
    if not (groups := counted_groups(project)):
        return WorkloadTotals()
    sums = {field: _sum_field(groups, field) for field in _FIGURES}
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
    before = find_average_groups(project)
    if not before and totals == WorkloadTotals():
        return project
    groups = [group for group in project.workload.groups if group not in before]
    branches = _branch_names(project)
    if not before and (_GROUPS_PATH in project.unknown or staff_size(project)):
        assumed = assumed_application_names(project)
        groups = [group for group in groups if group.name not in assumed]
    unknown = [path for path in project.unknown if path != _GROUPS_PATH]
    if totals != WorkloadTotals():
        if totals.guests is None:
            totals = replace(totals, guests=estimate_guest_count(project) or _assumed_guest_count(project))
            unknown.append(_GROUPS_PATH)
        listed = [group for group in groups if group.site not in branches]
        settings = _settings_of(before[0]) if before else {"name": _AVERAGE_GROUP_NAME.render(locale)}
        row = project.workload.groups.index(before[0]) if before else len(groups)
        groups[row:row] = _build_groups(_average_sizes(totals, listed), settings)
    return validated_copy(
        project, workload=validated_copy(project.workload, groups=tuple(groups)), unknown=tuple(unknown)
    )


def _assumed_guest_count(project: Project) -> int | None:
    is_assumed = _GROUPS_PATH in project.unknown or staff_size(project)
    return sized_totals(project).guests if is_assumed else None


def infer_totals(project: Project) -> WorkloadTotals:
    """Return the totals that were entered; a field is None if the per-VM default applies."""
    average = find_average_groups(project)
    if not average:
        return WorkloadTotals()
    assumed = [
        field for field in _FIGURES if {getattr(group, field) for group in average} == {default_per_guest(field)}
    ]
    if _GROUPS_PATH in project.unknown:
        assumed.append("guests")
    return replace(sized_totals(project), **dict.fromkeys(assumed))


def count_vms_of_assumed_size(project: Project) -> int:
    """Return how many VMs have a size that nobody entered: that of an assumed application, or of an empty total."""
    groups = preset_groups(project)
    entered = infer_totals(project)
    if any(getattr(entered, field) is None for field in _FIGURES):
        groups += find_average_groups(project)
    # The VMs that are only counted for a branch copy the size of others.
    sizes = {(group.vcpus, group.memory, group.disk) for group in groups}
    branches = _branch_names(project)
    at_branches = [group for group in project.workload.groups if group.site in branches and group not in groups]
    groups += (group for group in at_branches if (group.vcpus, group.memory, group.disk) in sizes)
    return sum(group.count * branch_count(project, group.site) for group in groups)


class DoubtfulTotal(NamedTuple):
    """A total that was probably meant in another unit."""

    field: SizeField
    likelier: int
    question: Text


def find_doubtful_total(project: Project) -> DoubtfulTotal | None:
    """Return the first entered size that is implausible for the number of VMs."""
    entered = infer_totals(project)
    for field in get_args(SizeField):
        if not (total := getattr(entered, field)):
            continue
        guests = sized_totals(project).guests or 1
        if likelier := likelier_total(field, total, guests, project_rules(project)):
            text = Text("{total:size} in total is {each:size} per server. Did you mean {likelier:size}?")
            return DoubtfulTotal(field, likelier, text.filled(total=total, each=total // guests, likelier=likelier))
    return None
