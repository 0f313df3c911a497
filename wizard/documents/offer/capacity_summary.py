"""The summary on page 1 of bill, offer and self-assessment: capacity, first limit and possible data loss."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.documents.blocks import Block, Column, Paragraph, Row, Table
from wizard.documents.formatting import NBSP
from wizard.documents.offer.sizing import cluster_types
from wizard.documents.offer.source import DocumentSource
from wizard.model.results.assessment import Assessment
from wizard.model.results.capacity_summary import (
    CapacityRow,
    backup_row,
    capacity_rows,
    describe_first_limit,
    describe_planned_failure,
    has_vms_that_stay_off,
)
from wizard.model.results.design import Design
from wizard.model.results.existing import has_ended
from wizard.model.results.loads import fastest_growth, growth_parameters
from wizard.model.results.sizing_basis import data_loss_facts
from wizard.model.values.text import Text

_MAX_CLUSTER_TYPES = 2


def summary_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the capacity of the main clusters and of the backup, and what limits it."""
    design = source.offer.design
    clusters = cluster_types(source, with_standby=True) if design.has_nodes else []
    shown = clusters[:_MAX_CLUSTER_TYPES]
    rows: list[Row] = []
    for sites, cluster in shown:
        rows += _cluster_rows(source, sites, cluster)
    backup = backup_row(design)
    if backup is not None:
        if design.per_site:
            rows.append(Row((source.formatter.render(Text("All sites")), "", "", "", ""), "subgroup"))
        chapter = "backup" if source.has_chapter("design") else "glance"
        rows.append(_table_row(source, backup, chapter))
    if not rows:
        return
    yield Table(_columns(source), tuple(rows), keep_together=True, heading_column=0, dense=True)
    notes = _notes(source, [cluster for _, cluster in shown], omitted=len(clusters) - len(shown))
    if text := " ".join(map(source.formatter.render, notes)):
        yield Paragraph(text, "small")


def _columns(source: DocumentSource) -> tuple[Column, ...]:
    offer = source.offer
    render = source.formatter.render
    is_one_cluster = offer.design.has_nodes and not offer.design.per_site
    title = describe_planned_failure(offer.design) if is_one_cluster else Text("Cluster")
    _, years = growth_parameters(offer.assessment)
    start = offer.assessment.growth_start
    end = start.replace(year=start.year + years, day=1)
    return (
        Column(render(title), weight=3),
        Column(render(Text("Today")), "number"),
        Column(render(Text("{day:month}", day=end)).replace(" ", NBSP), "number"),
        Column(render(Text("Available")), "number", strong=True),
        Column(render(Text("Load in {year}", year=str(end.year))), "share"),
    )


def _cluster_rows(source: DocumentSource, sites: str, cluster: Design) -> Iterator[Row]:
    if sites:
        title = f"{sites} · {source.formatter.render(describe_planned_failure(cluster))}"
        yield Row((title, "", "", "", ""), "subgroup")
    for row in capacity_rows(cluster, source.offer.assessment):
        yield _table_row(source, row, "glance")


def _table_row(source: DocumentSource, row: CapacityRow, chapter: str) -> Row:
    """Return a row whose figures lead to the chapter that calculates them."""

    def amount(value: Fraction | None) -> str | None:
        if value is None:
            return None
        return source.formatter.language.number(value, row.places, fixed=row.places > 1)

    label = source.formatter.render(row.label)
    figures = (amount(row.today), amount(row.required), amount(row.available), row.load)
    figure_links = [chapter] * len(figures)
    return Row((label, *figures), links=(None, *figure_links))


def _describe_later_figures(assessment: Assessment) -> Text:
    _, years = growth_parameters(assessment)
    if years and fastest_growth(assessment):
        return Text("The later figures include growth and the VMs’ overhead.")
    return Text("No growth is planned; the later figures add only the VMs’ overhead.")


def _notes(source: DocumentSource, clusters: list[Design], *, omitted: int) -> Iterator[Text]:
    design = source.offer.design
    if clusters and source.offer.assessment.demand.guests:
        yield _describe_later_figures(source.offer.assessment)
    if omitted > 0:
        yield Text("The sizing has {n:more cluster type|more cluster types}.", n=omitted)
    if any(map(has_vms_that_stay_off, clusters)):
        yield Text("VMs without HA stay off after the failure, and count only for today.")
    until = source.offer.lasts_until
    if until is not None and not has_ended(until, source.offer.date):
        yield from describe_first_limit(design)
    if design.has_nodes and not design.blockers:
        for fact in data_loss_facts(design):
            yield Text("{label}: {text}.", label=fact.label, text=fact.value)
