"""Worked examples of hardware that is kept: it follows the VMs, and what was bought stays."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.deals import Deal, deal_of, machines, own_price_sizer
from tests.support.features import SIZER
from tests.support.offers.sent_examples import RELEASES
from wizard.choices.results.options import select_unnamed
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import grid_rows
from wizard.offer.items.position_edits import change_position
from wizard.persistence.projects import read_project, write_project
from wizard.project.site_layout import with_site_layout

EARLIER = RELEASES / "96e591b6"
KEEPING_ACTIONS = {
    "typed price": lambda deal: deal.apply(change_position(deal.project, deal.offer.lines[0], unit_net=Decimal(2400))),
    "fit to budget": lambda deal: deal.answer({"budget.net": (deal.total * Decimal("0.95")).quantize(1)}).fit(),
    "sending": Deal.send,
}


@pytest.mark.slow
@pytest.mark.parametrize("action", KEEPING_ACTIONS)
@pytest.mark.parametrize(
    "sites", [pytest.param((), id="no site"), pytest.param([{"name": "Works"}], id="site", marks=pytest.mark.slow)]
)
def test_kept_servers_follow_the_vms(action, sites):
    deal = KEEPING_ACTIONS[action](deal_of(60, sites=sites, stores_trade_offs=False))
    assert deal.project.kept_for or deal.project.revisions
    deal.answer({"workload.groups.0.count": 10})
    assert deal.servers == deal_of(10).servers


@pytest.mark.slow
@pytest.mark.parametrize("name", ["kept", "kept-for-more-vms", "kept-further-cluster", "kept-quote"])
def test_hardware_that_an_earlier_release_kept_opens_unchanged(name, tmp_path):
    project = read_project(EARLIER / f"{name}.rackwright")
    assert machines(Deal(project).hardware.clusters) == machines(project.configuration.clusters)
    write_project(project, tmp_path / "again.rackwright")
    assert read_project(tmp_path / "again.rackwright") == project


@pytest.mark.slow
@pytest.mark.parametrize("name", ["kept", "kept-for-more-vms", "kept-further-cluster", "sent"])
def test_servers_that_an_earlier_release_kept_follow_the_next_change(name):
    deal = Deal(read_project(EARLIER / f"{name}.rackwright")).answer({"workload.groups.0.count": 9})
    assert deal.hardware.clusters[0].groups[0].memory_bytes <= 192 * 2**30


def test_a_design_that_an_earlier_release_left_for_another_returns_unchanged():
    project = read_project(EARLIER / "earlier-design.rackwright")
    (left,) = project.unnamed_designs
    assert machines(Deal(select_unnamed(project, left)).hardware.clusters) == machines(left.configuration.clusters)


@pytest.mark.slow
def test_a_budget_and_a_price_list_leave_kept_parts_alone():
    deal = deal_of(30).type_server_price(20_000)
    parts = deal.parts()
    assert deal.answer({"budget.net": 40_000}).parts() == parts
    assert deal.use_prices(own_price_sizer(1)).parts() == parts


@pytest.mark.slow
@pytest.mark.parametrize("action", ["typed price", "sending"])
@pytest.mark.parametrize("guests", [8, 30])
def test_a_further_cluster_joins_kept_hardware(action, guests):
    deal = deal_of(guests, "DMZ", sites=[{"name": "Works"}]).answer({"workload.groups.1.cluster": None})
    KEEPING_ACTIONS[action](deal).answer({"workload.groups.1.cluster": "DMZ"})
    assert ([cluster.name for cluster in deal.hardware.clusters], deal.design.blockers) == ([None, "DMZ"], ())


@pytest.mark.slow
@pytest.mark.parametrize(
    "change",
    [
        lambda deal: deal.answer({"workload.groups.0.count": 26}),
        lambda deal: deal.send().answer({"workload.groups.0.count": 26}),
        lambda deal: deal.answer({"budget.net": 500_000}),
        lambda deal: deal.use_prices(own_price_sizer(1)),
    ],
    ids=["one more VM", "after sending", "budget", "price list"],
)
def test_an_included_fourth_node_stays(change):
    deal = deal_of(25).include("healing")
    assert deal.servers[:2] == change(deal).servers[:2] == ("hci-ceph", 4)


@pytest.mark.parametrize(("nodes", "switched"), [(4, set()), (6, {"ceph"})])
def test_further_nodes_of_a_mesh_get_the_switches_that_the_search_would_buy(nodes, switched):
    deal = deal_of(25)
    deal.apply(deal.editor().set("nodes_per_site", nodes).project)
    parts = deal.parts()
    assert {name for switch_set in deal.hardware.clusters[0].switch_sets for name in switch_set.networks} == switched
    assert deal.release("switches").parts() == parts


@pytest.mark.slow
def test_keeping_four_owned_nodes_adds_no_qdevice():
    deal = deal_of(30, "running short")
    assert (deal.hardware.clusters[0].nodes, deal.hardware.quorum_host) == (4, None)
    assert deal.keep().hardware.quorum_host is None


def test_fitting_to_the_budget_never_raises_the_total():
    deal = deal_of(100).plus("memory_per_node")
    cheaper_switch = "sw-crs518"
    deal.apply(deal.editor().set("switch", cheaper_switch).project)
    # The switches stay as they are, but are no longer the user's choice.
    deal.answer({"automatic": ("switches", "backup")}).keep_as(deal.project.configuration)
    total = deal.answer({"budget.net": 50_000}).total
    assert deal.hardware.clusters[0].switch_sets[0].model.id == cheaper_switch
    assert deal.fit().total <= total


@pytest.mark.slow
def test_a_fresh_design_is_offered_only_if_it_differs():
    assert deal_of(30).type_server_price(20_000).redesign() is None
    deal = Deal(read_project(EARLIER / "kept-for-more-vms.rackwright"))
    redesign = deal.redesign()
    expected = deal.total + redesign.difference_net
    assert str(redesign.title) == "Size again"
    assert deal.apply(redesign.project).total == expected
    assert deal.hardware.clusters[0].groups[0].memory_bytes <= 192 * 2**30
    assert deal.redesign() is None


@pytest.mark.slow
def test_a_budget_is_offered_with_its_price_when_it_falls_and_when_it_rises():
    deal = deal_of(60).keep()
    full = deal.total
    fit = deal.answer({"budget.net": (full * Decimal("0.95")).quantize(1)}).redesign()
    assert (str(fit.title), deal.total) == ("Fit to budget", full)
    assert deal.apply(fit.project).total == full + fit.difference_net <= deal.project.budget.net
    assert deal.redesign() is None
    restore = deal.answer({"budget.net": 2 * full}).redesign()
    assert (str(restore.title), restore.difference_net) == ("Size again", -fit.difference_net)
    assert "A new design meets this." in str(restore.details)
    assert deal.apply(restore.project).total == full


def test_a_price_list_is_offered_as_the_design_from_its_parts():
    deal = deal_of(30).keep()
    drive = deal.hardware.clusters[0].groups[0].pools[0].drives[0].part.id
    drives = tuple(part for part in SIZER.catalogue.drives if part.id != drive)
    dear = SIZER.catalogue.parts[drive]
    dear = dear.model_copy(update={"price": dear.price.model_copy(update={"net": 5 * dear.price.net})})
    sizer = replace(SIZER, catalogue=SIZER.catalogue.model_copy(update={"drives": (*drives, dear)}))
    redesign = deal.use_prices(sizer).redesign()
    assert drive in deal.hardware.parts()
    assert deal.apply(redesign.project).total == deal_of(30, sizer=sizer).total
    assert drive not in deal.hardware.parts()


def test_more_clusters_than_a_design_can_have_are_refused():
    groups = [{"count": 1, "vcpus": 1, "memory": "1 GiB", "disk": "9 GiB", "cluster": f"C{n}"} for n in range(1001)]
    with pytest.raises(InputFault, match="at most 1,000 can be sized"):
        deal_of(workload__groups=groups)


@pytest.mark.slow
@pytest.mark.parametrize("is_added", [True, False], ids=["added", "removed"])
@pytest.mark.parametrize("features", [(), ("DMZ",)])
def test_a_typed_server_price_holds_when_a_standby_site_comes_or_goes(features, is_added):
    def with_standby(deal, wanted):
        return deal.apply(with_site_layout(deal.project, "standby", ENGLISH, wanted=wanted))

    deal = deal_of(30, "site name", *features).plus("memory_per_node")
    if not is_added:
        with_standby(deal, True)
    with_standby(deal.type_server_price(24_000), is_added)
    assert grid_rows(deal.offer)[0].price == 24_000
    assert grid_rows(deal.type_server_price(23_000).offer)[0].price == 23_000
