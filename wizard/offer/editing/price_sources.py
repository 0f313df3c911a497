"""Which prices of an offer are not yet the seller's own, as Prices and Documents report it."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.labels.names import join_with_and
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.editing.grid import GridRow, grid_rows
from wizard.offer.items.subscription_list import bundled_subscription_prices
from wizard.offer.scope.services import example_rate_lines


def count_example_prices(rows: Sequence[GridRow], *, has_example_rate: bool) -> int:
    """Return how many prices are left to enter: one for each server type or other item, and one for the day rate."""
    count = sum(row.needs_price for row in rows)
    return count + 1 if has_example_rate else count


def describe_other_prices(offer: Offer) -> Text | None:
    """Say which prices of an internal offer are not the seller's; None if there is nothing left to enter."""
    rows = grid_rows(offer)
    examples = offer.example_items
    count = count_example_prices(rows, has_example_rate=bool(example_rate_lines(offer)))
    if count and examples.hardware and not examples.is_mixed:
        return Text("{n:example price|example prices}, not confirmed by a supplier", n=count)
    others = []
    if count:
        others.append(Text("example prices in {n:row|rows}", n=count))
    elif examples.hardware:  # A server's cables and options do not mark its row.
        others.append(Text("example prices for accessories"))
    if any(price.valid_until < offer.valid_until for price in bundled_subscription_prices(offer)):
        others.append(Text("the bundled Proxmox prices"))
    if not others:
        return None
    return Text("Yours, plus {others}", others=join_with_and(others))
