"""Warn about text that the PDF cannot print because no font has its characters."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from wizard.model.sales.offer import Offer, Remark
from wizard.model.values.text import Text

_BEYOND_LATIN: Final = re.compile("[^\0-\u017f‘’“”„–—…€]")
"""The bundled fonts cover all other characters, so most offers never load a font for this check."""
_MAX_EXAMPLES: Final = 8
_CUSTOMER_FIELDS: Final = {
    "name": Text("Customer"),
    "contact": Text("Contact"),
    "address": Text("Postal address"),
    "delivery_address": Text("Delivery address"),
    "number": Text("Customer number"),
    "reference": Text("Customer reference"),
    "tax_number": Text("Customer VAT ID"),
}


def check_glyphs(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each field of the offer with characters that neither a bundled nor an installed font has."""
    for field, text in _printed_texts(offer):
        if not _BEYOND_LATIN.search(text):
            continue
        from wizard.documents.fonts import unsupported_characters

        if missing := unsupported_characters(text):
            message = Text(
                "{field}: no installed font contains the characters {characters}, so the PDF shows boxes instead. "
                "Install a TrueType font that contains them and restart Rackwright, or change the text.",
                field=field,
                characters=" ".join(missing[:_MAX_EXAMPLES]),
            )
            yield Remark("note", message)


def _printed_texts(offer: Offer) -> Iterator[tuple[Text, str]]:
    project = offer.project
    terms = project.offer.model_copy(update=dict(offer.particulars))
    yield Text("Title"), project.title
    for field, label in _CUSTOMER_FIELDS.items():
        yield label, getattr(project.customer, field)
    yield Text("Your company"), offer.vendor
    yield Text("Terms"), terms.model_dump_json(exclude={"vendor", "positions", "edits", "server_prices"})
    yield Text("Sites"), "".join(site.name for site in project.sites)
    vm_names = [group.name for group in project.workload.groups]
    if offer.work_scope is not None:
        for section in offer.work_scope.vm_sections:
            vm_names += (name for row in section.rows for name in row.names)
    yield Text("VM names"), "".join(vm_names)
    for position in project.offer.positions:
        yield Text("Scope of work"), "".join(position.scope_texts)
    yield Text("Existing servers"), "".join(server.name for server in project.existing.servers)
    yield Text("Your tender responses"), "".join(answer.model_dump_json() for answer in project.tender)
    for line in offer.lines:
        if line.own or line.edited:
            yield Text("Item {position}", position=line.position), f"{line.text}{line.note}"
