"""Which VAT rate applies: that of the position, its heading, the offer or the customer's country."""

from __future__ import annotations

from decimal import Decimal

from wizard.model.inputs.offer_terms import GroupTerms, OfferTerms, PositionTerms
from wizard.model.inputs.project import Project
from wizard.model.values.country import has_local_tax_rates
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.defaults import standard_tax_rate, usual_country

_MISTAKEN_COUNTRY_CODES = {"UK": "GB", "EN": "GB", "EL": "GR"}


def country_and_vat(project: Project, *, require_rate: bool = True) -> tuple[str, Decimal]:
    """Return the customer's country and its standard VAT rate, which is optional if the offer sets its own.

    Net sums need no rate; pass ``require_rate=False`` to accept an unknown one.
    """
    terms = project.offer
    country = project.customer.country or usual_country()
    rate = standard_tax_rate(country)
    if rate is not None:
        return country, rate
    is_tax_stated = terms.vat_percent is not None or terms.reverse_charge
    if not require_rate or is_tax_stated or has_local_tax_rates(country):
        return country, terms.vat_percent or ZERO
    if country in _MISTAKEN_COUNTRY_CODES:
        text = Text("customer.country: {country} is not a country code; did you mean {code}?")
        raise InputFault(text.filled(country=country, code=_MISTAKEN_COUNTRY_CODES[country]))
    raise InputFault(
        Text(
            "customer.country: no tax rate is known for {country}; enter it under “Other tax rate” (offer.vat_percent)",
            country=country,
        )
    )


def offer_vat_rate(terms: OfferTerms, country_rate: Decimal) -> Decimal:
    """Return the rate of the positions that have none of their own [%]."""
    if terms.reverse_charge:
        return ZERO
    return country_rate if terms.vat_percent is None else terms.vat_percent


def position_vat_rate(
    position: PositionTerms, heading: GroupTerms | None, terms: OfferTerms, country_rate: Decimal
) -> Decimal:
    """Return the most specific rate that is stated [%]. Reverse charge overrides all of them."""
    if terms.reverse_charge:
        return ZERO
    if position.vat_percent is not None:
        return position.vat_percent
    if heading is not None and heading.vat_percent is not None:
        return heading.vat_percent
    return offer_vat_rate(terms, country_rate)
