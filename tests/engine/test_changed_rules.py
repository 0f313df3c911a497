"""Overrides of rules that default to 1, where multiplying and dividing give the same result."""

from __future__ import annotations

from operator import attrgetter

import pytest

from tests.support.engine.designs import design_from_catalogue
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import make_project
from tests.support.engine.worked_designs import BILLS, catalogue_for_case
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.values.units import GIB, TIB

ONE_NODE = "one node, two backup servers, tape"
CEPH = "four nodes with Ceph"
PAIR = ("two-node-replicated", {"availability": {"rpo_minutes": 15}})


def design_with_rules(name: str | tuple[str, dict], **rules: float) -> Design:
    """Return a design with changed rules; ``__`` stands for the dot in their names."""
    topology, parts = BILLS[name][:2] if isinstance(name, str) else name
    changed = {rule.replace("__", "."): value for rule, value in rules.items()}
    catalogue = catalogue_for_case(name) if name == ONE_NODE else minimal_catalogue()
    return design_from_catalogue(catalogue, Topology(topology), make_project(**parts, rules=changed))


@pytest.mark.parametrize(
    ("name", "rules", "figure", "expected"),
    [
        (
            ONE_NODE,
            {"power__cpu_maximum": 2},
            "power.maximum_watts",
            1443,
        ),  # 375 W more than 966.6, 7 % for the supplies
        (ONE_NODE, {"backup__cores_per_stream": 2}, "backup.cores_needed", 4 + 2 * 2),
        (ONE_NODE, {"backup__used_share": 0.5}, "backup.stored.typical_bytes", 5 * TIB),
        (ONE_NODE, {"backup__used_share": 0.5}, "backup.offsite_copy.daily_bytes", 320 * GIB),
        (ONE_NODE, {"backup__dedup": 2}, "backup.stored.typical_bytes", 7.5 * TIB),  # half of 5, and 5 that change
    ],
)
def test_changed_rule_gives_the_expected_figure(name, rules, figure, expected):
    assert attrgetter(figure)(design_with_rules(name, **rules)) == expected


def test_snapshots_of_replicas_take_room_for_each_day():
    """Two copies, and 3 % of them for each day that their snapshots are kept."""
    days = {number: design_with_rules(PAIR, replication__snapshot_days=number).storage for number in (1, 2)}
    assert days[1].raw_bytes == days[2].raw_bytes
    assert days[1].usable_bytes * 103 == pytest.approx(days[2].usable_bytes * 106)


def test_each_job_of_a_replication_takes_its_time():
    """Ten guests add one second each."""
    once, twice = (
        design_with_rules(PAIR, replication__job_overhead_s=number).recovery.parts[1].seconds for number in (1, 2)
    )
    assert twice - once == 10


def test_uplinks_per_switch_follow_the_rule():
    design = design_with_rules(CEPH, network__uplinks_per_switch=2)
    assert sum(run.end.device == "lan" and run.network == "uplink" for run in design.cabling) == 2 * 2
