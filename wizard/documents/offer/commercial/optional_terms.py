"""The sentences for freight, the billing of services and the start of subscriptions. An unset term has none."""

from __future__ import annotations

from wizard.documents.offer.parties import address_lines
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


def describe_freight(offer: Offer) -> Text | None:
    """Say whether the freight is included, and to which address."""
    if offer.particulars.freight is None or not offer.delivers_goods:
        return None
    customer = offer.project.customer
    address = ", ".join(address_lines(customer.delivery_address) or address_lines(customer.address))
    if offer.particulars.freight == "included":
        return Text("Freight to {address} is included.", address=address) if address else Text("Freight is included.")
    return Text("Freight to {address} is extra.", address=address) if address else Text("Freight is extra.")


def describe_service_billing(offer: Offer) -> Text | None:
    """Say how the services are billed, if the total includes any."""
    billing = offer.particulars.service_billing
    if billing is None or not any(line.counted and line.group == "services" for line in offer.lines):
        return None
    if billing == "fixed":
        return Text("The services are at a fixed price.")
    return Text("The effort for the services is an estimate. We bill the time actually spent.")


def describe_subscription_term(offer: Offer) -> Text | None:
    """Say when the subscriptions start and how long the total pays for them, if it includes any."""
    start = offer.particulars.subscription_start
    subscriptions = [line for line in offer.lines if line.counted and line.group == "subscriptions"]
    if start is None or all(line.renewal is not None for line in subscriptions):
        return None
    texts = {
        "order": Text("The total includes {n:year|years} from the order. Later years are extra."),
        "delivery": Text("The total includes {n:year|years} from delivery. Later years are extra."),
        "acceptance": Text("The total includes {n:year|years} from acceptance. Later years are extra."),
    }
    term = texts[start].filled(n=offer.years)
    if any(line.renewal is not None for line in subscriptions):
        return Text("{term} A renewal runs for the period of its item.", term=term)
    return term


def optional_terms(offer: Offer) -> dict[str, tuple[Text, Text]]:
    """Return the label and the sentence of each term that the offer states."""
    terms = {
        "freight": (Text("Freight"), describe_freight(offer)),
        "service billing": (Text("Billing of services"), describe_service_billing(offer)),
        "subscription start": (Text("Start of subscriptions"), describe_subscription_term(offer)),
    }
    return {key: (label, text) for key, (label, text) in terms.items() if text is not None}
