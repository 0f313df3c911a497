"""Retiring some servers of another hypervisor never leaves the cluster without storage."""

import pytest

from tests.support.deals import deal_of
from wizard.model.parts.configuration import storage_family

HOSTS = [{"count": 4, "sockets": 2, "cores": 32, "memory": "256 GiB"}]
SAN = [{"kind": "shared", "capacity": "40 TiB"}]


def cluster_after_retiring(count, **answers):
    existing = {"existing__servers": HOSTS, "existing__hypervisor": "vmware", "existing__keep_nodes": True}
    deal = deal_of(60, existing__retire=count, **existing | answers)
    assert not deal.design.blockers
    (cluster,) = deal.hardware.clusters
    return cluster


@pytest.mark.parametrize("retired", [2, 3])
def test_new_nodes_keep_the_storage_of_the_new_design(retired):
    assert storage_family(deal_of(60).hardware.topology) == "ceph"
    cluster = cluster_after_retiring(retired)
    assert sum(group.count for group in cluster.groups if group.owned) == 4 - retired
    assert (storage_family(cluster.topology), cluster.storage_specified) == ("ceph", True)


def test_servers_that_suffice_get_storage_but_no_new_node():
    cluster = cluster_after_retiring(1)
    assert all(group.owned for group in cluster.groups)
    assert cluster.storage_specified


def test_a_chosen_topology_comes_first():
    cluster = cluster_after_retiring(2, preferences__topology="cluster-shared")
    assert cluster.array is not None


@pytest.mark.parametrize(("retired", "datastores"), [(0, []), (2, SAN)])
def test_no_storage_is_bought_while_all_servers_or_their_storage_system_stay(retired, datastores):
    cluster = cluster_after_retiring(retired, existing__datastores=datastores)
    assert (storage_family(cluster.topology), cluster.array) == ("external", None)


def test_new_nodes_beside_unknown_ports_get_the_vm_network_of_a_new_design():
    def vm_speeds(cluster):
        links = (link for group in cluster.groups if not group.owned for link in group.connections_to("production"))
        return {link.gbps for link in links}

    answers = {"workload__groups__0__count": 40}
    assert vm_speeds(cluster_after_retiring(2, **answers)) == vm_speeds(deal_of(40).hardware.clusters[0]) == {10}
