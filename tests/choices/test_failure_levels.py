"""The cards for a failed server show distinct designs, and a chosen topology is sized."""

import pytest

from tests.support.deals import Deal, deal_of, machines
from wizard.choices.alternatives.topology_prices import topology_prices
from wizard.choices.availability.failure_levels import (
    LEVEL_ANSWERS,
    LEVEL_TITLES,
    achieved_failure_level,
    describe_card,
    describe_failure,
    price_failure_levels,
    price_level,
)
from wizard.choices.results.decision_rows import decision_rows
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.topology import Topology
from wizard.model.results.server_failure import ServerFailure


@pytest.mark.slow
@pytest.mark.parametrize("vms", [5, *(pytest.param(vms, marks=pytest.mark.slow) for vms in (30, 80, 150))])
def test_each_card_is_another_design_that_does_what_its_title_says(vms):
    choices = price_failure_levels(deal_of(vms).pricer)
    cards = [choices.cards[level] for level in LEVEL_TITLES if level in choices.cards]
    totals = [card.total_net for card in cards]
    assert totals == sorted(set(totals))
    for level, card in choices.cards.items():
        assert achieved_failure_level(card.design) == level
        assert ("No saved data is lost." in str(describe_failure(card.design))) == (
            card.design.recovery.rpo_minutes == 0
        )


def test_the_cheaper_cards_keep_the_memory_that_was_added_by_hand_and_name_the_dropped_node():
    deal = deal_of(10).plus("nodes_per_site").plus("memory_per_node")
    memory = deal.hardware.clusters[0].groups[0].memory_bytes
    cards = price_failure_levels(deal.pricer).cards
    for level, nodes in (("takeover", 2), ("basic", 1)):
        (servers,) = cards[level].design.configuration.clusters[0].groups
        assert servers.count == nodes
        assert servers.memory_bytes >= memory
        assert str(describe_card(cards[level])).endswith("This discards your changes by hand: 4 nodes.")


@pytest.mark.slow
def test_replication_across_two_sites_is_offered_outside_the_standard():
    deal = deal_of(30, "rooms")
    card = price_failure_levels(deal.pricer).cards["takeover"]
    assert card.total_net < deal.total * 97 / 100
    assert str(describe_card(card)).endswith("We recommend a more robust design.")
    lossless = deal.total
    assert price_failure_levels(deal.apply(card.project).pricer).cards["lossless"].total_net == lossless


@pytest.mark.slow
@pytest.mark.parametrize("pin", ["memory_per_node", pytest.param("drives_per_node", marks=pytest.mark.slow)])
def test_more_hardware_makes_no_topology_cheaper_or_slower(pin):
    def rows(deal):
        return {row.key: row for row in topology_prices(deal.pricer.completed(), deal.sizer)}

    before, after = rows(deal_of(10)), rows(deal_of(10).plus(pin))
    assert len(before) == 6
    for key, row in before.items():
        assert after[key].total_net >= row.total_net
        if "replicated" in key:
            continue  # Its network follows the type of the drives.
        assert [net.gbps for net in after[key].design.networks] == [net.gbps for net in row.design.networks]


def choose(deal, topology, site=None):
    return deal.apply(deal.editor(site).set("topology", topology).project)


@pytest.mark.slow
def test_a_single_node_is_sized_and_an_assumed_ha_yields():
    deal = choose(deal_of(30), Topology.SINGLE_ZFS)
    assert not deal.design.blockers
    assert deal.total == deal_of(30, availability__ha=False, preferences__topology="single-zfs").total


@pytest.mark.slow
def test_a_stated_answer_stays_and_is_the_only_thing_that_the_sized_servers_miss():
    deal = choose(deal_of(30, availability__ha=True), Topology.SINGLE_ZFS)
    compute = deal.design.compute
    assert deal.project.availability.ha
    assert deal.design.blockers
    assert compute.memory_available_bytes >= compute.memory_needed_bytes


@pytest.mark.slow
def test_a_topology_at_one_site_is_sized_and_leaves_the_other_site_alone():
    deal = deal_of(30, "branch")
    shop = next(cluster for cluster in deal.hardware.clusters if cluster.site == "Shop")
    choose(deal, Topology.CLUSTER_REPLICATED)
    assert not deal.design.blockers
    assert [cluster.topology for cluster in deal.hardware.clusters] == [Topology.CLUSTER_REPLICATED, shop.topology]
    assert machines(deal.hardware.clusters[1]) == machines(shop)


@pytest.mark.slow
def test_the_cards_of_two_rooms_name_all_servers_and_a_missed_requirement():
    deal = deal_of(30, "rooms")
    assert "even if a whole site fails" in str(describe_failure(deal.design))
    card = str(describe_card(price_level("basic", deal.pricer)))
    assert card.startswith("3 nodes with Ceph and 3 standby nodes.")
    assert "this design does not do that" in card


@pytest.mark.slow
@pytest.mark.parametrize("level", LEVEL_TITLES)
def test_without_vms_a_level_keeps_the_pinned_servers(level):
    pins = {"preferences.nodes_per_site": 3, "preferences.memory_per_node": "256 GiB"}
    deal = Deal(with_answers(new_project(), pins))
    change = price_level(level, deal.pricer)
    assert change.project.pinned >= deal.project.pinned
    assert change.design.node_count == 3


@pytest.mark.parametrize("level", LEVEL_TITLES)
def test_without_vms_a_level_does_not_release_the_last_pin(level):
    project = with_answers(new_project(), {"preferences.nodes_per_site": 1})
    assert with_answers(project, LEVEL_ANSWERS[level](project, None)).can_be_sized


def test_every_view_says_that_an_outage_without_a_limit_lasts_until_the_repair():
    deal = deal_of(3, availability__ha=False, backup__wanted=False, preferences__topology="single-zfs")
    design = deal.design
    assert str(ServerFailure.of(design).downtime) == "Its VMs are down until it is repaired."
    assert "until the server is repaired" in str(describe_failure(design))
    assert "until the server is repaired" in str(decision_rows([design], design, deal.assessment)[0].cells[0][0].text)
