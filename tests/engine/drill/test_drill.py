"""Every failure of every topology is simulated and checked against the design's figures."""

import json
import math
import random

import pytest

from tests.support.days import DAY
from tests.support.engine.designs import design_for
from tests.support.engine.drills import CASES, STRETCH, design_and_drill, every_case, simulate_failure, with_groups
from tests.support.engine.projects import group, make_project
from wizard.cli import main
from wizard.engine.calculation.formula import compile_formula
from wizard.flow.drill import build_drill
from wizard.flow.sizing import bundled_sizer
from wizard.model.parts.topology import Topology
from wizard.model.values.calculation import calculation_of
from wizard.persistence.languages import language


def test_cases_cover_every_topology():
    assert {topology for topology, _ in CASES.values()} == set(Topology)


@pytest.mark.slow
@every_case
def test_outcome_of_any_failure_is_consistent(name):
    drill = design_and_drill(name)[1]
    rng = random.Random(name)
    german = language("de")
    guest_count = sum(entry.count for entry in make_project(**CASES[name][1]).workload.groups)
    random_outcomes = [drill.simulate(rng.sample(list(drill.devices), size)) for size in (0, 2, 3, 5) * 4]
    for item in (*drill.scenarios, *random_outcomes, drill.simulate(drill.devices)):
        assert item.guests.run + item.guests.restart + item.guests.down == guest_count
        assert min(node.own.run for node in item.nodes) >= 0
        assert len(set(item.down_names)) == item.guests.down
        assert sum(node.taken for node in item.nodes if node.device not in item.dark) == item.guests.restart
        assert (item.state == "runs") == (item.guests.run == guest_count) == (item.seconds == 0)
        assert (item.state == "stops") == (item.seconds is None)
        assert calculation_of(item.cores_left, item.calculations)
        assert item.text.render(german) != str(item.text)
    for item in (
        *drill.downtime.calculations,
        *(calculation for row in drill.scenarios for calculation in row.calculations),
    ):
        assert compile_formula(item.formula).evaluate(item.inputs) == item.result
    minutes = drill.downtime.minutes_per_year
    assert 0 < minutes.low < minutes.typical < minutes.high


@pytest.mark.slow
@every_case
def test_single_device_failures_match_the_design(name):
    sized, drill = design_and_drill(name)
    for key, device in drill.devices.items():
        if key.split(":")[-1] in ("lan", "array", "pool") or name == "standby":
            continue
        outcome = drill.simulate([key])
        expected = "runs"
        if device.what == "node" or key in ("site-link", "rack-1", "rack-2", "rack-3"):
            expected = "returns" if sized.compute.failures_tolerated else "stops"
        elif device.what == "site":
            expected = "returns" if sized.recovery.site_loss_survived else "stops"
        elif device.what == "drive" and name == "disk":
            expected = "stops"
        if key == "site-link":
            expected = "manual"
        if name == "mixed" and device.what == "node":  # node 3 has no HA guest, and must free capacity
            expected = "stops" if key == "node-3" else "manual"
        assert outcome.state == expected, key
        if expected != "stops":
            assert (outcome.quorum, outcome.storage, outcome.data_lost) == (True, "writes", False), key
            assert outcome.fill_percent <= 90, key


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", [name for name, (kind, _) in CASES.items() if not kind.startswith(("single", "fleet"))]
)
def test_the_planned_failure_has_the_figures_of_the_design(name):
    sized, drill = design_and_drill(name)
    compute = sized.compute
    planned = [f"node-{n + 1}" for n in range(compute.failures_tolerated)]
    outcome = drill.simulate(["rack-1"] if sized.racks > 1 else planned)
    assert (outcome.cores_left, outcome.memory_left_bytes) == (
        compute.cores_after_failure,
        compute.memory_after_failure_bytes,
    )
    if planned:
        assert (outcome.seconds, math.ceil(outcome.seconds_at_most / 60)) == (123, sized.recovery.rto_minutes)
    if sized.storage.min_size:
        times = {calculation.key: calculation.result for calculation in drill.simulate(["node-1"]).calculations}
        assert times.get("failure.refill_minutes") == sized.traffic.rebuild_minutes
    too_many = [f"node-{n + 1}" for n in range(sized.quorum.node_failures_tolerated + 1)]
    assert drill.simulate(too_many[:-1]).quorum
    assert not drill.simulate(too_many).quorum


@pytest.mark.slow
@every_case
def test_next_may_fail_holds_for_every_node(name):
    drill = design_and_drill(name)[1]
    for row in (row for row in drill.scenarios if row.next_may_fail):
        for node in row.nodes:
            outcome = drill.simulate([*row.devices, node.device])
            assert outcome.state != "stops", (row.devices, node.device)


@pytest.mark.parametrize(
    ("name", "keys", "state", "quorum", "storage"),
    [
        ("ceph", "node-1/drive-1 node-1/drive-2", "runs", True, "writes"),
        ("ceph", "node-1/drive-1 node-2/drive-1", "returns", True, "stopped"),
        ("ceph", "node-1 node-2/drive-1", "stops", True, "stopped"),
        ("ceph", "feed-1 feed-2", "stops", False, "stopped"),
        ("ceph pools", "node-1 node-2", "stops", True, "stopped"),
        ("racks", "node-1 node-4", "returns", True, "writes"),
        ("pair", "qdevice node-1", "stops", False, "writes"),
        ("pair", "lan/1 node-1", "stops", False, "writes"),
        ("pair", "lan/2 node-1", "returns", True, "writes"),
        ("vote on backup", "backup node-1", "stops", False, "writes"),
        ("array", "array/1 array/2", "stops", True, "stopped"),
        ("stretch", "site-1 node-3", "stops", False, "stopped"),
        ("stretch", "site-link node-1", "stops", False, "stopped"),
        ("stretch", "site-link tie-breaker", "stops", False, "stopped"),
        ("stretch", "site-1 node-3/drive-1", "returns", True, "writes"),
        ("stretch", "node-3/drive-1 node-4/drive-1", "returns", True, "stopped"),
        ("stretch", "node-1/drive-1 node-3/drive-1", "runs", True, "writes"),
        ("stretch", "node-1 node-2/drive-1", "returns", True, "stopped"),
        ("stretch", "node-1 node-2", "returns", True, "writes"),
        ("far", "node-5 node-6", "stops", True, "stopped"),
        ("far", "node-3 node-6", "returns", True, "writes"),
        ("far", "node-4 node-5 node-6", "returns", True, "writes"),
        ("wide", "node-4 node-5", "returns", True, "stopped"),
        ("fleet", "1:node-1 2:node-1", "returns", True, "writes"),
        ("fleet", "2:site-link 2:node-1", "stops", False, "writes"),
    ],
)
def test_outcome_of_combined_failures(name, keys, state, quorum, storage):
    outcome = simulate_failure(name, keys)
    assert (outcome.state, outcome.quorum, outcome.storage) == (state, quorum, storage)


def test_a_mesh_routes_around_a_cable_while_the_third_node_runs():
    sized, _ = design_and_drill("mesh")
    first, second, _ = (f"cable-{run.number}" for run in sized.cabling if run.network == "ceph")
    assert not simulate_failure("mesh", first).next_may_fail
    assert simulate_failure("mesh", f"{first} node-3").storage == "stopped"
    cut = simulate_failure("mesh", f"{first} {second}")
    assert (cut.guests.restart, cut.guests.down) == (0, simulate_failure("mesh", "").nodes[0].own.run)


def test_a_pool_stops_only_its_own_guests():
    flash = design_and_drill("ceph pools")[0].drive_groups[0]
    disk = flash.groups * flash.width + 1
    assert simulate_failure("ceph pools", f"node-1/drive-{disk} node-2/drive-{disk}").down_names == (
        "archive 1",
        "archive 2",
    )


def test_guests_stay_apart_and_need_a_replica():
    assert simulate_failure("mixed", "node-1").nodes[2].taken_names == ("db 1",)
    assert "has a replica of" in str(simulate_failure("replicas", "node-1 node-4").text)


def test_fire_destroys_local_backups_and_power_cut_loses_no_data():
    assert str(simulate_failure("fleet", "1:site-1").data.short) == "No, backups are lost too"
    assert str(simulate_failure("fleet", "2:site-1").data.short) == "Only up to the last backup"
    assert not simulate_failure("fleet", "1:feed-1 1:feed-2").data_lost


def downtime_with(**rules):
    parts = CASES["mesh"][1] | {"rules": {f"downtime.{id}": value for id, value in rules.items()}}
    return build_drill(make_project(**parts), design_and_drill("mesh")[0]).downtime


def test_three_node_downtime_matches_worked_example():
    downtime = downtime_with()
    assert [round(float(cause.minutes), 3) for cause in downtime.causes[:4]] == [7.2, 1, 0.739, 0.01]
    assert "about 5 to 38 min" in str(downtime.text)
    assert downtime_with(common_share=0.05).minutes_per_year.typical == 20


@pytest.mark.parametrize("value", [-1, 0, 10**9])
def test_downtime_range_stays_within_a_year_for_any_parameter(value):
    for rule in downtime_with().parameters:
        if rule.startswith("downtime."):
            minutes = downtime_with(**{rule.removeprefix("downtime."): value}).minutes_per_year
            assert 0 <= minutes.low <= minutes.typical <= minutes.high <= 525_600, rule


@pytest.mark.slow
def test_sizing_skips_the_drill_but_json_output_includes_it(capsys):
    assert not bundled_sizer().size(make_project(), DAY, depth="offered").best.design.failures
    assert main(["size", "tests/data/deals/small-company-ha.json", "--json"]) == 0
    for sized in filter(None, (topology["design"] for topology in json.loads(capsys.readouterr().out)["topologies"])):
        assert {failure["what"] for failure in sized["failures"]} >= {
            "node",
            "node+node",
            "drive",
            "link",
            "backup-server",
        }
        assert set(sized["downtime"]["minutes_per_year"]) == {"low", "typical", "high"}


def test_guests_of_a_stretch_cluster_run_at_their_own_site():
    parts = STRETCH | with_groups(group(count=8, site="A"), group(name="till", count=2, site="B"))
    drill = build_drill(make_project(**parts), design_for("stretch-ceph", parts))
    assert [drill.simulate(frozenset([site])).guests.restart for site in ("site-1", "site-2")] == [8, 2]
