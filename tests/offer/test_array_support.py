"""The support of a new storage system is estimated at example prices, and counts once."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of, own_price_sizer
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.items.position_edits import change_position, enter_value


def array_deal(*features, **answers):
    return deal_of(30, *features, preferences__topology="cluster-shared", **answers)


def array_lines(deal):
    return [line for line in deal.offer.lines if line.server is not None and line.server.role == "storage"]


def support(deal):
    return [line for line in deal.offer.lines if line.is_array_support]


def type_price(deal, line, amount):
    return deal.apply(enter_value(deal.project, line, "unit_net", Decimal(amount), DAY))


@pytest.mark.parametrize(
    ("standard", "features"), [("economy", ()), pytest.param("standard", ["branch"], marks=pytest.mark.slow)]
)
def test_a_tenth_of_the_price_is_billed_each_year_and_ranked_once(standard, features):
    deal = array_deal(*features, preferences__standard=standard)
    (line,) = support(deal)
    assert (line.per, line.net) == ("year", round(sum(part.net for part in array_lines(deal)) / 10))
    assert deal.design.ranking_net == deal.design.price.total_net == deal.total
    assert not deal.offer.arrays_without_support


@pytest.mark.slow
def test_the_estimate_goes_with_the_last_example_price():
    deal = array_deal()
    chassis, drives = array_lines(deal)
    assert support(type_price(deal, chassis, 10_000))
    assert not support(type_price(deal, drives, 1000))
    assert deal.design.unbilled_net == (10_000 + drives.quantity * 1000) * 3 / 10
    assert deal.offer.arrays_without_support
    assert not deal.apply(change_position(deal.project, chassis, support="On site")).offer.arrays_without_support
    assert not support(array_deal(sizer=own_price_sizer(1)))


@pytest.mark.slow
@pytest.mark.parametrize("typed", [[], [900]])
def test_only_a_typed_support_outlasts_one_price_for_the_whole_system(typed):
    deal = array_deal()
    for amount in typed:
        type_price(deal, support(deal)[0], amount)
    rows = grid_rows(deal.offer)
    row = next(row for row in rows if row.block is not None and row.block.server.role == "storage")
    deal.apply(enter_in_row(deal.project, row, rows, "unit_net", Decimal(20_000), DAY))
    assert [line.net for line in support(deal)] == typed


@pytest.mark.slow
def test_an_item_replaces_the_estimate_and_a_sent_system_gains_none():
    item = {"id": "care", "text": "Array support", "group": "support", "unit_net": "3000"}
    deal = array_deal(offer__positions=[item])
    assert not support(deal)
    assert not deal.offer.arrays_without_support
    assert not support(deal.send().answer({"offer.positions": None, "workload.groups.0.count": 31}))
    assert support(array_deal().send().answer({"title": "Second revision"}))
