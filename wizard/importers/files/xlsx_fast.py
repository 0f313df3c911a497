"""Fast reader that extracts only the needed columns from machine-written sheets.

An inventory has about a hundred columns, of which a quarter are used. One regular expression matches a whole row and
captures those cells. Anything else, such as a date or rich text, is left to the general workbook reader, which handles
all of it but needs a prescan and takes two to three times as long.
"""

from __future__ import annotations

import re
import zipfile
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from html import unescape
from itertools import compress, groupby, repeat
from string import ascii_uppercase
from typing import IO, Any, NamedTuple
from unicodedata import normalize

from wizard.importers.files import limits
from wizard.importers.files.cell_styles import column_number
from wizard.importers.files.possessive import optional, repeated

_CHUNK_BYTES = 1 << 19
_MAX_COLUMNS = 300
_ROW_END = b"</row>"
_COLUMN_REFERENCE = re.compile(rb'<c r="([A-Z]{1,2})\d')
_HIDDEN = re.compile(rb'hidden="(?:1|true)"')
_MERGED_RANGE = re.compile(rb'<mergeCell ref="([A-Z]{1,3})(\d{1,7}):[A-Z]{1,3}(\d{1,7})"')
"""The first column, and the first and last row, in ``<mergeCell ref="E2:E13"/>``."""
_ESCAPED = re.compile(r"_x[0-9A-Fa-f]{4}_")
_SHARED_STRING = re.compile(r"<si><t[^<>]*+(?:(?<=/)>|>([^<]*+)</t>)</si>")
"""A string without formatting, such as ``<si><t>web01</t></si>`` or the empty ``<si><t/></si>``."""
_NUMBER_FORMAT_ID = re.compile(rb"<xf\s[^<>]*?numFmtId=\"(\d+)\"")
"""The number format in ``<xf numFmtId="14" fontId="0"/>``."""
_NON_DATE_FORMATS = frozenset({0, 1, 2, 3, 4, 9, 10, 11, 37, 38, 39, 40, 48, 49})
"""Built-in number formats that show no date or time."""
_FORMULA = optional("<f[ />][^<]*+" + optional("</f>"))
"""A cell's formula, if it has one, such as ``<f>A1*2</f>``."""
_VALUE = "<v>[^<]*+</v>"
_VALUE_OR_TEXT = "<(?:v|is><t[^<>]*+)>([^<]*+)</(?:v|t></is)>"
_CAPTURED_VALUE = f"(?:(?<=/)>|>{_FORMULA}{optional(_VALUE_OR_TEXT)}</c>)"
"""The rest of a cell after its attributes, such as ``><v>42</v></c>`` or ``><is><t>web01</t></is></c>``."""
_SKIPPED_VALUE = f"(?:{_VALUE}</c>|(?<=/>)|<is><t[^<]*+</t></is></c>|{_FORMULA}{optional(_VALUE)}</c>)"
"""The content and end of a cell that is not read, such as ``<v>42</v></c>``."""


class UnusualError(ValueError):
    """The sheet uses markup that the fast reader does not support."""


FALLBACK_ERRORS = (ValueError, LookupError)
"""Exceptions after which a sheet is handed to the general workbook reader."""


class RowBatch(NamedTuple):
    """A batch of rows, the numbers of the hidden ones, and the size of their XML in bytes."""

    rows: list[Sequence[Any]]
    hidden: list[int]
    size: int


class FastXlsxReader:
    """Streaming reader for the plain sheets of a workbook."""

    def __init__(self, book: zipfile.ZipFile) -> None:
        self._book = book
        self._strings = _read_shared_strings(book)
        joined = "\n".join(self._strings)
        self._has_plain_strings = (
            _is_plain(joined) and max(map(len, self._strings), default=0) <= limits.CELL_CHARACTERS
        )
        self._date_styles = _find_date_styles(book)
        self._sheet_end = b""

    def merged_ranges(self) -> Iterator[tuple[int, int, int]]:
        """Yield the column and the first and last row of each merged range in the sheet that was read last."""
        for match in _MERGED_RANGE.finditer(self._sheet_end):
            yield column_number(match[1].decode()), int(match[2]), int(match[3])

    def iter_batches(self, part: str, skipped: Collection[int]) -> Iterator[RowBatch]:
        """Yield the rows of a sheet in batches, without the ``skipped`` columns.

        Raises
        ------
        ValueError, LookupError
            If anything in the sheet is not a plain cell.
        """
        last = 0
        pattern: re.Pattern[bytes] | None = None
        with self._book.open(part) as stream:
            for text in _iter_row_chunks(stream):
                if pattern is None and b"<!" in text[: text.find(b"<row")]:
                    raise UnusualError
                pattern = pattern or _compile_row_pattern(text, skipped)
                matches = pattern.findall(text)
                if len(matches) != text.count(b"<row "):
                    raise UnusualError
                self._sheet_end = text  # Merged ranges follow the last row, so they need no second pass.
                if not matches:
                    continue
                numbers, attributes, *cells = zip(*matches, strict=True)
                # Formatted blank cells below or beside the data are not part of the table.
                if not any(map(any, cells[1::2] if last else cells[-1:])):
                    raise UnusualError
                columns = [self._parse_column(*pair) for pair in zip(cells[::2], cells[1::2], strict=True)]
                rows: list[Sequence[Any]] = []
                for number, row in zip(map(int, numbers), zip(*columns, strict=True), strict=True):
                    if not last < number <= limits.SHEET_ROWS:
                        raise UnusualError
                    rows += [()] * (number - 1 - last)
                    rows.append(row)
                    last = number
                hidden = [int(number) for number in compress(numbers, map(_HIDDEN.search, attributes))]
                yield RowBatch(rows, hidden, len(text))
        if not last:
            raise UnusualError

    def _parse_column(self, kinds: Sequence[bytes], texts: Sequence[bytes]) -> Iterable[Any]:
        """Parse the cells of a column; usually all have one type and many are equal."""
        parsers = {kind: self._cell_parser(kind) for kind in set(compress(kinds, texts))}
        if len(parsers) != 1:
            return [parsers[kind](text) if text else "" for kind, text in zip(kinds, texts, strict=True)]
        (parse,) = parsers.values()
        distinct = set(texts) - {b""}
        return map(dict(zip(distinct, map(parse, distinct), strict=True)).get, texts, repeat(""))

    def _cell_parser(self, kind: bytes) -> Callable[[bytes], Any]:
        """Return the parser for cells with the given attributes."""
        attributes = dict(re.findall(rb'(\w+)="(\w*)"', kind))
        match attributes.get(b"t", b"n"):
            case b"s":
                strings = self._strings
                if self._has_plain_strings:
                    return lambda text: strings[int(text)]
                return lambda text: _unescape_text(strings[int(text)])
            case b"n" if attributes.get(b"s", b"0") not in self._date_styles:
                return float
            case b"b":
                return lambda text: text == b"1"
            case b"str" | b"inlineStr":
                return lambda text: _unescape_text(text.decode())
        raise UnusualError


def _is_plain(text: str) -> bool:
    return text.isascii() and "&" not in text and "_x" not in text and "\r" not in text


def _unescape_text(text: str) -> str:
    if _is_plain(text):
        return text[: limits.CELL_CHARACTERS]
    if "_x" in text and _ESCAPED.search(text):
        raise UnusualError
    text = text.replace("\r\n", "\n").replace("\r", "\n")  # XML 1.0, section 2.11
    return normalize("NFC", unescape(text) if "&" in text else text)[: limits.CELL_CHARACTERS]


def _read_shared_strings(book: zipfile.ZipFile) -> list[str]:
    if "xl/sharedStrings.xml" not in book.namelist():
        return []
    if book.getinfo("xl/sharedStrings.xml").file_size > limits.RESULT_BYTES:
        raise UnusualError
    text = book.read("xl/sharedStrings.xml").decode()
    strings = _SHARED_STRING.findall(text)
    if len(strings) != text.count("<si") or "<!" in text:
        raise UnusualError
    return strings


def _find_date_styles(book: zipfile.ZipFile) -> frozenset[bytes]:
    """Return the indices of the styles that may show a date."""
    if "xl/styles.xml" not in book.namelist():
        return frozenset()
    styles = book.read("xl/styles.xml").partition(b"<cellXfs")[2].partition(b"</cellXfs>")[0]
    formats = _NUMBER_FORMAT_ID.findall(styles)
    if len(formats) != styles.count(b"<xf"):
        raise UnusualError
    return frozenset(
        str(index).encode() for index, format_id in enumerate(formats) if int(format_id) not in _NON_DATE_FORMATS
    )


def _iter_row_chunks(stream: IO[bytes]) -> Iterator[bytes]:
    rest = b""
    while chunk := stream.read(_CHUNK_BYTES):
        cut = chunk.rfind(_ROW_END) + len(_ROW_END)
        if cut < len(_ROW_END):
            rest += chunk
            continue
        yield rest + chunk[:cut]
        rest = chunk[cut:]
    yield rest


def _column_prefix(name: str) -> str:
    return name[:-1]


def _compile_row_pattern(text: bytes, skipped_columns: Collection[int]) -> re.Pattern[bytes]:
    """Compile a pattern for a row's number and attributes, and each kept cell's attributes and value."""
    names = [*ascii_uppercase, *(f"{first}{last}" for first in ascii_uppercase for last in ascii_uppercase)]
    width = 1 + max((names.index(name.decode()) for name in set(_COLUMN_REFERENCE.findall(text))), default=0)
    if width > _MAX_COLUMNS:
        raise UnusualError
    cells = []
    for skipped, group in groupby(range(width), key=skipped_columns.__contains__):
        columns = [names[index] for index in group]
        if skipped:
            letters = (
                f"{prefix}[{''.join(name[-1] for name in members)}]"
                for prefix, members in groupby(columns, _column_prefix)
            )
            cells.append(repeated(rf'<c r="(?:{"|".join(letters)})\d[^<]*+{_SKIPPED_VALUE}'))
        else:
            cells += [optional(rf'<c r="{name}\1"([^<>]*+){_CAPTURED_VALUE}') for name in columns]
    # For one column, this matches <row r="7"><c r="A7" t="s"><v>42</v></c></row>.
    return re.compile(rf'<row r="(\d++)"([^<>]*+)(?:(?<=/)>|>{"".join(cells)}</row>)'.encode())
