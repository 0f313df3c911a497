"""Exhaustive bin packing of guests on identical nodes, for cases where the heuristics fail.

The heuristics fail on few distinct sizes and tight nodes, which suits this search: the space left on one node cannot
exceed the total slack, so there are few ways to fill it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from wizard.checkpoint import checkpoint

Counts = tuple[int, ...]
"""Number of guests of each size."""


@dataclass(slots=True)
class _Steps:
    """Remaining steps before the search gives up."""

    left: int

    def taken(self) -> bool:
        self.left -= 1
        return self.left >= 0


def packs(guests: Sequence[tuple[int, int, int]], nodes: int, memory: int, vcpus: int, steps: int) -> bool:
    """Return whether a packing of all guests was found.

    Half of the steps go to filling each node like the average node, and half to filling it with the dominant size
    first. One strategy tends to find quickly the packings that the other misses.

    Parameters
    ----------
    guests
        Count, memory [bytes] and vCPUs of identical guests, shape (sizes, 3); each size appears once.
    nodes, memory, vcpus
        Number of identical nodes, and the memory and vCPUs that each provides to guests.
    steps
        Maximum number of node fillings to try before giving up.

    Returns
    -------
    bool
        True is a proof. False is a proof unless the steps ran out.

    Examples
    --------
    Six nodes of 686: ten of 52 and four of 38 in each leave no room for two of 21, but other packings do.

    >>> packs([(60, 52, 0), (24, 38, 0), (2, 21, 0)], 6, 686, 1, 10_000)
    True
    >>> packs([(3, 60, 0)], 2, 100, 1, 10_000)
    False
    """
    return any(_search(guests, nodes, memory, vcpus, _Steps(steps // 2), average) for average in (True, False))


def _search(
    guests: Sequence[tuple[int, int, int]], nodes: int, memory: int, vcpus: int, count: _Steps, average: bool
) -> bool:
    def weight(one: tuple[int, int, int]) -> tuple[int, int]:
        """Return the share of a node used by one guest, or by all guests of its size."""
        number, size, width = one
        return (1 if average else number) * (size * vcpus + width * memory), size

    ordered = sorted(guests, key=weight, reverse=True)
    sizes = [(size, width) for _, size, width in ordered]
    everyone = tuple(number for number, _, _ in ordered)
    stack = [(everyone, _fillings(everyone, sizes, nodes, memory, vcpus, count, average))]
    hopeless: set[tuple[int, Counts]] = set()
    while stack and count.left > 0:
        checkpoint()
        left, fillings = stack[-1]
        filling = next(fillings, None)
        if filling is None:
            hopeless.add((len(stack), left))
            stack.pop()
            continue
        rest = tuple(number - taken for number, taken in zip(left, filling, strict=True))
        if not any(rest):
            return True
        if len(stack) < nodes and (len(stack) + 1, rest) not in hopeless:
            stack.append((rest, _fillings(rest, sizes, nodes - len(stack), memory, vcpus, count, average)))
    return False


def _fillings(
    left: Counts,
    sizes: Sequence[tuple[int, int]],
    nodes: int,
    memory: int,
    vcpus: int,
    steps: _Steps,
    average: bool,
) -> Iterator[Counts]:
    """Yield the ways to fill one of ``nodes`` nodes: nearest the average first, or most of the first size."""
    behind = [(0, 0)]
    for number, (size, width) in zip(reversed(left), reversed(sizes), strict=True):
        behind.append((behind[-1][0] + number * size, behind[-1][1] + number * width))
    behind.reverse()
    spare = nodes * memory - behind[0][0], nodes * vcpus - behind[0][1]
    if min(spare) < 0:
        return
    # The space left on this node, even with all smaller guests added, must not exceed the total slack.
    todo: list[tuple[Counts, int, int]] = [((), memory, vcpus)]
    while todo:
        taken, room, threads = todo.pop()
        if not steps.taken():
            return
        place = len(taken)
        if room - behind[place][0] > spare[0] or threads - behind[place][1] > spare[1]:
            continue
        if place == len(sizes):
            yield taken
            continue
        size, width = sizes[place]
        most = min(left[place], room // size if size else left[place], threads // width if width else left[place])
        numbers: Iterable[int] = range(most + 1)
        if average:  # the last entry is popped first
            mean = left[place]
            numbers = sorted(numbers, key=lambda number: -abs(number * nodes - mean))
        todo += [((*taken, number), room - number * size, threads - number * width) for number in numbers]
