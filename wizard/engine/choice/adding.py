"""Search for the cheapest parts to add to sold nodes for a later demand, without replacing any.

Nodes stay identical. They keep their platform, processors, modules, drives, controller, cards and switches, and only
get more of the same.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.checkpoint import with_checkpoints
from wizard.engine.candidate import Candidate
from wizard.engine.choice.cheapest import fits, qdevice_cents, serves, unplaced
from wizard.engine.choice.supplies import supplied
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.cores import node_need
from wizard.engine.compute.memory import filled_further
from wizard.engine.network.cabling import Cabling, cablings_with
from wizard.engine.storage import rebuild
from wizard.engine.storage.adding import drives_added
from wizard.engine.storage.options import StorageOption
from wizard.engine.topologies.kind import Shape
from wizard.model.text import Text

_NETWORK = Text("the network would need different cards or switches")


def added(sold: Candidate, shapes: Sequence[Shape], workshop: Workshop) -> Candidate | Text:
    """Find the cheapest candidate that contains all parts of a sold one.

    Parameters
    ----------
    sold
        The installed design.
    shapes
        At least one shape, by ascending node count, none with fewer nodes than were sold.
    workshop
        Parts, rules and the later demand.

    Returns
    -------
    Candidate or Text
        The candidate, whose ``cents`` include all earlier purchases, or the reason why even the maximum node count is
        not enough.
    """
    best: Candidate | None = None
    why = _NETWORK
    for shape in with_checkpoints(shapes):
        if best is not None and shape.nodes * _node_cents(sold) >= best.cents:
            break
        for found in _ways(sold, shape, workshop):
            if isinstance(found, Text):
                why = found
            elif best is None or found.cents < best.cents:
                best = found
    return best or Text("With {n:node|nodes}, the maximum possible here, {why}.", n=shapes[-1].nodes, why=why)


def _ways(sold: Candidate, plain: Shape, workshop: Workshop) -> Iterator[Candidate | Text]:
    """Yield, for each drive set, the cheapest candidate of a shape or the reason why there is none."""
    context = workshop.context
    shape = rebuild.in_time(plain, context)
    if shape is None:
        yield Text("a failed node’s replicas are not rebuilt in time")
        return
    options = [one for one in drives_added(sold.storage, shape, context) if fits(sold.variant, one)]
    if not options:
        yield Text("additional drives of the same type do not fit or are not enough")
    for option in options:
        mine = rebuild.for_many_nvme(shape, context) if rebuild.many_nvme(option.nvme, context) else shape
        yield _completed(sold, mine, option, workshop)


def _completed(sold: Candidate, shape: Shape, option: StorageOption, workshop: Workshop) -> Candidate | Text:
    context, variant = workshop.context, sold.variant
    need = node_need(shape, context.demand)
    if not serves(sold.cpu, variant.sockets, need, option):
        return Text("the processors have too few cores")
    memories = filled_further(sold.memory, variant.platform, variant.sockets, sold.cpu, context.rules)
    enough = [one for one in memories if option.guest_memory(one.bytes) >= need.memory]
    if not enough:
        return Text("there are too few memory slots for modules of the same type")
    network = _network(sold, shape, option, workshop)
    if network is None:
        return _NETWORK
    array = workshop.array(shape)
    once = _network_cents(sold, network, workshop) + (0 if array is None else array.cents)
    once += qdevice_cents(context) if shape.qdevice or sold.shape.qdevice else 0
    for memory in enough:
        found = Candidate(shape, variant, sold.cpu, memory, option, network, 0, array)
        if not supplied(found, context.rules):
            return Text("the power supplies cannot support more parts")
        if unplaced(found, workshop) is None:
            return replace(found, cents=shape.nodes * _node_cents(found) + once)
    return Text("not every VM fits on a node")


def _node_cents(one: Candidate) -> int:
    return one.variant.cents + one.variant.sockets * one.cpu.cents + one.memory.cents + one.storage.cents


def _network(sold: Candidate, shape: Shape, option: StorageOption, workshop: Workshop) -> Cabling | None:
    variant = sold.variant
    pcie = variant.pcie_slots - (option.controller is not None)
    ways = cablings_with(sold.network, shape, pcie, variant.ocp_slots, workshop.context)
    fitting = (one for one in ways if option.lanes + one.cards.lanes <= variant.lanes)
    return min(fitting, key=lambda one: _network_cents(sold, one, workshop), default=None)


def _network_cents(sold: Candidate, network: Cabling, workshop: Workshop) -> int:
    """Return the price of a network plus the sold cables it leaves unused, which are not refunded [cents]."""
    had, has = (Counter({one.part: one.count for one in each.cables}) for each in (sold.network, network))
    parts = workshop.context.catalogue.parts
    return network.cents + sum(number * parts[part].cents for part, number in (had - has).items())
