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
from wizard.engine.demand.equality_cache import EqualityCache
from wizard.engine.network.cabling import (
    BMC_NETWORK,
    PEER_NETWORK,
    Cabling,
    NetworkCards,
    is_array_on_lan,
    qdevice_cable,
    qdevice_port,
    uplink_network_name,
)
from wizard.engine.network.switching import PortClass, SwitchStack, cheapest_cable
from wizard.engine.topologies.site_pairs import tie_breaker_site
from wizard.engine.topologies.spec import Fabric, NetworkNeed, Shape
from wizard.model.cabling import CableRun, PortEnd
from wizard.model.catalogue import Catalogue
from wizard.model.names import short_part_name
from wizard.model.text import Text
from wizard.model.units import floor_exact

if TYPE_CHECKING:
    from wizard.engine.backup.extras import AuxiliaryMachines, BackupPlan

_EXISTING_DEVICES = {Fabric.ARRAY: "array"}


class _NodePortAllocator:
    """Allocates the ports of one node's cards, each once."""

    def __init__(self, device: str, cards: NetworkCards) -> None:
        self.device = device
        self.adapters = cards.adapters
        self.owners = cards.owners
        self.used = [0] * len(cards.adapters)

    def allocate(self, kind: PortClass, need: NetworkNeed) -> PortEnd:
        """Allocate the next port of a type, on the network's card with the most free ports."""
        owner = need.name if need.dedicated_cards else ""
        fitting = [
            index
            for index, card in enumerate(self.adapters)
            if (card.ports.gbps, card.ports.connector, self.owners[index]) == (kind.gbps, kind.connector, owner)
        ]
        index = max(fitting, key=lambda index: (self.adapters[index].ports.count - self.used[index], -index))
        self.used[index] += 1
        if self.used[index] > self.adapters[index].ports.count:
            raise ValueError(f"{self.device} has no port of {kind.gbps} Gbit/s left")
        return PortEnd(self.device, index + 1, self.used[index])


class _SwitchPortAllocator:
    """Allocates a switch's ports by type: ascending for nodes, descending for inter-switch links."""

    def __init__(self, device: str, stack: SwitchStack) -> None:
        self.device = device
        self.free: dict[PortClass, list[int]] = {}
        number = 1
        for ports in stack.switch.ports:
            kind = PortClass(ports.gbps, ports.connector)
            self.free.setdefault(kind, []).extend(range(number, number + ports.count))
            number += ports.count

    def allocate_first(self, kind: PortClass) -> PortEnd:
        """Allocate the first free port of a type."""
        return PortEnd(self.device, None, self.free[kind].pop(0))

    def allocate_last(self, kind: PortClass) -> PortEnd:
        """Allocate the last free port of a type."""
        return PortEnd(self.device, None, self.free[kind].pop())


_CLUSTER_RUNS_CACHE = EqualityCache[tuple[Shape, Cabling, tuple[str | None, ...], Catalogue], tuple[CableRun, ...]](
    maxsize=8
)
"""Cache of the nodes' cable runs, which most project edits leave unchanged."""


def build_cable_runs(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> tuple[CableRun, ...]:
    """Return the cabling of a design: nodes by number, then tie-breaker and backup servers.

    Raises
    ------
    ValueError
        If a card or a switch has fewer ports than the design requires.
    """
    sites = tuple(site.name or None for site in context.answers.sites)
    key = candidate.shape, candidate.network, sites, context.catalogue
    runs = list(_CLUSTER_RUNS_CACHE.get_or_compute(key, lambda: renumber_runs(_cluster_runs(*key))))
    runs += _array_runs(candidate.network, sites[0], context)
    if candidate.shape.tie_breaker and extras.tie_breaker is not None:
        witness_site = tie_breaker_site(context)
        name = None if witness_site is None else witness_site.name or None
        runs += _standalone_runs("tie-breaker", extras.tie_breaker.network, name, context)
    if candidate.shape.qdevice and extras.quorum_host is not None:
        runs += qdevice_cable_runs(context)
    if extras.backup is not None:
        runs += tuple(_backup_network_runs(extras.backup, candidate.network, runs, context))
    if extras.billed_backup is not None:
        runs += backup_cable_runs(extras.billed_backup, context, runs)
    return renumber_runs(runs)


def renumber_runs(runs: Iterable[CableRun]) -> tuple[CableRun, ...]:
    """Return the cable runs numbered from one."""
    return tuple(
        run if run.number == number else replace(run, number=number) for number, run in enumerate(runs, start=1)
    )


def qdevice_cable_runs(context: Context) -> Iterator[CableRun]:
    """Yield the cable run of a new QDevice host, if the catalogue has a suitable cable."""
    if qdevice_cable(context) is not None:
        yield _build_run(
            "qdevice",
            qdevice_port(context),
            PortEnd("qdevice", port=1),
            PortEnd("lan", path=1),
            None,
            context.catalogue,
        )


def backup_cable_runs(plan: BackupPlan, context: Context, existing_runs: Iterable[CableRun]) -> list[CableRun]:
    """Return the cable runs to the customer's switches for the backup servers not yet cabled."""
    if plan.server is None:
        return []
    cabled = {run.start.device for run in existing_runs} if context.answers.backup.own_network else ()
    uncabled = ((device, site) for device, _, site in _backup_server_devices(plan, context) if device not in cabled)
    return [run for device, site in uncabled for run in _standalone_runs(device, plan.server.network, site, context)]


def _backup_server_devices(plan: BackupPlan, context: Context) -> Iterator[tuple[str, int, str | None]]:
    """Yield each backup server's name on the bill, with the index and name of its site."""
    sites = [site.name or None for site in context.answers.sites]
    for number in range(plan.server_count):
        site_index = number // plan.servers_per_location
        device = "backup" if plan.server_count == 1 else f"backup-{number + 1}"
        yield device, site_index, sites[site_index] if site_index < len(sites) else None


def _backup_network_runs(
    plan: BackupPlan, network: Cabling, existing_runs: Sequence[CableRun], context: Context
) -> Iterator[CableRun]:
    """Yield the cable runs of the backup servers at sites with new switches for a backup network."""
    stack = network.stack_for("backup")
    if stack is None or plan.server is None:
        return
    allocator, used_ports = (
        _StackPortAllocator(stack, network.switch_names(stack)),
        {end for run in existing_runs for end in (run.start, run.end)},
    )
    ((need, kind),) = plan.server.network.ports
    for device, site_index, site in _backup_server_devices(plan, context):
        server = _NodePortAllocator(device, plan.server.network.cards)
        for link in range(need.links if site_index < stack.sites else 0):
            switch = allocator.switch_set(site_index, 0)[link % stack.width]
            while (end := switch.allocate_first(kind)) in used_ports:
                continue
            yield _build_run(need.name, kind, server.allocate(kind, need), end, site, context.catalogue)


def _array_runs(network: Cabling, site: str | None, context: Context) -> Iterator[CableRun]:
    """Yield the cables from each controller of a new storage system to each of the customer's switches."""
    controllers = context.rules.whole("network.array_ports_per_switch")
    for need, kind in network.ports:
        for number in range(need.links * controllers) if is_array_on_lan(need, network.stacks) else ():
            ends = PortEnd("array", path=number + 1), PortEnd("lan", path=1 + number % need.links)
            yield _build_run(need.name, kind, *ends, site, context.catalogue)


def _standalone_runs(device: str, network: Cabling, site: str | None, context: Context) -> Iterator[CableRun]:
    """Yield the cable runs of a machine that is connected to the customer's switches."""
    node = _NodePortAllocator(device, network.cards)
    for need, kind in network.ports:
        for link in range(need.links):
            run = _build_run(
                need.name, kind, node.allocate(kind, need), PortEnd("lan", path=link + 1), site, context.catalogue
            )
            # Copper ports negotiate down, so the customer's existing ports are fast enough.
            existing_gbps = max(1, floor_exact(context.answers.switch_gbps))
            yield replace(run, gbps=min(run.gbps, existing_gbps)) if kind.connector == "RJ45" else run


def _cluster_runs(
    shape: Shape, network: Cabling, sites: Sequence[str | None], catalogue: Catalogue
) -> Iterator[CableRun]:
    nodes = [_NodePortAllocator(f"node-{number}", network.cards) for number in range(1, shape.nodes + 1)]
    per_site = shape.nodes // shape.sites
    allocators = {stack.networks: _StackPortAllocator(stack, network.switch_names(stack)) for stack in network.stacks}
    for node_index, node in enumerate(nodes):
        site, position = divmod(node_index, per_site)
        for need, kind in network.ports:
            stack = network.stack_for(need.name)
            for link in range(need.links):
                if need.fabric in (Fabric.DIRECT, Fabric.MESH):
                    end = _peer_node_port(node_index, link, need, kind, nodes)
                elif stack is not None:
                    end = allocators[stack.networks].allocate(site, position, kind)
                else:
                    end = PortEnd(_EXISTING_DEVICES.get(need.fabric, "lan"), path=link + 1)
                if end is not None:
                    yield _build_run(need.name, kind, node.allocate(kind, need), end, sites[site], catalogue)
        for stack in network.stacks:
            if stack.fabric is Fabric.MANAGEMENT:
                bmc_port = PortEnd(node.device)
                yield _build_run(
                    BMC_NETWORK,
                    stack.kind,
                    bmc_port,
                    allocators[stack.networks].allocate(site, position, stack.kind),
                    sites[site],
                    catalogue,
                )
    for stack in network.stacks:
        yield from _inter_switch_runs(allocators[stack.networks], sites, catalogue)
        yield from _uplink_runs(allocators[stack.networks], sites, catalogue)


def _peer_node_port(
    node_index: int, link: int, need: NetworkNeed, kind: PortClass, nodes: list[_NodePortAllocator]
) -> PortEnd | None:
    """Return the other node's port of a direct cable; None if that node lists the cable itself."""
    if need.fabric is Fabric.DIRECT:
        return nodes[-1].allocate(kind, need) if node_index == 0 else None
    others = [number for number in range(len(nodes)) if number != node_index]
    return nodes[others[link]].allocate(kind, need) if others[link] > node_index else None


class _StackPortAllocator:
    """Allocates the switch ports of one stack at all sites to the nodes' links."""

    def __init__(self, stack: SwitchStack, names: tuple[str, ...]) -> None:
        self.stack = stack
        self.switches = [_SwitchPortAllocator(name, stack) for name in names]
        self.link_counts: dict[tuple[int, int], int] = {}

    def switch_set(self, site: int, set_index: int) -> list[_SwitchPortAllocator]:
        """Return one set of switches of a site."""
        first = (site * self.stack.sets + set_index) * self.stack.width
        return self.switches[first : first + self.stack.width]

    def allocate(self, site: int, position: int, kind: PortClass) -> PortEnd:
        """Allocate the port for a node's next link, alternating between the switches of its set."""
        link = self.link_counts.get((site, position), 0)
        self.link_counts[site, position] = link + 1
        switches = self.switch_set(site, position // self.stack.nodes_per_set)
        return switches[link % self.stack.width].allocate_first(kind)


def _inter_switch_runs(
    allocator: _StackPortAllocator, sites: Sequence[str | None], catalogue: Catalogue
) -> Iterator[CableRun]:
    """Yield the cables between the switches of a pair, and from pair to pair."""
    stack, peer = allocator.stack, allocator.stack.peer_port
    if peer is None:
        return
    for site in range(stack.sites):
        for set_index in range(stack.sets):
            switches = allocator.switch_set(site, set_index)
            for _ in range(stack.peer_links):
                yield _build_run(
                    PEER_NETWORK,
                    peer,
                    switches[0].allocate_last(peer),
                    switches[-1].allocate_last(peer),
                    sites[site],
                    catalogue,
                )
            if set_index:
                for previous, switch in zip(allocator.switch_set(site, set_index - 1), switches, strict=True):
                    yield _build_run(
                        PEER_NETWORK,
                        peer,
                        previous.allocate_last(peer),
                        switch.allocate_last(peer),
                        sites[site],
                        catalogue,
                    )


def _uplink_runs(
    allocator: _StackPortAllocator, sites: Sequence[str | None], catalogue: Catalogue
) -> Iterator[CableRun]:
    """Yield the cable runs from the new switches to existing equipment."""
    stack = allocator.stack
    for target, per_switch in stack.uplinks:
        for index, switch in enumerate(allocator.switches):
            site = sites[index // (stack.sets * stack.width)]
            for port in range(per_switch):
                # Each storage switch connects to every array controller; an uplink connects to the switch on its own
                # side.
                end = PortEnd(target, path=1 + (port if target == "array" else index % stack.width))
                yield _build_run(
                    uplink_network_name(target), stack.kind, switch.allocate_first(stack.kind), end, site, catalogue
                )


def _build_run(
    network: str, kind: PortClass, start: PortEnd, end: PortEnd, site: str | None, catalogue: Catalogue
) -> CableRun:
    cable = cheapest_cable(kind, catalogue)
    if cable is None:
        raise ValueError(f"no cable carries {kind.gbps} Gbit/s")
    return CableRun(0, network, kind.gbps, cable.id, Text("{name:part}", name=short_part_name(cable)), start, end, site)
