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
from wizard.engine.requirements.grown_demand import GuestClass
from wizard.model.inputs.workload import GpuNeed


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

        def size_difference(guest: GuestClass) -> tuple[int, Fraction]:
            return abs(guest.required_memory_bytes - self.memory_bytes), abs(guest.weighted_vcpus - self.vcpus)

        same_name = (guest for guest in classes if guest.name == self.name)
        return min(same_name, key=size_difference)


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
        quota_indices = _quota_indices(quotas)

        def quota_of(guest: GuestClass) -> int | None:
            return quota_indices.get((guest.gpu, guest.ha)) if guest.gpu else None

        pieces = []
        for guest in classes:
            pieces += [(guest, piece) for piece in guest.placement_items()]
        # The scale makes the vCPUs of every guest a whole number.
        denominators = [piece.vcpus.denominator for _, piece in pieces]
        denominators += [guest.weighted_vcpus.denominator for guest in classes]
        scale = lcm(*denominators)
        counts: dict[tuple[int, int, int | None], int] = {}
        names: dict[tuple[int, int, int | None], str] = {}
        for guest, piece in pieces:
            quota = None
            if quotas and piece.memory_bytes == guest.required_memory_bytes:
                quota = quota_of(guest)
            scaled_vcpus = piece.vcpus.numerator * scale // piece.vcpus.denominator
            key = (piece.memory_bytes, scaled_vcpus, quota)
            counts[key] = counts.get(key, 0) + piece.number
            names.setdefault(key, guest.name)
        anti_affinity = tuple(
            PlacementItem(
                number=guest.apart_count,
                memory_bytes=guest.required_memory_bytes,
                vcpus=int(guest.weighted_vcpus * scale),
                name=guest.name,
                label=guest.apart,
                quota=quota_of(guest),
            )
            for guest in classes
            if guest.apart_count
        )
        guests = tuple(
            PlacementItem(number, memory, vcpus, name=names[memory, vcpus, quota], quota=quota)
            for (memory, vcpus, quota), number in counts.items()
        )
        return cls(guests, scale, anti_affinity, quotas=tuple(quota.per_node for quota in quotas))


def _quota_indices(quotas: Sequence[GpuQuota]) -> dict[tuple[GpuNeed, bool], int]:
    """Return the index of the quota for each GPU need, with and without HA."""
    indices = {}
    for index, quota in enumerate(quotas):
        for need in quota.needs:
            indices[need, quota.ha] = index
    return indices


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
    # The first of equal nodes stands for all.
    distinct_nodes = nodes[:1] if are_equal else nodes
    rooms = [_room_of(node, guest_set.scale) for node in distinct_nodes]
    smallest = _NodeRoom(
        memory=min((room.memory for room in rooms), default=0), vcpus=min((room.vcpus for room in rooms), default=0)
    )
    # What fits on copies of the smallest node also fits on the real ones.
    smallest_rooms = [smallest] * len(nodes)
    orders = _sort_orders(guest_set, *smallest)
    first_fit = _first_fit(orders[0], smallest_rooms, guest_set.quotas)
    if isinstance(first_fit, list):
        return Placement(first_fit)
    attempts = _equal_node_attempts(guest_set, orders, smallest_rooms, steps)
    if not are_equal:
        attempts = chain(attempts, _unequal_node_attempts(guest_set, rooms))
    for attempt in attempts:
        if isinstance(attempt, list) and _keeps_quotas(attempt, guest_set.quotas):
            return Placement(attempt)
    return UnplacedGuest(first_fit.name, first_fit.memory_bytes, Fraction(first_fit.vcpus, guest_set.scale))


def _room_of(node: NodeSize, scale: int) -> _NodeRoom:
    return _NodeRoom(max(0, node.memory_bytes), max(0, int(node.vcpus * scale)))


def _keeps_quotas(allocations: Sequence[Allocation], quotas: Sequence[Sequence[int]]) -> bool:
    """Return whether no node has more guests than GPUs for them; only first-fit ensures that itself."""
    for index, limits in enumerate(quotas):
        in_quota = [per_node for item, per_node in allocations if item.quota == index]
        by_node = zip(*in_quota, strict=True)
        if any(sum(guests) > limit for guests, limit in zip(by_node, limits, strict=False)):
            return False
    return True


_Attempt = list[Allocation] | PlacementItem | None
"""The result of one strategy: the allocations if it succeeds."""


def _equal_node_attempts(
    guest_set: GuestSet, orders: list[list[PlacementItem]], rooms: list[_NodeRoom], steps: int
) -> Iterator[_Attempt]:
    if not rooms:
        return
    # Largest-first can put all CPU-heavy guests on one node and all memory-heavy ones on another, so try other ways.
    if not guest_set.anti_affinity:
        for order in orders:
            yield _spread_evenly(order, len(rooms), *rooms[0])
    for order in orders[1:]:  # the caller has tried the first order
        yield _first_fit(order, rooms, guest_set.quotas)
    if guest_set.quotas:
        for order in orders:
            yield _first_fit(order, rooms, guest_set.quotas, spreads_gpus=True)
    if not guest_set.anti_affinity:
        yield find_packing(guest_set.guests, len(rooms), *rooms[0], steps)


def _unequal_node_attempts(guest_set: GuestSet, rooms: list[_NodeRoom]) -> Iterator[_Attempt]:
    # No exhaustive search here: within its step limit it can miss on larger nodes what it finds on smaller ones.
    total_memory = sum(room.memory for room in rooms)
    total_vcpus = sum(room.vcpus for room in rooms)
    for order in _sort_orders(guest_set, total_memory, total_vcpus):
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
    free_memory = [room.memory for room in rooms]
    free_vcpus = [room.vcpus for room in rooms]
    allocations = []
    for item in with_checkpoints(order):
        capacities = []
        for memory, vcpus in zip(free_memory, free_vcpus, strict=True):
            by_vcpus = vcpus // item.vcpus if item.vcpus else item.number
            capacities.append(min(memory // item.memory_bytes, by_vcpus))
        remaining = item.number
        remaining_capacity = sum(capacities)
        if remaining_capacity < remaining:
            return None
        per_node = [0] * len(rooms)
        # Shares are rounded down, so the node with the most room comes last and takes the rest.
        for node in sorted(range(len(capacities)), key=capacities.__getitem__):
            taken = remaining * capacities[node] // remaining_capacity
            per_node[node] = taken
            remaining -= taken
            remaining_capacity -= capacities[node]
            free_memory[node] -= taken * item.memory_bytes
            free_vcpus[node] -= taken * item.vcpus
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
        for known_nodes, known_memory, known_vcpus in self._successes:
            if known_nodes <= nodes and known_memory <= memory and known_vcpus <= vcpus:
                return None
        for known_nodes, known_memory, known_vcpus, guest in self._failures:
            if nodes <= known_nodes and memory <= known_memory and vcpus <= known_vcpus:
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
    free = _FreeCapacity(
        memory=[room.memory for room in rooms],
        vcpus=[room.vcpus for room in rooms],
        open_nodes=nodes,
        min_guest_memory=min_memory,
        min_guest_vcpus=min_vcpus,
    )
    nodes_by_label: dict[str, set[int]] = {}
    allocations = []
    free_gpus = [list(quota) for quota in quotas]
    for item in with_checkpoints(order):
        per_node = [0] * len(rooms)
        used_nodes = None
        if item.label is not None:
            used_nodes = nodes_by_label.setdefault(item.label, set())
        if item.quota is not None:
            remaining = _place_with_gpus(item, free, free_gpus[item.quota], used_nodes, per_node, evenly=spreads_gpus)
        elif used_nodes is None:
            remaining = _fill_nodes(item.number, item.memory_bytes, item.vcpus, free, per_node)
        else:
            remaining = _place_one_per_node(item, free, used_nodes, per_node)
        if remaining:
            return item
        allocations.append(Allocation(item, per_node))
    return allocations


def _spread_evenly(order: list[PlacementItem], nodes: int, memory: int, vcpus: int) -> list[Allocation] | None:
    """Spread identical guests evenly, the rest on the emptiest nodes; return None if some do not fit."""
    free = _FreeCapacity(memory=[memory] * nodes, vcpus=[vcpus] * nodes, open_nodes=list(range(nodes)))
    allocations = []
    for item in with_checkpoints(order):
        per_node = _place_equal_shares(item, free)
        allocations.append(Allocation(item, per_node))
        rest = item.number - sum(per_node)
        if rest:
            rest = _place_on_emptiest(item, rest, free, per_node, memory, vcpus)
        if rest:
            rest = _fill_nodes(rest, item.memory_bytes, item.vcpus, free, per_node)
        if rest:
            return None
    return allocations


def _place_equal_shares(item: PlacementItem, free: _FreeCapacity) -> list[int]:
    """Put the same number of guests on each node, or as many of them as fit; return the number on each node."""
    nodes = len(free.memory)
    share = item.number // nodes
    share_memory = share * item.memory_bytes
    share_vcpus = share * item.vcpus
    if min(free.memory) >= share_memory and min(free.vcpus) >= share_vcpus:
        free.memory = [available - share_memory for available in free.memory]
        free.vcpus = [available - share_vcpus for available in free.vcpus]
        return [share] * nodes
    per_node = []
    for node in range(nodes):
        taken = min(share, free.memory[node] // item.memory_bytes)
        if item.vcpus:
            taken = min(taken, free.vcpus[node] // item.vcpus)
        free.memory[node] -= taken * item.memory_bytes
        free.vcpus[node] -= taken * item.vcpus
        per_node.append(taken)
    return per_node


def _place_on_emptiest(
    item: PlacementItem, number: int, free: _FreeCapacity, per_node: list[int], node_memory: int, node_vcpus: int
) -> int:
    """Put one more guest on each node with room, the emptiest first; return how many of ``number`` are left over."""
    # The sum of a node's two free shares, compared without dividing.
    emptiness = [
        memory * node_vcpus + vcpus * node_memory for memory, vcpus in zip(free.memory, free.vcpus, strict=True)
    ]
    for node in sorted(range(len(emptiness)), key=emptiness.__getitem__, reverse=True):
        if free.memory[node] >= item.memory_bytes and free.vcpus[node] >= item.vcpus:
            free.memory[node] -= item.memory_bytes
            free.vcpus[node] -= item.vcpus
            per_node[node] += 1
            number -= 1
            if not number:
                break
    return number


@dataclass(slots=True)
class _FreeCapacity:
    """Free memory and vCPUs per node; ``open_nodes`` have room for the smallest guest."""

    memory: list[int]
    vcpus: list[int]
    open_nodes: list[int]
    min_guest_memory: int = 0
    min_guest_vcpus: int = 0

    def close_full_nodes(self) -> None:
        memory = self.min_guest_memory
        vcpus = self.min_guest_vcpus
        self.open_nodes = [
            node for node in self.open_nodes if self.memory[node] >= memory and self.vcpus[node] >= vcpus
        ]


def _fill_nodes(number: int, guest_memory: int, guest_vcpus: int, free: _FreeCapacity, per_node: list[int]) -> int:
    """Put as many identical guests as fit on each node in turn; return how many are left over."""
    memory = free.memory
    vcpus = free.vcpus
    any_full = False
    for node in free.open_nodes:
        if not number:
            break
        if memory[node] < guest_memory or vcpus[node] < guest_vcpus:
            continue
        capacity = memory[node] // guest_memory
        if guest_vcpus:
            capacity = min(capacity, vcpus[node] // guest_vcpus)
        taken = min(capacity, number)
        memory[node] -= taken * guest_memory
        vcpus[node] -= taken * guest_vcpus
        per_node[node] += taken
        number -= taken
        if memory[node] < free.min_guest_memory or vcpus[node] < free.min_guest_vcpus:
            any_full = True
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

    def room(node: int) -> int:
        most = min(gpus[node], free.memory[node] // item.memory_bytes)
        if item.vcpus:
            most = min(most, free.vcpus[node] // item.vcpus)
        if used_nodes is not None:
            most = min(most, 0 if node in used_nodes else 1)
        return most

    while number:
        nodes = [node for node in free.open_nodes if room(node)]
        if not nodes:
            break
        share = number
        if evenly:
            share = max(1, number // len(nodes))
            nodes.sort(key=free.memory.__getitem__, reverse=True)
        for node in nodes:
            taken = min(share, number, room(node))
            if taken and used_nodes is not None:
                used_nodes.add(node)
            free.memory[node] -= taken * item.memory_bytes
            free.vcpus[node] -= taken * item.vcpus
            gpus[node] -= taken
            per_node[node] += taken
            number -= taken
    return number


def _place_one_per_node(item: PlacementItem, free: _FreeCapacity, used_nodes: set[int], per_node: list[int]) -> int:
    """Put one guest on each node that has none with the same label; return how many are left over."""
    number = item.number
    for node in free.open_nodes:
        if not number:
            break
        if free.memory[node] >= item.memory_bytes and free.vcpus[node] >= item.vcpus and node not in used_nodes:
            used_nodes.add(node)
            free.memory[node] -= item.memory_bytes
            free.vcpus[node] -= item.vcpus
            per_node[node] = 1
            number -= 1
    return number
