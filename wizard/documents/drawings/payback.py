"""Chart of a business case: the cumulative cost of staying and of moving, and the payback month."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from math import ceil, floor, log10

from wizard.documents.drawings.scene import Anchor, ColourRole, Label, Line, Rect, Scene, Shape, TextMeasurer
from wizard.documents.formatting import Formatter
from wizard.model.sales.running_costs import YearlyCosts
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

STAYING = Text("Staying")
MOVING = Text("Moving")
_FONT_SIZE = 8.0
_TOP = 20.0
_AXIS_HEIGHT = 20.0
_LINE_HEIGHT = 10.0
_GRID_STEPS = 5
_MARK_ANCHORS: tuple[Anchor, ...] = ("start", "middle", "middle", "middle", "end")
"""By fifth of the period, so that the label stays inside the chart."""


def payback_title(formatter: Formatter) -> str:
    """Return the title of the chart."""
    return formatter.render(Text("Compared costs, cumulative, in {currency}", currency=formatter.currency))


def payback_scene(
    costs: YearlyCosts, formatter: Formatter, measure: TextMeasurer, width: float = 480.0, height: float = 122.0
) -> Scene:
    """Draw the payments of both sides month by month, each named at its end."""
    case = costs.case
    assert case is not None
    staying_value, moving_value = costs.remaining_values
    # In an older revision, the last month credits the remaining value, which is no payment.
    staying = (*case.staying[:-1], case.staying[-1] + staying_value)
    moving = (*case.moving[:-1], case.moving[-1] + moving_value)
    levels = _grid_levels((*staying, *moving))
    months = len(moving)
    bottom = height - _AXIS_HEIGHT
    left = max(measure(formatter.number(level), _FONT_SIZE, "regular") for level in levels) + 6
    right = width - max(measure(formatter.render(name), _FONT_SIZE, "semibold") for name in (STAYING, MOVING)) - 7

    def point(month: float, amount: Decimal | int) -> tuple[float, float]:
        share = float(amount - levels[0]) / (levels[-1] - levels[0])
        return left + (right - left) * month / months, bottom - (bottom - _TOP) * share

    shapes: list[Shape] = [Label(0, 8, payback_title(formatter), _FONT_SIZE, "quiet")]
    for level in levels:
        _, y = point(0, level)
        shapes.append(Line(((left, y), (right, y)), "line", 0.4))
        shapes.append(Label(left - 5, y + 2.5, formatter.number(level), _FONT_SIZE, "quiet", anchor="end"))
    shapes += _draw_years(months // MONTHS_PER_YEAR, left, right, bottom, formatter, measure)
    sides: list[tuple[Text, Sequence[Decimal], ColourRole]] = [
        (STAYING, staying, "quiet"),
        (MOVING, moving, "accent"),
    ]
    # The upper curve comes first, so that the label of the lower one can move down out of its way.
    if staying[-1] <= moving[-1]:
        sides.reverse()
    label_y = 0.0
    for name, amounts, role in sides:
        curve = tuple(point(month, amount) for month, amount in enumerate(amounts, start=1))
        label_y = max(curve[-1][1] + 2, label_y + _LINE_HEIGHT)
        shapes.append(Line(curve, role, 1.8 if name is MOVING else 1.0))
        shapes.append(Label(right + 5, label_y, formatter.render(name), _FONT_SIZE, role, "semibold"))
    payback_month = case.payback_month
    if payback_month and 1 < payback_month < months:
        anchor = _MARK_ANCHORS[(payback_month - 1) * len(_MARK_ANCHORS) // months]
        x, y = point(payback_month, case.moving[payback_month - 1])
        shapes += _draw_mark(formatter.render(Text("Payback")), x, y, anchor)

    return Scene(width, height, tuple(shapes))


def _draw_mark(text: str, x: float, y: float, anchor: Anchor) -> Iterator[Shape]:
    yield Line(((x, y), (x, y - 10)), "ink", 0.6)
    yield Rect(x - 2.5, y - 2.5, 5, 5, "paper", "ink", 2.5, 1.0)
    yield Label(x, y - 12, text, _FONT_SIZE, "ink", "semibold", anchor)


def _grid_levels(amounts: Sequence[Decimal]) -> range:
    low = min(*amounts, Decimal(0))
    high = max(*amounts, low + _GRID_STEPS)
    least = (high - low) / _GRID_STEPS
    step = next(step for factor in (1, 2, 5, 10) if (step := factor * 10 ** floor(log10(least))) >= least)
    return range(floor(low / step) * step, ceil(high / step) * step + 1, step)


def _draw_years(
    years: int, left: float, right: float, y: float, formatter: Formatter, measure: TextMeasurer
) -> Iterator[Shape]:
    step = (right - left) / years
    names = [formatter.render(Text("Year {n}", n=year + 1)) for year in range(years)]
    has_room = measure(names[-1], _FONT_SIZE, "regular") < step - 2
    for year, name in enumerate(names, start=1):
        x = left + step * year
        yield Line(((x, y), (x, y + 3)), "line", 0.6)
        yield Label(x - step / 2, y + 11, name if has_room else str(year), _FONT_SIZE, "quiet", anchor="middle")
