"""Any list of machines at the window: what is not certain is asked once, and can be looked at later."""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QLabel, QPushButton

from tests.importers.books import Rows, workbook
from tests.importers.inventory.test_habits import HABITS, saved
from tests.ui.pages.test_start import drop
from tests.ui.person import Person
from wizard.app import build_services
from wizard.flow.guided.steps import StepId, new_project
from wizard.model.units import GIB
from wizard.persistence.settings import read_settings
from wizard.ui.files.list_dialog import ImportReviewDialog

OpenWindow = Callable[..., Person]
UNCLEAR: Rows = [["Name", "RAM", "CPU", "Disk (GB)"], ["a", 512, 2, 100], ["b", 1024, 4, 200]]
"""Nobody knows whether these are many machines of half a gigabyte or two large ones."""
CERTAIN: Rows = [
    ["Name", "RAM (GB)", "CPU", "Disk (GB)", "Backup (GB)"],
    ["a", 8, 2, 100, 300],
    ["b", 16, 4, 200, 400],
]


@pytest.fixture
def person(open_window: OpenWindow) -> Person:
    made = open_window(build_services())
    made.session.set_plain(plain=False)
    made.go(StepId.WORKLOAD)
    return made


def guests(person: Person) -> list[tuple[str, int, int]]:
    """Return names, with GiB of memory and of disk."""
    groups = person.session.project.workload.groups
    return [(one.name, (one.memory or 0) // GIB, (one.disk or 0) // GIB) for one in groups]


def is_asked(person: Person) -> bool:
    return any(dialog.isVisible() for dialog in person.window.findChildren(ImportReviewDialog))


def press(person: Person, name: str) -> None:
    person.click(person.found(QPushButton, name))
    person.wait()


def mean(person: Person, heading: str, words: str) -> None:
    """Choose what a column means with the keyboard."""
    combo = person.found(QComboBox, f"meaning-{heading}")
    combo.setFocus()
    combo.showPopup()
    row = combo.findText(words)
    assert row >= 0, [combo.itemText(at) for at in range(combo.count())]
    view = combo.view()
    view.setCurrentIndex(combo.model().index(row, 0))
    QTest.keyClick(view, Qt.Key.Key_Return)
    person.wait()


def test_an_unclear_column_is_asked_about_once(person: Person, tmp_path: Path) -> None:
    path = workbook(tmp_path / "servers.xlsx", {"Servers": UNCLEAR})
    drop(person, path)
    assert is_asked(person)
    assert guests(person) == []
    take = person.found(QPushButton, "list-take")
    assert (take.text(), take.isEnabled()) == ("Add 2 VMs", True)
    press(person, "list-take")
    assert is_asked(person), "pressed too early"
    assert person.focus() is person.found(QPushButton, "question-0-0")
    press(person, "question-0-1")
    assert person.found(QComboBox, "meaning-RAM").currentText() == "Memory, MB"
    assert person.focus() is person.found(QPushButton, "list-take"), "nothing else is open"
    press(person, "list-take")
    assert not is_asked(person)
    assert [name for name, _, _ in guests(person)] == ["a", "b"]
    assert [group.memory for group in person.session.project.workload.groups] == [GIB // 2, GIB]
    # The next list of this sender needs no question.
    person.session.open(new_project("en"), None)
    drop(person, workbook(tmp_path / "later.xlsx", {"Servers": [UNCLEAR[0], ["c", 2048, 2, 100]]}))
    assert not is_asked(person)
    assert guests(person) == [("c", 2, 100)]


def test_what_is_certain_comes_in_at_once_and_can_be_looked_at(person: Person, tmp_path: Path) -> None:
    drop(person, workbook(tmp_path / "servers.xlsx", {"Servers": CERTAIN}))
    assert not is_asked(person)
    assert guests(person) == [("a", 8, 100), ("b", 16, 200)]
    press(person, "show-columns")
    assert person.found(QComboBox, "meaning-Backup (GB)").currentText() == "Ignored"
    mean(person, "Backup (GB)", "Disk, GB")
    assert person.found(QComboBox, "meaning-Disk (GB)").currentText() == "Ignored", "one column has the disks"
    mean(person, "Disk (GB)", "Disk, GB")
    assert person.found(QComboBox, "meaning-Backup (GB)").currentText() == "Disk, GB", "or both, as somebody says"
    press(person, "list-take")
    assert guests(person) == [("a", 8, 400), ("b", 16, 600)]
    person.press("Ctrl+Z")
    assert guests(person) == [("a", 8, 100), ("b", 16, 200)]


def test_a_list_without_names_is_refused_and_stays_as_it_was(person: Person, tmp_path: Path) -> None:
    drop(person, workbook(tmp_path / "servers.xlsx", {"Servers": CERTAIN}))
    press(person, "show-columns")
    mean(person, "Name", "Ignored")
    assert "needs a name" in person.found(QLabel, "list-proof").text()
    assert person.found(QComboBox, "meaning-Name").currentText() == "Name"
    press(person, "list-cancel")
    assert guests(person) == [("a", 8, 100), ("b", 16, 200)]
    assert read_settings().machine_lists == ()


@pytest.mark.parametrize(
    ("total", "words"),
    [
        (24, "This matches the totals row in your list."),
        (34, "“RAM (GB)”: the totals row shows 34 GiB, but the rows add up to 24 GiB."),
    ],
)
def test_the_sum_row_is_the_proof(person: Person, tmp_path: Path, total: int, words: str) -> None:
    rows = [["Name", "RAM (GB)", "CPU of it", "Disk (GB)"], *(row[:4] for row in CERTAIN[1:]), ["Sum", total, 6, 300]]
    drop(person, workbook(tmp_path / "servers.xlsx", {"Servers": rows}))
    assert person.found(QLabel, "list-proof").text() == words
    assert person.found(QPushButton, "list-take").text() == "Add 2 VMs"
    press(person, "list-cancel")
    assert guests(person) == []


@pytest.mark.parametrize("name", ["long.xlsx", "long.csv"])
def test_the_bar_shows_how_far_reading_is(person: Person, tmp_path: Path, name: str) -> None:
    rows = [CERTAIN[0], *([f"vm{number}", 1, 1, 20, 0] for number in range(2_000))]
    workbook(tmp_path / "long.xlsx", {"Servers": rows})
    (tmp_path / "long.csv").write_text("\n".join(";".join(map(str, row)) for row in rows), encoding="utf-8")
    seen = [0]
    person.window.busy_bar.progress.valueChanged.connect(seen.append)
    drop(person, tmp_path / name)
    assert seen[-1] == 100
    assert all(0 < after - before < 20 for before, after in pairwise(seen)), seen


def test_lists_of_many_people_come_in_by_a_drop(person: Person, tmp_path: Path) -> None:
    for habit, text in HABITS.items():
        drop(person, saved(tmp_path, text))
        if habit == "a sum with a reserve":  # it differs from its rows, so the list is shown first
            press(person, "list-take")
        groups = person.session.project.workload.groups
        assert sum(one.count * (one.disk or 0) for one in groups) == 300 * GIB, habit
        person.session.undo()
        assert guests(person) == []
