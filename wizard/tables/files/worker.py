"""Read a workbook or a PDF in a child process: ``python -m wizard.tables.files.worker FILE SHEET…``.

A sheet name may be followed by a colon and the columns to skip: ``vinfo:3,27``.

The reader is native code whose allocation failures cannot be caught and end the process. It therefore runs here, under
a memory limit, so that the parent survives. The result is streamed as JSON lines on standard output: the names of all
``sheets`` and of the ``hidden_sheets``, then for each requested one its name as ``sheet`` and, in batches, its ``rows``
and which of them are ``hidden``. Any line may report the fraction of the work that is ``done``. If the file is
rejected, the last line gives the reason as ``refused``.
The ``struck`` rows, the rows with ``errors`` and the ``formats`` of the columns precede the sheets.
The ranges that are ``merged`` over several rows follow a sheet's rows, unless columns are skipped.
A PDF gives one ``page`` of phrases per line.
"""

from __future__ import annotations

import gc
import json
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from itertools import compress, islice
from pathlib import Path
from typing import IO, Any
from unicodedata import normalize
from zipfile import ZipFile

from wizard.tables.files import cell_styles, limits, pdf_text, prescan, xls_prescan

SheetSelection = Mapping[str, Sequence[int]]
"""The columns to skip, by normalised name of each requested sheet."""
HiddenRows = Mapping[str, list[int]]
"""The numbers of the hidden rows, by sheet."""
_PLAIN_TYPES = frozenset({str, float, bool})
_CELLS_PER_LINE = 1_000
_ROWS_PER_BATCH = 100
EXIT_REFUSED = 3
"""Exit status for a rejected file; the last output line gives the reason."""
SHEET_WILDCARD = "*"
"""Selects every sheet if none of those requested by name exists. It is not a valid sheet name."""


class _ResultWriter:
    """Write JSON lines to the parent process and enforce the limits on their size."""

    def __init__(self, stream: IO[str]) -> None:
        self.stream = stream
        self.bytes_written = self.cells_written = 0
        self.done = 0.0

    def send(self, **message: object) -> None:
        """Send one JSON line."""
        print(json.dumps(message), file=self.stream, flush=True)

    def send_merged(self, sheet: str, ranges: Iterable[tuple[int, int, int]]) -> None:
        """Send the ranges that span several rows, each as its column and its first and last row."""
        tall = ((column, first, last) for column, first, last in ranges if first < last)
        if kept := list(islice(tall, limits.SHEET_ROWS)):
            self.send(merged={sheet: kept})

    def send_rows(self, rows: Sequence[Sequence[Any]], done: float) -> None:
        """Send rows in small batches: the parent loads each line whole and has no memory limit."""
        step = max(1, _CELLS_PER_LINE // max(1, *map(len, rows)))
        done_before = self.done
        self.done = done
        for start in range(0, len(rows), step):
            batch = rows[start : start + step]
            progress = done_before + (done - done_before) * (start + len(batch)) / len(rows)
            line = json.dumps({"rows": batch, "done": progress}, check_circular=False)
            self.bytes_written += len(line)
            self.cells_written += sum(map(len, batch))
            if self.bytes_written > limits.RESULT_BYTES or self.cells_written > limits.RESULT_CELLS:
                raise prescan.RefusedError("too much", cells=limits.RESULT_CELLS, limit=limits.RESULT_BYTES)
            print(line, file=self.stream, flush=True)


def main(arguments: Sequence[str]) -> int:
    """Write the result to standard output; the exit status tells success from rejection."""
    _set_resource_limits()
    gc.disable()  # No reference cycles are created here, and collection takes a tenth of the run time.
    sys.stdout.reconfigure(encoding="utf-8", newline="\n")  # type: ignore[union-attr]
    writer = _ResultWriter(sys.stdout)
    requested = (argument.partition(":") for argument in arguments[1:])
    wanted = {name: [int(column) for column in columns.split(",") if column] for name, _, columns in requested}
    try:
        with Path(arguments[0]).open("rb") as file:
            head = file.read(1024)
            file.seek(0)
            if pdf_text.is_pdf(head):
                for phrases in pdf_text.read_pages(file):
                    writer.send(page=phrases)
            elif head.startswith(xls_prescan.MAGIC):
                _read_with_calamine(file, wanted, writer, xls_prescan.validate_xls(file))
            else:
                _read_xlsx(file, wanted, writer)
    except prescan.RefusedError as refused:
        writer.send(refused=refused.reason, values=refused.values)
        return EXIT_REFUSED
    except MemoryError:
        return EXIT_REFUSED
    return 0


def _set_resource_limits() -> None:
    try:
        import resource
    except ImportError:  # On Windows the prescan is the only guard.
        return
    rlimits = {
        resource.RLIMIT_AS: limits.CHILD_MEMORY,
        resource.RLIMIT_CPU: limits.CHILD_SECONDS,
        resource.RLIMIT_CORE: 0,  # running out of memory is expected and needs no core dump
    }
    for kind, limit in rlimits.items():
        # macOS rejects an address space limit below the size already mapped; the prescan is the guard there too.
        with suppress(ValueError, OSError):
            _, hard = resource.getrlimit(kind)
            resource.setrlimit(kind, (limit if hard == resource.RLIM_INFINITY else min(limit, hard), hard))


def _select_sheets(names: Collection[str], wanted: SheetSelection) -> list[str]:
    matching = [name for name in names if name.strip().casefold() in wanted]
    return matching or (list(names) if SHEET_WILDCARD in wanted else [])


def _read_xlsx(book: IO[bytes], wanted: SheetSelection, writer: _ResultWriter) -> None:
    """Send the requested sheets, preceded by what calamine does not report about their cells."""
    hidden = prescan.validate_xlsx(book)
    with prescan.open_archive(book) as archive:
        parts = prescan.sheet_parts(archive)
        selected = {name: parts[name] for name in _select_sheets(parts, wanted)}
        # Calamine decides whether a sheet with unusual markup is damaged.
        with suppress(ValueError, LookupError):
            _send_styles(archive, selected, writer)
    _read_with_calamine(book, wanted, writer, hidden)


def _send_styles(archive: ZipFile, parts: Mapping[str, str], writer: _ResultWriter) -> None:
    if styles := cell_styles.struck_styles(archive):
        writer.send(struck={name: cell_styles.rows_with_styles(archive, part, styles) for name, part in parts.items()})
    if formats := cell_styles.labelled_formats(archive):
        writer.send(formats={name: cell_styles.column_formats(archive, part, formats) for name, part in parts.items()})


def _read_with_calamine(book: IO[bytes], wanted: SheetSelection, writer: _ResultWriter, hidden: HiddenRows) -> None:
    import python_calamine

    book.seek(0)
    try:
        workbook = python_calamine.CalamineWorkbook.from_filelike(book)
        names = workbook.sheet_names
        visible = python_calamine.SheetVisibleEnum.Visible
        writer.send(
            sheets=names, hidden_sheets=[sheet.name for sheet in workbook.sheets_metadata if sheet.visible != visible]
        )
        selected = _select_sheets(names, wanted)
        for index, name in enumerate(selected):
            sheet = workbook.get_sheet_by_name(name, load_merged_cells=True)
            done, height = 0, (sheet.end or (0, 0))[0] + 1
            writer.send(sheet=name, hidden=hidden.get(name, []))
            skipped = wanted.get(name.strip().casefold(), ())
            rows = _iter_rows(sheet, skipped)
            while batch := list(islice(rows, _ROWS_PER_BATCH)):
                done += len(batch)
                writer.send_rows(batch, (index + done / height) / len(selected))
            if not skipped:
                ranges = sheet.merged_cell_ranges or ()
                writer.send_merged(name, ((column, top + 1, bottom + 1) for (top, column), (bottom, _) in ranges))
    except prescan.RefusedError, MemoryError:
        raise
    except BaseException as error:
        # A panic in the native reader is not an Exception; any failure here is attributed to the file.
        raise prescan.RefusedError("damaged") from error


def _iter_rows(sheet: Any, skipped: Sequence[int]) -> Iterator[list[Any]]:
    """Yield the rows of a sheet starting at cell A1, including blank ones."""
    if not sheet.start:
        return
    # The reader omits empty columns on the left, but not empty rows at the top.
    first = sheet.start[1]
    last = sheet.end[1]
    margin = [""] * sum(column not in skipped for column in range(first))
    kept = [column not in skipped for column in range(first, last + 1)]
    longest = limits.CELL_CHARACTERS
    is_complete = all(kept)
    for row in sheet.iter_rows(preserve_errors=True):
        cells = row if is_complete else list(compress(row, kept))
        # Checking a whole row at once takes half as long as checking each cell.
        text = "".join([cell for cell in cells if type(cell) is str])
        is_plain = text.isascii() and len(text) < longest and _PLAIN_TYPES.issuperset(map(type, cells))
        yield margin + (cells if is_plain else list(map(_json_cell, cells)))


def _json_cell(cell: Any) -> Any:
    if isinstance(cell, str):
        return (cell if cell.isascii() else normalize("NFC", cell))[: limits.CELL_CHARACTERS]
    if isinstance(cell, datetime | date | time):
        return cell.isoformat()
    if isinstance(cell, timedelta):
        return str(cell)
    # What remains is a number, a truth value or an error. All errors are treated alike.
    return cell if isinstance(cell, int | float) else "#N/A"


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
