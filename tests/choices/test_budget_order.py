"""The order in which the Budget step prices its cards, and what they say first."""

import pytest

from tests.support.deals import deal_of, deal_with_replicating_branches, with_budget
from tests.support.offers.decision_cells import budget_table
from wizard.choices.budget.budget_answer import answer_budget, describe_verdict
from wizard.engine.search import contenders
from wizard.flow.steps import _budget_problems
from wizard.model.values.equality_cache import EqualityCache

pytestmark = pytest.mark.slow


@pytest.fixture
def sizings(monkeypatch):
    made = []
    size = contenders._size_contenders
    monkeypatch.setattr(contenders, "_size_contenders", lambda *inputs: made.append(inputs) or size(*inputs))
    return made


def test_the_offered_card_needs_no_search_and_the_one_that_fits_comes_next(sizings):
    deal = with_budget(deal_of(23), 62)
    sizings.clear()
    answers = answer_budget(deal.pricer)
    first = next(answers)
    assert sizings == []
    assert [card.change.total_net for card in first.cards] == [deal.total]
    assert first.places.count(None) == 2
    offered, reserved, way = next(answers).places
    assert (offered.change.total_net, reserved) == (deal.total, None)
    assert way.change.total_net <= deal.assessment.budget_net


@pytest.mark.parametrize("percent", [55, 62, 85, 97, 120])
def test_an_amount_on_a_card_is_final(percent):
    *earlier, last = answer_budget(with_budget(deal_of(23), percent).pricer)
    final = [card.change.total_net for card in last.cards]
    assert None not in last.places
    for answer in earlier:
        shown = [card.change.total_net for card in answer.cards]
        assert shown == [total for total in final if total in shown]


def test_the_page_and_the_list_of_steps_name_one_shortfall():
    deal = with_budget(deal_of(23), 62)
    (problem,) = _budget_problems(deal.project, deal.assessment)
    amount = str(problem.text).removesuffix(" over budget")
    for answer in answer_budget(deal.pricer):
        assert str(describe_verdict(deal.assessment, answer.totals)).startswith(f"The offer costs {amount} more")


def test_the_minimum_marks_its_support_level_and_its_full_memory():
    recommended, minimum = budget_table(deal_of(60)).values()
    assert (recommended["Subscription"], minimum["Subscription"]) == (["Standard"], ["!Basic"])
    assert not any(line.startswith("!") for lines in recommended.values() for line in lines)
    assert minimum["Highest utilisation"][0].startswith("!Memory 9")


@pytest.mark.parametrize("is_fitted", [False, True])
def test_a_manufacturer_that_causes_trade_offs_gets_an_alternative(is_fitted):
    deal = with_budget(deal_of(8, preferences__vendor="Dell").propose_services(), 80)
    *_, answer = answer_budget((deal.fit() if is_fitted else deal).pricer)
    without = answer.cards[-1]
    assert (str(without.change.title), without.conditions) == ("Any manufacturer", ())
    assert without.change.total_net <= deal.assessment.budget_net
    *with_dell, other = (column["Manufacturer"] for column in budget_table(deal).values())
    assert all(names == ["Dell"] for names in with_dell)
    assert other != ["Dell"]


def test_typing_a_name_repeats_no_sizing(sizings):
    deal = with_budget(deal_with_replicating_branches(), 70)
    list(answer_budget(deal.pricer))
    deal.buttons()
    sizings.clear()
    list(answer_budget(deal.answer({"customer.name": "Another Ltd"}).pricer))
    assert sizings == []


def test_heavy_results_leave_the_cache_sooner():
    cache = EqualityCache(maxsize=10, max_weight=6)
    for key, weight in (("a", 1), ("b", 2), ("c", 3), ("d", 1)):
        cache.get_or_compute(key, key.upper, weight)
    assert cache.values() == ["D", "C", "B"]
    cache.get_or_compute("huge", str, 99)
    assert cache.values() == [""]
