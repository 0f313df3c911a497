"""The backup and its two copies are independent choices."""

import pytest

from tests.support import tutorial
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from tests.support.engine.sites import standby
from tests.support.paths import ROOT
from wizard.choices.availability.backup_choices import (
    BACKUP_ROWS,
    OFFLINE_ROW,
    OFFSITE_ROW,
    allows_copies,
    price_row,
    price_tick,
)
from wizard.choices.current_setup.hardware_ways import reusable_clusters
from wizard.choices.current_setup.upgrade_prices import price_upgrade_options
from wizard.choices.current_setup.way_prices import price_way
from wizard.choices.fixes.remedies import find_remedies
from wizard.engine.evaluation.backup_requests import items_in
from wizard.flow.outcome import budget_shortfall
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project


def kinds(row, deal):
    return {change.key: change for change in price_row(row, deal.pricer)}


@pytest.mark.parametrize("vms", [6, pytest.param(40, marks=pytest.mark.slow), 60])
def test_a_copy_keeps_the_cluster_and_never_shrinks_the_datastore_or_the_total(vms):
    deal = deal_of(vms)
    for row, key in ((OFFSITE_ROW, "offsite-server"), (OFFLINE_ROW, "offline-removable")):
        before = deal.design.backup
        servers = deal.servers
        change = kinds(row, deal)[key]
        deal.apply(change.project)
        assert change.difference_net > 0
        assert deal.servers == servers
        assert deal.design.backup.usable_bytes >= before.usable_bytes
        assert deal.design.backup.restore_all_minutes <= before.restore_all_minutes
    assert items_in(deal.hardware.backup) == {"backup", "offsite", "removable"}


@pytest.mark.slow
@pytest.mark.parametrize("vms", [40, 50, 60, 80])
def test_removable_disks_in_a_file_raise_the_price_and_keep_the_restore_time(vms):
    without = deal_of(vms, "off-site")
    with_disks = deal_of(vms, "off-site", backup__removable=True)
    assert with_disks.total > without.total
    assert with_disks.design.backup.restore_all_minutes <= without.design.backup.restore_all_minutes


@pytest.mark.parametrize("vms", [45, *(pytest.param(vms, marks=pytest.mark.slow) for vms in (8, 100))])
def test_a_tick_only_stores_its_answer(vms):
    deal = deal_of(vms)
    ticks = {change.key: change.project for change in price_row(OFFLINE_ROW, deal.pricer)}
    for medium in ("removable", "tape"):
        assert ticks[f"offline-{medium}"] == with_answers(deal.project, {f"backup.{medium}": True})


@pytest.mark.slow
def test_a_copy_over_the_budget_shows_the_gap_instead_of_a_smaller_cluster():
    budget = deal_of(30).total
    deal = deal_of(30, budget__net=budget)
    servers = deal.servers
    change = kinds(OFFSITE_ROW, deal)["offsite-server"]
    deal.apply(change.project)
    assert deal.servers == servers
    assert budget_shortfall(deal.assessment) == change.difference_net > 0


def test_copies_need_a_backup_and_an_offline_copy_a_local_server():
    for answers, is_allowed in (
        ({"backup__wanted": False}, False),
        ({"backup__target": "hosted"}, False),
        ({"backup__target": "existing"}, True),
    ):
        deal = deal_of(5, **answers)
        assert allows_copies(deal.project, deal.design) is is_allowed


@pytest.mark.slow
def test_each_copy_of_the_offers_extras_is_a_kind_of_its_row():
    deal = deal_of(6)
    trials = {trial.remedy.key: trial for trial in find_remedies(deal.project, deal.offer.topology, SIZER.size, DAY)}
    for row in (OFFSITE_ROW, OFFLINE_ROW):
        tick = price_tick(row, deal.pricer)
        extra = trials[row.item]
        assert (extra.remedy.title, extra.after.total_net) == (tick.title, tick.total_net)


@pytest.mark.parametrize(
    ("features", "answers", "has_backup"),
    [
        (("running",), {}, False),
        (("running",), {"backup__tape": True}, True),
        (("vmware",), {}, True),
        (("vmware",), {"backup__wanted": False}, False),
    ],
)
def test_kept_servers_get_a_backup_if_it_has_details_or_the_hosts_leave_another_hypervisor(
    features, answers, has_backup
):
    design = deal_of(30, *features, **answers).design
    assert design.keeps_servers
    assert (design.backup is not None) == has_backup


@pytest.mark.slow
def test_keeping_the_servers_has_one_price_and_keeps_the_requested_backup():
    deal = Deal(read_project(ROOT / "templates" / "examples" / "vmware-replacement.json"))
    (cluster,) = reusable_clusters(deal.project)
    on_today = price_way(deal.project, cluster, "keep", SIZER.size, DAY)
    cheapest = min(change.total_net for option, change in price_upgrade_options(deal.pricer) if option.way)
    assert on_today.total_net == cheapest
    assert items_in(on_today.design.configuration.backup) == items_in(deal.hardware.backup) > {"backup"}


@pytest.mark.slow
def test_a_copy_saves_what_it_cost_after_another_was_added():
    def pricer_of(project):
        return ChangePricer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, DAY)

    before = pricer_of(with_answer(tutorial.after_today(ENGLISH), "workload.growth_percent_per_year", 5))
    offsite = price_tick(OFFSITE_ROW, before)
    both = price_tick(OFFLINE_ROW, pricer_of(offsite.project))
    removal = next(price_row(OFFSITE_ROW, pricer_of(both.project)))
    assert both.total_net - removal.total_net == offsite.total_net - before.assessment.chosen.price.total_net


@pytest.mark.slow
def test_a_choice_that_takes_the_standby_sites_backup_server_rebuilds_the_cluster():
    deal = Deal(standby(12))
    changes = {change.key: change for row in BACKUP_ROWS for change in price_row(row, deal.pricer)}
    assert "changes to “Hyper-converged Ceph" in str(changes["backup-hosted"].describe_side_changes())
    assert not changes["offline-removable"].describe_side_changes()
