"""“+ Add item” finds the rows of price lists and saved articles, from the keyboard alone."""

from dataclasses import replace

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.prices.article_lists import ARTICLES, catalogue_with, write_list
from tests.support.ui.fakes import Answers
from tests.support.ui.offer_page import items_tab, show_offer_page
from tests.support.ui.prices_tool import open_prices_tool
from wizard.app import build_services
from wizard.persistence.catalogues import catalogue_of, write_catalogue
from wizard.persistence.home import settings_path
from wizard.persistence.settings import Settings, write_settings
from wizard.prices.catalogue.service import CatalogueService

pytestmark = pytest.mark.slow


def open_menu(person):
    """The button would run the menu's own event loop, which a test cannot leave."""
    tab = items_tab(person)
    tab.add_menu.popup(tab.add_button.mapToGlobal(QPoint(0, 0)))
    person.rest()
    return tab.add_menu


def press(person, *keys):
    """Send keys as the window system does: to the open menu's focused widget."""
    for key in keys:
        menu = QApplication.activePopupWidget()
        QTest.keyClick(menu.focusWidget() or menu, key)
        person.rest()


def shown_hits(menu):
    return [hit.number for hit in menu.search.table.records.all_records()]


def test_a_row_is_found_added_saved_and_removed_again(open_window, tmp_path):
    path = tmp_path / "own.json"
    write_catalogue(catalogue_with(write_list(tmp_path)), path)
    write_settings(Settings(catalogue=str(path)))
    person = open_window(replace(build_services(), today=lambda: DAY))
    show_offer_page(person, deal_of(5).project)
    person.session.set_shows_costs(False)

    menu = open_menu(person)
    search = menu.search
    assert menu.focusWidget() is search.field
    assert all(widget.accessibleName() for widget in (search.field, search.table))
    press(person, "x", Qt.Key.Key_Backspace, Qt.Key.Key_Down)
    assert menu.activeAction() is menu.propose_action
    press(person, *"forti")
    assert shown_hits(menu) == ["FG-120G", "FG-120G-UTP", "FG-120G"]
    assert not menu.propose_action.isVisible()
    assert menu.rect().contains(search.geometry())
    assert search.table.isColumnHidden(3)
    assert "distributor" not in search.summary.text()
    press(person, Qt.Key.Key_Down, Qt.Key.Key_Delete, Qt.Key.Key_Return)
    person.wait()
    assert not menu.isVisible()
    assert items_tab(person).current_row().line.unit_net == 1713.5

    person.click(items_tab(person).keep_button)
    person.wait()
    menu = open_menu(person)
    press(person, *"threat", Qt.Key.Key_Delete)
    assert shown_hits(menu) == ["FG-120G-UTP"] * 2
    assert len(catalogue_of(path).articles) == 1
    press(person, Qt.Key.Key_Tab, Qt.Key.Key_Delete)
    person.wait()
    assert not catalogue_of(path).articles
    assert len(person.session.project.offer.positions) == 1


def test_a_list_without_parts_can_be_used(open_window, tmp_path):
    person = open_window(replace(build_services(), today=lambda: DAY), Answers(listing=write_list(tmp_path)))
    tool = open_prices_tool(person)
    person.click(person.found(QPushButton, "choose-list"))
    person.settle(tool)
    assert "5 articles can be searched" in person.words(tool)
    person.click(tool.price_list.use_button)
    person.settle(tool)
    (mapping,) = CatalogueService().read_active()[0].price_lists
    assert mapping.rows
    assert mapping.rows not in settings_path().read_text(encoding="utf-8")


def test_a_picked_licence_replaces_the_estimate_and_leaves_the_servers(open_window, tmp_path):
    path = tmp_path / "own.json"
    row = "4720007;Microsoft;DC-16;Windows Server 2025 Datacenter 16 Core ROK;Neu;4590,00;12"
    write_catalogue(catalogue_with(write_list(tmp_path, (*ARTICLES, row))), path)
    write_settings(Settings(catalogue=str(path)))
    person = open_window(replace(build_services(), today=lambda: DAY))
    show_offer_page(person, deal_of(80, workload__groups__0__software=["windows-server"]).project)
    hardware = person.session.assessment.chosen.configuration

    open_menu(person)
    press(person, *"datacenter", Qt.Key.Key_Return)
    person.wait()
    design = person.session.assessment.chosen
    assert [line.purchase_net for line in design.bill if line.group == "licences"] == [4590]
    assert design.configuration == hardware
    assert not person.session.project.offer.positions
    assert [licence.cores for licence in catalogue_of(path).licences] == [16]


def test_an_unclear_row_is_added_only_with_its_billing(open_window, tmp_path):
    path = tmp_path / "list.csv"
    lines = ("SKU;Description;Selling price", "M-1;Managed monitoring, monthly;39", "V-1;Backup suite, 1 year;900")
    path.write_text("\n".join(lines), encoding="utf-8")
    write_catalogue(catalogue_with(path), tmp_path / "own.json")
    write_settings(Settings(catalogue=str(tmp_path / "own.json")))
    person = open_window(replace(build_services(), today=lambda: DAY))
    show_offer_page(person, deal_of(5).project)
    open_menu(person)
    press(person, *"monit", Qt.Key.Key_Return)
    person.wait()
    assert "Billed monthly, net" in person.words()
    search = open_menu(person).search
    press(person, *"suite", Qt.Key.Key_Return)
    assert search.question.label.text() == "This row says “1 year”. How often is its price charged?"
    assert len(person.session.project.offer.positions) == 1
    press(person, Qt.Key.Key_Return, Qt.Key.Key_Tab, Qt.Key.Key_Tab, Qt.Key.Key_Tab, Qt.Key.Key_Return)
    assert [item.per for item in person.session.project.offer.positions] == ["month", "year"]
