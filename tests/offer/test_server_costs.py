"""A server's cost, and the clicks that must not give money away."""

from datetime import date
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from tests.support.prices.partner_files import WHOLE_QUOTE
from tests.support.tutorial import load_prices
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.confirmation import confirm_prices, price_questions
from wizard.offer.editing.grid import enter_in_row, grid_rows, server_builds
from wizard.offer.editing.server_prices import confirm_server_prices
from wizard.offer.items.subscription_list import describe_ending_subscriptions, subscription_warnings
from wizard.prices.catalogue.part_edits import confirm_subscription_prices, edit_part
from wizard.prices.catalogue.typed_prices import typed_server_prices


@pytest.fixture(scope="module")
def listed(tmp_path_factory):
    """The sample price list with a markup of 18 %."""
    return bundled_sizer(load_prices(tmp_path_factory.mktemp("prices")))


def binding(guests=30, *features, sizer=SIZER, **terms):
    deal = deal_of(guests, *features, sizer=sizer, preferences__only_own_parts=sizer is not SIZER)
    return deal.terms(mode="binding", vendor="Example Ltd", warranty="5 years, next business day", **terms)


def nodes(deal):
    return grid_rows(deal.offer)[0]


def enter(deal, field, value, row=None):
    rows = grid_rows(deal.offer)
    deal.apply(enter_in_row(deal.project, row or rows[0], rows, field, Decimal(value), DAY))
    return nodes(deal)


def confirm_servers(deal):
    builds = server_builds(grid_rows(deal.offer))
    return nodes(deal.apply(confirm_server_prices(deal.project, builds, [builds[0].key], DAY)))


def loss_levels(deal):
    return [remark.level for remark in deal.offer.remarks if "at or below" in str(remark.text)]


def example_cards(deal):
    cards = {card.id for card in deal.sizer.catalogue.adapters}
    return [line.part for line in deal.offer.lines if line.part in cards and deal.offer.has_example_price(line)]


@pytest.mark.sweep
@pytest.mark.parametrize("guests", [20, 10, 36, 50, 70, 100])
def test_the_sample_list_needs_no_example_card(listed, guests):
    deal = deal_of(guests, sizer=listed, preferences__only_own_parts=True)
    assert example_cards(deal) == []
    assert "specified" not in str(deal.assessment.recommendation)
    deal.type_server_price(20_000).answer({"workload.groups.0.count": guests - 2})
    assert example_cards(deal) == []


@pytest.mark.parametrize(("keeps_estimates", "difference"), [(True, 0), (False, -4 * 1250 * Decimal("0.97"))])
def test_either_answer_settles_the_confirmation_at_the_amount_that_it_shows(listed, keeps_estimates, difference):
    deal = binding(sizer=listed, discount_percent=3)
    before = deal.total
    answers = price_questions(deal.offer)["accessories"].answers
    (answer,) = (one for one in answers if one.keeps_estimates == keeps_estimates)
    deal.apply(confirm_prices(deal.project, deal.offer, DAY, keeps_estimates=keeps_estimates))
    assert deal.total - before == answer.difference_net == difference
    assert (price_questions(deal.offer), deal.offer.sendable) == ({}, True)


def test_a_typed_margin_is_shown_as_typed_and_the_estimate_is_named(listed):
    deal = binding(sizer=listed)
    assert nodes(deal).margin_percent == Decimal("15.3")  # 18 / 118 = 15.254
    row = enter(deal, "margin_percent", "24.75")
    assert (row.margin_percent, str(row.cost_gap)) == (Decimal("24.75"), "1,250.00 of each server’s cost is estimated")


def test_only_the_known_costs_block_while_many_parts_have_none():
    deal = binding()
    assert enter(deal, "purchase_net", 3000, nodes(deal).parts[0]).cost is None
    enter(deal, "unit_net", "3000.01")
    assert loss_levels(deal) == []
    enter(deal, "unit_net", 3000)
    assert loss_levels(deal) == ["blocker"]


def test_added_parts_earn_the_margin_which_a_confirmed_price_still_follows():
    deal = binding(margin_percent=18)
    before = enter(deal, "purchase_net", 19_800)
    changed = nodes(deal.plus("memory_per_node"))
    cost = 19_800 + (changed.price - before.price) * Decimal("0.82")
    assert (changed.cost, changed.margin_percent) == (cost, 18)
    confirmed = confirm_servers(deal)
    assert (confirmed.price, confirmed.cost_gap, confirmed.is_example) == (changed.price, changed.cost_gap, False)
    assert [price.purchase_net for price in typed_server_prices(deal.offer, SIZER.catalogue)] == [None]
    (shared,) = make_offer(deal.project, deal.assessment, on=DAY).project.offer.server_prices
    assert (shared.known_cost_net, shared.confirmed_margin_percent) == (None, None)
    assert nodes(deal.terms(margin_percent=50)).price == 2 * cost
    typed = enter(deal, "purchase_net", 21_000)
    assert (typed.price, typed.cost_gap) == (42_000, None)


def test_a_loss_that_rests_on_an_estimate_is_a_note():
    deal = binding(margin_percent=18)
    enter(deal, "purchase_net", 19_800)
    enter(deal.plus("memory_per_node"), "unit_net", 19_801)
    assert loss_levels(deal) == ["note"]
    enter(deal, "unit_net", 19_800)
    assert loss_levels(deal) == ["blocker"]


def test_the_end_of_the_bundled_subscription_prices_is_told_until_others_are_typed():
    def notes(deal):
        return [
            (one.level, "10 January 2027" in str(one.text))
            for one in deal.offer.remarks
            if one.subject == "subscriptions"
        ]

    days_left = (date(2027, 1, 10) - DAY).days
    deal = binding(valid_days=days_left)
    assert notes(deal) == []
    assert notes(deal.terms(valid_days=days_left + 1)) == [("note", True)]
    assert notes(deal.apply(confirm_prices(deal.project, deal.offer, DAY))) == [("note", True)]
    for row in grid_rows(deal.offer):
        if row.line.group == "subscriptions":
            enter(deal, "unit_net", row.price + 10, row)
    assert notes(deal) == []


def test_the_terminal_names_a_subscription_of_the_offer():
    deal = binding(valid_days=365)
    deal.answer({"preferences.subscription": "premium"})
    (warning,) = subscription_warnings(deal.offer)
    assert "--set pve-premium-1.net=" in str(warning)


def test_confirming_the_catalogues_subscriptions_renews_their_list_only_after_its_end():
    later = date(2027, 3, 1)
    assert describe_ending_subscriptions(confirm_subscription_prices(SIZER.catalogue, later, ENGLISH), later) is None
    catalogue = confirm_subscription_prices(SIZER.catalogue, DAY, ENGLISH)
    assert describe_ending_subscriptions(SIZER.catalogue, DAY) is None
    assert "10 January 2027" in str(describe_ending_subscriptions(catalogue, later))
    for part in catalogue.subscriptions:
        catalogue = edit_part(catalogue, part.id, "net", part.price.net + 10, later, ENGLISH)
    assert describe_ending_subscriptions(catalogue, later) is None


@pytest.mark.slow
def test_freight_is_named_once_its_servers_are_gone(tmp_path):
    deal = deal_of(60).use_quote(tmp_path, (WHOLE_QUOTE[0], ("Freight and insurance", 1, 350, ())))
    assert not any("Freight" in str(remark.text) for remark in deal.offer.remarks)
    deal.apply(deal.project.model_copy(update={"configuration": None, "automatic": None, "kept_for": None}))
    assert any("“Freight and insurance” comes from" in str(remark.text) for remark in deal.offer.remarks)


def test_a_typed_cost_without_a_margin_covers_the_accessories_and_keeps_the_total():
    deal = binding()
    total = deal.total
    row = enter(deal, "purchase_net", 9000)
    assert (row.cost_gap, deal.total) == (None, total)
    assert row.margin_percent == round(100 - 100 * 9000 / row.price, 1)
    assert nodes(deal.terms(margin_percent=18)).cost_gap is None
