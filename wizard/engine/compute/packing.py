"""Exhaustive bin packing of guests on identical nodes, for cases where the heuristics fail.

The heuristics fail on few distinct sizes and tight nodes, which suits this search: the space left on one node cannot
exceed the total slack, so there are few ways to fill it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from wizard.checkpoint import checkpoint

GuestCountsBySize = tuple[int, ...]
"""Number of guests of each size."""


class PlacementItem(NamedTuple):
    """Identical guests to place."""

    number: int
    memory_bytes: int
    vcpus: int
    """vCPUs of one guest, scaled to a whole number."""
    name: str = ""
    """The name of one of the guests."""
    label: str | None = None
    """Guests with the same anti-affinity label must not share a node."""
    quota: int | None = None
    """The index of the GPU quota that the guests count against."""


class Allocation(NamedTuple):
    """The number of guests of one item on each node."""

    item: PlacementItem
    per_node: Sequence[int]


@dataclass(slots=True)
class _StepBudget:
    """Remaining steps before the search gives up."""

    remaining: int

    def consume(self) -> bool:
        self.remaining -= 1
        return self.remaining >= 0


def find_packing(
    guests: Sequence[PlacementItem], nodes: int, memory: int, vcpus: int, steps: int
) -> list[Allocation] | None:
    """Return a packing of all guests, if one is found.

    Half of the steps go to filling each node like the average node, and half to filling it with the dominant size
    first. One strategy tends to find quickly the packings that the other misses.

    Parameters
    ----------
    guests
        Guests by size; each size appears once. Anti-affinity labels are ignored.
    nodes, memory, vcpus
        Number of identical nodes, and the memory and vCPUs that each provides to guests.
    steps
        Maximum number of node fillings to try before giving up.

    Returns
    -------
    list of Allocation or None
        None proves that there is no packing, unless the steps ran out.

    Examples
    --------
    Six nodes of 686: ten of 52 and four of 38 in each leave no room for two of 21, but other packings do.

    >>> guests = [PlacementItem(60, 52, 0), PlacementItem(24, 38, 0), PlacementItem(2, 21, 0)]
    >>> [sum(allocation.per_node) for allocation in find_packing(guests, 6, 686, 1, 10_000)]
    [60, 24, 2]
    >>> find_packing([PlacementItem(3, 60, 0)], 2, 100, 1, 10_000) is None
    True
    """
    for evenly in (True, False):
        packing = _search_packing(guests, nodes, memory, vcpus, _StepBudget(steps // 2), evenly)
        if packing is not None:
            return packing
    return None


def _search_packing(
    guests: Sequence[PlacementItem], nodes: int, memory: int, vcpus: int, budget: _StepBudget, evenly: bool
) -> list[Allocation] | None:
    def node_share(guest: PlacementItem) -> tuple[int, int]:
        """Return the share of a node used by one guest, or by all guests of its size."""
        share = guest.memory_bytes * vcpus + guest.vcpus * memory
        if not evenly:
            share *= guest.number
        return share, guest.memory_bytes

    ordered = sorted(guests, key=node_share, reverse=True)
    sizes = [(guest.memory_bytes, guest.vcpus) for guest in ordered]
    all_counts = tuple(guest.number for guest in ordered)
    # A depth-first search with one entry per node: the guests left before it, and its untried fillings.
    stack = [(all_counts, _node_fillings(all_counts, sizes, nodes, memory, vcpus, budget, evenly))]
    dead_ends: set[tuple[int, GuestCountsBySize]] = set()
    while stack and budget.remaining > 0:
        checkpoint()
        remaining, fillings = stack[-1]
        filling = next(fillings, None)
        if filling is None:
            dead_ends.add((len(stack), remaining))
            stack.pop()
            continue
        rest = tuple(number - taken for number, taken in zip(remaining, filling, strict=True))
        if not any(rest):
            return _allocations(ordered, [counts for counts, _ in stack], nodes)
        if len(stack) < nodes and (len(stack) + 1, rest) not in dead_ends:
            stack.append((rest, _node_fillings(rest, sizes, nodes - len(stack), memory, vcpus, budget, evenly)))
    return None


def _allocations(
    guests: Sequence[PlacementItem], left_before_node: list[GuestCountsBySize], nodes: int
) -> list[Allocation]:
    """Return each node's guests, given those that were left before each used node; the last of these takes the rest."""
    none_left = (0,) * len(guests)
    unused_nodes = nodes - len(left_before_node)
    left = left_before_node + [none_left] * (unused_nodes + 1)
    allocations = []
    for index, guest in enumerate(guests):
        per_node = [before[index] - after[index] for before, after in pairwise(left)]
        allocations.append(Allocation(guest, per_node))
    return allocations


def _node_fillings(
    remaining: GuestCountsBySize,
    sizes: Sequence[tuple[int, int]],
    nodes: int,
    memory: int,
    vcpus: int,
    budget: _StepBudget,
    evenly: bool,
) -> Iterator[GuestCountsBySize]:
    """Yield the ways to fill one of ``nodes`` nodes: nearest the average first, or most of the first size."""
    # Entry n is the total of the guests of size n and of all later sizes.
    memory_from = [0]
    vcpus_from = [0]
    for number, (guest_memory, guest_vcpus) in zip(reversed(remaining), reversed(sizes), strict=True):
        memory_from.append(memory_from[-1] + number * guest_memory)
        vcpus_from.append(vcpus_from[-1] + number * guest_vcpus)
    memory_from.reverse()
    vcpus_from.reverse()
    memory_slack = nodes * memory - memory_from[0]
    vcpu_slack = nodes * vcpus - vcpus_from[0]
    if memory_slack < 0 or vcpu_slack < 0:
        return
    pending: list[tuple[GuestCountsBySize, int, int]] = [((), memory, vcpus)]
    while pending:
        taken, free_memory, free_vcpus = pending.pop()
        if not budget.consume():
            return
        index = len(taken)
        # The space left on this node, even with all smaller guests added, must not exceed the total slack.
        if free_memory - memory_from[index] > memory_slack or free_vcpus - vcpus_from[index] > vcpu_slack:
            continue
        if index == len(sizes):
            yield taken
            continue
        guest_memory, guest_vcpus = sizes[index]
        max_count = remaining[index]
        if guest_memory:
            max_count = min(max_count, free_memory // guest_memory)
        if guest_vcpus:
            max_count = min(max_count, free_vcpus // guest_vcpus)
        numbers: Iterable[int] = range(max_count + 1)
        if evenly:  # the last entry is popped first, so the number nearest the average comes last
            total = remaining[index]
            numbers = sorted(numbers, key=lambda number: -abs(number * nodes - total))
        for number in numbers:
            pending.append(((*taken, number), free_memory - number * guest_memory, free_vcpus - number * guest_vcpus))
