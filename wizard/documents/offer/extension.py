"""Chapters of an extension offer: the existing servers, the extended system and the alternatives."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.documents.blocks import Block, Column, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.extension import build_machine_cards, extension_alt_text, extension_scene
from wizard.documents.offer.backup import backup_chapter
from wizard.documents.offer.design import MAX_DESIGN_ROWS, machine_blocks
from wizard.documents.offer.existing_servers import existing_runway_table, servers_table
from wizard.documents.offer.source import DocumentSource
from wizard.model.existing import Extension
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.project import Topology
from wizard.model.text import Text


def extension_chapters(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapters that replace the design chapters in an extension offer."""
    extension = source.offer.extension
    if extension is None:
        return
    if source.offer.project.existing.servers:
        yield from _existing_servers_chapter(source)
    if extension.bill:
        yield from _extended_system_chapter(source, extension)
    if extension.backup is not None:
        yield from backup_chapter(source)


def _existing_servers_chapter(source: DocumentSource) -> Iterable[Block]:
    assessment, existing, render = source.existing_assessment, source.offer.project.existing, source.formatter.render
    yield Heading(1, render(Text("Your existing servers")), "servers")
    yield Paragraph(
        render(Text("The assessment is based on this description; the servers themselves were not inspected."))
    )
    yield servers_table(existing.servers[:MAX_DESIGN_ROWS], source)
    if len(existing.servers) > MAX_DESIGN_ROWS:
        yield Paragraph(render(Text("and {n:more row|more rows}", n=len(existing.servers) - MAX_DESIGN_ROWS)), "small")
    if existing.retire:
        yield Paragraph(render(Text("{n:server is|servers are} retired, oldest first.", n=existing.retire)))
    if assessment.lasting:
        yield Heading(2, render(Text("Capacity outlook without changes")), "lasting")
        yield from _topology_note(assessment.topology, source)
        yield existing_runway_table(assessment.lasting, source)


def _topology_note(topology: Topology | None, source: DocumentSource) -> Iterable[Block]:
    if topology is Topology.FLEET:
        yield Paragraph(source.formatter.render(Text("The figures are for the site that runs out of capacity first.")))
    elif topology is not None:
        yield Paragraph(
            source.formatter.render(Text("Calculated for: {topology}.", topology=TOPOLOGY_LABELS[topology]))
        )


def _extended_system_chapter(source: DocumentSource, extension: Extension) -> Iterable[Block]:
    formatter, render = source.formatter, source.formatter.render
    yield Heading(1, render(Text("Retained and new hardware")), "design")
    machine_cards = build_machine_cards(extension, source.offer.project.existing.servers, formatter)
    caption = render(Text("Machines after the extension: retained hardware in grey, new hardware in colour"))
    yield Figure(extension_scene(machine_cards, formatter, source.measure), caption, extension_alt_text(machine_cards))
    if extension.nodes:
        yield Heading(2, render(Text("New machines")), "machines")
        yield from machine_blocks(source)
    if extension.lasting and extension.lasting != source.existing_assessment.lasting:
        yield Heading(2, render(Text("Capacity outlook after the extension")), "lasting-afterwards")
        yield from _topology_note(extension.topology, source)
        yield existing_runway_table(extension.lasting, source)


def extension_options_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the comparison of the chosen extension with the alternatives and with a full replacement."""
    offer, render = source.offer, source.formatter.render
    rows = tuple(_extension_option_rows(source)) if offer.extension else ()
    if len(rows) < 2:
        return
    yield Heading(1, render(Text("Comparison of options")), "ways")
    intro = Text(
        "Machines, parts and subscriptions over {years:year|years}, excluding services and discounts on totals.",
        years=offer.years,
    )
    yield Paragraph(render(intro))
    columns = (
        Column(render(Text("Approach")), weight=2),
        Column(render(Text("Work involved")), weight=2.4),
        Column(render(Text("Sufficient until")), weight=1.3),
        Column(render(Text("Total, net ({currency})", currency=offer.currency)), "money"),
    )
    yield Table(columns, rows, keep_together=True)


def _extension_option_rows(source: DocumentSource) -> Iterator[Row]:
    formatter, render = source.formatter, source.formatter.render
    for option in source.existing_assessment.ways:
        title = Text("{way} (chosen)", way=option.title) if option.chosen else option.title
        price_missing = source.offer.lacking if option.chosen else any(line.on_request for line in option.bill)
        until = render(Text("no limit reached")) if option.lasts_until is None else formatter.month(option.lasts_until)
        total = source.extension_total(option)
        price = render(Text("on request")) if price_missing else source.money_cell(total)
        cells = (source.format_sentence(title), source.format_sentence(option.work), until, price)
        yield Row(cells, "total" if option.chosen else "body", links=(None, None, None, source.link_to(total)))
    best = source.offer.assessment.best
    if best is not None and (replacement_total := source.topology_total(best)) is not None:
        title = Text("Full replacement: {topology}", topology=TOPOLOGY_LABELS[best.id])
        if best.design is not None and best.design.backup and not source.offer.sized.backup:
            title = Text("{way}; the only option that includes backup", way=title)
        texts = (
            title,
            Text("All VMs migrate to the new servers"),
            Text("at least the end of the planning period"),
        )
        yield Row(
            (*map(render, texts), source.money_cell(replacement_total)),
            links=(None, None, None, source.link_to(replacement_total)),
        )
