"""The backup servers that meet the standard's restore time, storage headroom and rule for bays."""

from itertools import pairwise

import pytest

from tests.support.engine.equal_vms import missed, plain_project, size
from tests.support.engine.projects import make_context
from wizard.engine.backup.planning import plan_backup
from wizard.engine.part_search.search_cache import SearchCache
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook

pytestmark = pytest.mark.slow


def plan_for(gigabytes, count=10, workload=None, offsite="none", **preferences):
    project = plain_project(count, vm={"disk": f"{gigabytes // count} GB"}, workload=workload, **preferences)
    project = project.model_copy(update={"backup": project.backup.model_copy(update={"offsite": offsite})})
    return plan_backup(SearchCache(make_context(project, bundled_catalogue())))


def texts(design, rule):
    return " ".join(str(deviation.text) for deviation in design.deviations if deviation.rule == rule)


@pytest.mark.parametrize(("terabytes", "servers", "min_disks"), [(40, 1, 6), (80, 1, 12), (107, 2, 8), (210, 3, 11)])
def test_the_restore_rate_grows_with_the_disks(terabytes, servers, min_disks):
    """In 24 hours, a disk restores 6.9 TB and a server with disks at most 86.4 TB."""
    plan = plan_for(terabytes * 1000, count=200)
    assert (plan.servers_per_location, plan.server.store.drive.kind) == (servers, "hdd")
    assert plan.server.store.drive_count >= min_disks


@pytest.mark.parametrize("gigabytes", [300, 1300, 2500, 4000, 9000, 12_000, 45_000, 130_000])
def test_standard_has_headroom_large_drives_and_free_bays(gigabytes):
    plan = plan_for(gigabytes)
    store = plan.server.store
    bays = plan.server.machine.chassis.part.bays
    assert plan.bytes_per_server <= 0.85 * plan.server.usable_bytes
    assert store.drive.kind == "hdd" or store.drive_count <= 4 or store.drive.bytes >= 3 * 10**12
    assert sum(bay.count for bay in bays if bay.form == store.drive.form) - store.drive_count >= 2


def test_planned_growth_may_use_the_headroom():
    grown = plan_for(10_000, workload={"years": 1, "growth_percent_per_year": 25})
    assert grown.bytes_per_server > 0.85 * grown.server.usable_bytes


@pytest.mark.parametrize("offsite", ["none", "one-way"])
def test_in_economy_more_data_never_costs_less(offsite):
    sizes = [round(200 * 1.13**step, -1) for step in range(70)]
    prices = [plan_for(int(gigabytes), offsite=offsite, standard="economy").cents for gigabytes in sizes]
    assert all(before <= after for before, after in pairwise(prices))


def test_a_pinned_small_drive_is_a_deviation_and_adds_no_server():
    design = size(plain_project(20, topology="hci-ceph", backup_drive="ssd-sata-ri-0.96tb")).chosen
    assert (design.backup.servers, design.blockers, missed(design)["bays"]) == (1, (), None)
    assert "we recommend at most 6, or larger ones" in texts(design, "bays")


def test_given_servers_without_headroom_are_a_deviation():
    project = plain_project(75, topology="hci-ceph")
    economy = size(plain_project(75, topology="hci-ceph", standard="economy")).chosen
    assert "A backup server" not in texts(economy, "capacity")
    design = size(project.model_copy(update={"configuration": economy.configuration})).chosen
    assert "A backup server has" in texts(design, "capacity")


def test_an_override_of_the_former_limit_on_disk_servers_still_opens():
    assert not bundled_rulebook().with_changes({"backup.extra_disk_servers": 4}).changed
