"""Find the project files in a folder, and read what a list shows of them without validating the projects."""

from __future__ import annotations

import os
import stat
from collections import deque
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from itertools import islice
from pathlib import Path
from typing import Any, Final, Literal, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.inputs.held_subscriptions import Held, HeldContract, HeldSubscriptions
from wizard.model.inputs.offer_terms import SentOffer
from wizard.model.inputs.project import PROJECT_FORMAT, Customer
from wizard.model.sales.due_amounts import DueAmount, due_amounts
from wizard.model.values.faults import FileFault, sanitise_line
from wizard.model.values.units import MB
from wizard.persistence.files import read_json

PROJECT_SUFFIX: Final = ".rackwright"
"""File extension registered by the installers; older projects end in ``.json``."""
NUMBERS_FOLDER: Final = "offer-numbers"
"""Holds an empty file for each running offer number."""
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
_NO_CUSTOMER: Final = Customer()
_SUMMARY_FIELDS: Final = tuple(name for name, field in SentOffer.model_fields.items() if field.is_required())


class FileStamp(NamedTuple):
    """What tells, without reading a file, that it has changed."""

    modified_ns: int
    size: int


@dataclass(frozen=True, slots=True)
class ProjectSummary:
    """What the start page knows of a project file. It has no cost and no margin."""

    path: Path
    stamp: FileStamp | None = None
    status: Literal["read", "skipped", "embedded", "unreadable", "refused", "missing"] = "read"
    """``skipped`` is a project that is too large to read for a list, and ``embedded`` one in a PDF."""
    title: str = ""
    customer: Customer = _NO_CUSTOMER
    number: str = ""
    """The number that was sent last, or else the typed one."""
    revisions: tuple[SentOffer, ...] = ()
    """Without their items."""
    due_amounts: tuple[DueAmount, ...] = ()
    """The yearly items of the accepted revision."""
    renewed_days: frozenset[date] = frozenset()
    """The due dates that the project renews."""

    @property
    def accepted(self) -> SentOffer | None:
        """The last revision that the customer has accepted."""
        return next((sent for sent in reversed(self.revisions) if sent.outcome == "accepted"), None)


@dataclass(frozen=True, slots=True)
class FolderContents:
    """The files of a folder that may be projects, newest first."""

    stamps: dict[Path, FileStamp]
    is_complete: bool


def find_project_files(folder: Path) -> FolderContents:
    """Search a folder and its subfolders, except hidden and linked ones.

    Raises
    ------
    OSError
        If the folder itself cannot be read.
    """
    os.scandir(folder).close()
    found: list[tuple[FileStamp, Path]] = []
    entries = _walk(folder)
    for entry in with_checkpoints(islice(entries, MAX_ENTRIES)):
        if entry.name.casefold().endswith((PROJECT_SUFFIX, ".json")):
            with suppress(OSError):
                if entry.is_file():
                    found.append((_stamp_of(entry.stat()), Path(entry.path)))
    found.sort(key=lambda file: file[0], reverse=True)
    is_complete = len(found) <= MAX_FILES and next(entries, None) is None
    return FolderContents({path: stamp for stamp, path in found[:MAX_FILES]}, is_complete)


def _stamp_of(status: os.stat_result) -> FileStamp:
    return FileStamp(status.st_mtime_ns, status.st_size)


def _walk(folder: Path) -> Iterator[os.DirEntry[str]]:
    """Yield the entries level by level, so that a limit cuts off the deepest ones."""
    pending = deque([(str(folder), 0)])
    while pending:
        name, depth = pending.popleft()
        with suppress(OSError), os.scandir(name) as entries:
            for entry in entries:
                if entry.name.startswith(".") or entry.name == NUMBERS_FOLDER:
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
        summary = replace(summary, stamp=_stamp_of(status))
        with path.open("rb") as file:
            head = file.read(_HEAD_BYTES)
            if not known_project and PROJECT_FORMAT.encode() not in head:
                return None
            if head.startswith(b"%PDF-"):
                return replace(summary, status="embedded")
            if status.st_size > MAX_SUMMARY_BYTES:
                return replace(summary, status="skipped")
            summary = summarise(summary, head + file.read(MAX_SUMMARY_BYTES))
        if summary.status == "read":
            return summary
    except FileNotFoundError:
        summary = replace(summary, status="missing")
    except PermissionError:
        summary = replace(summary, status="refused")
    except OSError, ValueError:
        pass
    return summary if known_project else None


def summarise(file: ProjectSummary, content: bytes) -> ProjectSummary:
    """Return the summary of a file's content; a damaged project is marked, not raised."""
    # The content is not validated as a whole, so a value of the wrong type can raise any of these.
    with suppress(FileFault, ValueError, ArithmeticError, LookupError, TypeError, AttributeError):
        data = read_json(file.path, content)
        if data["format"] == PROJECT_FORMAT:
            return _summary_of(file, data)
    return ProjectSummary(file.path, file.stamp, "unreadable")


def _summary_of(file: ProjectSummary, data: dict[str, Any]) -> ProjectSummary:
    stored = data.get("revisions") or ()
    revisions = tuple(map(_sent_offer, stored))
    accepted = [revision for revision in stored if revision.get("outcome") == "accepted"]
    return ProjectSummary(
        file.path,
        file.stamp,
        title=_one_line(data.get("title")),
        customer=Customer.model_validate(data.get("customer", {})),
        number=_one_line(revisions[-1].number if revisions else data.get("offer", {}).get("number")),
        revisions=revisions,
        due_amounts=_due_amounts(accepted[-1]) if accepted else (),
        renewed_days=frozenset(row.due for row in _held_in(data).rows if row.renew and row.due),
    )


def _sent_offer(revision: dict[str, Any], positions: Sequence[object] = ()) -> SentOffer:
    fields = {name: revision[name] for name in _SUMMARY_FIELDS}
    return SentOffer.model_validate({**fields, "positions": positions, "outcome": revision.get("outcome")})


def _held_in(project: dict[str, Any]) -> Held:
    existing = project.get("existing", {})
    subscriptions = map(HeldSubscriptions.model_validate, existing.get("subscriptions", ()))
    return Held(tuple(subscriptions), tuple(map(HeldContract.model_validate, existing.get("contracts", ()))))


def _due_amounts(revision: dict[str, Any]) -> tuple[DueAmount, ...]:
    sent = _sent_offer(revision, [position for position in revision["positions"] if position["per"] == "year"])
    asked = revision["asked"]
    generated = {item["id"] for item in asked.get("offer", {}).get("positions", ()) if item.get("priced_for")}
    return tuple(due_amounts(sent, _held_in(asked), generated, keeps_held=sent.topology == "extension"))


def _one_line(text: str | None) -> str:
    return sanitise_line(" ".join((text or "").split()), _MAX_TEXT_LENGTH)
