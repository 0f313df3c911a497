"""Price the options of a buyer's price schedule that cost one unit of a block, such as one further node."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.model.inputs.answers import validated_copy
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.inputs.price_schedule import ScheduleEntry
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.items.bid_blocks import BidBlock, bid_blocks
from wizard.offer.items.position_edits import replace_offer_lists

_UNITS_SOLD_AS_PIECE: Final = ("piece", "node-month", "node-year")


def with_current_options(project: Project, offer: Offer) -> Project:
    """Return the project with each such option at the price of its block in an offer; the same object if all are."""
    entries = {key: entry for entry in project.tender_schedule.entries if entry.unit_of for key in entry.blocks}
    if not entries:
        return project
    blocks = {block.key: block for block in bid_blocks(offer)}
    items = []
    for item in project.offer.positions:
        entry = entries.get(item.id)
        source = None if entry is None else blocks.get(entry.unit_of or "")
        # A price that was entered under Prices has a date, and no longer follows its block.
        if entry is not None and source is not None and item.price_date is None:
            price = _option_price(entry, item, source, offer.years)
            if price != item.unit_net:
                item = validated_copy(item, unit_net=price)
        items.append(item)
    if tuple(items) == project.offer.positions:
        return project
    return replace_offer_lists(project, positions=tuple(items))


def _option_price(entry: ScheduleEntry, item: OwnPosition, source: BidBlock, bid_years: int) -> Decimal:
    years = bid_years if entry.unit_months is None else Fraction(entry.unit_months, MONTHS_PER_YEAR)
    if entry.unit is not None or item.unit != "piece":
        return source.unit_price(entry.unit or item.unit, years)
    # Release 0.10.0 stored no unit. These differ by whole factors, so the stored price shows which one it was.
    prices = [source.unit_price(unit, years) for unit in _UNITS_SOLD_AS_PIECE]
    stored = item.unit_net or Decimal(0)
    return min(prices, key=lambda price: abs(price - stored) / ((price + stored) or 1))
