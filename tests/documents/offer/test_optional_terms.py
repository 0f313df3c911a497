"""Freight, the billing of services and the start of subscriptions are printed only where the seller has set them."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.example_documents import document_texts
from wizard.documents.offer.commercial.optional_terms import optional_terms
from wizard.documents.offer.document import offer_document
from wizard.flow.offers import make_offer
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.values.text import ENGLISH
from wizard.persistence.brands import read_brand
from wizard.sending.branding import BrandingService
from wizard.sending.changes.revision_changes import with_changes_since_revision

TERMS = {"freight": "included", "service_billing": "fixed", "subscription_start": "delivery"}
USUAL = Particulars(delivery="4 weeks from order", payment="14 days net.", **TERMS)


def offer_of(deal, usual=USUAL):
    return make_offer(deal.project, deal.assessment, on=DAY, usual=usual)


def printed(offer):
    return " ".join(document_texts(offer_document(offer, ENGLISH)))


def test_each_term_joins_its_row():
    deal = deal_of(6, customer__address="1 Sample Street\nNowhere").propose_services()
    text = printed(offer_of(deal))
    assert "4 weeks from order. Freight to 1 Sample Street, Nowhere is included." in text
    assert "14 days net. The services are at a fixed price." in text
    assert "The total includes 3 years from delivery. Later years are extra." in text
    assert not optional_terms(deal.offer)


def test_the_project_overrides_the_branding_and_the_delivery_address_is_named_once():
    deal = deal_of(6, customer__address="Nowhere", customer__delivery_address="Gate 2", offer__freight="extra")
    text = printed(offer_of(deal))
    assert "Freight to Gate 2 is extra." in text
    assert text.count("Gate 2") == 1
    assert "fixed price" not in text  # The deal has no services.


def test_a_bid_leaves_the_terms_to_the_buyer():
    assert not optional_terms(offer_of(deal_of(6, offer__mode="tender", offer__freight="extra")))


@pytest.mark.slow
def test_a_sent_revision_keeps_its_terms_and_the_next_one_lists_the_change():
    deal = deal_of(6).send()
    assert not optional_terms(offer_of(deal))
    deal.terms(freight="extra")
    changes = with_changes_since_revision(deal.offer, deal.project).revision_changes.details
    assert [(str(row.label), str(row.after)) for row in changes] == [("Freight", "Freight is extra.")]


def test_the_branding_file_keeps_the_terms(tmp_path):
    brand = Brand(name="Example Systems").with_particulars(Particulars(**TERMS), "en")
    BrandingService().save_copy(brand, tmp_path / "brand")
    assert replace(read_brand(tmp_path / "brand"), path="") == brand
    assert brand.particulars("de").model_dump(include=set(TERMS)) == TERMS
