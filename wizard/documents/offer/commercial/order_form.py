"""The end of the second page: the schedule, the commercial terms and the order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from textwrap import wrap

from wizard.documents.blocks import (
    Block,
    Heading,
    Paragraph,
    Row,
    SignatureBlock,
    labelled_table,
)
from wizard.documents.offer.commercial.extras import OfferChoice
from wizard.documents.offer.commercial.optional_terms import (
    describe_freight,
    describe_service_billing,
    describe_subscription_term,
)
from wizard.documents.offer.parties import address_lines
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import format_offer_number
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH, truncate_line
from wizard.model.sales.schedule import Schedule
from wizard.model.values.text import TAX, Text

SELF_ASSESSMENT_NOTICE = Text(
    "This report is calculated from your answers, and is not an offer. Send it to a Proxmox partner, who can open it "
    "in Rackwright, check it and quote."
)


def order_blocks(source: DocumentSource, choices: Sequence[OfferChoice], *, has_terms: bool) -> Iterator[Block]:
    """Yield the next step with its dates and terms. Only a customer's binding offer has signature lines."""
    offer = source.offer
    render = source.formatter.render
    blocks: list[Block] = []
    if offer.mode == "indication":
        step = Text("Please confirm the scope or tell us of any changes, and we will send you a binding offer.")
        blocks.append(Paragraph(render(step), "strong"))
    if offer.schedule is not None:
        blocks.append(Paragraph(" ".join(map(render, _describe_schedule(offer.schedule)))))
    blocks += _terms_blocks(source)
    if offer.mode != "indication" and not source.is_internal and not source.has_blockers:
        blocks.append(_signature_block(source, choices, has_terms=has_terms))
    if blocks:
        yield Heading(2, render(Text("Next step")), "order", front_matter=True, kept_blocks=len(blocks))
        yield from blocks


def _describe_schedule(schedule: Schedule) -> Iterator[Text]:
    work = [step for step in schedule.milestones if not step.is_given]
    ordered, installed, *trial, finished = work
    text = Text("If you order by {ordered}, we expect to install by {installed}, and to move your VMs by {finished}.")
    if trial:
        text = Text(
            "For an order by {ordered}, we expect installation by {installed}, a pilot migration of {vms} by "
            "{trial} and completion by {finished}.",
            vms=trial[0].note,
            trial=trial[0].day,
        )
    yield text.filled(ordered=ordered.day, installed=installed.day, finished=finished.day)
    if not schedule.follows_terms:
        yield schedule.basis
    for contract_end in schedule.milestones:
        if contract_end.is_given and contract_end.day < finished.day:
            yield Text("Today’s contract ends before the migration does, on {day}.", day=contract_end.day)


def _terms_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the terms of delivery, payment, warranty and subscriptions, which are never truncated."""
    offer = source.offer
    render = source.formatter.render
    weeks = max((line.lead_weeks or 0 for line in offer.lines if line.counted), default=0)
    lead = render(Text("The longest lead time for any item is {n:week|weeks}.", n=weeks)) if weeks else ""
    warranty = offer.particulars.warranty
    if warranty and any(line.counted and line.article.warranty for line in offer.lines):
        warranty = render(Text("{warranty}, or more where an item says so", warranty=warranty.rstrip(". ")))
    delivery = " · ".join(filter(None, (offer.particulars.delivery, lead)))
    freight = describe_freight(offer)
    # The sentence on freight names the address itself.
    address = "" if freight else ", ".join(address_lines(offer.project.customer.delivery_address))
    if not offer.delivers_goods:
        delivery = address = warranty = ""
    conditions = (
        (Text("Delivery"), _followed_by(source, delivery, freight)),
        (Text("Delivery address"), address),
        (Text("Payment"), _followed_by(source, offer.particulars.payment, describe_service_billing(offer))),
        (Text("Warranty"), warranty),
        (Text("Subscriptions"), _followed_by(source, "", describe_subscription_term(offer))),
    )
    rows = []
    for label, text in conditions:
        for index, part in enumerate(wrap(text, MAX_SENTENCE_LENGTH)):
            rows.append(Row((render(label) if index == 0 else "", part)))
    if rows:
        yield labelled_table(rows)


def _followed_by(source: DocumentSource, typed: str, sentence: Text | None) -> str:
    """Return the seller's own words with a sentence after them."""
    if sentence is None:
        return typed
    if typed and not typed.endswith((".", "!", "?")):
        typed += "."
    return f"{typed} {source.formatter.render(sentence)}".lstrip()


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
        statements.append(Text("We also order the additions that we ticked."))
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
