"""The end of the second page: the schedule, the commercial terms and the order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from textwrap import wrap

from wizard.documents.blocks import Block, Column, Figure, Heading, Paragraph, Row, SignatureBlock, Table
from wizard.documents.drawings.timeline import timeline_alt_text, timeline_scene
from wizard.documents.formatting import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH, truncate_line
from wizard.documents.offer.extras import OfferChoice
from wizard.documents.offer.parties import address_lines, contact_notice
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import format_offer_number
from wizard.model.values.text import TAX, Text

SELF_ASSESSMENT_NOTICE = Text(
    "This report was generated automatically from the answers to a questionnaire. It shows the approximate "
    "size and price of an infrastructure. It is not an offer; a partner reviews it before anything is ordered."
)
_MAX_TERMS_IN_ONE_PARAGRAPH = 500
"""In characters; longer terms get a table."""


def schedule_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the estimated schedule, if the offer has one."""
    schedule = source.offer.schedule
    if schedule is None:
        return
    formatter = source.formatter
    yield Heading(2, formatter.render(Text("Estimated schedule")), "schedule", front_matter=True)
    scene = timeline_scene(schedule, formatter, source.measure)
    yield Figure(scene, caption="", alternative=timeline_alt_text(schedule, formatter))
    yield Paragraph(formatter.render(schedule.basis), "small")


def order_blocks(source: DocumentSource, choices: Sequence[OfferChoice], *, has_terms: bool) -> Iterator[Block]:
    """Yield the terms and the order form. Non-binding and internal documents have no signature lines."""
    offer = source.offer
    render = source.formatter.render
    if source.is_self_assessment:
        yield Heading(2, render(Text("Next step")), "order", front_matter=True)
        yield Paragraph(" ".join((render(SELF_ASSESSMENT_NOTICE), *contact_notice(source))))
    elif offer.mode == "indication":
        step = Text("Tell us what you would like to change or add. We will then send you a binding offer to sign.")
        term = Text("The yearly price applies to a term of {years:year|years}.", years=offer.years)
        sentences = (term, step) if offer.per_year_net else (step,)
        yield Heading(2, render(Text("Next step")), "order", front_matter=True)
        yield from _terms_blocks(source)
        yield Paragraph(" ".join((*map(render, sentences), *contact_notice(source))))
    elif not source.is_internal and not source.has_blockers:
        yield Heading(2, render(Text("Your order")), "order", front_matter=True)
        yield from _terms_blocks(source)
        yield _signature_block(source, choices, has_terms=has_terms)
    elif terms := tuple(_terms_blocks(source)):
        yield Heading(2, render(Text("Commercial terms")), "conditions", front_matter=True)
        yield from terms


def _terms_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield delivery, payment and warranty terms, which are never truncated."""
    offer = source.offer
    render = source.formatter.render
    weeks = max((line.lead_weeks or 0 for line in offer.lines if line.counted), default=0)
    lead = render(Text("The longest lead time for any item is {n:week|weeks}.", n=weeks)) if weeks else ""
    conditions = (
        (Text("Delivery"), " · ".join(filter(None, (offer.particulars.delivery, lead)))),
        (Text("Delivery address"), ", ".join(address_lines(offer.project.customer.delivery_address))),
        (Text("Payment"), offer.particulars.payment),
        (Text("Warranty"), offer.particulars.warranty),
    )
    stated = [(render(label), text) for label, text in conditions if text.strip()]
    if sum(len(text) for _, text in stated) > _MAX_TERMS_IN_ONE_PARAGRAPH:
        rows = []
        for label, text in stated:
            for index, part in enumerate(wrap(text, MAX_SENTENCE_LENGTH)):
                row_label = label if index == 0 else ""
                rows.append(Row((row_label, part)))
        yield Table((Column("", weight=92, strong=True), Column("", weight=398)), tuple(rows), plain=True)
    elif stated:
        yield Paragraph(" ".join(f"{label}: {text.strip().removesuffix('.')}." for label, text in stated))


def _signature_block(source: DocumentSource, choices: Sequence[OfferChoice], *, has_terms: bool) -> SignatureBlock:
    offer = source.offer
    render = source.formatter.render
    accepted = Text("We accept offer {number} dated {day} at {once}, excluding {tax}.")
    if offer.per_year_net:
        accepted = Text(
            "We accept offer {number} dated {day} at {once} one-off and {yearly} per year for a term of "
            "{years:year|years}, excluding {tax}."
        )
    statements = [
        accepted.filled(
            number=format_offer_number(source),
            day=source.format_date(offer.date),
            once=source.formatter.estimate(offer.once_net),
            yearly=source.formatter.estimate(offer.per_year_net),
            years=offer.years,
            tax=TAX,
        )
    ]
    if any(choice.orderable for choice in choices):
        statements.append(Text("We also order the optional extras ticked."))
    if has_terms:
        statements.append(Text("The terms at the end of this offer apply."))
    labels = (Text("Place, date"), Text("Name, position"), Text("Customer’s signature"))
    recipient = truncate_line(offer.contact.email.strip() or offer.vendor, MAX_NAME_LENGTH)
    until = source.format_date(offer.valid_until)
    if recipient:
        deadline = Text("Please sign and return to {address} by {day}.", day=until, address=recipient.rstrip("."))
    else:
        deadline = Text("Valid until {day}.", day=until)
    return SignatureBlock(
        declaration=" ".join(map(render, statements)),
        labels=tuple(map(render, labels)),
        small_print=render(deadline),
    )
