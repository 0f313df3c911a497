"""Guest placement: proves that the individual guests fit on the nodes, not just their totals."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from math import lcm

from wizard.checkpoint import with_checkpoints
from wizard.engine.compute.packing import packs
from wizard.engine.demand.horizon import GuestClass

Piece = tuple[int, int, int, str, int | None]
"""Identical guests: count, memory [bytes], vCPUs · scale, one guest's name, and anti-affinity label."""


@dataclass(frozen=True, slots=True)
class Unplaced:
    """The first guest that fits on no node."""

    name: str
    memory_bytes: int
    vcpus: Fraction


@dataclass(frozen=True, slots=True)
class Crowd:
    """Guests to place, grouped by size: ``(count, memory [bytes], vCPUs · scale, one guest's name)``.

    ``anti_affinity`` lists the guests that must not share a node, in the same form plus the label's number.
    """

    guests: tuple[tuple[int, int, int, str], ...]
    scale: int
    apart: tuple[tuple[int, int, int, str, int], ...] = ()

    @classmethod
    def of(cls, classes: Iterable[GuestClass]) -> Crowd:
        """Group guests by size, including the fractional guests that growth leaves over."""
        classes = tuple(classes)
        pieces = [(one.name, *piece) for one in classes for piece in one.pieces()]
        scale = lcm(*(width.denominator for _, _, _, width in pieces), *(one.width.denominator for one in classes))
        numbers: dict[tuple[int, int], int] = {}
        names: dict[tuple[int, int], str] = {}
        for name, number, size, width in pieces:
            sizes = (size, int(width * scale))
            numbers[sizes] = numbers.get(sizes, 0) + number
            names.setdefault(sizes, name)
        labels = {label: place for place, label in enumerate(dict.fromkeys(one.apart for one in classes))}
        apart = tuple(
            (one.members, one.memory_bytes, int(one.width * scale), one.name, labels[one.apart])
            for one in classes
            if one.members
        )
        return cls(tuple((number, *key, names[key]) for key, number in numbers.items()), scale, apart)


@lru_cache(maxsize=512)
def place(crowd: Crowd, nodes: int, memory: int, vcpus: Fraction, steps: int) -> Unplaced | None:
    """Place guests on identical nodes by first-fit decreasing, then evenly, then by exhaustive search.

    If all three fail, return the first guest that does not fit.

    Parameters
    ----------
    crowd
        Guests to place.
    nodes
        Number of identical nodes.
    memory
        Memory that each node provides to guests [bytes].
    vcpus
        vCPUs that each node provides to guests.
    steps
        Step limit of the exhaustive search, which is skipped if there are anti-affinity guests.

    Returns
    -------
    UnplacedGuest or None
        None proves that every guest has a node. An unplaced guest proves the opposite only if the steps sufficed, so a
        rejection errs on the safe side.

    Notes
    -----
    Placing the HA guests on ``nodes - failures`` identical nodes covers the failure of any ``failures`` nodes. Run the
    guests as placed here and keep the other nodes free of them. Each failed node then has a free node of the same size
    that takes all its guests, which preserves anti-affinity, and no other guest has to move.

    References
    ----------
    Johnson (1973), Near-optimal bin packing algorithms: first-fit decreasing.
    """
    room = int(vcpus * crowd.scale)
    orders = _orders(crowd, memory, room)
    refused = [_first_fit(orders[0], [memory] * nodes, [room] * nodes)]
    if refused[0] is None:
        return None
    # Largest-first can put all CPU-heavy guests on one node and all memory-heavy ones on another, so try other orders.
    if any(_first_fit(order, [memory] * nodes, [room] * nodes) is None for order in orders[1:]):
        return None
    if not crowd.apart and any(_spreads(order, nodes, memory, room) for order in orders):
        return None
    if not crowd.apart and packs([one[:3] for one in crowd.guests], nodes, memory, room, steps):
        return None
    name, size, width = refused[0]
    return Unplaced(name, size, Fraction(width, crowd.scale))


def place_on(crowd: Crowd, nodes: tuple[tuple[int, Fraction], ...], steps: int) -> Unplaced | None:
    """Like :func:`place_on_equal_nodes`, but for unequal nodes, each given as memory [bytes] and vCPUs."""
    memory, room = [size for size, _ in nodes], [int(vcpus * crowd.scale) for _, vcpus in nodes]
    left = place(crowd, len(nodes), min(memory), min(vcpus for _, vcpus in nodes), steps)
    if left is None or len(set(nodes)) == 1:
        return left
    for order in _orders(crowd, sum(memory), sum(room)):
        if any(_first_fit(order, memory[::way], room[::way]) is None for way in (1, -1)):
            return None
        if not crowd.apart and _in_proportion(order, list(memory), list(room)):
            return None
    return left


def _in_proportion(order: list[Piece], memory: list[int], room: list[int]) -> bool:
    """Return whether all guests fit if identical ones are distributed in proportion to each node's room."""
    for number, size, width, _, _ in with_checkpoints(order):
        fits = [
            min(free // size, vcpus // width if width else number) for free, vcpus in zip(memory, room, strict=True)
        ]
        left, places = number, sum(fits)
        if places < number:
            return False
        for node in sorted(range(len(fits)), key=fits.__getitem__):
            taken = left * fits[node] // places
            left, places = left - taken, places - fits[node]
            memory[node] -= taken * size
            room[node] -= taken * width
    return True


class Places:
    """Cache of successful and failed placements of a guest set; a success also covers more or larger nodes.

    A design is therefore never rejected for guests that fit on a smaller one.
    """

    def __init__(self, crowd: Crowd, steps: int) -> None:
        self.crowd = crowd
        self.steps = steps
        self._placed: list[tuple[int, int, Fraction]] = []
        self._refused: list[tuple[int, int, Fraction, Unplaced]] = []

    def unplaced(self, nodes: int, memory: int, vcpus: Fraction) -> Unplaced | None:
        """Return the result of :func:`place_on_equal_nodes`, from the cache if an earlier result implies it."""
        if any(one <= nodes and size <= memory and width <= vcpus for one, size, width in self._placed):
            return None
        for one, size, width, left in self._refused:
            if nodes <= one and memory <= size and vcpus <= width:
                return left
        found = place(self.crowd, nodes, memory, vcpus, self.steps)
        if found is None:
            self._placed.append((nodes, memory, vcpus))
        else:
            self._refused.append((nodes, memory, vcpus, found))
        return found


def _orders(crowd: Crowd, memory: int, room: int) -> list[list[Piece]]:
    """Return the guests in several orders, each by descending size."""
    everyone: list[Piece] = [*((*one, None) for one in crowd.guests), *crowd.apart]
    sizes: tuple[Callable[[Piece], tuple[int, int]], ...] = (
        # A guest's size is the larger of its two shares of a node, or their sum; compared without dividing.
        lambda one: (max(one[1] * room, one[2] * memory), one[1]),
        lambda one: (one[1] * room + one[2] * memory, one[1]),
        lambda one: (one[1], one[2]),
        lambda one: (one[2], one[1]),
    )
    orders = [sorted(everyone, key=size, reverse=True) for size in sizes]
    if crowd.apart:
        # Anti-affinity guests are the most constrained, so also try placing them first.
        orders += [sorted(order, key=lambda one: one[4] is None) for order in orders]
    return orders


def _first_fit(order: list[Piece], memory: list[int], room: list[int]) -> tuple[str, int, int] | None:
    """Place guests in order, each on the first node with room; return the first that does not fit."""
    least = min((one[1] for one in order), default=0), min((one[2] for one in order), default=0)
    free = _Free(memory, room, list(range(len(memory))), least)
    taken: dict[int, set[int]] = {}
    for number, size, width, name, label in with_checkpoints(order):
        if label is None:
            left = _fill(number, size, width, free)
        else:
            left = _spread(number, size, width, free, taken.setdefault(label, set()))
        if left:
            return name, size, width
    return None


def _spreads(order: list[Piece], nodes: int, memory: int, room: int) -> bool:
    """Return whether all guests fit if identical ones are spread evenly, the rest on the emptiest nodes."""
    free = _Free([memory] * nodes, [room] * nodes, list(range(nodes)), (0, 0))
    sizes, widths = free.memory, free.vcpus
    for number, size, width, _, _ in with_checkpoints(order):
        each, rest = divmod(number, nodes)
        more, wider = each * size, each * width
        if min(sizes) >= more and min(widths) >= wider:
            sizes[:] = [left - more for left in sizes]
            widths[:] = [left - wider for left in widths]
        else:
            for node in range(nodes):
                taken = min(each, sizes[node] // size, widths[node] // width if width else each)
                sizes[node] -= taken * size
                widths[node] -= taken * width
                rest += each - taken
        if not rest:
            continue
        empty = [left * room + threads * memory for left, threads in zip(sizes, widths, strict=True)]
        for node in sorted(range(nodes), key=empty.__getitem__, reverse=True):
            if sizes[node] >= size and widths[node] >= width:
                sizes[node] -= size
                widths[node] -= width
                rest -= 1
                if not rest:
                    break
        if rest and _fill(rest, size, width, free):
            return False
    return True


@dataclass(slots=True)
class _Free:
    """Free memory and vCPUs per node; ``open_nodes`` have room for the smallest guest."""

    memory: list[int]
    vcpus: list[int]
    open: list[int]
    least: tuple[int, int]

    def close_full(self) -> None:
        size, width = self.least
        self.open = [node for node in self.open if self.memory[node] >= size and self.vcpus[node] >= width]


def _fill(number: int, size: int, width: int, free: _Free) -> int:
    """Put as many identical guests as fit on each node in turn; return how many are left over."""
    memory, vcpus, full = free.memory, free.vcpus, False
    for node in free.open:
        if not number:
            break
        if memory[node] < size or vcpus[node] < width:
            continue
        fits = memory[node] // size
        if width:
            fits = min(fits, vcpus[node] // width)
        taken = min(fits, number)
        memory[node] -= taken * size
        vcpus[node] -= taken * width
        number -= taken
        full = full or memory[node] < free.least[0] or vcpus[node] < free.least[1]
    if full:
        free.close_full()
    return number


def _spread(number: int, size: int, width: int, free: _Free, taken: set[int]) -> int:
    """Put one guest on each node that has none with the same label; return how many are left over."""
    for node in free.open:
        if not number:
            break
        if free.memory[node] >= size and free.vcpus[node] >= width and node not in taken:
            taken.add(node)
            free.memory[node] -= size
            free.vcpus[node] -= width
            number -= 1
    return number
