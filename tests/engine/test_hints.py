"""An assumption that drives the price reports the saving from a less demanding answer."""

from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.engine.projects import group, make_project
from wizard.engine.assess import assess

WORKLOAD = {"groups": [group(count=15)], "years": 0}


def assess_project(catalogue, rules, **parts):
    return assess(make_project(**{"workload": WORKLOAD, "backup": {}, **parts}), catalogue, rules, DAY)


def savings_by_key(assessment):
    return {
        assumption.key: str(assumption.saves) for assumption in assessment.assumptions if assumption.saves is not None
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("vms", "discount", "answer"), [(6, 10, {"availability.rpo_minutes": 15}), (12, 0, {"availability.ha": False})]
)
def test_a_hint_states_what_its_answer_saves(vms, discount, answer):
    deal = deal_of(vms, offer__discount_percent=discount or None)
    (key,) = answer
    hint = savings_by_key(deal.complete)[key]
    before = deal.total
    assert hint.endswith(f"saves {before - deal.answer(answer).total:,.0f} EUR.")


@pytest.mark.sweep
@pytest.mark.parametrize(
    "availability", [{"ha": True, "rpo_minutes": 0}, {"ha": False}, {"ha": True, "rpo_minutes": 15}]
)
def test_no_saving_is_reported_for_explicit_answers(catalogue, rules, availability):
    assert savings_by_key(assess_project(catalogue, rules, availability=availability)) == {}


def test_small_saving_is_not_reported(catalogue, rules):
    assessment = assess_project(catalogue, rules.with_changes({"choice.decisive_share": Fraction(9, 10)}))
    assert savings_by_key(assessment) == {}
