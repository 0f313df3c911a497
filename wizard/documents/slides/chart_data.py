"""The figures of the offer's tables as the data of charts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from wizard.documents.blocks import Table, format_cell
from wizard.documents.offer.commercial.cost_chart import cost_breakdown, cost_breakdown_title
from wizard.documents.offer.comparisons.business_case import MOVING, STAYING
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.capacity_summary import has_several_pools, pools_with_deductions, step_rows
from wizard.documents.slides.deck import Chart, Series
from wizard.model.results.capacity_summary import CapacityRow
from wizard.model.results.loads import fastest_growth, growth_parameters
from wizard.model.sales.running_costs import YearlyCosts
from wizard.model.values.money import round_to_whole
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR, TIB

_MAX_LABELLED_YEARS = 5
"""Over more years, only the last columns have room for their amounts."""


def utilisation_chart(source: DocumentSource, rows: Sequence[CapacityRow]) -> Chart:
    """Return the last column of the capacity table."""
    formatter = source.formatter
    assessment = source.offer.assessment
    _, years = growth_parameters(assessment)
    title = Text("Utilisation")
    if years and fastest_growth(assessment):
        title = Text("Utilisation after {n:year|years} of growth", n=years)
    # A row's label ends in the unit of its amounts, which a percentage does not have.
    labels = (formatter.render(row.label) for row in rows)
    categories = tuple(label.rpartition(", ")[0] if label.endswith("iB") else label for label in labels)
    values = tuple(round(float(row.load or 0) * 100, 1) for row in rows)
    percentages = tuple(format_cell(row.load, "share", formatter.language) for row in rows)
    return Chart(formatter.render(title), categories, (Series("%", values, percentages),), full_scale=100)


def storage_charts(source: DocumentSource, rows: Sequence[CapacityRow]) -> Iterator[Chart]:
    """Yield the way from raw to usable storage for each pool."""
    for pool in pools_with_deductions(rows):
        steps = step_rows(source, pool)
        title = Text("From raw to usable: what remains after each step")
        if has_several_pools(rows):
            title = Text("{site}: {reason}", site=pool.title, reason=title)
        values = tuple(round(float(step.value / TIB), 2) for step, _ in steps)
        series = Series("TiB", values, tuple(str(row.cells[2]) for _, row in steps), pale_bars=len(steps) - 1)
        yield Chart(source.formatter.render(title), tuple(str(row.cells[0]) for _, row in steps), (series,))


def price_chart(source: DocumentSource) -> Chart | None:
    """Return the sections of the offer, which add up to its total. A package has none."""
    parts = [(title, amount) for title, amount in cost_breakdown(source) if amount]
    if len(parts) < 2:
        return None
    formatter = source.formatter
    values = tuple(float(amount) for _, amount in parts)
    series = Series(formatter.currency, values, tuple(formatter.money(amount) for _, amount in parts))
    return Chart(formatter.render(cost_breakdown_title(source)), tuple(title for title, _ in parts), (series,))


def case_chart(source: DocumentSource, costs: YearlyCosts, table: Table) -> Chart:
    """Return what staying and moving have cost by the end of each year. The last amounts are the table's totals."""
    assert costs.case is not None
    formatter = source.formatter
    sides = zip((STAYING, MOVING), (costs.case.staying, costs.case.moving), table.rows[-1].cells[-2:], strict=True)
    series = []
    for name, months, total in sides:
        assert isinstance(total, int | Decimal)
        amounts = [round_to_whole(months[year * MONTHS_PER_YEAR - 1]) for year in range(1, costs.years)]
        labels = [formatter.number(amount) if costs.years <= _MAX_LABELLED_YEARS else "" for amount in amounts]
        values = tuple(map(float, (*amounts, total)))
        pale_bars = len(values) if name is STAYING else 0
        series.append(Series(formatter.render(name), values, (*labels, formatter.number(total)), pale_bars))
    title = Text("Cumulative costs, net, in {currency}", currency=formatter.currency)
    years = tuple(formatter.render(Text("Year {n}", n=year)) for year in range(1, costs.years + 1))
    return Chart(formatter.render(title), years, tuple(series))
