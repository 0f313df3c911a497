"""Data read from the files of a Proxmox VE cluster. Each file covers one aspect and can be added later."""

from __future__ import annotations

from dataclasses import dataclass, fields

from wizard.model.inputs.held_subscriptions import HeldSubscriptions
from wizard.model.parts.servers import Server, ServerDrives


@dataclass(frozen=True, slots=True)
class Node:
    """An entry of the node list. An offline node reports no threads or memory."""

    name: str
    threads: int | None
    memory_bytes: int | None
    level: str
    """The first letter of the node's subscription level."""
    online: bool = True


@dataclass(frozen=True, slots=True)
class Status:
    """The status of a node. It does not name the node, although the file name may."""

    file: str
    server: Server
    version: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Store:
    """A storage for guest disks, as seen from one node."""

    name: str
    node: str
    plugin: str
    shared: bool
    size: int
    used: int
    only_guests: bool
    """Whether the storage holds only guest disks, and no backups or installation media."""


@dataclass(frozen=True, slots=True)
class Osd:
    """A Ceph OSD and its drive."""

    id: int
    host: str
    drive: ServerDrives


@dataclass(frozen=True, slots=True)
class Pool:
    """A Ceph pool."""

    name: str
    erasure: bool
    size: int
    min_size: int

    @property
    def has_data(self) -> bool:
        """Whether this is a data pool rather than the Ceph manager's pool."""
        return self.name not in (".mgr", "device_health_metrics")


@dataclass(frozen=True, slots=True)
class Health:
    """Ceph's health status, its active health checks and the number of monitors in quorum."""

    status: str
    checks: tuple[str, ...]
    monitors: int


@dataclass(frozen=True, slots=True)
class NodeSubscription:
    """The subscription of one node, without its key."""

    node: str
    held: HeldSubscriptions


@dataclass(frozen=True, slots=True)
class Cluster:
    """The records of one file, or of several files combined."""

    nodes: tuple[Node, ...] = ()
    statuses: tuple[Status, ...] = ()
    stores: tuple[Store, ...] = ()
    osds: tuple[Osd, ...] = ()
    stored: tuple[int, ...] = ()
    """Bytes stored in Ceph's pools, excluding copies; one value for each file that reports it."""
    raw: tuple[int, ...] = ()
    """Raw bytes of all OSDs; one value for each file that reports it."""
    pools: tuple[Pool, ...] = ()
    health: tuple[Health, ...] = ()
    subscriptions: tuple[NodeSubscription, ...] = ()
    reported: tuple[str, ...] = ()
    """The nodes whose ``pvereport`` was read; a report lists the guests of no other node."""

    def __add__(self, other: Cluster) -> Cluster:
        return Cluster(*(getattr(self, attribute.name) + getattr(other, attribute.name) for attribute in fields(self)))
