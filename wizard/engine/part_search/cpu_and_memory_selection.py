"""Which processors and memory are enough for a node's guests, and the order in which the search tries them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from wizard.engine.cluster.resolved import Resources
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.memory import MemorySet
from wizard.engine.compute.placement import UnplacedGuest
from wizard.engine.compute.restart.nodes_and_failures import Node
from wizard.engine.part_search.candidate import Candidate
from wizard.engine.part_search.platforms import LicenceCost
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.storage.node_pools import StorageOption, replica_factor
from wizard.model.parts.catalogue import Cpu
from wizard.model.values.units import floor_exact


class _CpuMemoryPair(NamedTuple):
    """A processor and memory set, with the price of all nodes and their licences."""

    cents: int
    cpu: Cpu
    memory: MemorySet


def pairs_by_price(
    cpus: Sequence[Cpu],
    memories: Sequence[MemorySet],
    nodes: int,
    sockets: int,
    base_cents: int,
    licences: LicenceCost | None,
) -> Iterator[_CpuMemoryPair]:
    """Yield each processor with each memory set that it can address, cheapest first. Both come sorted by price."""
    if not cpus or not memories:
        return

    def priced(cpu: Cpu, memory: MemorySet) -> _CpuMemoryPair:
        licence_cents = 0 if licences is None else licences(sockets, cpu)
        return _CpuMemoryPair(base_cents + nodes * (memory.cents + sockets * cpu.cents) + licence_cents, cpu, memory)

    if licences is not None:
        cpus = sorted(cpus, key=lambda cpu: priced(cpu, memories[0]).cents)
    # The caller stops at the first pair that works, so the cheapest one comes before all pairs are built and sorted.
    if memories[0].bytes <= cpus[0].maximum_memory * sockets:
        yield priced(cpus[0], memories[0])
    pairs = [
        priced(cpu, memory) for memory, cpu in product(memories, cpus) if memory.bytes <= cpu.maximum_memory * sockets
    ]
    yield from sorted(pairs, key=lambda pair: (pair.cents, pair.cpu.id, pair.memory.bytes))


def has_enough_cores(cpu: Cpu, sockets: int, need: Resources, threads: int, option: StorageOption) -> bool:
    """Return whether a node's processors leave enough cores for its guests, and ``threads`` for the widest."""
    return cpu.threads * sockets >= threads and option.guest_cores(cpu, sockets) >= need.cores


def find_unplaced_guest(candidate: Candidate, search_cache: SearchCache) -> UnplacedGuest | None:
    """Return a guest that does not fit on a candidate's nodes, or cannot restart on them after a planned failure."""
    placements = search_cache.placements
    cards = candidate.variant.gpus
    capacity = Resources(candidate.guest_cores, candidate.guest_memory)
    unplaced = placements.on_equal_nodes(candidate.shape, capacity, cards)
    if unplaced is not None or not search_cache.context.limits.restarts:
        return unplaced
    threads = candidate.cpu.threads * candidate.variant.sockets
    node = Node(placements.node_size(capacity), threads, candidate.memory.bytes)
    usable = None
    if candidate.shape.storage is StorageKind.ZFS:
        factor = replica_factor(candidate.shape, search_cache.context)
        usable = sum(floor_exact(pool.usable_bytes / factor) for pool in candidate.storage.pools)
    return placements.restart_on_equal_nodes(candidate.shape, node, usable, cards)
