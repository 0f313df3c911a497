"""Assembles an offer document from blocks: chapter selection, order and title.

All editions draw on the same chapters, and :mod:`.editions` selects those for each audience. Vendor-only content is
added only in the internal view; a customer document never contains it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial

from wizard.documents import fonts
from wizard.documents.blocks import Block, Contents, Document, Figure, Heading, Note, PageBreak, cut
from wizard.documents.drawings.scene import Measure
from wizard.documents.offer.annex import (
    assumptions,
    calculation_chapter,
    findings,
    prices,
    rules,
    search,
    topologies,
)
from wizard.documents.offer.branding import FREE_SOFTWARE, filled, text_blocks
from wizard.documents.offer.cabling import cabling
from wizard.documents.offer.comparing import comparing_chapter
from wizard.documents.offer.cost import band_chapter, cost_chapter
from wizard.documents.offer.costing import costing_chapters
from wizard.documents.offer.deciding import deciding_pages
from wizard.documents.offer.design import design_chapters
from wizard.documents.offer.drill import drill_chapter
from wizard.documents.offer.editions import OFFERS, Edition
from wizard.documents.offer.exploration import exploration_chapter
from wizard.documents.offer.extension import extension_chapters, ways_chapter
from wizard.documents.offer.front import cover, glance
from wizard.documents.offer.growth import growth_chapter
from wizard.documents.offer.in_short import everyday_chapter
from wizard.documents.offer.naming import document_words, stamp, usual_title
from wizard.documents.offer.parties import opening
from wizard.documents.offer.price import changes_chapter, price_chapters
from wizard.documents.offer.request import request_chapter
from wizard.documents.offer.running import running_chapters
from wizard.documents.offer.scope import scope_chapter
from wizard.documents.offer.source import Source
from wizard.documents.offer.technical_data import proof_chapter
from wizard.documents.package import packaged
from wizard.documents.words import NAME, Voice
from wizard.model.brand import Brand
from wizard.model.offer import Offer
from wizard.model.text import Language, Text

_Make = Callable[[Source], Iterable[Block]]


def _chapters(source: Source, brand: Brand | None) -> tuple[tuple[_Make, object], ...]:
    """Return each chapter's builder and whether to include it, commercial chapters before technical ones."""
    offer, has, report = source.offer, source.has, source.edition == "self-assessment"
    new, offers, annex = offer.extension is None, source.edition in OFFERS, source.edition == "annex"
    sells = offers and not offer.check_only
    return (
        (everyday_chapter, report and new),
        (glance, has("glance") or (offer.check_only and not annex)),
        (scope_chapter, sells),
        (price_chapters, sells),
        (cost_chapter, offers and has("running")),
        (changes_chapter, offers),
        (running_chapters, offers and has("running")),
        (costing_chapters, sells),
        (comparing_chapter, source.decides and has("comparing")),
        (partial(_software, brand), source.decides and has("software")),
        # Sizing by measured use and changed rules are always disclosed.
        (request_chapter, has("request") or offer.assessment.demand.reserve_percent is not None),
        (design_chapters, new and has("design")),
        (extension_chapters, has("design") or has("glance") or offer.check_only),
        (drill_chapter, has("drill")),
        (growth_chapter, new and has("growth")),
        (proof_chapter, offers),
        (ways_chapter, has("topologies") and not annex and not offer.check_only),
        (band_chapter, report and not offer.check_only),
        (exploration_chapter, not annex and not source.bid),
        (findings, not annex),
        (topologies, new and has("topologies")),
        (assumptions, has("assumptions") or offer.check_only or offer.assessment.rules_changed),
        (calculation_chapter, has("calculations")),
        (rules, has("calculations")),
        (cabling, new and has("cabling")),
        (prices, offers and has("prices") and any(line.quoted for line in offer.lines)),
        (search, new and has("calculations")),
    )


def _blocks(source: Source, brand: Brand | None, title: str) -> Iterable[Block]:
    yield opening(source) if source.decides else cover(source, title)
    yield from _letter(brand, source)
    if source.decides:
        yield from deciding_pages(source, title, terms=bool(filled(brand, "terms", source)))
    if source.has("contents"):
        yield Contents(source.voice.say(Text("Contents")))
    yield from _reminder(source)
    yield from text_blocks(filled(brand, "introduction", source), "introduction")
    for make, wanted in _chapters(source, brand):
        if wanted:
            yield from make(source)
    yield from _terms(brand, source)


def offer_document(
    offer: Offer,
    language: Language,
    measure: Measure = fonts.measure,
    edition: Edition = "complete",
    brand: Brand | None = None,
    chapters: frozenset[str] | None = None,
) -> Document:
    """Return an offer document in ``language`` with the branding's texts; ``measure`` fits the drawings."""
    source = replace(offer_source(offer, language, measure, edition), says_once=True, chapters=chapters)
    say = source.voice.say
    title = cut(offer.project.title, NAME) or say(usual_title(source))
    blocks = _blocks(source, brand, title)
    named, customer = document_words(source), cut(offer.project.customer.name, 60)
    footer = Text("{title} · fingerprint {print}", title=named, print=offer.assessment.fingerprint[:16])
    return Document(
        title=f"{named}: {title}",
        author=cut(offer.vendor, NAME) or "Rackwright",
        subject=say(Text("{document} for {customer}", document=named, customer=customer or "–")),
        running_title=" · ".join(part for part in (title, customer) if part),
        footer=say(footer) if source.has("calculations") or not source.decides else named,
        page_template=say(Text("Page {page} of {pages}", page="{page}", pages="{pages}")),
        date=offer.date,
        language=language,
        blocks=tuple(_captioned(_numbered(blocks), source)),
        stamp=stamp(source),
    )


def _reminder(source: Source) -> Iterable[Block]:
    if source.self_assessed:
        say = source.voice.say
        words = Text(
            "This report was generated automatically from the answers to a questionnaire. It shows the approximate "
            "size and price of an infrastructure. It is not an offer; a partner reviews it before anything is ordered."
        )
        yield Note("warning", say(Text("Self-assessment, non-binding")), say(words))


def offer_source(
    offer: Offer, language: Language, measure: Measure = fonts.measure, edition: Edition = "complete"
) -> Source:
    """Return the data source for a document's chapters."""
    coarse = edition == "self-assessment" or offer.self_assessment
    return Source(packaged(offer), Voice(language, offer.assessment.currency, coarse), measure, edition)


def _letter(brand: Brand | None, source: Source) -> Iterable[Block]:
    blocks = text_blocks(filled(brand, "letter", source), "letter")
    if blocks and source.has("letter"):
        yield from blocks
        yield PageBreak()


def _software(brand: Brand | None, source: Source) -> Iterable[Block]:
    """Yield the chapter on free software, using the partner's text if there is one."""
    say = source.voice.say
    yield Heading(1, say(Text("Benefits of free software")), "software")
    yield from text_blocks(filled(brand, "software", source) or say(FREE_SOFTWARE), "software")


def _terms(brand: Brand | None, source: Source) -> Iterable[Block]:
    """Yield the partner's terms. A bid is under the tender's terms, and others would disqualify it."""
    if source.edition not in OFFERS or source.bid:
        return
    if terms := text_blocks(filled(brand, "terms", source), "terms"):
        yield Heading(1, source.voice.say(Text("Terms")), "terms")
        yield from terms
    yield from text_blocks(filled(brand, "closing", source), "closing")


def _numbered(blocks: Iterable[Block]) -> Iterable[Block]:
    """Number the headings: 1, 1.1, 1.2, 2 …"""
    chapter = section = 0
    for block in blocks:
        if isinstance(block, Heading) and not block.front:
            if block.level == 1:
                chapter, section = chapter + 1, 0
                block = replace(block, text=f"{chapter}\u2002{block.text}")
            else:
                section += 1
                block = replace(block, text=f"{chapter}.{section}\u2002{block.text}")
        yield block


def _captioned(blocks: Iterable[Block], source: Source) -> Iterable[Block]:
    """Prefix each figure caption with its number."""
    number = 0
    for block in blocks:
        if isinstance(block, Figure) and block.caption:
            number += 1
            caption = Text("Figure {n}: {caption}", n=number, caption=block.caption)
            block = replace(block, caption=source.voice.say(caption))
        yield block
