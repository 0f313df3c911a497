"""The two opening pages: deliverables, price and failure behaviour, then scope and order form."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from textwrap import wrap
from typing import Literal

from wizard.documents.blocks import Block, Column, Heading, PageBreak, Paragraph, Row, Signature, Table, cut
from wizard.documents.offer.choices import Choice, choice_blocks, choices
from wizard.documents.offer.front import blockers
from wizard.documents.offer.mishaps import mishap_blocks
from wizard.documents.offer.naming import eyebrow, number_words
from wizard.documents.offer.parties import address_lines, asking_words
from wizard.documents.offer.price import SUMS, indicative_words, tax_words
from wizard.documents.offer.scope import scope_lists
from wizard.documents.offer.source import Source
from wizard.documents.offer.what_you_get import what_you_get
from wizard.documents.words import NAME, SENTENCE
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import Offer
from wizard.model.text import Text


def deciding_pages(source: Source, title: str, *, terms: bool) -> Iterator[Block]:
    """Yield both pages; ``has_terms`` is true if the partner's terms close the document."""
    every = choices(source)
    yield Paragraph(eyebrow(source), "eyebrow")
    yield Heading(1, title, "front", front=True)
    yield from what_you_get(source)
    yield from blockers(source)
    yield from _price(source)
    yield from mishap_blocks(source, every)
    yield PageBreak(soft=True)
    yield scope_lists(source)
    yield from choice_blocks(source, every)
    yield from _conditions(source)
    yield from _order(source, every, terms=terms)
    yield PageBreak(soft=not source.has("contents"))


def _price(source: Source) -> Iterator[Block]:
    offer, money, say = source.offer, source.voice.money, source.voice.say
    net, vat = (offer.once_net, offer.per_year_net), (_vat(offer, "once"), _vat(offer, "year"))
    rate = Text("VAT") if offer.vat.percent is None else Text("VAT {percent:number} %", percent=offer.vat.percent)
    links = (None, SUMS, SUMS)
    rows = (
        Row((say(Text("Excl. VAT")), *map(money, net)), "lead", links=links),
        Row((say(rate), *map(money, vat)), links=links),
        Row((say(Text("Incl. VAT")), money(net[0] + vat[0]), money(net[1] + vat[1])), "total", links=links),
    )
    columns = (
        Column("", weight=130),
        Column(say(Text("one-off")), "money", 190),
        Column(say(Text("per year")), "money", 170),
    )
    yield Heading(2, say(Text("Price")), "costs", front=True)
    shown = len(columns) if offer.per_year_net else -1
    yield Table(columns[:shown], tuple(replace(row, cells=row.cells[:shown]) for row in rows), plain=True)
    total = Text(
        "Over {years:year|years}, this comes to {net} excluding VAT.", years=offer.years, net=money(offer.total_net)
    )
    said = [*([say(total)] if offer.per_year_net else []), *tax_words(source), *indicative_words(source)]
    if said:
        yield Paragraph(" ".join(said), "small")
    if offer.caveat is not None:
        yield Paragraph(say(offer.caveat), "strong")


def _vat(offer: Offer, per: Literal["once", "year"]) -> Decimal:
    """Return the VAT on the one-off or yearly amount, rounded per rate as on the invoice."""
    if offer.vat.percent is not None:
        return to_cents((offer.once_net if per == "once" else offer.per_year_net) * offer.vat.percent / 100)
    sums: defaultdict[Decimal, Decimal] = defaultdict(Decimal)
    for line in offer.lines:
        if line.counted and line.per == per:
            sums[line.vat_percent] += line.net
    for one in (*offer.discounts, *(each for group in offer.groups for each in group.discounts)):
        sums[one.vat_percent] -= one.once_net if per == "once" else one.per_year_net
    return sum((to_cents(net * rate / 100) for rate, net in sums.items()), ZERO)


def _conditions(source: Source) -> Iterator[Block]:
    offer, say = source.offer, source.voice.say
    weeks = max((line.lead_weeks or 0 for line in offer.lines if line.counted), default=0)
    lead = say(Text("The longest lead time for any item is {n:week|weeks}.", n=weeks)) if weeks else ""
    said = (
        (Text("Delivery"), " · ".join(filter(None, (offer.particulars.delivery, lead)))),
        (Text("Delivery address"), ", ".join(address_lines(offer.project.customer.delivery_address))),
        (Text("Payment"), offer.particulars.payment),
        (Text("Warranty"), offer.particulars.warranty),
    )
    # Contract terms are never truncated; a long text continues in further rows.
    rows = tuple(
        Row(("" if number else say(label), part))
        for label, words in said
        for number, part in enumerate(wrap(words, SENTENCE))
    )
    if rows:
        yield Heading(2, say(Text("Commercial terms")), "conditions", front=True)
        yield Table((Column("", weight=92, strong=True), Column("", weight=398)), rows, plain=True)


def _order(source: Source, every: Sequence[Choice], *, terms: bool) -> Iterator[Block]:
    """Yield the order form. Non-binding and internal documents have no signature lines."""
    offer, say = source.offer, source.voice.say
    if offer.mode == "indication":
        yield Heading(2, say(Text("Next step")), "order", front=True)
        step = Text("Tell us what you would like to change or add. We will then send you a binding offer to sign.")
        yield Paragraph(" ".join((say(step), *asking_words(source))))
    elif not source.internal:
        accepted = Text(
            "We accept offer {number} dated {day} at {once} one-off and {yearly} per year, excluding VAT.",
            number=number_words(source),
            day=source.day(offer.date),
            once=source.voice.money(offer.once_net),
            yearly=source.voice.money(offer.per_year_net),
        )
        said = [accepted]
        if any(one.offered for one in every):
            said.append(Text("We also order the optional extras ticked."))
        if terms:
            said.append(Text("The terms at the end of this offer apply."))
        labels = (Text("Place, date"), Text("Name, position"), Text("Customer’s signature"))
        to = cut(offer.contact.email.strip() or offer.vendor, NAME)
        until = source.day(offer.valid_until)
        back = Text("Please sign and return to {address} by {day}.", day=until, address=to.rstrip("."))
        yield Heading(2, say(Text("Your order")), "order", front=True)
        yield Signature(
            " ".join(map(say, said)),
            tuple(map(say, labels)),
            say(back if to else Text("Valid until {day}.", day=until)),
        )
