"""Which hardware a part keeps: what was fixed by hand, else what was priced, else what was sent."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, vm_groups
from tests.support.engine.kept_deals import (
    nodes_of,
    sent_project,
    states,
    switch_models,
    with_changed_vms,
    with_switches,
)
from wizard.engine.requirements.design_standard import subscription_level
from wizard.model.inputs.answers import with_answers
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.items.position_edits import change_position, reset_position
from wizard.project.stored_hardware import with_chosen_hardware, without_stored_hardware

LARGE_SERVER = "sp6-1u-10n"
SMALL_SERVER = "am5-1u"
BACKUP_SERVER = "backup-2u-8lff"
DEAR_SWITCH = "sw-s5224f"
ANY_PRICE = {"choice.priced_model_surcharge": 1, "kept.surcharge": 1}
"""Surcharges at which a priced model stays."""


def levels_of(deal):
    return subscription_level(deal.hardware), deal.hardware.backup.servers.subscription.part.level


def models_of(deal):
    return nodes_of(deal).chassis_id, deal.hardware.backup.servers.chassis_id


def type_backup_price(deal, amount):
    rows = grid_rows(deal.offer)
    backup = next(row for row in rows if row.priced_parts and row.block.heading == "backup")
    return deal.apply(enter_in_row(deal.project, backup, rows, "unit_net", Decimal(amount), DAY))


@pytest.fixture(scope="module")
def priced():
    """Thirty VMs on large servers, with typed prices for those and for the backup server."""
    deal = deal_of(30, "site name", rules=ANY_PRICE)
    return type_backup_price(deal.type_server_price(20_000), 7000).project


def test_a_sent_part_whose_requirements_are_unchanged_stays_at_any_price():
    """A new design would get Basic subscriptions, and cost almost a third less."""
    project = sent_project(4, preferences__subscription="premium")
    deal = Deal(with_answers(project, {"preferences.subscription": None}))
    assert (levels_of(deal), deal.total) == (("premium", "premium"), project.revisions[0].total_net)


def test_a_sent_backup_keeps_its_own_support_level_until_another_is_stated():
    project = sent_project(4, preferences__backup_subscription="premium")
    deal = Deal(with_answers(project, {"preferences.backup_subscription": None}))
    assert levels_of(deal) == ("basic", "premium")
    assert levels_of(deal.answer({"preferences.backup_subscription": "standard"})) == ("basic", "standard")


def test_a_new_backup_gets_the_support_level_of_the_fixed_nodes():
    deal = deal_of(4).plus("memory_per_node").answer({"preferences.standard": "performance"})
    assert levels_of(deal) == ("basic", "basic")
    assert levels_of(deal.release("servers")) == ("standard", "standard")


def test_fixed_switches_stay_and_are_cabled_for_the_nodes_that_are_sized_again():
    deal = with_switches(deal_of(4, preferences__topology="hci-ceph"), DEAR_SWITCH)
    deal.answer({"preferences.nodes_per_site": 5})
    assert (states(deal), states(deal, "switches")) == ({"": "automatic"}, {"": "fixed"})
    prescribed = deal_of(4, preferences={"topology": "hci-ceph", "nodes_per_site": 5, "switch": DEAR_SWITCH})
    assert (switch_models(deal), deal.total) == ([DEAR_SWITCH], prescribed.total)


def test_switches_that_are_chosen_after_sending_hold_until_they_are_reset():
    deal = Deal(sent_project(4, preferences__topology="hci-ceph"))
    assert switch_models(with_changed_vms(with_switches(deal, DEAR_SWITCH).project, count=5)) == [DEAR_SWITCH]
    assert switch_models(deal.plus("memory_per_node").release("switches")) == ["sw-crs518"]


def test_the_ports_of_a_sent_backup_server_follow_a_faster_network():
    deal = Deal(with_answers(sent_project(4), {"preferences.vm_gbps": 25}))
    assert deal.assessment.part_states["backup"] == "sent"
    assert {connection.gbps for connection in deal.hardware.backup.servers.connections} == {25}


def test_a_quantity_that_was_reduced_in_the_revision_can_be_restored():
    deal = deal_of(4)
    proposed = nodes_of(deal)
    memory = next(line for line in deal.offer.lines if line.part.startswith("ram-"))
    deal.apply(change_position(deal.project, memory, quantity=memory.quantity / 2)).send()
    restored = without_stored_hardware(reset_position(deal.project, memory.key))
    deal = Deal(with_answers(restored, {"preferences.ups": True}))
    assert (nodes_of(deal), states(deal)) == (proposed, {"": "sent"})


def test_a_fixed_backup_stays_when_it_has_become_too_small():
    deal = deal_of(4).fix_backup()
    chosen = deal.hardware.backup
    deal.answer({"workload.groups.0.disk": "2 TiB"})
    assert deal.hardware.backup.servers.pools == chosen.servers.pools
    assert [blocker.rule for blocker in deal.design.blockers] == ["backup.fill_limit"]


def test_a_fixed_backup_leaves_the_nodes_as_they_would_be_recommended():
    deal = deal_of(
        33,
        workload__groups__0__disk="900 GiB",
        existing__storage=[{"kind": "iscsi", "usable": "20 TB", "redundant": True}],
    )
    recommended = deal.servers
    assert deal.fix_backup().release("servers").servers == recommended


def test_a_part_that_was_fixed_when_it_was_sent_is_sized_again_after_a_reset():
    deal = deal_of(4)
    proposed = nodes_of(deal)
    deal.plus("memory_per_node").send().release("servers")
    assert (nodes_of(deal), deal.assessment.part_states["backup"]) == (proposed, "sent")


def test_a_qdevice_host_is_sold_only_while_it_is_needed():
    deal = deal_of(4, "branch").plus("nodes_per_site", "Works")
    assert deal.hardware.quorum_host is not None
    assert Deal(with_answers(deal.project, {"existing.quorum_host": True})).hardware.quorum_host is None
    assert deal.release("servers@Works").hardware.quorum_host is None


def test_an_offline_mirror_comes_and_goes_with_the_air_gap():
    deal = Deal(sent_project(4)).answer({"air_gapped": True})
    assert (states(deal), deal.hardware.mirror_host is not None) == ({"": "sent"}, True)
    assert deal.send().answer({"air_gapped": False}).hardware.mirror_host is None


def test_only_a_priced_or_chosen_draft_keeps_its_hardware_for_further_vms(priced):
    assert states(with_changed_vms(priced, count=33)) == {"": "kept"}
    shown = deal_of(30).keep().project
    assert states(with_changed_vms(shown, count=33)) == {"": "automatic"}
    assert states(with_changed_vms(with_chosen_hardware(shown), count=33)) == {"": "kept"}


@pytest.mark.parametrize("is_stored", [True, False], ids=["saved by the window", "written by hand"])
def test_servers_with_a_typed_price_keep_their_models_when_they_are_sized_again(priced, is_stored):
    """Without the prices, three VMs would get the small model for both."""
    project = priced if is_stored else without_stored_hardware(priced)
    assert models_of(with_changed_vms(project, count=3)) == (LARGE_SERVER, BACKUP_SERVER)


def test_a_price_for_the_backup_server_alone_does_not_hold_the_model_of_the_nodes():
    deal = type_backup_price(deal_of(30, rules=ANY_PRICE), 7000)
    assert models_of(with_changed_vms(deal.project, count=3)) == (SMALL_SERVER, BACKUP_SERVER)


def test_a_price_for_the_nodes_alone_does_not_hold_the_model_of_the_backup_server():
    deal = deal_of(30, rules=ANY_PRICE).type_server_price(20_000)
    deal.answer({"workload.groups.0.count": 3, "preferences.standard": "standard"})
    assert models_of(deal) == (LARGE_SERVER, SMALL_SERVER)


@pytest.mark.parametrize("is_sent", [False, True])
def test_among_several_sites_the_priced_one_keeps_its_model(is_sent):
    deal = deal_of(30, "branch", backup__wanted=False, rules=ANY_PRICE).type_server_price(20_000)
    project = without_stored_hardware(deal.send().project) if is_sent else deal.project
    deal = with_changed_vms(project, count=3)
    assert [nodes_of(deal, site).chassis_id == LARGE_SERVER for site in (0, 1)] == [True, False]


def test_a_prescribed_model_outranks_a_priced_one(priced):
    deal = with_changed_vms(with_answers(priced, {"preferences.platform": SMALL_SERVER}), count=3)
    assert nodes_of(deal).chassis_id == SMALL_SERVER


@pytest.mark.parametrize("place", [{"site": "Shop"}, {"cluster": "Lab"}], ids=["branch", "further cluster"])
def test_a_price_without_stored_hardware_holds_no_model_among_several_clusters(priced, place):
    """Nothing says for which of the clusters it was typed."""
    main, other = vm_groups((3, 4, 12, 150), (2, 2, 4, 50))
    sites = [{"name": "Works"}, {"name": "Shop", "role": "branch"}] if "site" in place else []
    changes = {"sites": sites, "workload.groups": [main, other | place]}
    deal = Deal(with_answers(without_stored_hardware(priced), changes))
    assert nodes_of(deal).chassis_id == SMALL_SERVER


def test_the_next_revision_starts_from_what_was_sent_and_not_from_what_was_priced_before(priced):
    """The draft had five drives in each node, and the revision six."""
    deal = with_changed_vms(priced, disk="190 GiB").send()
    deal = with_changed_vms(deal.project, disk="160 GiB")
    assert (nodes_of(deal).pools[0].drive_count, states(deal)) == (6, {"": "sent"})


def test_hardware_that_was_priced_after_sending_is_the_next_starting_point():
    """The revision had five drives in each node, and the priced draft six."""
    deal = with_changed_vms(sent_project(30, surcharge=1), disk="190 GiB").type_server_price(20_000)
    assert dict(deal.assessment.part_states) == {"servers": "kept", "switches": "sent", "backup": "sent"}
    deal = with_changed_vms(deal.project, disk="160 GiB")
    assert (nodes_of(deal).pools[0].drive_count, states(deal)) == (6, {"": "kept"})
    assert deal.assessment.part_states["backup"] == "sent"
