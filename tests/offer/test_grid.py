"""Prices for whole servers, margins, the target price, the tax question and the prefix of offer numbers."""

import random
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.model.values.faults import InputFault
from wizard.offer.checks.tax_question import check_tax, tax_choices
from wizard.offer.design_total import offered_total
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.editing.target_price import with_discount, with_target_price

pytestmark = pytest.mark.slow


def enter(deal, field, value, part=None):
    """Enter a value for the nodes, or for one of their parts, and return their row."""
    rows = grid_rows(deal.offer)
    row = rows[0] if part is None else rows[0].parts[part]
    deal.apply(enter_in_row(deal.project, row, rows, field, None if value is None else Decimal(value), DAY))
    return grid_rows(deal.offer)[0]


@pytest.mark.parametrize("features", [(), ("branch",), ("standby",)])
def test_a_server_has_exactly_the_typed_price_and_keeps_its_hardware(features):
    deal = deal_of(30, *features)
    hardware = deal.hardware
    for cents in random.Random(1).sample(range(1, 9_000_000), 4):
        nodes = enter(deal, "unit_net", price := Decimal(cents) / 100)
        assert (nodes.price, nodes.is_example, deal.hardware) == (price, False, hardware)
        assert nodes.total == nodes.quantity * price


def test_the_price_of_a_server_holds_for_one_more_and_after_sending():
    deal = deal_of(60, preferences__topology="hci-ceph")
    before = enter(deal, "unit_net", 33_333)
    after = grid_rows(deal.send().plus("nodes_per_site").offer)[0]
    assert (after.quantity, after.price) == (before.quantity + 1, 33_333)


def test_a_margin_needs_a_cost_and_sets_the_price():
    deal = deal_of()
    with pytest.raises(InputFault, match="Enter the cost first"):
        enter(deal, "margin_percent", 20)
    enter(deal, "purchase_net", 8_000)
    nodes = enter(deal, "margin_percent", 20)
    assert (nodes.cost, nodes.margin_percent) == (8_000, 20)
    assert abs(nodes.price - 10_000) < Decimal("0.10")  # Each part is rounded to the cent.


def test_any_target_price_is_met_to_the_cent_and_can_be_removed():
    deal = deal_of().propose_services()
    total = deal.total
    for cents in random.Random(2).sample(range(int(total * 50), int(total * 100)), 12):
        target = Decimal(cents) / 100
        project = with_target_price(deal.project, target, lambda one: offered_total(one, DAY, deal.design))
        assert deal.apply(project).total == target
    assert deal.apply(with_discount(deal.project, None)).total == total


def test_the_tax_is_asked_for_a_customer_abroad_until_it_is_answered():
    assert not list(check_tax(deal_of(customer__country="DE", offer__tax_number="DE123456789").offer))
    deal = deal_of(customer__country="AT", offer__tax_number="DE123456789")
    assert [remark.level for remark in check_tax(deal.offer)] == ["note"]
    assert [remark.level for remark in check_tax(deal.terms(mode="binding").offer)] == ["blocker"]
    asked = deal.project
    rates = []
    for _, terms in tax_choices(deal.offer):
        assert not list(check_tax(deal.apply(asked).terms(**terms).offer))
        rates.append(deal.offer.vat.percent)
    assert rates == [0, 0, 19, 20]


def test_offer_numbers_take_the_prefix():
    assert deal_of(offer__number_prefix="EX").offer.number.startswith(f"EX-{DAY.year}-")
