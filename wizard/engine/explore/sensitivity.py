"""Price sensitivity: each input is raised and lowered by the same share while the others stay fixed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import partial

from wizard.checkpoint import with_checkpoints
from wizard.engine.explore.baseline import Baseline
from wizard.model.inputs.project import Keep
from wizard.model.inputs.workload import GuestGroup
from wizard.model.results.exploration import Sensitivity
from wizard.model.results.scenario import Comparison, Scenario
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact, floor_exact, percent_to_share

HALF = Fraction(1, 2)
PERCENT_PER_UNIT = 1 / percent_to_share(1)
_GROUPS = "workload.groups"


@dataclass(frozen=True, slots=True)
class _ScalableInput:
    field: str
    title: Text
    scaled: Callable[[Fraction], object]
    """Returns the new answer at ``path`` with this input multiplied by a factor."""

    @property
    def path(self) -> str:
        """The answer that changes; a field of the groups changes all groups."""
        return _GROUPS if self.field.startswith(_GROUPS) else self.field


def compute_sensitivities(baseline: Baseline) -> tuple[Sensitivity, ...]:
    """Return the price change for each input, largest first.

    Whole-number inputs (guests, vCPUs, backups kept) change by the integers whose total comes closest to the share. The
    recommended topology may change with the input.
    """
    variation = baseline.rules("choice.sensitivity_share")
    results = [_measure_sensitivity(scalable, variation, baseline) for scalable in _scalable_inputs(baseline)]
    order = {result.input: index for index, result in enumerate(results)}
    return tuple(sorted(results, key=lambda result: (*_impact_sort_key(result), order[result.input])))


def _impact_sort_key(sensitivity: Sensitivity) -> tuple[bool, Decimal]:
    """Sort inputs that make every design infeasible first, then by the largest price change."""
    changes = [abs(price) for price in (sensitivity.less_net, sensitivity.more_net) if price is not None]
    return len(changes) == 2, -max(changes, default=Decimal(0))


def _measure_sensitivity(scalable: _ScalableInput, variation: Fraction, baseline: Baseline) -> Sensitivity:
    def run_scaled(factor: Fraction) -> Comparison:
        changes = {scalable.path: scalable.scaled(factor)}
        return baseline.runner.run(Scenario(scalable.field, scalable.title, changes))

    lower = run_scaled(1 - variation)
    higher = run_scaled(1 + variation)
    return Sensitivity(
        input=scalable.field,
        title=scalable.title,
        less_net=lower.price_difference,
        more_net=higher.price_difference,
        less_topology=None if lower.design is None else lower.design.topology,
        more_topology=None if higher.design is None else higher.design.topology,
    )


def _scalable_inputs(baseline: Baseline) -> Iterator[_ScalableInput]:
    """Yield the project's inputs, skipping those that are zero or not requested."""
    answers = baseline.answers
    yield from _guest_inputs(baseline.project.workload.groups)
    yield _ScalableInput(
        "workload.vcpus_per_core", Text("vCPUs per core"), lambda factor: answers.vcpus_per_core * factor
    )
    if answers.growth and answers.years:
        yield _ScalableInput(
            "workload.growth_percent_per_year",
            Text("Growth per year"),
            lambda factor: answers.growth * factor * PERCENT_PER_UNIT,
        )
    if answers.own_data_growth and answers.years:
        yield _ScalableInput(
            "workload.data_growth_percent_per_year",
            Text("Data growth per year"),
            lambda factor: answers.data_growth * factor * PERCENT_PER_UNIT,
        )
    if not answers.backup_wanted:
        return
    yield _ScalableInput("backup.keep", Text("Backup retention"), partial(scale_retention, answers.keep))
    if answers.daily_change:
        yield _ScalableInput(
            "backup.daily_change_percent",
            Text("Daily change"),
            lambda factor: min(answers.daily_change * factor, Fraction(1)) * PERCENT_PER_UNIT,
        )


def _guest_inputs(groups: tuple[GuestGroup, ...]) -> Iterator[_ScalableInput]:
    def group_input(field: str, title: Text, scale: Callable[[Fraction], Iterable[GuestGroup]]) -> _ScalableInput:
        return _ScalableInput(f"{_GROUPS}.{field}", title, lambda factor: tuple(with_checkpoints(scale(factor))))

    def field_input(field: str, title: Text) -> _ScalableInput:
        return group_input(field, title, lambda factor: (_scale_field(group, field, factor) for group in groups))

    yield field_input("memory", Text("Memory per VM"))
    if any(group.disk for group in groups):
        yield field_input("disk", Text("Disk per VM"))
    yield group_input("vcpus", Text("vCPUs per VM"), partial(scale_vcpus, groups))
    yield group_input("count", Text("Number of VMs"), partial(scale_guest_counts, groups))
    if any(group.iops for group in groups):
        yield field_input("iops", Text("I/O operations per VM"))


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
    remainder = Fraction(0)
    counts = {}
    for period, backups in keep.model_dump().items():
        target = backups * factor + remainder
        counts[period] = max(0, floor_exact(target + HALF)) if backups else 0
        remainder = target - counts[period]
    return keep.model_copy(update=counts)
