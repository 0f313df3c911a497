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
    rows = []
    drive_owners: list[tuple[Cell, tuple[DriveSet, ...]]] = []
    for group in groups[:MAX_DESIGN_ROWS]:
        rows.append(_machine_row(group, source))
        drive_owners.append((_machine_name(group[0], source), group[0].drives))
    for system, clusters in _storage_systems(source).items():
        rows.append(_storage_system_row(system, clusters, source))
        drive_owners.append((_storage_system_name(system, source), system.drives))
    columns = [Column(render(Text("Count")), "number"), Column(render(Text("Machine")), weight=2)]
    if has_sites(source):
        columns.append(Column(render(Text("Site"))))
    columns += (Column(render(Text("Processor")), weight=1.6), Column(render(Text("Memory")), "size"))
    yield Table(tuple(columns), tuple(rows))
    yield _drives_table(drive_owners, source)
    if len(groups) > MAX_DESIGN_ROWS:
        yield Paragraph(render(Text("and {n:more row|more rows}", n=len(groups) - MAX_DESIGN_ROWS)), "small")


def _storage_systems(source: DocumentSource) -> dict[StorageSystem, list[ClusterDesign]]:
    """Return each purchased storage system with the clusters that have one."""
    design = source.offer.design
    sites_by_system: dict[StorageSystem, list[ClusterDesign]] = {}
    for cluster in design.clusters:
        system = cluster.design.storage_system
        if system is not None:
            sites_by_system.setdefault(system, []).append(cluster)
    return sites_by_system


def _storage_system_name(system: StorageSystem, source: DocumentSource) -> str:
    name = truncate_line(source.formatter.part_name(system.text), _MAX_NAME_LENGTH)
    return f"{source.formatter.label_for(ENDPOINT_LABELS, 'array')}: {name}"


def _storage_system_row(system: StorageSystem, clusters: list[ClusterDesign], source: DocumentSource) -> Row:
    formatter = source.formatter
    cells: list[Cell] = [sum(cluster.count for cluster in clusters), _storage_system_name(system, source)]
    if has_sites(source):
        names = [location_name(cluster.nodes[0].site, formatter, cluster.count) or "–" for cluster in clusters]
        cells.append(formatter.render(abbreviate_names(names)))
    cells += (None, None)  # processor and memory
    return Row(tuple(cells), links=("storage",))


def _drives_table(owners: Iterable[tuple[Cell, tuple[DriveSet, ...]]], source: DocumentSource) -> Table:
    """Return a row for each set of drives, below the name of its machine."""
    formatter = source.formatter
    rows = []
    for name, drive_sets in dict.fromkeys(owners):
        if not drive_sets:
            continue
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
    nodes = group[0]
    count_link, memory_link = _machine_links(nodes, source)
    cells: list[Cell] = [sum(node_set.count for node_set in group), _machine_name(nodes, source)]
    links = [count_link, None]
    if has_sites(source):
        cells.append(_machine_sites(group, source))
        links.append(None)
    memory = nodes.memory_bytes or None  # An unspecified size is unknown, not zero.
    cells += (_describe_processors(nodes, source), memory)
    links += (None, memory_link)
    return Row(tuple(cells), links=tuple(links))


def _machine_name(nodes: NodeSet, source: DocumentSource) -> str:
    formatter = source.formatter
    role = formatter.label_for(ROLE_LABELS, nodes.role)
    if nodes.owned:
        role = formatter.render(Text("{role} (existing)", role=role))
    platform = truncate_line(formatter.part_name(nodes.platform_text), _MAX_NAME_LENGTH)
    return ": ".join(filter(None, (role, platform)))


def _machine_sites(group: list[NodeSet], source: DocumentSource) -> str:
    """Return the sites of identical machines; for compute nodes, with the number of identical branches."""
    branch_counts: dict[str, int] = {}
    if group[0].role == "compute":
        branch_counts = {site.site: site.count for site in source.offer.design.per_site}
    names = []
    for nodes in group:
        branches = branch_counts.get(nodes.site or "", 1)
        names.append(location_name(nodes.site, source.formatter, branches) or "–")
    return source.formatter.render(abbreviate_names(list(dict.fromkeys(names))))


def _describe_processors(nodes: NodeSet, source: DocumentSource) -> str:
    cores = source.formatter.quantity(nodes.cores, "cores") if nodes.cores else "–"
    if not (nodes.sockets and nodes.cpu_text):
        return cores
    return f"{nodes.sockets} × {truncate_line(nodes.cpu_text, _MAX_NAME_LENGTH)}, {cores}"


def _machine_links(nodes: NodeSet, source: DocumentSource) -> tuple[str | None, str | None]:
    """Return links to the calculations that use the machine count and the memory size."""
    design = source.offer.design
    match nodes.role:
        case "compute":
            numbered = enumerate(design.per_site, start=1)
            site = next((number for number, cluster in numbered if _has_nodes(cluster, nodes)), None)
            site_source = source if site is None else source.for_site(site)
            cores = site_source.link_to(site_source.offer.design.compute.cores_after_failure)
            return cores, site_source.link_to(nodes.guest_memory_bytes) or cores
        case "backup" if design.backup is not None:
            first = next(node_set for node_set in design.nodes if node_set.role == "backup")
            offsite = design.backup.offsite_servers
            if offsite is not None and nodes.site != first.site:
                return source.link_to(offsite.count), source.link_to(offsite.memory_needed_bytes)
            return source.link_to(design.backup.side_by_side), source.link_to(design.backup.memory_needed_bytes)
    return source.link_to(design.quorum.votes), source.link_to(design.quorum.votes)


def _has_nodes(cluster: SiteDesign, nodes: NodeSet) -> bool:
    """Return whether machines of a fleet belong to a cluster, whatever its site and its identical branches add."""
    is_there = nodes.site in (cluster.site or MAIN_SITE, None, *cluster.design.rooms) or nodes.site == cluster.site
    if not is_there:
        return False
    return any(replace(node_set, site=nodes.site, count=nodes.count) == nodes for node_set in cluster.design.nodes)


def has_sites(source: DocumentSource) -> bool:
    """Return whether any machine is assigned to a site."""
    return any(nodes.site for nodes in source.offer.sized.nodes)
