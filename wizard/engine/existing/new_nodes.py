"""Search for the cheapest new nodes that cover the shortfall of the existing ones."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.bill import Item
from wizard.engine.choice.platforms import NEVER, Variant
from wizard.engine.compute.cores import GUEST_CORES
from wizard.engine.compute.memory import MemorySet
from wizard.engine.existing.plan import Plan
from wizard.engine.storage.bays import boot_mirror, controller_of
from wizard.engine.storage.pools import bay_of
from wizard.engine.topologies.kind import StorageKind
from wizard.model.assessment import DriveSet, NodeSet
from wizard.model.catalogue import Adapter, Cpu, Drive
from wizard.model.names import called
from wizard.model.text import Text
from wizard.model.units import GIB, count


def with_nodes(plan: Plan, variants: Sequence[Variant], limit: int) -> Plan | None:
    """Choose chassis, processors and memory for the new nodes; None if nothing suffices below ``limit`` cents."""
    asked = plan.cluster.context.demand
    cores = _least(plan, 0, range(1, plan.cluster.cases[0][0] + 1))
    memory = _least(plan, 1, range(GIB, asked.memory_bytes + GIB + 1, GIB))
    if cores is None or memory is None:
        return None
    # Guests are indivisible. If the totals suffice but placement fails, try the next larger node and one with spare
    # capacity.
    wide, large = count(asked.widest_vcpus / asked.vcpus_per_core), asked.largest_memory_bytes
    least = _cheapest(plan, variants, cores, 0, memory)
    if least is None or least.cents >= limit:
        return None
    if least.cluster.enough:
        return least
    has_cores, has_memory = least.cluster.rooms[-1]
    larger = (
        _cheapest(plan, variants, *processor, size)
        for processor in ((cores, 0), (max(has_cores + 1, wide), asked.largest_vcpus))
        for size in (memory, max(has_memory + 1, large), has_memory + 2 * large)
    )
    by_price = {one.cents: one for one in larger if one is not None and least.cents < one.cents < limit}
    return next((by_price[cents] for cents in sorted(by_price) if by_price[cents].cluster.enough), None)


def _least(plan: Plan, which: int, amounts: range) -> int | None:
    cluster, added = plan.cluster, plan.added
    old = [room[which] for room in cluster.rooms[:-added]]
    place = bisect_left(amounts, True, key=lambda each: not cluster.short(old + [each] * added, which))
    return amounts[place] if place < len(amounts) else None


def with_system(plan: Plan, variants: Sequence[Variant]) -> tuple[Plan, list[Variant]]:
    """Add boot drives and a controller to the new nodes; return the plan and the platforms that fit it."""
    catalogue = plan.cluster.context.catalogue
    drives = [(part, n) for part, n in plan.inside if isinstance(part, Drive)]
    cards = [part for part, n in plan.inside if isinstance(part, Adapter) for _ in range(n)]
    items = [Item("nodes", *boot_mirror(catalogue), Text("Mirrored boot drives, separate from VM data"))]
    if (controller := controller_of(plan.cluster.shape.storage, drives, catalogue)) is not None:
        items.append(Item("nodes", controller, 1, Text("Connects the drives")))
    slots, either = len(cards) + (controller is not None), sum("ocp" in card.slots for card in cards)
    bays = Counter(bay_of(drive) for drive, n in drives for _ in range(n))
    return plan.built(*items), [
        one for one in variants if one.holds(bays) and slots <= one.pcie_slots + min(either, one.ocp_slots)
    ]


def _cheapest(plan: Plan, variants: Sequence[Variant], cores: int, threads: int, memory: int) -> Plan | None:
    cluster = plan.cluster
    # ZFS reserves more on a node with more memory.
    roomy = plan.new[0].model_copy(update={"memory": 2 * memory})
    busy, kept = (one.value(cluster.context.rules) for one in cluster.reserved(roomy))
    best, least = None, NEVER
    for variant in variants:
        if variant.cents_with(cores, memory + kept) >= least:
            continue
        kit, n = next(one for one in variant.memories if one.bytes >= memory + kept), variant.sockets
        fitting = (
            cpu
            for cpu in variant.cpus
            if cpu.core_share == 1 and n * cpu.threads >= threads and n * cpu.maximum_memory >= kit.bytes
            if GUEST_CORES(threads=n * cpu.threads, cores=n * cpu.cores, reserved=busy) >= cores
        )
        if (cpu := next(fitting, None)) is not None and (cents := variant.cents + n * cpu.cents + kit.cents) < least:
            best, least = (variant, cpu, kit), cents
    return None if best is None else _made_of(plan, *best)


def _made_of(plan: Plan, variant: Variant, cpu: Cpu, kit: MemorySet) -> Plan:
    platform, sockets, why = variant.platform, variant.sockets, Text("New nodes: {n}", n=plan.added)
    use = {StorageKind.CEPH: "osd", StorageKind.RAID: "raid"}.get(plan.cluster.shape.storage, "zfs")
    drives = tuple(
        DriveSet(part.id, called(part), use, n, part.bytes) for part, n in plan.inside if isinstance(part, Drive)
    )
    made = plan.built(
        Item("nodes", platform, 1, why),
        Item("nodes", cpu, sockets, why),
        Item("nodes", kit.module, kit.count, why),
        Item("subscriptions", variant.subscription, 1, why, "year"),
        name=platform.name,
        cpu=cpu.name,
        sockets=sockets,
        cores=sockets * cpu.cores,
        threads=sockets * cpu.threads,
        memory=kit.bytes,
        memory_type=kit.module.type,
        free_memory_slots=platform.dimm_slots * sockets // platform.sockets - kit.count,
        free_bays=sum(bay.count for bay in platform.bays) - sum(one.count for one in drives),
        year=plan.cluster.context.on.year,
    )
    boot, boots = boot_mirror(plan.cluster.context.catalogue)
    drives = (DriveSet(boot.id, called(boot), "boot", boots, boot.bytes), *drives)
    modules = f"{kit.count} × {called(kit.module)}"
    parts = (
        platform.id,
        called(platform),
        cpu.id,
        cpu.name,
        sockets,
        sockets * cpu.cores,
        kit.bytes,
        modules,
        drives,
        (),
    )
    nodes = (*(NodeSet(one.site, "compute", one.count, *parts) for one in made.new), *plan.nodes)
    return replace(made, items=(*made.items[len(plan.items) :], *plan.items), nodes=nodes)
