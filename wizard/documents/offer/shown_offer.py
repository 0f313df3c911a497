"""The form of an offer that its documents and workbooks print."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import filterfalse

from wizard.documents.offer.editions import Edition
from wizard.documents.offer.supplier_request import supplier_request
from wizard.documents.package_price import apply_package_price
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.text import Language


def shown_offer(offer: Offer, language: Language, edition: Edition) -> Offer:
    """Return an offer with its package price or as a request to a supplier, and without its removed items."""
    offer = without_empty_items(offer)
    shown = supplier_request(offer, language) if edition == "request" else apply_package_price(offer)
    if offer.mode == "tender":  # The list of changes has the removed items, but a bid has no such list.
        return shown
    return _without_removed_items(shown)


def _without_removed_items(offer: Offer) -> Offer:
    """Return an offer without the lines that only hold the item numbers of an earlier revision."""
    return _without_lines(offer, lambda line: line.dropped)


def without_empty_items(offer: Offer) -> Offer:
    """Return a customer's offer without the items whose quantity follows something that the design does not have."""
    if offer.view == "internal":
        return offer
    return _without_lines(offer, lambda line: line.counts_nothing)


def _without_lines(offer: Offer, is_left_out: Callable[[OfferLine], bool]) -> Offer:
    if not any(map(is_left_out, offer.lines)):
        return offer
    groups = (replace(group, lines=tuple(filterfalse(is_left_out, group.lines))) for group in offer.groups)
    return replace(offer, groups=tuple(group for group in groups if group.lines))
