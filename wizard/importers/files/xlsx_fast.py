"""The columns that count, out of sheets as programs write them: without a cell for each of the others.

An inventory has a hundred columns, a quarter of them are read. One pattern finds a whole row with these cells in it.
Whatever is written in another way, such as a formula, a date or a text in several colours, is left to the reader of
workbooks, which knows all of it and takes three times as long.
"""

from __future__ import annotations

import re
import zipfile
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from html import unescape
from itertools import compress, groupby
from string import ascii_uppercase
from typing import IO, Any, NamedTuple
from unicodedata import normalize

from wizard.importers.files import limits

_CHUNK = 1 << 19
_MOST_COLUMNS = 300
_ROW_END = b"</row>"
_PLACE = re.compile(rb'<c r="([A-Z]{1,2})\d')
_HIDDEN = re.compile(rb'hidden="(?:1|true)"')
_ESCAPED = re.compile(r"_x[0-9A-Fa-f]{4}_")
_STRING = re.compile(r"<si><t[^<>]*+(?:(?<=/)>|>([^<]*+)</t>)</si>")
_FORMAT = re.compile(rb"<xf\s[^<>]*?numFmtId=\"(\d+)\"")
_NUMBERS = frozenset({0, 1, 2, 3, 4, 9, 10, 11, 37, 38, 39, 40, 48, 49})
"""The formats that spreadsheets know by themselves and that show no day or time."""
_VALUE = r"(?:(?<=/)>|>(?:<(?:v|is><t[^<>]*+)>([^<]*+)</(?:v|t></is)>)?+</c>)"
_ANY = "(?:<v>[^<]*+</v></c>|(?<=/>)|</c>|<is><t[^<]*+</t></is></c>)"


class UnusualError(ValueError):
    """Something is written in a way that is not known here."""


NOT_PLAIN = (ValueError, IndexError)
"""What a sheet may lead to that is left to the reader of workbooks."""


class Piece(NamedTuple):
    """Some rows of a sheet, the numbers of the hidden ones, and the bytes that they were written in."""

    rows: list[Sequence[Any]]
    hidden: list[int]
    size: int


class PlainBook:
    """A workbook of which some sheets are read row by row."""

    def __init__(self, book: zipfile.ZipFile) -> None:
        self._book = book
        self._strings = _strings(book)
        self._dated = _dated(book)

    def rows(self, part: str, left_out: Collection[int]) -> Iterator[Piece]:
        """Yield the rows of a sheet piece by piece, without some columns.

        Raises
        ------
        ValueError, IndexError
            If anything in the sheet is not a plain cell.
        """
        last = 0
        pattern: re.Pattern[bytes] | None = None
        with self._book.open(part) as stream:
            for text in _whole_rows(stream):
                if pattern is None and b"<!" in text[: text.find(b"<row")]:
                    raise UnusualError
                pattern = pattern or _pattern(text, left_out)
                found = pattern.findall(text)
                if len(found) != text.count(b"<row "):
                    raise UnusualError
                if not found:
                    continue
                numbers, shown, *cells = zip(*found, strict=True)
                columns = [self._read(*pair) for pair in zip(cells[::2], cells[1::2], strict=True)]
                rows: list[Sequence[Any]] = []
                for number, row in zip(map(int, numbers), zip(*columns, strict=True), strict=True):
                    if not last < number <= limits.SHEET_ROWS:
                        raise UnusualError
                    rows += [()] * (number - 1 - last)
                    rows.append(row)
                    last = number
                hidden = [int(number) for number in compress(numbers, map(_HIDDEN.search, shown))]
                yield Piece(rows, hidden, len(text))
        if not last:
            raise UnusualError

    def _read(self, kinds: Sequence[bytes], texts: Sequence[bytes]) -> Iterable[Any]:
        """Return the cells of a column; in most columns all are of one kind, and many are equal."""
        readers = {kind: self._reader(kind) for kind in set(compress(kinds, texts))}
        if len(readers) != 1:
            return [readers[kind](text) if text else "" for kind, text in zip(kinds, texts, strict=True)]
        (read,) = readers.values()
        return map({text: read(text) if text else "" for text in set(texts)}.__getitem__, texts)

    def _reader(self, kind: bytes) -> Callable[[bytes], Any]:
        """Return what reads cells with these attributes."""
        said = dict(re.findall(rb'(\w+)="(\w*)"', kind))
        match said.get(b"t", b"n"):
            case b"s":
                return lambda text: _words(self._strings[int(text)])
            case b"n" if said.get(b"s", b"0") not in self._dated:
                return float
            case b"b":
                return lambda text: text == b"1"
            case b"str" | b"inlineStr":
                return lambda text: _words(text.decode())
        raise UnusualError


def _words(text: str) -> str:
    if "_x" in text and _ESCAPED.search(text):
        raise UnusualError
    return normalize("NFC", unescape(text) if "&" in text else text)[: limits.CELL_CHARACTERS]


def _strings(book: zipfile.ZipFile) -> list[str]:
    if "xl/sharedStrings.xml" not in book.namelist():
        return []
    if book.getinfo("xl/sharedStrings.xml").file_size > limits.RESULT_BYTES:
        raise UnusualError
    text = book.read("xl/sharedStrings.xml").decode()
    found = _STRING.findall(text)
    if len(found) != text.count("<si") or "<!" in text:
        raise UnusualError
    return found


def _dated(book: zipfile.ZipFile) -> frozenset[bytes]:
    """Return the numbers of the styles that may show a day."""
    if "xl/styles.xml" not in book.namelist():
        return frozenset()
    styles = book.read("xl/styles.xml").partition(b"<cellXfs")[2].partition(b"</cellXfs>")[0]
    formats = _FORMAT.findall(styles)
    if len(formats) != styles.count(b"<xf"):
        raise UnusualError
    return frozenset(str(at).encode() for at, known in enumerate(formats) if int(known) not in _NUMBERS)


def _whole_rows(stream: IO[bytes]) -> Iterator[bytes]:
    rest = b""
    while chunk := stream.read(_CHUNK):
        cut = chunk.rfind(_ROW_END) + len(_ROW_END)
        if cut < len(_ROW_END):
            rest += chunk
            continue
        yield rest + chunk[:cut]
        rest = chunk[cut:]
    yield rest


def _first(name: str) -> str:
    return name[:-1]


def _pattern(text: bytes, left_out: Collection[int]) -> re.Pattern[bytes]:
    """Return what finds a row with its number, its attributes, and for each column that counts attributes and value."""
    names = [*ascii_uppercase, *(f"{first}{last}" for first in ascii_uppercase for last in ascii_uppercase)]
    width = 1 + max((names.index(name.decode()) for name in set(_PLACE.findall(text))), default=0)
    if width > _MOST_COLUMNS:
        raise UnusualError
    cells = []
    for skipped, group in groupby(range(width), key=left_out.__contains__):
        columns = [names[at] for at in group]
        if skipped:
            letters = (f"{first}[{''.join(name[-1] for name in same)}]" for first, same in groupby(columns, _first))
            cells.append(rf'(?:<c r="(?:{"|".join(letters)})\d[^<]*+{_ANY})*+')
        else:
            cells += [rf'(?:<c r="{name}\1"([^<>]*+){_VALUE})?+' for name in columns]
    return re.compile(rf'<row r="(\d++)"([^<>]*+)(?:(?<=/)>|>{"".join(cells)}</row>)'.encode())
