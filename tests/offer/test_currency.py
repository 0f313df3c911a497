"""Changing the offer's currency or rate converts every entered amount."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

import pytest
from pydantic import BaseModel

from tests.support import features
from tests.support.days import DAY
from tests.support.prices.configured_servers import configured, offer_of
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs import offer_terms
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.project import Project
from wizard.model.values.exchange import NO_RATES, ExchangeRate, ExchangeRates, MissingRateFault
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.currency import change_currency, count_amounts, in_catalogue_currency, with_entered_currency
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.sending.revisions import freeze_revision


def currency(code: str, rate: str) -> OfferCurrency:
    return OfferCurrency(code=code, rate=Decimal(rate), date=DAY)


def project_with(amount: str, kwh_price: str, offered_in: OfferCurrency | None = None) -> Project:
    prices = dict.fromkeys(("unit_net", "list_net", "purchase_net"), amount)
    proposed = {"quantity": 2, "unit_net": amount}
    terms = {
        "discount_percent": 5,
        "edits": [{"key": "nodes/ram", "quantity": 8, **prices}, {"key": "nodes/cpu", "markup_percent": 20}],
        "positions": [{"id": "own-1", "text": "Migration", "proposed": proposed, **prices}],
        "costs": {
            "kwh_price": kwh_price,
            "pue": "1.4",
            "kept_support_net": amount,
            "today": [{"name": "Licences", "per_year_net": amount, "once_net": amount}],
        },
    }
    return Project.model_validate({"format": "rackwright-project/1", "offer": {**terms, "currency": offered_in}})


SEK = currency("SEK", "11.2")
IN_EUR = project_with("1000.05", "0.3")
IN_SEK = project_with("11200.56", "3.36", SEK)


def test_every_amount_is_converted_there_and_back() -> None:
    assert count_amounts(IN_EUR.offer) == 11
    assert change_terms(IN_EUR, currency=dict(SEK)) == change_currency(IN_EUR, SEK, "EUR") == IN_SEK
    assert change_currency(IN_SEK, None, "EUR") == change_currency(IN_SEK, currency("EUR", "11.2"), "EUR") == IN_EUR


@pytest.mark.parametrize(
    ("new", "amount", "kwh_price"),
    [(currency("SEK", "11"), "11000.55", "3.3"), (currency("HUF", "400"), "400020.00", "120")],
)
def test_another_rate_converts_through_the_catalogues_currency(new: OfferCurrency, amount: str, kwh_price: str) -> None:
    assert change_currency(IN_SEK, new, "EUR") == project_with(amount, kwh_price, new)


@pytest.mark.parametrize(
    ("stated_in", "new", "expected"),
    [
        ("EUR", currency("CHF", "0.9"), (112_000, "EUR")),
        ("SEK", currency("SEK", "11"), (112_000, "SEK")),
        ("SEK", currency("CHF", "0.9"), (9000, "CHF")),
        ("SEK", None, (10_000, "EUR")),
    ],
)
def test_a_budget_keeps_its_value(stated_in: str, new: OfferCurrency | None, expected: tuple[int, str]) -> None:
    project = with_answers(IN_SEK, {"budget.net": "112000.00", "budget.currency": stated_in})
    budget = change_currency(project, new, "EUR").budget
    assert (budget.net, budget.currency) == expected


def test_an_amount_that_would_be_too_large_is_refused() -> None:
    with pytest.raises(InputFault, match="too large"):
        change_currency(IN_EUR, currency("XXX", "1000000"), "EUR")


def decimal_fields() -> Iterator[str]:
    for model in vars(offer_terms).values():
        if isinstance(model, type) and issubclass(model, BaseModel):
            yield from (name for name, field in model.model_fields.items() if "Decimal" in str(field.annotation))


def test_a_new_decimal_field_of_the_terms_is_known_to_be_money_or_not() -> None:
    others = {name for name in decimal_fields() if name.split("_")[-1] not in ("net", "percent")}
    assert others == {"kwh_price", "quantity", "spares", "rate", "pue", "each"}


@pytest.mark.slow
def test_totals_and_the_margin_floor_are_the_same_in_both_currencies() -> None:
    project = add_position(configured(), "Rack", unit_net="1010.00", purchase_net="1000.00")
    project = change_terms(project, margin_floor_percent=60)
    before = offer_of(project)
    after = offer_of(change_currency(project, SEK, "EUR"))
    assert abs(after.total_net / SEK.rate - before.total_net) < 1
    assert before.costing is not None
    assert after.costing is not None
    assert abs(after.costing.margin_percent - before.costing.margin_percent) < Decimal("0.01")
    assert [remark.text.template for remark in after.remarks] == [remark.text.template for remark in before.remarks]
    assert any("margin" in str(remark.text) for remark in after.remarks)
    assert after.costs is not None
    assert after.costs.kwh_price == Decimal("3.136")


def rates_of(source: str, target: str, rate: str) -> ExchangeRates:
    return ExchangeRates((ExchangeRate(source=source, target=target, rate=Decimal(rate), date=DAY),))


def test_amounts_and_changed_rules_follow_the_catalogue_into_another_currency() -> None:
    rules = {"estimate.rails_price": 80, "cpu.vcpu_per_core": 3}
    project = with_entered_currency(IN_EUR.model_copy(update={"rules": rules}), "EUR")
    converted = in_catalogue_currency(project, "SEK", rates_of("EUR", "SEK", "11.2"))
    assert converted.offer == project_with("11200.56", "3.36").offer
    assert converted.rules == {"estimate.rails_price": 896, "cpu.vcpu_per_core": 3}
    assert in_catalogue_currency(converted, "SEK", NO_RATES) is converted
    with pytest.raises(MissingRateFault, match="1 EUR = … SEK"):
        in_catalogue_currency(project, "SEK", NO_RATES)


def test_an_offer_in_its_own_currency_keeps_its_amounts_with_another_catalogue() -> None:
    project = with_entered_currency(IN_SEK, "EUR")
    in_dollars = in_catalogue_currency(project, "USD", rates_of("EUR", "USD", "1.12"))
    assert in_dollars.offer == project_with("11200.56", "3.36", currency("SEK", "10")).offer
    assert in_catalogue_currency(project, "SEK", NO_RATES).offer == project_with("11200.56", "3.36").offer


def test_a_project_without_amounts_or_without_their_currency_needs_no_rate() -> None:
    empty = Project(format="rackwright-project/1", catalogue_currency="EUR")
    assert in_catalogue_currency(empty, "USD", NO_RATES) is empty
    assert in_catalogue_currency(IN_EUR, "USD", NO_RATES) is IN_EUR


@pytest.mark.slow
def test_a_deal_that_was_sent_in_euros_stays_in_euros() -> None:
    def offer_with(sizer, project):
        return make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY, view="internal", size=sizer.size)

    def delivery(offer):
        return offer.currency, next(line.net for line in offer.lines if str(line.text) == "Delivery")

    euros = bundled_sizer()
    marked = euros.catalogue.with_each_price(lambda price: price.model_copy(update={"currency": "EUR"}))
    catalogue = marked.model_copy(update={"currency": "USD", "rates": rates_of("EUR", "USD", "1.2")})
    dollars = replace(euros, catalogue=catalogue)
    project = add_position(features.project_with(), "Delivery", unit_net=100)
    sent = freeze_revision(project, offer_with(euros, project), ENGLISH)
    assert delivery(offer_with(dollars, sent)) == ("EUR", 100)
    changed = change_terms(sent, valid_days=10)
    offer = offer_with(dollars, changed)
    assert delivery(offer) == ("EUR", 100)
    assert abs(offer.total_net - sent.revisions[0].total_net) < 1
    assert any("stays in EUR. Your prices are converted at" in str(remark.text) for remark in offer.remarks)
    again = change_terms(freeze_revision(changed, offer, ENGLISH), valid_days=20)
    assert delivery(offer_with(dollars, again)) == ("EUR", 100)

    plain = features.project_with()
    changed = change_terms(freeze_revision(plain, offer_with(euros, plain), ENGLISH), valid_days=10)
    assert offer_with(dollars, changed).currency == "EUR"
    in_dollars = with_entered_currency(change_currency(dollars.with_converted_amounts(changed), None, "USD"), "USD")
    assert offer_with(dollars, in_dollars).currency == "USD"
