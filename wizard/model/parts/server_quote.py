"""A supplier's quote: its servers, each with one price and its contents, and its other items."""

from __future__ import annotations

import datetime
from dataclasses import dataclass, field
from decimal import Decimal

from wizard.model.parts.catalogue import ServerContent
from wizard.model.parts.stated_terms import Doubt, StatedTerms
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class ServerQuote:
    """A block of a quote as it was read or typed: a server with ``contents`` per piece, or an item without any."""

    name: str = ""
    number: str = ""
    count: int = 1
    contents: tuple[ServerContent, ...] = ()
    unit_net: Decimal | None = None
    """The quoted price of one server."""
    is_selling_price: bool = False
    """Whether the customer pays ``unit_net``; otherwise it is a purchase price."""
    markup_percent: Decimal | None = None
    currency: str | None = None
    valid_until: datetime.date | None = None
    warranty: str = ""
    source: str = ""
    notes: tuple[Text, ...] = ()
    """What to check about the price."""
    is_optional: bool = False
    """Whether the block is an option or an alternative, which the quote's total leaves out."""
    quote_net: Decimal | None = None
    """The net total that the whole quote states."""
    further_terms: tuple[str, ...] = ()
    """Sentences outside the items that name a discount or a charge. The total may not include it."""
    doubts: tuple[Doubt, ...] = ()
    """What the user has to settle about all prices of the file."""
    row: int = 0
    """The place of the block's first row among the items of its file."""
    stated: StatedTerms = field(default_factory=StatedTerms, compare=False, repr=False)
    """What the file says about all its prices."""


def adds_up(amount: Decimal, total: Decimal | None, pieces: int) -> bool:
    """Return whether an amount is a stated total, except for the rounding of each piece's price to a cent."""
    return total is not None and abs(amount - total) <= Decimal("0.01") * pieces
