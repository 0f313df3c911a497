"""The sizing of a design: its basis, the table from installed to required, and the ports per node."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Column, Fact, FactList, Heading, Paragraph, Row, Table
from wizard.documents.formatting import MAX_NAME_LENGTH, NBSP, truncate_line
from wizard.documents.offer.existing_servers import describe_existing_verdict, describe_work
from wizard.documents.offer.graphics_cards import gpu_section
from wizard.documents.offer.network import MAX_SITE_TYPES
from wizard.documents.offer.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.replication import replication_section
from wizard.documents.offer.requirements import measured_use_blocks
from wizard.documents.offer.source import DocumentSource
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.labels.names import NETWORK_LABELS, STORAGE_LABELS, abbreviate_names
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.pools import (
    UNSPECIFIED_STORAGE_NOTICE,
    Storage,
    describe_capacity,
    describe_ceph_protection,
    stated_pools,
    with_pool_name,
)
from wizard.model.results.ports import NetworkPorts, NodePorts, node_ports
from wizard.model.results.sizing_basis import sizing_basis
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import SIZING_LEGEND, SIZING_TITLE, SizingTable
from wizard.model.sales.offer import SPECIFIED_NOTICE, solution_title
from wizard.model.values.text import Language, Text

_MAX_SITE_NAME_LENGTH = 40


def sizing_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the design with its basis, which no offer omits, and its capacity and ports."""
    offer = source.offer
    render = source.formatter.render
    has_figures = source.has_chapter("glance") or source.has_chapter("design")
    yield Heading(1, render(Text("Sizing")), "glance", kept_blocks=2)
    if not source.has_decision_pages:
        yield from blocker_notes(source)
        yield from missed_requirement_notes(source)
    yield Paragraph(source.topology_title(), "lead")
    yield basis_facts(source)
    explanation = " ".join((*_explain_choice(source), *describe_existing_verdict(source), *describe_work(source)))
    if explanation:
        yield Paragraph(explanation)
    yield from _stopped_vms_note(source)
    yield from _import_blocks(source)
    if has_figures:
        yield from capacity_and_port_blocks(source)
    if has_figures and source.is_brief and offer.design.has_nodes:
        yield from gpu_section(source)
        yield from replication_section(source)


def basis_facts(source: DocumentSource) -> FactList:
    """Return what the design was sized for."""
    offer = source.offer
    render = source.formatter.render
    basis = sizing_basis(offer.project, offer.assessment, offer.design)
    return FactList(tuple(Fact(render(fact.label), render(fact.text)) for fact in basis), is_compact=True)


def _explain_choice(source: DocumentSource) -> Iterator[str]:
    """Yield how the design was chosen. A comparison with other topologies is printed only with their chapter."""
    assessment = source.offer.assessment
    formatter = source.formatter
    if source.offer.is_specified and source.has_chapter("topologies"):
        yield formatter.render(SPECIFIED_NOTICE)
    if source.is_bid:
        return
    if not source.is_search_result:
        explanation = source.offer.design.explanation
        if explanation is not None:
            yield formatter.render(explanation)
    elif assessment.recommended in (None, source.offer.topology):
        yield formatter.render(assessment.recommendation)
    elif source.has_chapter("topologies"):
        other = solution_title(assessment, Topology(str(assessment.recommended)))
        yield formatter.render(Text("Chosen on request; our recommendation is: {topology}.", topology=other))
        ranking = assessment.judged(Topology(source.offer.topology)).ranking
        if ranking is not None:
            yield source.format_sentence(ranking)


def _stopped_vms_note(source: DocumentSource) -> Iterator[Paragraph]:
    groups = with_site_settings_in_groups(source.offer.project).workload.groups
    stopped = sum(group.count for group in groups if group.disks_only)
    if stopped:
        text = Text("For {n:powered-off VM|powered-off VMs}, only storage is planned.", n=stopped)
        yield Paragraph(source.formatter.render(text), "small")


def _import_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the measured use and the choices of the import, unless other chapters state them."""
    if source.offer.assessment.demand.reserve_percent is not None and not source.has_chapter("request"):
        yield from measured_use_blocks(source)
    from_import = (assumption for assumption in source.assumptions if assumption.key == "inventory")
    choices = [source.formatter.render(assumption.text) for assumption in from_import]
    if choices and not source.has_chapter("assumptions"):
        yield Paragraph(" ".join(choices), "small")


def capacity_and_port_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the tables from installed to required, then the ports; a fleet has these for each type of site."""
    render = source.formatter.render
    if not source.offer.design.has_nodes:
        return
    clusters = cluster_types(source, with_standby=True)
    shown = clusters[:MAX_SITE_TYPES]
    for sites, cluster in shown:
        yield from _capacity_blocks(source, sites, cluster)
    yield Paragraph(render(SIZING_LEGEND), "small")
    yield ports_table(source, shown)
    omitted = len(clusters) - MAX_SITE_TYPES
    if omitted > 0:
        text = Text("The workbook has {n:more cluster type|more cluster types}.", n=omitted)
        yield Paragraph(render(text), "small")


def cluster_types(source: DocumentSource, *, with_standby: bool = False) -> list[tuple[str, Design]]:
    """Return each distinct cluster with the names of its sites, which are empty unless it is in a fleet."""
    design = source.offer.design
    clusters = []
    for number in dict.fromkeys(source.representative_sites.values()):
        sites = source.identical_sites(number)
        if not with_standby:
            sites = [site for site in sites if not design.is_standby_site(site.site)]
        if not sites:
            continue
        names = abbreviate_names([source.site_label(site, _MAX_SITE_NAME_LENGTH) for site in sites])
        label = names if sum(site.count for site in sites) == 1 else Text("{sites}, each", sites=names)
        clusters.append((source.formatter.render(label), design.per_site[number - 1].design))
    return clusters or [("", design)]


def _capacity_blocks(source: DocumentSource, sites: str, cluster: Design) -> Iterator[Block]:
    render = source.formatter.render
    storage = cluster.storage
    is_main = any(cluster is listed.design and listed.role == "main" for listed in source.offer.design.clusters)
    if not is_main and not source.is_bid and cluster.explanation is not None:  # the main cluster's is stated above
        yield Paragraph(render(Text("{site}: {reason}", site=sites, reason=cluster.explanation)))
    if storage.specified:
        for pool in stated_pools(storage):
            kind = with_pool_name(pool.medium, _describe_redundancy(source, pool))
            figures = Text("{capacity} (about {size:sold})", capacity=describe_capacity(pool), size=pool.usable_bytes)
            yield Paragraph(" · ".join(filter(None, (sites, render(kind), render(figures)))), "strong")
    else:
        yield Paragraph(" · ".join(filter(None, (sites, render(UNSPECIFIED_STORAGE_NOTICE)))))
    for table in sizing_tables(cluster, source.offer.assessment):
        yield table_block(table, source.formatter.language)
    if storage.erasure_profile:
        text = Text(
            "Erasure coding saves drives, but small reads and writes are several times slower than with replicas. It "
            "suits large, quiet VMs, and not databases."
        )
        yield Paragraph(render(text), "small")


def table_block(table: SizingTable, language: Language) -> Table:
    """Return a table from installed to required, with each operation before its result."""
    columns = [Column(SIZING_TITLE.render(language), weight=2)]
    for column in table.columns:
        columns += (
            Column("", "number", muted=True),
            Column(column.title.render(language).replace(" ", NBSP), "number"),
        )
    rows = []
    for row in table.rows:
        label, *figures = table.format_row(row, language)
        # A number is never wrapped, so a sum of unlike nodes would leave no width for the labels.
        cells = (label, *(figure.replace(" + ", "\n+ ") for figure in figures))
        rows.append(Row(cells, "total" if row.is_result else "body"))
    return Table(tuple(columns), tuple(rows), keep_together=True, heading_column=0, dense=True)


def _describe_redundancy(source: DocumentSource, pool: Storage) -> Text:
    """Return the kind of storage with whatever makes its usable capacity less than the raw one."""
    if pool.existing:
        return Text("Existing storage")
    if pool.is_ceph:
        return Text("Ceph, {protection}", protection=describe_ceph_protection(pool))
    text = Text("Storage system") if pool.kind == "external" else STORAGE_LABELS.get(pool.kind, Text("Storage"))
    first_pool = pool.pools[0] if pool.pools else pool
    layout = source.formatter.drive_layout(first_pool.layout)
    if layout:
        text = Text("{kind}, {layout}", kind=text, layout=truncate_line(layout, MAX_NAME_LENGTH))
    if pool.kind == "zfs" and pool.copies > 1:
        text = Text("{text}, on {n:node|nodes}", text=text, n=pool.copies)
    return text


def ports_table(source: DocumentSource, clusters: list[tuple[str, Design]]) -> Table:
    """Return the ports of each kind of node, with the reason for their speed."""
    render = source.formatter.render
    rows = []
    for sites, cluster in clusters:
        kinds = node_ports(cluster)
        for kind in kinds:
            nodes = render(_describe_nodes(kind)) if len(kinds) > 1 else ""
            title = " · ".join(filter(None, (sites, nodes)))
            if title:
                rows.append(Row((title, "", ""), "group"))
            rows += (_ports_row(source, ports) for ports in kind.networks)
    columns = (
        Column(render(Text("Network"))),
        Column(render(Text("Ports per node")), weight=1.5),
        Column(render(Text("Why this speed")), weight=3),
    )
    return Table(columns, tuple(rows), keep_together=len(clusters) == 1, heading_column=0, dense=True)


def _describe_nodes(kind: NodePorts) -> Text:
    if kind.owned:
        return Text("{n:existing server|existing servers}", n=kind.nodes)
    return Text("{n:new server|new servers}", n=kind.nodes)


def _ports_row(source: DocumentSource, ports: NetworkPorts) -> Row:
    formatter = source.formatter
    sentences = [ports.reason] if ports.reason else []
    sentences.append(Text("Redundancy: {text}.", text=ports.redundancy))
    return Row(
        (
            formatter.label_for(NETWORK_LABELS, ports.network),
            f"{formatter.render(ports.text)} {ports.connector}".rstrip(),
            " ".join(map(source.format_sentence, sentences)),
        ),
    )
