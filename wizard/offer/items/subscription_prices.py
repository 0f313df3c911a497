"""Proxmox publishes one price for each product and level. Those for several sockets and the costs follow from it."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Any, Final

from wizard.model.parts.catalogue import Catalogue, Price, Subscription
from wizard.model.values.money import to_cents
from wizard.persistence.catalogues import bundled_catalogue

LIST_VALID_DAYS: Final = 365
"""Proxmox revises its price list once a year, in January."""
_SHARED_FIELDS: Final = ("source", "date", "valid_until", "end_assumed", "confidence", "indicative", "currency")


def listed_subscriptions(catalogue: Catalogue) -> tuple[Subscription, ...]:
    """Return the subscriptions that have a list price of their own, unlike those for several sockets."""
    return tuple(part for part in catalogue.subscriptions if base_subscription(catalogue, part) is part)


def base_subscription(catalogue: Catalogue, part: Subscription) -> Subscription:
    """Return the subscription of the same product and level for one socket, or else the given one."""
    if part.per != "socket" or part.sockets == 1:
        return part
    kind = (part.product, part.level, part.per, 1)
    same_kind = (other for other in catalogue.subscriptions if _kind_of(other) == kind)
    return next(same_kind, part)


def _kind_of(part: Subscription) -> tuple[str, str, str, int]:
    return part.product, part.level, part.per, part.sockets


def list_amount(price: Price) -> Decimal:
    """Return a subscription's list price, which is its selling price unless it states another."""
    return price.list_net or price.net


def bundled_price(part_id: str, source: str) -> Price | None:
    """Return the bundled price of a part, unless the vendor's own list has replaced it."""
    bundled = bundled_catalogue().parts.get(part_id)
    if bundled is None or bundled.price.source != source:
        return None
    return bundled.price


def follows_base(catalogue: Catalogue, part: Subscription) -> bool:
    """Return whether a price for several sockets follows that for one, because nobody has entered another."""
    base = base_subscription(catalogue, part)
    if base is part:
        return False
    if bundled_price(part.id, part.price.source) is not None:
        return True
    has_same_currency = catalogue.currency_of(part.price) == catalogue.currency_of(base.price)
    return has_same_currency and part.price.net == part.sockets * base.price.net


def following_prices(catalogue: Catalogue, base: Subscription, new: Price) -> Iterator[tuple[Subscription, Price]]:
    """Yield the subscriptions for several sockets with the prices that follow from a new one for ``base``."""
    for part in catalogue.subscriptions:
        if base_subscription(catalogue, part).id != base.id or not follows_base(catalogue, part):
            continue
        changes: dict[str, Any] = {name: getattr(new, name) for name in _SHARED_FIELDS}
        changes |= {"net": part.sockets * new.net, "list_net": _times(part.sockets, new.list_net)}
        yield part, part.price.model_copy(update=changes | _following_cost(part, base.price, new))


def _following_cost(part: Subscription, old: Price, new: Price) -> dict[str, Any]:
    own = part.price
    has_same_discount = own.discount_percent is not None and own.discount_percent == old.discount_percent
    cost_follows = has_same_discount or own.purchase_net in (None, _times(part.sockets, old.purchase_net))
    discount = new.discount_percent if cost_follows else own.discount_percent
    if discount is not None:
        cost = discounted(part.sockets * list_amount(new), discount)
        return {"discount_percent": discount, "purchase_net": cost}
    if cost_follows:
        return {"discount_percent": None, "purchase_net": _times(part.sockets, new.purchase_net)}
    return {}


def discounted(list_net: Decimal, percent: Decimal) -> Decimal:
    """Return a list price less a discount."""
    return to_cents(list_net * (100 - percent) / 100)


def _times(sockets: int, amount: Decimal | None) -> Decimal | None:
    return None if amount is None else sockets * amount
