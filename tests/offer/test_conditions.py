"""What an offer's price is based on, after answers and in later revisions."""

import random
import re
from dataclasses import replace

import pytest

from tests.support.deals import SIZER, deal_of
from tests.support.documents.condition_laws import migration_needs_are_told, table_of, wrong_figures
from tests.support.documents.example_documents import document_texts
from tests.support.features import HOST
from tests.support.prices.purchases import with_orderable_parts
from tests.support.property_runs import example_count
from wizard.choices.design.assumption_choices import open_assumptions
from wizard.documents.offer.document import offer_document
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def keys_of(deal):
    return {condition.key for condition in deal.offer.conditions}


def test_an_answer_ends_its_assumption():
    deal = deal_of(30)
    assert {"workload/growth", "backup/retention", "network"} <= keys_of(deal)
    switches = {"existing.switch_gbps": 10, "existing.switch_connector": "SFP+"}
    deal.answer({"workload.growth_percent_per_year": 0, "backup.keep": {"daily": 7}, **switches})
    assert keys_of(deal).isdisjoint({"workload/growth", "backup/retention", "network"})


def test_a_bid_gets_no_assumption_of_ours():
    conditions = deal_of(30).terms(mode="tender").offer.conditions
    assert {condition.subject for condition in conditions} == {"limits"}


def test_the_backups_assumed_rates_are_named():
    assert "We assume 1.7:1 compression and 3 % daily change." in conditions_of(deal_of(2))
    assert "We assume 1.7:1 compression." in conditions_of(deal_of(2, backup__daily_change_percent=5))
    assert {"backup/compression", "backup/rent"} <= keys_of(deal_of(2, backup__offsite="hosted"))


def test_an_answered_product_keeps_its_sentence_beside_an_open_one():
    software = ["windows-server", "sql-server-standard"]
    deal = deal_of(30, existing__servers=[{**HOST, "count": 3}], workload__groups__0__software=software)
    deal.answer({"licences.windows_moves": "yes", "licences.windows": "per-host"})
    licences, *_ = table_of(deal.offer, ENGLISH)
    assert all(words in licences for words in ("Datacenter", "OEM", "We assume SQL Server"))


def test_a_revision_on_the_sent_backup_still_names_its_missing_copy():
    deal = deal_of(6, "standby", availability__rpo_minutes=15, availability__site_rpo_minutes=30)
    deal.answer({"budget.net": int(deal.total) - 8_000})
    assert "trade-off/backup-copy" in keys_of(deal)
    deal.send().answer({"workload.groups.0.count": 7})
    assert (deal.hardware.backup.locations, "trade-off/backup-copy" in keys_of(deal)) == (1, True)


def test_the_bill_states_the_terms_that_raise_the_price():
    offer = deal_of(8).terms(freight="extra").offer
    assert "Freight is extra." in " ".join(document_texts(offer_document(offer, ENGLISH, edition="bill")))


def test_a_branch_loses_the_time_that_its_backup_takes_over_the_link():
    def losses(deal):
        branches = [site for site in offer_facts(deal.offer).sites if site.is_branch]
        return {(site.server_failure.lost_minutes / 60, site.site_loss.lost_minutes / 60) for site in branches}

    deal = deal_of(30, "branches")
    assert losses(deal) == {(24 + 8, 24 + 8)}
    assert losses(deal.answer({"backup.offsite_window_hours": 2})) == {(24 + 2, 24 + 2)}
    assert "backup/links" in keys_of(deal) - keys_of(deal_of(30))


def test_a_copy_in_the_other_room_is_not_taken_for_an_off_site_copy():
    assert "backup/rooms" in keys_of(deal_of(30, "rooms", "off-site"))
    assert "backup/rooms" not in keys_of(deal_of(30, "off-site"))


def test_the_warranty_leaves_out_kept_servers():
    kept = deal_of(60, "vmware")
    assert "servers/warranty" not in keys_of(kept)
    assert "servers/warranty" in keys_of(kept.terms(warranty="3 years"))
    assert "servers/warranty" not in keys_of(deal_of(60).terms(warranty="3 years"))


@pytest.mark.parametrize("storage", [[], [{"kind": "iscsi", "usable": "100 TiB"}]])
def test_shared_storage_has_ports_or_is_said_to_have_none(storage):
    hosts = [{"name": "Old host", "count": 3, "sockets": 2, "cores": 48, "memory": "512 GiB"}]
    existing = {"servers": hosts, "storage": storage, "hypervisor": "vmware", "keep_nodes": True}
    deal = deal_of(60, **{f"existing__{name}": value for name, value in existing.items()})
    has_ports = any(network.name == "storage" for network in deal.design.networks)
    assert (has_ports, "servers/storage-ports" in keys_of(deal)) == (bool(storage), not storage)
    assert list(migration_needs_are_told(deal, deal.offer, ENGLISH, {})) == []
    assert "reinstalled one at a time" in " ".join(table_of(deal.offer, ENGLISH))


def conditions_of(deal):
    return " ".join(table_of(deal.offer, ENGLISH))


def test_a_branch_on_an_unknown_link_has_its_restore_time():
    tills = {"name": "Till", "count": 2, "vcpus": 2, "memory": "8 GiB", "disk": "150 GiB", "site": "Shop"}
    sites = [{"name": "Works"}, {"name": "Shop", "role": "branch", "ha": False}]
    groups = [*deal_of(30).project.workload.groups, tills]
    deal = deal_of(30, sites=sites, workload__groups=groups, backup__wanted=True)
    (link,) = (link for place in deal.design.locations for link in place.links if link.purpose == "backup")
    # 300 GiB at 1.7:1 are 189 GB, and 80 % of 2 Mbit/s carry 17.3 GB a day.
    assert link.mbps_needed == 2
    assert "restore can each take about 11 days." in conditions_of(deal)
    deal.answer({"site_links": [{"between": ["Works", "Shop"], "gbps": 1}]})
    assert "minimum bandwidth" not in conditions_of(deal)


def test_a_standby_cluster_is_said_to_have_no_reserve():
    mirrored = deal_of(60, "standby", availability__site_rpo_minutes=30)
    assert mirrored.design.clusters[-1].design.node_count == 3
    assert "standby/reserve" in keys_of(mirrored) - keys_of(deal_of(60))


@pytest.mark.parametrize(("memory", "usable"), [("96 GiB", ["about 28 of the 72"]), ("768 GiB", [])])
def test_nodes_with_little_memory_do_not_count_with_all_their_cores(memory, usable):
    """VMs need 12 GiB per core. After a failure, two hosts give 10 cores each, and two give 4 of their 42."""
    large = {**HOST, "count": 3, "cores": 16, "threads": 32}
    small = {**HOST, "name": "Small host", "count": 2, "memory": memory}
    deal = deal_of(24, existing__servers=[large, small], existing__keep_nodes=True, existing__topology="hci-ceph")
    texts = [str(finding.text) for finding in deal.design.findings if finding.key == "meeting.unusable_share"]
    assert re.findall(r"about \d+ of the \d+", " ".join(texts)) == usable


def test_the_warranty_of_an_item_leaves_out_kept_servers_too():
    sizer = replace(SIZER, catalogue=with_orderable_parts(SIZER.catalogue))
    assert "servers/warranty" in keys_of(deal_of(60, "vmware", sizer=sizer))


@pytest.mark.parametrize("has_hosts", [True, False])
def test_no_calculation_says_that_licences_which_move_are_bought(has_hosts):
    hosts = {"existing__servers": [{**HOST, "count": 3}]} if has_hosts else {}
    design = deal_of(30, workload__groups__0__software=["windows-server"], **hosts).design
    titles = [str(found.title) for found in design.calculations if str(found.title).startswith("Licence ")]
    of_purchases = [title for title in titles if "with Software Assurance" not in title]
    assert len(of_purchases) == 2
    assert all(("if none of today’s" in title) is has_hosts for title in of_purchases)


PEAK = {"cpu_percent": 10, "statistic": "peak", "days": 30}


def test_a_changed_rule_for_growth_is_the_growth_that_the_conditions_state():
    conditions = conditions_of(deal_of(30, rules={"default.growth_percent": 15}))
    assert "Assumed growth for 3 years: 15 % a year." in conditions
    assert "today’s VMs" not in conditions


def test_a_measured_load_replaces_the_assumed_ratio():
    deal = deal_of(30, workload__size_by="measured", workload__groups__0__measured=PEAK)
    assert "The cores are sized for the measured CPU load, which gives 7.69 vCPUs per core." in conditions_of(deal)
    assert "4 vCPUs" not in conditions_of(deal)
    assert "Load" not in [str(question.subject) for question in open_assumptions(deal.offer)]


def test_the_assumed_ratio_names_the_vms_that_it_applies_to():
    deal = deal_of(30, "branches", workload__size_by="measured", workload__groups__0__measured=PEAK)
    assert "which gives 4 to 7.69 vCPUs per core" in conditions_of(deal)
    assert "We assume 4 vCPUs per core for the VMs without a measurement" in conditions_of(deal)


def with_seeded_basis(seed):
    """Return a deal with defaults, house rules or a measured load."""
    dice = random.Random(seed)
    rules = {
        "default.growth_percent": dice.choice((5, 15)),
        "default.years": dice.choice((2, 5)),
        "default.vcpus_per_core": dice.choice((2, 3, 6)),
        "default.iops": dice.choice((20, 200)),
        "default.change_percent": dice.choice((1, 8)),
        "default.keep_daily": dice.choice((3, 14)),
    }
    answers = {"rules": {name: value for name, value in rules.items() if seed % 3 and dice.random() < 0.7}}
    if seed % 2:
        answers["workload__size_by"] = dice.choice(("measured", "allocated"))
        answers["workload__groups__0__measured"] = PEAK | {"cpu_percent": dice.choice((5, 15, 60))}
    return deal_of(dice.randint(4, 60), *dice.choice(((), (), ("branches",), ("standby",))), **answers)


@pytest.mark.parametrize("seed", range(example_count(12)))
def test_every_figure_in_the_conditions_is_that_of_the_design(seed):
    deal = with_seeded_basis(seed)
    assert list(wrong_figures(deal, deal.offer, ENGLISH, {})) == []
