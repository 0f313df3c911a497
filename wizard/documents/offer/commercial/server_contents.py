"""The contents of a quoted server, as the documents list them."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.parts.warranty import parse_warranty
from wizard.model.sales.offer import Offer, OfferLine


def printed_contents(line: OfferLine, offer: Offer) -> list[str]:
    """Return the contents, without a supplier's warranty that is shorter than the bid's or the item's own."""
    left_out = list(shorter_warranties(line, offer)) if offer.mode == "tender" or line.article.warranty else []
    return [row for row in line.article.contents if row not in left_out]


def shorter_warranties(line: OfferLine, offer: Offer) -> Iterator[str]:
    """Yield the contents of a quoted server that name less service than the offer promises."""
    promised = parse_warranty(line.article.warranty.strip() or offer.particulars.warranty)
    if promised is None:
        return
    for row in line.article.contents:
        stated = parse_warranty(row)
        # A period without a service may be that of a licence.
        if stated is not None and stated.services and stated.contradicts(promised):
            yield row
