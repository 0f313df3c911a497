"""Which chapters each document has, of an offer that has something to say in all of them."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from functools import cache

import pytest

from tests.documents.offer.test_reading import PATHS
from wizard.documents.blocks import Document, Heading, NoteBlock, Paragraph
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.offer import positions
from wizard.flow.offers import make_offer
from wizard.flow.results.drill import offer_with_drill_results
from wizard.flow.sizing import bundled_sizer
from wizard.model.brand import BRAND_TEXT_KINDS, Brand, BrandFile
from wizard.model.offer import Offer, OfferView
from wizard.model.text import ENGLISH
from wizard.persistence.projects import read_project

DAY = date(2026, 11, 22)
ASKED = "request design storage compute network recovery backup drill growth"
OFFER = f"glance scope bill sums changes running costing {ASKED} data findings assumptions"
CHAPTERS: dict[Edition, str] = {
    "offer": f"{OFFER} prices",
    "annex": f"{ASKED} assumptions calculations rules cabling search",
    "complete": f"{OFFER} calculations rules cabling prices search",
    "self-assessment": f"in-short glance {ASKED} sums findings assumptions",
}
BRAND = Brand(texts={("en", place): BrandFile(place, f"Own {place}".encode()) for place in BRAND_TEXT_KINDS})


@cache
def offer(view: OfferView, mode: str = "tender") -> Offer:
    """Return a bid after a revision that was sent."""
    size = bundled_sizer().size
    project = positions.change_terms(read_project(PATHS["small-company-ha"]), vendor="Haus")
    sent = freeze_revision(project, make_offer(project, size(project, DAY), on=DAY, view="internal"), ENGLISH)
    again = positions.change_terms(sent, discount_percent=Decimal(2), mode=mode)
    return offer_with_drill_results(build_full_offer(again, size(again, DAY), size, on=DAY, view=view))


def chapters(document: Document) -> list[str]:
    return [block.anchor for block in document.blocks if isinstance(block, Heading) and block.level == 1]


@pytest.mark.parametrize("edition", CHAPTERS)
def test_each_document_has_its_chapters_in_their_order(edition: Edition) -> None:
    assert chapters(offer_document(offer("internal"), ENGLISH, edition=edition)) == CHAPTERS[edition].split()


def test_only_a_bid_leaves_out_what_is_not_offered() -> None:
    assert {"expansion", "topologies"} <= set(chapters(offer_document(offer("customer", "indication"), ENGLISH)))


def test_the_customers_documents_have_none_of_the_vendors_chapters() -> None:
    ours = [one for one in CHAPTERS["complete"].split() if one not in ("costing", "search")]
    assert chapters(offer_document(offer("customer"), ENGLISH)) == ours


@pytest.mark.parametrize("edition", CHAPTERS)
def test_a_self_assessment_alone_says_above_all_that_it_binds_nobody(edition: Edition) -> None:
    document = offer_document(offer("customer"), ENGLISH, edition=edition)
    heads = [block.label for block in document.blocks if isinstance(block, NoteBlock)]
    assert heads.count("Self-assessment, non-binding") == (edition == "self-assessment")


@pytest.mark.parametrize(
    ("edition", "mode", "places"),
    [
        ("offer", "indication", "letter introduction software terms closing"),
        ("complete", "indication", "letter introduction software terms closing"),
        ("offer", "tender", "letter introduction"),
        ("annex", "indication", "introduction"),
        ("self-assessment", "indication", "introduction"),
    ],
)
def test_words_of_ones_own_stand_in_the_offer_and_terms_in_no_bid(edition: Edition, mode: str, places: str) -> None:
    document = offer_document(offer("customer", mode), ENGLISH, edition=edition, brand=BRAND)
    said = [block.text for block in document.blocks if isinstance(block, Paragraph) and block.text.startswith("Own ")]
    assert said == [f"Own {place}" for place in places.split()]
