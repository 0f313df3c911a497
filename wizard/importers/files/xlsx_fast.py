"""Fast reader that extracts only the needed columns from machine-written sheets.

An inventory has about a hundred columns, of which a quarter are used. One regular expression matches a whole row and
captures those cells. Anything else, such as a formula, a date or rich text, is left to the general workbook reader,
which handles all of it but takes three times as long.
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
"""Built-in number formats that show no date or time."""
_VALUE = r"(?:(?<=/)>|>(?:<(?:v|is><t[^<>]*+)>([^<]*+)</(?:v|t></is)>)?+</c>)"
_ANY = "(?:<v>[^<]*+</v></c>|(?<=/>)|</c>|<is><t[^<]*+</t></is></c>)"


class UnusualError(ValueError):
    """The sheet uses markup that the fast reader does not support."""


NOT_PLAIN = (ValueError, IndexError)
"""Exceptions after which a sheet is handed to the general workbook reader."""


class Piece(NamedTuple):
    """A batch of rows, the numbers of the hidden ones, and the size of their XML in bytes."""

    rows: list[Sequence[Any]]
    hidden: list[int]
    size: int


class PlainBook:
    """Streaming reader for the plain sheets of a workbook."""

    def __init__(self, book: zipfile.ZipFile) -> None:
        self._book = book
        self._strings = _strings(book)
        self._dated = _dated(book)

    def rows(self, part: str, left_out: Collection[int]) -> Iterator[Piece]:
        """Yield the rows of a sheet in batches, without the ``skipped`` columns.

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
        """Parse the cells of a column; usually all have one type and many are equal."""
        readers = {kind: self._reader(kind) for kind in set(compress(kinds, texts))}
        if len(readers) != 1:
            return [readers[kind](text) if text else "" for kind, text in zip(kinds, texts, strict=True)]
        (read,) = readers.values()
        return map({text: read(text) if text else "" for text in set(texts)}.__getitem__, texts)

    def _reader(self, kind: bytes) -> Callable[[bytes], Any]:
        """Return the parser for cells with the given attributes."""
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
    """Return the indices of the styles that may show a date."""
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
    """Compile a pattern for a row's number and attributes, and each kept cell's attributes and value."""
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
