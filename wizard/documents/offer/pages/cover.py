"""The cover page of a report or bid."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import CoverBlock, Fact, KeyFigure
from wizard.documents.offer.commercial.price import describe_status, example_price_notes, price_box
from wizard.documents.offer.commercial.rounded_price import estimated_price_box
from wizard.documents.offer.parties import address_lines, reference_facts, sender_lines
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import eyebrow_text, format_contact, format_offer_number
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.values.text import Text


def build_cover(source: DocumentSource, title: str) -> CoverBlock:
    offer = source.offer
    has_price = not offer.check_only
    is_quote = has_price and not source.is_self_assessment
    has_small_print = not source.is_self_assessment
    price = None
    if has_price:
        price = price_box(source, with_parts=True) if is_quote else estimated_price_box(source)
    return CoverBlock(
        eyebrow=eyebrow_text(source),
        title=title,
        customer=truncate_line(offer.project.customer.name, MAX_NAME_LENGTH),
        vendor=truncate_line(offer.vendor, MAX_NAME_LENGTH),
        label=" ".join(_price_caveats(source)) if has_price else "",
        facts=tuple(_cover_facts(source, with_validity=is_quote)),
        figures=_cover_figures(source),
        price=price,
        small_print=(source.formatter.render(_describe_small_print(source)),) if has_small_print else (),
    )


def _price_caveats(source: DocumentSource) -> Iterator[str]:
    if source.offer.caveat is not None:
        yield source.formatter.render(source.offer.caveat)
    yield from example_price_notes(source)


def _cover_facts(source: DocumentSource, *, with_validity: bool) -> Iterator[Fact]:
    """Yield the recipient, the document's number and dates, the customer's references and the sender."""
    offer = source.offer
    customer = offer.project.customer
    render = source.formatter.render
    if address := address_lines(customer.address):
        yield Fact(render(Text("Address")), ", ".join(address))
    if customer.contact:
        yield Fact(render(Text("For the attention of")), truncate_line(customer.contact, MAX_NAME_LENGTH))
    is_report = source.is_self_assessment or offer.check_only
    number_label = Text("Number") if is_report else Text("Offer number")
    yield Fact(render(number_label), format_offer_number(source))
    yield Fact(render(Text("Date")), source.format_date(offer.date))
    if with_validity:
        validity_label = Text("Binding until") if source.is_bid else Text("Valid until")
        yield Fact(render(validity_label), source.format_validity())
    yield from reference_facts(source)
    if sender := sender_lines(source):
        sender_label = Text("Prepared by") if offer.check_only else Text("Offered by")
        yield Fact(render(sender_label), " · ".join(sender))
    if offer.contact.said:
        yield Fact(render(Text("Your contact")), format_contact(source))


def _cover_figures(source: DocumentSource) -> tuple[KeyFigure, ...]:
    if source.offer.check_only:
        verdict = source.offer.assessment.existing
        if verdict is None or source.offer.is_specified:
            return ()
        verdict_figure = KeyFigure(
            label=source.format_sentence(Text("Are your servers sufficient?")),
            value=source.format_sentence(verdict.answer),
            note=source.format_sentence(verdict.because),
        )
        return (verdict_figure,)
    return ()


def _describe_small_print(source: DocumentSource) -> Text:
    return Text("Nothing needs to be ordered.") if source.offer.check_only else describe_status(source)[1]
