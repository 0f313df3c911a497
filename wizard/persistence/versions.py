"""Identify the version of a file by its content, and back up a version before it is replaced."""

from __future__ import annotations

import stat
from collections.abc import Callable, Iterator
from datetime import datetime
from hashlib import sha256
from itertools import count
from pathlib import Path
from typing import Final

from wizard.model.faults import system_reason
from wizard.persistence.faults import SaveFault
from wizard.persistence.temporary import temporary_file

KEPT: Final = ".bak"
"""Suffix of backup copies, which keeps them out of searches for projects in a folder."""


def version(content: bytes) -> str:
    """Return the version identifier of some content: its SHA-256 hash."""
    return sha256(content).hexdigest()


def version_of(path: Path) -> str:
    """Return the version identifier of a file, or an empty string if it does not exist.

    Raises
    ------
    OSError
        If the file cannot be read.
    """
    try:
        return version(path.read_bytes())
    except (FileNotFoundError, NotADirectoryError):
        return ""


def set_aside(path: Path, ending: str = "", home: Path | None = None) -> Path | None:
    """Copy a file to a unique name that later saves leave alone; return it, or None if there is no file.

    The name contains the time at which that version was saved and ends in ``suffix``. Each version is kept once, next
    to the file or in ``folder``.

    Raises
    ------
    SaveFault
        If it could not be copied.
    """
    if not path.is_file():
        return None
    try:
        known, content = path.stat(), path.read_bytes()
        names = names_beside(
            (home or path.parent) / path.name, datetime.fromtimestamp(known.st_mtime).astimezone(), ending
        )
        copy = next(name for name in names if not name.exists() or name.read_bytes() == content)
        if not copy.exists():
            with temporary_file(copy, content, stat.S_IMODE(known.st_mode)) as fresh:
                fresh.replace(copy)
    except OSError as error:
        raise SaveFault(path, system_reason(error)) from error
    return copy


def names_beside(path: Path, saved: datetime, ending: str = "") -> Iterator[Path]:
    """Yield an endless series of names for the version of a file that was saved at ``saved``."""
    stem, dot, kind = path.name.partition(".")
    for number in count(1):
        again = "" if number == 1 else f"-{number}"
        yield path.with_name(f"{stem}-{saved:%Y-%m-%d-%H%M%S}{again}{dot}{kind}{ending}")


def replacing(path: Path, write: Callable[[], object]) -> Path | None:
    """Call ``write`` after backing up the existing file; return the backup, or None if nothing changed.

    A single ``.bak`` is not enough: the next save would replace it and lose the user's edits.

    Raises
    ------
    SaveFault
        If the backup failed; nothing is written in that case.
    """
    kept = set_aside(path, KEPT)
    write()
    if kept is None or version_of(kept) != version_of(path):
        return kept
    kept.unlink()
    return None
