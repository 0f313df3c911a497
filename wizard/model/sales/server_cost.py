"""What one server costs the vendor, whether its price is typed, listed by part or quoted."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Final

from wizard.model.inputs.offer_terms import PricedPart
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_MAX_SHARE_WITHOUT_COST: Final = Decimal("0.1")
"""Beyond this share of the known costs, example prices would invent a cost, and with it a loss."""


@dataclass(frozen=True, slots=True)
class ServerCost:
    """The cost of one server."""

    known_net: Decimal = ZERO
    """What it costs at least."""
    net: Decimal | None = None
    """The cost with the estimated parts; None if too many parts have no cost."""
    is_complete: bool = False
    """Whether nothing of it is estimated or missing."""

    def describe_gap(self) -> Text | None:
        """Say what the cost lacks, if only some of it is known."""
        if self.is_complete or not (self.known_net or self.net):
            return None
        if self.net is None or self.net == self.known_net:
            return Text("costs at least {known:money}; some parts have no cost", known=self.known_net)
        return Text("{amount:money} of each server’s cost is estimated", amount=self.net - self.known_net)


def server_cost(parts: Sequence[PricedPart], accessories_net: Decimal = ZERO) -> ServerCost:
    """Add up the costs of a server's parts. A few parts without a cost count at their price.

    So does ``accessories_net``, the estimate for accessories and warranty, whatever its share: most lists have none.

    >>> chassis = PricedPart(part="chassis", count=1, unit_net=12_000, purchase_net=10_000)
    >>> server_cost([chassis, PricedPart(part="card", count=2, unit_net=500)]).net
    Decimal('11000.00')
    >>> server_cost([chassis, PricedPart(part="card", count=2, unit_net=501)]).net is None
    True
    """
    known = sum((part.count * part.purchase_net for part in parts if part.purchase_net is not None), ZERO)
    without_cost = [part for part in parts if part.purchase_net is None]
    at_price = sum((part.count * (part.unit_net or ZERO) for part in without_cost), ZERO)
    if len(without_cost) == len(parts) or at_price > known * _MAX_SHARE_WITHOUT_COST:
        return ServerCost(known)
    return ServerCost(known, known + at_price + accessories_net, is_complete=not (without_cost or accessories_net))
