"""The start page's list of recent projects and of a folder's projects."""

from __future__ import annotations

import threading
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.counting import count_executed_lines
from tests.support.deals import deal_of
from tests.support.project_folders import fill_folder, write_offer
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.persistence.projects import write_project
from wizard.persistence.settings import read_settings
from wizard.sending.copies import CopyChoice
from wizard.ui.files.copy_dialog import CopyDialog
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.pages import project_list
from wizard.ui.pages.project_list import FILES_PER_BATCH, ProjectList
from wizard.ui.shell.topbar import TopBar

pytestmark = pytest.mark.slow
OpenWindow = Callable[..., Person]
CUSTOMER = 0
PROJECT = 1
NUMBER = 2
TOTAL = 3
STATE = 4
VALID_UNTIL = 5


def loaded(person: Person) -> ProjectList:
    projects = person.window.start_page.projects
    assert wait_while(lambda: projects.busy)
    person.rest()
    return projects


def column(person: Person, number: int) -> list[str]:
    return [row.cells[number] for row in loaded(person).model.all_records()]


@pytest.fixture
def user(open_window: OpenWindow, tmp_path: Path) -> Person:
    """Return a user who lists a folder with one offer in each state; one of them is also recent."""
    folder = tmp_path / "offers"
    valid = {"valid_until": "2026-12-31"}
    recent = write_offer(folder / "d.rackwright", "Delta Example", draft=True)
    write_offer(folder / "a.rackwright", "Alpha Example", number="AN-1", total_net="900.00", **valid)
    write_offer(folder / "sub" / "b.json", "Beta Example", total_net="12000.00", valid_until="2026-11-30")
    write_offer(folder / "c.rackwright", "Gamma Example", total_net="3000.00", outcome="accepted", **valid)
    write_offer(folder / "e.rackwright", "Omega Example", total_net="4000.00", outcome="declined", **valid)
    (folder / "package.json").write_text("{}", encoding="utf-8")
    services = replace(build_services(), today=lambda: date(2026, 12, 1))
    services.recent.remember(recent)
    person = open_window(services, fakes.Answers(directory=folder))
    person.window.show_start()
    assert column(person, CUSTOMER) == ["Delta Example"]
    person.click(person.found(QPushButton, "project-folder"))
    return person


def test_folder_is_listed_with_states_and_remembered(user: Person, tmp_path: Path) -> None:
    rows = {row.cells[CUSTOMER].split()[0]: row.cells for row in loaded(user).model.all_records()}
    states = {"Delta": "draft", "Alpha": "sent", "Beta": "expired", "Gamma": "accepted", "Omega": "declined"}
    assert {name: cells[STATE] for name, cells in rows.items()} == states
    assert rows["Alpha"][NUMBER:STATE] == ("AN-1 · A", "900.00 EUR")
    assert "31" in rows["Alpha"][VALID_UNTIL]
    assert (rows["Delta"][TOTAL], len(column(user, CUSTOMER))) == ("", 5)
    assert read_settings().project_folder == str(tmp_path / "offers")
    user.click(user.found(QPushButton, "recent-only"))
    assert column(user, CUSTOMER) == ["Delta Example"]


def test_changed_files_are_shown_on_the_next_visit(user: Person, tmp_path: Path) -> None:
    loaded(user)
    write_offer(tmp_path / "offers" / "a.rackwright", "Renamed Example")
    user.window.show_project()
    user.press("Ctrl+N")
    assert {"Alpha Example", "Renamed Example"} & set(column(user, CUSTOMER)) == {"Renamed Example"}


def test_search_and_enter_open_a_project(user: Person) -> None:
    projects = loaded(user)
    while user.focus() is not projects.search:
        assert user.focus() is not projects.table
        user.press("Tab")
    user.write("EXPIRED exam")
    assert (column(user, CUSTOMER), projects.count_label.text()) == (["Beta Example"], "1 of 5 projects")
    user.press("Return")
    user.wait()
    assert (user.window.at_start, user.session.project.customer.name) == (False, "Beta Example")


def test_heading_sorts_totals_as_numbers_and_a_double_click_opens(user: Person) -> None:
    table = loaded(user).table
    header = table.horizontalHeader()
    left = Qt.MouseButton.LeftButton
    position = header.rect().center()
    position.setX(header.sectionViewportPosition(TOTAL) + 30)
    for expected in ("AGOBD", "BOGAD"):
        QTest.mouseClick(header.viewport(), left, pos=position)
        assert "".join(name[0] for name in column(user, CUSTOMER)) == expected
    position = table.visualRect(table.model().index(1, 0)).center()
    QTest.mouseClick(table.viewport(), left, pos=position)
    QTest.mouseDClick(table.viewport(), left, pos=position)
    # Otherwise the button stays pressed, and a later test's change of language waits for it forever.
    QTest.mouseRelease(table.viewport(), left, pos=position)
    user.wait()
    assert user.session.project.customer.name == "Omega Example"


def test_missing_file_and_folder_are_reported(open_window: OpenWindow, tmp_path: Path) -> None:
    services = fakes.services()
    services.recent.remember(tmp_path / "gone.rackwright")
    services.preferences.set("project_folder", str(tmp_path / "gone"))
    person = open_window(services)
    person.window.show_start()
    assert column(person, STATE) == ["not found"]
    assert "cannot be read" in loaded(person).count_label.text()
    person.click(person.found(QPushButton, "forget"))
    assert (column(person, STATE), services.recent.paths()) == ([], [])


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("has_projects", [True, False])
def test_page_fits_a_small_laptop(open_window: OpenWindow, tmp_path: Path, code: str, has_projects: bool) -> None:
    services = fakes.services()
    if has_projects:
        services.preferences.set("project_folder", str(fill_folder(tmp_path / "offers", 20)))
    person = open_window(services)
    person.window.resize(1366, 700)  # without title bar and task bar
    person.window.show_start()
    person.session.set_language(code)
    person.rest()
    loaded(person)
    assert person.window.start_page.verticalScrollBar().maximum() == 0


def test_files_add_no_work_to_showing_the_page_and_are_read_once_in_batches(
    open_window: OpenWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    count = 2 * FILES_PER_BATCH + 1
    read_summary = project_list.read_summary
    threads = []
    row_counts = []

    def record_read(path: Path, *, known_project: bool) -> object:
        threads.append(threading.current_thread())
        return read_summary(path, known_project=known_project)

    def count_start_lines(files: int) -> int:
        services = fakes.services()
        services.preferences.set("project_folder", str(fill_folder(tmp_path / str(files), files)))
        person = open_window(services)
        model = person.window.start_page.projects.model
        model.rowsInserted.connect(lambda *_: row_counts.append(model.rowCount()))
        lines = count_executed_lines(person.window.show_start)
        loaded(person)
        return lines

    monkeypatch.setattr(project_list, "read_summary", record_read)
    without_files = count_start_lines(0)
    assert count_start_lines(count) < without_files + count
    assert (len(threads), threading.main_thread() in threads) == (count, False)
    assert row_counts == [FILES_PER_BATCH, 2 * FILES_PER_BATCH, count]


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_a_listed_project_is_copied_as_a_new_offer(user: Person, monkeypatch, is_confirmed: bool) -> None:
    def answer(dialog: CopyDialog) -> bool:
        dialog.prices.click()
        assert dialog.choice == CopyChoice(design=True, prices=False)
        return is_confirmed

    monkeypatch.setattr(type(user.window.dialogs), "ask_copy_choice", Dialogs.ask_copy_choice)
    monkeypatch.setattr(CopyDialog, "exec", answer)
    user.click(loaded(user).copy_button)
    user.wait()
    assert user.window.start_page.isVisible() != is_confirmed
    if is_confirmed:
        assert (user.session.path, user.session.project.customer.name, user.session.dirty) == (None, "", True)
        assert user.session.project.workload.groups


def test_a_sent_offer_without_a_title_is_named_by_its_number(open_window: OpenWindow, tmp_path: Path) -> None:
    project = deal_of(8, title="").send().project
    title = f"Offer {project.revisions[-1].number}"
    services = build_services()
    for name in ("internal_Miller", "Second room"):
        path = tmp_path / f"{name}.rackwright"
        write_project(project, path)
        services.recent.remember(path)
    person = open_window(services)
    person.window.show_start()
    assert set(column(person, PROJECT)) == {title, "Second room"}
    person.session.open(project, None)
    person.wait()
    assert person.window.findChild(TopBar).title.text().startswith(title)
