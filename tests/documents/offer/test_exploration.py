"""The chapter with the Alternatives and the open assumptions, in a new offer and in one that 0.12.0 has sent."""

import re

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of, with_budget
from tests.support.documents.reading import pdf_text
from tests.support.paths import ROOT
from wizard.choices.exploration import with_exploration
from wizard.choices.results.options import keep_option
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.stored.sent_result import stored_offer
from wizard.model.stored.snapshot import restore_snapshot, take_snapshot
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project

SENT = ROOT / "tests/data/releases/ca9aae99/sent-explored.rackwright"


def chapter_text(offer):
    (content,) = order_contents(offer, ENGLISH, Order(kinds=("pdf",), plain=True)).values()
    text = " ".join(pdf_text(content).split())
    return text[text.rindex("Impact of different requirements") :]


def explored_offer(deal, view):
    assessment = with_exploration(deal.project, deal.assessment, deal.sizer)
    return make_offer(deal.project, assessment, on=DAY, view=view)


@pytest.mark.slow
def test_a_customer_sees_neither_the_budget_nor_the_sellers_options():
    deal = deal_of(12, preferences__standard="performance")
    deal.apply(keep_option(deal.project, deal.design, "Fallback"))
    deal.answer({"preferences.standard": "standard", "comparison": ()})
    with_budget(deal, 90)
    own = explored_offer(deal, "internal").assessment.exploration
    assert "Fallback" in [str(variant.title) for variant in own.variants]
    assert any(variant.missing_net for variant in own.variants)
    offer = explored_offer(deal, "customer")
    text = chapter_text(offer)
    assert "How busy are the VMs?" in text
    assert not re.search(r"\bbudget\b", text, re.IGNORECASE)
    assert "Fallback" not in text
    assert not any(variant.missing_net for variant in offer.assessment.exploration.variants)
    exploration = ASSESSMENT_ADAPTER.dump_python(offer.assessment, mode="json")["exploration"]
    assert "Fallback" not in str(exploration)
    assert "budget" not in str(exploration).lower()


@pytest.mark.slow
def test_the_alternatives_of_hardware_that_was_changed_by_hand_start_from_it():
    deal = deal_of(8).plus("memory_per_node")
    offer = explored_offer(deal, "customer")
    exploration = offer.assessment.exploration
    assert exploration.recommended.total_net == deal.total
    assert "Alternatives" in chapter_text(offer)
    assert restore_snapshot(take_snapshot(exploration)) == exploration


@pytest.mark.slow
def test_a_revision_of_an_earlier_release_keeps_its_variants_relaxations_and_price_drivers():
    text = chapter_text(stored_offer(read_project(SENT)))
    for sent in (
        "Economy: the cheapest design with one requirement relaxed",
        "53,804.00 EUR (−16,385.00 EUR)",
        "Benefit the next purchase is due 2 years later",
        "subscription level Community instead of Basic",
        "66,259.00 EUR (−3,930.00 EUR)",
        "Drawback an outage of about a day after a failure",
        "Memory per VM 10 % lower (−20,376); 10 % higher (same price)",
        "Disk per VM 10 % lower (−240); 10 % higher (+1,560)",
    ):
        assert sent in text
