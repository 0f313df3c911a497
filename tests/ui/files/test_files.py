"""Opening, saving and error handling in the window: user input is never lost."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtCore import Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMessageBox, QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.pseudonyms import read_pseudonym_key
from wizard.ui.files.dialogs import Dialogs, UnsavedChoice
from wizard.ui.help.bug_report import BugReportDialog

OpenWindow = Callable[..., Person]


@pytest.mark.slow
def test_corrupt_file_shows_errors_and_keeps_the_project(open_window: OpenWindow, tmp_path: Path) -> None:
    broken = tmp_path / "broken.json"
    broken.write_text('{"format": "rackwright-project/1", "workload": {"groups": [{"vcpu": 2}]}}', encoding="utf-8")
    person = open_window(answers=fakes.Answers(opening=broken, leaving=UnsavedChoice.DISCARD))
    person.fill("customer.name", "Kept")
    person.press("Ctrl+O")
    person.wait()
    ((title, lines),) = person.answers.shown_faults
    assert "broken.json" in title
    assert any("vcpus" in line for line in lines)
    # Rows are 0-based in the file but 1-based for the user.
    assert all("row 1" in line and "groups.0" not in line for line in lines)
    assert person.session.project.customer.name == "Kept"
    assert person.line("customer.name").text() == "Kept"


@pytest.mark.slow
def test_open_save_and_recent(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "one.rackwright.json"
    write_project(sample.project(), path)
    saved = tmp_path / "two"
    person = open_window(answers=fakes.Answers(opening=path, saving=saved))
    person.press("Ctrl+O")
    person.wait()
    assert person.session.project == sample.project()
    assert not person.session.dirty
    person.fill("title", "Other")
    person.press("Ctrl+Shift+S")
    assert read_project(tmp_path / "two.rackwright").title == "Other"
    assert not person.session.dirty
    person.fill("title", "Third")
    person.press("Ctrl+S")
    assert read_project(tmp_path / "two.rackwright").title == "Third"
    assert person.session.services.recent.paths()[0].name == "two.rackwright"
    person.press("Ctrl+N")
    person.click(person.found(QPushButton, "template-empty"))
    assert person.session.project.title == ""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "closed"), [(UnsavedChoice.CANCEL, False), (UnsavedChoice.DISCARD, True), (UnsavedChoice.SAVE, True)]
)
def test_closing_asks_about_changes(
    open_window: OpenWindow, tmp_path: Path, answer: UnsavedChoice, closed: bool
) -> None:
    person = open_window(answers=fakes.Answers(leaving=answer, saving=tmp_path / "kept.json"))
    person.fill("title", "Unsaved")
    assert person.window.close() is closed
    assert person.answers.asked == 1
    assert (tmp_path / "kept.json").exists() is (answer is UnsavedChoice.SAVE)
    person.answers.leaving = UnsavedChoice.DISCARD


@pytest.mark.slow
def test_escape_cancels_the_unsaved_changes_prompt(open_window: OpenWindow) -> None:
    person = open_window()

    def press_escape() -> None:
        box = QApplication.activeModalWidget()
        assert isinstance(box, QMessageBox)
        QTest.keyClick(box, Qt.Key.Key_Escape)

    QTimer.singleShot(50, press_escape)
    assert Dialogs().ask_unsaved_changes(person.window) is UnsavedChoice.CANCEL


@pytest.mark.slow
def test_sizing_exception_shows_one_bug_report(open_window: OpenWindow) -> None:
    def failing_sizer(project: Project, on: date, **options: bool) -> Assessment:
        raise ZeroDivisionError("a bug")

    person = open_window(fakes.services(failing_sizer))
    person.fill("title", "x")
    person.qtbot.waitUntil(lambda: bool(person.answers.reports))
    assert "ZeroDivisionError: a bug" in person.answers.reports[0]
    assert person.session.project.title == "x"
    person.write("y")
    person.wait()
    assert len(person.answers.reports) == 1
    dialog = BugReportDialog(person.answers.reports[0], person.window)
    dialog.copy_button.click()
    assert "ZeroDivisionError" in QApplication.clipboard().text()
    dialog.deleteLater()


@pytest.mark.slow
def test_sizing_errors_are_shown_at_their_step(open_window: OpenWindow) -> None:
    def rejecting_sizer(project: Project, on: date, **options: bool) -> Assessment:
        raise InputFault(Text("sites.1.name: this place cannot be used"), Text("workload.years: too many"))

    person = open_window(fakes.services(rejecting_sizer))
    person.session.open(sample.project(), None)
    person.wait()
    assert person.step(StepId.SITES).state == "wrong"
    assert person.step(StepId.SITES).note == "Sites, row 2, Name: this place cannot be used"
    assert person.step(StepId.WORKLOAD).note == "Workload, Planning period: too many"
    assert "this place cannot be used" in person.window.view.panel.message.text()
    person.go(StepId.OFFER)
    assert "this place cannot be used" in person.words()


@pytest.mark.slow
def test_a_recent_project_opens_from_the_menu(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "earlier.json"
    write_project(sample.project(), path)
    services = fakes.services()
    services.recent.remember(path)
    person = open_window(services)
    person.window.top_bar.fill_recent_menu()
    (action,) = person.window.top_bar._recent_menu.actions()
    action.trigger()
    person.wait()
    assert person.session.path == path
    assert "earlier.json" in person.window.top_bar.title.text()


@pytest.mark.slow
def test_unwritable_export_folder_shows_an_error_not_a_bug_report(open_window: OpenWindow, tmp_path: Path) -> None:
    def write_to_full_disk(
        offer: object, directory: Path, language: object, order: object, progress: object
    ) -> tuple[Path, ...]:
        raise OSError(28, "No space left on device", str(directory))

    services = replace(fakes.services(), write_order=write_to_full_disk, faults=(InputFault, OSError))
    person = open_window(services, fakes.Answers(directory=tmp_path))
    person.session.open(sample.project(), None)
    person.wait()
    person.save_document()
    ((_, lines),) = person.answers.shown_faults
    assert lines == (f"{tmp_path}: No space left on device",)
    assert person.window.actions_["export"].isEnabled()


@pytest.mark.slow
def test_save_commits_the_open_cell_editor(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(saving=tmp_path / "one.json"))
    person.go(StepId.WORKLOAD)
    person.use_table_menu(person.table("workload.groups"), "Add")
    person.write("web")
    person.press("Ctrl+S")
    assert read_project(tmp_path / "one.json").workload.groups[0].name == "web"
    assert not person.session.dirty


@pytest.mark.slow
def test_answers_are_saved_separately_from_the_offer(open_window: OpenWindow, tmp_path: Path) -> None:
    """The partner receives the requirements without the offer's pricing."""
    discounted = change_terms(sample.project(), discount_percent=3)
    offer_path = tmp_path / "offer.json"
    path = tmp_path / "answers.rackwright"
    person = open_window(answers=fakes.Answers(saving=offer_path))
    person.session.open(discounted, offer_path)
    saved: list[object] = []
    person.window.exports.exported.connect(saved.extend)
    person.window.exports.save_answers()
    assert [title for title, _ in person.answers.shown_faults] == ["offer.json cannot be saved."]
    person.answers.saving = tmp_path / "answers"
    person.window.exports.save_answers()
    assert saved == [path]
    assert read_project(path) == sample.project()
    path.write_text("other", encoding="utf-8")
    person.answers.agrees = False
    person.window.exports.save_answers()
    assert path.read_text(encoding="utf-8") == "other", "who is asked and says no keeps it"


def test_exception_while_saving_answers_shows_a_bug_report(open_window: OpenWindow, tmp_path: Path) -> None:
    def failing_write(*args: object) -> None:
        raise ZeroDivisionError("a bug")

    person = open_window(
        replace(fakes.services(), write_project=failing_write), answers=fakes.Answers(saving=tmp_path / "a.json")
    )
    person.session.open(change_terms(sample.project(), discount_percent=3), None)
    person.window.exports.save_answers()
    assert "ZeroDivisionError: a bug" in person.answers.reports[0]


@pytest.mark.slow
def test_pseudonymised_copy_writes_a_separate_key_file(person: Person, tmp_path: Path) -> None:
    person.answers.saving = tmp_path / "copy.rackwright"
    project = person.session.project
    person.window.actions_["nameless"].trigger()
    copy = read_project(tmp_path / "copy.rackwright")
    key = read_pseudonym_key(tmp_path / "copy-names.json")
    assert [group.name for group in copy.workload.groups] == list(key.names)[: len(copy.workload.groups)]
    assert [key.names[group.name] for group in copy.workload.groups] == [
        group.name for group in project.workload.groups
    ]
    assert copy.customer.name == ""
    assert "keep copy-names.json" in person.window.view.status.text()
    assert person.session.project is project, "what is open stays as it is"
