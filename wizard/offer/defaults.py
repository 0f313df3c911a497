"""The default terms of an offer, and the standard tax rates."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from decimal import Decimal
from functools import cache

from wizard.assets import AssetKind, asset_folder


@cache
def offer_defaults() -> Mapping[str, object]:
    """Return the default offer terms and VAT rates."""
    terms = tomllib.loads((asset_folder(AssetKind.TEMPLATES) / "offer" / "terms.toml").read_text(encoding="utf-8"))
    rates = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "vat.toml").read_text(encoding="utf-8"))
    return {**terms, "vat_percent": rates}


def vat_countries() -> tuple[str, ...]:
    """Return the countries whose standard VAT rate is known."""
    rates = offer_defaults()["vat_percent"]
    assert isinstance(rates, dict)
    return tuple(rates)


def usual_country() -> str:
    """Return the default country, used when the project specifies none."""
    return str(offer_defaults()["default_country"])


def running_defaults() -> Mapping[str, object]:
    """Return the default parameters for running costs."""
    running = offer_defaults()["running"]
    assert isinstance(running, dict)
    return running


def standard_tax_rate(country: str) -> Decimal | None:
    """Return a country's standard tax rate in percent, if it is known."""
    rates = offer_defaults()["vat_percent"]
    assert isinstance(rates, dict)
    return Decimal(str(rates[country])) if country in rates else None
