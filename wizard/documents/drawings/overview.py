"""An overview drawing for non-technical readers: groups of machines and their purpose."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from wizard.documents.drawings.scene import Label, Line, Measure, Rect, Role, Scene, Shape, fit

_WIDTH, _HEIGHT, _WIDEST = 482.0, 88.0, 170.0
_BUS, _FLOOR = 11.0, 53.0
_WIDE, _HIGH, _GAP = 64.0, 9.5, 1.5
_STACK, _MOST = 3, 6


@dataclass(frozen=True, slots=True)
class Group:
    """Machines with a common purpose; a ``highlighted`` group is drawn in colour."""

    count: int
    name: str
    purpose: str
    main: bool = False


def overview_scene(groups: Sequence[Group], measure: Measure) -> Scene:
    """Draw the groups side by side on one network."""
    each = min(_WIDTH / len(groups), _WIDEST)
    middles = [_WIDTH / 2 + (number - (len(groups) - 1) / 2) * each for number in range(len(groups))]
    shapes: list[Shape] = [Rect(0, 0, _WIDTH, _HEIGHT, "surface", radius=4)]
    if len(groups) > 1:
        shapes.append(Line(((middles[0], _BUS), (middles[-1], _BUS)), "slate", 0.7))
        shapes += (Line(((x, _BUS), (x, _FLOOR - _HIGH / 2)), "slate", 0.7) for x in middles)
    for group, x in zip(groups, middles, strict=True):
        shapes += _machines(group, x)
        name = fit(group.name, each - 6, 9, "semibold", measure)
        purpose = fit(group.purpose, each - 6, 8, "regular", measure)
        shapes.append(Label(x, _FLOOR + 15, name, 9, "ink", "semibold", "middle"))
        shapes.append(Label(x, _FLOOR + 26, purpose, 8, "quiet", anchor="middle"))
    return Scene(_WIDTH, _HEIGHT, tuple(shapes))


def _machines(group: Group, middle: float) -> Iterator[Shape]:
    """Draw a group's front panels in one or two stacks; for a large group the label gives the count."""
    stacks = 1 if group.count <= _STACK else 2
    wide = _WIDE if stacks == 1 else _WIDE * 2 / 3
    fill: Role = "accent-soft" if group.main else "paper"
    edge: Role = "accent" if group.main else "slate"
    for number in range(min(group.count, _MOST)):
        level, stack = divmod(number, stacks)
        x = middle - wide / 2 + (stack - (stacks - 1) / 2) * (wide + 2 * _GAP)
        y = _FLOOR - _HIGH - level * (_HIGH + _GAP)
        yield Rect(x, y, wide, _HIGH, fill, edge, 1.5)
        for bay in range(int(wide - 14) // 9):
            yield Rect(x + 4 + 9 * bay, y + 3.2, 7, 3.1, "accent-mid" if group.main else "line")
        yield Rect(x + wide - 7, y + 3.3, 2.9, 2.9, edge, radius=1.45)
