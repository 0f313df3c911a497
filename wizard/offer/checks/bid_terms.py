"""The terms that a tender prescribes, and that the window asks for before a bid is sent."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text

BID_TERMS: Final = ("offer.binding_until", "budget.subscription_years", "offer.warranty")


def check_binding_date(offer: Offer) -> Iterator[Text]:
    """Yield why the window does not send a bid whose date is missing or past."""
    day = offer.project.offer.binding_until
    if offer.mode == "tender" and offer.draft and (day is None or day < offer.date):
        yield Text("Enter the date from the tender documents under “Bid valid until”.")
