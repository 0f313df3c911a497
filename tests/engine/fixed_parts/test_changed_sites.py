"""Each site keeps its own hardware while other sites are renamed, added or removed."""

import pytest

from tests.support.deals import Deal, deal_of, vm_groups
from tests.support.engine.kept_deals import (
    nodes_of,
    sent_project,
    states,
    switch_models,
    with_changed_vms,
    with_switches,
)
from tests.support.offers.sending import send
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.project.answers import remove_sites, rename_site
from wizard.project.site_layout import with_site_layout


def with_rooms(deal, *, wanted=True):
    return deal.apply(with_site_layout(deal.project, "rooms", ENGLISH, wanted=wanted))


def clusters_of(deal):
    return [(cluster.key, cluster.topology) for cluster in deal.hardware.clusters]


def without_last_vms(deal):
    return deal.answer({"workload.groups": deal.project.workload.groups[:-1]})


@pytest.mark.parametrize(
    "names", [("Works", "Shop", "Stall"), ("Plant", "Outlet", "Stall")], ids=["second branch", "all sites"]
)
def test_renamed_sites_keep_what_was_sent_for_them(names):
    """The second branch has the larger VMs, so its server cannot be mistaken for that of the first."""
    project = sent_project(4, "branch", "branches", workload__groups__2__memory="16 GiB", backup__wanted=False)
    for row, name in enumerate(names):
        project = rename_site(project, row, name)
    deal = Deal(project)
    assert states(deal) == dict.fromkeys(names, "sent")
    assert [nodes_of(deal, branch).memory_bytes for branch in (1, 2)] == [32 * GIB, 64 * GIB]
    assert deal.total == project.revisions[0].total_net


def test_a_renamed_branch_is_not_taken_for_a_removed_site_of_another_role():
    sites = [{"name": "Works"}, {"name": "Gate", "role": "witness"}, {"name": "Shop", "role": "branch"}]
    servers, tills = vm_groups((4, 4, 12, 150), (2, 2, 4, 150))
    groups = [servers, {**tills, "site": "Shop"}]
    project = send(deal_of(sites=sites, workload__groups=groups, availability__ha=False, backup__wanted=False).project)
    deal = Deal(remove_sites(rename_site(project, 2, "Outlet"), {1}))
    assert states(deal)["Outlet"] == "sent"


def test_the_last_site_keeps_its_servers_and_is_no_fleet():
    deal = without_last_vms(Deal(sent_project(4, "branch")))
    assert states(deal) == {"Works": "sent"}, "a branch without VMs needs no server"
    deal.apply(remove_sites(deal.project, {1}))
    assert (clusters_of(deal), states(deal)) == ([(None, "hci-ceph-mesh")], {"": "sent"})


def test_more_vms_at_a_branch_extend_only_its_server():
    """Two VMs of 16 GiB and the host need more than the two modules of 16 GiB that were sent."""
    deal = Deal(sent_project(4, "branch")).answer({"workload.groups.1.memory": "16 GiB"})
    assert states(deal) == {"Works": "sent", "Shop": "kept"}
    assert [(modules.count, modules.part.size) for modules in nodes_of(deal, 1).memory] == [(4, 16 * GIB)]


@pytest.mark.slow
def test_a_fourth_node_beside_a_branch_gets_a_qdevice_host():
    deal = with_changed_vms(sent_project(12, "branch", surcharge=1), vcpus=8)
    assert (nodes_of(deal).count, states(deal)) == (4, {"Works": "kept", "Shop": "sent"})
    assert deal.hardware.quorum_host is not None


@pytest.mark.slow
def test_a_fixed_backup_gets_no_second_server_with_a_standby_site():
    deal = deal_of(4).fix_backup()
    assert deal.apply(with_site_layout(deal.project, "standby", ENGLISH)).hardware.backup.server_count == 1


def test_a_further_cluster_shares_the_switches_again_unless_its_own_were_chosen_by_hand():
    deal = deal_of(4, "SQL cluster", preferences__topology="hci-ceph", clusters__0__own_switches=True)
    with_switches(deal, "sw-s5224f", "SQL").answer({"clusters.0.own_switches": False})
    assert switch_models(deal, 1) == ["sw-s5224f"]
    assert switch_models(deal.release("switches@SQL"), 1) == switch_models(deal, 0)


@pytest.mark.slow
def test_a_further_cluster_leaves_the_sent_one_alone():
    deal = Deal(sent_project(4, "site name"))
    (lab,) = vm_groups((2, 2, 4, 50))
    deal.answer({"workload.groups": [*deal.project.workload.groups, {**lab, "cluster": "Lab"}]})
    assert states(deal) == {"Works": "sent", "Works / Lab": "automatic"}


def test_a_branch_server_that_was_chosen_by_hand_stays_through_other_changes():
    deal = deal_of(4, "branch").plus("memory_per_node", "Shop")
    chosen = nodes_of(deal, 1)
    deal.answer({"workload.groups.0.count": 8})
    assert (nodes_of(deal, 1), states(deal)) == (chosen, {"Works": "automatic", "Shop": "fixed"})
    assert nodes_of(deal) == nodes_of(deal_of(8))
    assert nodes_of(without_last_vms(deal), 1) == chosen


def test_a_sent_branch_does_not_prevent_a_cluster_across_two_rooms():
    deal = with_rooms(Deal(sent_project(4, "branch")))
    assert clusters_of(deal) == [("Works", "stretch-ceph"), ("Shop", "single-zfs")]
    assert states(deal) == {"Works": "automatic", "Shop": "sent"}


@pytest.mark.slow
def test_a_sent_branch_outlasts_the_second_room():
    deal = with_rooms(Deal(sent_project(4, "rooms", "branch")), wanted=False)
    assert clusters_of(deal) == [("Works", "hci-ceph-mesh"), ("Shop", "single-zfs")]
    assert states(deal) == {"Works": "automatic", "Shop": "sent"}


def test_fixed_nodes_in_one_room_get_a_blocker_when_a_site_loss_must_be_survived():
    deal = deal_of(4).plus("memory_per_node")
    chosen = nodes_of(deal)
    with_rooms(deal.apply(with_site_layout(deal.project, "branches", ENGLISH)))
    assert (clusters_of(deal), nodes_of(deal)) == ([(None, "hci-ceph-mesh")], chosen)
    assert [blocker.rule for blocker in deal.design.blockers] == ["cluster.stretch_nodes_per_site"]


def test_fixed_nodes_beside_a_branch_get_a_standby_server_in_the_second_room():
    deal = deal_of(4, "branch").plus("memory_per_node", "Works")
    with_rooms(deal)
    assert (states(deal), deal.design.blockers) == ({"Works": "fixed", "Shop": "kept", "Site 1": "automatic"}, ())


def test_fixed_nodes_in_the_second_room_are_not_dropped_for_a_cluster_across_both():
    at_works, at_annex, at_shop = vm_groups((4, 4, 12, 150), (2, 2, 4, 50), (2, 2, 4, 50))
    groups = [{**at_works, "site": "Works"}, {**at_annex, "site": "Annex"}, {**at_shop, "site": "Shop"}]
    answers = {"availability__survive_site_loss": False, "preferences__topology": "fleet"}
    deal = deal_of(4, "rooms", "branch", workload__groups=groups, **answers).plus("memory_per_node", "Annex")
    chosen = nodes_of(deal, 1)
    deal.answer({"availability.survive_site_loss": True, "preferences.topology": "stretch-ceph"})
    assert (nodes_of(deal, 1), states(deal)["Annex"]) == (chosen, "fixed")
    assert deal.design.blockers


@pytest.mark.slow
def test_a_priced_deal_that_cannot_survive_a_site_loss_still_gets_a_design_and_its_blocker():
    deal = deal_of(4, "site name").type_server_price(9000)
    deal.answer({"availability.survive_site_loss": True, "workload.groups.0.count": 40})
    assert [blocker.rule for blocker in deal.design.blockers] == ["cluster.stretch_nodes_per_site"]


@pytest.mark.slow
def test_a_fixed_stretch_cluster_stays_when_a_site_loss_no_longer_matters():
    deal = deal_of(4, "rooms", "branch").plus("memory_per_node", "Works")
    deal.answer({"availability.survive_site_loss": False, "workload.groups.1.memory": "16 GiB"})
    assert clusters_of(deal) == [("Works", "stretch-ceph"), ("Shop", "single-zfs")]
    assert (states(deal), deal.design.blockers) == ({"Works": "fixed", "Shop": "automatic"}, ())
