"""The pins and answers that may make a design meet a condition, cheapest first. A sizing verifies each."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from itertools import islice
from typing import Final, NamedTuple

from wizard.choices.configurator.rows import design_values, shown_cluster
from wizard.documents.proofs.parts import cpu_kinds, drive_kinds
from wizard.engine.compute.memory import platform_memory_sets
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.design_standard import enforced_limits
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS
from wizard.model.inputs.tender import Proof
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.catalogue import Cpu, Drive, Part, Platform
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.values.money import ZERO
from wizard.model.values.units import MONTHS_PER_YEAR, SECONDS_PER_DAY, SECONDS_PER_MINUTE, ceil_div, ceil_exact
from wizard.offer.scope.services import estimate_service_days, with_service
from wizard.persistence.languages import language
from wizard.project.defaults import add_assumed_retention
from wizard.tender.answering.condition_checks import meets_bound, meets_size
from wizard.tender.parsing.conditions import UPPER_LIMITS, RequirementCondition
from wizard.tender.parsing.items import SERVICE_ITEMS

_MAX_CANDIDATES: Final = 4
"""Number of parts or sizes tried for one condition; each takes a sizing."""
BACKUP_SUBJECTS: Final = ("backup space", "backup", "kept", "tape", "elsewhere")
"""The capacity comes first: without VMs, nothing else buys a backup server."""
_CPU_SUBJECTS: Final = ("processors", "processor cores", "cores", "threads", "clock")
SIZING_SUBJECTS: Final = (*_CPU_SUBJECTS, "memory", "drives", "capacity", "raw")
"""The subjects that say how large the servers are."""
UPS_RUNTIME_RULE: Final = "ups.minimum_runtime"


@dataclass(frozen=True, slots=True)
class Situation:
    """A project with its design and figures, and all conditions that it is to meet."""

    project: Project
    design: Design | None
    proofs: Sequence[Proof]
    wanted: Sequence[RequirementCondition]
    sizer: Sizer
    day_rate: Decimal = ZERO
    """The rate of a service that is added."""

    def conditions(self, *subjects: str) -> list[RequirementCondition]:
        """Return the wanted conditions on some subjects."""
        return [condition for condition in self.wanted if condition.subject in subjects]

    def shortfall(self, condition: RequirementCondition) -> Fraction | None:
        """Return the required amount divided by the design's, if it has one."""
        for proof in self.proofs:
            applies = proof.subject == condition.subject and condition.scope in proof.scopes
            if applies and condition.amount and proof.amount and proof.amount.number:
                return Fraction(condition.amount.number) / proof.amount.number
        return None

    def needed_per_node(self, condition: RequirementCondition, installed: int) -> Fraction:
        """Return the cores, threads or memory with which each node reaches a total; 0 if the design has no figure."""
        shortfall = self.shortfall(condition)
        if not shortfall or self.design is None or condition.amount is None:
            return Fraction(0)
        is_specified = not self.project.workload.groups and self.project.preferences.standard is not None
        if condition.scope != "failed" or not is_specified:
            return installed * shortfall
        # Specified hardware starts with the smallest nodes. They are mostly overhead, which must not be scaled.
        survivors = sum(nodes.count for nodes in self.design.active_nodes) - self.design.compute.failures_tolerated
        missing = condition.amount.number * (1 - 1 / shortfall)
        return installed + missing / max(survivors, 1)


def _own_priced[PartT: Part](parts: Iterable[PartT]) -> list[PartT]:
    """Return the parts that have the vendor's own price, which a bid needs; all of them if none has."""
    listed = list(parts)
    return [part for part in listed if not part.price.indicative] or listed


def _accepts(condition: RequirementCondition, number: int | Fraction) -> bool:
    if condition.amount is None:
        return True
    return meets_bound(Fraction(number), "exactly", condition.comparison, Fraction(condition.amount.number))


def _whole_amount(condition: RequirementCondition, unit: int = 1) -> int:
    """Return the whole number of units that just meets a condition; 1 if it has no amount."""
    if condition.amount is None:
        return 1
    whole = ceil_exact(Fraction(condition.amount.number) / unit)
    return whole if _accepts(condition, whole * unit) else whole + {"more": 1, "less": -1}.get(condition.comparison, 0)


def _node_counts(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    count = _whole_amount(condition)
    sites = sum(site.role == "data" for site in situation.project.sites)
    for nodes in dict.fromkeys((count, ceil_div(count, max(sites, 1)), count + 1)):
        yield {"preferences.nodes_per_site": nodes}


def _platforms(situation: Situation, min_sockets: int = 1) -> list[Platform]:
    """Return the platforms that have the wanted form, sockets and room for memory, cheapest first."""
    forms = situation.conditions("form")
    for wanted in situation.conditions("processors"):
        if wanted.scope == "each" and wanted.comparison not in UPPER_LIMITS:
            min_sockets = max(min_sockets, _whole_amount(wanted))
    suitable = (
        platform
        for platform in situation.sizer.catalogue.platforms
        if platform.available
        and platform.is_proposed_for(situation.project.preferences.vendor)
        and "compute" in platform.roles
        and platform.sockets >= min_sockets
        and all(form.kinds <= {platform.form} and _accepts(form, platform.rack_units) for form in forms)
        and _takes_wanted_memory(platform, situation)
    )
    return sorted(_own_priced(suitable), key=lambda platform: platform.cents)


def _cpu_suits(cpu: Cpu, sockets: int, condition: RequirementCondition, situation: Situation) -> bool:
    per_node: Mapping[str, int | Fraction] = {
        "processors": sockets,
        "processor cores": cpu.cores,
        "cores": sockets * cpu.cores,
        "threads": sockets * cpu.threads,
        "clock": cpu.base_ghz,
    }
    if not condition.kinds <= cpu_kinds(cpu):
        return False
    if condition.scope == "each" or condition.amount is None:
        return _accepts(condition, per_node[condition.subject])
    cluster = situation.design and shown_cluster(situation.design)
    if not cluster or condition.subject not in ("cores", "threads"):
        return True
    installed = getattr(main_nodes(cluster), condition.subject)
    return per_node[condition.subject] >= situation.needed_per_node(condition, installed)


def _processors(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    """Yield each family's cheapest processor that meets all conditions, and its cheapest with today's cores."""
    if condition.subject == "processors" and condition.amount is not None:
        yield {"preferences.sockets": _whole_amount(condition)}
        return
    platforms = _platforms(situation)  # A pinned processor decides the server, and so limits the memory.
    values = design_values(situation.design)
    conditions = situation.conditions(*_CPU_SUBJECTS)
    cpus = situation.sizer.catalogue.cpus
    suitable = sorted(
        (
            (sockets, cpu)
            for cpu in cpus
            for sockets in range(1, cpu.maximum_sockets + 1)
            if cpu.available
            and any(cpu.family in platform.cpu_families and sockets <= platform.sockets for platform in platforms)
            and all(_cpu_suits(cpu, sockets, wanted, situation) for wanted in conditions)
        ),
        key=lambda choice: choice[0] * choice[1].cents,
    )
    priced = {cpu.id for cpu in _own_priced(cpu for _, cpu in suitable)}
    suitable = [(sockets, cpu) for sockets, cpu in suitable if cpu.id in priced]
    # A buyer who prescribes cores rarely accepts efficiency cores.
    suitable = [(sockets, cpu) for sockets, cpu in suitable if cpu.core_share == 1] or suitable
    cores = next((cpu.cores * values["sockets"] for cpu in cpus if cpu.id == values.get("cpu")), 0)
    cheapest: dict[tuple[str, bool], AnswerChanges] = {}
    for sockets, cpu in suitable:
        pins = {"preferences.sockets": sockets, "preferences.cpu": cpu.class_id or cpu.id}
        cheapest.setdefault((cpu.family, sockets * cpu.cores >= cores), pins)
    for is_large in (False, True):
        yield from islice((pins for key, pins in cheapest.items() if key[1] == is_large), _MAX_CANDIDATES)


def _memory_per_node(condition: RequirementCondition, situation: Situation) -> Fraction:
    """Return the least memory with which a node meets a condition [bytes]; 0 if it sets no minimum."""
    if condition.amount is None or condition.comparison in UPPER_LIMITS:
        return Fraction(0)
    if condition.scope == "each":
        return Fraction(condition.amount.number)
    installed: int = design_values(situation.design).get("memory_per_node", 0)
    return situation.needed_per_node(condition, installed)


def _takes_wanted_memory(platform: Platform, situation: Situation) -> bool:
    needed = max((_memory_per_node(wanted, situation) for wanted in situation.conditions("memory")), default=0)
    sets = platform_memory_sets(platform, platform.sockets, situation.sizer.catalogue, situation.sizer.rulebook)
    return any(memory.bytes >= needed for memory in sets)


def _memory_sizes(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    needed = _memory_per_node(condition, situation)
    sizer = situation.sizer
    pinned = situation.project.preferences.sockets
    sizes = {
        memory.bytes
        for platform in _platforms(situation, pinned or 1)
        for sockets in range(1, platform.sockets + 1)
        if pinned in (None, sockets)
        for memory in platform_memory_sets(platform, sockets, sizer.catalogue, sizer.rulebook)
        if memory.bytes >= needed > 0
    }
    yield from ({"preferences.memory_per_node": size} for size in sorted(sizes)[:_MAX_CANDIDATES])


def _drives(situation: Situation) -> list[Drive]:
    conditions = situation.conditions("drives", "capacity", "raw")
    return _own_priced(
        drive
        for drive in situation.sizer.catalogue.drives
        if drive.available
        and drive.power_loss_protection
        and all(wanted.kinds <= drive_kinds(drive) and meets_size(drive.bytes, wanted) for wanted in conditions)
    )


def _drive_sets(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    """Yield the wanted type or number of drives, then with the cheapest models of the wanted size."""
    counts = _drive_count_pins(condition)
    if condition.size is None:
        kind = _drive_kind_pin(condition)
        if not counts:
            yield kind
        for count in counts:
            yield {**kind, **count}
        return
    for drive in sorted(_drives(situation), key=lambda drive: drive.cents)[:_MAX_CANDIDATES]:
        model = drive.class_id or drive.id
        yield {"preferences.drive": model}
        for count in counts:
            yield {"preferences.drive": model, **count}


def _drive_kind_pin(condition: RequirementCondition) -> AnswerChanges:
    if "nvme" in condition.kinds:
        return {"preferences.drive_kind": "nvme"}
    if "sata" in condition.kinds:
        return {"preferences.drive_kind": "sata-ssd"}
    return {}


def _drive_count_pins(condition: RequirementCondition) -> list[AnswerChanges]:
    """Return the pin for the wanted number of drives and, unless that number is exact, the pin for one more."""
    if condition.amount is None:
        return []
    count = _whole_amount(condition)
    pins: list[AnswerChanges] = [{"preferences.drives_per_node": count}]
    if condition.comparison != "exactly":
        pins.append({"preferences.drives_per_node": count + 1})
    return pins


class _DriveSet(NamedTuple):
    drive_count: int
    drive: Drive

    @property
    def cents(self) -> int:
        return self.drive_count * self.drive.cents


def _within_standard(drive_sets: Sequence[_DriveSet], situation: Situation, *, is_ceph: bool) -> list[_DriveSet]:
    """Return the sets with a type and number of drives that the design standard accepts, cheapest first."""
    rules = situation.sizer.rulebook.with_changes(situation.project.rules)
    limits = enforced_limits(resolve_answers(situation.project, rules), rules)
    accepted = [drive_set for drive_set in drive_sets if limits.allows_flash(drive_set.drive, is_ceph=is_ceph)]
    if is_ceph and limits.max_osds is not None:
        accepted = [
            _DriveSet(max(count, limits.min_osds), drive) for count, drive in accepted if count <= limits.max_osds
        ]
    return sorted(accepted, key=lambda drive_set: drive_set.cents)


def _capacities(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    """Yield the cheapest drives that scale the raw capacity of a node by the shortfall."""
    cluster = situation.design and shown_cluster(situation.design)
    shortfall = situation.shortfall(condition)
    if not cluster or shortfall is None:
        return
    if situation.design is not None and len(situation.design.active_sites) > 1:
        return  # The drives would go into every cluster, also into a branch that needs none.
    pools = main_nodes(cluster).pools
    if not pools:
        return
    bays = max((platform.bay_count for platform in _platforms(situation)), default=0)
    minimums = [wanted for wanted in situation.conditions("drives") if wanted.comparison not in UPPER_LIMITS]
    least = max(map(_whole_amount, minimums), default=1)
    drive_sets = []
    for drive in _drives(situation):
        count = max(least, ceil_exact(pools[0].raw_bytes * shortfall / drive.bytes))
        if count <= bays:
            drive_sets.append(_DriveSet(count, drive))
    by_price = sorted(drive_sets, key=lambda drive_set: drive_set.cents)
    fewest = sorted(by_price, key=lambda drive_set: drive_set.drive_count)[:1]
    accepted = _within_standard(by_price, situation, is_ceph=pools[0].layout == "osd")
    for count, drive in dict.fromkeys((*by_price[:_MAX_CANDIDATES], *fewest, *accepted[:_MAX_CANDIDATES])):
        for drives in (count, count + 1):  # Mirrors need an even number.
            yield {"preferences.drive": drive.class_id or drive.id, "preferences.drives_per_node": drives}


def _port_speeds(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    if condition.speed is None or "ethernet" not in condition.kinds:
        return
    gbps = ceil_exact(condition.speed[1])
    both = {"preferences.vm_gbps": gbps, "preferences.storage_gbps": gbps}
    yield from ({path: gbps} for path in both)
    yield both


def _chassis(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    preferences = situation.project.preferences
    families = {cpu.family for cpu in situation.sizer.catalogue.cpus if preferences.cpu in (None, cpu.id)}
    for platform in _platforms(situation):
        if platform.sockets >= (preferences.sockets or 1) and families.intersection(platform.cpu_families):
            yield {"preferences.platform": platform.id}


def _storage_types(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    if "zfs" not in condition.kinds:
        copies = {"preferences.copies": _whole_amount(condition)} if condition.subject == "replicas" else {}
        for topology in (Topology.HCI_CEPH, Topology.HCI_CEPH_MESH):
            yield {"preferences.topology": topology, **copies}


def _subscriptions(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    levels = [level for level in SUBSCRIPTION_LEVELS if level in condition.kinds]
    level: dict[str, object] = {"preferences.subscription": levels[-1]} if levels else {}
    if levels and situation.project.preferences.backup_subscription is not None:
        # A bid proves only the lowest of its levels.
        level["preferences.backup_subscription"] = levels[-1]
    years = {"budget.subscription_years": _whole_amount(condition, MONTHS_PER_YEAR)} if condition.amount else {}
    yield level | years


def _requirements(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    match condition.subject:
        case "failures":
            yield {"availability.node_failures": _whole_amount(condition)}
        case "backup":
            yield {"backup.wanted": True, **({"backup.encrypted": True} if "encrypted" in condition.kinds else {})}
        case "backup space" if condition.amount is not None and condition.comparison not in UPPER_LIMITS:
            yield _with_backup({"backup.min_capacity": _whole_amount(condition)}, situation)
        case "tape" | "tape device":
            library = {"backup.tape_library": True} if "library" in condition.kinds else {}
            yield _with_backup({"backup.tape": True, **library}, situation)
        case "elsewhere" | "offsite copy":
            yield from (_with_backup({"backup.offsite": mode}, situation) for mode in ("hosted", "one-way"))
        case "kept" if "monthly" in condition.kinds:
            monthly = {"backup.keep.monthly": _whole_amount(condition)}
            yield _with_backup(add_assumed_retention(situation.project, situation.sizer.rulebook, monthly), situation)
        case "kept" if condition.amount is not None and condition.amount.unit == "seconds":
            yield _with_backup(_retention_of(_whole_amount(condition, SECONDS_PER_DAY), situation), situation)


def _switches(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    new = {"preferences.new_switches": True}
    yield new
    if condition.speed is not None:
        yield {**new, "preferences.vm_gbps": ceil_exact(condition.speed[1])}


def _ups(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    minutes = _whole_amount(condition, SECONDS_PER_MINUTE)
    rules = situation.project.rules
    if minutes > situation.sizer.rulebook.with_changes(rules)(UPS_RUNTIME_RULE):
        # As a rule, the runtime also holds for the load of a later design.
        yield {"preferences.ups": True, "rules": {**rules, UPS_RUNTIME_RULE: minutes}}
    else:
        yield {"preferences.ups": True}


def _services(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    """Yield the service with its estimated days, or with those that the row names if they are more."""
    project = situation.project
    if situation.design is None:
        return
    rules = situation.sizer.rulebook.with_changes(project.rules)
    days = estimate_service_days(project, situation.design.configuration, rules).get(condition.subject, ZERO)
    least = ZERO if condition.amount is None else Decimal(_whole_amount(condition))
    if days or least:
        locale = language(project.customer.language)
        changed = with_service(project, condition.subject, days, situation.day_rate, locale, least)
        yield {"offer.positions": changed.offer.positions}


def _licences(condition: RequirementCondition, situation: Situation) -> Iterator[AnswerChanges]:
    """Yield the licences as items. A buyer who asks for them does not bring today's."""
    products = [product for product in ("windows", "sql") if product in condition.kinds] or ["windows"]
    sold = {"licences.in_offer": True, **{f"licences.{product}_moves": "no" for product in products}}
    yield sold
    if "windows-datacenter" in condition.kinds:
        yield {**sold, "licences.windows": "per-host"}


def _with_backup(changes: AnswerChanges, situation: Situation) -> AnswerChanges:
    """Return a backup's capacity or retention, and ask for the backup again if it was declined."""
    backup = situation.project.backup
    if backup is not None and backup.wanted is False:
        return {"backup.wanted": True, **changes}
    return changes


def _retention_of(days: int, situation: Situation) -> AnswerChanges:
    """Return daily backups for some days, without dropping the weekly ones that were assumed."""
    backup = situation.project.backup
    if backup is None or backup.keep is None:
        return add_assumed_retention(situation.project, situation.sizer.rulebook, {"backup.keep.daily": days})
    if backup.keep.weekly or backup.keep.monthly:
        return {"backup.keep.daily": days}
    return {"backup.keep.daily": days + 1}  # The newest is today's.


CANDIDATES: Final[Mapping[str, Callable[[RequirementCondition, Situation], Iterator[AnswerChanges]]]] = {
    "servers": _node_counts,
    "failures": _requirements,
    **dict.fromkeys(("storage type", "replicas"), _storage_types),
    **dict.fromkeys(_CPU_SUBJECTS, _processors),
    "memory": _memory_sizes,
    "drives": _drive_sets,
    **dict.fromkeys(("capacity", "raw"), _capacities),
    "ports": _port_speeds,
    "form": _chassis,
    "switches": _switches,
    **dict.fromkeys((*BACKUP_SUBJECTS, "tape device", "offsite copy"), _requirements),
    "subscription": _subscriptions,
    "ups": _ups,
    "licences": _licences,
    **dict.fromkeys(SERVICE_ITEMS, _services),
}
"""By subject, in the order in which conditions are met: later ones depend on the earlier choices."""
