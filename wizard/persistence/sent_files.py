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

from wizard.checkpoint import at_checkpoints
from wizard.model.commercial import SentFile
from wizard.model.faults import FileFault, system_reason
from wizard.model.project import Project, Revision
from wizard.model.text import Text
from wizard.persistence.faults import SaveFault
from wizard.persistence.files import flush_folder, read_bytes, replace_file, write_files
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.temporary import remove_leftovers, temporary_file

FOLDER: Final = "sent-offers"
_FINISHING = Lock()
"""Needed because the start page's preview may read a project while it is being opened."""
_KEPT_FOLDERS: Final = "????-??-??_Rev*_????????"
"""Matches the names from :func:`revision_archive_folder`; other folders belong to the user."""
_NOTES: Final = ".rackwright-*.part"


def kept_folder(path: Path, revision: Revision) -> Path:
    """Return a revision's archive folder, given the project file; different files get a different folder."""
    whole = sha256("".join(file.sha256 for file in revision.files).encode()).hexdigest()
    return path.resolve().parent / FOLDER / f"{revision.date}_Rev{revision.label}_{whole[:8]}"


# --- sending ----------------------------------------------------------------------------------------------------------


def write_sent(
    project: Project, contents: Mapping[str, bytes], path: Path, directory: Path, instead_of: str | None = None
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
    instead_of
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
    places = {directory / name: content for name, content in contents.items()}
    _refuse_others(places)
    # Cancellation is possible before this point, but not halfway through.
    with at_checkpoints(lambda: None), ExitStack() as made:
        _keep(made, contents, path, revision, directory)
        fresh = {place: _staged(made, place, content) for place, content in places.items()}
        write_project(project, path, instead_of)
        try:
            for place, new in fresh.items():
                replace_file(new, place)
        except (OSError, SaveFault):
            return project, kept_folder(path, revision)
        flush_folder(directory)
    return project, directory


def _keep(made: ExitStack, contents: Mapping[str, bytes], path: Path, revision: Revision, directory: Path) -> None:
    """Archive a revision's files. They are removed if ``cleanup`` exits before the revision is recorded."""
    folder = kept_folder(path, revision)
    if all((folder / name).is_file() for name in contents):
        return  # a copy of this project has already sent identical files

    def take_back(kind: type[BaseException] | None, *_: object) -> None:
        if kind is not None and not _is_recorded(path, revision):
            shutil.rmtree(folder, ignore_errors=True)

    with _said_of(folder):
        made.callback(_remove_empty, folder, folder.parent)
        folder.mkdir(parents=True, exist_ok=True)
        note = json.dumps([path.name, str(directory.absolute())]).encode()
        made.enter_context(temporary_file(folder / "note", note))
    made.push(take_back)
    write_files({folder / name: content for name, content in contents.items()})
    flush_folder(folder.parent)


def _staged(made: ExitStack, place: Path, content: bytes) -> Path:
    with _said_of(place):
        place.parent.mkdir(parents=True, exist_ok=True)
        return made.enter_context(temporary_file(place, content))


@contextmanager
def _said_of(path: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise SaveFault(path, system_reason(error)) from error


def _is_recorded(path: Path, revision: Revision) -> bool:
    try:
        return any(one.label == revision.label and one.files == revision.files for one in read_project(path).revisions)
    except FileFault:
        return False


def _remove_empty(*folders: Path) -> None:
    for one in folders:
        with suppress(OSError):
            one.rmdir()


def _digest(content: bytes) -> str:
    return sha256(content).hexdigest()


# --- after a crash ----------------------------------------------------------------------------------------------------


def finish_sending(path: Path, project: Project) -> None:
    """Complete an interrupted send if the project records its revision; otherwise roll it back.

    Anything that fails now is retried the next time.
    """
    home = path.resolve().parent / FOLDER
    recorded = {kept_folder(path, one): one for one in project.revisions}
    # A colleague's folders may be unreadable, which must not prevent the project from opening.
    with _FINISHING, suppress(OSError):
        for folder in list(home.glob(_KEPT_FOLDERS)):
            with suppress(OSError):
                for note in folder.glob(_NOTES):
                    name, directory = _read_note(note)
                    if name in (path.name, ""):  # the others belong to other projects
                        _settle(path, note, recorded.get(folder), Path(directory))
            _remove_empty(folder)
        _remove_empty(home)


def _settle(path: Path, note: Path, revision: Revision | None, directory: Path) -> None:
    """Complete or roll back the send described by a journal file, unless it is still in progress."""
    if revision is not None:
        try:
            write_again(path, revision, directory)
        except SaveFault:
            return
        except FileFault:
            pass  # reported when the user next restores these files
    remove_leftovers(note.parent)
    if revision is None and not note.exists():
        shutil.rmtree(note.parent, ignore_errors=True)
    remove_leftovers(directory)


def _read_note(note: Path) -> tuple[str, str]:
    """Return the project name and output folder from a journal file; empty strings if it is incomplete."""
    try:
        name, directory = json.loads(note.read_bytes())
    except (OSError, ValueError):
        return "", ""
    return str(name), str(directory)


# --- saving in another folder -----------------------------------------------------------------------------------------


def take_along(project: Project, old: Path, new: Path) -> None:
    """Copy the archived files of sent revisions when a project is saved in another folder.

    Files that cannot be copied stay where they were; a later restore reports the expected location.
    """
    for revision in project.revisions:
        there, here = kept_folder(old, revision), kept_folder(new, revision)
        if revision.files and not here.exists():
            with suppress(FileFault, SaveFault):
                write_files({here / file.name: read_bytes(there / file.name) for file in revision.files})


# --- restoring --------------------------------------------------------------------------------------------------------


def write_again(path: Path, revision: Revision, directory: Path) -> tuple[Path, ...]:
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
    folder = kept_folder(path, revision)
    if not folder.is_dir():
        raise FileFault(
            folder,
            [
                Text(
                    "is missing: it stores the files of revision {label}, next to the project",
                    label=revision.label,
                )
            ],
        )
    places = {directory / file.name: _as_sent(folder / file.name, file) for file in revision.files}
    _refuse_others(places)
    write_files(places)
    return tuple(places)


def _as_sent(path: Path, file: SentFile) -> bytes:
    content = read_bytes(path)
    if _digest(content) != file.sha256:
        raise FileFault(path, [Text("was changed after it was sent")])
    return content


def _refuse_others(places: Mapping[Path, bytes]) -> None:
    """Raise a ``SaveFault`` rather than overwrite a sent file that has different content."""
    for place, content in places.items():
        with _said_of(place):
            other = place.exists() and (place.is_dir() or place.read_bytes() != content)
        if other:
            raise SaveFault(
                place, Text("a different file already exists for this revision, and sent files are never replaced")
            )
