"""Add drives and memory to free bays and slots, keeping identical servers identical."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from wizard.checkpoint import checkpoint
from wizard.engine.bill_item import BillItem
from wizard.engine.compute.memory import MemorySet
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import Demand
from wizard.engine.existing.cluster import storage_shortfall
from wizard.engine.existing.drives import PLACEHOLDER_DRIVES, drive_sizes, usable_bytes_upper_bound
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.storage.pools import StorageMedium, min_guest_drives
from wizard.engine.topologies.spec import StorageKind
from wizard.model.catalogue import Drive, MemoryModule
from wizard.model.project import ServerDrives
from wizard.model.text import Text
from wizard.model.units import GIB

ON_REQUEST_PREFIX = "memory-on-request"
"""ID prefix of a memory module missing from the catalogue; comparisons use the price of a similar module."""
DEFAULT_MEMORY_TYPE = "DDR4 RDIMM"


def drive_upgrades(plan: ExtensionPlan, limit: int, *, upgrade_existing: bool) -> list[ExtensionPlan]:
    """Return the cheapest plan that holds the data for each drive model, below ``limit`` cents."""
    cluster = plan.cluster
    context, demand = cluster.context, cluster.context.demand
    # A Ceph node can do without drives; a replication target cannot.
    if _storage_suffices(plan, demand) and not (plan.new_servers and cluster.shape.storage is StorageKind.ZFS):
        return [plan]
    if cluster.shape.storage is StorageKind.EXTERNAL:
        return []
    by_price = sorted(context.catalogue.drives, key=lambda drive: -drive.cents)
    # Every bay accepts SATA; it is unknown which ones accept NVMe.
    flash = {
        drive.bytes: drive for drive in by_price if drive.kind == "sata-ssd" and drive.power_loss_protection
    }.values()
    disks = {drive.bytes: drive for drive in by_price if drive.kind == "hdd"}.values()

    def plans_by_price(start: ExtensionPlan, drives: Iterable[Drive], required: Demand) -> list[ExtensionPlan]:
        attempts = (
            _add_drives_until_sufficient(start, drive, required, limit, upgrade_existing=upgrade_existing)
            for drive in drives
        )
        return sorted((attempt for attempt in attempts if attempt is not None), key=lambda option: option.cents)

    plans = plans_by_price(plan, flash, demand)
    if demand.disk is not None and cluster.shape.sites == 1:
        flash_demand = replace(demand, disk_bytes=0)
        for start in [plan] if _storage_suffices(plan, flash_demand) else plans_by_price(plan, flash, flash_demand)[:1]:
            plans += plans_by_price(start, disks, demand)
    return plans


def _storage_suffices(plan: ExtensionPlan, demand: Demand) -> bool:
    pools = plan.cluster.pool_capacities
    return pools is None or not (
        storage_shortfall(*pools, demand) or (demand.disk_bytes and any(plan.cluster.storage_violations()))
    )


def _add_drives_until_sufficient(
    plan: ExtensionPlan, drive: Drive, demand: Demand, limit: int, *, upgrade_existing: bool
) -> ExtensionPlan | None:
    """Add drives of one model until the data fits, always to the servers with the least capacity."""
    cluster = plan.cluster
    medium: StorageMedium = "disk" if drive.kind == "hdd" else "flash"
    max_added = cluster.context.rules.whole("existing.drives_added")
    free_bays = [
        min(max_added, plan.free_slots(n, "free_bays")) if upgrade_existing else 0 for n in range(plan.kept_count)
    ] + [max_added] * bool(plan.new_servers)
    drive_equivalents = [
        sum(drive_sizes(server, medium)) // drive.bytes for server in cluster.servers[: len(free_bays)]
    ]
    # Where possible, new nodes start as large as the smallest existing one, because a small host wastes the capacity of
    # the others.
    min_level = min(max_added, min(drive_equivalents[: plan.kept_count], default=0)) if plan.new_servers else 0
    if cluster.shape.storage is StorageKind.CEPH and not any(drive_equivalents[: plan.kept_count]):
        min_level = min_guest_drives(cluster.shape, cluster.context)
    for level in sorted(
        {current + n for current, free in zip(drive_equivalents, free_bays, strict=True) for n in range(1, free + 1)}
    ):
        checkpoint()
        if level < min_level:
            continue
        extended = _add_drives(
            plan,
            drive,
            medium,
            [min(free, max(0, level - current)) for current, free in zip(drive_equivalents, free_bays, strict=True)],
        )
        if extended.cents >= limit:
            break
        flash, disk = (
            usable_bytes_upper_bound(cluster.shape, extended.cluster.servers, pool_medium, cluster.context)
            for pool_medium in PLACEHOLDER_DRIVES
        )
        if not storage_shortfall(flash, disk, demand) and _storage_suffices(extended, demand):
            return extended
    return None


def _add_drives(plan: ExtensionPlan, drive: Drive, medium: StorageMedium, counts: Sequence[int]) -> ExtensionPlan:
    for index, count in enumerate(counts):
        if not count:
            continue
        drives = (*plan.cluster.servers[index].drives, ServerDrives(count=count, size=drive.bytes, kind=medium))
        if index < plan.kept_count:
            item = BillItem("nodes", drive, count, Text("For free bays, {n} per server", n=count))
            plan = plan.install_in_kept(index, "free_bays", item, drives=drives)
        else:
            plan = plan.install_in_new(
                BillItem("nodes", drive, count, Text("For VM data, {n} per new node", n=count)), drives=drives
            )
    return plan


def memory_upgrades(plan: ExtensionPlan) -> Iterator[ExtensionPlan]:
    """Yield the plan, then ever more expensive ones that upgrade the servers with the least memory first."""
    yield plan
    kits = [_memory_kits(plan, index) for index in range(plan.kept_count)]
    guest_memory = [plan.cluster.node_capacity(server).memory_bytes for server in plan.kept_servers]
    for level in sorted(
        {current + kit.bytes for current, options in zip(guest_memory, kits, strict=True) for kit in options}
    ):
        upgraded = plan
        for index, (current, options) in enumerate(zip(guest_memory, kits, strict=True)):
            if options and current < level:
                kit = next((option for option in options if current + option.bytes >= level), options[-1])
                item = BillItem("nodes", kit.module, kit.count, Text("For free slots, {n} per server", n=kit.count))
                upgraded = upgraded.install_in_kept(
                    index, "free_memory_slots", item, memory=plan.kept_servers[index].memory + kit.bytes
                )
        yield upgraded


def _memory_kits(plan: ExtensionPlan, index: int) -> list[MemorySet]:
    """Return a server's kits of identical modules, equally many per processor, by rising size and price."""
    server, context = plan.kept_servers[index], plan.cluster.context
    step = server.sockets or 2
    free = min(plan.free_slots(index, "free_memory_slots"), context.rules.whole("existing.modules_added"))
    all_kits = (
        MemorySet(module, n, n * module.size, n * module.cents)
        for module in _compatible_modules(server.memory_type or DEFAULT_MEMORY_TYPE, context)
        for n in range(step, free + 1, step)
    )
    useful_kits: list[MemorySet] = []
    for kit in sorted(all_kits, key=lambda option: (option.cents, -option.bytes, option.count)):
        if not useful_kits or kit.bytes > useful_kits[-1].bytes:
            useful_kits.append(kit)
    return useful_kits


def _compatible_modules(memory_type: str, context: Context) -> list[MemoryModule]:
    tokens = set(memory_type.upper().replace("-", " ").split())
    if not any(token.endswith("DIMM") for token in tokens):
        tokens.add("RDIMM")
    if matching := [module for module in context.catalogue.memory if set(module.type.upper().split()) <= tokens]:
        return matching
    size = context.rules.whole("existing.module_on_request")
    closest = min(context.catalogue.memory, key=lambda module: (abs(module.size - size), module.cents))
    name = f"{size // GIB} GB {memory_type}"
    return [
        MemoryModule(
            id=f"{ON_REQUEST_PREFIX}-{'-'.join(sorted(tokens)).lower()}",
            vendor="generic",
            name=name,
            price=closest.price,
            type=memory_type,
            size=size,
            mts=0,
        )
    ]
