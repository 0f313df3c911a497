"""Each requirement that a project has is relaxed by one step, and no other.

The minimal catalogue is fast to size, so every step runs a full assessment.
"""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from fnmatch import fnmatchcase
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from wizard.engine.assess import assess
from wizard.engine.explore.baseline import Baseline, build_baseline
from wizard.engine.explore.exploration import explore_alternatives
from wizard.engine.explore.relaxation import find_relaxations
from wizard.engine.explore.variants import economy_variant
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.exploration import DesignSummary, Difference
from wizard.model.results.runway import ResourceRunway
from wizard.model.results.scenario import ScenarioRunner
from wizard.model.values.units import GIB
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()


def size(project: Project) -> Assessment:
    return assess(project, minimal_catalogue(), RULES, DAY, design_only=True)


def make_baseline(project: Project) -> Baseline:
    assessment = size(project)
    return build_baseline(ScenarioRunner.against(project, assessment, size), RULES, assessment)


def relaxation_texts(**parts) -> dict[str, str]:
    return {
        relaxation.requirement: str(relaxation.text)
        for relaxation in find_relaxations(make_baseline(make_project(**parts)))
    }


GROWING = {"groups": [group()], "growth_percent_per_year": 10, "years": 3}
STRICT = {
    "workload": GROWING,
    "backup": {"wanted": True, "offsite": "one-way", "keep": {"daily": 5, "weekly": 4}},
    "availability": {"node_failures": 2, "disk_failures": 2, "rto_minutes": 10, "rpo_minutes": 0},
    "preferences": {"subscription": "premium", "cpu": "epyc-8124p", "topology": "hci-ceph"},
}
LOOSE = {
    "availability": {"ha": False, "disk_failures": 0},
    "backup": {"wanted": False, "offsite": "one-way", "keep": {"daily": 5}},
    "preferences": {"subscription": "community"},
}


@pytest.mark.slow
def test_each_requirement_is_relaxed_by_its_smallest_step():
    assert relaxation_texts(**STRICT) == {
        "preferences": "automatic instead of manual selection of topology, processor",
        "availability.rto_minutes": "an outage of about a day after a failure",
        "workload.years": "growth over 2 years instead of 3",
        "backup.keep": "5 backups kept per VM instead of 9",  # 3 of 5 daily and 2 of 4 weekly ones
        "preferences.subscription": "subscription level Standard instead of Premium",
        "availability.rpo_minutes": "data loss of up to 15 min instead of 0 min when a node fails",
        "backup.offsite": "no off-site backup copy",
        "availability.disk_failures": "drive failures tolerated per node: 1 instead of 2",
        "availability.node_failures": "node failures tolerated: 1 instead of 2",
        "availability.ha": "no HA: after a failure, the VMs stay down until the repair is complete",
    }


@pytest.mark.slow
def test_absent_requirements_are_not_relaxed():
    assert relaxation_texts(**LOOSE) == {}


def with_availability(**parts):
    return {"availability": parts}


def with_daily_backups(daily):
    return {"backup": {"wanted": True, "keep": {"daily": daily}}}


BOUNDARY_CASES = [
    # A repair takes 1440 minutes: beyond that, the only relaxation is no limit at all
    (
        "availability.rto_minutes",
        with_availability(rto_minutes=1439),
        "an outage of about a day after a failure",
    ),
    (
        "availability.rto_minutes",
        with_availability(rto_minutes=1440),
        "no recovery time limit instead of 24 h",
    ),
    ("workload.years", {"workload": {**GROWING, "years": 1}}, "no headroom for growth"),
    ("workload.years", {"workload": {**GROWING, "years": 0}}, None),
    ("workload.years", {"workload": {**GROWING, "growth_percent_per_year": 0}}, None),
    ("backup.keep", with_daily_backups(2), "1 backup kept per VM instead of 2"),
    ("backup.keep", with_daily_backups(1), None),
    (
        "preferences.subscription",
        {"preferences": {"subscription": "basic"}},
        "subscription level Community instead of Basic",
    ),
    # Only Standard and Premium have keys for machines without the Internet
    (
        "preferences.subscription",
        {"air_gapped": True, "preferences": {"subscription": "premium"}},
        "subscription level Standard instead of Premium",
    ),
    ("preferences.subscription", {"air_gapped": True, "preferences": {"subscription": "standard"}}, None),
    # Replication every 15 minutes loses that interval plus the duration of a run
    (
        "availability.rpo_minutes",
        with_availability(rpo_minutes=15),
        "data loss of up to 15 min * instead of 15 min when a node fails",
    ),
    ("availability.rpo_minutes", with_availability(rpo_minutes=1440), None),
    ("availability.node_failures", with_availability(node_failures=1), None),
]


@pytest.mark.slow
@pytest.mark.parametrize(("requirement", "asked", "step"), BOUNDARY_CASES)
def test_relaxation_steps_at_their_boundaries(requirement, asked, step):
    text = relaxation_texts(**asked).get(requirement)
    assert text is step is None or fnmatchcase(text, step), text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("budget", "title"),
    [
        (None, "Economy: the cheapest design with one requirement relaxed"),
        ("all of it", "Economy: the cheapest design with one requirement relaxed"),
        ("a cent less", "Economy: within budget if one requirement is relaxed"),
        ("a cent", "Economy: the cheapest design with one requirement relaxed; still over budget"),
    ],
)
def test_economy_title_reflects_the_budget(budget, title):
    economy = {"standard": "economy"}  # a budget lowers a higher standard before any requirement
    price = make_baseline(make_project(preferences=economy)).summary.total_net
    cent = Decimal("0.01")
    money = {None: None, "all of it": price, "a cent less": price - cent, "a cent": cent}[budget]
    baseline = make_baseline(make_project(budget={"net": None if money is None else str(money)}, preferences=economy))
    assert str(economy_variant(find_relaxations(baseline), baseline).title) == title


@pytest.mark.slow
def test_economy_makes_a_design_possible():
    """Nothing restarts within a minute."""
    baseline = make_baseline(make_project(**with_availability(rto_minutes=1)))
    assert str(economy_variant(find_relaxations(baseline), baseline).title) == (
        "Economy: a design is possible if one requirement is relaxed"
    )


@pytest.mark.slow
def test_runway_years():
    """Whole years count; servers are replaced after ten."""
    baseline = make_baseline(make_project())

    def runway(months, sized=3, today=1):
        lasting = (ResourceRunway("memory", 0, today, 2, 3, months, None),)
        return baseline.runway_years(replace(baseline.runner.baseline, runway=lasting), sized)

    assert [runway(months) for months in (59, 60, 71, 72)] == [4, 5, 5, 6]
    assert (runway(200), runway(None), runway(200, sized=12), runway(None, today=2)) == (10, 10, 12, None)


def test_difference_from_the_recommended_design():
    """The recommended design has three nodes of 16 cores and 192 GiB."""
    baseline = make_baseline(make_project(preferences={"array": "none"}))
    usable = baseline.summary.usable_bytes
    other = DesignSummary(
        Topology.HCI_CEPH, 5, 40, 600 * GIB, usable + 7, baseline.summary.total_net + Decimal("4.50"), Fraction(0)
    )
    assert baseline.difference(other, "key") == Difference(2, -8, 24 * GIB, 7, Decimal("4.50"))


@pytest.mark.slow
def test_every_price_difference_has_a_calculation():
    """Each variant, standard and feasible relaxation records its price less the recommended design's."""
    project = make_project(**with_availability(ha=False))
    exploration = explore_alternatives(project, RULES, size(project), size)
    prices = [relaxation.difference_net for relaxation in exploration.relaxations if relaxation.figures is not None]
    prices += [variant.difference.total_net for variant in (*exploration.variants, *exploration.standards)]
    expected = {price.key: price for price in prices}
    assert {"exploration.relaxation.preferences.subscription", "exploration.variant.economy"} <= set(expected)
    assert {calculation.key: calculation.result for calculation in exploration.calculations} == expected
