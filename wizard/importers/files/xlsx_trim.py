"""Strip unused columns from a workbook before the reader parses them.

An inventory has about a hundred columns, of which a fifth are used, and parsing a cell costs more than skipping it.
Cells with unusual markup are kept, which is slower but gives the same result.
"""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Collection, Iterable, Iterator, Mapping
from string import ascii_uppercase
from typing import IO

from wizard.importers.files import prescan

_CHUNK = 1 << 20
_CELL = b'<c r="'
_XML = (".xml", ".rels")


def thinned(file: IO[bytes], wanted: Mapping[str, Collection[int]]) -> IO[bytes]:
    """Return a copy with only the sheets in ``wanted`` (by normalised name), minus the listed columns.

    Raises
    ------
    RefusedError
        If the file is not a valid workbook.
    """
    small = io.BytesIO()
    with prescan.opened(file) as book, zipfile.ZipFile(small, "w") as out:
        sheets = {part: wanted.get(name.strip().casefold()) for name, part in prescan.sheet_parts(book).items()}
        for entry in book.infolist():
            columns = sheets.get(entry.filename, ())
            if columns is None or not entry.filename.endswith(_XML):
                continue
            cells = _cells_of(columns)
            with book.open(entry) as source, out.open(entry.filename, "w", force_zip64=True) as target:
                for text in _whole_cells(source):
                    target.write(cells.sub(b"", text) if columns else text)
    small.seek(0)
    return small


def _whole_cells(source: IO[bytes]) -> Iterator[bytes]:
    """Yield the XML in chunks that start at a cell: one missed cell would make the sheet wide again."""
    rest = b""
    while chunk := source.read(_CHUNK):
        cut = chunk.rfind(_CELL)
        yield rest + chunk[: max(cut, 0)]
        rest = chunk[max(cut, 0) :]
    yield rest


def _cells_of(columns: Iterable[int]) -> re.Pattern[bytes]:
    """Compile a pattern for the plain cells of ``columns``: with a value, an inline string or empty."""
    last: dict[str, str] = {}
    for first, letter in (divmod(column, len(ascii_uppercase)) for column in columns):
        if first <= len(ascii_uppercase):
            before = ascii_uppercase[first - 1] if first else ""
            last[before] = last.get(before, "") + ascii_uppercase[letter]
    places = "|".join(f"{before}[{letters}]" for before, letters in last.items())
    ends = "<v>[^<]*+</v></c>|(?<=/>)|<is><t[^<]*+</t></is></c>|</c>"
    return re.compile(rf"{_CELL.decode()}(?:{places})\d[^<]*+(?:{ends})".encode())
