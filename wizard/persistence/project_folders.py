"""Find the project files in a folder, and read what a list shows of them without validating the projects."""

from __future__ import annotations

import os
import stat
from collections import deque
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import islice
from pathlib import Path
from typing import Any, Final, Literal

from wizard.checkpoint import with_checkpoints
from wizard.model.inputs.offer_terms import SentOffer
from wizard.model.inputs.project import PROJECT_FORMAT
from wizard.model.values.faults import FileFault, sanitise_line
from wizard.model.values.units import MB
from wizard.persistence.files import read_json

PROJECT_SUFFIX: Final = ".rackwright"
"""File extension registered by the installers; older projects end in ``.json``."""
MAX_DEPTH: Final = 5
"""Levels of subfolders that are searched."""
MAX_ENTRIES: Final = 100_000
"""Files and folders of any kind that are looked at."""
MAX_FILES: Final = 5_000
MAX_SUMMARY_BYTES: Final = 8 * MB
"""A larger project is listed by its file name only."""
_HEAD_BYTES: Final = 4096
"""A project in a ``.json`` file is recognised by its format name within this many bytes from the start."""
_MAX_TEXT_LENGTH: Final = 200
_SUMMARY_FIELDS: Final = tuple(name for name, field in SentOffer.model_fields.items() if field.is_required())


@dataclass(frozen=True, slots=True)
class ProjectSummary:
    """What a list shows of a project file."""

    path: Path
    saved: datetime | None = None
    status: Literal["read", "skipped", "unreadable", "refused", "missing", "pending"] = "read"
    """``skipped`` is a project that is too large to read for a list, or is embedded in a PDF.

    ``pending`` is one whose folder has not answered yet.
    """
    title: str = ""
    customer: str = ""
    number: str = ""
    sent: SentOffer | None = None
    """The last sent revision, without its items."""


@dataclass(frozen=True, slots=True)
class FolderContents:
    """The files of a folder that may be projects, newest first."""

    paths: tuple[Path, ...]
    is_complete: bool


def find_project_files(folder: Path) -> FolderContents:
    """Search a folder and its subfolders, except hidden and linked ones.

    Raises
    ------
    OSError
        If the folder itself cannot be read.
    """
    os.scandir(folder).close()
    found: list[tuple[float, Path]] = []
    entries = _walk(folder)
    for entry in with_checkpoints(islice(entries, MAX_ENTRIES)):
        if entry.name.casefold().endswith((PROJECT_SUFFIX, ".json")):
            with suppress(OSError):
                if entry.is_file():
                    found.append((entry.stat().st_mtime, Path(entry.path)))
    found.sort(key=lambda file: file[0], reverse=True)
    is_complete = len(found) <= MAX_FILES and next(entries, None) is None
    return FolderContents(tuple(path for _, path in found[:MAX_FILES]), is_complete)


def _walk(folder: Path) -> Iterator[os.DirEntry[str]]:
    """Yield the entries level by level, so that a limit cuts off the deepest ones."""
    pending = deque([(str(folder), 0)])
    while pending:
        name, depth = pending.popleft()
        with suppress(OSError), os.scandir(name) as entries:
            for entry in entries:
                if entry.name.startswith("."):
                    continue
                if depth < MAX_DEPTH and entry.is_dir(follow_symlinks=False):
                    pending.append((entry.path, depth + 1))
                yield entry


def read_summary(path: Path, *, known_project: bool = False) -> ProjectSummary | None:
    """Return a file's summary, or None if it is another kind of file; a damaged project is marked, not raised."""
    summary = ProjectSummary(path, status="unreadable")
    known_project = known_project or path.suffix.casefold() == PROJECT_SUFFIX
    try:
        status = path.stat()
        if not stat.S_ISREG(status.st_mode):
            return summary if known_project else None
        summary = replace(summary, saved=datetime.fromtimestamp(status.st_mtime).astimezone())
        with path.open("rb") as file:
            head = file.read(_HEAD_BYTES)
            if not known_project and PROJECT_FORMAT.encode() not in head:
                return None
            if status.st_size > MAX_SUMMARY_BYTES or head.startswith(b"%PDF-"):
                return replace(summary, status="skipped")
            data = read_json(path, head + file.read(MAX_SUMMARY_BYTES))
        if data["format"] == PROJECT_FORMAT:
            return _with_content(summary, data)
    except FileNotFoundError:
        summary = replace(summary, status="missing")
    except PermissionError:
        summary = replace(summary, status="refused")
    except OSError, FileFault, ValueError, OverflowError, LookupError, TypeError, AttributeError:
        pass  # the content is not validated, so a value of the wrong type can raise any of these
    return summary if known_project else None


def _with_content(summary: ProjectSummary, data: dict[str, Any]) -> ProjectSummary:
    sent = None
    if revisions := data.get("revisions"):
        last = revisions[-1]
        fields = {name: last[name] for name in _SUMMARY_FIELDS}
        sent = SentOffer.model_validate({**fields, "positions": (), "outcome": last.get("outcome")})
    return replace(
        summary,
        status="read",
        title=_one_line(data.get("title")),
        customer=_one_line(data.get("customer", {}).get("name")),
        number=_one_line(data.get("offer", {}).get("number") if sent is None else sent.number),
        sent=sent,
    )


def _one_line(text: str | None) -> str:
    return sanitise_line(" ".join((text or "").split()), _MAX_TEXT_LENGTH)
