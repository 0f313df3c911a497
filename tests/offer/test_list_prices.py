"""A confirmation sets no price, and the seller decides about those that earlier releases stored as typed prices."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.open_points import open_points
from wizard.offer.checks.order_checks import is_at_list_price, is_cable
from wizard.offer.checks.send_checks import describe_doubtful_prices
from wizard.offer.currency import change_currency, with_currency
from wizard.offer.editing.confirmation import confirm_prices, moved_prices_question, price_questions
from wizard.offer.items.list_prices import keep_typed_prices, use_list_prices
from wizard.offer.items.position_edits import enter_value
from wizard.prices.catalogue.part_edits import edit_part, renew_subscription_prices

YEAR_END = DAY + timedelta(days=365)


def binding_deal(currency=None):
    deal = deal_of(3, customer__name="Imaginary Ltd", availability__ha=False, preferences__subscription="standard")
    deal.terms(mode="binding", vendor="Example IT", warranty="3 years, next business day")
    if currency is not None:
        deal.apply(change_currency(deal.project, currency))
    return deal.keep()


def renewed(node_net=580, backup_net=2360, last_day=YEAR_END):
    amounts = {"pve-standard-1": Decimal(node_net), "pbs-standard": Decimal(backup_net)}
    return replace(SIZER, catalogue=renew_subscription_prices(SIZER.catalogue, amounts, last_day, DAY, ENGLISH))


def confirm(deal):
    return deal.apply(confirm_prices(deal.project, deal.offer, DAY))


def confirm_as_before(deal):
    """Store each list price as a typed one, as releases up to 0.10.0 did."""
    project = deal.project
    for line in deal.offer.lines:
        if is_at_list_price(line, deal.offer):
            project = enter_value(project, line, "unit_net", line.unit_net, DAY)
    return confirm(deal.apply(project))


def subscription(deal):
    return next(line for line in deal.offer.lines if line.part == "pve-standard-1")


def francs(rate):
    return OfferCurrency(code="CHF", rate=Decimal(rate), date=DAY)


def test_a_confirmed_subscription_follows_a_renewal():
    deal = confirm(binding_deal())
    assert (subscription(deal).unit_net, price_questions(deal.offer)) == (550, {})
    deal.use_prices(renewed())
    assert (subscription(deal).unit_net, price_questions(deal.offer)) == (580, {})
    assert moved_prices_question(deal.offer) is None
    assert deal.total == confirm(binding_deal().use_prices(renewed())).total


def test_a_confirmed_cable_follows_a_price_list():
    deal = confirm(binding_deal())
    cable = next(line for line in deal.offer.lines if is_cable(line, deal.offer))
    catalogue = edit_part(SIZER.catalogue, cable.part, "net", Decimal(13), DAY, ENGLISH)
    deal.use_prices(replace(SIZER, catalogue=catalogue))
    assert next(line.unit_net for line in deal.offer.lines if line.key == cable.key) == 13


def test_a_renewal_at_the_same_price_brings_its_last_day():
    last_day = DAY + timedelta(days=5)
    assert confirm(binding_deal()).use_prices(renewed(550, 2240, last_day)).offer.valid_until == last_day


def test_another_bundled_price_has_to_be_confirmed_again():
    deal = confirm(binding_deal())
    dearer = SIZER.catalogue.with_each_price(lambda price: price.model_copy(update={"net": price.net + 1}))
    deal.use_prices(replace(SIZER, catalogue=dearer))
    assert subscription(deal).unit_net == 551
    assert "subscriptions" in price_questions(deal.offer)


def test_a_confirmation_survives_a_change_of_currency():
    deal = confirm(binding_deal(francs("0.9371")))
    deal.apply(change_currency(deal.project, OfferCurrency(code="GBP", rate=Decimal("0.8613"), date=DAY)))
    assert price_questions(deal.offer) == {}


def test_a_typed_price_and_a_sent_revision_stay():
    deal = binding_deal()
    deal.apply(enter_value(deal.project, subscription(deal), "unit_net", Decimal(520), DAY))
    assert subscription(confirm(deal).use_prices(renewed())).unit_net == 520
    assert moved_prices_question(deal.offer) is None
    sent = confirm(binding_deal()).send().use_prices(renewed())
    assert subscription(sent).unit_net == 550
    assert subscription(sent.terms(discount_percent=Decimal(2))).unit_net == 580


@pytest.mark.parametrize(("currency", "was", "now"), [(None, "550", "580"), (francs("0.9371"), "515.41", "543.52")])
def test_an_earlier_confirmation_stays_until_the_seller_takes_the_list_price(currency, was, now):
    deal = confirm_as_before(binding_deal(currency)).terms(discount_percent=Decimal(10))
    assert moved_prices_question(deal.offer) is None
    total = deal.total
    deal.use_prices(renewed())
    assert (subscription(deal).unit_net, deal.total) == (Decimal(was), total)
    assert "Confirm the prices" in [str(point.action) for point in open_points(deal.offer)]
    assert any(f"the list price is now {now}" in str(text) for text in describe_doubtful_prices(deal.offer))
    question = moved_prices_question(deal.offer)
    assert str(question.use_title).startswith(f"Use the list prices · +{question.difference_net:,.2f}")
    deal.apply(use_list_prices(deal.project, deal.offer, DAY))
    assert (subscription(deal).unit_net, deal.total) == (Decimal(now), total + question.difference_net)
    assert (moved_prices_question(deal.offer), price_questions(deal.offer)) == (None, {})


def test_an_earlier_confirmation_is_recognised_after_the_exchange_rate_has_changed():
    deal = confirm_as_before(binding_deal(francs("0.9371")))
    deal.apply(with_currency(deal.project, francs("0.95")))
    assert moved_prices_question(deal.offer) is None
    assert "offered at 515.41" in " ".join(map(str, moved_prices_question(deal.use_prices(renewed()).offer).items))


def test_a_price_that_the_seller_keeps_is_asked_about_again_only_if_the_list_moves_again():
    deal = confirm_as_before(binding_deal()).use_prices(renewed())
    deal.apply(keep_typed_prices(deal.project, deal.offer, DAY))
    assert (subscription(deal).unit_net, moved_prices_question(deal.offer)) == (550, None)
    assert "−" in str(moved_prices_question(deal.use_prices(renewed(500, 2000)).offer).use_title)


def test_a_sent_revision_is_not_asked_about_but_the_next_one_is():
    deal = confirm_as_before(binding_deal()).send().use_prices(renewed())
    assert moved_prices_question(deal.offer) is None
    assert moved_prices_question(deal.terms(mode="indication").offer) is not None
