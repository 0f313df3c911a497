"""What next offers take over: the usual margin, and the seller's details."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of, own_price_sizer
from tests.support.offers.sending import offer_of, send
from wizard.flow.offers import make_offer
from wizard.model.inputs.offer_terms import OfferTerms, Particulars, PositionTerms
from wizard.model.sales.selling_price import selling_price
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.editing.usual_terms import details_to_remember, read_usual_margin, with_usual_margin
from wizard.persistence.projects import project_text

D = Decimal


@pytest.mark.parametrize(
    ("position", "offer", "group", "catalogue", "expected"),
    [
        ({}, {}, "nodes", (None, D(80), D(80)), 100),
        ({}, {}, "nodes", (None, D(80), D(92)), 92),
        ({}, {}, "nodes", (None, None, D(70)), 70),
        ({}, {"markup_percent": 10}, "nodes", (None, D(80), D(80)), 88),
        ({"purchase_net": 80}, {}, "nodes", (None, None, D(70)), 100),
        ({"purchase_net": 80}, {}, "subscriptions", (None, None, D(90)), 90),
        ({"purchase_net": 80, "markup_percent": 5}, {}, "nodes", (None, None, None), 84),
        ({"purchase_net": 80, "unit_net": 95}, {}, "nodes", (None, None, None), 95),
    ],
)
def test_usual_margin_applies_only_to_a_bare_cost(position, offer, group, catalogue, expected):
    terms = OfferTerms(usual_margin_percent=20, **offer)
    assert selling_price(PositionTerms(**position), terms, group, *catalogue).unit_net == expected


@pytest.mark.parametrize("setting", [None, "", "much", "100", "-1", "NaN"])
def test_an_invalid_saved_margin_is_none(setting):
    assert read_usual_margin(setting) is None


@pytest.mark.slow
def test_the_customers_project_has_the_prices_but_not_the_usual_margin():
    deal = deal_of()
    deal.apply(with_usual_margin(deal.project, "20"))
    rows = grid_rows(offer_of(deal.project, "internal"))
    deal.apply(enter_in_row(deal.project, rows[0], rows, "purchase_net", D(8000), DAY))
    cable = next(row for row in rows if row.line.group == "network")
    project = deal.apply(enter_in_row(deal.project, cable, rows, "purchase_net", D(800), DAY)).project
    for offer in (offer_of(project), offer_of(send(project))):
        assert offer.lines[0].unit_net == 10_000
        assert [line.unit_net for line in offer.lines if line.key == cable.key] == [1000]
        assert offer.total_net == deal.design.price.total_net
        assert '"usual_margin_percent"' not in project_text(offer.project)
        assert offer_of(offer.project).total_net == offer.total_net


@pytest.mark.slow
def test_a_typed_cost_leaves_the_selling_price_of_an_own_list():
    sizer = own_price_sizer(1)

    def rows_of(project):
        return grid_rows(make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY, view="internal"))

    project = with_usual_margin(deal_of(sizer=sizer).project, "20")
    rows = rows_of(project)
    part = rows[0].parts[1]
    changed = rows_of(enter_in_row(project, part, rows, "purchase_net", D(8), DAY))[0].parts[1]
    assert (changed.cost, changed.price) == (8, part.price)


def test_the_terms_of_a_bid_are_never_remembered():
    bid = OfferTerms(mode="tender", vendor="Example IT", warranty="7 years", payment="90 days", delivery="1 week")
    assert details_to_remember(bid, set(Particulars.model_fields)) == Particulars(vendor="Example IT")
