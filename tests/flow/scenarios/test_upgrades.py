"""A sound design has upgrades instead of warnings, and each is the same change as that choice anywhere else."""

import pytest

from tests.support.deals import SIZER, deal_of, vm_groups
from wizard.flow.scenarios.design_prices import further_prices
from wizard.flow.scenarios.topology_prices import price_topology
from wizard.model.parts.topology import Topology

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


@pytest.mark.parametrize("count", [5, 12, 30, 60, 100])
def test_a_recommended_design_has_no_warning(count):
    assert deal_of(count, workload__growth_percent_per_year=10).design.warnings == ()


@pytest.mark.parametrize("feature", ["rooms", "standby"])
def test_two_sites_warn_only_of_backups_at_one_site(feature):
    warnings = deal_of(30, feature, availability__site_rpo_minutes=30).design.warnings
    assert [warning.key for warning in warnings] == ["backup.offsite_copies/one-room"]


def test_a_mesh_can_have_switches_a_node_a_copy_and_a_ups():
    found = upgrades(deal_of(30))
    assert list(found) == ["switches", "healing", "offsite", "ups"]
    assert str(found["healing"].title) == "A fourth node, with switches"


@pytest.mark.parametrize("state", ["automatic", "by hand", "priced"])
def test_switches_cost_the_same_as_on_alternatives(state):
    deal = STATES[state](deal_of(30))
    assert upgrades(deal)["switches"].total_net == price_topology(Topology.HCI_CEPH, SIZER, deal.pricer).total_net


@pytest.mark.parametrize("state", ["automatic", "budget"])
def test_a_fourth_node_sizes_automatic_servers_again_within_the_standard(state):
    fourth = upgrades(STATES[state](deal_of(50)))["healing"]
    assert fourth.design.cluster_nodes == deal_of(50, preferences__nodes_per_site=4).design.cluster_nodes
    assert fourth.design.deviations == ()
    assert "Each node then has 32 cores" in str(fourth.details)


@pytest.mark.parametrize("change", [STATES["by hand"], STATES["priced"], lambda deal: deal.send()])
def test_servers_that_stay_get_an_equal_node(change):
    deal = change(deal_of(50))
    (before,) = deal.design.cluster_nodes
    (after,) = upgrades(deal)["healing"].design.cluster_nodes
    assert (after.count, after.cores, after.memory_bytes) == (4, before.cores, before.memory_bytes)


@pytest.mark.parametrize("state", ["automatic", "by hand"])
def test_a_second_card_changes_nothing_else_and_stays(state):
    deal = STATES[state](deal_of(60, existing__switch_gbps=10, existing__storage=[FIBRE_CHANNEL]))
    servers = deal.design.cluster_nodes[0]
    assert any(finding.key.endswith("/one-card") for finding in deal.design.findings)
    deal.include("cards").answer({"workload.groups.0.count": 59})
    assert deal.design.cluster_nodes[0].platform == servers.platform
    assert not any(finding.key.endswith("/one-card") for finding in deal.design.findings)


def test_more_memory_and_then_switches_leave_the_drives_and_the_standard_alone():
    deal = deal_of(workload__groups=vm_groups((18, 4, 12, 150), (3, 8, 48, 600), (2, 4, 16, 1500)))
    assert "Usable storage falls from 16.43 TiB to 10.58 TiB." in str(upgrades(deal)["healing"].details)
    (before,) = deal.plus("memory_per_node").design.cluster_nodes
    assert deal.design.deviations == ()
    found = upgrades(deal)
    for key in ("switches", "healing"):
        (after,) = found[key].design.cluster_nodes
        assert (after.drives, after.memory_modules) == (before.drives, before.memory_modules)
