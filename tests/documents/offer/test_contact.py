"""The vendor's contact person on the cover, in the workbook and in branding texts."""

import json

import pytest

from tests.support.days import DAY
from tests.support.documents.once import pdf, workbook
from tests.support.documents.reading import pdf_text, workbook_cells
from tests.support.examples import EXAMPLES, assess_example
from wizard.flow.offers import make_offer
from wizard.model.inputs.brand import Brand, BrandFile
from wizard.model.inputs.offer_terms import VendorContact
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.persistence.languages import language

PATH = next(path for path in EXAMPLES if path.stem == "branch-shop")
ERIKA = VendorContact(name="Erika Beispiel", phone="+43 1 234 56", email="erika@example.org")


def offer_with_contact(contact: VendorContact, vendor: str = "Systemhaus Muster") -> Offer:
    project, assessment = assess_example(PATH)
    terms = project.offer.model_copy(update={"vendor": vendor, "contact": contact})
    return make_offer(project.model_copy(update={"offer": terms}), assessment, on=DAY)


@pytest.mark.slow
@pytest.mark.parametrize(("code", "title"), [("en", "Your contact"), ("de", "Ihr Ansprechpartner")])
def test_contact_appears_on_the_cover_and_in_the_summary(code: str, title: str) -> None:
    offer = offer_with_contact(ERIKA)
    contact_line = "Erika Beispiel · +43 1 234 56 · erika@example.org"
    text = pdf_text(pdf(offer, language(code), edition="complete"))
    assert f"Systemhaus Muster {contact_line}" in text
    summary = next(iter(workbook_cells(workbook(offer, language(code))).values()))
    assert {title, contact_line} <= set(summary.values())


def test_empty_contact_fields_are_omitted():
    text = pdf_text(pdf(offer_with_contact(VendorContact(phone="7 7")), language("en"), edition="offer"))
    assert "Systemhaus Muster 7 7 Gemischt" in text


@pytest.mark.slow
def test_templates_can_use_the_contact_fields() -> None:
    template = b"Ask {{ vendor_contact }}, {{ vendor_phone }} or {{ vendor_email }}."
    brand = Brand(texts={("en", "letter"): BrandFile("letter.txt", template)})
    text = pdf_text(pdf(offer_with_contact(ERIKA), language("en"), brand=brand, edition="complete"))
    assert "Ask Erika Beispiel, +43 1 234 56 or erika@example.org." in text


def test_older_projects_default_to_an_empty_contact() -> None:
    data = json.loads(PATH.read_text(encoding="utf-8"))
    assert "contact" not in data.get("offer", {})
    assert Project.model_validate(data).offer.contact == VendorContact()
