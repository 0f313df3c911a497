"""The cabling table: every cable of the bill once, from port to port.

The ports of one network are spread over a node's cards, and its links over both switches of a pair, so that no single
card or switch failure takes down all of them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from wizard.engine.candidate import Candidate
from wizard.engine.demand.context import Context
from wizard.engine.demand.remembered import Remembered
from wizard.engine.network.cabling import (
    BMC,
    PEER,
    Cabling,
    Cards,
    array_on_lan,
    outside_network,
    quorum_cable,
    quorum_port,
)
from wizard.engine.network.switching import PortClass, Stack, cable_for
from wizard.engine.topologies.kind import Fabric, NetworkNeed, Shape
from wizard.engine.topologies.pairs import tie_breaker_site
from wizard.model.cabling import CableRun, PortEnd
from wizard.model.catalogue import Catalogue
from wizard.model.names import called
from wizard.model.text import Text
from wizard.model.units import whole

if TYPE_CHECKING:
    from wizard.engine.backup.extras import BackupPlan, Extras

_CUSTOMERS = {Fabric.ARRAY: "array"}


class _Node:
    """Allocates the ports of one node's cards, each once."""

    def __init__(self, device: str, cards: Cards) -> None:
        self.device = device
        self.adapters = cards.adapters
        self.owners = cards.owners
        self.used = [0] * len(cards.adapters)

    def port(self, kind: PortClass, need: NetworkNeed) -> PortEnd:
        """Allocate the next port of a type, on the network's card with the most free ports."""
        owner = need.name if need.own_cards else ""
        fitting = [
            place
            for place, card in enumerate(self.adapters)
            if (card.ports.gbps, card.ports.connector, self.owners[place]) == (kind.gbps, kind.connector, owner)
        ]
        place = max(fitting, key=lambda place: (self.adapters[place].ports.count - self.used[place], -place))
        self.used[place] += 1
        if self.used[place] > self.adapters[place].ports.count:
            raise ValueError(f"{self.device} has no port of {kind.gbps} Gbit/s left")
        return PortEnd(self.device, place + 1, self.used[place])


class _Switch:
    """Allocates a switch's ports by type: ascending for nodes, descending for inter-switch links."""

    def __init__(self, device: str, stack: Stack) -> None:
        self.device = device
        self.free: dict[PortClass, list[int]] = {}
        number = 1
        for ports in stack.switch.ports:
            kind = PortClass(ports.gbps, ports.connector)
            self.free.setdefault(kind, []).extend(range(number, number + ports.count))
            number += ports.count

    def port(self, kind: PortClass) -> PortEnd:
        """Allocate the first free port of a type."""
        return PortEnd(self.device, None, self.free[kind].pop(0))

    def last(self, kind: PortClass) -> PortEnd:
        """Allocate the last free port of a type."""
        return PortEnd(self.device, None, self.free[kind].pop())


_REMEMBERED = Remembered[tuple[Shape, Cabling, tuple[str | None, ...], Catalogue], tuple[CableRun, ...]](maxsize=8)
"""Cache of the nodes' cable runs, which most project edits leave unchanged."""


def cable_runs(candidate: Candidate, extras: Extras, context: Context) -> tuple[CableRun, ...]:
    """Return the cabling of a design: nodes by number, then tie-breaker and backup servers.

    Raises
    ------
    ValueError
        If a card or a switch has fewer ports than the design requires.
    """
    sites = tuple(site.name or None for site in context.answers.sites)
    asked = candidate.shape, candidate.network, sites, context.catalogue
    runs = list(_REMEMBERED.answer(asked, lambda: numbered(_cluster(*asked))))
    runs += _array_runs(candidate.network, sites[0], context)
    if candidate.shape.tie_breaker and extras.tie_breaker is not None:
        place = tie_breaker_site(context)
        name = None if place is None else place.name or None
        runs += _alone("tie-breaker", extras.tie_breaker.network, name, context)
    if candidate.shape.qdevice and extras.quorum_host is not None:
        runs += quorum_runs(context)
    if extras.backup is not None:
        runs += tuple(_beside_nodes(extras.backup, candidate.network, runs, context))
    if extras.own_backup is not None:
        runs += backup_runs(extras.own_backup, context, runs)
    return numbered(runs)


def numbered(runs: Iterable[CableRun]) -> tuple[CableRun, ...]:
    """Return the cable runs numbered from one."""
    return tuple(
        run if run.number == number else replace(run, number=number) for number, run in enumerate(runs, start=1)
    )


def quorum_runs(context: Context) -> Iterator[CableRun]:
    """Yield the cable run of a new QDevice host, if the catalogue has a suitable cable."""
    if quorum_cable(context) is not None:
        yield _run(
            "qdevice", quorum_port(context), PortEnd("qdevice", port=1), PortEnd("lan", path=1), None, context.catalogue
        )


def backup_runs(plan: BackupPlan, context: Context, laid: Iterable[CableRun]) -> list[CableRun]:
    """Return the cable runs to the customer's switches for the backup servers not yet cabled."""
    if plan.server is None:
        return []
    done = {run.start.device for run in laid} if context.answers.backup.own_network else ()
    left = ((device, site) for device, _, site in _servers(plan, context) if device not in done)
    return [run for device, site in left for run in _alone(device, plan.server.network, site, context)]


def _servers(plan: BackupPlan, context: Context) -> Iterator[tuple[str, int, str | None]]:
    """Yield each backup server's name on the bill, with the index and name of its site."""
    sites = [site.name or None for site in context.answers.sites]
    for number in range(plan.servers):
        place = number // plan.each
        device = "backup" if plan.servers == 1 else f"backup-{number + 1}"
        yield device, place, sites[place] if place < len(sites) else None


def _beside_nodes(plan: BackupPlan, network: Cabling, laid: Sequence[CableRun], context: Context) -> Iterator[CableRun]:
    """Yield the cable runs of the backup servers at sites with new switches for a backup network."""
    stack = network.stack_of("backup")
    if stack is None or plan.server is None:
        return
    rack, taken = _Rack(stack, network.names(stack)), {end for run in laid for end in (run.start, run.end)}
    ((need, kind),) = plan.server.network.ports
    for device, place, site in _servers(plan, context):
        server = _Node(device, plan.server.network.cards)
        for link in range(need.links if place < stack.sites else 0):
            switch = rack.at(place, 0)[link % stack.width]
            while (end := switch.port(kind)) in taken:
                continue
            yield _run(need.name, kind, server.port(kind, need), end, site, context.catalogue)


def _array_runs(network: Cabling, site: str | None, context: Context) -> Iterator[CableRun]:
    """Yield the cables from each controller of a new storage system to each of the customer's switches."""
    controllers = context.rules.whole("network.array_ports_per_switch")
    for need, kind in network.ports:
        for number in range(need.links * controllers) if array_on_lan(need, network.stacks) else ():
            ends = PortEnd("array", path=number + 1), PortEnd("lan", path=1 + number % need.links)
            yield _run(need.name, kind, *ends, site, context.catalogue)


def _alone(device: str, network: Cabling, site: str | None, context: Context) -> Iterator[CableRun]:
    """Yield the cable runs of a machine that is connected to the customer's switches."""
    node = _Node(device, network.cards)
    for need, kind in network.ports:
        for link in range(need.links):
            run = _run(need.name, kind, node.port(kind, need), PortEnd("lan", path=link + 1), site, context.catalogue)
            # Copper ports negotiate down, so the customer's existing ports are fast enough.
            there = max(1, whole(context.answers.switch_gbps))
            yield replace(run, gbps=min(run.gbps, there)) if kind.connector == "RJ45" else run


def _cluster(shape: Shape, network: Cabling, sites: Sequence[str | None], catalogue: Catalogue) -> Iterator[CableRun]:
    nodes = [_Node(f"node-{number}", network.cards) for number in range(1, shape.nodes + 1)]
    per_site = shape.nodes // shape.sites
    racks = {stack.networks: _Rack(stack, network.names(stack)) for stack in network.stacks}
    for place, node in enumerate(nodes):
        at, inside = divmod(place, per_site)
        for need, kind in network.ports:
            stack = network.stack_of(need.name)
            for link in range(need.links):
                if need.fabric in (Fabric.DIRECT, Fabric.MESH):
                    end = _other_end(place, link, need, kind, nodes)
                elif stack is not None:
                    end = racks[stack.networks].port(at, inside, kind)
                else:
                    end = PortEnd(_CUSTOMERS.get(need.fabric, "lan"), path=link + 1)
                if end is not None:
                    yield _run(need.name, kind, node.port(kind, need), end, sites[at], catalogue)
        for stack in network.stacks:
            if stack.fabric is Fabric.MANAGEMENT:
                board = PortEnd(node.device)
                yield _run(
                    BMC, stack.kind, board, racks[stack.networks].port(at, inside, stack.kind), sites[at], catalogue
                )
    for stack in network.stacks:
        yield from _joints(racks[stack.networks], sites, catalogue)
        yield from _outside(racks[stack.networks], sites, catalogue)


def _other_end(place: int, link: int, need: NetworkNeed, kind: PortClass, nodes: list[_Node]) -> PortEnd | None:
    """Return the other node's port of a direct cable; None if that node lists the cable itself."""
    if need.fabric is Fabric.DIRECT:
        return nodes[-1].port(kind, need) if place == 0 else None
    others = [number for number in range(len(nodes)) if number != place]
    return nodes[others[link]].port(kind, need) if others[link] > place else None


class _Rack:
    """Allocates the switch ports of one stack at all sites to the nodes' links."""

    def __init__(self, stack: Stack, names: tuple[str, ...]) -> None:
        self.stack = stack
        self.switches = [_Switch(name, stack) for name in names]
        self.links: dict[tuple[int, int], int] = {}

    def at(self, site: int, number: int) -> list[_Switch]:
        """Return one set of switches of a site."""
        first = (site * self.stack.sets + number) * self.stack.width
        return self.switches[first : first + self.stack.width]

    def port(self, site: int, inside: int, kind: PortClass) -> PortEnd:
        """Allocate the port for a node's next link, alternating between the switches of its set."""
        link = self.links.get((site, inside), 0)
        self.links[site, inside] = link + 1
        mine = self.at(site, inside // self.stack.nodes_per_set)
        return mine[link % self.stack.width].port(kind)


def _joints(rack: _Rack, sites: Sequence[str | None], catalogue: Catalogue) -> Iterator[CableRun]:
    """Yield the cables between the switches of a pair, and from pair to pair."""
    stack, peer = rack.stack, rack.stack.peer
    if peer is None:
        return
    for site in range(stack.sites):
        for number in range(stack.sets):
            mine = rack.at(site, number)
            for _ in range(stack.peers):
                yield _run(PEER, peer, mine[0].last(peer), mine[-1].last(peer), sites[site], catalogue)
            if number:
                for before, switch in zip(rack.at(site, number - 1), mine, strict=True):
                    yield _run(PEER, peer, before.last(peer), switch.last(peer), sites[site], catalogue)


def _outside(rack: _Rack, sites: Sequence[str | None], catalogue: Catalogue) -> Iterator[CableRun]:
    """Yield the cable runs from the new switches to existing equipment."""
    stack = rack.stack
    for place, number in stack.outside:
        for count, switch in enumerate(rack.switches):
            site = sites[count // (stack.sets * stack.width)]
            for port in range(number):
                # Each storage switch connects to every array controller; an uplink connects to the switch on its own
                # side.
                end = PortEnd(place, path=1 + (port if place == "array" else count % stack.width))
                yield _run(outside_network(place), stack.kind, switch.port(stack.kind), end, site, catalogue)


def _run(
    network: str, kind: PortClass, start: PortEnd, end: PortEnd, site: str | None, catalogue: Catalogue
) -> CableRun:
    cable = cable_for(kind, catalogue)
    if cable is None:
        raise ValueError(f"no cable carries {kind.gbps} Gbit/s")
    return CableRun(0, network, kind.gbps, cable.id, Text("{name:part}", name=called(cable)), start, end, site)
