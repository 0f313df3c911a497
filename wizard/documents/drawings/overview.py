"""Groups of machines and their purpose, drawn for non-technical readers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from wizard.documents.drawings.scene import ColourRole, Label, Rect, Scene, Shape, TextMeasurer, elide_text
from wizard.documents.formatting import Formatter
from wizard.model.sales.self_assessment import Machines
from wizard.model.values.units import ceil_div

_WIDTH = 482.0
MACHINE_HEIGHT = 9.5
_GAP = 1.5
_STACK_SIZE = 3
_MAX_MACHINES = 6
_LIST_MACHINE_WIDTH = 42.0
_LIST_LABEL_HEIGHT = 19.0
_LIST_GAP = 3.0
_PADDING = 6.0
_PANEL_TITLE_HEIGHT = 16.0


@dataclass(frozen=True, slots=True)
class MachineGroup:
    """Machines with a common purpose; a ``highlighted`` group is drawn in colour."""

    count: int
    name: str
    purpose: str
    highlighted: bool = False
    owned: int = 0
    """How many of them the customer has."""


def machine_groups(machines: Sequence[Machines], formatter: Formatter) -> list[MachineGroup]:
    """Return machines with their labels in a document's language."""
    return [
        MachineGroup(group.count, formatter.render(group.name), formatter.render(group.purpose), group.main)
        for group in machines
    ]


def describe_groups(groups: Sequence[MachineGroup]) -> str:
    """Return the alternative text of a drawing."""
    return "; ".join(f"{group.name}: {group.purpose}" for group in groups)


def machine_list_height(groups: Sequence[MachineGroup]) -> float:
    """Return the height of the groups below each other."""
    return sum(_row_height(group) + _LIST_GAP for group in groups) - _LIST_GAP + 2 * _PADDING


def machine_list_scene(groups: Sequence[MachineGroup], measure: TextMeasurer, width: float, height: float) -> Scene:
    """Draw the groups below each other, for a narrow column."""
    rows = _draw_list(groups, measure, 0, (height - machine_list_height(groups)) / 2, width)
    return Scene(width, height, (Rect(0, 0, width, height, "surface", radius=4), *rows))


def choices_scene(panels: Sequence[tuple[str, Sequence[MachineGroup]]], selected: int, measure: TextMeasurer) -> Scene:
    """Draw the machines of several designs side by side under their titles; the selected one has a frame."""
    width = (_WIDTH - 2 - _PADDING * (len(panels) - 1)) / len(panels)
    height = _PANEL_TITLE_HEIGHT + max(machine_list_height(groups) for _, groups in panels)
    shapes: list[Shape] = []
    for number, (title, groups) in enumerate(panels):
        left = 1 + number * (width + _PADDING)
        shapes.append(Rect(left, 1, width, height, "surface", "accent" if number == selected else None, 4, 1.2))
        text = elide_text(title, width - 2 * _PADDING, 8.5, "semibold", measure)
        shapes.append(Label(left + _PADDING, _PANEL_TITLE_HEIGHT - 2, text, 8.5, "accent", "semibold"))
        shapes += _draw_list(groups, measure, left, _PANEL_TITLE_HEIGHT, width)
    return Scene(_WIDTH, height + 2, tuple(shapes))


def _stack_height(group: MachineGroup) -> float:
    levels = group.count if group.count <= _STACK_SIZE else ceil_div(min(group.count, _MAX_MACHINES), 2)
    return levels * (MACHINE_HEIGHT + _GAP) - _GAP


def _row_height(group: MachineGroup) -> float:
    return max(_stack_height(group), _LIST_LABEL_HEIGHT)


def _draw_list(
    groups: Sequence[MachineGroup], measure: TextMeasurer, left: float, top: float, width: float
) -> Iterator[Shape]:
    is_wide = any(group.count > _STACK_SIZE for group in groups)
    column = _LIST_MACHINE_WIDTH * 4 / 3 + 2 * _GAP if is_wide else _LIST_MACHINE_WIDTH
    x = left + column + 2 * _PADDING
    room = width - column - 2.5 * _PADDING
    y = top + _PADDING
    for group in groups:
        middle = y + _row_height(group) / 2
        yield from _draw_machines(
            group, left + _PADDING + column / 2, middle + _stack_height(group) / 2, _LIST_MACHINE_WIDTH
        )
        yield Label(x, middle - 1.5, elide_text(group.name, room, 8, "semibold", measure), 8, "ink", "semibold")
        yield Label(x, middle + 7.5, elide_text(group.purpose, room, 7.5, "regular", measure), 7.5, "quiet")
        y += _row_height(group) + _LIST_GAP


def _draw_machines(group: MachineGroup, centre: float, floor: float, full_width: float) -> Iterator[Shape]:
    """Draw a group's front panels in one or two stacks; for a large group the label gives the count."""
    stacks = 1 if group.count <= _STACK_SIZE else 2
    width = full_width if stacks == 1 else full_width * 2 / 3
    fill: ColourRole = "accent-soft" if group.highlighted else "paper"
    for number in range(min(group.count, _MAX_MACHINES)):
        level, stack = divmod(number, stacks)
        x = centre - width / 2 + (stack - (stacks - 1) / 2) * (width + 2 * _GAP)
        y = floor - MACHINE_HEIGHT - level * (MACHINE_HEIGHT + _GAP)
        yield from draw_machine(x, y, width, fill, group.highlighted)


def draw_machine(x: float, y: float, width: float, fill: ColourRole, highlighted: bool) -> Iterator[Shape]:
    """Draw the front panel of a server."""
    edge: ColourRole = "accent" if highlighted else "slate"
    yield Rect(x, y, width, MACHINE_HEIGHT, fill, edge, 1.5)
    for bay in range(int(width - 11) // 9):
        yield Rect(x + 4 + 9 * bay, y + 3.2, 7, 3.1, "accent-mid" if highlighted else "line")
    yield Rect(x + width - 7, y + 3.3, 2.9, 2.9, edge, radius=1.45)
