"""The size-limited log of program starts and errors, stored next to the settings."""

from __future__ import annotations

import faulthandler
import os
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from wizard.paths import check_path
from wizard.persistence.home import create_private_folder, settings_path

MAX_LOG_BYTES = 200_000
"""The size at which the log is rotated; one previous file is kept."""


def log_path() -> Path:
    """Return the path of the log file."""
    return settings_path().parent / "rackwright.log"


def write_log(text: str) -> None:
    """Append an entry, ignoring write errors."""
    path = log_path()
    with suppress(OSError):
        create_private_folder(path.parent)
        if check_path(path).is_file and path.stat().st_size > MAX_LOG_BYTES:
            path.replace(path.with_suffix(".old.log"))
        with path.open("a", encoding="utf-8", errors="replace") as file:
            file.write(f"{datetime.now(UTC):%Y-%m-%d %H:%M:%S} UTC  {text}\n")


def enable_crash_log() -> None:
    """Log a traceback if the program crashes in native code, where no exception is raised."""
    with suppress(OSError):
        # The file stays open: a crashing process can no longer open it.
        faulthandler.enable(os.open(log_path(), os.O_WRONLY | os.O_APPEND))
