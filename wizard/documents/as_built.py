"""The acceptance protocol of a built cluster: deviations, on-site checks and signature lines."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from wizard.documents.blocks import (
    BOX,
    Block,
    Column,
    Document,
    Fact,
    Facts,
    Heading,
    Note,
    Paragraph,
    Row,
    Signature,
    Table,
    cut,
)
from wizard.model.as_built import RESULTS, Protocol
from wizard.model.text import Language, Text

_Say = Callable[[Text], str]
_TITLE = Text("Acceptance report")
_NAME, _CELL = 120, 900


def protocol_document(protocol: Protocol, language: Language) -> Document:
    """Build the acceptance protocol in the reader's language."""

    def say(text: Text) -> str:
        return cut(text.render(language), _CELL)

    facts = (
        (Text("Customer"), protocol.customer),
        (Text("Project"), protocol.title),
        (Text("Site"), protocol.site),
        (Text("Contractor"), protocol.vendor),
        (Text("Compared with"), say(protocol.basis)),
        (Text("Date"), language.day(protocol.date)),
    )
    return Document(
        title=say(_TITLE),
        author=cut(protocol.vendor, _NAME) or "Rackwright",
        subject=say(protocol.basis),
        running_title=cut(" · ".join(filter(None, (protocol.title, protocol.customer, protocol.site))), _NAME),
        footer=f"{say(_TITLE)} · {language.day(protocol.date)}",
        page_template=say(Text("Page {page} of {pages}", page="{page}", pages="{pages}")),
        date=protocol.date,
        language=language,
        blocks=(
            Heading(1, say(_TITLE), "protocol", front=True),
            Facts(tuple(Fact(say(label), cut(value, _NAME)) for label, value in facts if value)),
            *_compared(protocol, say),
            *_on_site(protocol, say),
            *_signed(protocol, say),
        ),
    )


def _compared(protocol: Protocol, say: _Say) -> Iterator[Block]:
    yield Heading(2, say(Text("As-built versus as-sold")), "compared", front=True)
    yield Paragraph(say(protocol.summary), "strong")
    yield from (Note("warning", say(Text("Note")), say(one)) for one in protocol.notes)
    rows: list[Row] = []
    for result, words in RESULTS.items():
        if found := [one for one in protocol.points if one.result == result]:
            title = say(words)
            rows.append(Row((title[:1].upper() + title[1:], "", ""), "group"))
            rows += (Row((say(one.title), say(one.sold), say(one.found))) for one in found)
    titles = (Text("Check item"), 1.2), (Text("As sold"), 1), (Text("As built"), 1.4)
    yield Table(tuple(Column(say(title), weight=weight) for title, weight in titles), tuple(rows))
    yield Paragraph(say(protocol.tolerances), "small")


def _on_site(protocol: Protocol, say: _Say) -> Iterator[Block]:
    if not protocol.goods:
        return
    yield Heading(2, say(Text("On-site checks")), "on-site", front=True)
    words = Text(
        "The files do not show non-Ceph drives, network cards, switches, cables, a QDevice or backup servers. This "
        "list covers all hardware in the offer."
    )
    yield Paragraph(say(words))
    columns = (
        Column(say(Text("No.")), quiet=True),
        Column(say(Text("Description")), weight=7),
        Column(say(Text("Quantity")), "number"),
        Column(say(Text("Checked"))),
    )
    yield Table(columns, tuple(Row((one.number, say(one.text), one.quantity, BOX)) for one in protocol.goods))


def _signed(protocol: Protocol, say: _Say) -> Iterator[Block]:
    yield Heading(2, say(Text("Files compared")), "files", front=True)
    columns = Column(say(Text("File"))), Column("SHA-256", weight=3.5, quiet=True)
    yield Table(columns, tuple(Row((cut(name, _NAME), digest)) for name, digest in protocol.files), heading_column=0)
    yield Heading(2, say(Text("Declaration")), "declaration", front=True)
    choices = Text("accepted as built"), Text("accepted with the following reservations"), Text("not accepted")
    yield Signature(
        " · ".join(f"{BOX} {say(one)}" for one in choices),
        (say(Text("Reservations and deadline for fixing them")),),
        "",
    )
    labels = Text("Place, date"), Text("For the customer"), Text("For the contractor")
    yield Signature(say(protocol.summary), tuple(map(say, labels)), "")
