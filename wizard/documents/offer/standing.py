"""Texts and tables on the assessment of existing servers, shared by documents and the workbook."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from wizard.documents.blocks import UNKNOWN, Column, Row, Table, cut
from wizard.documents.drawings.extension import drive_words
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME
from wizard.model.existing import Lasting
from wizard.model.project import Server
from wizard.model.text import Text

_RESOURCES: Mapping[str, Text] = {"cores": Text("Cores"), "memory": Text("Memory"), "storage": Text("Usable storage")}
LASTING_TITLES = (
    Text("Resource"),
    Text("Required today"),
    Text("Required at end"),
    Text("Available"),
    Text("Sufficient until"),
)


def verdict_words(source: Source) -> Iterator[str]:
    """Yield the verdict on the existing servers, if the project lists or keeps any."""
    standing = source.offer.assessment.existing
    if standing is None or not source.offer.project.existing.servers:
        if source.offer.extension is not None:
            yield source.sentence(Text("The existing servers are retained. Their capacity has not been checked."))
        return
    answer = source.sentence(standing.answer).rstrip(".")
    said = [Text("Are the existing servers sufficient as they are? {answer}.", answer=answer), standing.because]
    if source.offer.extension is None:
        said.append(Text("This design does not use them."))
    yield " ".join(map(source.sentence, said))


def servers_table(servers: Sequence[Server], source: Source) -> Table:
    """Return the table of existing servers as entered."""
    say = source.voice.say
    columns = (
        Column(say(Text("Count")), "number"),
        Column(say(Text("Machine")), weight=2),
        Column(say(Text("Cores")), "number"),
        Column(say(Text("Memory")), "size"),
        Column(say(Text("Drives")), weight=1.5),
        Column(say(Text("Support until"))),
    )
    rows = []
    for one in servers:
        name = ", ".join(cut(str(part), NAME) for part in (one.name, one.cpu, one.year, one.site) if part)
        drives = cut(drive_words(one, source.voice), NAME) or UNKNOWN
        rows.append(
            Row((one.count, name or say(Text("Server")), one.cores, one.memory, drives, source.day(one.support_until)))
        )
    return Table(columns, tuple(rows))


def resource_words(one: Lasting, source: Source) -> str:
    """Return a resource's name with the number of server failures assumed."""
    name = _RESOURCES[one.resource]
    return source.voice.say(
        Text("{name}, {n:server|servers} down", name=name, n=one.failures) if one.failures else name
    )


def until_words(one: Lasting, source: Source) -> str:
    """Format the month in which a resource runs out."""
    if one.short_today:
        return source.voice.say(Text("already insufficient"))
    return source.voice.say(Text("no limit reached")) if one.until is None else source.voice.month(one.until)


def lasting_table(lasting: Iterable[Lasting], source: Source) -> Table:
    """Return the table of demand against capacity, highlighting shortfalls within the planning period."""
    voice, rows = source.voice, []
    for one in lasting:
        figures = (int(one.today), one.needed, one.available)
        written = (voice.number(each) if one.resource == "cores" else voice.size(each) for each in figures)
        cells = (resource_words(one, source), *written, until_words(one, source))
        links = (None, "workload", *map(source.link, figures[1:]), source.link(one.months))
        rows.append(Row(cells, "subtotal" if one.needed > one.available else "body", links=links))
    name, *others = map(voice.say, LASTING_TITLES)
    return Table((Column(name, weight=2), *(Column(title, "number") for title in others)), tuple(rows), keep=True)
