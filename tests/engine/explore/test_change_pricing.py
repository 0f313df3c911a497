"""The pricer applies changed answers, sizes the project and compares the result."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.documents import sample
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from wizard.engine.assess import assess
from wizard.engine.explore.design_summary import summarise_design
from wizard.flow.outcome import budget_shortfall
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, price_change
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook


def size(project: Project, on: date = DAY, /, **_options: object) -> Assessment:
    return assess(project, minimal_catalogue(), bundled_rulebook(), on)


def run(changes: dict[str, object]) -> PricedChange:
    project = make_project()
    return ChangePricer(project, size(project), size, DAY).price(Change.of_answers("test", Text("test"), changes))


@pytest.mark.slow
def test_a_priced_change_has_the_changed_project_and_its_price_difference():
    priced = run({"preferences.subscription": "premium"})
    expected = make_project(preferences={"subscription": "premium"})
    assert (priced.project, priced.design, priced.fault) == (expected, size(expected).chosen, None)
    difference = size(expected).chosen.price.total_net - size(make_project()).chosen.price.total_net
    assert priced.difference_net == difference > 0


@pytest.mark.slow
@pytest.mark.parametrize("changes", [{"workload.years": -1}, {"workload.groups": ()}, {"preferences.cpu": "unknown"}])
def test_invalid_input_is_a_result(changes):
    priced = run(changes)
    assert priced.fault.lines
    assert (priced.assessment, priced.design, priced.difference_net) == (None, None, None)


@pytest.mark.slow
def test_infeasible_requirements_give_an_assessment_without_a_design():
    priced = run({"availability.rto_minutes": 1})
    assert priced.assessment is not None
    assert (priced.design, priced.difference_net, priced.fault) == (None, None, None)


@pytest.mark.parametrize("level", Level)
def test_only_a_blocker_rules_out_the_chosen_design(level):
    design = replace(sample.design(), findings=(Finding(level, "rule", Text("test"), ""),))
    priced = price_change(
        make_project(), Change.of_answers("test", Text("test"), {}), lambda _: sample.assessment(design)
    )
    assert (priced.design is None) == (level is Level.BLOCKER)


def test_design_without_a_topology_is_summarised_as_a_backup_server():
    summary = summarise_design(replace(sample.design(), topology=None, nodes=()), Decimal(1))
    assert (str(summary.label), summary.nodes) == ("Backup server", 0)


MANUAL_SITE_FAILOVER = {
    "sites": [{"name": "North"}, {"name": "South"}],
    "site_links": [{"between": ["North", "South"], "rtt_ms": 50}],
    "workload": {"groups": [group(site="North"), group(site="South")], "years": 0},
    "availability": {"survive_site_loss": True, "ha": False, "rpo_minutes": 2880},
    "backup": {"wanted": True},
}


@pytest.mark.slow
def test_closest_match_can_be_over_budget():
    assert budget_shortfall(size(make_project(**MANUAL_SITE_FAILOVER, budget={"net": "1"})))
