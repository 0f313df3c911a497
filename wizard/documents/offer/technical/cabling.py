"""Network load figures and the port-to-port cabling table."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from wizard.documents.blocks import Block, Column, Fact, FactList, Figure, Heading, Paragraph, Row, Table
from wizard.documents.drawings.cables import cable_alt_text, cable_scene
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import truncate_line
from wizard.documents.wording.locations import location_name
from wizard.documents.wording.switch_names import named_switches
from wizard.model.labels.names import ENDPOINT_LABELS, NETWORK_LABELS, ROLE_LABELS, abbreviate_names
from wizard.model.results.cabling import ONBOARD_CARD, CableRun, PortEnd
from wizard.model.results.design import Design, SiteDesign, Traffic
from wizard.model.results.ports import nodes_lacking_ports
from wizard.model.values.text import Text
from wizard.model.values.units import rounded_up_to_tenths

_MAX_NAME_LENGTH = 60
_MAX_DRAWN_SITES = 6
"""Number of fleet sites that get a cabling drawing; the table covers all sites."""
MAX_CABLE_ROWS = 600
"""Row limit in a document; the workbook lists every cable."""


def traffic_section(source: DocumentSource) -> Iterable[Block]:
    """Yield the network load caused by maintenance and failures."""
    figures = source.offer.design.traffic
    formatter = source.formatter
    render = source.formatter.render
    ports = source.offer.design.ports_per_node
    ports_fact = Fact(render(Text("Ethernet ports in use per node")), formatter.number(ports), source.link_to(ports))
    if not any(nodes_lacking_ports(source.offer.design)):
        yield FactList((ports_fact,))
    if figures is None:
        return
    title = render(Text("Node evacuation and failure"))
    if source.site is None:
        yield Heading(2, title, "traffic")
    else:  # The site's name is the heading, and there is no third level.
        yield Paragraph(title, "strong")
    if not source.has_blockers:
        yield Paragraph(source.format_sentence(figures.text))
    yield FactList((*_maintenance_facts(figures, source), *_port_load_facts(figures, source)))


def _maintenance_facts(figures: Traffic, source: DocumentSource) -> Iterable[Fact]:
    """Yield the time to evacuate a node and to rebuild its data."""
    formatter = source.formatter
    render = source.formatter.render
    link = source.link_to
    port = Text(
        "{network}, {gbps} Gbit/s",
        network=NETWORK_LABELS.get(figures.evacuation_network, ""),
        gbps=figures.evacuation_gbps,
    )
    minutes = figures.evacuation_minutes
    size = figures.evacuation_bytes
    if size and source.offer.design.known_gbps(figures.evacuation_network):
        value = f"{formatter.minutes(minutes)} ({render(port)})"
        yield Fact(render(Text("Minimum time to evacuate a node")), value, link(minutes))
    yield Fact(render(Text("Memory to migrate")), formatter.size(size), link(size))
    if figures.rebuild_minutes is not None and figures.rebuild_bytes is not None:
        size = figures.rebuild_bytes
        minutes = figures.rebuild_minutes
        is_coded = source.offer.design.storage.erasure_profile is not None
        label = Text("Data to read for the rebuild of a failed node") if is_coded else Text("Data on a failed node")
        yield Fact(render(label), formatter.size(size), link(size))
        minutes_link = link(minutes)
        yield Fact(render(Text("Full redundancy restored after")), formatter.minutes(minutes), minutes_link)


def _port_load_facts(figures: Traffic, source: DocumentSource) -> Iterable[Fact]:
    """Yield the port load caused by a rebuild, by the VMs and by a second site."""
    render = source.formatter.render
    link = source.link_to
    if figures.rebuild_gbps is not None and figures.rebuild_link_share is not None:
        load = Text(
            "{gbps:number} Gbit/s, {share:percent} of the port",
            gbps=figures.rebuild_gbps,
            share=figures.rebuild_link_share,
        )
        anchor = link(figures.rebuild_gbps)
        yield Fact(render(Text("Load per port during this time")), render(load), anchor)
    vm_loads = (
        (Text("VM read and write load on each node’s storage port"), figures.io_gbps),
        (Text("VM traffic on each node’s port"), figures.vm_gbps),
    )
    for title, gbps in vm_loads:
        if gbps is not None:
            load = Text("{gbps:number} Gbit/s; the port’s need adds headroom to this", gbps=rounded_up_to_tenths(gbps))
            yield Fact(render(title), render(load), link(gbps))
    if figures.write_limit_bytes_per_second is not None:
        limit = figures.write_limit_bytes_per_second
        anchor = link(limit)
        yield Fact(
            render(Text("Maximum combined VM write rate, limited by the ports")),
            render(Text("{size:size}/s", size=limit)),
            anchor,
        )
    if figures.site_gbps_needed is not None:
        needed = Text(
            "{needed:number} Gbit/s; specified: {stated:number}",
            needed=figures.site_gbps_needed,
            stated=figures.site_gbps,
        )
        yield Fact(render(Text("Required between sites")), render(needed), link(figures.site_gbps_needed))


def cable_runs_by_site(source: DocumentSource) -> list[tuple[SiteDesign | None, tuple[CableRun, ...]]]:
    """Return the cable runs by site; a fleet has one entry per site and one for shared equipment."""
    design = source.offer.design
    runs_by_site: list[tuple[SiteDesign | None, tuple[CableRun, ...]]] = [
        (site, _runs_with_switch_names(site.design, source)) for site in design.per_site if site.design.cabling
    ]
    if design.cabling:
        runs_by_site.append((None, _runs_with_switch_names(design, source)))
    return runs_by_site


def _runs_with_switch_names(design: Design, source: DocumentSource) -> tuple[CableRun, ...]:
    """Return the cable runs with their switches named as in the topology drawing."""
    names = {switch.key: switch.title for switch in named_switches(design, source.formatter)}

    def rename_end(end: PortEnd) -> PortEnd:
        return replace(end, device=names[end.device]) if end.device in names else end

    return tuple(replace(run, start=rename_end(run.start), end=rename_end(run.end)) for run in design.cabling)


class CableCells(NamedTuple):
    """A cable run as shown in a table."""

    number: int
    network: str
    gbps: int
    start: str
    end: str
    description: str


def cable_cells(run: CableRun, source: DocumentSource) -> CableCells:
    """Return the table cells of a cable run."""
    formatter = source.formatter
    name = source.part_models.get(run.part) or formatter.render(run.text)
    without_speed = re.sub(rf"^{run.gbps}\sGbit/s\s", "", name)  # It has a column of its own.
    return CableCells(
        number=run.number,
        network=formatter.label_for(NETWORK_LABELS, run.network),
        gbps=run.gbps,
        start=describe_port_end(run.start, source),
        end=describe_port_end(run.end, source),
        description=truncate_line(without_speed, _MAX_NAME_LENGTH),
    )


def describe_port_end(end: PortEnd, source: DocumentSource) -> str:
    """Describe a cable end by its device and port."""
    render = source.formatter.render
    device = _device_label(end.device, source)
    if end.path is not None and end.device in ("array", "site"):
        return render(Text("{device}, path {path}", device=device, path=end.path))
    if end.path is not None:
        return render(Text("{device}, switch {path}", device=device, path=end.path))
    if end.port is None:
        return render(Text("{device}, BMC", device=device))
    if end.card is None:
        return render(Text("{device}, port {port}", device=device, port=end.port))
    if end.card == ONBOARD_CARD:
        return render(Text("{device}, onboard port {port}", device=device, port=end.port))
    return render(Text("{device}, card {card}, port {port}", device=device, card=end.card, port=end.port))


_ROLE_PREFIXES = (("node", "compute"), ("tie-breaker", "tie-breaker"), ("backup", "backup"), ("qdevice", "qdevice"))
"""Machine name prefixes and their roles."""


def _device_label(key: str, source: DocumentSource) -> str:
    if key in ENDPOINT_LABELS:
        return source.formatter.label_for(ENDPOINT_LABELS, key)
    for prefix, role in _ROLE_PREFIXES:
        if key == prefix or key.startswith(f"{prefix}-"):
            role_name = source.formatter.label_for(ROLE_LABELS, role)
            suffix = key.removeprefix(prefix).removeprefix("-")
            return f"{role_name} {suffix}".rstrip()
    return key


def cabling_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the cabling chapter, with one row per cable."""
    render = source.formatter.render
    by_site = cable_runs_by_site(source)
    if not by_site:
        return
    yield Heading(1, render(Text("Cabling")), "cabling")
    intro = Text("One row per cable in the bill of materials.")
    yield Paragraph(render(intro))
    if source.offer.design.has_assumed_cabling:
        yield Paragraph(render(Text("Existing cables are not known and are not listed.")))
    rows_left = MAX_CABLE_ROWS
    for number, (sites, runs) in enumerate(_group_identical_sites(by_site, source), start=1):
        names = [source.site_label(site, _MAX_NAME_LENGTH) for site in sites]
        name = render(abbreviate_names(names))
        if source.offer.design.per_site:
            yield Heading(2, name or render(Text("Shared machines")), f"cabling-{number}")
        if sum(site.count for site in sites) > 1:
            yield Paragraph(source.identical_sites_note(names))
        if number <= _MAX_DRAWN_SITES:
            yield from _cabling_figures(name, runs, source)
        if rows_left > 0:
            yield _cabling_table(runs[:rows_left], source)
        if len(runs) > rows_left:
            more = Text("and {n:more cable|more cables} in the workbook", n=len(runs) - max(rows_left, 0))
            yield Paragraph(render(more), "small")
        rows_left -= len(runs)


def _group_identical_sites(
    by_site: Sequence[tuple[SiteDesign | None, tuple[CableRun, ...]]], source: DocumentSource
) -> Iterable[tuple[list[SiteDesign], tuple[CableRun, ...]]]:
    """Yield identically cabled sites with the cable runs of one of them."""
    numbers = {site.key: number for number, site in enumerate(source.offer.design.per_site, start=1)}
    for site, runs in by_site:
        if site is None:
            yield [], runs
            continue
        number = numbers[site.key]
        if source.representative_sites[number] == number:
            yield source.identical_sites(number), runs


def _cabling_figures(site_name: str, runs: Sequence[CableRun], source: DocumentSource) -> Iterable[Block]:
    """Yield a cabling drawing for each site that the runs belong to."""
    render = source.formatter.render
    formatter = source.formatter
    for site in dict.fromkeys(run.site for run in runs):
        site_runs = [run for run in runs if run.site == site]
        scene = cable_scene(site_runs, lambda key: _device_label(key, source), formatter, source.measure)
        if scene is None:
            continue
        name = truncate_line(location_name(site, formatter) or site_name, _MAX_NAME_LENGTH)
        caption = Text("Cabling plan")
        alt_text = cable_alt_text(site_runs, lambda key: _device_label(key, source), formatter)
        if name:
            caption = Text("Cabling: {site}", site=name)
            alt_text = render(Text("{place}: {words}", place=name, words=alt_text))
        yield Figure(scene, render(caption), alt_text)


def _cabling_table(runs: Sequence[CableRun], source: DocumentSource) -> Table:
    render = source.formatter.render
    sites = {run.site for run in runs if run.site}
    has_site_column = len(sites) > 1
    columns = [
        Column(render(Text("No.")), "number"),
        Column(render(Text("Network")), weight=1.2),
        Column("Gbit/s", "number"),
    ]
    if has_site_column:
        columns.append(Column(render(Text("Site"))))
    columns += (
        Column(render(Text("From")), weight=2),
        Column(render(Text("To")), weight=2),
        Column(render(Text("Cable")), weight=1.6, muted=True),
    )
    rows = []
    for run in runs:
        cable = cable_cells(run, source)
        cells: list[int | str] = [cable.number, cable.network, cable.gbps]
        if has_site_column:
            cells.append(location_name(run.site, source.formatter) or "–")
        cells += (cable.start, cable.end, cable.description)
        rows.append(Row(tuple(cells)))
    return Table(tuple(columns), tuple(rows), heading_column=0, dense=True)
