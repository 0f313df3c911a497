"""Two windows on one file: the second detects the first one's save, and neither version is lost."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.recovery import recovery_folder
from wizard.persistence.settings import Settings, write_settings
from wizard.ui.files.dialogs import ConflictChoice, UnsavedChoice

OpenWindow = Callable[..., Person]


@pytest.fixture
def path(tmp_path: Path) -> Path:
    (tmp_path / "work").mkdir()
    path = tmp_path / "work" / "mill.rackwright"
    write_project(sample.project(), path)
    return path


@pytest.fixture
def both(open_window: OpenWindow, path: Path) -> tuple[Person, Person]:
    """Return two users with the same project open; the first has saved a new title."""
    first = open_window()
    second = open_window()
    for person in (first, second):
        person.window.files.load_project(path)
        person.wait()
    first.session.apply_change(first.session.project.model_copy(update={"title": "Hers"}), fakes.Text("t"))
    assert first.window.files.save()
    second.session.apply_change(second.session.project.model_copy(update={"title": "Mine"}), fakes.Text("t"))
    return first, second


def titles_in_folder(path: Path) -> dict[str, str]:
    """Map each project title in the folder to "file" for ``path`` itself, or "beside" for a copy."""
    return {read_project(file).title: "file" if file == path else "beside" for file in path.parent.glob("*.rackwright")}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("choice", "expected", "shown"),
    [
        (ConflictChoice.BOTH, {"Hers": "file", "Mine": "beside"}, "Mine"),
        (ConflictChoice.THEIRS, {"Hers": "file", "Mine": "beside"}, "Hers"),
        (ConflictChoice.MINE, {"Mine": "file", "Hers": "beside"}, "Mine"),
        (ConflictChoice.NEITHER, {"Hers": "file"}, "Mine"),
    ],
)
def test_save_conflict_is_resolved_as_chosen(
    both: tuple[Person, Person], path: Path, choice: ConflictChoice, expected: dict[str, str], shown: str
) -> None:
    _, second = both
    second.answers.counting = choice
    assert second.window.files.save() is (choice is not ConflictChoice.NEITHER)
    second.wait()
    (conflict,) = second.answers.others
    facts = "\n".join(fact.render(ENGLISH) for fact in conflict.details)
    assert "Title of the other version: Hers" in facts
    assert "VMs" in facts
    assert titles_in_folder(path) == expected
    assert second.session.project.title == shown
    assert second.session.dirty is (choice is ConflictChoice.NEITHER)


@pytest.mark.slow
def test_resolved_conflict_does_not_prompt_again(both: tuple[Person, Person], path: Path) -> None:
    first, second = both
    second.answers.counting = ConflictChoice.MINE
    for title in ("Mine", "Mine too", "Mine as well"):
        second.session.apply_change(second.session.project.model_copy(update={"title": title}), fakes.Text("t"))
        assert second.window.files.save()
    assert len(second.answers.others) == 1
    assert titles_in_folder(path) == {"Mine as well": "file", "Hers": "beside"}
    assert first.window.files.save() is False, "now she is asked"


@pytest.mark.slow
def test_save_as_preserves_an_existing_project(open_window: OpenWindow, path: Path) -> None:
    # The name has no extension, so the native overwrite prompt would miss the existing file.
    person = open_window(answers=fakes.Answers(saving=path.with_name("mill"), counting=ConflictChoice.MINE))
    person.fill("title", "New")
    assert person.window.files.save()
    assert len(person.answers.others) == 1
    assert titles_in_folder(path) == {"New": "file", sample.project().title: "beside"}


@pytest.mark.slow
def test_deleted_file_marks_the_project_as_unsaved(open_window: OpenWindow, path: Path) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.CANCEL))
    person.window.files.load_project(path)
    person.wait()
    assert not person.session.dirty
    path.unlink()
    person.qtbot.waitUntil(lambda: person.session.dirty)
    assert "mill.rackwright no longer exists" in person.window.view.status.text()
    assert not person.window.close(), "it asks"
    assert person.window.files.save()
    assert read_project(path).with_trade_offs(None) == sample.project().with_workload_date(
        person.session.services.today()
    )


@pytest.mark.slow
def test_saving_to_a_deleted_folder_prompts_for_a_new_path(open_window: OpenWindow, path: Path, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(saving=tmp_path / "rescued.json"))
    person.window.files.load_project(path)
    person.wait()
    shutil.rmtree(path.parent)
    assert person.window.files.save()
    ((_, lines),) = person.answers.shown_faults
    assert lines[0].endswith("mill.rackwright: No such file or directory")
    assert read_project(tmp_path / "rescued.json").with_trade_offs(None) == sample.project().with_workload_date(
        person.session.services.today()
    )


@pytest.mark.slow
def test_recovery_file_from_a_newer_version_is_reported(open_window: OpenWindow) -> None:
    recovery_folder().mkdir(parents=True)
    copy = recovery_folder() / "later.json"
    copy.write_text(json.dumps({"format": "rackwright-recovery/2"}), encoding="utf-8")
    person = open_window()
    person.window.show_start()
    text = person.words(person.window.start_page)
    assert "later.json" in text
    assert "written by a newer version" in text
    assert copy.exists()


@pytest.mark.slow
def test_missing_catalogue_is_reported(open_window: OpenWindow) -> None:
    write_settings(Settings(catalogue="/gone/own.json"))
    person = open_window()
    assert "own.json" in person.words(person.window.content)
