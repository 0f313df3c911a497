"""Every design says what decided its topology, its nodes and its ports, and the reason is true."""

import random
import re

import pytest

from tests.support.engine.equal_vms import plain_project, size, size_every_topology
from tests.support.property_runs import example_count
from wizard.model.values.units import GIB


def reasons(assessment):
    return {reason.subject: (reason.cause, str(reason.text)) for reason in assessment.chosen.reasons}


def sized(count, availability=None, **preferences):
    return size(plain_project(count, parts={"availability": availability or {}}, **preferences))


def test_a_stated_requirement_is_the_reason():
    assessment = sized(32, {"rpo_minutes": 0})
    expected = "No data may be lost if a node fails, so we use Ceph. All 32 VMs fit on 2 of the 3 nodes."
    assert str(assessment.recommendation) == str(assessment.choice) == expected


@pytest.mark.parametrize(
    ("availability", "pins", "cause", "beginning"),
    [
        ({}, {}, "assumption", "We assume that no data may be lost"),
        ({"ha": False}, {}, "requirement", "Downtime during a repair is acceptable, so one server is sufficient."),
        ({"rpo_minutes": 15}, {}, "price", "ZFS replication copies the VMs to another node"),
        (
            {},
            {"topology": "hci-ceph"},
            "specified",
            "Ceph stores the data redundantly across the nodes, so a node failure causes no data loss.",
        ),
    ],
)
def test_the_cause_of_the_topology_is_named(availability, pins, cause, beginning):
    found, text = reasons(sized(8, availability, **pins))["topology"]
    assert (found, text[: len(beginning)]) == (cause, beginning)


def test_the_cause_of_the_node_count_is_named():
    assert reasons(sized(12, nodes_per_site=4))["nodes"] == ("specified", "The cluster has the specified 4 nodes.")
    cause, text = reasons(sized(100))["nodes"]
    assert (cause, text) == (
        "standard",
        "All 100 VMs fit on 3 of the 4 nodes. Ceph restores full redundancy automatically after a node failure.",
    )


@pytest.mark.parametrize(
    ("count", "vm", "gbps", "reason"),
    [
        (5, {}, 1, "Enough for a workload of this size."),
        (25, {}, 10, "Carries the traffic of 25 VMs."),
        (1, {"memory": "256 GiB"}, 10, "These ports serve 1 VM with 256 GiB of memory."),
        (5, {"disk": "2 TiB"}, 10, "At 1 Gbit/s, restoring all VMs would take more than"),
    ],
)
def test_the_vm_ports_name_the_requirement_that_set_their_speed(count, vm, gbps, reason):
    design = sized(count, {"ha": False}, vm=vm).chosen
    network = next(network for network in design.networks if network.name == "production")
    assert network.gbps == gbps
    assert reason in str(network.speed_reason)


@pytest.mark.slow
@pytest.mark.thinned(first=12)
@pytest.mark.parametrize("seed", range(example_count(24)))
def test_a_stated_reason_is_true_of_the_design(seed):
    dice = random.Random(seed)
    count = round(10 * 50 ** dice.random())
    availability = dice.choice(({}, {"rpo_minutes": 0}, {"rpo_minutes": 15}))
    vm = {"memory": f"{dice.choice((4, 12, 24))} GiB"}
    assessment = size_every_topology(plain_project(count, parts={"availability": availability}, vm=vm))
    design = assessment.chosen
    (topology_cause, topology), (_, nodes) = reasons(assessment)["topology"], reasons(assessment)["nodes"]
    assert not re.search("cheapest|warning|rank|standard|price|cost", str(assessment.recommendation))
    assert f"{design.node_count} nodes" in nodes
    if "We assume" in topology:
        assert not availability
        assert sized(count, {"rpo_minutes": 15}, vm=vm).chosen.topology is not design.topology
    if "no data may be lost" in topology.lower():
        assert design.recovery.rpo_minutes == 0
    if topology_cause == "price":
        others = [judged.design for judged in assessment.topologies if judged.design and not judged.design.deviations]
        assert all(other.ranking_net >= design.ranking_net for other in others if other.node_count <= design.node_count)
    assert f"All {count} VMs fit on {design.node_count - 1} of" in nodes
    assert (design.node_count - 1) * design.nodes[0].guest_memory_bytes >= count * int(vm["memory"].split()[0]) * GIB
    assert ("restores full redundancy" in nodes) == (
        design.storage.is_ceph and design.traffic.rebuild_minutes is not None
    )


@pytest.mark.slow
def test_a_storage_system_is_not_explained_by_what_ceph_does_too():
    _, text = reasons(sized(150, {"rpo_minutes": 0}, standard="economy"))["topology"]
    assert text == "All nodes share one storage system, so a node failure causes no data loss."
