"""A line of branches: its hardware, its price, and the automatic restart that three views offer."""

from decimal import Decimal

import pytest

from tests.support.choices import offer_choices, self_assessment_choices
from tests.support.deals import Deal, deal_of
from tests.support.engine import sites
from wizard.choices.sites.branch_restart import price_replication, price_restart
from wizard.choices.sites.branches import (
    clusters_at,
    describe_branch_hardware,
    describe_branch_loss,
    describe_branch_price,
    price_per_branch,
)
from wizard.project.branches import branch_lines, restart_answer, with_restart

KIOSK = ("Kiosk",)


def nodes_at_kiosk(deal):
    return clusters_at(deal.design, KIOSK)[0].design.node_count


@pytest.mark.slow
@pytest.mark.parametrize("rpo", [None, 0])
def test_a_restart_gives_two_servers_at_the_same_price_in_every_view(rpo):
    deal = deal_of(8, "branches", availability__rpo_minutes=rpo)
    total = deal.total
    ticked = price_restart(KIOSK, deal.pricer, wanted=True)
    elsewhere = {choice.name: choice.total for choice in (*offer_choices(deal), *self_assessment_choices(deal))}
    assert elsewhere["Automatic restart at every site"] == elsewhere["Add servers for a restart"] == ticked.total_net
    deal.apply(ticked.project)
    assert (nodes_at_kiosk(deal), deal.total) == (2, ticked.total_net)
    assert deal.design.clusters[0].design.recovery.rpo_minutes == 0
    assert "up to 15 minutes" in str(describe_branch_loss(deal.design, KIOSK, asks_for_restart=True))
    assert price_replication(KIOSK, deal.pricer) is None
    assert price_restart(KIOSK, deal.pricer, wanted=False).total_net == total


@pytest.mark.slow
@pytest.mark.parametrize("site", ["Works", "Kiosk"])
def test_a_restart_keeps_the_memory_that_was_chosen_by_hand(site):
    deal = deal_of(8, "branches").plus("memory_per_node", site)
    memory = clusters_at(deal.design, [site])[0].nodes[0].memory_bytes
    deal.apply(price_restart(KIOSK, deal.pricer, wanted=True).project)
    assert (nodes_at_kiosk(deal), deal.design.blockers) == (2, ())
    assert clusters_at(deal.design, [site])[0].nodes[0].memory_bytes == memory


@pytest.mark.slow
def test_branches_that_inherit_no_data_loss_keep_ceph_until_a_loss_is_accepted():
    deal = deal_of(8, "branches").answer({"sites.1.ha": None, "workload.groups.1.ha": None})
    assert (restart_answer(deal.project, KIOSK), nodes_at_kiosk(deal)) == (True, 3)
    assert "no saved data is lost" in str(describe_branch_loss(deal.design, KIOSK, asks_for_restart=True))
    cheaper = price_replication(KIOSK, deal.pricer)
    assert deal.total > cheaper.total_net == deal.apply(cheaper.project).total
    assert nodes_at_kiosk(deal) == 2


def test_the_price_of_a_branch_is_what_one_more_adds_with_its_ups_and_subscriptions():
    deal = deal_of(4, "branches", backup__wanted=False, preferences__ups=True)
    price = price_per_branch(deal.offer, "Kiosk")
    total = deal.total
    assert deal.answer({"sites.1.count": 4}).total - total == price
    deal.terms(discount_percent=Decimal(10))
    assert str(describe_branch_price(deal.offer, KIOSK)) == f"{round(price):,} EUR per branch before discount"


@pytest.mark.slow
def test_more_than_four_kinds_share_a_line_with_ranges():
    assert len(branch_lines(sites.shops({}, count=4))) == 4
    deal = Deal(with_restart(sites.shops({}, count=5), ("Shop 2",), wanted=True))
    (names,) = branch_lines(deal.project)
    assert restart_answer(deal.project, names) == "mixed"
    assert str(describe_branch_hardware(deal.design, names)) == "Each branch gets 1 to 2 nodes."
    single, pair = (round(price_per_branch(deal.offer, name)) for name in names[:2])
    assert str(describe_branch_price(deal.offer, names)) == f"{single:,} to {pair:,} EUR per branch"
