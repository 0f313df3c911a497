"""The form of an offer that its documents and workbooks print."""

from __future__ import annotations

from dataclasses import replace

from wizard.documents.offer.editions import Edition
from wizard.documents.offer.supplier_request import supplier_request
from wizard.documents.package_price import apply_package_price
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language


def shown_offer(offer: Offer, language: Language, edition: Edition) -> Offer:
    """Return an offer with its package price or as a request to a supplier, and without its removed items."""
    shown = supplier_request(offer, language) if edition == "request" else apply_package_price(offer)
    if offer.mode == "tender":  # The list of changes has the removed items, but a bid has no such list.
        return shown
    return _without_removed_items(shown)


def _without_removed_items(offer: Offer) -> Offer:
    """Return an offer without the lines that only hold the item numbers of an earlier revision."""
    if not any(line.dropped for line in offer.lines):
        return offer
    groups = (replace(group, lines=tuple(line for line in group.lines if not line.dropped)) for group in offer.groups)
    return replace(offer, groups=tuple(group for group in groups if group.lines))
