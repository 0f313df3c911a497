"""The laws of documents hold for seeded deals, and each of them notices a planted fault.

``RACKWRIGHT_EXAMPLES=200`` checks that many deals.
"""

import pytest

from tests.support.deals import deal_of
from tests.support.documents import document_laws as laws
from tests.support.documents.ordinary_deals import customer_offer, ordinary_deal
from tests.support.documents.passages import customer_files
from tests.support.documents.reading_round import write_deal
from tests.support.property_runs import example_count
from wizard.documents.offer import failure_table, key_facts, scope, second_page, sizing
from wizard.documents.workbook import sheets
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.languages import language

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("seed", range(example_count(16)))
def test_the_laws_hold_in_both_languages(seed):
    for code in ("en", "de"):
        offer = customer_offer(ordinary_deal(seed, code))
        files = customer_files(offer, language(code))
        assert [violation for law in laws.LAWS for violation in law(offer, language(code), files)] == []


def promise_a_restore(monkeypatch):
    row = failure_table.FailureScenario(failure_table.WORK_CONTINUES, Text("Files are deleted"), (Text("We restore."),))
    monkeypatch.setattr(failure_table, "_lost_data_scenarios", lambda facts: [row])


def show_the_sellers_notes(monkeypatch):
    monkeypatch.setattr(Offer, "shows", lambda offer, finding: True)


def repeat_the_prerequisites(monkeypatch):
    monkeypatch.setattr(second_page, "before_order_section", second_page.prerequisite_blocks)


def name_another_price(monkeypatch):
    monkeypatch.setattr(sizing, "explain_choice", lambda source: ["With a witness, it costs 137,306 EUR."])


def count_other_vms_in_the_workbook(monkeypatch):
    def miscounted(offer):
        count, *others = key_facts.key_facts(offer)
        return [count._replace(value=Text("{n:VM|VMs}", n=99)), *others]

    monkeypatch.setattr(sheets, "key_facts", miscounted)


def deny_the_data_loss(monkeypatch):
    monkeypatch.setattr(key_facts, "describe_lost_work", lambda minutes: Text("No saved data is lost."))


def forget_the_manager(monkeypatch):
    monkeypatch.setattr(scope, "_excluded_setup", lambda facts: [])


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
    deal = deal_of(12, "branches", backup__wanted=False, availability__rpo_minutes=15, preferences__vendor="Dell")
    offer = customer_offer(deal)
    assert list(law(offer, ENGLISH, customer_files(offer, ENGLISH))) == []
    plant(monkeypatch)
    assert list(law(offer, ENGLISH, customer_files(offer, ENGLISH)))


def test_a_reading_round_gets_every_file_of_a_deal(tmp_path):
    write_deal(1, tmp_path / "deal")
    files = [f"{path.parent.name}{path.suffix}" for path in (tmp_path / "deal").glob("*/*.*")]
    assert sorted(files) == ["bill.pdf", "bill.xlsx", "offer.docx", "offer.pdf", "offer.xlsx", "slides.pptx"]
