"""Keys, clicks and the wheel at tables: what is typed lands in the cell that has the focus, and stays there."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtCore import QModelIndex, QPoint, QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit, QTableView, QVBoxLayout, QWidget

from tests.documents import sample
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.flow.project.answers import with_answer
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Text
from wizard.model.units import GIB
from wizard.ui.models.offer_items import OfferItemsModel
from wizard.ui.models.records import RecordColumn
from wizard.ui.state.services import Services
from wizard.ui.state.session import Session
from wizard.ui.theme import Theme
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.scroll import ScrollPage
from wizard.ui.widgets.tables.editable_records import EditableRecordsView
from wizard.ui.widgets.tables.records import RecordsTable

OpenWindow = Callable[..., Person]
GUESTS = "workload.groups"
_NONE, _LEFT = Qt.KeyboardModifier.NoModifier, Qt.MouseButton.LeftButton
VCPU = 2


def project_of(vcpus: list[int]) -> Project:
    groups = [GuestGroup(name=f"vm{n}", vcpus=vcpu, memory=GIB, disk=GIB) for n, vcpu in enumerate(vcpus)]
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": groups}})


@pytest.fixture
def guests(open_window: OpenWindow) -> Person:
    """Ten guests; the first one has the only figure that begins with 4."""
    person = open_window()
    person.session.open(project_of([4, 2, 2, 2, 2, 2, 2, 64, 2, 2]), None)
    person.go(StepId.WORKLOAD)
    return person


def vcpus(person: Person) -> list[int]:
    return [group.vcpus for group in person.session.project.workload.groups]


def click(view: QTableView, index: QModelIndex) -> None:
    QTest.mouseClick(view.viewport(), _LEFT, _NONE, view.visualRect(index).center())


def strike(text: str) -> None:
    """Type as fast as keys come: nothing is waited for between them."""
    for letter in text:
        QTest.keyClick(QApplication.focusWidget(), letter)


def enter() -> None:
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
    # Qt takes the text with the next turn of the event loop.
    QApplication.processEvents()


@pytest.mark.parametrize("clicks", [1, 2, 3, 4])
def test_what_is_typed_replaces_the_cell_however_often_it_was_clicked(guests: Person, clicks: int) -> None:
    view = guests.table(GUESTS).view
    cell = view.model().index(7, VCPU)
    for _ in range(clicks):
        target = QApplication.focusWidget()
        if isinstance(target, QLineEdit):
            QTest.mouseClick(target, _LEFT)
        else:
            click(view, cell)
    strike("48")
    enter()
    assert vcpus(guests) == [4, 2, 2, 2, 2, 2, 2, 48, 2, 2]


@pytest.mark.parametrize("key", [Qt.Key.Key_F2, None])
def test_a_value_is_edited_as_a_whole(guests: Person, key: Qt.Key | None) -> None:
    view = guests.table(GUESTS).view
    cell = view.model().index(7, VCPU)
    click(view, cell)
    if key is None:
        QTest.mouseDClick(view.viewport(), _LEFT, _NONE, view.visualRect(cell).center())
    else:
        QTest.keyClick(view, key)
    editor = QApplication.focusWidget()
    assert isinstance(editor, QLineEdit)
    assert editor.selectedText() == "64"


def test_a_value_that_is_typed_goes_with_its_guest_while_the_rows_are_sorted(guests: Person) -> None:
    table = guests.table(GUESTS)
    click(table.view, table.model.index(7, VCPU))
    strike("4")
    table.controller.sort_by_column(VCPU, descending=True)
    QApplication.processEvents()
    strike("8")
    enter()
    groups = {group.name: group.vcpus for group in guests.session.project.workload.groups}
    assert groups["vm7"] == 48
    assert sorted(groups.values()) == [2] * 8 + [4, 48]


def test_the_focus_goes_with_its_guest_when_others_come_and_go(guests: Person) -> None:
    table, session = guests.table(GUESTS), guests.session
    click(table.view, table.model.index(7, VCPU))
    rows = session.project.workload.groups
    session.apply_change(with_answer(session.project, GUESTS, (rows[9], *rows[2:8])), Text("Others"))
    guests.rest()
    strike("48")
    enter()
    groups = [(group.name, group.vcpus) for group in session.project.workload.groups]
    assert groups == [("vm9", 2), *((f"vm{n}", 2) for n in range(2, 7)), ("vm7", 48)]


def test_undo_in_a_cell_takes_back_what_is_written_there(guests: Person) -> None:
    table = guests.table(GUESTS)
    guests.cell(GUESTS, 1, VCPU, "6")
    click(table.view, table.model.index(7, VCPU))
    strike("48")
    guests.press("Ctrl+Z")
    editor = QApplication.focusWidget()
    assert isinstance(editor, QLineEdit)
    assert editor.selectedText() == "64"
    guests.press("Ctrl+Z")
    assert vcpus(guests) == [4, 2, 2, 2, 2, 2, 2, 64, 2, 2]


def test_a_row_that_is_edited_stays_in_sight_of_the_filter(guests: Person) -> None:
    table = guests.table(GUESTS)
    table.filter_edit.setText("64")
    guests.rest()
    cell = table.model.index(7, VCPU)
    click(table.view, cell)
    strike("48")
    enter()
    guests.rest()
    assert not table.view.isRowHidden(7)
    strike("32")
    enter()
    assert vcpus(guests) == [4, 2, 2, 2, 2, 2, 2, 32, 2, 2]


def test_no_hidden_row_has_the_focus(guests: Person) -> None:
    table = guests.table(GUESTS)
    click(table.view, table.model.index(0, VCPU))
    table.filter_edit.setFocus()
    table.filter_edit.setText("vm7")
    guests.rest()
    table.view.setFocus()
    strike("48")
    enter()
    assert vcpus(guests) == [4, 2, 2, 2, 2, 2, 2, 48, 2, 2]


# --- while figures are worked out -------------------------------------------------------------------------------------


@pytest.fixture
def bill(theme: Theme, quiet: Services) -> EditableRecordsView:
    session = Session(quiet)
    session.open(sample.project(), None)
    model = OfferItemsModel(session)
    view = EditableRecordsView(session, "Bill", model, stretch=1)
    view.show_records(sample.offer().lines)
    view.resize(900, 400)
    view.show()
    view.activateWindow()
    view.setFocus()
    return view


@pytest.fixture
def quiet() -> Services:
    from tests.ui.fakes import services

    return services()


def test_a_price_that_is_typed_outlives_a_calculation(bill: EditableRecordsView) -> None:
    session = bill.records_model.session
    row = next(row for row, line in enumerate(sample.offer().lines) if line.priced)
    quantity = bill.records_model.index(row, 2)
    click(bill, quantity)
    strike("3")
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab)
    strike("12")
    # The offer of the new quantity arrives: every sum is another one.
    bill.records_model.dataChanged.emit(
        bill.records_model.index(0, 0), bill.records_model.index(bill.records_model.rowCount() - 1, 6)
    )
    bill.show_records(sample.offer().lines)
    strike("50")
    enter()
    (edit,) = session.project.offer.edits
    assert (edit.quantity, edit.unit_net) == (3, 1250)


def test_tab_leads_from_one_cell_that_can_be_edited_to_the_next(bill: EditableRecordsView) -> None:
    bill.setCurrentIndex(bill.records_model.index(0, 3))
    strike("5")
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab)
    assert bill.records_model.columns[bill.currentIndex().column()].key == "discount_percent"


def test_an_editor_that_nobody_wrote_in_shows_and_leaves_the_newest_value(guests: Person) -> None:
    table, session = guests.table(GUESTS), guests.session
    click(table.view, table.model.index(7, VCPU))
    QTest.keyClick(table.view, Qt.Key.Key_F2)
    session.apply_change(with_answer(session.project, f"{GUESTS}.7.vcpus", 12), Text("vCPU"))
    guests.rest()
    editor = QApplication.focusWidget()
    assert isinstance(editor, QLineEdit)
    assert (editor.text(), editor.selectedText()) == ("12", "12")
    enter()
    assert vcpus(guests)[7] == 12


# --- the wheel --------------------------------------------------------------------------------------------------------


def turn(widget: QWidget, notches: int) -> None:
    """Turn the wheel over a widget: what it does not want goes on to what it stands in."""
    window = widget.window()
    place = QPointF(widget.mapTo(window, widget.rect().center()))
    QTest.wheelEvent(window.windowHandle(), place, QPoint(0, 120 * notches))


@pytest.mark.parametrize("focused", [False, True])
def test_the_wheel_changes_no_choice(theme: Theme, focused: bool) -> None:
    combo = ComboBox()
    combo.addItems(["a", "b", "c"])
    combo.setCurrentIndex(1)
    combo.show()
    if focused:
        combo.activateWindow()
        combo.setFocus()
    for notches in (1, -1, -1):
        turn(combo, notches)
        assert combo.currentIndex() == 1


def test_the_wheel_scrolls_a_table_and_then_the_page(qapp: QApplication, theme: Theme) -> None:
    page, inner = ScrollPage(), QWidget()
    column = QVBoxLayout(inner)
    table: RecordsTable[int] = RecordsTable("Numbers", [RecordColumn(Text("Number"), str)], max_rows=5)
    table.show_records(range(8))
    for part in (table, QWidget()):
        part.setMinimumHeight(200)
        column.addWidget(part)
    inner.setMinimumHeight(2_000)
    page.setWidget(inner)
    page.resize(400, 300)
    page.show()
    qapp.processEvents()
    bar, whole = table.verticalScrollBar(), page.verticalScrollBar()
    while bar.value() < bar.maximum():
        turn(table.viewport(), -1)
    assert whole.value() == 0
    turn(table.viewport(), -1)
    assert whole.value() > 0
    # The page is being scrolled: what comes under the pointer does not stop it.
    turn(table.viewport(), 1)
    assert (whole.value(), bar.value()) == (0, bar.maximum())
