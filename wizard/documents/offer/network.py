"""Chapters on networks, quorum, recovery and power. A fleet's sites are independent and described by type."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from wizard.documents.blocks import Block, Column, Fact, Facts, Heading, Paragraph, Row, Table, cut
from wizard.documents.offer.cabling import traffic
from wizard.documents.offer.source import Source
from wizard.documents.words import NARROW
from wizard.model.assessment import Power, Quorum, Recovery
from wizard.model.cabling import Contention
from wizard.model.names import NETWORKS, TRAFFIC, listed, named
from wizard.model.text import Text

MOST_KINDS = 12
"""Number of site types that a chapter describes; the calculations cover all of them."""
_NAME = 80


def network_chapter(source: Source) -> Iterable[Block]:
    """Yield the chapter on each node's networks, per site type for a fleet."""
    yield Heading(1, source.voice.say(Text("Network")), "network")
    yield from _each_site(source, "network", _networks) if source.offer.design.per_site else _networks(source)


def _networks(source: Source) -> Iterable[Block]:
    design, voice, say = source.offer.design, source.voice, source.voice.say
    rows = tuple(
        Row(
            (
                voice.name(NETWORKS, network.name),
                network.links,
                network.gbps,
                network.connector,
                voice.yes(network.dedicated),
                source.sentence(network.redundancy),
                source.sentence(network.because),
            )
        )
        for network in design.networks
    )
    columns = (
        Column(say(Text("Network"))),
        Column(say(Text("Ports")), "number"),
        Column("Gbit/s", "number"),
        Column(say(Text("Connector"))),
        Column(say(Text("Dedicated"))),
        Column(say(Text("Redundancy")), weight=1.6),
        Column(say(Text("Reason")), weight=1.8, quiet=True),
    )
    yield Table(columns, rows, heading_column=0)
    yield from traffic(source)
    if design.contention:
        title = say(Text("Traffic on shared ports"))
        yield Heading(2, title, "contention") if source.site is None else Paragraph(title, "strong")
        yield Facts(tuple(_contention(one, source) for one in design.contention))


def _contention(one: Contention, source: Source) -> Fact:
    say = source.voice.say
    asks = Text("{network}: up to {load:number} of {gbps} Gbit/s")
    if one.load_gbps > one.gbps:
        asks = Text("{network}: combined demand is {load:number} Gbit/s, but the port provides {gbps}")
    asks = asks.filled(network=NETWORKS[one.network], load=one.load_gbps, gbps=one.gbps)
    if one.minutes is not None:
        asks = Text("{load}, for {time:minutes}", load=asks, time=one.minutes)
    text = Text("{load}. This leaves {left:number} Gbit/s for: {others}.")
    words = say(text.filled(load=asks, left=one.left_gbps, others=named(TRAFFIC, *one.others)))
    return Fact(" + ".join(say(TRAFFIC[cause]) for cause in one.causes), words, source.link(one.left_gbps))


def recovery_chapter(source: Source) -> Iterable[Block]:
    """Yield the quorum, recovery and power chapter; for a fleet, worst case and totals, then each site type."""
    design, say = source.offer.design, source.voice.say
    alone = all(one.quorum.votes < 2 for one in (design, *(site.design for site in design.per_site)))
    title = Text("Recovery and power") if alone else Text("Quorum, recovery and power")
    yield Heading(1, say(title), "recovery")
    if not design.per_site:
        yield from _recovery(source)
        return
    yield Paragraph(source.sentence(design.recovery.text))
    yield Facts((*_recoveries(design.recovery, source), *_power(design.power, source)))
    yield from _each_site(source, "recovery", _recovery)


def _recovery(source: Source) -> Iterable[Block]:
    design = source.offer.design
    yield Paragraph(source.sentence(design.recovery.text))
    yield Facts((*_votes(design.quorum, source), *_recoveries(design.recovery, source), *_power(design.power, source)))


def _each_site(source: Source, anchor: str, content: Callable[[Source], Iterable[Block]]) -> Iterable[Block]:
    """Yield a section for each site of a fleet; identical sites share one."""
    say = source.voice.say
    numbers = [
        number
        for number in range(1, len(source.offer.design.per_site) + 1)
        if source.alike.get(number, number) == number
    ]
    for number in numbers[:MOST_KINDS]:
        names = [cut(name, _NAME) for name in source.alike_names(number)]
        yield Heading(2, say(listed(names)), f"{anchor}-{number}")
        if len(names) > 1:
            yield Paragraph(source.alike_words(names))
        yield from content(source.at(number))
    if len(numbers) > MOST_KINDS:
        yield Paragraph(say(Text("and {n:more site type|more site types}", n=len(numbers) - MOST_KINDS)), "small")


def _votes(quorum: Quorum, source: Source) -> Iterable[Fact]:
    """Yield the votes and the failures that quorum tolerates; nothing for a standalone node."""
    say, voice, link = source.voice.say, source.voice, source.link
    if quorum.votes < 2:
        return
    votes = say(Text("{votes}, of which {needed:is|are} required", votes=quorum.votes, needed=quorum.needed))
    yield Fact(say(Text("Cluster votes")), votes, link(quorum.votes))
    failures = quorum.node_failures_tolerated
    at = link(failures)
    yield Fact(say(Text("Node failures without losing quorum")), voice.number(failures), at)
    without = quorum.node_failures_without_witness
    if without is not None and (quorum.qdevice or quorum.tie_breaker):
        at = link(without)
        yield Fact(
            say(Text("Node failures without losing quorum if the external vote is unavailable")),
            voice.number(without),
            at,
        )
    if quorum.reform_seconds is not None:
        words = f"{voice.number(quorum.reform_seconds)}{NARROW}s"
        at = link(quorum.reform_seconds)
        yield Fact(say(Text("New cluster membership formed after")), words, at)
    if quorum.monitors is not None:
        yield Fact(say(Text("Ceph monitors")), voice.number(quorum.monitors), link(quorum.monitors))
    yield Fact(say(Text("QDevice outside the cluster")), voice.yes(quorum.qdevice))
    yield Fact(say(Text("Tie-breaker")), voice.yes(quorum.tie_breaker))


def _recoveries(recovery: Recovery, source: Source) -> Iterable[Fact]:
    """Yield the data loss (RPO) and downtime (RTO), each with its breakdown."""
    say, voice = source.voice.say, source.voice
    lost = source.link(recovery.rpo_minutes)
    back = source.link(recovery.rto_minutes)
    yield Fact(say(Text("Data loss on node failure")), voice.minutes(recovery.rpo_minutes), lost)
    yield Fact(say(Text("Back in service after")), voice.minutes(recovery.rto_minutes), back)
    for of, title, at in (("rpo", Text("Data loss in detail"), lost), ("rto", Text("Downtime in detail"), back)):
        mine = [part for part in recovery.parts if part.of == of]
        if mine:
            words = (f"{say(one.text)}: {voice.seconds(one.seconds)}" for one in mine)
            yield Fact(say(title), "; ".join(words), at)
    if len(source.offer.project.sites) > 1 and source.site is None:
        yield Fact(say(Text("Survives the loss of a site")), voice.yes(recovery.site_loss_survived))


def _power(power: Power, source: Source) -> Iterable[Fact]:
    say, number = source.voice.say, source.voice.number
    watts = f"{number(power.typical_watts)}\u00a0W, {number(power.maximum_watts)}\u00a0W"
    yield Fact(say(Text("Power, typical and maximum")), watts, source.link(power.typical_watts))
    heat = source.voice.heat(power.maximum_watts, power.heat_btu_per_hour)
    yield Fact(say(Text("Heat output")), heat, source.link(power.heat_btu_per_hour))
    height = source.voice.counted(power.rack_units, "U")
    yield Fact(say(Text("Rack space")), height, source.link(power.rack_units))
