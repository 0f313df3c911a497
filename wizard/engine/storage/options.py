"""Storage options of a node: one pool for all guests, or separate flash and hard disk pools."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import product

from wizard.checkpoint import with_checkpoints
from wizard.engine.capacity import ceph, lvm
from wizard.engine.compute.cores import GUEST_CORES, reserved_threads
from wizard.engine.compute.memory import GUEST_MEMORY, Reserve, reserve
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import Stored
from wizard.engine.storage.bays import boot_of, controller_of, wants_controller
from wizard.engine.storage.iops import raid_writers
from wizard.engine.storage.pools import Asked, BayKind, Medium, Pool, pools
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.catalogue import BootDevice, Controller, Cpu, Drive
from wizard.model.rulebook import Rulebook
from wizard.model.units import MB, count, whole

NVME_LANES = "network.lanes_per_nvme"


@dataclass(frozen=True, slots=True)
class StorageOption:
    """One way to store the guests on a node.

    Parameters
    ----------
    pools
        Guest drives of one node, by pool; empty with external storage.
    bays
        Number of drives per node, by the kind of bay that they need.
    reserve, threads
        Memory and threads reserved for the host.
    cents
        Price of drives, controller and boot drives of one node.
    """

    pools: tuple[Pool, ...]
    bays: Mapping[BayKind, int]
    reserve: Reserve
    threads: int
    controller: Controller | None
    boot: BootDevice | None
    boots: int
    lanes: int
    cents: int
    nvme: int
    """Number of NVMe drives per node that hold guest data."""
    onboard: int
    """Number of SATA drives connected to the mainboard instead of a controller card."""

    @property
    def hard_disks(self) -> bool:
        """Whether any pool uses hard disks."""
        return any(pool.drive.kind == "hdd" for pool in self.pools)

    @property
    def usable(self) -> int:
        """Usable capacity of all nodes together [bytes]."""
        return sum(pool.usable for pool in self.pools)

    @property
    def sums(self) -> tuple[int, int, int]:
        """The totals that determine the host's memory reserve; see :func:`sum_pool_drives`."""
        return sums_of(self.pools)

    def guest_cores(self, cpu: Cpu, sockets: int) -> int:
        """Return the physical cores that a node with these processors provides to guests."""
        return int(GUEST_CORES(threads=cpu.threads * sockets, cores=cpu.full_cores * sockets, reserved=self.threads))

    def guest_memory(self, memory: int) -> int:
        """Return the memory that a node with ``memory`` bytes provides to guests [bytes]."""
        return int(GUEST_MEMORY(memory=memory, reserved=self.reserve.of(memory)))


def sums_of(chosen: Sequence[Pool]) -> tuple[int, int, int]:
    """Return a node's guest drive count, their raw size and the size of its ZFS pools [bytes]."""
    raw = sum(pool.drives * pool.drive.bytes for pool in chosen)
    return sum(pool.drives for pool in chosen), raw, sum(pool.bytes for pool in chosen)


def needed(shape: Shape, context: Context) -> int:
    """Return the data that all nodes together must hold, including replicas and their snapshots [bytes]."""
    factor = replica_factor(shape, context)
    if factor == 1:
        return context.demand.disk_bytes
    # A guest's disks must fit on a single node, and all nodes are identical.
    largest = Fraction(context.demand.largest_disk_bytes * shape.nodes, shape.copies)
    return count(max(Fraction(context.demand.disk_bytes), largest) * factor)


def least_raw(shape: Shape, context: Context) -> int:
    """Return a lower bound on the raw size of all nodes' guest drives [bytes]."""
    wanted = needed(shape, context)
    if shape.storage is not StorageKind.CEPH:
        return wanted
    share = ceph.usable_share(shape.nodes, shape.copies, shape.domains, context.rules, shape.host_failures)
    return count(wanted / share) if share else sys.maxsize


def replica_factor(shape: Shape, context: Context) -> Fraction:
    """Return the bytes stored per byte of guest data, before drive-level redundancy."""
    if shape.storage is not StorageKind.ZFS or shape.nodes == 1:
        return Fraction(1)
    held = context.answers.daily_change * context.rules("replication.snapshot_days")
    return shape.copies * (1 + held)


def of_medium(medium: Medium, context: Context) -> Context:
    """Return a context whose storage demand covers only the guests on one medium."""
    stored = media_of(context)[medium]
    demand = context.demand
    if stored.disk_bytes == demand.disk_bytes:
        return context
    part = replace(
        demand,
        disk_bytes=stored.disk_bytes,
        iops=stored.iops,
        write_share=stored.write_share,
        largest_disk_bytes=stored.largest_bytes,
    )
    return replace(context, demand=part)


def media_of(context: Context) -> dict[Medium, Stored]:
    """Return the storage demand of each medium in use."""
    demand = context.demand
    found: tuple[tuple[Medium, Stored | None], ...] = (("flash", demand.flash), ("disk", demand.disk))
    return {name: one for name, one in found if one is not None}


def options(shape: Shape, context: Context, most: int, limit: int | None = None) -> list[StorageOption]:
    """Return the smallest sufficient drive set for each drive model, without dominated options.

    Parameters
    ----------
    shape
        Topology and node count.
    context
        Demand, parts and rules.
    most
        Largest number of bays of any platform.
    limit
        Price limit [cents]; most options above it are skipped without being evaluated.
    """
    boot = boot_of(shape, context.catalogue)
    if shape.storage is StorageKind.EXTERNAL:
        return [option_of(shape, context, (), None, boot)]
    left = sys.maxsize if limit is None or boot is None else limit - boot[0].cents * boot[1]
    ports = 0 if shape.storage is StorageKind.RAID else max(one.sata_ports for one in context.catalogue.platforms)
    found = []
    for chosen in _arrangements(shape, context, most, left):
        if sum(pool.cents for pool in chosen) > left:
            continue
        controller = controller_of(shape.storage, [part for pool in chosen for part in pool.parts], context.catalogue)
        if controller is not None:
            found.append(option_of(shape, context, chosen, controller, boot))
        if _to_connect(shape, chosen) <= ports:
            found.append(option_of(shape, context, chosen, None, boot))
    return _undominated(found)


def _to_connect(shape: Shape, chosen: tuple[Pool, ...]) -> int:
    """Return the number of drives per node that need a port on a controller or the mainboard."""
    return sum(number for pool in chosen for drive, number in pool.parts if wants_controller(shape.storage, drive))


def _arrangements(shape: Shape, context: Context, most: int, left: int) -> Iterator[tuple[Pool, ...]]:
    """Yield a node's pool sets: one pool for all guests, and one per medium if both are needed."""
    media = media_of(context)
    pinned = context.catalogue.parts.get(context.answers.drive or "")
    if "flash" in media and not (isinstance(pinned, Drive) and pinned.kind == "hdd"):
        yield from ((pool,) for pool in _pools("flash", shape, context, most, left))
    if "disk" in media and (len(media) == 1 or (shape.storage is not StorageKind.SINGLE and shape.sites == 1)):
        parts = [_useful(list(_pools(one, shape, of_medium(one, context), most, left))) for one in media]
        yield from product(*parts)


def _pools(medium: Medium, shape: Shape, context: Context, most: int, left: int) -> Iterator[Pool]:
    """Yield, for each drive model, the pools that hold the context's whole demand."""
    asked = Asked(shape, context, medium, needed(shape, context), least_raw(shape, context), most)
    for drive in with_checkpoints(context.catalogue.drives):
        if not asked.takes(drive) or not _allowed(drive, medium, context):
            continue
        least = asked.least(drive)
        if least <= most and least * drive.cents <= left:
            yield from pools(asked, drive)


def _allowed(drive: Drive, medium: Medium, context: Context) -> bool:
    """Return whether the project allows a drive; a pinned drive excludes all others of its medium."""
    if context.answers.drive in (None, drive.id):
        return True
    pinned = context.catalogue.parts.get(context.answers.drive)
    disk = drive.kind == "hdd"
    other_kind = isinstance(pinned, Drive) and (pinned.kind == "hdd") != disk
    return other_kind and disk == (medium == "disk") and len(media_of(context)) > 1


def option_of(
    shape: Shape,
    context: Context,
    chosen: tuple[Pool, ...],
    controller: Controller | None,
    boot: tuple[BootDevice, int] | None,
) -> StorageOption:
    """Build a node's storage option from its pools, controller and boot device."""
    bays: dict[BayKind, int] = {}
    for pool in chosen:
        for bay, number in pool.bays.items():
            bays[bay] = bays.get(bay, 0) + number
    nvme = sum(number for (_, interface), number in bays.items() if interface == "nvme")
    lanes = (0 if controller is None else controller.lanes) + nvme * context.rules.whole(NVME_LANES)
    price = sum(pool.cents for pool in chosen)
    price += (0 if controller is None else controller.cents) + (0 if boot is None else boot[0].cents * boot[1])
    return StorageOption(
        pools=chosen,
        bays=bays,
        reserve=reserve(shape.storage, *sums_of(chosen), context.rules),
        threads=reserved_threads(shape.storage, [(pool.drive, pool.drives) for pool in chosen]).value(context.rules),
        controller=controller,
        boot=None if boot is None else boot[0],
        boots=0 if boot is None else boot[1],
        lanes=lanes,
        cents=price,
        nvme=sum(pool.drives for pool in chosen if pool.drive.kind == "nvme"),
        onboard=_to_connect(shape, chosen) if controller is None else 0,
    )


def _undominated(found: list[StorageOption]) -> list[StorageOption]:
    """Drop options that are no better than a cheaper one in anything the rest of the node depends on."""
    kept: list[StorageOption] = []
    for one in sorted(found, key=lambda option: (option.cents, sum(option.bays.values()))):
        if not any(_covers(other, one) for other in kept):
            kept.append(one)
    return kept


def _covers(other: StorageOption, one: StorageOption) -> bool:
    return (
        other.cents <= one.cents
        and _takes_less(other.bays, one.bays)
        # Some platforms are only for hard disks.
        and other.hard_disks == one.hard_disks
        and other.lanes <= one.lanes
        and other.nvme <= one.nvme
        and other.onboard <= one.onboard
        and (other.controller is None or one.controller is not None)
        and other.threads <= one.threads
        and other.reserve.least <= one.reserve.least
    )


def _useful(found: list[Pool]) -> list[Pool]:
    """Drop pools that are no better than a cheaper one in combination with any other pool.

    At equal price and drive count, prefer the pools that need the least memory, then those that hold the most.
    """
    kept: list[Pool] = []
    for one in sorted(found, key=lambda pool: (pool.cents, pool.drives, pool.bytes, -pool.usable)):
        if not any(
            _takes_less(other.bays, one.bays)
            and other.bytes <= one.bytes
            and other.drives * other.drive.bytes <= one.drives * one.drive.bytes
            and (other.drive.kind == "hdd") == (one.drive.kind == "hdd")
            for other in kept
        ):
            kept.append(one)
    return kept


def _takes_less(some: Mapping[BayKind, int], others: Mapping[BayKind, int]) -> bool:
    return all(number <= others.get(bay, 0) for bay, number in some.items())


def readers_and_writers(shape: Shape, pool: Pool, rules: Rulebook) -> tuple[int, Fraction]:
    """Return a local pool's read and write performance over all nodes, in units of one drive."""
    if shape.storage is StorageKind.RAID:
        return pool.drives, raid_writers(pool.layout, pool.drives, rules)
    # A parity group reads as fast as one of its drives, a mirror as fast as all of them.
    readers = pool.drives if pool.layout == "mirror" else pool.groups
    return shape.nodes * readers, Fraction(shape.nodes * pool.groups)


def write_rate(shape: Shape, option: StorageOption, context: Context) -> int | None:
    """Return the rate at which all guest data can be rewritten [bytes/s], or None if unknown.

    Pools are written in parallel, so the last one to finish determines the rate.
    """
    rates = [_write_rate(shape, pool, context.rules) for pool in option.pools]
    if len(rates) == 1:
        return rates[0]
    sizes = [of_medium(pool.medium, context).demand.disk_bytes for pool in option.pools]
    seconds = [Fraction(size, rate) for size, rate in zip(sizes, rates, strict=True) if rate]
    return whole(sum(sizes) / max(seconds)) if seconds and len(seconds) == len(rates) and max(seconds) else None


def _write_rate(shape: Shape, pool: Pool, rules: Rulebook) -> int | None:
    drive = pool.drive
    if drive.write_mb_s is None:
        return None
    if shape.storage is StorageKind.CEPH:
        return whole(Fraction(shape.nodes * pool.drives * drive.write_mb_s * MB, shape.copies))
    if shape.storage is StorageKind.RAID:
        return lvm.data_drives(pool.layout, pool.drives, pool.groups) * drive.write_mb_s * MB
    return shape.nodes * pool.groups * pool.data_drives * drive.write_mb_s * MB
