"""The handover's placement and HA rules, replayed in a model of Proxmox HA."""

import random
from dataclasses import replace
from itertools import combinations

import pytest

from tests.support.deals import Deal, sizer_without_onboard_ports
from tests.support.documents.once import pdf
from tests.support.documents.reading import pdf_text
from tests.support.engine.drills import find_scenario
from tests.support.engine.projects import group
from tests.support.handover.designs import size_and_offer
from tests.support.handover.ha_model import Host, after_repair, problems_after, read_resources
from tests.support.offers.remedies import remedies_by_key
from tests.support.property_runs import example_count
from wizard.flow.drill import build_drill
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.results.server_failure import tolerated_failures
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB

ROOMS = [{"name": "A", "role": "data"}, {"name": "B", "role": "data"}, {"name": "C", "role": "witness"}]
VARIANTS = {
    "one node": {},
    "two nodes": {"availability": {"ha": True, "node_failures": 2}},
    "rack": {"availability": {"ha": True, "survive_rack_loss": True}},
    "site": {"availability": {"ha": True, "survive_site_loss": True}, "sites": ROOMS},
    "replicas": {"availability": {"ha": True, "rpo_minutes": 15}, "preferences": {"topology": "cluster-replicated"}},
}


def project_with(small, *large, **parts):
    groups = [
        group(name="servers", count=small - small * 35 // 100, vcpus=2, memory="8 GiB"),
        group(name="apps", count=small * 35 // 100, disk="200 GiB"),
        *large,
    ]
    data = {"format": "rackwright-project/1", "title": "Case", "availability": {"ha": True}, **parts}
    return Project.model_validate({**data, "workload": {"groups": groups}})


def database(gib, **parts):
    return group(**{"name": "db", "count": 1, "vcpus": 16, "memory": f"{gib} GiB", "disk": "1000 GiB", **parts})


def random_project(seed, variant):
    draw = random.Random(f"{seed} {variant}")
    apart = draw.choice([None, None, "db"])
    large = [
        database(draw.choice([96, 128, 192, 256, 384]), name=f"db{number}", apart=apart)
        for number in range(draw.randint(1, 3))
    ]
    others = [group(name="test", count=draw.randint(1, 6), ha=False)] if draw.random() < 0.3 else []
    parts = VARIANTS[variant]
    if seed % 2:  # without the standard's headroom, the nodes are as full as the restart allows
        parts = {**parts, "preferences": {**parts.get("preferences", {}), "waived": ["capacity"]}}
    return project_with(draw.randint(20, 90), *large, *others, **parts)


class Handover:
    def __init__(self, project):
        self.offer = size_and_offer(project)
        plan = build_handover_plan(self.offer, {}, bundled_sizer())
        (self.cluster,) = plan.installations
        self.files = handover_text_files(plan, ENGLISH)
        folder = f"clusters/{self.cluster.name}"
        self.resources = read_resources(self.files[f"{folder}/guests.csv"], self.files[f"{folder}/guests.sh"])
        self.hosts = {
            node.name: Host(node.group.threads, node.group.memory_bytes, node.bought.guest_memory_bytes)
            for node in self.cluster.nodes
        }

    def planned_failures(self):
        stated = self.offer.project.availability.node_failures or 1
        for count in range(1, stated + 1):
            yield from combinations(self.hosts, count)
        places = {(node.site, node.rack) for node in self.cluster.nodes}
        for place in places if len(places) > 1 else ():
            yield tuple(node.name for node in self.cluster.nodes if (node.site, node.rack) == place)

    def problems(self, resources=None):
        results = {
            lost: problems_after(lost, self.hosts, resources or self.resources) for lost in self.planned_failures()
        }
        return {lost: problems for lost, problems in results.items() if problems}


@pytest.mark.slow
@pytest.mark.parametrize("variant", VARIANTS)
@pytest.mark.parametrize("seed", range(example_count(6)))
def test_every_ha_vm_restarts_and_no_node_is_overloaded(seed, variant):
    project = random_project(seed, variant)
    handover = Handover(project)
    assert handover.offer.design.recovery.shortfall is None
    stops_others = any(one.key.endswith("memory-without-ha") for one in handover.offer.design.findings)
    assert handover.problems([one for one in handover.resources if one.in_ha or not stops_others]) == {}
    counted = [one for one in handover.resources if one.in_ha or not stops_others]
    for first in handover.hosts:
        repaired = after_repair((first,), handover.hosts, counted, runs_home_command=True)
        assert repaired == counted or handover.problems(repaired) == {}
    drill = build_drill(project, handover.offer.design)
    for lost in handover.planned_failures():
        devices = [node.device for node in handover.cluster.nodes if node.name in lost]
        assert drill.simulate(devices).state in ("runs", "returns", *["manual"] * stops_others)


@pytest.mark.slow
@pytest.mark.parametrize(("small", "gib", "nodes", "memory"), [(40, 192, 4, 320), (20, 256, 3, 384)])
def test_rules_make_room_for_a_database_in_given_memory(small, gib, nodes, memory):
    handover = Handover(
        project_with(small, database(gib), preferences={"nodes_per_site": nodes, "memory_per_node": f"{memory} GiB"})
    )
    assert handover.offer.design.recovery.shortfall is None
    assert handover.problems() == {}
    assert "Keep room for large VMs" in handover.files["runbook.md"]
    assert "ha-auto-rebalance" not in handover.files["runbook.md"]


@pytest.mark.slow
def test_priorities_alone_bring_all_vms_home_for_a_second_failure():
    pins = {"nodes_per_site": 4, "memory_per_node": "320 GiB"}
    handover = Handover(project_with(40, database(192), preferences=pins))
    assert all(one.priorities for one in handover.resources)
    for first in handover.hosts:
        repaired = after_repair((first,), handover.hosts, handover.resources, runs_home_command=False)
        assert handover.problems(repaired) == {}
    assert "guests.sh home" in handover.files["runbook.md"]


@pytest.mark.slow
def test_a_small_pair_that_is_kept_apart_can_restart_anywhere():
    pair = group(name="dc", count=2, vcpus=2, memory="4 GiB", apart="dc")
    handover = Handover(project_with(40, database(192), pair, preferences={"nodes_per_site": 4}))
    assert any(one.priorities for one in handover.resources)
    assert [one.priorities for one in handover.resources if one.apart_rule] == [None, None]
    for first in handover.hosts:
        repaired = after_repair((first,), handover.hosts, handover.resources, runs_home_command=False)
        assert handover.problems(repaired) == {}


@pytest.mark.slow
def test_the_model_finds_the_overload_of_an_even_spread():
    handover = Handover(
        project_with(40, database(192), preferences={"nodes_per_site": 4, "memory_per_node": "320 GiB"})
    )
    first, *others = handover.hosts
    *small, large = (replace(one, priorities=None) for one in handover.resources)
    spread = [replace(one, node=others[number % len(others)]) for number, one in enumerate(small)]
    assert list(handover.problems([*spread, replace(large, node=first)])) == [(first,)]


@pytest.mark.slow
def test_small_vms_are_spread_evenly_and_get_no_rules():
    handover = Handover(project_with(90))
    assert not any(one.priorities for one in handover.resources)
    loads = [sum(one.memory for one in handover.resources if one.node == name) for name in handover.hosts]
    assert max(loads) - min(loads) <= 8 * GIB
    assert "Keep room for large VMs" not in handover.files["runbook.md"]


def two_failures(**pins):
    """Return a project whose VMs fit on four nodes of 320 GiB, but do not restart on any four of six."""
    preferences = {"waived": ["capacity"], "nodes_per_site": 6, "topology": "hci-ceph", **pins}
    return project_with(13, database(256, count=3, vcpus=4), availability={"node_failures": 2}, preferences=preferences)


@pytest.mark.slow
def test_memory_that_is_bought_for_a_restart_names_its_vm():
    handover = Handover(two_failures())
    assert handover.problems() == {}
    for_seller = Deal(two_failures(), sizer_without_onboard_ports()).assessment.recommendation
    assert "could not restart db 1 (256 GiB) after a failure" in str(for_seller)


@pytest.mark.slow
def test_pinned_memory_gets_a_warning_with_a_priced_fix_instead_of_the_promise():
    project = two_failures(memory_per_node="320 GiB")
    handover = Handover(project)
    design = handover.offer.design
    warning = str(design.recovery.shortfall)
    assert " ".join(warning.split()).endswith("fails, not every VM can restart: there is no room for db 1 (256 GiB).")
    assert not design.blockers
    assert warning in [str(finding.text) for finding in design.warnings]
    assert handover.problems() != {}
    assert str(handover.cluster.restart_warning) == warning
    assert find_scenario(build_drill(project, design), "Another node during the repair").state == "stops"
    first_page = pdf_text(pdf(handover.offer, ENGLISH, edition="self-assessment")).partition("Next step")[0]
    assert "not every VM can restart" in " ".join(first_page.split())
    assert "another takes over" not in " ".join(first_page.split())
    assert tolerated_failures(design) == 0
    fix = remedies_by_key(project)["memory"]
    assert fix.remedy.once_net > 0
    assert Handover(fix.applied_project).problems() == {}
