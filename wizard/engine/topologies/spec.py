"""The engine's model of a topology: its id, exclusion reasons and possible shapes."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import NamedTuple

from wizard.engine.requirements.context import Context
from wizard.engine.topologies import erasure
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.catalogue import Connector, Medium
from wizard.model.parts.erasure import Chunks
from wizard.model.parts.topology import ROOM_COUNTS, Topology
from wizard.model.results.cabling import LinkFallback, RedundancyScheme
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


class StorageKind(StrEnum):
    """The storage technology that holds the guests' disks."""

    SINGLE = "single-disk"
    RAID = "lvm-thin"
    ZFS = "zfs"
    CEPH = "ceph-replicated"
    EXTERNAL = "external"


class Fabric(StrEnum):
    """The equipment that the ports of a network connect to."""

    LAN = "lan"
    """The customer's own switches."""
    PAIR = "pair"
    """A redundant pair of switches."""
    MANAGEMENT = "management"
    """A single switch, separate from the pair."""
    DIRECT = "direct"
    """Directly to the other node."""
    MESH = "mesh"
    """Directly to every other node."""
    ARRAY = "array"
    """Directly to a new storage system, or to the fabric of an existing one."""


class PortPin(NamedTuple):
    """What the project's pins and standard demand of a network. Only the search reads it."""

    gbps: int | None = None
    """Exact port speed, which replaces the recommended minimum."""
    switch: str | None = None
    """Id of the model to use for new switches."""
    new_switches: bool = False
    """Whether new switches are bought even if the existing ones are fast enough."""
    data_centre: bool = False
    """Whether new switches must be of data-centre class."""
    two_cards: bool = False
    """Whether the ports must be on at least two cards."""


NO_PORT_PIN = PortPin()


@dataclass(frozen=True, slots=True)
class NetworkNeed:
    """One network of a topology. ``links`` is ports per node, ``gbps`` the minimum speed of each."""

    name: str
    links: int
    gbps: int
    fabric: Fabric
    dedicated: bool
    redundancy: RedundancyScheme
    rationale: Text
    medium: Medium = "ethernet"
    uplink_targets: tuple[str, ...] = ()
    """Destinations that new switches connect to, other than the nodes.

    One of the customer's ``lan``, a storage ``array``, an existing Ceph cluster (``pool``) or the other ``site``.
    """
    separate_paths: bool = False
    """Whether the links are paths that are not bonded and must be on different cards, as with iSCSI."""
    connector: Connector | None = None
    """Connector of the other end, if that end is on the bill."""
    fallback: LinkFallback = "bond"
    backup_servers: int = 0
    """Number of backup servers per site that are connected alongside the nodes, with identical ports."""
    pin: PortPin = NO_PORT_PIN


@dataclass(frozen=True, slots=True)
class Shape:
    """A topology with its node count.

    Parameters
    ----------
    nodes
        Total number of compute nodes.
    sites
        Number of sites over which the nodes are evenly distributed.
    failures
        Number of compute nodes whose loss is planned for; with several sites, all nodes of one.
    copies
        Copies of the data over all nodes: the size of a Ceph pool, or a replicated guest plus its replicas.
    """

    topology: Topology
    nodes: int
    sites: int
    failures: int
    storage: StorageKind
    copies: int
    networks: tuple[NetworkNeed, ...]
    qdevice: bool = False
    tie_breaker: bool = False
    far_tie_breaker: bool = False
    """Whether the tie-breaker is too distant to be a node and runs an external QDevice and monitor instead."""
    array: str | None = None
    """Id of the new storage system, if any."""
    racks: int = 1
    """Number of racks that the nodes are assigned to in turn; ``failures`` then covers a whole rack."""
    rack_failures: int = 0
    """How many of the ``failures`` are planned for only because these nodes share a rack or room."""
    erasure: Chunks | None = None
    """The profile of Ceph's erasure-coded pool, if there is one."""

    def find_network(self, name: str) -> NetworkNeed | None:
        """Return the network of this name, if the nodes have it."""
        return next((need for need in self.networks if need.name == name), None)

    @property
    def is_stretch(self) -> bool:
        """Whether Ceph runs in stretch mode."""
        return self.topology is Topology.STRETCH_CEPH

    @property
    def has_adjustable_copies(self) -> bool:
        """Whether the number of copies can be chosen; it is fixed with several sites and for a single node."""
        return self.storage in (StorageKind.CEPH, StorageKind.ZFS) and self.sites == 1 and self.nodes > 1

    @property
    def failure_domains(self) -> int:
        """Number of sites or multi-node racks, each with an equal share of Ceph's copies."""
        return self.racks if 1 < self.racks < self.nodes else self.sites

    @property
    def host_failures(self) -> int:
        """Host losses per site that the storage must recover from; one in a multi-site cluster."""
        return max(1, self.failures - self.rack_failures) if self.sites == 1 else 1

    @property
    def corosync_members(self) -> int:
        """Number of Corosync members, including a tie-breaker node."""
        if self.tie_breaker and not self.far_tie_breaker:
            return self.nodes + 1
        return self.nodes

    @property
    def survivors(self) -> int:
        """Number of nodes left after the planned failure."""
        return self.nodes - self.failures


@dataclass(frozen=True, slots=True)
class TopologySpec:
    """A topology with the reasons that exclude it for a project, and the node counts that the project allows."""

    id: Topology
    own_exclusions: Callable[[Context], tuple[Reason, ...]]
    node_counts: Callable[[Context], range]
    build_shape: Callable[[Context, Topology, int], Shape]

    def exclusion_reasons(self, context: Context) -> tuple[Reason, ...]:
        """Return the reasons why the requirements rule the topology out."""
        reason = self.erasure_reason(context) if context.answers.guests.asks_for_erasure else None
        return (*filter(None, (reason, _check_one_cluster(context))), *self.own_exclusions(context))

    def erasure_reason(self, context: Context) -> Reason | None:
        """Return why the topology cannot have the requested erasure coding."""
        max_nodes = self.node_counts(context).stop - 1
        return erasure.request_reason(self.id, planned_rooms(self.id, context), max_nodes, context)

    def shapes(self, context: Context) -> Iterator[Shape]:
        """Yield the allowed shapes by ascending node count, across rooms if the project calls for that."""
        rooms = planned_rooms(self.id, context)
        counts = (nodes * rooms for nodes in self.nodes_per_site(context))
        return (across_rooms(self.build_shape(context, self.id, nodes), rooms, context) for nodes in counts)

    def nodes_per_site(self, context: Context) -> Iterator[int]:
        """Yield the allowed numbers of nodes in each site or room, ascending."""
        rooms = planned_rooms(self.id, context)
        return (nodes // rooms for nodes in self.node_counts(context) if nodes % rooms == 0)


def planned_rooms(topology: Topology, context: Context) -> int:
    """Return the number of sites that a cluster of a topology spans in this project.

    Only a stretch cluster always spans sites; others do if the loss of one must be survived automatically.
    """
    answers = context.answers
    rooms = ROOM_COUNTS.get(topology, 1)
    is_called_for = answers.survive_site_loss and [site.role for site in answers.sites] == ["data"] * rooms
    return rooms if is_called_for or topology is Topology.STRETCH_CEPH else 1


def across_rooms(shape: Shape, rooms: int, context: Context) -> Shape:
    """Return a shape with equally many nodes in each room, and capacity for the loss of one room.

    Every room has its own switches, which reach those of the others; there are no direct cables between nodes.
    """
    if shape.sites == rooms:
        return shape
    lost = shape.nodes // rooms
    return replace(
        shape,
        sites=rooms,
        failures=lost,
        rack_failures=lost - 1,
        copies=rooms if shape.storage is not StorageKind.EXTERNAL else shape.copies,
        networks=tuple(_between_rooms(need, context) for need in shape.networks),
        qdevice=rooms == 2,
        erasure=None,
    )


def _between_rooms(need: NetworkNeed, context: Context) -> NetworkNeed:
    if need.name == "corosync":
        return replace(need, fabric=Fabric.MANAGEMENT, uplink_targets=("lan", "site"))
    if need.name == "replication":
        links = context.rules.whole("network.replication_links")
        need = replace(need, links=links, fabric=Fabric.PAIR, redundancy="lacp", fallback="bond")
    return need if need.name == "production" else replace(need, uplink_targets=("site",))


def _check_one_cluster(context: Context) -> Reason | None:
    """Return a reason if some guests must run on a further cluster."""
    if not context.answers.needs_further_clusters:
        return None
    names = abbreviate_names([cluster.name for cluster in context.answers.further_clusters])
    text = Text("The VMs of {names} need a cluster of their own; this topology has only 1.", names=names)
    return context.reason("cluster.nodes_minimum", text)
