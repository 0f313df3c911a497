"""Number, currency and legal wording conventions of Germany, Austria, Switzerland and the United Kingdom."""

import json
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.documents import sample
from tests.support.documents.reading import pdf_text
from wizard.documents.pdf.document import pdf
from wizard.documents.wording.formatting import Formatter
from wizard.flow.quoting import regional
from wizard.model.inputs.project import Customer
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.persistence import languages
from wizard.persistence.languages import language
from wizard.ui.text.parsers import format_exact_number


def offer_for_country(country: str) -> Offer:
    offer = sample.offer()
    customer = Customer(name="Straßenbau Groß", country=country)
    return replace(offer, project=offer.project.model_copy(update={"customer": customer}))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("code", "country", "money", "words"),
    [
        ("de", "DE", "155.837,04 EUR", ("Umsatzsteuer", "größte", "22.11.2026")),
        ("de", "AT", "155.837,04 EUR", ("% (AT)", "größte", "22.11.2026")),
        ("de", "CH", "EUR 155’837", ("MWST", "grösste", "Offertnummer", "22.11.2026")),
        ("en", "GB", "EUR 155,837", ("Quotation number", "VAT", "22 November 2026")),
        ("en", "US", "155,837.04 EUR", ("Offer number", "Sales tax", "November 22, 2026")),
    ],
)
def test_offer_follows_the_conventions_of_the_country(
    code: str, country: str, money: str, words: tuple[str, ...]
) -> None:
    offer = offer_for_country(country)
    text = pdf_text(pdf(offer, regional(offer, language(code)), edition="complete")).replace("\u00a0", " ")
    assert [phrase for phrase in (money, *words) if phrase not in text] == []
    # Regional spelling rules do not apply to names.
    assert "Straßenbau Groß" in text


def test_swiss_german_has_no_sharp_s() -> None:
    assert [message for message in language("de", "CH").messages.values() if "ß" in message] == []
    assert language("de", "LI").messages == language("de", "CH").messages


def test_currency_position_depends_on_the_country() -> None:
    assert Formatter(language("de", "CH"), "CHF").money(Decimal("1234.5")) == "CHF\u00a01’234.50"
    assert Formatter(language("de", "AT"), "EUR").money(Decimal("1234.5")) == "1.234,50\u00a0EUR"


def test_one_locale_file_adds_a_country(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    formats = {"thousands": " ", "decimal": ",", "money": "{currency} {amount}"}
    (tmp_path / "en-ZA.json").write_text(
        json.dumps({"language": formats, "here": {"Offer": "Quote"}}), encoding="utf-8"
    )
    monkeypatch.setattr(languages, "_LOCALE_FOLDER", tmp_path)
    locale = language.__wrapped__("en", "ZA")  # Bypass the cache so other tests are unaffected.
    assert Formatter(locale, "ZAR").money(Decimal("1234567.8")) == "ZAR\u00a01 234 567,80"
    assert format_exact_number(Decimal("1234567.8"), locale) == "1234567,8"
    assert Text("Offer").render(locale) == "Quote"
