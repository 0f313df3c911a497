"""No budget, however low, leaves the user without a priced next step."""

import pytest

from tests.support.deals import deal_of
from wizard.choices.budget.budget_answer import answer_budget, describe_lack_of_options, is_out_of_reach
from wizard.choices.budget.budget_ways import describe_ways_out, find_budget_ways
from wizard.choices.results.money_rows import largest_rows, money_rows
from wizard.choices.sites.site_choices import row_change
from wizard.documents.wording.formatting import Formatter
from wizard.flow.outcome import budget_shortfall, count_new_switches, main_site_design
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("vms", "row", "clusters"), [(30, None, [True, False]), (12, "rooms", None), (3, "daily", None)]
)
def test_a_budget_of_one_euro_gets_ever_cheaper_compromises_that_cost_what_they_say(vms, row, clusters):
    deal = deal_of(vms)
    if row is not None:
        deal.apply(row_change(row, ENGLISH).apply(deal.project))
    deal.enter_budget(1)
    *_, answer = answer_budget(deal.pricer)
    options = [card for card in answer.cards if card.answers]
    totals = [card.change.total_net for card in options]
    assert is_out_of_reach(answer, deal.assessment)
    assert None not in answer.places
    assert answer.totals.cheapest_net > totals[0]
    assert totals == sorted(set(totals), reverse=True)
    assert clusters in (None, [main_site_design(card.change.design).node_count > 1 for card in options])
    verdict = describe_lack_of_options(answer, deal.assessment)
    assert f"The cheapest costs {totals[-1]:,.0f}" in str(verdict)
    assert describe_ways_out(deal.pricer)[0] == verdict
    assert "The budget is raised" in str(options[-1].consequences[-1])
    deal.apply(options[-1].change.project)
    assert (deal.total, budget_shortfall(deal.assessment)) == (totals[-1], None)


def test_the_customers_own_switches_are_offered_before_a_site_is_given_up():
    deal = deal_of(12)
    deal.apply(row_change("three", ENGLISH).apply(deal.project))
    *_, answer = answer_budget(deal.pricer)
    deal.enter_budget(int(answer.totals.cheapest_net) - 2_000)
    first = next(find_budget_ways(deal.pricer)).change
    assert str(first.title) == "Use your own switches"
    assert len(first.design.rooms) == 3
    assert count_new_switches(first.design) < count_new_switches(deal.design)


@pytest.mark.parametrize("discount", [None, 10])
def test_the_bars_add_up_to_the_total(discount):
    offer = deal_of(40).propose_services().terms(discount_percent=discount).offer
    formatter = Formatter(ENGLISH, offer.currency)
    rows = largest_rows(money_rows(offer, formatter), formatter)
    assert [row.label for row in rows[5:]] == ["Everything else", *["Discount"] * bool(discount)]
    assert sum(row.net for row in rows) == round(offer.total_net)
