"""The cards of the Budget step cost what they say, and the money rows add up."""

import random
from math import ceil

import pytest

from tests.support.choices import availability_choices, site_choices
from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.offers.decision_cells import budget_table
from tests.support.property_runs import EXAMPLES_OVERRIDE
from wizard.choices.alternatives.budget_range import find_range
from wizard.choices.budget.budget_answer import answer_budget, describe_verdict
from wizard.choices.results.money_rows import money_rows
from wizard.choices.sites.site_choices import row_change
from wizard.documents.wording.formatting import Formatter
from wizard.flow.offers import make_offer
from wizard.flow.outcome import describe_gap
from wizard.model.values.text import ENGLISH


def answer_of(deal):
    *_, answer = answer_budget(deal.pricer)
    return answer


def rows_of(deal):
    return dict(money_rows(make_offer(deal.project, deal.assessment, on=DAY), Formatter(ENGLISH, "EUR")))


def test_without_a_budget_the_cheapest_design_stands_beside_the_recommended_one():
    offered, cheapest = answer_of(deal_of(8)).cards
    assert (str(offered.change.title), offered.action) == ("Standard, recommended", None)
    assert str(cheapest.action) == "Set as budget"
    recommended, minimum = budget_table(deal_of(8)).values()
    assert recommended["Node failure"][1] == "no data loss"
    assert minimum["Node failure"][1] == "!up to 15 min of data loss"


def test_the_gap_ends_at_the_price_of_the_cheapest_design():
    cheapest = answer_of(deal_of(8)).totals.cheapest_net
    short, enough = (deal_of(8, budget__net=net).assessment for net in (cheapest - 1, cheapest))
    assert str(describe_gap(short)) == "Your requirements exceed the budget by at least 1 EUR"
    assert str(describe_verdict(enough, None)).startswith("The budget is sufficient, with ")


def test_servers_are_split_unless_they_have_one_price():
    deal = deal_of(8)
    module = deal.hardware.clusters[0].groups[0].memory[0].part.id
    memory = sum(line.net for line in deal.design.bill if (line.group, line.part) == ("nodes", module))
    assert rows_of(deal)["Memory"] == memory
    assert "Discount" not in rows_of(deal)  # That row takes whatever the others miss.
    deal.type_server_price(9_000)
    assert "Memory" not in rows_of(deal)
    assert sum(rows_of(deal).values()) == deal.total


@pytest.mark.slow
def test_hardware_set_by_hand_states_its_own_excess():
    deal = deal_of(8)
    budget = deal.total
    deal.plus("memory_per_node").answer({"budget.net": budget})
    answer = answer_of(deal)
    expected = f"The offer costs {deal.total - budget:,.0f} EUR more than the budget"
    assert str(describe_verdict(deal.assessment, answer.totals)) == expected
    assert answer.cards[0].change.total_net == deal.total
    assert "release" in [card.change.key for card in answer.cards]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_each_card_has_the_total_after_its_click_and_then_fits(seed):
    generator = random.Random(seed)
    deal = deal_of(generator.randint(5, 16))
    if seed % 2:
        deal.terms(discount_percent=generator.choice(["3.3", "12.5"]))
    if seed % 4 >= 2:
        deal.propose_services()
    deal.answer({"budget.net": round(deal.total * generator.choice([55, 70, 90, 110]) / 100)})
    answer = answer_of(deal)
    assert answer.cards
    for card in answer.cards:
        after = Deal(deal.project).apply(card.change.project)
        assert after.total == card.change.total_net
        assert after.total <= after.assessment.budget_net or card.change.key == "offered"
        assert abs(sum(rows_of(after).values()) - after.total) <= 0.5
        if card.change.key == "cheapest":
            assert ceil(after.total) == ceil(answer.totals.cheapest_net) == after.assessment.budget_net
        if card.closes_gap:
            assert after.project.with_trade_offs(None).budget == deal.project.budget


@pytest.mark.slow
@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 4)))
def test_there_is_a_way_if_a_row_of_sites_or_a_card_of_availability_fits(seed):
    generator = random.Random(seed)
    deal = deal_of(generator.randint(5, 50))
    deal.apply(row_change(("daily", "hourly", "mirror", "rooms")[seed % 4], ENGLISH).apply(deal.project))
    choices = (*site_choices(deal), *availability_choices(deal))
    deal.answer({"budget.net": ceil(min(choice.total for choice in choices if choice.change.design))})
    assert deal.total <= deal.assessment.budget_net or any(card.closes_gap for card in answer_of(deal).cards)


@pytest.mark.slow
def test_a_discount_pays_for_the_recommended_design_and_hides_no_data_loss():
    deal = deal_of(8)
    budget = deal.total - 100
    deal.terms(discount_percent="10").answer({"budget.net": budget})
    answer = answer_of(deal)
    recommended, *_, cheapest = answer.cards
    assert str(describe_verdict(deal.assessment, answer.totals)).endswith("also covers the recommended design")
    assert (str(recommended.action), recommended.change.project.budget.net) == ("Apply", budget)
    assert recommended.change.total_net == answer.totals.recommended_net
    assert budget_table(deal)[str(cheapest.change.title)]["Node failure"][1].startswith("!up to ")


@pytest.mark.slow
def test_the_way_back_from_a_sent_cheap_design_restores_the_support_level():
    deal = deal_of(55, availability__rpo_minutes=0)
    recommended = deal.total
    deal.answer({"budget.net": find_range(deal.pricer).cheapest_net}).keep().send()
    assert "subscription" in [deviation.rule for deviation in deal.design.deviations]
    *_, answer = answer_budget(deal.pricer)
    assert answer.cards[0].change.total_net == answer.totals.recommended_net == recommended


@pytest.mark.slow
def test_reused_servers_have_a_minimum_that_changes_no_requirement():
    deal = deal_of(60, "vmware", budget__net=5_000)
    assert deal.assessment.extension is not None
    (minimum,) = (card.change for card in answer_of(deal).cards if card.change.key == "cheapest")
    assert minimum.total_net < deal.total
    assert (minimum.design.retained_nodes, minimum.project.preferences) == (4, deal.project.preferences)
    assert deal.apply(minimum.project).total == minimum.total_net
