"""The chapters of each edition, for an offer that has content for all of them."""

from __future__ import annotations

from decimal import Decimal
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.documents.example_documents import PATHS
from wizard.documents.blocks import Document, Heading, Paragraph
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.brand import BRAND_TEXT_KINDS, Brand, BrandFile
from wizard.model.sales.offer import Offer, OfferView
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.persistence.projects import read_project
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision

SALE_CHAPTERS = "sums bill glance scope"
TECHNICAL_CHAPTERS = "request design network recovery drill backup cabling growth"
ANNEX_CHAPTERS = "advice assumptions calculations rules"
CHAPTERS: dict[Edition, str] = {
    "offer": f"{SALE_CHAPTERS} costing data",
    "annex": "front bill glance drill backup cabling assumptions",
    "complete": f"{SALE_CHAPTERS} running costing {TECHNICAL_CHAPTERS} data {ANNEX_CHAPTERS} prices search",
    "bill": "front bill glance",
    "self-assessment": "front glance",
}
BRAND = Brand(texts={("en", kind): BrandFile(kind, f"Own {kind}".encode()) for kind in BRAND_TEXT_KINDS})


@cache
def revised_offer(view: OfferView, mode: str = "tender") -> Offer:
    """Return an offer, by default a bid, that was changed after a revision had been sent."""
    size = bundled_sizer().size
    project = position_edits.change_terms(read_project(PATHS["small-company-ha"]), vendor="Haus")
    sent = freeze_revision(project, make_offer(project, size(project, DAY), on=DAY, view="internal"), ENGLISH)
    revised = position_edits.change_terms(sent, discount_percent=Decimal(2), mode=mode)
    return offer_with_drill_results(build_full_offer(revised, size(revised, DAY), size, on=DAY, view=view))


def chapter_anchors(document: Document) -> list[str]:
    return [block.anchor for block in document.blocks if isinstance(block, Heading) and block.level == 1]


@pytest.mark.slow
@pytest.mark.parametrize("edition", CHAPTERS)
def test_each_document_has_its_chapters_in_their_order(edition: Edition) -> None:
    assert (
        chapter_anchors(offer_document(revised_offer("internal"), ENGLISH, edition=edition))
        == CHAPTERS[edition].split()
    )


@pytest.mark.slow
def test_indicative_offer_includes_expansion_and_topologies() -> None:
    assert {"expansion", "topologies"} <= set(
        chapter_anchors(offer_document(revised_offer("customer", "indication"), ENGLISH))
    )


@pytest.mark.slow
def test_the_customers_documents_have_none_of_the_vendors_chapters() -> None:
    expected = [chapter for chapter in CHAPTERS["complete"].split() if chapter not in ("costing", "search")]
    assert chapter_anchors(offer_document(revised_offer("customer"), ENGLISH)) == expected


@pytest.mark.slow
@pytest.mark.parametrize("edition", CHAPTERS)
def test_only_self_assessment_has_the_non_binding_note(edition: Edition) -> None:
    document = offer_document(revised_offer("customer"), ENGLISH, edition=edition)
    texts = [block.text for block in document.blocks if isinstance(block, Paragraph)]
    assert any("unchecked answers;" in text for text in texts) == (edition == "self-assessment")


@pytest.mark.slow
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
def test_brand_texts_depend_on_edition_and_mode(edition: Edition, mode: str, places: str) -> None:
    document = offer_document(revised_offer("customer", mode), ENGLISH, edition=edition, brand=BRAND)
    brand_texts = [
        block.text for block in document.blocks if isinstance(block, Paragraph) and block.text.startswith("Own ")
    ]
    assert brand_texts == [f"Own {kind}" for kind in places.split()]
