"""The runway chart: demand over the years against current and extended capacity."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from fractions import Fraction

from wizard.documents.drawings.scene import Label, Line, Measure, Rect, Role, Scene, Shape
from wizard.documents.words import Voice
from wizard.model.existing import Lasting
from wizard.model.text import Text

_SIZE = 7.5
_TOP, _BOTTOM = 14.0, 92.0
_MONTHS = 12
_YEAR = 30.0

Point = tuple[float, float]


@dataclass(frozen=True, slots=True)
class RunningOut:
    """One resource in one failure case, before and after an extension; ``growth`` is the yearly rate."""

    now: Lasting
    extended: Lasting | None
    growth: Fraction
    years: int
    today: date

    def levels(self, voice: Voice) -> list[tuple[Lasting, str]]:
        """Return the horizontal capacity lines, each with its label."""
        write = voice.number if self.now.resource == "cores" else voice.size
        found = [(self.now, Text("Current: {amount}", amount=write(self.now.available)))]
        if self.extended is not None and self.extended.available > self.now.available:
            found.append((self.extended, Text("Expanded: {amount}", amount=write(self.extended.available))))
        return [(one, voice.say(words)) for one, words in found]


def running_out_scene(chart: RunningOut, voice: Voice, measure: Measure, width: float) -> Scene:
    """Draw the demand curve and the capacity lines, marking the month of each crossing."""
    levels = chart.levels(voice)
    span = max(chart.years * _MONTHS, *(one.months or 0 for one, _ in levels)) + _MONTHS
    needs = [chart.now.today * float(1 + chart.growth) ** (month / _MONTHS) for month in range(span + 1)]
    amounts = [needs[0], needs[-1], *(one.available for one, _ in levels)]
    # Without growth all lines are level, and their distance is only meaningful above a zero baseline.
    low, high = min(amounts) if chart.growth else 0, max(amounts)

    def place(month: int, amount: float) -> Point:
        return width * month / span, _BOTTOM - (_BOTTOM - _TOP) * (amount - low) / (high - low or 1)

    curve = tuple(place(month, need) for month, need in enumerate(needs))
    shapes: list[Shape] = [Line(curve, "ink", 1.4), *_years(chart.today, span, width)]
    room = _Room(width, measure, curve, [place(0, one.available)[1] for one, _ in levels])
    for one, words in levels:
        x, y = place(one.months or 0, one.available)
        role: Role = "quiet" if one is chart.now else "accent"
        shapes.append(Line(((0, y), (width, y)), role, 1.0, () if one is chart.now else (3, 2)))
        if one.until is not None:
            shapes.append(Rect(max(x - 2.5, 0), y - 2.5, 5, 5, "paper", "ink", 2.5, 1.2))
            shapes.append(room.label(voice.say(Text("{day:month}", day=one.until)), "ink", (x, y)))
        shapes.append(room.label(words, role, (width, y), (0, y), (width / 2, y)))
    shapes.append(room.label(voice.say(Text("VM demand")), "ink", *reversed(curve)))
    return Scene(width, _BOTTOM + 30, tuple(shapes))


class _Room:
    """Positions labels so that they overlap no line and no other label."""

    def __init__(self, width: float, measure: Measure, curve: tuple[Point, ...], across: list[float]) -> None:
        self._width, self._measure = width, measure
        self._taken = [*((x, y, x, y) for x, y in curve), *((0.0, y, width, y) for y in across)]

    def label(self, words: str, role: Role, *beside: Point) -> Label:
        """Return a label next to the first anchor point that has room for it."""
        length = self._measure(words, _SIZE, "regular")
        corners = ((4, 11), (-4 - length, -5), (4, -5), (-4 - length, 11))
        places = [(min(max(x + dx, 0), self._width - length), y + dy) for x, y in beside for dx, dy in corners]

        def crossed(at: Point) -> int:
            x, y = at
            return sum(
                left < x + length + 3 and x - 3 < right and top < y + 2 and y - _SIZE < bottom
                for left, top, right, bottom in self._taken
            )

        x, y = min(places, key=crossed)
        self._taken.append((x, y - _SIZE, x + length, y + 2))
        return Label(x, y, words, _SIZE, role)


def _years(today: date, span: int, width: float) -> list[Shape]:
    shapes: list[Shape] = []
    free = 0.0
    for year, month in enumerate(range(_MONTHS + 1 - today.month, span, _MONTHS), today.year + 1):
        x = width * month / span
        if free <= x <= width - _YEAR:
            shapes.append(Line(((x, _BOTTOM + 17), (x, _BOTTOM + 28)), "line", 0.6))
            shapes.append(Label(x + 3, _BOTTOM + 26, str(year), _SIZE, "quiet"))
            free = x + _YEAR
    return shapes
