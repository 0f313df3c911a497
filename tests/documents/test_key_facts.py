"""An offer's first page: the proposal, its key facts, the seller's introduction and a revision's amounts."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.example_documents import document_texts
from wizard.choices.design.subscription_choices import price_subscription
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answer
from wizard.model.labels.site_phrases import at_site
from wizard.model.values.text import ENGLISH
from wizard.offer.scope.service_scope import sold_services
from wizard.offer.seller_texts import introduction_for, reason_for
from wizard.persistence.languages import language
from wizard.project.site_layout import with_site_layout
from wizard.sending.changes.revision_changes import with_changes_since_revision
from wizard.sending.copies import copy_for_new_customer

OWN_WORDS = "As discussed, we move your 8 VMs <b>before</b> the renewal."


def customer_offer(deal):
    return with_changes_since_revision(make_offer(deal.project, deal.assessment, on=DAY), deal.project)


def printed(deal):
    document = offer_document(customer_offer(deal), ENGLISH, edition="offer")
    return " ".join(" ".join(document_texts(document)).split())


def write_introduction(deal, text=OWN_WORDS):
    return deal.terms(introduction=introduction_for(deal.offer, text))


def text_blockers(deal):
    return [str(remark.text) for remark in deal.offer.remarks if (remark.subject, remark.level) == ("texts", "blocker")]


@pytest.mark.parametrize(
    ("answers", "kinds"),
    [
        ({}, ["count", "plain", "restart", "no-copy"]),
        ({"availability__ha": False, "backup__wanted": False}, ["count", "plain", "repair", "no-backup"]),
        (
            {"workload__growth_percent_per_year": 10, "backup__offsite": "one-way"},
            ["count", "qualified", "restart", "offsite"],
        ),
    ],
)
def test_an_ordinary_deal_has_four_facts(answers, kinds):
    assert [fact.kind for fact in key_facts(deal_of(8, **answers).offer)] == kinds


def test_an_edited_introduction_is_printed_until_its_facts_change():
    deal = write_introduction(deal_of(8))
    assert OWN_WORDS in printed(deal)
    assert "We propose" not in printed(deal)
    deal.answer({"workload.groups.0.count": 9})
    assert OWN_WORDS not in printed(deal)
    assert "We propose" in printed(deal)
    assert "it now has 9 VMs instead of 8" in text_blockers(deal)[0]
    assert not deal.offer.sendable
    assert not text_blockers(write_introduction(deal))


def test_only_a_text_with_a_digit_depends_on_the_total():
    for text, is_outdated in (("It costs 40,000 EUR.", True), ("As discussed.", False)):
        deal = write_introduction(deal_of(8), text).terms(discount_percent=3)
        assert bool(text_blockers(deal)) == is_outdated
    assert "another language" in text_blockers(deal.answer({"customer.language": "de"}))[0]


def test_the_introduction_stays_with_its_customer_and_fits_the_page():
    deal = write_introduction(deal_of(8))
    assert copy_for_new_customer(deal.project, ENGLISH).offer.introduction is None
    assert customer_offer(deal).project.offer.introduction is None
    with pytest.raises(ValueError, match="room for 700"):
        with_answer(deal.project, "offer.introduction", introduction_for(deal.offer, "x" * 701))


@pytest.mark.slow
@pytest.mark.parametrize("guests", [9, 14, 45])
def test_a_revisions_rows_add_up_to_the_cent(guests):
    deal = deal_of(8).propose_services().terms(discount_percent=Decimal("3.3")).send()
    sent = deal.total
    deal.answer({"workload.groups.0.count": guests, "budget.subscription_years": 4, "preferences.ups": True})
    deal.apply(price_subscription("pve", "premium", deal.pricer).project)
    offer = customer_offer(deal)
    assert sum(row.net for row in offer.change_summary) == deal.total - sent
    answers = [str(answer) for answer in offer.changed_answers]
    assert answers[0] == f"Virtual machines: {guests} VMs (before: 8 VMs)"
    assert "Term: 4 years (before: 3 years)" in answers
    assert [answer for answer in answers if answer.startswith("Support: ")]
    assert "further changes" not in printed(deal)
    assert "removed in this revision" not in printed(deal)


@pytest.mark.slow
def test_a_reason_lapses_with_its_revision():
    deal = deal_of(8).send().answer({"workload.groups.0.count": 9})
    deal.terms(revision_reason=reason_for(deal.offer, "As you requested, we have added the warehouse."))
    assert "added the warehouse" in printed(deal)
    assert "added the warehouse" in printed(deal.send())
    assert "added the warehouse" not in printed(deal.answer({"workload.groups.0.count": 10}))


def test_german_names_default_sites_by_their_role():
    german = language("de")
    project = deal_of(8).project
    first_names = [with_site_layout(project, layout, german).sites[0].name for layout in ("standby", "rooms")]
    assert first_names == ["Hauptstandort", "Standort 1"]
    phrases = [at_site(name).render(german) for name in ("Hauptstandort", "Standort 1", "Filiale", "Kassel")]
    assert phrases == ["am Hauptstandort", "an Standort 1", "in einer Filiale", "am Standort Kassel"]


def test_a_salutation_keeps_its_own_line():
    deal = write_introduction(deal_of(8), "Dear Ms Example,\n\nhere is\nour proposal.")
    texts = list(document_texts(offer_document(customer_offer(deal), ENGLISH, edition="offer")))
    assert texts.index("here is our proposal.") == texts.index("Dear Ms Example,") + 1


def test_two_tolerated_failures_are_stated():
    facts = key_facts(deal_of(8, availability__node_failures=2).offer)
    assert str(facts[2].note).endswith("The reserve covers 2 failed nodes.")


def test_a_standard_service_is_named_in_the_documents_language():
    positions = [{"id": "a", "text": "Installation und Inbetriebnahme"}, {"id": "b", "text": "Anfahrt"}]
    deal = deal_of(8, offer__positions=[position | {"unit_net": 100} for position in positions])
    assert [str(line.text) for line in deal.offer.lines if line.own] == ["Installation and commissioning", "Anfahrt"]


def test_the_installation_names_all_that_is_set_up():
    deal = deal_of(8, preferences__ups=True, backup__tape=True, preferences__nodes_per_site=4)
    deal.answer({"offer.positions": [{"id": "service.installation", "text": "Set-up", "unit_net": 100}]})
    contents = str(sold_services(deal.offer)[0].scope().contents)
    assert contents.endswith("1 witness, 1 backup server, 1 tape drive, 1 UPS")


@pytest.mark.slow
def test_a_standby_site_beside_branches_says_which_site_it_protects():
    sites = [{"name": "Plant"}, {"name": "Depot", "role": "standby"}, {"name": "Shop", "role": "branch"}]
    groups = [
        {"name": name, "site": name, "vcpus": 2, "memory": "4 GiB", "disk": "50 GiB"} for name in ("Plant", "Shop")
    ]
    groups[1]["standby"] = False
    offer = deal_of(8).answer({"sites": sites, "workload.groups": groups}).offer
    fact = next(fact for fact in key_facts(offer) if fact.kind == "manual" and fact.subject == "site")
    assert str(fact.label) == "If the main site fails"
    assert "They run again after about" in str(fact.note)
    assert str(fact.note).endswith("The VMs of the branches have no such failover.")
