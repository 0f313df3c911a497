"""The log: when the program began, and what went wrong. It lies beside the settings and never grows large."""

from __future__ import annotations

import faulthandler
import os
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from wizard.persistence.home import make_private, settings_path

LARGEST = 200_000
"""Bytes; what was written before lies in a second file, and what is older still is gone."""


def log_path() -> Path:
    """Return where the log is."""
    return settings_path().parent / "rackwright.log"


def write_log(text: str) -> None:
    """Add an entry. A log that cannot be written keeps nobody from working."""
    path = log_path()
    with suppress(OSError):
        make_private(path.parent)
        if path.exists() and path.stat().st_size > LARGEST:
            path.replace(path.with_suffix(".old.log"))
        with path.open("a", encoding="utf-8", errors="replace") as file:
            file.write(f"{datetime.now(UTC):%Y-%m-%d %H:%M:%S} UTC  {text}\n")


def watch_crashes() -> None:
    """Let the log say where the program was, should it end without a word: in native code no exception is raised."""
    with suppress(OSError):
        # Open to the end: whoever crashes can open nothing any more.
        faulthandler.enable(os.open(log_path(), os.O_WRONLY | os.O_APPEND))
