"""A budget relaxes the standard in a fixed order, and never below economy."""

from decimal import Decimal

import pytest

from tests.engine.conftest import DAY
from tests.engine.standard.projects import missed, plain_project, size
from wizard.flow.offer.customer_view import customer_assessment
from wizard.flow.sizing import bundled_sizer
from wizard.model.assessment import ASSESSMENT_ADAPTER, Verdict

pytestmark = pytest.mark.slow

ORDER = ("subscription", "drives", "restore", "switches", "array", "headroom", "cards", "processors", "nodes", "ports")
CENT = Decimal("0.01")


def price(count, **answers):
    return size(plain_project(count, **answers)).chosen.price.total_net


def test_a_budget_that_suffices_changes_nothing():
    assessment = size(plain_project(200, budget=price(200)))
    assert assessment.budget_relaxation is None
    assert assessment.chosen.deviations == ()


def test_each_lower_budget_relaxes_the_next_rules_until_economy():
    standard, economy, counts = size(plain_project(400)).chosen, price(400, standard="economy"), []
    total = standard.price.total_net
    while total > economy:
        assessment = size(plain_project(400, budget=total - CENT))
        relaxation, design = assessment.budget_relaxation, assessment.chosen
        assert economy <= design.price.total_net < total
        assert relaxation.rules == ORDER[: len(relaxation.rules)]
        assert relaxation.standard_design == standard
        assert set(missed(design).items()) <= {(rule, "budget") for rule in relaxation.rules}
        assert relaxation.rules[-1] in missed(design)
        total = design.price.total_net
        counts.append(len(relaxation.rules))
    assert counts[:2] == [1, 2]
    assert counts == sorted(set(counts))


def test_a_specified_subscription_is_not_relaxed():
    assessment = size(plain_project(200, subscription="premium", budget=price(200, subscription="premium") - CENT))
    assert {line.part for line in assessment.chosen.bill if line.per == "year"} == {"pve-premium-1", "pbs-premium"}
    assert assessment.best.verdict is Verdict.FITS


def test_below_economy_the_number_of_vms_that_fit_with_ha_is_stated():
    assessment = size(plain_project(25, budget=50000))
    count = assessment.budget_relaxation.affordable_guests
    assert price(count, standard="economy") <= 50000 < price(count + 1, standard="economy")
    assert f"With HA, the budget covers about {count} of 25 VMs." in str(assessment.recommendation)
    assert assessment.best.verdict is Verdict.OVER_BUDGET
    assert assessment.chosen.compute.failures_tolerated == 1
    assert assessment.chosen.price.total_net == price(25, standard="economy")


def test_a_budget_for_no_vm_says_so():
    assessment = size(plain_project(25, budget=1000))
    assert assessment.budget_relaxation.affordable_guests == 0
    assert "not cover even the smallest design" in str(assessment.recommendation)


def test_a_hidden_budget_leaves_no_trace():
    assessment = size(plain_project(200, budget=price(200) - CENT))
    visible = customer_assessment(assessment, assessment.recommended, show_budget=False)
    assert missed(visible.chosen) == {"subscription": "waived"}
    assert b'"budget"' not in ASSESSMENT_ADAPTER.dump_json(visible)
    assert "budget" not in str(visible.recommendation)


def test_the_exploration_prices_standards_and_rules_without_the_budget():
    sizer, project = bundled_sizer(), plain_project(120, budget=price(120) - CENT)
    exploration = sizer.explore(project, sizer.size(project, DAY)).exploration
    assert {option.standard: option.figures.total_net for option in exploration.standards} == {
        standard: price(120, standard=standard) for standard in ("economy", "standard", "performance")
    }
    costs = {cost.rule: cost.cost_net for cost in exploration.rule_costs}
    assert costs["switches"] == price(120) - price(120, waived=["switches"]) > 0
    # More memory must not look cheaper because the budget then relaxes further rules.
    assert all(item.more_net is None or item.more_net >= 0 for item in exploration.sensitivities[:1])
