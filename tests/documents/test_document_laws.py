"""The laws of documents hold for seeded deals, and each of them notices a planted fault.

``RACKWRIGHT_EXAMPLES=200`` checks that many deals.

They are checked in the offer, the bill of materials, the workbook and the slides, in both languages:

1. No word stands without its subject, such as “restore” without a backup. A denial or an option may name what is
   absent.
2. No note for the seller appears, and no paragraph appears twice.
3. Every amount in prose is an item, a total, an option, the budget, a licence estimate, a revision's difference or a
   figure of the business case.
4. A labelled figure has one value, within a file and between files.
5. A missing backup, a manual failover and a possible data loss are each stated.
6. Work that the design needs is either sold or excluded.
7. Renaming a custom item changes no other sentence, date or exclusion. Only ``OwnPosition.marked_services`` says what
   it includes, and ``tests/documents/test_custom_services.py`` checks this. A revision that 0.11.0 or earlier sent
   keeps the promises that its names stood for.
8. If two revisions print different scopes, terms or amounts, the later one has a row for it.
   ``tests/sending/test_revision_scope.py`` checks this.
9. Every file has the same conditions, and a changed trade-off, licence amount or limit changes them.
   ``Offer.conditions`` is built once and stored with a sent revision. ``tests/support/documents/condition_laws.py`` has
   these laws.
10. A limit that can cost money, such as a backup over a link, is stated exactly if the design has it. ``limit_laws.py``
   beside it has a law for each.
"""

from decimal import Decimal
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of, with_budget
from tests.support.documents import condition_laws, limit_laws
from tests.support.documents import document_laws as laws
from tests.support.documents.ordinary_deals import customer_offer, ordinary_deal
from tests.support.documents.passages import customer_files, paged_files
from tests.support.documents.reading_round import write_deal
from tests.support.features import HOST
from tests.support.property_runs import example_count
from wizard.documents.offer.commercial import scope
from wizard.documents.offer.pages import second_page, sizing
from wizard.documents.offer.summary import key_facts
from wizard.documents.offer.technical import failure_table, prerequisites
from wizard.documents.workbook import sheets, text_sheets
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.standard import Deviation
from wizard.model.results import licence_notes
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer
from wizard.model.sales.survey_answers import cores_to_license
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.scope import conditions, licence_conditions
from wizard.persistence.languages import language
from wizard.sending.changes import revision_changes

pytestmark = pytest.mark.slow

FRANCS = OfferCurrency(code="CHF", rate=Decimal("0.94"), date=DAY)
WARRANTY = {"warranty": "3 years"}
WINDOWS = {"workload__groups__0__software": ["windows-server"]}


@pytest.mark.thinned(first=8)
@pytest.mark.parametrize("seed", range(example_count(16)))
def test_the_laws_hold_in_both_languages(seed):
    for code in ("en", "de"):
        deal = with_sales_terms(ordinary_deal(seed, code), seed)
        offer = customer_offer(deal)
        files = customer_files(offer, language(code))
        assert [violation for law in laws.LAWS for violation in law(offer, language(code), files)] == []
        deal_laws = (*condition_laws.LAWS, *limit_laws.LAWS)
        assert [found for law in deal_laws for found in law(deal, offer, language(code), files)] == []


def with_sales_terms(deal, seed):
    """Make some deals binding, and give others a package price or another currency."""
    terms = ({}, {"mode": "binding"}, {}, {"package_price": True}, WARRANTY, {"currency": FRANCS}, {})
    return deal.terms(**terms[seed % len(terms)])


def promise_a_restore(monkeypatch):
    row = failure_table.FailureScenario(failure_table.WORK_CONTINUES, Text("Files are deleted"), (Text("We restore."),))
    monkeypatch.setattr(failure_table, "_lost_data_scenarios", lambda facts: [row])


def show_the_sellers_notes(monkeypatch):
    monkeypatch.setattr(Offer, "shows", lambda offer, finding: True)


def repeat_the_prerequisites(monkeypatch):
    monkeypatch.setattr(second_page, "condition_blocks", second_page.prerequisite_blocks)


def name_another_price(monkeypatch):
    monkeypatch.setattr(sizing, "explain_choice", lambda source: ["With a witness, it costs 137,306 EUR."])


def count_other_vms_in_the_workbook(monkeypatch):
    def miscounted(offer):
        count, *others = key_facts.key_facts(offer)
        return [count._replace(value=Text("{n:VM|VMs}", n=99)), *others]

    monkeypatch.setattr(sheets, "key_facts", miscounted)


def deny_the_data_loss(monkeypatch):
    monkeypatch.setattr(key_facts, "describe_lost_work", lambda minutes: Text("No saved data is lost."))
    monkeypatch.setattr(failure_table, "_server_scenarios", lambda facts: [])


def forget_the_manager(monkeypatch):
    monkeypatch.setattr(scope, "_excluded_setup", lambda facts: [])


@cache
def sound_branches():
    """Return an offer and its files before any fault is planted."""
    deal = deal_of(12, "branches", backup__wanted=False, availability__rpo_minutes=15, preferences__vendor="Dell")
    offer = customer_offer(deal)
    return offer, customer_files(offer, ENGLISH)


@pytest.mark.parametrize(
    ("law", "plant"),
    [
        (laws.words_have_their_subject, promise_a_restore),
        (laws.no_note_for_the_seller, show_the_sellers_notes),
        (laws.no_paragraph_twice, repeat_the_prerequisites),
        (laws.amounts_belong_to_the_offer, name_another_price),
        (laws.figures_have_one_value, count_other_vms_in_the_workbook),
        (laws.risks_are_stated, deny_the_data_loss),
        (laws.needed_work_is_sold_or_excluded, forget_the_manager),
    ],
)
def test_each_law_notices_a_planted_fault(law, plant, monkeypatch):
    offer, files = sound_branches()
    assert list(law(offer, ENGLISH, files)) == []
    plant(monkeypatch)
    assert list(law(offer, ENGLISH, customer_files(offer, ENGLISH)))


def hide_the_trade_offs(monkeypatch):
    monkeypatch.setattr(conditions, "trade_off_conditions", lambda offer: [])


def state_another_licence_cost(monkeypatch):
    monkeypatch.setattr(licence_conditions, "rounded_for_prose", lambda net: Decimal(1000))


def filter_the_workbook(monkeypatch):
    monkeypatch.setattr(text_sheets, "condition_blocks", lambda source: [])


def argue_against_the_offer(monkeypatch):
    monkeypatch.setattr(Deviation, "fact", property(lambda deviation: deviation.text))


def forget_the_changed_conditions(monkeypatch):
    monkeypatch.setattr(revision_changes, "condition_pairs", lambda old, new: [])


def revision_with_trade_offs(title):
    """Return the arguments of a law of conditions. Offers are cached by their project, so each needs its own title."""
    deal = deal_of(60, title=title, existing__servers=[{**HOST, "count": 3}], **WINDOWS)
    with_budget(deal, 88).fit().send().answer({"workload.vcpus_per_core": 4})
    offer = customer_offer(deal)
    return deal, offer, ENGLISH, customer_files(offer, ENGLISH)


@cache
def sound_revision():
    return revision_with_trade_offs("Sound")


@pytest.mark.parametrize(
    ("law", "plant"),
    [
        (condition_laws.every_trade_off_is_told, hide_the_trade_offs),
        (condition_laws.the_licences_at_risk_are_told, state_another_licence_cost),
        (condition_laws.every_file_has_the_same_conditions, filter_the_workbook),
        (condition_laws.the_table_is_short_and_does_not_argue, argue_against_the_offer),
        (condition_laws.a_revision_lists_each_changed_condition, forget_the_changed_conditions),
    ],
)
def test_each_law_of_conditions_notices_a_planted_fault(law, plant, monkeypatch):
    assert list(law(*sound_revision())) == []
    plant(monkeypatch)
    assert list(law(*revision_with_trade_offs(law.__name__)))


def forget_the_backups_places(monkeypatch):
    monkeypatch.setattr(conditions, "_backup_places", lambda offer: [])


def forget_the_kept_hardware(monkeypatch):
    monkeypatch.setattr(conditions, "_kept_hardware", lambda offer: [])


def trust_the_old_backup(monkeypatch):
    monkeypatch.setattr(Design, "relies_on_existing_backup", property(lambda design: True))


def forget_the_rooms(monkeypatch):
    monkeypatch.setattr(prerequisites, "_room_facts", lambda source: [])


def forget_the_limits(monkeypatch):
    monkeypatch.setattr(conditions, "limit_conditions", lambda offer: [])


def forget_the_provider(monkeypatch):
    monkeypatch.setattr(conditions, "_provider", lambda offer: [])


def forget_the_first_copy(monkeypatch):
    monkeypatch.setattr(conditions, "_first_copy", lambda offer: [])


def forget_the_backups_rates(monkeypatch):
    monkeypatch.setattr(conditions, "_backup", lambda offer, assumed: [])


def forget_sql_server(monkeypatch):
    monkeypatch.setattr(licence_notes, "describe_unpriced_sql", lambda design: None)


def count_every_installed_core(monkeypatch):
    monkeypatch.setattr(licence_conditions, "datacenter_cores", cores_to_license)


ZFS_STANDBY = {"workload__groups__0__count": 6, "availability__rpo_minutes": 15, "availability__site_rpo_minutes": 30}
ONE_WINDOWS_GROUP = {**WINDOWS, "existing__servers": [{**HOST, "count": 3}], "licences__windows": "per-vm"}
DISKLESS_HOSTS = {
    "existing__servers": [{"name": "Old host", "count": 3, "sockets": 2, "cores": 48, "memory": "512 GiB"}],
    "existing__hypervisor": "vmware",
    "existing__keep_nodes": True,
}


@pytest.mark.parametrize(
    ("law", "features", "answers", "plant"),
    [
        (limit_laws.a_backup_over_a_link_is_told, ["branches"], {}, forget_the_backups_places),
        (limit_laws.backups_in_the_clusters_rooms_are_told, ["rooms", "off-site"], {}, forget_the_backups_places),
        (limit_laws.kept_servers_have_no_warranty, ["vmware"], {}, forget_the_kept_hardware),
        (limit_laws.shared_storage_has_ports_or_is_told, [], DISKLESS_HOSTS, forget_the_kept_hardware),
        (limit_laws.media_protect_only_once_removed, [], {"backup__tape": True}, promise_a_restore),
        (limit_laws.no_backup_survives_a_reinstallation, ["vmware"], {"backup__wanted": False}, trust_the_old_backup),
        (limit_laws.a_cluster_across_rooms_names_its_needs, ["rooms"], {}, forget_the_rooms),
        (limit_laws.a_mesh_names_its_limit, [], {"preferences__topology": "hci-ceph-mesh"}, forget_the_limits),
        (limit_laws.a_provider_has_its_fees, ["rooms"], {"backup__offsite": "hosted"}, forget_the_provider),
        (limit_laws.a_first_copy_of_days_is_told, [], {"backup__offsite": "one-way"}, forget_the_first_copy),
        (limit_laws.an_assumed_change_rate_is_told, [], {}, forget_the_backups_rates),
        (limit_laws.unwatched_replication_is_told, ["standby"], ZFS_STANDBY, forget_the_limits),
        (limit_laws.an_estimate_for_windows_leaves_out_sql_server, [], WINDOWS, forget_sql_server),
        (
            limit_laws.datacenter_counts_the_cores_to_license,
            ["branches"],
            ONE_WINDOWS_GROUP,
            count_every_installed_core,
        ),
    ],
)
def test_each_law_of_limits_notices_a_planted_fault(law, features, answers, plant, monkeypatch):
    def violations(title):
        # Results are cached by their project, so each call needs its own.
        deal = deal_of(30, *features, title=title, **answers).terms(**WARRANTY)
        offer = customer_offer(deal)
        return list(law(deal, offer, ENGLISH, paged_files(offer, ENGLISH)))

    assert violations(f"{law.__name__} sound") == []
    plant(monkeypatch)
    assert violations(f"{law.__name__} faulty")


def test_the_law_of_a_branch_notices_a_transfer_time_that_is_too_short():
    short = deal_of(30, "branches", backup__offsite_window_hours=2)
    law = limit_laws.a_branch_loses_its_transfer_time
    assert list(law(short, short.offer, ENGLISH, {})) == []
    assert list(law(deal_of(30, "branches"), short.offer, ENGLISH, {}))


def test_a_reading_round_gets_every_file_of_a_deal(tmp_path):
    write_deal(1, tmp_path / "deal")
    files = [f"{path.parent.name}{path.suffix}" for path in (tmp_path / "deal").glob("*/*.*")]
    assert sorted(files) == ["bill.pdf", "bill.xlsx", "offer.docx", "offer.pdf", "offer.xlsx", "slides.pptx"]
