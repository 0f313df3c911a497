"""A revision is recorded if and only if its files were written, even if the process is killed."""

from __future__ import annotations

import os
import shutil
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from wizard.flow.opening import open_project
from wizard.model.inputs.project import Project, Revision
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


def minimal_project() -> Project:
    group = {"vcpus": 2, "memory": "4 GiB", "disk": "10 GiB"}
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": [group]}})


def with_revision(project: Project | None = None) -> Project:
    project = project or minimal_project()
    zero = Decimal("0.00")
    revision = Revision(
        label="A",
        date=date(2026, 12, 18),
        number="AN-1",
        mode="indication",
        topology="single-zfs",
        currency="EUR",
        years=3,
        once_net=zero,
        per_year_net=zero,
        total_net=zero,
        valid_until=date(2027, 1, 18),
        fingerprint="0",
        positions=(),
        asked=project,
    )
    return project.model_copy(update={"revisions": (revision,)})


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = tmp_path / "work" / "p.json"
    path.parent.mkdir()
    write_project(minimal_project(), path)
    return path


def all_files(folder: Path) -> dict[str, bytes]:
    return {str(file.relative_to(folder)): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def folder_contents(folder: Path) -> dict[str, bytes]:
    return {file.name: file.read_bytes() for file in folder.iterdir()} if folder.exists() else {}


def test_sent_files_are_restored_unchanged(path: Path, tmp_path: Path) -> None:
    written, folder = write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out")
    assert folder == tmp_path / "out"
    assert folder_contents(folder) == CONTENTS
    assert read_project(path) == written
    shutil.rmtree(folder)
    restored = restore_sent_files(path, written.revisions[0], folder)
    assert {file.name: file.read_bytes() for file in restored} == CONTENTS
    assert restore_sent_files(path, written.revisions[0], folder) == restored, "the same files may stay"


def test_sent_files_survive_moving_the_folder_and_renaming_the_project(path: Path, tmp_path: Path) -> None:
    write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out")
    new_folder = shutil.move(path.parent, tmp_path / "other machine")
    moved = (Path(new_folder) / "p.json").rename(Path(new_folder) / "renamed.json")
    restore_sent_files(moved, read_project(moved).revisions[0], tmp_path / "again")
    assert folder_contents(tmp_path / "again") == CONTENTS


def test_saving_elsewhere_copies_the_sent_files(path: Path, tmp_path: Path) -> None:
    written, _ = write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out")
    elsewhere = tmp_path / "elsewhere" / "q.json"
    copy_sent_archive(written, path, elsewhere)
    restore_sent_files(elsewhere, written.revisions[0], tmp_path / "again")
    assert folder_contents(tmp_path / "again") == CONTENTS


def test_missing_or_modified_sent_files_are_reported(path: Path, tmp_path: Path) -> None:
    with pytest.raises(FileFault, match="revision A: no files were kept when it was sent"):
        restore_sent_files(path, with_revision().revisions[0], tmp_path)
    (revision,) = write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out")[0].revisions
    (archive,) = (path.parent / ARCHIVE_FOLDER).iterdir()
    (archive / "AN-1_RevA_Muster_offer.xlsx").write_bytes(b"opened and saved")
    with pytest.raises(FileFault, match=r"offer\.xlsx: was changed after it was sent"):
        restore_sent_files(path, revision, tmp_path / "again")
    assert folder_contents(tmp_path / "again") == {}
    shutil.rmtree(archive)
    with pytest.raises(FileFault, match="it stores the files of revision A, next to the project"):
        restore_sent_files(path, revision, tmp_path / "again")


def test_another_file_of_the_same_revision_is_never_replaced(path: Path, tmp_path: Path) -> None:
    """A lost project is sent again: its first revision has the same letter and number as the one already sent."""
    write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out")
    write_project(minimal_project(), path)
    before = all_files(tmp_path)
    with pytest.raises(SaveFault, match="sent files are never replaced"):
        write_sent_revision(with_revision(), dict.fromkeys(CONTENTS, b"another"), path, tmp_path / "out")
    assert all_files(tmp_path) == before


def test_sending_does_not_overwrite_a_concurrent_save(path: Path, tmp_path: Path) -> None:
    version = file_version(path)
    write_project(minimal_project().model_copy(update={"title": "of somebody else"}), path)
    before = all_files(tmp_path)
    with pytest.raises(OtherVersionFault):
        write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out", version)
    assert all_files(tmp_path) == before


@pytest.mark.parametrize("place", ["work", "out"])
def test_full_disk_leaves_no_partial_files(path: Path, tmp_path: Path, place: str, monkeypatch) -> None:
    before = all_files(tmp_path)
    real_open = os.open

    def failing_open(name, flags, *args, **kwargs):  # simulates a full disk in one of the folders
        if flags & os.O_CREAT and place in Path(name).relative_to(tmp_path).parts:
            raise OSError(28, "No space left on device", str(name))
        return real_open(name, flags, *args, **kwargs)

    monkeypatch.setattr(os, "open", failing_open)
    with pytest.raises(SaveFault, match="No space left on device"):
        write_sent_revision(with_revision(), CONTENTS, path, tmp_path / "out")
    monkeypatch.undo()
    assert all_files(tmp_path) == before
    assert not (path.parent / ARCHIVE_FOLDER).exists()


@pytest.mark.slow
@pytest.mark.posix
# The child only writes files, and needs no lock of the test runner's threads.
@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded:DeprecationWarning")
def test_interrupted_send_is_completed_or_rolled_back_on_next_start(tmp_path: Path) -> None:
    """Kill the process at each file system call in turn."""
    outcomes = set()
    for call_index in range(200):
        folder = tmp_path / str(call_index)
        path = folder / "work" / "p.json"
        path.parent.mkdir(parents=True)
        write_project(minimal_project(), path)
        if (child := os.fork()) == 0:
            exit_before_call(call_index)
            write_sent_revision(with_revision(), CONTENTS, path, folder / "out")
            os._exit(1)
        exit_code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        project = read_project(path)
        recover_interrupted_send(path, project)
        recorded = bool(project.revisions)
        assert folder_contents(folder / "out") == (CONTENTS if recorded else {}), call_index
        assert (path.parent / ARCHIVE_FOLDER).exists() is recorded, call_index
        # Temporary files next to the project are removed on its next save.
        assert not [file for file in folder.rglob(".*") if file.parent != path.parent], call_index
        outcomes.add(recorded)
        if exit_code == 1:
            break
    assert outcomes == {True, False}
    assert call_index > 10


def exit_before_call(call_index: int) -> None:
    """Make this process exit silently before the file system call with the given index."""
    remaining = [call_index]

    def with_countdown(call):
        def wrapper(*args, **kwargs):
            if remaining[0] == 0:
                os._exit(0)
            remaining[0] -= 1
            return call(*args, **kwargs)

        return wrapper

    for name in ("open", "fsync", "replace", "rename", "unlink", "mkdir", "rmdir", "write"):
        setattr(os, name, with_countdown(getattr(os, name)))


def test_opening_leaves_the_users_own_folders(tmp_path):
    user_folder = tmp_path / ARCHIVE_FOLDER / "Notes"
    user_folder.mkdir(parents=True)
    recover_interrupted_send(tmp_path / "p.json", minimal_project())
    assert user_folder.is_dir()


@pytest.mark.parametrize("unreadable", [ARCHIVE_FOLDER, "2026-11-22_RevA_0123abcd"])
def test_project_opens_despite_an_unreadable_archive_folder(tmp_path, monkeypatch, unreadable):
    archive = tmp_path / ARCHIVE_FOLDER / "2026-11-22_RevA_0123abcd"
    archive.mkdir(parents=True)
    (archive / "offer.pdf").write_bytes(b"%PDF")
    write_project(minimal_project(), tmp_path / "p.json")

    def with_access_denied(call):
        def wrapper(path, *args, **kwargs):
            if Path(path).name == unreadable:
                raise PermissionError(13, "Permission denied")
            return call(path, *args, **kwargs)

        return wrapper

    with monkeypatch.context() as patch:
        for name in ("scandir", "listdir", "stat"):
            patch.setattr(os, name, with_access_denied(getattr(os, name)))
        opened = open_project(tmp_path / "p.json")
    assert opened == minimal_project()
