"""The head of a bill or an annex: sender, title, number and customer."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.offer.editions import DOCUMENT_TITLES
from wizard.documents.offer.parties import build_sender
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import format_number_and_date
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.values.text import Text


def head_blocks(source: DocumentSource) -> Iterator[Block]:
    render = source.formatter.render
    project = source.offer.project
    yield build_sender(source)
    yield Heading(
        1, render(DOCUMENT_TITLES[source.document]), "front", front_matter=True, aside=format_number_and_date(source)
    )
    customer = truncate_line(project.customer.name, MAX_NAME_LENGTH)
    title = truncate_line(project.title, MAX_NAME_LENGTH)
    if customer and title:
        yield Paragraph(render(Text("For {name}, project “{title}”", name=customer, title=title)), "lead", customer)
    elif customer:
        yield Paragraph(render(Text("For {name}", name=customer)), "lead", customer)
    elif title:
        yield Paragraph(title, "lead", title)
