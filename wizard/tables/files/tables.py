"""Read workbooks and CSV files into plain tables of cells, regardless of their content."""

from __future__ import annotations

import hashlib
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import Thread
from time import monotonic
from typing import Any, Final, NamedTuple

from wizard.checkpoint import checkpoint, with_checkpoints
from wizard.model.values.faults import FileFault, with_fault_source
from wizard.model.values.progress import report_progress
from wizard.model.values.text import Text
from wizard.process import WORKBOOK_READER_FLAG
from wizard.tables.files import csvtext, limits, worker
from wizard.tables.files.pdf_text import Phrase
from wizard.tables.files.refusals import REJECTION_MESSAGES

ANY_SHEET: Final = frozenset({worker.SHEET_WILDCARD})
"""Selects all sheets if the workbook has none of those requested by name."""
Cell = str | int | float | bool
"""An empty cell is an empty string."""

_EXCEL_ERRORS: Final = (
    *("#DIV/0!", "#N/A", "#NAME?", "#NULL!", "#NUM!", "#REF!", "#VALUE!", "#SPILL!", "#CALC!", "#FIELD!"),
    *("#BLOCKED!", "#BUSY!", "#CONNECT!", "#UNKNOWN!", "#GETTING_DATA", "#ERROR!"),
    *("#NV", "#WERT!", "#BEZUG!", "#ZAHL!", "#ÜBERLAUF!", "#KALK!", "#FELD!", "#FEHLER!"),
)
_LIBREOFFICE_ERRORS: Final = tuple(f"{word}:{code}" for word in ("Err", "Fehler") for code in range(501, 550))
_ERROR_CELLS: Final = frozenset(
    spelling for error in (*_EXCEL_ERRORS, *_LIBREOFFICE_ERRORS) for spelling in (error, error.lower())
)
"""What a spreadsheet shows in place of a value that it cannot calculate, in English and German."""
_ERROR_NOTE: Final = Text("rows with a spreadsheet error such as #N/A, read as an empty cell: {count}; rows {rows}")

_CPU_LIMIT_SIGNAL: Final = getattr(signal, "SIGXCPU", 24)
"""The signal that ends a process at its CPU limit. Windows has no signals and no negative exit status."""
_POLL_SECONDS: Final = 0.2
"""Interval between checks for cancellation."""
_MAX_ROWS_SHOWN: Final = 12
_EXCERPT_CHARS: Final = 40
"""Number of characters quoted from a text that no format recognises."""


class MergedCells(NamedTuple):
    """Cells that are merged over several rows. The value is in the first row of the column, counted from 0."""

    column: int
    first_row: int
    last_row: int


@dataclass(frozen=True)
class RawTable:
    """A sheet or CSV file: a header and the non-empty rows, each with its row number in the file."""

    name: str
    header: tuple[str, ...]
    rows: tuple[tuple[int, list[Cell]], ...]
    notes: tuple[Text, ...] = ()
    is_hidden: bool = False
    is_comma_separated: bool = False
    surroundings: tuple[tuple[str, ...], ...] = ()
    """The lines of text outside the table, such as a title above its header."""
    number_formats: tuple[tuple[int, str], ...] = ()
    """The number formats of a workbook that may show a currency, each with its column."""
    first_row: int = 1
    """The number of the first row in the file that is not empty."""
    margins: tuple[str, ...] = ()
    """The letterheads and footers of a PDF's pages, which are not among the surroundings."""
    counts_bare_names: bool = False
    """Whether a row with only a name is a VM, because a form asks for one row for each. Otherwise, it is a title."""
    merged_ranges: tuple[MergedCells, ...] = ()
    filled_cells: Mapping[int, Mapping[int, MergedCells | None]] = field(default_factory=dict)
    """The cells that were given the value above, by row and column: with their range, or None for a ditto mark."""
    error_rows: tuple[int, ...] = ()
    """The rows in which a spreadsheet's error was read as an empty cell."""


@dataclass(frozen=True)
class ImportSource:
    """The content of one imported file or folder."""

    name: str
    tables: dict[str, RawTable]
    """The tables requested by any format, by case-folded name."""
    sheets: tuple[str, ...]
    """The names of all sheets or files, for error messages."""
    digest: str
    """A hash of the content, independent of the file name."""
    text: str = ""
    """The whole content of a non-tabular file, such as JSON."""
    notes: tuple[Text, ...] = ()
    """Notes on content that was skipped before parsing."""
    column_overrides: Mapping[str, str] = field(default_factory=dict)
    """The user's column mapping: a heading for each field, optionally followed by a unit."""
    unloaded_sheets: tuple[str, ...] = ()
    """The names of the workbook sheets that no format asked for."""
    skipped_headings: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The headings of the columns that were not loaded because the format never uses them, by sheet."""
    own_headings: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The headings of the application's own table, by field, for rows pasted back from a spreadsheet."""


def normalise_sheet_name(name: str) -> str:
    """Normalise a sheet name for lookup: older RVTools versions wrote ``tabvInfo`` for ``vInfo``."""
    folded = name.strip().casefold()
    return folded.removeprefix("tab") if folded.startswith(("tabv", "tabdv")) else folded


def build_table(name: str, rows: Iterable[tuple[int, list[Cell]]]) -> RawTable:
    """Build a table from rows, dropping blank ones; the first non-empty row is the header.

    A spreadsheet's error becomes an empty cell, and a note names its row.
    """
    with_errors = []
    kept = []
    for number, row in rows:
        if not _ERROR_CELLS.isdisjoint(row):
            with_errors.append(number)
            row = ["" if cell in _ERROR_CELLS else cell for cell in row]
        if any(row) or row.count("") < len(row):
            kept.append((number, row))
    if not kept:
        return RawTable(name, (), ())
    first_row, header = kept[0]
    table = RawTable(name, tuple(str(cell) for cell in header), tuple(kept[1:]), first_row=first_row)
    table = replace(table, error_rows=tuple(with_errors))
    return _with_note(table, table.error_rows, _ERROR_NOTE)


def hash_files(paths: Iterable[Path]) -> str:
    """Return a SHA-256 hash of the content of the files."""
    combined = hashlib.sha256()
    for path in paths:
        with path.open("rb") as file:
            combined.update(hashlib.file_digest(file, "sha256").digest())
    return combined.hexdigest()


# --- CSV -------------------------------------------------------------------------------------------------------------


def read_csv(path: Path, name: str) -> RawTable:
    """Return a CSV file as a table.

    Raises
    ------
    FileFault
        If the file is too large or binary.
    """
    if path.stat().st_size > limits.CSV_BYTES:
        raise _too_large_fault(path, limits.CSV_BYTES)
    content = path.read_bytes()
    with with_fault_source(path.name):
        records, notes = csvtext.parse_csv(content)
    table = replace(build_table(name, records), is_comma_separated=csvtext.is_comma_separated(content))
    return replace(table, notes=(*notes, *table.notes))


def read_text_source(path: Path) -> ImportSource:
    """Read a non-tabular text file.

    Raises
    ------
    FileFault
        If the file is too large or binary.
    """
    if path.stat().st_size > limits.CSV_BYTES:
        raise _too_large_fault(path, limits.CSV_BYTES)
    with with_fault_source(path.name):
        decoded = csvtext.decode_list(path.read_bytes(), allows_json=True)
    excerpt = " ".join(decoded.text[:_EXCERPT_CHARS].split())
    notes = csvtext.describe_code_page(decoded, "UTF-8")
    return ImportSource(path.name, {}, (excerpt,), hash_files((path,)), decoded.text, notes)


# --- workbooks -------------------------------------------------------------------------------------------------------


def read_workbook(
    path: Path, wanted: frozenset[str], skipped_columns: Mapping[str, Iterable[int]] | None = None
) -> ImportSource:
    """Read the requested sheets of a workbook in a child process.

    Parameters
    ----------
    path
        The workbook.
    wanted
        Sheet names normalised by :func:`normalise_sheet_name`, and :data:`ANY_SHEET`.
    skipped_columns
        Zero-based indices of unused columns, by sheet; they are omitted from the tables.

    Raises
    ------
    FileFault
        If the file is damaged, password-protected, malicious or too large.
    """
    column_lists = {name: ",".join(map(str, columns)) for name, columns in (skipped_columns or {}).items()}
    spellings = [f"{tab}{name}:{column_lists.get(name, '')}" for name in sorted(wanted) for tab in ("", "tab")]
    with _read_in_child(path, spellings) as messages:
        return _build_source(path, messages)


def read_pdf_pages(path: Path) -> list[list[Phrase]]:
    """Read the text of a PDF in a child process; raise a ``FileFault`` if it is damaged, locked or too long."""
    with _read_in_child(path, []) as messages:
        return [list(map(Phrase._make, message["page"])) for message in messages if "page" in message]


@contextmanager
def _read_in_child(path: Path, sheets: list[str]) -> Iterator[Iterator[dict[str, Any]]]:
    if path.stat().st_size > limits.FILE_BYTES:
        raise _too_large_fault(path, limits.FILE_BYTES)
    with _start_reader(path, sheets) as reader:
        try:
            with with_fault_source(path.name):
                yield _reader_messages(reader)
        finally:
            reader.kill()


def child_command() -> list[str]:
    """Return the command that starts this program as the workbook reader; it is defined only here."""
    if getattr(sys, "frozen", False):
        return [sys.executable, WORKBOOK_READER_FLAG]
    return [sys.executable, "-P", "-m", worker.__name__]


def _start_reader(path: Path, sheets: list[str]) -> subprocess.Popen[bytes]:
    # The working directory may hold customer files: -P keeps it off sys.path, and PYTHONPATH locates the package.
    package_root = str(Path(__file__).resolve().parents[3])
    environment = dict(os.environ) | {
        "PYTHONPATH": os.pathsep.join(filter(None, (package_root, os.environ.get("PYTHONPATH"))))
    }
    flags = getattr(subprocess, "CREATE_NO_WINDOW", 0)
    return subprocess.Popen(
        [*child_command(), str(path.resolve()), *sheets],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        env=environment,
        creationflags=flags,
    )


def _reader_messages(reader: subprocess.Popen[bytes]) -> Iterator[dict[str, Any]]:
    """Yield the reader's messages as they arrive; raise a ``FileFault`` if it exits with an error."""
    lines: SimpleQueue[bytes] = SimpleQueue()

    def pump_stdout() -> None:  # Windows cannot wait on a pipe with a timeout.
        with suppress(OSError, ValueError):  # the pipe is closed when the read is cancelled
            for line in reader.stdout or ():
                lines.put(line)
        lines.put(b"")

    Thread(target=pump_stdout, daemon=True).start()
    last: dict[str, Any] = {}
    while (line := _wait_for_line(lines, reader.pid)).endswith(b"\n"):
        yield (last := json.loads(line))
    if status := reader.wait():
        raise FileFault.inside(_failure_message(last, status))


def _wait_for_line(lines: SimpleQueue[bytes], pid: int) -> bytes:
    """Wait for the reader's next line.

    This can take long on a busy machine. While the reader makes progress, only its own CPU limit or cancellation ends
    the wait.
    """
    last_ticks = None
    since = monotonic()
    while True:
        checkpoint()
        with suppress(Empty):
            return lines.get(timeout=_POLL_SECONDS)
        if monotonic() - since > limits.CHILD_SECONDS:
            ticks = _cpu_ticks(pid)
            if ticks == last_ticks:
                reason = Text(
                    "reading the file took longer than {seconds:second|seconds} and was stopped: try a smaller "
                    "export, or CSV",
                    seconds=limits.CHILD_SECONDS,
                )
                raise FileFault.inside(reason)
            last_ticks = ticks
            since = monotonic()


def _cpu_ticks(pid: int) -> int | None:
    """Return the CPU time of a process in clock ticks, or None if the system does not report it."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii", errors="replace").rpartition(")")[2].split()
    except OSError:
        return None
    return int(fields[11]) + int(fields[12])


def _failure_message(last: Mapping[str, Any], status: int) -> Text:
    if "refused" in last:
        return REJECTION_MESSAGES[last["refused"]].filled(**last["values"])
    if status == -_CPU_LIMIT_SIGNAL:
        return Text(
            "reading the file takes more than {seconds:second|seconds} of processing time",
            seconds=limits.CHILD_SECONDS,
        )
    return Text(
        "the file cannot be read: it needs more than {limit:size} of memory or crashes the import; export it "
        "again, or use CSV",
        limit=limits.CHILD_MEMORY,
    )


def _build_source(path: Path, messages: Iterable[dict[str, Any]]) -> ImportSource:
    names: tuple[str, ...] = ()
    sheets: dict[str, tuple[list[list[Cell]], list[int]]] = {}
    rows: list[list[Cell]] = []
    hidden: list[int] = []
    hidden_sheets: set[str] = set()
    struck: dict[str, list[int]] = {}
    formats: dict[str, list[tuple[int, str]]] = {}
    merged: dict[str, list[list[int]]] = {}
    for message in messages:
        merged.update(message.get("merged", {}))
        formats.update(message.get("formats", {}))
        struck.update(message.get("struck", {}))
        hidden_sheets.update(message.get("hidden_sheets", ()))
        names = tuple(message.get("sheets", names))
        if "sheet" in message:
            rows, hidden = sheets[message["sheet"]] = [], []
        rows += message.get("rows", ())
        hidden += message.get("hidden", ())
        report_progress(message.get("done", 0))
    tables: dict[str, RawTable] = {}
    for name, (rows, hidden) in with_checkpoints(sheets.items()):
        table = build_table(name, enumerate(rows, 1))
        number_formats = tuple((column, code) for column, code in formats.get(name, ()))
        table = replace(table, is_hidden=name in hidden_sheets, number_formats=number_formats)
        table = replace(table, merged_ranges=tuple(map(MergedCells._make, merged.get(name, ()))))
        table = _note_rows(table, hidden, Text("hidden or filtered rows, still counted: {count}; rows {rows}"))
        table = _note_rows(
            table, struck.get(name, ()), Text("rows with struck-through cells, still counted: {count}; rows {rows}")
        )
        tables.setdefault(normalise_sheet_name(name), table)
    unloaded = tuple(name for name in names if name not in sheets)
    return ImportSource(path.name, tables, names, hash_files((path,)), unloaded_sheets=unloaded)


def _note_rows(table: RawTable, numbers: Iterable[int], note: Text) -> RawTable:
    """Add a note that lists some rows, if the table has any of them."""
    wanted = set(numbers)
    rows = [number for number, _ in table.rows if number in wanted] if wanted else []
    return _with_note(table, rows, note)


def _with_note(table: RawTable, rows: Sequence[int], note: Text) -> RawTable:
    if not rows:
        return table
    shown = ", ".join(map(str, rows[:_MAX_ROWS_SHOWN])) + (" …" if len(rows) > _MAX_ROWS_SHOWN else "")
    return replace(table, notes=(*table.notes, note.filled(count=len(rows), rows=shown)))


def _too_large_fault(path: Path, limit: int) -> FileFault:
    return FileFault(path.name, [Text("is too large: the limit is {limit:size}", limit=limit)])
