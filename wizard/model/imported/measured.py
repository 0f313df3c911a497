"""Measured usage compared with allocated resources, summed over the guests that were measured."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import TYPE_CHECKING, Final, NamedTuple

from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.parts.servers import HostLoad, Statistic
from wizard.model.values.text import Text
from wizard.model.values.units import Exact, ceil_div, percent_to_share

if TYPE_CHECKING:
    from wizard.model.inputs.workload import GuestGroup
    from wizard.model.parts.servers import Server
    from wizard.model.values.rulebook import Rulebook

STATISTIC_LABELS: Final[Mapping[Statistic, Text]] = {
    "snapshot": Text("single sample"),
    "average": Text("average"),
    "p95": Text("95th percentile"),
    "peak": Text("peak"),
}
"""From the one that says least about the highest load."""


@dataclass(frozen=True, slots=True)
class MeasuredUse:
    """Total usage of the measured guests, each value next to the allocation of the same guests."""

    vcpus_busy: Exact
    """Number of vCPUs that are busy at the same time."""
    vcpus: int
    memory_used_bytes: int
    memory_bytes: int
    days: int | None
    """Shortest measurement period in days; 0 means a single sample, null that it is unspecified."""
    statistic: Statistic | None = None
    """The weakest statistic of the CPU loads."""
    longest_days: int = 0
    """The longest period of a CPU load that is no single sample."""
    is_from_hosts: bool = False
    """Whether some CPU loads are shares of the hosts', whose period says nothing about the VMs' memory."""

    @property
    def text(self) -> Text:
        """A sentence stating the usage, the allocation and the measurement period."""
        parts = []
        if self.vcpus:
            percent = round(100 * self.vcpus_busy / self.vcpus)
            parts.append(Text("{percent} % of {vcpus:vCPU|vCPUs}", percent=percent, vcpus=self.vcpus))
        if self.memory_bytes:
            used = self.memory_used_bytes
            allocated = self.memory_bytes
            parts.append(Text("{used:size} of {given:size} memory", used=used, given=allocated))
        if self.is_from_hosts and self.vcpus and self.memory_bytes and not self.is_sample:
            return Text("The VMs use {cpu} ({period}) and {memory}", cpu=parts[0], period=self.period, memory=parts[1])
        return Text("The VMs use {what}, {period}", what=join_with_and(parts), period=self.period)

    @property
    def period(self) -> Text:
        """The statistic and the measurement period as text."""
        if self.longest_days and self.is_sample:
            text = Text("measured over {n:day|days} for some VMs, and at a single point in time for the others")
            return text.filled(n=self.longest_days)
        return describe_measurement(self.statistic, self.days)

    @property
    def is_sample(self) -> bool:
        """Whether some of the load was measured at a single point in time."""
        return self.days == 0 or self.statistic == "snapshot"

    def covers_peaks(self, rules: Rulebook) -> bool:
        """Return whether statistic and period are good enough to include the busiest days."""
        return self.statistic not in ("snapshot", "average") and (self.days or 0) >= rules("measured.days")


def describe_measurement(statistic: Statistic | None, days: int | None) -> Text:
    """Return how and for how long a load was measured."""
    if days == 0 or statistic == "snapshot":
        return Text("measured at a single point in time")
    period = Text("measurement period unknown") if days is None else Text("measured over {n:day|days}", n=days)
    return period if statistic is None else join_texts((STATISTIC_LABELS[statistic], period))


def weakest_statistic(statistics: Iterable[Statistic | None]) -> Statistic | None:
    """Return the statistic that says least about the highest load, if any is stated."""
    return next(filter(set(statistics).__contains__, STATISTIC_LABELS), None)


def mean_load(loads: Iterable[HostLoad | None]) -> HostLoad | None:
    """Return the mean of the known loads, with the weakest of their statistics and the shortest of their periods."""
    known = [load for load in loads if load is not None]
    if not known:
        return None
    return HostLoad(
        cpu_percent=_mean_percent([load.cpu_percent for load in known if load.cpu_percent is not None]),
        memory_percent=_mean_percent([load.memory_percent for load in known if load.memory_percent is not None]),
        statistic=weakest_statistic(load.statistic for load in known) or "snapshot",
        days=min((load.days for load in known), key=lambda days: (days != 0, days or 0)),
    )


def _mean_percent(percentages: Sequence[Fraction]) -> Fraction | None:
    return round_up_hundredths(Fraction(sum(percentages), len(percentages))) if any(percentages) else None


def round_up_hundredths(value: Fraction) -> Fraction:
    """Round up to the two decimal places that a project file stores."""
    return Fraction(ceil_div(100 * value.numerator, value.denominator), 100)


class HostCpuLoad(NamedTuple):
    """The busy cores of some hosts, and how they were measured."""

    busy_cores: Fraction
    statistic: Statistic | None
    days: int | None

    def for_vms(self, share: Fraction, core_points: Fraction | None) -> dict[str, object]:
        """Return the fields of ``Measured`` for VMs that cause this load with a share of their vCPUs."""
        percent = min(share, Fraction(1)) * 100
        measurement = {"statistic": self.statistic, "days": self.days, "from_hosts": True}
        return {"cpu_percent": percent, "core_points": core_points, **measurement}


def host_cpu_load(servers: Iterable[Server]) -> HostCpuLoad | None:
    """Return the total CPU load of hosts; one without a figure is as busy as the others. None if none has one."""
    servers = tuple(servers)
    known = []
    for server in servers:
        if server.load and server.load.cpu_percent is not None:
            known.append((server.count * server.cores, server.load))
    if not known:
        return None
    busy = sum(cores * percent_to_share(load.cpu_percent or 0) for cores, load in known)
    all_cores = sum(server.count * server.cores for server in servers)
    measured_cores = sum(cores for cores, _ in known)
    return HostCpuLoad(
        busy * Fraction(all_cores, measured_cores),
        weakest_statistic(load.statistic for _, load in known),
        min((load.days for _, load in known if load.days is not None), default=None),
    )


def host_core_points(servers: Iterable[Server], rules: Rulebook) -> Fraction | None:
    """Return the mean throughput of the hosts' busy cores; None unless all processors are known."""
    servers = tuple(servers)
    total = Fraction(0)
    weights = Fraction(0)
    loads = [server.load.cpu_percent if server.load else None for server in servers]
    is_weighted = all(loads)
    for server, percent in zip(servers, loads, strict=True):
        if (points := rules.core_points(server.cpu or "")) is None:
            return None
        weight = server.count * server.cores * (percent if is_weighted and percent else 1)
        total = total + weight * points
        weights = weights + weight
    return total / weights if weights else None


def total_measured_use(groups: Iterable[GuestGroup]) -> MeasuredUse | None:
    """Return the measured usage of the guest groups, or None if none was measured."""
    return sum_samples(
        Sample(
            group.count,
            group.vcpus,
            group.memory,
            group.measured.cpu_percent,
            group.measured.memory,
            group.measured.days,
            group.measured.statistic,
            group.measured.from_hosts,
        )
        for group in groups
        if group.measured is not None and not group.disks_only
    )


class Sample(NamedTuple):
    """The allocation and measured usage of each of several identical guests."""

    number: int
    vcpus: int | None
    memory: int | None
    cpu_percent: Fraction | None
    memory_used: int | None
    days: int | None
    statistic: Statistic | None = None
    from_hosts: bool = False


def sum_samples(samples: Iterable[Sample]) -> MeasuredUse | None:
    """Add up the samples; return None if there are none."""
    vcpus = used = memory = 0
    percentages = Counter[int]()  # by denominator, since adding thousands of fractions is slow
    days: list[int | None] = []
    statistics: set[Statistic | None] = set()
    is_from_hosts = False
    longest = 0
    for sample in samples:
        is_from_hosts = is_from_hosts or sample.from_hosts
        statistics.add(sample.statistic)
        if sample.statistic not in (None, "snapshot"):
            longest = max(longest, sample.days or 0)
        days.append(sample.days)
        if sample.cpu_percent is not None and sample.vcpus:
            vcpus += sample.number * sample.vcpus
            percentages[sample.cpu_percent.denominator] += sample.number * sample.vcpus * sample.cpu_percent.numerator
        if sample.memory_used is not None and sample.memory:
            memory += sample.number * sample.memory
            used += sample.number * min(sample.memory_used, sample.memory)
    busy = percent_to_share(sum(Fraction(total, denominator) for denominator, total in percentages.items()))
    stated = [period for period in days if period is not None]
    shortest = min(stated, default=None)
    if not days:
        return None
    return MeasuredUse(busy, vcpus, used, memory, shortest, weakest_statistic(statistics), longest, is_from_hosts)
