"""Selection of the cheapest backup server whose datastore holds the retained backups."""

from __future__ import annotations

from dataclasses import dataclass, replace

from wizard.engine.backup.datastore import Datastore, datastore, fewest_groups, layouts, pool_needed, usable_bytes
from wizard.engine.backup.media import Media
from wizard.engine.choice.platforms import Variant
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.memory import MemorySet
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.network.cabling import Cabling, Wiring
from wizard.engine.storage.bays import boot_mirror, controller_of, wants_controller
from wizard.engine.topologies.kind import Fabric, NetworkNeed, Shape, StorageKind
from wizard.model.catalogue import BootDevice, Controller, Cpu
from wizard.model.project import Topology
from wizard.model.text import Text
from wizard.model.units import TIB

MEMORY = Formula("max(minimum, base + ceil(pool / tib) * per_tib)")
CORES = Formula("cores + max(0, streams - base) * per_stream")


@dataclass(frozen=True, slots=True)
class BackupServer:
    """A backup machine with its datastore."""

    variant: Variant
    cpu: Cpu
    memory: MemorySet
    store: Datastore
    controller: Controller | None
    boot: BootDevice
    boots: int
    network: Cabling
    usable: int
    """Backup capacity within the fill limit [bytes]."""
    cents: int


def server_shape(context: Context) -> Shape:
    """Return the shape of a backup server: one node with a bonded pair of ports."""
    rules = context.rules
    need = NetworkNeed(
        name="backup",
        links=rules.whole("backup.links"),
        gbps=rules.whole("backup.gbps"),
        fabric=Fabric.LAN,
        dedicated=False,
        redundancy=Text("bond to the existing switches; active-backup unless they act as one LACP partner"),
        because=Text("Backups and restores of all VMs."),
    )
    if context.answers.backup.own_network and context.answers.switch_gbps < need.gbps:
        need = _for_new_switches(need, context)
    return Shape(Topology.SINGLE_ZFS, 1, 1, 0, StorageKind.ZFS, 1, (need,))


def _for_new_switches(need: NetworkNeed, context: Context) -> NetworkNeed:
    """Return ``need`` with the slowest sufficient port type that cards and a switch's main ports offer."""
    catalogue = context.catalogue
    cards = {(one.ports.gbps, one.ports.connector) for one in catalogue.adapters if one.ports.gbps >= need.gbps}
    switches = sorted((one for one in catalogue.switches if one.role == "ethernet"), key=lambda one: one.cents)
    main = (max(one.ports, key=lambda ports: ports.count) for one in switches)
    best = min((one for one in main if (one.gbps, one.connector) in cards), key=lambda one: one.gbps, default=None)
    return need if best is None else replace(need, gbps=best.gbps, connector=best.connector)


def cheapest_server(typical_bytes: int, workshop: Workshop, media: Media | None = None) -> BackupServer | None:
    """Return the cheapest backup server that holds the typical amount within the fill limit.

    Parameters
    ----------
    typical_bytes
        Stored backups [bytes].
    workshop
        Parts and rules.
    media
        Additional media that occupy slots, bays and datastore space.
    """
    media, context = media or Media(), workshop.context
    rules, wiring = context.rules, workshop.wiring(server_shape(context))
    best: BackupServer | None = None
    pool = pool_needed(typical_bytes + media.cache).value(rules)
    cores = cores_needed(context.answers.backup.streams or 0).value(rules)

    def beaten(variant: Variant, drives_cents: int = 0) -> bool:
        return best is not None and variant.least_cents + drives_cents >= best.cents

    for variant in workshop.backup:
        if beaten(variant):
            break
        processor = next((cpu for cpu in variant.cpus if cpu.cores * variant.sockets >= cores), None)
        if processor is None or _full(media, variant):
            continue
        for drive in workshop.plain_drives:
            bays = variant.bays(drive) - media.bays(drive)
            # A pool holds less than its raw size: skip all layouts if even that many drives do not fit or cost too
            # much.
            least = -(-pool // drive.bytes)
            if least > bays or beaten(variant, least * drive.cents):
                continue
            for layout, width in layouts(rules):
                groups = fewest_groups(pool, drive, layout, width, bays // width, media.feed, rules)
                if groups is None or beaten(variant, width * groups * drive.cents):
                    continue
                store = datastore(drive, layout, width, groups, variant, context)
                found = None if store is None else around(store, variant, processor, media, wiring, context)
                if found is not None and (best is None or found.cents < best.cents):
                    best = found
    return best


def around(
    store: Datastore, variant: Variant, processor: Cpu, media: Media, wiring: Wiring, context: Context
) -> BackupServer | None:
    """Build the server for a datastore; None if the platform lacks the memory or the slots."""
    needed = memory_needed(store.pool).value(context.rules)
    memory = next((one for one in variant.memories if one.bytes >= needed), None)
    sata = sum(number for drive, number in store.parts if wants_controller(StorageKind.ZFS, drive))
    wanted = sata > variant.platform.sata_ports
    controller = controller_of(StorageKind.ZFS, store.parts, context.catalogue) if wanted else None
    if memory is None or (wanted and controller is None):
        return None
    slots = variant.pcie_slots - max(1, wanted + media.slots)
    network = wiring.cheapest(slots, variant.ocp_slots) if slots >= 0 else None
    if network is None:
        return None
    boot, boots = boot_mirror(context.catalogue)
    machine = variant.cents + processor.cents * variant.sockets + memory.cents + boots * boot.cents
    cards = network.cents + (0 if controller is None else controller.cents)
    usable = usable_bytes(store.pool).value(context.rules)
    cents = machine + cards + store.cents
    return BackupServer(variant, processor, memory, store, controller, boot, boots, network, usable, cents)


def cores_needed(streams: int | None) -> Amount:
    """Return the cores for ``streams`` concurrent backups: the recommended base plus more per extra stream."""
    return Amount(
        CORES,
        {"streams": (streams, "streams")},
        cores="backup.cores",
        base="backup.streams_base",
        per_stream="backup.cores_per_stream",
    )


def memory_needed(pool: int) -> Amount:
    """Return the memory that a server with this pool size needs [bytes]."""
    return Amount(
        MEMORY,
        {"pool": (pool, "bytes"), "tib": (TIB, "")},
        minimum="backup.memory_minimum",
        base="backup.memory_base",
        per_tib="backup.memory_per_tib",
    )


def _full(media: Media, variant: Variant) -> bool:
    """Return whether a platform has too few bays for a removable set."""
    removable = media.removable
    return removable is not None and variant.bays(removable.drive) < removable.per_set
