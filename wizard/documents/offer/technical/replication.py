"""The replication to a standby site, and the data loss and recovery time after the loss of a site."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Fact, FactList, Heading, Paragraph
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.locations import location_name
from wizard.model.parts.standby import Standby, StandbyLink, describe_bandwidth, describe_coverage, describe_replication
from wizard.model.results.site_loss import data_loss_limit, site_failovers
from wizard.model.values.text import Text

_MAX_LINKS_IN_DOCUMENT = 3


def replication_section(source: DocumentSource) -> Iterator[Block]:
    """Yield the replication of a design with manual failover; of many links, those with the most traffic."""
    standby = source.offer.design.standby
    render = source.formatter.render
    if standby is None:
        return
    yield Heading(2, render(Text("Replication between sites")), "replication")
    yield FactList(tuple(replication_facts(source, standby, _MAX_LINKS_IN_DOCUMENT)))
    omitted = len(standby.links) - _MAX_LINKS_IN_DOCUMENT
    if omitted > 0:
        text = Text("The workbook lists {n:more link|more links} with less traffic.", n=omitted)
        yield Paragraph(render(text), "small")


def replication_facts(source: DocumentSource, standby: Standby, max_links: int | None = None) -> Iterator[Fact]:
    """Yield the method, the VMs covered, the figures for a lost site and those of each link."""
    render = source.formatter.render
    yield Fact(render(Text("Method")), render(describe_replication(standby)))
    yield Fact(render(Text("VMs")), render(describe_coverage(standby)))
    yield from site_loss_facts(source)
    busiest_first = sorted(standby.links, key=lambda link: -link.mbps_needed)
    for link in busiest_first[:max_links]:
        yield from _link_facts(source, link)


def _link_facts(source: DocumentSource, link: StandbyLink) -> Iterator[Fact]:
    render = source.formatter.render
    site = location_name(link.site, source.formatter, link.count)
    if link.count > 1:
        site = render(Text("{sites}, each", sites=site))
    yield source.linked_fact(Text("Link from {site}", site=site), render(describe_bandwidth(link)), link.mbps_needed)
    hours = render(Text("about {n:hour|hours}", n=link.first_copy_hours))
    yield source.linked_fact(Text("First copy from {site}", site=site), hours, link.first_copy_hours)


def site_loss_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the data loss and recovery time after the loss of a site, as far as they are known."""
    design = source.offer.design
    formatter = source.formatter
    failovers = site_failovers(design)
    lost = design.promised_site_rpo_minutes
    if not failovers and not source.has_blockers and lost is not None:
        yield source.linked_fact(Text("Data loss on site failure"), formatter.render(data_loss_limit(lost)), lost)
    for failover in failovers:
        lost = failover.rpo_minutes
        time = failover.rto_minutes
        if lost is not None:
            title = failover.at_rooms(Text("Data loss on site failure"))
            yield source.linked_fact(title, formatter.render(data_loss_limit(lost)), lost)
        text = Text("{time}, automatic failover") if failover.is_automatic else Text("{time}, manual failover")
        value = formatter.render(text.filled(time=Text("an estimated {time}", time=formatter.minutes(time))))
        yield source.linked_fact(failover.at_rooms(Text("Recovery after site failure")), value, time)
