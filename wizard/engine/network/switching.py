"""Switch selection: the model and number that give every node its ports, and the links between them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from wizard.engine.topologies.kind import Fabric, NetworkNeed, Shape
from wizard.model.catalogue import Cable, Catalogue, Connector, Switch
from wizard.model.rulebook import Rulebook


@dataclass(frozen=True, slots=True)
class PortClass:
    """A port type: speed and connector."""

    gbps: int
    connector: Connector


@dataclass(frozen=True, slots=True)
class Purchase:
    """A quantity of one part and the networks it serves."""

    part: str
    count: int
    networks: tuple[str, ...]
    cents: int


@dataclass(frozen=True, slots=True)
class Stack:
    """Identical switches that provide one port type to the nodes of each site.

    Parameters
    ----------
    width
        Switches per set, each with a path to every node it serves: two for a redundant pair.
    sets
        Pairs (or single switches) per site; more than one if a single set has too few ports.
    nodes_per_set
        Number of nodes connected to one set.
    peer, peers
        Type and number of the ports that connect the two switches of a pair.
    joints
        Inter-switch cables per site: within each pair, and between the pairs.
    """

    switch: Switch
    fabric: Fabric
    kind: PortClass
    networks: tuple[str, ...]
    width: int
    sets: int
    sites: int
    nodes_per_set: int
    peer: PortClass | None
    peers: int
    joint_cents: int
    outside: tuple[tuple[str, int], ...]
    """Number of uplink ports per switch, by destination."""

    @property
    def switches(self) -> int:
        """Number of switches at all sites."""
        return self.sites * self.sets * self.width

    @property
    def purchase(self) -> Purchase:
        """The switches as a purchase for the bill."""
        return Purchase(self.switch.id, self.switches, self.networks, self.switches * self.switch.cents)

    @property
    def joints(self) -> int:
        """Number of cables between the switches of one site."""
        return self.sets * self.peers + (self.sets - 1) * self.width

    def gbps_to(self, place: str) -> int:
        """Return the total bandwidth of one site's uplinks to ``target`` [Gbit/s]."""
        return self.sets * self.width * self.kind.gbps * sum(number for name, number in self.outside if name == place)

    @property
    def cents(self) -> int:
        """Price of the switches and of the cables that join them [cents]."""
        return self.switches * self.switch.cents + self.sites * self.joints * self.joint_cents

    @property
    def bonds(self) -> bool:
        """Whether both switches of a pair act as one partner of an LACP bond."""
        return self.switch.mlag


def covered(need: NetworkNeed, gbps: int, existing_gbps: int) -> bool:
    """Return whether a network's ports of this speed connect to the customer's own switches."""
    return need.gbps <= gbps <= existing_gbps


class Racks:
    """Selects the switches for a node count, and caches them because many shapes and port choices repeat."""

    def __init__(self, catalogue: Catalogue, rules: Rulebook, sold: tuple[Stack, ...] = ()) -> None:
        self._sold = {(one.fabric, one.kind): (one.switch,) for one in sold}
        self.catalogue = catalogue
        self.widths = (
            (Fabric.PAIR, rules.whole("network.switches")),
            (Fabric.MANAGEMENT, rules.whole("network.management_switches")),
        )
        self.peers = rules.whole("network.peer_links")
        uplinks = rules.whole("network.uplinks_per_switch")
        self.outside = {
            "lan": uplinks,
            "site": uplinks,
            "pool": uplinks,
            "array": rules.whole("network.array_ports_per_switch"),
        }
        self._known: dict[tuple[object, ...], Stack | None] = {}
        self._cables: dict[PortClass, Cable | None] = {}

    def stacks(
        self, shape: Shape, ports: tuple[tuple[NetworkNeed, PortClass], ...], existing_gbps: int
    ) -> tuple[Stack, ...] | None:
        """Return the switches: a pair per port type, and one switch for Corosync and the BMC ports.

        Returns
        -------
        tuple of SwitchStack or None
            None if no switch of the catalogue has the ports.
        """
        found: list[Stack] = []
        for fabric, width in self.widths:
            groups: dict[PortClass, list[NetworkNeed]] = {}
            for need, kind in ports:
                if need.fabric is fabric and not covered(need, kind.gbps, existing_gbps):
                    groups.setdefault(kind, []).append(need)
            for kind, needs in groups.items():
                stack = self._cheapest(shape, fabric, kind, needs, width)
                if stack is None:
                    return None
                found.append(stack)
        return tuple(found)

    def cable(self, kind: PortClass) -> Cable | None:
        """Return the cheapest cable that fits a port type and supports its speed, cached."""
        if kind not in self._cables:
            self._cables[kind] = cable_for(kind, self.catalogue)
        return self._cables[kind]

    def _cheapest(
        self, shape: Shape, fabric: Fabric, kind: PortClass, needs: list[NetworkNeed], width: int
    ) -> Stack | None:
        """Return the stack with the fewest switch sets, and of these the cheapest.

        Cables between pairs would be a bottleneck, so a larger switch is preferred to a second pair.
        """
        # A single management switch also connects each node's BMC port.
        links = sum(need.links for need in needs) + (fabric is Fabric.MANAGEMENT)
        names = tuple(need.name for need in needs)
        places = dict.fromkeys(place for need in needs for place in need.leads_to)
        outside = tuple((place, self.outside[place]) for place in places)
        servers = sum(need.servers * -(-need.links // width) for need in needs)
        key = (shape.nodes, shape.sites, fabric, kind, names, links, outside, servers)
        if key not in self._known:
            each = -(-links // width)
            ways = (
                stack
                for switch in self._sold.get((fabric, kind), self.catalogue.switches)
                if switch.role == "ethernet" and _offered(switch, kind)
                for stack in self._ways(shape, fabric, kind, names, width, each, servers, outside, switch)
            )
            self._known[key] = min(ways, key=lambda one: (one.sets, one.cents, not one.bonds), default=None)
        return self._known[key]

    def _ways(
        self,
        shape: Shape,
        fabric: Fabric,
        kind: PortClass,
        names: tuple[str, ...],
        width: int,
        each: int,
        servers: int,
        outside: tuple[tuple[str, int], ...],
        switch: Switch,
    ) -> Iterator[Stack]:
        """Yield the stacks of one switch model, with peer links on the nodes' port type or on a faster one."""
        per_site = shape.nodes // shape.sites
        peers = self.peers if width > 1 else 0
        free = _offered(switch, kind) - servers - sum(number for _, number in outside)
        for joint in dict.fromkeys(PortClass(one.gbps, one.connector) for one in switch.ports):
            cable = self.cable(joint)
            if cable is None or joint.gbps < kind.gbps:
                continue
            # With several pairs, each switch has one cable to the previous pair and one to the next.
            for neighbours in (0, 2):
                taken = peers + neighbours
                room = free - (taken if joint == kind else 0)
                if room < each or _offered(switch, joint) < taken:
                    continue
                nodes_per_set = room // each
                sets = -(-per_site // nodes_per_set)
                if (sets > 1) == (neighbours > 0):
                    yield Stack(
                        switch,
                        fabric,
                        kind,
                        names,
                        width,
                        sets,
                        shape.sites,
                        nodes_per_set,
                        joint if taken else None,
                        peers,
                        cable.cents,
                        outside,
                    )


def _offered(switch: Switch, kind: PortClass) -> int:
    return sum(ports.count for ports in switch.ports if (ports.gbps, ports.connector) == (kind.gbps, kind.connector))


def cable_for(kind: PortClass, catalogue: Catalogue) -> Cable | None:
    """Return the cheapest cable that fits a port type and supports its speed."""
    same = [cable for cable in catalogue.cables if cable.connector == kind.connector and cable.gbps >= kind.gbps]
    return min(same, key=lambda cable: (cable.cents, cable.id), default=None)
