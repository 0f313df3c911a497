"""Chapters of an extension offer: the existing servers, the extended system and the alternatives."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.documents.blocks import Block, Column, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.extension import cards, extension_scene, extension_words
from wizard.documents.offer.backup import backup_chapter
from wizard.documents.offer.design import MOST_ROWS, machines
from wizard.documents.offer.source import Source
from wizard.documents.offer.standing import lasting_table, servers_table
from wizard.model.existing import Extension
from wizard.model.names import TOPOLOGIES
from wizard.model.project import Topology
from wizard.model.text import Text


def extension_chapters(source: Source) -> Iterable[Block]:
    """Yield the chapters that replace the design chapters in an extension offer."""
    way = source.offer.extension
    if way is None:
        return
    if source.offer.project.existing.servers:
        yield from _today(source)
    if way.bill:
        yield from _afterwards(source, way)
    if way.backup is not None:
        yield from backup_chapter(source)


def _today(source: Source) -> Iterable[Block]:
    standing, existing, say = source.standing, source.offer.project.existing, source.voice.say
    yield Heading(1, say(Text("Your existing servers")), "servers")
    yield Paragraph(
        say(Text("The assessment is based on this description; the servers themselves were not inspected."))
    )
    yield servers_table(existing.servers[:MOST_ROWS], source)
    if len(existing.servers) > MOST_ROWS:
        yield Paragraph(say(Text("and {n:more row|more rows}", n=len(existing.servers) - MOST_ROWS)), "small")
    if existing.retire:
        yield Paragraph(say(Text("{n:server is|servers are} retired, oldest first.", n=existing.retire)))
    if standing.lasting:
        yield Heading(2, say(Text("Capacity outlook without changes")), "lasting")
        yield from _run_as(standing.topology, source)
        yield lasting_table(standing.lasting, source)


def _run_as(topology: Topology | None, source: Source) -> Iterable[Block]:
    if topology is Topology.FLEET:
        yield Paragraph(source.voice.say(Text("The figures are for the site that runs out of capacity first.")))
    elif topology is not None:
        yield Paragraph(source.voice.say(Text("Calculated for: {topology}.", topology=TOPOLOGIES[topology])))


def _afterwards(source: Source, way: Extension) -> Iterable[Block]:
    voice, say = source.voice, source.voice.say
    yield Heading(1, say(Text("Retained and new hardware")), "design")
    drawn = cards(way, source.offer.project.existing.servers, voice)
    caption = say(Text("Machines after the extension: retained hardware in grey, new hardware in colour"))
    yield Figure(extension_scene(drawn, voice, source.measure), caption, extension_words(drawn))
    if way.nodes:
        yield Heading(2, say(Text("New machines")), "machines")
        yield from machines(source)
    if way.lasting and way.lasting != source.standing.lasting:
        yield Heading(2, say(Text("Capacity outlook after the extension")), "lasting-afterwards")
        yield from _run_as(way.topology, source)
        yield lasting_table(way.lasting, source)


def ways_chapter(source: Source) -> Iterable[Block]:
    """Yield the comparison of the chosen extension with the alternatives and with a full replacement."""
    offer, say = source.offer, source.voice.say
    rows = tuple(_ways(source)) if offer.extension else ()
    if len(rows) < 2:
        return
    yield Heading(1, say(Text("Comparison of options")), "ways")
    words = Text(
        "Machines, parts and subscriptions over {years:year|years}, excluding services and discounts on totals.",
        years=offer.years,
    )
    yield Paragraph(say(words))
    columns = (
        Column(say(Text("Approach")), weight=2),
        Column(say(Text("Work involved")), weight=2.4),
        Column(say(Text("Sufficient until")), weight=1.3),
        Column(say(Text("Total, net ({currency})", currency=offer.currency)), "money"),
    )
    yield Table(columns, rows, keep=True)


def _ways(source: Source) -> Iterator[Row]:
    voice, say = source.voice, source.voice.say
    for way in source.standing.ways:
        title = Text("{way} (chosen)", way=way.title) if way.chosen else way.title
        lacking = source.offer.lacking if way.chosen else any(line.on_request for line in way.bill)
        until = say(Text("no limit reached")) if way.lasts_until is None else voice.month(way.lasts_until)
        total = source.total_by(way)
        price = say(Text("on request")) if lacking else source.amount(total)
        cells = (source.sentence(title), source.sentence(way.work), until, price)
        yield Row(cells, "total" if way.chosen else "body", links=(None, None, None, source.link(total)))
    best = source.offer.assessment.best
    if best is not None and (new := source.total_of(best)) is not None:
        title = Text("Full replacement: {topology}", topology=TOPOLOGIES[best.id])
        if best.design is not None and best.design.backup and not source.offer.sized.backup:
            title = Text("{way}; the only option that includes backup", way=title)
        words = (
            title,
            Text("All VMs migrate to the new servers"),
            Text("at least the end of the planning period"),
        )
        yield Row((*map(say, words), source.amount(new)), links=(None, None, None, source.link(new)))
