"""Sender, recipient and reference numbers of an offer."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from wizard.documents.blocks import Fact, LetterOpening
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import format_offer_number
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.values.text import Text

_MAX_ADDRESS_LINES = 5
_VAT_ID = re.compile(r"(?!CH)[A-Z]{2}[A-Z0-9]{0,2}\d{5}", re.IGNORECASE)
"""The start of a VAT ID, which is a country's code: DE123456789, ATU12345678. A Swiss number is a company ID."""


def build_sender(source: DocumentSource) -> LetterOpening:
    """Return the head of the first page without the recipient."""
    return LetterOpening(sender_lines(source), _non_empty_lines(source.offer.contact.said), (), ())


def build_opening(source: DocumentSource) -> LetterOpening:
    """Return the header of the first page."""
    offer = source.offer
    customer = source.offer.project.customer
    render = source.formatter.render
    facts: tuple[Fact, ...] = (
        Fact(render(Text("Offer number")), format_offer_number(source)),
        Fact(render(Text("Date")), source.format_date(offer.date)),
        Fact(render(Text("Valid until")), source.format_validity()),
        *reference_facts(source),
    )
    if source.is_self_assessment:  # It is not an offer, so it has no number and no validity.
        facts = (Fact("", source.format_date(offer.date)),)
    recipient = (*_non_empty_lines((customer.name, customer.contact)), *address_lines(customer.address))
    return replace(build_sender(source), recipient=recipient, facts=facts)


def sender_lines(source: DocumentSource) -> tuple[str, ...]:
    """Return the vendor's name, address and tax number, where known."""
    particulars = source.offer.particulars
    lines = [truncate_line(source.offer.vendor, MAX_NAME_LENGTH), ", ".join(address_lines(particulars.address))]
    if particulars.tax_number:
        number = truncate_line(particulars.tax_number, MAX_NAME_LENGTH)
        text = Text("VAT ID {number}") if _is_vat_id(number) else Text("Tax number {number}")
        lines.append(source.formatter.render(text.filled(number=number)))
    return tuple(line for line in lines if line)


def _is_vat_id(number: str) -> bool:
    return _VAT_ID.match(re.sub(r"[\s.-]", "", number)) is not None


def reference_facts(source: DocumentSource) -> Iterator[Fact]:
    """Yield the replaced revision, and the customer's number, reference and tax number, where given."""
    if earlier := source.offer.changes_since:
        render = source.formatter.render
        replaced = Text("Rev. {revision}", revision=earlier)
        if (changes := source.offer.revision_changes) is not None:
            replaced = Text("Rev. {revision} of {day}", revision=earlier, day=changes.sent_on)
        yield Fact(render(Text("Replaces")), render(replaced))
    customer = source.offer.project.customer
    for label, value in (
        (Text("Customer number"), customer.number),
        (Text("Your reference"), customer.reference),
        (Text("Your VAT ID") if _is_vat_id(customer.tax_number) else Text("Your tax number"), customer.tax_number),
    ):
        if value.strip():
            yield Fact(source.formatter.render(label), truncate_line(value, MAX_NAME_LENGTH))


def address_lines(address: str) -> tuple[str, ...]:
    """Split an address into lines, merging those beyond the limit into one."""
    lines = _non_empty_lines(address.splitlines())
    return _non_empty_lines((*lines[:_MAX_ADDRESS_LINES], ", ".join(lines[_MAX_ADDRESS_LINES:])))


def _non_empty_lines(lines: Iterable[str]) -> tuple[str, ...]:
    return tuple(filter(None, (truncate_line(line, MAX_NAME_LENGTH) for line in lines)))
