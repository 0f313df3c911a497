"""The subscriptions that the customer has. A key and a server ID are a password, so neither has a field."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from operator import not_
from typing import Annotated, Final, Literal

from pydantic import Field

from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS, SubscriptionLevel
from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

SubscriptionProduct = Literal["pve", "pbs", "pmg"]
PRODUCT_NAMES: Final[dict[SubscriptionProduct, str]] = {
    "pve": "Proxmox VE",
    "pbs": "Proxmox Backup Server",
    "pmg": "Proxmox Mail Gateway",
}
RENEWAL_RULE: Final = "subscription.renewal_days"
_MAX_YEARS_AWAY: Final = 10
"""A due date beyond this is a slip of the keyboard."""


class HeldSubscriptions(InputModel):
    """Equal subscriptions with one due date."""

    product: SubscriptionProduct = "pve"
    """Proxmox VE (``pve``), Backup Server (``pbs``) or Mail Gateway (``pmg``)."""
    level: SubscriptionLevel
    """Subscription level."""
    sockets: Annotated[int, Field(ge=1, le=8)] = 1
    """The sockets that each key of Proxmox VE is paid for."""
    count: Annotated[int, Field(ge=1, le=100_000)]
    """Number of keys: one for each node, backup server or mail gateway."""
    due: Annotated[date, Field(ge=date(2000, 1, 1), le=date(2200, 1, 1))] | None = None
    """The first unpaid day. Without it, nothing is renewed."""
    assumed: bool = Field(default=False, exclude_if=not_)
    """Whether the due date is only assumed."""
    renew: bool | None = None
    """Whether the offer renews them. Default: true if they are overdue, or due within rule
    ``subscription.renewal_days``. The program stores its decision, so that a saved draft keeps its total."""

    @property
    def name(self) -> Text:
        """The product and its level, for Proxmox VE with the sockets."""
        name = f"{PRODUCT_NAMES[self.product]} {self.level.capitalize()}"
        if self.product != "pve":
            return Text("{name}", name=name)
        return Text("{name}, {n:socket|sockets}", name=name, n=self.sockets)

    def is_due(self, on: date, rules: Rulebook) -> bool:
        """Return whether they are overdue, or due soon enough to be renewed."""
        return self.due is not None and (self.due - on).days <= rules.whole(RENEWAL_RULE)


class SoldWith(InputModel):
    """The offer with which the current setup was sold."""

    number: Name
    """Its number."""
    revision: Name
    """The letter of its revision."""
    paid: dict[Name, Annotated[int, Field(ge=0)]] = Field(default_factory=dict, max_length=1000, exclude_if=not_)
    """Its yearly items that still run, other than Proxmox's subscriptions: the quantity by the part's ID."""


def anniversary(day: date, years: int) -> date:
    """Return the first unpaid day of a term that starts on a day. In a common year, 1 March stands for 29 February.

    Examples
    --------
    >>> [str(anniversary(date(2028, 2, 29), years)) for years in (1, 4)]
    ['2029-03-01', '2032-02-29']
    """
    return date(day.year + years, day.month, 1) + timedelta(days=day.day - 1)


def describe_implausible_due_date(due: date, on: date) -> Text | None:
    """Return a message if a due date lies so far from today that it must be a mistake."""
    if anniversary(on, -_MAX_YEARS_AWAY) <= due <= anniversary(on, _MAX_YEARS_AWAY):
        return None
    return Text("{day} is more than {n:year|years} away. Check the year.", day=due, n=_MAX_YEARS_AWAY)


def decide_renewals(
    rows: Sequence[HeldSubscriptions], on: date, rules: Rulebook, *, renews_any: bool = False
) -> tuple[HeldSubscriptions, ...]:
    """Return the rows, each with its ``renew``. With ``renews_any``, the earliest are renewed if no other is."""
    decided = []
    for row in rows:
        renew = row.is_due(on, rules) if row.renew is None else row.renew
        decided.append(row if row.due is None or renew == row.renew else row.model_copy(update={"renew": renew}))
    dates = [row.due for row in decided if row.due is not None]
    if not renews_any or not dates or any(row.renew and row.due for row in decided):
        return tuple(decided)
    earliest = min(dates)
    return tuple(row.model_copy(update={"renew": True}) if row.due == earliest else row for row in decided)


def count_keys(rows: Sequence[HeldSubscriptions], product: SubscriptionProduct) -> int:
    """Return how many keys of a product the customer has."""
    return sum(row.count for row in rows if row.product == product)


def level_of_nodes(rows: Sequence[HeldSubscriptions]) -> SubscriptionLevel | None:
    """Return the level that added nodes need. If clusters differ, that is the highest, so that none is left short."""
    return max((row.level for row in rows if row.product == "pve"), key=SUBSCRIPTION_LEVELS.index, default=None)
