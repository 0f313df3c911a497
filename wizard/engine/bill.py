"""The bill of materials of a design: each part with its quantity and purpose."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

from wizard.engine.backup.extras import BackupPlan, hosted_units
from wizard.engine.candidate import Candidate
from wizard.engine.demand.context import Context
from wizard.engine.network.cabling import Cabling, quorum_cable
from wizard.engine.storage.arrays import Filled
from wizard.engine.storage.pools import Pool
from wizard.engine.surplus import surplus_limits
from wizard.engine.tie_breaker import Machine
from wizard.engine.topologies.kind import StorageKind
from wizard.model.assessment import BillLine
from wizard.model.catalogue import Part, QuorumHost
from wizard.model.money import to_cents
from wizard.model.names import NETWORKS, named
from wizard.model.text import Text
from wizard.model.units import MONTHS_PER_YEAR

GROUPS = ("nodes", "network", "quorum", "backup", "subscriptions")
"""Bill headings in order; a position number starts with the number of its heading."""


@dataclass(frozen=True, slots=True)
class Item:
    """A quantity of one part for one purpose."""

    group: str
    part: Part
    quantity: int
    because: Text
    per: Literal["once", "year"] = "once"
    installed: bool = True
    surplus_limit: int | None = None
    """Set for parts of existing servers; for new ones it follows from the chassis."""


def node_items(candidate: Candidate, context: Context, site: Text) -> list[Item]:
    """Return the items of the compute nodes, including their networks and subscriptions."""
    shape, variant, option = candidate.shape, candidate.variant, candidate.storage
    nodes = shape.nodes
    items = [
        Item("nodes", variant.platform, nodes, Text("{n:server|servers} for the VMs{site}", n=nodes, site=site)),
        Item(
            "nodes",
            candidate.cpu,
            nodes * variant.sockets,
            Text(
                "{cores:core|cores} per node for VMs, {threads:thread|threads} for the host",
                cores=candidate.guest_cores,
                threads=option.threads,
            ),
        ),
        Item(
            "nodes",
            candidate.memory.module,
            nodes * candidate.memory.count,
            Text(
                "{total:size} per node, including {host:size} for the host",
                total=candidate.memory.bytes,
                host=candidate.memory.bytes - candidate.guest_memory,
            ),
        ),
    ]
    items += _storage_items(candidate)
    for card, number in Counter(candidate.network.cards.adapters).items():
        networks = named(
            NETWORKS,
            *(
                need.name
                for need, kind in candidate.network.ports
                if (kind.gbps, kind.connector) == (card.ports.gbps, card.ports.connector)
            ),
        )
        items.append(Item("nodes", card, nodes * number, Text("Ports for: {networks}", networks=networks)))
    items += array_items(candidate.array)
    items += network_items(candidate.network, context)
    key = variant.subscription
    items.append(
        Item("subscriptions", key, nodes, Text("One key per node, for {n:socket|sockets}", n=variant.sockets), "year")
    )
    return items


def _storage_items(candidate: Candidate) -> list[Item]:
    option, nodes = candidate.storage, candidate.shape.nodes
    items: list[Item] = []
    for pool in option.pools:
        items += _pool_items(pool, candidate)
    if option.controller is not None:
        passes = option.controller.mode == "hba"
        because = (
            Text("Connects the drives directly, without hardware RAID")
            if passes
            else Text("Hardware RAID with protected write cache")
        )
        items.append(Item("nodes", option.controller, nodes, because))
    if option.boot is not None:
        because = Text("Mirrored boot drives, separate from VM data")
        items.append(Item("nodes", option.boot, nodes * option.boots, because))
    return items


def array_items(array: Filled | None) -> Iterable[Item]:
    """Yield the items of a new storage system and its drives."""
    if array is None:
        return
    yield Item("nodes", array.part, 1, Text("Storage system for the VMs of all nodes"))
    for pool in array.pools:
        because = Text(
            "In the storage system: {drives} as {layout}, {usable:size} usable for VM data; hot spares: {spares}",
            drives=pool.drives,
            layout=pool.layout.upper(),
            usable=pool.usable,
            spares=array.spares,
        )
        yield Item("nodes", pool.drive, pool.drives + array.spares, because)


def _pool_items(pool: Pool, candidate: Candidate) -> Iterable[Item]:
    nodes = candidate.shape.nodes
    text = Text("{drives} per node; {usable:size} usable in total for VM data")
    if candidate.shape.storage is StorageKind.ZFS and nodes > 1:
        text = Text("{drives} per node; {usable:size} usable in total for VM data and replicas")
    yield Item("nodes", pool.drive, nodes * pool.drives, text.filled(drives=pool.drives, usable=pool.usable))
    if pool.special is not None:
        because = Text("Metadata and log mirror for the hard disks")
        if candidate.shape.storage is StorageKind.CEPH:
            because = Text("DB/WAL for the hard disks")
        yield Item("nodes", pool.special, nodes * pool.specials, because)


def network_items(network: Cabling, context: Context) -> list[Item]:
    """Return the switch and cable items."""
    parts = context.catalogue.parts
    items = []
    for switch in network.switches:
        because = Text("Ports for: {networks}", networks=named(NETWORKS, *switch.networks))
        items.append(Item("network", parts[switch.part], switch.count, because))
    for cable in network.cables:
        because = Text("Cables for: {networks}", networks=named(NETWORKS, *cable.networks))
        items.append(Item("network", parts[cable.part], cable.count, because))
    return items


def quorum_host_items(host: QuorumHost, context: Context) -> list[Item]:
    """Return the items of the QDevice host and its cable."""
    because = Text("Extra vote (QDevice) outside the cluster; no existing machine was specified")
    cable = quorum_cable(context)
    return [Item("quorum", one, 1, because) for one in (host, cable) if one is not None]


def tie_breaker_items(machine: Machine, *, far: bool) -> list[Item]:
    """Return the items of a stretch cluster's tie-breaker, which runs Proxmox VE and needs a subscription."""
    because = Text("Tie-breaker node at the third location: a vote and a monitor, no VMs")
    if far:
        because = Text("Machine at the third location, outside the cluster: QDevice and Ceph monitor, no VMs")
    return [*_machine_items("quorum", machine, 1, because)]


def _machine_items(group: str, machine: Machine, count: int, because: Text) -> Iterable[Item]:
    variant = machine.variant
    yield Item(group, variant.platform, count, because)
    yield Item(group, machine.cpu, count * variant.sockets, because)
    yield Item(group, machine.memory.module, count * machine.memory.count, because)
    yield Item(group, machine.boot, count * machine.boots, because)
    for card, number in Counter(machine.network.cards.adapters).items():
        yield Item(group, card, count * number, because)
    for cable in machine.network.cables:
        yield Item(group, machine.parts[cable.part], count * cable.count, because)
    yield Item("subscriptions", variant.subscription, count, because, "year")


def backup_items(plan: BackupPlan, context: Context) -> list[Item]:
    """Return the items of the backup servers, hosted backup and backup media."""
    server, count = plan.server, plan.servers
    if server is None:
        return []
    because = Text("Backup server with {usable:size} of backup capacity", usable=server.usable)
    machine = Machine(
        server.variant, server.cpu, server.memory, server.boot, server.boots, server.network, context.catalogue.parts
    )
    items = list(_machine_items("backup", machine, count, because))
    data = Text("Datastore, {layout} of {width}", layout=server.store.layout, width=server.store.width)
    items.append(Item("backup", server.store.drive, count * server.store.drives, data))
    if server.store.special is not None:
        special = Text("Metadata mirror for the hard disks")
        items.append(Item("backup", server.store.special, count * server.store.specials, special))
    if server.controller is not None:
        through = Text("Connects the drives directly, without hardware RAID")
        items.append(Item("backup", server.controller, count, through))
    if plan.hosted is not None:
        units = hosted_units(plan.stored.typical_bytes, plan.hosted).value(context.rules)
        because = Text("Backup copy at a provider: {size:sold} for 12 months", size=units * plan.hosted.bytes)
        items.append(Item("backup", plan.hosted, units * MONTHS_PER_YEAR, because, "year"))
    return [*items, *_media_items(plan)]


def _media_items(plan: BackupPlan) -> Iterable[Item]:
    """Yield the tape and removable-disk items, for each backup server at the first site."""
    tape, removable, each = plan.media.tape, plan.media.removable, plan.each
    if tape is not None:
        yield Item("backup", tape.device, each, Text("Tape copies"))
        yield Item("backup", tape.adapter, each * tape.adapters, Text("Connects the tape drives"))
        because = Text(
            "Tape sets: {sets}, with {n:cartridge|cartridges} each, uncompressed",
            sets=each * tape.sets,
            n=tape.per_set,
        )
        yield Item("backup", tape.media, each * tape.cartridges, because)
        if tape.cleaning is not None:
            yield Item("backup", tape.cleaning, each, Text("Cleans the tape drives"))
    if removable is not None:
        because = Text(
            "Removable disk sets: {sets}, disks per set: {n}", sets=each * removable.sets, n=removable.per_set
        )
        yield Item("backup", removable.drive, each * removable.sets * removable.per_set, because, installed=False)


def bill(items: Iterable[Item], context: Context) -> tuple[BillLine, ...]:
    """Number and price the items of a design.

    Items with the same part and purpose are merged into one line. A position number consists of the heading number and
    the line number, in steps of ten. A line's net price is quantity times unit price, rounded to the cent.

    Returns
    -------
    tuple of BillLine
        In the order of :data:`GROUPS`.
    """
    merged: dict[tuple[str, str, str, Text], Item] = {}
    items = list(items)
    for item, limit in zip(items, surplus_limits(items), strict=True):
        key = (item.group, item.part.id, item.per, item.because)
        known = merged.get(key)
        quantity = item.quantity + (0 if known is None else known.quantity)
        if known is not None and limit is not None:
            limit += known.surplus_limit or 0
        merged[key] = Item(item.group, item.part, quantity, item.because, item.per, surplus_limit=limit)
    lines = []
    for number, group in enumerate(GROUPS, start=1):
        members = [item for item in merged.values() if item.group == group and item.quantity]
        for place, item in enumerate(members, start=1):
            lines.append(_line(f"{number:02}.{place:03}0", item, context))
    return tuple(lines)


def _line(position: str, item: Item, context: Context) -> BillLine:
    part, price = item.part, item.part.price
    return BillLine(
        position=position,
        part=part.id,
        text=Text("{name:part}", name=part.full_name),
        quantity=item.quantity,
        unit_net=to_cents(price.net),
        net=to_cents(item.quantity * price.net),
        per=item.per,
        rack_units=part.rack_units,
        because=item.because,
        group=item.group,
        price_date=price.date,
        price_valid_until=price.valid_until,
        price_source=price.source,
        price_confidence=price.confidence,
        price_stale=price.stale(context.on),
        price_estimated=price.estimated,
        price_indicative=price.indicative,
        list_net=price.list_net,
        purchase_net=price.purchase_net,
        at_cost=price.at_cost,
        article=part.article,
        surplus_limit=item.surplus_limit,
    )
