"""Chapters on the offered design: topology, storage, compute, network and racks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from math import ceil

from wizard.documents.blocks import (
    MAX_DESIGN_ROWS,
    Block,
    Cell,
    Column,
    Fact,
    FactList,
    Figure,
    Heading,
    Paragraph,
    Row,
    Table,
)
from wizard.documents.drawings.rack import (
    MAX_DRAWN_RACKS,
    build_rack_elevations,
    merge_identical_racks,
    rack_alt_text,
    rack_scene,
)
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.datacenter_manager import datacenter_manager_section
from wizard.documents.offer.technical.graphics_cards import gpu_section
from wizard.documents.offer.technical.network import network_chapter, recovery_chapter
from wizard.documents.wording.formatting import truncate_line
from wizard.model.labels.names import STORAGE_LABELS, TOPOLOGY_LABELS
from wizard.model.parts.erasure import chunks_of
from wizard.model.results.design import SiteDesign
from wizard.model.results.design_names import design_label
from wizard.model.results.failures import ASSUMED_CABLING_NOTICE
from wizard.model.results.loads import resource_loads
from wizard.model.results.pools import (
    Storage,
    describe_ceph_settings,
    describe_pools,
    pool_sizes,
    stated_pools,
    with_pool_name,
)
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_MAX_NAME_LENGTH = 80
_PLACEMENT_TEXTS = {
    "every guest placed": Text("There is capacity for every VM"),
    "every guest with HA placed": Text("There is capacity for every HA VM; the others may have to wait for the repair"),
}
"""Reader-facing wording; the assessment's own strings are fixed because programs parse them."""


def design_chapters(source: DocumentSource) -> Iterable[Block]:
    """Yield all chapters that describe the design."""
    design = source.offer.design
    if design.nodes:
        yield from _overview_chapter(source)
    if design.has_nodes:
        yield from _storage_section(source)
        yield from _failure_reserve_section(source)
        yield from gpu_section(source)
        yield from network_chapter(source)
        yield from recovery_chapter(source)
    yield from rack_chapter(source)


def _overview_chapter(source: DocumentSource) -> Iterable[Block]:
    design = source.offer.design
    render = source.formatter.render
    yield Heading(1, render(Text("The design")), "design")
    name = source.topology_title() if design.topology is None else design_label(design)
    yield Paragraph(render(Text("Topology: {topology}.", topology=name)))
    if design.has_assumed_cabling:
        yield Paragraph(render(ASSUMED_CABLING_NOTICE), "small")
    if design.per_site:
        yield Heading(2, render(Text("Individual clusters")), "fleet")
        yield _fleet_table(source)
    yield from datacenter_manager_section(source)


def _fleet_table(source: DocumentSource) -> Table:
    formatter = source.formatter
    render = source.formatter.render
    rows = []
    for number, site in enumerate(source.offer.design.per_site[:MAX_DESIGN_ROWS], start=1):
        count = site.count * sum(nodes.count for nodes in site.design.nodes if nodes.role == "compute")
        cells: tuple[Cell, ...] = (
            source.site_label(site, _MAX_NAME_LENGTH),
            formatter.label_for(TOPOLOGY_LABELS, site.topology),
            count,
            _usable_cell(site.design.storage, source, site.count),
            source.money_cell(site.design.price.total_net * site.count),
        )
        site_source = source.for_site(number)
        design = site.design
        nodes_link = site_source.link_to(design.compute.cores_after_failure)
        usable_link = site_source.link_to(resource_loads(design)["storage"].there)
        price_link = site_source.link_to(design.price.total_net)
        rows.append(Row(cells, links=(None, None, nodes_link, usable_link, price_link)))
    rows += _fleet_total_rows(source)
    usable_title = render(Text("Usable"))
    usable_column = Column(usable_title, "size")
    if source.offer.design.storage.pools:  # The cells are then texts that name each pool.
        usable_column = Column(usable_title, weight=2)
    columns = (
        Column(render(Text("Cluster")), weight=2),
        Column(render(Text("Topology")), weight=2),
        Column(render(Text("Nodes")), "number"),
        usable_column,
        Column(render(Text("Total, net ({currency})", currency=formatter.currency)), "money"),
    )
    count = len(columns) if source.shows_amounts else len(columns) - 1
    shown_rows = (replace(row, cells=row.cells[:count], links=row.links[:count]) for row in rows)
    return Table(columns[:count], tuple(shown_rows))


def _usable_cell(storage: Storage, source: DocumentSource, sites: int = 1) -> Cell:
    """Return the usable capacity of identical sites or a fleet, by pool if the fleet has several kinds."""
    if not storage.specified:
        return None
    if not source.offer.design.storage.pools:
        return storage.usable_bytes if sites == 1 else storage.usable_bytes * sites
    pools = [replace(pool, usable_bytes=pool.usable_bytes * sites) for pool in pool_sizes(storage)]
    return source.formatter.render(describe_pools(pools, Text("{size:size}")))


def _fleet_total_rows(source: DocumentSource) -> Iterable[Row]:
    """Yield rows for shared equipment, such as the backup server, and the total that the sizing compares."""
    design = source.offer.design
    render = source.formatter.render
    total = design.price.total_net
    total_link = source.link_to(design.price.total_net)
    shared = total - sum((site.design.price.total_net * site.count for site in design.per_site), ZERO)
    omitted = len(design.per_site) - MAX_DESIGN_ROWS
    if omitted > 0:
        yield Row((render(Text("and {n:more row|more rows}", n=omitted)), "", None, None, ""))
    elif shared and source.shows_amounts:
        yield Row(
            (render(Text("Shared by all clusters")), "", None, None, source.money_cell(shared)),
            links=(None, None, None, None, total_link),
        )
    nodes = sum(node_set.count for node_set in design.nodes if node_set.role == "compute")
    usable = "" if design.standby_nodes else _usable_cell(design.storage, source)  # Standby capacity is not added.
    title = Text("Machines and subscriptions") if source.shows_amounts else Text("Total")
    cells = (render(title), "", nodes, usable, source.money_cell(total))
    yield Row(cells, "total")


def _storage_section(source: DocumentSource) -> Iterable[Block]:
    """Yield how one cluster's storage is built. Its capacity is in the sizing."""
    storage = source.offer.design.storage
    formatter = source.formatter
    render = source.formatter.render
    if not storage.specified or source.offer.design.per_site:
        return
    yield Heading(2, render(Text("Storage")), "storage")
    facts = [
        Fact(render(Text("Kind")), describe_storage_kinds(storage, source)),
        Fact(render(Text("Layout")), truncate_line(_describe_layout(storage, source), 200) or "–"),
    ]
    if storage.array is not None:
        facts.append(Fact(render(Text("Storage system")), truncate_line(formatter.part_name(storage.array), 200)))
        layouts = " + ".join(formatter.drive_layout(pool.layout) for pool in storage.pools)
        facts.append(Fact(render(Text("RAID")), layouts))
    limit = Fact(render(Text("Limit of the usable capacity")), source.format_sentence(storage.limited_by))
    yield FactList((*facts, *_redundancy_facts(storage, source), limit))
    settings = describe_ceph_settings(storage)
    if settings is not None:
        yield Paragraph(render(settings), "small")


def _redundancy_facts(storage: Storage, source: DocumentSource) -> Iterator[Fact]:
    formatter = source.formatter
    render = formatter.render
    if storage.erasure_profile is not None:
        yield from _erasure_facts(storage, storage.erasure_profile, source)
        return
    if storage.kind != "external":  # An external array manages its own redundancy.
        yield Fact(render(Text("Replicas")), formatter.number(storage.copies), source.link_to(storage.nominal_bytes))
    if storage.min_size is not None:
        yield Fact(render(Text("Minimum replicas for writes (min_size)")), formatter.number(storage.min_size))


def describe_storage_kinds(storage: Storage, source: DocumentSource) -> str:
    """Return the kind of the storage, or of each of its pools if they differ."""
    if not storage.erasure_profile:
        return source.formatter.label_for(STORAGE_LABELS, storage.kind)
    kinds = dict.fromkeys(pool.kind for pool in storage.pools)
    return "; ".join(source.formatter.label_for(STORAGE_LABELS, kind) for kind in kinds)


def _erasure_facts(storage: Storage, profile: str, source: DocumentSource) -> Iterator[Fact]:
    render = source.formatter.render
    chunks = chunks_of(profile)
    coding = Text(
        "{data} data and {coding} coding chunks, each on its own node; writes need {least}",
        data=chunks.data,
        coding=chunks.coding,
        least=chunks.min_size,
    )
    yield Fact(render(Text("Erasure coding")), render(coding))
    replicas = Text("{n}; writes need {least}", n=storage.copies, least=storage.min_size)
    label = Text("Replicas of the metadata") if storage.erasure else Text("Replicas")
    yield Fact(render(label), render(replicas))
    if any(pool.shares_drives for pool in storage.pools):
        text = Text("Replicated and erasure-coded data use the same drives; each pool is shown with its own share.")
        yield Fact(render(Text("Shared drives")), render(text))


def _describe_layout(storage: Storage, source: DocumentSource) -> str:
    """Return the drive layout of each pool or, for a storage system, its protocol."""
    formatter = source.formatter

    def describe(pool: Storage) -> str:
        layout = formatter.drive_layout(formatter.label_for(STORAGE_LABELS, pool.layout))
        return formatter.render(with_pool_name(pool.medium, Text("{name}", name=layout)))

    if storage.array is not None:
        return "" if storage.shares_drives else describe(storage)
    return "; ".join(describe(pool) for pool in stated_pools(storage) if not pool.shares_drives)


def _failure_reserve_section(source: DocumentSource) -> Iterable[Block]:
    if not source.has_blockers:
        yield Heading(2, source.formatter.render(Text("Failover reserve")), "compute")
        yield Paragraph(_describe_failure_reserve(source))


def _describe_failure_reserve(source: DocumentSource) -> str:
    """Describe the planned failure and whether every guest can be placed after it."""
    compute = source.offer.design.compute
    render = source.formatter.render
    placed = compute.placement_after_failure
    placement = source.format_sentence(_PLACEMENT_TEXTS.get(placed.template, placed)).rstrip(".")
    placement = placement[:1].upper() + placement[1:]
    design = source.offer.design
    if design.main_cluster.active_sites:
        return render(_describe_site_reserves(design.main_cluster.active_sites, placement))
    if not source.plans_failure:
        text = Text(
            "The design does not allow for a node failure: if a node fails, its VMs stay down until it is repaired."
        )
        return render(text)
    nodes = source.formatter.quantity(compute.failures_tolerated, "nodes")
    if design.recovery.site_loss_survived:
        return render(Text("Sized for the loss of an entire site ({nodes}). {placed}.", nodes=nodes, placed=placement))
    return render(Text("Sized for the failure of {nodes}. {placed}.", nodes=nodes, placed=placement))


def _describe_site_reserves(sites: Iterable[SiteDesign], placement: str) -> Text:
    """Say how many sites have a failover reserve. Each identical branch counts, and each room of a cluster."""
    total = 0
    with_reserve = 0
    for site in sites:
        count = site.count * max(1, len(site.design.rooms))
        total += count
        if site.design.compute.plans_failure:
            with_reserve += count
    if with_reserve == 0:
        return Text("No cluster has a failover reserve.")
    if with_reserve == total:
        return Text("Each cluster has its own failover reserve. {placed}.", placed=placement)
    text = Text("Clusters with a failover reserve: {n} of {all}. {placed}.")
    return text.filled(n=with_reserve, all=total, placed=placement)


def rack_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the rack drawing, if the design has rack-mounted equipment."""
    formatter = source.formatter
    render = source.formatter.render
    all_racks = build_rack_elevations(source.offer.design, formatter)
    if source.offer.design.per_site:
        all_racks = merge_identical_racks(all_racks, formatter)
    if not all_racks:
        return
    yield Heading(2, render(Text("Rack layout")), "rack")
    caption = Text("Machines in the rack, heights to scale; mounting positions can be changed")
    if source.offer.design.keeps_servers:
        caption = Text("New equipment in the rack, heights to scale; existing machines are not shown")
    # The racks of further locations get a second row; those of one large cluster all look alike.
    max_rows = 2 if source.offer.design.has_several_locations else 1
    shown = all_racks[: MAX_DRAWN_RACKS * max_rows]
    rack_rows = [shown]
    if len(shown) > MAX_DRAWN_RACKS:
        half = ceil(len(shown) / 2)
        rack_rows = [shown[:half], shown[half:]]
    for racks in rack_rows:
        yield Figure(rack_scene(racks, formatter, source.measure), render(caption), rack_alt_text(racks, formatter))
    if len(all_racks) > len(shown):
        yield Paragraph(render(Text("and {n:more rack|more racks}", n=len(all_racks) - len(shown))), "small")
