"""Guest placement: assigns each guest to a node, which proves that more than the totals fit."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from itertools import chain
from math import lcm
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.compute.packing import Allocation, PlacementItem, find_packing
from wizard.engine.gpu.quotas import GpuQuota
from wizard.engine.requirements.horizon import GuestClass


class NodeSize(NamedTuple):
    """The memory and vCPUs that one node provides to guests."""

    memory_bytes: int
    vcpus: Fraction


class _NodeRoom(NamedTuple):
    """A node's size with its vCPUs scaled like those of the guests."""

    memory: int
    vcpus: int


@dataclass(frozen=True, slots=True)
class UnplacedGuest:
    """The first guest that fits on no node."""

    name: str
    memory_bytes: int
    """Includes the overhead."""
    vcpus: Fraction
    only_on_restart: str | None = None
    """The name of the single VM, if all guests fit but this one cannot be restarted after a failure."""

    def guest_class(self, classes: Iterable[GuestClass]) -> GuestClass:
        """Return the class that the guest belongs to; names need not be unique."""
        return min(
            (guest for guest in classes if guest.name == self.name),
            key=lambda guest: (
                abs(guest.required_memory_bytes - self.memory_bytes),
                abs(guest.weighted_vcpus - self.vcpus),
            ),
        )


@dataclass(frozen=True, slots=True)
class Placement:
    """An assignment of all guests to nodes; each allocation lists the nodes in the order given."""

    allocations: Sequence[Allocation]


@dataclass(frozen=True, slots=True)
class GuestSet:
    """Guests to place, grouped by size, with their vCPUs multiplied by ``scale``.

    ``anti_affinity`` lists the guests that must not share a node. ``quotas`` has, for each GPU quota, the number of
    its guests that each node can run.
    """

    guests: tuple[PlacementItem, ...]
    scale: int
    anti_affinity: tuple[PlacementItem, ...] = ()
    quotas: tuple[tuple[int, ...], ...] = ()

    @classmethod
    def from_classes(cls, classes: Iterable[GuestClass], quotas: Sequence[GpuQuota] = ()) -> GuestSet:
        """Group guests by size, including the fractional guests that growth leaves over, which take no GPU."""
        classes = tuple(classes)
        indices = {(need, quota.ha): index for index, quota in enumerate(quotas) for need in quota.needs}

        def quota_of(guest: GuestClass) -> int | None:
            return indices.get((guest.gpu, guest.ha)) if guest.gpu else None

        pieces = [(guest, piece) for guest in classes for piece in guest.placement_items()]
        scale = lcm(
            *(piece.vcpus.denominator for _, piece in pieces), *(guest.weighted_vcpus.denominator for guest in classes)
        )
        counts: dict[tuple[int, int, int | None], int] = {}
        names: dict[tuple[int, int, int | None], str] = {}
        for guest, piece in pieces:
            quota = quota_of(guest) if quotas and piece.memory_bytes == guest.required_memory_bytes else None
            key = (piece.memory_bytes, piece.vcpus.numerator * scale // piece.vcpus.denominator, quota)
            counts[key] = counts.get(key, 0) + piece.number
            names.setdefault(key, guest.name)
        anti_affinity = tuple(
            PlacementItem(
                guest.apart_count,
                guest.required_memory_bytes,
                int(guest.weighted_vcpus * scale),
                guest.name,
                guest.apart,
                quota_of(guest),
            )
            for guest in classes
            if guest.apart_count
        )
        guests = tuple(
            PlacementItem(number, memory, vcpus, names[memory, vcpus, quota], None, quota)
            for (memory, vcpus, quota), number in counts.items()
        )
        return cls(guests, scale, anti_affinity, tuple(quota.per_node for quota in quotas))


def place(guest_set: GuestSet, nodes: Sequence[NodeSize], steps: int) -> Placement | UnplacedGuest:
    """Place guests by first-fit decreasing, then evenly, then by exhaustive search.

    If all three fail, return the first guest that does not fit.

    Parameters
    ----------
    guest_set
        Guests to place.
    nodes
        The nodes, which may be unequal.
    steps
        Step limit of the exhaustive search, which is skipped if there are anti-affinity guests.

    Returns
    -------
    Placement or UnplacedGuest
        An unplaced guest proves that there is no placement only for equal nodes and if the steps sufficed, so a
        rejection errs on the safe side.

    Notes
    -----
    Placing the HA guests on ``nodes - failures`` nodes proves that there is room after a failure. Whether HA finds that
    room is a matter of :mod:`~wizard.engine.compute.restart`.

    References
    ----------
    Johnson (1973), Near-optimal bin packing algorithms: first-fit decreasing.
    """
    are_equal = not nodes or nodes.count(nodes[0]) == len(nodes)
    rooms = [
        _NodeRoom(max(0, node.memory_bytes), max(0, int(node.vcpus * guest_set.scale)))
        for node in (nodes[:1] if are_equal else nodes)
    ]
    smallest = _NodeRoom(
        min((room.memory for room in rooms), default=0), min((room.vcpus for room in rooms), default=0)
    )
    # What fits on copies of the smallest node also fits on the real ones.
    orders = _sort_orders(guest_set, *smallest)
    first_fit = _first_fit(orders[0], [smallest] * len(nodes), guest_set.quotas)
    if isinstance(first_fit, list):
        return Placement(first_fit)
    attempts = chain(
        _equal_node_attempts(guest_set, orders, [smallest] * len(nodes), steps) if nodes else (),
        () if are_equal else _unequal_node_attempts(guest_set, rooms),
    )
    for attempt in attempts:
        if isinstance(attempt, list) and _keeps_quotas(attempt, guest_set.quotas):
            return Placement(attempt)
    return UnplacedGuest(first_fit.name, first_fit.memory_bytes, Fraction(first_fit.vcpus, guest_set.scale))


def _keeps_quotas(allocations: Sequence[Allocation], quotas: Sequence[Sequence[int]]) -> bool:
    """Return whether no node has more guests than GPUs for them; only first-fit ensures that itself."""
    for index, limits in enumerate(quotas):
        by_node = zip(*(per_node for item, per_node in allocations if item.quota == index), strict=True)
        if any(sum(guests) > limit for guests, limit in zip(by_node, limits, strict=False)):
            return False
    return True


_Attempt = list[Allocation] | PlacementItem | None
"""The result of one strategy: the allocations if it succeeds."""


def _equal_node_attempts(
    guest_set: GuestSet, orders: list[list[PlacementItem]], rooms: list[_NodeRoom], steps: int
) -> Iterator[_Attempt]:
    # Largest-first can put all CPU-heavy guests on one node and all memory-heavy ones on another, so try other ways.
    if not guest_set.anti_affinity:
        yield from (_spread_evenly(order, len(rooms), *rooms[0]) for order in orders)
    yield from (_first_fit(order, rooms, guest_set.quotas) for order in orders[1:])
    if guest_set.quotas:
        yield from (_first_fit(order, rooms, guest_set.quotas, spreads_gpus=True) for order in orders)
    if not guest_set.anti_affinity:
        yield find_packing(guest_set.guests, len(rooms), *rooms[0], steps)


def _unequal_node_attempts(guest_set: GuestSet, rooms: list[_NodeRoom]) -> Iterator[_Attempt]:
    # No exhaustive search here: within its step limit it can miss on larger nodes what it finds on smaller ones.
    for order in _sort_orders(guest_set, sum(room.memory for room in rooms), sum(room.vcpus for room in rooms)):
        yield _first_fit(order, rooms, guest_set.quotas)
        yield _first_fit(order, rooms, guest_set.quotas, backwards=True)
        if guest_set.quotas:
            yield _first_fit(order, rooms, guest_set.quotas, spreads_gpus=True)
        if not guest_set.anti_affinity:
            yield _spread_proportionally(order, rooms)


@lru_cache(maxsize=512)
def place_on_equal_nodes(
    guest_set: GuestSet, nodes: int, memory: int, vcpus: Fraction, steps: int
) -> UnplacedGuest | None:
    """Return the guest that :func:`place` rejects, if any. The search caches only this, as assignments are large."""
    result = place(guest_set, (NodeSize(memory, vcpus),) * nodes, steps)
    return result if isinstance(result, UnplacedGuest) else None


def place_on_unequal_nodes(guest_set: GuestSet, nodes: tuple[NodeSize, ...], steps: int) -> UnplacedGuest | None:
    """Return the guest that :func:`place` rejects, if any."""
    result = place(guest_set, nodes, steps)
    return result if isinstance(result, UnplacedGuest) else None


def _spread_proportionally(order: list[PlacementItem], rooms: list[_NodeRoom]) -> list[Allocation] | None:
    """Distribute identical guests in proportion to each node's room; return None if some do not fit."""
    memory = [room.memory for room in rooms]
    free_vcpus = [room.vcpus for room in rooms]
    allocations = []
    for item in with_checkpoints(order):
        number = item.number
        size = item.memory_bytes
        width = item.vcpus
        capacities = [
            min(free // size, vcpus // width if width else number)
            for free, vcpus in zip(memory, free_vcpus, strict=True)
        ]
        remaining = number
        total_capacity = sum(capacities)
        per_node = [0] * len(rooms)
        if total_capacity < number:
            return None
        for node in sorted(range(len(capacities)), key=capacities.__getitem__):
            per_node[node] = taken = remaining * capacities[node] // total_capacity
            remaining = remaining - taken
            total_capacity = total_capacity - capacities[node]
            memory[node] -= taken * size
            free_vcpus[node] -= taken * width
        allocations.append(Allocation(item, per_node))
    return allocations


class PlacementCache:
    """Cache of successful and failed placements of a guest set; a success also covers more or larger nodes.

    A design is therefore never rejected for guests that fit on a smaller one.
    """

    def __init__(self, guest_set: GuestSet, steps: int) -> None:
        self.guest_set = guest_set
        self.steps = steps
        self._successes: list[tuple[int, int, Fraction]] = []
        self._failures: list[tuple[int, int, Fraction, UnplacedGuest]] = []

    def find_unplaced(self, nodes: int, memory: int, vcpus: Fraction) -> UnplacedGuest | None:
        """Return the result of :func:`place_on_equal_nodes`, from the cache if an earlier result implies it."""
        if any(
            known_nodes <= nodes and size <= memory and width <= vcpus for known_nodes, size, width in self._successes
        ):
            return None
        for known_nodes, size, width, guest in self._failures:
            if nodes <= known_nodes and memory <= size and vcpus <= width:
                return guest
        result = place_on_equal_nodes(self.guest_set, nodes, memory, vcpus, self.steps)
        if result is None:
            self._successes.append((nodes, memory, vcpus))
        else:
            self._failures.append((nodes, memory, vcpus, result))
        return result


def _sort_orders(guest_set: GuestSet, memory: int, vcpus: int) -> list[list[PlacementItem]]:
    """Return the guests in several orders, each by descending size."""
    items = guest_set.guests + guest_set.anti_affinity
    sort_keys: tuple[Callable[[PlacementItem], tuple[int, int]], ...] = (
        # A guest's size is the larger of its two shares of a node, or their sum; compared without dividing.
        lambda item: (max(item.memory_bytes * vcpus, item.vcpus * memory), item.memory_bytes),
        lambda item: (item.memory_bytes * vcpus + item.vcpus * memory, item.memory_bytes),
        lambda item: (item.memory_bytes, item.vcpus),
        lambda item: (item.vcpus, item.memory_bytes),
    )
    orders = [sorted(items, key=sort_key, reverse=True) for sort_key in sort_keys]
    if guest_set.anti_affinity:
        # Anti-affinity guests are the most constrained, so also try placing them first.
        orders += [sorted(order, key=lambda item: item.label is None) for order in orders]
    if guest_set.quotas:
        orders += [sorted(order, key=lambda item: item.quota is None) for order in orders]
    return orders


def _first_fit(
    order: list[PlacementItem],
    rooms: list[_NodeRoom],
    quotas: Sequence[Sequence[int]],
    *,
    backwards: bool = False,
    spreads_gpus: bool = False,
) -> list[Allocation] | PlacementItem:
    """Place guests in order, each on the first node with room, or return the first that does not fit."""
    min_memory = min((item.memory_bytes for item in order), default=0)
    min_vcpus = min((item.vcpus for item in order), default=0)
    nodes = sorted(range(len(rooms)), reverse=backwards)
    free = _FreeCapacity([room.memory for room in rooms], [room.vcpus for room in rooms], nodes, min_memory, min_vcpus)
    nodes_by_label: dict[str, set[int]] = {}
    allocations = []
    free_gpus = [list(quota) for quota in quotas]
    for item in with_checkpoints(order):
        per_node = [0] * len(rooms)
        if item.quota is not None:
            used_nodes = None if item.label is None else nodes_by_label.setdefault(item.label, set())
            remaining = _place_with_gpus(item, free, free_gpus[item.quota], used_nodes, per_node, evenly=spreads_gpus)
        elif item.label is None:
            remaining = _fill_nodes(item.number, item.memory_bytes, item.vcpus, free, per_node)
        else:
            remaining = _place_one_per_node(item, free, nodes_by_label.setdefault(item.label, set()), per_node)
        if remaining:
            return item
        allocations.append(Allocation(item, per_node))
    return allocations


def _spread_evenly(order: list[PlacementItem], nodes: int, memory: int, vcpus: int) -> list[Allocation] | None:
    """Spread identical guests evenly, the rest on the emptiest nodes; return None if some do not fit."""
    free = _FreeCapacity([memory] * nodes, [vcpus] * nodes, list(range(nodes)))
    free_memory = free.memory
    free_vcpus = free.vcpus
    allocations = []
    for item in with_checkpoints(order):
        number = item.number
        size = item.memory_bytes
        width = item.vcpus
        each, rest = divmod(number, nodes)
        added_memory = each * size
        added_vcpus = each * width
        per_node = [each] * nodes
        allocations.append(Allocation(item, per_node))
        if min(free_memory) >= added_memory and min(free_vcpus) >= added_vcpus:
            free_memory[:] = [available - added_memory for available in free_memory]
            free_vcpus[:] = [available - added_vcpus for available in free_vcpus]
        else:
            for node in range(nodes):
                per_node[node] = taken = min(
                    each, free_memory[node] // size, free_vcpus[node] // width if width else each
                )
                free_memory[node] -= taken * size
                free_vcpus[node] -= taken * width
                rest += each - taken
        if not rest:
            continue
        emptiness = [
            available * vcpus + threads * memory for available, threads in zip(free_memory, free_vcpus, strict=True)
        ]
        for node in sorted(range(nodes), key=emptiness.__getitem__, reverse=True):
            if free_memory[node] >= size and free_vcpus[node] >= width:
                free_memory[node] -= size
                free_vcpus[node] -= width
                per_node[node] += 1
                rest -= 1
                if not rest:
                    break
        if rest and _fill_nodes(rest, size, width, free, per_node):
            return None
    return allocations


@dataclass(slots=True)
class _FreeCapacity:
    """Free memory and vCPUs per node; ``open_nodes`` have room for the smallest guest."""

    memory: list[int]
    vcpus: list[int]
    open_nodes: list[int]
    min_guest_memory: int = 0
    min_guest_vcpus: int = 0

    def close_full_nodes(self) -> None:
        size = self.min_guest_memory
        width = self.min_guest_vcpus
        self.open_nodes = [node for node in self.open_nodes if self.memory[node] >= size and self.vcpus[node] >= width]


def _fill_nodes(number: int, size: int, width: int, free: _FreeCapacity, per_node: list[int]) -> int:
    """Put as many identical guests as fit on each node in turn; return how many are left over."""
    memory = free.memory
    vcpus = free.vcpus
    any_full = False
    for node in free.open_nodes:
        if not number:
            break
        if memory[node] < size or vcpus[node] < width:
            continue
        capacity = memory[node] // size
        if width:
            capacity = min(capacity, vcpus[node] // width)
        taken = min(capacity, number)
        memory[node] -= taken * size
        vcpus[node] -= taken * width
        per_node[node] += taken
        number -= taken
        any_full = any_full or memory[node] < free.min_guest_memory or vcpus[node] < free.min_guest_vcpus
    if any_full:
        free.close_full_nodes()
    return number


def _place_with_gpus(
    item: PlacementItem,
    free: _FreeCapacity,
    gpus: list[int],
    used_nodes: set[int] | None,
    per_node: list[int],
    *,
    evenly: bool,
) -> int:
    """Put guests on nodes with a GPU for them, in turn or the emptiest first; return how many are left over."""
    number = item.number
    size = item.memory_bytes
    width = item.vcpus

    def room(node: int) -> int:
        most = min(gpus[node], free.memory[node] // size, free.vcpus[node] // width if width else number)
        return most if used_nodes is None else min(most, int(node not in used_nodes))

    while number and (nodes := list(filter(room, free.open_nodes))):
        share = max(1, number // len(nodes)) if evenly else number
        for node in sorted(nodes, key=free.memory.__getitem__, reverse=True) if evenly else nodes:
            taken = min(share, number, room(node))
            if taken and used_nodes is not None:
                used_nodes.add(node)
            free.memory[node] -= taken * size
            free.vcpus[node] -= taken * width
            gpus[node] -= taken
            per_node[node] += taken
            number -= taken
    return number


def _place_one_per_node(item: PlacementItem, free: _FreeCapacity, used_nodes: set[int], per_node: list[int]) -> int:
    """Put one guest on each node that has none with the same label; return how many are left over."""
    number = item.number
    size = item.memory_bytes
    width = item.vcpus
    for node in free.open_nodes:
        if not number:
            break
        if free.memory[node] >= size and free.vcpus[node] >= width and node not in used_nodes:
            used_nodes.add(node)
            free.memory[node] -= size
            free.vcpus[node] -= width
            per_node[node] = 1
            number -= 1
    return number
