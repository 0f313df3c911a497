"""Price sensitivity: each input is raised and lowered by the same share while the others stay fixed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from wizard.checkpoint import with_checkpoints
from wizard.engine.explore.trials import TrialRunner, with_section_changes
from wizard.model.assessment import JudgedTopology
from wizard.model.exploration import Sensitivity
from wizard.model.project import GuestGroup, Keep, Project
from wizard.model.text import Text
from wizard.model.units import ceil_exact, floor_exact, percent_to_share

HALF = Fraction(1, 2)
PERCENT_PER_UNIT = 1 / percent_to_share(1)


@dataclass(frozen=True, slots=True)
class _ScalableInput:
    field: str
    title: Text
    scaled: Callable[[Fraction], Project]
    """Returns the project with this input multiplied by a factor."""


def compute_sensitivities(trials: TrialRunner) -> tuple[Sensitivity, ...]:
    """Return the price change for each input, largest first.

    Whole-number inputs (guests, vCPUs, backups kept) change by the integers whose total comes closest to the share. The
    recommended topology may change with the input.
    """
    variation = trials.rules("choice.sensitivity_share")
    results = [_measure_sensitivity(scalable, variation, trials) for scalable in _scalable_inputs(trials)]
    order = {result.input: index for index, result in enumerate(results)}
    return tuple(sorted(results, key=lambda result: (*_impact_sort_key(result), order[result.input])))


def _impact_sort_key(sensitivity: Sensitivity) -> tuple[bool, Decimal]:
    """Sort inputs that make every design infeasible first, then by the largest price change."""
    changes = [abs(price) for price in (sensitivity.less_net, sensitivity.more_net) if price is not None]
    return len(changes) == 2, -max(changes, default=Decimal(0))


def _measure_sensitivity(scalable: _ScalableInput, variation: Fraction, trials: TrialRunner) -> Sensitivity:
    lower, higher = (
        trials.recommend_for(scalable.scaled(1 - variation)),
        trials.recommend_for(scalable.scaled(1 + variation)),
    )
    return Sensitivity(
        scalable.field,
        scalable.title,
        _price_change(lower, trials),
        _price_change(higher, trials),
        None if lower is None else lower.id,
        None if higher is None else higher.id,
    )


def _price_change(topology: JudgedTopology | None, trials: TrialRunner) -> Decimal | None:
    if topology is None or topology.design is None or trials.baseline_price is None:
        return None
    return trials.total(topology.design) - trials.baseline_price


def _scalable_inputs(trials: TrialRunner) -> Iterator[_ScalableInput]:
    """Yield the project's inputs, skipping those that are zero or not requested."""
    project, answers = trials.project, trials.answers
    yield from _guest_inputs(project)

    def workload_input(field: str, title: Text, value: Fraction) -> _ScalableInput:
        return _ScalableInput(
            f"workload.{field}",
            title,
            lambda factor: with_section_changes(project, "workload", **{field: value * factor}),
        )

    yield workload_input("vcpus_per_core", Text("vCPUs per core"), answers.vcpus_per_core)
    if answers.growth and answers.years:
        yield workload_input("growth_percent_per_year", Text("Growth per year"), answers.growth * PERCENT_PER_UNIT)
    if not answers.backup_wanted:
        return
    backup = trials.with_backup_changes
    yield _ScalableInput(
        "backup.keep", Text("Backup retention"), lambda factor: backup(keep=scale_retention(answers.keep, factor))
    )
    if answers.daily_change:
        yield _ScalableInput(
            "backup.daily_change_percent",
            Text("Daily change"),
            lambda factor: backup(daily_change_percent=answers.daily_change * PERCENT_PER_UNIT * factor),
        )


def _guest_inputs(project: Project) -> Iterator[_ScalableInput]:
    groups = project.workload.groups

    def group_input(
        field: str, title: Text, scale_groups: Callable[[Fraction], Iterable[GuestGroup]]
    ) -> _ScalableInput:
        def scale_project(factor: Fraction) -> Project:
            return with_section_changes(project, "workload", groups=tuple(with_checkpoints(scale_groups(factor))))

        return _ScalableInput(f"workload.groups.{field}", title, scale_project)

    def field_scaler(field: str) -> Callable[[Fraction], Iterable[GuestGroup]]:
        return lambda factor: (_scale_field(group, field, factor) for group in groups)

    yield group_input("memory", Text("Memory per VM"), field_scaler("memory"))
    if any(group.disk for group in groups):
        yield group_input("disk", Text("Disk per VM"), field_scaler("disk"))
    yield group_input("vcpus", Text("vCPUs per VM"), lambda factor: scale_vcpus(groups, factor))
    yield group_input("count", Text("Number of VMs"), lambda factor: scale_guest_counts(groups, factor))
    if any(group.iops for group in groups):
        yield group_input("iops", Text("I/O operations per VM"), field_scaler("iops"))


def _scale_field(group: GuestGroup, field: str, factor: Fraction) -> GuestGroup:
    value = getattr(group, field)
    return group if value is None else group.model_copy(update={field: ceil_exact(value * factor)})


def scale_guest_counts(groups: tuple[GuestGroup, ...], factor: Fraction) -> Iterator[GuestGroup]:
    """Yield the groups with scaled guest counts, carrying rounding remainders to the next group."""
    remainder = Fraction(0)
    for group in groups:
        target = group.count * factor + remainder
        rounded = max(1, floor_exact(target + HALF))
        remainder = target - rounded
        yield group.model_copy(update={"count": rounded})


def scale_vcpus(groups: tuple[GuestGroup, ...], factor: Fraction) -> Iterator[GuestGroup]:
    """Yield the groups with scaled vCPUs; some guests of a group may get one more than the others.

    Every guest keeps at least one vCPU. Rounding remainders are carried to the next group.
    """
    remainder = Fraction(0)
    for group in groups:
        target = group.count * group.vcpus * factor + remainder
        total = max(group.count, floor_exact(target + HALF))
        remainder = target - total
        per_guest, larger = divmod(total, group.count)
        for guests, vcpus in ((group.count - larger, per_guest), (larger, per_guest + 1)):
            if guests:
                yield group.model_copy(update={"count": guests, "vcpus": vcpus})


def scale_retention(keep: Keep, factor: Fraction) -> Keep:
    """Return the retention with scaled backup counts, carrying rounding remainders to the next period."""
    remainder, counts = Fraction(0), {}
    for period, backups in keep.model_dump().items():
        target = backups * factor + remainder
        counts[period] = max(0, floor_exact(target + HALF)) if backups else 0
        remainder = target - counts[period]
    return keep.model_copy(update=counts)
