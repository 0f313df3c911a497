"""Prices that may bind the seller to a loss: an ended subscription list, our example day rate, and old costs.

A binding offer or a bid is finalised only once they are confirmed; see ``open_points.py``.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.model.inputs.offer_terms import PositionTerms, ServerPrice
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import DEFAULT_PRICE_VALID_DAYS
from wizard.model.sales.offer import Offer, OfferLine, Remark
from wizard.model.sales.priced_servers import find_builds, price_servers
from wizard.model.sales.selling_price import line_edits
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.checks.order_checks import price_row_name
from wizard.offer.items.list_prices import check_moved_list_prices
from wizard.offer.items.position_edits import change_position, replace_offer_lists
from wizard.offer.items.subscription_list import ListedLine, bundled_subscription_lines
from wizard.offer.scope.services import example_rate_lines, proposed_day_rate, with_day_rate


class _OpenEndedCost(NamedTuple):
    """A cost that was entered or loaded in the offer without a last day."""

    line: OfferLine
    terms: PositionTerms | ServerPrice

    def is_old(self, on: date) -> bool:
        """Return whether it is known to be older than prices usually last."""
        day = self.terms.price_date
        return day is not None and (on - day).days > DEFAULT_PRICE_VALID_DAYS


def check_doubtful_prices(offer: Offer) -> Iterator[Remark]:
    """Yield a remark for each doubtful price of an internal draft. None of them names a cost's amount."""
    if not offer.draft or offer.self_assessment:
        return
    is_binding = offer.mode != "indication"
    if services := example_rate_lines(offer):
        text = Text("The services cost {amount:money} {currency} at our example day rate of {rate:money}.")
        text = text.filled(amount=_amount(services, offer), currency=offer.currency)
        text = text.filled(rate=proposed_day_rate(offer.project))
        if not is_binding:
            text = Text("{text} Enter yours in the offer, under Prices.", text=text)
        yield Remark("note", text, asks_confirmation=is_binding, kind="doubtful-price", subject="day-rate")
    yield from check_moved_list_prices(offer)
    if not is_binding:
        return
    if ended := _unconfirmed_subscriptions(offer):
        text = Text(
            "The subscriptions cost {amount:money} {currency} at Proxmox’s list prices, which ended on {day:date}.",
            amount=_amount([listed.line for listed in ended], offer),
            currency=offer.currency,
            day=min(listed.price.valid_until for listed in ended),
        )
        was_confirmed = not any(offer.has_example_price(listed.line) for listed in ended)
        yield Remark("note" if was_confirmed else "blocker", text, kind="ended-list-price", subject="subscriptions")
    for cost in _open_ended_costs(offer):
        item = price_row_name(cost.line)
        if cost.terms.price_date is None:
            text = Text("{item}: the supplier’s price has no date. Check that it still holds.", item=item)
            yield Remark("note", text, cost.line.key, kind="undated-cost")
        elif cost.is_old(offer.date):
            text = Text("{item}: the supplier’s price dates from {day:date} and may no longer hold.")
            text = text.filled(item=item, day=cost.terms.price_date)
            yield Remark("note", text, cost.line.key, asks_confirmation=True, kind="doubtful-price")


def _amount(lines: list[OfferLine], offer: Offer) -> Decimal:
    """Return the lines' amount over the term, before any discount on the whole offer."""
    amount = ZERO
    for line in lines:
        amount += line.net * offer.years if line.per == "year" else line.net
    return amount


def _unconfirmed_subscriptions(offer: Offer) -> list[ListedLine]:
    """Return the lines at an ended list price. Only a price that was typed after that end counts as checked."""
    unconfirmed = []
    for listed in bundled_subscription_lines(offer):
        last_day = listed.price.valid_until
        is_confirmed = listed.entered_on is not None and listed.entered_on > last_day
        if listed.line.priced and last_day < offer.date and not is_confirmed:
            unconfirmed.append(listed)
    return unconfirmed


def _open_ended_costs(offer: Offer) -> Iterator[_OpenEndedCost]:
    terms = offer.project.offer
    bill = offer.sized.bill
    stated: dict[str, PositionTerms | ServerPrice] = {position.id: position for position in terms.positions}
    stated.update(line_edits(bill, terms))
    if terms.server_prices:
        for server in price_servers(find_builds(bill, terms), terms):
            if server.source in terms.server_prices and server.source.purchase_net is not None:
                for key in server.build.lines:  # The cost of the whole server replaces those of its parts.
                    stated.pop(key, None)
                stated[server.build.key] = server.source
    for line in offer.lines:
        entry = stated.get(line.key)
        if entry is None or not (entry.purchase_net and line.quantity):
            continue
        last_day = line.price_valid_until if isinstance(entry, ServerPrice) else entry.valid_until
        if last_day is None:
            yield _OpenEndedCost(line, entry)


def confirm_day_rate(project: Project, offer: Offer) -> Project:
    """Make the example day rate of an internal offer the seller's own. No amount changes."""
    rate = proposed_day_rate(project)
    if rate is None or not example_rate_lines(offer):
        return project
    return with_day_rate(project, rate, is_own=True)


def confirm_old_costs(project: Project, offer: Offer, on: date) -> Project:
    """State that the old costs of an internal offer hold on this day. No amount changes."""
    old_costs = [cost for cost in _open_ended_costs(offer) if cost.is_old(on)]
    for cost in old_costs:
        if not isinstance(cost.terms, ServerPrice):
            project = change_position(project, cost.line, price_date=on)
    old_prices = [cost.terms for cost in old_costs]
    server_prices = []
    for price in project.offer.server_prices:
        server_prices.append(price.model_copy(update={"price_date": on}) if price in old_prices else price)
    return replace_offer_lists(project, server_prices=tuple(server_prices))
