"""Pictograms that show a kind of infrastructure before anything is sized."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final, Literal

from wizard.documents.drawings.scene import Line, Rect, Scene, Shape

PictogramExtra = Literal["", "storage", "witness"]
"""An extra symbol next to the machines: shared storage or a witness at a third site."""
_MACHINE_WIDTH = 13.0
_MACHINE_HEIGHT = 15.0
_GAP = 4.0
_SITE_GAP = 12.0
_TIGHT_SITE_GAP = 5.0
_MAX_MACHINES = 10
"""More do not fit on a tile."""
_MAX_LOOSE_SITES = 3
"""Gap between sites, which is tighter if there are many."""
_NETWORK_Y = 3.0
_MACHINE_Y = 8.0
"""Vertical positions of the network line and of the machines' top edge."""
PICTOGRAM_HEIGHT: Final = _MACHINE_Y + _MACHINE_HEIGHT + 1


def pictogram_scene(node_counts: Sequence[int], extra: PictogramExtra = "") -> Scene:
    """Draw the given number of machines at each site, connected by a network line.

    Examples
    --------
    >>> pictogram_scene((1,)).width < pictogram_scene((3,)).width < pictogram_scene((3, 3), "witness").width
    True
    """
    site_gap = _SITE_GAP if len(node_counts) <= _MAX_LOOSE_SITES else _TIGHT_SITE_GAP
    shapes: list[Shape] = []
    site_xs: list[list[float]] = []
    x = 0.5
    for count in node_counts:
        machines = min(count, _MAX_MACHINES)
        site_xs.append([x + number * (_MACHINE_WIDTH + _GAP) for number in range(machines)])
        shapes += (shape for left in site_xs[-1] for shape in _draw_machine(left))
        x = site_xs[-1][-1] + _MACHINE_WIDTH + site_gap
    if extra == "storage":
        site_xs[-1].append(x)
        shapes += _draw_storage(x)
    elif extra == "witness":
        site_xs.append([x])
        shapes += _draw_witness(x)
    return Scene(site_xs[-1][-1] + _MACHINE_WIDTH + 0.5, PICTOGRAM_HEIGHT, (*_draw_network(site_xs), *shapes))


def _draw_network(site_xs: Sequence[Sequence[float]]) -> Iterator[Shape]:
    """Draw the network line, dashed between sites; a single machine has none."""
    centres = [x + _MACHINE_WIDTH / 2 for site in site_xs for x in site]
    if len(centres) == 1:
        return
    for site in site_xs:
        yield Line(
            ((site[0] + _MACHINE_WIDTH / 2, _NETWORK_Y), (site[-1] + _MACHINE_WIDTH / 2, _NETWORK_Y)), "slate", 0.8
        )
    for left, right in pairwise(site_xs):
        yield Line(
            ((left[-1] + _MACHINE_WIDTH / 2, _NETWORK_Y), (right[0] + _MACHINE_WIDTH / 2, _NETWORK_Y)),
            "slate",
            0.8,
            (2, 1.5),
        )
    for x in centres:
        yield Line(((x, _NETWORK_Y), (x, _MACHINE_Y)), "slate", 0.8)


def _draw_machine(x: float) -> Iterator[Shape]:
    yield Rect(x, _MACHINE_Y, _MACHINE_WIDTH, _MACHINE_HEIGHT, "accent-soft", "accent", 1.5, 0.8)
    for y in (4.0, 7.5, 11.0):
        yield Line(((x + 3, _MACHINE_Y + y), (x + _MACHINE_WIDTH - 3, _MACHINE_Y + y)), "accent-mid", 1.2)


def _draw_storage(x: float) -> Iterator[Shape]:
    for y in (0.0, 5.0, 10.0):
        yield Rect(x, _MACHINE_Y + y, _MACHINE_WIDTH, 5, "amber-soft", "amber", 1.5, 0.8)


def _draw_witness(x: float) -> Iterator[Shape]:
    yield Rect(x + 2, _MACHINE_Y, _MACHINE_WIDTH - 4, 9, "paper", "slate", 1.5, 0.8)
