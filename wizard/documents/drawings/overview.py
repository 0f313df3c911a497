"""An overview drawing for non-technical readers: groups of machines and their purpose."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene, Shape, TextMeasurer, elide_text

_WIDTH, _HEIGHT, _MAX_GROUP_WIDTH = 482.0, 88.0, 170.0
_BUS_Y, _FLOOR_Y = 11.0, 53.0
_MACHINE_WIDTH, _MACHINE_HEIGHT, _GAP = 64.0, 9.5, 1.5
_STACK_SIZE, _MAX_MACHINES = 3, 6


@dataclass(frozen=True, slots=True)
class MachineGroup:
    """Machines with a common purpose; a ``highlighted`` group is drawn in colour."""

    count: int
    name: str
    purpose: str
    highlighted: bool = False


def overview_scene(groups: Sequence[MachineGroup], measure: TextMeasurer) -> Scene:
    """Draw the groups side by side on one network."""
    group_width = min(_WIDTH / len(groups), _MAX_GROUP_WIDTH)
    centres = [_WIDTH / 2 + (number - (len(groups) - 1) / 2) * group_width for number in range(len(groups))]
    shapes: list[Shape] = [Rect(0, 0, _WIDTH, _HEIGHT, "surface", radius=4)]
    if len(groups) > 1:
        shapes.append(Line(((centres[0], _BUS_Y), (centres[-1], _BUS_Y)), "slate", 0.7))
        shapes += (Line(((x, _BUS_Y), (x, _FLOOR_Y - _MACHINE_HEIGHT / 2)), "slate", 0.7) for x in centres)
    for group, x in zip(groups, centres, strict=True):
        shapes += _draw_machines(group, x)
        name = elide_text(group.name, group_width - 6, 9, "semibold", measure)
        purpose = elide_text(group.purpose, group_width - 6, 8, "regular", measure)
        shapes.append(Label(x, _FLOOR_Y + 15, name, 9, "ink", "semibold", "middle"))
        shapes.append(Label(x, _FLOOR_Y + 26, purpose, 8, "quiet", anchor="middle"))
    return Scene(_WIDTH, _HEIGHT, tuple(shapes))


def _draw_machines(group: MachineGroup, centre: float) -> Iterator[Shape]:
    """Draw a group's front panels in one or two stacks; for a large group the label gives the count."""
    stacks = 1 if group.count <= _STACK_SIZE else 2
    width = _MACHINE_WIDTH if stacks == 1 else _MACHINE_WIDTH * 2 / 3
    fill: ColourRole = "accent-soft" if group.highlighted else "paper"
    edge: ColourRole = "accent" if group.highlighted else "slate"
    for number in range(min(group.count, _MAX_MACHINES)):
        level, stack = divmod(number, stacks)
        x = centre - width / 2 + (stack - (stacks - 1) / 2) * (width + 2 * _GAP)
        y = _FLOOR_Y - _MACHINE_HEIGHT - level * (_MACHINE_HEIGHT + _GAP)
        yield Rect(x, y, width, _MACHINE_HEIGHT, fill, edge, 1.5)
        for bay in range(int(width - 14) // 9):
            yield Rect(x + 4 + 9 * bay, y + 3.2, 7, 3.1, "accent-mid" if group.highlighted else "line")
        yield Rect(x + width - 7, y + 3.3, 2.9, 2.9, edge, radius=1.45)
