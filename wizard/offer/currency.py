"""Convert the amounts entered in a project when the offer's currency, its rate or the catalogue's currency changes."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from typing import Any, Final

from pydantic import BaseModel, ValidationError

from wizard.model.inputs.answers import validated_copy
from wizard.model.inputs.offer_terms import OfferCurrency, OfferTerms
from wizard.model.inputs.project import Budget, Project
from wizard.model.results.assessment import Assessment
from wizard.model.sales.offer import Offer
from wizard.model.values.exchange import DEFAULTS_CURRENCY, ExchangeRates, MissingRate, MissingRateFault
from wizard.model.values.faults import InputFault
from wizard.model.values.money import CENT
from wizard.model.values.rulebook import parse_rule_value
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook

_KWH_PRICE_STEP: Final = Decimal("0.0001")
_RATE_STEP: Final = Decimal("0.000001")
_TOO_LARGE: Final = Text("an entered amount would be too large at this rate")


def change_currency(project: Project, currency: OfferCurrency | None, catalogue_currency: str | None = None) -> Project:
    """Return the project with another offer currency or rate; entered amounts keep their value in the catalogue's.

    A budget states its own currency. It is converted only if the offer leaves that currency; for the way back, the
    catalogue's must be given. Sent revisions are not changed.

    Raises
    ------
    InputFault
        If a converted amount is too large.
    """
    old = _unless_catalogue_currency(project.offer.currency, catalogue_currency)
    new = _unless_catalogue_currency(currency, catalogue_currency)
    factor = _rate(new) / _rate(old)
    budget = project.budget
    code = catalogue_currency if new is None else new.code
    try:
        terms = _converted(with_currency(project, new).offer, factor)
        leaves_budget_currency = old is not None and budget.currency == old.code and code != old.code
        if leaves_budget_currency and code is not None:
            budget = _converted_budget(budget, factor, code)
    except ValidationError as error:
        raise InputFault(_TOO_LARGE) from error
    return project.model_copy(update={"offer": terms, "budget": budget})


def _converted_budget(budget: Budget, factor: Fraction, currency: str) -> Budget:
    """Return the same budget in another currency, for which its trade-offs still apply."""
    converted: Budget = validated_copy(_converted(budget, factor), currency=currency)
    trade_offs = converted.concessions
    if trade_offs is None or trade_offs.currency != budget.currency:
        return converted
    return validated_copy(converted, concessions=validated_copy(trade_offs, currency=currency))


def _unless_catalogue_currency(currency: OfferCurrency | None, catalogue_currency: str | None) -> OfferCurrency | None:
    if currency is None or currency.code == catalogue_currency:
        return None
    return currency


def with_currency(project: Project, currency: OfferCurrency | None) -> Project:
    """Return the project with another rate and unchanged amounts, for prices that were agreed in that currency."""
    fields = {name: getattr(project.offer, name) for name in project.offer.model_fields_set - {"currency"}}
    if currency is not None:
        fields["currency"] = currency
    terms = OfferTerms.model_validate(fields)
    return project.model_copy(update={"offer": terms})


def count_amounts(terms: OfferTerms) -> int:
    """Return the number of entered amounts, other than 0."""
    return sum(1 for _ in _amounts(terms))


def entered_currency(project: Project) -> str | None:
    """Return the catalogue currency that a project's amounts and its last revision rest on; None if it is unknown."""
    if not (_has_amounts(project) or project.revisions):
        return None
    return project.catalogue_currency or _currency_of_last_revision(project)


def _currency_of_last_revision(project: Project) -> str | None:
    """Return the currency of the last revision, if that was the catalogue's."""
    if not project.revisions or project.revisions[-1].asked.offer.currency is not None:
        return None
    sent = project.revisions[-1]
    # Amounts that were entered later do not say with which catalogue.
    return sent.currency if _has_amounts(sent.asked) or not _has_amounts(project) else None


def with_entered_currency(project: Project, currency: str) -> Project:
    """Return the project with a record that it rests on a catalogue in this currency, if that matters."""
    has_left_sent_currency = _currency_of_last_revision(project) not in (None, currency)
    recorded = currency if _has_amounts(project) or has_left_sent_currency else None
    if recorded == project.catalogue_currency:
        return project
    return project.model_copy(update={"catalogue_currency": recorded})


def in_catalogue_currency(project: Project, currency: str, rates: ExchangeRates) -> Project:
    """Return the project with its amounts converted for a catalogue; the same object if they need no conversion.

    An offer in a currency of its own keeps it and its amounts, and gets the rate from the new catalogue currency.
    So does one that has been sent: the next revision must be in the currency that the customer knows.

    Raises
    ------
    InputFault
        If the catalogue has no rate for the currency of the amounts, or a converted amount is too large.
    """
    old = entered_currency(project)
    if old is None or old == currency:
        return project
    factor = project.offer.with_own_rate(rates, old).factor(old, currency)
    if factor is None:
        raise MissingRateFault.asking_for([MissingRate(old, currency, Text("the amounts entered in this project"))])
    rules = {id: float(_multiply(value, factor, CENT)) for id, value in _rule_amounts(project).items()}
    offer_currency = project.offer.currency
    try:
        if offer_currency is None and _currency_of_last_revision(project) == old:
            known = rates.between(old, currency)
            day = project.revisions[-1].date if known is None else known.date
            rate = _multiply(Fraction(1), 1 / factor, _RATE_STEP)
            terms = with_currency(project, OfferCurrency(code=old, rate=rate, date=day)).offer
        elif offer_currency is None or offer_currency.code == old:
            terms = _converted(with_currency(project, None).offer, factor)
        else:
            rate = _multiply(offer_currency.rate, 1 / factor, _RATE_STEP)
            rebased = validated_copy(offer_currency, rate=rate)
            terms = with_currency(project, _unless_catalogue_currency(rebased, currency)).offer
    except ValidationError as error:
        raise InputFault(_TOO_LARGE) from error
    return project.model_copy(update={"offer": terms, "rules": project.rules | rules, "catalogue_currency": currency})


def at_prices_of(project: Project, assessment: Assessment) -> Project:
    """Return the project with its amounts converted as they were for its assessment."""
    currency = assessment.catalogue_currency
    return in_catalogue_currency(project, currency, assessment.known_rates) if currency else project


def describe_conversion(before: Project, currency: str, rates: ExchangeRates) -> Text | None:
    """Say at which rate :func:`in_catalogue_currency` converts a project's amounts, if it does."""
    old = entered_currency(before) or currency
    rate = before.offer.with_own_rate(rates, old).between(old, currency)
    if rate is None:
        return None
    if before.offer.currency is None and _currency_of_last_revision(before) == old:
        text = Text("This offer stays in {old}. Your prices are converted at 1 {source} = {rate:exact} {target}.")
        return text.filled(old=old, source=rate.source, rate=rate.rate, target=rate.target)
    text = Text("The amounts entered in this project were converted to {new} at 1 {source} = {rate:exact} {target}.")
    return text.filled(new=currency, source=rate.source, rate=rate.rate, target=rate.target)


def in_offer_currency(offer: Offer, amount: Decimal | int, currency: str, step: Decimal = CENT) -> Decimal | None:
    """Convert a default amount to the currency of an offer; None if no exchange rate leads there."""
    if currency == offer.currency:
        return _multiply(Decimal(amount), Fraction(1), step)
    factor = offer.assessment.known_rates.factor(currency, offer.assessment.catalogue_currency or currency)
    if factor is None:
        return None
    return _multiply(Decimal(amount), factor * _rate(offer.exchange), step)


def convert_kwh_price(offer: Offer, price: Decimal, currency: str) -> Decimal | None:
    """Convert a default price per kWh to the currency of an offer; None if no exchange rate leads there."""
    return price if currency == offer.currency else in_offer_currency(offer, price, currency, _KWH_PRICE_STEP)


def _has_amounts(project: Project) -> bool:
    return project.offer.currency is not None or any(_amounts(project.offer)) or bool(_rule_amounts(project))


def _rule_amounts(project: Project) -> dict[str, Fraction]:
    """Return the rules that a project sets to an amount of money."""
    known = bundled_rulebook()
    return {
        id: parse_rule_value(value)
        for id, value in project.rules.items()
        if id in known and known[id].unit == DEFAULTS_CURRENCY and not isinstance(value, str)
    }


def _rate(currency: OfferCurrency | None) -> Fraction:
    return Fraction(1 if currency is None else currency.rate)


def _multiply(amount: Decimal | Fraction, factor: Fraction, step: Decimal) -> Decimal:
    exact = Fraction(amount) * factor
    return (Decimal(exact.numerator) / exact.denominator).quantize(step, ROUND_HALF_UP)


def _step(name: str) -> Decimal | None:
    """Return the precision of a field if it holds money."""
    if name == "kwh_price":
        return _KWH_PRICE_STEP
    if name.split("_")[-1] == "net":
        return CENT
    return None


def _amounts(value: object, name: str = "") -> Iterator[Decimal]:
    if isinstance(value, Decimal) and value and _step(name):
        yield value
    elif isinstance(value, tuple):
        for item in value:
            yield from _amounts(item)
    elif isinstance(value, BaseModel):
        for field, inner in value:
            yield from _amounts(inner, field)


def _converted(value: Any, factor: Fraction, name: str = "") -> Any:
    """Return a model with all its amounts multiplied; fields that are unset stay so."""
    if isinstance(value, Decimal):
        step = _step(name)
        if step is None or factor == 1:
            return value
        return _multiply(value, factor, step)
    if isinstance(value, tuple):
        return tuple(_converted(item, factor) for item in value)
    if not isinstance(value, BaseModel):
        return value
    changes = {}
    for field, old in value:
        new = _converted(old, factor, field)
        if new != old:
            changes[field] = new
    return validated_copy(value, **changes) if changes else value
