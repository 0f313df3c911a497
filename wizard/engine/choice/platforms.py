"""Compatible processors and memory for each platform of a catalogue, sorted once for all searches."""

from __future__ import annotations

import sys
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import accumulate, combinations

from wizard.engine.compute.memory import MemorySet, memory_sets
from wizard.engine.storage.pools import BayKind
from wizard.model.catalogue import Catalogue, Cpu, Drive, Platform, Subscription
from wizard.model.rulebook import Rulebook
from wizard.model.units import count, whole

NEVER = sys.maxsize
"""Price of a node that cannot be built [cents]."""


@dataclass(frozen=True, slots=True)
class Wanted:
    """The role of the machines to build, and the parts that the project pins."""

    roles: tuple[str, ...]
    product: str
    subscription: str
    years: int
    platform: str | None = None
    cpu_vendor: str | None = None
    cpu: str | None = None
    room: bool = False
    """Whether to leave slots and bays free if that costs little.

    This compares parts, never designs. The choices are the same for any demand, so more demand never costs less.
    """


@dataclass(frozen=True, slots=True)
class Variant:
    """A platform with a number of populated sockets and its compatible parts, cheapest first."""

    platform: Platform
    sockets: int
    cpus: tuple[Cpu, ...]
    memories: tuple[MemorySet, ...]
    lanes: int
    subscription: Subscription
    cents: int
    """Price of one node with subscriptions, without processors, memory, drives and cards."""
    most_cores: tuple[int, ...]
    most_memory: tuple[int, ...]
    """Running maxima of cores per processor and of memory [bytes], in price order."""
    pcie_slots: int
    ocp_slots: int
    """Slots that are usable with this number of processors."""
    bay_counts: Counter[BayKind]
    """Bays by form and interface."""
    most_drives: int
    """Number of bays that a new design may fill."""

    @property
    def least_cents(self) -> int:
        """Price of the cheapest node on this variant, without drives and cards."""
        return self.cents + self.sockets * self.cpus[0].cents + self.memories[0].cents

    def bays(self, drive: Drive) -> int:
        """Return the number of bays that accept a drive."""
        return self.bay_counts[drive.form, drive.interface]

    def holds(self, wanted: Mapping[BayKind, int], *, trays: bool = True) -> bool:
        """Return whether there are bays for these drive counts; a bay may accept several interfaces.

        With ``trays``, a 3.5in bay also accepts a 2.5in drive.
        """
        if len(wanted) == 1 and all(number <= self.bay_counts[kind] for kind, number in wanted.items()):
            return True
        return all(
            sum(wanted[kind] for kind in some) <= self._room(some, trays)
            for size in range(1, len(wanted) + 1)
            for some in combinations(wanted, size)
        )

    def _room(self, kinds: tuple[BayKind, ...], trays: bool) -> int:
        """Return the number of bays that accept a drive of any of these kinds."""
        return sum(
            bay.count
            for bay in self.platform.bays
            if any(
                interface in bay.interfaces and (form == bay.form or (trays and form == "2.5in"))
                for form, interface in kinds
            )
        )

    def cents_with(self, cores: int, memory: int) -> int:
        """Return the lowest price of a node with these cores and memory [bytes], without drives and cards.

        Return :data:`INFEASIBLE_CENTS` if no such node can be built.
        """
        cpu = bisect_left(self.most_cores, -(-cores // self.sockets))
        module = bisect_left(self.most_memory, memory)
        if cpu == len(self.cpus) or module == len(self.memories):
            return NEVER
        return self.cents + self.sockets * self.cpus[cpu].cents + self.memories[module].cents


def variants(catalogue: Catalogue, rules: Rulebook, wanted: Wanted) -> tuple[Variant, ...]:
    """Return the platform variants that match ``criteria``, cheapest first."""
    found = list(_variants(catalogue, rules, wanted))
    if wanted.room:
        free, dearer = count(rules("expansion.free_bays")), 1 + rules("expansion.room_share")
        found = [
            replace(one, most_drives=max(0, one.most_drives - free))
            if any(
                _roomier(other, one, free) and other.platform.cents <= one.platform.cents * dearer for other in found
            )
            else one
            for one in found
        ]
    return tuple(sorted(found, key=lambda variant: (variant.least_cents, variant.platform.id)))


def _roomier(other: Variant, one: Variant, bays: int) -> bool:
    """Return whether ``other`` accepts every part that ``variant`` does and has ``extra_bays`` more bays."""
    new, old = other.platform, one.platform
    return (
        other.most_drives >= one.most_drives + bays
        and (other.sockets, new.boot, new.roles) == (one.sockets, old.boot, old.roles)
        and (new.form == "tower") == (old.form == "tower")
        and (new.memory_type, new.dimm_slots, new.sockets) == (old.memory_type, old.dimm_slots, old.sockets)
        and set(new.cpu_families) >= set(old.cpu_families)
        and all(other.bay_counts[kind] >= one.most_drives for kind in one.bay_counts)
        and all(more >= less for more, less in zip(_limits(other), _limits(one), strict=True))
    )


def _limits(one: Variant) -> tuple[int, ...]:
    platform = one.platform
    watts = platform.maximum_cpu_watts or sys.maxsize, max(platform.supply_watts, default=sys.maxsize)
    return one.lanes, one.pcie_slots, one.ocp_slots, platform.sata_ports, platform.maximum_memory, *watts


def _variants(catalogue: Catalogue, rules: Rulebook, wanted: Wanted) -> Iterator[Variant]:
    for platform in catalogue.platforms:
        if not set(wanted.roles) & set(platform.roles) or wanted.platform not in (None, platform.id):
            continue
        for sockets in range(1, platform.sockets + 1):
            cpus = _useful(_fitting(platform, sockets, catalogue.cpus, wanted))
            memories = memory_sets(platform, sockets, catalogue, rules, room=wanted.room)
            subscription = smallest_key(catalogue, wanted.product, wanted.subscription, sockets)
            if not cpus or not memories or subscription is None:
                continue
            yield Variant(
                platform=platform,
                sockets=sockets,
                cpus=cpus,
                memories=memories,
                lanes=platform.nvme_lanes * sockets // platform.sockets,
                subscription=subscription,
                cents=platform.cents + subscription.cents * wanted.years,
                most_cores=tuple(accumulate((whole(cpu.full_cores) for cpu in cpus), max)),
                most_memory=tuple(accumulate((one.bytes for one in memories), max)),
                pcie_slots=_open(platform.pcie_slots, platform.pcie_slots_one_cpu, sockets),
                ocp_slots=_open(platform.ocp_slots, platform.ocp_slots_one_cpu, sockets),
                bay_counts=_bay_counts(platform),
                most_drives=sum(bay.count for bay in platform.bays),
            )


def _open(every: int, of_one: int | None, sockets: int) -> int:
    """Return the slots usable with ``sockets`` processors; all if the single-CPU count is unspecified."""
    return every if of_one is None or sockets > 1 else of_one


def _bay_counts(platform: Platform) -> Counter[BayKind]:
    found: Counter[BayKind] = Counter()
    for bay in platform.bays:
        for interface in set(bay.interfaces):
            found[bay.form, interface] += bay.count
    return found


def _fitting(platform: Platform, sockets: int, cpus: Iterable[Cpu], wanted: Wanted) -> Iterator[Cpu]:
    return (
        cpu
        for cpu in cpus
        if cpu.family in platform.cpu_families
        and sockets <= cpu.maximum_sockets
        and (platform.maximum_cpu_watts is None or cpu.tdp_watts <= platform.maximum_cpu_watts)
        and wanted.cpu_vendor in (None, cpu.vendor)
        and wanted.cpu in (None, cpu.id)
    )


def _useful(cpus: Iterable[Cpu]) -> tuple[Cpu, ...]:
    """Drop processors that another one equals or beats in price and in every searched property."""
    kept: list[Cpu] = []
    # A dominating processor sorts first, and dominance is transitive, so comparing with the kept ones is enough.
    for cpu in sorted(cpus, key=lambda one: (one.cents, -one.full_cores, -one.threads, -one.maximum_memory, one.id)):
        if not any(
            other.full_cores >= cpu.full_cores
            and other.threads >= cpu.threads
            and other.maximum_memory >= cpu.maximum_memory
            for other in kept
        ):
            kept.append(cpu)
    return tuple(sorted(kept, key=lambda cpu: (cpu.cents, cpu.id)))


def smallest_key(catalogue: Catalogue, product: str, level: str, sockets: int) -> Subscription | None:
    """Return the cheapest subscription of a level that covers the sockets of a machine."""
    fitting = [
        one
        for one in catalogue.subscriptions
        if one.product == product and one.level == level and (one.per != "socket" or one.sockets >= sockets)
    ]
    return min(fitting, key=lambda one: (one.cents, one.id), default=None)
