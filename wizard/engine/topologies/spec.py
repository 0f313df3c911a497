"""The engine's model of a topology: its id, exclusion reasons and possible shapes."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from wizard.engine.cluster.shape import Fabric, NetworkNeed, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import erasure
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.topology import ROOM_COUNTS, Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class TopologySpec:
    """A topology with the reasons that exclude it for a project, and the node counts that the project allows."""

    id: Topology
    own_exclusions: Callable[[Context], tuple[Reason, ...]]
    node_counts: Callable[[Context], range]
    build_shape: Callable[[Context, Topology, int], Shape]

    def exclusion_reasons(self, context: Context) -> tuple[Reason, ...]:
        """Return the reasons why the requirements rule the topology out."""
        erasure_reason = self.erasure_reason(context) if context.answers.guests.asks_for_erasure else None
        reasons = (erasure_reason, _check_one_cluster(context), *self.own_exclusions(context))
        return tuple(reason for reason in reasons if reason is not None)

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
    if topology is Topology.STRETCH_CEPH:
        return rooms
    if not answers.survive_site_loss:
        return 1
    has_matching_sites = len(answers.sites) == rooms and all(site.role == "data" for site in answers.sites)
    return rooms if has_matching_sites else 1


def across_rooms(shape: Shape, rooms: int, context: Context) -> Shape:
    """Return a shape with equally many nodes in each room, and capacity for the loss of one room.

    Every room has its own switches, which reach those of the others; there are no direct cables between nodes.
    """
    if shape.sites == rooms:
        return shape
    lost = shape.nodes // rooms
    return shape._replace(
        sites=rooms,
        failures=lost,
        rack_failures=lost - 1,
        copies=shape.copies if shape.storage is StorageKind.EXTERNAL else rooms,
        networks=tuple(_between_rooms(need, context) for need in shape.networks),
        qdevice=rooms == 2,
        erasure=None,
    )


def _between_rooms(need: NetworkNeed, context: Context) -> NetworkNeed:
    if need.name == "corosync":
        return need._replace(fabric=Fabric.MANAGEMENT, uplink_targets=("lan", "site"))
    if need.name == "production":
        return need
    if need.name == "replication":
        links = context.rules.whole("network.replication_links")
        need = need._replace(links=links, fabric=Fabric.PAIR, redundancy="lacp", fallback="bond")
    return need._replace(uplink_targets=("site",))


def _check_one_cluster(context: Context) -> Reason | None:
    """Return a reason if some guests must run on a further cluster."""
    if not context.answers.needs_further_clusters:
        return None
    names = abbreviate_names([cluster.name for cluster in context.answers.further_clusters])
    text = Text("The VMs of {names} need a cluster of their own; this topology has only 1.", names=names)
    return context.reason("cluster.nodes_minimum", text)
