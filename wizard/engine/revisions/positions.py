"""Rebuild a cluster from the positions of a revision that was sent before revisions stored their configuration.

The positions give every part and its quantity. The layout of the drives and the use of the ports follow from them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from pydantic import ValidationError

from wizard.engine.backup.datastore_drives import datastore_layouts, datastore_of
from wizard.engine.backup.planning import resolve_backup, separate_networks
from wizard.engine.backup.server_selection import backup_server_shape
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.shape import Fabric, NetworkNeed, StorageKind
from wizard.engine.completion.wiring import with_cables
from wizard.engine.compute.node_capacity import local_pool_size
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.network.card_selection import connection_for
from wizard.engine.requirements.context import Context
from wizard.engine.storage.arrays import ARRAY_SHAPE
from wizard.engine.storage.drive_selection import PoolRequest, raid_layouts, vdev_layouts
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.topologies.networks import tie_breaker_networks
from wizard.model.inputs.offer_terms import SentPosition
from wizard.model.inputs.project import Revision
from wizard.model.parts.catalogue import (
    Adapter,
    Array,
    ArrayDrive,
    BootDevice,
    Cable,
    Catalogue,
    Controller,
    Cpu,
    Drive,
    HostedBackup,
    MemoryModule,
    Part,
    Platform,
    Ports,
    QuorumHost,
    Subscription,
    Switch,
    TapeDrive,
    TapeMedia,
)
from wizard.model.parts.configuration import BackupConfiguration, ClusterConfiguration, Configuration, SwitchSet
from wizard.model.parts.node_group import Cables, Connection, Drives, NodeGroup, PoolLayout, StorageMedium, total_count
from wizard.model.parts.topology import Topology
from wizard.model.results.bill import ESTIMATE_PREFIX
from wizard.model.results.line_keys import SPARES_SUFFIX, split_key
from wizard.model.sales.selling_price import NO_EDIT
from wizard.model.values.units import MONTHS_PER_YEAR


class UnknownHardwareError(Exception):
    """The positions do not describe one cluster of known parts."""


def sized_positions(revision: Revision) -> Iterator[SentPosition]:
    """Yield the positions that came from the sizing, without spares; only their keys have a slash."""
    return (
        position for position in revision.positions if "/" in position.key and not position.key.endswith(SPARES_SUFFIX)
    )


def sold_parts(revision: Revision) -> list[tuple[str, str, int]]:
    """Return heading, part id and quantity of each sized part; an edited one with the quantity that was sized."""
    edits = {edit.key: edit for edit in revision.asked.offer.edits}
    return [
        (*split_key(position.key), edits.get(position.key, NO_EDIT).sized_quantity or int(position.quantity))
        for position in sized_positions(revision)
        if not split_key(position.key)[1].startswith(ESTIMATE_PREFIX)
    ]


class SoldParts:
    """The sold parts under one heading, in the order of the bill."""

    def __init__(self, parts: Sequence[tuple[Part, int]]) -> None:
        self.parts = parts

    @classmethod
    def of(cls, name: str, revision: Revision, catalogue: Catalogue) -> SoldParts:
        """Return the parts of a revision's heading; raise UnknownHardwareError if the catalogue lacks one."""
        listed = [(part, quantity) for heading, part, quantity in sold_parts(revision) if heading == name and quantity]
        if any(part not in catalogue.parts for part, _ in listed):
            raise UnknownHardwareError
        return cls([(catalogue.parts[part], quantity) for part, quantity in listed])

    def all[PartT: Part](self, kind: type[PartT], machines: int = 1) -> list[dict[str, Any]]:
        """Return the parts of a kind as components of one machine; a remainder is spares."""
        found = [(part, quantity) for part, quantity in self.parts if type(part) is kind]
        return [{"part": part, "count": quantity // machines} for part, quantity in found if quantity >= machines]

    def one[PartT: Part](self, kind: type[PartT], machines: int = 1) -> dict[str, Any] | None:
        """Return the only part of a kind, if there is one."""
        found = self.all(kind, machines)
        if len(found) > 1:
            raise UnknownHardwareError
        return found[0] if found else None


def configuration_from_positions(revision: Revision, context: Context) -> Configuration | None:
    """Return the configuration of a revision for one new cluster; None for others, or if a part is unknown."""
    if revision.topology not in SPEC_BY_TOPOLOGY:
        return None
    try:
        nodes = SoldParts.of("nodes", revision, context.catalogue)
        network = SoldParts.of("network", revision, context.catalogue)
        quorum = SoldParts.of("quorum", revision, context.catalogue)
        backup = SoldParts.of("backup", revision, context.catalogue)
        keys = SoldParts.of("subscriptions", revision, context.catalogue)
        backup_hardware = backup_from_parts(backup, keys, context)
        cluster = cluster_from_parts(Topology(revision.topology), nodes, keys, context)
        cluster = with_network_from_parts(cluster, network, resolve_backup(backup_hardware, context), context)
        if quorum.all(Platform):
            machine = _with_connections(_machines(quorum, keys, "pve"), tie_breaker_networks(context))
            cluster = cluster.changed(tie_breaker=machine)
        host = quorum.one(QuorumHost)
        fields = {
            "clusters": (cluster,),
            "backup": backup_hardware,
            "quorum_host": host,
            "quorum_cable": host and quorum.one(Cable),
        }
        return Configuration.model_validate(fields)
    except UnknownHardwareError, ValidationError:
        return None


def with_backup_from_positions(configuration: Configuration, revision: Revision, context: Context) -> Configuration:
    """Return a configuration with the backup hardware of a revision; unchanged if the positions do not describe it."""
    try:
        backup = SoldParts.of("backup", revision, context.catalogue)
        keys = SoldParts.of("subscriptions", revision, context.catalogue)
        return configuration.changed(backup=backup_from_parts(backup, keys, context))
    except UnknownHardwareError, ValidationError:
        return configuration


def _machines(heading: SoldParts, keys: SoldParts, product: str, *, with_cables: bool = True) -> NodeGroup:
    """Return the machines of a heading without their data drives and connections."""
    if (chassis := heading.one(Platform)) is None:
        raise UnknownHardwareError
    count = chassis["count"]
    cpus = heading.one(Cpu, count)
    sockets = cpus["count"] if cpus else 1
    fitting = (key["part"] for key in keys.all(Subscription) if key["part"].product == product)
    key = min(
        (key for key in fitting if key.per != "socket" or key.sockets >= sockets),
        key=lambda key: key.sockets,
        default=None,
    )
    fields = {
        "count": count,
        "chassis": {"part": chassis["part"]},
        "cpus": cpus,
        "memory": heading.all(MemoryModule, count),
        "controller": heading.one(Controller, count),
        "boot": heading.one(BootDevice, count),
        "cards": [
            card for card in heading.all(Adapter, count) if product == "pve" or card["part"].ports.medium == "ethernet"
        ],
        "cables": heading.all(Cable, count) if with_cables else (),
        "subscription": key and {"part": key},
    }
    return NodeGroup.model_validate(fields)


def cluster_from_parts(topology: Topology, nodes: SoldParts, keys: SoldParts, context: Context) -> ClusterConfiguration:
    """Return the cluster that these parts make, without its network."""
    group = _machines(nodes, keys, "pve", with_cables=False)
    shape = SPEC_BY_TOPOLOGY[topology].build_shape(context, topology, group.count)
    group = group.changed(pools=tuple(_pools(nodes.all(Drive, group.count), shape.storage, context)))
    sites = [site.name for site in context.answers.sites[: shape.sites]] if shape.sites > 1 else [None]
    fields: dict[str, Any] = {
        "topology": topology,
        "groups": [group.changed(count=group.count // shape.sites, site=site) for site in sites],
        "copies": context.answers.pins.copies or shape.copies,
    }
    if (array := nodes.one(Array)) is not None:
        spares = context.rules.whole("array.spares")
        in_use = [drives | {"count": drives["count"] - spares} for drives in nodes.all(ArrayDrive)]
        pools = [
            pool.model_copy(update={"spares": (pool.drives[0].changed(count=spares),) if spares else ()})
            for pool in _pools(in_use, StorageKind.RAID, context)
        ]
        fields["array"] = {"chassis": array, "pools": pools}
    return ClusterConfiguration.model_validate(fields)


def _pools(listed: Sequence[dict[str, Any]], storage: StorageKind, context: Context) -> Iterator[PoolLayout]:
    """Yield the pools of drives that are listed flash first; flash after hard disks is for their metadata."""
    remaining = [Drives.model_validate(drives) for drives in listed]
    has_flash_pool = context.demand.flash is not None
    while remaining:
        drives = remaining.pop(0)
        is_hdd = drives.part.kind == "hdd"
        medium: StorageMedium = "flash" if has_flash_pool and not is_hdd else "disk"
        special = (remaining.pop(0),) if is_hdd and remaining else ()
        has_flash_pool = False
        yield _layout(drives, special, medium, storage, context)


def _layout(
    drives: Drives, special: tuple[Drives, ...], medium: StorageMedium, storage: StorageKind, context: Context
) -> PoolLayout:
    """Return the layout with the most capacity that uses every drive."""
    fields = {"medium": medium, "drives": (drives,), "special": special}
    if storage is StorageKind.CEPH:
        return PoolLayout.model_validate(
            {**fields, "layout": "osd", "width": drives.count // total_count(special) if special else 1}
        )
    failures = max(1, context.answers.disk_failures)
    request = PoolRequest(ARRAY_SHAPE._replace(storage=storage), context, medium, 0, 0, drives.count)
    if storage is StorageKind.RAID:
        options = [
            (level, drives.count // groups)
            for level, groups, counts in raid_layouts(request, drives.part)
            if drives.count in counts
        ]
    else:
        options = [("mirror", 1)] if storage is StorageKind.SINGLE else list(vdev_layouts(request, drives.part))
    pools = [
        PoolLayout.model_validate({**fields, "layout": layout, "width": width})
        for layout, width in options or [("raid1", failures + 1)]
        if drives.count % width == 0
    ]
    if not pools:
        raise UnknownHardwareError
    return max(pools, key=lambda pool: local_pool_size(storage, pool, context.rules).usable_bytes)


def with_network_from_parts(
    cluster: ClusterConfiguration, network: SoldParts, backup: BackupPlan | None, context: Context
) -> ClusterConfiguration:
    """Return a cluster with its cards connected, and with these switches and cables."""
    shape = resolve_cluster(cluster, context).shape
    needs = (*shape.networks, *separate_networks(shape, backup, context))
    cluster = cluster.changed(groups=tuple(_with_connections(group, needs) for group in cluster.groups))
    ports: dict[str, Connection] = {connection.network: connection for connection in cluster.groups[0].connections}
    unassigned = [need for need in needs if need.fabric in (Fabric.PAIR, Fabric.MANAGEMENT) and need.name in ports]
    switch_sets = []
    for switches in network.all(Switch):
        main = max(switches["part"].ports, key=lambda group: group.count)
        served = [
            need
            for need in unassigned
            if (ports[need.name].gbps, ports[need.name].connector) == (main.gbps, main.connector)
        ]
        served = served or [
            need
            for need in unassigned
            if any(group.connector == ports[need.name].connector for group in switches["part"].ports)
        ]
        unassigned = [need for need in unassigned if need not in served]
        switch_sets.append(
            SwitchSet.model_validate({"switches": [switches], "networks": [need.name for need in served]})
        )
    cables = tuple(map(Cables.model_validate, network.all(Cable)))
    return with_cables(cluster.changed(switch_sets=tuple(switch_sets), cables=cables), context, backup)


def _with_connections(group: NodeGroup, needs: Sequence[NetworkNeed]) -> NodeGroup:
    """Give each network, most demanding first, the slowest free ports that suffice, or else the fastest.

    A card that would remain unused was sold for the VM network.
    """
    free: Counter[Ports] = Counter()
    for card in group.cards:
        free[card.part.ports.model_copy(update={"count": 1})] += card.count * card.part.ports.count
    connections = {}
    for need in sorted(needs, key=lambda need: (need.connector is None, -need.gbps)):
        kinds = [
            kind
            for kind in free
            if kind.medium == need.medium and need.connector in (None, kind.connector) and free[kind] >= need.links
        ]
        if kinds:
            kind = min(kinds, key=lambda kind: (kind.gbps < need.gbps, abs(kind.gbps - need.gbps)))
            free[kind] -= need.links
            connections[need.name] = connection_for(need.name, need.links, PortClass(kind.gbps, kind.connector))
    used = {(connection.gbps, connection.connector) for connection in connections.values()}
    spare = (kind for kind in free if kind.medium == "ethernet" and (kind.gbps, kind.connector) not in used)
    if (unused := next(spare, None)) is not None and (ports := connections.get("production")) is not None:
        connections["production"] = connection_for("production", ports.count, PortClass(unused.gbps, unused.connector))
    return group.changed(connections=tuple(connections[need.name] for need in needs if need.name in connections))


def backup_from_parts(
    heading: SoldParts, keys: SoldParts, context: Context, *, is_fleet: bool = False
) -> BackupConfiguration | None:
    """Return the backup servers that these parts make, if they include any."""
    if not heading.all(Platform):
        return None
    servers = _machines(heading, keys, "pbs")
    answers = context.answers
    hosted = [units | {"count": units["count"] // MONTHS_PER_YEAR} for units in heading.all(HostedBackup)]
    has_second = (is_fleet and answers.survive_site_loss) or answers.offsite not in (
        "none",
        "many-to-one" if is_fleet else "",
    )
    locations = 2 if has_second and not hosted and servers.count > 1 else 1
    per_location = max(1, servers.count // locations)
    drives = heading.all(Drive, servers.count)
    removable = (
        heading.all(Drive, per_location)[-1:]
        if answers.backup.removable and len(drives) > 1 and drives[-1]["part"].kind == "hdd"
        else []
    )
    servers = servers.changed(pools=(_datastore(drives[: len(drives) - len(removable)], context),))
    fields: dict[str, Any] = {
        "servers": _with_connections(servers, backup_server_shape(context).networks),
        "locations": locations,
        "removable": removable,
        "hosted": hosted,
    }
    if (device := heading.one(TapeDrive, per_location)) is not None:
        media = {cartridges["part"].use: cartridges for cartridges in heading.all(TapeMedia, per_location)}
        adapters = next(
            (card for card in heading.all(Adapter, per_location) if card["part"].ports.medium == "sas"), None
        )
        fields["tape"] = {
            "device": device,
            "adapters": adapters,
            "cartridges": [media.get("data")],
            "cleaning": media.get("cleaning"),
        }
    return BackupConfiguration.model_validate(fields)


def _datastore(listed: Sequence[dict[str, Any]], context: Context) -> PoolLayout:
    """Return the largest datastore that uses every drive. Two metadata drives mean mirrors, three mean RAIDZ2."""
    if not listed:
        raise UnknownHardwareError
    drives, *special = map(Drives.model_validate, listed)
    fields = {"medium": "disk" if drives.part.kind == "hdd" else "flash", "drives": (drives,), "special": special}
    pools = [
        PoolLayout.model_validate({**fields, "layout": layout, "width": width})
        for layout, width in datastore_layouts(context.rules)
        if drives.count % width == 0 and (not special or (layout == "mirror") == (total_count(special) == 2))
    ]
    if not pools:
        raise UnknownHardwareError
    return max(pools, key=lambda pool: datastore_of(pool, context.rules).pool_bytes)
