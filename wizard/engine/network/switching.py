"""Switch selection: the model and number that give every node its ports, and the links between them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from wizard.engine.topologies.spec import Fabric, NetworkNeed, Shape
from wizard.model.catalogue import Cable, Catalogue, Connector, Switch
from wizard.model.rulebook import Rulebook


@dataclass(frozen=True, slots=True)
class PortClass:
    """A port type: speed and connector."""

    gbps: int
    connector: Connector


@dataclass(frozen=True, slots=True)
class NetworkPurchase:
    """A quantity of one part and the networks it serves."""

    part: str
    count: int
    networks: tuple[str, ...]
    cents: int


@dataclass(frozen=True, slots=True)
class SwitchStack:
    """Identical switches that provide one port type to the nodes of each site.

    Parameters
    ----------
    width
        Switches per set, each with a path to every node it serves: two for a redundant pair.
    sets
        Pairs (or single switches) per site; more than one if a single set has too few ports.
    nodes_per_set
        Number of nodes connected to one set.
    peer_port, peer_links
        Type and number of the ports that connect the two switches of a pair.
    inter_switch_cables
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
    peer_port: PortClass | None
    peer_links: int
    peer_cable_cents: int
    uplinks: tuple[tuple[str, int], ...]
    """Number of uplink ports per switch, by destination."""

    @property
    def switch_count(self) -> int:
        """Number of switches at all sites."""
        return self.sites * self.sets * self.width

    @property
    def purchase(self) -> NetworkPurchase:
        """The switches as a purchase for the bill."""
        return NetworkPurchase(self.switch.id, self.switch_count, self.networks, self.switch_count * self.switch.cents)

    @property
    def inter_switch_cables(self) -> int:
        """Number of cables between the switches of one site."""
        return self.sets * self.peer_links + (self.sets - 1) * self.width

    def uplink_gbps(self, target: str) -> int:
        """Return the total bandwidth of one site's uplinks to ``target`` [Gbit/s]."""
        return self.sets * self.width * self.kind.gbps * sum(number for name, number in self.uplinks if name == target)

    @property
    def cents(self) -> int:
        """Price of the switches and of the cables that join them [cents]."""
        return self.switch_count * self.switch.cents + self.sites * self.inter_switch_cables * self.peer_cable_cents

    @property
    def supports_mlag(self) -> bool:
        """Whether both switches of a pair act as one partner of an LACP bond."""
        return self.switch.mlag


def uses_existing_switches(need: NetworkNeed, gbps: int, existing_gbps: int) -> bool:
    """Return whether a network's ports of this speed connect to the customer's own switches."""
    return need.gbps <= gbps <= existing_gbps


class SwitchPlanner:
    """Selects the switches for a node count, and caches them because many shapes and port choices repeat."""

    def __init__(self, catalogue: Catalogue, rules: Rulebook, sold: tuple[SwitchStack, ...] = ()) -> None:
        self._sold = {(stack.fabric, stack.kind): (stack.switch,) for stack in sold}
        self.catalogue = catalogue
        self.widths = (
            (Fabric.PAIR, rules.whole("network.switches")),
            (Fabric.MANAGEMENT, rules.whole("network.management_switches")),
        )
        self.peer_links = rules.whole("network.peer_links")
        uplinks = rules.whole("network.uplinks_per_switch")
        self.uplink_ports = {
            "lan": uplinks,
            "site": uplinks,
            "pool": uplinks,
            "array": rules.whole("network.array_ports_per_switch"),
        }
        self._stack_cache: dict[tuple[object, ...], SwitchStack | None] = {}
        self._cable_cache: dict[PortClass, Cable | None] = {}

    def select_stacks(
        self, shape: Shape, ports: tuple[tuple[NetworkNeed, PortClass], ...], existing_gbps: int
    ) -> tuple[SwitchStack, ...] | None:
        """Return the switches: a pair per port type, and one switch for Corosync and the BMC ports.

        Returns
        -------
        tuple of SwitchStack or None
            None if no switch of the catalogue has the ports.
        """
        selected: list[SwitchStack] = []
        for fabric, width in self.widths:
            groups: dict[PortClass, list[NetworkNeed]] = {}
            for need, kind in ports:
                if need.fabric is fabric and not uses_existing_switches(need, kind.gbps, existing_gbps):
                    groups.setdefault(kind, []).append(need)
            for kind, needs in groups.items():
                stack = self._cheapest_stack(shape, fabric, kind, needs, width)
                if stack is None:
                    return None
                selected.append(stack)
        return tuple(selected)

    def cable_for_port(self, kind: PortClass) -> Cable | None:
        """Return the cheapest cable that fits a port type and supports its speed, cached."""
        if kind not in self._cable_cache:
            self._cable_cache[kind] = cheapest_cable(kind, self.catalogue)
        return self._cable_cache[kind]

    def _cheapest_stack(
        self, shape: Shape, fabric: Fabric, kind: PortClass, needs: list[NetworkNeed], width: int
    ) -> SwitchStack | None:
        """Return the stack with the fewest switch sets, and of these the cheapest.

        Cables between pairs would be a bottleneck, so a larger switch is preferred to a second pair.
        """
        # A single management switch also connects each node's BMC port.
        links = sum(need.links for need in needs) + (fabric is Fabric.MANAGEMENT)
        names = tuple(need.name for need in needs)
        targets = dict.fromkeys(target for need in needs for target in need.uplink_targets)
        uplinks = tuple((target, self.uplink_ports[target]) for target in targets)
        servers = sum(need.backup_servers * -(-need.links // width) for need in needs)
        key = (shape.nodes, shape.sites, fabric, kind, names, links, uplinks, servers)
        if key not in self._stack_cache:
            ports_per_node = -(-links // width)
            options = (
                stack
                for switch in self._sold.get((fabric, kind), self.catalogue.switches)
                if switch.role == "ethernet" and _count_ports(switch, kind)
                for stack in self._stack_options(
                    shape, fabric, kind, names, width, ports_per_node, servers, uplinks, switch
                )
            )
            self._stack_cache[key] = min(
                options, key=lambda stack: (stack.sets, stack.cents, not stack.supports_mlag), default=None
            )
        return self._stack_cache[key]

    def _stack_options(
        self,
        shape: Shape,
        fabric: Fabric,
        kind: PortClass,
        names: tuple[str, ...],
        width: int,
        ports_per_node: int,
        server_ports: int,
        uplinks: tuple[tuple[str, int], ...],
        switch: Switch,
    ) -> Iterator[SwitchStack]:
        """Yield the stacks of one switch model, with peer links on the nodes' port type or on a faster one."""
        per_site = shape.nodes // shape.sites
        peer_links = self.peer_links if width > 1 else 0
        free = _count_ports(switch, kind) - server_ports - sum(number for _, number in uplinks)
        for peer_port in dict.fromkeys(PortClass(ports.gbps, ports.connector) for ports in switch.ports):
            cable = self.cable_for_port(peer_port)
            if cable is None or peer_port.gbps < kind.gbps:
                continue
            # With several pairs, each switch has one cable to the previous pair and one to the next.
            for neighbours in (0, 2):
                peer_ports = peer_links + neighbours
                node_ports = free - (peer_ports if peer_port == kind else 0)
                if node_ports < ports_per_node or _count_ports(switch, peer_port) < peer_ports:
                    continue
                nodes_per_set = node_ports // ports_per_node
                sets = -(-per_site // nodes_per_set)
                if (sets > 1) == (neighbours > 0):
                    yield SwitchStack(
                        switch,
                        fabric,
                        kind,
                        names,
                        width,
                        sets,
                        shape.sites,
                        nodes_per_set,
                        peer_port if peer_ports else None,
                        peer_links,
                        cable.cents,
                        uplinks,
                    )


def _count_ports(switch: Switch, kind: PortClass) -> int:
    return sum(ports.count for ports in switch.ports if (ports.gbps, ports.connector) == (kind.gbps, kind.connector))


def cheapest_cable(kind: PortClass, catalogue: Catalogue) -> Cable | None:
    """Return the cheapest cable that fits a port type and supports its speed."""
    matching = [cable for cable in catalogue.cables if cable.connector == kind.connector and cable.gbps >= kind.gbps]
    return min(matching, key=lambda cable: (cable.cents, cable.id), default=None)
