"""Demand at the planning horizon: exact totals, and the individual guests for placement."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.formula import Formula
from wizard.engine.demand.guests import Alike, guests_of
from wizard.engine.demand.ledger import Ledger
from wizard.engine.demand.media import media, write_share
from wizard.engine.demand.use import DENSITY
from wizard.model.assessment import DemandSummary, LargestGuest
from wizard.model.calculation import given
from wizard.model.measured import measured_use
from wizard.model.project import GuestGroup
from wizard.model.text import Text
from wizard.model.units import count, share, whole


@dataclass(frozen=True, slots=True)
class GuestClass:
    """Identical guests at the horizon. ``grown_count`` is exact; its fraction is one smaller guest.

    Growth adds no members to an anti-affinity group (``apart``); the added guests may run on any node.
    """

    name: str
    vcpus: int
    memory_bytes: int
    amount: Fraction
    ha: bool
    container: bool
    apart: str | None = None
    """Anti-affinity label of guests that never share a node."""
    members: int = 0
    """Number of guests that carry the label."""
    migratable: bool = True
    names: tuple[str, ...] = ()
    """Names of all groups that these guests come from."""
    weight: Fraction = Fraction(1)
    """Weight of one vCPU; above one if the group has fewer vCPUs per core than the project."""

    @property
    def width(self) -> Fraction:
        """vCPUs of one guest at the project-wide ratio."""
        return self.vcpus * self.weight

    def pieces(self) -> tuple[tuple[int, int, Fraction], ...]:
        """Return ``(count, memory [bytes], vCPUs)`` for the whole guests and for the fractional one.

        Anti-affinity members are excluded.
        """
        full = whole(self.amount - self.members)
        rest = self.amount - self.members - full
        pieces = [(full, self.memory_bytes, self.width)] if full else []
        if rest:
            pieces.append((1, count(rest * self.memory_bytes), rest * self.width))
        return tuple(pieces)


@dataclass(frozen=True, slots=True)
class Stored:
    """Disk space [bytes] and I/O load of some guests at the horizon."""

    disk_bytes: int
    iops: int | None
    write_share: Fraction
    largest_bytes: int


@dataclass(frozen=True, slots=True)
class Demand:
    """Totals at the planning horizon. ``surviving_…`` covers the guests that HA must restart after a failure.

    vCPUs are weighted to the project-wide ratio, because a group may have its own.
    """

    guests: int
    vcpus: int
    memory_bytes: int
    disk_bytes: int
    iops: int | None
    write_share: Fraction
    surviving_vcpus: int
    surviving_memory_bytes: int
    surviving_guests: int
    counted_vcpus: int
    widest_vcpus: Fraction
    """Most weighted vCPUs of one guest; ``largest_vcpus`` is the unweighted maximum."""
    largest_vcpus: int
    largest_memory_bytes: int
    largest_disk_bytes: int
    largest_guest: str
    vcpus_per_core: Fraction
    classes: tuple[GuestClass, ...]
    grown_guests: int
    """Number of guests at the horizon; ``guests`` is today's number."""
    waiting_guests: int
    """Number of today's guests that HA does not restart."""
    reserve_percent: Fraction | None
    """Reserve on top of measured usage, if guests are sized by usage."""
    flash: Stored | None
    """Storage demand of the guests that need flash."""
    disk: Stored | None
    """Storage demand of the guests for which hard disks are fast enough."""

    @property
    def summary(self) -> DemandSummary:
        """The figures that an assessment reports."""
        return DemandSummary(
            guests=self.guests,
            vcpus=self.vcpus,
            memory_bytes=self.memory_bytes,
            disk_bytes=self.disk_bytes,
            iops=self.iops,
            largest_guest=LargestGuest(self.largest_vcpus, self.largest_memory_bytes),
            reserve_percent=self.reserve_percent,
        )


def memory_of(classes: Iterable[GuestClass]) -> Fraction:
    """Return the exact total memory of guest classes [bytes], multiplying once per distinct count."""
    sums: dict[tuple[int, int], int] = {}
    for one in classes:
        key = (one.amount.numerator, one.amount.denominator)
        sums[key] = sums.get(key, 0) + one.memory_bytes
    return sum((Fraction(*amount) * size for amount, size in sums.items()), Fraction(0))


_GROWTH = Formula("(1 + growth) ** years")
MONTHS_LEFT = Formula("max(0, floor(months * (years + ln(available / needed) / ln(1 + growth))))")
"""Whole months from today until growth exhausts ``available``; ``needed`` is the demand at the horizon."""
_SUM = Formula(f"ceil(today * {_GROWTH.text})")


def demand(answers: Answers, ledger: Ledger) -> Demand:
    """Grow the workload to the horizon.

    Growth compounds exactly: 400 vCPUs and 10 % are 440 after a year; 100 GiB and 20 % are 248.832 GiB after five.

    Parameters
    ----------
    answers
        The project with its defaults.
    ledger
        Records the calculation of each total.

    Returns
    -------
    Demand
        Sizes in bytes; a fraction left over by growth counts as one proportionally smaller guest.
    """
    guests = guests_of(answers.groups)
    factor = _GROWTH(growth=answers.growth, years=answers.years)
    density = _density(answers, ledger)
    together = _together(guests.alike, answers)
    numbers = [sum(alike.number for alike in same) for _, same in together]
    classes = tuple(
        _class(same, number, number * factor, density, ha=ha)
        for (ha, same), number in zip(together, numbers, strict=True)
    )
    sums = {"vcpus": guests.vcpus, "memory_bytes": guests.memory_bytes, "disk_bytes": guests.disk_bytes}
    grown = {name: _grow(name, today, answers, ledger) for name, today in sums.items()}
    counted = grown["vcpus"]
    if any(alike.first.vcpus_per_core for alike in guests.alike):
        counted = _counted(classes, numbers, answers, ledger)
    surviving = [(number, one) for number, one in zip(numbers, classes, strict=True) if one.ha]
    every = len(surviving) == len(classes)
    iops = None if guests.iops is None else _grow("iops", guests.iops, answers, ledger)
    flash, disk = _by_media(
        Stored(grown["disk_bytes"], iops, answers.write_share, guests.most_disk_bytes), answers, ledger
    )
    return Demand(
        guests=guests.number,
        vcpus=grown["vcpus"],
        memory_bytes=grown["memory_bytes"],
        disk_bytes=grown["disk_bytes"],
        iops=iops,
        write_share=answers.write_share,
        surviving_vcpus=(counted if every else count(factor * sum(number * one.width for number, one in surviving))),
        surviving_memory_bytes=(
            grown["memory_bytes"]
            if every
            else count(factor * sum(number * one.memory_bytes for number, one in surviving))
        ),
        surviving_guests=count(factor * sum(number for number, _ in surviving)),
        counted_vcpus=counted,
        widest_vcpus=max(one.width for one in classes),
        largest_vcpus=guests.most_vcpus,
        largest_memory_bytes=guests.largest.memory,
        largest_disk_bytes=guests.most_disk_bytes,
        largest_guest=guests.largest.name,
        vcpus_per_core=density,
        reserve_percent=answers.reserve_percent,
        classes=classes,
        grown_guests=count(factor * guests.number),
        waiting_guests=guests.number - sum(number for number, _ in surviving),
        flash=flash,
        disk=disk,
    )


def _counted(classes: tuple[GuestClass, ...], numbers: list[int], answers: Answers, ledger: Ledger) -> int:
    """Return the vCPUs at the project-wide ratio: 16 vCPUs at 1 per core count as 64 at 4 per core."""
    return ledger.figure(
        "demand.counted_vcpus",
        Text("vCPUs at the overall ratio, including groups with their own ratio"),
        f"ceil(sum(counted) * {_GROWTH.text})",
        "vcpus",
        {
            "counted": ([number * one.width for number, one in zip(numbers, classes, strict=True)], "vcpus"),
            "growth": (answers.growth, "share"),
            "years": (answers.years, "years"),
        },
    )


def _by_media(every: Stored, answers: Answers, ledger: Ledger) -> tuple[Stored | None, Stored | None]:
    """Return the flash and hard disk demand; they are grown separately only if both exist."""
    found = media(answers.groups, ledger.rules)
    if not found.disk:
        return every, None
    if not found.flash:
        return None, every
    return _stored("flash", found.flash, answers, ledger), _stored("disk", found.disk, answers, ledger)


def _stored(medium: str, groups: tuple[GuestGroup, ...], answers: Answers, ledger: Ledger) -> Stored:
    guests = guests_of(groups)
    size = _grow("disk_bytes", guests.disk_bytes, answers, ledger, medium)
    iops = None if guests.iops is None else _grow("iops", guests.iops, answers, ledger, medium)
    return Stored(size, iops, write_share(guests, ledger.rules), guests.most_disk_bytes)


_TITLES = {
    "vcpus": (Text("vCPUs at the end of the planning period"), "vcpus"),
    "memory_bytes": (Text("VM memory at the end of the planning period"), "bytes"),
    "disk_bytes": (Text("VM disks at the end of the planning period"), "bytes"),
    "iops": (Text("IOPS at the end of the planning period"), "iops"),
}


_PARTS = {
    "flash": Text("{figure}: flash required"),
    "disk": Text("{figure}: hard disks sufficient"),
}


def _grow(name: str, today: int, answers: Answers, ledger: Ledger, medium: str | None = None) -> int:
    title, unit = _TITLES[name]
    growth, years = given(answers.growth, "share", "growth"), given(answers.years, "years", "years")
    inputs = {"today": (today, unit), "growth": growth, "years": years}
    if medium is None:
        return ledger.figure(f"demand.{name}", title, _SUM, unit, inputs)
    return ledger.figure(f"demand.{medium}.{name}", _PARTS[medium].filled(figure=title), _SUM, unit, inputs)


def _density(answers: Answers, ledger: Ledger) -> Fraction:
    """Return the vCPUs per core: as planned, or from the measured load of groups without their own ratio."""
    if answers.reserve_percent is None:
        return answers.vcpus_per_core
    groups = [group for group in answers.groups if group.vcpus_per_core is None]
    measured = measured_use(groups)
    if measured is None or not measured.vcpus_busy:
        return answers.vcpus_per_core
    vcpus = sum(group.count * group.vcpus for group in groups)
    inputs = {
        "vcpus": (vcpus, "vcpus"),
        "busy": (measured.vcpus_busy, "cores"),
        "reserve": (share(answers.reserve_percent), "share"),
        "others": (vcpus - measured.vcpus, "vcpus"),
        "ratio": (answers.vcpus_per_core, "vcpus/core"),
    }
    title = Text("vCPUs per core, by measured usage")
    return ledger.exact("demand.vcpus_per_core", title, DENSITY, "vcpus/core", inputs, most="measured.vcpus_per_core")


def restarted(group: GuestGroup, answers: Answers) -> bool:
    """Return whether HA restarts the guests of a group."""
    return answers.ha and (answers.ha_unset and group.migratable if group.ha is None else group.ha)


def _together(every: Iterable[Alike], answers: Answers) -> list[tuple[bool, list[Alike]]]:
    """Merge identical guests by their effective HA setting, whether set per group or project-wide."""
    found: dict[tuple[object, ...], tuple[bool, list[Alike]]] = {}
    for alike in every:
        group = alike.first
        ha = restarted(group, answers)
        key = (
            group.vcpus,
            group.vcpus_per_core,
            group.memory,
            ha,
            group.kind,
            group.migratable,
            group.apart,
        )
        found.setdefault(key, (ha, []))[1].append(alike)
    return list(found.values())


def _class(same: list[Alike], number: int, amount: Fraction, density: Fraction, *, ha: bool) -> GuestClass:
    group = same[0].first
    return GuestClass(
        name=group.name,
        vcpus=group.vcpus,
        memory_bytes=group.memory,
        amount=amount,
        ha=ha,
        container=group.kind == "container",
        apart=group.apart,
        members=0 if group.apart is None else number,
        migratable=group.migratable,
        names=tuple(name for alike in same for name in alike.names),
        weight=Fraction(1) if group.vcpus_per_core is None else density / group.vcpus_per_core,
    )
