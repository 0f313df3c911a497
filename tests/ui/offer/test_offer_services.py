"""Services are proposed with one click, at a day rate that is remembered."""

from __future__ import annotations

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QPushButton

from tests.support.ui.at_offer import open_documents
from tests.support.ui.offer_page import add_item, items_tab
from tests.support.ui.offer_totals import edit_cell
from tests.support.ui.person import Person
from wizard.choices.configurator.keeping import pricer_of
from wizard.model.inputs.answers import with_answer
from wizard.model.results.change_pricing import Change
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import add_position
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS

pytestmark = pytest.mark.slow


def rates(person: Person) -> set[int]:
    return {position.unit_net for position in person.session.project.offer.positions}


def test_services_are_one_undo_step_and_the_rate_is_remembered(person: Person) -> None:
    original = person.session.project
    tab = items_tab(person)
    heading = tab.model.rowCount() - 1
    price = COLUMN_NUMBERS["unit_net"]
    tab.grid.setCurrentIndex(tab.model.index(heading, price))
    assert not tab.grid.currentIndex().data()
    QTest.keyClick(tab.grid, Qt.Key.Key_Space)
    person.wait()
    assert rates(person) == {1250}
    tab.add_menu.propose_action.trigger()
    person.wait()
    assert len(person.session.project.offer.positions) == 5
    edit_cell(person, tab.grid, heading, price, "990")
    assert rates(person) == {990}
    person.session.undo()
    person.session.undo()
    person.wait()
    assert (person.session.project, tab.model.index(heading, price).data()) == (original, "")
    items_tab(person).add_menu.propose_action.trigger()
    person.wait()
    assert rates(person) == {990}


def test_a_service_text_is_edited_confirmed_and_saved_as_the_standard(person: Person) -> None:
    tab = items_tab(person)
    tab.add_menu.propose_action.trigger()
    person.wait()
    tab.grid.setCurrentIndex(tab.model.index(tab.model.rowCount() - 1, 0))
    person.click(person.found(QPushButton, "position-details"))
    texts = tab.details.service_texts
    editor = texts.editors["you_do"]
    assert editor.edit.toPlainText().startswith("Sie stellen den Raum.")
    editor.edit.setPlainText("You provide the laptops.")
    person.wait()
    person.session.apply_change(with_answer(person.session.project, "customer.language", "en"), editor.name)
    person.wait()
    assert editor.note.isVisible()
    assert not texts.remember.button.isVisible()
    person.click(editor.confirm_button)
    person.wait()
    assert not editor.note.isVisible()
    person.click(texts.remember.button)
    (saved,) = person.session.services.vendor_details("en").service_texts
    assert (saved.service, saved.part, saved.text) == ("training", "you_do", "You provide the laptops.")


def test_the_example_rate_is_counted_and_reached_like_other_example_prices(person: Person) -> None:
    tab = items_tab(person)
    items = sum(row.needs_price for row in tab.model.top_rows)
    tab.add_menu.propose_action.trigger()
    person.wait()
    assert tab.examples_button.accessibleName() == f"{items + 1} example prices"
    tab.grid.setFocus()
    tab.grid.select_first_example()
    for _ in range(items):
        person.click(tab.examples_button)
    assert tab.model.has_day_rate(tab.grid.current_record())
    edit_cell(person, tab.grid, tab.grid.currentIndex().row(), COLUMN_NUMBERS["unit_net"], "1250")
    assert tab.examples_button.accessibleName() == f"{items} example prices"
    assert open_documents(person).card.prices.summary.text().startswith("Example prices from")


def marks(person: Person) -> list[tuple[str, ...] | None]:
    return [position.services for position in person.session.project.offer.positions]


def test_advice_asks_once_what_a_custom_service_is_and_its_details_change_the_answer(person: Person) -> None:
    project = add_position(person.session.project, "Move the VMs", unit_net=9000)
    person.session.apply_change(add_position(project, "Travel expenses", unit_net=300), Text("Item added"))
    advice = open_documents(person).card.advice
    advice.form.button.click()
    person.wait()
    person.click(person.found(QPushButton, "mark-own-2"))
    person.wait()
    assert "Travel expenses" not in person.words(advice.form)
    assert person.words(advice.form).count("Move the VMs") == 1
    person.click(person.found(QPushButton, "mark-own-1-migration"))
    assert marks(person) == [("migration",), ()]
    person.session.undo()
    person.wait()
    assert marks(person) == [None, ()]

    person.click(person.found(QAbstractButton, "tab-prices"))
    tab = items_tab(person)
    tab.grid.setCurrentIndex(tab.model.index(tab.model.rowCount() - 1, 0))
    person.click(person.found(QPushButton, "position-details"))
    person.choose("offer.position.own-2.services", "Training")
    person.wait()
    assert marks(person) == [None, ("training",)]
    person.choose("offer.position.own-2.services", "Not specified")
    assert marks(person) == [None, None]


def test_an_item_is_yearly_only_after_a_yearly_row_that_the_user_chose(person: Person) -> None:
    tab = items_tab(person)
    row = next(number for number, row in enumerate(tab.model.shown_rows()) if row.key.startswith("subscriptions/"))
    tab.grid.go_to_price_of([tab.model.record(row).key])
    assert tab.current_row().line.per == "year"
    add_item(person, "lump-sum")
    added = person.session.project.offer.positions[-1]
    assert (added.group, added.per) == ("services", "once")
    tab.grid.setCurrentIndex(tab.model.index(row, COLUMN_NUMBERS["text"]))
    add_item(person, "lump-sum")
    assert person.session.project.offer.positions[-1].per == "year"
    tab.add_menu.propose_action.trigger()
    person.wait()
    add_item(person, "lump-sum")
    assert person.session.project.offer.positions[-1].per == "once"


def test_the_notice_of_a_new_design_keeps_the_rows_in_place_during_an_edit(person: Person) -> None:
    tab = items_tab(person)
    notice = tab.notices.redesign
    session = person.session
    notice.pricer.discard()
    unchanged = Change.to(session.project, "redesign", Text("Size again"))
    pricer = pricer_of(session.project, session.assessment, session.services.size, session.services.today())
    notice.pricer.prices = pricer.price(unchanged)
    notice.pricer.priced.emit(notice.pricer.prices)
    assert notice.frame.isVisible()
    # An edit discards the price, and the new assessment arrives before the next one.
    notice.pricer.discard()
    session.assessed.emit()
    assert notice.frame.isVisible()
    assert not notice.button.isEnabled()
    notice.pricer.priced.emit(None)
    assert not notice.frame.isVisible()
