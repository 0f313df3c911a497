"""Confirm a catalogue's price without copying it, and ask about the copies that releases up to 0.10.0 made."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.results.bill import BillLine
from wizard.model.results.line_keys import SPARES_SUFFIX, line_keys
from wizard.model.sales.offer import Offer, OfferLine, Remark
from wizard.model.sales.selling_price import selling_price
from wizard.model.values.money import is_same_converted_amount, to_cents
from wizard.model.values.text import Text
from wizard.offer.currency import in_offer_currency
from wizard.offer.items.position_edits import change_position, enter_value, position_terms
from wizard.offer.items.subscription_prices import bundled_price
from wizard.persistence.earlier_prices import earlier_list_prices


class MovedPrice(NamedTuple):
    """An item that is still sold at a former bundled price."""

    line: OfferLine
    typed_net: Decimal
    listed_net: Decimal


class _TypedPrice(NamedTuple):
    line: OfferLine
    net: Decimal

    @property
    def earlier_net(self) -> Decimal:
        return earlier_list_prices().prices[self.line.part]


def _sized_terms(offer: Offer, line: OfferLine) -> SizedEdit:
    terms = position_terms(offer.project, line)
    assert isinstance(terms, SizedEdit)
    return terms


def _bill_line(offer: Offer, line: OfferLine) -> BillLine:
    bill = offer.sized.bill
    return bill[list(line_keys(bill)).index(line.key.removesuffix(SPARES_SUFFIX))]


def _listed_net(offer: Offer, line: OfferLine) -> Decimal | None:
    """Return what a sized item of an internal offer would cost without a typed price, before its discount."""
    listed = _bill_line(offer, line)
    if listed.on_request:
        return None
    terms = _sized_terms(offer, line).model_copy(update={"unit_net": None})
    price = selling_price(
        terms, offer.project.offer, line.group, listed.list_net, listed.purchase_net, listed.usual_net
    )
    return price.listed_net


def confirm_list_prices(project: Project, offer: Offer, lines: Iterable[OfferLine], on: date) -> Project:
    """Record that some sized items of an internal offer hold at today's catalogue prices. No amount is set."""
    for line in lines:
        project = change_position(project, line, confirmed_net=_listed_net(offer, line), confirmed_on=on)
    return project


def moved_list_prices(offer: Offer) -> list[MovedPrice]:
    """Return the items of an internal draft whose typed price may be an old confirmation, and is no longer listed.

    Only the seller knows whether such an amount was confirmed or typed, so it stays until they decide.
    """
    if not offer.draft or not offer.project.offer.edits:
        return []
    typed = []
    for line in offer.lines:
        if line.part in earlier_list_prices().prices and line.priced and not line.in_server_price:
            typed_net = _sized_terms(offer, line).unit_net
            if typed_net:
                typed.append(_TypedPrice(line, typed_net))
    moved = []
    for price in typed:
        listed_net = _listed_net(offer, price.line)
        if not listed_net or is_same_converted_amount(price.net, listed_net):
            continue
        is_decided = _sized_terms(offer, price.line).confirms(listed_net)
        if not is_decided and _is_earlier_list_price(offer, price, typed):
            moved.append(MovedPrice(price.line, price.net, listed_net))
    return moved


def _is_earlier_list_price(offer: Offer, price: _TypedPrice, typed: Sequence[_TypedPrice]) -> bool:
    """Return whether a typed price is an earlier bundled one, in the offer's currency."""
    currency = earlier_list_prices().currency
    converted = in_offer_currency(offer, price.earlier_net, currency)
    if converted is not None and is_same_converted_amount(price.net, converted):
        return True
    bundled = bundled_price(price.line.part, _bill_line(offer, price.line).price_source)
    has_list_moved = bundled is None or bundled.net != price.earlier_net
    # The exchange rate may have changed as well. The old one then shows in the other prices of that day.
    return offer.currency != currency and has_list_moved and any(_have_one_rate(price, other) for other in typed)


def _have_one_rate(first: _TypedPrice, second: _TypedPrice) -> bool:
    """Return whether one exchange rate turns the earlier prices of two different parts into their typed ones."""
    if first.line.part == second.line.part or first.line.price_date != second.line.price_date:
        return False
    # The larger amount gives the more exact rate.
    small, large = sorted((first, second), key=lambda price: price.net)
    return is_same_converted_amount(small.net, to_cents(small.earlier_net * large.net / large.earlier_net))


def check_moved_list_prices(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each of those items. They must be confirmed before a binding offer is finalised."""
    text = Text("{item}: offered at {was:money}, but the list price is now {now:money}.")
    asks = offer.mode != "indication"
    for line, typed_net, listed_net in moved_list_prices(offer):
        note = text.filled(item=line.article.shorten(line.text), was=typed_net, now=listed_net)
        yield Remark("note", note, line.key, asks_confirmation=asks, kind="moved-list-price")


def use_list_prices(project: Project, offer: Offer, on: date) -> Project:
    """Delete those typed prices, so that the items follow the catalogue."""
    lines = [moved.line for moved in moved_list_prices(offer)]
    for line in lines:
        project = enter_value(project, line, "unit_net", None, on)
    return confirm_list_prices(project, offer, lines, on)


def keep_typed_prices(project: Project, offer: Offer, on: date) -> Project:
    """State that those typed prices hold. The seller is asked again only if the list moves again."""
    return confirm_list_prices(project, offer, [moved.line for moved in moved_list_prices(offer)], on)
