"""Sent or priced hardware is the starting point when only the workload changes."""

import json
from decimal import Decimal

import pytest

from tests.support.deals import (
    Deal,
    deal_of,
    deal_with_partial_standby,
    deal_with_replicating_branches,
    machines,
    with_budget,
)
from tests.support.engine.kept_deals import accepted
from wizard.choices.design.design_notices import design_notices
from wizard.choices.design.design_prices import FurtherPrices
from wizard.choices.design.priced_hardware import lost_priced_parts, price_way_back
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.offer.editing.replaced_parts import describe_replaced_parts
from wizard.persistence.projects import project_text, read_project

pytestmark = pytest.mark.slow


def priced_deal():
    return deal_of(30).terms(vendor="Systemhaus Beispiel GmbH").type_server_price(21_000)


def with_vms(deal, count, group=0):
    return deal.answer({f"workload.groups.{group}.count": count})


def part_ids(deal):
    return {part for part, _, _ in machines(deal.hardware.clusters[0].groups)}


def reopened(text):
    return Deal(read_project("deal.rackwright", text.encode()))


def without_new_digests(project):
    """Return the file that release 0.10.0 would have written."""

    def strip(fields):
        return {name: value for name, value in fields.items() if name != "besides_workload"}

    return json.dumps(json.loads(project_text(project), object_hook=strip))


@pytest.mark.parametrize("is_sent", [True, False])
def test_hardware_that_suffices_stays_and_size_again_names_the_missed_rule(is_sent):
    deal = priced_deal().send() if is_sent else priced_deal()
    before = deal.parts(), deal.total
    with_vms(deal, 33)
    assert (deal.parts(), deal.total) == before
    assert "headroom" in {deviation.rule for deviation in deal.design.deviations}
    redesign = deal.redesign()
    assert redesign.key == "size-again"
    assert "A new design meets this." in str(redesign.details)
    assert reopened(project_text(deal.project)).hardware == deal.hardware


def test_a_draft_without_prices_is_sized_again():
    assert with_vms(deal_of(30).keep(), 33).hardware == deal_of(33).hardware


def test_another_changed_requirement_sizes_the_part_again():
    deal = with_vms(deal_of(30).send(), 33).answer({"preferences.standard": "performance"})
    assert deal.assessment.part_states["servers"] == "automatic"


def test_hardware_that_is_too_full_gets_more_of_its_own_parts():
    deal = deal_of(30).send()
    before = part_ids(deal), deal.parts()[BACKUP_PART]
    deal.answer({"workload.groups.0.disk": deal.project.workload.groups[0].disk * 5 // 4})
    (nodes,) = deal.hardware.clusters[0].groups
    assert (nodes.count, nodes.pools[0].drive_count) == (3, 6)
    assert (part_ids(deal), deal.parts()[BACKUP_PART]) == before
    assert not deal.design.blockers


@pytest.mark.parametrize(
    ("rules", "nodes", "state"),
    [
        ({}, 4, "kept"),
        ({"kept.added_nodes": 0}, 3, "automatic"),
        ({"kept.fill": 1}, 3, "sent"),
    ],
)
def test_the_rules_decide_on_a_further_node(rules, nodes, state):
    deal = with_vms(Deal(accepted(deal_of(30, rules=rules).send().project)), 36)
    assert (deal.hardware.clusters[0].nodes, deal.assessment.part_states["servers"]) == (nodes, state)


@pytest.mark.parametrize(("rules", "state"), [({}, "sent"), ({"kept.surcharge": 0.01}, "automatic")])
def test_fewer_vms_keep_the_hardware_up_to_the_surcharge(rules, state):
    assert with_vms(deal_of(30, rules=rules).send(), 24).assessment.part_states["servers"] == state


def test_a_mesh_that_is_far_too_small_keeps_its_nodes_and_gets_switches():
    deal = deal_of(30, rules={"kept.surcharge": 1}).send()
    (sent,) = deal.hardware.clusters[0].groups
    (cluster,) = with_vms(deal, 45).hardware.clusters
    (nodes,) = cluster.groups
    assert (nodes.chassis, nodes.cpus, nodes.memory) == (sent.chassis, sent.cpus, sent.memory)
    assert (cluster.topology, nodes.count > sent.count, deal.design.blockers) == ("hci-ceph", True, ())


@pytest.mark.parametrize("count", [8, 33, 36, 60])
def test_undoing_a_change_restores_the_hardware_and_total_of_the_revision(count):
    deal = priced_deal().send()
    sent = deal.hardware, deal.total
    # A margin stores the hardware that is shown, which must not outlast the VMs that it was for.
    with_vms(deal, count).terms(margin_percent=Decimal(10)).terms(margin_percent=None)
    with_vms(deal, 30)
    assert (deal.hardware, deal.total) == sent


def test_a_third_revision_starts_from_the_second():
    deal = with_vms(priced_deal().send(), 36).send()
    second = deal.parts()
    assert with_vms(deal, 35).parts() == second


def test_a_new_design_that_is_much_cheaper_wins_and_one_button_brings_the_priced_hardware_back():
    deal = priced_deal().send()
    sent = deal.parts()[DesignPart("servers", deal.project.main_cluster)]
    assert price_way_back(with_vms(deal, 33).pricer) is None
    with_vms(deal, 8)
    assert deal.servers != sent
    lost = lost_priced_parts(deal.project, deal.assessment)
    notice = describe_replaced_parts(deal.project.offer, deal.design, {}, shows_costs=True, lost=lost)
    assert "EPYC 8324P" in str(notice)
    way_back = price_way_back(deal.pricer)
    assert str(way_back.title) == "Keep the hardware of revision A"
    prices = FurtherPrices(way_back=way_back)
    first, *_ = design_notices(deal.assessment, notice, deal.design.warnings, prices, None, has_lost_prices=True)
    assert (first.changes, first.is_unfolded) == ([way_back], True)
    deal.apply(way_back.project)
    assert (deal.servers, deal.total) == (sent, way_back.total_net)
    assert not lost_priced_parts(deal.project, deal.assessment)


def test_priced_hardware_that_has_become_too_small_has_no_button():
    deal = with_vms(priced_deal().send(), 120)
    assert lost_priced_parts(deal.project, deal.assessment)
    assert price_way_back(deal.pricer) is None


def test_a_single_standby_server_does_not_become_a_cluster():
    deal = deal_with_partial_standby().send()
    main = deal.servers
    with_vms(deal, 9)
    assert (deal.servers, deal.hardware.clusters[1].nodes, deal.design.blockers) == (main, 1, ())


def test_branches_keep_their_servers():
    deal = deal_with_replicating_branches().answer({"budget.net": None}).send()
    sent = deal.parts()
    assert with_vms(deal, 4, group=1).parts() == sent


def test_a_priced_draft_of_an_earlier_release_keeps_its_hardware():
    deal = priced_deal()
    earlier = reopened(without_new_digests(deal.project))
    assert earlier.project == deal.project
    assert with_vms(earlier, 33).parts() == deal.parts()


def test_a_revision_of_an_earlier_release_stays_sent_and_its_draft_leads_back_to_it():
    deal = priced_deal().send()
    assert is_unchanged_since_sent(reopened(without_new_digests(deal.project)).project)
    draft = reopened(without_new_digests(with_vms(deal, 33).project))
    assert draft.parts() == deal.parts()
    assert is_unchanged_since_sent(with_vms(draft, 30).project)


def test_sent_switches_stay_if_they_have_ports_for_a_further_node():
    deal = with_budget(deal_of(90), 80).fit().send()
    before = deal.hardware.clusters[0]
    after = with_vms(deal, 125).hardware.clusters[0]
    assert (after.nodes, after.switch_sets[0].switches) == (before.nodes + 1, before.switch_sets[0].switches)
    assert deal.assessment.part_states["switches"] == "kept"
