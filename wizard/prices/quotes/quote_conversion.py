"""Turn the prices that a quote states into net prices in the offer's currency."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from wizard.model.parts.server_quote import adds_up
from wizard.model.values.money import ZERO, to_cents
from wizard.prices.quotes.supplier_quote import QuoteBlock


def without_tax(blocks: Sequence[QuoteBlock], percent: Decimal) -> list[QuoteBlock]:
    """Take included tax off the prices, and off the total if that is their sum."""
    divisor = 1 + percent / 100
    counted = [block.server.quote for block in blocks if not block.server.quote.is_optional]
    gross = sum(((quote.unit_net or ZERO) * quote.count for quote in counted), ZERO)
    total = blocks[0].server.quote.quote_net
    if total is not None and adds_up(gross, total, sum(quote.count for quote in counted)):
        total = to_cents(total / divisor)
    net_blocks = []
    for block in blocks:
        price = block.server.quote.unit_net
        net_blocks.append(block.changed(unit_net=price and to_cents(price / divisor), quote_net=total))
    return net_blocks


def converted(block: QuoteBlock, rates: Mapping[str, Decimal]) -> QuoteBlock:
    """Return a block at the rate of its currency; as it is if there is none."""
    quote = block.server.quote
    rate = rates.get(quote.currency or "")
    if rate is None or quote.unit_net is None:
        return block
    return block.changed(unit_net=to_cents(quote.unit_net * rate), currency=None)
