"""Currencies and the dated exchange rates between them."""

from __future__ import annotations

import datetime
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Final, Self

from pydantic import BaseModel, ConfigDict, Field, RootModel, model_validator

from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

CurrencyCode = Annotated[str, Field(pattern=r"^[A-Z]{3}$")]
Rate = Annotated[Decimal, Field(gt=0, le=10**6, max_digits=18, decimal_places=8)]

DEFAULTS_CURRENCY: Final = "EUR"
"""The currency of the bundled prices, and of the amounts in the rulebook and the default terms."""

_CODES_BY_MAGNITUDE: Final = {
    1: "EUR USD GBP CHF CAD AUD NZD SGD BGN BAM AZN BHD JOD KWD OMR",
    4: "PLN RON ILS AED SAR QAR MYR BRL PEN GEL TND",
    10: "SEK NOK DKK CNY HKD MAD",
    25: "CZK MXN ZAR TWD THB MDL",
    60: "TRY UAH PHP EGP MKD UYU",
    130: "JPY INR ISK RSD KES ALL BDT DZD RUB",
    400: "HUF PKR LKR KZT AMD CRC",
    1500: "KRW CLP ARS NGN",
    5000: "COP",
    20000: "IDR VND",
}
MAGNITUDES: Final[Mapping[str, int]] = {
    code: units for units, codes in _CODES_BY_MAGNITUDE.items() for code in codes.split()
}
"""The known currencies, and roughly how many units a euro buys. No amount that is shown may rest on this."""
CURRENCY_SIGNS: Final[Mapping[str, str]] = {"€": "EUR", "$": "USD", "£": "GBP"}
OTHER_DOLLARS: Final = frozenset({"CAD", "AUD", "NZD", "SGD", "HKD", "TWD", "MXN", "CLP", "ARS", "COP"})
"""The currencies besides USD that are written with ``$``."""


def is_currency_mark(mark: str, currency: str | None) -> bool:
    """Return whether a code or sign can stand for a currency."""
    return CURRENCY_SIGNS.get(mark, mark) == currency or (mark == "$" and currency in OTHER_DOLLARS)


def rough_factor(source: str, target: str) -> Fraction:
    """Return the order of magnitude of a rate, for plausibility checks and rankings.

    >>> int(rough_factor("EUR", "HUF"))
    400
    """
    return Fraction(MAGNITUDES.get(target, 1), MAGNITUDES.get(source, 1))


class ExchangeRate(BaseModel):
    """What one unit of a currency is worth in another: 1 ``source`` = ``rate`` ``target``."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    source: CurrencyCode
    """ISO 4217 code of the currency of which one unit is valued."""
    target: CurrencyCode
    """ISO 4217 code of the currency of ``rate``."""
    rate: Rate
    """Units of ``target`` for one unit of ``source``."""
    date: datetime.date
    """Date of the exchange rate."""

    @model_validator(mode="after")
    def _require_two_currencies(self) -> Self:
        if self.source == self.target:
            raise InputFault(Text("a rate needs two different currencies"))
        return self

    @property
    def currencies(self) -> frozenset[str]:
        """Both currencies."""
        return frozenset((self.source, self.target))

    def describe(self) -> Text:
        """Return the sentence that states the rate in an offer."""
        text = Text("Prices in {source} were converted at 1 {source} = {rate:exact} {target}, the rate of {day}.")
        return text.filled(source=self.source, target=self.target, rate=self.rate, day=self.date)


class ExchangeRates(RootModel[tuple[ExchangeRate, ...]]):
    """Exchange rates; each also serves in the opposite direction."""

    model_config = ConfigDict(frozen=True)

    root: tuple[ExchangeRate, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.root)

    def between(self, one: str, other: str) -> ExchangeRate | None:
        """Return the rate between two currencies, in the direction in which it was given."""
        return next((rate for rate in self.root if rate.currencies == {one, other}), None)

    def factor(self, source: str, target: str) -> Fraction | None:
        """Return the units of ``target`` for one of ``source``; None if no rate says so."""
        if source == target:
            return Fraction(1)
        if (rate := self.between(source, target)) is None:
            return None
        return Fraction(rate.rate) if rate.source == source else 1 / Fraction(rate.rate)

    def without(self, one: str, other: str) -> ExchangeRates:
        """Return the rates without the one between two currencies."""
        return ExchangeRates(tuple(rate for rate in self.root if rate.currencies != {one, other}))

    def with_rate(self, rate: ExchangeRate) -> ExchangeRates:
        """Return the rates with one added or replaced."""
        return ExchangeRates((*self.without(rate.source, rate.target).root, rate))

    def used_for(self, sources: Iterable[str], target: str) -> tuple[ExchangeRate, ...]:
        """Return the rates that convert from some currencies."""
        return tuple(filter(None, (self.between(source, target) for source in sorted(set(sources)))))


NO_RATES: Final = ExchangeRates()


@dataclass(frozen=True, slots=True)
class MissingRate:
    """A rate that an offer needs; ``cause`` names what is in the currency ``source``."""

    source: str
    target: str
    cause: Text

    @property
    def statement(self) -> Text:
        """Which rate is needed, and why."""
        text = Text("An exchange rate (1 {source} = … {target}) is needed for {cause}.")
        return text.filled(source=self.source, target=self.target, cause=self.cause)

    @property
    def question(self) -> Text:
        """The statement with the ways to give the rate."""
        text = Text("{need} Enter it in the tool “Prices and parts”, or run “rackwright prices --rate {source}=RATE”.")
        return text.filled(need=self.statement, source=self.source)


class MissingRateFault(InputFault):
    """An offer would contain an amount in another currency, for which there is no rate."""

    rates: tuple[MissingRate, ...] = ()

    @classmethod
    def asking_for(cls, rates: Iterable[MissingRate], *reasons: Text) -> Self:
        """Create the fault that asks for some rates, after any other reasons."""
        missing = tuple(rates)
        fault = cls(*reasons, *(rate.question for rate in missing))
        fault.rates = missing
        return fault
