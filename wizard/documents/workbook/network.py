"""The network sheet with each node's ports, and the cabling sheet with one filterable row per cable."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.cabling import CableCells, cable_cells, cable_runs_by_site
from wizard.documents.wording.locations import location_name
from wizard.documents.workbook.server_blocks import write_changed_servers_warning
from wizard.documents.workbook.writer import (
    INPUT_STYLE,
    INTEGER_FORMAT,
    WorkbookWriter,
    Worksheet,
    absolute_cell,
    absolute_range,
    cell_ref,
)
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.results.cabling import CableRun
from wizard.model.results.design import Design, Network, SiteDesign
from wizard.model.results.design_names import cluster_label
from wizard.model.results.ports import nodes_lacking_ports
from wizard.model.values.calculation import with_site_prefix
from wizard.model.values.text import Text

_HEADER_ROW = 2
_CABLE_COLUMN = 6
_KIND_COLUMN = 8
_COUNT_COLUMN = 9
"""On the cabling sheet, the kinds of cable are counted to the right of the list."""


def write_network_sheets(book: WorkbookWriter) -> None:
    """Write the network and cabling sheets."""
    if book.source.offer.design.has_nodes:
        _write_network_sheet(book)
    _write_cabling_sheet(book)


def _write_network_sheet(book: WorkbookWriter) -> None:
    source = book.source
    sheet = book.add_sheet(Text("Network"), (24, 10, 10, 12, 14, 12, 44))
    write_changed_servers_warning(sheet, book, row=1, column=0)
    titles = [
        Text("Network"),
        Text("Ports"),
        Text("Gbit/s"),
        Text("Total Gbit/s"),
        Text("Connector"),
        Text("Dedicated"),
    ]
    if source.offer.design.per_site:
        titles.append(Text("Site"))
    book.write_header_row(sheet, _HEADER_ROW, [book.render(title) for title in titles], numeric_columns=(1, 2, 3))
    row = _HEADER_ROW + 1
    for network, sites in _networks_with_sites(source):
        _write_network(sheet, book, row, network, sites)
        row += 1
    book.write_text(
        sheet, row + 1, 0, book.render(Text("Ports per node")), book.cell_format(bold=True, indent=1, align="left")
    )
    ports = source.offer.design.ports_per_node
    book.write_calculated(sheet, row + 1, 1, ports, INTEGER_FORMAT, bold=True)
    book.define_name(sheet, "Ports_per_node", row + 1, 1)
    last_row = row + 1
    notes = list(_describe_existing_ports(source.offer.design))
    if notes:
        notes.insert(0, Text("The table shows the planned links. The existing servers provide these ports:"))
        last_row += 1
    for note in notes:
        last_row += 1
        book.write_text(sheet, last_row, 0, book.render(note), book.cell_format())
    book.set_print_area(sheet, last_row, len(titles) - 1)
    book.protect_sheet(sheet)


def _describe_existing_ports(design: Design) -> Iterator[Text]:
    """Yield the ports of the existing servers on which networks share ports, or whose ports are unknown."""
    clusters = [(cluster_label(site), site.design) for site in design.per_site] or [("", design)]
    for name, cluster in clusters:
        for kind in nodes_lacking_ports(cluster):
            text = Text("{n:node|nodes}: {ports}", n=kind.nodes, ports=kind.describe())
            yield Text("{sites}: {text}", sites=name, text=text) if name else text


def _write_network(sheet: Worksheet, book: WorkbookWriter, row: int, network: Network, sites: dict[int, str]) -> None:
    """Write a network's row. Its number of ports is an input of the calculations of all its sites."""
    formatter = book.source.formatter
    book.write_text(sheet, row, 0, formatter.label_for(NETWORK_LABELS, network.name))
    book.write_number(sheet, row, 1, network.links, INTEGER_FORMAT, **INPUT_STYLE)
    ports_cell = f"{book.quoted_sheet_name(sheet)}!{absolute_cell(row, 1)}"
    if sites:
        for number in sites:
            book.cell_index.register_input(with_site_prefix(network.links, number), ports_cell)
    else:
        book.cell_index.register_input(network.links, ports_cell)
    if network.speed_known:
        book.write_number(sheet, row, 2, network.gbps, INTEGER_FORMAT)
        total_formula = f"={cell_ref(row, 1)}*{cell_ref(row, 2)}"
        book.write_formula(sheet, row, 3, total_formula, network.links * network.gbps, num_format=INTEGER_FORMAT)
    else:
        book.write_text(sheet, row, 2, formatter.render(Text("not known")))
    texts = [network.connector, formatter.yes_no(network.dedicated)]
    if book.source.offer.design.per_site:
        texts.append(", ".join(sites.values()))
    for column, text in enumerate(texts, start=4):
        book.write_text(sheet, row, column, text)


def _networks_with_sites(source: DocumentSource) -> list[tuple[Network, dict[int, str]]]:
    """Return each network with its sites by number; fleet sites with identical networks are grouped."""
    design = source.offer.design
    if not design.per_site:
        return [(network, {}) for network in design.networks]
    sites_by_networks: dict[tuple[Network, ...], dict[int, str]] = {}
    for number, site in enumerate(design.per_site, start=1):
        sites = sites_by_networks.setdefault(site.design.networks, {})
        sites[number] = cluster_label(site)
    networks_with_sites = []
    for networks, sites in sites_by_networks.items():
        networks_with_sites += [(network, sites) for network in networks]
    return networks_with_sites


def _write_cabling_sheet(book: WorkbookWriter) -> None:
    by_site = cable_runs_by_site(book.source)
    if not by_site:
        return
    sheet = book.add_sheet(Text("Cabling"), book.narrowed_to_page((6, 18, 8, 18, 31, 31, 24, 2, 24, 8)))
    write_changed_servers_warning(sheet, book, row=0, column=2)
    titles = (Text("No."), Text("Network"), Text("Gbit/s"), Text("Site"), Text("From"), Text("To"), Text("Cable"))
    book.write_header_row(sheet, _HEADER_ROW, [book.render(title) for title in titles], numeric_columns=(0, 2))
    row = _HEADER_ROW
    counts: Counter[str] = Counter()
    for site, runs in by_site:
        for run in runs:
            row += 1
            cable = cable_cells(run, book.source)
            _write_cable(sheet, book, row, cable, _cable_location(book.source, run, site))
            counts[cable.description] += 1
    sheet.autofilter(_HEADER_ROW, 0, row, len(titles) - 1)
    book.write_text(sheet, _HEADER_ROW, _KIND_COLUMN, book.render(Text("Cable")), book.header_format())
    book.write_text(sheet, _HEADER_ROW, _COUNT_COLUMN, book.render(Text("Count")), book.header_format(right=True))
    notices = []
    if book.source.offer.design.has_assumed_cabling:
        notices.append(book.render(Text("Existing cables are not known and are not listed.")))
    if any(site and site.count > 1 for site, _ in by_site):
        notices.append(book.render(Text("The cables of identical sites are listed and counted once.")))
    if notices:
        book.write_text(sheet, 1, 0, " ".join(notices), book.cell_format())
    total_row = _write_cable_counts(sheet, book, counts, last_cable_row=row)
    book.set_print_area(sheet, max(row, total_row), _COUNT_COLUMN)
    book.protect_sheet(sheet)


def _cable_location(source: DocumentSource, run: CableRun, site: SiteDesign | None) -> str:
    if site is None:
        return location_name(run.site or None, source.formatter) or "–"
    return location_name(run.site or site.site, source.formatter, site.count) or "–"


def _write_cable(sheet: Worksheet, book: WorkbookWriter, row: int, cable: CableCells, location: str) -> None:
    cells = (cable.number, cable.network, cable.gbps, location, cable.start, cable.end, cable.description)
    for column, cell in enumerate(cells):
        if isinstance(cell, int):
            book.write_number(sheet, row, column, cell, INTEGER_FORMAT)
        else:
            book.write_text(sheet, row, column, str(cell))


def _write_cable_counts(sheet: Worksheet, book: WorkbookWriter, counts: Counter[str], last_cable_row: int) -> int:
    """Write the number of cables of each kind and their total; return the row of the total."""
    first_row = _HEADER_ROW + 1
    cable_range = absolute_range(first_row, last_cable_row, _CABLE_COLUMN)
    for row, (kind, count) in enumerate(counts.items(), start=first_row):
        book.write_text(sheet, row, _KIND_COLUMN, kind)
        # SUMPRODUCT compares literally; COUNTIF would treat some characters as wildcards.
        formula = f"=SUMPRODUCT(--({cable_range}={cell_ref(row, _KIND_COLUMN)}))"
        book.write_formula(sheet, row, _COUNT_COLUMN, formula, count, num_format=INTEGER_FORMAT)
    total_row = first_row + len(counts)
    label_format = book.cell_format(bold=True, top=1, indent=1, align="left")
    book.write_text(sheet, total_row, _KIND_COLUMN, book.render(Text("Total")), label_format)
    formula = f"=SUM({cell_ref(first_row, _COUNT_COLUMN)}:{cell_ref(total_row - 1, _COUNT_COLUMN)})"
    book.write_formula(
        sheet, total_row, _COUNT_COLUMN, formula, counts.total(), num_format=INTEGER_FORMAT, bold=True, top=1
    )
    book.define_name(sheet, "Cables", total_row, _COUNT_COLUMN)
    return total_row
