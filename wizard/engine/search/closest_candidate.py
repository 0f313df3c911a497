"""Propose the cluster that keeps every pin and comes closest to the demand, when the search finds none.

Nothing here decides whether the result suffices: the evaluation does, and reports its blockers.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.cores import node_requirement
from wizard.engine.network.card_selection import Cabling
from wizard.engine.network.port_speeds import with_ceph_port_speed
from wizard.engine.part_search.candidate import Candidate
from wizard.engine.part_search.cheapest import storage_fits_platform
from wizard.engine.part_search.cpu_and_memory_selection import find_unplaced_guest, has_enough_cores
from wizard.engine.part_search.gpu_variants import variants_with_gpus
from wizard.engine.part_search.platforms import PlatformVariant
from wizard.engine.part_search.port_pins import with_any_switch
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.grown_demand import StorageDemand
from wizard.engine.storage.arrays import PopulatedArray
from wizard.engine.storage.drive_selection import max_platform_bays
from wizard.engine.storage.node_pools import (
    StorageOption,
    find_storage_options,
    pinned_drive_kind,
    with_boot_device_for,
)
from wizard.engine.violations.assembly import assembly_violations
from wizard.model.parts.node_group import Gpus
from wizard.model.values.units import GIB, floor_exact


class _Distance(NamedTuple):
    """How far a candidate is from a design that fits; less is closer."""

    assembly_faults: int
    shortfall: Fraction
    """Sum of the missing shares of cores, memory and storage."""
    cents: int


def find_closest_candidate(
    shapes: Iterable[Shape], cache: SearchCache, arrays: Sequence[PopulatedArray]
) -> Candidate | None:
    """Return the candidate with the fewest assembly faults, then the least shortfall, then the lowest price.

    ``shapes`` ascend by node count. The search stops once two more nodes per site brought no improvement.
    """
    caches = cache.by_server(cache.node_variants(must_fit=False))
    best: Candidate | None = None
    best_distance: _Distance | None = None
    for shape in with_checkpoints(shapes):
        if best is not None and shape.nodes > best.shape.nodes + 2 * shape.sites:
            break
        array = next((array for array in arrays if array.part.id == shape.array), None)
        for server_cache in caches:
            for distance, candidate in _measured_candidates(shape, array, server_cache):
                if best_distance is None or distance < best_distance:
                    best = candidate
                    best_distance = distance
    return None if best is None else _enlarge_for_placement(best, cache)


def _measured_candidates(
    shape: Shape, array: PopulatedArray | None, cache: SearchCache
) -> Iterator[tuple[_Distance, Candidate]]:
    variants = cache.node_variants(must_fit=False)
    if cache.context.demand.gpus:
        variants = tuple(variants_with_gpus(variants, shape, cache.context)) or variants
    share, options = _closest_storage(shape, variants, cache.context)
    if not options:
        return
    for variant in variants:
        if (candidate := _build_candidate(shape, variant, options, array, cache)) is not None:
            yield _measure(candidate, 1 - share, cache.context), candidate


def for_largest_share[Found](
    context: Context, find: Callable[[Context], Sequence[Found]]
) -> tuple[Fraction, Sequence[Found]]:
    """Return the largest share of the storage demand for which ``find`` has results, and those results."""
    if found := find(context):
        return Fraction(1), found
    steps = context.demand.disk_bytes // GIB + 1

    def find_for(step: int) -> Sequence[Found]:
        return find(_with_storage_share(context, Fraction(step, steps)))

    if not find_for(0):
        return Fraction(0), ()
    # The steps begin at 1, so the index of the first one without results is the last step that has some.
    largest = bisect_left(range(1, steps), True, key=lambda step: not find_for(step))
    return Fraction(largest, steps), find_for(largest)


def _with_storage_share(context: Context, share: Fraction) -> Context:
    def scale(stored: StorageDemand) -> StorageDemand:
        size = floor_exact(stored.disk_bytes * share)
        largest = floor_exact(stored.largest_bytes * share)
        iops = None if stored.iops is None else floor_exact(stored.iops * share)
        return replace(stored, disk_bytes=size, iops=iops, largest_bytes=largest)

    demand = context.demand
    total = scale(_total_storage(context))
    scaled = replace(
        demand,
        disk_bytes=total.disk_bytes,
        iops=total.iops,
        largest_disk_bytes=total.largest_bytes,
        flash=None if demand.flash is None else scale(demand.flash),
        disk=None if demand.disk is None else scale(demand.disk),
    )
    return replace(context, demand=scaled)


def _total_storage(context: Context) -> StorageDemand:
    demand = context.demand
    return StorageDemand(demand.disk_bytes, demand.iops, demand.write_share, demand.largest_disk_bytes)


def _closest_storage(
    shape: Shape, variants: Sequence[PlatformVariant], context: Context
) -> tuple[Fraction, Sequence[StorageOption]]:
    """Return the drive sets that hold the largest share of the demand, in the platforms' bays if possible."""
    bays = max_platform_bays(context.catalogue)
    if shape.storage is StorageKind.CEPH:  # a pool with more replicas than nodes holds nothing
        copies = min(shape.copies, shape.nodes, context.rules.whole("ceph.copies_maximum"))
        failures = shape.failures if copies == shape.copies else 0
        shape = shape._replace(copies=copies, failures=failures)

    def any_options(relaxed: Context) -> list[StorageOption]:
        return find_storage_options(shape, relaxed, bays)

    def fits_a_platform(option: StorageOption) -> bool:
        for variant in variants:
            if _has_room(variant, with_boot_device_for(variant.platform, option, context.catalogue)):
                return True
        return False

    def fitting_options(relaxed: Context) -> list[StorageOption]:
        return [option for option in any_options(relaxed) if fits_a_platform(option)]

    for find in (fitting_options, any_options):
        for relaxed in _relax_storage_requirements(context):
            share, options = for_largest_share(relaxed, find)
            if options:
                return share, options
    return Fraction(0), ()


def _relax_storage_requirements(context: Context) -> Iterator[Context]:
    """Yield the context, then one without the requirements that no drive set with the pins may be able to meet."""
    if pinned_drive_kind(context) == "hdd" and context.demand.disk is None:
        context = replace(context, demand=replace(context.demand, flash=None, disk=_total_storage(context)))
    yield context
    yield replace(context, answers=replace(context.answers, disk_failures=0, rebuild_hours=None))


def _has_room(variant: PlatformVariant, option: StorageOption) -> bool:
    """Return whether a platform takes a set of drives, whatever role it is meant for."""
    if "compute" in variant.platform.roles or option.has_hard_disks:
        return storage_fits_platform(variant, option)
    return variant.has_bays_for(option.bays) and option.onboard_drives <= variant.platform.sata_ports


def _build_candidate(
    shape: Shape,
    variant: PlatformVariant,
    options: Sequence[StorageOption],
    array: PopulatedArray | None,
    cache: SearchCache,
) -> Candidate | None:
    """Return a node with the cheapest sufficient part of each kind, or else with the largest."""
    context = cache.context

    def misfit(option: StorageOption) -> tuple[bool, bool]:
        lacks_sata_ports = option.onboard_drives > variant.platform.sata_ports
        return not _has_room(variant, option), lacks_sata_ports

    bootable = (with_boot_device_for(variant.platform, option, context.catalogue) for option in options)
    option = min(bootable, key=misfit)
    shape = with_ceph_port_speed(shape, option.nvme_drives, context)
    if (network := _closest_cabling(shape, variant, option, cache)) is None:
        return None
    need = node_requirement(shape, context.demand)
    sockets = variant.sockets
    threads = context.demand.largest_vcpus
    sufficient_cpus = (cpu for cpu in variant.cpus if has_enough_cores(cpu, sockets, need, threads, option))
    cpu = next(sufficient_cpus, None) or max(variant.cpus, key=lambda cpu: cpu.full_cores)
    memories = [kit for kit in variant.memories if kit.bytes <= cpu.maximum_memory * sockets] or variant.memories
    sufficient_memory = (kit for kit in memories if option.guest_memory(kit.bytes) >= need.memory_bytes)
    memory = next(sufficient_memory, None) or max(memories, key=lambda kit: kit.bytes)
    node_cents = variant.cents + sockets * cpu.cents + memory.cents + option.cents
    cents = shape.nodes * node_cents + network.cents + (array.cents if array else 0)
    return Candidate(shape, variant, cpu, memory, option, network, cents, array)


def _closest_cabling(
    shape: Shape, variant: PlatformVariant, option: StorageOption, cache: SearchCache
) -> Cabling | None:
    """Return the cheapest cabling; if there is none, ignore the limit on slots and then the switch model."""
    pcie = variant.pcie_slots
    if option.controller is not None:
        pcie -= variant.platform.slots_per_controller
    unlimited = sum(need.links for need in shape.networks)
    for wired in (shape, with_any_switch(shape)):
        wiring = cache.wiring_for(wired)
        cabling = wiring.cheapest_cabling(pcie, variant.ocp_slots, variant.onboard_ports)
        if cabling is None:
            cabling = wiring.cheapest_cabling(unlimited, 0, variant.onboard_ports)
        if cabling is not None:
            return cabling
    return None


def _measure(candidate: Candidate, missing_storage: Fraction, context: Context) -> _Distance:
    shape = candidate.shape
    need = node_requirement(shape, context.demand)
    amounts = (
        (need.cores, candidate.guest_cores),
        (need.memory_bytes, candidate.guest_memory),
        (context.demand.largest_vcpus, candidate.cpu.threads * candidate.variant.sockets),
    )
    shortfall = missing_storage
    for needed, available in amounts:
        if needed > available:
            shortfall += Fraction(needed - available, needed)
    node = candidate.node_group()
    cards = candidate.variant.gpus
    if cards is not None:
        node = node.changed(gpus=(Gpus(part=cards.card, count=cards.most),))
    faults = sum(1 for _ in assembly_violations(node, shape.storage, context))
    return _Distance(faults, shortfall, candidate.cents)


def _enlarge_for_placement(candidate: Candidate, cache: SearchCache) -> Candidate:
    """Return the candidate with the cheapest processor and memory on which the guests can be placed, if any."""
    variant = candidate.variant
    need = node_requirement(candidate.shape, cache.context.demand)
    if candidate.guest_cores < need.cores or candidate.guest_memory < need.memory_bytes:
        return candidate
    larger: list[Candidate] = []
    for cpu in variant.cpus:
        if cpu.full_cores < candidate.cpu.full_cores or cpu.threads < candidate.cpu.threads:
            continue
        max_memory = cpu.maximum_memory * variant.sockets
        memories = (memory for memory in variant.memories if candidate.memory.bytes <= memory.bytes <= max_memory)
        larger.extend(replace(candidate, cpu=cpu, memory=memory) for memory in memories)
    by_price = sorted(larger, key=lambda other: other.memory.cents + variant.sockets * other.cpu.cents)
    return next((other for other in by_price if find_unplaced_guest(other, cache) is None), candidate)
