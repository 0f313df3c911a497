"""The files that went out with a revision: kept beside the project, and had again byte for byte.

They lie in a folder beside the project file and go where it goes: to another machine with its folder, and to everybody
who opens it from a shared one.

A revision is recorded if its files are written, and only then. First they are kept, then the documents are written
under names that nobody reads, then the project records the revision, then the documents get their names. Until the end
a note beside the kept files says what is under way: :func:`finish_sending` reads it after a crash.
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
"""The preview of the start page may read a project while it is being opened."""
_KEPT_FOLDERS: Final = "????-??-??_Rev*_????????"
"""Matches the names of :func:`kept_folder`; other folders are the user's."""
_NOTES: Final = ".rackwright-*.part"


def kept_folder(path: Path, revision: Revision) -> Path:
    """Return where the files of a revision are kept, from the file of its project: others have another folder."""
    whole = sha256("".join(file.sha256 for file in revision.files).encode()).hexdigest()
    return path.resolve().parent / FOLDER / f"{revision.date}_Rev{revision.label}_{whole[:8]}"


# --- sending ----------------------------------------------------------------------------------------------------------


def write_sent(
    project: Project, contents: Mapping[str, bytes], path: Path, directory: Path, instead_of: str | None = None
) -> tuple[Project, Path]:
    """Write the files of the last revision, and the project that records it: all of it or nothing.

    Parameters
    ----------
    project
        With the new revision.
    contents
        What its files hold, by their names.
    path
        File of the project.
    directory
        Where the files are wanted; it is made if it does not exist.
    instead_of
        The version of the project's file that may be replaced, as in :func:`wizard.persistence.projects.write_project`.

    Returns
    -------
    tuple of Project and Path
        The project as it was written, and the folder of the files: ``directory``, or the one in which they are kept
        where that went away in the last moment.

    Raises
    ------
    OtherVersionFault
        If somebody else has saved the project meanwhile; then everything is as it was.
    SaveFault
        If anything could not be written; then, too.
    """
    files = tuple(SentFile(name=name, sha256=_digest(content)) for name, content in contents.items())
    revision = project.revisions[-1].model_copy(update={"files": files})
    project = project.model_copy(update={"revisions": (*project.revisions[:-1], revision)})
    places = {directory / name: content for name, content in contents.items()}
    _refuse_others(places)
    # Whoever waits for it can stop it before, and not half way.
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
    """Keep the files of a revision. They go again if the work of ``made`` ends without recording it."""
    folder = kept_folder(path, revision)
    if all((folder / name).is_file() for name in contents):
        return  # a copy of this project has sent the very same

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
    """Write what was interrupted of a revision that the project records, and take back what it does not record.

    What cannot be done now is left for the next time.
    """
    home = path.resolve().parent / FOLDER
    recorded = {kept_folder(path, one): one for one in project.revisions}
    # A colleague's folders may be unreadable, which must not keep the project from opening.
    with _FINISHING, suppress(OSError):
        for folder in list(home.glob(_KEPT_FOLDERS)):
            with suppress(OSError):
                for note in folder.glob(_NOTES):
                    name, directory = _read_note(note)
                    if name in (path.name, ""):  # others are those of other projects
                        _settle(path, note, recorded.get(folder), Path(directory))
            _remove_empty(folder)
        _remove_empty(home)


def _settle(path: Path, note: Path, revision: Revision | None, directory: Path) -> None:
    """Finish what a note speaks of, unless somebody is still at it."""
    if revision is not None:
        try:
            write_again(path, revision, directory)
        except SaveFault:
            return
        except FileFault:
            pass  # whoever wants them again is told
    remove_leftovers(note.parent)
    if revision is None and not note.exists():
        shutil.rmtree(note.parent, ignore_errors=True)
    remove_leftovers(directory)


def _read_note(note: Path) -> tuple[str, str]:
    """Return the name of the project and the folder of the documents; nothing where it was not written to its end."""
    try:
        name, directory = json.loads(note.read_bytes())
    except (OSError, ValueError):
        return "", ""
    return str(name), str(directory)


# --- elsewhere --------------------------------------------------------------------------------------------------------


def take_along(project: Project, old: Path, new: Path) -> None:
    """Keep the files of sent revisions beside a project that is now saved in another folder, too.

    What cannot be copied stays where it was: whoever wants it again is told where it is looked for.
    """
    for revision in project.revisions:
        there, here = kept_folder(old, revision), kept_folder(new, revision)
        if revision.files and not here.exists():
            with suppress(FileFault, SaveFault):
                write_files({here / file.name: read_bytes(there / file.name) for file in revision.files})


# --- once more --------------------------------------------------------------------------------------------------------


def write_again(path: Path, revision: Revision, directory: Path) -> tuple[Path, ...]:
    """Write the files of a sent revision once more, as they went out, and return them.

    Raises
    ------
    FileFault
        If none were kept, they are not beside the project, or somebody has changed them.
    SaveFault
        If they cannot be written, or a file of the same name says something else.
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
    """Refuse to take the place of a file that was sent and says something else."""
    for place, content in places.items():
        with _said_of(place):
            other = place.exists() and (place.is_dir() or place.read_bytes() != content)
        if other:
            raise SaveFault(
                place, Text("a different file already exists for this revision, and sent files are never replaced")
            )
