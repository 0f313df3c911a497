"""Chapters on yearly costs compared with the status quo, and on the cost of the next expansion."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from typing import Literal

from wizard.documents.blocks import Block, Cell, Column, Figure, Heading, Paragraph, Row, Table, cut
from wizard.documents.drawings.costs import costs_scene, costs_words
from wizard.documents.offer.source import Source
from wizard.documents.words import Voice
from wizard.model.money import ZERO
from wizard.model.running import CostRow, Expansion, ExpansionPart, YearlyCosts
from wizard.model.text import Text


def running_chapters(source: Source) -> Iterable[Block]:
    """Yield the chapters on yearly costs and on the next expansion."""
    say, costs = source.voice.say, source.offer.costs
    if costs is not None and costs.rows:
        yield Heading(1, say(Text("Costs over {years:year|years}", years=costs.years)), "running")
        yield _table(source, costs)
        yield Paragraph(" ".join(running_words(costs, source.voice)), "small")
        caption = say(Text("Cumulative net costs at the end of each year"))
        scene = costs_scene(costs, source.voice, source.measure)
        yield Figure(scene, caption, costs_words(costs, source.voice))
    found = source.offer.expansion
    if found is not None and found.parts:
        yield Heading(1, say(Text("Next expansion")), "expansion")
        yield Paragraph(say(found.text))
        yield _parts(source, found)
        yield Paragraph(" ".join(map(say, (*found.remarks, *found.short))))


def _table(source: Source, costs: YearlyCosts) -> Table:
    say = source.voice.say
    rows = [_row(source, row) for row in costs.rows]
    rows.append(_sum(say(Text("Total")), costs, costs.rows))
    if costs.today:
        rows.append(Row((say(Text("Status quo")), *[""] * (costs.years + 1)), "group"))
        rows += [_row(source, row) for row in costs.today]
        rows.append(_sum(say(Text("Total, status quo")), costs, costs.today))
        saved = [costs.in_year(costs.today, year) - costs.in_year(costs.rows, year) for year in range(costs.years)]
        rows.append(Row((say(Text("Savings")), *saved, sum(saved, ZERO)), "total"))
    columns = (
        Column(say(Text("Cost, net ({currency})", currency=source.offer.currency)), weight=2),
        *(Column(say(Text("Year {n}", n=year + 1)), "money") for year in range(costs.years)),
        Column(say(Text("Total")), "money"),
    )
    return Table(columns, tuple(rows), keep=True)


def _row(source: Source, row: CostRow) -> Row:
    cells: tuple[Cell, ...] = (cut(source.sentence(row.text), 80), *row.amounts, row.total)
    return Row(cells, links=(None, *[source.link(row.total)] * (len(cells) - 1)))


def _sum(title: str, costs: YearlyCosts, rows: tuple[CostRow, ...]) -> Row:
    amounts = [costs.in_year(rows, year) for year in range(costs.years)]
    return Row((title, *amounts, sum(amounts, Decimal(0))), "total")


def running_words(costs: YearlyCosts, voice: Voice) -> Iterable[str]:
    """Yield the assumptions behind the yearly costs, and the saving or extra cost against the status quo."""
    say = voice.say
    yield say(
        Text(
            "The machines draw {watts} W; for the server room as a whole, that comes to {kwh} kWh a year.",
            watts=costs.watts,
            kwh=costs.kwh_per_year,
        )
    )
    for words in costs.assumptions:
        yield say(words)
    balance = costs.today_total
    if balance is not None:
        saved = balance - costs.total
        amount = voice.exactly(abs(saved))
        text = (
            Text("Savings over {years:year|years}: {amount}.", years=costs.years, amount=amount)
            if saved >= 0
            else Text("Extra cost over {years:year|years}: {amount}.", years=costs.years, amount=amount)
        )
        yield say(text)


_PERIODS: tuple[tuple[Literal["once", "year"], Text], ...] = (("once", Text("one-off")), ("year", Text("per year")))


def _parts(source: Source, found: Expansion) -> Table:
    """Return the table of the expansion's parts and prices."""
    say = source.voice.say
    rows = [_part(source, part) for part in found.parts]
    rows += [
        Row((say(Text("Total")), "", say(words), "", found.sum(per)), "total")
        for per, words in _PERIODS
        if found.sum(per)
    ]
    columns = (
        Column(say(Text("Part")), weight=3),
        Column(say(Text("Quantity")), "number"),
        Column(say(Text("Payment"))),
        Column(say(Text("Unit price")), "money"),
        Column(say(Text("Net ({currency})", currency=source.offer.currency)), "money"),
    )
    return Table(columns, tuple(rows))


def _part(source: Source, part: ExpansionPart) -> Row:
    per = source.voice.say(Text("per year") if part.per == "year" else Text("one-off"))
    return Row((source.sentence(part.text), part.quantity, per, part.unit_net, part.net))
