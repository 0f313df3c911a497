"""The order in which the Budget step prices its cards, and what they say first."""

import random

import pytest

from tests.support.deals import Deal, deal_of, deal_with_replicating_branches, with_budget
from tests.support.offers.decision_cells import budget_table
from tests.support.property_runs import EXAMPLES_OVERRIDE
from wizard.assets import AssetKind, asset_folder
from wizard.choices.alternatives.budget_range import find_range
from wizard.choices.budget.budget_answer import answer_budget, describe_verdict
from wizard.engine.search import contenders
from wizard.flow.outcome import lowest_total
from wizard.flow.steps import _budget_problems
from wizard.model.inputs.answers import with_answers
from wizard.model.values.equality_cache import EqualityCache
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow


@pytest.fixture
def sizings(monkeypatch):
    made = []
    size = contenders._size_contenders
    monkeypatch.setattr(contenders, "_size_contenders", lambda *inputs: made.append(inputs) or size(*inputs))
    return made


def test_the_offered_card_and_the_minimum_need_no_search_and_the_one_that_fits_comes_next(sizings):
    deal = with_budget(deal_of(23), 62)
    sizings.clear()
    answers = answer_budget(deal.pricer)
    first = next(answers)
    assert sizings == []
    assert [card.change.total_net for card in first.cards] == [deal.total]
    assert first.places.count(None) == 2
    offered, minimum, reserved = next(answers).places
    assert (offered.change.total_net, minimum.is_being_checked, reserved) == (deal.total, True, None)
    assert sizings == []
    *_, way = next(answers).places
    assert way.change.total_net <= deal.assessment.budget_net


@pytest.mark.parametrize("percent", [55, 62, 85, 97, 120])
def test_an_amount_on_a_card_is_final(percent):
    *earlier, last = answer_budget(with_budget(deal_of(23), percent).pricer)
    final = [card.change.total_net for card in last.cards]
    assert last.cards == last.places
    for answer in earlier:
        shown = [card.change.total_net for card in answer.cards]
        assert shown == [total for total in final if total in shown]


def varied_deal(seed):
    """Return an example with more or fewer VMs. The first two seeds leave it as it is."""
    names = ("standby-site", "two-sites", "small-company-ha", "branch-office")
    project = read_project(asset_folder(AssetKind.TEMPLATES) / "examples" / f"{names[seed % len(names)]}.json")
    dice = random.Random(seed)
    groups = [group.model_dump() for group in project.workload.groups]
    if seed >= 2:
        for group in groups:
            group["count"] = dice.randint(1, 2 * group["count"])
    return Deal(with_answers(project, {"workload.groups": groups, "budget.net": None}))


@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 4)))
def test_the_minimum_is_shown_early_and_no_restored_rule_undercuts_it(seed):
    deal = varied_deal(seed)
    lowest = find_range(deal.pricer).cheapest_net
    answers = list(answer_budget(deal.pricer))
    shown = [card for answer in answers for card in answer.places if card and card.change.key == "cheapest"]
    assert (shown[0].is_being_checked, shown[-1].is_being_checked) == (True, False)
    assert {card.change.total_net for card in shown} == {lowest}
    # The terminal and the JSON name the minimum of a sizing whose budget is too low.
    assert lowest_total(deal.answer({"budget.net": 1000}).assessment) == lowest


def test_the_page_and_the_list_of_steps_name_one_shortfall():
    deal = with_budget(deal_of(23), 62)
    (problem,) = _budget_problems(deal.project, deal.assessment)
    amount = str(problem.text).removesuffix(" over budget")
    for answer in answer_budget(deal.pricer):
        assert str(describe_verdict(deal.assessment, answer.totals)).startswith(f"The offer costs {amount} more")


def test_the_minimum_marks_its_support_level_and_its_fullest_resource():
    recommended, minimum = budget_table(deal_of(60)).values()
    assert (recommended["Subscription"], minimum["Subscription"]) == (["Standard"], ["!Basic"])
    assert not any(line.startswith("!") for lines in recommended.values() for line in lines)
    assert minimum["Highest utilisation"][0] == "!Cores 100 %"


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
