"""Each requirement that a project has is relaxed by one step, and no other."""

from __future__ import annotations

import pytest

from tests.support.days import DAY
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from wizard.engine.assess import assess
from wizard.engine.explore.relaxation import Baseline, build_baseline, relaxation_steps
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()


def size(project: Project) -> Assessment:
    return assess(project, minimal_catalogue(), RULES, DAY, depth="design")


def make_baseline(project: Project) -> Baseline:
    assessment = size(project)
    return build_baseline(project, RULES, assessment)


def relaxation_texts(**parts) -> dict[str, str]:
    baseline = make_baseline(make_project(**parts))
    return {steps[0].key: str(steps[0].title) for steps in relaxation_steps(baseline)}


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
    (
        "availability.rpo_minutes",
        with_availability(rpo_minutes=15),
        "data loss of up to 60 min instead of 15 min when a node fails",
    ),
    ("availability.rpo_minutes", with_availability(rpo_minutes=1440), None),
    ("availability.node_failures", with_availability(node_failures=1), None),
]


@pytest.mark.slow
@pytest.mark.parametrize(("requirement", "asked", "step"), BOUNDARY_CASES)
def test_relaxation_steps_at_their_boundaries(requirement, asked, step):
    text = relaxation_texts(**asked).get(requirement)
    assert text == step
