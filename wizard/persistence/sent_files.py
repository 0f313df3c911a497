"""Archive the files sent with a revision next to the project, and restore them byte for byte.

The archive is a folder next to the project file, so it moves with the project to another machine and is available to
everyone who opens the project from a shared folder.

A revision is recorded if and only if its files are written. The files are archived, the documents are written under
temporary names, the project records the revision, and finally the documents are renamed. Until then, a journal file in
the archive describes the operation in progress; :func:`recover_interrupted_send` reads it after a crash.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from hashlib import sha256
from pathlib import Path
from threading import Lock
from typing import Final

from wizard.checkpoint import checkpoint_callback
from wizard.model.inputs.offer_terms import SentFile
from wizard.model.inputs.project import Project, Revision
from wizard.model.values.faults import FileFault, describe_os_error
from wizard.model.values.text import Text
from wizard.paths import check_path
from wizard.persistence.faults import SaveFault
from wizard.persistence.files import flush_folder, read_bytes, replace_file, write_files
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.temporary import remove_abandoned_files, temporary_file

ARCHIVE_FOLDER: Final = "sent-offers"
_RECOVERY_LOCK = Lock()
"""Needed because the start page's preview may read a project while it is being opened."""
_ARCHIVE_GLOB: Final = "????-??-??_Rev*_????????"
"""Matches the names from :func:`revision_archive_folder`; other folders belong to the user."""
_JOURNAL_GLOB: Final = ".rackwright-*.part"


def revision_archive_folder(path: Path, revision: Revision) -> Path:
    """Return a revision's archive folder, given the project file; different files get a different folder."""
    digest = sha256("".join(file.sha256 for file in revision.files).encode()).hexdigest()
    return path.resolve().parent / ARCHIVE_FOLDER / f"{revision.date}_Rev{revision.label}_{digest[:8]}"


# --- sending ----------------------------------------------------------------------------------------------------------


def write_sent_revision(
    project: Project, contents: Mapping[str, bytes], path: Path, directory: Path, expected_version: str | None = None
) -> tuple[Project, Path]:
    """Write the files of the last revision and the project that records it, all or nothing.

    Parameters
    ----------
    project
        The project, including the new revision.
    contents
        The content of the revision's files, by name.
    path
        The project file.
    directory
        The output folder, which is created if necessary.
    expected_version
        The version of the project file that may be replaced, as in :func:`wizard.persistence.projects.write_project`.

    Returns
    -------
    tuple of Project and Path
        The project as written, and the folder with the files: ``directory``, or the archive folder if ``directory``
        became unavailable at the last moment.

    Raises
    ------
    OtherVersionFault
        If the project was saved elsewhere in the meantime; nothing is changed.
    SaveFault
        If anything could not be written; nothing is changed.
    """
    files = tuple(SentFile(name=name, sha256=_digest(content)) for name, content in contents.items())
    revision = project.revisions[-1].model_copy(update={"files": files})
    project = project.model_copy(update={"revisions": (*project.revisions[:-1], revision)})
    targets = {directory / name: content for name, content in contents.items()}
    _reject_conflicting_files(targets)
    # Cancellation is possible before this point, but not halfway through.
    with checkpoint_callback(lambda: None), ExitStack() as cleanup:
        _archive_files(cleanup, contents, path, revision, directory)
        staged = {target: _stage_file(cleanup, target, content) for target, content in targets.items()}
        write_project(project, path, expected_version)
        try:
            for target, temporary in staged.items():
                replace_file(temporary, target)
        except OSError:
            return project, revision_archive_folder(path, revision)
        flush_folder(directory)
    return project, directory


def _archive_files(
    cleanup: ExitStack, contents: Mapping[str, bytes], path: Path, revision: Revision, directory: Path
) -> None:
    """Archive a revision's files. They are removed if ``cleanup`` exits before the revision is recorded."""
    folder = revision_archive_folder(path, revision)
    if all(check_path(folder / name).is_file for name in contents):
        return  # a copy of this project has already sent identical files

    def roll_back(error_type: type[BaseException] | None, *_: object) -> None:
        if error_type is not None and not _is_recorded(path, revision):
            shutil.rmtree(folder, ignore_errors=True)

    with _as_save_fault(folder):
        cleanup.callback(_remove_empty_folders, folder, folder.parent)
        folder.mkdir(parents=True, exist_ok=True)
        journal = json.dumps([path.name, str(directory.absolute())]).encode()
        cleanup.enter_context(temporary_file(folder / "note", journal))
    cleanup.push(roll_back)
    write_files({folder / name: content for name, content in contents.items()})
    flush_folder(folder.parent)


def _stage_file(cleanup: ExitStack, target: Path, content: bytes) -> Path:
    with _as_save_fault(target):
        target.parent.mkdir(parents=True, exist_ok=True)
        return cleanup.enter_context(temporary_file(target, content))


@contextmanager
def _as_save_fault(path: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise SaveFault(path, describe_os_error(error)) from error


def _is_recorded(path: Path, revision: Revision) -> bool:
    try:
        return any(
            recorded.label == revision.label and recorded.files == revision.files
            for recorded in read_project(path).revisions
        )
    except FileFault:
        return False


def _remove_empty_folders(*folders: Path) -> None:
    for folder in folders:
        with suppress(OSError):
            folder.rmdir()


def _digest(content: bytes) -> str:
    return sha256(content).hexdigest()


# --- after a crash ----------------------------------------------------------------------------------------------------


def recover_interrupted_send(path: Path, project: Project) -> None:
    """Complete an interrupted send if the project records its revision; otherwise roll it back.

    Anything that fails now is retried the next time.
    """
    archive = path.resolve().parent / ARCHIVE_FOLDER
    recorded = {revision_archive_folder(path, revision): revision for revision in project.revisions}
    # A colleague's folders may be unreadable, which must not prevent the project from opening.
    with _RECOVERY_LOCK, suppress(OSError):
        for folder in list(archive.glob(_ARCHIVE_GLOB)):
            with suppress(OSError):
                for journal in folder.glob(_JOURNAL_GLOB):
                    name, directory = _read_journal(journal)
                    if name in (path.name, ""):  # the others belong to other projects
                        _resolve_journal(path, journal, recorded.get(folder), Path(directory))
            _remove_empty_folders(folder)
        _remove_empty_folders(archive)


def _resolve_journal(path: Path, journal: Path, revision: Revision | None, directory: Path) -> None:
    """Complete or roll back the send described by a journal file, unless it is still in progress."""
    if revision is not None:
        try:
            restore_sent_files(path, revision, directory)
        except SaveFault:
            return
        except FileFault:
            pass  # reported when the user next restores these files
    remove_abandoned_files(journal.parent)
    if revision is None and check_path(journal).is_missing:
        shutil.rmtree(journal.parent, ignore_errors=True)
    remove_abandoned_files(directory)


def _read_journal(journal: Path) -> tuple[str, str]:
    """Return the project name and output folder from a journal file; empty strings if it is incomplete."""
    try:
        name, directory = json.loads(journal.read_bytes())
    except OSError, ValueError:
        return "", ""
    return str(name), str(directory)


# --- saving in another folder -----------------------------------------------------------------------------------------


def copy_sent_archive(project: Project, old: Path, new: Path) -> None:
    """Copy the archived files of sent revisions when a project is saved in another folder.

    Files that cannot be copied stay where they were; a later restore reports the expected location.
    """
    for revision in project.revisions:
        source = revision_archive_folder(old, revision)
        target = revision_archive_folder(new, revision)
        if revision.files and check_path(target).is_missing:
            with suppress(FileFault, SaveFault):
                write_files({target / file.name: read_bytes(source / file.name) for file in revision.files})


# --- restoring --------------------------------------------------------------------------------------------------------


def restore_sent_files(path: Path, revision: Revision, directory: Path) -> tuple[Path, ...]:
    """Restore the files of a sent revision exactly as they were sent, and return their paths.

    Raises
    ------
    FileFault
        If none were archived, the archive is not next to the project, or a file was modified.
    SaveFault
        If they cannot be written, or a file of the same name has different content.
    """
    if not revision.files:
        raise FileFault(path, [Text("revision {label}: no files were kept when it was sent", label=revision.label)])
    folder = revision_archive_folder(path, revision)
    if check_path(folder).kind in ("missing", "file"):
        raise FileFault(
            folder,
            [
                Text(
                    "is missing: it stores the files of revision {label}, next to the project",
                    label=revision.label,
                )
            ],
        )
    targets = {directory / file.name: _read_verified(folder / file.name, file) for file in revision.files}
    _reject_conflicting_files(targets)
    write_files(targets)
    return tuple(targets)


def archived_files(path: Path, revision: Revision) -> tuple[Path, ...]:
    """Return those of a revision's archived files that are there and unchanged, given the project file."""
    folder = revision_archive_folder(path, revision)
    found = []
    for file in revision.files:
        with suppress(FileFault):
            _read_verified(folder / file.name, file)
            found.append(folder / file.name)
    return tuple(found)


def _read_verified(path: Path, file: SentFile) -> bytes:
    content = read_bytes(path)
    if _digest(content) != file.sha256:
        raise FileFault(path, [Text("was changed after it was sent")])
    return content


def _reject_conflicting_files(targets: Mapping[Path, bytes]) -> None:
    """Raise a ``SaveFault`` rather than overwrite a sent file that has different content."""
    for target, content in targets.items():
        with _as_save_fault(target):
            status = check_path(target).readable()
            differs = status.is_present and (status.is_folder or target.read_bytes() != content)
        if differs:
            raise SaveFault(
                target, Text("a different file already exists for this revision, and sent files are never replaced")
            )
