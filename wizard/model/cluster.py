"""What the files of a Proxmox VE cluster say. Each knows one side of it, and they may come one after the other."""

from __future__ import annotations

from dataclasses import dataclass, fields

from wizard.model.project import Server, ServerDrives


@dataclass(frozen=True, slots=True)
class Node:
    """A row of the list of nodes; one that is offline states nothing."""

    name: str
    threads: int | None
    memory_bytes: int | None
    level: str
    """The first letter of its subscription."""
    online: bool = True


@dataclass(frozen=True, slots=True)
class Status:
    """The status of a node. It does not say of which, but the name of its file may."""

    file: str
    server: Server
    version: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Store:
    """A storage for the disks of guests, as one node sees it."""

    name: str
    node: str
    plugin: str
    shared: bool
    size: int
    used: int
    only_guests: bool
    """Whether it holds no backups or installation media."""


@dataclass(frozen=True, slots=True)
class Osd:
    """A drive of Ceph."""

    id: int
    host: str
    drive: ServerDrives


@dataclass(frozen=True, slots=True)
class Pool:
    """A pool of Ceph."""

    name: str
    erasure: bool
    size: int
    min_size: int

    @property
    def has_data(self) -> bool:
        """Whether it is a pool for data, not that of the Ceph manager."""
        return self.name not in (".mgr", "device_health_metrics")


@dataclass(frozen=True, slots=True)
class Health:
    """How Ceph is, what it complains of, and how many monitors are in quorum."""

    status: str
    checks: tuple[str, ...]
    monitors: int


@dataclass(frozen=True, slots=True)
class Cluster:
    """The records of one file, or of several added up."""

    nodes: tuple[Node, ...] = ()
    statuses: tuple[Status, ...] = ()
    stores: tuple[Store, ...] = ()
    osds: tuple[Osd, ...] = ()
    stored: tuple[int, ...] = ()
    """Bytes in Ceph's pools without their copies, by each file that states them."""
    raw: tuple[int, ...] = ()
    """Bytes of all OSDs, likewise."""
    pools: tuple[Pool, ...] = ()
    health: tuple[Health, ...] = ()

    def __add__(self, other: Cluster) -> Cluster:
        return Cluster(*(getattr(self, one.name) + getattr(other, one.name) for one in fields(self)))
