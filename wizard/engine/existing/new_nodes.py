"""Search for the cheapest new nodes that cover the shortfall of the existing ones."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.bill_item import BillItem
from wizard.engine.choice.platforms import INFEASIBLE_CENTS, PlatformVariant
from wizard.engine.compute.cores import GUEST_CORES_FORMULA
from wizard.engine.compute.memory import MemorySet
from wizard.engine.existing.cluster import ComputeResource
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.storage.bays import cheapest_boot_mirror, cheapest_controller
from wizard.engine.storage.pools import bay_kind_of
from wizard.engine.topologies.spec import StorageKind
from wizard.model.assessment import DriveSet, NodeSet
from wizard.model.catalogue import Adapter, Cpu, Drive
from wizard.model.names import short_part_name
from wizard.model.text import Text
from wizard.model.units import GIB, ceil_exact


def configure_new_nodes(plan: ExtensionPlan, variants: Sequence[PlatformVariant], limit: int) -> ExtensionPlan | None:
    """Choose chassis, processors and memory for the new nodes; None if nothing suffices below ``limit`` cents."""
    demand = plan.cluster.context.demand
    cores = _minimum_per_new_node(plan, "cores", range(1, plan.cluster.required_capacity[0].cores + 1))
    memory = _minimum_per_new_node(plan, "memory", range(GIB, demand.memory_bytes + GIB + 1, GIB))
    if cores is None or memory is None:
        return None
    # Guests are indivisible. If the totals suffice but placement fails, try the next larger node and one with spare
    # capacity.
    guest_cores, guest_memory = (
        ceil_exact(demand.largest_weighted_vcpus / demand.vcpus_per_core),
        demand.largest_memory_bytes,
    )
    smallest = _cheapest_node_configuration(plan, variants, cores, 0, memory)
    if smallest is None or smallest.cents >= limit:
        return None
    if smallest.cluster.is_sufficient:
        return smallest
    node_cores, node_memory = smallest.cluster.node_capacities[-1]
    larger = (
        _cheapest_node_configuration(plan, variants, *processor, size)
        for processor in ((cores, 0), (max(node_cores + 1, guest_cores), demand.largest_vcpus))
        for size in (memory, max(node_memory + 1, guest_memory), node_memory + 2 * guest_memory)
    )
    by_price = {
        option.cents: option for option in larger if option is not None and smallest.cents < option.cents < limit
    }
    return next((by_price[cents] for cents in sorted(by_price) if by_price[cents].cluster.is_sufficient), None)


def _minimum_per_new_node(plan: ExtensionPlan, resource: ComputeResource, amounts: range) -> int | None:
    cluster, added = plan.cluster, plan.new_node_count
    existing_amounts = [capacity.amount(resource) for capacity in cluster.node_capacities[:-added]]
    index = bisect_left(
        amounts, True, key=lambda amount: not cluster.shortfall(existing_amounts + [amount] * added, resource)
    )
    return amounts[index] if index < len(amounts) else None


def add_boot_drives_and_controller(
    plan: ExtensionPlan, variants: Sequence[PlatformVariant]
) -> tuple[ExtensionPlan, list[PlatformVariant]]:
    """Add boot drives and a controller to the new nodes; return the plan and the platforms that fit it."""
    catalogue = plan.cluster.context.catalogue
    drives = [(part, n) for part, n in plan.new_node_parts if isinstance(part, Drive)]
    cards = [part for part, n in plan.new_node_parts if isinstance(part, Adapter) for _ in range(n)]
    items = [BillItem("nodes", *cheapest_boot_mirror(catalogue), Text("Mirrored boot drives, separate from VM data"))]
    if (controller := cheapest_controller(plan.cluster.shape.storage, drives, catalogue)) is not None:
        items.append(BillItem("nodes", controller, 1, Text("Connects the drives")))
    slots, ocp_capable = len(cards) + (controller is not None), sum("ocp" in card.slots for card in cards)
    bays = Counter(bay_kind_of(drive) for drive, n in drives for _ in range(n))
    return plan.install_in_new(*items), [
        variant
        for variant in variants
        if variant.has_bays_for(bays) and slots <= variant.pcie_slots + min(ocp_capable, variant.ocp_slots)
    ]


def _cheapest_node_configuration(
    plan: ExtensionPlan, variants: Sequence[PlatformVariant], cores: int, threads: int, memory: int
) -> ExtensionPlan | None:
    cluster = plan.cluster
    # ZFS reserves more on a node with more memory.
    oversized = plan.new_servers[0].model_copy(update={"memory": 2 * memory})
    host_threads, host_memory = (amount.value(cluster.context.rules) for amount in cluster.host_reservation(oversized))
    best, best_cents = None, INFEASIBLE_CENTS
    for variant in variants:
        if variant.min_cents_for(cores, memory + host_memory) >= best_cents:
            continue
        kit, sockets = (
            next(memory_set for memory_set in variant.memories if memory_set.bytes >= memory + host_memory),
            variant.sockets,
        )
        suitable_cpus = (
            cpu
            for cpu in variant.cpus
            if cpu.core_share == 1 and sockets * cpu.threads >= threads and sockets * cpu.maximum_memory >= kit.bytes
            if GUEST_CORES_FORMULA(threads=sockets * cpu.threads, cores=sockets * cpu.cores, reserved=host_threads)
            >= cores
        )
        if (cpu := next(suitable_cpus, None)) is not None and (
            cents := variant.cents + sockets * cpu.cents + kit.cents
        ) < best_cents:
            best, best_cents = (variant, cpu, kit), cents
    return None if best is None else _apply_node_configuration(plan, *best)


def _apply_node_configuration(plan: ExtensionPlan, variant: PlatformVariant, cpu: Cpu, kit: MemorySet) -> ExtensionPlan:
    platform, sockets, purpose = variant.platform, variant.sockets, Text("New nodes: {n}", n=plan.new_node_count)
    use = {StorageKind.CEPH: "osd", StorageKind.RAID: "raid"}.get(plan.cluster.shape.storage, "zfs")
    drives = tuple(
        DriveSet(part.id, short_part_name(part), use, n, part.bytes)
        for part, n in plan.new_node_parts
        if isinstance(part, Drive)
    )
    configured = plan.install_in_new(
        BillItem("nodes", platform, 1, purpose),
        BillItem("nodes", cpu, sockets, purpose),
        BillItem("nodes", kit.module, kit.count, purpose),
        BillItem("subscriptions", variant.subscription, 1, purpose, "year"),
        name=platform.name,
        cpu=cpu.name,
        sockets=sockets,
        cores=sockets * cpu.cores,
        threads=sockets * cpu.threads,
        memory=kit.bytes,
        memory_type=kit.module.type,
        free_memory_slots=platform.dimm_slots * sockets // platform.sockets - kit.count,
        free_bays=sum(bay.count for bay in platform.bays) - sum(drive_set.count for drive_set in drives),
        year=plan.cluster.context.on.year,
    )
    boot, boot_count = cheapest_boot_mirror(plan.cluster.context.catalogue)
    drives = (DriveSet(boot.id, short_part_name(boot), "boot", boot_count, boot.bytes), *drives)
    modules = f"{kit.count} × {short_part_name(kit.module)}"
    parts = (
        platform.id,
        short_part_name(platform),
        cpu.id,
        cpu.name,
        sockets,
        sockets * cpu.cores,
        kit.bytes,
        modules,
        drives,
        (),
    )
    nodes = (*(NodeSet(server.site, "compute", server.count, *parts) for server in configured.new_servers), *plan.nodes)
    return replace(configured, items=(*configured.items[len(plan.items) :], *plan.items), nodes=nodes)
