"""An open question that decides the price says what a milder answer would save."""

from fractions import Fraction

import pytest

from tests.engine.conftest import DAY, group, make_project
from wizard.engine.assess import assess

WORK = {"groups": [group(count=20)], "years": 0}


def assessed(catalogue, rules, **parts):
    return assess(make_project(**{"workload": WORK, "backup": {}, **parts}), catalogue, rules, DAY)


def saved(assessment):
    return {one.key: str(one.saves) for one in assessment.assumptions if one.saves is not None}


def price(assessment, *topologies):
    return min(one.design.price.total_net for one in assessment.topologies if one.design and one.id in topologies)


def test_what_a_milder_answer_saves_is_the_difference_to_the_project_that_gives_it(catalogue, rules):
    unsaid = assessed(catalogue, rules)
    now = unsaid.best.design.price.total_net
    alone = assessed(catalogue, rules, availability={"ha": False})
    late = assessed(catalogue, rules, availability={"ha": True, "rpo_minutes": 15})
    found = saved(unsaid)
    assert f"{now - price(alone, 'single-raid'):,.2f} EUR less" in found["availability.ha"]
    assert f"saves {now - price(late, 'two-node-replicated'):,.2f} EUR" in found["availability.rpo_minutes"]


@pytest.mark.parametrize(
    "availability", [{"ha": True, "rpo_minutes": 0}, {"ha": False}, {"ha": True, "rpo_minutes": 15}]
)
def test_nothing_is_said_where_the_question_was_answered(catalogue, rules, availability):
    assert saved(assessed(catalogue, rules, availability=availability)) == {}


def test_a_small_difference_is_not_worth_a_word(catalogue, rules):
    found = assessed(catalogue, rules.with_changes({"choice.decisive_share": Fraction(9, 10)}))
    assert saved(found) == {}
