"""Node memory sizing: the host's reserve and the possible module configurations."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache

from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.topologies.kind import StorageKind
from wizard.model.catalogue import Catalogue, Cpu, MemoryModule, Platform
from wizard.model.rulebook import Rulebook
from wizard.model.units import TB, TIB, count


@dataclass(frozen=True, slots=True)
class MemorySet:
    """Identical memory modules of one node, spread evenly over the channels of its sockets."""

    module: MemoryModule
    count: int
    bytes: int
    cents: int


RESERVED_CEPH = Formula("host + max(osds * osd_memory, ceil(raw / tb) * per_tb) + monitor + manager")
RESERVED_ZFS = Formula(
    "host + max(arc_base + ceil(arc_per_tib * pool / tib), min(ceil(arc_share * memory), arc_maximum))"
)
RESERVED_PLAIN = Formula("host")
GUEST_MEMORY = Formula("memory - reserved")


def reserved_memory(storage: StorageKind, drives: int, raw_bytes: int, pool_bytes: int, memory: int) -> Amount:
    """Return the memory of a node that is reserved for the host [bytes].

    Parameters
    ----------
    storage
        Storage kind of the guests' disks.
    drives
        Number of guest drives in the node.
    raw_bytes
        Total size of these drives [bytes].
    pool_bytes
        Size of the node's ZFS pools [bytes]; 0 without one.
    memory
        Memory of the node [bytes].

    References
    ----------
    Proxmox VE Administration Guide, System Requirements; ZFS on Linux, Limit ZFS Memory Usage; Hyper-Converged Ceph,
    Memory.
    """
    if storage is StorageKind.CEPH:
        return Amount(
            RESERVED_CEPH,
            {"osds": (drives, "drives"), "raw": (raw_bytes, "bytes"), "tb": (TB, "")},
            host="host.memory",
            osd_memory="host.osd_memory",
            per_tb="host.osd_memory_per_tb",
            monitor="host.monitor_memory",
            manager="host.manager_memory",
        )
    if not pool_bytes:
        return Amount(RESERVED_PLAIN, host="host.memory")
    return Amount(
        RESERVED_ZFS,
        {"pool": (pool_bytes, "bytes"), "memory": (memory, "bytes"), "tib": (TIB, "")},
        host="host.memory",
        arc_base="host.arc_base",
        arc_per_tib="host.arc_per_tib",
        arc_share="host.arc_share",
        arc_maximum="host.arc_maximum",
    )


@dataclass(frozen=True, slots=True)
class Reserve:
    """Host memory reserve [bytes]: ``min_bytes``, or with a ZFS pool more as the node's memory grows."""

    least: int
    pool: int
    rules: Rulebook

    def of(self, memory: int) -> int:
        """Return the reserve of a node with ``memory`` bytes."""
        return _reserved_with_pool(self.pool, memory, self.rules) if self.pool else self.least


@lru_cache(maxsize=4096)
def reserve(storage: StorageKind, drives: int, raw_bytes: int, pool_bytes: int, rules: Rulebook) -> Reserve:
    """Return :func:`reserved_memory` as a function of the node's memory size alone."""
    return Reserve(reserved_memory(storage, drives, raw_bytes, pool_bytes, 0).value(rules), pool_bytes, rules)


@lru_cache(maxsize=65536)
def _reserved_with_pool(pool_bytes: int, memory: int, rules: Rulebook) -> int:
    return int(reserved_memory(StorageKind.ZFS, 0, 0, pool_bytes, memory).value(rules))


def memory_sets(
    platform: Platform, sockets: int, catalogue: Catalogue, rules: Rulebook, *, room: bool = False
) -> tuple[MemorySet, ...]:
    """Return a platform's evenly populated memory sets by price, keeping the cheapest of each size.

    Every socket gets the same number of identical modules. With up to one per channel, that number divides the channel
    count and is at least the rule's share of it; two per channel are used if there are enough slots. With
    ``leave_room``, an expandable set is preferred if it costs little more.
    """
    dearer = 1 + rules("expansion.room_share")
    best: dict[int, tuple[tuple[int | Fraction, bool], MemorySet]] = {}
    for module in catalogue.memory:
        offers = _sets_of(module, platform, sockets, rules) if module.type == platform.memory_type else []
        for offer in offers:
            weight = (offer.cents * dearer, True) if room and offer is offers[-1] else (offer.cents, False)
            if offer.bytes not in best or weight < best[offer.bytes][0]:
                best[offer.bytes] = weight, offer
    return tuple(sorted((offer for _, offer in best.values()), key=lambda one: (one.cents, one.bytes)))


def filled_further(
    sold: MemorySet, platform: Platform, sockets: int, cpu: Cpu, rules: Rulebook
) -> tuple[MemorySet, ...]:
    """Return a memory set and the evenly populated sets reachable by adding the same module, by size."""
    sets = _sets_of(sold.module, platform, sockets, rules)
    return sold, *(one for one in sets if sold.bytes < one.bytes <= cpu.maximum_memory * sockets)


def _sets_of(module: MemoryModule, platform: Platform, sockets: int, rules: Rulebook) -> list[MemorySet]:
    slots = platform.dimm_slots // platform.sockets
    limit = platform.maximum_memory * sockets // platform.sockets
    numbers = (each * sockets for each in _balanced(platform.channels_per_socket, slots, rules))
    return [MemorySet(module, n, n * module.size, n * module.cents) for n in numbers if n * module.size <= limit]


@lru_cache(maxsize=256)
def _balanced(channels: int, slots: int, rules: Rulebook) -> tuple[int, ...]:
    fewest = count(channels * rules("host.channel_share"))
    once = tuple(number for number in range(fewest, min(channels, slots) + 1) if channels % number == 0)
    return (*once, 2 * channels) if slots >= 2 * channels else once
