"""A few VMs on hard disks are offered their own cluster, which may cost a little more or less."""

from dataclasses import replace
from fractions import Fraction

import pytest

from tests.support.deals import Deal
from tests.support.engine.projects import group, make_project
from wizard.engine.pipeline.disk_cluster import DISK_CLUSTER_KEY
from wizard.engine.pipeline.saving_hints import saving_hints
from wizard.flow.outcome import main_savings

SERVERS = group(count=300, memory="12 GiB", disk="140 GiB")


def archives(count, **fields):
    return group(**{"name": "Archive", "count": count, "disk": "25000 GiB", "storage": "disk", **fields})


def deal_with(*groups):
    return Deal(make_project(workload={"groups": list(groups)}, availability={"ha": True, "rpo_minutes": 0}))


def disk_cluster_hint(deal, rules):
    return next((hint for hint in saving_hints(deal.pricer, rules) if hint.key == DISK_CLUSTER_KEY), None)


def test_the_hint_states_what_the_own_cluster_saves(rules):
    deal = deal_with(SERVERS, archives(8))
    hint = disk_cluster_hint(deal, rules)
    separated = deal_with(SERVERS, archives(8, cluster="HDD"))
    assert hint.project.workload == separated.project.workload
    assert str(hint.title).startswith("Every node has hard disks because of 8 VMs (Archive).")
    assert f"This saves {deal.total - separated.total:,.0f} EUR" in str(hint.title)
    assert "Self-healing requires 4 nodes." in str(hint.title)


@pytest.mark.slow
def test_a_small_surcharge_is_stated_but_is_no_saving_of_the_summary(rules):
    deal = deal_with(SERVERS, archives(4))
    hint = disk_cluster_hint(deal, rules)
    assert f"This costs {Deal(hint.project).total - deal.total:,.0f} EUR more" in str(hint.title)
    assert hint.title in [assumption.saves for assumption in deal.complete.assumptions]
    assert hint.title not in main_savings(deal.complete)
    assert disk_cluster_hint(deal, rules.with_changes({"choice.disk_cluster_surcharge": Fraction(1, 100)})) is None


@pytest.mark.sweep
@pytest.mark.parametrize(
    "groups",
    [[group()], [group(), archives(5, disk="4000 GiB")], [SERVERS, archives(8, cluster="Archive")]],
    ids=["no hard disks", "many VMs on hard disks", "already apart"],
)
def test_no_own_cluster_is_sized(groups, rules):
    deal = deal_with(*groups)

    def size(project, *arguments, **options):
        assert all(vms.cluster != "HDD" for vms in project.workload.groups)
        return deal.pricer.size(project, *arguments, **options)

    hints = saving_hints(replace(deal.pricer, size=size), rules)
    assert DISK_CLUSTER_KEY not in [hint.key for hint in hints]
