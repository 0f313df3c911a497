"""Tell the seller when the bundled list of Proxmox's prices ends. An offer's confirmation does not renew it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from typing import Final, NamedTuple

from wizard.model.parts.catalogue import Catalogue, Price, Subscription
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.offer import Offer, OfferLine, Remark
from wizard.model.sales.selling_price import NO_EDIT, line_edits
from wizard.model.values.text import Text
from wizard.offer.defaults import offer_defaults
from wizard.offer.items.subscription_prices import base_subscription, bundled_price
from wizard.persistence.catalogues import bundled_catalogue

UPDATE_PROXMOX_PRICES: Final = Text("Update Proxmox prices")


class ListedLine(NamedTuple):
    """A subscription that an offer sells at its bundled price."""

    line: OfferLine
    price: Price
    entered_on: date | None
    """The day on which the seller typed the same amount."""


def bundled_subscription_lines(offer: Offer) -> list[ListedLine]:
    """Return the subscriptions that an internal offer sells at their bundled prices, confirmed or not."""
    bill = offer.sized.bill
    edits = line_edits(bill, offer.project.offer)
    sold = {line.key: line for line in offer.lines}
    listed = []
    for key, line in zip(line_keys(bill), bill, strict=True):
        edit = edits.get(key, NO_EDIT)
        if line.group != "subscriptions" or key not in sold or edit.unit_net not in (None, line.usual_net):
            continue
        follows_cost = edit.purchase_net is not None and (sold[key].list_net or sold[key].unit_net) != line.usual_net
        price = bundled_price(line.part, line.price_source)
        if price is not None and not (follows_cost or edit.removed):
            typed_on = None if edit.unit_net is None else edit.price_date
            listed.append(ListedLine(sold[key], price, typed_on))
    return listed


def bundled_subscription_prices(offer: Offer) -> list[Price]:
    """Return the prices of those subscriptions."""
    return [listed.price for listed in bundled_subscription_lines(offer)]


def end_of_subscription_prices(offer: Offer) -> date | None:
    """Return the last day of an ended list, ours or the seller's, from which an internal offer takes subscriptions."""
    days = [price.valid_until for price in bundled_subscription_prices(offer) if price.valid_until < offer.date]
    for line in offer.expired_lines:
        if line.group == "subscriptions" and not (line.own or line.price_entered) and line.price_valid_until:
            days.append(line.price_valid_until)
    return min(days, default=None)


def has_ended_subscriptions(offer: Offer) -> bool:
    """Return whether there is such a list."""
    return end_of_subscription_prices(offer) is not None


def _describe_end(prices: Iterable[Price], on: date, needed_until: date) -> Text | None:
    last_day = min((price.valid_until for price in prices), default=needed_until)
    if last_day >= needed_until:
        return None
    if last_day < on:
        return Text("The bundled Proxmox prices were valid until {day:date}.", day=last_day)
    return Text("The bundled Proxmox prices are valid only until {day:date}.", day=last_day)


def check_subscription_list(offer: Offer) -> Iterator[Remark]:
    """Yield a note if a draft is valid for longer than its bundled subscription prices."""
    if not offer.draft or offer.self_assessment:
        return
    lines = bundled_subscription_lines(offer)
    ending = _describe_end((listed.price for listed in lines), offer.date, offer.valid_until)
    if ending is None:
        return
    text = Text("{ending} This offer runs beyond that date, so update them.")
    if any(listed.price.valid_until < offer.date for listed in lines):
        text = Text("{ending} This offer still uses them, so update them.")
    yield Remark("note", text.filled(ending=ending), lines[0].line.key, subject="subscriptions")


def describe_end_briefly(offer: Offer) -> Iterator[Text]:
    """Yield only the last day, for a result that promises no price to anyone."""
    # The customer's offer no longer knows the source of its prices, but it has the remark.
    for remark in offer.remarks:
        if remark.subject == "subscriptions" and isinstance(ending := dict(remark.text.values).get("ending"), Text):
            yield ending


def describe_ending_subscriptions(catalogue: Catalogue, on: date) -> Text | None:
    """Say the same of a catalogue, if an offer of this day would outlast its bundled subscription prices."""
    prices = (bundled_price(part.id, part.price.source) for part in catalogue.subscriptions)
    valid_days = int(str(offer_defaults()["valid_days"]))
    return _describe_end(filter(None, prices), on, on + timedelta(days=valid_days))


def with_terminal_hint(ending: Text, part_id: str = "pve-basic-1") -> Text:
    """Add how to enter a subscription's new price without the window."""
    text = Text("{text} Enter a current price with: rackwright prices --set {part}.net=AMOUNT --out FILE --use")
    return text.filled(text=ending, part=part_id)


def subscription_warnings(offer: Offer) -> Iterator[Text]:
    """Yield an offer's note on the end of its subscription prices, with a subscription that is still to be renewed."""
    catalogue = bundled_catalogue()
    parts = {line.key: catalogue.parts.get(line.part) for line in offer.lines}
    for remark in offer.remarks:
        part = parts.get(remark.key or "")
        if remark.subject == "subscriptions" and isinstance(part, Subscription):
            yield with_terminal_hint(remark.text, base_subscription(catalogue, part).id)
