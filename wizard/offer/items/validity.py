"""How long an offer is valid: the vendor's date, shortened by prices that expire earlier."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.items.lines import PricedLine
from wizard.offer.items.subscription_list import describe_end_briefly, subscription_warnings


@dataclass(frozen=True, slots=True)
class OfferValidity:
    """An offer's requested and effective validity dates, and the price that expires first."""

    requested: date
    until: date
    first_expiring: PricedLine | None
    """The position whose price expires first, if that is before the requested date."""


def offer_validity(offer: Offer, lines: Sequence[PricedLine], requested: date) -> OfferValidity:
    """Return the offer's validity, capped at the earliest unexpired price unless a reason is recorded."""
    expiries = [
        (priced.line.price_valid_until, priced)
        for priced in lines
        if priced.line.price_valid_until is not None and _limits_validity(priced, offer)
    ]
    expiry, first_to_expire = min(expiries, key=lambda pair: pair[0], default=(requested, None))
    if expiry >= requested:
        return OfferValidity(requested, requested, None)
    has_reason = bool(offer.project.offer.validity_reason.strip())
    return OfferValidity(requested, requested if has_reason else expiry, first_to_expire)


def _limits_validity(priced: PricedLine, offer: Offer) -> bool:
    line = priced.line
    if not line.priced or line.price_stale:
        return False
    if line.price_end_assumed:
        # A tender can bind the bidder for months, and that risk needs a decision.
        return offer.mode == "tender" and offer.project.offer.binding_until is not None
    # An example price has no supplier behind it.
    return priced.edit.valid_until is not None or not offer.has_example_price(line)


def describe_expired_prices(offer: Offer) -> Text | None:
    """Return how many of the vendor's prices have expired, and what to do."""
    if not offer.expired_lines:
        return None
    dated_in_offer = {edit.key for edit in offer.project.offer.edits if edit.valid_until is not None}
    if all(line.own or line.key in dated_in_offer for line in offer.expired_lines):
        # A price list would not replace a quoted or typed price.
        return Text("{n:price has|prices have} expired. Ask your supplier again.", n=len(offer.expired_lines))
    return Text(
        "{n:price has|prices have} expired. Import a new price list, or extend this one (prices --extend).",
        n=len(offer.expired_lines),
    )


def price_age_warnings(offer: Offer, *, with_advice: bool = True) -> Iterator[Text]:
    """Yield a warning for a draft with expired prices, and the month of example prices that are past their last day."""
    if not offer.draft:
        return
    examples = [line for line in offer.lines if offer.has_example_price(line) and line.price_valid_until]
    if (age := offer.price_age) is not None and age.is_old:
        yield age.warning
    elif examples and all(line.price_stale for line in examples) and offer.example_price_note:
        yield offer.example_price_note
    if expired := describe_expired_prices(offer):
        yield expired
    yield from subscription_warnings(offer) if with_advice else describe_end_briefly(offer)
