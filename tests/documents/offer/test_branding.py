"""Partner branding: its style and texts appear in the PDF, and errors in them are reported clearly."""

import io
from dataclasses import replace
from pathlib import Path

import pikepdf
import pytest
from PIL import Image

from tests.support.documents import sample
from tests.support.documents.once import pdf
from tests.support.documents.reading import pdf_text
from wizard.assets import AssetKind, asset_folder
from wizard.documents.offer.branding import BrandError, check_brand
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.templating import render_template
from wizard.model.inputs.brand import Brand, BrandFile
from wizard.model.values.text import ENGLISH
from wizard.persistence.brands import read_brand
from wizard.persistence.faults import FileFault
from wizard.persistence.languages import language

FONTS = asset_folder(AssetKind.RESOURCES) / "fonts"


def brand_with_letter(template: str) -> Brand:
    return Brand(texts={("en", "letter"): BrandFile("letter.txt", template.encode())})


def logo_file(image_format: str = "PNG", size: tuple[int, int] = (300, 80), mode: str = "RGBA") -> BrandFile:
    target = io.BytesIO()
    Image.new(mode, size, (200, 30, 30, 128)[: len(mode)]).save(target, image_format)
    return BrandFile("logo.png", target.getvalue())


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_the_example_fills_letter_and_terms(code: str) -> None:
    brand = read_brand(asset_folder(AssetKind.TEMPLATES) / "brand")
    text = pdf_text(pdf(sample.offer(), language(code), brand=brand, edition="complete"))
    assert {"en": "Thank you for your enquiry", "de": "vielen Dank für Ihre Anfrage"}[code] in text
    assert {"en": "Payable within 30 days", "de": "Zahlbar innerhalb von 30 Tagen"}[code] in text
    assert "Example Systems Ltd" in text
    assert language(code).money(sample.offer().total_net) in text


@pytest.mark.slow
def test_colours_logo_and_fonts_are_in_the_file() -> None:
    brand = Brand(
        accent="#7A1F5C",
        logo=logo_file(),
        regular=BrandFile("Company.ttf", (FONTS / "Inter-Medium.ttf").read_bytes()),
        semibold=BrandFile("Company-Bold.ttf", (FONTS / "Inter-Bold.ttf").read_bytes()),
    )
    with pikepdf.open(io.BytesIO(pdf(sample.offer(), ENGLISH, brand=brand, edition="complete"))) as file:
        names = {
            str(obj["/BaseFont"])
            for obj in file.objects
            if isinstance(obj, pikepdf.Dictionary) and obj.get("/Type") == "/Font"
        }
        assert any("Inter-Bold" in name for name in names)
        assert len(file.pages[0].get_images()) == 1
        assert ".478431 .121569 .360784 rg" in file.pages[0].Contents.read_bytes().decode("latin-1")


@pytest.mark.slow
def test_without_a_branding_nothing_changes() -> None:
    assert pdf(sample.offer(), ENGLISH, brand=Brand(), edition="complete") == pdf(
        sample.offer(), ENGLISH, edition="complete"
    )


@pytest.mark.slow
def test_bid_omits_the_partner_terms() -> None:
    brand = read_brand(asset_folder(AssetKind.TEMPLATES) / "brand")
    text = pdf_text(pdf(replace(sample.offer(), mode="tender"), ENGLISH, brand=brand, edition="complete"))
    assert "Payable within 30 days" not in text


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("Dear {{ custmer }}", "letter.txt:1: 'custmer' is undefined"),
        ("one\n\n{% if contact %}", "letter.txt:3: .*[Uu]nexpected end"),
        ("{{ contact.__class__.__mro__ }}", "letter.txt:1: .*unsafe|letter.txt:1: .*undefined"),
        ("{{ ''.__class__.__base__.__subclasses__() }}", "letter.txt"),
        ("{% for a in range(9) %}{% endfor %}", "letter.txt:1: 'range' is undefined"),
        ("{% include '/etc/passwd' %}", "letter.txt:1: .*loader"),
        ("{{ contact|nosuch }}", "letter.txt:1: .*nosuch"),
        ("{{ title * 10000000 }}", "letter.txt|longer than"),
        ("\n\n{{ 1 // 0 }}", "letter.txt:3: .*zero"),
        ("{{ 9**9**9**9 }}", "not allowed in a text"),
        ("fine\n{{ nobody }}\nfine", "letter.txt:2: 'nobody' is undefined"),
    ],
)
def test_invalid_template_is_reported(words: str, said: str) -> None:
    with pytest.raises(BrandError, match=said):
        pdf(sample.offer(), ENGLISH, brand=brand_with_letter(words), edition="complete")


def test_binary_template_is_rejected() -> None:
    brand = Brand(texts={("en", "letter"): BrandFile("letter.txt", logo_file().content)})
    with pytest.raises(BrandError, match="not UTF-8"):
        pdf(sample.offer(), ENGLISH, brand=brand, edition="complete")


@pytest.mark.slow
@pytest.mark.parametrize("name", sample.HOSTILE.values(), ids=sample.HOSTILE)
def test_hostile_name_is_treated_as_plain_text(name: str) -> None:
    assert "Dear" in pdf_text(
        pdf(sample.offer(name), ENGLISH, brand=brand_with_letter("Dear {{ customer }} {{ title }}"), edition="complete")
    )


@pytest.mark.parametrize(
    ("brand", "said"),
    [
        (Brand(accent="#EEDD00"), "too light"),
        (Brand(logo=BrandFile("logo.png", b"no picture")), "logo.png: is not a PNG"),
        (Brand(logo=logo_file(size=(5000, 5))), "larger than 4,000 pixels"),
        (
            Brand(regular=BrandFile("a.ttf", b"x"), semibold=BrandFile("b.ttf", b"x")),
            "a.ttf: is not an embeddable TrueType",
        ),
        (
            Brand(
                regular=BrandFile("a.ttf", (FONTS / "NotoEmoji-Regular.ttf").read_bytes()),
                semibold=BrandFile("b.ttf", b"x"),
            ),
            "a.ttf: the font is missing",
        ),
    ],
)
def test_invalid_colour_logo_or_font_is_reported(brand: Brand, said: str) -> None:
    with pytest.raises(BrandError, match=said):
        pdf(sample.offer(), ENGLISH, brand=brand, edition="complete")


@pytest.mark.parametrize(
    ("toml", "said"),
    [
        ("accent = 'green'", "accent"),
        ("colour = '#112233'", "colour"),
        ("accent = ", "is not valid TOML"),
        ("logo = '../secret.png'", "logo: .* not in the branding folder"),
        ("logo = 'missing.png'", "missing.png"),
        ("[texts.fr]\nletter = 'a.txt'", "texts.fr"),
        ("[texts.en]\nlettr = 'a.txt'", "lettr"),
        ("[fonts]\nregular = 'a.ttf'", "semibold"),
    ],
)
def test_invalid_brand_toml_is_reported(toml: str, said: str, tmp_path: Path) -> None:
    (tmp_path / "brand.toml").write_text(toml, encoding="utf-8")
    with pytest.raises(FileFault, match=said):
        read_brand(tmp_path)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_a_branding_opens_as_windows_editors_save_it(encoding: str, tmp_path: Path) -> None:
    (tmp_path / "brand.toml").write_text("[texts.de]\nletter = 'grüße.txt'", encoding=encoding)
    (tmp_path / "grüße.txt").write_text("Schöne Grüße", encoding=encoding)
    brand = read_brand(tmp_path)
    assert brand.words("de") == ("Schöne Grüße",)
    assert render_template(brand.texts["de", "letter"], {}) == "Schöne Grüße"


def test_a_binary_brand_toml_is_reported(tmp_path: Path) -> None:
    (tmp_path / "brand.toml").write_bytes(logo_file().content)
    with pytest.raises(FileFault, match="is not UTF-8 text"):
        read_brand(tmp_path)


def test_every_problem_is_reported_with_its_field_and_line() -> None:
    brand = Brand(
        accent="#FFEE00",
        ink="#AAAAAA",
        logo=BrandFile("logo.png", b"no picture"),
        regular=BrandFile("a.ttf", (FONTS / "Inter-Medium.ttf").read_bytes()),
        texts={
            ("en", "letter"): BrandFile("letter.en.txt", b"one\n{{ two }}"),
            ("de", "terms"): BrandFile("t", b"{% x %}"),
        },
    )
    sources = [offer_source(sample.offer(), language(code)) for code in ("de", "en")]
    problem_lines = {problem.place: problem.line for problem in check_brand(brand, sources)}
    assert problem_lines == {"accent": None, "ink": None, "logo": None, "fonts": None, "en.letter": 2, "de.terms": 1}
    assert list(check_brand(read_brand(asset_folder(AssetKind.TEMPLATES) / "brand"), sources)) == []


@pytest.mark.slow
def test_brand_text_colours_are_used() -> None:
    with pikepdf.open(
        io.BytesIO(pdf(sample.offer(), ENGLISH, brand=Brand(ink="#102030", quiet="#405060"), edition="complete"))
    ) as file:
        drawn = b"".join(page.Contents.read_bytes() for page in file.pages)
    assert b".062745 .12549 .188235 rg" in drawn
    assert b".25098 .313725 .376471 rg" in drawn
