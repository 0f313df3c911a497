"""Check that an offer can be ordered: every machine is complete, and hardware names its product."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.labels.names import join_texts
from wizard.model.parts.article import ACCESSORIES
from wizard.model.parts.catalogue import OPTION_TYPES, Cable, Part
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.warranty import parse_warranty
from wizard.model.results.bill import BillLine
from wizard.model.sales.offer import Offer, OfferLine, Remark, RemarkKind, RemarkLevel, RemarkSubject
from wizard.model.sales.server_price_changes import server_name
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.text import Text

_PARTS_CACHE = EqualityCache[tuple[Configuration], dict[str, Part]](maxsize=1)
"""Each position of an offer asks for the same parts."""
EXPECTED_TERMS = {"address": Text("your address"), "payment": Text("payment terms"), "delivery": Text("delivery time")}
"""What a customer expects in a binding offer, by field."""
_UNCONFIRMED_LIST_PRICES = Text("Confirm that you sell the subscriptions at list price, or enter your own prices.")
_WARRANTY_MISSING = Text("{item}: the warranty and its response time are missing.")
_GENERIC_PRODUCT = Text(
    "{item}: this is a generic product class. Enter the actual product and its part number in this part’s own row."
)
_UNCONFIRMED_SCOPE = Text("Confirm that the price includes {things}, or add items for that: {item}.")


def row_name(line: OfferLine | BillLine) -> Text:
    """Return the name of an item. A server is named by its role, as in Prices, and not by its model."""
    if line.server is not None and line.article.machine:
        return server_name(line)
    return line.article.shorten(line.text)


def price_row_name(line: OfferLine) -> Text:
    """Return the name of the row with an item's price, which for a server may cover only the base unit."""
    if line.is_whole_server:
        return server_name(line)
    if line.server is not None and line.article.machine and not line.article.contents:
        return Text("{server}, base unit", server=server_name(line))
    return row_name(line)


def item_remark(
    level: RemarkLevel, text: Text, line: OfferLine, subject: RemarkSubject = "other", kind: RemarkKind | None = None
) -> Remark:
    """Return a remark that names its item: the window shows no numbers for the parts of a closed row."""
    return Remark(level, text.filled(item=row_name(line)), line.key, subject=subject, kind=kind)


def is_cable(line: OfferLine, offer: Offer) -> bool:
    """Return whether a position sells cables, which are worth too little to hold up an offer."""
    hardware = offer.design.configuration
    return isinstance(_PARTS_CACHE.get_or_compute((hardware,), hardware.parts).get(line.part), Cable)


def is_at_list_price(line: OfferLine, offer: Offer) -> bool:
    """Return whether a position has a bundled price that the vendor need only confirm."""
    is_bundled = line.quoted and not line.has_example_rate and (offer.has_example_price(line) or line.price_estimated)
    return is_bundled and (line.group == "subscriptions" or is_cable(line, offer))


def is_confirmable(line: OfferLine, offer: Offer) -> bool:
    """Return whether the offer's question may confirm that price. Expired subscriptions have their own dialog."""
    has_ended = line.group == "subscriptions" and line.price_stale
    return is_at_list_price(line, offer) and not has_ended


def needs_confirmation(line: OfferLine, offer: Offer) -> bool:
    """Return whether the vendor has yet to say what a position's price includes, or that its list price applies."""
    # The estimate for a storage system's support goes with its example prices, which hold up the offer themselves.
    if not line.quantity or line.is_array_support:
        return False
    is_estimate = line.is_estimate and not line.in_server_price
    return bool(line.article.lacks) or line.needs_warranty or is_estimate or is_confirmable(line, offer)


def lacks_warranty_terms(line: OfferLine, offer: Offer) -> bool:
    """Return whether neither a device nor the offer states a warranty."""
    stated = line.article.warranty.strip() or line.support.strip() or offer.particulars.warranty.strip()
    return line.priced and line.article.machine and not stated


def check_orderability(offer: Offer) -> Iterator[Remark]:
    """Yield what must be stated before sending: the scope of a binding offer, and the products of a bid."""
    if offer.mode == "indication":
        return
    is_bid = offer.mode == "tender"
    for line in offer.lines:
        if not line.quantity or is_cable(line, offer):
            continue
        if line.article.of_class:
            yield item_remark("blocker" if is_bid else "note", _GENERIC_PRODUCT, line, kind="generic-product")
        elif line.goods and not (line.article.number or line.article.ean):
            yield item_remark("note", Text("{item}: the manufacturer part number or EAN is missing."), line)
        has_no_warranty = lacks_warranty_terms(line, offer)
        if has_no_warranty:
            yield item_remark("note" if is_bid else "blocker", _WARRANTY_MISSING, line, "warranty", "warranty-missing")
        if needs_confirmation(line, offer):
            # The tender says which accessories a bid must include.
            promises_warranty = line.needs_warranty and not has_no_warranty
            is_about_price = promises_warranty or line.is_estimate or is_at_list_price(line, offer)
            level: RemarkLevel = "note" if is_bid and not is_about_price else "blocker"
            yield _confirmation_request(level, line)


def _confirmation_request(level: RemarkLevel, line: OfferLine) -> Remark:
    """Say what the vendor confirms for a position."""
    things = [ACCESSORIES[accessory] for accessory in line.article.lacks]
    if line.needs_warranty:
        things.append(Text("the promised warranty"))
    if things:
        text = _UNCONFIRMED_SCOPE.filled(things=join_texts(things), item=row_name(line))
        return Remark(level, text, line.key, asks_confirmation=True, kind="unconfirmed-scope")
    if line.is_estimate:
        text = Text("Keep the estimate for accessories and warranty, or confirm that your prices include them.")
        return Remark(level, text, line.key, asks_confirmation=True, kind="unconfirmed-estimate")
    return Remark(level, _UNCONFIRMED_LIST_PRICES, line.key, asks_confirmation=True, kind="unconfirmed-list-price")


def check_seller_terms(offer: Offer) -> Iterator[Remark]:
    """Yield a note if a binding offer lacks the seller's address, payment terms or delivery time."""
    if offer.mode != "binding" or not offer.draft:
        return
    missing = [label for name, label in EXPECTED_TERMS.items() if not getattr(offer.particulars, name).strip()]
    if missing:
        yield Remark("note", Text("Missing in the terms and in the branding: {things}.", things=join_texts(missing)))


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
        text = Text("{item}: check that “{stated}” covers the promised warranty, “{promised}”.")
        if stated is not None and stated.contradicts(promised):
            text = Text(
                "{item}: “{stated}” is less than the promised warranty, “{promised}”. Add such a warranty to your "
                "parts, or change the terms."
            )
            if offer.mode != "indication" and (line.location, line.server) in with_billed_warranty:
                level = "blocker"
        text = text.filled(stated=line.article.warranty, promised=offer.particulars.warranty)
        yield item_remark(level, text, line, "warranty", "warranty-missing")


def check_array_support(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each storage system whose support the offer lists as not included."""
    text = Text("{item}: its support contract is not included. If your price covers it, fill in the item’s “Support”.")
    for line in offer.arrays_without_support:
        yield item_remark("note", text, line)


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
            text = Text("{item}: this is added to the quoted server. Ask the supplier whether it fits.")
            yield item_remark("note", text, line)


def check_repeated_accessories(terms: OfferTerms, lines: Sequence[OfferLine]) -> Iterator[Remark]:
    """Yield a note for each accessory that was added by hand although the catalogue's is billed with the server."""
    by_hand = {position.id: position.accessory for position in terms.positions if position.accessory}
    listed = {(line.location, line.server, line.article.provides) for line in lines if line.quantity}
    for line in lines:
        if line.key not in by_hand or not line.priced:
            continue
        if (line.location, line.server, by_hand[line.key]) in listed:
            text = Text("{item}: the offer already has this accessory from your price list. Remove one of them.")
            yield item_remark("note", text, line)
