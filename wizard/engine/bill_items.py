"""The items of a bill: every part of a configuration that is not owned, with its quantity and purpose."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Literal

from wizard.engine.backup.media import BackupMedia
from wizard.engine.backup.plan import BackupPlan
from wizard.engine.bill_item import BillItem
from wizard.engine.cluster import ClusterPool, NodeKind, ResolvedCluster
from wizard.engine.compute.node_capacity import host_reservation
from wizard.engine.demand.context import Context
from wizard.engine.network.patching import cluster_links, find_cable
from wizard.engine.storage.pool_capacity import pool_usable_bytes, replicable_node_bytes
from wizard.engine.topologies.spec import StorageKind
from wizard.model.catalogue import Part
from wizard.model.configuration import BackupConfiguration, Configuration, StorageArray, unowned
from wizard.model.names import NETWORK_LABELS, join_labels
from wizard.model.node_group import Component, NodeGroup, PoolLayout, StorageMedium, total_count
from wizard.model.servers import ASSUMED_SOCKETS
from wizard.model.text import Text
from wizard.model.units import MONTHS_PER_YEAR


def _items(
    heading: str, components: Iterable[Component[Part] | None], machines: int, purpose: Text
) -> Iterator[BillItem]:
    for component in components:
        if component is not None and not component.owned:
            per: Literal["once", "year"] = "year" if heading == "subscriptions" else "once"
            yield BillItem(heading, component.part, machines * component.count, purpose, per)


def cluster_items(cluster: ResolvedCluster, context: Context) -> list[BillItem]:
    """Return the items of a cluster: nodes, storage system, switches, cables and tie-breaker."""
    hardware = cluster.hardware
    usable = {pool.medium: _stored_bytes(cluster, pool, context) for pool in cluster.pools}
    items: list[BillItem] = []
    for kind in cluster.kinds:
        items += _added_items(kind.group) if kind.group.owned else _new_node_items(cluster, kind, usable, context)
        items += _card_items(kind.group)
    if hardware.array is not None:
        items += _array_items(hardware.array, usable)
    items += _network_items(cluster, context)
    for group, _ in cluster.kinds:
        purpose = Text("One key per node, for {n:socket|sockets}", n=group.sockets or ASSUMED_SOCKETS)
        items += _items("subscriptions", [group.subscription], group.count, purpose)
    if hardware.tie_breaker is not None:
        purpose = Text("Tie-breaker node at the third location: a vote and a monitor, no VMs")
        if cluster.shape.far_tie_breaker:
            purpose = Text("Machine at the third location, outside the cluster: QDevice and Ceph monitor, no VMs")
        items += _machine_items("quorum", hardware.tie_breaker, purpose)
    return items


def _stored_bytes(cluster: ResolvedCluster, pool: ClusterPool, context: Context) -> int:
    """Return a pool's usable capacity; with ZFS replication, including the room for the replicas [bytes]."""
    if cluster.shape.storage is StorageKind.ZFS:
        return sum(replicable_node_bytes(cluster, pool, context.rules))
    return pool_usable_bytes(cluster, pool, context)


def _new_node_items(
    cluster: ResolvedCluster, kind: NodeKind, usable: Mapping[StorageMedium, int], context: Context
) -> Iterator[BillItem]:
    (group, capacity), sites = kind, context.answers.sites
    site = Text(" at {site}", site=sites[0].name) if len(sites) == 1 and sites[0].name else Text("")
    host_threads = host_reservation(cluster.shape.storage, group, context.rules).threads.value(context.rules)
    cores = Text("{cores:core|cores} per node for VMs, {threads:thread|threads} for the host")
    memory = Text("{total:size} per node, including {host:size} for the host")
    purposes: list[tuple[Iterable[Component[Part] | None], Text]] = [
        ([group.chassis], Text("{n:server|servers} for the VMs{site}", n=group.count, site=site)),
        ([group.cpus], cores.filled(cores=capacity.cores, threads=host_threads)),
        (group.memory, memory.filled(total=group.memory_bytes, host=group.memory_bytes - capacity.memory_bytes)),
    ]
    for pool in group.pools:
        text = Text("{drives} per node; {usable:size} usable in total for VM data")
        if cluster.shape.storage is StorageKind.ZFS and cluster.shape.nodes > 1:
            text = Text("{drives} per node; {usable:size} usable in total for VM data and replicas")
        purposes += [
            ((*pool.drives, *pool.spares), text.filled(drives=pool.drive_count, usable=usable[pool.medium])),
            (pool.special, _special_purpose(pool)),
        ]
    purposes += [
        ([group.controller], _controller_purpose(group)),
        ([group.boot], Text("Mirrored boot drives, separate from VM data")),
    ]
    for components, purpose in purposes:
        yield from _items("nodes", components, group.count, purpose)


def _special_purpose(pool: PoolLayout) -> Text:
    return (
        Text("DB/WAL for the hard disks")
        if pool.layout == "osd"
        else Text("Metadata and log mirror for the hard disks")
    )


def _controller_purpose(group: NodeGroup) -> Text:
    if group.controller is not None and group.controller.part.mode == "raid":
        return Text("Hardware RAID with protected write cache")
    return Text("Connects the drives directly, without hardware RAID")


def _added_items(group: NodeGroup) -> Iterator[BillItem]:
    """Yield the parts that are added to machines which the customer has."""
    for component in filter(None, (group.cpus, *group.memory)):
        yield from _items("nodes", [component], group.count, Text("For free slots, {n} per server", n=component.count))
    for drives in (drives for pool in group.pools for drives in pool.components):
        yield from _items("nodes", [drives], group.count, Text("For free bays, {n} per server", n=drives.count))
    yield from _items("nodes", [group.controller], group.count, _controller_purpose(group))
    yield from _items("nodes", [group.boot], group.count, Text("Mirrored boot drives, separate from VM data"))


def _card_items(group: NodeGroup) -> Iterator[BillItem]:
    for card in group.cards:
        kind = (card.part.ports.gbps, card.part.ports.connector)
        names = dict.fromkeys(ports.network for ports in group.connections if (ports.gbps, ports.connector) == kind)
        purpose = (
            Text("Ports for: {networks}", networks=join_labels(NETWORK_LABELS, *names))
            if names
            else Text("Spare ports")
        )
        yield from _items("nodes", [card], group.count, purpose)


def _array_items(array: StorageArray, usable: Mapping[StorageMedium, int]) -> Iterator[BillItem]:
    yield from _items("nodes", [array.chassis], 1, Text("Storage system for the VMs of all nodes"))
    for pool in array.pools:
        purpose = Text(
            "In the storage system: {drives} as {layout}, {usable:size} usable for VM data; hot spares: {spares}",
            drives=pool.drive_count,
            layout=pool.layout.upper(),
            usable=usable[pool.medium],
            spares=total_count(pool.spares),
        )
        yield from _items("nodes", pool.components, 1, purpose)


def _network_items(cluster: ResolvedCluster, context: Context) -> Iterator[BillItem]:
    hardware = cluster.hardware
    for switch_set in hardware.switch_sets:
        purpose = Text("Ports for: {networks}", networks=join_labels(NETWORK_LABELS, *switch_set.networks))
        yield from _items("network", switch_set.switches, 1, purpose)
    uses = dict.fromkeys((link.kind, link.network) for link in cluster_links(cluster, context))
    for cable in hardware.cables:
        names = dict.fromkeys(network for kind, network in uses if find_cable(kind, hardware.cables) == cable.part)
        purpose = (
            Text("Cables for: {networks}", networks=join_labels(NETWORK_LABELS, *names))
            if names
            else Text("Spare cables")
        )
        yield from _items("network", [cable], 1, purpose)


def _machine_items(heading: str, machine: NodeGroup, purpose: Text) -> Iterator[BillItem]:
    parts = (machine.chassis, machine.cpus, *machine.memory, machine.boot, *machine.cards, *machine.cables)
    yield from _items(heading, parts, machine.count, purpose)
    yield from _items("subscriptions", [machine.subscription], machine.count, purpose)
    for pool in machine.pools:
        datastore = Text("Datastore, {layout} of {width}", layout=pool.layout, width=pool.width)
        yield from _items(heading, (*pool.drives, *pool.spares), machine.count, datastore)
        yield from _items(heading, pool.special, machine.count, Text("Metadata mirror for the hard disks"))
    yield from _items(heading, [machine.controller], machine.count, _controller_purpose(machine))


def auxiliary_items(configuration: Configuration, plan: BackupPlan | None) -> Iterator[BillItem]:
    """Yield the items of the QDevice host, the backup servers, hosted backup and backup media."""
    purpose = Text("Extra vote (QDevice) outside the cluster; no existing machine was specified")
    yield from _items("quorum", [configuration.quorum_host, configuration.quorum_cable], 1, purpose)
    if (backup := configuration.backup) is None or plan is None or plan.server is None:
        return
    purpose = Text("Backup server with {usable:size} of backup capacity", usable=plan.server.usable_bytes)
    yield from _machine_items("backup", backup.servers, purpose)
    yield from _media_items(backup, backup.servers.count // backup.locations, plan.media)
    if backup.added_servers:
        bought = unowned(backup)
        yield from _machine_items("backup", bought.servers.changed(count=backup.added_servers), purpose)
        yield from _media_items(bought, backup.added_servers // backup.locations, plan.media)
    for hosted in (units for units in backup.hosted if not units.owned):
        purpose = Text("Backup copy at a provider: {size:sold} for 12 months", size=hosted.count * hosted.part.bytes)
        yield BillItem("backup", hosted.part, hosted.count * MONTHS_PER_YEAR, purpose, "year")


def _media_items(backup: BackupConfiguration, servers: int, media: BackupMedia) -> Iterator[BillItem]:
    """Yield the tape and removable-disk items, for this many backup servers at the first location."""
    if (tape := backup.tape) is not None and media.tape is not None:
        yield from _items("backup", [tape.device], servers, Text("Tape copies"))
        yield from _items("backup", [tape.adapters], servers, Text("Connects the tape drives"))
        purpose = Text("Tape sets: {sets}, with {n:cartridge|cartridges} each, uncompressed")
        yield from _items(
            "backup", tape.cartridges, servers, purpose.filled(sets=servers * media.tape.sets, n=media.tape.per_set)
        )
        yield from _items("backup", [tape.cleaning], servers, Text("Cleans the tape drives"))
    if (disks := media.removable) is not None:
        purpose = Text("Removable disk sets: {sets}, disks per set: {n}", sets=servers * disks.sets, n=disks.per_set)
        yield from (replace(item, installed=False) for item in _items("backup", backup.removable, servers, purpose))
