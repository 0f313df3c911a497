"""A pictogram of each site layout."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.drawings.scene import ColourRole, Line, Rect, Scene, Shape


def site_layout_scene(layout: str) -> Scene:
    """Draw the pictogram of a layout: ``single``, ``rooms`` or ``standby``."""
    shapes: list[Shape]
    if layout == "rooms":
        shapes = [Line(((11, 14), (11, 4), (51, 4), (51, 14)), "slate", 0.8, (2, 1.5))]
        shapes += [Line(((22, 23), (40, 23)), "accent", 2.5), Rect(27, 0.5, 8, 7, "amber-soft", "amber", 1.5, 0.8)]
        shapes += [*_draw_building(0.5, 12, 22, 2), *_draw_building(39.5, 12, 22, 2)]
    elif layout == "standby":
        shapes = [
            Line(((25, 20), (44, 20)), "slate", 1.1, (2, 1.5)),
            Line(((41, 17), (44.5, 20), (41, 23)), "slate", 1.1),
        ]
        shapes += [*_draw_building(0.5, 6, 22, 3), *_draw_building(47.5, 6, 22, 3, is_standby=True)]
    else:
        shapes = list(_draw_building(0.5, 6, 22, 3))
    return Scene(70, 33, tuple(shapes))


def _draw_building(x: float, y: float, width: float, servers: int, *, is_standby: bool = False) -> Iterator[Shape]:
    edge: ColourRole = "slate" if is_standby else "accent"
    yield Rect(x, y, width, 6 * servers + 8, "paper", edge, 2, 1, (2, 1.5) if is_standby else ())
    for number in range(servers):
        yield Rect(x + 4, y + 5 + 6 * number, width - 8, 4, None if is_standby else "accent-mid", edge, 1, 0.6)
