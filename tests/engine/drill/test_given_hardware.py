"""The drill on hardware that the search does not propose: unequal, too small or partly unknown."""

import random
from dataclasses import replace

import pytest

from tests.support.engine.designs import design_for
from tests.support.engine.drills import CASES, design_and_drill, find_scenario, with_groups
from tests.support.engine.projects import group, make_project
from wizard.flow.drill import build_drill
from wizard.model.parts.topology import Topology
from wizard.model.results.cabling import PortEnd
from wizard.model.values.units import GIB
from wizard.persistence.languages import language

CLUSTERS = [name for name, (topology, _) in CASES.items() if topology != Topology.FLEET]


def sized(name):
    return design_and_drill(name)[0]


def drill_for(name, design, *groups):
    return build_drill(make_project(**CASES[name][1] | (with_groups(*groups) if groups else {})), design)


def with_nodes(design, changes):
    """Return the design with a node set for each node; `changes` has the changed fields by node number."""
    singles = [replace(nodes, count=1) for nodes in design.nodes if nodes.role == "compute" for _ in range(nodes.count)]
    changed = (replace(node, **changes.get(number, {})) for number, node in enumerate(singles, 1))
    return replace(design, nodes=(*changed, *(nodes for nodes in design.nodes if nodes.role != "compute")))


def with_memory(design, *sizes):
    return with_nodes(design, {number: {"guest_memory_bytes": size * GIB} for number, size in enumerate(sizes, 1)})


def with_assumed_cabling(design, owned=None):
    """Return the design with the cables of the `owned` nodes, by default all, assumed to end at the LAN."""

    def is_assumed(run):
        return owned is None or run.start.device in owned

    def assume(run):
        end = run.end if run.end.device.startswith(("node-", "array", "pool")) else PortEnd("lan")
        return replace(run, part="", start=PortEnd(run.start.device), end=PortEnd(end.device))

    known = [run for run in design.cabling if not is_assumed(run)]
    assumed = [assume(run) for run in design.cabling if is_assumed(run) and run.start.device.startswith("node-")]
    runs = [replace(run, number=number) for number, run in enumerate((*known, *assumed), 1)]
    return replace(design, cabling=tuple(runs[: len(known)]), assumed_cabling=tuple(runs[len(known) :]))


def with_unspecified_storage(design):
    storage = replace(design.storage, pools=(), raw_bytes=0, nominal_bytes=0, usable_bytes=0)
    nodes = tuple(replace(node_set, drive_groups=()) for node_set in design.nodes)
    return replace(design, storage=storage, nodes=nodes, drive_groups=(), storage_system=None)


def guests_per_node(drill):
    return [node.own.run for node in drill.simulate([]).nodes]


@pytest.mark.slow
@pytest.mark.parametrize("name", CLUSTERS)
def test_splitting_a_node_set_changes_nothing(name):
    drill = design_and_drill(name)[1]
    split = drill_for(name, with_nodes(sized(name), {}))
    assert (split.scenarios, split.downtime) == (drill.scenarios, drill.downtime)


def test_guests_are_spread_in_proportion_to_node_memory():
    drill = drill_for("ceph", with_memory(sized("ceph"), 100, 100, 300), group(count=10))
    assert guests_per_node(drill) == [2, 2, 6]


@pytest.mark.slow
def test_the_largest_nodes_are_the_worst_to_lose():
    drill = drill_for("ceph pools", with_memory(sized("ceph pools"), 100, 100, 100, 300, 200))
    node = find_scenario(drill, "One node")
    assert (node.devices, node.state, node.memory_left_bytes) == (("node-4",), "returns", 500 * GIB)
    assert find_scenario(
        drill_for("large array", with_memory(sized("large array"), *[64] * 7, 200, 200)),
        "Another node during the repair",
    ).devices == ("node-8", "node-9")


def test_a_failure_without_room_leaves_guests_down():
    drill = drill_for("ceph", with_memory(sized("ceph"), 40, 40, 200), group(count=10))
    node = find_scenario(drill, "One node")
    assert (node.devices, node.state, node.guests.down) == (("node-3",), "stops", 6)
    assert "6 VMs get no node with enough capacity" in str(node.text)


def test_guests_that_an_even_spread_rejects_follow_the_proven_assignment():
    groups = group(name="large", count=2, memory="30 GiB"), group(name="small", count=3, memory="20 GiB")
    drill = drill_for("array", with_memory(sized("array"), 61, 61), *groups)
    assert sorted(guests_per_node(drill)) == [2, 3]


def test_a_node_is_kept_free_for_a_large_guest():
    groups = group(name="large", count=1, memory="60 GiB"), group(name="small", count=2, memory="30 GiB")
    drill = drill_for("ceph", with_memory(sized("ceph"), 64, 64, 64), *groups)
    assert sorted(guests_per_node(drill)) == [0, 1, 2]
    assert {drill.simulate([f"node-{number}"]).guests.down for number in (1, 2, 3)} == {0}


def test_the_worst_node_is_that_of_the_large_guest_although_it_has_the_fewest():
    groups = group(name="small", count=9, memory="8 GiB"), group(name="large", count=2, memory="70 GiB", apart="db")
    drill = drill_for("ceph", with_memory(sized("ceph"), 75, 75, 75), *groups)
    assert guests_per_node(drill) == [1, 1, 9]
    assert drill.simulate(["node-1"]).down_names == ("large 1",)
    assert find_scenario(drill, "One node").state == "stops"


def test_guests_without_room_are_down_before_any_failure():
    drill = drill_for("ceph", with_memory(sized("ceph"), 40, 40, 40), group(count=10))
    outcome = drill.simulate([])
    assert (outcome.state, outcome.guests.run, outcome.guests.down) == ("stops", 6, 4)
    assert (str(outcome.remedy), str(outcome.pause.short)) == ("Add capacity for 4 VMs", "Until capacity is added")
    assert drill.downtime.minutes_per_year.typical < 525_600


def test_a_node_without_drives_holds_no_ceph_replica():
    design = sized("ceph pools")
    empty = tuple(replace(drives, groups=0) for drives in design.drive_groups)
    drill = drill_for("ceph pools", with_nodes(design, {5: {"drive_groups": empty}}))
    assert not any(key.startswith("node-5/") for key in drill.devices)
    assert [drill.simulate([node]).copies_left for node in ("node-1", "node-5")] == [2, 3]
    assert drill.simulate([]).fill_percent > design_and_drill("ceph pools")[1].simulate([]).fill_percent


def test_a_node_without_drives_runs_no_guest_of_a_local_pool():
    drill = drill_for(
        "replicas", with_nodes(sized("replicas"), {4: {"drive_groups": ()}}), group(count=6, memory="2 GiB")
    )
    assert guests_per_node(drill) == [2, 2, 2, 0]
    assert [node.taken for node in drill.simulate(["node-1"]).nodes] == [0, 1, 1, 0]


def test_the_weakest_drives_are_played():
    (drives,) = sized("replicas").drive_groups
    drill = drill_for("replicas", with_nodes(sized("replicas"), {4: {"drive_groups": (replace(drives, tolerated=0),)}}))
    scenario = find_scenario(drill, "One drive")
    assert (scenario.devices, scenario.state) == (("node-4/drive-1",), "stops")


@pytest.mark.slow
@pytest.mark.parametrize("name", CLUSTERS)
def test_assumed_cables_connect_but_never_fail(name):
    drill = drill_for(name, with_assumed_cabling(sized(name)))
    assert drill.simulate([]).state == "runs"
    assert not any(
        key.startswith(("cable-", "lan")) or device.what == "switch" for key, device in drill.devices.items()
    )
    assert not {"switch", "link", "switch+switch"} & {row.what for row in drill.scenarios}
    assert find_scenario(drill, "One node").state == find_scenario(design_and_drill(name)[1], "One node").state


@pytest.mark.parametrize("name", ["iscsi", "ceph", "replicas"])
def test_known_cables_beside_assumed_ones_are_played(name):
    topology, parts = CASES[name]
    if name == "ceph":  # only switches that also carry the VM network have uplinks to the existing nodes
        parts = parts | {"preferences": parts["preferences"] | {"vm_gbps": 25}}
    drill = drill_for(name, with_assumed_cabling(design_for(topology, parts), {"node-1", "node-2"}))
    assert drill.simulate([]).state == "runs"
    switch = find_scenario(drill, "One existing switch")
    assert (switch.state, find_scenario(drill, "One cable").state) == ("runs", "runs")
    assert "cabling of the existing servers is assumed" in str(switch.text)


@pytest.mark.slow
@pytest.mark.parametrize("name", CLUSTERS)
def test_unspecified_storage_has_node_failures_but_no_fill(name):
    drill = drill_for(name, with_unspecified_storage(sized(name)))
    node = find_scenario(drill, "One node")
    assert (node.state, str(node.data.short)) == (find_scenario(design_and_drill(name)[1], "One node").state, "Unknown")
    assert all(row.fill_percent is None and "drive" not in row.what for row in drill.scenarios)
    assert "Unspecified storage" in map(str, drill.downtime.left_out)


def test_a_backup_server_alone_has_one_scenario():
    design = sized("ceph")
    drill = drill_for("ceph", replace(design, nodes=design.nodes[-1:], topology=None))
    (scenario,) = drill.scenarios
    assert (scenario.devices, scenario.state, scenario.guests.run) == (("backup",), "runs", 10)
    assert (list(drill.devices), drill.downtime) == (["backup"], None)


@pytest.mark.slow
@pytest.mark.parametrize("name", CLUSTERS)
def test_any_hardware_accounts_for_every_guest(name):
    rng = random.Random(name)
    design = sized(name)
    german = language("de")
    total = sum(entry.count for entry in make_project(**CASES[name][1]).workload.groups)

    def random_node():
        pools = design.nodes[0].drive_groups
        drives = tuple(
            replace(pool, groups=rng.choice([0, 1, 3]), bytes=pool.bytes * rng.randint(1, 2)) for pool in pools
        )
        memory = rng.choice([0, 40, 100, 500]) * GIB
        return {"guest_memory_bytes": memory, "guest_cores": rng.choice([0, 8, 32]), "drive_groups": drives}

    for copies in (design.storage.copies, 1):
        changed = with_nodes(design, {number: random_node() for number in range(1, 11)})
        drill = drill_for(name, replace(changed, storage=replace(design.storage, copies=copies)))
        for row in (*drill.scenarios, *(drill.simulate(rng.sample(list(drill.devices), size)) for size in range(5))):
            assert row.guests.run + row.guests.restart + row.guests.down == total
            assert len(set(row.down_names)) == row.guests.down
            assert row.text.render(german)
        assert drill.downtime.minutes_per_year.typical >= 0
