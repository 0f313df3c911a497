"""Add drives and memory to free bays and slots, keeping identical servers identical."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from wizard.checkpoint import checkpoint
from wizard.engine.bill import Item
from wizard.engine.compute.memory import MemorySet
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import Demand
from wizard.engine.existing.cluster import space_short
from wizard.engine.existing.drives import STAND_INS, at_most, sizes
from wizard.engine.existing.plan import Plan
from wizard.engine.storage.pools import Medium, fewest_drives
from wizard.engine.topologies.kind import StorageKind
from wizard.model.catalogue import Drive, MemoryModule
from wizard.model.project import ServerDrives
from wizard.model.text import Text
from wizard.model.units import GIB

UNPRICED = "memory-on-request"
"""ID prefix of a memory module missing from the catalogue; comparisons use the price of a similar module."""
USUAL_MEMORY = "DDR4 RDIMM"


def stored(plan: Plan, limit: int, *, in_old: bool) -> list[Plan]:
    """Return the cheapest plan that holds the data for each drive model, below ``limit`` cents."""
    cluster = plan.cluster
    context, asked = cluster.context, cluster.context.demand
    # A Ceph node can do without drives; a replication target cannot.
    if _holds(plan, asked) and not (plan.new and cluster.shape.storage is StorageKind.ZFS):
        return [plan]
    if cluster.shape.storage is StorageKind.EXTERNAL:
        return []
    by_price = sorted(context.catalogue.drives, key=lambda one: -one.cents)
    # Every bay accepts SATA; it is unknown which ones accept NVMe.
    flash = {one.bytes: one for one in by_price if one.kind == "sata-ssd" and one.power_loss_protection}.values()
    disks = {one.bytes: one for one in by_price if one.kind == "hdd"}.values()

    def each(start: Plan, drives: Iterable[Drive], wanted: Demand) -> list[Plan]:
        found = (_filled(start, drive, wanted, limit, in_old=in_old) for drive in drives)
        return sorted((one for one in found if one is not None), key=lambda one: one.cents)

    found = each(plan, flash, asked)
    if asked.disk is not None and cluster.shape.sites == 1:
        fast = replace(asked, disk_bytes=0)
        for start in [plan] if _holds(plan, fast) else each(plan, flash, fast)[:1]:
            found += each(start, disks, asked)
    return found


def _holds(plan: Plan, asked: Demand) -> bool:
    pools = plan.cluster.pools
    return pools is None or not (space_short(*pools, asked) or (asked.disk_bytes and any(plan.cluster.unserved())))


def _filled(plan: Plan, drive: Drive, asked: Demand, limit: int, *, in_old: bool) -> Plan | None:
    """Add drives of one model until the data fits, always to the servers with the least capacity."""
    cluster = plan.cluster
    medium: Medium = "disk" if drive.kind == "hdd" else "flash"
    most = cluster.context.rules.whole("existing.drives_added")
    room = [min(most, plan.free(n, "free_bays")) if in_old else 0 for n in range(plan.kept)] + [most] * bool(plan.new)
    raw = [sum(sizes(one, medium)) // drive.bytes for one in cluster.servers[: len(room)]]
    # Where possible, new nodes start as large as the smallest existing one, because a small host wastes the capacity of
    # the others.
    least = min(most, min(raw[: plan.kept], default=0)) if plan.new else 0
    if cluster.shape.storage is StorageKind.CEPH and not any(raw[: plan.kept]):
        least = fewest_drives(cluster.shape, cluster.context)
    for level in sorted({has + n for has, free in zip(raw, room, strict=True) for n in range(1, free + 1)}):
        checkpoint()
        if level < least:
            continue
        made = _with_drives(
            plan, drive, medium, [min(free, max(0, level - has)) for has, free in zip(raw, room, strict=True)]
        )
        if made.cents >= limit:
            break
        flash, disk = (at_most(cluster.shape, made.cluster.servers, one, cluster.context) for one in STAND_INS)
        if not space_short(flash, disk, asked) and _holds(made, asked):
            return made
    return None


def _with_drives(plan: Plan, drive: Drive, medium: Medium, numbers: Sequence[int]) -> Plan:
    for place, number in enumerate(numbers):
        if not number:
            continue
        drives = (*plan.cluster.servers[place].drives, ServerDrives(count=number, size=drive.bytes, kind=medium))
        if place < plan.kept:
            item = Item("nodes", drive, number, Text("For free bays, {n} per server", n=number))
            plan = plan.fitted(place, "free_bays", item, drives=drives)
        else:
            plan = plan.built(
                Item("nodes", drive, number, Text("For VM data, {n} per new node", n=number)), drives=drives
            )
    return plan


def with_memory(plan: Plan) -> Iterator[Plan]:
    """Yield the plan, then ever more expensive ones that upgrade the servers with the least memory first."""
    yield plan
    kits = [_kits(plan, number) for number in range(plan.kept)]
    has = [plan.cluster.room(one)[1] for one in plan.old]
    for level in sorted({own + kit.bytes for own, some in zip(has, kits, strict=True) for kit in some}):
        made = plan
        for number, (own, some) in enumerate(zip(has, kits, strict=True)):
            if some and own < level:
                kit = next((one for one in some if own + one.bytes >= level), some[-1])
                item = Item("nodes", kit.module, kit.count, Text("For free slots, {n} per server", n=kit.count))
                made = made.fitted(number, "free_memory_slots", item, memory=plan.old[number].memory + kit.bytes)
        yield made


def _kits(plan: Plan, number: int) -> list[MemorySet]:
    """Return a server's kits of identical modules, equally many per processor, by rising size and price."""
    server, context = plan.old[number], plan.cluster.context
    step = server.sockets or 2
    free = min(plan.free(number, "free_memory_slots"), context.rules.whole("existing.modules_added"))
    every = (
        MemorySet(module, n, n * module.size, n * module.cents)
        for module in _modules(server.memory_type or USUAL_MEMORY, context)
        for n in range(step, free + 1, step)
    )
    kept: list[MemorySet] = []
    for kit in sorted(every, key=lambda one: (one.cents, -one.bytes, one.count)):
        if not kept or kit.bytes > kept[-1].bytes:
            kept.append(kit)
    return kept


def _modules(kind: str, context: Context) -> list[MemoryModule]:
    words = set(kind.upper().replace("-", " ").split())
    if not any(word.endswith("DIMM") for word in words):
        words.add("RDIMM")
    if known := [one for one in context.catalogue.memory if set(one.type.upper().split()) <= words]:
        return known
    size = context.rules.whole("existing.module_on_request")
    like = min(context.catalogue.memory, key=lambda one: (abs(one.size - size), one.cents))
    name = f"{size // GIB} GB {kind}"
    return [
        MemoryModule(
            id=f"{UNPRICED}-{'-'.join(sorted(words)).lower()}",
            vendor="generic",
            name=name,
            price=like.price,
            type=kind,
            size=size,
            mts=0,
        )
    ]
