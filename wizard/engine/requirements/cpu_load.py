"""The cores that a measured CPU load needs, and what a core of each processor is worth against it.

The demand is stated in reference cores, so that it does not depend on the hardware. A processor that is too slow to
carry its part of the load counts with fewer cores.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction
from math import ceil
from typing import NamedTuple

from wizard.engine.calculation.formula import Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.answers import Answers
from wizard.model.imported.measured import MeasuredUse, total_measured_use
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import percent_to_share

_RATIO_RULE = "measured.vcpus_per_core"
_SAMPLE_RATIO_RULE = "measured.sample_vcpus_per_core"

LOAD_CORES_FORMULA = Formula("min(vcpus, busy * (1 + reserve)) * old_core / new_core")
"""A vCPU never uses more than one core."""
VCPUS_PER_CORE_FORMULA = Formula("min(most, vcpus / (load + others / ratio))")
"""``others`` are the unmeasured vCPUs."""


@dataclass(frozen=True, slots=True)
class CoreSpeed:
    """The throughput that each planned core must have to carry the measured load [points]."""

    required: Fraction = Fraction(0)
    measured: Fraction = Fraction(0)
    """That of the measured cores, which is also assumed for an unknown processor."""

    def share_of(self, processor: str, core_share: int | Fraction, rules: Rulebook) -> int | Fraction:
        """Return how much of a planned core one core of a processor provides, at most its ``core_share``."""
        if not self.required:
            return core_share
        points = rules.core_points(processor) or self.measured * core_share
        return min(core_share, points / self.required)


class CorePlan(NamedTuple):
    """How many vCPUs share a core, and how fast it must be."""

    vcpus_per_core: Fraction
    speed: CoreSpeed = CoreSpeed()
    load_cores: Fraction | None = None
    """The cores that today's measured load needs with its reserve."""


def plan_cores(answers: Answers, ledger: Ledger) -> CorePlan:
    """Return the vCPUs per core for the groups without their own ratio.

    Sized by usage, the load decides, up to :func:`ratio_limit_rule`. Sized by allocation, it decides only if it
    needs more cores than the planned ratio gives.
    """
    load = answers.guests.cpu_load
    rules = ledger.rules
    is_by_usage = answers.reserve_percent is not None
    if load is None or not load.use.vcpus_busy:
        return CorePlan(answers.vcpus_per_core)
    use = load.use
    if not is_by_usage and not use.statistic:
        return CorePlan(answers.vcpus_per_core)
    unmeasured_vcpus = load.vcpus - use.vcpus
    reference_points = rules("measured.core_points")
    reserve = percent_to_share(cpu_reserve_percent(answers.groups, answers.reserve_stated, rules))
    # A busy core whose throughput is unknown counts as a reference core.
    unrated_cores = use.vcpus_busy - load.rated_cores
    old_core_points = (load.points + unrated_cores * reference_points) / use.vcpus_busy
    inputs = {
        "vcpus": (use.vcpus, "vcpus"),
        "busy": (use.vcpus_busy, "cores"),
        "reserve": (reserve, "share"),
        "old_core": (old_core_points, "points"),
    }
    title = Text("Cores for the measured load")
    cores = ledger.record_fraction(
        "demand.load_cores", title, LOAD_CORES_FORMULA, "cores", inputs, new_core="measured.core_points"
    )
    ratio = answers.vcpus_per_core
    if is_by_usage or cores > use.vcpus / ratio:
        limit_rule = ratio_limit_rule(use if is_by_usage else None, rules)
        ratio = _record_ratio(load.vcpus, unmeasured_vcpus, cores, limit_rule, answers, ledger)
    if not load.points:
        return CorePlan(ratio, load_cores=cores)
    # The unmeasured vCPUs keep their cores, so the rest of the planned cores must carry the load.
    cores_for_load = load.vcpus / ratio - unmeasured_vcpus / answers.vcpus_per_core
    speed = CoreSpeed(required=reference_points * cores / cores_for_load, measured=old_core_points)
    return CorePlan(ratio, speed, cores)


def ratio_limit_rule(use: MeasuredUse | None, rules: Rulebook) -> str:
    """Return the rule for the most vCPUs per core. A project's own general limit also holds for a single sample."""
    changed = {rule.id for rule in rules.changed}
    is_overruled = _RATIO_RULE in changed and _SAMPLE_RATIO_RULE not in changed
    if use is not None and use.is_sample and not is_overruled:
        return _SAMPLE_RATIO_RULE
    return _RATIO_RULE


def _record_ratio(
    vcpus: int, unmeasured_vcpus: int, load_cores: Fraction, limit_rule: str, answers: Answers, ledger: Ledger
) -> Fraction:
    inputs = {
        "vcpus": (vcpus, "vcpus"),
        "load": (load_cores, "cores"),
        "others": (unmeasured_vcpus, "vcpus"),
        "ratio": (answers.vcpus_per_core, "vcpus/core"),
    }
    title = Text("vCPUs per core, by measured usage")
    return ledger.record_fraction(
        "demand.vcpus_per_core", title, VCPUS_PER_CORE_FORMULA, "vcpus/core", inputs, most=limit_rule
    )


def cpu_reserve_percent(groups: Iterable[GuestGroup], stated: Fraction | None, rules: Rulebook) -> Fraction:
    """Return the reserve on a CPU load: as stated, or else larger on the part whose measurement may miss the peaks."""
    if stated is not None:
        return stated
    by_measurement: dict[tuple[object, ...], list[GuestGroup]] = {}
    for group in groups:
        if group.measured is not None and group.measured.cpu_percent and group.vcpus_per_core is None:
            by_measurement.setdefault((group.measured.statistic, group.measured.days), []).append(group)
    busy_by_reserve: defaultdict[Fraction, Fraction] = defaultdict(Fraction)
    for use in filter(None, map(total_measured_use, by_measurement.values())):
        is_weak = use.statistic is not None and not use.covers_peaks(rules)
        reserve = rules("measured.weak_reserve_percent" if is_weak else "default.reserve_percent")
        busy_by_reserve[reserve] += use.vcpus_busy
    if len(busy_by_reserve) <= 1:
        return next(iter(busy_by_reserve), rules("default.reserve_percent"))
    mean = sum(reserve * busy for reserve, busy in busy_by_reserve.items()) / sum(busy_by_reserve.values())
    return Fraction(ceil(mean))
