"""A sound design has upgrades instead of warnings, and each is the same change as that choice anywhere else."""

import random

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, sizer_without_onboard_ports, vm_groups
from tests.support.offers.sent_examples import RELEASES
from wizard.choices.alternatives.topology_prices import price_topology, server_alternatives
from wizard.choices.design.design_prices import further_prices
from wizard.choices.fixes.remedies import find_remedies, with_remedies
from wizard.choices.fixes.upgrades import added_switches_title
from wizard.choices.purchases import keeps_nodes
from wizard.cli.priced_choices import describe_restart
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Switch
from wizard.model.parts.configuration import components_of
from wizard.model.parts.topology import Topology
from wizard.persistence.projects import read_project
from wizard.project.trade_offs import with_shown_trade_offs
from wizard.sending.status import with_revision_outcome

FIBRE_CHANNEL = {"kind": "fc", "usable": "30 TiB", "redundant": True}
STATES = {
    "automatic": lambda deal: deal,
    "budget": lambda deal: deal.answer({"budget.net": deal.total + 1000}),
    "by hand": lambda deal: deal.plus("memory_per_node"),
    "priced": lambda deal: deal.type_server_price(15_000),
}


def upgrades(deal):
    *_, prices = further_prices(deal.pricer, lambda: SIZER)
    return {upgrade.key: upgrade for upgrade in prices.upgrades}


def fix_prices(deal):
    trials = find_remedies(deal.project, deal.offer.topology, SIZER.size, DAY)
    return {str(trial.remedy.title): (trial.remedy.once_net, trial.remedy.per_year_net) for trial in trials}


def send_and_accept(deal):
    return deal.send().apply(with_revision_outcome(deal.project, "A", "accepted"))


@pytest.mark.slow
@pytest.mark.parametrize("count", [5, 12, 30, 60, 100])
def test_a_recommended_design_has_no_warning(count):
    assert deal_of(count, workload__growth_percent_per_year=10).design.warnings == ()


@pytest.mark.slow
@pytest.mark.parametrize("feature", ["rooms", "standby"])
def test_two_sites_warn_only_of_a_declined_copy(feature):
    deal = deal_of(30, feature, availability__site_rpo_minutes=30)
    assert deal.design.warnings == ()
    warnings = deal.answer({"backup.offsite": "none"}).design.warnings
    assert [warning.key for warning in warnings] == ["backup.offsite_copies/one-room"]


@pytest.mark.slow
def test_a_small_mesh_can_have_switches_an_equal_node_a_copy_and_a_ups():
    deal = deal_of(workload__groups=vm_groups((12, 2, 8, 100)))
    found = upgrades(deal)
    assert list(found) == ["switches", "healing", "cards", "offsite", "ups"]
    fourth = found["healing"]
    assert str(fourth.title) == "A fourth node, with switches"
    assert fourth.design.cluster_nodes[0].platform == deal.design.cluster_nodes[0].platform
    assert (fourth.design.warnings, fourth.design.deviations) == ((), ())


@pytest.mark.slow
@pytest.mark.parametrize("state", ["automatic", "budget", "by hand", "priced"])
def test_switches_cost_the_same_as_on_alternatives(state):
    deal = STATES[state](deal_of(30))
    assert upgrades(deal)["switches"].total_net == price_topology(Topology.HCI_CEPH, SIZER, deal.pricer).total_net


@pytest.mark.slow
@pytest.mark.parametrize("state", ["automatic", pytest.param("budget", marks=pytest.mark.slow)])
def test_four_smaller_nodes_that_cost_less_than_an_equal_one_are_an_alternative(state):
    deal = STATES[state](deal_of(50))
    assert "healing" not in upgrades(deal)
    (four,) = server_alternatives(deal.pricer)
    assert str(four.title) == "4 nodes instead of 3"
    assert four.design.cluster_nodes == deal_of(50, preferences__nodes_per_site=4).design.cluster_nodes
    assert four.design.deviations == ()
    assert "Each node then has 32 cores" in str(four.details)


@pytest.mark.parametrize("state", ["automatic", pytest.param("budget", marks=pytest.mark.slow)])
def test_sending_changes_no_price_of_an_upgrade_or_alternative(state):
    deal = STATES[state](deal_of(50))
    quoted = fix_prices(deal)
    (four,) = server_alternatives(deal.pricer)
    assert {"4 nodes instead of 3", "Two switches"} <= set(quoted)
    assert fix_prices(deal.send()) == quoted
    (after_sending,) = server_alternatives(deal.pricer)
    assert Deal(after_sending.project).total == four.total_net


@pytest.mark.slow
def test_the_upgrade_names_all_the_switches_that_it_buys():
    deal = deal_of(30).plus("memory_per_node").answer({"existing.switch_gbps": 1})
    upgrade = upgrades(deal)["switches"]
    components = components_of(upgrade.design.configuration)
    assert sum(component.count for component in components if isinstance(component.part, Switch)) == 2
    assert str(upgrade.title) == "Two switches"
    # VM ports that were set by hand keep their speed, and so cannot share the switches for Ceph.
    with_two_pairs = upgrades(Deal(deal.project).set("vm_gbps", 25).set("vm_gbps", 10))["switches"].design
    assert str(added_switches_title(deal.design, with_two_pairs)) == "4 switches"


@pytest.mark.slow
def test_switches_also_connect_a_kept_backup_server():
    def offsite_price(deal):
        return fix_prices(deal)["Off-site copy at a provider"]

    searched = Deal(upgrades(deal_of(50))["switches"].project)
    kept = Deal(upgrades(deal_of(50).keep())["switches"].project)
    assert kept.hardware.backup == searched.hardware.backup != deal_of(50).hardware.backup
    assert offsite_price(kept) == offsite_price(deal_of(50))


@pytest.mark.slow
@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 8))])
def test_an_upgrade_only_adds_and_costs_the_same_in_every_view(seed):
    dice = random.Random(seed)
    rows = [(dice.randint(4, 30), dice.choice([2, 4]), dice.choice([4, 8, 16]), dice.choice([80, 400])) for _ in "ab"]
    deal = deal_of(workload__groups=vm_groups(*rows))
    if seed % 2 == 0:
        deal.answer({"budget.net": round(deal.total * dice.choice([101, 90]) / 100)})
    exported = with_shown_trade_offs(deal.project, deal.assessment)  # as in the window's documents
    offer = with_remedies(make_offer(exported, deal.assessment, on=DAY), exported, SIZER.size, lists_all=True)
    printed = {remedy.key: remedy for remedy in offer.remedies if not remedy.is_alternative}
    before = deal.design
    for key, upgrade in upgrades(deal).items():
        after = Deal(upgrade.project)
        assert after.total - deal.total == upgrade.difference_net >= 0
        assert upgrade.difference_net == printed[key].once_net + offer.years * printed[key].per_year_net
        old, new = before.cluster_nodes[0], after.design.cluster_nodes[0]
        assert new.count >= old.count
        assert (new.platform, new.cpu, new.memory_bytes, new.drives) == (
            old.platform,
            old.cpu,
            old.memory_bytes,
            old.drives,
        )
        assert after.design.storage.usable_bytes >= before.storage.usable_bytes


@pytest.mark.slow
def test_optional_items_of_release_0_6_keep_their_meaning():
    sizer = sizer_without_onboard_ports()  # as that release's catalogue
    deal = Deal(read_project(RELEASES / "babf0f50" / "optional-items.rackwright"), sizer)
    remedies = {remedy.key: remedy for remedy in with_remedies(deal.offer, deal.project, sizer.size).remedies}
    node, switches = remedies["healing"], remedies["switches"]
    assert (node.once_net, node.is_alternative, str(node.title)) == (23_752, True, "4 nodes instead of 3")
    assert (switches.once_net, switches.is_alternative) == (4646, False)
    assert node.positions
    assert switches.positions


@pytest.mark.slow
@pytest.mark.parametrize("change", [STATES["by hand"], STATES["priced"], send_and_accept])
def test_servers_that_stay_get_an_equal_node(change):
    deal = change(deal_of(50))
    (before,) = deal.design.cluster_nodes
    (after,) = upgrades(deal)["healing"].design.cluster_nodes
    assert (after.count, after.cores, after.memory_bytes) == (4, before.cores, before.memory_bytes)


@pytest.mark.slow
@pytest.mark.parametrize("state", ["automatic", "by hand"])
def test_a_second_card_changes_nothing_else_and_stays(state):
    copper = {"existing__switch_gbps": 10, "existing__switch_connector": "RJ45"}
    deal = STATES[state](deal_of(60, existing__storage=[FIBRE_CHANNEL], **copper))
    servers = deal.design.cluster_nodes[0]
    assert any(finding.key.endswith("/one-card") for finding in deal.design.findings)
    deal.include("cards").answer({"workload.groups.0.count": 59})
    assert deal.design.cluster_nodes[0].platform == servers.platform
    assert not any(finding.key.endswith("/one-card") for finding in deal.design.findings)


@pytest.mark.slow
def test_more_memory_and_then_switches_leave_the_drives_and_the_standard_alone():
    deal = deal_of(workload__groups=vm_groups((18, 4, 12, 150), (3, 8, 48, 600), (2, 4, 16, 1500)))
    assert "Usable storage is then 10.58 TiB instead of 16.43 TiB." in str(
        next(server_alternatives(deal.pricer)).details
    )
    (before,) = deal.plus("memory_per_node").design.cluster_nodes
    assert deal.design.deviations == ()
    found = upgrades(deal)
    for key in ("switches", "healing"):
        (after,) = found[key].design.cluster_nodes
        assert (after.drives, after.memory_modules) == (before.drives, before.memory_modules)


@pytest.mark.slow
def test_faster_ceph_ports_rewire_the_same_servers_where_they_save_a_quarter():
    assert "ceph-ports" not in deal_of(100).buttons()
    deal = deal_of(300, preferences__drives_per_node=8)
    before = deal.design
    upgrade = deal.buttons()["ceph-ports"]
    after = deal.apply(upgrade.project).design
    assert keeps_nodes(before, after)
    assert (before.known_gbps("ceph"), after.known_gbps("ceph")) == (25, 100)
    assert after.traffic.rebuild_minutes <= before.traffic.rebuild_minutes * 3 / 4
    assert f"takes about {after.traffic.rebuild_minutes} min instead of" in str(upgrade.details)
    assert after.configuration.backup.servers.connections[0].gbps == after.known_gbps("production")


def deal_with_vms(count, vcpus, memory_gib, disk_gib, **answers):
    vms = {"name": "VMs", "count": count, "vcpus": vcpus, "memory": f"{memory_gib} GiB", "disk": f"{disk_gib} GiB"}
    return Deal(Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": [vms]}, **answers}))


def trials_of(deal):
    return {trial.remedy.key: trial for trial in find_remedies(deal.project, deal.offer.topology, SIZER.size, DAY)}


def with_fixed_hardware(deal):
    return Deal(deal.project.model_copy(update={"configuration": deal.hardware}))


@pytest.mark.slow
@pytest.mark.parametrize("fix", [with_fixed_hardware, lambda deal: deal.type_server_price(9_000)])
def test_a_second_card_for_a_mesh_names_its_switches_whether_the_servers_stay_or_not(fix):
    deal = deal_with_vms(10, 2, 8, 120)
    title = "A second network card, with switches"
    assert fix_prices(deal)[title] == (4366, 0)
    assert fix_prices(fix(deal))[title] == (4366, 0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("vms", "answers"),
    [
        ((10, 2, 8, 120), {}),
        ((8, 2, 8, 80), {"availability": {"rpo_minutes": 15}}),
        ((25, 2, 8, 300), {"preferences": {"standard": "economy"}}),
    ],
)
def test_fixed_hardware_has_the_same_remedies(vms, answers):
    deal = deal_with_vms(*vms, **answers)
    trials = trials_of(with_fixed_hardware(deal))
    assert list(trials) == list(trials_of(deal))
    for trial in trials.values():
        assert trial.change.project.has_fixed_servers
        assert Deal(trial.change.project).total == trial.after.total_net


@pytest.mark.slow
def test_nvme_drives_cost_no_more_than_the_recommended_design_that_has_them():
    recommended = deal_with_vms(50, 4, 16, 280)
    upgrade = trials_of(deal_with_vms(50, 4, 16, 280, budget={"net": 135_000}))["nvme"]
    assert upgrade.after.total_net <= recommended.total
    assert "Usable storage" not in str(upgrade.remedy.effect)


@pytest.mark.slow
def test_a_node_beside_existing_servers_is_as_large_and_described_as_itself():
    drives = [{"count": 6, "size": "1.92 TB", "kind": "flash"}]
    servers = {"count": 3, "sockets": 2, "cores": 32, "memory": "384 GiB", "drives": drives}
    servers["ports"] = [{"count": 4, "gbps": 25}]
    existing = {"servers": [servers], "switch_gbps": 25, "keep_nodes": True, "topology": "hci-ceph"}
    upgrade = trials_of(deal_with_vms(24, 4, 20, 150, existing=existing))["healing"]
    *owned, added = upgrade.after.sized.configuration.clusters[0].groups
    assert added.pools[0].raw_bytes >= owned[0].pools[0].raw_bytes
    assert upgrade.after.sized.storage.usable_bytes >= upgrade.before.sized.storage.usable_bytes
    assert f"The new node has {added.cores} cores" in str(upgrade.remedy.effect)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_no_upgrade_lowers_a_capacity(seed):
    chance = random.Random(seed)
    size = chance.randint(15, 70), chance.choice([2, 4]), chance.choice([8, 16]), chance.choice([100, 280, 500])
    deal = deal_with_vms(*size)
    if seed % 2:
        deal = deal_with_vms(*size, budget={"net": int(deal.total) * 95 // 100})
    # A further node may come as an alternative with other servers, which says what it has.
    upgrades = [trial for key, trial in trials_of(deal).items() if key == "nvme" or not trial.remedy.is_alternative]
    assert upgrades
    for upgrade in upgrades:
        before, after = (offer.sized for offer in (upgrade.before, upgrade.after))
        assert after.storage.usable_bytes >= 0.999 * before.storage.usable_bytes, upgrade.remedy.key
        for field in ("cores", "memory_bytes"):
            old, new = (sum(set_.count * getattr(set_, field) for set_ in one.cluster_nodes) for one in (before, after))
            assert new >= old, upgrade.remedy.key


@pytest.mark.slow
def test_a_cluster_without_ha_says_why_and_offers_the_restart():
    deal = deal_with_vms(4, 16, 96, 1000, availability={"ha": False})
    assert "all VMs would stop for every update" in str(deal.design.reasons[0].text)
    assert "If a node fails, its VMs do not restart automatically." in [str(one.text) for one in deal.design.findings]
    restart = upgrades(deal)["failover"]
    assert (str(restart.title), restart.difference_net) == ("Automatic restart, no data loss", 0)
    assert "at no extra cost" in str(describe_restart(deal.pricer))
    assert deal.project.availability.ha is False
    assert "failover" not in upgrades(deal_with_vms(4, 2, 4, 100, availability={"ha": False}))
