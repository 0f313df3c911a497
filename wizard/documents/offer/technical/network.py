"""Chapters on networks, quorum and recovery. A fleet's sites are independent and described by type."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from wizard.documents.blocks import Block, Fact, FactList, Heading, Paragraph
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.cabling import traffic_section
from wizard.documents.offer.technical.replication import replication_section, site_loss_facts
from wizard.documents.wording.formatting import NBSP
from wizard.model.labels.names import NETWORK_LABELS, TRAFFIC_LABELS, abbreviate_names, join_labels
from wizard.model.results.cabling import Contention
from wizard.model.results.design import Quorum, Recovery
from wizard.model.results.failures import NO_PROMISE_NOTICE
from wizard.model.values.text import Text

MAX_SITE_TYPES = 12
"""Number of site types that a chapter describes; the calculations cover all of them."""
_MAX_NAME_LENGTH = 80


def network_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter on the traffic, per site type for a fleet. The ports are in the sizing."""
    yield Heading(1, source.formatter.render(Text("Network traffic")), "network")
    if source.offer.design.per_site:
        yield from _site_sections(source, "network", _network_blocks)
    else:
        yield from _network_blocks(source)


def _network_blocks(source: DocumentSource) -> Iterable[Block]:
    design = source.offer.design
    render = source.formatter.render
    yield from traffic_section(source)
    on_known_ports = [load for load in design.contention if design.known_gbps(load.network)]
    if on_known_ports:
        title = render(Text("Traffic on shared ports"))
        yield Heading(2, title, "contention") if source.site is None else Paragraph(title, "strong")
        yield FactList(tuple(_contention_fact(contention, source) for contention in on_known_ports))


def _contention_fact(contention: Contention, source: DocumentSource) -> Fact:
    render = source.formatter.render
    demand = Text("{network}: up to {load:number} of {gbps} Gbit/s")
    if contention.load_gbps > contention.gbps:
        demand = Text("{network}: combined demand is {load:number} Gbit/s, but the port provides {gbps}")
    demand = demand.filled(network=NETWORK_LABELS[contention.network], load=contention.load_gbps, gbps=contention.gbps)
    if contention.minutes is not None:
        demand = Text("{load}, for {time:minutes}", load=demand, time=contention.minutes)
    text = Text("{load}. This leaves {left:number} Gbit/s for: {others}.")
    others = join_labels(TRAFFIC_LABELS, *contention.others)
    value = render(text.filled(load=demand, left=contention.left_gbps, others=others))
    label = " + ".join(render(TRAFFIC_LABELS[cause]) for cause in contention.causes)
    return Fact(label, value, source.link_to(contention.left_gbps))


def recovery_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter on quorum and recovery; for a fleet, the worst case, then each site type."""
    design = source.offer.design
    render = source.formatter.render
    site_designs = [site.design for site in design.per_site]
    standalone = all(part.quorum.votes < 2 for part in (design, *site_designs))
    title = Text("Recovery") if standalone else Text("Quorum and recovery")
    yield Heading(1, render(title), "recovery")
    if not design.per_site:
        yield from _recovery_blocks(source)
        return
    yield _recovery_summary(source)
    yield FactList(tuple(_recovery_facts(design.recovery, source)))
    yield from replication_section(source)
    yield from _site_sections(source, "recovery", _recovery_blocks)


def _recovery_summary(source: DocumentSource) -> Paragraph:
    text = NO_PROMISE_NOTICE if source.has_blockers else source.offer.design.recovery.text
    return Paragraph(source.format_sentence(text))


def _recovery_blocks(source: DocumentSource) -> Iterable[Block]:
    design = source.offer.design
    yield _recovery_summary(source)
    yield FactList((*_quorum_facts(design.quorum, source), *_recovery_facts(design.recovery, source)))


def _site_sections(
    source: DocumentSource, anchor: str, build_blocks: Callable[[DocumentSource], Iterable[Block]]
) -> Iterable[Block]:
    """Yield a section for each site of a fleet; identical sites share one."""
    render = source.formatter.render
    numbers = [
        number
        for number in range(1, len(source.offer.design.per_site) + 1)
        if source.representative_sites.get(number, number) == number
    ]
    for number in numbers[:MAX_SITE_TYPES]:
        sites = source.identical_sites(number)
        names = [source.site_label(site, _MAX_NAME_LENGTH) for site in sites]
        yield Heading(2, render(abbreviate_names(names)), f"{anchor}-{number}")
        if sum(site.count for site in sites) > 1:
            yield Paragraph(source.identical_sites_note(names))
        yield from build_blocks(source.for_site(number))
    omitted = len(numbers) - MAX_SITE_TYPES
    if omitted > 0:
        yield Paragraph(render(Text("and {n:more cluster type|more cluster types}", n=omitted)), "small")


def _quorum_facts(quorum: Quorum, source: DocumentSource) -> Iterable[Fact]:
    """Yield the votes and the failures that quorum tolerates; nothing for a standalone node."""
    render = source.formatter.render
    formatter = source.formatter
    link = source.link_to
    if quorum.votes < 2:
        return
    votes = render(Text("{votes}, of which {needed:is|are} required", votes=quorum.votes, needed=quorum.needed))
    yield Fact(render(Text("Cluster votes")), votes, link(quorum.votes))
    failures = quorum.node_failures_tolerated
    anchor = link(failures)
    yield Fact(render(Text("Node failures without losing quorum")), formatter.number(failures), anchor)
    without_witness = quorum.node_failures_without_witness
    if without_witness is not None and (quorum.qdevice or quorum.tie_breaker):
        anchor = link(without_witness)
        yield Fact(
            render(Text("Node failures without losing quorum if the external vote is unavailable")),
            formatter.number(without_witness),
            anchor,
        )
    if quorum.reform_seconds is not None:
        value = f"{formatter.number(quorum.reform_seconds)}{NBSP}s"
        anchor = link(quorum.reform_seconds)
        yield Fact(render(Text("New cluster membership formed after")), value, anchor)
    if quorum.monitors is not None:
        yield Fact(render(Text("Ceph monitors")), formatter.number(quorum.monitors), link(quorum.monitors))
    yield Fact(render(Text("Witness outside the cluster (QDevice)")), formatter.yes_no(quorum.qdevice))
    yield Fact(render(Text("Witness node")), formatter.yes_no(quorum.tie_breaker))


def _recovery_facts(recovery: Recovery, source: DocumentSource) -> Iterable[Fact]:
    """Yield the data loss (RPO) and downtime (RTO), each with its breakdown."""
    if source.has_blockers:
        return
    render = source.formatter.render
    formatter = source.formatter
    rpo_link = source.link_to(recovery.rpo_minutes)
    rto_link = source.link_to(recovery.rto_minutes)
    yield Fact(render(Text("Data loss on node failure")), formatter.minutes(recovery.rpo_minutes), rpo_link)
    # For a cluster across sites, the time is calculated for all nodes of one site.
    restart = Text("Back in service after, at most") if recovery.site_loss_survived else Text("Back in service after")
    yield Fact(render(restart), formatter.minutes(recovery.rto_minutes), rto_link)
    for objective, title, anchor in (
        ("rpo", Text("Data loss in detail"), rpo_link),
        ("rto", Text("Downtime in detail"), rto_link),
    ):
        parts = [part for part in recovery.parts if part.of == objective]
        if parts:
            details = (f"{render(part.text)}: {formatter.seconds(part.seconds)}" for part in parts)
            yield Fact(render(title), "; ".join(details), anchor)
    if len(source.offer.project.sites) > 1 and source.site is None:
        answer = formatter.yes_no(recovery.site_loss_survived)
        if recovery.site_loss_survived and source.offer.design.is_fleet:
            rooms = ", ".join(source.offer.design.failover_rooms)
            answer = source.format_sentence(Text("only for {sites}", sites=rooms))
        yield Fact(render(Text("Automatic failover if a site is lost")), answer)
    if source.site is None and source.offer.design.standby is None:  # A standby site has its own section.
        yield from site_loss_facts(source)
