"""When the yearly items of an accepted revision fall due again, from its positions alone."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from datetime import date
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.inputs.held_subscriptions import Held, HeldContract, anniversary
from wizard.model.inputs.offer_terms import SentOffer, SentPosition
from wizard.model.results.line_keys import base_key
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.units import MONTHS_PER_YEAR

_RENEWED_DAY: Final = re.compile(r"#(\d{8})$")
"""The key of a renewal ends with the day that it renews."""


class DueAmount(NamedTuple):
    """What the customer paid for one year of the items that are due on a day."""

    due: date
    is_assumed: bool
    net: Decimal | None
    """After all discounts; None if the revision left these items alone."""


def due_amounts(sent: SentOffer, held: Held, generated_keys: Collection[str], *, keeps_held: bool) -> list[DueAmount]:
    """Return the days that the follow-up of a revision would have.

    Parameters
    ----------
    sent
        It needs only its yearly positions.
    held
        What the customer had before, with the decisions of the revision.
    generated_keys
        The custom items that the program has added. They are not renewed.
    keeps_held
        Whether the customer's servers stay, so that the subscriptions that were left alone still fall due.
    """
    positions = [position for position in sent.positions if position.counted and position.per == "year"]
    undiscounted = sum((position.net for position in positions), ZERO)
    paid_share = sent.per_year_net / undiscounted if undiscounted else Decimal(1)
    amounts: dict[tuple[date, bool], Decimal] = {}
    for position in positions:
        if position.key not in generated_keys and position.quantity:
            for due, is_assumed, share in _due_shares(position, sent, held):
                amounts[due, is_assumed] = amounts.get((due, is_assumed), ZERO) + position.net * share * paid_share
    found = [DueAmount(due, is_assumed, to_cents(net)) for (due, is_assumed), net in amounts.items()]
    rows = held.rows if keeps_held else held.contracts
    found += dict.fromkeys(DueAmount(row.due, row.assumed, None) for row in rows if row.due and not row.renew)
    return found


def _due_shares(position: SentPosition, sent: SentOffer, held: Held) -> Iterator[tuple[date, bool, Decimal]]:
    """Yield each day of a position, whether it is assumed, and the share of the position that is due then."""
    if (match := _RENEWED_DAY.search(base_key(position.key))) is not None:
        renewed = date.fromisoformat(match[1])
        is_assumed = renewed < sent.date or any(row.assumed for row in held.rows if row.due == renewed)
        yield anniversary(renewed, sent.years), is_assumed, Decimal(1)
        return
    rest = Decimal(1)
    for contract in held.contracts:
        if contract.key == position.key and contract.renew and contract.due is not None:
            share = min(rest, _yearly_quantity(contract) / position.quantity)
            rest -= share
            yield anniversary(contract.due, sent.years), contract.assumed, share
    if rest:
        yield anniversary(sent.date, sent.years), True, rest


def _yearly_quantity(contract: HeldContract) -> Decimal:
    return contract.quantity * (MONTHS_PER_YEAR if contract.per == "month" else 1)
