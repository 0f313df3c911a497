"""An offer from draft to answer, its copies, and the particulars that it keeps."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from tests.flow.scenarios.test_remedies import DAY, SIZER, example, offered
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.export.status import (
    copy_as_variant,
    copy_for_new_customer,
    offer_state,
    revision_state,
    with_revision_outcome,
)
from wizard.flow.offers import make_offer
from wizard.flow.project.answers import with_answer
from wizard.model.brand import Brand
from wizard.model.commercial import Particulars, VendorContact
from wizard.model.project import Project
from wizard.model.text import ENGLISH
from wizard.persistence.brands import read_brand, write_brand
from wizard.persistence.projects import project_text

DRAFT = example(answers={"customer.address": "Lane 2", "offer.discount_percent": 3})


def test_the_states_of_an_offer() -> None:
    sent = freeze_revision(DRAFT, offered(DRAFT), ENGLISH)
    won = Project.model_validate_json(project_text(with_revision_outcome(sent, "A", "accepted")))
    projects = (DRAFT, sent, won, with_revision_outcome(won, "A", None), with_answer(won, "title", "More"))
    assert [offer_state(offered(one)) for one in projects] == ["draft", "sent", "accepted", "sent", "draft"]
    last = sent.revisions[0].valid_until
    assert revision_state(sent.revisions[0], last) == "sent"
    assert [revision_state(one.revisions[0], last + timedelta(1)) for one in (sent, won)] == ["expired", "accepted"]


def test_copies_have_the_price_and_never_the_number() -> None:
    sent = freeze_revision(DRAFT, offered(DRAFT), ENGLISH)
    offers = [offered(one) for one in (sent, copy_as_variant(sent, ENGLISH), copy_for_new_customer(sent, ENGLISH))]
    assert len({one.number for one in offers}) == 3
    assert len({one.total_net for one in offers}) == 1
    assert [one.project.customer.address for one in offers] == ["Lane 2", "Lane 2", ""]


def test_a_sent_revision_keeps_its_particulars_and_the_next_has_the_new_ones() -> None:
    assessment, later = SIZER.size(DRAFT, DAY), Particulars(payment="in advance", warranty="none")
    first = make_offer(DRAFT, assessment, on=DAY, usual=Particulars(vendor="Other", payment="14 days"))
    sent = Project.model_validate_json(project_text(freeze_revision(DRAFT, first, ENGLISH)))
    kept = make_offer(sent, assessment, on=DAY, usual=later).particulars
    assert kept == Particulars(vendor="Haus & Co", payment="14 days")
    assert (
        make_offer(with_answer(sent, "title", "B"), assessment, on=DAY, usual=later).particulars.payment == "in advance"
    )


def test_a_branding_keeps_its_particulars_by_language(tmp_path: Path) -> None:
    said = {("de", "payment"): '14 Tage "netto"', ("en", "payment"): "14 days", ("de", "delivery"): "Mai"}
    brand = Brand(address="Weg 1\nOrt", tax_number="XX0", contact=VendorContact(phone="0"), conditions=said)
    assert replace(read_brand(write_brand(brand, tmp_path)), path="") == brand
    assert [brand.particulars(code).payment for code in ("de", "en")] == ['14 Tage "netto"', "14 days"]
    assert brand.particulars("en").delivery == "Mai"
