"""Which prices of an offer are not yet the seller's own, as Prices and Documents report it."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.results.bill import ESTIMATE_PREFIX
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.editing.grid import GridRow, grid_rows
from wizard.offer.items.subscription_list import bundled_subscription_prices


def count_example_prices(rows: Sequence[GridRow], *, has_example_rate: bool) -> int:
    """Return how many prices are left to enter: one for each server type or other item, and one for the day rate."""
    count = sum(row.needs_price for row in rows)
    return count + 1 if has_example_rate else count


def describe_hardware_prices(offer: Offer) -> Text | None:
    """Say which hardware of an internal offer has example prices; None if all prices are the seller's."""
    examples = offer.example_items
    if examples.month is None:
        return None
    if not examples.is_mixed:
        return Text("Example prices from {day:month}", day=examples.month)
    if count := count_example_prices(grid_rows(offer), has_example_rate=False):
        text = Text("Example prices from {day:month} for {n:item|items}")
        return text.filled(n=count, day=examples.month)
    # A server's cables and options do not mark its row.
    return Text("Example prices from {day:month} for accessories", day=examples.month)


def describe_accessories(offer: Offer) -> Text:
    """Say what an internal offer charges for its servers' accessories and warranty."""
    lines = [line for line in offer.lines if line.counted and line.quantity]
    if not any(line.article.machine for line in lines):
        return Text("The offer has no new devices")
    estimates = [line for line in lines if ESTIMATE_PREFIX in line.key and not line.in_server_price]
    amount = sum((line.net for line in estimates), ZERO)
    if amount and not offer.at_cost:  # Without a selling price, an amount could be a cost.
        return Text("Estimated at {amount:money} {currency}", amount=amount, currency=offer.currency)
    if amount:
        return Text("Estimated")
    if any(line.article.lacks or line.needs_warranty for line in lines):
        return Text("No estimate is added")
    return Text("Included in the prices")


def describe_subscription_prices(offer: Offer) -> Text | None:
    """Say that an internal offer has no subscriptions, or bundled prices; None if all prices are the seller's."""
    if not any(line.group == "subscriptions" for line in offer.lines):
        return Text("The offer has no subscriptions")
    last_day = min((price.valid_until for price in bundled_subscription_prices(offer)), default=None)
    if last_day is None:
        return None
    if last_day < offer.valid_until:
        return Text("List prices, which end on {day:date}, before this offer", day=last_day)
    return Text("List prices, valid until {day:date}", day=last_day)
