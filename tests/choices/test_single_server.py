"""Above 30 VMs, a single server is never proposed unasked, but it can be chosen."""

from dataclasses import replace

import pytest

from tests.support.deals import deal_of
from wizard.choices.alternatives.topology_prices import topology_prices
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.budget.budget_ways import ways_to_budget
from wizard.model.parts.topology import Topology

LAST_CARD = "A single server (not recommended)"
HA_FOR_SOME = "To restart some VMs automatically, switch on HA for them under Workload."


@pytest.mark.parametrize("standard", ["economy", "standard"])
@pytest.mark.parametrize(("vms", "is_single"), [(30, True), (31, False)])
def test_small_vms_count_one_by_one(vms, is_single, standard):
    groups = [{"name": "Small", "count": vms, "vcpus": 1, "memory": "2 GiB", "disk": "20 GiB"}]
    deal = deal_of(vms, workload__groups=groups, availability__ha=False, preferences__standard=standard)
    assert (deal.design.node_count == 1) == is_single


def test_one_click_gives_the_single_server_at_the_price_shown():
    deal = deal_of(40, availability__ha=False)
    cluster_total = deal.total
    choices = topology_prices(replace(deal.pricer, assessment=deal.complete), deal.sizer)
    single = next(choice for choice in choices if choice.design.topology is Topology.SINGLE_ZFS)
    assert deal.apply(single.project).design.node_count == 1
    assert deal.total == single.total_net < cluster_total


@pytest.mark.slow
@pytest.mark.parametrize("ha", [True, False])
def test_a_single_server_is_the_last_resort(ha):
    deal = deal_of(40, availability__ha=ha, budget__net=50_000)
    (way,) = ways_to_budget(deal.pricer)
    assert str(way.title) == LAST_CARD
    assert "every reboot for an update stops all VMs" in str(way.details)
    assert HA_FOR_SOME not in str(way.details)
    assert deal.apply(way.project).design.node_count == 1
    assert deal.total == way.total_net <= 50_000


@pytest.mark.slow
def test_a_cluster_that_fits_displaces_the_single_server_unless_ha_is_off():
    *_, answer = answer_budget(deal_of(150, budget__net=170_000).pricer)
    assert all(card.change.design.node_count > 1 for card in answer.cards)
    assert str(answer.cards[-1].hints[-1]).startswith(HA_FOR_SOME)

    *others, last = ways_to_budget(deal_of(150, availability__ha=False, budget__net=170_000).pricer)
    assert others
    assert str(last.title) == LAST_CARD


@pytest.mark.slow
def test_a_chosen_single_server_is_not_called_recommended():
    deal = deal_of(40, availability__ha=False, preferences__topology="single-zfs", budget__net=50_000)
    *_, answer = answer_budget(deal.pricer)
    titles = [str(card.change.title) for card in answer.cards]
    assert "Without further trade-offs" in titles
    assert not any("recommended" in title.casefold() for title in titles)
