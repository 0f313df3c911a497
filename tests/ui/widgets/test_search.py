"""Countries and currencies: found by their names, kept by their codes."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QListView

from tests.documents import sample
from tests.ui.at_offer import tab
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.flow.offers import vat_countries
from wizard.flow.project.answers import with_answer
from wizard.persistence.languages import language
from wizard.ui.text import i18n
from wizard.ui.text.countries import country_names, currency_codes
from wizard.ui.widgets.fields.search import SearchField

OpenWindow = Callable[..., Person]


def search(person: Person, path: str) -> SearchField:
    field = person.field(path)
    assert isinstance(field, SearchField)
    return field


def leave(person: Person) -> None:
    """Press Tab: an open list gets every key first."""
    QTest.keyClick(QApplication.activePopupWidget() or person.focus(), Qt.Key.Key_Tab)
    person.rest()


@pytest.fixture
def german(open_window: OpenWindow) -> Person:
    made = open_window()
    made.session.set_language("de")
    made.rest()
    return made


def test_a_country_is_found_by_the_letters_of_its_name(german: Person) -> None:
    field = search(german, "customer.country")
    field.edit.setFocus()
    german.write("schw")
    found = field.combo.search_completer.popup()
    assert isinstance(found, QListView)
    assert found.isVisible()
    names = [found.model().index(row, 0).data() for row in range(found.model().rowCount())]
    assert names == ["Schweden", "Schweiz"]
    # Nobody is told off while still typing, and nothing is guessed: “SC” are the Seychelles.
    assert not field.combo.property("invalid")
    assert german.session.project.customer.country is None
    german.write("ei")
    assert not found.isVisible()
    assert field.edit.text() == "Schweiz"
    assert german.session.project.customer.country == "CH"
    # Who deletes does not get the letters back.
    german.press("Backspace")
    assert field.edit.text() == "Schwei"
    german.press("Tab")
    assert field.edit.text() == "Schweiz"
    german.press("Ctrl+Z")
    assert german.session.project.customer.country is None
    assert field.edit.text() == ""


def test_a_name_is_chosen_from_what_was_found(german: Person) -> None:
    field = search(german, "customer.country")
    field.edit.setFocus()
    german.write("land")
    found = field.combo.search_completer.popup()
    names = [found.model().index(row, 0).data() for row in range(found.model().rowCount())]
    row = names.index("Finnland")
    for _ in range(row + 1):
        QTest.keyClick(found, Qt.Key.Key_Down)
    QTest.keyClick(found, Qt.Key.Key_Return)
    german.rest()
    assert german.session.project.customer.country == "FI"
    assert field.edit.text() == "Finnland"
    assert not german.session.drafts


@pytest.mark.parametrize(
    ("typed", "code", "words"), [("AT", "AT", "Austria"), ("de", "DE", "Germany"), ("zz", "ZZ", "ZZ")]
)
def test_a_code_is_an_answer_too(open_window: OpenWindow, typed: str, code: str, words: str) -> None:
    person = open_window()
    person.fill("customer.country", typed)
    leave(person)
    assert person.session.project.customer.country == code
    assert person.line("customer.country").text() == words


def test_what_could_be_several_is_said_when_the_field_is_left(open_window: OpenWindow) -> None:
    person = open_window()
    person.fill("customer.country", "UK")
    leave(person)
    assert person.session.project.customer.country is None
    assert "“UK” could be Ukraine" in person.words()
    assert search(person, "customer.country").combo.property("invalid")


def test_a_project_opens_with_the_codes_that_it_has(open_window: OpenWindow) -> None:
    person = open_window()
    project = with_answer(with_answer(sample.project(), "customer.country", "QQ"), "budget.currency", "USD")
    person.session.open(project, None)
    person.rest()
    assert person.line("customer.country").text() == "QQ"
    person.go(StepId.BUDGET)
    assert person.line("budget.currency").text() == "USD"
    person.go(StepId.CUSTOMER)
    assert person.session.project == project
    assert not person.session.dirty


def test_those_with_a_known_rate_come_first(german: Person) -> None:
    combo = search(german, "customer.country").combo
    names = [combo.itemText(row) for row in range(combo.count())]
    known = len(vat_countries())
    assert names[:3] == ["Belgien", "Dänemark", "Deutschland"]
    assert names.index("Österreich") < known < names.index("Norwegen")
    combo.setFocus()
    german.press("Down")
    assert german.session.project.customer.country == "BE"


def test_a_country_without_a_known_rate_needs_one_to_be_said(person: Person) -> None:
    tab(person, "terms")
    person.fill("customer.country", "Norway")
    person.wait()
    assert "Customer, Country: no VAT rate is known for NO" in person.words()
    person.fill("offer.vat_percent", "25")
    person.wait()
    tab(person, "bill")
    assert "VAT 25 % (NO)" in person.words()


def test_names_are_those_of_the_language() -> None:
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
    german = {one for one in language("de").messages if one in english}
    assert len(german) > 140


def test_currencies_are_those_of_the_countries() -> None:
    assert currency_codes(("DE", "AT", "CH", "LI", "CZ")) == ("EUR", "CHF", "CZK")
