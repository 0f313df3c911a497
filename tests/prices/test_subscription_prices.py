"""Nine list prices decide all subscription prices and a reseller's costs."""

from datetime import date
from decimal import Decimal

import pytest

from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.subscription_list import describe_ending_subscriptions
from wizard.offer.items.subscription_prices import list_amount, listed_subscriptions
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.catalogue.part_edits import (
    edit_part,
    renew_subscription_prices,
    set_part_field,
    with_reseller_discount,
)

DAY = date(2027, 2, 15)
LAST_DAY = date(2028, 1, 9)
BUNDLED = bundled_catalogue()
RESELLER = with_reseller_discount(BUNDLED, Decimal(20), DAY, ENGLISH)


def edited(catalogue, part_id, field, value):
    return edit_part(catalogue, part_id, field, Decimal(value), DAY, ENGLISH)


def renewed(catalogue, basic=None, last_day=LAST_DAY):
    amounts = {part.id: list_amount(part.price) for part in listed_subscriptions(catalogue)}
    if basic is not None:
        amounts["pve-basic-1"] = Decimal(basic)
    return renew_subscription_prices(catalogue, amounts, last_day, DAY, ENGLISH)


def basic(catalogue, field):
    return [getattr(catalogue.parts[f"pve-basic-{sockets}"].price, field) for sockets in (1, 2, 4, 8)]


WAYS = {
    "form": renewed,
    "list price": lambda catalogue, amount: edited(catalogue, "pve-basic-1", "list_net", amount),
    "selling price": lambda catalogue, amount: edited(catalogue, "pve-basic-1", "net", amount),
}
each_way = pytest.mark.parametrize("enter", WAYS.values(), ids=WAYS)


def test_saving_the_nine_prices_unchanged_renews_every_subscription():
    catalogue = renewed(BUNDLED)
    assert len(listed_subscriptions(BUNDLED)) == 9
    assert [part.price.net for part in catalogue.subscriptions] == [part.price.net for part in BUNDLED.subscriptions]
    assert {(part.price.is_own, part.price.valid_until) for part in catalogue.subscriptions} == {(True, LAST_DAY)}
    assert describe_ending_subscriptions(catalogue, DAY) is None
    assert all(part.price.indicative for part in catalogue.platforms)


@each_way
def test_the_prices_for_several_sockets_follow_for_a_year(enter):
    catalogue = enter(BUNDLED, 390)
    assert basic(catalogue, "net") == [390, 780, 1560, 3120]
    assert min(basic(catalogue, "valid_until")) >= LAST_DAY
    assert basic(enter(catalogue, 400), "net") == [400, 800, 1600, 3200]
    assert catalogue.parts["pve-standard-2"].price.net == 1100


@each_way
def test_a_resellers_costs_follow_and_another_discount_keeps_the_price(enter):
    catalogue = enter(RESELLER, 390)
    assert basic(catalogue, "purchase_net") == [312, 624, 1248, 2496]
    catalogue = with_reseller_discount(catalogue, Decimal(10), DAY, ENGLISH)
    assert (basic(catalogue, "net")[:2], basic(catalogue, "purchase_net")[:2]) == ([390, 780], [351, 702])


@each_way
def test_an_entered_price_or_cost_stays(enter):
    catalogue = edited(edited(RESELLER, "pve-basic-2", "net", 700), "pve-basic-4", "purchase_net", 1000)
    catalogue = enter(catalogue, 390)
    assert basic(catalogue, "net") == [390, 700, 1560, 3120]
    assert basic(catalogue, "purchase_net") == [312, 560, 1000, 2496]


def test_a_discount_for_several_sockets_follows_that_for_one_unless_it_is_their_own():
    catalogue = edited(RESELLER, "pve-basic-4", "discount_percent", 30)
    # A third off 370 is rounded, so that the costs are no exact multiples of each other.
    catalogue = edited(catalogue, "pve-basic-1", "discount_percent", "33.33")
    assert basic(catalogue, "purchase_net")[:3] == [Decimal("246.68"), Decimal("493.36"), 1036]
    assert basic(edited(catalogue, "pve-basic-1", "discount_percent", 10), "purchase_net") == [333, 666, 1036, 2664]


def test_a_cost_for_one_socket_is_multiplied_by_the_sockets():
    catalogue = edited(BUNDLED, "pve-basic-1", "purchase_net", 300)
    assert basic(edited(catalogue, "pve-basic-1", "purchase_net", 310), "purchase_net") == [310, 620, 1240, 2480]


def test_a_price_for_two_sockets_that_an_earlier_version_left_behind_follows():
    catalogue = set_part_field(BUNDLED, "pve-basic-1", "net", Decimal(390), DAY, ENGLISH)
    assert basic(catalogue, "net")[:2] == [390, 740]
    assert basic(renewed(catalogue), "net")[:2] == [390, 780]


def test_a_cell_keeps_the_last_day_of_the_form():
    assert set(basic(edited(renewed(BUNDLED), "pve-basic-1", "net", 390), "valid_until")) == {LAST_DAY}


def test_in_another_currency_the_form_keeps_proxmoxs_and_a_cell_takes_the_catalogues():
    in_euros = BUNDLED.with_each_price(lambda price: price.model_copy(update={"currency": "EUR"}))
    catalogue = in_euros.model_copy(update={"currency": "USD"})
    assert set(basic(renewed(catalogue, 390), "currency")) == {"EUR"}
    in_dollars = edited(catalogue, "pve-basic-1", "net", 450)
    assert (set(basic(in_dollars, "currency")), basic(in_dollars, "net")[1]) == ({None}, 900)


@pytest.mark.parametrize(("amount", "last_day"), [(0, LAST_DAY), (10**9, LAST_DAY), (390, date(2027, 2, 14))])
def test_an_impossible_renewal_is_refused(amount, last_day):
    with pytest.raises(InputFault):
        renewed(BUNDLED, amount, last_day)
