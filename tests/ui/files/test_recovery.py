"""Autosave and recovery: a killed process, a full disk, invalid input, and undo messages."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.persistence.faults import SaveFault
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.recovery import RecoveryCopy, read_recovery, recovery_folder
from wizard.ui.files import autosave
from wizard.ui.files.dialogs import UnsavedChoice

OpenWindow = Callable[..., Person]
_TYPING_SCRIPT = """
import sys
from PySide6.QtCore import QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from wizard.app import main
from wizard.ui.shell.window import MainWindow

def type_():
    window = next((w for w in QApplication.topLevelWidgets() if isinstance(w, MainWindow)), None)
    if window is None or not window.isActiveWindow():
        # Keys go to a window that is in front, and on a busy machine that takes a while.
        if window is not None:
            window.activateWindow()
        QTimer.singleShot(100, type_)
        return
    window.show_project()
    window.session.navigation.offer_tab = "documents"
    window.session.documents.choose("offer")
    window.view.go_to(6)
    QTest.keyClicks(window.focusWidget(), "\\r")  # Enter opens the first row.
    QTest.keyClicks(window.focusWidget(), sys.argv[1])
    window.view.go_to(4)
    QTest.keyClicks(window.focusWidget(), "about a lot")

app = QApplication([])
QTimer.singleShot(300, type_)
main()
"""


def recovery_files() -> list[Path]:
    return sorted(recovery_folder().glob("*.json"))


def wait_for_recovery_file(text: str) -> None:
    deadline = time.monotonic() + 180
    while time.monotonic() < deadline:
        if any(text in path.read_text(encoding="utf-8") for path in recovery_files()):
            return
        time.sleep(0.1)
    raise AssertionError("no copy was written")


@pytest.mark.slow
@pytest.mark.posix
def test_a_killed_program_loses_nothing(open_window: OpenWindow) -> None:
    name = "Typed before the crash"
    process = subprocess.Popen(
        [sys.executable, "-c", _TYPING_SCRIPT, name], env={**os.environ, "PYTHONPATH": str(Path.cwd())}
    )
    try:
        wait_for_recovery_file("about a lot")
        # The other instance is still running, so its recovery file is not an orphan.
        assert open_window().window.autosave.find_orphans() == []
    finally:
        process.send_signal(signal.SIGKILL)
        process.wait()
    person = open_window()
    person.window.show_start()
    assert name in person.words(person.window.start_page)
    person.click(person.found(QPushButton, "recover"))
    person.qtbot.waitUntil(lambda: not person.window.at_start)
    assert person.session.project.customer.name == name
    assert person.session.dirty
    person.go(StepId.BUDGET)
    assert person.line("budget.net").text() == "about a lot"
    # This window's recovery file has replaced the old one.
    assert [read_recovery(path).project.customer.name for path in recovery_files()] == [name]
    person.answers.leaving = UnsavedChoice.DISCARD
    assert person.window.close()
    assert recovery_files() == []


@pytest.mark.slow
def test_recovery_file_exists_only_while_changes_are_unsaved(
    open_window: OpenWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(autosave, "AUTOSAVE_SECONDS", 0)
    person = open_window(answers=fakes.Answers(saving=tmp_path / "kept.json"))
    person.fill("title", "Work")
    person.qtbot.waitUntil(lambda: bool(recovery_files()))
    person.qtbot.waitUntil(lambda: "Autosaved at" in person.window.view.rail.autosave_label.text())
    assert read_recovery(recovery_files()[0]).project.title == "Work"
    person.press("Ctrl+S")
    person.qtbot.waitUntil(lambda: not recovery_files())
    assert person.window.view.rail.autosave_label.text() == ""


@pytest.mark.slow
def test_autosave_waits_for_sizing_to_finish(open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(autosave, "AUTOSAVE_SECONDS", 1)
    resume = threading.Event()

    def slow_sizer(project: Project, on: date, **options: bool) -> Assessment:
        resume.wait(30)
        return fakes.size(project, on)

    person = open_window(fakes.services(slow_sizer))
    try:
        person.fill("title", "Work")
        assert person.session.busy
        person.qtbot.wait(1_300)
        assert recovery_files() == [], "one second is over, and the sizing still runs"
        # Delay the timer, so that only the end of sizing can trigger the autosave.
        person.window.autosave._timer.setInterval(600_000)
        resume.set()
        person.qtbot.waitUntil(lambda: bool(recovery_files()), timeout=30_000)
    finally:
        resume.set()


@pytest.mark.slow
def test_opening_a_file_offers_its_recovery_copy_first(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "one.json"
    write_project(sample.project(), path)
    first = open_window()
    first.window.open_path(path)
    first.wait()
    first.fill("title", "Changed since")
    first.window.autosave.save()
    first.qtbot.waitUntil(lambda: bool(recovery_files()))
    # Simulate a crash by releasing the lock.
    first.window.autosave._lock.unlock()
    second = open_window()
    second.window.open_path(path)
    assert second.window.at_start
    second.click(second.found(QPushButton, "recover"))
    second.qtbot.waitUntil(lambda: not second.window.at_start)
    assert second.session.path == path
    assert second.session.project.title == "Changed since"
    second.press("Ctrl+S")
    assert read_project(path).title == "Changed since"


@pytest.mark.slow
def test_discarding_deletes_the_recovery_file(open_window: OpenWindow) -> None:
    first = open_window()
    first.fill("title", "Not wanted")
    first.window.autosave.save()
    first.qtbot.waitUntil(lambda: bool(recovery_files()))
    first.window.autosave._lock.unlock()
    second = open_window()
    second.window.show_start()
    second.click(second.found(QPushButton, "discard"))
    second.qtbot.waitUntil(lambda: not recovery_files())
    assert "Not wanted" not in second.words(second.window.start_page)


@pytest.mark.slow
def test_autosave_reports_a_full_disk_and_editing_continues(
    open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    def write_to_full_disk(recovery: RecoveryCopy, path: Path) -> None:
        raise SaveFault(path, "No space left on device")

    monkeypatch.setattr(autosave, "write_recovery", write_to_full_disk)
    person = open_window()
    person.fill("title", "Work")
    person.window.autosave.save()
    person.qtbot.waitUntil(lambda: "No space left" in person.window.view.rail.autosave_label.text())
    person.fill("title", "More work")
    assert person.session.project.title == "More work"


@pytest.mark.slow
def test_close_prompt_lists_invalid_input(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.CANCEL))
    person.go(StepId.BUDGET)
    person.fill("budget.net", "about a lot")
    assert not person.window.close()
    assert person.answers.unreadable == ("Budget, net: about a lot",)


@pytest.mark.slow
def test_undo_and_redo_name_the_changed_field(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.WORKLOAD)
    person.fill("workload.growth_percent_per_year", "12")
    assert person.window.actions_["undo"].toolTip() == "Undo: Growth per year (Ctrl+Z)"
    person.go(StepId.BUDGET)
    person.press("Ctrl+Z")
    assert person.window.view.status.text() == "Undone: Growth per year"
    assert person.session.project.workload.growth_percent_per_year is None
    person.press("Ctrl+Y")
    assert person.window.view.status.text() == "Redone: Growth per year"
