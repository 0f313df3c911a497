"""The bill of materials as a document of its own: the summary, the parts, and the sizing that led to them."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.documents.offer.bill import items_table
from wizard.documents.offer.capacity_summary import summary_blocks
from wizard.documents.offer.editions import DOCUMENTS
from wizard.documents.offer.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.price import item_blocks, overview_blocks
from wizard.documents.offer.sizing import basis_facts, capacity_and_port_blocks
from wizard.documents.offer.source import DocumentSource
from wizard.model.results.sizing_basis import BASIS_TITLE
from wizard.model.values.text import Text

_ESSENTIAL_ACCESSORIES = Text("Please quote each server with power supplies, rails, remote management and warranty.")


def bill_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the whole document."""
    render = source.formatter.render
    yield Heading(1, render(DOCUMENTS["bill"]), "bill", is_numbered=False)
    yield Paragraph(" · ".join(filter(None, _subject(source))))
    if source.shows_prices:
        yield from _priced_blocks(source)
    else:
        yield from _requested_blocks(source)
    yield Heading(1, render(BASIS_TITLE), "glance", kept_blocks=3, is_numbered=False)
    yield basis_facts(source)
    yield from capacity_and_port_blocks(source)


def _subject(source: DocumentSource) -> Iterator[str]:
    offer = source.offer
    yield truncate_line(offer.project.title, MAX_NAME_LENGTH)
    yield source.topology_title()
    yield truncate_line(offer.project.customer.name, MAX_NAME_LENGTH)
    yield truncate_line(offer.vendor, MAX_NAME_LENGTH)
    yield source.format_date(offer.date)


def _priced_blocks(source: DocumentSource) -> Iterator[Block]:
    offer = source.offer
    render = source.formatter.render
    if offer.lines:
        total = Text("{total} net over {years:year|years}, valid until {day}", years=offer.years, day=offer.valid_until)
        yield Paragraph(render(total.filled(total=source.formatter.money(offer.total_net))), "opening")
    yield from blocker_notes(source)
    yield from missed_requirement_notes(source)
    yield from summary_blocks(source)
    if not offer.lines:
        yield Paragraph(render(Text("Nothing needs to be ordered.")))
        return
    yield from overview_blocks(source)
    yield from item_blocks(source)


def _requested_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the items alone: a finding may name the customer's sites and VMs."""
    render = source.formatter.render
    if not source.offer.lines:
        yield Paragraph(render(Text("Nothing needs to be ordered.")))
        return
    yield items_table(source)
    if any(line.server is not None and not line.server.is_existing for line in source.offer.lines):
        yield Paragraph(render(_ESSENTIAL_ACCESSORIES), "small")
