"""What the Overview says about hard disks and about the other standards."""

import pytest

from tests.support.deals import Deal
from tests.support.engine.equal_vms import plain_project, size
from wizard.choices.configurator.tabs import design_tabs, name_other_topology, repeated_standards
from wizard.choices.design.design_notices import design_notices
from wizard.choices.design.design_prices import further_prices
from wizard.choices.design.main_findings import open_warnings_and_blockers
from wizard.model.values.judgement import Level

pytestmark = pytest.mark.slow


def disk_notices(count, **preferences):
    project = plain_project(count, vm={"disk": "8 TiB"}, parts={"availability": {"ha": False}}, **preferences)
    deal = Deal(project)
    assessment = deal.pricer.assessment
    *_, prices = further_prices(deal.pricer, lambda: deal.sizer)
    findings = open_warnings_and_blockers(deal.project, assessment)
    notices = design_notices(assessment, None, findings, prices, None)
    return [notice for notice in notices if "hard disks" in str(notice.text).lower()]


def test_hard_disks_are_a_priced_saving():
    (notice,) = disk_notices(6)
    (change,) = notice.changes
    assert notice.level is Level.ADVICE
    assert change.difference_net < 0


def test_hard_disks_are_not_mentioned_where_they_change_nothing():
    assert disk_notices(1, drive_kind="nvme") == []


def test_only_another_kind_of_storage_is_named():
    mesh, ceph, array = (
        size(plain_project(12, topology=topology)).chosen
        for topology in ("hci-ceph-mesh", "hci-ceph", "cluster-shared")
    )
    assert name_other_topology(mesh, ceph) is None
    assert str(name_other_topology(array, ceph)) == "storage system"


@pytest.mark.parametrize(("has_budget", "repeated"), [(False, set()), (True, {"economy"})])
def test_a_standard_that_the_budget_lowers_to_another_is_repeated(has_budget, repeated):
    budget = size(plain_project(12, standard="economy")).chosen.price.total_net if has_budget else None
    pricer = Deal(plain_project(12, budget=budget), stores_trade_offs=False).pricer
    tabs = design_tabs(pricer.project, pricer.assessment)
    prices = {tab.key: pricer.price(tab.change) for tab in tabs if not tab.is_offered}
    assert repeated_standards(pricer.assessment, prices) == repeated
