"""What a project could ask less of: each requirement that it has, by one step, and none that it does not have.

Designs of a handful of parts are judged in a moment, so every step is a whole assessment.
"""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from fnmatch import fnmatchcase
from fractions import Fraction

import pytest

from tests.engine.conftest import DAY, group, make_project
from tests.engine.handful import handful
from wizard.engine.assess import assess
from wizard.engine.demand.defaults import resolve_answers
from wizard.engine.explore.exploration import explore_alternatives
from wizard.engine.explore.relaxation import find_relaxations
from wizard.engine.explore.trials import TrialRunner
from wizard.engine.explore.variants import economy_variant
from wizard.model.exploration import DesignSummary, Difference
from wizard.model.project import Project, Topology
from wizard.model.units import GIB
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()


def trials(project: Project) -> TrialRunner:
    best = assess(project, handful(), RULES, DAY).best
    return TrialRunner(project, resolve_answers(project, RULES), handful(), RULES, RULES, DAY, best)


def relaxed(**parts) -> dict[str, str]:
    return {one.requirement: str(one.text) for one in find_relaxations(trials(make_project(**parts)))}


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


def test_each_requirement_is_relaxed_by_its_smallest_step():
    assert relaxed(**STRICT) == {
        "preferences": "no longer pinned: topology, processor",
        "availability.rto_minutes": "VM recovery time of 24 h instead of 10 min",
        "workload.years": "growth over 2 years instead of 3",
        "backup.keep": "5 backups kept per VM instead of 9",  # 3 of 5 daily and 2 of 4 weekly ones
        "preferences.subscription": "subscription level Standard instead of Premium",
        "availability.rpo_minutes": "data loss of up to 15 min instead of 0 min when a node fails",
        "backup.offsite": "no off-site backup copy",
        "availability.disk_failures": "drive failures tolerated per node: 1 instead of 2",
        "availability.node_failures": "node failures tolerated: 1 instead of 2",
        "availability.ha": "no HA: after a failure, the VMs stay down until the repair is complete",
    }


def test_what_is_not_asked_for_is_not_relaxed():
    assert relaxed(**LOOSE) == {}


def available(**parts):
    return {"availability": parts}


def kept(daily):
    return {"backup": {"wanted": True, "keep": {"daily": daily}}}


NEAREST = [
    # A repair takes 1440 minutes: who waits for it can only wait without a limit
    (
        "availability.rto_minutes",
        available(rto_minutes=1439),
        "VM recovery time of 24 h instead of 23 h 59 min",
    ),
    (
        "availability.rto_minutes",
        available(rto_minutes=1440),
        "no recovery time limit instead of 24 h",
    ),
    ("workload.years", {"workload": {**GROWING, "years": 1}}, "growth over 0 years instead of 1"),
    ("workload.years", {"workload": {**GROWING, "years": 0}}, None),
    ("workload.years", {"workload": {**GROWING, "growth_percent_per_year": 0}}, None),
    ("backup.keep", kept(2), "1 backup kept per VM instead of 2"),
    ("backup.keep", kept(1), None),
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
    # Replication every 15 minutes loses these and the time of a run
    (
        "availability.rpo_minutes",
        available(rpo_minutes=15),
        "data loss of up to 15 min * instead of 15 min when a node fails",
    ),
    ("availability.rpo_minutes", available(rpo_minutes=1440), None),
    ("availability.node_failures", available(node_failures=1), None),
]


@pytest.mark.parametrize(("requirement", "asked", "step"), NEAREST)
def test_the_last_step_is_the_last(requirement, asked, step):
    found = relaxed(**asked).get(requirement)
    assert found is step is None or fnmatchcase(found, step), found


@pytest.mark.parametrize(
    ("budget", "title"),
    [
        (None, "Economy: the cheapest design with one requirement relaxed"),
        ("all of it", "Economy: the cheapest design with one requirement relaxed"),
        ("a cent less", "Economy: within budget if one requirement is relaxed"),
        ("a cent", "Economy: the cheapest design with one requirement relaxed; still over budget"),
    ],
)
def test_economy_says_what_the_budget_has_to_do_with_it(budget, title):
    price = trials(make_project()).baseline_price
    cent = Decimal("0.01")
    money = {None: None, "all of it": price, "a cent less": price - cent, "a cent": cent}[budget]
    known = trials(make_project(budget={"net": None if money is None else str(money)}))
    assert str(economy_variant(find_relaxations(known), known).title) == title


def test_economy_makes_a_design_possible():
    """Nothing restarts within a minute."""
    known = trials(make_project(**available(rto_minutes=1)))
    assert str(economy_variant(find_relaxations(known), known).title) == (
        "Economy: a design is possible if one requirement is relaxed"
    )


def test_how_long_a_design_lasts():
    """Of 21 % to spare two years of 10 % are left; the age at which servers are replaced is ten years."""
    known = trials(make_project())

    def lasts(spare, sized=3, growth=10):
        figures = DesignSummary(Topology.HCI_CEPH, 3, 48, GIB, GIB, Decimal(1), Fraction(spare) / 100)
        return known.runway_years(figures, Fraction(growth, 100), sized)

    assert [lasts(spare) for spare in ("20.99", 21, 22, "33.1")] == [4, 5, 5, 6]
    assert (lasts(900), lasts(900, sized=12), lasts(900, growth=0)) == (10, 12, None)
    assert (known.date_after_years(5), known.date_after_years(None)) == (date(2031, 11, 22), None)


def test_how_far_a_design_is_from_the_recommended_one():
    """That has three nodes of 16 cores and 192 GiB."""
    known = trials(make_project(preferences={"array": "none"}))
    usable = known.best.design.storage.usable_bytes
    other = DesignSummary(
        Topology.HCI_CEPH, 5, 40, 600 * GIB, usable + 7, known.baseline_price + Decimal("4.50"), Fraction(0)
    )
    assert known.difference_from_baseline(other, "key") == Difference(2, -8, 24 * GIB, 7, Decimal("4.50"))


def test_every_other_price_has_its_calculation():
    """Variants and relaxed requirements that have a design: its price less that of the recommended one."""
    project = make_project(**available(ha=False))
    found = explore_alternatives(project, handful(), RULES, DAY, assess(project, handful(), RULES, DAY))
    prices = [one.difference_net for one in found.relaxations if one.figures is not None]
    prices += [one.difference.total_net for one in found.variants]
    wanted = {one.key: one for one in prices}
    assert {"exploration.relaxation.preferences.subscription", "exploration.variant.economy"} <= set(wanted)
    assert {one.key: one.result for one in found.calculations} == wanted
