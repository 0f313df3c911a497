"""A service lists, and charges for, only the work that its design needs."""

from decimal import Decimal

import pytest

from tests.support.deals import SIZER, Deal, deal_of, deal_with_partial_standby, vm_groups
from tests.support.offers.sent_examples import RELEASES
from wizard.documents.offer.commercial.scope import excluded_items
from wizard.documents.offer.document import offer_source
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import custom_text
from wizard.offer.scope.services import estimate_service_days
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow
HOSTS = {"count": 3, "cores": 32, "memory": "256 GiB", "year": 2023}
DRIVES = {"drives": [{"count": 4, "kind": "flash", "size": "3.84 TB"}], "ports": [{"count": 4, "gbps": 25}]}


def days_of(deal):
    return estimate_service_days(deal.project, deal.hardware, SIZER.rulebook)


def scope_of(deal, title):
    return next(service for service in deal.offer.work_scope.services if str(service.title) == title)


def exclusions(deal):
    return [str(text) for text in excluded_items(offer_source(deal.offer, ENGLISH))]


@pytest.mark.parametrize(
    ("answers", "tests"),
    [
        ({}, "Function, failover, restore, throughput"),
        ({"backup__wanted": False}, "Function, failover, throughput"),
        ({"availability__ha": False, "backup__wanted": True}, "Function, restore, throughput"),
        ({"availability__ha": False, "backup__wanted": False}, "Function, throughput"),
    ],
)
def test_acceptance_tests_only_what_the_design_has(answers, tests):
    assert str(scope_of(deal_of(6, **answers).propose_services(), "Acceptance tests").contents) == tests


def test_each_further_cluster_takes_half_a_day_and_identical_branches_count_once():
    assert days_of(deal_of(12))["acceptance"] == 1
    assert days_of(deal_with_partial_standby())["acceptance"] == Decimal("1.5")
    office, tills = vm_groups((12, 2, 8, 100), (2, 2, 4, 50))
    sites = [{"name": "Works"}, {"name": "Shop", "role": "branch", "count": 8}]
    deal = deal_of(12, sites=sites, workload__groups=[office, tills | {"site": "Shop"}]).propose_services()
    assert days_of(deal)["acceptance"] == Decimal("1.5")
    assert "we test one as a sample" in str(scope_of(deal, "Acceptance tests").we_do.standard)


def test_branches_with_their_own_names_are_identical_if_their_servers_are():
    office, tills, store = vm_groups((12, 2, 8, 100), (2, 2, 4, 50), (6, 4, 32, 900))
    sites = [{"name": "Works"}, *({"name": name, "role": "branch"} for name in ("North", "South", "Depot"))]
    groups = [office, tills | {"site": "North"}, tills | {"site": "South"}, store | {"site": "Depot"}]
    deal = deal_of(12, sites=sites, workload__groups=groups).propose_services()
    assert days_of(deal)["acceptance"] == 2
    assert "we test one as a sample" in str(scope_of(deal, "Acceptance tests").we_do.standard)


def test_containers_have_their_own_hours_and_words():
    vms, containers = vm_groups((8, 2, 8, 100), (20, 1, 2, 20))
    deal = deal_of(workload__groups=[vms, containers | {"kind": "container"}]).propose_services()
    # One day of preparation, and (8 × 1.5 + 20 × 0.5) / 8 = 2.75 days, rounded to half days.
    assert days_of(deal)["migration"] == 4
    migration = scope_of(deal, "VM migration")
    assert str(migration.contents) == "8 VMs and 20 containers"
    assert "install the VMs’ drivers" in str(migration.we_do.standard)

    deal.answer({"workload.groups": [containers | {"kind": "container"}]})
    assert "drivers" not in str(scope_of(deal, "VM migration").we_do.standard)


def test_parts_alone_need_only_their_installation():
    existing = {"servers": [HOSTS | DRIVES], "hypervisor": "proxmox", "topology": "hci-ceph", "keep_nodes": True}
    deal = deal_of(
        workload__groups=vm_groups((30, 2, 20, 50)), existing=existing | {"way": "parts"}, backup__wanted=False
    )
    assert list(days_of(deal)) == ["installation"]
    installation = scope_of(deal.propose_services(), "Installation and commissioning")
    assert str(installation.you_do.standard) == "You give us access and agree a maintenance window."
    assert not [text for text in exclusions(deal) if "migration" in text]


def test_reinstalling_is_excluded_until_the_installation_is_sold():
    deal = deal_of(12, existing={"servers": [HOSTS | DRIVES], "hypervisor": "vmware", "keep_nodes": True})
    assert "Reinstalling your servers with Proxmox VE" in exclusions(deal)
    installation = scope_of(deal.propose_services(), "Installation and commissioning")
    assert str(installation.we_do.standard).endswith("reinstall 3 of your servers with Proxmox VE.")
    assert not [text for text in exclusions(deal) if "nstall" in text]


def test_a_change_of_storage_needs_a_migration():
    existing = {
        "servers": [HOSTS | DRIVES],
        "hypervisor": "proxmox",
        "topology": "cluster-replicated",
        "keep_nodes": True,
    }
    deal = deal_of(12, existing=existing, availability__rpo_minutes=0, preferences__topology="hci-ceph")
    assert "migration" in days_of(deal)
    assert "Installation, and the migration of your VMs" in exclusions(deal)


@pytest.mark.parametrize(
    ("stored", "printed"),
    [
        ("Acceptance tests: failover, restore, throughput", "Acceptance tests"),
        ("Abnahmetests: Failover, Wiederherstellung, Durchsatz", "Acceptance tests"),
        ("Acceptance tests: failover only", "Acceptance tests: failover only"),
    ],
)
def test_the_earlier_standard_title_is_no_typed_text(stored, printed):
    position = OwnPosition(id="service.acceptance", text=stored, group="services", unit="day")
    assert str(custom_text(position)) == printed


def test_a_sent_revision_keeps_its_title():
    deal = Deal(read_project(RELEASES / "f94c7046" / "sent.rackwright"))
    assert "Acceptance tests: failover, restore, throughput" in [str(line.text) for line in deal.offer.lines]
