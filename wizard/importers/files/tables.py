"""Read workbooks and CSV files into plain tables of cells, regardless of their content."""

from __future__ import annotations

import hashlib
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import Thread
from time import monotonic
from typing import Any, Final

from wizard.checkpoint import checkpoint, with_checkpoints
from wizard.importers.files import csvtext, limits, worker
from wizard.importers.files.refusals import REFUSALS
from wizard.model.faults import FileFault, naming
from wizard.model.progress import reached
from wizard.model.text import Text
from wizard.process import FROZEN_SWITCH

ANY_SHEET: Final = frozenset({worker.ANY})
"""Selects all sheets if the workbook has none of those requested by name."""
Cell = str | int | float | bool
"""An empty cell is an empty string."""

_TOO_LONG: Final = getattr(signal, "SIGXCPU", 24)
"""The signal that ends a process at its CPU limit. Windows has no signals and no negative exit status."""
_MOMENT: Final = 0.2
"""Interval between checks for cancellation."""
_ROWS_SHOWN: Final = 12
_SHOWN: Final = 40
"""Number of characters quoted from a text that no format recognises."""


@dataclass(frozen=True)
class Table:
    """A sheet or CSV file: a header and the non-empty rows, each with its row number in the file."""

    name: str
    header: tuple[str, ...]
    rows: tuple[tuple[int, list[Cell]], ...]
    notes: tuple[Text, ...] = ()


@dataclass(frozen=True)
class Source:
    """The content of one imported file or folder."""

    name: str
    tables: dict[str, Table]
    """The tables requested by any format, by case-folded name."""
    sheets: tuple[str, ...]
    """The names of all sheets or files, for error messages."""
    digest: str
    """A hash of the content, independent of the file name."""
    text: str = ""
    """The whole content of a non-tabular file, such as JSON."""
    notes: tuple[Text, ...] = ()
    """Notes on content that was skipped before parsing."""
    given: Mapping[str, str] = field(default_factory=dict)
    """The user's column mapping: a heading for each field, optionally followed by a unit."""
    own: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The headings of the application's own table, by field, for rows pasted back from a spreadsheet."""


def fold_name(name: str) -> str:
    """Normalise a sheet name for lookup: older RVTools versions wrote ``tabvInfo`` for ``vInfo``."""
    folded = name.strip().casefold()
    return folded.removeprefix("tab") if folded.startswith(("tabv", "tabdv")) else folded


def table(name: str, rows: Iterable[tuple[int, list[Cell]]]) -> Table:
    """Build a table from rows, dropping blank ones; the first non-empty row is the header."""
    kept = [(number, row) for number, row in rows if any(row) or row.count("") < len(row)]
    if not kept:
        return Table(name, (), ())
    return Table(name, tuple(str(cell) for cell in kept[0][1]), tuple(kept[1:]))


def digest(paths: Iterable[Path]) -> str:
    """Return a SHA-256 hash of the content of the files."""
    whole = hashlib.sha256()
    for path in paths:
        with path.open("rb") as file:
            whole.update(hashlib.file_digest(file, "sha256").digest())
    return whole.hexdigest()


# --- CSV -------------------------------------------------------------------------------------------------------------


def read_csv(path: Path, name: str) -> Table:
    """Return a CSV file as a table.

    Raises
    ------
    FileFault
        If the file is too large or binary.
    """
    if path.stat().st_size > limits.CSV_BYTES:
        raise _too_large(path, limits.CSV_BYTES)
    with naming(path.name):
        records, broken = csvtext.parse(path.read_bytes())
    found = table(name, records)
    return replace(found, notes=(broken,)) if broken else found


def read_text(path: Path) -> Source:
    """Read a non-tabular text file.

    Raises
    ------
    FileFault
        If the file is too large or binary.
    """
    if path.stat().st_size > limits.CSV_BYTES:
        raise _too_large(path, limits.CSV_BYTES)
    with naming(path.name):
        text = csvtext.decode(path.read_bytes())
    return Source(path.name, {}, (" ".join(text[:_SHOWN].split()),), digest((path,)), text)


# --- workbooks -------------------------------------------------------------------------------------------------------


def read_workbook(path: Path, wanted: frozenset[str], left_out: Mapping[str, Iterable[int]] | None = None) -> Source:
    """Read the requested sheets of a workbook in a child process.

    Parameters
    ----------
    path
        The workbook.
    wanted
        Sheet names normalised by :func:`normalise_sheet_name`, and :data:`ANY_SHEET`.
    left_out
        Zero-based indices of unused columns, by sheet; they are omitted from the tables.

    Raises
    ------
    FileFault
        If the file is damaged, password-protected, malicious or too large.
    """
    if path.stat().st_size > limits.FILE_BYTES:
        raise _too_large(path, limits.FILE_BYTES)
    numbers = {name: ",".join(map(str, columns)) for name, columns in (left_out or {}).items()}
    spellings = [f"{tab}{name}:{numbers.get(name, '')}" for name in sorted(wanted) for tab in ("", "tab")]
    with _reader(path, spellings) as reader:
        try:
            with naming(path.name):
                return _source(path, _said(reader))
        finally:
            reader.kill()


def child_command() -> list[str]:
    """Return the command that starts this program as the workbook reader; it is defined only here."""
    if getattr(sys, "frozen", False):
        return [sys.executable, FROZEN_SWITCH]
    return [sys.executable, "-P", "-m", worker.__name__]


def _reader(path: Path, sheets: list[str]) -> subprocess.Popen[bytes]:
    # The working directory may hold customer files: -P keeps it off sys.path, and PYTHONPATH locates the package.
    home = str(Path(__file__).resolve().parents[3])
    environment = dict(os.environ) | {"PYTHONPATH": os.pathsep.join(filter(None, (home, os.environ.get("PYTHONPATH"))))}
    flags = getattr(subprocess, "CREATE_NO_WINDOW", 0)
    return subprocess.Popen(
        [*child_command(), str(path.resolve()), *sheets],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        env=environment,
        creationflags=flags,
    )


def _said(reader: subprocess.Popen[bytes]) -> Iterator[dict[str, Any]]:
    """Yield the reader's messages as they arrive; raise a ``FileFault`` if it exits with an error."""
    lines: SimpleQueue[bytes] = SimpleQueue()

    def listen() -> None:  # Windows cannot wait on a pipe with a timeout.
        with suppress(OSError, ValueError):  # the pipe is closed when the read is cancelled
            for line in reader.stdout or ():
                lines.put(line)
        lines.put(b"")

    Thread(target=listen, daemon=True).start()
    last: dict[str, Any] = {}
    while (line := _next_line(lines, reader.pid)).endswith(b"\n"):
        yield (last := json.loads(line))
    if status := reader.wait():
        raise FileFault.inside(_refusal(last, status))


def _next_line(lines: SimpleQueue[bytes], process: int) -> bytes:
    """Wait for the reader's next line.

    This can take long on a busy machine. While the reader makes progress, only its own CPU limit or cancellation ends
    the wait.
    """
    before, since = None, monotonic()
    while True:
        checkpoint()
        with suppress(Empty):
            return lines.get(timeout=_MOMENT)
        if monotonic() - since > limits.CHILD_SECONDS:
            worked = _work_of(process)
            if worked == before:
                reason = Text(
                    "reading the workbook took longer than {seconds:second|seconds} and was stopped: try a smaller "
                    "export, or CSV",
                    seconds=limits.CHILD_SECONDS,
                )
                raise FileFault.inside(reason)
            before, since = worked, monotonic()


def _work_of(process: int) -> int | None:
    """Return the CPU time of a process in clock ticks, or None if the system does not report it."""
    try:
        fields = Path(f"/proc/{process}/stat").read_text(encoding="ascii", errors="replace").rpartition(")")[2].split()
    except OSError:
        return None
    return int(fields[11]) + int(fields[12])


def _refusal(last: Mapping[str, Any], status: int) -> Text:
    if "refused" in last:
        return REFUSALS[last["refused"]].filled(**last["values"])
    if status == -_TOO_LONG:
        return Text(
            "reading the workbook takes more than {seconds:second|seconds} of processing time",
            seconds=limits.CHILD_SECONDS,
        )
    return Text(
        "the workbook cannot be read: it needs more than {limit:size} of memory or crashes the import; export it "
        "again, or use CSV",
        limit=limits.CHILD_MEMORY,
    )


def _source(path: Path, said: Iterable[dict[str, Any]]) -> Source:
    names: tuple[str, ...] = ()
    sheets: dict[str, tuple[list[list[Cell]], list[int]]] = {}
    rows: list[list[Cell]] = []
    hidden: list[int] = []
    for line in said:
        names = tuple(line.get("sheets", names))
        if "sheet" in line:
            rows, hidden = sheets[line["sheet"]] = [], []
        rows += line.get("rows", ())
        hidden += line.get("hidden", ())
        reached(line.get("done", 0))
    tables: dict[str, Table] = {}
    for name, (rows, hidden) in with_checkpoints(sheets.items()):
        tables.setdefault(fold_name(name), _with_hidden(table(name, enumerate(rows, 1)), hidden))
    return Source(path.name, tables, names, digest((path,)))


def _with_hidden(found: Table, hidden: Iterable[int]) -> Table:
    """Add a note listing the rows that are hidden in the file but still counted."""
    concealed = set(hidden)
    rows = [number for number, _ in found.rows if number in concealed] if concealed else []
    if not rows:
        return found
    listed = ", ".join(map(str, rows[:_ROWS_SHOWN])) + (" …" if len(rows) > _ROWS_SHOWN else "")
    note = Text("hidden or filtered rows, still counted: {count}; rows {rows}", count=len(rows), rows=listed)
    return replace(found, notes=(*found.notes, note))


def _too_large(path: Path, limit: int) -> FileFault:
    return FileFault(path.name, [Text("is too large: the limit is {limit:size}", limit=limit)])
