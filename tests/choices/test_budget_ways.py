"""A missed budget or requirement gets priced ways out."""

import pytest

from tests.support.deals import Deal, deal_of
from tests.support.paths import ROOT
from wizard.choices.budget.budget_ways import (
    _ordinary_ways,
    _tiers_of_losses,
    _WaySearch,
    describe_ways_out,
    find_budget_ways,
    find_ways_out,
    ways_to_budget,
)
from wizard.engine.search.topology_reasons import with_assumption_named
from wizard.model.inputs.answers import get_answer
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project
from wizard.project.site_layout import with_main_layout


@pytest.mark.slow
@pytest.mark.parametrize(("vms", "budget"), [(5, 28_000), (30, 55_000)])
def test_up_to_three_ways_fit_the_budget_and_name_their_consequence(vms, budget):
    deal = deal_of(vms, budget__net=budget, availability__rpo_minutes=0)
    assert deal.hardware == deal_of(vms).hardware
    ways = list(ways_to_budget(deal.pricer))
    assert 1 <= len(ways) <= 3
    for way in ways:
        assert way.total_net <= budget
        assert ("data loss" in str(way.details)) == (
            way.design.recovery.rpo_minutes != 0
        ) or way.key == "availability.ha"


def test_a_budget_that_is_met_has_no_ways():
    assert not list(ways_to_budget(deal_of(5, budget__net=100_000).pricer))


@pytest.mark.slow
def test_a_hopeless_budget_says_so():
    verdict, *compromises = describe_ways_out(deal_of(5, budget__net=1_000).pricer)
    assert str(verdict).replace("\xa0", " ").startswith("No design fits 1,000 EUR. The cheapest costs")
    assert compromises


@pytest.mark.slow
def test_the_way_out_of_a_missed_requirement_is_the_missing_witness():
    deal = deal_of(
        40,
        sites=[{"name": "A"}, {"name": "B"}],
        site_links=[{"between": ["A", "B"], "rtt_ms": 1, "gbps": 25}],
        availability__survive_site_loss=True,
    )
    assert deal.design.missed_requirements
    (way,) = find_ways_out(deal.pricer)
    assert str(way.title) == "A witness at a third site"
    assert (deal.apply(way.project).total, deal.design.missed_requirements) == (way.total_net, ())


@pytest.mark.slow
def test_keeping_the_servers_is_a_way_with_its_condition():
    deal = Deal(read_project(ROOT / "templates/examples/vmware-replacement.json")).answer({"budget.net": 90_000})
    way = next(ways_to_budget(deal.pricer))
    assert (str(way.title), way.design.retained_nodes) == ("Keep your servers", 6)
    assert "The price has no storage" in str(way.details)
    assert deal.apply(way.project).total == way.total_net <= 90_000


@pytest.mark.slow
def test_giving_up_the_takeover_leaves_one_site():
    deal = deal_of(25, availability__rpo_minutes=0)
    deal.apply(with_main_layout(deal.project, "rooms", ENGLISH)).answer({"budget.net": 1})
    deal.answer({"budget.net": deal.assessment.budget_relaxation.lowest_total_net - 1})
    all_ways = _ordinary_ways(deal.pricer, _WaySearch(deal.pricer), _tiers_of_losses(deal.pricer))
    way = next(way for way, _ in all_ways if way.key == "availability.survive_site_loss")
    assert len(way.project.sites) <= 1


def test_replication_is_never_explained_by_an_assumption_of_no_loss():
    design = deal_of(8, availability__rpo_minutes=15).design
    assert design.recovery.rpo_minutes
    assert with_assumption_named(design) == design


@pytest.mark.slow
def test_small_losses_are_combined_before_ha_is_given_up():
    deal = deal_of(60, workload__growth_percent_per_year=10)
    deal.answer({"budget.net": round(deal.total * 6 / 10)})
    ((combined, answers),) = find_budget_ways(deal.pricer)  # Without HA, only a single server would fit.
    assert combined.key == "several"
    assert combined.design.compute.plans_failure
    paths = ("workload.years", "backup.keep", "backup.target", "preferences.subscription", "availability.rpo_minutes")
    assert len(answers) == sum(get_answer(combined.project, path) != get_answer(deal.project, path) for path in paths)
