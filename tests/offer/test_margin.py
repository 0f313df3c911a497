"""The margin of an offer, worked by hand."""

from decimal import Decimal

from tests.support.offers.single_part import binding_project_with, build_single_part_offer, single_part_assessment


def test_a_yearly_cost_counts_in_every_year():
    prices = {"unit_net": Decimal(120), "net": Decimal(1200), "purchase_net": Decimal(100)}
    offer = build_single_part_offer(binding_project_with(), single_part_assessment(per="year", **prices))
    assert offer.years == 3
    # Ten units for three years: 3,600 sold, 3,000 bought.
    costing = offer.costing
    assert (costing.net, costing.cost_net, costing.margin_net) == (3600, 3000, 600)
    assert costing.margin_percent == Decimal("16.67")
