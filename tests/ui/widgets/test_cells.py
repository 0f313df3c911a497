"""Keyboard, mouse and wheel input in tables: typed text reaches the focused cell and is kept."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtCore import QModelIndex, QPoint, QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit, QTableView, QVBoxLayout, QWidget

from tests.support.documents import sample
from tests.support.ui.person import Person
from wizard.documents.wording.formatting import Formatter
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.offer.editing.grid import all_rows, grid_rows
from wizard.persistence.languages import language
from wizard.project.answers import with_answer
from wizard.ui.models.records import RecordColumn
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS, COST_COLUMNS, OfferGridModel
from wizard.ui.state.services import Services
from wizard.ui.state.session import Session
from wizard.ui.theme import Theme
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.scroll import ScrollPage
from wizard.ui.widgets.tables.editable_records import EditableRecordsView
from wizard.ui.widgets.tables.records import RecordsTable

OpenWindow = Callable[..., Person]
GROUPS_PATH = "workload.groups"
_NO_MODIFIER = Qt.KeyboardModifier.NoModifier
_LEFT_BUTTON = Qt.MouseButton.LeftButton
VCPU_COLUMN = 2


def project_with_vcpus(vcpus: list[int]) -> Project:
    groups = [GuestGroup(name=f"vm{n}", vcpus=vcpu, memory=GIB, disk=GIB) for n, vcpu in enumerate(vcpus)]
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": groups}})


@pytest.fixture
def guests(open_window: OpenWindow) -> Person:
    """Open a project with ten guests; only the first has a value that starts with 4."""
    person = open_window()
    person.session.open(project_with_vcpus([4, 2, 2, 2, 2, 2, 2, 64, 2, 2]), None)
    person.go(StepId.WORKLOAD)
    return person


def vcpu_counts(person: Person) -> list[int]:
    return [group.vcpus for group in person.session.project.workload.groups]


def click_cell(view: QTableView, index: QModelIndex) -> None:
    QTest.mouseClick(view.viewport(), _LEFT_BUTTON, _NO_MODIFIER, view.visualRect(index).center())


def type_keys(text: str) -> None:
    """Type the text without processing events between keystrokes."""
    for letter in text:
        QTest.keyClick(QApplication.focusWidget(), letter)


def press_enter() -> None:
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
    # Qt commits the text in the next event-loop iteration.
    QApplication.processEvents()


@pytest.mark.slow
@pytest.mark.parametrize("clicks", [1, 2, 3, 4])
def test_typing_replaces_the_cell_after_any_number_of_clicks(guests: Person, clicks: int) -> None:
    view = guests.table(GROUPS_PATH).view
    cell = view.model().index(7, VCPU_COLUMN)
    for _ in range(clicks):
        target = QApplication.focusWidget()
        if isinstance(target, QLineEdit):
            QTest.mouseClick(target, _LEFT_BUTTON)
        else:
            click_cell(view, cell)
    type_keys("48")
    press_enter()
    assert vcpu_counts(guests) == [4, 2, 2, 2, 2, 2, 2, 48, 2, 2]


@pytest.mark.slow
@pytest.mark.parametrize("key", [Qt.Key.Key_F2, None])
def test_the_editor_opens_with_the_whole_value_selected(guests: Person, key: Qt.Key | None) -> None:
    view = guests.table(GROUPS_PATH).view
    cell = view.model().index(7, VCPU_COLUMN)
    click_cell(view, cell)
    if key is None:
        QTest.mouseDClick(view.viewport(), _LEFT_BUTTON, _NO_MODIFIER, view.visualRect(cell).center())
    else:
        QTest.keyClick(view, key)
    editor = QApplication.focusWidget()
    assert isinstance(editor, QLineEdit)
    assert editor.selectedText() == "64"


@pytest.mark.slow
def test_an_open_editor_follows_its_row_when_rows_are_sorted(guests: Person) -> None:
    table = guests.table(GROUPS_PATH)
    click_cell(table.view, table.model.index(7, VCPU_COLUMN))
    type_keys("4")
    table.controller.sort_by_column(VCPU_COLUMN, descending=True)
    QApplication.processEvents()
    type_keys("8")
    press_enter()
    groups = {group.name: group.vcpus for group in guests.session.project.workload.groups}
    assert groups["vm7"] == 48
    assert sorted(groups.values()) == [2] * 8 + [4, 48]


@pytest.mark.slow
def test_focus_follows_its_row_when_other_rows_move_or_are_removed(guests: Person) -> None:
    table = guests.table(GROUPS_PATH)
    session = guests.session
    click_cell(table.view, table.model.index(7, VCPU_COLUMN))
    rows = session.project.workload.groups
    session.apply_change(with_answer(session.project, GROUPS_PATH, (rows[9], *rows[2:8])), Text("Others"))
    guests.rest()
    type_keys("48")
    press_enter()
    groups = [(group.name, group.vcpus) for group in session.project.workload.groups]
    assert groups == [("vm9", 2), *((f"vm{n}", 2) for n in range(2, 7)), ("vm7", 48)]


@pytest.mark.slow
def test_undo_in_an_open_editor_reverts_the_typed_text_first(guests: Person) -> None:
    table = guests.table(GROUPS_PATH)
    guests.cell(GROUPS_PATH, 1, VCPU_COLUMN, "6")
    click_cell(table.view, table.model.index(7, VCPU_COLUMN))
    type_keys("48")
    guests.press("Ctrl+Z")
    editor = QApplication.focusWidget()
    assert isinstance(editor, QLineEdit)
    assert editor.selectedText() == "64"
    guests.press("Ctrl+Z")
    assert vcpu_counts(guests) == [4, 2, 2, 2, 2, 2, 2, 64, 2, 2]


@pytest.mark.slow
def test_an_edited_row_stays_visible_despite_the_filter(guests: Person) -> None:
    table = guests.table(GROUPS_PATH)
    table.filter_edit.setText("64")
    guests.rest()
    cell = table.model.index(7, VCPU_COLUMN)
    click_cell(table.view, cell)
    type_keys("48")
    press_enter()
    guests.rest()
    assert not table.view.isRowHidden(7)
    click_cell(table.view, cell)
    type_keys("32")
    press_enter()
    assert vcpu_counts(guests) == [4, 2, 2, 2, 2, 2, 2, 32, 2, 2]


@pytest.mark.slow
def test_no_hidden_row_has_the_focus(guests: Person) -> None:
    table = guests.table(GROUPS_PATH)
    click_cell(table.view, table.model.index(0, VCPU_COLUMN))
    table.filter_edit.setFocus()
    table.filter_edit.setText("vm7")
    guests.rest()
    table.view.setFocus()
    type_keys("48")
    press_enter()
    assert vcpu_counts(guests) == [4, 2, 2, 2, 2, 2, 2, 48, 2, 2]


# --- editing during a recalculation -----------------------------------------------------------------------------------


def sample_rows():
    return [row for row in all_rows(grid_rows(sample.offer())) if not row.parts]


@pytest.fixture
def bill(theme: Theme, quiet: Services) -> EditableRecordsView:
    session = Session(quiet)
    session.open(sample.project(), None)
    model = OfferGridModel(session)
    model.load_offer(sample.offer(), Formatter(language("en"), "EUR"))
    view = EditableRecordsView(session, "Bill", model, stretch=1)
    view.show_records(sample_rows())
    for column in COST_COLUMNS:
        view.hideColumn(column)
    view.resize(900, 400)
    view.show()
    view.activateWindow()
    view.setFocus()
    return view


@pytest.fixture
def quiet() -> Services:
    from tests.support.ui.fakes import services

    return services()


def test_a_half_typed_price_survives_a_recalculation(bill: EditableRecordsView) -> None:
    session = bill.records_model.session
    row = next(number for number, row in enumerate(sample_rows()) if row.line.priced and row.line.per == "year")
    quantity = bill.records_model.index(row, COLUMN_NUMBERS["quantity"])
    click_cell(bill, quantity)
    type_keys("3")
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab)
    type_keys("12")
    # The offer for the new quantity arrives and changes every total.
    bill.records_model.dataChanged.emit(
        bill.records_model.index(0, 0), bill.records_model.index(bill.records_model.rowCount() - 1, 6)
    )
    bill.show_records(sample_rows())
    type_keys("50")
    press_enter()
    (edit,) = session.project.offer.edits
    assert (edit.quantity, edit.unit_net) == (3, 1250)


def test_tab_moves_to_the_next_editable_cell(bill: EditableRecordsView) -> None:
    bill.setCurrentIndex(bill.records_model.index(0, COLUMN_NUMBERS["unit_net"]))
    type_keys("5")
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab)
    assert bill.records_model.columns[bill.currentIndex().column()].key == "selling_discount_percent"


@pytest.mark.slow
def test_an_untouched_editor_shows_and_keeps_the_latest_value(guests: Person) -> None:
    table = guests.table(GROUPS_PATH)
    session = guests.session
    click_cell(table.view, table.model.index(7, VCPU_COLUMN))
    QTest.keyClick(table.view, Qt.Key.Key_F2)
    session.apply_change(with_answer(session.project, f"{GROUPS_PATH}.7.vcpus", 12), Text("vCPU"))
    guests.rest()
    editor = QApplication.focusWidget()
    assert isinstance(editor, QLineEdit)
    assert (editor.text(), editor.selectedText()) == ("12", "12")
    press_enter()
    assert vcpu_counts(guests)[7] == 12


# --- the wheel --------------------------------------------------------------------------------------------------------


def scroll_wheel(widget: QWidget, notches: int) -> None:
    """Send a wheel event over a widget; if the widget ignores it, it propagates to the parent."""
    window = widget.window()
    position = QPointF(widget.mapTo(window, widget.rect().center()))
    QTest.wheelEvent(window.windowHandle(), position, QPoint(0, 120 * notches))


@pytest.mark.parametrize("focused", [False, True])
def test_the_wheel_does_not_change_a_combo_box(theme: Theme, focused: bool) -> None:
    combo = ComboBox()
    combo.addItems(["a", "b", "c"])
    combo.setCurrentIndex(1)
    combo.show()
    if focused:
        combo.activateWindow()
        combo.setFocus()
    for notches in (1, -1, -1):
        scroll_wheel(combo, notches)
        assert combo.currentIndex() == 1


def test_the_wheel_scrolls_a_table_and_then_the_page(qapp: QApplication, theme: Theme) -> None:
    page = ScrollPage()
    content = QWidget()
    layout = QVBoxLayout(content)
    table: RecordsTable[int] = RecordsTable("Numbers", [RecordColumn(Text("Number"), str)], max_rows=5)
    table.show_records(range(8))
    for widget in (table, QWidget()):
        widget.setMinimumHeight(200)
        layout.addWidget(widget)
    content.setMinimumHeight(2_000)
    page.setWidget(content)
    page.resize(400, 300)
    page.show()
    qapp.processEvents()
    table_bar = table.verticalScrollBar()
    page_bar = page.verticalScrollBar()
    while table_bar.value() < table_bar.maximum():
        scroll_wheel(table.viewport(), -1)
    assert page_bar.value() == 0
    scroll_wheel(table.viewport(), -1)
    assert page_bar.value() > 0
    # While the page is scrolling, a table that moves under the pointer does not capture the wheel.
    scroll_wheel(table.viewport(), 1)
    assert (page_bar.value(), table_bar.value()) == (0, table_bar.maximum())


@pytest.mark.slow
@pytest.mark.parametrize(("typed", "chosen"), [("Linux", "Linux or other"), ("windows s", "Windows Server")])
@pytest.mark.parametrize("key", ["Tab", "Down"])
def test_typing_in_a_list_cell_selects_the_first_match(open_window, typed, chosen, key):
    person = open_window()
    person.session.open(project_with_vcpus([2, 2]), None)
    person.go(StepId.WORKLOAD)
    person.wait()
    view = next(view for view in person.window.findChildren(QTableView) if view.isVisible())
    cells = (view.model().index(0, column) for column in range(view.model().columnCount()))
    cell = next(cell for cell in cells if cell.data() == "Linux or other")
    view.setFocus()
    view.setCurrentIndex(cell)
    person.write(typed)
    person.press(key)
    assert cell.data() == chosen
