"""What is specific to existing servers: the verdict on them, what is added, and the other options."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from fractions import Fraction

from wizard.documents.blocks import MAX_DESIGN_ROWS, UNKNOWN_MARK, Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, Formatter, truncate_line
from wizard.model.inputs.site_settings import branch_count
from wizard.model.labels.names import POOL_LABELS, TOPOLOGY_LABELS, site_label
from wizard.model.parts.servers import Server
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.existing import has_ended
from wizard.model.results.installed import describe_installed_hardware
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.results.loads import growth_parameters
from wizard.model.results.runway import CAPACITY_LABELS, RESOURCE_LABELS, ResourceRunway, describe_end
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.model.values.units import TB

RUNWAY_HEADINGS = (
    Text("Resource"),
    Text("Required today"),
    Text("Required at end"),
    Text("Available"),
    Text("Sufficient until"),
)


def describe_existing_verdict(source: DocumentSource) -> Iterator[str]:
    """Yield what becomes of the existing servers, if the project lists or keeps any."""
    return map(source.format_sentence, describe_decision(source.offer))


def describe_decision(offer: Offer) -> Iterator[Text]:
    """Yield whether the existing servers are reused or replaced, and why."""
    verdict = offer.assessment.existing
    if offer.design.has_items_only:
        return
    if offer.server_decision is not None:
        yield offer.server_decision
    elif not offer.design.has_nodes:
        yield Text("The existing servers are retained. Their capacity has not been checked.")
    elif verdict is not None and offer.design.retained_nodes:
        # A revision that was sent without the decision keeps its verdict, and gets no due date afterwards.
        yield Text("Are the existing servers sufficient as they are? {answer}.", answer=verdict.answer)
        if offer.extension is not None and offer.extension.bill:
            yield Text("Our recommendation: {what}.", what=offer.extension.title)
    elif verdict is not None:
        yield Text("This design replaces the existing servers.")


def describe_work(source: DocumentSource) -> Iterator[str]:
    """Yield what the verdict on kept servers assumes, and the work that their extension requires."""
    verdict = source.existing_verdict
    if verdict is not None and verdict.conditions is not None and not source.offer.is_specified:
        yield source.format_sentence(
            Text("For your servers, we assume that {conditions}.", conditions=verdict.conditions)
        )
    if source.offer.check_only:
        yield source.format_sentence(Text("Nothing needs to be ordered."))
    elif source.offer.extension is not None:
        work = source.format_sentence(source.offer.extension.work)
        yield work.rstrip(".") + "."


def describe_service_life(source: DocumentSource) -> Iterator[Text]:
    """Yield how long the retained servers suffice, and a warning if their support ends earlier."""
    offer = source.offer
    until = source.offer.lasts_until
    if has_ended(until, offer.date):
        yield Text("At the planned growth, this was sufficient only until {day:month}.", day=until)
    elif not offer.design.storage.specified:
        yield Text("How long this lasts depends on that storage: tell us which drives or which system you have.")
    elif until is not None:
        yield Text("This is sufficient until {day:month}.", day=until)
    yield from describe_support_end(offer)


def describe_support_end(offer: Offer) -> Iterator[Text]:
    """Yield a warning if the support of kept servers ends before their capacity does."""
    end = earliest_support_end(offer.design)
    start = offer.assessment.growth_start
    _, years = growth_parameters(offer.assessment)
    if has_ended(end, offer.date):
        yield Text("Support for existing servers ended in {day:month}; a renewal is not included.", day=end)
    elif has_ended(end, offer.lasts_until or date(start.year + years, start.month, 1)):
        yield Text("Support for existing servers ends in {day:month}; a renewal is not included.", day=end)


def earliest_support_end(design: Design) -> date | None:
    """Return when the support of the first kept server ends, if that is known."""
    ends = []
    for cluster in design.configuration.clusters:
        servers = [group.server for group in cluster.groups if group.server]
        ends += [server.support_until for server in servers if server.support_until]
    return min(ends, default=None)


def describe_replacement_price(source: DocumentSource) -> Iterator[Text]:
    """Yield the price of all-new hardware, for comparison with retaining servers."""
    offer = source.offer
    replacement = source.offer.assessment.best
    if not offer.design.retained_nodes or replacement is None or replacement.design is None:
        return
    if not (source.has_chapter("topologies") or source.is_self_assessment):
        return
    if offer.is_configured and not offer.is_specified:  # Today's prices do not belong in a sent revision.
        return
    text = Text("For comparison, all-new hardware with subscriptions costs {net} over {years:year|years}.")
    if replacement.design.includes_backup and not offer.design.includes_backup:
        text = Text(
            "For comparison, all-new hardware with subscriptions and backup costs {net} over {years:year|years}."
        )
    yield text.filled(net=source.formatter.estimate(replacement.design.price.total_net), years=offer.years)


def existing_servers_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the existing servers as entered, and how long they would suffice unchanged."""
    assessment = source.existing_verdict
    existing = source.offer.project.existing
    render = source.formatter.render
    if assessment is None:
        return
    yield Heading(1, render(Text("Your existing servers")), "servers")
    yield Paragraph(
        render(Text("The assessment is based on this description; the servers themselves were not inspected."))
    )
    if (installed := describe_installed_hardware(source.offer.project)) is not None:
        yield Paragraph(source.format_sentence(Text("{text}.", text=installed)))
    if existing.servers:
        yield _servers_table(existing.servers[:MAX_DESIGN_ROWS], source)
    if len(existing.servers) > MAX_DESIGN_ROWS:
        yield Paragraph(render(Text("and {n:more row|more rows}", n=len(existing.servers) - MAX_DESIGN_ROWS)), "small")
    if existing.retire:
        yield Paragraph(render(Text("{n:server is|servers are} retired, oldest first.", n=existing.retire)))
    if source.is_brief and not source.offer.check_only:
        return  # Beside the sizing of a brief offer, the outlook without its additions would only confuse.
    yield Heading(2, render(Text("Capacity outlook without changes")), "lasting")
    yield Paragraph(source.format_sentence(assessment.because))
    if assessment.lasting:
        yield from _topology_note(assessment.topology, source)
        yield capacity_outlook_table(assessment.lasting, source)


def _topology_note(topology: Topology | None, source: DocumentSource) -> Iterable[Block]:
    if topology is Topology.FLEET:
        yield Paragraph(source.formatter.render(Text("The figures are for the site that runs out of capacity first.")))
    elif topology is not None:
        text = Text("Calculated for: {topology}.", topology=TOPOLOGY_LABELS[topology])
        yield Paragraph(source.formatter.render(text))


def _format_server_drives(server: Server, formatter: Formatter) -> str:
    """Format a server's drives by count and size in decimal TB, as sold."""
    return ", ".join(
        f"{drives.count} × {formatter.number(Fraction(drives.size, TB))}\u00a0TB" for drives in server.drives
    )


def _servers_table(servers: Sequence[Server], source: DocumentSource) -> Table:
    """Return the table of existing servers as entered."""
    render = source.formatter.render
    columns = (
        Column(render(Text("Count")), "number"),
        Column(render(Text("Machine")), weight=2),
        Column(render(Text("Cores")), "number"),
        Column(render(Text("Memory")), "size"),
        Column(render(Text("Drives")), weight=1.5),
        Column(render(Text("Support until"))),
    )
    rows = []
    for server in servers:
        branches = branch_count(source.offer.project, server.site)
        site = site_label(server.site, branches) if server.site else None
        details = (server.name, server.cpu, server.year, site)
        name = ", ".join(truncate_line(str(detail), MAX_NAME_LENGTH) for detail in details if detail)
        drives = truncate_line(_format_server_drives(server, source.formatter), MAX_NAME_LENGTH) or UNKNOWN_MARK
        cells = (
            server.count * branches,
            name or render(Text("Server")),
            server.cores,
            server.memory,
            drives,
            source.format_date(server.support_until),
        )
        rows.append(Row(cells))
    return Table(columns, tuple(rows))


def runway_resource_label(runway: ResourceRunway, source: DocumentSource) -> str:
    """Return a resource's name with the number of server failures assumed."""
    labels = CAPACITY_LABELS if runway.resource == "storage" else RESOURCE_LABELS
    name = labels[runway.resource]
    if runway.medium:
        name = Text("{pool}, usable", pool=POOL_LABELS[runway.medium])
    if runway.failures:
        name = Text("{name}, {n:server|servers} down", name=name, n=runway.failures)
    return source.formatter.render(name)


def format_runway_end(runway: ResourceRunway, source: DocumentSource) -> str:
    """Format the month in which a resource runs out."""
    if runway.short_today:
        return source.formatter.render(Text("already insufficient"))
    if runway.until is None:
        return source.formatter.render(Text("no limit reached"))
    return source.formatter.month(runway.until)


def capacity_outlook_table(runways: Iterable[ResourceRunway], source: DocumentSource) -> Table:
    """Return the table of demand against capacity, highlighting shortfalls within the planning period."""
    rows: list[Row] = []
    for runway in runways:
        rows += (_outlook_row(pool, source) for pool in runway.stated_pools)
    resource_title, *figure_titles = map(source.formatter.render, RUNWAY_HEADINGS)
    columns = [Column(resource_title, weight=2)]
    columns += (Column(title, "number") for title in figure_titles)
    return Table(tuple(columns), tuple(rows), keep_together=True)


def _outlook_row(runway: ResourceRunway, source: DocumentSource) -> Row:
    def format_figure(figure: int) -> str:
        return source.formatter.number(figure) if runway.resource == "cores" else source.formatter.size(figure)

    cells = (
        runway_resource_label(runway, source),
        format_figure(int(runway.today)),
        format_figure(runway.needed),
        format_figure(runway.available),
        format_runway_end(runway, source),
    )
    links = (None, "workload", *map(source.link_to, (runway.needed, runway.available, runway.months)))
    is_short = runway.needed > runway.available
    return Row(cells, "subtotal" if is_short else "body", links=links)


def extension_options_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the comparison of the chosen extension with the alternatives and with a full replacement."""
    offer = source.offer
    render = source.formatter.render
    if not source.extension_options:
        return
    rows = (*_extension_option_rows(source), *_replacement_rows(source))
    if len(rows) < 2:
        return
    yield Heading(1, render(Text("Comparison of options")), "ways")
    intro = Text(
        "Machines, parts and subscriptions over {years:year|years}, excluding services and discounts on totals.",
        years=offer.years,
    )
    yield Paragraph(render(intro))
    columns = (
        Column(render(Text("Approach")), weight=2),
        Column(render(Text("Work involved")), weight=2.4),
        Column(render(Text("Sufficient until")), weight=1.3),
        Column(render(Text("Total, net ({currency})", currency=offer.currency)), "money"),
    )
    yield Table(columns, rows, keep_together=True)


def _extension_option_rows(source: DocumentSource) -> Iterator[Row]:
    formatter = source.formatter
    render = source.formatter.render
    for option in source.extension_options:
        title = Text("{way} (chosen)", way=option.title) if option.chosen else option.title
        price_missing = source.offer.lacking if option.chosen else any(line.on_request for line in option.bill)
        until = (
            render(describe_end(option.lasting)) if option.lasts_until is None else formatter.month(option.lasts_until)
        )
        total = source.extension_total(option)
        price = render(Text("on request")) if price_missing else source.money_cell(total)
        cells = (source.format_sentence(title), source.format_sentence(option.work), until, price)
        links = (None, None, None, source.link_to(total))
        note = _licence_note(option.design, source)
        yield Row(cells, "total" if option.chosen else "body", note=note, links=links)


def _replacement_rows(source: DocumentSource) -> Iterator[Row]:
    """Yield the row for the best all-new design, if there is one."""
    render = source.formatter.render
    best = source.offer.assessment.best
    if best is None or best.design is None:
        return
    total = source.topology_total(best)
    title = Text("Full replacement: {topology}", topology=TOPOLOGY_LABELS[best.id])
    if best.design.includes_backup and not source.offer.sized.includes_backup:
        title = Text("{way}; the only option that includes backup", way=title)
    cells = (
        render(title),
        render(Text("All VMs migrate to the new servers")),
        render(Text("at least the end of the planning period")),
        source.money_cell(total),
    )
    yield Row(cells, note=_licence_note(best.design, source), links=(None, None, None, source.link_to(total)))


def _licence_note(design: Design | None, source: DocumentSource) -> str:
    note = separate_licence_note(design, source.formatter.estimate)
    return "" if note is None else source.formatter.render(note)
