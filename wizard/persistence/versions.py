"""Identify the version of a file by its content, and back up a version before it is replaced."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from itertools import count
from pathlib import Path
from typing import Final

from wizard.model.values.faults import describe_os_error
from wizard.paths import check_path
from wizard.persistence.access import read_access
from wizard.persistence.faults import OtherVersionFault, SaveFault
from wizard.persistence.temporary import temporary_file

BACKUP_SUFFIX: Final = ".bak"
"""Suffix of backup copies, which keeps them out of searches for projects in a folder."""


@dataclass(frozen=True, slots=True)
class StoredVersion:
    """The version of a catalogue or branding that was read. Saving the edits may replace this version only."""

    path: Path
    version: str


def require_version(path: Path, found: str, expected: str | None) -> None:
    """Refuse to replace a version other than the one that was read.

    An empty version means that there is no file. If ``expected`` is None, any version may be replaced.

    Raises
    ------
    OtherVersionFault
        If someone else has saved in the meantime.
    """
    if found and expected is not None and found != expected:
        raise OtherVersionFault(path)


def content_version(content: bytes) -> str:
    """Return the version identifier of some content: its SHA-256 hash."""
    return sha256(content).hexdigest()


def file_version(path: Path) -> str:
    """Return the version identifier of a file, or an empty string if it does not exist.

    Raises
    ------
    OSError
        If the file cannot be read.
    """
    try:
        return content_version(path.read_bytes())
    except FileNotFoundError, NotADirectoryError:
        return ""


def back_up_version(path: Path, suffix: str = "", folder: Path | None = None) -> Path | None:
    """Copy a file to a unique name that later saves leave alone; return it, or None if there is no file.

    The name contains the time at which that version was saved and ends in ``suffix``. Each version is kept once, next
    to the file or in ``folder``.

    Raises
    ------
    SaveFault
        If it could not be copied.
    """
    try:
        if not check_path(path).readable().is_file:
            return None
        status = path.stat()
        content = path.read_bytes()
        names = versioned_names(
            (folder or path.parent) / path.name, datetime.fromtimestamp(status.st_mtime).astimezone(), suffix
        )
        copy = next(name for name in names if not check_path(name).is_present or name.read_bytes() == content)
        if not check_path(copy).is_present:
            with temporary_file(copy, content, read_access(path)) as temporary:
                temporary.replace(copy)
    except OSError as error:
        raise SaveFault(path, describe_os_error(error)) from error
    return copy


def unused_path(path: Path) -> Path:
    """Return ``path`` or, if that is taken, the first free one with a number after its stem."""
    candidates = (path.with_stem(f"{path.stem}{number or ''}") for number in count())
    return next(candidate for candidate in candidates if not check_path(candidate).is_present)


def versioned_names(path: Path, saved: datetime, suffix: str = "") -> Iterator[Path]:
    """Yield an endless series of names for the version of a file that was saved at ``saved``."""
    stem, dot, extension = path.name.partition(".")
    for number in count(1):
        counter = "" if number == 1 else f"-{number}"
        yield path.with_name(f"{stem}-{saved:%Y-%m-%d-%H%M%S}{counter}{dot}{extension}{suffix}")


def write_with_backup(path: Path, write: Callable[[], object]) -> Path | None:
    """Call ``write`` after backing up the existing file; return the backup, or None if nothing changed.

    A single ``.bak`` is not enough: the next save would replace it and lose the user's edits.

    Raises
    ------
    SaveFault
        If the backup failed; nothing is written in that case.
    """
    backup = back_up_version(path, BACKUP_SUFFIX)
    write()
    if backup is None or file_version(backup) != file_version(path):
        return backup
    backup.unlink()
    return None
