"""Pictograms of today's equipment. Grey is what the customer has; the accent colour is new."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.documents.drawings.scene import ColourRole, Line, Rect, Scene, Shape

_MAX_SERVERS: Final = 6
_SERVER_WIDTH: Final = 18
_SERVER_PITCH: Final = 21
_CABLE_LENGTH: Final = 11
_ARRAY_WIDTH: Final = 20
_HEIGHT: Final = 25


def equipment_scene(kept_servers: int, new_servers: int, keeps_array: bool, has_new_array: bool = False) -> Scene:
    """Draw a row of servers, and their array if they have one. A row that is cut short still shows both kinds."""
    new = min(new_servers, max(_MAX_SERVERS - kept_servers, _MAX_SERVERS // 3))
    kept = min(kept_servers, _MAX_SERVERS - new)
    shapes: list[Shape] = []
    right = 0.0
    for number in range(kept + new):
        left = 0.5 + number * _SERVER_PITCH
        shapes += _draw_server(left, is_new=number >= kept)
        right = left + _SERVER_WIDTH
    if keeps_array or has_new_array:
        fill, outline = _colours(is_new=has_new_array)
        left = right + _CABLE_LENGTH
        shapes.append(Line(((right, _HEIGHT / 2), (left, _HEIGHT / 2)), "slate", 0.8))
        shapes += (Rect(left, top, _ARRAY_WIDTH, 8, fill, outline, 3.5, 0.8) for top in (0.5, 8.5, 16.5))
        right = left + _ARRAY_WIDTH
    return Scene(right + 1, _HEIGHT, tuple(shapes))


def array_scene() -> Scene:
    """Draw a stack of three disks."""
    shapes = (Rect(0.5, top, _ARRAY_WIDTH, 8, "accent-mid", "accent", 3.5, 0.8) for top in (0.5, 8.5, 16.5))
    return Scene(_ARRAY_WIDTH + 1, _HEIGHT, tuple(shapes))


def switch_scene() -> Scene:
    """Draw a switch with its ports."""
    ports = (Rect(left, 11, 4, 3.5, "accent-mid", "accent", 0.6, 0.6) for left in range(6, 50, 7))
    return Scene(59, _HEIGHT, (Rect(0.5, 6.5, 57, 12, "paper", "accent", 2.5, 0.8), *ports))


def subscription_scene() -> Scene:
    """Draw a card with two lines of text."""
    lines = (Line(((6, y), (right, y)), "accent-mid", 1.3) for y, right in ((10, 27), (15, 20)))
    return Scene(34, _HEIGHT, (Rect(0.5, 2, 32, 21, "paper", "accent", 2.5, 0.8), *lines))


def _colours(*, is_new: bool) -> tuple[ColourRole, ColourRole]:
    return ("accent-mid", "accent") if is_new else ("copies", "slate")


def _draw_server(left: float, *, is_new: bool) -> Iterator[Shape]:
    fill, outline = _colours(is_new=is_new)
    yield Rect(left, 0.5, _SERVER_WIDTH, _HEIGHT - 1, "paper", outline, 2.5, 0.8)
    yield from (Rect(left + 3.5, top, _SERVER_WIDTH - 7, 3.2, fill, outline, 1.4, 0.6) for top in (5, 11, 17))
