"""Offer states from draft to outcome, and the particulars that a revision keeps."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from tests.support.brands import write_brand
from tests.support.days import DAY
from tests.support.offers.remedies import SIZER, example_with_answers, size_and_build_offer
from wizard.flow.offers import make_offer
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.offer_terms import Particulars, VendorContact
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.persistence.brands import read_brand
from wizard.persistence.projects import project_text
from wizard.project.answers import with_answer
from wizard.sending.revisions import freeze_revision
from wizard.sending.status import (
    offer_state,
    revision_state,
    with_revision_outcome,
)

DRAFT = example_with_answers(answers={"customer.address": "Lane 2", "offer.discount_percent": 3})


@pytest.mark.slow
def test_offer_state_follows_sending_outcome_and_expiry() -> None:
    sent = freeze_revision(DRAFT, size_and_build_offer(DRAFT), ENGLISH)
    won = Project.model_validate_json(project_text(with_revision_outcome(sent, "A", "accepted")))
    projects = (DRAFT, sent, won, with_revision_outcome(won, "A", None), with_answer(won, "title", "More"))
    assert [offer_state(size_and_build_offer(project), DAY) for project in projects] == [
        "draft",
        "sent",
        "accepted",
        "sent",
        "draft",
    ]
    last_valid_day = sent.revisions[0].valid_until
    assert revision_state(sent.revisions[0], last_valid_day) == "sent"
    assert [revision_state(project.revisions[0], last_valid_day + timedelta(1)) for project in (sent, won)] == [
        "expired",
        "accepted",
    ]


@pytest.mark.slow
def test_sent_revision_keeps_its_particulars_and_the_next_gets_new_ones() -> None:
    assessment = SIZER.size(DRAFT, DAY, depth="offered")
    new_particulars = Particulars(payment="in advance", warranty="none")
    first = make_offer(DRAFT, assessment, on=DAY, usual=Particulars(vendor="Other", payment="14 days"))
    sent = Project.model_validate_json(project_text(freeze_revision(DRAFT, first, ENGLISH)))
    kept = make_offer(sent, assessment, on=DAY, usual=new_particulars).particulars
    assert kept == Particulars(vendor="Haus & Co", payment="14 days")
    assert (
        make_offer(with_answer(sent, "title", "B"), assessment, on=DAY, usual=new_particulars).particulars.payment
        == "in advance"
    )


def test_a_branding_keeps_its_particulars_by_language(tmp_path: Path) -> None:
    conditions = {("de", "payment"): '14 Tage "netto"', ("en", "payment"): "14 days", ("de", "delivery"): "Mai"}
    brand = Brand(address="Weg 1\nOrt", tax_number="XX0", contact=VendorContact(phone="0"), conditions=conditions)
    assert replace(read_brand(write_brand(brand, tmp_path)), path="") == brand
    assert [brand.particulars(code).payment for code in ("de", "en")] == ['14 Tage "netto"', "14 days"]
    assert brand.particulars("en").delivery == "Mai"
