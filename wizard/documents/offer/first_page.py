"""The first page of an offer: the goal, the design in one picture, the price, the capacity and the business case."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import (
    Block,
    Heading,
    KeyFigure,
    KeyFigures,
    Paragraph,
)
from wizard.documents.offer.business_case import case_headline, case_summary_blocks
from wizard.documents.offer.capacity_summary import summary_blocks
from wizard.documents.offer.existing_servers import describe_replacement_price
from wizard.documents.offer.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.opening import opening_blocks
from wizard.documents.offer.picture import picture_blocks
from wizard.documents.offer.price import SUMS_ANCHOR, example_price_notes
from wizard.documents.offer.self_assessment import estimated_price_section
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.tax import tax_notes
from wizard.documents.offer.titles import eyebrow_text
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.values.text import TAX, Text


def first_page_blocks(source: DocumentSource, title: str) -> Iterator[Block]:
    """Yield the page below the letter head."""
    yield Paragraph(eyebrow_text(source), "eyebrow")
    yield Heading(1, title, "front", front_matter=True)
    yield from blocker_notes(source)
    yield from missed_requirement_notes(source)
    yield from opening_blocks(source)
    yield from picture_blocks(source)
    yield from _price_section(source)
    yield from _capacity_section(source)
    if not source.is_self_assessment:
        yield from case_summary_blocks(source)


def _capacity_section(source: DocumentSource) -> Iterator[Block]:
    if summary := tuple(summary_blocks(source)):
        yield Heading(2, source.formatter.render(Text("Capacity")), "summary", front_matter=True)
        yield from summary


def _price_section(source: DocumentSource) -> Iterator[Block]:
    render = source.formatter.render
    if source.is_self_assessment:
        if not source.offer.check_only:
            yield from estimated_price_section(source)
        return
    yield Heading(2, render(Text("Price, excluding {tax}", tax=TAX)), "price", front_matter=True, kept_blocks=1)
    yield KeyFigures(tuple(_price_figures(source)))
    costs = source.offer.costs
    if costs is not None and costs.case is not None:
        # The chart may flow on to the next page, but its result belongs beside the price.
        yield Paragraph(case_headline(costs.case, source.formatter))
    if licences := separate_licence_note(source.offer.design, source.formatter.rough):
        yield Paragraph(render(licences))
    if notes := " ".join(_price_notes(source)):
        yield Paragraph(notes, "small")
    if source.offer.caveat is not None:
        yield Paragraph(render(source.offer.caveat), "strong")


def _price_figures(source: DocumentSource) -> Iterator[KeyFigure]:
    """Yield the totals of the bill. Only the total over the term has a tax there."""
    offer = source.offer
    money = source.formatter.money
    render = source.formatter.render
    gross = ""
    if offer.states_tax and offer.vat.vat:
        text = Text("{amount} with {percent:exact} % {tax}") if offer.vat.percent else Text("{amount} with {tax}")
        gross = render(text.filled(amount=money(offer.vat.gross), percent=offer.vat.percent, tax=TAX))
    if not offer.per_year_net:
        yield KeyFigure(render(Text("One-off")), money(offer.once_net), note=gross, link=SUMS_ANCHOR)
        return
    yield KeyFigure(render(Text("One-off")), money(offer.once_net), link=SUMS_ANCHOR)
    yield KeyFigure(render(Text("Per year")), money(offer.per_year_net), link=SUMS_ANCHOR)
    label = Text("Total over {years:year|years}", years=offer.years)
    yield KeyFigure(render(label), money(offer.total_net), note=gross, link=SUMS_ANCHOR)


def _price_notes(source: DocumentSource) -> Iterator[str]:
    render = source.formatter.render
    yield from map(render, describe_replacement_price(source))
    yield from tax_notes(source)
    yield from example_price_notes(source)
