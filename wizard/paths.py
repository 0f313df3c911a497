"""The one check of what is at a user's path, which may be on a share that refuses access, has gone or hangs.

``Path.exists``, ``is_file`` and ``is_dir`` do not suit such a path. They report a refused file as missing.
"""

from __future__ import annotations

import errno
import os
import stat
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import Thread
from typing import Final, Literal, NamedTuple

SHARE_PATIENCE_SECONDS: Final = 0.3
"""How long the window waits for a path that it can do without, such as the folder in which a dialog starts."""
_ABSENT_ERRORS: Final = (errno.ENOENT, errno.ENOTDIR, errno.ENAMETOOLONG)
_ABSENT_WINDOWS_ERRORS: Final = (21, 123)
"""ERROR_NOT_READY for a drive without its medium, and ERROR_INVALID_NAME."""


class PathStatus(NamedTuple):
    """What is at a path. ``unreadable`` means that the file system does not say, so a file may well be there."""

    kind: Literal["file", "folder", "other", "missing", "unreadable"]
    error: OSError | None = None
    """Why the path is missing or unreadable."""

    @property
    def is_file(self) -> bool:
        """Whether it is known to be a regular file."""
        return self.kind == "file"

    @property
    def is_folder(self) -> bool:
        """Whether it is a folder that the user may enter."""
        return self.kind == "folder"

    @property
    def is_present(self) -> bool:
        """Whether something is known to be there."""
        return self.error is None

    @property
    def is_missing(self) -> bool:
        """Whether nothing is there for certain."""
        return self.kind == "missing"

    def readable(self) -> PathStatus:
        """Return this status, for a caller that must know whether the path exists.

        Raises
        ------
        OSError
            If the path is unreadable.
        """
        if self.error is not None and not self.is_missing:
            raise self.error
        return self


def check_path(path: Path | str, *, timeout_seconds: float | None = None) -> PathStatus:
    """Return what is at a path, without ever raising. One that does not answer within the timeout is unreadable."""
    if timeout_seconds is None:
        return _read_status(path)
    answer = SimpleQueue[PathStatus]()
    Thread(target=lambda: answer.put(_read_status(path)), name="path check", daemon=True).start()
    try:
        return answer.get(timeout=timeout_seconds)
    except Empty:
        return PathStatus("unreadable", _error_for(errno.ETIMEDOUT, path))


def _read_status(path: Path | str) -> PathStatus:
    name = os.fspath(path)
    try:
        mode = os.stat(name).st_mode  # noqa: PTH116 - Path would take an empty name for the current folder
        if stat.S_ISDIR(mode):
            # Its parent reveals that a folder exists. Only looking inside shows whether it may be entered.
            os.stat(os.path.join(name, os.curdir))  # noqa: PTH116, PTH118 - Path would drop the dot
            return PathStatus("folder")
    except OSError as error:
        error.filename = name
        is_absent = error.errno in _ABSENT_ERRORS or getattr(error, "winerror", None) in _ABSENT_WINDOWS_ERRORS
        return PathStatus("missing" if is_absent else "unreadable", error)
    except ValueError:  # a null character in the name
        return PathStatus("missing", _error_for(errno.ENOENT, name))
    return PathStatus("file" if stat.S_ISREG(mode) else "other")


def _error_for(number: int, path: Path | str) -> OSError:
    return OSError(number, os.strerror(number), os.fspath(path))
