"""Check that an offer can be ordered: every machine is complete, and hardware names its product."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Literal

from wizard.model.inputs.offer_terms import OfferMode, OfferTerms
from wizard.model.labels.names import join_texts
from wizard.model.parts.article import ACCESSORIES
from wizard.model.parts.catalogue import OPTION_TYPES
from wizard.model.parts.warranty import parse_warranty
from wizard.model.sales.offer import Offer, OfferLine, Remark, RemarkLevel
from wizard.model.values.text import Text

OrderDetail = Literal["product", "number", "accessories", "warranty", "warranty-price"]
_MESSAGES: Mapping[OrderDetail, Text] = {
    "product": Text("{position}: this is a generic product class. Type the actual product and its part number."),
    "number": Text("{position}: the manufacturer part number or EAN is missing."),
    "accessories": Text("{position}: not specified: {things}. Confirm that they are included, or price them."),
    "warranty": Text("{position}: the warranty and its response time are missing."),
    "warranty-price": Text("{position}: the offer promises a warranty. Confirm that your prices include it."),
}
_BLOCKING: Mapping[OfferMode, tuple[OrderDetail, ...]] = {
    "binding": ("accessories", "warranty", "warranty-price"),
    "tender": ("product", "warranty-price"),
}
"""What must be stated before sending: the scope of a binding offer, and the products of a bid."""


def check_orderability(offer: Offer) -> Iterator[Remark]:
    """Yield a remark for each position that cannot be ordered. Further bid details depend on the tender."""
    if offer.mode == "indication":
        return
    for line in offer.lines:
        if not line.priced or not line.quantity:
            continue
        for detail in missing_order_details(line, offer):
            text = _MESSAGES[detail]
            if detail == "accessories":
                text = text.filled(things=join_texts([ACCESSORIES[accessory] for accessory in line.article.lacks]))
            level: RemarkLevel = "blocker" if detail in _BLOCKING[offer.mode] else "note"
            yield Remark(level, text.filled(position=line.position), line.key)


def check_warranties(offer: Offer) -> Iterator[Remark]:
    """Yield a remark for each device whose warranty is not known to cover the one in the terms."""
    promised = parse_warranty(offer.particulars.warranty)
    if promised is None:
        return
    lines = [line for line in offer.lines if line.counted]
    with_billed_warranty = {(line.location, line.server) for line in lines if line.article.provides == "warranty"}
    for line in lines:
        if not line.article.machine or not line.article.warranty.strip():
            continue
        stated = parse_warranty(line.article.warranty)
        if stated is not None and stated.covers(promised):
            continue
        level: RemarkLevel = "note"
        text = Text("{position}: check that “{stated}” covers the promised warranty, “{promised}”.")
        if stated is not None and stated.contradicts(promised):
            text = Text(
                "{position}: “{stated}” is less than the promised warranty, “{promised}”. Add such a warranty to your "
                "parts, or change the terms."
            )
            if offer.mode != "indication" and (line.location, line.server) in with_billed_warranty:
                level = "blocker"
        text = text.filled(position=line.position, stated=line.article.warranty, promised=offer.particulars.warranty)
        yield Remark(level, text, line.key)


def check_configured_servers(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each part that is added to a server which its maker has configured."""
    lines = [line for line in offer.lines if line.counted and line.server is not None]
    configured = {(line.group, line.location, line.server) for line in lines if line.article.contents}
    if not configured:
        return
    parts = offer.design.configuration.parts()
    for line in lines:
        is_in_configured_server = (line.group, line.location, line.server) in configured
        if is_in_configured_server and isinstance(parts.get(line.part), OPTION_TYPES):
            text = Text("{position}: this is added to the quoted server. Ask the supplier whether it fits.")
            yield Remark("note", text.filled(position=line.position), line.key)


def check_repeated_accessories(terms: OfferTerms, lines: Sequence[OfferLine]) -> Iterator[Remark]:
    """Yield a note for each accessory that was added by hand although the catalogue's is billed with the server."""
    by_hand = {position.id: position.accessory for position in terms.positions if position.accessory}
    listed = {(line.location, line.server, line.article.provides) for line in lines if line.priced and line.quantity}
    for line in lines:
        if line.key not in by_hand or not line.priced:
            continue
        if (line.location, line.server, by_hand[line.key]) in listed:
            text = Text("{position}: the offer already has this accessory from your price list. Remove one of them.")
            yield Remark("note", text.filled(position=line.position), line.key)


def missing_order_details(line: OfferLine, offer: Offer) -> Iterator[OrderDetail]:
    """Yield what must still be stated before a position can be ordered."""
    article = line.article
    if article.of_class:
        yield "product"
    elif line.goods and not (article.number or article.ean):
        yield "number"
    if article.lacks:
        yield "accessories"
    stated_warranty = article.warranty.strip() or line.support.strip() or offer.particulars.warranty.strip()
    if article.machine and not stated_warranty:
        yield "warranty"
    elif line.needs_warranty:
        yield "warranty-price"
