"""The selling price of a part: one rule for an offer's bill, totals, comparisons and calculations."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

from wizard.model.assessment import BillLine
from wizard.model.commercial import OfferTerms, PositionTerms, Pricing, SizedEdit
from wizard.model.money import to_cents
from wizard.model.text import Text

NO_EDIT = SizedEdit(key="-")
"""The edit that applies to an unedited position."""
SPARES_SUFFIX = "#spares"
"""Follows the key of a line in the key of its spares."""


@dataclass(frozen=True, slots=True)
class SellingPrice:
    """A unit selling price and its derivation. ``unit_net`` is None if no price is known."""

    unit_net: Decimal | None
    before_net: Decimal | None = None
    """Price before the position's discount, if it has one."""
    discount_percent: Decimal | None = None
    from_purchase: bool = False
    """Whether the price was derived from the purchase price."""


def line_keys(bill: Iterable[BillLine]) -> list[str]:
    """Return a key for each bill line that survives resizing: heading and part, numbered if repeated."""
    seen: Counter[str] = Counter()
    keys = []
    for line in bill:
        name = f"{line.group}/{line.part}"
        seen[name] += 1
        keys.append(line.key or (name if seen[name] == 1 else f"{name}#{seen[name]}"))
    return keys


def edited_lines(bill: Sequence[BillLine], terms: OfferTerms) -> list[tuple[BillLine, SizedEdit]]:
    """Return the lines of a bill that an offer edits, each with its edit."""
    edits = {edit.key: edit for edit in terms.edits}
    return [(line, edits[key]) for key, line in zip(line_keys(bill), bill, strict=True) if key in edits]


def sold_quantity(line: BillLine, edit: SizedEdit) -> Decimal:
    """Return how many of a line the total includes: none if it is removed, optional or an alternative."""
    if not edit.is_counted:
        return Decimal(0)
    return Decimal(line.quantity) if edit.quantity is None else edit.quantity


def quantity_edits(terms: OfferTerms) -> dict[str, Decimal | None]:
    """Return the sold quantity of each line for which an edit determines it."""
    return {edit.key: edit.quantity if edit.is_counted else Decimal(0) for edit in terms.edits if edit.changes_quantity}


def missing_subscriptions(bill: Sequence[BillLine], terms: OfferTerms) -> list[Text]:
    """Return a sentence for each subscription of which fewer are sold than the servers need."""
    text = Text(
        "{part}: the offer includes {sold:number} of {n}. Servers without a subscription get neither the enterprise "
        "repository nor support from Proxmox."
    )
    return [
        text.filled(part=line.text, sold=sold, n=line.quantity)
        for line, edit in edited_lines(bill, terms)
        if line.group == "subscriptions" and (sold := sold_quantity(line, edit)) < line.quantity
    ]


def surplus_quantity(line: BillLine, edit: SizedEdit) -> Decimal:
    """Return how many more parts of a hardware line are sold than the design installs."""
    return max(Decimal(0), sold_quantity(line, edit) - line.quantity) if line.per == "once" else Decimal(0)


def selling_price(
    position: PositionTerms,
    offer: OfferTerms,
    group: str,
    list_net: Decimal | None,
    purchase_net: Decimal | None,
    net: Decimal | None,
) -> SellingPrice:
    """Return the unit selling price.

    Parameters
    ----------
    position, offer
        The terms of the position, its heading and the whole offer; the most specific one applies.
    group
        The heading of the position.
    list_net, purchase_net, net
        The catalogue prices in the offer's currency; ``net`` applies unless the terms override it.
    """
    list_net = list_net if position.list_net is None else position.list_net
    purchase_net = purchase_net if position.purchase_net is None else position.purchase_net
    base_price = _undiscounted_price(position, offer, group, purchase_net, net)
    if position.discount_percent is None:
        return base_price
    before = base_price.unit_net if position.unit_net is not None or list_net is None else list_net
    if before is None:
        return base_price
    from_purchase = base_price.from_purchase and before is base_price.unit_net
    discounted = to_cents(before * (100 - position.discount_percent) / 100)
    return SellingPrice(discounted, before, position.discount_percent, from_purchase)


def _undiscounted_price(
    position: PositionTerms, offer: OfferTerms, group: str, purchase: Decimal | None, net: Decimal | None
) -> SellingPrice:
    if position.unit_net is not None:
        return SellingPrice(position.unit_net)
    heading = next((terms for terms in offer.groups if terms.group == group), None)
    for pricing in (position, heading, offer):
        factor = None if pricing is None else markup_ratio(pricing)
        if purchase is not None and factor is not None:
            return SellingPrice(to_cents(purchase * factor[0] / factor[1]), from_purchase=True)
    return SellingPrice(net)


def markup_ratio(pricing: Pricing) -> tuple[Decimal, Decimal] | None:
    """Return the ratio of selling to purchase price as (numerator, denominator), or None if unspecified."""
    if pricing.markup_percent is not None:
        return 100 + pricing.markup_percent, Decimal(100)
    if pricing.margin_percent is not None:
        return Decimal(100), 100 - pricing.margin_percent
    return None
