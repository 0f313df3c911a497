"""What an offer says about the prices that come from the example catalogue."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

_CONSIDERABLE_SHARE = Decimal("0.2")
"""Of the largest month's amount. One old cable must not date all prices."""


class PriceAge(NamedTuple):
    """From which month the example prices of an offer's hardware are, and whether that is long ago."""

    month: date
    is_old: bool

    @property
    def label(self) -> Text:
        """The words beside a total."""
        return Text("example prices of {day:month}", day=self.month)

    @property
    def warning(self) -> Text:
        """The sentence for old prices."""
        text = Text("The example prices of {day:month} are old, and may have changed considerably.")
        return text.filled(day=self.month)


class ExampleItems(NamedTuple):
    """The date and the amount of each example price of an offer."""

    hardware: Sequence[tuple[date, Decimal]]
    hardware_count: int
    """The number of all hardware items, also those with the vendor's own price."""
    subscriptions: Sequence[tuple[date, Decimal]]
    has_example_rate: bool = False
    """Whether services are sold at our example day rate."""
    has_own_subscriptions: bool = False
    """Whether other subscriptions have the vendor's prices."""
    are_all_recurring: bool = False
    """Whether the example prices among ``hardware`` are only those of rented space or yearly licences."""
    stated_month: date | None = None
    """The month of the hardware's prices, if it was found before a package price hid their amounts."""

    @property
    def month(self) -> date | None:
        """The month of the hardware's example prices, if it has any."""
        return (self.stated_month or _main_month(self.hardware)) if self.hardware else None

    @property
    def is_mixed(self) -> bool:
        """Whether only some of the hardware has example prices."""
        return 0 < len(self.hardware) < self.hardware_count

    @property
    def needs_marks(self) -> bool:
        """Whether example prices stand beside hardware prices of the vendor's, so that each must be marked."""
        has_own_hardware = len(self.hardware) < self.hardware_count
        return has_own_hardware and (bool(self.hardware) or self.has_example_rate)

    def age(self, on: date, fresh_months: int | None) -> PriceAge | None:
        """Return the age of the hardware's prices on a day; None if none is an example."""
        month = self.month
        if month is None:
            return None
        months = (on.year - month.year) * MONTHS_PER_YEAR + on.month - month.month
        return PriceAge(month, is_old=fresh_months is not None and months > fresh_months)


def describe_example_prices(items: ExampleItems, mark: str = "") -> Text | None:
    """Say which hardware, services and subscriptions have example prices; ``mark`` is the sign that the items have."""
    sentences = []
    if items.hardware:
        text = Text("Hardware prices are indicative ({day:month}) and not confirmed by a supplier.")
        if mark:
            text = Text("Hardware prices marked {mark} are indicative ({day:month}) and not confirmed by a supplier.")
        elif items.are_all_recurring:
            text = Text("Some recurring prices are indicative ({day:month}) and not confirmed by a supplier.")
        elif items.is_mixed:
            text = Text("Some hardware prices are indicative ({day:month}) and not confirmed by a supplier.")
        sentences.append(text.filled(mark=mark, day=items.month))
    if items.has_example_rate and mark:
        sentences.append(Text("Services marked {mark} are at an indicative day rate.", mark=mark))
    elif items.has_example_rate:
        sentences.append(Text("Services are at an indicative day rate."))
    if items.subscriptions:
        text = Text("Subscriptions are at {day:month} list prices.")
        if items.has_own_subscriptions:
            text = Text("Some subscriptions are at {day:month} list prices.")
        sentences.append(text.filled(day=_main_month(items.subscriptions)))
    return join_texts(sentences, " ") if sentences else None


def _main_month(prices: Sequence[tuple[date, Decimal]]) -> date:
    """Return the earliest month that has a considerable share of the amount. A revision seldom changes it."""
    amounts = defaultdict[date, Decimal](Decimal)
    for day, amount in prices:
        amounts[day.replace(day=1)] += amount
    largest = max(amounts.values())
    return min(month for month, amount in amounts.items() if amount >= min(largest, largest * _CONSIDERABLE_SHARE))
