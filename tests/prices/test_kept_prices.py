"""Prices kept from an offer change later totals, but no design."""

from datetime import timedelta
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.flow.sizing import Sizer
from wizard.model.values.money import to_cents
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position
from wizard.prices.catalogue.typed_prices import has_prices_to_keep, with_typed_fields


def parts_of(deal):
    return [(line.part, line.quantity) for line in deal.assessment.chosen.bill]


@pytest.mark.parametrize("factor", ["0.8", "1.3"])
def test_kept_part_prices_neither_attract_nor_repel_the_search(factor):
    first = deal_of(20)
    catalogue = first.sizer.catalogue
    project = first.project
    for line in first.offer.lines:
        if line.part in catalogue.parts:
            net = to_cents(catalogue.parts[line.part].price.net * Decimal(factor))
            project = change_position(project, line, unit_net=net, number=f"N-{line.part}")
    first.apply(project)
    sizer = Sizer(with_typed_fields(catalogue, first.offer, DAY, ENGLISH), first.sizer.rulebook)
    assert deal_of(20).use_prices(sizer).total == first.total
    for vms in (5, 20, 60, 150):
        assert parts_of(deal_of(vms).use_prices(sizer)) == parts_of(deal_of(vms))


@pytest.mark.slow
@pytest.mark.parametrize("days", [-3, 7, 90])
def test_a_saved_price_keeps_the_suppliers_last_day(days):
    last_day = DAY + timedelta(days=days)
    deal = deal_of(20).type_server_price(15_000)
    server = next(line for line in deal.offer.lines if line.is_whole_server)
    switch = next(line for line in deal.offer.lines if line.group == "network")
    project = change_position(deal.project, switch, unit_net=Decimal(4_321), valid_until=last_day)
    deal.apply(change_position(project, server, valid_until=last_day))
    catalogue = with_typed_fields(deal.sizer.catalogue, deal.offer, DAY, ENGLISH)
    assert not has_prices_to_keep(deal.offer, catalogue)
    later = deal_of(20).use_prices(Sizer(catalogue, deal.sizer.rulebook)).offer
    saved = [line for line in later.lines if line.key in (server.key, switch.key)]
    assert [(line.price_valid_until, line.price_stale) for line in saved] == [(last_day, days < 0)] * 2
