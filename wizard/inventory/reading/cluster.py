"""Derive the existing infrastructure from the files of a Proxmox VE cluster.

Identical nodes form one entry that lists all their names, so that a later file can be matched to them.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from fractions import Fraction
from typing import Any, NamedTuple

from wizard.inventory.reading.equipment import group_drives, installed_memory, round_up_to_gib
from wizard.inventory.reading.subscriptions import SUBSCRIPTION_LEVELS, merge_subscriptions, subscription_notes
from wizard.model.imported.cluster_report import Cluster, Node, Status, Store
from wizard.model.inputs.project import CephPool, Existing, ExternalStorage
from wizard.model.parts.servers import Server, ServerDrives
from wizard.model.parts.topology import Topology
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div

NAME_SEPARATOR = ", "
_MAX_NAME_LENGTH = 10_000
_STORAGE_KINDS = {"nfs": "nfs", "cifs": "cifs", "iscsi": "iscsi", "iscsidirect": "iscsi", "zfs": "iscsi", "rbd": "ceph"}
_TOPOLOGIES = {
    "ceph": (None, None, Topology.HCI_CEPH),
    "shared": (Topology.SINGLE_EXTERNAL, Topology.TWO_NODE_SHARED, Topology.CLUSTER_SHARED),
    "zfs": (Topology.SINGLE_ZFS, Topology.TWO_NODE_REPLICATED, Topology.CLUSTER_REPLICATED),
    "local": (Topology.SINGLE_RAID, None, None),
}
"""The topology by guest storage type, for one node, two nodes, and more."""
_REPLICATION = {"zfs": "assumed", "local": "none"}
_MAX_POOLS = 100


class StorageUse(NamedTuple):
    """Bounds on the guest data in a cluster's storages [bytes]."""

    minimum: int
    """Data known to belong to the guests, with replicated data counted once."""
    maximum: int | None
    """All data that may belong to the guests; None if a storage does not report its usage."""
    unattributed: int
    """Data on shared storage that may also hold other data."""

    def estimate_guest_bytes(self, first_disks: int) -> int | None:
        """Estimate the space used by the guests, given the total size of their first disks."""
        return None if self.maximum is None else max(self.minimum, min(first_disks, self.maximum))


class MergedCluster(NamedTuple):
    """The existing servers with an imported cluster merged in, and notes on the merge."""

    existing: Existing
    notes: list[Text]


def merge_cluster(
    existing: Existing, cluster: Cluster, first_disks: int = 0, reported_before: Container[str] = ()
) -> MergedCluster:
    """Merge the cluster data into ``existing``; return it with notes on assumptions and unused data.

    Values absent from the files keep the user's input. ``first_disks`` is the total size of the disks listed for the
    guests [bytes].
    """
    if pools := _ceph_pools(cluster):
        existing = existing.model_copy(update={"ceph_pools": pools})
    if cluster.subscriptions:
        subscriptions = merge_subscriptions(existing.subscriptions, cluster, reported_before)
        existing = existing.model_copy(update={"subscriptions": subscriptions})
    if not (cluster.nodes or cluster.statuses or cluster.osds):
        return MergedCluster(existing, list(subscription_notes(cluster)))
    servers = _merge_nodes(list(_ungroup_servers(existing.servers)), cluster.nodes) or [
        status.server for status in cluster.statuses
    ]
    servers = _apply_statuses(servers, cluster.statuses)
    storage_type = _guest_storage_type(servers, cluster)
    without_drives = servers
    servers = [_with_drives(server, cluster, storage_type) for server in servers]
    updates: dict[str, Any] = {
        "servers": _group_identical_servers(servers),
        "keep_nodes": servers != [] and bool(cluster.nodes or not existing.servers),
        "storage": existing.storage
        or tuple(_to_external_storage(store, cluster, first_disks) for store in _shared_stores(cluster, storage_type)),
        "storage_used": estimate_storage_use(cluster).estimate_guest_bytes(first_disks),
        "storage_fill_percent": _fill_percent(cluster, storage_type),
        "version": ".".join(
            map(str, min((status.version for status in cluster.statuses if status.version), default=()))
        ),
    }
    if len(levels := {node.level for node in _online_nodes(cluster.nodes)}) == 1:
        updates["subscription"] = SUBSCRIPTION_LEVELS.get(levels.pop())
    if servers and storage_type in _TOPOLOGIES and existing.topology is None:
        nodes = sum(server.count for server in servers)
        updates["topology"] = _TOPOLOGIES[storage_type][:nodes][-1]
        updates["replication"] = _REPLICATION.get(storage_type) if nodes > 1 else None
    notes = [
        *_node_notes(servers, cluster),
        *_storage_notes(servers, cluster, storage_type),
        *subscription_notes(cluster),
    ]
    if storage_type != "ceph" and servers != without_drives:
        notes.append(
            Text("the drives behind local storage are not listed: a mirror of two drives of that size is assumed")
        )
    return MergedCluster(existing.model_copy(update={name: value for name, value in updates.items() if value}), notes)


def estimate_storage_use(cluster: Cluster) -> StorageUse:
    """Estimate storage usage. Local ZFS pools are assumed to hold each guest plus one replica."""
    storage_type = _guest_storage_type(_merge_nodes([], cluster.nodes), cluster)
    stores = {store.name: store for store in cluster.stores if store.shared and store.only_guests}.values()
    ceph = max(
        (
            sum({store.used for store in stores if store.plugin == "rbd"}),
            *(cluster.stored if storage_type == "ceph" else ()),
        )
    )
    shared = ceph + sum(store.used for store in stores if store.plugin == "lvm")
    unattributed = sum(store.used for store in _shared_stores(cluster, storage_type) if _may_hold_other_data(store))
    local = _local_stores(cluster, storage_type)
    zfs = Counter[str]()
    for store in local:
        zfs[store.node] += store.used if store.plugin == "zfspool" else 0
    replicas = min(zfs.total() // 2, zfs.total() - max(zfs.values(), default=0))
    # An iSCSI target reports no usage; only a volume group on it does.
    targets = ("iscsi",) if any(store.plugin == "lvm" for store in stores) else ()
    complete = all(node.online for node in cluster.nodes) and all(
        store.size or store.plugin in targets for store in cluster.stores
    )
    maximum = shared + unattributed + sum(store.used for store in _local_stores(cluster, "local"))
    return StorageUse(
        shared + sum(store.used for store in local) - replicas, maximum if maximum and complete else None, unattributed
    )


def _may_hold_other_data(store: Store) -> bool:
    """Whether the usage may include other data: a share reports the usage of its whole volume."""
    return not (store.only_guests and store.plugin in ("rbd", "lvm"))


def _local_stores(cluster: Cluster, storage_type: str) -> list[Store]:
    """Return each local storage once; one that also holds backups counts only if guest storage is local."""
    stores = {(store.node, store.name): store for store in cluster.stores if store.size and not store.shared}.values()
    return [store for store in stores if store.only_guests or storage_type in _REPLICATION]


def _fill_percent(cluster: Cluster, storage_type: str) -> int:
    stores = (
        *_local_stores(cluster, storage_type),
        *(store for store in cluster.stores if store.shared and store.size),
    )
    return min(100, max((round(Fraction(100 * store.used, store.size)) for store in stores), default=0))


def _ceph_pools(cluster: Cluster) -> tuple[CephPool, ...]:
    settings = sorted({(pool.size, pool.min_size) for pool in cluster.pools if pool.has_data and not pool.erasure})
    return tuple(CephPool(size=size, min_size=min_size) for size, min_size in settings[:_MAX_POOLS])


def _ungroup_servers(servers: Iterable[Server]) -> Iterator[Server]:
    for server in servers:
        names = server.name.split(NAME_SEPARATOR)
        if len(names) == server.count:
            yield from (server.model_copy(update={"name": name, "count": 1}) for name in names)
        else:
            yield server


def _group_identical_servers(servers: Iterable[Server]) -> tuple[Server, ...]:
    groups: dict[Server | int, list[Server]] = {}
    for index, server in enumerate(servers):
        groups.setdefault(server.model_copy(update={"name": ""}) if server.count == 1 else index, []).append(server)
    return tuple(
        group[0].model_copy(
            update={
                "name": _join_names(server.name for server in group),
                "count": sum(server.count for server in group),
            }
        )
        for group in groups.values()
    )


def _join_names(names: Iterable[str]) -> str:
    return NAME_SEPARATOR.join(sorted(filter(None, set(names))))[:_MAX_NAME_LENGTH]


def _online_nodes(nodes: Iterable[Node]) -> list[Node]:
    return [node for node in nodes if node.threads and node.memory_bytes]


def _merge_nodes(servers: list[Server], nodes: Iterable[Node]) -> list[Server]:
    """Merge a node list into the servers. The list gives only threads, so at least half as many cores."""
    positions = {server.name: index for index, server in enumerate(servers)}
    for node in sorted(nodes, key=lambda node: node.name):
        if not node.threads or not node.memory_bytes:
            continue
        reported: dict[str, Any] = {"threads": node.threads, "memory": installed_memory(node.memory_bytes)}
        cores = ceil_div(node.threads, 2)
        index = positions.setdefault(node.name, len(servers))
        if index == len(servers):
            servers.append(Server(name=node.name, count=1, cores=cores, **reported))
        else:
            known_cores = servers[index].cores
            servers[index] = servers[index].model_copy(
                update={**reported, "cores": known_cores if cores <= known_cores <= node.threads else cores}
            )
    return servers


def _apply_statuses(servers: Sequence[Server], statuses: Sequence[Status]) -> list[Server]:
    """Give each server the status file named after it, else the least used one with its threads and memory."""
    names = [server.name for server in servers]
    node_names = {
        status: node_named_in(status.file, names) for status in sorted(statuses, key=lambda status: status.file)
    }
    use_counts: Counter[Status] = Counter(status for status, name in node_names.items() if name)
    updated = []
    for server in servers:
        size = (server.threads, server.memory)
        matching = [candidate for candidate, name in node_names.items() if name == server.name] or [
            candidate
            for candidate in node_names
            if not server.cpu and (candidate.server.threads, candidate.server.memory) == size
        ]
        reported = {}
        if status := min(matching, key=use_counts.__getitem__, default=None):
            use_counts[status] += 1
            reported = status.server.model_dump(include={"cpu", "sockets", "cores", "threads"}, exclude_none=True)
        updated.append(server.model_copy(update=reported))
    return updated


def node_named_in(file: str, names: Iterable[str]) -> str | None:
    """Return the node that a file is named after."""

    def pad_words(text: str) -> str:
        return re.sub(r"[\W_]+", " ", f" {text.casefold()} ")

    return max((name for name in names if name and pad_words(name) in pad_words(file)), key=len, default=None)


def _guest_storage_type(servers: Sequence[Server], cluster: Cluster) -> str:
    """Return the type of storage with most guest data. Ceph is hyperconverged unless its OSDs are elsewhere."""
    if {osd.host for osd in cluster.osds} & {server.name for server in servers}:
        return "ceph"
    stores = [store for store in cluster.stores if store.size]
    if not cluster.osds and len(servers) > 2 and any(store.plugin == "rbd" for store in stores):
        return "ceph"
    shared = _shared_stores(cluster, "")
    local = [store for store in stores if not store.shared]
    if shared and sum(store.used for store in shared) >= sum(store.used for store in local):
        return "shared"
    if not local:
        return ""
    return (
        "zfs"
        if {store.node for store in local if store.plugin == "zfspool"} == {store.node for store in local}
        else "local"
    )


def _shared_stores(cluster: Cluster, storage_type: str) -> list[Store]:
    """Return each shared storage once: every node lists it, and pools or shares may have common capacity."""
    stores: dict[object, Store] = {}
    for store in sorted(
        {store.name: store for store in cluster.stores if store.shared and store.size}.values(),
        key=lambda store: (store.size, store.name),
    ):
        if store.plugin != "rbd":
            stores[store.name if store.plugin == "lvm" else (store.size, store.used)] = store
        elif storage_type != "ceph":
            stores[None] = store
    return list(stores.values())


def _to_external_storage(store: Store, cluster: Cluster, first_disks: int) -> ExternalStorage:
    block_kind = "iscsi" if any(candidate.plugin == "iscsi" for candidate in cluster.stores) else "fc"
    kind = block_kind if store.plugin == "lvm" else _STORAGE_KINDS.get(store.plugin, "plugin")
    use = estimate_storage_use(cluster)
    other_data = 0
    if _may_hold_other_data(store) and use.unattributed:
        # First disks that no other storage accounts for are assumed to be on the shares, in proportion.
        other_data = store.used * max(0, use.unattributed - max(0, first_disks - use.minimum)) // use.unattributed
    # Shared LVM without a listed target may also be on SAS, or on iSCSI that was set up outside Proxmox VE.
    assumed_kind = kind if kind == "fc" else None
    return ExternalStorage.model_validate(
        {"kind": kind, "assumed_kind": assumed_kind, "usable": store.size, "other_data": other_data or None}
    )


def _with_drives(server: Server, cluster: Cluster, storage_type: str) -> Server:
    drives = group_drives({osd.id: osd.drive for osd in cluster.osds if osd.host == server.name}.values())
    if not server.drives and storage_type not in ("ceph", "shared"):
        # Datasets and directories on the same pool report the same free space.
        local = sorted(
            (store for store in cluster.stores if store.node == server.name and not store.shared),
            key=lambda store: store.size,
        )
        sizes = {round_up_to_gib(store.size - store.used): store.size for store in local if store.size}
        drives = group_drives(2 * [ServerDrives(count=1, size=size, assumed=True) for size in sizes.values()])
    return server.model_copy(update={"drives": drives}) if drives else server


def _node_notes(servers: Sequence[Server], cluster: Cluster) -> Iterator[Text]:
    online = {node.name for node in _online_nodes(cluster.nodes)}
    if names := _join_names({node.name for node in cluster.nodes} - online):
        yield Text("offline nodes report no size and are not assessed: {names}", names=names)
    if names := _join_names(server.name for server in servers if server.name in online and not server.cpu):
        yield Text(
            "only the thread count is known for {names}; two threads per core are assumed. For cores, processor and "
            "version, also import “pvesh get /nodes/NAME/status --output-format json”",
            names=names,
        )
    used = {(server.cpu, server.cores) for server in servers}
    if names := _join_names(
        status.file for status in cluster.statuses if (status.server.cpu, status.server.cores) not in used
    ):
        yield Text("{names}: matches no node; include the node name in the file name", names=names)
    if len({node.level for node in _online_nodes(cluster.nodes)}) > 1:
        yield Text(
            "the nodes have different subscriptions; all nodes in a cluster need the same level, so none is counted"
        )


def describe_missing_reports(cluster: Cluster, guest_hosts: Iterable[str | None]) -> Iterator[Text]:
    """Name the nodes whose guests are in none of the files, if these include a ``pvereport``."""
    if cluster.reported and (missing := {node.name for node in cluster.nodes} - {*cluster.reported, *guest_hosts}):
        yield Text(
            "a pvereport lists only the VMs of its own node; those of {n:other node|other nodes} are missing "
            "({names}): import the reports of all nodes together",
            n=len(missing),
            names=_join_names(missing),
        )


def _storage_notes(servers: Sequence[Server], cluster: Cluster, storage_type: str) -> Iterator[Text]:
    if names := _join_names({osd.host for osd in cluster.osds} - {server.name for server in servers}):
        yield Text("the OSDs of {names} are counted only if the project has servers with these names", names=names)
    if storage_type == "ceph" and not cluster.osds:
        yield Text("Ceph is assumed to run on the nodes. For its drives, also import “ceph osd df tree -f json”")
    if names := _join_names(store.name for store in _shared_stores(cluster, storage_type)):
        yield Text(
            "imported as existing storage: {names}; check how it is attached and whether it is redundant", names=names
        )
