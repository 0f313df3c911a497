"""Pictograms that show a kind of infrastructure before anything is sized."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final, Literal

from wizard.documents.drawings.scene import Line, Rect, Scene, Shape

Beside = Literal["", "storage", "witness"]
"""An extra symbol next to the machines: shared storage or a witness at a third site."""
_WIDE, _HIGH, _GAP = 13.0, 15.0, 4.0
_APART, _CLOSE, _FEW = 12.0, 5.0, 3
"""Gap between sites, which is tighter if there are many."""
_LINE, _TOP = 3.0, 8.0
"""Vertical positions of the network line and of the machines' top edge."""
HEIGHT: Final = _TOP + _HIGH + 1


def pictogram(places: Sequence[int], beside: Beside = "") -> Scene:
    """Draw the given number of machines at each site, connected by a network line.

    Examples
    --------
    >>> pictogram((1,)).width < pictogram((3,)).width < pictogram((3, 3), "witness").width
    True
    """
    apart = _APART if len(places) <= _FEW else _CLOSE
    shapes: list[Shape] = []
    hung: list[list[float]] = []
    x = 0.5
    for machines in places:
        hung.append([x + number * (_WIDE + _GAP) for number in range(machines)])
        shapes += (shape for left in hung[-1] for shape in _machine(left))
        x = hung[-1][-1] + _WIDE + apart
    if beside == "storage":
        hung[-1].append(x)
        shapes += _storage(x)
    elif beside == "witness":
        hung.append([x])
        shapes += _witness(x)
    return Scene(hung[-1][-1] + _WIDE + 0.5, HEIGHT, (*_network(hung), *shapes))


def _network(hung: Sequence[Sequence[float]]) -> Iterator[Shape]:
    """Draw the network line, dashed between sites; a single machine has none."""
    everything = [x + _WIDE / 2 for place in hung for x in place]
    if len(everything) == 1:
        return
    for place in hung:
        yield Line(((place[0] + _WIDE / 2, _LINE), (place[-1] + _WIDE / 2, _LINE)), "slate", 0.8)
    for one, other in pairwise(hung):
        yield Line(((one[-1] + _WIDE / 2, _LINE), (other[0] + _WIDE / 2, _LINE)), "slate", 0.8, (2, 1.5))
    for x in everything:
        yield Line(((x, _LINE), (x, _TOP)), "slate", 0.8)


def _machine(x: float) -> Iterator[Shape]:
    yield Rect(x, _TOP, _WIDE, _HIGH, "accent-soft", "accent", 1.5, 0.8)
    for y in (4.0, 7.5, 11.0):
        yield Line(((x + 3, _TOP + y), (x + _WIDE - 3, _TOP + y)), "accent-mid", 1.2)


def _storage(x: float) -> Iterator[Shape]:
    for y in (0.0, 5.0, 10.0):
        yield Rect(x, _TOP + y, _WIDE, 5, "amber-soft", "amber", 1.5, 0.8)


def _witness(x: float) -> Iterator[Shape]:
    yield Rect(x + 2, _TOP, _WIDE - 4, 9, "paper", "slate", 1.5, 0.8)
