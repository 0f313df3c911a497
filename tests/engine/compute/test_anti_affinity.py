"""Guests that must not share a node, and guests that cannot migrate."""

from fractions import Fraction
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.days import DAY
from tests.support.engine.projects import group, make_context, make_project
from wizard.engine.assess import assess
from wizard.engine.compute.placement import GuestSet, place_on_equal_nodes
from wizard.engine.requirements.grown_demand import GuestClass
from wizard.model.parts.topology import Topology
from wizard.model.values.judgement import Verdict
from wizard.model.values.units import GIB, MIB

SAN = {"quorum_host": True, "storage": [{"kind": "nfs", "usable": "60 TiB", "redundant": True}]}


def guest_class(number, memory, vcpus=1, name="guest", apart=None):
    members = number if apart else 0
    return GuestClass(name, vcpus, memory, Fraction(number), True, False, apart, members)


def assess_groups(catalogue, rules, groups, **parts):
    return assess(make_project(workload={"groups": groups, "years": 0}, **parts), catalogue, rules, DAY)


def test_guests_of_one_label_never_share_a_node():
    three = GuestSet.from_classes([guest_class(3, 10, apart="dc")])
    assert place_on_equal_nodes(three, 3, 100, Fraction(9), 5000) is None
    assert place_on_equal_nodes(three, 2, 100, Fraction(9), 5000).name == "guest"


def test_label_applies_across_groups():
    both = GuestSet.from_classes(
        [guest_class(1, 10, apart="dc"), guest_class(1, 20, apart="dc"), guest_class(1, 20, apart="db")]
    )
    assert place_on_equal_nodes(both, 1, 100, Fraction(9), 5000) is not None
    assert place_on_equal_nodes(both, 2, 100, Fraction(9), 5000) is None


def test_anti_affinity_guests_go_first_if_largest_first_fails():
    # Largest-first would put both guests of size 50 on one node, leaving only one node for the pair.
    guest_set = GuestSet.from_classes([guest_class(2, 50), guest_class(2, 30, apart="dc")])
    assert place_on_equal_nodes(guest_set, 2, 100, Fraction(9), 5000) is None


@pytest.mark.slow
@given(
    st.lists(
        st.tuples(st.integers(1, 9), st.integers(1, 4), st.sampled_from([None, "a", "b"])), min_size=1, max_size=5
    ),
    st.integers(1, 3),
)
def test_placement_succeeds_only_if_a_valid_assignment_exists(sizes, nodes):
    guest_set = GuestSet.from_classes([guest_class(1, size, width, apart=label) for size, width, label in sizes])
    if place_on_equal_nodes(guest_set, nodes, 10, Fraction(5), 5000) is not None:
        return
    assert any(
        _is_valid_assignment(sizes, assignment, nodes) for assignment in product(range(nodes), repeat=len(sizes))
    )


def _is_valid_assignment(sizes, assignment, nodes):
    for node in range(nodes):
        on_node = [guest for guest, at in zip(sizes, assignment, strict=True) if at == node]
        labels = [label for _, _, label in on_node if label]
        if (
            sum(guest[0] for guest in on_node) > 10
            or sum(guest[1] for guest in on_node) > 5
            or len(set(labels)) < len(labels)
        ):
            return False
    return True


@pytest.mark.slow
@pytest.mark.parametrize("failures", [1, 2])
@pytest.mark.parametrize("number", [2, 3, 5])
def test_node_count_covers_anti_affinity_and_failures(catalogue, rules, number, failures):
    """The node count is at least the number of guests kept apart plus the tolerated failures."""
    groups = [group(count=10), group(name="dc", count=number, apart="domain controllers")]
    availability = {"ha": True, "node_failures": failures}
    assessment = assess_groups(catalogue, rules, groups, existing=SAN, availability=availability)
    design = assessment.judged(Topology.CLUSTER_SHARED).design
    assert design.nodes[0].count >= number + failures
    (needed,) = [calculation for calculation in design.calculations if calculation.key == "compute.apart_nodes.1"]
    assert needed.result == number + failures
    assert "cluster.apart_guests_per_node" in needed.rules


@pytest.mark.slow
def test_exclusion_states_the_required_node_count(catalogue, rules):
    groups = [group(name="dc", count=5, apart="dc")]
    assessment = assess_groups(catalogue, rules, groups)
    mesh = assessment.judged(Topology.HCI_CEPH_MESH)
    assert mesh.verdict is Verdict.EXCLUDED
    assert "6 nodes" in str(mesh.reasons[0].text)
    assert assessment.judged(Topology.HCI_CEPH).design.nodes[0].count >= 6
    single_node = assess_groups(catalogue, rules, groups, availability={"ha": False}).judged(Topology.SINGLE_ZFS)
    assert "at most 1" in str(single_node.reasons[0].text)


def test_stretch_cluster_keeps_guests_apart_within_one_site(catalogue, rules):
    sites = [{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}]
    groups = [group(), group(name="dc", count=3, apart="dc")]
    assessment = assess_groups(catalogue, rules, groups, sites=sites, availability={"survive_site_loss": True})
    design = assessment.judged(Topology.STRETCH_CEPH).design
    assert sum(nodes.count for nodes in design.nodes if nodes.role == "compute") >= 6


def test_growth_adds_no_member_to_a_label():
    project = make_project(workload={"groups": [group(count=2, apart="dc")], "growth_percent_per_year": 20, "years": 3})
    demand = make_context(project).demand
    (grown,) = demand.classes
    guest_set = GuestSet.from_classes(demand.classes)
    assert [number for number, *_ in guest_set.anti_affinity] == [2]
    assert (
        sum(number * size for number, size, *_ in (*guest_set.guests, *guest_set.anti_affinity)) >= demand.memory_bytes
    )
    assert grown.grown_count == 2 * Fraction(12, 10) ** 3


@pytest.mark.slow
def test_a_guest_bound_to_its_node_does_not_survive_unless_stated(catalogue, rules):
    plain = group(count=4)
    bound = group(name="gpu", count=2, migratable=False)
    demand = make_context(make_project(workload={"groups": [plain, bound], "years": 0})).demand
    assert demand.surviving_memory_bytes == 4 * (16 * GIB + 250 * MIB)
    stated = make_context(make_project(workload={"groups": [plain, {**bound, "ha": True}], "years": 0})).demand
    assert stated.surviving_memory_bytes == 6 * (16 * GIB + 250 * MIB)
    for ha, phrase in ((None, "no restart elsewhere if it fails: gpu"), (True, "same device")):
        assessment = assess_groups(catalogue, rules, [plain, {**bound, "ha": ha}])
        texts = [
            str(finding.text)
            for finding in assessment.best.design.findings
            if finding.rule == "cluster.local_resources"
        ]
        assert len(texts) == 2
        assert "Passthrough devices are not included in the sizing" in texts[0]
        assert phrase in texts[1]


@pytest.mark.slow
def test_stopping_non_ha_guests_after_failure_is_reported(catalogue, rules):
    assessment = assess_groups(catalogue, rules, [group(count=4), group(count=60, ha=False)])
    design = assessment.judged(Topology.HCI_CEPH).design
    reported = any("may have to be stopped" in str(finding.text) for finding in design.findings)
    assert reported == (design.compute.memory_after_failure_bytes < design.compute.memory_needed_bytes)
