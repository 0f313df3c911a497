"""Temporary files for atomic writes: created next to their target, and cleaned up after a crash."""

from __future__ import annotations

import os
import re
import secrets
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from importlib import import_module
from pathlib import Path
from typing import Any, Final

from wizard.persistence.access import OWNER_ONLY, FileAccess, grant_access

fcntl: Any = None  # not available on Windows
with suppress(ImportError):
    fcntl = import_module("fcntl")

_FILE_MODE: Final = 0o666  # reduced by the user's umask
_TEMPORARY_NAME: Final = re.compile(r"\.(rackwright-)?[0-9a-f]{16}\.part")
_ABANDONED_SECONDS: Final = 3600
"""Age after which a temporary file is considered abandoned. Used only where there is no lock: on Windows, and for files
of older versions that did not lock them.
"""


@contextmanager
def temporary_file(
    target: Path, content: bytes, access: FileAccess | None = None, *, private: bool = False, flush: bool = True
) -> Iterator[Path]:
    """Write a temporary file in the folder of ``target``; it is deleted on exit unless it was renamed.

    It stays locked until then, so that other processes know it is in use. ``access`` is that of the file it
    replaces; ``private`` makes it readable only by its owner.
    """
    if private and access is not None:
        access = access.for_owner_only()
    temporary, handle = _create_with_access(target, access, OWNER_ONLY if private else _FILE_MODE)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(content)
            file.flush()
            if flush:
                os.fsync(file.fileno())
            if fcntl is not None:
                yield temporary
        if fcntl is None:  # Windows cannot rename an open file
            yield temporary
    finally:
        temporary.unlink(missing_ok=True)


def _create_with_access(target: Path, access: FileAccess | None, usual_mode: int) -> tuple[Path, int]:
    if access is None:
        return _create_locked(target, usual_mode)
    # Whoever opens the file now can read it later, so a replacement starts with the least access.
    temporary, handle = _create_locked(target, OWNER_ONLY)
    initial_mode = grant_access(handle, access)
    if initial_mode is None:
        return temporary, handle
    os.close(handle)
    temporary.unlink(missing_ok=True)
    return _create_locked(target, initial_mode)


def _create_locked(target: Path, mode: int) -> tuple[Path, int]:
    while True:
        temporary = target.with_name(f".rackwright-{secrets.token_hex(8)}.part")
        handle = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL | getattr(os, "O_BINARY", 0), mode)
        if fcntl is None:
            return temporary, handle
        # a file system without locks, where no other process can remove it as a leftover either
        with suppress(OSError):
            fcntl.flock(handle, fcntl.LOCK_EX)
        if os.fstat(handle).st_nlink:
            return temporary, handle
        os.close(handle)  # removed as a leftover just before it was locked


def remove_abandoned_files(folder: Path) -> None:
    """Remove temporary files whose writer was killed, leaving those that are still in use."""
    with suppress(OSError), os.scandir(folder) as entries:
        for entry in entries:
            if match := _TEMPORARY_NAME.fullmatch(entry.name):
                with suppress(OSError):
                    _remove_if_abandoned(Path(entry.path), locked=match[1] is not None and fcntl is not None)


def _remove_if_abandoned(path: Path, *, locked: bool) -> None:
    if not locked and time.time() - path.stat().st_mtime < _ABANDONED_SECONDS:
        return
    if fcntl is None:
        path.unlink()
        return
    handle = os.open(path, os.O_RDWR)
    try:
        fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        path.unlink()
    finally:
        os.close(handle)
