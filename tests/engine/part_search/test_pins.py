"""Pinned choices: the rest is sized around them, and an impossible pin is explained with figures."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import assess_topologies, group, make_project
from tests.support.engine.topology_projects import SAN, TWO_SITES
from wizard.model.parts.topology import Topology
from wizard.model.values.judgement import Verdict


def assess_with_pins(catalogue, rules, preferences, **parts):
    return assess_topologies(make_project(preferences=preferences, **parts), catalogue, rules, DAY)


def compute_nodes(assessment, topology):
    return next(nodes for nodes in assessment.judged(Topology(topology)).design.nodes if nodes.role == "compute")


def total_price(assessment, topology):
    return assessment.judged(Topology(topology)).design.price.total_net


def data_drive(nodes):
    return next(drives.part for drives in nodes.drives if drives.use != "boot")


@pytest.mark.slow
def test_pinning_the_search_result_keeps_the_price(catalogue, rules):
    unpinned = assess_with_pins(catalogue, rules, {})
    nodes = compute_nodes(unpinned, "hci-ceph")
    pins = {
        "nodes_per_site": nodes.count,
        "platform": nodes.platform,
        "cpu": nodes.cpu,
        "drive": data_drive(nodes),
        "copies": 3,
    }
    for subset in ([name] for name in pins):
        pinned = assess_with_pins(catalogue, rules, {name: pins[name] for name in subset})
        assert total_price(pinned, "hci-ceph") == total_price(unpinned, "hci-ceph"), subset
    assert total_price(assess_with_pins(catalogue, rules, pins), "hci-ceph") == total_price(unpinned, "hci-ceph")


@pytest.mark.sweep
@pytest.mark.parametrize(
    "pins",
    [
        {"nodes_per_site": 6},
        {"cpu": "epyc-9355p"},
        {"drive": "ssd-nvme-mu-6.4tb"},
        {"copies": 4},
        {"platform": "sr655-v3", "cpu": "epyc-9455p", "drive": "ssd-nvme-ri-1.92tb", "nodes_per_site": 5},
    ],
)
def test_a_pin_is_kept_and_never_cheaper(catalogue, rules, pins):
    unpinned = assess_with_pins(catalogue, rules, {})
    pinned = assess_with_pins(catalogue, rules, pins)
    nodes = compute_nodes(pinned, "hci-ceph")
    design = pinned.judged(Topology.HCI_CEPH).design
    actual = {
        "nodes_per_site": nodes.count,
        "platform": nodes.platform,
        "cpu": nodes.cpu,
        "drive": data_drive(nodes),
        "copies": design.storage.copies,
    }
    assert {name: actual[name] for name in pins} == pins
    assert total_price(pinned, "hci-ceph") >= total_price(unpinned, "hci-ceph")
    assert design.storage.usable_bytes >= design.storage.needed_bytes


def test_nodes_per_site_count_at_every_site(catalogue, rules):
    assessment = assess_with_pins(
        catalogue, rules, {"nodes_per_site": 4}, **TWO_SITES, availability={"survive_site_loss": True}
    )
    assert [nodes.count for nodes in assessment.best.design.nodes if nodes.role == "compute"] == [4, 4]


def test_a_tie_breaker_has_its_own_processor(catalogue, rules):
    parts = {**TWO_SITES, "availability": {"survive_site_loss": True}}
    unpinned = assess_with_pins(catalogue, rules, {}, **parts)
    pinned = assess_with_pins(catalogue, rules, {"cpu": "epyc-9455p"}, **parts)
    breakers = [
        next(nodes for nodes in assessment.best.design.nodes if nodes.role == "tie-breaker")
        for assessment in (unpinned, pinned)
    ]
    assert breakers[0] == breakers[1]
    assert compute_nodes(pinned, "stretch-ceph").cpu == "epyc-9455p"


@pytest.mark.slow
def test_a_backup_server_keeps_its_own_parts(catalogue, rules):
    parts = {"backup": {"wanted": True}}
    unpinned = assess_with_pins(catalogue, rules, {}, **parts)
    pinned = assess_with_pins(catalogue, rules, {"cpu": "epyc-9455p", "drive": "ssd-nvme-ri-7.68tb"}, **parts)
    servers = [
        next(nodes for nodes in assessment.best.design.nodes if nodes.role == "backup")
        for assessment in (unpinned, pinned)
    ]
    assert replace(servers[0], ports=()) == replace(servers[1], ports=()), "only the ports follow the switches"


@pytest.mark.parametrize(
    ("pins", "message"),
    [
        ({"cpu": "epyc-9355"[:-1] + "6p"}, r"^preferences\.cpu: .*did you mean “epyc-9355p”\?"),
        ({"drive": "ssd-nvme-ri-7.86tb"}, r"^preferences\.drive: .*did you mean “ssd-nvme-ri-7\.68tb”\?"),
        ({"platform": "sr655v3"}, r"^preferences\.platform: .*did you mean “sr655-v3”\?"),
        ({"cpu": "<b>🙂 {n} %s"}, r"^preferences\.cpu: .*it lists \d+ others"),
    ],
)
def test_unknown_part_is_rejected_with_a_suggestion(catalogue, rules, pins, message):
    with pytest.raises(ValueError, match=message):
        assess_with_pins(catalogue, rules, pins)


LARGE = {"workload": {"groups": [group(count=100, disk="4 TiB")], "years": 0}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pins", "parts", "excluded", "because"),
    [
        ({"copies": 2}, {}, "hci-ceph", "2 replicas are specified; the planned failures require at least 3"),
        ({"copies": 8}, {}, "hci-ceph", "at most 7"),
        ({"copies": 3}, {"availability": {"rpo_minutes": 15}}, "two-node-replicated", "at most 2 nodes"),
        (
            {"copies": 5, "nodes_per_site": 4},
            {},
            "hci-ceph",
            "5 replicas need one node each; in this project, the topology allows at most 4 nodes",
        ),
        ({"copies": 6}, {**TWO_SITES, "availability": {"survive_site_loss": True}}, "stretch-ceph", "keeps 4"),
        ({"copies": 2}, {"existing": SAN}, "cluster-shared", "keeps 1"),
        (
            {"nodes_per_site": 4},
            {"availability": {"rpo_minutes": 15}},
            "two-node-replicated",
            "4 nodes per site are specified",
        ),
        ({"nodes_per_site": 9, "max_nodes_per_site": 6}, {}, "hci-ceph", "allows 3 to 6"),
        ({"platform": "sr650-v4", "cpu": "epyc-9355p"}, {}, "hci-ceph", "epyc-9355p"),
        ({"cpu_vendor": "Intel", "cpu": "epyc-9355p"}, {}, "hci-ceph", "AMD"),
        ({"drive": "hdd-20tb"}, {}, "hci-ceph", "is not one of the flash drives"),
        ({"platform": "dl145-g11", "max_nodes_per_site": 4}, LARGE, "hci-ceph", "2 bays"),
        ({"drive": "ssd-nvme-ri-0.96tb", "max_nodes_per_site": 4}, LARGE, "hci-ceph", "24 bays"),
        (
            {"cpu": "epyc-4245p", "max_nodes_per_site": 3},
            {"workload": {"groups": [group(count=99)], "years": 0}},
            "hci-ceph",
            "memory",
        ),
    ],
)
def test_impossible_pin_is_explained_with_figures(catalogue, rules, pins, parts, excluded, because):
    judged = assess_with_pins(catalogue, rules, pins, **parts).judged(Topology(excluded))
    assert judged.verdict is Verdict.EXCLUDED
    reasons = [str(reason.text) for reason in judged.reasons]
    names = {part.name: part.id for part in catalogue.cpus}
    assert any(because in text or because in {names[name] for name in names if name in text} for text in reasons), (
        reasons
    )
    assert any(char.isdigit() for char in reasons[0])
    assert all(reason.source for reason in judged.reasons)
