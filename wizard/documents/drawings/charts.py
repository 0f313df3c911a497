"""Charts of demand growth and cost breakdown."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene, Shape, TextMeasurer, elide_text
from wizard.documents.wording.formatting import Formatter
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div

_FONT_SIZE = 7.0
_COLOURS: tuple[ColourRole, ...] = ("accent", "blue", "amber", "violet", "slate", "red")
_DASHES: tuple[tuple[float, ...], ...] = ((), (6, 2), (2, 2), (6, 2, 1, 2), (1, 2), (9, 3))


@dataclass(frozen=True, slots=True)
class GrowthSeries:
    """A resource's demand as a share of capacity, one value per year starting today."""

    name: str
    shares: tuple[Fraction, ...]
    resource: str = ""


def growth_scene(
    lines: Sequence[GrowthSeries], horizon: int, formatter: Formatter, measure: TextMeasurer, width: float = 480.0
) -> Scene:
    """Draw each demand over the years, with a horizontal capacity line and a vertical planning horizon."""
    years = max((len(line.shares) for line in lines), default=1) - 1
    left = 38.0
    top = 14.0
    height = 120.0
    plot_width = width - left - 108
    highest = max([Fraction(1), *(share for line in lines for share in line.shares)])
    highest = Fraction(ceil_div((highest * 4).numerator, (highest * 4).denominator), 4)

    def to_point(year: int, share: Fraction) -> tuple[float, float]:
        return left + plot_width * year / max(years, 1), top + height * float(1 - share / highest)

    shapes: list[Shape] = []
    for quarter in range(int(highest * 4) + 1):
        share = Fraction(quarter, 4)
        _, y = to_point(0, share)
        full = share == 1
        shapes.append(Line(((left, y), (left + plot_width, y)), "red" if full else "line", 1.1 if full else 0.4))
        percent = formatter.render(Text("{share:percent}", share=share))
        shapes.append(Label(left - 5, y + 2.3, percent, _FONT_SIZE, "red" if full else "quiet", "regular", "end"))
    for year in range(years + 1):
        x, _ = to_point(year, Fraction(0))
        label = formatter.render(Text("today")) if year == 0 else formatter.render(Text("year {n}", n=year))
        shapes.append(Label(x, top + height + 11, label, _FONT_SIZE, "quiet", "regular", "middle"))
    x, _ = to_point(horizon, Fraction(0))
    shapes.append(Line(((x, top), (x, top + height)), "slate", 0.8, (3, 2)))
    shapes.append(Label(x, top - 4, formatter.render(Text("end of period")), _FONT_SIZE, "slate", "semibold", "middle"))
    shapes += _draw_curves(lines, to_point, left + plot_width + 8, 100, measure)
    return Scene(width, top + height + 17, tuple(shapes))


def _draw_curves(
    lines: Sequence[GrowthSeries],
    to_point: Callable[..., tuple[float, float]],
    x: float,
    label_width: float,
    measure: TextMeasurer,
) -> list[Shape]:
    """Draw the curves with a label at each end, moving labels apart where they would overlap."""
    shapes: list[Shape] = []
    ends = []
    for number, line in enumerate(lines):
        role = _COLOURS[number % len(_COLOURS)]
        points = tuple(to_point(year, share) for year, share in enumerate(line.shares))
        shapes.append(Line(points, role, 1.7, _DASHES[number % len(_DASHES)]))
        ends.append((points[-1][1], line.name, role))
    y = -100.0
    for end_y, name, role in sorted(ends):
        y = max(end_y + 2.3, y + 9)
        shapes.append(
            Label(x, y, elide_text(name, label_width, _FONT_SIZE, "semibold", measure), _FONT_SIZE, role, "semibold")
        )
    return shapes


def growth_title(plans_failure: bool) -> Text:
    """Return the caption of the growth chart."""
    if plans_failure:
        return Text(
            "Demand as a share of capacity, allowing for the planned failure; above 100 %, capacity is exceeded"
        )
    return Text("Demand as a share of available capacity; above 100 %, capacity is exceeded")


def growth_alt_text(lines: Sequence[GrowthSeries], horizon: int, plans_failure: bool, formatter: Formatter) -> str:
    """Return the alt text of the growth chart."""
    summary = "; ".join(
        formatter.render(
            Text(
                "{name}: {today:percent} today, {then:percent} at the end of the planning period",
                name=line.name,
                today=line.shares[0],
                then=line.shares[min(horizon, len(line.shares) - 1)],
            )
        )
        for line in lines
    )
    title = formatter.render(growth_title(plans_failure))
    return formatter.render(
        Text(
            "Line chart by year: {title}. {lines}. The planning period ends with year {n}.",
            title=title,
            lines=summary,
            n=horizon,
        )
    )


def cost_breakdown_scene(
    parts: Sequence[tuple[str, Decimal]], formatter: Formatter, measure: TextMeasurer, width: float = 480.0
) -> Scene:
    """Draw amounts as horizontal bars to scale, each labelled with its share of the total."""
    total = sum((amount for _, amount in parts), Decimal(0)) or Decimal(1)
    largest = max((amount for _, amount in parts), default=Decimal(1)) or Decimal(1)
    name_width = 140.0
    amount_width = 130.0
    bar_width = width - name_width - amount_width
    shapes: list[Shape] = []
    y = 2.0
    for name, amount in parts:
        length = max(float(amount / largest) * bar_width, 1.0)
        label = elide_text(name, name_width - 8, 7.2, "regular", measure)
        shapes.append(Label(0, y + 10, label, 7.2, "ink"))
        shapes.append(Rect(name_width, y + 2, length, 10, "accent", None, 1))
        share = formatter.render(Text("{share:percent}", share=Fraction(amount) / Fraction(total)))
        shapes.append(Label(width, y + 10, f"{formatter.money(amount)} · {share}", 7.2, "ink", "regular", "end"))
        y += 19
    return Scene(width, y + 2, tuple(shapes))


def cost_breakdown_alt_text(parts: Sequence[tuple[str, Decimal]], formatter: Formatter) -> str:
    """Return the alt text of the cost breakdown chart."""
    summary = "; ".join(f"{name}: {formatter.money(amount)}" for name, amount in parts)
    return formatter.render(Text("Bar chart of the parts of the total, to scale and in order: {parts}.", parts=summary))
