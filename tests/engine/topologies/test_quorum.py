"""Votes as the manual counts them."""

import pytest

from tests.engine.conftest import votes
from wizard.engine.topologies.quorum import min_cluster_nodes, needs_qdevice


@pytest.mark.parametrize(("nodes", "tolerated"), [(2, 0), (3, 1), (4, 1), (5, 2), (6, 2), (7, 3), (8, 3), (9, 4)])
def test_without_a_qdevice(rules, nodes, tolerated):
    assert votes(rules, nodes).node_failures_tolerated == tolerated


@pytest.mark.parametrize(("nodes", "tolerated"), [(2, 1), (4, 2), (6, 3)])
def test_with_a_qdevice(rules, nodes, tolerated):
    assert votes(rules, nodes, qdevice=True).node_failures_tolerated == tolerated


@pytest.mark.parametrize("per_site", [2, 3, 5])
def test_a_stretch_cluster_loses_a_site(rules, per_site):
    found = votes(rules, 2 * per_site, tie_breaker=True)
    assert found.needed == per_site + 1
    assert found.node_failures_tolerated == per_site


def test_a_qdevice_belongs_to_even_counts_only():
    assert [nodes for nodes in range(1, 9) if needs_qdevice(nodes)] == [2, 4, 6, 8]


def test_a_majority_survives_the_failures(rules):
    for failures in range(6):
        nodes = min_cluster_nodes(failures, rules)
        assert votes(rules, nodes, needs_qdevice(nodes)).node_failures_tolerated >= failures
        fewer = nodes - 1
        if fewer >= 3:
            assert votes(rules, fewer, needs_qdevice(fewer)).node_failures_tolerated < failures


@pytest.mark.parametrize(("failures", "monitors"), [(0, 3), (1, 3), (2, 5), (3, 7)])
def test_a_majority_of_the_monitors_survives_the_failures(rules, failures, monitors):
    assert votes(rules, 7, failures=failures).monitors == monitors


def test_a_stretch_cluster_has_two_monitors_at_each_site_and_one_between(rules):
    assert votes(rules, 6, tie_breaker=True, failures=3).monitors == 5
