"""What the customer provides: space, power, cooling and ports at each site, and the links between sites."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from wizard.documents.blocks import (
    UNKNOWN_MARK,
    Block,
    Column,
    Fact,
    FactList,
    Heading,
    Paragraph,
    Row,
    Table,
    truncate_line,
)
from wizard.documents.drawings.rack import RackElevation, build_rack_elevations
from wizard.documents.formatting import MAX_NAME_LENGTH, NBSP
from wizard.documents.offer.choices import list_choices
from wizard.documents.offer.machines import MAX_DESIGN_ROWS
from wizard.documents.offer.request import describe_existing_storage
from wizard.documents.offer.site_figures import power_by_site
from wizard.documents.offer.source import DocumentSource
from wizard.model.cabling import CableRun
from wizard.model.judgement import Level
from wizard.model.names import abbreviate_names, customer_backup_label, join_texts
from wizard.model.survey_answers import has_core_licences, lacks_linux_skills
from wizard.model.text import Text

PREREQUISITES_TITLE = Text("Customer prerequisites")
_LAN_PORTS_TITLE = Text("Free ports in the existing network")
_LAN, _ARRAY = "lan", "array"
"""Device keys of the customer's network and storage in the cabling."""
_MAX_STORAGE_ROWS = 6
_MAX_CHOICES_ON_SECOND_PAGE = 4


def has_prerequisites_on_second_page(source: DocumentSource) -> bool:
    """Return whether the second page has room for the prerequisites, because it has no order form and few extras."""
    design = source.offer.design
    has_more_prerequisites = design.main_cluster.per_site or design.backup_product or source.offer.project.air_gapped
    is_long = has_more_prerequisites or len(list_choices(source)) > _MAX_CHOICES_ON_SECOND_PAGE
    has_order_form = source.offer.mode != "indication" and not source.is_self_assessment
    return not has_order_form and not is_long and not source.has_chapter("contents")


def prerequisite_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the prerequisites, without a heading."""
    offer, render = source.offer, source.formatter.render
    sites = list(_site_rows(source))
    if len(sites) > 1:
        yield _sites_table(source, sites)
    links = (*_link_facts(source), *_line_facts(source))
    yield FactList((*_room_facts(source, by_site=len(sites) > 1), *_equipment_facts(source), *links))
    if not (offer.design.nodes or offer.design.keeps_servers):
        yield Paragraph(render(Text("Space, power and ports are unknown, as the items do not determine the hardware.")))
    for finding in offer.design.findings:
        if finding.rule == "mirror.storage":
            yield Paragraph(source.format_sentence(finding.text))
    yield from _backup_prerequisites(source)
    if has_core_licences(offer.project) and offer.licensable_cores:
        cores = Text("Per-core licences must cover {n:core|cores} in the nodes.", n=offer.licensable_cores)
        yield Paragraph(render(cores))
    if lacks_linux_skills(offer.project) and not any(line.counted and line.group == "training" for line in offer.lines):
        yield Paragraph(render(Text("The staff who run the servers need Linux skills or training.")))


def _backup_prerequisites(source: DocumentSource) -> Iterator[Block]:
    design = source.offer.design
    if design.backup_product:
        yield Heading(2, source.formatter.render(customer_backup_label(design.backup_product)), "customer-backup")
        for finding in design.findings:
            if (finding.rule, finding.level) == ("backup.product", Level.ADVICE):
                yield Paragraph(source.format_sentence(finding.text))


class _SiteNeeds(NamedTuple):
    """What one site provides, formatted; an empty string if nothing."""

    space: str
    power: str
    ports: str


def _site_rows(source: DocumentSource) -> Iterator[tuple[str, _SiteNeeds]]:
    """Yield the needs of each site."""
    design, formatter = source.offer.design, source.formatter
    racks = build_rack_elevations(design, formatter)
    runs = [(run.site or "", run) for run in design.cabling]
    runs += ((site.site, run) for site in design.per_site for run in site.design.cabling)
    powers = power_by_site(design)
    names = list(dict.fromkeys(nodes.site or "" for nodes in design.nodes))
    for name in names:
        # Equipment without a site of its own is at the first one, as in the rack layout.
        own_runs = [run for site, run in runs if (site if site in names else names[0]) == name]
        space = _describe_space(source, [rack for rack in racks if rack.site == name])
        power = powers.get(name)
        watts = formatter.heat(power.maximum_watts, power.heat_btu_per_hour) if power and power.maximum_watts else ""
        yield name, _SiteNeeds(space, watts, _describe_ports(source, own_runs, _LAN))


def _sites_table(source: DocumentSource, sites: Sequence[tuple[str, _SiteNeeds]]) -> Table:
    """Return a row for each site; sites with the same needs share one."""
    render, names_by_needs = source.formatter.render, dict[_SiteNeeds, list[str]]()
    for name, needs in sites:
        if any(needs):
            label = source.site_label(name, MAX_NAME_LENGTH // 2) or render(Text("Shared machines"))
            names_by_needs.setdefault(needs, []).append(label)
    titles = (Text("At each site"), Text("Space in the rack"), Text("Power and cooling, up to"), _LAN_PORTS_TITLE)
    rows = [(render(abbreviate_names(names)), *needs) for needs, names in names_by_needs.items()][:MAX_DESIGN_ROWS]
    shown = [number for number in range(len(titles)) if any(row[number] for row in rows)]
    return Table(
        tuple(Column(render(titles[number])) for number in shown),
        tuple(Row(tuple(row[number] or UNKNOWN_MARK for number in shown)) for row in rows),
    )


def _describe_space(source: DocumentSource, racks: Sequence[RackElevation]) -> str:
    height = source.formatter.quantity(max(rack.units for rack in racks), "U") if racks else ""
    if len(racks) <= 1:
        return height
    return source.formatter.render(Text("{n:rack|racks} with up to {height} each", n=len(racks), height=height))


def _describe_ports(source: DocumentSource, runs: Iterable[CableRun], device: str) -> str:
    """Return the number of cables that end at an existing device, for each speed, fastest first."""
    counts = Counter(run.gbps for run in runs for end in (run.start, run.end) if end.device == device)
    number = source.formatter.number
    return ", ".join(f"{number(counts[gbps])} × {number(gbps)}{NBSP}Gbit/s" for gbps in sorted(counts, reverse=True))


def _room_facts(source: DocumentSource, *, by_site: bool) -> Iterator[Fact]:
    """Yield space, power, cooling and ports; with ``by_site``, only the power that the table of sites lacks."""
    design, power, formatter = source.offer.design, source.offer.sized.power, source.formatter
    render = formatter.render
    if design.keeps_servers:
        condition = Text("in working order and as described; their space, power and cooling are not included here")
        yield Fact(render(Text("Servers retained")), render(condition))
    if by_site:
        watts = power.maximum_watts - sum(site.design.power.maximum_watts for site in design.per_site)
        heat = power.heat_btu_per_hour - sum(site.design.power.heat_btu_per_hour for site in design.per_site)
        title = Text("Power and cooling, shared machines") if design.per_site else Text("Power and cooling, all sites")
        if watts > 0 and not power.sites:
            value = render(Text("up to {power}", power=formatter.heat(watts, heat)))
            yield Fact(render(title), value, source.link_to(power.maximum_watts))
        return
    if power.rack_units:
        racks = build_rack_elevations(design, formatter)
        space = _describe_space(source, racks) if len(racks) > 1 else formatter.quantity(power.rack_units, "U")
        yield Fact(render(Text("Space in the rack")), space, source.link_to(power.rack_units))
    if power.maximum_watts:
        draw = render(Text("up to {n:number} W", n=power.maximum_watts))
        yield Fact(render(Text("Power")), draw, source.link_to(power.maximum_watts))
        cooling = formatter.heat(power.maximum_watts, power.heat_btu_per_hour)
        yield Fact(render(Text("Cooling")), cooling, source.link_to(power.heat_btu_per_hour))
    if ports := _describe_ports(source, design.cabling, _LAN):
        yield Fact(render(_LAN_PORTS_TITLE), ports, "cabling")


def _equipment_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the customer's storage system and witness, where the design uses them."""
    design, existing, formatter = source.offer.design, source.offer.project.existing, source.formatter
    render = formatter.render
    for site, cluster in [(site.site, site.design) for site in design.per_site] or [("", design)]:
        if not cluster.storage.array and (ports := _describe_ports(source, cluster.cabling, _ARRAY)):
            value = ": ".join(filter(None, (truncate_line(site, MAX_NAME_LENGTH), ports)))
            yield Fact(render(Text("Free ports on the existing storage")), value, "cabling")
    for store in existing.storage[:_MAX_STORAGE_ROWS] if design.storage.existing else ():
        yield Fact(render(Text("Existing storage")), describe_existing_storage(source, store), "request")
    if existing.quorum_host and design.quorum.qdevice:
        yield Fact(render(Text("Witness (QDevice)")), render(Text("a machine outside the cluster for the third vote")))


def _link_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the links between sites with their figures; links with the same figures share a row."""
    render, ends_by_figures = source.formatter.render, dict[Text, list[str]]()
    for link in source.offer.project.site_links:
        speed = None if link.gbps is None else Text("{gbps:number} Gbit/s", gbps=link.gbps)
        delay = None if link.rtt_ms is None else Text("round trip up to {ms:number} ms", ms=link.rtt_ms)
        figures = join_texts([text for text in (speed, delay) if text] or [Text("not known")])
        ends = " – ".join(truncate_line(end, MAX_NAME_LENGTH // 2) for end in link.between)
        ends_by_figures.setdefault(figures, []).append(ends)
    for figures, links in list(ends_by_figures.items())[:MAX_DESIGN_ROWS]:
        yield Fact(render(Text("Link {sites}", sites=abbreviate_names(links))), render(figures), "request")


def _line_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield what the lines between the rooms, or to the standby site, must provide."""
    design, render = source.offer.design, source.formatter.render
    if design.standby is not None and design.standby.links:
        text = Text("at least {mbps:number} Mbit/s in total; not included", mbps=design.standby.total_mbps_needed)
        yield Fact(render(Text("Line for replication")), render(text), "replication")
    elif design.rooms:
        text = Text("two separate cable routes, with transceivers; not included")
        if gbps := design.traffic.site_gbps_needed if design.traffic else None:
            text = Text("at least {gbps:number} Gbit/s; {routes}", gbps=gbps, routes=text)
        yield source.linked_fact(Text("Lines between the sites"), render(text), gbps)
