"""Search for the cheapest new nodes that cover the shortfall of the existing ones."""

from __future__ import annotations

import sys
from bisect import bisect_left
from collections.abc import Sequence
from itertools import islice
from operator import attrgetter

from wizard.engine.cluster.resolved import ComputeResource, Resources
from wizard.engine.compute.chassis import NVME_LANES_RULE, card_load, occupied_bays, used_lanes
from wizard.engine.compute.cores import GUEST_CORES_FORMULA
from wizard.engine.compute.memory import installed_memory_for
from wizard.engine.compute.node_capacity import host_reservation
from wizard.engine.licences.cores_to_license import Hosts, LicenceCalculator
from wizard.engine.part_search.platforms import INFEASIBLE_CENTS, LicenceCost, PlatformVariant
from wizard.engine.storage.bays_and_boot_drives import boot_mirror_for, cheapest_boot_mirror, cheapest_controller
from wizard.engine.upgrade_search.plan import ExtensionPlan
from wizard.engine.violations.capacity import compute_shortfall, required_capacity
from wizard.model.parts.catalogue import Catalogue, Cpu
from wizard.model.parts.node_group import BootDevices, Cards, Controllers, NodeGroup
from wizard.model.parts.server_options import options_for, restrictions_met
from wizard.model.values.units import GIB, ceil_div, ceil_exact


def configure_new_nodes(plan: ExtensionPlan, variants: Sequence[PlatformVariant], limit: int) -> ExtensionPlan | None:
    """Choose chassis, processors and memory for the new nodes; None if nothing suffices below ``limit`` cents.

    The nodes first cover only the missing totals. If a guest then cannot be placed, a few larger ones are tried.
    Existing hosts mostly stand in a rack, so a tower is taken only if no rack server suffices at any price.
    """
    least = _least_per_new_node(plan)
    if least is None:
        return None
    towers = [variant for variant in variants if variant.platform.form == "tower"]
    racks = [variant for variant in variants if variant.platform.form != "tower"]
    if (in_rack := _cheapest_of(plan, racks, least, limit)) is not None:
        return in_rack
    as_tower = _cheapest_of(plan, towers, least, limit)
    if as_tower is None or _cheapest_of(plan, racks, least, sys.maxsize) is not None:
        return None
    return as_tower


def _cheapest_of(
    plan: ExtensionPlan, variants: Sequence[PlatformVariant], least: Resources, limit: int
) -> ExtensionPlan | None:
    best = None
    catalogue = plan.context.catalogue
    by_options: dict[object, list[PlatformVariant]] = {}
    for variant in variants:
        by_options.setdefault(restrictions_met(catalogue, variant.platform), []).append(variant)
    for same_options in by_options.values():
        if (configured := _configure_new_nodes(plan, same_options, least, limit)) is not None:
            best = configured
            limit = configured.cents
    return best


def _least_per_new_node(plan: ExtensionPlan) -> Resources | None:
    """Return the cores and memory [bytes] that each new node must give to guests; None if no node can suffice."""
    required = required_capacity(plan.cluster, plan.context)[0]
    cores = _minimum_per_new_node(plan, "cores", range(1, required.cores + 2))
    memory = _minimum_per_new_node(plan, "memory", range(GIB, required.memory_bytes + GIB + 1, GIB))
    if cores is None or memory is None:
        return None
    if cores > 1 and not plan.is_alike:
        # Cores that are bought for a shortfall help only if the VMs that need them fit on their node.
        memory = max(memory, ceil_div(required.memory_bytes * cores, required.cores))
    if plan.is_alike:
        largest = max(
            (capacity for group, capacity in plan.cluster.groups if group.owned), key=attrgetter("memory_bytes")
        )
        spread = plan.context.rules("existing.node_spread")
        if cores > largest.cores * spread or memory > largest.memory_bytes * spread:
            return None
        cores = max(cores, largest.cores)
    return Resources(cores, memory)


def _configure_new_nodes(
    plan: ExtensionPlan, variants: Sequence[PlatformVariant], least: Resources, limit: int
) -> ExtensionPlan | None:
    demand = plan.context.demand
    cores, memory = least
    guest_cores = ceil_exact(demand.largest_weighted_vcpus / demand.vcpus_per_core)
    guest_memory = demand.largest_required_memory_bytes
    smallest = _cheapest_nodes(plan, variants, cores, 0, memory)
    if smallest is None or smallest.cents >= limit:
        return None
    if smallest.is_sufficient:
        return smallest
    node_cores, node_memory = next(capacity for group, capacity in smallest.cluster.groups if not group.owned)
    larger = (
        _cheapest_nodes(plan, variants, *processor, size)
        for processor in ((cores, 0), (max(node_cores + 1, guest_cores), demand.largest_vcpus))
        for size in (memory, max(node_memory + 1, guest_memory), node_memory + 2 * guest_memory)
    )
    by_price = {
        option.cents: option for option in larger if option is not None and smallest.cents < option.cents < limit
    }
    return next((by_price[cents] for cents in sorted(by_price) if by_price[cents].is_sufficient), None)


def _minimum_per_new_node(plan: ExtensionPlan, resource: ComputeResource, amounts: range) -> int | None:
    required = required_capacity(plan.cluster, plan.context)
    # None stands for a new node, whose amount is sought.
    known: list[int | None] = []
    for group, capacity in plan.cluster.groups:
        known += [capacity.amount(resource) if group.owned else None] * group.count

    def suffices(amount: int) -> bool:
        per_node = [amount if of_node is None else of_node for of_node in known]
        missing, _ = compute_shortfall(plan.cluster, per_node, resource, required)
        return not missing

    index = bisect_left(amounts, True, key=suffices)
    return amounts[index] if index < len(amounts) else None


def add_boot_drives_and_controller(
    plan: ExtensionPlan, variants: Sequence[PlatformVariant]
) -> tuple[ExtensionPlan, list[PlatformVariant]]:
    """Add boot drives and a controller to the new nodes; return the plan and the platforms that fit it."""
    catalogue = plan.context.catalogue
    node = plan.new[0]
    drives = [(drives.part, drives.count) for pool in node.pools for drives in pool.components]
    controller = cheapest_controller(plan.cluster.shape.storage, drives, catalogue)
    boot = cheapest_boot_mirror(catalogue)
    plan = plan.with_new_nodes(
        boot=BootDevices(part=boot.device, count=boot.quantity), controller=controller and Controllers(part=controller)
    )
    with_cards = plan.new[0].changed(cards=node.cards)
    lanes = used_lanes(plan.new[0], plan.context.rules.whole(NVME_LANES_RULE))
    bays = occupied_bays(node)
    return plan, [
        variant
        for variant in variants
        if variant.has_bays_for(bays)
        and lanes <= variant.lanes
        and _cards_that_fit(with_cards, variant, catalogue) is not None
    ]


def _cards_that_fit(node: NodeGroup, variant: PlatformVariant, catalogue: Catalogue) -> tuple[Cards, ...] | None:
    """Return a node's cards for a server; None if its slots are too few.

    The cards were chosen before the server. If it lacks a PCIe slot, one kind of card changes to the OCP form.
    """
    load = card_load(node.expansion_cards)
    if load.slots > variant.pcie_slots + variant.ocp_slots:
        return None
    lacking = load.pcie_only - variant.pcie_slots
    if lacking <= 0:
        return node.cards
    swaps = [
        (cards, other)
        for cards in node.cards
        if cards.part.slots == ("pcie",) and lacking <= cards.count <= variant.ocp_slots
        for other in options_for(catalogue, variant.platform).adapters
        if "ocp" in other.slots and other.ports == cards.part.ports
    ]
    if not swaps:
        return None
    replaced, ocp_card = min(swaps, key=lambda swap: swap[0].count * (swap[1].cents - swap[0].part.cents))
    return tuple(Cards(part=ocp_card, count=cards.count) if cards is replaced else cards for cards in node.cards)


def _cheapest_nodes(
    plan: ExtensionPlan, variants: Sequence[PlatformVariant], cores: int, threads: int, memory: int
) -> ExtensionPlan | None:
    """Return the plan with the cheapest nodes that provide these cores and memory [bytes] to guests."""
    rules = plan.context.rules
    # The ZFS cache grows with the memory, so reserve for a node that is certainly large enough.
    host = host_reservation(plan.cluster.shape, plan.new[0], rules, memory_bytes=2 * memory)
    host_threads = host.threads.value(rules)
    size = installed_memory_for(memory + host.memory.value(rules), rules)
    best = None
    best_cents = INFEASIBLE_CENTS
    licences = _licence_cost(plan)

    def guest_cores(cpu: Cpu, sockets: int) -> int:
        counted = sockets * cpu.cores * plan.context.core_share(cpu.name, 1)
        return int(GUEST_CORES_FORMULA(threads=sockets * cpu.threads, cores=counted, reserved=host_threads))

    if plan.is_alike:
        size = max(size, *(group.memory_bytes for group in plan.kept))
    for variant in variants:
        if variant.min_cents_for(cores, size) >= best_cents:
            continue
        boot = boot_mirror_for(variant.platform, plan.context.catalogue)
        if boot is None:
            continue
        kit = next(option for option in variant.memories if option.bytes >= size)
        sockets = variant.sockets
        suitable = (
            cpu
            for cpu in variant.cpus
            if cpu.core_share == 1 and sockets * cpu.threads >= threads and sockets * cpu.maximum_memory >= kit.bytes
            if guest_cores(cpu, sockets) >= cores
        )
        for cpu in islice(suitable, None if licences else 1):
            cents = variant.cents + sockets * cpu.cents + kit.cents + boot.cents
            if licences:
                cents += licences(sockets, cpu)
            if cents < best_cents:
                best = (variant, cpu, kit, boot)
                best_cents = cents
    if best is None:
        return None
    variant, cpu, kit, boot = best
    boot_devices = BootDevices(part=boot.device, count=boot.quantity)
    parts = variant.base_components(cpu, kit)
    cards = _cards_that_fit(plan.new[0], variant, plan.context.catalogue)
    if cards is not None and cards != plan.new[0].cards:
        parts["cards"] = cards
    return plan.with_new_nodes(**parts, boot=boot_devices)


def _licence_cost(plan: ExtensionPlan) -> LicenceCost | None:
    """Return the cluster's licence cost per new node; None if the guests need no licences."""
    if not plan.context.demand.licensed:
        return None
    calculator = LicenceCalculator(plan.context)
    survivors = plan.cluster.shape.survivors
    nodes = plan.new_node_count
    kept = tuple(map(Hosts.of, plan.kept))
    return lambda sockets, cpu: calculator.cluster_cents((*kept, Hosts(nodes, sockets, cpu.cores)), survivors) // nodes
