"""Choose a catalogue's currency, and keep its exchange rates."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from fractions import Fraction

from pydantic import ValidationError

from wizard.model.imported.price_list import PriceList, PriceRow
from wizard.model.parts.catalogue import Catalogue, Part, Price, Subscription
from wizard.model.values.exchange import (
    DEFAULTS_CURRENCY,
    MAGNITUDES,
    ExchangeRate,
    MissingRate,
    MissingRateFault,
    rough_factor,
)
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_IMPLAUSIBLE_FACTOR = 8
"""A rate this far from the currencies' magnitudes is the wrong way round, or has a misplaced separator."""


def has_bundled_price(part: Part, catalogue: Catalogue) -> bool:
    """Return whether a part has an example price or Proxmox's published one, which may have been confirmed."""
    price = part.price
    is_published = isinstance(part, Subscription) and price.purchase_net is None and price.list_net is None
    return (
        catalogue.indicative or price.indicative or (is_published and catalogue.currency_of(price) == DEFAULTS_CURRENCY)
    )


def is_known_currency(row: PriceRow, prices: PriceList, catalogue: Catalogue) -> bool:
    """Return whether a row names no currency or a real one, rather than some other word."""
    return row.currency in MAGNITUDES or row.currency in (None, prices.currency, catalogue.currency)


def in_currency_of_first_list(catalogue: Catalogue, prices: PriceList) -> Catalogue:
    """Return a catalogue without own prices in the currency of most rows of a list; any other stays as it is."""
    if not all(has_bundled_price(part, catalogue) for part in catalogue.parts.values()):
        return catalogue
    counts = Counter(row.currency for row in prices.rows if row.currency and is_known_currency(row, prices, catalogue))
    counts[catalogue.currency] += sum(row.currency is None for row in prices.rows)
    currency = max(counts, key=lambda code: (counts[code], code == catalogue.currency))
    if currency == catalogue.currency:
        return catalogue

    def marked(price: Price) -> Price:
        own = catalogue.currency_of(price)
        return price.model_copy(update={"currency": None if own == currency else own})

    return catalogue.with_each_price(marked).model_copy(update={"currency": currency})


def comparison_factor(catalogue: Catalogue, source: str | None, target: str | None) -> Fraction:
    """Return the rate between two currencies, or else its magnitude; None stands for the catalogue's."""
    source = source or catalogue.currency
    target = target or catalogue.currency
    return catalogue.rates.factor(source, target) or rough_factor(source, target)


def rates_needed_by(rows: Iterable[PriceRow], prices: PriceList, catalogue: Catalogue) -> tuple[MissingRate, ...]:
    """Return the rates without which no design would use some rows of a list."""
    catalogue = in_currency_of_first_list(catalogue, prices)
    codes = {row.currency for row in rows if row.currency and is_known_currency(row, prices, catalogue)}
    return _missing_rates(codes, catalogue)


def _missing_rates(codes: Iterable[str], catalogue: Catalogue) -> tuple[MissingRate, ...]:
    lacking = (code for code in sorted(set(codes)) if catalogue.rates.factor(code, catalogue.currency) is None)
    return tuple(MissingRate(code, catalogue.currency, Text("the prices of this list")) for code in lacking)


def require_rates_for_replaced_prices(before: Catalogue, after: Catalogue) -> None:
    """Refuse a list whose prices lack a rate, if they would replace prices that designs use today.

    Raises
    ------
    MissingRateFault
        With the rates to give.
    """
    own = [part for part in before.parts.values() if before.is_listed_by_vendor(part) and part.id in after.parts]
    usable = (part for part in own if not _missing_rates([before.currency_of(part.price)], before))
    replacing = (after.parts[part.id].price for part in usable if after.parts[part.id].price.net != part.price.net)
    if missing := _missing_rates(map(after.currency_of, replacing), after):
        text = Text("The list was not imported, because its prices would replace those of another list.")
        raise MissingRateFault.asking_for(missing, text)


def other_currencies(catalogue: Catalogue) -> tuple[str, ...]:
    """Return the currencies for which a catalogue has a rate or may need one."""
    rated = (code for rate in catalogue.rates.root for code in rate.currencies)
    return tuple(sorted({DEFAULTS_CURRENCY, *catalogue.foreign_currencies, *rated} - {catalogue.currency}))


def with_rate(catalogue: Catalogue, source: str, rate: Decimal | None, day: date) -> Catalogue:
    """Return a catalogue in which one unit of ``source`` is worth ``rate`` of its own currency; None removes the rate.

    Raises
    ------
    InputFault
        If the currency or the rate cannot be right.
    """
    target = catalogue.currency
    if source == target:
        raise InputFault(Text("{code} is the catalogue’s currency and needs no rate.", code=source))
    if rate is None:
        return catalogue.replaced({}, rates=catalogue.rates.without(source, target))
    if source not in MAGNITUDES and source not in other_currencies(catalogue):
        raise InputFault(Text("“{code}” is not a known currency", code=source[:20]))
    dated = checked_rate(source, target, rate, day)
    return catalogue.replaced({}, rates=catalogue.rates.with_rate(dated))


def checked_rate(source: str, target: str, rate: Decimal, day: date) -> ExchangeRate:
    """Return a typed exchange rate.

    Raises
    ------
    InputFault
        If it cannot be right.
    """
    try:
        dated = ExchangeRate(source=source, target=target, rate=rate, date=day)
    except ValidationError as error:
        raise InputFault(Text("a rate must be above 0, at most 1,000,000, and have at most 8 decimals")) from error
    deviation = Fraction(rate) / rough_factor(source, target)
    if dated.currencies <= MAGNITUDES.keys() and max(deviation, 1 / deviation) > _IMPLAUSIBLE_FACTOR:
        text = Text("1 {source} = {rate:exact} {target} is implausible: check the direction and the decimal separator")
        raise InputFault(text.filled(source=source, rate=rate, target=target))
    return dated


def describe_rate(catalogue: Catalogue, source: str) -> Text:
    """State a catalogue's rate for a currency, or that it has none."""
    if (rate := catalogue.rates.between(source, catalogue.currency)) is None:
        text = Text("Prices in {source} have no exchange rate. It is needed only for an offer that uses one of them.")
        return text.filled(source=source)
    text = Text("1 {source} = {rate:exact} {target}, the rate of {day}.")
    return text.filled(source=rate.source, rate=rate.rate, target=rate.target, day=rate.date)
