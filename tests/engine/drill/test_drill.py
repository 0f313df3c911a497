"""Every topology through every failure, held against the figures of its design."""

import json
import math
import random
from functools import cache

import pytest

from tests.engine.conftest import DAY, group, make_project
from tests.engine.designs import design
from wizard.cli import main
from wizard.engine.demand.formula import compile_formula
from wizard.flow.results.drill import build_drill
from wizard.flow.sizing import bundled_sizer
from wizard.model.calculation import calculation_of
from wizard.model.project import Topology
from wizard.persistence.languages import language


def guests(*groups):
    return {"workload": {"groups": list(groups), "years": 0}}


def stored(kind, **more):
    return {"existing": {"storage": [{"kind": kind, "usable": "40 TiB", "redundant": True, **more}]}}


def nodes(number):
    return {"preferences": {"nodes_per_site": number}}


ALONE = {"availability": {"ha": False}}
BACKUP = {"backup": {"wanted": True}}
TWO = {"availability": {"node_failures": 2, "rpo_minutes": 15}}
LOSSY = {"availability": {"rpo_minutes": 15}}
POOLS = guests(group(), group(name="archive", count=2, disk="40 TiB", storage="disk"))
SITES = [{"name": "A", "role": "data"}, {"name": "B", "role": "data"}]
STRETCH = {"sites": [*SITES, {"name": "C", "role": "witness"}], "availability": {"survive_site_loss": True}}
FLEET = {"sites": SITES, **guests(group(site="A"), group(name="till", site="B")), **BACKUP}
CASES = {
    "disk": ("single-disk", {"availability": {"ha": False, "disk_failures": 0}, **BACKUP}),
    "raid": ("single-raid", ALONE),
    "zfs pools": ("single-zfs", ALONE | POOLS | BACKUP),
    "nfs": ("single-external", ALONE | stored("nfs")),
    "pair": ("two-node-replicated", LOSSY | {"existing": {}}),
    "vote on backup": ("two-node-replicated", LOSSY | {"backup": {"wanted": True, "qdevice": True}}),
    "array": ("two-node-shared", {}),
    "large array": ("cluster-shared", nodes(9) | POOLS),
    "iscsi": ("cluster-shared", stored("iscsi")),
    "foreign ceph": ("cluster-shared", stored("ceph")),
    "replicas": ("cluster-replicated", LOSSY | nodes(4)),
    "two replicas": ("cluster-replicated", TWO),
    "ceph": ("hci-ceph", nodes(3) | {"backup": {"wanted": True, "own_network": True}}),
    "ceph pools": ("hci-ceph", POOLS | nodes(5)),
    "four copies": ("hci-ceph", TWO),
    "no ha": ("hci-ceph", ALONE),
    "racks": ("hci-ceph", {"availability": {"survive_rack_loss": True}} | nodes(6)),
    "mesh": ("hci-ceph-mesh", nodes(3)),
    "mixed": ("hci-ceph-mesh", guests(group(name="db", count=2, memory="200 GiB", apart="db"), group(ha=False))),
    "stretch": ("stretch-ceph", STRETCH | BACKUP),
    "far": ("stretch-ceph", STRETCH | nodes(3) | {"site_links": [{"between": ["A", "C"], "rtt_ms": 40}]}),
    "wide": ("stretch-ceph", STRETCH | nodes(5)),
    "fleet": ("fleet", FLEET | LOSSY),
    "standby": ("fleet", {"sites": SITES, "availability": {"survive_site_loss": True}, **BACKUP}),
}
every_case = pytest.mark.parametrize("name", CASES)


@cache
def played(name):
    topology, parts = CASES[name]
    return design(topology, parts), build_drill(make_project(**parts), design(topology, parts))


def judge(name, keys):
    return played(name)[1].simulate(keys.split())


def test_every_topology_is_played():
    assert {topology for topology, _ in CASES.values()} == set(Topology)


@every_case
def test_any_failure_adds_up(name):
    drill, chance, german = played(name)[1], random.Random(name), language("de")
    number = sum(one.count for one in make_project(**CASES[name][1]).workload.groups)
    some = [drill.simulate(chance.sample(list(drill.devices), size)) for size in (0, 2, 3, 5) * 4]
    for one in (*drill.scenarios, *some, drill.simulate(drill.devices)):
        assert one.guests.run + one.guests.restart + one.guests.down == number
        assert min(node.own.run for node in one.nodes) >= 0
        assert len(set(one.down_names)) == one.guests.down
        assert sum(node.taken for node in one.nodes if node.device not in one.dark) == one.guests.restart
        assert (one.state == "runs") == (one.guests.run == number) == (one.seconds == 0)
        assert (one.state == "stops") == (one.seconds is None)
        assert calculation_of(one.cores_left, one.calculations)
        assert one.text.render(german) != str(one.text)
    for one in (*drill.downtime.calculations, *(each for row in drill.scenarios for each in row.calculations)):
        assert compile_formula(one.formula).evaluate(one.inputs) == one.result
    minutes = drill.downtime.minutes_per_year
    assert 0 < minutes.low < minutes.typical < minutes.high


@every_case
def test_no_single_device_does_more_than_the_design_says(name):
    sized, drill = played(name)
    for key, device in drill.devices.items():
        if key.split(":")[-1] in ("lan", "array", "pool") or name == "standby":
            continue
        one, expected = drill.simulate([key]), "runs"
        if device.what == "node" or key in ("site-link", "rack-1", "rack-2", "rack-3"):
            expected = "returns" if sized.compute.failures_tolerated else "stops"
        elif device.what == "site":
            expected = "returns" if sized.recovery.site_loss_survived else "stops"
        elif device.what == "drive" and name == "disk":
            expected = "stops"
        if key == "site-link":
            expected = "manual"
        if name == "mixed" and device.what == "node":  # the third has no guest with HA, and has to make room
            expected = "stops" if key == "node-3" else "manual"
        assert one.state == expected, key
        if expected != "stops":
            assert (one.quorum, one.storage, one.data_lost) == (True, "writes", False), key
            assert one.fill_percent <= 90, key


@pytest.mark.parametrize(
    "name", [name for name, (kind, _) in CASES.items() if not kind.startswith(("single", "fleet"))]
)
def test_the_planned_failure_has_the_figures_of_the_design(name):
    sized, drill = played(name)
    compute = sized.compute
    planned = [f"node-{n + 1}" for n in range(compute.failures_tolerated)]
    one = drill.simulate(["rack-1"] if sized.racks > 1 else planned)
    assert (one.cores_left, one.memory_left_bytes) == (compute.cores_after_failure, compute.memory_after_failure_bytes)
    if planned:
        assert (one.seconds, math.ceil(one.seconds_at_most / 60)) == (123, sized.recovery.rto_minutes)
    if sized.storage.min_size:
        times = {each.key: each.result for each in drill.simulate(["node-1"]).calculations}
        assert times.get("failure.refill_minutes") == sized.traffic.rebuild_minutes
    most = [f"node-{n + 1}" for n in range(sized.quorum.node_failures_tolerated + 1)]
    assert drill.simulate(most[:-1]).quorum
    assert not drill.simulate(most).quorum


@every_case
def test_where_any_further_node_may_fail_each_does(name):
    drill = played(name)[1]
    for row in (row for row in drill.scenarios if row.next_may_fail):
        for node in row.nodes:
            then = drill.simulate([*row.devices, node.device])
            assert then.state != "stops", (row.devices, node.device)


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
def test_pairs(name, keys, state, quorum, storage):
    one = judge(name, keys)
    assert (one.state, one.quorum, one.storage) == (state, quorum, storage)


def test_a_mesh_routes_around_a_cable_while_the_third_node_runs():
    sized, _ = played("mesh")
    first, second, _ = (f"cable-{run.number}" for run in sized.cabling if run.network == "ceph")
    assert not judge("mesh", first).next_may_fail
    assert judge("mesh", f"{first} node-3").storage == "stopped"
    cut = judge("mesh", f"{first} {second}")
    assert (cut.guests.restart, cut.guests.down) == (0, judge("mesh", "").nodes[0].own.run)


def test_a_pool_stops_only_its_own_guests():
    flash = played("ceph pools")[0].drive_groups[0]
    disk = flash.groups * flash.width + 1
    assert judge("ceph pools", f"node-1/drive-{disk} node-2/drive-{disk}").down_names == ("archive 1", "archive 2")


def test_guests_stay_apart_and_need_a_replica():
    assert judge("mixed", "node-1").nodes[2].taken_names == ("db 1",)
    assert "has a replica of" in str(judge("replicas", "node-1 node-4").text)


def test_fire_takes_the_backups_of_its_own_site_and_a_power_cut_nothing():
    assert str(judge("fleet", "1:site-1").data.short) == "No, backups are lost too"
    assert str(judge("fleet", "2:site-1").data.short) == "Only up to the last backup"
    assert not judge("fleet", "1:feed-1 1:feed-2").data_lost


def downtime_with(**rules):
    parts = CASES["mesh"][1] | {"rules": {f"downtime.{id}": value for id, value in rules.items()}}
    return build_drill(make_project(**parts), played("mesh")[0]).downtime


def test_three_nodes_worked_by_hand():
    found = downtime_with()
    assert [round(float(one.minutes), 3) for one in found.causes[:4]] == [7.2, 1, 0.739, 0.01]
    assert "about 5 to 38 min" in str(found.text)
    assert downtime_with(common_share=0.05).minutes_per_year.typical == 20


@pytest.mark.parametrize("value", [-1, 0, 10**9])
def test_any_parameter_leaves_a_range_within_a_year(value):
    for rule in downtime_with().parameters:
        if rule.startswith("downtime."):
            minutes = downtime_with(**{rule.removeprefix("downtime."): value}).minutes_per_year
            assert 0 <= minutes.low <= minutes.typical <= minutes.high <= 525_600, rule


def test_a_sizing_plays_nothing_and_its_json_everything(capsys):
    assert not bundled_sizer().size(make_project(), DAY).best.design.failures
    assert main(["size", "templates/examples/small-company-ha.json", "--json"]) == 0
    for sized in filter(None, (one["design"] for one in json.loads(capsys.readouterr().out)["topologies"])):
        assert {one["what"] for one in sized["failures"]} >= {"node", "node+node", "drive", "link", "backup-server"}
        assert set(sized["downtime"]["minutes_per_year"]) == {"low", "typical", "high"}


def test_guests_of_a_stretch_cluster_run_at_their_own_site():
    parts = STRETCH | guests(group(count=8, site="A"), group(name="till", count=2, site="B"))
    drill = build_drill(make_project(**parts), design("stretch-ceph", parts))
    assert [drill.simulate(frozenset([site])).guests.restart for site in ("site-1", "site-2")] == [8, 2]
