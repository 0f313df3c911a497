"""A revision is recorded if its files were written, and only then, whenever the program ends."""

from __future__ import annotations

import os
import shutil
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from wizard.flow.project.opening import open_project
from wizard.model.project import Project, Revision
from wizard.persistence.faults import FileFault, OtherVersionFault, SaveFault
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.sent_files import (
    ARCHIVE_FOLDER,
    copy_sent_archive,
    recover_interrupted_send,
    restore_sent_files,
    write_sent_revision,
)
from wizard.persistence.versions import file_version

CONTENTS = {"AN-1_RevA_Muster_offer.pdf": b"%PDF invented", "AN-1_RevA_Muster_offer.xlsx": b"PK invented"}


def project() -> Project:
    group = {"vcpus": 2, "memory": "4 GiB", "disk": "10 GiB"}
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": [group]}})


def frozen(asked: Project | None = None) -> Project:
    asked = asked or project()
    none = Decimal("0.00")
    sent = Revision(
        label="A",
        date=date(2026, 12, 18),
        number="AN-1",
        mode="indication",
        topology="single-zfs",
        currency="EUR",
        years=3,
        once_net=none,
        per_year_net=none,
        total_net=none,
        valid_until=date(2027, 1, 18),
        fingerprint="0",
        positions=(),
        asked=asked,
    )
    return asked.model_copy(update={"revisions": (sent,)})


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = tmp_path / "work" / "p.json"
    path.parent.mkdir()
    write_project(project(), path)
    return path


def all_files(folder: Path) -> dict[str, bytes]:
    return {str(one.relative_to(folder)): one.read_bytes() for one in folder.rglob("*") if one.is_file()}


def contents(folder: Path) -> dict[str, bytes]:
    return {one.name: one.read_bytes() for one in folder.iterdir()} if folder.exists() else {}


def test_sent_files_are_had_again_as_they_were(path: Path, tmp_path: Path) -> None:
    written, folder = write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out")
    assert folder == tmp_path / "out"
    assert contents(folder) == CONTENTS
    assert read_project(path) == written
    shutil.rmtree(folder)
    again = restore_sent_files(path, written.revisions[0], folder)
    assert {one.name: one.read_bytes() for one in again} == CONTENTS
    assert restore_sent_files(path, written.revisions[0], folder) == again, "the same files may stay"


def test_a_project_that_moves_with_its_folder_keeps_them_under_any_name(path: Path, tmp_path: Path) -> None:
    write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out")
    other = shutil.move(path.parent, tmp_path / "other machine")
    moved = (Path(other) / "p.json").rename(Path(other) / "renamed.json")
    restore_sent_files(moved, read_project(moved).revisions[0], tmp_path / "again")
    assert contents(tmp_path / "again") == CONTENTS


def test_a_project_that_is_saved_elsewhere_takes_them_along(path: Path, tmp_path: Path) -> None:
    written, _ = write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out")
    elsewhere = tmp_path / "elsewhere" / "q.json"
    copy_sent_archive(written, path, elsewhere)
    restore_sent_files(elsewhere, written.revisions[0], tmp_path / "again")
    assert contents(tmp_path / "again") == CONTENTS


def test_what_is_not_there_any_more_or_was_changed_is_said(path: Path, tmp_path: Path) -> None:
    with pytest.raises(FileFault, match="revision A: no files were kept when it was sent"):
        restore_sent_files(path, frozen().revisions[0], tmp_path)
    (revision,) = write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out")[0].revisions
    (kept,) = (path.parent / ARCHIVE_FOLDER).iterdir()
    (kept / "AN-1_RevA_Muster_offer.xlsx").write_bytes(b"opened and saved")
    with pytest.raises(FileFault, match=r"offer\.xlsx: was changed after it was sent"):
        restore_sent_files(path, revision, tmp_path / "again")
    assert contents(tmp_path / "again") == {}
    shutil.rmtree(kept)
    with pytest.raises(FileFault, match="it stores the files of revision A, next to the project"):
        restore_sent_files(path, revision, tmp_path / "again")


def test_another_file_of_the_same_revision_is_never_replaced(path: Path, tmp_path: Path) -> None:
    """The project was lost and sent anew: its first revision has the letter and the number of the one that is out."""
    write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out")
    write_project(project(), path)
    before = all_files(tmp_path)
    with pytest.raises(SaveFault, match="sent files are never replaced"):
        write_sent_revision(frozen(), dict.fromkeys(CONTENTS, b"another"), path, tmp_path / "out")
    assert all_files(tmp_path) == before


def test_a_version_that_somebody_else_has_saved_stays(path: Path, tmp_path: Path) -> None:
    known = file_version(path)
    write_project(project().model_copy(update={"title": "of somebody else"}), path)
    before = all_files(tmp_path)
    with pytest.raises(OtherVersionFault):
        write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out", known)
    assert all_files(tmp_path) == before


@pytest.mark.parametrize("place", ["work", "out"])
def test_where_nothing_can_be_written_nothing_is(path: Path, tmp_path: Path, place: str, monkeypatch) -> None:
    before, made = all_files(tmp_path), os.open

    def full(name, flags, *more, **others):  # a disk that has no room for a new file in one of the folders
        if flags & os.O_CREAT and place in Path(name).relative_to(tmp_path).parts:
            raise OSError(28, "No space left on device", str(name))
        return made(name, flags, *more, **others)

    monkeypatch.setattr(os, "open", full)
    with pytest.raises(SaveFault, match="No space left on device"):
        write_sent_revision(frozen(), CONTENTS, path, tmp_path / "out")
    monkeypatch.undo()
    assert all_files(tmp_path) == before
    assert not (path.parent / ARCHIVE_FOLDER).exists()


@pytest.mark.posix
def test_killed_at_any_moment_the_next_start_writes_it_or_takes_it_back(tmp_path: Path) -> None:
    """Every call that changes something on the disk is once the last one of a process."""
    outcomes = set()
    for moment in range(200):
        home = tmp_path / str(moment)
        path = home / "work" / "p.json"
        path.parent.mkdir(parents=True)
        write_project(project(), path)
        if (child := os.fork()) == 0:
            die_at(moment)
            write_sent_revision(frozen(), CONTENTS, path, home / "out")
            os._exit(1)
        ended = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        known = read_project(path)
        recover_interrupted_send(path, known)
        recorded = bool(known.revisions)
        assert contents(home / "out") == (CONTENTS if recorded else {}), moment
        assert (path.parent / ARCHIVE_FOLDER).exists() is recorded, moment
        # Those beside the project go with its next save.
        assert not [one for one in home.rglob(".*") if one.parent != path.parent], moment
        outcomes.add(recorded)
        if ended == 1:
            break
    assert outcomes == {True, False}
    assert moment > 10


def die_at(moment: int) -> None:
    """End this process without a word before its change of that number."""
    left = [moment]

    def deadly(call):
        def made(*values, **named):
            if left[0] == 0:
                os._exit(0)
            left[0] -= 1
            return call(*values, **named)

        return made

    for name in ("open", "fsync", "replace", "rename", "unlink", "mkdir", "rmdir", "write"):
        setattr(os, name, deadly(getattr(os, name)))


def test_opening_leaves_the_users_own_folders(tmp_path):
    own = tmp_path / ARCHIVE_FOLDER / "Notes"
    own.mkdir(parents=True)
    recover_interrupted_send(tmp_path / "p.json", project())
    assert own.is_dir()


@pytest.mark.parametrize("unreadable", [ARCHIVE_FOLDER, "2026-11-22_RevA_0123abcd"])
def test_an_unreadable_folder_does_not_keep_a_project_shut(tmp_path, monkeypatch, unreadable):
    kept = tmp_path / ARCHIVE_FOLDER / "2026-11-22_RevA_0123abcd"
    kept.mkdir(parents=True)
    (kept / "offer.pdf").write_bytes(b"%PDF")
    write_project(project(), tmp_path / "p.json")

    def denying(call):
        def denied(path, *arguments, **named):
            if Path(path).name == unreadable:
                raise PermissionError(13, "Permission denied")
            return call(path, *arguments, **named)

        return denied

    with monkeypatch.context() as patch:
        for name in ("scandir", "listdir", "stat"):
            patch.setattr(os, name, denying(getattr(os, name)))
        opened = open_project(tmp_path / "p.json")
    assert opened == project()
