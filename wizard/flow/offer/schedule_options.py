"""Find the options of a price schedule whose price no longer matches the block of which they cost one unit."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.flow.offer.bid_blocks import bid_blocks
from wizard.model.sales.offer import Offer, Remark
from wizard.model.values.text import Text

_BUYER_UNITS: Final = ("piece", "month", "year", "node-month", "node-year")
"""The units that give different prices. Only the buyer's file says which one an option has."""


def check_schedule_options(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each outdated option of an internal draft. Only the tender tool can update its price."""
    entries = [entry for entry in offer.project.tender_schedule.entries if entry.unit_of is not None]
    if not entries or not offer.draft:
        return
    blocks = {block.key: block for block in bid_blocks(offer)}
    sources = {key: blocks.get(entry.unit_of or "") for entry in entries for key in entry.blocks}
    for item in offer.project.offer.positions:
        source = sources.get(item.id)
        # A price that was entered under Prices has a date, and no longer follows its block.
        if source is None or item.price_date is not None:
            continue
        current_prices = {source.unit_price(unit, offer.years) for unit in _BUYER_UNITS}
        if item.unit_net not in current_prices:
            text = Text("The option “{name}” still has its earlier unit price. Open the tender tool to update it.")
            yield Remark("note", text.filled(name=item.text), item.id, kind="outdated-option-price")
