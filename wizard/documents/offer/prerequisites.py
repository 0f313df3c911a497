"""What the customer provides: space, power, cooling and ports at each site, and the links between sites."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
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
)
from wizard.documents.locations import (
    LAN_PORTS_TITLE,
    LOCATION_TITLE,
    POWER_TITLE,
    SPACE_TITLE,
    describe_link,
    describe_needs,
    describe_ports,
    equal_locations_title,
    group_equal_needs,
    location_name,
    location_title,
)
from wizard.documents.offer.machines import MAX_DESIGN_ROWS
from wizard.documents.offer.requirements import describe_existing_storage
from wizard.documents.offer.source import DocumentSource
from wizard.documents.ups import describe_connection, locations_with_ups
from wizard.model.labels.names import BACKUP_TARGET_LABELS, abbreviate_names, customer_backup_label, join_texts
from wizard.model.results.findings import SITE_LINKS_RULE
from wizard.model.results.location import OFF_SITE, THIRD_SITE, Location
from wizard.model.sales.survey_answers import has_core_licences, has_own_ups, lacks_linux_skills
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

PREREQUISITES_TITLE = Text("What you provide")
_UNNAMED_LOCATION_NEEDS = {
    OFF_SITE: (Text("Room for the off-site backup"), Text("in another building; please tell us its address")),
    THIRD_SITE: (Text("Room for the witness"), Text("apart from the others; please tell us its address")),
}
_INDEPENDENT_ROUTES = Text("The two routes must be independent: if both are cut, all servers may restart")
_PLANNED_WITH = Text("Planned with: {figures}")
_RULES_OF_ROWS = (SITE_LINKS_RULE, "replication.link_share", "offsite.link_share", "network.production_gbps")
"""The rules of the prerequisites that the rows for links and ports state."""
_COLUMN_WEIGHTS = (1.15, 0.98, 1.42, 2.55)
_MAX_STORAGE_ROWS = 6


class Prerequisites(NamedTuple):
    """A row for each location with its name, space, power and ports, and what is needed beyond that."""

    locations: Sequence[Row]
    facts: Sequence[Fact]


class _LinkStatement(NamedTuple):
    """A statement about the link between two locations. A link without an end leads to the Internet."""

    start: str | None
    end: str | None
    text: Text


def list_prerequisites(source: DocumentSource) -> Prerequisites:
    """Return what the customer's rooms, links and equipment must provide."""
    facts = [*_room_facts(source), *_link_facts(source), *_equipment_facts(source), *_ups_facts(source)]
    return Prerequisites(_location_rows(source), facts)


def prerequisite_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield all prerequisites, without a heading."""
    yield from prerequisite_tables(source, list_prerequisites(source))
    yield from general_prerequisites(source)


def general_prerequisites(source: DocumentSource) -> Iterator[Block]:
    """Yield the prerequisites that belong to no location."""
    offer = source.offer
    render = source.formatter.render
    if not (offer.design.nodes or offer.design.keeps_servers):
        yield Paragraph(render(Text("Space, power and ports are unknown, as the items do not determine the hardware.")))
    for finding in offer.design.findings:
        is_further = finding.role == "prerequisite" and finding.rule not in _RULES_OF_ROWS
        if is_further or finding.rule == "mirror.storage":
            yield Paragraph(source.format_sentence(finding.text))
    if has_core_licences(offer.project) and offer.licensable_cores:
        cores = Text("Per-core licences must cover {n:core|cores} in the nodes.", n=offer.licensable_cores)
        yield Paragraph(render(cores))
    has_training = any(line.counted and line.group == "training" for line in offer.lines)
    if lacks_linux_skills(offer.project) and not has_training:
        yield Paragraph(render(Text("The staff who run the servers need Linux skills or training.")))
    yield from _backup_prerequisites(source)


def _backup_prerequisites(source: DocumentSource) -> Iterator[Block]:
    design = source.offer.design
    if design.backup_product:
        title = customer_backup_label(design.backup_product)
    elif design.outside_backup is not None:
        title = BACKUP_TARGET_LABELS[design.outside_backup.target]
    else:
        return
    yield Heading(2, source.formatter.render(title), "customer-backup")
    for finding in design.findings:
        if finding.rule in ("backup.product", "backup.target") and finding.level is Level.ADVICE:
            yield Paragraph(source.format_sentence(finding.text))


def _location_rows(source: DocumentSource) -> list[Row]:
    """Return the name, space, power and ports of each location; an only one has no name."""
    design = source.offer.design
    power = source.offer.design.power
    if design.has_several_locations:
        return [Row((name, *needs)) for name, needs in group_equal_needs(design, source.formatter)]
    location = design.locations[0] if design.locations else Location(name=None, role="main", count=1, power=power)
    needs = describe_needs(location, source.formatter)
    links = (None, source.link_to(power.rack_units), source.link_to(power.maximum_watts), "cabling")
    return [Row(("", *needs), links=links)] if any(needs) else []


def prerequisite_tables(
    source: DocumentSource, prerequisites: Prerequisites, *, plain: bool = False
) -> Iterator[Block]:
    """Yield the locations without empty columns, and the other prerequisites."""
    render = source.formatter.render
    rows, facts = prerequisites
    if rows:
        yield _location_table(source, rows, plain=plain)
    omitted = len(rows) - MAX_DESIGN_ROWS
    if omitted > 0:
        yield Paragraph(render(Text("and {n:more row|more rows}", n=omitted)), "small")
    if facts and plain:
        widths = (Column("", weight=sum(_COLUMN_WEIGHTS[:2])), Column("", weight=sum(_COLUMN_WEIGHTS[2:])))
        yield Table(widths, tuple(Row((fact.label, fact.value)) for fact in facts), heading_column=0, plain=True)
    elif facts:
        yield FactList(tuple(facts))


def _location_table(source: DocumentSource, rows: Sequence[Row], *, plain: bool) -> Table:
    columns = []
    shown_indexes = []
    for index, title in enumerate((LOCATION_TITLE, SPACE_TITLE, POWER_TITLE, LAN_PORTS_TITLE)):
        if any(row.cells[index] for row in rows):
            columns.append(Column(source.formatter.render(title), weight=_COLUMN_WEIGHTS[index]))
            shown_indexes.append(index)
    shown_rows = []
    for row in rows[:MAX_DESIGN_ROWS]:
        cells = tuple(row.cells[index] or UNKNOWN_MARK for index in shown_indexes)
        links = tuple(row.links[index] for index in shown_indexes) if row.links else ()
        shown_rows.append(Row(cells, links=links))
    return Table(tuple(columns), tuple(shown_rows), heading_column=0, plain=plain)


def _room_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the condition of retained servers, and the rooms that the project does not name."""
    design = source.offer.design
    formatter = source.formatter
    if design.keeps_servers:
        condition = Text("in working order and as described; their space, power and cooling are not included here")
        yield Fact(formatter.render(Text("Servers retained")), formatter.render(condition))
    for location in design.locations:
        if location.name in _UNNAMED_LOCATION_NEEDS:
            room, condition = _UNNAMED_LOCATION_NEEDS[location.name]
            yield Fact(formatter.render(room), formatter.render(condition))


def _equipment_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the customer's storage system and witness, where the design uses them."""
    design = source.offer.design
    existing = source.offer.project.existing
    formatter = source.formatter
    render = formatter.render
    clusters = [cluster.design for cluster in design.clusters]
    for location in design.locations:
        if not location.storage_ports:
            continue
        site = location_title(location, design, formatter) if design.has_several_locations else ""
        value = ": ".join(filter(None, (site, describe_ports(location.storage_ports, formatter))))
        yield Fact(render(Text("Free ports on the existing storage")), value, "cabling")
    if any(cluster.storage.existing for cluster in clusters):
        # Each cluster that uses a shared system has a row for it.
        systems = {store.system or number: store for number, store in enumerate(existing.kept_storage)}
        for store in list(systems.values())[:_MAX_STORAGE_ROWS]:
            yield Fact(render(Text("Existing storage")), describe_existing_storage(source, store), "request")
    backup = source.offer.project.backup
    is_on_backup_server = design.backup is not None and backup is not None and backup.qdevice
    if existing.qdevice_on_storage and design.needs_customers_qdevice and not is_on_backup_server:
        yield Fact(render(Text("QDevice")), render(Text("a Debian VM or container on your storage system")))
    elif existing.quorum_host and any(cluster.quorum.qdevice for cluster in clusters):
        yield Fact(render(Text("QDevice")), render(Text("a machine outside the cluster for the third vote")))


def _ups_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the connections of each new UPS and what it is not sized for, or else the customer's own UPS."""
    design = source.offer.design
    render = source.formatter.render
    by_connection: dict[Text, list[Location]] = {}
    for location, ups in locations_with_ups(design):
        by_connection.setdefault(describe_connection(ups), []).append(location)
    for connection, locations in list(by_connection.items())[:MAX_DESIGN_ROWS]:
        label = Text("Connection of the UPS")
        if len(by_connection) > 1:
            label = Text("UPS, {sites}", sites=equal_locations_title(locations, design, source.formatter))
        yield Fact(render(label), render(connection))
    uses_own_network = any(location.switch_ports or location.storage_ports for location in design.locations)
    if by_connection and (uses_own_network or design.keeps_servers):
        condition = Text("battery backup too; their power draw is not counted")
        yield Fact(render(Text("Your switches and storage")), render(condition))
    elif not by_connection and has_own_ups(source.offer.project):
        yield Fact(render(Text("Your UPS")), render(Text("capacity for this equipment; not checked")))


def _link_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the links between locations, with what they must carry and what was stated about them.

    Links of the same kind share a row.
    """
    render = source.formatter.render
    ends_by_value = dict[str, list[str]]()
    for ends, texts in _link_texts(source).items():
        distinct_sentences = dict.fromkeys(map(render, texts))
        value = ". ".join(distinct_sentences)
        ends_by_value.setdefault(value, []).append(ends)
    for value, links in list(ends_by_value.items())[:MAX_DESIGN_ROWS]:
        yield Fact(render(Text("Link {sites}", sites=abbreviate_names(links))), value, "request")


def _link_texts(source: DocumentSource) -> dict[str, list[Text]]:
    """Return the statements about each link, by the names of its ends."""
    formatter = source.formatter
    # Reversed, so that the first location of a name gives the count.
    counts = {location.name: location.count for location in reversed(source.offer.design.locations)}
    titles: dict[frozenset[str | None], str] = {}
    texts: dict[str, list[Text]] = {}
    for start, end, text in (*_required_links(source), *_stated_links(source)):
        if end:
            names = [location_name(name, formatter, counts.get(name, 1)) for name in (start, end)]
            title = " – ".join(filter(None, names))
        else:
            title = formatter.render(Text("to the Internet"))
        # Both directions of a link share the title of the first.
        title = titles.setdefault(frozenset((start, end)), title)
        texts.setdefault(title, []).append(text)
    return texts


def _required_links(source: DocumentSource) -> Iterator[_LinkStatement]:
    """Yield what the design asks of each link."""
    backup = source.offer.project.backup
    offsite_mbps = None if backup is None else backup.offsite_mbps
    may_reset_all = any(failure.may_reset_all for failure in source.offer.sized.failures)
    for location in source.offer.design.locations:
        for link in location.links:
            for end in link.to or (None,):
                yield _LinkStatement(location.name, end, describe_link(link))
                is_offsite_copy = link.purpose == "backup" and (end is None or location.role == "backup")
                if is_offsite_copy and offsite_mbps:
                    speed = Text("{mbps:number} Mbit/s", mbps=offsite_mbps)
                    yield _LinkStatement(location.name, end, _PLANNED_WITH.filled(figures=speed))
                if link.round_trip_ms is not None:
                    yield _LinkStatement(location.name, end, Text("Round trip below {ms} ms", ms=link.round_trip_ms))
                if link.purpose == "cluster" and may_reset_all:
                    yield _LinkStatement(location.name, end, _INDEPENDENT_ROUTES)


def _stated_links(source: DocumentSource) -> Iterator[_LinkStatement]:
    """Yield the speed and the latency that the project states for each link."""
    for link in source.offer.project.site_links:
        figures = []
        if link.gbps is not None:
            figures.append(Text("{gbps:number} Gbit/s", gbps=link.gbps))
        if link.rtt_ms is not None:
            figures.append(Text("round trip up to {ms:number} ms", ms=link.rtt_ms))
        if figures:
            start, end = link.between
            yield _LinkStatement(start, end, _PLANNED_WITH.filled(figures=join_texts(figures)))
