"""The capacity bar: raw capacity broken down to usable capacity, with a mark at the demand."""

from __future__ import annotations

from typing import NamedTuple

from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene, Shape, TextMeasurer, elide_text
from wizard.documents.wording.formatting import Formatter
from wizard.model.labels.names import POOL_LABELS
from wizard.model.results.capacity_steps import capacity_steps
from wizard.model.results.pools import Storage, stated_pools
from wizard.model.values.text import Text

_TITLE_HEIGHT = 12.0
_BAR_TOP = 18.0
_BAR_HEIGHT = 20.0
_FONT_SIZE = 7.0
_TITLE_FONT_SIZE = 9.0


def capacity_scene(
    storage: Storage, formatter: Formatter, measure: TextMeasurer, width: float = 480.0, title: str = ""
) -> Scene:
    """Draw usable space, the failure and balancing reserve, and redundant copies, to scale.

    The demand mark uses the same scale and counts one copy of the data. Each pool has its own bar.
    """
    pools = stated_pools(storage)
    shapes = list[Shape]()
    bottom = 0.0
    if title:
        shown = elide_text(title, width, _TITLE_FONT_SIZE, "semibold", measure)
        shapes.append(Label(0, _TITLE_HEIGHT, shown, _TITLE_FONT_SIZE, "ink", "semibold"))
        bottom += _TITLE_HEIGHT + 4
    for pool in pools:
        if len(pools) > 1:
            shapes.append(
                Label(
                    0,
                    bottom + _TITLE_HEIGHT,
                    formatter.label_for(POOL_LABELS, pool.medium),
                    _FONT_SIZE,
                    "ink",
                    "semibold",
                )
            )
            bottom += _TITLE_HEIGHT + 2
        bar, bottom = _draw_bar(pool, bottom, formatter, measure, width)
        shapes += bar
    return Scene(width, bottom, tuple(shapes))


def _draw_bar(
    storage: Storage, y: float, formatter: Formatter, measure: TextMeasurer, width: float
) -> tuple[list[Shape], float]:
    segments = capacity_segments(storage, formatter)
    total = max(sum(size for _, size, _, _ in segments), storage.needed_bytes, 1)
    top = y + (_BAR_TOP if storage.needed_bytes else 2)
    shapes: list[Shape] = [Rect(0, top, width, _BAR_HEIGHT, "surface", None, 3)]
    x = 0.0
    mark_x = width * storage.needed_bytes / total
    for segment in segments:
        length = width * segment.size / total
        shapes.append(Rect(x, top, length, _BAR_HEIGHT, segment.fill, None, 0))
        label = f"{segment.name} {formatter.size(segment.size)}"
        if measure(label, _FONT_SIZE, "semibold") <= (mark_x - x if x < mark_x < x + length else length) - 10:
            shapes.append(Label(x + 6, top + _BAR_HEIGHT / 2 + 2.5, label, _FONT_SIZE, segment.text_colour, "semibold"))
        x += length
    if storage.needed_bytes:
        shapes += _draw_demand_mark(storage.needed_bytes, mark_x, top, width, formatter, measure)
    legend, bottom = _draw_legend(segments, top + _BAR_HEIGHT, width, formatter, measure)
    return [*shapes, *legend], bottom


def _draw_demand_mark(
    needed: int, x: float, top: float, width: float, formatter: Formatter, measure: TextMeasurer
) -> list[Shape]:
    label = formatter.render(Text("required at the end of the planning period: {needed:size}", needed=needed))
    label = elide_text(label, width, _FONT_SIZE, "semibold", measure)
    half = measure(label, _FONT_SIZE, "semibold") / 2
    return [
        Line(((x, top), (x, top + _BAR_HEIGHT)), "paper", 3.6),  # sets the mark off from any brand colour
        Line(((x, top - 4), (x, top + _BAR_HEIGHT + 4)), "ink", 1.4),
        Label(min(max(x, half), width - half), top - 8, label, _FONT_SIZE, "ink", "semibold", "middle"),
    ]


class CapacitySegment(NamedTuple):
    """A part of the raw capacity [bytes] as drawn in the bar."""

    fill: ColourRole
    size: int
    name: str
    text_colour: ColourRole


def capacity_segments(storage: Storage, formatter: Formatter) -> list[CapacitySegment]:
    """Return the segments of the bar; their sizes add up to the raw capacity."""
    redundancy, reserve, usable = capacity_steps(storage.raw_bytes, storage.nominal_bytes, storage.usable_bytes)
    parts = [
        CapacitySegment("accent", usable.size, formatter.render(usable.name), "paper"),
        CapacitySegment("reserve", reserve.size, formatter.render(reserve.name), "ink"),
        CapacitySegment("copies", redundancy.size, formatter.render(redundancy.name), "ink"),
    ]
    return [part for part in parts if part.size > 0] if storage.raw_bytes else parts[:1]


def capacity_alt_text(storage: Storage, formatter: Formatter) -> str:
    """Return the alt text of the capacity bars."""
    pools = stated_pools(storage)
    descriptions = [_describe_bar(pool, formatter) for pool in pools]
    if len(pools) == 1:
        return descriptions[0]
    return " ".join(
        f"{formatter.label_for(POOL_LABELS, pool.medium)}: {text}"
        for pool, text in zip(pools, descriptions, strict=True)
    )


def _describe_bar(storage: Storage, formatter: Formatter) -> str:
    parts = "; ".join(f"{part.name}: {formatter.size(part.size)}" for part in capacity_segments(storage, formatter))
    if not storage.needed_bytes:
        return formatter.render(Text("Storage bar, to scale, from left to right: {parts}.", parts=parts))
    return formatter.render(
        Text(
            "Storage bar, to scale, from left to right: {parts}. A marker shows the capacity required at the end of "
            "the planning period: {needed:size}.",
            parts=parts,
            needed=storage.needed_bytes,
        )
    )


def _draw_legend(
    segments: list[CapacitySegment],
    bar_bottom: float,
    width: float,
    formatter: Formatter,
    measure: TextMeasurer,
) -> tuple[list[Shape], float]:
    shapes: list[Shape] = []
    x = 0.0
    y = bar_bottom + 17
    for role, size, name, _ in segments:
        label = elide_text(f"{name}: {formatter.size(size)}", width - 14, _FONT_SIZE, "regular", measure)
        entry_width = 13 + measure(label, _FONT_SIZE, "regular")
        if x and x + entry_width > width:
            x = 0.0
            y = y + 12
        shapes.append(Rect(x, y - 6.5, 8, 8, role, None, 1.5))
        shapes.append(Label(x + 13, y, label, _FONT_SIZE, "quiet"))
        x += entry_width + 18
    return shapes, y + 5
