"""Page 1, the failure table, the scope and the picture say what the record of facts holds."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, vm_groups
from tests.support.documents.example_documents import document_texts
from wizard.choices.results.fact_changes import describe_worse_facts
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.documents.offer.technical.failure_table import failure_scenarios
from wizard.flow.offers import make_offer
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.inputs.project import Project
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import replace_offer_lists
from wizard.offer.seller_texts import introduction_for

pytestmark = pytest.mark.slow
STANDBY = {"name": "Depot", "role": "standby"}
SHOPS = {"name": "Shop", "role": "branch", "count": 3, "ha": False}


def plain(text):
    return " ".join(str(text).split())


def deal_with_sites(*further, test_vm=False, **sections):
    office, tills, test = vm_groups((12, 4, 16, 100), (2, 2, 4, 50), (1, 2, 4, 50))
    groups = [office, {**test, "standby": False}] if test_vm else [office]
    if SHOPS in further:
        groups.append({**tills, "site": "Shop", "standby": False})
    data = {"format": "rackwright-project/1", "sites": [{"name": "Office"}, *further], "workload": {"groups": groups}}
    return Deal(Project.model_validate({**data, **sections}))


def facts_of(deal):
    return {plain(fact.label): plain(f"{fact.value}. {fact.note}") for fact in key_facts(deal.offer)}


def failures_of(deal):
    return {plain(row.event): plain(" ".join(map(str, row.consequences))) for row in failure_scenarios(deal.offer)}


def printed(deal, edition="offer"):
    document = offer_document(make_offer(deal.project, deal.assessment, on=DAY), ENGLISH, edition=edition)
    return plain(" ".join(document_texts(document)) + repr(document.blocks).replace("\\xa0", " "))


@pytest.mark.parametrize("test_vm", [False, True])
def test_a_branch_is_not_promised_the_failover_of_the_main_site(test_vm):
    deal = deal_with_sites(STANDBY, SHOPS, test_vm=test_vm)
    assert "If a site fails" not in facts_of(deal)
    assert "The VMs of the branches have no such failover." in facts_of(deal)["If the main site fails"]
    failures = failures_of(deal)
    assert "A whole site fails" not in failures
    assert ("takes over 12 of 19 VMs" in failures["The main site fails"]) == test_vm
    assert (
        failures["A branch is lost"] == "You restore its backup to a new server. Up to 32 hours of changes may be lost."
    )


def test_the_record_has_each_site_with_its_guests_and_servers():
    office, shop = offer_facts(deal_with_sites(STANDBY, SHOPS).offer).sites
    assert (office.guests.total, office.site_loss.outcome, office.has_backup_server) == (12, "manual", True)
    assert (shop.guests.total, shop.new_servers, shop.reused_servers, shop.is_branch) == (6, 3, 0, True)
    assert (shop.site_loss.outcome, shop.has_backup_server, shop.server_failure.has_reserve) == (
        "restore",
        False,
        False,
    )


@pytest.mark.parametrize("edition", ["offer", "bill", "annex"])
def test_a_missing_backup_is_a_key_fact_beside_a_standby_site(edition):
    deal = deal_with_sites(STANDBY, backup={"wanted": False})
    assert facts_of(deal)["Backup"] == "Not included. Lost data cannot be restored."
    text = printed(deal, edition)
    assert "Lost data cannot be restored." in text
    assert "No backup is planned" not in text
    assert "Failover is manual" not in text


def test_a_copy_over_a_slow_link_is_not_called_missing():
    deal = deal_of(12, backup__offsite="hosted", backup__offsite_mbps=1)
    needed = deal.design.backup.offsite_copy.mbps_needed
    sentence = f"The off-site copy needs {needed} Mbit/s; you have 1 Mbit/s."
    assert facts_of(deal)["Off-site backup"] == f"Needs a faster link. {sentence}"
    assert failures_of(deal)["Fire or theft"].startswith(sentence)
    assert "No off-site" not in printed(deal)
    assert "to be taken off site" not in printed(deal)


def test_containers_are_counted_apart_and_an_introduction_stays_current():
    deal = deal_of(8)
    vms, containers = vm_groups((8, 2, 8, 100), (20, 1, 2, 20))
    as_vms = introduction_for(deal.answer({"workload.groups": [vms, containers]}).offer, "Hello")
    deal.answer({"workload.groups": [vms, {**containers, "kind": "container"}]})
    assert facts_of(deal)["Workload"].startswith("8 VMs and 20 containers.")
    assert "sized for 8 VMs and 20 containers" in printed(deal)
    assert introduction_for(deal.offer, "Hello").written_for["vms"] == as_vms.written_for["vms"]


def test_the_date_names_the_resource_that_runs_out():
    deal = deal_of(8, workload__growth_percent_per_year=10).answer({"workload.groups": vm_groups((8, 1, 48, 10))})
    assert "the memory is sufficient until" in facts_of(deal)["Capacity"]


def test_single_servers_are_no_cluster_and_need_no_two_switches():
    deal = deal_with_sites(SHOPS, availability={"ha": False})
    assert "Every site has" in plain(key_facts(replace(deal.offer, spare_growth_percent=20))[1].note)
    assert "Capacity at Office" in facts_of(deal)
    text = printed(deal)
    assert "Datacenter Manager runs in a VM at Office" in text
    assert "2 ports in a bond" in text
    assert "two switches" not in text


def test_a_copy_at_a_named_site_is_not_just_off_site():
    assert "Backups, with a copy at Depot" in printed(deal_with_sites(STANDBY))


def test_the_bill_states_the_ports_that_reused_servers_need():
    server = {"count": 3, "cores": 32, "memory": "512 GiB"}
    deal = deal_of(20, existing__servers=[server], existing__hypervisor="vmware", existing__keep_nodes=True)
    assert "Gbit/s required" in printed(deal, "bill")
    assert "Network ports" not in printed(deal)
    assert "Capacity outlook without changes" not in printed(deal)


@pytest.mark.parametrize(
    ("services", "excluded", "not_excluded"),
    [
        (["installation"], "The migration of your VMs", "'Installation, and"),
        (["migration"], "'Installation'", "migration of your VMs"),
        (["installation", "migration"], "'Training'", "migration of your VMs"),
        ([], "The rack, power distribution", "(see optional items)"),
    ],
)
def test_an_item_ends_only_its_own_exclusion(services, excluded, not_excluded):
    deal = deal_of(8)
    item = OwnPosition(id="own.1", text="Our work", services=services, quantity=1, unit_net="900.00")
    page = printed(deal.apply(replace_offer_lists(deal.project, positions=(item,))))
    assert excluded in page
    assert not_excluded not in page


def test_the_risks_stand_before_the_next_step():
    blocks = offer_document(deal_of(8, backup__tape=True).offer, ENGLISH, edition="offer").blocks
    anchors = [block.anchor for block in blocks if hasattr(block, "anchor")]
    assert anchors.index("mishaps") < anchors.index("findings") < anchors.index("provided") < anchors.index("order")


def worse(before, after):
    return [plain(text) for text in describe_worse_facts(offer_facts(before.offer), offer_facts(after.offer))]


def test_a_slower_standby_site_names_its_data_loss_and_its_time():
    mirrored = deal_with_sites(STANDBY, availability={"site_rpo_minutes": 30})
    restored = deal_with_sites(STANDBY, availability={"site_rpo_minutes": 2400})
    loss, time = [text for text in worse(mirrored, restored) if text.startswith("If a site fails")]
    assert loss.endswith("hours of changes may then be lost, instead of 30 minutes.")
    assert "the VMs then run again after about" in time
    assert not any(text.startswith("If a site fails") for text in worse(restored, mirrored))


def test_replication_and_a_single_server_name_what_they_give_up():
    lossless = deal_of(20, backup__offsite="one-way")
    assert worse(lossless, lossless) == []
    replicated = worse(lossless, deal_of(20, availability__rpo_minutes=15))
    assert "If a server fails, up to 15 minutes of changes may then be lost, instead of none." in replicated
    assert "If a site fails, both data and backups are then lost." in replicated
    assert "If a server fails, its VMs are then down until the repair." in worse(
        lossless, deal_of(20, availability__ha=False)
    )


def test_an_off_site_copy_makes_nothing_worse_for_a_branch():
    assert worse(deal_with_sites(SHOPS), deal_with_sites(SHOPS, backup={"offsite": "hosted"})) == []


def test_the_bill_does_not_call_a_second_server_behind_a_slow_link_missing():
    deal = deal_of(12, backup__offsite="one-way", backup__offsite_mbps=1)
    assert "lacks an off-site copy" not in printed(deal, "bill")
    assert failures_of(deal)["Ransomware attack"].endswith("only once its link is faster.")
    findings = deal.answer({"backup.tape": True}).design.findings
    assert "The off-site copy protects you only once its link is faster." in [str(found.text) for found in findings]


def test_the_recovery_time_of_a_branch_names_the_link_that_it_assumes():
    deal = deal_with_sites(SHOPS, backup={"offsite_mbps": 50})
    assert "if its link has 50 Mbit/s." in failures_of(deal)["A server fails (3 × Shop)"]


@pytest.mark.parametrize("copy", ["hosted", "one-way"])
def test_the_link_of_an_off_site_copy_is_not_that_of_a_branch(copy):
    deal = deal_with_sites(SHOPS, backup={"offsite": copy, "offsite_mbps": 50})
    assert "50 Mbit/s" not in failures_of(deal)["A server fails (3 × Shop)"]


@pytest.mark.parametrize(("end", "is_named"), [("Shop", True), ("Depot", False)])
def test_only_a_link_of_a_branch_gives_its_recovery_time(end, is_named):
    deal = deal_with_sites(SHOPS, STANDBY, site_links=[{"between": ["Office", end], "gbps": 1}])
    assert ("1,000 Mbit/s" in failures_of(deal)["A server fails (3 × Shop)"]) == is_named


def test_proposed_site_names_follow_the_language_of_the_documents():
    deal = deal_with_sites({**STANDBY, "name": "Standby site"}, customer={"language": "en"})
    total = deal.total
    assert [site.name for site in deal.answer({"customer.language": "de"}).project.sites] == [
        "Office",
        "Ausweichstandort",
    ]
    assert deal.total == total
