"""Read a workbook in a child process: ``python -m wizard.importers.files.worker FILE SHEET…``.

A sheet name may be followed by a colon and the columns to skip: ``vinfo:3,27``.

The reader is native code whose allocation failures cannot be caught and end the process. It therefore runs here, under
a memory limit, so that the parent survives. The result is streamed as JSON lines on standard output: the names of all
``sheets``, then for each requested one its name as ``sheet`` and, in batches, its ``rows`` and which of them are
``hidden``. If a sheet is announced again, its earlier rows are discarded. Any line may report the fraction of the work
that is ``done``. If the file is rejected, the last line gives the reason as ``refused``.
"""

from __future__ import annotations

import gc
import json
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from itertools import compress, islice
from pathlib import Path
from typing import IO, Any
from unicodedata import normalize

from wizard.importers.files import limits, prescan, xls_prescan, xlsx_fast
from wizard.importers.files.xlsx_trim import thinned

Wanted = Mapping[str, Sequence[int]]
"""The columns to skip, by normalised name of each requested sheet."""
Hidden = Mapping[str, list[int]]
"""The numbers of the hidden rows, by sheet."""
_AS_IT_IS = frozenset({float, bool})
_CELLS_AT_ONCE, _ROWS_AT_ONCE = 1_000, 100
REFUSED = 3
"""Exit status for a rejected file; the last output line gives the reason."""
ANY = "*"
"""Selects every sheet if none of those requested by name exists. It is not a valid sheet name."""


class _Answer:
    """Write JSON lines to the parent process and enforce the limits on their size."""

    def __init__(self, stream: IO[str]) -> None:
        self.stream = stream
        self.written = self.cells = 0

    def say(self, **what: object) -> None:
        """Send one JSON line."""
        print(json.dumps(what), file=self.stream, flush=True)

    def rows(self, rows: Sequence[Sequence[Any]], done: float) -> None:
        """Send rows in small batches: the parent loads each line whole and has no memory limit."""
        step = max(1, _CELLS_AT_ONCE // max(1, *map(len, rows)))
        for start in range(0, len(rows), step):
            some = rows[start : start + step]
            line = json.dumps({"rows": some, "done": done}, check_circular=False)
            self.written += len(line)
            self.cells += sum(map(len, some))
            if self.written > limits.RESULT_BYTES or self.cells > limits.RESULT_CELLS:
                raise prescan.RefusedError("too much", cells=limits.RESULT_CELLS, limit=limits.RESULT_BYTES)
            print(line, file=self.stream, flush=True)


def main(arguments: Sequence[str]) -> int:
    """Write the result to standard output; the exit status tells success from rejection."""
    _limit_work()
    gc.disable()  # No reference cycles are created here, and collection takes a tenth of the run time.
    sys.stdout.reconfigure(encoding="utf-8", newline="\n")  # type: ignore[union-attr]
    answer = _Answer(sys.stdout)
    asked = (one.partition(":") for one in arguments[1:])
    wanted = {name: [int(column) for column in columns.split(",") if column] for name, _, columns in asked}
    try:
        with Path(arguments[0]).open("rb") as file:
            old = file.read(len(xls_prescan.MAGIC)) == xls_prescan.MAGIC
            file.seek(0)
            if any(wanted.values()) and not old:
                _read_known(file, wanted, answer)
            else:
                _read(file, wanted, answer, (xls_prescan if old else prescan).check(file))
    except prescan.RefusedError as refused:
        answer.say(refused=refused.reason, values=refused.values)
        return REFUSED
    except MemoryError:
        return REFUSED
    return 0


def _limit_work() -> None:
    try:
        import resource
    except ImportError:  # On Windows the prescan is the only guard.
        return
    wanted = {
        resource.RLIMIT_AS: limits.CHILD_MEMORY,
        resource.RLIMIT_CPU: limits.CHILD_SECONDS,
        resource.RLIMIT_CORE: 0,  # running out of memory is expected and needs no core dump
    }
    for kind, limit in wanted.items():
        # macOS rejects an address space limit below the size already mapped; the prescan is the guard there too.
        with suppress(ValueError, OSError):
            _, hard = resource.getrlimit(kind)
            resource.setrlimit(kind, (limit if hard == resource.RLIM_INFINITY else min(limit, hard), hard))


def _read_known(book: IO[bytes], wanted: Wanted, answer: _Answer) -> None:
    """Send sheets with known columns, using the fast reader for plain sheets and calamine for the rest."""
    with prescan.opened(book) as archive:
        parts = prescan.sheet_parts(archive)
        rest = {folded: name for name in parts if (folded := name.strip().casefold()) in wanted}
        answer.say(sheets=list(parts))
        done, whole = 0, sum(archive.getinfo(parts[name]).file_size for name in rest.values())
        with suppress(*xlsx_fast.NOT_PLAIN):
            plain = xlsx_fast.PlainBook(archive)
            for folded, name in list(rest.items()):
                with suppress(*xlsx_fast.NOT_PLAIN):
                    answer.say(sheet=name)
                    for piece in plain.rows(parts[name], wanted[folded]):
                        done += piece.size
                        answer.say(hidden=piece.hidden)
                        answer.rows(piece.rows, done / whole)
                    del rest[folded]
    if rest:
        others = {folded: wanted[folded] for folded in rest}
        small = thinned(book, others)
        _read(small, others, answer, prescan.check(small))


def _read(book: IO[bytes], wanted: Wanted, answer: _Answer, hidden: Hidden) -> None:
    import python_calamine

    book.seek(0)
    try:
        workbook = python_calamine.CalamineWorkbook.from_filelike(book)
        names = workbook.sheet_names
        answer.say(sheets=names)
        known = [name for name in names if name.strip().casefold() in wanted]
        read = known or (names if ANY in wanted else [])
        for at, name in enumerate(read):
            sheet = workbook.get_sheet_by_name(name)
            done, height = 0, (sheet.end or (0, 0))[0] + 1
            answer.say(sheet=name, hidden=hidden.get(name, []))
            rows = _rows(sheet, wanted.get(name.strip().casefold(), ()))
            while some := list(islice(rows, _ROWS_AT_ONCE)):
                done += len(some)
                answer.rows(some, (at + done / height) / len(read))
    except python_calamine.CalamineError as error:
        raise prescan.RefusedError("damaged", detail=str(error)[:120]) from error
    except (prescan.RefusedError, MemoryError):
        raise
    except BaseException as error:
        # A panic in the native reader is not an Exception; any failure here is attributed to the file.
        raise prescan.RefusedError("damaged", detail=f"{type(error).__name__}: {error}"[:120]) from error


def _rows(sheet: Any, left_out: Sequence[int]) -> Iterator[list[Any]]:
    """Yield the rows of a sheet starting at cell A1, including blank ones."""
    if not sheet.start:
        return
    # The reader omits empty columns on the left, but not empty rows at the top.
    first, last = sheet.start[1], sheet.end[1]
    margin = [""] * sum(column not in left_out for column in range(first))
    kept = [column not in left_out for column in range(first, last + 1)]
    for row in sheet.iter_rows():
        yield margin + [cell if type(cell) in _AS_IT_IS else _plain(cell) for cell in compress(row, kept)]


def _plain(cell: Any) -> Any:
    if isinstance(cell, str):
        return (cell if cell.isascii() else normalize("NFC", cell))[: limits.CELL_CHARACTERS]
    if isinstance(cell, datetime | date | time):
        return cell.isoformat()
    return str(cell) if isinstance(cell, timedelta) else cell


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
