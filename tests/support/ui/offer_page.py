"""Operate the offer page of any project. Rows are counted among the items, with every server open."""

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QLineEdit

from tests.support.ui.at_offer import click_tab, current_offer_page
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Project
from wizard.offer.editing.grid import GridRow
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS
from wizard.ui.offer.items.tab import PricesTab


def show_offer_page(person: Person, project: Project) -> None:
    person.session.open(project, None)
    person.wait()
    person.go(StepId.OFFER)
    click_tab(person, "prices")
    person.wait()


def items_tab(person: Person) -> PricesTab:
    return current_offer_page(person).tabs["prices"]


def item_cells(person: Person, key: str) -> list[QModelIndex]:
    """Open all servers, and return the cell of each item in a column."""
    tab = items_tab(person)
    for server in tab.model.top_rows:
        if server.parts and server.key not in tab.model.open_keys:
            tab.grid.reveal(server.parts[0].key)
    rows = enumerate(tab.model.shown_rows())
    return [
        tab.model.index(number, COLUMN_NUMBERS[key])
        for number, row in rows
        if isinstance(row, GridRow) and not row.parts
    ]


def cell_text(person: Person, row: int, key: str) -> str:
    return str(item_cells(person, key)[row].data())


def select_item(person: Person, row: int, key: str = "text") -> None:
    index = item_cells(person, key)[row]
    if items_tab(person).grid.isColumnHidden(index.column()):
        items_tab(person).columns_switch.setChecked(True)
    items_tab(person).grid.setCurrentIndex(index)
    items_tab(person).grid.setFocus()


def edit_cell(person: Person, row: int, key: str, text: str) -> None:
    """Go to a cell, press F2, and type."""
    select_item(person, row, key)
    person.press("F2")
    assert isinstance(person.focus(), QLineEdit)
    person.press("Ctrl+A")
    person.write(text)
    person.press("Return")
    person.wait()


def choose_action(person: Person, row: int, text: str) -> None:
    """Click an entry of an item's menu."""
    select_item(person, row)
    menu = items_tab(person).edit_menu
    menu.popup(items_tab(person).edit_button.pos())
    action = next(action for action in menu.actions() if action.text().startswith(text))
    QTest.mouseClick(menu, Qt.MouseButton.LeftButton, pos=menu.actionGeometry(action).center())
    person.wait()


def add_item(person: Person, choice: str) -> None:
    next(action for action in items_tab(person).add_menu.actions() if action.data() == choice).trigger()
    person.wait()


def total_text(person: Person) -> str:
    """Return the net total of the Prices tab."""
    return items_tab(person).totals.findChild(QLabel, "offer-total-net").text()
