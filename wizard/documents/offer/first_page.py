"""The first page of an offer: the goal, the design in one picture, what changes, the price and the business case."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from math import ceil

from wizard.documents.blocks import (
    UNKNOWN_MARK,
    Block,
    Column,
    Heading,
    KeyFigure,
    KeyFigures,
    Panel,
    Paragraph,
    Row,
    SideBySide,
    Table,
)
from wizard.documents.offer.business_case import case_summary_blocks
from wizard.documents.offer.existing_servers import describe_replacement_price
from wizard.documents.offer.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.opening import opening_blocks
from wizard.documents.offer.picture import picture_blocks
from wizard.documents.offer.plain_language import approximate_duration
from wizard.documents.offer.price import SUMS_ANCHOR, indicative_price_notes
from wizard.documents.offer.self_assessment import estimated_price_section
from wizard.documents.offer.site_figures import describe_site_capacity
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.tax import tax_notes, vat_amount
from wizard.documents.offer.titles import eyebrow_text
from wizard.documents.page_theme import BODY_SIZE
from wizard.model.results.estate import compare_with_today, compare_with_workload, counts_storage_of_one_site
from wizard.model.results.existing import has_ended
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.values.text import TAX, Text

_COMPARISON_WIDTH = 295.0
_COLUMN_GAP = 10.0


def first_page_blocks(source: DocumentSource, title: str) -> Iterator[Block]:
    """Yield the page below the letter head."""
    yield Paragraph(eyebrow_text(source), "eyebrow")
    yield Heading(1, title, "front", front_matter=True)
    yield from blocker_notes(source)
    yield from missed_requirement_notes(source)
    yield from opening_blocks(source)
    yield from picture_blocks(source)
    if source.is_self_assessment:
        yield from () if source.offer.check_only else estimated_price_section(source)
        return
    yield SideBySide((*_comparison_panel(source), _price_panel(source)))
    if notes := " ".join(_notes(source)):
        yield Paragraph(notes, "small")
    if source.offer.caveat is not None:
        yield Paragraph(source.formatter.render(source.offer.caveat), "strong")
    yield from tuple(case_summary_blocks(source)) or _benefit_blocks(source)


def _comparison_panel(source: DocumentSource) -> Iterator[Panel]:
    """Yield today's hosts beside the proposal; if they are not known, the VMs take their place."""
    offer = source.offer
    render = source.formatter.render
    title = Text("What changes")
    today = Text("Today")
    proposed = Text("Proposed")
    if not (figures := compare_with_today(offer.project, offer.design)):
        title = Text("What you get")
        today = Text("Your VMs need today")
        clusters = (cluster.design for cluster in offer.design.clusters if cluster.role != "standby")
        has_failover = all(cluster.compute.plans_failure for cluster in clusters)
        proposed = Text("Left if a server fails") if has_failover else Text("Available for VMs")
        figures = compare_with_workload(offer.design, offer.assessment)
    if not figures:
        return
    label_width = max(source.measure(render(figure[0]), BODY_SIZE, "regular") for figure in figures) + _COLUMN_GAP
    free = _COMPARISON_WIDTH - label_width
    columns = (
        Column("", weight=label_width, muted=True),
        Column(render(today), weight=free * 0.47),
        Column(render(proposed), weight=free * 0.53, strong=True),
    )
    shown = (0, 1, 2) if any(figure.today for figure in figures) else (0, 2)
    rows = (Row(tuple(render(text) if (text := figure[n]) else UNKNOWN_MARK for n in shown)) for figure in figures)
    table = Table(tuple(columns[n] for n in shown), tuple(rows), heading_column=0, plain=True)
    yield Panel(render(title), (table,), weight=1.62)


def _price_panel(source: DocumentSource) -> Panel:
    offer = source.offer
    money = source.formatter.estimate
    render = source.formatter.render

    def figure(label: Text, net: Decimal, tax: Decimal) -> KeyFigure:
        gross = Text("{amount} with {percent:exact} % {tax}") if offer.vat.percent else Text("{amount} with {tax}")
        note = gross.filled(amount=money(net + tax), percent=offer.vat.percent, tax=TAX)
        return KeyFigure(render(label), money(net), render(note) if tax else "", SUMS_ANCHOR)

    figures = [figure(Text("One-off"), offer.once_net, vat_amount(offer, "once"))]
    notes = []
    if offer.per_year_net:
        figures.append(figure(Text("Per year"), offer.per_year_net, vat_amount(offer, "year")))
        total = Text("Total over {years:year|years}: {net}", years=offer.years, net=money(offer.total_net))
        notes.append(Paragraph(render(total), "aside"))
    if licences := separate_licence_note(offer.design, source.formatter.rough):
        notes.append(Paragraph(render(licences), "plain"))
    basis = Paragraph(render(Text("excluding {tax}", tax=TAX)), "aside")
    return Panel(render(Text("Price")), (basis, KeyFigures(tuple(figures)), *notes))


def _notes(source: DocumentSource) -> Iterator[str]:
    design = source.offer.design
    render = source.formatter.render
    if design.storage.specified and counts_storage_of_one_site(design):
        yield render(
            Text("Servers, cores and memory are totals. Storage is that of the smallest site that takes over VMs.")
        )
    elif design.storage.specified and (by_site := describe_site_capacity(design)) is not None:
        yield f"{render(Text('The table adds up all clusters.'))} {render(by_site)}"
    yield from map(render, describe_replacement_price(source))
    yield from tax_notes(source)
    yield from indicative_price_notes(source)


def _benefit_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield what the design achieves, in place of a business case."""
    if not source.has_blockers and (figures := tuple(_benefit_figures(source))):
        yield Heading(2, source.formatter.render(Text("What the design achieves")), "benefits", front_matter=True)
        yield KeyFigures(figures)


def _benefit_figures(source: DocumentSource) -> Iterator[KeyFigure]:
    offer = source.offer
    design = source.offer.design
    render = source.formatter.render
    protected = [one.design.recovery for one in design.clusters if one.design.compute.plans_failure]
    times = [recovery.rto_minutes for recovery in protected]
    if protected and None not in times and design.recovery.shortfall is None:
        is_everywhere = all(one.design.compute.plans_failure for one in design.clusters if one.role != "standby")
        note = Text("after a server failure") if is_everywhere else Text("after a server failure at a site with HA")
        time = approximate_duration(max(minutes or 0 for minutes in times))
        yield KeyFigure(render(Text("Back in service in")), render(time), render(note))
    if design.backup is not None:
        time = approximate_duration(ceil(design.backup.restore_all_minutes))
        kept = design.backup.snapshots_kept
        note = Text("from any of {n:stored backup|stored backups}", n=kept)
        yield KeyFigure(render(Text("All VMs restored in")), render(time), render(note))
    if (until := offer.lasts_until) is not None and not has_ended(until, offer.date):
        month = source.formatter.month(until)
        yield KeyFigure(render(Text("Capacity lasts until")), month, render(Text("at the planned growth")))
