"""Demand at the planning horizon: exact totals, and the individual guests for placement."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction
from itertools import chain
from typing import NamedTuple

from wizard.engine.calculation.formula import Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cpu_load import CoreSpeed, plan_cores
from wizard.engine.requirements.erasure import ALL_CODED, NOTHING_CODED, CodedShare, coded_groups, coded_share
from wizard.engine.requirements.guests import GuestSummary, IdenticalGuests, LicensedGuests
from wizard.engine.requirements.qemu_memory import memory_overhead, record_memory_overhead
from wizard.engine.requirements.storage_media import average_write_share
from wizard.model.inputs.workload import GpuNeed, GuestGroup
from wizard.model.results.assessment import DemandSummary, LargestGuest
from wizard.model.values.calculation import traced_input
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div, ceil_exact, percent_to_share


class GuestPortion(NamedTuple):
    """Whole guests of a class, or the fractional guest that growth leaves over; sizes are per guest."""

    number: int
    memory_bytes: int
    vcpus: Fraction


@dataclass(frozen=True, slots=True)
class GuestClass:
    """Identical guests at the horizon. ``grown_count`` is exact; its fraction is one smaller guest.

    Growth adds no members to an anti-affinity group (``apart``); the added guests may run on any node.
    """

    name: str
    vcpus: int
    memory_bytes: int
    grown_count: Fraction
    ha: bool
    container: bool
    apart: str | None = None
    """Anti-affinity label of guests that never share a node."""
    apart_count: int = 0
    """Number of guests that carry the label."""
    migratable: bool = True
    names: tuple[str, ...] = ()
    """Names of all groups that these guests come from."""
    vcpu_weight: Fraction = Fraction(1)
    """Weight of one vCPU; above one if the group has fewer vCPUs per core than the project."""
    overhead_bytes: int = 0
    """Memory that QEMU needs for one guest."""
    gpu: GpuNeed | None = None

    @property
    def required_memory_bytes(self) -> int:
        """Memory that one guest occupies on its node."""
        return self.memory_bytes + self.overhead_bytes

    @property
    def weighted_vcpus(self) -> Fraction:
        """vCPUs of one guest at the project-wide ratio."""
        return self.vcpus * self.vcpu_weight

    def placement_items(self) -> tuple[GuestPortion, ...]:
        """Return the whole guests and the fractional one.

        Anti-affinity members are excluded.
        """
        denominator = self.grown_count.denominator
        memory = self.required_memory_bytes
        vcpus = self.weighted_vcpus
        # Count in parts of 1 / denominator of a guest, so that the division stays in integers.
        parts = self.grown_count.numerator - self.apart_count * denominator
        whole_guests, rest = divmod(parts, denominator)
        portions = []
        if whole_guests:
            portions.append(GuestPortion(whole_guests, memory, vcpus))
        if rest:
            rest_memory = ceil_div(rest * memory, denominator)
            portions.append(GuestPortion(1, rest_memory, vcpus * Fraction(rest, denominator)))
        return tuple(portions)


class GpuGuests(NamedTuple):
    """The guests with the same need of a GPU and the same HA setting. Growth adds whole guests."""

    need: GpuNeed
    ha: bool
    today: int
    number: int


@dataclass(frozen=True, slots=True)
class StorageDemand:
    """Disk space [bytes] and I/O load of some guests at the horizon."""

    disk_bytes: int
    iops: int | None
    write_share: Fraction
    largest_bytes: int
    coded: CodedShare = NOTHING_CODED


class BackedUpGuests(NamedTuple):
    """What the backup has to hold if some guests are left out of it."""

    guests: int
    data_bytes: int
    """At the horizon, and only the used space with its reserve where that is known."""
    largest_bytes: int
    flash_share: Fraction


@dataclass(frozen=True, slots=True)
class Demand:
    """Totals at the planning horizon. ``surviving_…`` covers the guests that must restart after a failure.

    vCPUs are weighted to the project-wide ratio, because a group may have its own.
    """

    guests: int
    vcpus: int
    memory_bytes: int
    """The guests' own memory; nodes must provide ``required_memory_bytes``."""
    memory_overhead_bytes: int
    disk_bytes: int
    iops: int | None
    write_share: Fraction
    surviving_vcpus: int
    surviving_memory_bytes: int
    """Includes the overhead."""
    surviving_guests: int
    weighted_vcpus: int
    largest_weighted_vcpus: Fraction
    """Most weighted vCPUs of one guest; ``largest_vcpus`` is the unweighted maximum."""
    largest_vcpus: int
    largest_memory_bytes: int
    largest_required_memory_bytes: int
    largest_disk_bytes: int
    vcpus_per_core: Fraction
    core_speed: CoreSpeed
    load_cores: Fraction | None
    """The cores that today's measured load needs with its reserve."""
    classes: tuple[GuestClass, ...]
    grown_guests: int
    """Number of guests at the horizon; ``guests`` is today's number."""
    has_containers: bool
    non_ha_guests: int
    """Number of today's guests that HA does not restart."""
    reserve_percent: Fraction | None
    """Reserve on top of measured usage, if guests are sized by usage."""
    flash: StorageDemand | None
    """Storage demand of the guests that need flash."""
    disk: StorageDemand | None
    """Storage demand of the guests for which hard disks are fast enough."""
    licensed: tuple[LicensedGuests, ...]
    """Today's guests with software that is licensed per core."""
    gpus: tuple[GpuGuests, ...] = ()
    assumed_iops: int = 0
    """IOPS assumed for the guests on flash that specify none. Unlike ``iops``, missing them is only a warning."""
    network_mbps: int = 0
    """The traffic that the guests state. None is assumed for the others."""
    restarts_manually: bool = False
    """Whether an administrator restarts the surviving guests instead of HA."""
    coded: CodedShare = NOTHING_CODED
    used_bytes: int | None = None
    """The used space with its reserve, if that is known to be less than ``disk_bytes``."""
    backed_up: BackedUpGuests | None = None
    """The guests with a backup, if some have none."""

    @property
    def backup_bytes(self) -> int:
        """The data that a backup reads and a restore writes."""
        if self.backed_up is not None:
            return self.backed_up.data_bytes
        return self.disk_bytes if self.used_bytes is None else self.used_bytes

    @property
    def largest_backup_bytes(self) -> int:
        """The disks of the largest guest that has a backup."""
        return self.largest_disk_bytes if self.backed_up is None else self.backed_up.largest_bytes

    @property
    def guests_with_backup(self) -> int:
        """Today's running guests that have a backup."""
        return self.guests if self.backed_up is None else self.backed_up.guests

    @property
    def backup_flash_share(self) -> Fraction:
        """The share of the backed-up disks that needs flash."""
        if self.backed_up is not None:
            return self.backed_up.flash_share
        if not self.flash or not self.disk_bytes:
            return Fraction(0)
        return Fraction(self.flash.disk_bytes, self.disk_bytes)

    @property
    def expected_iops(self) -> int:
        """Specified and assumed IOPS together."""
        return (self.iops or 0) + self.assumed_iops

    @property
    def required_memory_bytes(self) -> int:
        """Memory that all guests occupy on the nodes."""
        return self.memory_bytes + self.memory_overhead_bytes

    @property
    def uses_ha(self) -> bool:
        """Whether HA, if it is on, restarts guests. Without any guests, it is assumed to restart future ones."""
        return not self.restarts_manually and (self.surviving_guests > 0 or not self.guests)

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


def total_guest_memory(classes: Iterable[GuestClass]) -> Fraction:
    """Return the exact total memory of guest classes [bytes], multiplying once per distinct count."""
    memory_by_count: dict[tuple[int, int], int] = {}
    for guest in classes:
        count = (guest.grown_count.numerator, guest.grown_count.denominator)
        memory_by_count[count] = memory_by_count.get(count, 0) + guest.memory_bytes
    total = Fraction(0)
    for (numerator, denominator), memory in memory_by_count.items():
        total += Fraction(numerator, denominator) * memory
    return total


_GROWTH_FORMULA = Formula("(1 + growth) ** years")
MONTHS_LEFT_FORMULA = Formula("max(0, floor(months * (years + ln(available / needed) / ln(1 + growth))))")
"""Whole months from today until growth exhausts ``available``; ``needed`` is the demand at the horizon."""
_GROWN_TOTAL_FORMULA = Formula(f"ceil(today * {_GROWTH_FORMULA.text})")


def project_demand(answers: Answers, ledger: Ledger) -> Demand:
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
    guests = answers.guests
    factor = _GROWTH_FORMULA(growth=answers.growth, years=answers.years)
    vcpus_per_core, core_speed, load_cores = plan_cores(answers, ledger)
    counts = []
    classes = []
    for ha, members in _merge_by_effective_ha(guests.identical, answers):
        number = sum(identical.guest_count for identical in members)
        counts.append(number)
        classes.append(_build_guest_class(members, number, number * factor, vcpus_per_core, ledger.rules, ha=ha))

    vcpus = _record_grown_total("vcpus", guests.vcpus, answers, ledger)
    memory_bytes = _record_grown_total("memory_bytes", guests.memory_bytes, answers, ledger)
    disk_bytes = _record_grown_total("disk_bytes", guests.disk_bytes, answers, ledger)
    overhead = record_memory_overhead(guests, answers, ledger)
    weighted_vcpus = vcpus
    if any(identical.first_group.vcpus_per_core for identical in guests.identical):
        weighted_vcpus = _record_weighted_vcpus(classes, counts, answers, ledger)

    surviving = [(number, guest) for number, guest in zip(counts, classes, strict=True) if guest.ha]
    surviving_today = sum(number for number, _ in surviving)
    if len(surviving) == len(classes):
        surviving_vcpus = weighted_vcpus
        surviving_memory = memory_bytes + overhead
    else:
        surviving_vcpus = ceil_exact(factor * sum(number * guest.weighted_vcpus for number, guest in surviving))
        surviving_memory = ceil_exact(factor * sum(number * guest.required_memory_bytes for number, guest in surviving))

    iops = None if guests.iops is None else _record_grown_total("iops", guests.iops, answers, ledger)
    network_mbps = 0
    if guests.network_mbps:
        network_mbps = _record_grown_total("network_mbps", ceil_exact(guests.network_mbps), answers, ledger)
    coded = _coded_share(guests, answers, ledger.rules)
    storage = StorageDemand(disk_bytes, iops, answers.write_share, guests.max_disk_bytes, coded)
    flash, disk = _split_by_medium(storage, answers, ledger)
    return Demand(
        guests=guests.guest_count,
        licensed=guests.licensed,
        gpus=_grow_gpu_guests(answers, factor) if guests.with_gpu else (),
        restarts_manually=answers.restarts_manually,
        vcpus=vcpus,
        memory_bytes=memory_bytes,
        memory_overhead_bytes=overhead,
        disk_bytes=disk_bytes,
        iops=iops,
        write_share=answers.write_share,
        surviving_vcpus=surviving_vcpus,
        surviving_memory_bytes=surviving_memory,
        surviving_guests=ceil_exact(factor * surviving_today),
        weighted_vcpus=weighted_vcpus,
        largest_weighted_vcpus=max((guest.weighted_vcpus for guest in classes), default=Fraction(0)),
        largest_vcpus=guests.max_vcpus,
        largest_memory_bytes=guests.largest.memory if guests.largest else 0,
        largest_required_memory_bytes=max((guest.required_memory_bytes for guest in classes), default=0),
        largest_disk_bytes=guests.max_disk_bytes,
        vcpus_per_core=vcpus_per_core,
        reserve_percent=answers.reserve_percent,
        core_speed=core_speed,
        load_cores=load_cores,
        classes=tuple(classes),
        grown_guests=ceil_exact(factor * guests.guest_count),
        has_containers=guests.vm_count < guests.guest_count,
        non_ha_guests=guests.guest_count - surviving_today,
        flash=flash,
        disk=disk,
        coded=coded,
        assumed_iops=_record_assumed_iops(answers, ledger),
        network_mbps=network_mbps,
        used_bytes=_record_used_bytes(answers, ledger),
        backed_up=_record_backed_up_guests(answers, ledger),
    )


def _record_used_bytes(answers: Answers, ledger: Ledger) -> int | None:
    """Return the used space with its reserve at the horizon; None if the disks are planned no larger than that."""
    if not answers.guests.has_used_space:
        return None
    today = _used_today(answers.groups, answers, ledger.rules)
    if today >= answers.guests.disk_bytes:
        return None
    return _record_grown_total("used_bytes", today, answers, ledger)


def _used_today(groups: Iterable[GuestGroup], answers: Answers, rules: Rulebook) -> int:
    return sum(group.count * used_bytes_today(group, answers, rules) for group in groups)


def used_bytes_today(group: GuestGroup, answers: Answers, rules: Rulebook) -> int:
    """Return the used space of one guest with its reserve, or the size of its disks if that is unknown [bytes]."""
    if group.disk_used is None:
        return group.disk
    stated = answers.reserve_stated
    reserve_percent = rules("default.reserve_percent") if stated is None else stated
    return min(group.disk, ceil_exact(group.disk_used * (1 + percent_to_share(reserve_percent))))


def _record_backed_up_guests(answers: Answers, ledger: Ledger) -> BackedUpGuests | None:
    if not answers.guests.without_backup:
        return None
    groups = [group for group in answers.groups if group.backup]
    disk_bytes = sum(group.count * group.disk for group in groups)
    flash_bytes = sum(group.count * group.disk for group in answers.by_medium.flash.groups if group.backup)
    return BackedUpGuests(
        guests=sum(group.count for group in groups if not group.disks_only),
        data_bytes=_record_grown_total("backed_up_bytes", _used_today(groups, answers, ledger.rules), answers, ledger),
        largest_bytes=max((group.disk for group in groups), default=0),
        flash_share=Fraction(flash_bytes, disk_bytes) if disk_bytes else Fraction(0),
    )


def _coded_share(guests: GuestSummary, answers: Answers, rules: Rulebook) -> CodedShare:
    """Return the share of some of the guests that erasure coding applies to; without any guests, all future ones."""
    if not answers.groups:
        return ALL_CODED
    return coded_share(guests, coded_groups(answers.guests, rules), answers.by_medium.disk, rules)


def _grow_gpu_guests(answers: Answers, factor: Fraction) -> tuple[GpuGuests, ...]:
    counts = Counter[tuple[GpuNeed, bool]]()
    for group in answers.guests.with_gpu:
        assert group.gpu is not None
        restarts = is_restarted_by_ha(group, answers) or answers.restarts_manually
        ha = restarts and not group.disks_only
        counts[group.gpu, ha] += group.count
    return tuple(GpuGuests(need, ha, today, ceil_exact(today * factor)) for (need, ha), today in counts.items())


def _record_assumed_iops(answers: Answers, ledger: Ledger) -> int:
    guests = answers.by_medium.flash_guests_without_iops
    if not guests:
        return 0
    growth = traced_input(answers.growth, "share", "growth")
    years = traced_input(answers.years, "years", "years")
    return ledger.record_figure(
        "demand.assumed_iops",
        Text("Assumed IOPS at the end of the planning period"),
        f"ceil(guests * each * {_GROWTH_FORMULA.text})",
        "iops",
        {"guests": (guests, "guests"), "growth": growth, "years": years},
        each="default.iops",
    )


def _record_weighted_vcpus(classes: list[GuestClass], counts: list[int], answers: Answers, ledger: Ledger) -> int:
    """Return the vCPUs at the project-wide ratio: 16 vCPUs at 1 per core count as 64 at 4 per core."""
    counted = [number * guest.weighted_vcpus for number, guest in zip(counts, classes, strict=True)]
    return ledger.record_figure(
        "demand.counted_vcpus",
        Text("vCPUs at the overall ratio, including groups with their own ratio"),
        f"ceil(sum(counted) * {_GROWTH_FORMULA.text})",
        "vcpus",
        {
            "counted": (counted, "vcpus"),
            "growth": (answers.growth, "share"),
            "years": (answers.years, "years"),
        },
    )


def _split_by_medium(
    total: StorageDemand, answers: Answers, ledger: Ledger
) -> tuple[StorageDemand | None, StorageDemand | None]:
    """Return the flash and hard disk demand; they are grown separately only if both exist."""
    if not answers.groups and answers.pins.drive_kind == "hdd":
        return None, total
    by_medium = answers.by_medium
    if not by_medium.disk.groups:
        return total, None
    if not by_medium.flash.groups:
        return None, total
    flash = _grow_storage_demand("flash", by_medium.flash, answers, ledger)
    disk = _grow_storage_demand("disk", by_medium.disk, answers, ledger)
    return flash, disk


def _grow_storage_demand(medium: str, guests: GuestSummary, answers: Answers, ledger: Ledger) -> StorageDemand:
    disk_bytes = _record_grown_total("disk_bytes", guests.disk_bytes, answers, ledger, medium)
    iops = None if guests.iops is None else _record_grown_total("iops", guests.iops, answers, ledger, medium)
    return StorageDemand(
        disk_bytes=disk_bytes,
        iops=iops,
        write_share=average_write_share(guests, ledger.rules),
        largest_bytes=guests.max_disk_bytes,
        coded=_coded_share(guests, answers, ledger.rules),
    )


_TITLES = {
    "vcpus": (Text("vCPUs at the end of the planning period"), "vcpus"),
    "memory_bytes": (Text("VM memory at the end of the planning period"), "bytes"),
    "disk_bytes": (Text("VM disks at the end of the planning period"), "bytes"),
    "used_bytes": (Text("Used space with its headroom at the end of the planning period"), "bytes"),
    "backed_up_bytes": (Text("Data of the backed-up VMs at the end of the planning period"), "bytes"),
    "iops": (Text("IOPS at the end of the planning period"), "iops"),
    "network_mbps": (Text("VM traffic at the end of the planning period"), "mbps"),
}


_MEDIUM_TITLES = {
    "flash": Text("{figure}: flash required"),
    "disk": Text("{figure}: hard disks sufficient"),
}


def _record_grown_total(name: str, today: int, answers: Answers, ledger: Ledger, medium: str | None = None) -> int:
    title, unit = _TITLES[name]
    growth = traced_input(answers.growth, "share", "growth")
    if name in ("disk_bytes", "used_bytes", "backed_up_bytes") and answers.own_data_growth is not None:
        growth = traced_input(answers.own_data_growth, "share", "data_growth")
    years = traced_input(answers.years, "years", "years")
    inputs = {"today": (today, unit), "growth": growth, "years": years}
    if medium is None:
        key = f"demand.{name}"
    else:
        key = f"demand.{medium}.{name}"
        title = _MEDIUM_TITLES[medium].filled(figure=title)
    return ledger.record_figure(key, title, _GROWN_TOTAL_FORMULA, unit, inputs)


def is_restarted_by_ha(group: GuestGroup, answers: Answers) -> bool:
    """Return whether HA restarts the guests of a group."""
    if not answers.ha:
        return False
    if group.ha is not None:
        return group.ha
    return answers.ha_unset and group.migratable


def _merge_by_effective_ha(
    guests: Iterable[IdenticalGuests], answers: Answers
) -> list[tuple[bool, list[IdenticalGuests]]]:
    """Merge identical guests by their effective HA setting, whether set per group or project-wide."""
    by_key: dict[tuple[object, ...], tuple[bool, list[IdenticalGuests]]] = {}
    for identical in guests:
        group = identical.first_group
        ha = is_restarted_by_ha(group, answers) or answers.restarts_manually
        key = (
            group.vcpus,
            group.vcpus_per_core,
            group.memory,
            ha,
            group.kind,
            group.migratable,
            group.apart,
            group.gpu,
        )
        _, members = by_key.setdefault(key, (ha, []))
        members.append(identical)
    return list(by_key.values())


def _build_guest_class(
    members: list[IdenticalGuests],
    number: int,
    grown_count: Fraction,
    vcpus_per_core: Fraction,
    rules: Rulebook,
    *,
    ha: bool,
) -> GuestClass:
    group = members[0].first_group
    return GuestClass(
        name=group.name,
        vcpus=group.vcpus,
        memory_bytes=group.memory,
        grown_count=grown_count,
        ha=ha,
        container=group.kind == "container",
        apart=group.apart,
        apart_count=0 if group.apart is None else number,
        migratable=group.migratable,
        names=tuple(chain.from_iterable(identical.names for identical in members)),
        vcpu_weight=Fraction(1) if group.vcpus_per_core is None else vcpus_per_core / group.vcpus_per_core,
        overhead_bytes=memory_overhead(group, rules),
        gpu=group.gpu,
    )
