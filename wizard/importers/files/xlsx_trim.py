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

_CHUNK_BYTES = 1 << 20
_CELL_START = b'<c r="'
_XML_SUFFIXES = (".xml", ".rels")


def trim_workbook(file: IO[bytes], wanted: Mapping[str, Collection[int]]) -> IO[bytes]:
    """Return a copy with only the sheets in ``wanted`` (by normalised name), minus the listed columns.

    Raises
    ------
    RefusedError
        If the file is not a valid workbook.
    """
    trimmed = io.BytesIO()
    with prescan.open_archive(file) as book, zipfile.ZipFile(trimmed, "w") as out:
        sheets = {part: wanted.get(name.strip().casefold()) for name, part in prescan.sheet_parts(book).items()}
        for entry in book.infolist():
            columns = sheets.get(entry.filename, ())
            if columns is None or not entry.filename.endswith(_XML_SUFFIXES):
                continue
            pattern = _compile_cell_pattern(columns)
            with book.open(entry) as source, out.open(entry.filename, "w", force_zip64=True) as target:
                for text in _iter_cell_chunks(source):
                    target.write(pattern.sub(b"", text) if columns else text)
    trimmed.seek(0)
    return trimmed


def _iter_cell_chunks(source: IO[bytes]) -> Iterator[bytes]:
    """Yield the XML in chunks that start at a cell: one missed cell would make the sheet wide again."""
    rest = b""
    while chunk := source.read(_CHUNK_BYTES):
        cut = chunk.rfind(_CELL_START)
        yield rest + chunk[: max(cut, 0)]
        rest = chunk[max(cut, 0) :]
    yield rest


def _compile_cell_pattern(columns: Iterable[int]) -> re.Pattern[bytes]:
    """Compile a pattern for the plain cells of ``columns``: with a value, an inline string or empty."""
    letters_by_prefix: dict[str, str] = {}
    for first, letter in (divmod(column, len(ascii_uppercase)) for column in columns):
        if first <= len(ascii_uppercase):
            prefix = ascii_uppercase[first - 1] if first else ""
            letters_by_prefix[prefix] = letters_by_prefix.get(prefix, "") + ascii_uppercase[letter]
    references = "|".join(f"{prefix}[{letters}]" for prefix, letters in letters_by_prefix.items())
    ends = "<v>[^<]*+</v></c>|(?<=/>)|<is><t[^<]*+</t></is></c>|</c>"
    # For column B, this matches <c r="B7" t="s"><v>42</v></c>.
    return re.compile(rf"{_CELL_START.decode()}(?:{references})\d[^<]*+(?:{ends})".encode())
