"""Worked examples: the standard fixes the class of each part, and price chooses within it."""

import pytest

from tests.support import tutorial
from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.engine.equal_vms import plain_project, size, switch_pairs
from tests.support.engine.projects import group, make_context
from wizard.choices.availability.backup_choices import OFFSITE_ROW, price_tick
from wizard.engine.requirements.design_standard import standard_limits
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import ENGLISH

OFFSITE = {"wanted": True, "offsite": "one-way"}


def design_for(count, **preferences):
    return size(plain_project(count, **preferences)).chosen


def nodes_of(design):
    return design.configuration.clusters[0].groups[0]


def drive_kinds(design):
    return {drives.part.kind for pool in nodes_of(design).pools for drives in pool.drives}


def levels(design):
    return {line.part for line in design.bill if line.group == "subscriptions"}


def test_flash_is_nvme_above_thirty_vms():
    assert drive_kinds(design_for(31)) == {"nvme"}
    assert drive_kinds(design_for(20)) != {"nvme"}
    assert drive_kinds(design_for(31, standard="economy")) != {"nvme"}


@pytest.mark.parametrize(("count", "topology", "nodes"), [(80, "hci-ceph-mesh", 3), (81, "hci-ceph", 4)])
def test_ceph_gets_switches_and_a_fourth_node_above_eighty_vms(count, topology, nodes):
    design = design_for(count)
    assert (design.topology, design.node_count) == (topology, nodes)
    assert {model.grade for model in switch_pairs(design).values()} <= {"data-centre"}


@pytest.mark.parametrize("count", [15, 45])
def test_a_node_fills_four_fifths_of_its_memory_channels(count):
    nodes = nodes_of(design_for(count))
    assert 5 * nodes.memory[0].count >= 4 * nodes.sockets * nodes.chassis.part.channels_per_socket


def test_each_card_of_a_mesh_node_has_a_vm_port_and_a_mesh_port():
    runs = [run for run in design_for(25).cabling if run.start.device == "node-1"]
    cards = {name: {run.start.card for run in runs if run.network == name} for name in ("production", "ceph")}
    assert len(cards["ceph"]) == 2
    assert cards["production"] == cards["ceph"]


@pytest.mark.parametrize("count", [5, 18, 25, 45, 70, 100, 250])
def test_performance_is_never_below_standard(count):
    context = make_context(plain_project(count))
    standard, performance = (
        standard_limits(context.answers, context.rules, name) for name in ("standard", "performance")
    )
    at_least = ("nvme", "ceph_nvme", "data_centre_switches", "min_channel_share", "two_ceph_cards", "min_ceph_nodes")
    for name in (*at_least, "ceph_gbps", "vm_gbps", "node_saving"):
        assert getattr(performance, name) >= getattr(standard, name), name
    assert performance.max_mesh_nodes <= standard.max_mesh_nodes


@pytest.mark.slow
def test_performance_keeps_the_parts_of_standard_if_a_price_list_lacks_better_ones(tmp_path):
    sizer = bundled_sizer(tutorial.load_prices(tmp_path))
    project = with_answer(tutorial.after_today(ENGLISH), "workload.growth_percent_per_year", 5)
    standard = sizer.size(project, DAY, depth="offered").chosen
    performance = sizer.size(with_answer(project, "preferences.standard", "performance"), DAY, depth="offered").chosen
    assert {drives.part.kind for pool in nodes_of(performance).pools for drives in pool.drives} == {"nvme"}
    assert performance.price.total_net >= standard.price.total_net


def test_a_backup_server_suits_its_disks():
    (build,) = design_for(100).configuration.backup.builds
    drives = sum(drives.count for pool in build.servers.pools for drives in pool.drives)
    assert build.servers.chassis.part.bay_count - drives <= 16


@pytest.mark.slow
def test_a_large_chassis_is_not_filled_with_small_disks():
    (build,) = design_for(560, vm={"disk": "240 GiB"}).configuration.backup.builds
    assert build.servers.pools[0].drives[0].count <= 24


@pytest.mark.parametrize(("stated", "expected"), [(None, {"standard", "basic"}), ("standard", {"standard"})])
def test_an_off_site_backup_server_has_its_own_level_unless_one_is_stated(stated, expected):
    project = plain_project(60, subscription=stated)
    design = size(project.model_copy(update={"backup": project.backup.model_copy(update=OFFSITE)})).chosen
    assert {part.removeprefix("pbs-") for part in levels(design) if part.startswith("pbs-")} == expected


@pytest.mark.parametrize(("stated", "expected"), [(None, "pve-basic-1"), ("standard", "pve-standard-1")])
def test_a_branch_has_its_own_level_unless_one_is_stated(stated, expected):
    groups = [group(count=60), group(name="shop", count=2, site="Shop", ha=False)]
    sites = [{"name": "Works"}, {"name": "Shop", "role": "branch"}]
    project = plain_project(1, workload={"groups": groups}, parts={"sites": sites}, subscription=stated)
    works, shop = (site.design for site in size(project).chosen.per_site)
    assert (levels(works), levels(shop)) == ({"pve-standard-1"}, {expected})


@pytest.mark.slow
def test_a_server_at_its_memory_limit_says_so_and_has_a_priced_fix():
    deal = deal_of(12)
    assert "host.memory_limit_share" in {finding.rule for finding in deal.design.findings}
    memory = nodes_of(deal.design).memory_bytes
    deal.include("memory-limit")
    assert "host.memory_limit_share" not in {finding.rule for finding in deal.design.findings}
    assert nodes_of(deal.design).chassis.part.maximum_memory > nodes_of(deal.design).memory_bytes >= memory


@pytest.mark.slow
def test_a_backup_in_only_one_of_two_rooms_gets_a_warning_with_a_priced_fix():
    rooms = [{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}]
    deal = deal_of(30, sites=rooms, availability={"survive_site_loss": True}, backup__offsite="none")
    assert "backup.offsite_copies/one-room" in {finding.key for finding in deal.design.warnings}
    deal.apply(price_tick(OFFSITE_ROW, deal.pricer).project)
    assert "backup.offsite_copies/one-room" not in {finding.key for finding in deal.design.warnings}


@pytest.mark.parametrize("rule", ["standard.near_tie", "expansion.room_share", "expansion.free_bays"])
def test_a_project_that_sets_a_deleted_rule_opens_with_a_note(rule):
    assessment = size(plain_project(5, parts={"rules": {rule: 1}}))
    assert any(rule in str(assumption.text) for assumption in assessment.rules_changed)
    assert assessment.chosen.bill == design_for(5).bill
