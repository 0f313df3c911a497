"""Chapters on yearly costs compared with the status quo, and on the cost of the next expansion."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from typing import Literal

from wizard.documents.blocks import Block, Cell, Column, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.costs import cumulative_cost_alt_text, cumulative_cost_scene
from wizard.documents.formatting import Formatter, truncate_line
from wizard.documents.offer.source import DocumentSource
from wizard.model.money import ZERO
from wizard.model.running import CostRow, Expansion, ExpansionPart, YearlyCosts
from wizard.model.text import Text


def running_cost_chapters(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapters on yearly costs and on the next expansion."""
    render, costs = source.formatter.render, source.offer.costs
    if costs is not None and costs.rows:
        yield Heading(1, render(Text("Costs over {years:year|years}", years=costs.years)), "running")
        yield _yearly_cost_table(source, costs)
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


def _yearly_cost_table(source: DocumentSource, costs: YearlyCosts) -> Table:
    render = source.formatter.render
    rows = [_cost_row(source, row) for row in costs.rows]
    rows.append(_total_row(render(Text("Total")), costs, costs.rows))
    if costs.today:
        rows.append(Row((render(Text("Status quo")), *[""] * (costs.years + 1)), "group"))
        rows += [_cost_row(source, row) for row in costs.today]
        rows.append(_total_row(render(Text("Total, status quo")), costs, costs.today))
        saved = [costs.in_year(costs.today, year) - costs.in_year(costs.rows, year) for year in range(costs.years)]
        rows.append(Row((render(Text("Savings")), *saved, sum(saved, ZERO)), "total"))
    columns = (
        Column(render(Text("Cost, net ({currency})", currency=source.offer.currency)), weight=2),
        *(Column(render(Text("Year {n}", n=year + 1)), "money") for year in range(costs.years)),
        Column(render(Text("Total")), "money"),
    )
    return Table(columns, tuple(rows), keep_together=True)


def _cost_row(source: DocumentSource, row: CostRow) -> Row:
    cells: tuple[Cell, ...] = (truncate_line(source.format_sentence(row.text), 80), *row.amounts, row.total)
    return Row(cells, links=(None, *[source.link_to(row.total)] * (len(cells) - 1)))


def _total_row(title: str, costs: YearlyCosts, rows: tuple[CostRow, ...]) -> Row:
    amounts = [costs.in_year(rows, year) for year in range(costs.years)]
    return Row((title, *amounts, sum(amounts, Decimal(0))), "total")


def running_cost_notes(costs: YearlyCosts, formatter: Formatter) -> Iterable[str]:
    """Yield the assumptions behind the yearly costs, and the saving or extra cost against the status quo."""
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
        text = (
            Text("Savings over {years:year|years}: {amount}.", years=costs.years, amount=amount)
            if saved >= 0
            else Text("Extra cost over {years:year|years}: {amount}.", years=costs.years, amount=amount)
        )
        yield render(text)


_PERIODS: tuple[tuple[Literal["once", "year"], Text], ...] = (("once", Text("one-off")), ("year", Text("per year")))


def _expansion_table(source: DocumentSource, expansion: Expansion) -> Table:
    """Return the table of the expansion's parts and prices."""
    render = source.formatter.render
    rows = [_expansion_row(source, part) for part in expansion.parts]
    rows += [
        Row((render(Text("Total")), "", render(label), "", expansion.sum(per)), "total")
        for per, label in _PERIODS
        if expansion.sum(per)
    ]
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
