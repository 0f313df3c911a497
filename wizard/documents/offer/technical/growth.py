"""The growth chapter: projected demand against capacity, and the runway."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from wizard.documents.blocks import Block, Column, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.charts import GrowthSeries, growth_alt_text, growth_scene, growth_title
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.existing_servers import capacity_outlook_table, describe_service_life
from wizard.model.labels.names import POOL_LABELS
from wizard.model.results.existing import has_ended
from wizard.model.results.loads import (
    Resource,
    describe_growth_rates,
    fastest_growth,
    growth_parameters,
    resource_loads,
)
from wizard.model.results.runway import first_limit
from wizard.model.sales.running_costs import Expansion, Runway
from wizard.model.values.text import Text

_EXTRA_YEARS = 2
"""Years shown beyond the horizon."""
_MAX_YEARS = 12


def growth_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the growth chapter, if demand grows."""
    render = source.formatter.render
    assessment = source.offer.assessment
    _, horizon = growth_parameters(assessment)
    lines = growth_series(source)
    if not fastest_growth(assessment) or not lines:
        return
    yield Heading(1, render(Text("Growth and capacity outlook")), "growth")
    rates = describe_growth_rates(assessment)
    intro = Text("Demand grows by {rates}; the design is sized for {n:year|years}.", rates=rates, n=horizon)
    if source.has_blockers or source.offer.is_specified:
        intro = Text("Demand grows by {rates}; the planning period is {n:year|years}.", rates=rates, n=horizon)
    sentences = [render(intro), *_describe_runway(source)]
    if source.offer.design.main_cluster.per_site:
        note = Text(
            "Sites do not share resources, so the site with the highest utilisation is shown for each resource."
        )
        sentences.append(render(note))
    yield Paragraph(" ".join(sentences))
    yield Figure(
        growth_scene(lines, horizon, source.formatter, source.measure),
        render(growth_title(source.plans_failure)),
        growth_alt_text(lines, horizon, source.plans_failure, source.formatter),
    )
    if source.offer.expansion is not None:
        yield _runway_table(source, source.offer.expansion)
    elif source.offer.design.retained_nodes:  # No next expansion is planned for existing servers.
        yield capacity_outlook_table(source.offer.design.runway, source)
    first = first_limit(source.offer.design.runway)
    if first is not None and first.cause is not None:
        text = Text("This limit comes before the totals are used up. {cause}", cause=first.cause)
        yield Paragraph(source.format_sentence(text), "small")
    # Revisions that were sent before 0.5.0 store these findings under a rule of their own.
    keys = ("default.growth_percent/room", "expansion.room_share")
    room_notes = [render(finding.text) for finding in source.offer.design.findings if finding.key in keys]
    if room_notes:
        yield Paragraph(" ".join(room_notes))


def _describe_runway(source: DocumentSource) -> Iterable[str]:
    """State which resource runs out first and when, or why there is no forecast."""
    expansion = source.offer.expansion
    render = source.formatter.render
    if source.offer.design.retained_nodes and not source.has_blockers:
        yield from map(render, describe_service_life(source))
    if expansion is None:
        return
    if expansion.first is not None and expansion.until is not None:
        text = Text("First to run out: {what}, in {month}.")
        if has_ended(expansion.until, source.offer.date):
            text = Text("Already exhausted at the planned growth: {what}, in {month}.")
        yield render(text.filled(what=expansion.first.text, month=source.formatter.month(expansion.until)))
    if not expansion.parts:
        yield render(expansion.text)


def _runway_table(source: DocumentSource, expansion: Expansion) -> Table:
    render = source.formatter.render
    columns = (
        Column(render(Text("Resource")), weight=2),
        Column(render(Text("Required at the end of the planning period")), "number"),
        Column(render(Text("Available")), "number"),
        Column(render(Text("Sufficient for")), weight=1.4),
    )
    return Table(columns, tuple(_runway_row(source, runway) for runway in expansion.runways))


def _runway_row(source: DocumentSource, runway: Runway) -> Row:
    formatter = source.formatter
    render = source.formatter.render
    if runway.needed > runway.available and not runway.months:
        duration = render(Text("already insufficient"))
    elif runway.months is None:
        duration = render(Text("more than 20 years"))
    else:
        duration = _format_months(source, runway.months)

    def format_value(value: int) -> str:
        return formatter.number(value) if runway.key == "cores" else formatter.size(value)

    basis = runway.available if runway.months is None else runway.months
    links = (None, *map(source.link_to, (runway.needed, runway.available, basis)))
    cells = (render(runway.text), format_value(runway.needed), format_value(runway.available), duration)
    return Row(cells, links=links)


def _format_months(source: DocumentSource, months: int) -> str:
    """Format a month count as years and months, omitting a part that is zero."""
    formatter = source.formatter
    years, rest = divmod(months, 12)
    years_text = formatter.quantity(years, "years")
    months_text = formatter.quantity(rest, "months")
    if not years:
        return months_text
    if not rest:
        return years_text
    return formatter.render(Text("{years} and {months}", years=years_text, months=months_text))


def growth_series(source: DocumentSource) -> list[GrowthSeries]:
    """Return the yearly utilisation of cores, memory and storage, starting today."""
    usage = resource_loads(source.offer.design)
    render = source.formatter.render
    _, horizon = growth_parameters(source.offer.assessment)
    last_year = min(horizon + _EXTRA_YEARS, _MAX_YEARS)
    lines = []
    names: dict[Resource, Text] = {
        "cores": Text("Cores"),
        "memory": Text("Memory"),
        "storage": POOL_LABELS.get(usage["storage"].medium, Text("Storage")),
    }
    for resource, name in names.items():
        load = usage[resource]
        if load.there:
            rate, _ = growth_parameters(source.offer.assessment, resource)
            share_at_horizon = Fraction(load.needed, load.there)
            shares = (share_at_horizon * (1 + rate) ** (year - horizon) for year in range(last_year + 1))
            lines.append(GrowthSeries(render(load.with_cluster(name)), tuple(shares), resource))
    return lines
