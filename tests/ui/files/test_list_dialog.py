"""Importing machine lists: ambiguous columns prompt once, and the mapping can be reviewed later."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from itertools import pairwise
from pathlib import Path

import pytest
from PySide6.QtWidgets import QComboBox, QLabel, QPushButton

from tests.support.inventory.books import Rows, write_workbook
from tests.support.inventory.list_variants import LIST_VARIANTS, write_list
from tests.support.inventory.marked_list import MARKED_LIST
from tests.support.ui.dropping import drop_files
from tests.support.ui.list_review import click_named_button, is_review_dialog_open, select_column_meaning
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.flow.steps import StepId, new_project
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.persistence.settings import read_settings
from wizard.ui.inventory.list_marks import MarkBand
from wizard.ui.pages.workload import WorkloadPage

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]
AMBIGUOUS_ROWS: Rows = [["Name", "RAM", "CPU", "Disk (GB)"], ["a", 512, 2, 100], ["b", 1024, 4, 200]]
"""The RAM column has no unit, so the values could be MB or GB."""
UNAMBIGUOUS_ROWS: Rows = [
    ["Name", "RAM (GB)", "CPU", "Disk (GB)", "Backup (GB)"],
    ["a", 8, 2, 100, 300],
    ["b", 16, 4, 200, 400],
]


@pytest.fixture
def person(open_window: OpenWindow) -> Person:
    user = open_window(build_services())
    user.session.set_plain(plain=False)
    user.go(StepId.WORKLOAD)
    return user


def guest_sizes(person: Person) -> list[tuple[str, int, int]]:
    """Return the name, memory (GiB) and disk (GiB) of each guest group."""
    groups = person.session.project.workload.groups
    return [(group.name, (group.memory or 0) // GIB, (group.disk or 0) // GIB) for group in groups]


def test_ambiguous_column_prompts_only_once(person: Person, tmp_path: Path) -> None:
    path = write_workbook(tmp_path / "servers.xlsx", {"Servers": AMBIGUOUS_ROWS})
    drop_files(person, path)
    assert is_review_dialog_open(person)
    assert guest_sizes(person) == []
    add_button = person.found(QPushButton, "list-take")
    assert (add_button.text(), add_button.isEnabled()) == ("Add 2 VMs", True)
    click_named_button(person, "list-take")
    assert is_review_dialog_open(person), "pressed too early"
    assert person.focus() is person.found(QPushButton, "question-0-0")
    click_named_button(person, "question-0-1")
    assert person.found(QComboBox, "meaning-RAM").currentText() == "Memory, MB"
    assert person.focus() is person.found(QPushButton, "list-take"), "nothing else is open"
    click_named_button(person, "list-take")
    assert not is_review_dialog_open(person)
    assert [name for name, _, _ in guest_sizes(person)] == ["a", "b"]
    assert [group.memory for group in person.session.project.workload.groups] == [GIB // 2, GIB]
    # The next list with the same headings has no question.
    person.session.open(new_project("en"), None)
    drop_files(person, write_workbook(tmp_path / "later.xlsx", {"Servers": [AMBIGUOUS_ROWS[0], ["c", 2048, 2, 100]]}))
    assert not is_review_dialog_open(person)
    assert guest_sizes(person) == [("c", 2, 100)]


def test_unambiguous_list_imports_at_once_and_can_be_reviewed(person: Person, tmp_path: Path) -> None:
    drop_files(person, write_workbook(tmp_path / "servers.xlsx", {"Servers": UNAMBIGUOUS_ROWS}))
    assert not is_review_dialog_open(person)
    assert guest_sizes(person) == [("a", 8, 100), ("b", 16, 200)]
    person.go(StepId.WORKLOAD)
    click_named_button(person, "show-columns")
    assert person.found(QComboBox, "meaning-Backup (GB)").currentText() == "Ignored"
    select_column_meaning(person, "Backup (GB)", "Disk, GB")
    assert person.found(QComboBox, "meaning-Disk (GB)").currentText() == "Ignored", "one column has the disks"
    select_column_meaning(person, "Disk (GB)", "Disk, GB")
    assert person.found(QComboBox, "meaning-Backup (GB)").currentText() == "Disk, GB", "or both, as somebody says"
    click_named_button(person, "list-take")
    assert guest_sizes(person) == [("a", 8, 400), ("b", 16, 600)]
    person.press("Ctrl+Z")
    assert guest_sizes(person) == [("a", 8, 100), ("b", 16, 200)]
    click_named_button(person, "show-columns")
    assert person.found(QComboBox, "meaning-Backup (GB)").currentText() == "Ignored", "undone with the import"


def test_saved_answers_can_be_reset(person: Person, tmp_path: Path) -> None:
    path = write_workbook(tmp_path / "servers.xlsx", {"Servers": UNAMBIGUOUS_ROWS})
    drop_files(person, path)
    person.go(StepId.WORKLOAD)
    click_named_button(person, "show-columns")
    select_column_meaning(person, "Backup (GB)", "Disk, GB")
    click_named_button(person, "list-take")
    for name in ("show-columns", "list-reset", "list-take"):
        click_named_button(person, name)
    assert guest_sizes(person) == [("a", 8, 100), ("b", 16, 200)]
    person.session.open(new_project("en"), None)
    drop_files(person, path)
    assert guest_sizes(person) == [("a", 8, 100), ("b", 16, 200)]


def test_ignoring_the_name_column_is_rejected(person: Person, tmp_path: Path) -> None:
    drop_files(person, write_workbook(tmp_path / "servers.xlsx", {"Servers": UNAMBIGUOUS_ROWS}))
    person.go(StepId.WORKLOAD)
    click_named_button(person, "show-columns")
    select_column_meaning(person, "Name", "Ignored")
    assert "has no VM names" in person.found(QLabel, "list-proof").text()
    assert person.found(QComboBox, "meaning-Name").currentText() == "Name"
    click_named_button(person, "list-cancel")
    assert guest_sizes(person) == [("a", 8, 100), ("b", 16, 200)]
    assert read_settings().machine_lists == ()


@pytest.mark.parametrize(
    ("total", "words"),
    [
        (24, "This matches the totals row in your list."),
        (34, "“RAM (GB)”: the totals row shows 34 GiB, but the rows add up to 24 GiB."),
    ],
)
def test_totals_row_is_checked_against_the_rows(person: Person, tmp_path: Path, total: int, words: str) -> None:
    rows = [
        ["Name", "RAM (GB)", "CPU of it", "Disk (GB)"],
        *(row[:4] for row in UNAMBIGUOUS_ROWS[1:]),
        ["Sum", total, 6, 300],
    ]
    drop_files(person, write_workbook(tmp_path / "servers.xlsx", {"Servers": rows}))
    assert (person.window.findChild(MarkBand).explanation.text() == words) == (total == 34)
    click_named_button(person, "show-columns")
    assert person.found(QLabel, "list-proof").text() == words
    click_named_button(person, "list-cancel")


@pytest.mark.parametrize("name", ["long.xlsx", "long.csv"])
def test_progress_bar_advances_during_import(person: Person, tmp_path: Path, name: str) -> None:
    rows = [UNAMBIGUOUS_ROWS[0], *([f"vm{number}", 1, 1, 20, 0] for number in range(2_000))]
    write_workbook(tmp_path / "long.xlsx", {"Servers": rows})
    (tmp_path / "long.csv").write_text("\n".join(";".join(map(str, row)) for row in rows), encoding="utf-8")
    percentages = [0]
    person.window.busy_bar.progress.valueChanged.connect(percentages.append)
    drop_files(person, tmp_path / name)
    assert percentages[-1] == 100
    assert all(0 < after - before < 20 for before, after in pairwise(percentages)), percentages


def test_lists_in_various_styles_import_by_drop(person: Person, tmp_path: Path) -> None:
    for style, text in LIST_VARIANTS.items():
        drop_files(person, write_list(tmp_path, text))
        groups = person.session.project.workload.groups
        assert sum(group.count * (group.disk or 0) for group in groups) == 300 * GIB, style
        person.session.undo()
        assert guest_sizes(person) == []


def test_import_dates_the_figures_and_a_review_keeps_the_date(person: Person, tmp_path: Path) -> None:
    session = person.session
    earlier = date(2026, 3, 1)
    drop_files(person, write_workbook(tmp_path / "servers.xlsx", {"Servers": UNAMBIGUOUS_ROWS}))
    assert session.project.workload.as_of == session.services.today()
    session.apply_change(session.project.with_workload_date(earlier), Text("Figures as of"))
    person.go(StepId.WORKLOAD)
    click_named_button(person, "show-columns")
    select_column_meaning(person, "Backup (GB)", "Disk, GB")
    click_named_button(person, "list-take")
    assert guest_sizes(person) != [("a", 8, 100), ("b", 16, 200)]
    assert session.project.workload.as_of == earlier


def test_import_into_a_dated_project_renews_the_date(person: Person, tmp_path: Path) -> None:
    session = person.session
    session.apply_change(session.project.with_workload_date(date(2026, 3, 1)), Text("Figures as of"))
    person.window.files.read_inventory([write_workbook(tmp_path / "servers.xlsx", {"Servers": UNAMBIGUOUS_ROWS})])
    person.wait()
    assert session.project.workload.as_of == session.services.today()


def test_edits_and_settled_marks_survive_reading_the_list_again(person: Person, tmp_path: Path) -> None:
    drop_files(person, write_list(tmp_path, MARKED_LIST))
    page = person.window.findChild(WorkloadPage)
    model = page.table.model
    assert (page.band.title.text(), set(model.marks)) == ("3 cells to check", {(1, 1), (3, 4), (4, 3)})
    assert page.table.view.horizontalScrollBar().maximum() == 0
    model.setData(model.index(1, 1), "5")
    model.setData(model.index(4, 3), "16")
    click_named_button(person, "sizes-together")
    assert [group.count for group in model.rows] == [2, 5, 2, 1, 1, 4]
    assert guest_sizes(person)[2:5] == [("Databases", 32, 250), ("Files", 16, 4096), ("Mail", 16, 800)]
    click_named_button(person, "sizes-each")
    assert set(model.marks) == {(3, 4)}
    click_named_button(person, "marks-checked")
    assert not page.band.isVisible()
    click_named_button(person, "restore-row")
    assert (model.rows[-1].name, {row for row, _ in model.marks}) == ("Total", {6})
