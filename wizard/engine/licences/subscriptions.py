"""Choose the Proxmox subscription of a machine. It is sold per processor socket, or per installation."""

from __future__ import annotations

from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Catalogue, Subscription


def cheapest_covering_subscription(catalogue: Catalogue, product: str, level: str, sockets: int) -> Subscription | None:
    """Return the cheapest subscription of a level that covers the sockets of a machine."""
    fitting = [
        subscription
        for subscription in catalogue.subscriptions
        if subscription.product == product
        and subscription.level == level
        and (subscription.per != "socket" or subscription.sockets >= sockets)
    ]
    return min(fitting, key=lambda subscription: (subscription.cents, subscription.id), default=None)


def cheapest_subscription(context: Context, product: str, sockets: int = 1) -> Subscription | None:
    """Return the cheapest subscription of the chosen level that covers the sockets of a machine."""
    return cheapest_covering_subscription(context.catalogue, product, context.answers.subscription_of(product), sockets)
