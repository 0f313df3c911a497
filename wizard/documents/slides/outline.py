"""The preview of the slides: their titles and the overview picture, as a document."""

from __future__ import annotations

from wizard.documents.blocks import Block, Column, Document, Figure, Heading, Paragraph, Row, Table
from wizard.documents.slides.deck import Deck
from wizard.documents.slides.pages import deck_pages
from wizard.model.values.text import Language, Text


def deck_outline(deck: Deck, language: Language) -> Document:
    """Return a page that lists the slides."""
    titles = (deck.title, *(page.title for page in deck_pages(deck, language)))
    rows = tuple(Row((str(number), title)) for number, title in enumerate(titles, start=1))
    columns = (Column("", weight=1, muted=True), Column("", weight=15, strong=True))
    heading = Text("{n:slide|slides}", n=len(titles)).render(language)
    note = Text("This preview lists the titles. Save the slides to see and edit them.").render(language)
    pictures = (part for topic in deck.topics for part in topic.parts if isinstance(part, Figure))
    blocks: tuple[Block, ...] = (
        Heading(1, heading, "slides", is_numbered=False),
        Paragraph(note),
        Table(columns, rows, heading_column=1, plain=True),
        *pictures,
    )
    return Document(deck.title, deck.seller, deck.reference, deck.footer, "", deck.date, language, blocks)
