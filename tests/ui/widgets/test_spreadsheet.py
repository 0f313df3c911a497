"""The guest table as a spreadsheet: fill, sort, filter, paste, delete, undo, 10,000 rows and imports."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, QEventLoop, QPoint, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QComboBox, QLabel, QLineEdit, QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.spreadsheet import GROUPS_PATH, project_with_guests, select_cells
from wizard.flow.steps import StepId
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.project.answers import with_answer

OpenWindow = Callable[..., Person]


@pytest.fixture
def person(open_window: OpenWindow) -> Person:
    person = open_window()
    person.session.open(project_with_guests("delta", "alpha", "echo", "bravo", "charlie", "alphabet", "golf"), None)
    person.go(StepId.WORKLOAD)
    return person


def guest_names(person: Person) -> list[str]:
    return [group.name for group in person.session.project.workload.groups]


@pytest.mark.slow
def test_cells_are_filled_down(person: Person) -> None:
    person.cell(GROUPS_PATH, 0, 1, "12")
    select_cells(person, 0, 3, 1, 2)
    person.press("Ctrl+D")
    groups = person.session.project.workload.groups
    assert [(group.count, group.vcpus) for group in groups[:5]] == [(12, 1), (12, 1), (12, 1), (12, 1), (1, 5)]
    assert person.window.actions_["undo"].toolTip() == "Undo: VMs: filled down (Ctrl+Z)"
    person.press("Ctrl+Z")
    assert [group.vcpus for group in person.session.project.workload.groups[:4]] == [1, 2, 3, 4]
    select_cells(person, 4, 4, 1, 1)
    person.cell(GROUPS_PATH, 3, 1, "7")
    select_cells(person, 4, 4, 1, 1)
    person.press("Ctrl+D")
    assert person.session.project.workload.groups[4].count == 7


@pytest.mark.slow
def test_rows_are_sorted_with_unknown_values_last(person: Person) -> None:
    table = person.table(GROUPS_PATH)
    memory, iops = ([column.key for column in table.model.columns].index(key) for key in ("memory", "iops"))
    person.cell(GROUPS_PATH, 2, iops, "300")
    person.cell(GROUPS_PATH, 4, iops, "100")
    person.cell(GROUPS_PATH, 0, memory, "plenty")
    select_cells(person, 0, 0, 0, 0)
    person.use_table_menu(table, "Sort")
    assert guest_names(person) == sorted(["delta", "alpha", "echo", "bravo", "charlie", "alphabet", "golf"])
    # The invalid text moved with its row.
    assert table.model.index(guest_names(person).index("delta"), memory).data() == "plenty"
    person.use_table_menu(table, "Sort")
    assert guest_names(person)[0] == "golf"
    header = table.view.horizontalHeader()
    middle = QPoint(header.sectionViewportPosition(iops) + 10, header.height() // 2)
    QTest.mouseDClick(header.viewport(), Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, middle)
    assert guest_names(person)[:2] == ["charlie", "echo"]
    person.session.rejected_inputs.drop(f"{GROUPS_PATH}.{guest_names(person).index('delta')}.memory")
    for _ in range(3):
        person.press("Ctrl+Z")
    assert guest_names(person)[0] == "delta"


@pytest.mark.slow
def test_a_filter_hides_rows_and_protects_them_from_deletion(person: Person) -> None:
    table = person.table(GROUPS_PATH)
    table.filter_edit.setFocus()
    person.write("alph")
    assert table.count_label.text() == "2 of 7 rows"
    assert [row for row in range(7) if not table.view.isRowHidden(row)] == [1, 5]
    table.view.setFocus()
    table.view.selectAll()
    QTest.keyClick(table.view, Qt.Key.Key_Delete)
    assert guest_names(person) == ["delta", "echo", "bravo", "charlie", "golf"]
    person.rest()
    assert person.found(QLabel, "total-guests").text() == "5"
    table.filter_edit.setFocus()
    person.press("Ctrl+A")
    person.press("Del")
    assert table.count_label.text() == ""
    assert not any(table.view.isRowHidden(row) for row in range(5))


@pytest.mark.slow
def test_cells_are_copied_as_tab_separated_text(person: Person) -> None:
    select_cells(person, 0, 1, 0, 2)
    person.press("Ctrl+C")
    assert QApplication.clipboard().text() == "delta\t1\t1\nalpha\t1\t2"


@pytest.mark.slow
def test_ten_thousand_rows_are_pasted_scrolled_and_filtered(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.WORKLOAD)
    lines = [f"vm{n}\t{n % 5 + 1}\t4\t{n % 32 + 1} GiB\t100 GiB" for n in range(10_000)]
    QApplication.clipboard().setText(
        "\n".join(["Name\tCount\tvCPU\tMemory\tDisk", *lines, "bad\tmany\t1\t1 GiB\t1 GiB"])
    )
    person.press("Ctrl+V")
    # A paste this large is parsed in the background, so the window stays responsive.
    assert not person.session.project.workload.groups
    person.qtbot.waitUntil(lambda: len(person.session.project.workload.groups) == 10_001, timeout=20_000)
    person.wait()
    table = person.table(GROUPS_PATH)
    assert "Count, row 10,001: “many” is not a number" in table.messages.text()
    assert table.model.index(9_999, 0).data() == "vm9999"
    for row in (160, 5_000, 10_000):
        table.view.scrollTo(table.model.index(row, 0))
        table.view.viewport().repaint()
        top = table.view.rowAt(0)
        bottom = table.view.rowAt(table.view.viewport().height() - 1)
        assert top <= row <= (bottom if bottom >= 0 else 10_000)
    table.filter_edit.setFocus()
    person.write("vm99")
    person.qtbot.waitUntil(lambda: table.count_label.text() == "111 of 10,001 rows")
    person.press("Ctrl+Z")
    QApplication.processEvents(QEventLoop.ProcessEventsFlag.AllEvents)


@pytest.mark.slow
def test_large_tables_are_copied_filled_and_sorted_in_the_background(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(project_with_guests(*(f"vm{number}" for number in range(2_000))), None)
    person.go(StepId.WORKLOAD)
    table = person.table(GROUPS_PATH)
    person.cell(GROUPS_PATH, 3, 3, "plenty")
    table.view.setFocus()
    person.press("Ctrl+A")
    person.press("Ctrl+C")
    person.qtbot.waitUntil(lambda: QApplication.clipboard().text().count("\n") == 2_000)
    header, *lines = QApplication.clipboard().text().splitlines()
    assert header.startswith("Name\tCount\t")
    assert [line.split("\t")[0] for line in (lines[0], lines[-1])] == ["vm0", "vm1999"]
    assert lines[3].split("\t")[3] == "plenty", "what cannot be read is copied as it stands there"
    select_cells(person, 0, 1_999, 2, 2)
    person.press("Ctrl+D")
    # A concurrent edit is not lost: the operation is repeated on the updated rows.
    person.session.apply_change(with_answer(person.session.project, f"{GROUPS_PATH}.5.name", "typed"), Text("Name"))
    person.qtbot.waitUntil(lambda: {group.vcpus for group in person.session.project.workload.groups} == {1})
    assert guest_names(person)[5] == "typed"
    table.controller.sort_by_column(0, descending=True)
    person.qtbot.waitUntil(lambda: guest_names(person)[0] == "vm999")
    assert guest_names(person)[-2:] == ["vm0", "typed"]
    # The invalid text moved with its row.
    assert table.model.index(guest_names(person).index("vm3"), 3).data() == "plenty"


@pytest.mark.slow
def test_import_options_can_be_changed_and_undone_after_an_import(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(importing=[tmp_path / "rv.xlsx"]))
    person.session.open(sample.project(), None)
    person.go(StepId.WORKLOAD)
    person.press("Ctrl+I")
    person.wait()
    person.click(person.found(QPushButton, "question-guests-1"))
    person.click(person.found(QPushButton, "list-take"))
    person.wait()
    answers = person.found(QComboBox, "answer-powered_off")
    person.answer_proposal("powered_off", "exclude")
    assert ([group.count for group in person.session.project.workload.groups], answers.currentData()) == (
        [9],
        "exclude",
    )
    person.press("Ctrl+Z")
    # Undo first restores the previous import options, then the project before the import.
    assert ([group.count for group in person.session.project.workload.groups], answers.currentData()) == ([1, 9], None)
    person.go(StepId.WORKLOAD)
    assert "10 VMs from rv.xlsx" in person.words()
    assert "2 templates were left out" in person.words()
    person.press("Ctrl+Z")
    assert "from rv.xlsx" not in person.words()
    assert person.session.project == sample.project()


@pytest.mark.slow
def test_totals_can_be_entered_when_there_is_no_guest_list(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.WORKLOAD)
    person.click(person.found(QPushButton, "workload-totals"))
    edits = {line.objectName(): line for line in person.window.findChildren(QLineEdit)}
    for name, text in (("sum-guests", "40"), ("sum-vcpus", "160"), ("sum-memory", "640 GiB"), ("sum-disk", "4 TB")):
        edits[name].setFocus()
        person.write(text)
    person.press("Return")
    groups = person.session.project.workload.groups
    assert {(group.vcpus, group.memory) for group in groups} == {(4, 16 * GIB)}
    assert sum(group.count for group in groups) == 40
    assert sum(group.count * group.disk for group in groups) == 4096 * GIB
    assert edits["sum-guests"].isVisible()
    person.use_table_menu(person.table(GROUPS_PATH), "Add")
    person.click(person.found(QPushButton, "workload-totals"))
    assert not edits["sum-guests"].isVisible()
    assert "These totals are calculated from the list" in person.words()


@pytest.mark.slow
def test_totals_stay_visible_and_are_applied_once(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.go(StepId.WORKLOAD)
    guests = person.found(QLineEdit, "sum-guests")
    disk = person.found(QLineEdit, "sum-disk")
    for line, text in ((guests, "14"), (disk, "2")):
        line.setFocus()
        person.write(text)
    for _ in range(2):
        person.press("Return")
        assert sum(group.count for group in person.session.project.workload.groups) == 14
        assert (guests.text(), disk.text()) == ("14", "2 TB")
    # Changing the language rebuilds the fields, which then show the project's values.
    person.session.set_language("de")
    person.rest()
    assert person.found(QLineEdit, "sum-guests").text() == "14"
    assert person.found(QLineEdit, "sum-disk").text() == "2 TB"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "says", "names"),
    [
        ("question-guests-0", "Add 10 VMs", ["a", "b", "4 vCPU, 16 GiB, powered off", "4 vCPU, 16 GiB"]),
        ("question-guests-1", "Replace 2 with 10 VMs", ["4 vCPU, 16 GiB, powered off", "4 vCPU, 16 GiB"]),
        ("list-cancel", "", ["a", "b"]),
    ],
)
def test_an_import_asks_whether_to_add_or_replace_guests(
    open_window: OpenWindow, tmp_path: Path, answer: str, says: str, names: list[str]
) -> None:
    person = open_window()
    person.session.open(project_with_guests("a", "b"), None)
    person.go(StepId.WORKLOAD)
    person.window.files.handle_files([tmp_path / "rv.xlsx"], as_new_project=False)
    person.wait()
    person.click(person.found(QPushButton, "list-take"))
    assert person.focus() is person.found(QPushButton, "question-guests-0"), "neither is chosen beforehand"
    person.click(person.found(QPushButton, answer))
    if says:
        confirm_button = person.found(QPushButton, "list-take")
        assert confirm_button.text() == says
        person.click(confirm_button)
    person.wait()
    assert [group.name for group in person.session.project.workload.groups] == names
    if answer == "question-guests-0":
        person.answer_proposal("powered_off", "exclude")
        person.wait()
        groups = [(group.name, group.count) for group in person.session.project.workload.groups]
        assert groups == [("a", 1), ("b", 1), ("4 vCPU, 16 GiB", 9)], "counted in another way, the others stay"


@pytest.mark.slow
def test_typed_totals_replace_assumed_applications_without_a_button(open_window):
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.go(StepId.WORKLOAD)
    person.click(person.found(QPushButton, "staff-medium"))
    for name, text in (("sum-disk", "20 TB"), ("sum-guests", "30")):
        person.found(QLineEdit, name).setFocus()
        person.write(text)
    person.go(StepId.SITES)
    groups = person.session.project.workload.groups
    assert sum(group.count for group in groups) == 30
    assert sum(group.count * group.disk for group in groups) == 20 * 1024 * GIB
    assert not person.session.rejected_inputs


@pytest.mark.slow
def test_delete_after_a_paste_removes_only_the_pasted_rows(open_window):
    person = open_window()
    person.session.open(sample.project(), None)
    person.go(StepId.WORKLOAD)
    before = person.session.project.workload.groups
    person.select_row(GROUPS_PATH, 0)
    QApplication.clipboard().setText("Name\tvCPU\tRAM (GB)\tDisk (GB)\na\t2\t4\t50\nb\t4\t8\t90\n")
    # Sent through the window, so that Qt knows that Ctrl is down.
    QTest.keyClick(person.window.windowHandle(), Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    person.wait()
    assert len(person.session.project.workload.groups) == len(before) + 2
    person.click(person.table(GROUPS_PATH).delete_button)
    assert person.session.project.workload.groups == before


@pytest.mark.slow
def test_keys_that_waited_for_a_busy_window_reach_the_next_cell(person: Person) -> None:
    select_cells(person, 0, 0, 0, 0)
    # Waiting keys arrive one after the other, with no turn of the event loop between them.
    for character in "Web\rMail\r":
        key = Qt.Key.Key_Return if character == "\r" else Qt.Key(ord(character.upper()))
        event = QKeyEvent(QEvent.Type.KeyPress, key, Qt.KeyboardModifier.NoModifier, character)
        QApplication.sendEvent(person.window.focusWidget(), event)
    person.wait()
    assert guest_names(person)[:3] == ["Web", "Mail", "echo"]
