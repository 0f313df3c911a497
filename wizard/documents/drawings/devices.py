"""Draws a device of a topology drawing at its rack height, with its name and its drives."""

from __future__ import annotations

from wizard.documents.drawings.lines import LEADING, SMALL, least_width, two_lines
from wizard.documents.drawings.plan import Device
from wizard.documents.drawings.scene import Label, Measure, Rect, Role, Shape, fit, fit_first

_PLAIN = ("switch", "given")
"""Device kinds that show only their name."""
_MARGIN = 2.5
"""Padding beside the name of a device in the top row."""
_COUNTED = 24.0
"""Space beside a name for one drive symbol and the drive count."""
_LONGEST = 40
_SLOT, _STEP, _HIGH = 3.2, 4.4, 7.0
_BASE = 10.9
"""Distance of the name's baseline from the top edge, leaving room for the ports."""
_TALL = 20.0
"""Minimum device height for drawing the drives below the name instead of beside it."""


def draw_device(device: Device, measure: Measure) -> list[Shape]:
    """Draw a device, with a dashed outline if it is not rack-mounted or its height is unknown."""
    edge: Role = "accent" if device.kind == "node" else "slate"
    fill: Role = "surface" if device.kind in _PLAIN else "paper"
    place = (device.x, device.y, device.width, device.height)
    dash = () if device.units else (3.0, 2.0)
    shapes: list[Shape] = []
    if device.stands_for > 1:  # Draw a stack for several identical machines.
        shapes += [Rect(device.x + n, device.y + n, *place[2:], "paper", edge, 2.5, 0.8) for n in (4.0, 2.0)]
    shapes.append(Rect(*place, fill, edge, 2.5, 0.9, dash))
    if device.kind in _PLAIN:
        return [*shapes, *_named(device, measure)]
    left, room = device.x + device.inset, device.width - 2 * device.inset
    beside = device.height < _TALL
    drives = _drives(device, left, room * (0.45 if beside else 1.0), measure) if room > 24 else []
    taken = max((shape.x + shape.width - left for shape in drives if isinstance(shape, Rect)), default=0.0)
    taken = max([taken, *(measure(s.text, SMALL, "regular") + s.x - left for s in drives if isinstance(s, Label))])
    if beside:
        drives = [_shifted(shape, room - taken) for shape in drives]
        room -= taken + 4 if drives else 0.0
    words = fit(device.title, max(room, 8.0), SMALL, "semibold", measure)
    if words != device.title and device.kind == "node" and device.stands_for == 1:
        words = device.title.rpartition(" ")[2]  # The number is more informative than a truncated name.
    return [*shapes, Label(left, device.y + _BASE, words, SMALL, "ink", "semibold"), *drives]


def name_width(device: Device, measure: Measure) -> float:
    """Return the width needed for a device's name, including the drives beside it on a 1U device."""
    if device.kind in _PLAIN:
        words = device.title[:_LONGEST]
        on_one = device.kind == "switch"  # A switch is drawn at rack height, too low for a second line.
        needed = measure(words, SMALL, "semibold") if on_one else least_width(words, SMALL, "semibold", measure)
        return needed + 2 * _MARGIN
    beside = _COUNTED if device.drives and (device.units or 1) == 1 else 0.0
    return measure(device.title[:_LONGEST], SMALL, "semibold") + 2 * device.inset + beside


def name_height(device: Device, measure: Measure) -> float:
    """Return the height that the name needs at the device's current width."""
    return LEADING * len(_lines(device, measure)) + 3


def _lines(device: Device, measure: Measure) -> list[str]:
    room = device.width - 2 * _MARGIN
    if device.kind == "switch":
        return [fit_first((device.title, device.title.rpartition(" ")[2]), room, SMALL, "semibold", measure)]
    return two_lines(": ".join((device.title, *device.parts)), room, SMALL, "semibold", measure)


def _named(device: Device, measure: Measure) -> list[Shape]:
    """Draw the name of a top-row device at its centre."""
    lines = _lines(device, measure)
    middle = device.x + device.width / 2
    first = device.y + device.height / 2 + 2.5 - LEADING * (len(lines) - 1) / 2
    return [
        Label(middle, first + LEADING * number, line, SMALL, "ink", "semibold", "middle")
        for number, line in enumerate(lines)
    ]


def _drives(device: Device, x: float, room: float, measure: Measure) -> list[Shape]:
    """Draw a rectangle per drive, or one rectangle and the count if they do not fit."""
    if not device.drives:
        return []
    y = device.y + (device.height - _HIGH - 3 if device.height >= _TALL else (device.height - _HIGH) / 2 + 0.8)
    if device.drives * _STEP <= room:
        return [_drive(x + n * _STEP, y) for n in range(device.drives)]
    text = f"× {device.drives}"
    if measure(text, SMALL, "regular") + _STEP + 2 > room:
        return []
    return [_drive(x, y), Label(x + _STEP + 2, y + 6.2, text, SMALL, "quiet")]


def _drive(x: float, y: float) -> Rect:
    return Rect(x, y, _SLOT, _HIGH, "accent-soft", "accent", 0.6, 0.5)


def _shifted(shape: Shape, by: float) -> Shape:
    if isinstance(shape, Rect):
        return Rect(shape.x + by, shape.y, shape.width, shape.height, shape.fill, shape.stroke, 0.6, 0.5)
    return Label(shape.x + by, shape.y, shape.text, shape.size, shape.role) if isinstance(shape, Label) else shape
