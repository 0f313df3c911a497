"""The bill of materials as a document of its own: the summary, the parts, and the sizing that led to them."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from wizard.documents.blocks import Block, Heading, PageBreak, Paragraph
from wizard.documents.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.documents.offer.bill import items_table
from wizard.documents.offer.bill_overview import overview_table
from wizard.documents.offer.crowding import Crowding, PageTest, fit_first_page
from wizard.documents.offer.editions import DOCUMENTS
from wizard.documents.offer.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.opening import system_blocks
from wizard.documents.offer.parties import build_sender
from wizard.documents.offer.picture import first_page_picture
from wizard.documents.offer.price import caveat_blocks, conditions_table, parts_chapter, price_box, price_note_blocks
from wizard.documents.offer.sizing import sizing_chapter
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import format_number_and_date
from wizard.model.values.text import Text

_ESSENTIAL_ACCESSORIES = Text("Please quote each server with power supplies, rails, remote management and warranty.")


def bill_blocks(source: DocumentSource, fits: PageTest | None) -> Iterator[Block]:
    """Yield the whole document."""
    crowding = Crowding.NONE
    if not source.offer.lines:
        yield from _head_blocks(source)
        yield Paragraph(source.formatter.render(Text("Nothing needs to be ordered.")))
    elif source.shows_amounts:
        first_page, crowding = fit_first_page(partial(_first_page, source), fits)
        yield from first_page
        yield PageBreak(soft=True)
        yield from parts_chapter(source, crowding)
    else:
        yield from _request_blocks(source)
    yield from sizing_chapter(source, crowding)


def _head_blocks(source: DocumentSource) -> Iterator[Block]:
    render = source.formatter.render
    project = source.offer.project
    yield build_sender(source)
    yield Heading(1, render(DOCUMENTS["bill"]), "front", front_matter=True, aside=format_number_and_date(source))
    customer = truncate_line(project.customer.name, MAX_NAME_LENGTH)
    title = truncate_line(project.title, MAX_NAME_LENGTH)
    if customer and title:
        yield Paragraph(render(Text("For {name}, project “{title}”", name=customer, title=title)), "lead", customer)
    elif customer:
        yield Paragraph(render(Text("For {name}", name=customer)), "lead", customer)
    elif title:
        yield Paragraph(title, "lead", title)


def _first_page(source: DocumentSource, crowding: Crowding) -> Iterator[Block]:
    yield from _head_blocks(source)
    yield from blocker_notes(source)
    yield from missed_requirement_notes(source)
    yield from system_blocks(source)
    yield from first_page_picture(source, crowding)
    yield from summary_blocks(source, crowding)


def summary_blocks(source: DocumentSource, crowding: Crowding = Crowding.NONE) -> Iterator[Block]:
    """Yield what the customer gets, the total and its conditions."""
    yield overview_table(source, crowding)
    yield price_box(source, with_parts=False)
    yield from caveat_blocks(source)
    yield conditions_table(source)
    yield from price_note_blocks(source, crowding)


def _request_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the items alone: a finding may name the customer's sites and VMs."""
    yield from _head_blocks(source)
    yield items_table(source)
    if any(line.server is not None and not line.server.is_existing for line in source.offer.lines):
        yield Paragraph(source.formatter.render(_ESSENTIAL_ACCESSORIES), "small")
