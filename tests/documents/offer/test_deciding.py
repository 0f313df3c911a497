"""The first two pages, read from the finished file as the person who signs reads them."""

from __future__ import annotations

import re
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pypdfium2
import pytest

from tests.documents.offer.signed import CUSTOMER, LETTERHEAD, SAID, TERMS, binding, crowded, example
from tests.documents.test_examples import EXAMPLES
from wizard.documents.blocks import CHECKBOX, NoteBlock, SignatureBlock
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.failure_table import NOT_COVERED, WORK_CONTINUES, WORK_STOPS, failure_scenarios
from wizard.documents.pdf.document import pdf
from wizard.flow.offer.accepted_warnings import warning_key
from wizard.model.brand import Brand, BrandFile
from wizard.model.offer import Offer
from wizard.model.text import ENGLISH, Text
from wizard.persistence.languages import language


def pages(offer: Offer, code: str = "en", brand: Brand | None = None) -> list[str]:
    document = pypdfium2.PdfDocument(pdf(offer, language(code), None, "short", brand))
    found = [" ".join(page.get_textpage().get_text_range().split()) for page in document]
    document.close()
    return found


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_the_price_is_on_page_one_and_the_signature_on_page_two(path: Path) -> None:
    offer = binding(path.stem)
    first, second, *rest = pages(offer, "de", LETTERHEAD)
    assert language("de").money(offer.once_net * Decimal("1.2")) in first
    assert "Unterschrift des Auftraggebers" in second
    assert "Erpressung" in first
    assert not re.search("Ceph|ZFS|Quorum|QDevice|[GT]iB|Knoten", first + second)
    if path.stem in ("branch-shop", "small-company-ha", "server-check"):
        assert len(rest) <= 4


def test_long_names_do_not_push_the_signature_off_page_two() -> None:
    assert "Unterschrift des Auftraggebers" in pages(crowded(), "de", LETTERHEAD)[1]


def test_parties_and_conditions_are_printed_whole() -> None:
    said = " ".join(pages(binding())[:2])
    assert [line for one in (*CUSTOMER.values(), *SAID.values()) for line in one.split("\n") if line not in said] == []
    assert "last word" in " ".join(pages(binding(warranty="and so on " * 300 + "last word")))


def test_options_are_ticked_at_their_price_after_the_discount() -> None:
    second = pages(binding())[1]
    assert second.count(CHECKBOX) == 2
    assert "612.00 EUR –" in second
    assert "– 810.00 EUR" in second


@pytest.mark.parametrize("package", [False, True])
def test_vat_of_two_rates(package: bool) -> None:
    offer = binding(positions=[TERMS["positions"][0] | {"vat_percent": 10}], package_price=package)
    assert f"VAT {ENGLISH.money((offer.once_net - 4320) / 5 + 432)} EUR" in pages(offer)[0]


def test_only_the_customers_binding_offer_is_signed() -> None:
    offer = binding()
    for other in (replace(offer, mode="indication"), replace(offer, mode="tender"), replace(offer, view="internal")):
        assert not any(isinstance(one, SignatureBlock) for one in offer_document(other, ENGLISH).blocks)


@pytest.mark.parametrize(
    ("name", "event", "outcome"),
    [
        ("branch-shop", "A server fails", WORK_STOPS),
        ("branch-shop", "Fire or theft", NOT_COVERED),
        ("branch-office", "A server fails", WORK_CONTINUES),
        ("branch-office", "Fire or theft", WORK_STOPS),
        ("two-sites", "A whole site fails", WORK_CONTINUES),
        ("san-reuse", "A drive fails", None),
        ("fleet", "A server fails (Headquarters)", WORK_CONTINUES),
    ],
)
def test_what_it_survives(name: str, event: str, outcome: Text | None) -> None:
    assert {one.event.render(ENGLISH): one.outcome for one in failure_scenarios(example(name))}.get(event) == outcome


def test_a_gap_names_its_remedy_until_it_is_set_aside() -> None:
    offer = binding()
    remedy = next(one for one in offer.remedies if one.key == "offsite")
    first, second, *_ = pages(offer)
    assert "backups are lost. Option A: about" in first
    assert f"A {remedy.title.render(ENGLISH)}" in second
    aside = [{"warning": warning_key(one), "reason": "Copied by hand"} for one in remedy.mends]
    first, *rest = pages(binding(set_aside=aside))
    assert "backups are lost. Ransomware" in first
    assert "Reason: Copied by hand" in " ".join(rest)


def test_warnings_are_no_boxes_and_their_sources_are_in_the_annex() -> None:
    offer = example("branch-shop")
    source = next(one.source for one in offer.findings if one.rule == "backup.copies")
    blocks = offer_document(offer, ENGLISH, edition="offer").blocks
    assert not any(isinstance(one, NoteBlock) for one in blocks)
    assert source not in repr(blocks)
    assert source in repr(offer_document(offer, ENGLISH, edition="annex").blocks)


def test_the_partner_words_the_paragraph_on_free_software() -> None:
    offer, own = example("branch-shop"), Brand(texts={("en", "software"): BrandFile("own", b"No strings.")})
    assert "Benefits of free software Proxmox is free" in " ".join(pages(offer))
    assert "Benefits of free software No strings." in " ".join(pages(offer, brand=own))
