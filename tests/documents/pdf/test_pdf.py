"""The PDF has the offer's figures, preserves names and does not depend on the creation date."""

import io
import unicodedata

import pikepdf
import pytest

from tests.support.documents import sample
from tests.support.documents.once import pdf
from tests.support.documents.reading import pdf_text, screen_reader_lines
from wizard.documents.offer.document import offer_document
from wizard.documents.pdf.document import pdf as uncached_pdf
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language

CODES = ("en", "de")


def formatted_amounts(offer: Offer, code: str) -> list[str]:
    sums = [offer.once_net, offer.per_year_net, offer.total_net, offer.vat.vat, offer.vat.gross]
    sums += [group.once_net or group.per_year_net for group in offer.groups]
    sums += [line.net for group in offer.groups for line in group.lines]
    return [language(code).money(amount) for amount in sums]


@pytest.mark.parametrize("code", CODES)
def test_every_total_and_line_amount_is_printed(code: str) -> None:
    offer = sample.offer(language=code)
    text = pdf_text(pdf(offer, language(code), edition="complete"))
    assert [amount for amount in formatted_amounts(offer, code) if amount not in text] == []


@pytest.mark.slow
@pytest.mark.parametrize("code", CODES)
def test_the_same_offer_gives_the_same_bytes(code: str) -> None:
    assert uncached_pdf(sample.offer(), language(code), edition="complete") == pdf(
        sample.offer(), language(code), edition="complete"
    )


@pytest.mark.slow
@pytest.mark.parametrize("key", [key for key in sample.HOSTILE if key not in ("long", "words", "control")])
def test_hostile_name_is_printed_intact(key: str) -> None:
    name = sample.HOSTILE[key]
    text = unicodedata.normalize(
        "NFKC", " ".join(screen_reader_lines(pdf(sample.offer(name), ENGLISH, edition="complete")))
    )
    expected = unicodedata.normalize("NFKC", name).replace("\u200d", "")
    actual = text.replace("\u200d", "")
    assert " ".join(expected.split()) in actual


@pytest.mark.slow
@pytest.mark.parametrize("key", ["long", "words", "control"])
def test_overlong_name_is_truncated_without_breaking_the_layout(key: str) -> None:
    content = pdf(sample.offer(sample.HOSTILE[key], groups=60), ENGLISH, edition="complete")
    text = pdf_text(content)
    assert "155,837.04" in text
    if key != "control":
        assert "..." in text  # the ellipsis, normalised
    with pikepdf.open(io.BytesIO(content)) as file:
        assert len(file.pages) < 25


@pytest.mark.slow
@pytest.mark.parametrize("key", [None, "emoji", "hebrew", "arabic"])
def test_every_font_is_embedded(key: str | None) -> None:
    offer = sample.offer() if key is None else sample.offer(sample.HOSTILE[key])
    with pikepdf.open(io.BytesIO(pdf(offer, ENGLISH, edition="complete"))) as file:
        fonts = [obj for obj in file.objects if isinstance(obj, pikepdf.Dictionary) and obj.get("/Type") == "/Font"]
        names = {str(font["/BaseFont"]) for font in fonts}
        assert [str(font["/BaseFont"]) for font in fonts if "/FontFile2" not in font["/FontDescriptor"]] == []
        assert not any("Helvetica" in name for name in names)


def test_pdf_has_title_language_and_outline() -> None:
    with pikepdf.open(io.BytesIO(pdf(sample.offer(), language("de"), edition="complete"))) as file:
        assert str(file.docinfo["/Title"]) == "Richtpreisangebot AN-2026-001 Rev. A, Entwurf: VMware replacement 2027"
        assert str(file.Root.Lang) == "de"
        with file.open_outline() as outline:
            assert [item.title.split(maxsplit=1)[1] for item in outline.root][1:3] == [
                "Komponenten und Leistungen",
                "Auslegung",
            ]


@pytest.mark.slow
def test_every_page_has_number_and_fingerprint() -> None:
    import pypdfium2

    document = pypdfium2.PdfDocument(pdf(sample.offer(), ENGLISH, edition="complete"))
    count = len(document)
    for number, page in enumerate(document, start=1):
        text = page.get_textpage().get_text_range()
        assert f"Page {number} of {count}" in text
        assert "AN-2026-001" in text
        assert "7f3a90c1d4e25b66" in text
    document.close()


@pytest.mark.slow
@pytest.mark.parametrize(
    "design", [sample.stretch_design(), sample.fleet(), sample.fleet(50), sample.design(50), sample.design(1)]
)
def test_every_shape_of_design_is_drawn(design) -> None:  # type: ignore[no-untyped-def]
    assert len(pdf(sample.offer(chosen=design), ENGLISH, edition="complete")) > 10_000


@pytest.mark.slow
def test_forty_groups_are_listed_and_the_rest_is_summed_up() -> None:
    text = pdf_text(pdf(sample.offer(groups=43), ENGLISH, edition="complete"))
    assert "Application servers 40" in text
    assert "Application servers 41" not in text
    assert "and 3 more groups, combined" in text


@pytest.mark.slow
def test_the_customer_sees_nothing_internal() -> None:
    text = pdf_text(pdf(sample.offer(), ENGLISH, edition="complete"))
    for word in ("SecretDistributor", "Candidates", "4,242", "Internal", "Confidence"):
        assert word not in text
    internal = pdf_text(pdf(sample.offer(view="internal"), ENGLISH, edition="complete"))
    for word in ("SecretDistributor", "Candidates", "4,242", "Internal", "Confidence"):
        assert word in internal
    assert "SecretDistributor" not in repr(offer_document(sample.offer(), ENGLISH))
