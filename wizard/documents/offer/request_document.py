"""The request to a supplier as a document."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Paragraph
from wizard.documents.offer.bill import items_table
from wizard.documents.offer.head import head_blocks
from wizard.documents.offer.source import DocumentSource
from wizard.model.values.text import Text

_ESSENTIAL_ACCESSORIES = Text("Please quote each server with power supplies, rails, remote management and warranty.")


def request_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the items alone: a finding may name the customer's sites and VMs."""
    yield from head_blocks(source)
    yield items_table(source)
    if any(line.server is not None and not line.server.is_existing for line in source.offer.lines):
        yield Paragraph(source.formatter.render(_ESSENTIAL_ACCESSORIES), "small")
