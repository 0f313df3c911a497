"""The drill confirms every failure that a design, an offer or a bid promises."""

import json
import random
from itertools import combinations

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.engine.designs import design_for, topology_result
from tests.support.engine.drills import CASES, STRETCH, with_node_count
from tests.support.engine.projects import group, make_project
from tests.support.engine.promises import check_promises
from tests.support.property_runs import example_count
from wizard import cli
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.summary.notices import missed_requirement_notes
from wizard.documents.offer.technical.failure_table import failure_scenarios
from wizard.flow.drill import build_drill, offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.results.server_failure import tolerated_failures
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import write_project


def random_project_parts(rng, name):
    """Return a drill case with a random workload and random failures to tolerate."""
    topology, parts = CASES[name]
    groups = [
        group(
            name=f"group {number}",
            count=rng.choice([1, 2, 3, 7, 20]),
            vcpus=rng.randint(1, 8),
            memory=f"{rng.choice([2, 9, 24, 60, 110])} GiB",
            **({"site": "AB"[number % 2]} if "sites" in parts else {}),
        )
        for number in range(rng.randint(2, 4))
    ]
    groups += rng.choice([[], [], [group(name="pair", count=2, apart="pair")], [group(name="lab", ha=False)]])
    availability = dict(parts.get("availability", {}))
    if topology != "single-disk":
        availability["disk_failures"] = rng.choice([1, 1, 2])
    if availability.get("ha", True) and not topology.startswith("two-node"):
        availability.setdefault("node_failures", rng.choice([1, 1, 2]))
    workload = {"groups": groups, "years": rng.choice([0, 3]), "growth_percent_per_year": 10}
    return parts | {"workload": workload, "availability": availability}


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_the_drill_confirms_every_promised_failure(name):
    rng = random.Random(name)
    checked = 0
    for _ in range(example_count(5)):
        parts = random_project_parts(rng, name)
        if (design := topology_result(CASES[name][0], parts).design) is not None:
            check_promises(rng, make_project(**parts), design)
            checked += 1
    assert checked


GPU_NEEDS = [{"memory": "2 GiB"}, {"memory": "7 GiB"}, {"memory": "8 GiB"}, {"cards": 1}, {"cards": 2}]


def random_gpu_parts(rng, name):
    """Return a drill case in which some groups need a GPU, with or without HA."""
    parts = random_project_parts(rng, name)
    for number, guests in enumerate(parts["workload"]["groups"]):
        if not number or rng.random() < 0.6:
            guests["gpu"] = need = rng.choice(GPU_NEEDS)
            guests["count"] = min(guests["count"], 3 if "cards" in need else 12)
        if number and rng.random() < 0.2:
            guests |= {"name": f"lab {number}", "ha": False}
    return parts


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_the_drill_confirms_every_promised_failure_with_gpus(name):
    rng = random.Random(name)
    for _ in range(example_count(3)):
        parts = random_gpu_parts(rng, name)
        if (design := topology_result(CASES[name][0], parts).design) is not None:
            check_promises(rng, make_project(**parts), design)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("topology", "rows"),
    [
        ("hci-ceph", [(3, 9, {"cards": 2}, True), (7, 170, None, True), (3, 24, {"cards": 2}, True)]),
        ("cluster-shared", [(2, 60, GPU_NEEDS[2], True), (3, 24, {"cards": 1}, True), (1, 170, GPU_NEEDS[2], True)]),
        ("hci-ceph", [(3, 9, {"cards": 2}, True), (1, 24, {"cards": 1}, True), (12, 9, GPU_NEEDS[2], False)]),
    ],
)
def test_a_vm_finds_memory_and_a_gpu_on_the_same_node(topology, rows):
    groups = [
        group(name=f"{'group' if ha else 'lab'} {number}", count=count, vcpus=2, memory=f"{gib} GiB", gpu=gpu, ha=ha)
        for number, (count, gib, gpu, ha) in enumerate(rows)
    ]
    parts = {"workload": {"groups": groups, "years": 0}}
    check_promises(random.Random(0), make_project(**parts), design_for(topology, parts))


def servers_without_storage(rng):
    """Return a project that keeps servers of which only cores, memory and perhaps the ports are known."""
    server = {"count": rng.randint(3, 6), "cores": rng.choice([32, 48]), "memory": f"{rng.choice([256, 512])} GiB"}
    server |= rng.choice([{}, {"ports": [{"count": 4, "gbps": 10}]}])
    workload = {"groups": [group(count=rng.randint(5, 60))], "years": 0}
    return make_project(workload=workload, existing={"servers": [server], "keep_nodes": True})


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(example_count(6)))
def test_the_drill_confirms_page_one_for_existing_servers_without_described_storage(seed):
    rng = random.Random(seed)
    project = servers_without_storage(rng)
    offer = make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY)
    design = offer_with_drill_results(offer).sized
    assert (design.keeps_servers, design.storage.specified, design.compute.failures_tolerated) == (True, False, 1)
    check_promises(rng, project, design)
    node = next(failure for failure in design.failures if failure.what == "node")
    assert 0 < node.seconds <= design.recovery.rto_minutes * 60


@pytest.mark.slow
def test_drives_of_a_configuration_without_specified_storage_are_not_drilled(tmp_path, capsys):
    project = make_project(availability={"ha": False})
    configuration = bundled_sizer().size(project, DAY, depth="offered").chosen.configuration
    (cluster,) = configuration.clusters
    assert cluster.groups[0].pools
    configuration = configuration.changed(clusters=(cluster.changed(storage_specified=False),))
    write_project(project.model_copy(update={"configuration": configuration}), tmp_path / "p.json")
    assert cli.main(["size", str(tmp_path / "p.json"), "--json", "--on", str(DAY)]) == 0
    design = json.loads(capsys.readouterr().out)["chosen"]
    failures = {failure["what"] for failure in design["failures"]}
    assert (design["storage"]["specified"], "node" in failures, "drive" in failures) == (False, True, False)


@pytest.mark.slow
@pytest.mark.parametrize(("per_site", "survives"), [(2, True), (3, False), (5, False)])
def test_sizing_drill_and_bid_agree_on_two_node_failures_in_a_stretch_cluster(per_site, survives):
    parts = STRETCH | with_node_count(per_site)
    design = design_for("stretch-ceph", parts)
    drill = build_drill(make_project(**parts), design)
    pairs = combinations([f"node-{number + 1}" for number in range(2 * per_site)], 2)
    assert all(drill.simulate(pair).storage == "writes" for pair in pairs) == survives
    assert tolerated_failures(design) == (2 if survives else 1)
    required = parts | {"availability": {"survive_site_loss": True, "node_failures": 2}}
    assert (topology_result("stretch-ceph", required).design is not None) == survives


@pytest.mark.slow
def test_a_stretch_cluster_for_two_node_failures_never_grows_beyond_two_nodes_per_site():
    parts = STRETCH | {"workload": {"groups": [group(count=14, memory="900 GiB")], "years": 0}}
    assert design_for("stretch-ceph", parts).nodes[0].count > 2
    required = parts | {"availability": {"survive_site_loss": True, "node_failures": 2}}
    design = topology_result("stretch-ceph", required).design
    assert design is None or design.nodes[0].count == 2


@pytest.mark.slow
@pytest.mark.parametrize(("name", "is_missed"), [("standby", True), ("fleet", False), ("stretch", False)])
def test_the_first_page_says_that_a_fleet_misses_the_required_site_failover(name, is_missed):
    topology, parts = CASES[name]
    project = make_project(**parts | {"preferences": parts.get("preferences", {}) | {"topology": topology}})
    sizer = bundled_sizer()
    offer = make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY)
    assert bool(list(missed_requirement_notes(offer_source(offer, ENGLISH)))) == is_missed
    consequences = [str(text) for scenario in failure_scenarios(offer) for text in scenario.consequences]
    assert any("An administrator starts the VMs" in text for text in consequences) == is_missed
    assert not is_missed or not any("need new servers" in text for text in consequences)


@pytest.mark.slow
@pytest.mark.parametrize("offsite", ["one-way", "hosted"])
def test_a_lost_room_costs_as_much_data_as_the_offer_says_for_a_fire(offsite):
    deal = deal_of(8, backup__offsite=offsite)
    drill = build_drill(deal.project, deal.design)
    (room,) = (key for key, device in drill.devices.items() if device.what == "site")
    assert deal.design.promised_site_rpo_minutes == 33 * 60
    assert "up to 33 hours" in str(drill.simulate([room]).data.evidence)
