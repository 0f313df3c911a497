"""Exact search for the cheapest design of a topology.

Prices are additive and the constraints are coupled through few variables, so the optimum is found by elimination. For a
node count, the drives determine the memory and threads reserved for the host; these determine the minimum memory and
cores, each of which has a cheapest part. A candidate is accepted only after the actual guests have been placed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from wizard.checkpoint import with_checkpoints
from wizard.engine.candidate import Candidate
from wizard.engine.choice.platforms import Variant
from wizard.engine.choice.supplies import supplied
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.cores import NodeNeed, node_need
from wizard.engine.compute.memory import MemorySet
from wizard.engine.compute.placement import Unplaced
from wizard.engine.demand.context import Context
from wizard.engine.network.cabling import Cabling, Wiring, quorum_cable
from wizard.engine.storage import floor as storage_floor
from wizard.engine.storage import options as storage
from wizard.engine.storage import rebuild
from wizard.engine.storage.options import StorageOption
from wizard.engine.storage.pools import most_drives
from wizard.engine.topologies.kind import Shape
from wizard.model.catalogue import Cpu


@dataclass(frozen=True, slots=True)
class Found:
    """The cheapest candidate, if any, the number evaluated, and the guest that could not be placed, if any."""

    candidate: Candidate | None
    judged: int
    unplaced: Unplaced | None
    nodes_tried: int


@dataclass(slots=True)
class _State:
    best: Candidate | None = None
    judged: int = 0
    unplaced: Unplaced | None = None
    nodes: int = 0

    def beats(self, cents: int, nodes: int) -> bool:
        return self.best is None or (cents, nodes) < (self.best.cents, self.best.shape.nodes)


def cheapest(shapes: Iterable[Shape], workshop: Workshop, once_cents: int = 0) -> Found:
    """Find the cheapest design among the shapes of a topology.

    Parameters
    ----------
    shapes
        Shapes by ascending node count.
    workshop
        Parts, demand and rules.
    once_cents
        Price of the extras that every shape needs, such as a tie-breaker [cents]; it does not affect the choice.

    Returns
    -------
    Found
        Ties go to the design with fewer nodes, then to the platform that comes first.
    """
    state = _State()
    context = workshop.context
    qdevice = qdevice_cents(context)
    barest = min((variant.least_cents for variant in workshop.compute), default=0)
    for plain in with_checkpoints(shapes):
        state.nodes = plain.nodes
        shape = rebuild.in_time(plain, context)
        if shape is None:
            continue
        array = workshop.array(shape)
        extra = once_cents + (qdevice if shape.qdevice else 0) + (0 if array is None else array.cents)
        if not state.beats(shape.nodes * barest + extra, shape.nodes):
            continue
        need = node_need(shape, context.demand)
        floors = _floors(shape, need, workshop)
        if not floors:
            continue
        least = shape.nodes * min(floors) + storage_floor.floor_cents(shape, context) + extra
        if not state.beats(least, shape.nodes):
            continue
        network = workshop.roomiest_cabling(shape)
        if network is not None and state.beats(least + network.cents, shape.nodes):
            _search_shape(shape, need, floors, workshop, extra, state)
    return Found(state.best, state.judged, state.unplaced, state.nodes)


def qdevice_cents(context: Context) -> int:
    """Return the price of a QDevice host and its cable, or 0 if the customer has one [cents]."""
    if context.answers.quorum_host or not context.catalogue.quorum_hosts:
        return 0
    cable = quorum_cable(context)
    return min(host.cents for host in context.catalogue.quorum_hosts) + (0 if cable is None else cable.cents)


def _floors(shape: Shape, need: NodeNeed, workshop: Workshop) -> list[int]:
    """Return, per platform, the lowest price of a node that meets the need, without drives and cards [cents]."""
    memory = need.memory + storage_floor.least_reserve(shape, workshop.context)
    return [variant.cents_with(need.cores, memory) for variant in workshop.compute]


def _search_shape(
    shape: Shape, need: NodeNeed, floors: list[int], workshop: Workshop, extra: int, state: _State
) -> None:
    """Try every platform with every set of drives."""
    context, nodes = workshop.context, shape.nodes
    roomiest = workshop.roomiest_cabling(shape)
    least_extra = extra + (0 if roomiest is None else roomiest.cents)
    dearest = None if state.best is None else (state.best.cents - least_extra) // nodes - min(floors)
    choices = storage.options(shape, context, most_drives(context.catalogue), dearest)
    if not choices:
        return
    faster: Shape | None = None
    # Try the potentially cheapest platforms first: an early good design prunes more of the search.
    cheap_first = sorted(zip(floors, workshop.compute, strict=True), key=lambda pair: pair[0])
    for floor, variant in with_checkpoints(cheap_first):
        for option in choices:
            if not state.beats(nodes * (floor + option.cents) + least_extra, nodes):
                break
            if not fits(variant, option) or sum(option.bays.values()) > variant.most_drives:
                continue
            mine = shape
            if rebuild.many_nvme(option.nvme, context):
                mine = faster = faster or rebuild.for_many_nvme(shape, context)
            network = _network(workshop.wiring(mine), variant, option)
            if network is None:
                continue
            fixed = nodes * (variant.cents + option.cents) + network.cents + extra
            if state.beats(fixed + nodes * (floor - variant.cents), nodes):
                _complete(mine, need, variant, option, network, fixed, workshop, state)


def fits(variant: Variant, option: StorageOption) -> bool:
    """Return whether a platform has the bays, ports and lanes for a set of drives."""
    if "compute" not in variant.platform.roles and not option.hard_disks:
        return False
    if not variant.holds(option.bays) or option.onboard > variant.platform.sata_ports:
        return False
    if option.boot is not None and not option.boot.mirrored and variant.platform.boot != "m.2":
        return False
    return option.lanes <= variant.lanes


def _network(wiring: Wiring, variant: Variant, option: StorageOption) -> Cabling | None:
    taken = 0 if option.controller is None else 1
    if variant.pcie_slots < taken:
        return None
    found = wiring.cheapest(variant.pcie_slots - taken, variant.ocp_slots)
    if found is None or option.lanes + found.cards.lanes > variant.lanes:
        return None
    return found


def _complete(
    shape: Shape,
    need: NodeNeed,
    variant: Variant,
    option: StorageOption,
    network: Cabling,
    fixed: int,
    workshop: Workshop,
    state: _State,
) -> None:
    """Try processors and memory by ascending price until the guests fit or the best price is exceeded."""
    for cents, cpu, memory in _pairs(shape, need, variant, option, fixed, state):
        if not state.beats(cents, shape.nodes):
            return
        candidate = Candidate(shape, variant, cpu, memory, option, network, cents, workshop.array(shape))
        if not supplied(candidate, workshop.context.rules):
            continue
        left = unplaced(candidate, workshop)
        if left is None:
            state.best = candidate
            return
        state.unplaced = left


def _pairs(
    shape: Shape, need: NodeNeed, variant: Variant, option: StorageOption, fixed: int, state: _State
) -> Iterator[tuple[int, Cpu, MemorySet]]:
    """Yield the processor and memory combinations that meet the node's totals, cheapest first."""
    enough = [one for one in variant.memories if option.guest_memory(one.bytes) >= need.memory]
    cpus = [cpu for cpu in variant.cpus if serves(cpu, variant.sockets, need, option)]
    state.judged += len(enough) * len(cpus)
    if not enough or not cpus:
        return
    nodes, sockets = shape.nodes, variant.sockets
    first = min(
        ((nodes * (memory.cents + sockets * cpu.cents), cpu, memory) for memory in enough[:1] for cpu in cpus[:1]),
        key=lambda pair: pair[0],
    )
    if first[2].bytes <= first[1].maximum_memory * sockets:
        yield fixed + first[0], first[1], first[2]
    pairs = [
        (nodes * (memory.cents + sockets * cpu.cents), cpu, memory)
        for memory in enough
        for cpu in cpus
        if memory.bytes <= cpu.maximum_memory * sockets
    ]
    for cents, cpu, memory in sorted(pairs, key=lambda pair: (pair[0], pair[1].id, pair[2].bytes)):
        yield fixed + cents, cpu, memory


def serves(cpu: Cpu, sockets: int, need: NodeNeed, option: StorageOption) -> bool:
    """Return whether a node's processors leave enough cores and threads for its guests."""
    return cpu.threads * sockets >= need.threads and option.guest_cores(cpu, sockets) >= need.cores


def unplaced(candidate: Candidate, workshop: Workshop) -> Unplaced | None:
    """Place all guests on all nodes and HA guests on the surviving nodes; return a guest that does not fit.

    The surviving nodes are tried first: if all guests have HA, that placement also proves the one on all nodes.
    """
    shape, memory = candidate.shape, candidate.guest_memory
    vcpus = candidate.guest_cores * workshop.context.demand.vcpus_per_core
    after = workshop.survivors.unplaced(shape.survivors, memory, vcpus) if shape.failures else None
    return workshop.everyone.unplaced(shape.nodes, memory, vcpus) or after
