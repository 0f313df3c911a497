"""Changing the offer's currency or rate converts every entered amount."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

import pytest
from pydantic import BaseModel

from tests.flow.prices.test_configured_server import DAY, configured, offer_of
from wizard.flow.offer.currency import change_currency, count_amounts
from wizard.flow.offer.positions import add_position, change_terms
from wizard.model import commercial
from wizard.model.answers import with_answers
from wizard.model.commercial import OfferCurrency
from wizard.model.faults import InputFault
from wizard.model.project import Project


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
IN_EUR, IN_SEK = project_with("1000.05", "0.3"), project_with("11200.56", "3.36", SEK)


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
    for model in vars(commercial).values():
        if isinstance(model, type) and issubclass(model, BaseModel):
            yield from (name for name, field in model.model_fields.items() if "Decimal" in str(field.annotation))


def test_a_new_decimal_field_of_the_terms_is_known_to_be_money_or_not() -> None:
    others = {name for name in decimal_fields() if name.split("_")[-1] not in ("net", "percent")}
    assert others == {"kwh_price", "quantity", "spares", "rate", "pue"}


@pytest.mark.slow
def test_totals_and_the_margin_floor_are_the_same_in_both_currencies() -> None:
    project = add_position(configured(), "Rack", unit_net="1010.00", purchase_net="1000.00")
    project = change_terms(project, margin_floor_percent=60)
    before, after = offer_of(project), offer_of(change_currency(project, SEK, "EUR"))
    assert abs(after.total_net / SEK.rate - before.total_net) < 1
    assert before.costing is not None
    assert after.costing is not None
    assert abs(after.costing.margin_percent - before.costing.margin_percent) < Decimal("0.01")
    assert [remark.text.template for remark in after.remarks] == [remark.text.template for remark in before.remarks]
    assert any("margin" in str(remark.text) for remark in after.remarks)
    assert after.costs is not None
    assert after.costs.kwh_price == Decimal("3.136")
