"""Texts and tables on the assessment of existing servers, shared by documents and the workbook."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from wizard.documents.blocks import UNKNOWN_MARK, Column, Row, Table, truncate_line
from wizard.documents.drawings.extension import format_server_drives
from wizard.documents.formatting import MAX_NAME_LENGTH
from wizard.documents.offer.source import DocumentSource
from wizard.model.existing import ResourceRunway
from wizard.model.names import POOL_LABELS
from wizard.model.project import Server
from wizard.model.text import Text

_RESOURCE_LABELS: Mapping[str, Text] = {
    "cores": Text("Cores"),
    "memory": Text("Memory"),
    "storage": Text("Usable storage"),
}
RUNWAY_HEADINGS = (
    Text("Resource"),
    Text("Required today"),
    Text("Required at end"),
    Text("Available"),
    Text("Sufficient until"),
)


def describe_existing_verdict(source: DocumentSource) -> Iterator[str]:
    """Yield the verdict on the existing servers, if the project lists or keeps any."""
    assessment = source.offer.assessment.existing
    if assessment is None or not source.offer.project.existing.servers:
        if source.offer.extension is not None:
            yield source.format_sentence(
                Text("The existing servers are retained. Their capacity has not been checked.")
            )
        return
    answer = source.format_sentence(assessment.answer).rstrip(".")
    sentences = [Text("Are the existing servers sufficient as they are? {answer}.", answer=answer), assessment.because]
    if source.offer.extension is None:
        sentences.append(Text("This design does not use them."))
    yield " ".join(map(source.format_sentence, sentences))


def servers_table(servers: Sequence[Server], source: DocumentSource) -> Table:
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
        name = ", ".join(
            truncate_line(str(part), MAX_NAME_LENGTH)
            for part in (server.name, server.cpu, server.year, server.site)
            if part
        )
        drives = truncate_line(format_server_drives(server, source.formatter), MAX_NAME_LENGTH) or UNKNOWN_MARK
        rows.append(
            Row(
                (
                    server.count,
                    name or render(Text("Server")),
                    server.cores,
                    server.memory,
                    drives,
                    source.format_date(server.support_until),
                )
            )
        )
    return Table(columns, tuple(rows))


def runway_resource_label(runway: ResourceRunway, source: DocumentSource) -> str:
    """Return a resource's name with the number of server failures assumed."""
    name = _RESOURCE_LABELS[runway.resource]
    if runway.medium:
        name = Text("{pool}, usable", pool=POOL_LABELS[runway.medium])
    return source.formatter.render(
        Text("{name}, {n:server|servers} down", name=name, n=runway.failures) if runway.failures else name
    )


def format_runway_end(runway: ResourceRunway, source: DocumentSource) -> str:
    """Format the month in which a resource runs out."""
    if runway.short_today:
        return source.formatter.render(Text("already insufficient"))
    return (
        source.formatter.render(Text("no limit reached"))
        if runway.until is None
        else source.formatter.month(runway.until)
    )


def existing_runway_table(runways: Iterable[ResourceRunway], source: DocumentSource) -> Table:
    """Return the table of demand against capacity, highlighting shortfalls within the planning period."""
    formatter, rows = source.formatter, []
    for runway in (pool for total in runways for pool in total.stated_pools):
        figures = (int(runway.today), runway.needed, runway.available)
        formatted = (
            formatter.number(figure) if runway.resource == "cores" else formatter.size(figure) for figure in figures
        )
        cells = (runway_resource_label(runway, source), *formatted, format_runway_end(runway, source))
        links = (None, "workload", *map(source.link_to, figures[1:]), source.link_to(runway.months))
        rows.append(Row(cells, "subtotal" if runway.needed > runway.available else "body", links=links))
    name, *others = map(formatter.render, RUNWAY_HEADINGS)
    return Table(
        (Column(name, weight=2), *(Column(title, "number") for title in others)), tuple(rows), keep_together=True
    )
