"""Sender, recipient and reference numbers of an offer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.documents.blocks import Fact, Opening, cut
from wizard.documents.offer.naming import contact_words, number_words
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME
from wizard.model.text import Text

_LINES = 5


def opening(source: Source) -> Opening:
    """Return the header of the first page."""
    offer, customer, say = source.offer, source.offer.project.customer, source.voice.say
    facts = (
        Fact(say(Text("Offer number")), number_words(source)),
        Fact(say(Text("Date")), source.day(offer.date)),
        Fact(say(Text("Valid until")), source.day(offer.valid_until)),
        *references(source),
    )
    recipient = (*_said((customer.name, customer.contact)), *address_lines(customer.address))
    return Opening(sender_lines(source), _said(offer.contact.said), recipient, facts)


def sender_lines(source: Source) -> tuple[str, ...]:
    """Return the vendor's name, address and tax number, where known."""
    said = source.offer.particulars
    tax = said.tax_number and source.voice.say(Text("Tax number {number}", number=cut(said.tax_number, NAME)))
    return tuple(filter(None, (cut(source.offer.vendor, NAME), ", ".join(address_lines(said.address)), tax)))


def references(source: Source) -> Iterator[Fact]:
    """Yield the customer number, customer reference and customer tax number, where given."""
    customer = source.offer.project.customer
    for label, value in (
        (Text("Customer number"), customer.number),
        (Text("Your reference"), customer.reference),
        (Text("Your tax number"), customer.tax_number),
    ):
        if value.strip():
            yield Fact(source.voice.say(label), cut(value, NAME))


def address_lines(address: str) -> tuple[str, ...]:
    """Split an address into lines, merging those beyond the limit into one."""
    lines = _said(address.splitlines())
    return _said((*lines[:_LINES], ", ".join(lines[_LINES:])))


def _said(lines: Iterable[str]) -> tuple[str, ...]:
    return tuple(filter(None, (cut(line, NAME) for line in lines)))


def asking_words(source: Source) -> Iterator[str]:
    """Yield the sentence on whom to contact, if a vendor or contact person is known."""
    vendor, contact = cut(source.offer.vendor, NAME), contact_words(source)
    if asked := f"{vendor} ({contact})" if vendor and contact else vendor or contact:
        yield source.voice.say(Text("If you have any questions, please contact {vendor}.", vendor=asked.rstrip(".")))
