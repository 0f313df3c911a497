"""Countries and currencies are searched by name and stored by code."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QListView

from tests.support.documents import sample
from tests.support.ui.at_offer import click_tab
from tests.support.ui.offer_totals import open_totals
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.offer.defaults import vat_countries
from wizard.persistence.languages import language
from wizard.project.answers import with_answer
from wizard.ui.text import i18n
from wizard.ui.text.countries import country_names, currency_codes
from wizard.ui.widgets.fields.search import SearchField

OpenWindow = Callable[..., Person]


def search_field(person: Person, path: str) -> SearchField:
    field = person.field(path)
    assert isinstance(field, SearchField)
    return field


def leave_field(person: Person) -> None:
    """Press Tab, sending it to the open popup if there is one, as a popup receives all keys first."""
    QTest.keyClick(QApplication.activePopupWidget() or person.focus(), Qt.Key.Key_Tab)
    person.rest()


@pytest.fixture
def german(open_window: OpenWindow) -> Person:
    person = open_window()
    person.session.set_language("de")
    person.rest()
    return person


@pytest.mark.slow
def test_a_country_is_completed_from_part_of_its_name(german: Person) -> None:
    field = search_field(german, "customer.country")
    field.edit.setFocus()
    german.write("schw")
    popup = field.combo.search_completer.popup()
    assert isinstance(popup, QListView)
    assert popup.isVisible()
    names = [popup.model().index(row, 0).data() for row in range(popup.model().rowCount())]
    assert names == ["Schweden", "Schweiz"]
    # No error is shown and nothing is guessed during typing: “SC” is the code of the Seychelles.
    assert not field.combo.property("invalid")
    assert german.session.project.customer.country is None
    german.write("ei")
    assert not popup.isVisible()
    assert field.edit.text() == "Schweiz"
    assert german.session.project.customer.country == "CH"
    # Deleted letters are not completed again.
    german.press("Backspace")
    assert field.edit.text() == "Schwei"
    german.press("Tab")
    assert field.edit.text() == "Schweiz"
    german.press("Ctrl+Z")
    assert german.session.project.customer.country is None
    assert field.edit.text() == ""


@pytest.mark.slow
def test_a_country_is_chosen_from_the_completer_popup(german: Person) -> None:
    field = search_field(german, "customer.country")
    field.edit.setFocus()
    german.write("land")
    popup = field.combo.search_completer.popup()
    names = [popup.model().index(row, 0).data() for row in range(popup.model().rowCount())]
    row = names.index("Finnland")
    for _ in range(row + 1):
        QTest.keyClick(popup, Qt.Key.Key_Down)
    QTest.keyClick(popup, Qt.Key.Key_Return)
    german.rest()
    assert german.session.project.customer.country == "FI"
    assert field.edit.text() == "Finnland"
    assert not german.session.rejected_inputs


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "code", "words"), [("AT", "AT", "Austria"), ("de", "DE", "Germany"), ("zz", "ZZ", "ZZ")]
)
def test_a_country_code_is_accepted(open_window: OpenWindow, typed: str, code: str, words: str) -> None:
    person = open_window()
    person.fill("customer.country", typed)
    leave_field(person)
    assert person.session.project.customer.country == code
    assert person.line("customer.country").text() == words


@pytest.mark.slow
def test_ambiguous_input_is_reported_on_leaving_the_field(open_window: OpenWindow) -> None:
    person = open_window()
    person.fill("customer.country", "UK")
    leave_field(person)
    assert person.session.project.customer.country is None
    assert "“UK” could be Ukraine" in person.words()
    assert search_field(person, "customer.country").combo.property("invalid")


@pytest.mark.slow
def test_opening_a_project_preserves_its_country_and_currency_codes(open_window: OpenWindow) -> None:
    person = open_window()
    project = with_answer(with_answer(sample.project(), "customer.country", "QQ"), "budget.currency", "USD")
    person.session.open(project, None)
    person.rest()
    assert person.line("customer.country").text() == "QQ"
    person.go(StepId.BUDGET)
    assert person.line("budget.currency").text() == "USD"
    person.go(StepId.OFFER)
    assert person.session.project == project
    assert not person.session.dirty


@pytest.mark.slow
def test_countries_with_a_known_vat_rate_are_listed_first(german: Person) -> None:
    combo = search_field(german, "customer.country").combo
    names = [combo.itemText(row) for row in range(combo.count())]
    known_count = len(vat_countries())
    assert names[:3] == ["Belgien", "Dänemark", "Deutschland"]
    assert names.index("Österreich") < known_count < names.index("Norwegen")
    combo.setFocus()
    german.press("Down")
    assert german.session.project.customer.country == "BE"


@pytest.mark.slow
def test_a_country_without_a_known_vat_rate_needs_an_explicit_one(person: Person) -> None:
    person.fill("customer.country", "Norway")
    person.wait()
    assert "Customer, Country: no tax rate is known for NO" in person.words()
    click_tab(person, "prices")
    person.fill("offer.vat_percent", "25")
    person.wait()
    open_totals(person)
    assert "VAT 25 % (NO)" in person.words()


def test_country_names_are_translated() -> None:
    for code, name in (("en", "Czechia"), ("de", "Tschechien")):
        i18n.set_language(language(code))
        known, others = country_names(vat_countries())
        assert known["CZ"] == name
        assert len(known) == len(vat_countries())
        assert len(others) > 200
    english = set()
    i18n.set_language(language("en"))
    for group in country_names():
        english |= set(group.values())
    translated = {message for message in language("de").messages if message in english}
    assert len(translated) > 140


def test_currency_codes_are_derived_from_countries() -> None:
    assert currency_codes(("DE", "AT", "CH", "LI", "CZ")) == ("EUR", "CHF", "CZK")
