"""How documents state the tax: its name, its rates and the notes on it."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from wizard.documents.offer.source import DocumentSource
from wizard.model.sales.offer import Offer
from wizard.model.values.exchange import DEFAULTS_CURRENCY
from wizard.model.values.text import TAX, Text


def tax_rate_label(percent: Decimal | int | None) -> Text:
    """Return the name of the tax, with its rate if there is one."""
    if percent is None:
        return Text("{tax:title}", tax=TAX)
    return Text("{tax:title} {percent:exact} %", tax=TAX, percent=percent)


def vat_rows(source: DocumentSource) -> Iterator[tuple[str, Decimal]]:
    """Yield the label and the amount for each rate."""
    offer = source.offer
    for vat in offer.vat_lines:
        label = tax_rate_label(vat.percent)
        if len(offer.vat_lines) > 1:
            label = Text("{rate} on {net}", rate=label, net=source.formatter.language.money(vat.net))
        yield source.formatter.render(with_vat_country(label, offer)), vat.vat


def with_vat_country(label: Text, offer: Offer) -> Text:
    """Add the customer's country to the label of a rate, or the country whose standard rate is assumed."""
    country = offer.project.customer.country
    if country is None and offer.project.offer.vat_percent is None:
        country = offer.vat.country
    return Text("{label} ({country})", label=label, country=country) if country else label


def tax_notes(source: DocumentSource) -> Iterator[str]:
    """Yield notes on reverse charge, a tax that is not calculated, and the exchange rates used."""
    offer = source.offer
    render = source.formatter.render
    if offer.reverse_charge:
        yield render(Text("The recipient of the supply is liable for {tax} (reverse charge).", tax=TAX))
    elif not offer.states_tax:
        yield render(Text("{tax:title} is added on the invoice where it applies.", tax=TAX))
    yield from (render(rate.describe()) for rate in offer.exchange_rates)
    if offer.exchange is not None:
        own = offer.exchange
        listed_in = offer.assessment.catalogue_currency or offer.project.catalogue_currency or DEFAULTS_CURRENCY
        text = Text("Prices in {source} were converted at 1 {source} = {rate:exact} {target}, the rate of {day}.")
        yield render(text.filled(source=listed_in, target=offer.currency, rate=own.rate, day=own.date))
