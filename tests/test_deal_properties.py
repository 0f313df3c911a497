"""Seeded properties of deals that start as the window creates them: a typed list, and mostly default answers."""

import random
from decimal import Decimal

import pytest

from tests.support.deals import Deal, with_budget
from tests.support.property_runs import example_count
from wizard.flow.outcome import offered_trade_offs
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS

SIZES = [(2, 4, 60), (2, 8, 100), (4, 8, 120), (4, 16, 200), (8, 32, 500)]
ANSWERS = [
    {},
    {},
    {"availability.rpo_minutes": 15},
    {"availability.ha": False},
    {"backup.offsite": "one-way"},
    {"preferences.standard": "economy"},
    {"workload.groups.0.cluster": "DMZ"},
    {"budget.net": 70_000},
]
pytestmark = pytest.mark.slow

SEEDS = range(example_count(8))


def typed_project(dice):
    groups = []
    for vcpus, memory, disk in dice.sample(SIZES, 3):
        count = dice.choice([2, 6, 10, 24])
        groups.append({"count": count, "vcpus": vcpus, "memory": f"{memory} GiB", "disk": f"{disk} GiB"})
    project = with_answers(new_project(), {"workload.groups": groups})
    return with_answers(project, dice.choice(ANSWERS))


def keep_somehow(deal, dice, actions=("price", "send", "fit")):
    action = dice.choice(actions)
    if action == "markup":
        return deal.terms(markup_percent=Decimal(12))
    if action == "price":
        return deal.type_server_price(20_000)
    if action == "send":
        return deal.send()
    return deal.answer({"budget.net": (deal.total * Decimal("0.9")).quantize(1)}).fit()


@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", SEEDS)
def test_naming_the_only_site_changes_no_hardware_or_price(seed):
    dice = random.Random(seed)
    deal = Deal(typed_project(dice))
    if seed % 3:
        keep_somehow(deal, dice)
    before = list(deal.parts().values()), deal.total
    deal.answer({"sites": [{"name": "Works"}]})
    assert (list(deal.parts().values()), deal.total) == before


@pytest.mark.parametrize("seed", SEEDS)
def test_storing_a_design_as_kept_changes_nothing(seed):
    deal = Deal(typed_project(random.Random(100 + seed)))
    before = deal.hardware, deal.total
    deal.keep()
    assert (deal.hardware, deal.total) == before


@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", SEEDS)
def test_after_a_change_of_the_vms_automatic_servers_are_those_of_a_fresh_project(seed):
    dice = random.Random(200 + seed)
    deal = keep_somehow(Deal(typed_project(dice)), dice, ("markup", "send", "fit"))  # a priced server keeps its model
    count = deal.project.workload.groups[1].count
    deal.answer({"workload.groups.1.count": dice.choice([count // 2, count + 1, 3 * count])})
    stored = dict.fromkeys(("kept_for", "automatic", "configuration", "revisions"))
    assert deal.servers == Deal(with_answers(deal.project, stored)).servers


def deal_with_budget(seed):
    dice = random.Random(seed)
    project = with_answers(typed_project(dice), {"budget.net": None})
    if seed % 4 == 3:
        project = with_answers(project, {"preferences.standard": "performance"})
    if seed % 3 == 2:
        project = with_answers(project, {"sites": [{"name": "Main"}, {"name": "Standby", "role": "standby"}]})
    return with_budget(Deal(project), dice.choice([80, 90, 90, 105])), dice


@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", SEEDS)
def test_storing_the_trade_offs_of_a_budget_changes_nothing(seed):
    deal, _ = deal_with_budget(300 + seed)
    stored = Deal(deal.project_to_edit)
    assert stored.project.budget.concessions is not None
    assert (stored.hardware, stored.total, stored.offer.number) == (deal.hardware, deal.total, deal.offer.number)
    assert offered_trade_offs(stored.assessment) == offered_trade_offs(deal.assessment)


@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(
    ("path", "values"), [("preferences.subscription", SUBSCRIPTION_LEVELS), ("budget.subscription_years", range(1, 6))]
)
def test_a_higher_subscription_level_or_a_longer_term_never_lowers_the_total(seed, path, values):
    deal, dice = deal_with_budget(400 + seed)
    if dice.random() < 0.5:
        keep_somehow(deal, dice, ("markup", "price", "send", "fit"))
    as_first_click = [Deal(deal.project).answer({path: value}).total for value in values]
    in_turn = [deal.answer({path: value}).total for value in values]
    assert as_first_click == in_turn == sorted(in_turn)
