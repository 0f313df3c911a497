"""Chapters on yearly costs compared with the status quo, and on the cost of the next expansion."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from typing import Literal

from wizard.documents.blocks import Block, Cell, Column, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.costs import cumulative_cost_alt_text, cumulative_cost_scene
from wizard.documents.offer.comparisons.business_case import MOVING, STAYING
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import Formatter, truncate_line
from wizard.model.sales.running_costs import CostRow, Expansion, ExpansionPart, YearlyCosts
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text


def running_cost_chapters(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapters on yearly costs and on the next expansion."""
    render = source.formatter.render
    costs = source.offer.costs
    if costs is not None and costs.rows:
        title = Text("Business case by year") if costs.is_itemised_case else Text("Costs over {years:year|years}")
        yield Heading(1, render(title.filled(years=costs.years)), "running")
        yield yearly_cost_table(costs, source.formatter, source.link_to)
    if costs is not None and costs.rows and costs.case is None:
        yield Paragraph(" ".join(running_cost_notes(costs, source.formatter)), "small")
        caption = render(Text("Cumulative net costs at the end of each year"))
        scene = cumulative_cost_scene(costs, source.formatter, source.measure)
        yield Figure(scene, caption, cumulative_cost_alt_text(costs, source.formatter))
    expansion = source.offer.expansion
    if expansion is not None and expansion.parts:
        yield Heading(1, render(Text("Next expansion")), "expansion")
        yield Paragraph(render(expansion.text))
        yield _expansion_table(source, expansion)
        yield Paragraph(" ".join(map(render, (*expansion.remarks, *expansion.short))))


def yearly_cost_table(
    costs: YearlyCosts, formatter: Formatter, link_to: Callable[[object], str | None] = lambda _: None
) -> Table:
    """Return the costs year by year."""
    render = formatter.render
    years = range(costs.years)
    amount_columns = costs.years + 1  # each year, and their total

    def cells(title: Text, amounts: Sequence[Decimal]) -> tuple[Cell, ...]:
        return (truncate_line(render(title), 80), *amounts, sum(amounts, ZERO))

    def side(heading: Text | None, rows: tuple[CostRow, ...], total: Text) -> Iterable[Row]:
        if heading is not None:
            empty_cells = [""] * amount_columns
            yield Row((render(heading), *empty_cells), "group")
        for row in rows:
            if costs.case is not None and row.is_empty:
                continue
            amount_links = [link_to(row.total)] * amount_columns
            yield Row(cells(row.text, row.amounts), links=(None, *amount_links))
        yield Row(cells(total, [costs.in_year(rows, year) for year in years]), "total")

    if costs.case is not None:
        rows = [*side(STAYING, costs.today, Text("Total")), *side(MOVING, costs.rows, Text("Total"))]
    else:
        rows = [*side(None, costs.rows, Text("Total"))]
        if costs.today:
            rows += side(Text("Status quo"), costs.today, Text("Total, status quo"))
    if costs.today:
        saved = [costs.in_year(costs.today, year) - costs.in_year(costs.rows, year) for year in years]
        rows.append(Row(cells(Text("Savings"), saved), "total"))
    columns = (
        Column(render(Text("Cost, net ({currency})", currency=formatter.currency)), weight=2),
        *(Column(render(Text("Year {n}", n=year + 1)), "money") for year in years),
        Column(render(Text("Total")), "money"),
    )
    return Table(columns, tuple(rows), keep_together=True)


def running_cost_notes(costs: YearlyCosts, formatter: Formatter) -> Iterable[str]:
    """Yield the assumptions behind the yearly costs, and the saving that an older stored result states."""
    render = formatter.render
    yield render(
        Text(
            "The machines draw {watts} W; for the server room as a whole, that comes to {kwh} kWh a year.",
            watts=costs.watts,
            kwh=costs.kwh_per_year,
        )
    )
    for assumption in costs.assumptions:
        yield render(assumption)
    status_quo_total = costs.today_total
    if status_quo_total is not None:
        saved = status_quo_total - costs.total
        amount = formatter.exact_money(abs(saved))
        if saved >= 0:
            yield render(Text("Savings over {years:year|years}: {amount}.", years=costs.years, amount=amount))
        else:
            yield render(Text("Extra cost over {years:year|years}: {amount}.", years=costs.years, amount=amount))


_PERIODS: tuple[tuple[Literal["once", "year"], Text], ...] = (("once", Text("one-off")), ("year", Text("per year")))


def _expansion_table(source: DocumentSource, expansion: Expansion) -> Table:
    """Return the table of the expansion's parts and prices."""
    render = source.formatter.render
    rows = [_expansion_row(source, part) for part in expansion.parts]
    for per, label in _PERIODS:
        total = expansion.sum(per)
        if total:
            rows.append(Row((render(Text("Total")), "", render(label), "", total), "total"))
    columns = (
        Column(render(Text("Part")), weight=3),
        Column(render(Text("Quantity")), "number"),
        Column(render(Text("Payment"))),
        Column(render(Text("Unit price")), "money"),
        Column(render(Text("Net ({currency})", currency=source.offer.currency)), "money"),
    )
    return Table(columns, tuple(rows))


def _expansion_row(source: DocumentSource, part: ExpansionPart) -> Row:
    per = source.formatter.render(Text("per year") if part.per == "year" else Text("one-off"))
    return Row((source.format_sentence(part.text), part.quantity, per, part.unit_net, part.net))
