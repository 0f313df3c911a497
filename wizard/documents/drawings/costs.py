"""Chart of cumulative costs: a stacked bar per year, next to the cost of the status quo."""

from __future__ import annotations

from decimal import Decimal

from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene, Shape, TextMeasurer, elide_text
from wizard.documents.wording.formatting import Formatter
from wizard.model.sales.running_costs import CostKey, CostRow, YearlyCosts
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_HEIGHT = 88.0
_TOP = 14.0
_FONT_SIZE = 7.0
COST_COLOURS: dict[CostKey, ColourRole] = {
    "hardware": "accent",
    "services": "accent-mid",
    "subscriptions": "blue",
    "licences": "ink",
    "support": "violet",
    "energy": "amber",
    "replacement": "slate",
    "expansion": "accent-soft",
    "today": "line",
}
"""The colour of each cost category in documents and in the workbook."""


def cumulative_cost_scene(
    costs: YearlyCosts, formatter: Formatter, measure: TextMeasurer, width: float = 480.0
) -> Scene:
    """Draw the cumulative costs at the end of each year."""
    highest = max(costs.total, costs.today_total or ZERO, Decimal(1))
    step = width / costs.years
    bar_width = min(step * (0.32 if costs.today else 0.5), 60.0)
    base = _TOP + _HEIGHT
    shapes: list[Shape] = [Line(((0, base), (width, base)), "line", 0.8)]
    for year in range(costs.years):
        middle = step * (year + 0.5)
        left = middle - bar_width - 2 if costs.today else middle - bar_width / 2
        shapes += _draw_stacked_bar(costs.rows, year, left, bar_width, highest, formatter, measure)
        if costs.today:
            shapes += _draw_stacked_bar(
                costs.today, year, middle + 2, bar_width, highest, formatter, measure, monochrome=True
            )
        label = formatter.render(Text("Year {n}", n=year + 1))
        shapes.append(Label(middle, base + 11, label, _FONT_SIZE, "quiet", "regular", "middle"))
    legend, bottom = _draw_legend(costs, formatter, measure, width, base + 26)
    return Scene(width, bottom, (*shapes, *legend))


def _draw_stacked_bar(
    rows: tuple[CostRow, ...],
    year: int,
    left: float,
    bar_width: float,
    highest: Decimal,
    formatter: Formatter,
    measure: TextMeasurer,
    *,
    monochrome: bool = False,
) -> list[Shape]:
    shapes: list[Shape] = []
    y = _TOP + _HEIGHT
    total = ZERO
    for row in rows:
        amount = sum(row.amounts[: year + 1], ZERO)
        total += amount
        height = float(max(amount, ZERO) / highest) * _HEIGHT
        y -= height
        colour: ColourRole = "copies" if monochrome else COST_COLOURS[row.key]
        shapes.append(Rect(left, y, bar_width, height, colour, "slate" if monochrome else None, 0, 0.4))
    label = formatter.language.number(total / 1000, 0)
    if measure(label, _FONT_SIZE, "semibold") <= bar_width + 8:
        shapes.append(Label(left + bar_width / 2, y - 3, label, _FONT_SIZE, "ink", "semibold", "middle"))
    return shapes


def _draw_legend(
    costs: YearlyCosts, formatter: Formatter, measure: TextMeasurer, width: float, y: float
) -> tuple[list[Shape], float]:
    entries = [(COST_COLOURS[row.key], formatter.render(row.text)) for row in costs.rows]
    if costs.today:
        entries.append(("copies", formatter.render(Text("status quo"))))
    entries.append(
        ("paper", formatter.render(Text("thousands of {currency}, cumulative", currency=formatter.currency)))
    )
    shapes: list[Shape] = []
    x = 0.0
    for role, label in entries:
        label = elide_text(label, width - 14, _FONT_SIZE, "regular", measure)
        entry_width = 13 + measure(label, _FONT_SIZE, "regular")
        if x and x + entry_width > width:
            x = 0.0
            y = y + 12
        shapes.append(Rect(x, y - 6.5, 8, 8, role, "slate" if role == "copies" else None, 1.5, 0.4))
        shapes.append(Label(x + 13, y, label, _FONT_SIZE, "quiet"))
        x += entry_width + 18
    return shapes, y + 5


def cumulative_cost_alt_text(costs: YearlyCosts, formatter: Formatter) -> str:
    """Return the alt text of the cumulative cost chart."""
    entries = []
    for year in range(costs.years):
        spent = sum((costs.in_year(costs.rows, earlier) for earlier in range(year + 1)), ZERO)
        entry = Text("year {n}: {spent:money}", n=year + 1, spent=spent)
        if costs.today:
            status_quo = sum((costs.in_year(costs.today, earlier) for earlier in range(year + 1)), ZERO)
            entry = Text(
                "year {n}: {spent:money}, status quo {stayed:money}", n=year + 1, spent=spent, stayed=status_quo
            )
        entries.append(formatter.render(entry))
    return formatter.render(
        Text(
            "Bar chart of the cumulative costs at the end of each year, in {currency}: {years}.",
            currency=formatter.currency,
            years="; ".join(entries),
        )
    )
