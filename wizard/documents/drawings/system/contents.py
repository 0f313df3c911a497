"""What the picture of a design shows, before any layout."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import ceil

from wizard.model.parts.catalogue import Platform, Switch
from wizard.model.results.bill import NodeSet
from wizard.model.results.cabling import CableRun
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.failures import Failure
from wizard.model.results.switch_numbers import switch_numbers

_STORAGE_NETWORKS = ("ceph", "replication", "storage")
_MAX_MESH_NODES = 5
_NOT_SWITCHES = ("node-", "backup", "qdevice", "tie-breaker", "lan", "site", "array", "pool")


@dataclass(frozen=True, slots=True)
class Drives:
    """The drives and bays of a machine."""

    is_flash: tuple[bool, ...] = ()
    """One entry for each drive, in the order in which the drill numbers them."""
    bays: int = 0


@dataclass(frozen=True, slots=True)
class Node:
    """One node with the VMs that it runs today."""

    key: str
    number: int
    vms: int | None
    drives: Drives
    hardware: NodeSet


@dataclass(frozen=True, slots=True)
class SwitchSide:
    """One switch of a pair. In a large cluster, it stands for that side of several pairs."""

    keys: tuple[str, ...]
    numbers: tuple[int, ...]
    ports: int
    used_ports: int
    is_standby: bool


@dataclass(frozen=True, slots=True)
class Room:
    """The nodes of a cluster at one site, and the switches that are bought for them."""

    key: str
    name: str | None
    nodes: tuple[Node, ...]
    vm_switches: tuple[SwitchSide, ...]
    storage_switches: tuple[SwitchSide, ...]
    """Empty if the storage shares the switches for the VMs, or has none."""


@dataclass(frozen=True, slots=True)
class Cluster:
    """One cluster, or one of several equal branches."""

    prefix: str
    """What the keys of its devices begin with."""
    source: ClusterDesign
    rooms: tuple[Room, ...]
    spare_vms: int
    """The VMs that each node has room for, because it must take them over."""
    runs: tuple[CableRun, ...]

    @property
    def design(self) -> Design:
        return self.source.design

    @property
    def replica_minutes(self) -> int:
        """The age of the copies on its other nodes; 0 at a standby site, where it would be taken for the data loss."""
        return 0 if self.source.role == "standby" else ceil(self.design.recovery.rpo_minutes or 0)

    @property
    def nodes(self) -> list[Node]:
        return [node for room in self.rooms for node in room.nodes]

    @property
    def direct_runs(self) -> list[CableRun]:
        """The cables from node to node."""
        return [run for run in self.runs if run.end.device.startswith("node-")]

    @property
    def has_small_mesh(self) -> bool:
        """Whether one cable joins each two nodes of a Ceph cluster, and they are few enough to be drawn."""
        count = len(self.nodes)
        is_complete = len(self.direct_runs) == count * (count - 1) // 2
        return self.design.storage.is_ceph and 1 < count <= _MAX_MESH_NODES and is_complete

    @property
    def storage_key(self) -> str:
        """The key of its external storage."""
        return self.prefix + ("pool" if any(run.end.device == "pool" for run in self.runs) else "array")

    @property
    def switch_count(self) -> int:
        return len({run.end.device for run in self.runs if _is_switch(run.end.device)})

    def gbps(self, *networks: str) -> int | None:
        """Return the speed of the first of these networks that it has, if that is known."""
        return next(filter(None, map(self.design.known_gbps, networks)), None)

    @property
    def storage_gbps(self) -> int | None:
        return self.gbps(*_STORAGE_NETWORKS)


def placed_vms(state: Failure | None) -> dict[str, int]:
    """Return the VMs of each node in normal operation, which every result of the drill contains."""
    nodes = () if state is None else state.nodes
    placed = {node.device: node.own.run + node.own.restart + node.own.down for node in nodes}
    return placed if any(placed.values()) else {}


def read_clusters(design: Design, vms: Mapping[str, int]) -> list[Cluster]:
    """Return the clusters of a design, with the VMs of each node as far as they are known."""
    clusters = []
    for number, source in enumerate(design.clusters, start=1):
        prefix = f"{number}:" if design.per_site else ""
        nodes = list(_read_nodes(source.design, prefix, vms))
        runs = (*source.design.cabling, *source.design.assumed_cabling)
        rooms = tuple(_read_rooms(source, prefix, nodes, runs))
        if nodes:
            clusters.append(Cluster(prefix, source, rooms, _spare_vms(design, source, nodes), runs))
    return clusters


def _read_nodes(design: Design, prefix: str, vms: Mapping[str, int]) -> Iterator[Node]:
    number = 0
    for hardware in design.nodes:
        if hardware.role != "compute":
            continue
        drives = drives_of(hardware, design)
        for _ in range(hardware.count):
            number += 1
            key = f"{prefix}node-{number}"
            yield Node(key, number, vms.get(key), drives, hardware)


def drives_of(machine: NodeSet, design: Design) -> Drives:
    """Return the drives of a machine without those that it boots from."""
    is_flash: list[bool] = []
    for pool in machine.drive_groups:
        specials = pool.specials if machine.role == "compute" else 0  # A backup shows the drives that hold it.
        is_flash += [pool.kind != "hdd"] * (pool.groups * pool.width) + [True] * specials
    if not is_flash:
        is_flash = [True] * sum(drives.count for drives in machine.drives if drives.use != "boot")
    chassis = design.configuration.parts().get(machine.platform)
    bays = chassis.bay_count if isinstance(chassis, Platform) else 0
    return Drives(tuple(is_flash), max(bays, len(is_flash)))


def _spare_vms(design: Design, cluster: ClusterDesign, nodes: Sequence[Node]) -> int:
    if cluster.role == "standby" and design.standby is not None:
        return ceil(design.standby.guests / max(len(nodes), 1))
    compute = cluster.design.compute
    survivors = len(nodes) - compute.failures_tolerated
    if not compute.plans_failure or survivors <= 0:
        return 0
    average = sum(node.vms or 0 for node in nodes) / len(nodes)
    return ceil(average * compute.failures_tolerated / survivors)


def _read_rooms(source: ClusterDesign, prefix: str, nodes: Sequence[Node], runs: Sequence[CableRun]) -> Iterator[Room]:
    for number, name in enumerate(source.rooms or (source.site,), start=1):
        in_room = tuple(node for node in nodes if not source.rooms or node.hardware.site == name)
        devices = {f"node-{node.number}" for node in in_room}
        switched = [run for run in runs if run.start.device in devices and _is_switch(run.end.device)]
        for_vms = list(dict.fromkeys(run.end.device for run in switched if run.network == "production"))
        for_storage = dict.fromkeys(run.end.device for run in switched if run.network in _STORAGE_NETWORKS)
        vm_switches = _switch_sides(for_vms, source, prefix)
        storage_switches = _switch_sides([key for key in for_storage if key not in for_vms], source, prefix)
        yield Room(f"{prefix}site-{number}", name, in_room, vm_switches, storage_switches)


def _switch_sides(devices: Sequence[str], cluster: ClusterDesign, prefix: str) -> tuple[SwitchSide, ...]:
    if not devices:
        return ()
    design = cluster.design
    cables = Counter(end.device for run in design.cabling for end in (run.start, run.end))
    model = design.configuration.parts().get(devices[0].rpartition("-")[0])
    ports = sum(ports.count for ports in model.ports) if isinstance(model, Switch) else 0
    number_of = switch_numbers(design)
    sides = []
    for side in filter(None, (devices[0::2], devices[1::2])):
        keys = tuple(prefix + key for key in side)
        numbers = tuple(number_of[key] for key in side)
        sides.append(SwitchSide(keys, numbers, ports, cables[side[0]], cluster.role == "standby"))
    return tuple(sides)


def _is_switch(device: str) -> bool:
    return not device.startswith(_NOT_SWITCHES)


@dataclass(frozen=True, slots=True)
class BackupServers:
    """The backup servers at one site."""

    keys: tuple[str, ...]
    site: str | None
    count: int
    drives: Drives


def read_backup_servers(design: Design) -> list[BackupServers]:
    """Return the backup servers by site; those that hold the first backup come first."""
    servers = [nodes for nodes in design.nodes if nodes.role == "backup"]
    by_site: dict[str | None, list[tuple[str, NodeSet]]] = {}
    for number, server in enumerate(servers, start=1):
        by_site.setdefault(server.site, []).append(("backup" if len(servers) == 1 else f"backup-{number}", server))
    found = []
    for site, at_site in by_site.items():
        keys = tuple(key for key, _ in at_site)
        count = sum(server.count for _, server in at_site)
        found.append(BackupServers(keys, site, count, drives_of(at_site[0][1], design)))
    return found
