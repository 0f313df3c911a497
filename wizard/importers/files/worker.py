"""Read a workbook in a process of its own: ``python -m wizard.importers.files.worker FILE SHEET…``.

Behind the name of a sheet, after a colon, may stand the columns that are not read: ``vinfo:3,27``.

The reader is native code. What it allocates cannot be caught, and where memory is limited it ends the process: so it
runs here, under a limit, and the program that asked survives. The answer is lines of JSON on standard output, sent
while it reads: the names of all ``sheets``, then for each wanted one its name as ``sheet`` and, piece by piece, its
``rows`` and which are ``hidden``. A sheet that begins once more counts from there. Any line may say which share of the
work is ``done``. Where the file is not read, the last line says why it is ``refused``.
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
"""By the folded name of a sheet the columns of it that are not read."""
Hidden = Mapping[str, list[int]]
"""By sheet the numbers of the rows that nobody sees."""
_AS_IT_IS = frozenset({float, bool})
_CELLS_AT_ONCE, _ROWS_AT_ONCE = 1_000, 100
REFUSED = 3
"""Exit status where the last line of the answer says why."""
ANY = "*"
"""Asks for every sheet where none is there of those that are asked for by name; no sheet can be called this."""


class _Answer:
    """What the parent is told, and how much of it."""

    def __init__(self, stream: IO[str]) -> None:
        self.stream = stream
        self.written = self.cells = 0

    def say(self, **what: object) -> None:
        """Send one line."""
        print(json.dumps(what), file=self.stream, flush=True)

    def rows(self, rows: Sequence[Sequence[Any]], done: float) -> None:
        """Send rows, a few in each line: the parent reads a line at once, and has no limit of its own."""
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
    """Answer on standard output; the status says whether it is an answer or a refusal."""
    _limit_work()
    gc.disable()  # Nothing here refers to itself, and looking for it takes a tenth of the time.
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
    except ImportError:  # Windows: the scan before the reader is the guard there.
        return
    wanted = {
        resource.RLIMIT_AS: limits.CHILD_MEMORY,
        resource.RLIMIT_CPU: limits.CHILD_SECONDS,
        resource.RLIMIT_CORE: 0,  # running out of memory is expected and needs no core dump
    }
    for kind, limit in wanted.items():
        # macOS refuses an address space limit below what is already mapped; the scan is the guard there too.
        with suppress(ValueError, OSError):
            _, hard = resource.getrlimit(kind)
            resource.setrlimit(kind, (limit if hard == resource.RLIM_INFINITY else min(limit, hard), hard))


def _read_known(book: IO[bytes], wanted: Wanted, answer: _Answer) -> None:
    """Answer with sheets whose columns are known: with plain ones soon, with the others as with any workbook."""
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
        # A panic of the native reader is no Exception; whatever the file caused, it is the file that is at fault.
        raise prescan.RefusedError("damaged", detail=f"{type(error).__name__}: {error}"[:120]) from error


def _rows(sheet: Any, left_out: Sequence[int]) -> Iterator[list[Any]]:
    """Yield the cells of a sheet from the first row and column on, blank ones as well."""
    if not sheet.start:
        return
    # The reader leaves out empty columns on the left, but not empty rows above.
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
