"""Derive the existing infrastructure from the files of a Proxmox VE cluster.

Identical nodes form one entry that lists all their names, so that a later file can be matched to them.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from typing import Any, NamedTuple

from wizard.importers.inventory.equipment import installed, together
from wizard.model.cluster import Cluster, Node, Status, Store
from wizard.model.project import CephPool, Existing, ExternalStorage, Server, ServerDrives, Topology
from wizard.model.text import Text

BETWEEN = ", "
_LONGEST_NAME = 10_000
LEVELS = {"c": "community", "b": "basic", "s": "standard", "p": "premium"}
_KINDS = {"nfs": "nfs", "cifs": "cifs", "iscsi": "iscsi", "iscsidirect": "iscsi", "zfs": "iscsi", "rbd": "ceph"}
_TOPOLOGIES = {
    "ceph": (None, None, Topology.HCI_CEPH),
    "shared": (Topology.SINGLE_EXTERNAL, Topology.TWO_NODE_SHARED, Topology.CLUSTER_SHARED),
    "zfs": (Topology.SINGLE_ZFS, Topology.TWO_NODE_REPLICATED, Topology.CLUSTER_REPLICATED),
    "local": (Topology.SINGLE_RAID, None, None),
}
"""The topology by guest storage type, for one node, two nodes, and more."""
_REPLICATION = {"zfs": "assumed", "local": "none"}
_MOST_POOLS = 100


class StorageUse(NamedTuple):
    """Bounds on the guest data in a cluster's storages [bytes]."""

    least: int
    """Data known to belong to the guests, with replicated data counted once."""
    most: int | None
    """All data that may belong to the guests; None if a storage does not report its usage."""
    unattributed: int
    """Data on shared storage that may also hold other data."""

    def of_guests(self, first_disks: int) -> int | None:
        """Estimate the space used by the guests, given the total size of their first disks."""
        return None if self.most is None else max(self.least, min(first_disks, self.most))


def with_cluster(existing: Existing, cluster: Cluster, first_disks: int = 0) -> tuple[Existing, list[Text]]:
    """Merge the cluster data into ``existing``; return it with notes on assumptions and unused data.

    Values absent from the files keep the user's input. ``first_disks`` is the total size of the disks listed for the
    guests [bytes].
    """
    if pools := _ceph_pools(cluster):
        existing = existing.model_copy(update={"ceph_pools": pools})
    if not (cluster.nodes or cluster.statuses or cluster.osds):
        return existing, []
    servers = _listed(list(_each(existing.servers)), cluster.nodes) or [one.server for one in cluster.statuses]
    servers = _with_statuses(servers, cluster.statuses)
    where = _where(servers, cluster)
    bare, servers = servers, [_with_drives(one, cluster, where) for one in servers]
    found: dict[str, Any] = {
        "servers": _alike(servers),
        "keep_nodes": servers != [] and bool(cluster.nodes or not existing.servers),
        "storage": existing.storage or tuple(_external(one, cluster, first_disks) for one in _shared(cluster, where)),
        "storage_used": storage_use(cluster).of_guests(first_disks),
        "storage_fill_percent": _fill_percent(cluster, where),
        "version": ".".join(map(str, min((one.version for one in cluster.statuses if one.version), default=()))),
    }
    if len(levels := {one.level for one in _online(cluster.nodes)}) == 1:
        found["subscription"] = LEVELS.get(levels.pop())
    if servers and where in _TOPOLOGIES and existing.topology is None:
        nodes = sum(one.count for one in servers)
        found["topology"] = _TOPOLOGIES[where][:nodes][-1]
        found["replication"] = _REPLICATION.get(where) if nodes > 1 else None
    notes = [*_node_notes(servers, cluster), *_storage_notes(servers, cluster, where)]
    if where != "ceph" and servers != bare:
        notes.append(
            Text("the drives behind local storage are not listed: a mirror of two drives of that size is assumed")
        )
    return existing.model_copy(update={name: value for name, value in found.items() if value}), notes


def storage_use(cluster: Cluster) -> StorageUse:
    """Estimate storage usage. Local ZFS pools are assumed to hold each guest plus one replica."""
    where = _where(_listed([], cluster.nodes), cluster)
    stores = {one.name: one for one in cluster.stores if one.shared and one.only_guests}.values()
    ceph = max((sum({one.used for one in stores if one.plugin == "rbd"}), *(cluster.stored if where == "ceph" else ())))
    shared = ceph + sum(one.used for one in stores if one.plugin == "lvm")
    unattributed = sum(one.used for one in _shared(cluster, where) if _may_hold_other_data(one))
    local, zfs = _local(cluster, where), Counter[str]()
    for one in local:
        zfs[one.node] += one.used if one.plugin == "zfspool" else 0
    replicas = min(zfs.total() // 2, zfs.total() - max(zfs.values(), default=0))
    # An iSCSI target reports no usage; only a volume group on it does.
    targets = ("iscsi",) if any(one.plugin == "lvm" for one in stores) else ()
    stated = all(one.online for one in cluster.nodes) and all(
        one.size or one.plugin in targets for one in cluster.stores
    )
    most = shared + unattributed + sum(one.used for one in _local(cluster, "local"))
    return StorageUse(
        shared + sum(one.used for one in local) - replicas, most if most and stated else None, unattributed
    )


def _may_hold_other_data(store: Store) -> bool:
    """Whether the usage may include other data: a share reports the usage of its whole volume."""
    return not (store.only_guests and store.plugin in ("rbd", "lvm"))


def _local(cluster: Cluster, where: str) -> list[Store]:
    """Return each local storage once; one that also holds backups counts only if guest storage is local."""
    found = {(one.node, one.name): one for one in cluster.stores if one.size and not one.shared}.values()
    return [one for one in found if one.only_guests or where in _REPLICATION]


def _fill_percent(cluster: Cluster, where: str) -> int:
    stores = (*_local(cluster, where), *(one for one in cluster.stores if one.shared and one.size))
    return min(100, max((round(Fraction(100 * one.used, one.size)) for one in stores), default=0))


def _ceph_pools(cluster: Cluster) -> tuple[CephPool, ...]:
    settings = sorted({(one.size, one.min_size) for one in cluster.pools if one.has_data and not one.erasure})
    return tuple(CephPool(size=size, min_size=least) for size, least in settings[:_MOST_POOLS])


def _each(servers: Iterable[Server]) -> Iterator[Server]:
    for server in servers:
        names = server.name.split(BETWEEN)
        if len(names) == server.count:
            yield from (server.model_copy(update={"name": name, "count": 1}) for name in names)
        else:
            yield server


def _alike(servers: Iterable[Server]) -> tuple[Server, ...]:
    groups: dict[Server | int, list[Server]] = {}
    for at, one in enumerate(servers):
        groups.setdefault(one.model_copy(update={"name": ""}) if one.count == 1 else at, []).append(one)
    return tuple(
        same[0].model_copy(update={"name": _names(one.name for one in same), "count": sum(one.count for one in same)})
        for same in groups.values()
    )


def _names(names: Iterable[str]) -> str:
    return BETWEEN.join(sorted(filter(None, set(names))))[:_LONGEST_NAME]


def _online(nodes: Iterable[Node]) -> list[Node]:
    return [one for one in nodes if one.threads and one.memory_bytes]


def _listed(servers: list[Server], nodes: Iterable[Node]) -> list[Server]:
    """Merge a node list into the servers. The list gives only threads, so at least half as many cores."""
    places = {one.name: at for at, one in enumerate(servers)}
    for node in sorted(nodes, key=lambda one: one.name):
        if not node.threads or not node.memory_bytes:
            continue
        stated: dict[str, Any] = {"threads": node.threads, "memory": installed(node.memory_bytes)}
        cores = -(-node.threads // 2)
        at = places.setdefault(node.name, len(servers))
        if at == len(servers):
            servers.append(Server(name=node.name, count=1, cores=cores, **stated))
        else:
            known = servers[at].cores
            servers[at] = servers[at].model_copy(
                update={**stated, "cores": known if cores <= known <= node.threads else cores}
            )
    return servers


def _with_statuses(servers: Sequence[Server], statuses: Sequence[Status]) -> list[Server]:
    """Give each server the status file named after it, else the least used one with its threads and memory."""
    names = [one.name for one in servers]
    whose = {one: named_in(one.file, names) for one in sorted(statuses, key=lambda one: one.file)}
    turns: Counter[Status] = Counter(one for one, name in whose.items() if name)
    found = []
    for server in servers:
        size = (server.threads, server.memory)
        fitting = [one for one, name in whose.items() if name == server.name] or [
            one for one in whose if not server.cpu and (one.server.threads, one.server.memory) == size
        ]
        stated = {}
        if status := min(fitting, key=turns.__getitem__, default=None):
            turns[status] += 1
            stated = status.server.model_dump(include={"cpu", "sockets", "cores", "threads"}, exclude_none=True)
        found.append(server.model_copy(update=stated))
    return found


def named_in(file: str, names: Iterable[str]) -> str | None:
    """Return the node that a file is named after."""

    def words(text: str) -> str:
        return re.sub(r"[\W_]+", " ", f" {text.casefold()} ")

    return max((name for name in names if name and words(name) in words(file)), key=len, default=None)


def _where(servers: Sequence[Server], cluster: Cluster) -> str:
    """Return the type of storage with most guest data. Ceph is hyperconverged unless its OSDs are elsewhere."""
    if {one.host for one in cluster.osds} & {one.name for one in servers}:
        return "ceph"
    stores = [one for one in cluster.stores if one.size]
    if not cluster.osds and len(servers) > 2 and any(one.plugin == "rbd" for one in stores):
        return "ceph"
    shared, local = _shared(cluster, ""), [one for one in stores if not one.shared]
    if shared and sum(one.used for one in shared) >= sum(one.used for one in local):
        return "shared"
    if not local:
        return ""
    return "zfs" if {one.node for one in local if one.plugin == "zfspool"} == {one.node for one in local} else "local"


def _shared(cluster: Cluster, where: str) -> list[Store]:
    """Return each shared storage once: every node lists it, and pools or shares may have common capacity."""
    found: dict[object, Store] = {}
    for one in sorted(
        {one.name: one for one in cluster.stores if one.shared and one.size}.values(),
        key=lambda one: (one.size, one.name),
    ):
        if one.plugin != "rbd":
            found[one.name if one.plugin == "lvm" else (one.size, one.used)] = one
        elif where != "ceph":
            found[None] = one
    return list(found.values())


def _external(store: Store, cluster: Cluster, first_disks: int) -> ExternalStorage:
    block = "iscsi" if any(one.plugin == "iscsi" for one in cluster.stores) else "fc"
    kind = block if store.plugin == "lvm" else _KINDS.get(store.plugin, "plugin")
    use, other = storage_use(cluster), 0
    if _may_hold_other_data(store) and use.unattributed:
        # First disks that no other storage accounts for are assumed to be on the shares, in proportion.
        other = store.used * max(0, use.unattributed - max(0, first_disks - use.least)) // use.unattributed
    return ExternalStorage.model_validate({"kind": kind, "usable": store.size, "other_data": other or None})


def _with_drives(server: Server, cluster: Cluster, where: str) -> Server:
    drives = together({one.id: one.drive for one in cluster.osds if one.host == server.name}.values())
    if not server.drives and where not in ("ceph", "shared"):
        # Datasets and directories on the same pool report the same free space.
        local = sorted(
            (one for one in cluster.stores if one.node == server.name and not one.shared), key=lambda one: one.size
        )
        sizes = {installed(one.size - one.used): one.size for one in local if one.size}
        drives = together(2 * [ServerDrives(count=1, size=size, assumed=True) for size in sizes.values()])
    return server.model_copy(update={"drives": drives}) if drives else server


def _node_notes(servers: Sequence[Server], cluster: Cluster) -> Iterator[Text]:
    online = {one.name for one in _online(cluster.nodes)}
    if names := _names({one.name for one in cluster.nodes} - online):
        yield Text("offline nodes report no size and are not assessed: {names}", names=names)
    if names := _names(one.name for one in servers if one.name in online and not one.cpu):
        yield Text(
            "only the thread count is known for {names}; two threads per core are assumed. For cores, processor and "
            "version, also import “pvesh get /nodes/NAME/status --output-format json”",
            names=names,
        )
    used = {(one.cpu, one.cores) for one in servers}
    if names := _names(one.file for one in cluster.statuses if (one.server.cpu, one.server.cores) not in used):
        yield Text("{names}: matches no node; include the node name in the file name", names=names)
    if len({one.level for one in _online(cluster.nodes)}) > 1:
        yield Text(
            "the nodes have different subscriptions; all nodes in a cluster need the same level, so none is counted"
        )


def _storage_notes(servers: Sequence[Server], cluster: Cluster, where: str) -> Iterator[Text]:
    if names := _names({one.host for one in cluster.osds} - {one.name for one in servers}):
        yield Text("the OSDs of {names} are counted only if the project has servers with these names", names=names)
    if where == "ceph" and not cluster.osds:
        yield Text("Ceph is assumed to run on the nodes. For its drives, also import “ceph osd df tree -f json”")
    if names := _names(one.name for one in _shared(cluster, where)):
        yield Text(
            "imported as existing storage: {names}; check how it is attached and whether it is redundant", names=names
        )
