"""The acceptance protocol of a built cluster: deviations, on-site checks and signature lines."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from wizard.documents.blocks import (
    CHECKBOX,
    Block,
    Column,
    Document,
    Fact,
    FactList,
    Heading,
    NoteBlock,
    Paragraph,
    Row,
    SignatureBlock,
    Table,
)
from wizard.documents.wording.formatting import truncate_line
from wizard.model.delivery.as_built import RESULT_LABELS, AsBuiltReport
from wizard.model.values.text import Language, Text

_Render = Callable[[Text], str]
_TITLE = Text("Acceptance report")
_MAX_NAME_LENGTH = 120
_MAX_CELL_LENGTH = 900


def build_protocol_document(protocol: AsBuiltReport, language: Language) -> Document:
    """Build the acceptance protocol in the reader's language."""

    def render(text: Text) -> str:
        return truncate_line(text.render(language), _MAX_CELL_LENGTH)

    facts = (
        (Text("Customer"), protocol.customer),
        (Text("Project"), protocol.title),
        (Text("Site"), protocol.site),
        (Text("Contractor"), protocol.vendor),
        (Text("Compared with"), render(protocol.basis)),
        (Text("Date"), language.day(protocol.date)),
    )
    return Document(
        title=render(_TITLE),
        author=truncate_line(protocol.vendor, _MAX_NAME_LENGTH) or "Rackwright",
        subject=render(protocol.basis),
        footer=" · ".join(
            filter(None, (render(_TITLE), language.day(protocol.date), protocol.customer, protocol.site))
        ),
        page_template=render(Text("Page {page} of {pages}", page="{page}", pages="{pages}")),
        date=protocol.date,
        language=language,
        paper_size=protocol.paper_size,
        blocks=(
            Heading(1, render(_TITLE), "protocol", front_matter=True),
            FactList(
                tuple(Fact(render(label), truncate_line(value, _MAX_NAME_LENGTH)) for label, value in facts if value)
            ),
            *_comparison_blocks(protocol, render),
            *_on_site_blocks(protocol, render),
            *_signature_blocks(protocol, render),
        ),
    )


def _comparison_blocks(protocol: AsBuiltReport, render: _Render) -> Iterator[Block]:
    yield Heading(2, render(Text("As-built versus as-sold")), "compared", front_matter=True)
    yield Paragraph(render(protocol.summary), "strong")
    yield from (NoteBlock("warning", render(Text("Note")), render(note)) for note in protocol.notes)
    rows: list[Row] = []
    for result, label in RESULT_LABELS.items():
        if points := [point for point in protocol.points if point.result == result]:
            title = render(label)
            rows.append(Row((title[:1].upper() + title[1:], "", ""), "group"))
            rows += (Row((render(point.title), render(point.sold), render(point.found))) for point in points)
    titles = (Text("Check item"), 1.2), (Text("As sold"), 1), (Text("As built"), 1.4)
    yield Table(tuple(Column(render(title), weight=weight) for title, weight in titles), tuple(rows))
    yield Paragraph(render(protocol.tolerances), "small")


def _on_site_blocks(protocol: AsBuiltReport, render: _Render) -> Iterator[Block]:
    if not protocol.goods:
        return
    yield Heading(2, render(Text("On-site checks")), "on-site", front_matter=True)
    introduction = Text(
        "The files do not show non-Ceph drives, network cards, switches, cables, a QDevice or backup servers. This "
        "list covers all hardware in the offer."
    )
    yield Paragraph(render(introduction))
    columns = (
        Column(render(Text("No.")), muted=True),
        Column(render(Text("Description")), weight=7),
        Column(render(Text("Quantity")), "number"),
        Column(render(Text("Checked"))),
    )
    yield Table(
        columns, tuple(Row((item.number, render(item.text), item.quantity, CHECKBOX)) for item in protocol.goods)
    )


def _signature_blocks(protocol: AsBuiltReport, render: _Render) -> Iterator[Block]:
    yield Heading(2, render(Text("Files compared")), "files", front_matter=True)
    columns = Column(render(Text("File"))), Column("SHA-256", weight=3.5, muted=True)
    yield Table(
        columns,
        tuple(Row((truncate_line(name, _MAX_NAME_LENGTH), digest)) for name, digest in protocol.files),
        heading_column=0,
    )
    yield Heading(2, render(Text("Declaration")), "declaration", front_matter=True)
    choices = Text("accepted as built"), Text("accepted with the following reservations"), Text("not accepted")
    yield SignatureBlock(
        " · ".join(f"{CHECKBOX} {render(choice)}" for choice in choices),
        (render(Text("Reservations and deadline for fixing them")),),
        "",
    )
    labels = Text("Place, date"), Text("For the customer"), Text("For the contractor")
    yield SignatureBlock(render(protocol.summary), tuple(map(render, labels)), "")
