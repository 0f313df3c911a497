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
from wizard.engine.choice.cheapest import find_unplaced_guest, has_enough_cores, qdevice_cents, storage_fits_platform
from wizard.engine.choice.power_supplies import has_sufficient_power
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.compute.cores import node_requirement
from wizard.engine.compute.memory import larger_memory_sets
from wizard.engine.network.cabling import Cabling, cablings_reusing
from wizard.engine.storage import rebuild
from wizard.engine.storage.expansion import expanded_storage_options
from wizard.engine.storage.options import StorageOption
from wizard.engine.topologies.spec import Shape
from wizard.model.text import Text

_NETWORK_MISMATCH = Text("the network would need different cards or switches")


def cheapest_expansion(sold: Candidate, shapes: Sequence[Shape], search_cache: SearchCache) -> Candidate | Text:
    """Find the cheapest candidate that contains all parts of a sold one.

    Parameters
    ----------
    sold
        The installed design.
    shapes
        At least one shape, by ascending node count, none with fewer nodes than were sold.
    search_cache
        Parts, rules and the later demand.

    Returns
    -------
    Candidate or Text
        The candidate, whose ``cents`` include all earlier purchases, or the reason why even the maximum node count is
        not enough.
    """
    best: Candidate | None = None
    reason = _NETWORK_MISMATCH
    for shape in with_checkpoints(shapes):
        if best is not None and shape.nodes * _node_cents(sold) >= best.cents:
            break
        for result in _expansion_candidates(sold, shape, search_cache):
            if isinstance(result, Text):
                reason = result
            elif best is None or result.cents < best.cents:
                best = result
    return best or Text("With {n:node|nodes}, the maximum possible here, {why}.", n=shapes[-1].nodes, why=reason)


def _expansion_candidates(sold: Candidate, base_shape: Shape, search_cache: SearchCache) -> Iterator[Candidate | Text]:
    """Yield, for each drive set, the cheapest candidate of a shape or the reason why there is none."""
    context = search_cache.context
    shape = rebuild.with_rebuild_bandwidth(base_shape, context)
    if shape is None:
        yield Text("a failed node’s replicas are not rebuilt in time")
        return
    options = [
        option
        for option in expanded_storage_options(sold.storage, shape, context)
        if storage_fits_platform(sold.variant, option)
    ]
    if not options:
        yield Text("additional drives of the same type do not fit or are not enough")
    for option in options:
        final_shape = (
            rebuild.with_fast_ceph_ports(shape, context)
            if rebuild.needs_fast_ceph_ports(option.nvme_drives, context)
            else shape
        )
        yield _complete_candidate(sold, final_shape, option, search_cache)


def _complete_candidate(
    sold: Candidate, shape: Shape, option: StorageOption, search_cache: SearchCache
) -> Candidate | Text:
    context, variant = search_cache.context, sold.variant
    need = node_requirement(shape, context.demand)
    if not has_enough_cores(sold.cpu, variant.sockets, need, option):
        return Text("the processors have too few cores")
    memories = larger_memory_sets(sold.memory, variant.platform, variant.sockets, sold.cpu, context.rules)
    sufficient = [memory for memory in memories if option.guest_memory(memory.bytes) >= need.memory]
    if not sufficient:
        return Text("there are too few memory slots for modules of the same type")
    network = _cheapest_network(sold, shape, option, search_cache)
    if network is None:
        return _NETWORK_MISMATCH
    array = search_cache.array_for(shape)
    shared_cents = _network_cents(sold, network, search_cache) + (0 if array is None else array.cents)
    shared_cents += qdevice_cents(context) if shape.qdevice or sold.shape.qdevice else 0
    for memory in sufficient:
        candidate = Candidate(shape, variant, sold.cpu, memory, option, network, 0, array)
        if not has_sufficient_power(candidate, context.rules):
            return Text("the power supplies cannot support more parts")
        if find_unplaced_guest(candidate, search_cache) is None:
            return replace(candidate, cents=shape.nodes * _node_cents(candidate) + shared_cents)
    return Text("not every VM fits on a node")


def _node_cents(candidate: Candidate) -> int:
    return (
        candidate.variant.cents
        + candidate.variant.sockets * candidate.cpu.cents
        + candidate.memory.cents
        + candidate.storage.cents
    )


def _cheapest_network(
    sold: Candidate, shape: Shape, option: StorageOption, search_cache: SearchCache
) -> Cabling | None:
    variant = sold.variant
    pcie = variant.pcie_slots - (option.controller is not None)
    cablings = cablings_reusing(sold.network, shape, pcie, variant.ocp_slots, search_cache.context)
    fitting = (cabling for cabling in cablings if option.lanes + cabling.cards.lanes <= variant.lanes)
    return min(fitting, key=lambda cabling: _network_cents(sold, cabling, search_cache), default=None)


def _network_cents(sold: Candidate, network: Cabling, search_cache: SearchCache) -> int:
    """Return the price of a network plus the sold cables it leaves unused, which are not refunded [cents]."""
    sold_cables, new_cables = (
        Counter({cable.part: cable.count for cable in cabling.cables}) for cabling in (sold.network, network)
    )
    parts = search_cache.context.catalogue.parts
    return network.cents + sum(number * parts[part].cents for part, number in (sold_cables - new_cables).items())
