"""Ask which tax applies to a customer abroad, instead of silently charging that of the customer's country."""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal
from typing import Any, Final

from wizard.model.sales.offer import Offer, Remark, RemarkLevel
from wizard.model.values.text import Text
from wizard.offer.defaults import standard_tax_rate, usual_country

_TAX_QUESTION: Final = Text(
    "The customer is in {theirs}, and you are in {ours}. Which tax applies? Choose reverse charge "
    "(offer.reverse_charge) or a rate (offer.vat_percent; 0 for an export)."
)
_VAT_ID_COUNTRY: Final = re.compile(r"\s*([A-Z]{2})[A-Z]?[ -]?[0-9A-Z]\d")
"""Captures the first two letters of a VAT ID such as “DE123456789”, “ATU12345678” or “CHE-123.456.789”."""
_PREFIXES: Final = {"EL": "GR", "XI": "GB"}
"""The prefixes of VAT IDs that are no country code."""


def seller_country(offer: Offer) -> str | None:
    """Return the country that the vendor's VAT ID names, if it does."""
    match = _VAT_ID_COUNTRY.match(offer.particulars.tax_number.upper())
    if match is None:
        return None
    country = _PREFIXES.get(match[1], match[1])
    return None if standard_tax_rate(country) is None else country


def check_tax(offer: Offer) -> Iterator[Remark]:
    """Yield the question about the tax. It blocks a binding offer or a bid if the vendor's country is known."""
    terms = offer.project.offer
    stated = seller_country(offer)
    theirs = offer.project.customer.country or usual_country()
    ours = stated or usual_country()
    is_answered = terms.vat_percent is not None or terms.reverse_charge
    would_be_taxed = offer.is_tax_open or offer.states_tax
    if theirs == ours or not would_be_taxed or is_answered or offer.self_assessment:
        return
    level: RemarkLevel = "blocker" if stated and offer.mode != "indication" else "note"
    yield Remark(level, _TAX_QUESTION.filled(theirs=theirs, ours=ours), kind="tax-question")


def tax_choices(offer: Offer) -> Iterator[tuple[Text, dict[str, Any]]]:
    """Yield each answer to the question, with the terms that it sets."""
    yield Text("Reverse charge"), {"reverse_charge": True}
    yield Text("Export, no tax"), {"vat_percent": Decimal(0)}
    ours = seller_country(offer) or usual_country()
    theirs = offer.project.customer.country or usual_country()
    for country in (ours, theirs):
        rate = standard_tax_rate(country)
        if rate is not None:
            yield Text("{country}: {rate:number} %", country=country, rate=rate), {"vat_percent": rate}
