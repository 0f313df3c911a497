"""Cited facts: what they add to an answer, when they contradict it, and that they stand on their pages."""

import re
from functools import cache
from hashlib import sha256

import pypdfium2
import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from wizard.documents.proofs.collect import collect_proofs
from wizard.documents.proofs.values import count_proof, size_proof
from wizard.model.inputs.tender import Amount, Proof, Requirement
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GB
from wizard.tender.answering.answers import apply_bidder_answers, follow_moved_rows, propose_answer, set_bidder_answer
from wizard.tender.answering.citing import hinted_facts, ticked_facts, toggle_fact, with_status, with_words
from wizard.tender.answering.confirmation import record_figures
from wizard.tender.answering.row_states import row_state
from wizard.tender.bid.products import propose_products, with_products
from wizard.tender.service import TenderService

HARDWARE = "0" * 16
FACTS = {
    fact.key: fact
    for fact in (
        size_proof("capacity", "storage", Text("Usable storage"), 19_390 * GB),
        size_proof("backup space", "backup", Text("Usable backup"), 28_600 * GB),
        count_proof("cores", "compute", Text("Cores"), 48, scopes=("each",)),
        count_proof("servers", "compute", Text("Nodes"), 5),
        count_proof("failures", "failure", Text("Failures"), 2),
        Proof("clock", "compute", Text("Base clock"), Text("3 GHz"), Amount("gigahertz", 3)),
        Proof("restart", "failure", Text("Restart"), Text("5 min"), Amount("seconds", 300)),
    )
}


@cache
def deal():
    return deal_of(30)


class Row:
    def __init__(self, text):
        self.project = deal().project
        self.requirement = Requirement(1, "1", text, "exclusion")
        self.facts = list(FACTS.values())

    @property
    def answer(self):
        proposed = propose_answer(self.requirement, self.facts)
        return apply_bidder_answers([proposed], self.project, self.facts, HARDWARE)[0]

    def do(self, change, *values):
        self.project = change(self.project, self.answer, *values)
        return row_state(self.answer)


@pytest.mark.parametrize(
    ("text", "cited", "met", "missed"),
    [
        ("Usable capacity of at least {} TB, without counting deduplication or compression.", None, 19, 20),
        ("A separate backup server with at least {} TB of usable capacity, hardened.", None, 28, 30),
        ("Current-generation chips running at {} GHz or higher", "clock", 3, 3.1),
        ("Current-generation chips, {} physical cores each", "cores", 48, 49),
        ("Ein erprobter Verbund aus {} baugleichen Knoten", "servers", "fünf", "sechs"),
        ("The backup repository should hold {} TB net.", None, 28, 60),
        ("A cluster of four nodes shall ride out the simultaneous failure of {} nodes", "failures", "two", "three"),
        ("For licensing reasons, {} 64 cores", "cores", "no more than", "at least"),
    ],
)
def test_a_yes_beside_a_smaller_figure_needs_words(text, cited, met, missed):
    for amount in (met, missed):
        row = Row(text.format(amount))
        if cited:
            row.do(toggle_fact, FACTS[cited])
        assert row.answer.status is None
        assert row.do(with_status, HARDWARE, "fulfilled") == ("yes" if amount == met else "missed")
        assert row.do(with_words, HARDWARE, "comment", "By an upgrade.") == "yes"


def test_storage_has_tb_rounded_down_and_its_earlier_digest():
    assert str(FACTS["capacity"].value) == "17.63 TiB (19.3 TB)"
    assert record_figures([FACTS["capacity"]])[0].digest == sha256(b"17.63 TiB").hexdigest()[:16]


@pytest.mark.parametrize("text", ["Site RTO of 2 hours", "RTO bei Standortausfall: 4 Stunden, getestet"])
def test_a_sites_restart_is_not_shown_a_nodes(text):
    assert Row(text).answer.hinted == ()
    assert hinted_facts(Row("A tested RTO of 2 hours").answer, ())[0] == FACTS["restart"]


def test_words_a_statement_and_a_figure_reach_the_buyer_together():
    row = Row("A distributed firewall with rules per VM")
    statement, *_ = hinted_facts(row.answer, row.facts)
    assert ticked_facts(row.project, row.answer) == ()
    assert row.do(toggle_fact, statement) == "open"
    row.do(toggle_fact, FACTS["servers"])
    assert row.do(with_words, HARDWARE, "comment", "We set it up.") == "open"
    row.do(with_status, HARDWARE, "fulfilled")
    assert str(row.answer.comment) == f"We set it up. {statement.value} Nodes: 5"
    row.do(with_status, HARDWARE, "not")
    assert str(row.answer.comment) == f"We set it up. {statement.value} Nodes: 5"


def test_neither_a_tick_nor_words_confirm_a_changed_fact():
    row = Row("A proven platform")
    row.do(toggle_fact, FACTS["servers"])
    row.do(with_status, HARDWARE, "fulfilled")
    row.facts = [FACTS["cores"], count_proof("servers", "compute", Text("Nodes"), 4)]
    assert row.do(toggle_fact, FACTS["cores"]) == row.do(with_words, HARDWARE, "comment", "Yes.") == "check"
    assert "Nodes: 4" in str(row.answer.comment)


def test_a_row_cites_ten_facts_at_most():
    row = Row("A proven platform")
    row.facts = collect_proofs(deal().offer)
    for fact in row.facts[:10]:
        row.do(toggle_fact, fact)
    with pytest.raises(InputFault, match="10 facts"):
        row.do(toggle_fact, row.facts[10])


def test_an_answer_follows_its_unique_text_into_an_amended_list():
    def rows(*texts):
        return [Requirement(number, "", text, "exclusion") for number, text in enumerate(texts, start=1)]

    project = deal().project
    for row in rows("Fans", "Rails", "Keys"):
        project = set_bidder_answer(project, row, status="fulfilled")
    amended = rows("New", "Fans", "Rails", "Rails", "Two keys")
    moved = follow_moved_rows(project, amended)
    assert [row.text for row in amended if row.own_answer(moved.tender)] == ["Fans"]
    assert len(moved.tender) == 3


def test_named_products_no_longer_block_and_keep_the_total():
    bid = deal_of(30, existing__switch_gbps=1).terms(mode="tender")
    total = bid.total
    products = propose_products(bid.offer, ENGLISH)
    assert any("DDR5" in product.text and product.number for product in products)
    assert not any("or equal" in product.text for product in products)
    bid.apply(with_products(bid.project, products))
    left = propose_products(bid.offer, ENGLISH)
    assert [product.text for product in left] == [product.text for product in products if not product.number]
    bid.apply(with_products(bid.project, [product._replace(number="EX-1") for product in left]))
    assert not any("generic product" in str(remark.text) for remark in bid.offer.remarks)
    assert bid.total == total


@pytest.mark.slow
def test_every_cited_fact_stands_on_its_cited_page():
    service = TenderService(SIZER.size)
    project = deal_of(120, offer__warranty="3 years").project
    opened = service.open_text("\n".join(f"- Wish number {number}" for number in range(120)))
    draft = service.draft_answers(project, opened.requirement_list, DAY)
    facts = [fact for fact in draft.proofs if not fact.is_statement]
    for answer, fact in zip(draft.proposed, facts, strict=False):
        project = toggle_fact(project, answer, fact)
    bundle = service.build_bundle(project, opened, DAY, ENGLISH)
    document = pypdfium2.PdfDocument(bundle.files[0].content)
    pages = [re.sub(r"\W", "", page.get_textpage().get_text_range()) for page in document]
    document.close()
    assert {"offered switches", "offered cables", "response"} <= {fact.key for fact in draft.proofs}
    for answer, fact in zip(bundle.answers, facts, strict=False):
        page = int(re.search(r"p\. (\d+)", answer.evidence)[1])
        expected = f"{fact.label}{fact.value}" if fact.chapter else "Parts and services"
        assert re.sub(r"\W", "", expected) in pages[page - 1], fact.key


def test_answering_a_second_list_keeps_the_answers_to_the_first():
    first = Requirement(2, "1", "Packaging is taken back.", "exclusion")
    second = Requirement(2, "1", "A project manager is named.", "exclusion")
    project = deal().project
    for requirement, comment in ((first, "On delivery"), (second, "Later"), (second, "On award")):
        project = set_bidder_answer(project, requirement, status="fulfilled", comment=comment)
    assert [answer.comment for answer in project.tender] == ["On delivery", "On award"]
    assert first.own_answer(set_bidder_answer(project, second).tender).comment == "On delivery"
