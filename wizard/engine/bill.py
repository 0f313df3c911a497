"""The bill of materials of a design: each part with its quantity and purpose."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from wizard.engine.backup.extras import BackupPlan, required_hosted_units
from wizard.engine.bill_item import BillItem
from wizard.engine.candidate import Candidate
from wizard.engine.demand.context import Context
from wizard.engine.network.cabling import Cabling, qdevice_cable
from wizard.engine.storage.arrays import PopulatedArray
from wizard.engine.storage.pools import DrivePool
from wizard.engine.surplus import surplus_limits
from wizard.engine.tie_breaker import AuxiliaryMachine
from wizard.engine.topologies.spec import StorageKind
from wizard.model.assessment import BillLine
from wizard.model.catalogue import QuorumHost
from wizard.model.money import to_cents
from wizard.model.names import NETWORK_LABELS, join_labels
from wizard.model.text import Text
from wizard.model.units import MONTHS_PER_YEAR

BILL_GROUP_ORDER = ("nodes", "network", "quorum", "backup", "subscriptions")
"""Bill headings in order; a position number starts with the number of its heading."""


def node_items(candidate: Candidate, context: Context, site: Text) -> list[BillItem]:
    """Return the items of the compute nodes, including their networks and subscriptions."""
    shape, variant, option = candidate.shape, candidate.variant, candidate.storage
    nodes = shape.nodes
    items = [
        BillItem("nodes", variant.platform, nodes, Text("{n:server|servers} for the VMs{site}", n=nodes, site=site)),
        BillItem(
            "nodes",
            candidate.cpu,
            nodes * variant.sockets,
            Text(
                "{cores:core|cores} per node for VMs, {threads:thread|threads} for the host",
                cores=candidate.guest_cores,
                threads=option.reserved_threads,
            ),
        ),
        BillItem(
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
    for card, per_node in Counter(candidate.network.cards.adapters).items():
        networks = join_labels(
            NETWORK_LABELS,
            *(
                need.name
                for need, kind in candidate.network.ports
                if (kind.gbps, kind.connector) == (card.ports.gbps, card.ports.connector)
            ),
        )
        items.append(BillItem("nodes", card, nodes * per_node, Text("Ports for: {networks}", networks=networks)))
    items += array_items(candidate.array)
    items += network_items(candidate.network, context)
    subscription = variant.subscription
    items.append(
        BillItem(
            "subscriptions",
            subscription,
            nodes,
            Text("One key per node, for {n:socket|sockets}", n=variant.sockets),
            "year",
        )
    )
    return items


def _storage_items(candidate: Candidate) -> list[BillItem]:
    option, nodes = candidate.storage, candidate.shape.nodes
    items: list[BillItem] = []
    for pool in option.pools:
        items += _pool_items(pool, candidate)
    if option.controller is not None:
        is_hba = option.controller.mode == "hba"
        purpose = (
            Text("Connects the drives directly, without hardware RAID")
            if is_hba
            else Text("Hardware RAID with protected write cache")
        )
        items.append(BillItem("nodes", option.controller, nodes, purpose))
    if option.boot is not None:
        purpose = Text("Mirrored boot drives, separate from VM data")
        items.append(BillItem("nodes", option.boot, nodes * option.boot_count, purpose))
    return items


def array_items(array: PopulatedArray | None) -> Iterable[BillItem]:
    """Yield the items of a new storage system and its drives."""
    if array is None:
        return
    yield BillItem("nodes", array.part, 1, Text("Storage system for the VMs of all nodes"))
    for pool in array.pools:
        purpose = Text(
            "In the storage system: {drives} as {layout}, {usable:size} usable for VM data; hot spares: {spares}",
            drives=pool.drives,
            layout=pool.layout.upper(),
            usable=pool.usable_bytes,
            spares=array.spares,
        )
        yield BillItem("nodes", pool.drive, pool.drives + array.spares, purpose)


def _pool_items(pool: DrivePool, candidate: Candidate) -> Iterable[BillItem]:
    nodes = candidate.shape.nodes
    text = Text("{drives} per node; {usable:size} usable in total for VM data")
    if candidate.shape.storage is StorageKind.ZFS and nodes > 1:
        text = Text("{drives} per node; {usable:size} usable in total for VM data and replicas")
    yield BillItem("nodes", pool.drive, nodes * pool.drives, text.filled(drives=pool.drives, usable=pool.usable_bytes))
    if pool.special is not None:
        purpose = Text("Metadata and log mirror for the hard disks")
        if candidate.shape.storage is StorageKind.CEPH:
            purpose = Text("DB/WAL for the hard disks")
        yield BillItem("nodes", pool.special, nodes * pool.special_count, purpose)


def network_items(network: Cabling, context: Context) -> list[BillItem]:
    """Return the switch and cable items."""
    parts = context.catalogue.parts
    items = []
    for switch in network.switches:
        purpose = Text("Ports for: {networks}", networks=join_labels(NETWORK_LABELS, *switch.networks))
        items.append(BillItem("network", parts[switch.part], switch.count, purpose))
    for cable in network.cables:
        purpose = Text("Cables for: {networks}", networks=join_labels(NETWORK_LABELS, *cable.networks))
        items.append(BillItem("network", parts[cable.part], cable.count, purpose))
    return items


def quorum_host_items(host: QuorumHost, context: Context) -> list[BillItem]:
    """Return the items of the QDevice host and its cable."""
    purpose = Text("Extra vote (QDevice) outside the cluster; no existing machine was specified")
    cable = qdevice_cable(context)
    return [BillItem("quorum", part, 1, purpose) for part in (host, cable) if part is not None]


def tie_breaker_items(machine: AuxiliaryMachine, *, far: bool) -> list[BillItem]:
    """Return the items of a stretch cluster's tie-breaker, which runs Proxmox VE and needs a subscription."""
    purpose = Text("Tie-breaker node at the third location: a vote and a monitor, no VMs")
    if far:
        purpose = Text("Machine at the third location, outside the cluster: QDevice and Ceph monitor, no VMs")
    return [*_machine_items("quorum", machine, 1, purpose)]


def _machine_items(group: str, machine: AuxiliaryMachine, count: int, purpose: Text) -> Iterable[BillItem]:
    variant = machine.variant
    yield BillItem(group, variant.platform, count, purpose)
    yield BillItem(group, machine.cpu, count * variant.sockets, purpose)
    yield BillItem(group, machine.memory.module, count * machine.memory.count, purpose)
    yield BillItem(group, machine.boot, count * machine.boot_count, purpose)
    for card, per_machine in Counter(machine.network.cards.adapters).items():
        yield BillItem(group, card, count * per_machine, purpose)
    for cable in machine.network.cables:
        yield BillItem(group, machine.parts[cable.part], count * cable.count, purpose)
    yield BillItem("subscriptions", variant.subscription, count, purpose, "year")


def backup_items(plan: BackupPlan, context: Context) -> list[BillItem]:
    """Return the items of the backup servers, hosted backup and backup media."""
    server, count = plan.server, plan.server_count
    if server is None:
        return []
    purpose = Text("Backup server with {usable:size} of backup capacity", usable=server.usable_bytes)
    machine = AuxiliaryMachine(
        server.variant,
        server.cpu,
        server.memory,
        server.boot,
        server.boot_count,
        server.network,
        context.catalogue.parts,
    )
    items = list(_machine_items("backup", machine, count, purpose))
    datastore_purpose = Text("Datastore, {layout} of {width}", layout=server.store.layout, width=server.store.width)
    items.append(BillItem("backup", server.store.drive, count * server.store.drive_count, datastore_purpose))
    if server.store.special is not None:
        special_purpose = Text("Metadata mirror for the hard disks")
        items.append(BillItem("backup", server.store.special, count * server.store.special_count, special_purpose))
    if server.controller is not None:
        controller_purpose = Text("Connects the drives directly, without hardware RAID")
        items.append(BillItem("backup", server.controller, count, controller_purpose))
    if plan.hosted is not None:
        units = required_hosted_units(plan.stored.typical_bytes, plan.hosted).value(context.rules)
        purpose = Text("Backup copy at a provider: {size:sold} for 12 months", size=units * plan.hosted.bytes)
        items.append(BillItem("backup", plan.hosted, units * MONTHS_PER_YEAR, purpose, "year"))
    return [*items, *_media_items(plan)]


def _media_items(plan: BackupPlan) -> Iterable[BillItem]:
    """Yield the tape and removable-disk items, for each backup server at the first site."""
    tape, removable, servers = plan.media.tape, plan.media.removable, plan.servers_per_location
    if tape is not None:
        yield BillItem("backup", tape.device, servers, Text("Tape copies"))
        yield BillItem("backup", tape.adapter, servers * tape.adapter_count, Text("Connects the tape drives"))
        purpose = Text(
            "Tape sets: {sets}, with {n:cartridge|cartridges} each, uncompressed",
            sets=servers * tape.sets,
            n=tape.per_set,
        )
        yield BillItem("backup", tape.media, servers * tape.cartridge_count, purpose)
        if tape.cleaning is not None:
            yield BillItem("backup", tape.cleaning, servers, Text("Cleans the tape drives"))
    if removable is not None:
        purpose = Text(
            "Removable disk sets: {sets}, disks per set: {n}", sets=servers * removable.sets, n=removable.per_set
        )
        yield BillItem(
            "backup", removable.drive, servers * removable.sets * removable.per_set, purpose, installed=False
        )


def build_bill(items: Iterable[BillItem], context: Context) -> tuple[BillLine, ...]:
    """Number and price the items of a design.

    Items with the same part and purpose are merged into one line. A position number consists of the heading number and
    the line number, in steps of ten. A line's net price is quantity times unit price, rounded to the cent.

    Returns
    -------
    tuple of BillLine
        In the order of :data:`BILL_GROUP_ORDER`.
    """
    merged: dict[tuple[str, str, str, Text], BillItem] = {}
    items = list(items)
    for item, limit in zip(items, surplus_limits(items), strict=True):
        key = (item.group, item.part.id, item.per, item.purpose)
        previous = merged.get(key)
        quantity = item.quantity + (0 if previous is None else previous.quantity)
        if previous is not None and limit is not None:
            limit += previous.surplus_limit or 0
        merged[key] = BillItem(item.group, item.part, quantity, item.purpose, item.per, surplus_limit=limit)
    lines = []
    for group_number, group in enumerate(BILL_GROUP_ORDER, start=1):
        members = [item for item in merged.values() if item.group == group and item.quantity]
        for line_number, item in enumerate(members, start=1):
            lines.append(_build_line(f"{group_number:02}.{line_number:03}0", item, context))
    return tuple(lines)


def _build_line(position: str, item: BillItem, context: Context) -> BillLine:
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
        because=item.purpose,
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
