"""Worked examples of a part's selling price, from the catalogue's amounts and the seller's terms."""

from decimal import Decimal

import pytest

from tests.support.prices.small_bills import bill_line, terms_of
from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.sales.selling_price import margin_of_markup, overtaken_public_net, selling_price

EXAMPLE = (None, None, 1000)
SOLD = (None, 600, 1000)
AT_COST = (None, 600, 600)
LISTED = (1000, 600, 1000)
"""A catalogue's list price, cost and selling price."""
USUAL = {"usual_margin_percent": 25}
MARGIN = {"margin_percent": 20}


def price_of(group, catalogue, typed, terms):
    amounts = (amount if amount is None else Decimal(amount) for amount in catalogue)
    return selling_price(SizedEdit(key="item", **typed), terms_of(**terms), group, *amounts)


@pytest.mark.parametrize(
    ("catalogue", "typed", "terms", "price"),
    [
        (SOLD, {}, MARGIN, 750),
        (SOLD, {}, {"markup_percent": 20}, 720),
        (SOLD, {"purchase_net": 400}, MARGIN, 500),
        (SOLD, {"unit_net": 900}, MARGIN, 900),
        (SOLD, {"margin_percent": 50}, {"groups": [{"group": "nodes", "margin_percent": 40}]}, 1200),
        (SOLD, {}, {"groups": [{"group": "nodes", "margin_percent": 40}], **MARGIN}, 1000),
        (EXAMPLE, {}, MARGIN, 1000),
        (LISTED, {}, MARGIN, 750),
        (LISTED, {"discount_percent": 10}, MARGIN, 900),
        (LISTED, {"discount_percent": 10, "list_net": 2000}, {}, 1800),
        (LISTED, {"discount_percent": 10, "unit_net": 800}, {}, 720),
        (LISTED, {"selling_discount_percent": 10}, MARGIN, 675),
        ((None, None, None), {"selling_discount_percent": 10}, {}, None),
    ],
)
def test_the_most_specific_term_sets_the_price_of_hardware(catalogue, typed, terms, price):
    assert price_of("nodes", catalogue, typed, terms).unit_net == price


@pytest.mark.parametrize(
    ("catalogue", "typed", "terms", "price"),
    [
        (AT_COST, {}, {}, 800),
        (EXAMPLE, {"purchase_net": 300}, {}, 400),
        (SOLD, {"purchase_net": 300}, {}, 1000),
        ((1000, 1000, 1000), {}, {}, 1000),
        (AT_COST, {"list_net": 900}, {}, 600),
        (AT_COST, {"unit_net": 700}, {}, 700),
        (AT_COST, {}, MARGIN, 750),
    ],
)
def test_the_usual_margin_applies_only_to_a_cost_without_a_selling_price(catalogue, typed, terms, price):
    assert price_of("nodes", catalogue, typed, USUAL | terms).unit_net == price


@pytest.mark.parametrize(
    ("catalogue", "typed", "terms", "price", "overtaken"),
    [
        (EXAMPLE, {"purchase_net": 999}, MARGIN, 1000, None),
        (EXAMPLE, {"purchase_net": 999}, USUAL, 1000, None),
        (EXAMPLE, {"purchase_net": 1000}, MARGIN, 1250, 1000),
        (EXAMPLE, {"purchase_net": 1200}, USUAL, 1600, 1000),
        (EXAMPLE, {"purchase_net": 1200, "list_net": 1500}, MARGIN, 1000, None),
        (LISTED, {}, MARGIN, 1000, None),
        (LISTED, {"purchase_net": 1200}, MARGIN, 1500, 1000),
        (SOLD, {}, MARGIN, 750, None),
        ((None, None, 0), {"purchase_net": 300}, USUAL, 400, None),
    ],
)
def test_a_subscription_keeps_its_public_price_until_its_cost_reaches_that(catalogue, typed, terms, price, overtaken):
    assert price_of("subscriptions", catalogue, typed, terms).unit_net == price
    list_net, cost, net = catalogue
    line = bill_line("key", 1, net, cost, group="subscriptions", list_net=list_net)
    assert overtaken_public_net(line, SizedEdit(key="item", **typed)) == overtaken


def test_a_discounted_price_knows_the_amount_before_and_where_it_came_from():
    price = price_of("nodes", AT_COST, {"selling_discount_percent": 10}, USUAL)
    assert (price.listed_net, price.unit_net, price.from_purchase) == (800, 720, True)


def test_a_markup_is_a_smaller_margin():
    """A cost of 100 sells for 150, of which 50 is a third."""
    assert [margin_of_markup(Decimal(markup)) for markup in (25, 50)] == [20, Decimal("33.3")]
