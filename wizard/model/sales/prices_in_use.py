"""Which prices a catalogue has, and how old they are."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Catalogue, Subscription
from wizard.model.sales.example_prices import ExampleItems
from wizard.model.values.text import Text


class PricesInUse(NamedTuple):
    """A few words, and the details that follow them."""

    title: Text
    details: Text
    are_own: bool
    are_old: bool


def describe_catalogue_prices(catalogue: Catalogue, on: date, fresh_months: int) -> PricesInUse:
    """Return the seller's last list, or else the months of the example prices."""
    own = [] if catalogue.indicative else [part for part in catalogue.parts.values() if part.price.is_own]
    own = [part for part in own if not isinstance(part, Subscription)]
    loaded = next((mapping for mapping in catalogue.price_lists if mapping.row_source), None)
    if not own and loaded is None:
        return _describe_examples(catalogue, on, fresh_months)
    texts = []
    if loaded is not None and loaded.row_source is not None:
        texts.append(Text("{supplier}, loaded on {day}", supplier=loaded.supplier, day=loaded.row_source.imported_on))
    elif own:
        texts.append(Text("last changed on {day}", day=max(part.price.date for part in own)))
    expired = sum(part.price.stale(on) for part in own)
    if expired:
        texts.append(Text("{n:number} of {total:price|prices} expired", n=expired, total=len(own)))
    elif own and not (first := min((part.price for part in own), key=lambda price: price.valid_until)).end_assumed:
        texts.append(Text("valid until {day}", day=first.valid_until))
    title = Text("Your prices, out of date") if own and expired == len(own) else Text("Your prices")
    return PricesInUse(title, Text("{text:title}", text=join_texts(texts)), are_own=True, are_old=bool(expired))


def _describe_examples(catalogue: Catalogue, on: date, fresh_months: int) -> PricesInUse:
    parts = catalogue.parts.values()
    hardware = [(part.price.date, part.price.net) for part in parts if not isinstance(part, Subscription)]
    age = ExampleItems(hardware, len(hardware), ()).age(on, fresh_months)
    texts = [] if age is None else [Text("Hardware from {day:month}", day=age.month)]
    if days := [part.price.date for part in parts if isinstance(part, Subscription) and part.price.net]:
        texts.append(Text("Proxmox from {day:month}", day=min(days)))
    are_old = age is not None and age.is_old
    title = Text("Example prices, out of date") if are_old else Text("Example prices")
    return PricesInUse(title, join_texts(texts), are_own=False, are_old=are_old)
