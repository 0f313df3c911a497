"""The list of manufacturers on Design, used with the keyboard."""

from decimal import Decimal

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.ui.at_configurator import wait_for_prices
from tests.support.ui.person import wait_while
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import Text
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.project.manufacturer import USUAL_MANUFACTURER_SETTING
from wizard.ui.configurator.manufacturer_choice import ManufacturerChoice

pytestmark = pytest.mark.slow


def open_design(person, project):
    person.session.open(project, None)
    person.go(StepId.DESIGN)
    person.wait()
    return person.window.findChild(ManufacturerChoice)


def open_list(choice):
    QTest.keyClick(choice.list, Qt.Key.Key_Down)
    assert wait_while(lambda: any(entry.price == "…" for entry in choice.list.entries))
    return {entry.value: entry for entry in choice.list.entries}


def pick(person, choice, maker):
    view = choice.list.view()
    row = [entry.value for entry in choice.list.entries].index(maker)
    view.setCurrentIndex(view.model().index(row, 0))
    QTest.keyClick(view, Qt.Key.Key_Return)
    person.wait()


def test_the_list_prices_each_manufacturer_and_new_projects_take_the_remembered_one(person):
    session = person.session
    choice = open_design(person, deal_of(20).project)
    before = session.offer_total()
    assert not choice.pricer.prices
    assert not choice.remember_button.isVisible()
    shown = open_list(choice)["Dell"].price
    assert session.project.preferences.vendor is None
    pick(person, choice, "Dell")
    assert shown == f"+{round(session.offer_total() - before):,}"
    place = choice.list.mapTo(person.window, choice.list.rect().topLeft())
    person.click(choice.remember_button)
    assert (choice.remember_button.text(), choice.remember_button.isEnabled()) == ("✓ Saved", False)
    assert choice.list.mapTo(person.window, choice.list.rect().topLeft()) == place
    files = person.window.files
    files.save()
    files.create_project()
    assert session.project.preferences.vendor == "Dell"
    assert not session.project.can_be_sized
    assert files.create_tender_project()
    assert session.project.preferences.vendor is None


@pytest.mark.parametrize("width", [1366, 1920])
def test_the_link_does_not_push_the_list_aside(person, width):
    person.window.resize(width, 768)
    choice = open_design(person, deal_of(20).project)
    wait_for_prices(person)
    place = choice.list.mapTo(person.window, choice.list.rect().topLeft())
    choice.remember_button.show()
    person.rest()
    assert choice.list.mapTo(person.window, choice.list.rect().topLeft()) == place
    list_width = choice.list.width()
    open_list(choice)
    pick(person, choice, "Dell")
    assert choice.list.width() == list_width


def test_the_list_asks_before_it_gives_up_a_price(person):
    deal = deal_of(20, preferences__vendor="Lenovo")
    rows = grid_rows(deal.offer)
    deal.apply(enter_in_row(deal.project, rows[0].parts[0], rows, "unit_net", Decimal(4000), DAY))
    choice = open_design(person, deal.project)
    dialogs = person.window.dialogs
    dialogs.agrees = False
    choice.list.showPopup()
    pick(person, choice, "Dell")  # before the prices have arrived
    assert dialogs.confirmed[-1][1][0] == "This gives up your prices for the nodes’ chassis."
    assert (person.session.project, choice.list.currentText()) == (deal.project, "Lenovo")
    dialogs.agrees = True
    open_list(choice)
    pick(person, choice, "Dell")
    assert choice.list.currentText() == "Dell"


def test_a_manufacturer_that_cannot_be_sized_can_be_left(person):
    project = deal_of(20, preferences__cpu_vendor="Intel", preferences__standard="performance").project
    choice = open_design(person, with_answers(project, {"preferences.vendor": "Exempla"}))
    assert person.session.assessment is None
    assert choice.list.isVisible()
    choice.list.showPopup()
    pick(person, choice, None)
    entry = open_list(choice)["Supermicro"]
    assert (entry.price, entry.is_enabled) == ("no fitting model", False)
    choice.list.hidePopup()


def test_the_self_assessment_falls_back_to_any_manufacturer(person):
    session = person.session
    session.services.preferences.set(USUAL_MANUFACTURER_SETTING, "Supermicro")
    person.window.files.save()
    session.set_plain(plain=True)
    person.window.files.create_project()
    session.apply_change(with_answers(session.project, {"workload": deal_of(20).project.workload}), Text("VMs"))
    person.wait()
    assert session.project.preferences.vendor == "Supermicro"
    answers = {"preferences.cpu_vendor": "Intel", "preferences.standard": "performance"}
    session.apply_change(with_answers(session.project, answers), Text("Intel"))
    person.wait()
    assert session.project.preferences.vendor is None
    assert session.assessed_project is session.project
    assert session.assessment.chosen is not None


def test_the_list_and_reset_name_the_changes_by_hand_that_they_do_not_keep(person):
    choice = open_design(person, deal_of(30).set("platform", "dl380-g12").plus("nodes_per_site").project)
    reset = person.window.findChild(QPushButton, "release-part-servers")
    assert "and 4 nodes." in reset.accessibleDescription().replace("\xa0", " ")
    open_list(choice)
    QTest.keyClick(choice.list.view(), Qt.Key.Key_Down)
    assert choice.list.hint_label.isVisible()
    assert choice.list.hint_label.text().startswith("This cannot keep your choice of ProLiant")
    pick(person, choice, "Dell")
    (nodes,) = person.session.assessment.chosen.configuration.clusters[0].groups
    assert nodes.count == 4
    assert nodes.chassis.part.is_made_by("Dell")
