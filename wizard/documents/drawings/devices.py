"""Draws a device of a topology drawing at its rack height, with its name and its drives."""

from __future__ import annotations

from dataclasses import replace

from wizard.documents.drawings.lines import LEADING, SMALL_FONT_SIZE, min_wrapped_width, wrap_to_two_lines
from wizard.documents.drawings.scene import ColourRole, Label, Rect, Shape, TextMeasurer, elide_text, first_fitting_text
from wizard.documents.drawings.topology_graph import DiagramDevice

_NAME_ONLY_KINDS = ("switch", "given")
"""Device kinds that show only their name."""
_MARGIN = 2.5
"""Padding beside the name of a device in the top row."""
_DRIVE_COUNT_WIDTH = 24.0
"""Space beside a name for one drive symbol and the drive count."""
_MAX_NAME_LENGTH = 40
_DRIVE_WIDTH = 3.2
_DRIVE_PITCH = 4.4
_DRIVE_HEIGHT = 7.0
_NAME_BASELINE = 10.9
"""Distance of the name's baseline from the top edge, leaving room for the ports."""
_MIN_STACKED_HEIGHT = 20.0
"""Minimum device height for drawing the drives below the name instead of beside it."""


def draw_device(device: DiagramDevice, measure: TextMeasurer) -> list[Shape]:
    """Draw a device, with a dashed outline if it is not rack-mounted or its height is unknown."""
    edge: ColourRole = "accent" if device.kind == "node" and not device.owned else "slate"
    fill: ColourRole = "surface" if device.kind in _NAME_ONLY_KINDS or device.owned else "paper"
    dash = () if device.units else (3.0, 2.0)
    box = Rect(device.x, device.y, device.width, device.height, fill, edge, radius=2.5, stroke_width=0.9, dash=dash)
    shapes: list[Shape] = []
    if device.multiplicity > 1:  # Draw a stack for several identical machines.
        behind = replace(box, fill="paper", stroke_width=0.8, dash=())
        shapes += [replace(behind, x=device.x + offset, y=device.y + offset) for offset in (4.0, 2.0)]
    shapes.append(box)
    if device.kind in _NAME_ONLY_KINDS:
        return [*shapes, *_draw_centred_name(device, measure)]
    left = device.x + device.inset
    available_width = device.width - 2 * device.inset
    drives_beside = device.height < _MIN_STACKED_HEIGHT
    drives: list[Shape] = []
    if available_width > 24:
        drives_share = 0.45 if drives_beside else 1.0
        drives = _draw_drives(device, left, available_width * drives_share, measure)
    if drives_beside and drives:
        drives_width = _drives_width(drives, left, measure)
        drives = [_shift_right(shape, available_width - drives_width) for shape in drives]
        available_width -= drives_width + 4
    label = elide_text(device.title, max(available_width, 8.0), SMALL_FONT_SIZE, "semibold", measure)
    if label != device.title and device.kind == "node" and device.multiplicity == 1:
        label = device.title.rpartition(" ")[2]  # The number is more informative than a truncated name.
    return [*shapes, Label(left, device.y + _NAME_BASELINE, label, SMALL_FONT_SIZE, "ink", "semibold"), *drives]


def _drives_width(drives: list[Shape], left: float, measure: TextMeasurer) -> float:
    """Return how far the drive symbols and their labels reach to the right of ``left``."""
    widths = [shape.x + shape.width - left for shape in drives if isinstance(shape, Rect)]
    labels = [shape for shape in drives if isinstance(shape, Label)]
    widths += [measure(label.text, SMALL_FONT_SIZE, "regular") + label.x - left for label in labels]
    return max(widths, default=0.0)


def device_name_width(device: DiagramDevice, measure: TextMeasurer) -> float:
    """Return the width needed for a device's name, including the drives beside it on a 1U device."""
    if device.kind in _NAME_ONLY_KINDS:
        name = device.title[:_MAX_NAME_LENGTH]
        single_line = device.kind == "switch"  # A switch is drawn at rack height, too low for a second line.
        needed = (
            measure(name, SMALL_FONT_SIZE, "semibold")
            if single_line
            else min_wrapped_width(name, SMALL_FONT_SIZE, "semibold", measure)
        )
        return needed + 2 * _MARGIN
    drives_width = _DRIVE_COUNT_WIDTH if device.drives and (device.units or 1) == 1 else 0.0
    return measure(device.title[:_MAX_NAME_LENGTH], SMALL_FONT_SIZE, "semibold") + 2 * device.inset + drives_width


def device_name_height(device: DiagramDevice, measure: TextMeasurer) -> float:
    """Return the height that the name needs at the device's current width."""
    return LEADING * len(_name_lines(device, measure)) + 3


def _name_lines(device: DiagramDevice, measure: TextMeasurer) -> list[str]:
    available_width = device.width - 2 * _MARGIN
    if device.kind == "switch":
        return [
            first_fitting_text(
                (device.title, device.title.rpartition(" ")[2]), available_width, SMALL_FONT_SIZE, "semibold", measure
            )
        ]
    return wrap_to_two_lines(
        ": ".join((device.title, *device.parts)), available_width, SMALL_FONT_SIZE, "semibold", measure
    )


def _draw_centred_name(device: DiagramDevice, measure: TextMeasurer) -> list[Shape]:
    """Draw the name of a top-row device at its centre."""
    lines = _name_lines(device, measure)
    middle = device.x + device.width / 2
    first_baseline = device.y + device.height / 2 + 2.5 - LEADING * (len(lines) - 1) / 2
    return [
        Label(middle, first_baseline + LEADING * number, line, SMALL_FONT_SIZE, "ink", "semibold", "middle")
        for number, line in enumerate(lines)
    ]


def _draw_drives(device: DiagramDevice, x: float, available_width: float, measure: TextMeasurer) -> list[Shape]:
    """Draw a rectangle per drive, or one rectangle and the count if they do not fit."""
    if not device.drives:
        return []
    y = device.y + (
        device.height - _DRIVE_HEIGHT - 3
        if device.height >= _MIN_STACKED_HEIGHT
        else (device.height - _DRIVE_HEIGHT) / 2 + 0.8
    )
    if device.drives * _DRIVE_PITCH <= available_width:
        return [_drive_rect(x + n * _DRIVE_PITCH, y) for n in range(device.drives)]
    text = f"× {device.drives}"
    if measure(text, SMALL_FONT_SIZE, "regular") + _DRIVE_PITCH + 2 > available_width:
        return []
    return [_drive_rect(x, y), Label(x + _DRIVE_PITCH + 2, y + 6.2, text, SMALL_FONT_SIZE, "quiet")]


def _drive_rect(x: float, y: float) -> Rect:
    return Rect(x, y, _DRIVE_WIDTH, _DRIVE_HEIGHT, "accent-soft", "accent", 0.6, 0.5)


def _shift_right(shape: Shape, dx: float) -> Shape:
    if isinstance(shape, Rect):
        return Rect(shape.x + dx, shape.y, shape.width, shape.height, shape.fill, shape.stroke, 0.6, 0.5)
    return Label(shape.x + dx, shape.y, shape.text, shape.size, shape.role) if isinstance(shape, Label) else shape
