"""The rows of a returned request that we did not ask for, and the items of an earlier answer that they replace."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Final, NamedTuple
from zlib import crc32

from wizard.model.inputs.offer_terms import OFFER_HEADINGS, OfferTerms, OwnPosition
from wizard.prices.reading.request_reading import ReturnedItem
from wizard.prices.requests.request_matching import RequestMatch

_ID_PREFIX: Final = "request-{heading}-"
"""Marks an item as a supplier's, with the heading that it came with. The seller's own items have other ids."""


class ExtraItem(NamedTuple):
    """A row that can become an additional item."""

    id: str
    """The id of that item. It follows from the supplier's text, so that the next answer finds the item again."""
    quoted: ReturnedItem
    is_added: bool
    """Whether the supplier added the row. Otherwise it prices something that the design does not have."""
    earlier: OwnPosition | None

    @property
    def can_be_offered(self) -> bool:
        return self.quoted.price is not None and self.quoted.price > 0

    @property
    def starts_offered(self) -> bool:
        is_required = self.is_added and not self.quoted.is_optional
        return self.can_be_offered and (is_required or self.earlier is not None)


def extra_items(terms: OfferTerms, match: RequestMatch, added: Sequence[ReturnedItem]) -> list[ExtraItem]:
    """Return the rows that the supplier added, and then those that match no item."""
    prefix = _ID_PREFIX.format(heading=_answered_headings(match)[0])
    positions = {position.id: position for position in terms.positions}
    repeats = Counter[int]()
    extras = []
    for item in (*added, *match.unmatched):
        checksum = crc32(item.name.casefold().encode())
        repeats[checksum] += 1
        item_id = f"{prefix}{checksum:08x}-{repeats[checksum]}"
        extras.append(ExtraItem(item_id, item, item in added, positions.get(item_id)))
    return extras


def leaving_items(terms: OfferTerms, match: RequestMatch, extras: Sequence[ExtraItem]) -> list[OwnPosition]:
    """Return what came with an earlier answer for the same hardware, and is missing from this one."""
    prefixes = tuple(_ID_PREFIX.format(heading=heading) for heading in _answered_headings(match))
    repeated = {extra.id for extra in extras}
    repeated.update(item.row.key for item in match.items if item.quoted is not None)
    return [item for item in terms.positions if item.id.startswith(prefixes) and item.id not in repeated]


def _answered_headings(match: RequestMatch) -> list[str]:
    """Return the headings whose main item has a price. A late price for one part replaces no earlier answer."""
    answered = {block.bill.heading for block in match.blocks if block.items[0].price is not None}
    return [heading for heading in OFFER_HEADINGS if heading in answered] or ["other"]
