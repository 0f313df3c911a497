"""The cores that staying needs follow from the VMs, so its renewal is the same whatever is offered."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.results.current_clusters import current_clusters
from wizard.offer.business_case.needed_cores import needed_cores
from wizard.offer.defaults import running_defaults

VMS = {"count": 40, "vcpus": 4, "memory": "12 GiB", "disk": "150 GiB"}
HOSTS = {"name": "Host", "count": 4, "sockets": 2, "cores": 48, "memory": "384 GiB", "year": 2019}
DEAL = Project.model_validate(
    {
        "format": "rackwright-project/1",
        "workload": {"groups": [VMS]},
        "existing": {"hypervisor": "vmware", "servers": [HOSTS]},
        "offer": {"costs": {"confirmed": True}},
    }
)
RENEWAL = 4 * 192 * 170 * (1 - Decimal("0.6406"))
"""Four years of 69 of today's 192 cores."""
TWO_SITES = {
    "sites": [{"name": "Main"}, {"name": "Standby", "role": "standby"}],
    "existing.servers": [HOSTS, HOSTS | {"count": 2, "site": "Standby"}],
}


def costs_with(changes):
    project = with_answers(DEAL, changes)
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY).costs


def total(rows, key):
    (row,) = (row for row in rows if row.key == key)
    return row.total


def test_economy_and_standard_have_the_same_renewal():
    economy = costs_with({"preferences.standard": "economy"})
    standard = costs_with({})
    assert total(economy.today, "renewal") == total(standard.today, "renewal") == pytest.approx(RENEWAL, abs=1)
    # The standard design has fewer nodes to subscribe and to install. Nothing else changes the saving.
    avoided = sum(total(economy.rows, key) - total(standard.rows, key) for key in ("subscriptions", "migration"))
    assert standard.case.saving - economy.case.saving == avoided
    assert any("69 of the 192 licensed cores" in str(note) for note in standard.assumptions)


@pytest.mark.parametrize(
    "changes",
    [
        {"preferences.standard": "performance"},
        {"preferences.nodes_per_site": 7},
        {"preferences.platform": "sr630-v4"},
        pytest.param({"availability.ha": False}, marks=pytest.mark.slow),
        {"availability.node_failures": 2},
        {"mail_gateways": 4},
        pytest.param({"budget.net": 70_000}, marks=pytest.mark.slow),
        pytest.param({"existing.keep_nodes": True}, marks=pytest.mark.slow),
    ],
    ids=lambda changes: next(iter(changes)),
)
def test_the_renewal_does_not_depend_on_what_is_offered(changes):
    assert total(costs_with(changes).today, "renewal") == pytest.approx(RENEWAL, abs=1)


def test_reusing_the_hosts_does_not_bring_the_deduction_forward():
    young = {"existing.servers": [HOSTS | {"year": 2023}]}
    reused = costs_with(young | {"existing.keep_nodes": True})
    assert total(reused.today, "renewal") == total(costs_with(young).today, "renewal") > RENEWAL


@pytest.mark.slow
def test_a_standby_site_that_is_given_up_changes_no_renewal_and_is_no_saving():
    project = with_answers(DEAL, TWO_SITES)
    kept = costs_with(TWO_SITES)
    given_up = make_offer(project, SIZER.size(DEAL, DAY, depth="offered"), on=DAY).costs
    renewal = total(given_up.today, "renewal")
    assert renewal == total(kept.today, "renewal")
    assert total(given_up.rows, "unreplaced") == pytest.approx(renewal * Decimal("0.3333"), abs=1)


@pytest.mark.parametrize(
    ("changes", "cores"),
    [
        ({}, 3 * 23),
        ({"workload.vcpus_per_core": 2}, 4 * 30),
        ({"workload.groups": [VMS | {"vcpus_per_core": 2}]}, 4 * 30),
        ({"workload.groups": [VMS | {"memory": "96 GiB"}]}, 5 * 16),
        ({"workload.groups": [VMS, VMS | {"disks_only": True}]}, 3 * 23),
        ({"workload.growth_percent_per_year": 10}, 3 * 30),
        ({"workload.growth_percent_per_year": 10, "workload.years": 1}, 3 * 30),
        ({"workload.groups": [VMS | {"measured": {"cpu_percent": 5}}]}, 2 * 23),
        ({"workload.groups": [VMS | {"measured": {"cpu_percent": 5}}], "workload.size_by": "measured"}, 2 * 23),
        ({"existing.servers": [HOSTS | {"count": 1}]}, 2 * 23),
        ({"existing.servers": []}, 3 * 23),
        ({"workload.groups": []}, 0),
        ({"rules": {"staying.spare_hosts": 2}}, 4 * 23),
        (TWO_SITES, 2 * 3 * 23),
        (
            {
                "sites": [{"name": "Main"}, {"name": "Shop", "role": "branch", "count": 3}],
                "workload.groups": [VMS, VMS | {"count": 2, "site": "Shop"}],
                "existing.servers": [HOSTS, HOSTS | {"count": 1, "site": "Shop"}],
            },
            3 * 23 + 3 * 16,
        ),
    ],
)
def test_the_cores_follow_from_the_vms(changes, cores):
    project = with_answers(DEAL, changes)
    assert needed_cores(project, current_clusters(project), running_defaults()) == cores
