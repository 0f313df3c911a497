"""Sent hardware gets more of its own modules, drives or nodes when the VMs outgrow it."""

import pytest

from tests.support.deals import deal_of, machines
from tests.support.engine.kept_deals import accepted, nodes_of, sent_project, states, switch_models, with_changed_vms
from wizard.engine.requirements.design_standard import subscription_level
from wizard.model.values.units import GIB

ANY_PRICE = 1
"""A surcharge at which no new design replaces the hardware."""


def part_ids(hardware):
    return {part for part, _, _ in machines(hardware)}


def sent_hardware(project):
    return project.revisions[0].configuration


@pytest.mark.parametrize(
    ("sizes", "nodes", "drives"),
    [
        pytest.param({"count": 31, "vcpus": 6}, 3, 5, id="within 95 %"),
        pytest.param({"disk": "190 GiB"}, 3, 6, id="a drive"),
        pytest.param({"vcpus": 8}, 4, 5, id="a node for cores"),
        pytest.param({"memory": "28 GiB"}, 5, 5, id="two nodes"),
    ],
)
def test_a_cluster_gets_the_smallest_addition_that_suffices(sizes, nodes, drives):
    """Three nodes were ordered for 30 VMs, each with 32 cores, five drives and 288 GiB in all its memory slots.

    One node may fail. The other two have 576 GiB, and 840 GiB of VMs with their overhead need four. 240 vCPUs need
    60 cores beside those for Ceph.
    """
    project = accepted(sent_project(30))
    (sent,) = sent_hardware(project).clusters[0].groups
    deal = with_changed_vms(project, **sizes)
    offered = nodes_of(deal)
    assert (offered.count, offered.pools[0].drive_count, deal.design.blockers) == (nodes, drives, ())
    assert (offered.chassis, offered.cpus, offered.memory) == (sent.chassis, sent.cpus, sent.memory)
    assert part_ids(offered.pools) == part_ids(sent.pools)
    assert deal.hardware.clusters[0].topology == ("hci-ceph-mesh" if nodes == 3 else "hci-ceph")
    assert (deal.hardware.quorum_host is not None) == (nodes == 4)
    assert deal.assessment.part_states["backup"] == "sent"


def test_free_memory_slots_are_filled_before_a_node_is_added():
    deal = with_changed_vms(sent_project(1), memory="60 GiB")
    assert [(modules.count, modules.part.size) for modules in nodes_of(deal).memory] == [(4, 32 * GIB)]
    assert (nodes_of(deal).count, states(deal), states(deal, "switches")) == (3, {"": "kept"}, {"": "kept"})


def test_a_single_server_that_cannot_grow_is_replaced_and_the_backup_stays():
    project = sent_project(2, surcharge=ANY_PRICE, availability__ha=False)
    deal = with_changed_vms(project, memory="100 GiB")
    assert (nodes_of(deal).count, states(deal), deal.design.blockers) == (1, {"": "automatic"}, ())
    assert deal.assessment.part_states["backup"] == "sent"


def test_a_priced_cluster_with_replication_gets_a_node_drives_and_the_support_for_its_size():
    """Four nodes with one mirror of 7.68 TB each would be 99 % full with 72 VMs of 150 GiB and their replicas."""
    deal = deal_of(45, availability__ha=False).type_server_price(20_000)
    (switches,) = switch_models(deal)
    deal = with_changed_vms(deal.project, count=72)
    assert (deal.hardware.topology, nodes_of(deal).count, nodes_of(deal).pools[0].drive_count) == (
        "cluster-replicated",
        4,
        4,
    )
    assert (switch_models(deal), states(deal, "switches")) == ([switches], {"": "kept"})
    assert subscription_level(deal.hardware) == "standard"


def test_nodes_that_were_chosen_by_hand_get_no_addition():
    deal = deal_of(4).plus("memory_per_node").type_server_price(9000)
    larger = with_changed_vms(deal.project, disk="600 GiB")
    assert (nodes_of(larger), states(larger)) == (nodes_of(deal), {"": "fixed"})
    assert larger.design.blockers


def test_a_mesh_that_the_seller_prescribed_gets_no_switches_with_a_further_node():
    project = sent_project(30, surcharge=ANY_PRICE, preferences__topology="hci-ceph-mesh")
    deal = with_changed_vms(project, vcpus=8)
    assert (nodes_of(deal).count, switch_models(deal), states(deal)) == (4, [], {"": "kept"})


def test_a_backup_server_gets_more_of_its_own_drives():
    """A mirror of two 8 TB drives cannot hold 30 VMs of 250 GiB, which are 8.05 TB."""
    project = sent_project(30, surcharge=ANY_PRICE)
    backup = with_changed_vms(project, disk="250 GiB").hardware.backup
    sent = sent_hardware(project).backup.servers
    assert (backup.servers.chassis, part_ids(backup.servers.pools)) == (sent.chassis, part_ids(sent.pools))
    assert (backup.server_count, backup.servers.pools[0].drive_count) == (1, 4)


def test_a_backup_server_that_is_far_too_small_is_replaced():
    """Eight drives of 4 TB hold less than half of four VMs of 20 TiB."""
    deal = with_changed_vms(accepted(sent_project(4)), disk="20 TiB")
    assert (deal.assessment.part_states["backup"], deal.design.blockers) == ("automatic", ())
