"""Prices and Documents agree on names, example prices and sums."""

from decimal import Decimal
from io import BytesIO

import openpyxl
import pytest

from tests.support.deals import DAY, deal_of, own_price_sizer
from wizard.documents.offer.commercial.bill import items_table
from wizard.documents.offer.document import offer_source
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.editing.grid_headings import HeadingRow, with_headings
from wizard.offer.editing.price_sources import describe_hardware_prices, describe_subscription_prices
from wizard.offer.items.position_edits import change_group


@pytest.mark.parametrize("cost", [None, Decimal(100)])
def test_expired_bundled_prices_are_not_the_sellers_own(cost):
    deal = deal_of(8)
    rows = grid_rows(deal.offer)
    project = deal.project
    for row in rows:
        if row.needs_price:
            project = enter_in_row(project, row, rows, "unit_net", row.price, DAY)
        else:
            project = enter_in_row(project, row, rows, "purchase_net", cost, DAY)
    offer = deal.apply(project).terms(margin_percent=Decimal(18)).offer
    assert describe_hardware_prices(offer) is None
    later = make_offer(deal.project, deal.assessment, on=DAY.replace(year=2030), view="internal")
    assert str(describe_subscription_prices(later)).startswith("List prices, which end on")


def test_a_cost_does_not_change_the_date_of_a_list_price():
    deal = deal_of(8)
    before = deal.offer.example_items.subscriptions
    rows = grid_rows(deal.offer)
    row = next(row for row in rows if row.line.group == "subscriptions")
    deal.apply(enter_in_row(deal.project, row, rows, "purchase_net", Decimal(100), DAY))
    assert deal.offer.example_items.subscriptions == before


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["binding", "tender"])
def test_no_remark_names_a_server_by_its_model(mode):
    sold_at_a_loss = deal_of(30, sizer=own_price_sizer(1)).terms(discount_percent=Decimal(50))
    for deal in (deal_of(30), deal_of(30).type_server_price(20000), sold_at_a_loss):
        offer = deal.terms(mode=mode).offer
        remarks = "\n".join(str(remark.text) for remark in offer.remarks)
        assert "Backup server: the warranty" in remarks
        for row in grid_rows(offer):
            if row.parts:
                assert str(row.line.text) not in remarks


@pytest.mark.slow
@pytest.mark.parametrize(("discount", "summed"), [(None, {"services", "training"}), (Decimal(10), {"services"})])
def test_screen_pdf_and_workbook_have_the_same_sum_of_services(discount, summed):
    deal = deal_of(8).propose_services()
    offer = deal.apply(change_group(deal.project, "services", discount_percent=discount)).offer
    expected = sum(line.net for line in offer.lines if line.group in summed)
    source = offer_source(offer, ENGLISH)
    headings = (row for row in with_headings(grid_rows(offer), source.bill_titles) if isinstance(row, HeadingRow))
    assert next(row.once_net for row in headings if row.title == "Services") == expected
    assert expected in next(row.cells for row in items_table(source).rows if "Services" in row.cells)
    sheet = openpyxl.load_workbook(BytesIO(workbook(offer, ENGLISH)), data_only=True)["Bill"]
    assert expected in next(cells for cells in sheet.values if "Services" in cells)
