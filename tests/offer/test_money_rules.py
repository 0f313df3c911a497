"""One worked example for each rule that turns prices into a total. None of these tests is slow."""

from decimal import Decimal
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, own_price_sizer
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.values.money import to_cents
from wizard.offer.design_total import offered_total
from wizard.offer.editing.target_price import ROUNDING_ID, with_discount, with_target_price
from wizard.offer.items.position_edits import add_position, change_terms, replace_offer_lists


@cache
def small_deal():
    return deal_of(2, availability__ha=False, backup__wanted=False)


def offer_of(project):
    return make_offer(project, small_deal().assessment, on=DAY, view="internal")


def with_item(**terms):
    """Return the small deal's project with an item of 10 × 1,000 EUR under “other”, and the total without it."""
    project = add_position(small_deal().project, "Rack", group="other", **({"quantity": 10, "unit_net": 1000} | terms))
    return project, small_deal().total


def item_of(offer):
    return next(line for line in offer.lines if line.own)


@pytest.mark.parametrize(
    ("terms", "added"),
    [
        ({}, 10_000),
        ({"per": "year"}, 30_000),
        ({"kind": "optional"}, 0),
        ({"selling_discount_percent": 15}, 8500),
        ({"unit_net": None, "list_net": 2000, "discount_percent": 40}, 12_000),
        ({"unit_net": None, "purchase_net": 800, "markup_percent": 25}, 10_000),
        ({"unit_net": None, "purchase_net": 800, "margin_percent": 36}, 12_500),
    ],
    ids=str,
)
def test_what_an_item_adds_to_the_total(terms, added):
    project, without = with_item(**terms)
    assert offer_of(project).total_net - without == added


def test_the_offers_discount_comes_off_what_a_sections_discount_leaves():
    project, without = with_item()
    project = change_terms(project, groups=[{"group": "other", "discount_percent": 20}], discount_percent=10)
    assert offer_of(project).total_net == (without + 8000) * Decimal("0.9")


def test_the_margin_is_what_both_discounts_leave_above_the_cost():
    project, _ = with_item(purchase_net=750)
    project = change_terms(project, groups=[{"group": "other", "discount_percent": 20}], discount_percent=10)
    assert offer_of(project).costing.margin_net == 7200 - 7500


def test_the_tax_is_calculated_after_the_discount():
    offer = offer_of(change_terms(with_item()[0], discount_percent=10, vat_percent=20))
    assert (offer.vat.net, offer.vat.vat) == (offer.total_net, offer.total_net / 5)


def test_a_markup_is_added_to_the_cost_of_each_part():
    sizer = own_price_sizer(1)
    deal = Deal(change_terms(small_deal().project, markup_percent=50), sizer)
    chassis = deal.line("nodes", "chassis")
    assert chassis.unit_net == to_cents(sizer.catalogue.parts[chassis.part].price.purchase_net * 3 / 2)


def test_another_currency_converts_each_unit_price():
    deal = Deal(change_terms(small_deal().project, currency={"code": "USD", "rate": 2, "date": DAY}))
    assert deal.total == 2 * small_deal().total


@pytest.mark.parametrize(("sockets", "years", "expected"), [(1, 3, 1110), (2, 3, 2220), (2, 1, 740)])
def test_a_subscription_is_paid_for_each_socket_and_year(sockets, years, expected):
    answers = {"preferences.sockets": sockets, "preferences.subscription": "basic", "budget.subscription_years": years}
    price = SIZER.size(with_answers(small_deal().project, answers), DAY, depth="design").chosen.price
    assert price.total_net - price.once_net == expected


def test_a_target_price_is_a_discount_and_adds_no_item():
    project, without = with_item()
    project = add_position(project, "Filler", group="other", unit_net=1_000_000 - 10_000 - without)
    design = small_deal().design
    target = Decimal(499_950)  # 50.00 % off 1,000,000 leaves 50 too much.
    reduced = with_target_price(project, target, lambda changed: offered_total(changed, DAY, design))
    assert reduced.offer.positions == project.offer.positions
    assert (reduced.offer.discount_percent, reduced.offer.discount_rest_net) == (50, 50)
    assert offer_of(reduced).total_net == target


def test_a_stored_rounding_item_keeps_its_total_until_the_next_target():
    project, without = with_item()
    item = OwnPosition(id=ROUNDING_ID, text="Rounding", group="other", unit="lump", unit_net=Decimal(-100))
    stored = replace_offer_lists(project, positions=(*project.offer.positions, item))
    stored = change_terms(stored, discount_percent=Decimal(50))
    assert offer_of(stored).total_net == (without + 10_000 - 100) / 2
    assert offer_of(with_discount(stored, None)).total_net == without + 10_000
