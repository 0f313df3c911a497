"""The tables of a design's machines and their drives."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.documents.blocks import Block, Cell, Column, Paragraph, Row, Table
from wizard.documents.formatting import truncate_line
from wizard.documents.locations import location_name
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import (
    DRIVE_USE_LABELS,
    ENDPOINT_LABELS,
    ROLE_LABELS,
    abbreviate_names,
)
from wizard.model.results.bill import DriveSet, NodeSet
from wizard.model.results.design import ClusterDesign, SiteDesign, StorageSystem
from wizard.model.results.location import MAIN_SITE
from wizard.model.values.text import Text

_MAX_NAME_LENGTH = 80
MAX_DESIGN_ROWS = 60
_MAX_DRIVE_SETS = 8


def machine_blocks(source: DocumentSource) -> Iterable[Block]:
    """Yield the tables of machines and of their drives; existing ones are shown with the parts added to them."""
    groups = _group_identical_nodes(source.offer.sized.nodes)
    render = source.formatter.render
    rows = [_machine_row(nodes, source) for nodes in groups[:MAX_DESIGN_ROWS]]
    columns = (
        Column(render(Text("Count")), "number"),
        Column(render(Text("Machine")), weight=2),
        *((Column(render(Text("Site"))),) if has_sites(source) else ()),
        Column(render(Text("Processor")), weight=1.6),
        Column(render(Text("Memory")), "size"),
    )
    systems = _storage_systems(source)
    yield Table(columns, (*rows, *(_storage_system_row(system, sites, source) for system, sites in systems.items())))
    owners = [(row.cells[1], nodes[0].drives) for row, nodes in zip(rows, groups, strict=False)]
    owners += ((_storage_system_name(system, source), system.drives) for system in systems)
    yield _drives_table(owners, source)
    if len(groups) > MAX_DESIGN_ROWS:
        yield Paragraph(render(Text("and {n:more row|more rows}", n=len(groups) - MAX_DESIGN_ROWS)), "small")


def _storage_systems(source: DocumentSource) -> dict[StorageSystem, list[ClusterDesign]]:
    """Return each purchased storage system with the clusters that have one."""
    design = source.offer.design
    sites_by_system: dict[StorageSystem, list[ClusterDesign]] = {}
    for cluster in design.clusters:
        if (system := cluster.design.storage_system) is not None:
            sites_by_system.setdefault(system, []).append(cluster)
    return sites_by_system


def _storage_system_name(system: StorageSystem, source: DocumentSource) -> str:
    name = truncate_line(source.formatter.part_name(system.text), _MAX_NAME_LENGTH)
    return f"{source.formatter.label_for(ENDPOINT_LABELS, 'array')}: {name}"


def _storage_system_row(system: StorageSystem, clusters: list[ClusterDesign], source: DocumentSource) -> Row:
    names = [location_name(cluster.nodes[0].site, source.formatter, cluster.count) or "–" for cluster in clusters]
    site = (source.formatter.render(abbreviate_names(names)),) if has_sites(source) else ()
    return Row(
        (sum(cluster.count for cluster in clusters), _storage_system_name(system, source), *site, None, None),
        links=("storage",),
    )


def _drives_table(owners: Iterable[tuple[Cell, tuple[DriveSet, ...]]], source: DocumentSource) -> Table:
    """Return a row for each set of drives, below the name of its machine."""
    formatter = source.formatter
    rows = []
    for name, drive_sets in dict.fromkeys(owner for owner in owners if owner[1]):
        rows.append(Row((name, ""), "group"))
        for drives in drive_sets[:_MAX_DRIVE_SETS]:
            model = truncate_line(formatter.part_name(drives.text), _MAX_NAME_LENGTH)
            rows.append(Row((formatter.label_for(DRIVE_USE_LABELS, drives.use), f"{drives.count} × {model}")))
    columns = (
        Column(formatter.render(Text("Purpose"))),
        Column(formatter.render(Text("Drives per machine")), weight=3),
    )
    return Table(columns, tuple(rows), heading_column=0)


def _group_identical_nodes(nodes: tuple[NodeSet, ...]) -> list[list[NodeSet]]:
    """Group identical machines; a fleet has the same machine at many sites."""
    kinds: dict[NodeSet, list[NodeSet]] = {}
    for node_set in nodes:
        kinds.setdefault(replace(node_set, site=None, count=0), []).append(node_set)
    return list(kinds.values())


def _machine_row(group: list[NodeSet], source: DocumentSource) -> Row:
    formatter = source.formatter
    nodes = group[0]
    cores = formatter.quantity(nodes.cores, "cores") if nodes.cores else "–"
    cpu = (
        f"{nodes.sockets} × {truncate_line(nodes.cpu_text, _MAX_NAME_LENGTH)}, {cores}"
        if nodes.sockets and nodes.cpu_text
        else cores
    )
    role = formatter.label_for(ROLE_LABELS, nodes.role)
    if nodes.owned:
        role = formatter.render(Text("{role} (existing)", role=role))
    name = ": ".join(filter(None, (role, truncate_line(formatter.part_name(nodes.platform_text), _MAX_NAME_LENGTH))))
    memory = nodes.memory_bytes or None  # An unspecified size is unknown, not zero.
    counts = {site.site: site.count for site in source.offer.design.per_site if nodes.role == "compute"}
    names = (location_name(one.site, formatter, counts.get(one.site or "", 1)) or "–" for one in group)
    sites = formatter.render(abbreviate_names(list(dict.fromkeys(names))))
    site = (sites,) if has_sites(source) else ()
    count_link, memory_link = _machine_links(nodes, source)
    links = (count_link, None, *([None] * len(site)), None, memory_link)
    return Row((sum(node_set.count for node_set in group), name, *site, cpu, memory), links=links)


def _machine_links(nodes: NodeSet, source: DocumentSource) -> tuple[str | None, str | None]:
    """Return links to the calculations that use the machine count and the memory size."""
    design = source.offer.design
    match nodes.role:
        case "compute":
            numbered = enumerate(design.per_site, start=1)
            site = next((n for n, entry in numbered if _has_nodes(entry, nodes)), None)
            site_source = source if site is None else source.for_site(site)
            cores = site_source.link_to(site_source.offer.design.compute.cores_after_failure)
            return cores, site_source.link_to(nodes.guest_memory_bytes) or cores
        case "backup" if design.backup is not None:
            first = next(one for one in design.nodes if one.role == "backup")
            if (offsite := design.backup.offsite_servers) is not None and nodes.site != first.site:
                return source.link_to(offsite.count), source.link_to(offsite.memory_needed_bytes)
            return source.link_to(design.backup.side_by_side), source.link_to(design.backup.memory_needed_bytes)
    return source.link_to(design.quorum.votes), source.link_to(design.quorum.votes)


def _has_nodes(cluster: SiteDesign, nodes: NodeSet) -> bool:
    """Return whether machines of a fleet belong to a cluster, whatever its site and its identical branches add."""
    is_there = nodes.site in (cluster.site or MAIN_SITE, None, *cluster.design.rooms) or nodes.site == cluster.site
    return is_there and any(replace(own, site=nodes.site, count=nodes.count) == nodes for own in cluster.design.nodes)


def has_sites(source: DocumentSource) -> bool:
    """Return whether any machine is assigned to a site."""
    return any(nodes.site for nodes in source.offer.sized.nodes)
