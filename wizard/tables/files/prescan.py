"""Validate a workbook and estimate its memory use before opening it.

A workbook is a zip of XML. One with values in only A1 and XFD1048576 is 1.4 kB on disk but 16 billion cells in memory,
and a zip entry of 1 MB may expand to 1 GB. Both are detected here by streaming the file. This runs in the child
process, before the reader.
"""

from __future__ import annotations

import io
import re
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from html import unescape
from typing import IO, Final

from wizard.tables.files import limits


class RefusedError(Exception):
    """A rejected workbook, with the key of the reason in ``refusals`` and the values for its message."""

    def __init__(self, reason: str, **values: str | int) -> None:
        super().__init__(reason)
        self.reason = reason
        self.values = values


ARCHIVE_ERRORS: Final = (
    zipfile.BadZipFile,
    zlib.error,
    EOFError,
    NotImplementedError,
    RuntimeError,
    OSError,
    ValueError,
    KeyError,
)
"""Exceptions that reading a damaged or incomplete archive may raise."""
WORD_PART: Final = "word/document.xml"
_END_OF_DIRECTORY = b"PK\x05\x06"
_END_BYTES = 22
_LONGEST_COMMENT = 65_535
_CHUNK_BYTES = 1 << 20
_ENCRYPTED_FLAG = 0x1

# Matches a row or cell tag. Groups: kind, column letters and row number if given, whether it is self-closing, and
# whether a closing tag follows at once. The reader keeps only cells with content, so only those count.
_ROW_OR_CELL_TAG = re.compile(
    rb"""<(?:[\w.-]+:)?(row|c)(?=[\s/>])(?:\s(?:[^<>]*?\s)?r\s*=\s*["']([A-Za-z]{0,3})(\d{1,7})["'])?[^<>]*?(/?)>(</)?"""
)
"""Such as ``<row r="7">`` or ``<c r="B7" s="1"/>``."""
# The cell syntax that all common programs write.
_PLAIN_COLUMN = re.compile(rb'<c r="([A-Z]{1,3})\d')
_PLAIN_ROW = re.compile(rb'<c r="[A-Z]{1,3}(\d{1,7})"')
_CELL_OUTSIDE_USUAL_RANGE = re.compile(rb'<c(?! r="[A-F]?[A-Z]\d{1,5}")[\s/>]')
"""A cell outside A1:FZ99999, such as ``<c r="XFD7">``, or one whose position is written differently."""
_USUAL_RANGE_CELLS = 182 * 99_999
_ROW_TAG = re.compile(rb"<(?:[\w.-]+:)?row\s[^<>]*>")
_HIDDEN = re.compile(rb"""\shidden\s*=\s*["'](?:1|true)["']""")
"""The attribute in ``<row r="7" hidden="1">``."""
_ROW_NUMBER = re.compile(rb"""\sr\s*=\s*["'](\d{1,7})["']""")
"""The number in ``<row r="7">``."""
_WORKBOOK_PART = "xl/workbook.xml"
_WORKBOOK_LINKS_PART = "xl/_rels/workbook.xml.rels"
_TAG_CONTENT = """(?:[^<>"']++|"[^"<]*+"|'[^'<]*+')*+"""
_SHEET_INDEX_TAG = re.compile(rf"<(?:[\w.-]+:)?(?:sheet|Relationship)\s{_TAG_CONTENT}>".encode())
"""Such as ``<sheet name="vInfo" r:id="rId1"/>`` or ``<Relationship Id="rId1" Target="sheet1.xml"/>``."""
_ATTRIBUTE = re.compile(rb"""(?:[\w.-]+:)?(\w+)\s*=\s*("[^"<]*+"|'[^'<]*+')""")
"""The name without its prefix, and the quoted value, in ``r:id="rId1"``."""
_DECLARATION = re.compile(rb"<!(?:DOCTYPE|ENTITY)", re.IGNORECASE)


def validate_xlsx(file: IO[bytes]) -> dict[str, list[int]]:
    """Reject a malformed or oversized workbook; return the hidden rows of each sheet.

    Raises
    ------
    RefusedError
        With the reason.
    """
    with open_archive(file) as archive:
        entries = archive.infolist()
        scans = {entry.filename: _scan_entry(archive, entry) for entry in entries if not _is_custom(entry.filename)}
        parts = sheet_parts(archive)
        if any(map(_is_custom, parts.values())):
            raise RefusedError("damaged")
        return {name: scans[part] for name, part in parts.items() if part in scans}


def _is_custom(part: str) -> bool:
    """Return whether a part is in the folder that no reader opens. Excel keeps a Power Query there, as UTF-16."""
    return "customxml/" in part.casefold()


@contextmanager
def open_archive(file: IO[bytes], main_part: str = "workbook.xml") -> Iterator[zipfile.ZipFile]:
    """Open a workbook or document as a zip archive; damage found while reading it becomes a rejection.

    Raises
    ------
    RefusedError
        With the reason.
    """
    _validate_directory(file)
    try:
        with zipfile.ZipFile(file) as archive:
            _validate_entries(archive.infolist(), main_part)
            yield archive
    except ARCHIVE_ERRORS as error:
        raise RefusedError("damaged") from error


def _validate_directory(file: IO[bytes]) -> None:
    """Check the size of the zip directory before ``zipfile`` loads all of it."""
    size = file.seek(0, io.SEEK_END)
    file.seek(max(0, size - _END_BYTES - _LONGEST_COMMENT))
    tail = file.read()
    offset = tail.rfind(_END_OF_DIRECTORY)
    if offset < 0 or len(tail) - offset < _END_BYTES:
        raise RefusedError("damaged")
    entries = int.from_bytes(tail[offset + 10 : offset + 12], "little")
    directory_bytes = int.from_bytes(tail[offset + 12 : offset + 16], "little")
    if entries > limits.ZIP_ENTRIES or directory_bytes > limits.DIRECTORY_BYTES:
        raise RefusedError("parts", entries=entries)


def _validate_entries(entries: list[zipfile.ZipInfo], main_part: str) -> None:
    names = {entry.filename.casefold() for entry in entries}
    if len(entries) > limits.ZIP_ENTRIES:
        raise RefusedError("parts", entries=len(entries))
    if any(name.endswith("workbook.bin") for name in names):
        raise RefusedError("binary")
    if "content.xml" in names and "[content_types].xml" not in names:
        raise RefusedError("open document")
    if not any(name.endswith(main_part) for name in names):
        raise RefusedError("archive")
    if any(entry.flag_bits & _ENCRYPTED_FLAG for entry in entries):
        raise RefusedError("locked")
    expanded = sum(entry.file_size for entry in entries)
    if expanded > limits.EXPANDED_BYTES:
        raise RefusedError("expanded", expanded=expanded, limit=limits.EXPANDED_BYTES)


def sheet_parts(archive: zipfile.ZipFile) -> dict[str, str]:
    """Map each sheet name to the archive part that holds the sheet."""
    sheets = _read_index(archive, _WORKBOOK_PART)
    links = _read_index(archive, _WORKBOOK_LINKS_PART)
    parts = {link.get(b"Id"): link[b"Target"].decode() for link in links if b"Target" in link}
    return {
        unescape(sheet[b"name"].decode()): "xl/" + parts[sheet[b"id"]].removeprefix("/xl/")
        for sheet in sheets
        if b"name" in sheet and sheet.get(b"id") in parts
    }


def _read_index(archive: zipfile.ZipFile, part: str) -> list[dict[bytes, bytes]]:
    with archive.open(part) as stream:
        return [_parse_attributes(tag) for tag in _SHEET_INDEX_TAG.findall(stream.read(_CHUNK_BYTES))]


def _parse_attributes(tag: bytes) -> dict[bytes, bytes]:
    return {name: quoted[1:-1] for name, quoted in _ATTRIBUTE.findall(tag)}


def _scan_entry(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> list[int]:
    """Return an entry's hidden rows. Reading it to its end verifies its checksum and measures its cell range."""
    hidden: list[int] = []
    with archive.open(entry) as stream:
        if not entry.filename.casefold().endswith((".xml", ".rels")):
            while stream.read(_CHUNK_BYTES):
                pass
            return hidden
        # Measuring takes half as long as reading, and a sheet within the usual range cannot be too large.
        needs_measuring = limits.SHEET_CELLS < _USUAL_RANGE_CELLS
        for text in iter_xml_chunks(stream):
            _reject_entities(text)
            if b":c" in text or _CELL_OUTSIDE_USUAL_RANGE.search(text):
                needs_measuring = True
            if b"hidden=" in text:
                hidden += [
                    int(row)
                    for tag in _ROW_TAG.findall(text)
                    if _HIDDEN.search(tag)
                    for row in _ROW_NUMBER.findall(tag)
                ]
    if needs_measuring:
        _reject_large_range(archive, entry)
    return hidden


def _reject_large_range(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> None:
    box = _BoundingBox()
    with archive.open(entry) as stream:
        for text in iter_xml_chunks(stream):
            box.add_all_cells(text)
    if box.cell_count() > limits.SHEET_CELLS:
        # The fast scan also counts empty cells, and users often format whole columns, so rescan precisely.
        with archive.open(entry) as stream:
            box = _BoundingBox()
            for text in iter_xml_chunks(stream):
                box.add_filled_cells(text)
        box.reject_if_too_large()


def read_xml_part(archive: zipfile.ZipFile, name: str, limit: int) -> Iterator[bytes]:
    """Yield an XML part in chunks.

    Raises
    ------
    RefusedError
        If it is larger than ``limit`` bytes or declares entities.
    """
    if (size := archive.getinfo(name).file_size) > limit:
        raise RefusedError("expanded", expanded=size, limit=limit)
    with archive.open(name) as stream:
        for text in iter_xml_chunks(stream):
            _reject_entities(text)
            yield text


def _reject_entities(text: bytes) -> None:
    if b"<!" in text and _DECLARATION.search(text):
        raise RefusedError("entities")


def iter_xml_chunks(stream: IO[bytes]) -> Iterator[bytes]:
    """Yield the XML in chunks that do not split a tag."""
    rest = b""
    first = True
    while chunk := stream.read(_CHUNK_BYTES):
        if first and chunk[:2] in (b"\xff\xfe", b"\xfe\xff", b"<\x00", b"\x00<"):
            raise RefusedError("letters")
        first = False
        chunk = rest + chunk
        # Matching a cell needs the two characters after its tag, so a chunk ends before an opening tag.
        cut = chunk.rfind(b"<")
        while cut > 0 and chunk[cut + 1 : cut + 2] in (b"/", b""):
            cut = chunk.rfind(b"<", 0, cut)
        if cut <= 0 or len(chunk) - cut > _CHUNK_BYTES:
            if cut >= 0 and b">" not in chunk[cut:]:
                raise RefusedError("damaged")
            cut = len(chunk)
        yield chunk[:cut]
        rest = chunk[cut:]
    yield rest


class _BoundingBox:
    """The rectangle from A1 that encloses a sheet's non-empty cells; the reader iterates over all of it."""

    def __init__(self) -> None:
        self.bottom = self.right = self.row = self.column = 0
        self.column_numbers: dict[bytes, int] = {}

    def add_all_cells(self, text: bytes) -> None:
        """Extend the box by all cells of a chunk, including empty ones, for a fast upper bound."""
        letters = _PLAIN_COLUMN.findall(text)
        digits = _PLAIN_ROW.findall(text)
        if not len(letters) == len(digits) == text.count(b"<c") or b":c" in text or b":row" in text:
            self.add_filled_cells(text)
        elif letters:
            columns = [self._column_number(column) for column in set(letters)]
            rows = [int(row) for row in set(digits)]
            self._extend_to(max(rows), max(columns))
            self.row, self.column = int(digits[-1]), self._column_number(letters[-1])

    def add_filled_cells(self, text: bytes) -> None:
        """Extend the box by the non-empty cells of a chunk."""
        for kind, letters, digits, self_closing, closing_tag in _ROW_OR_CELL_TAG.findall(text):
            if kind == b"row":
                self.row = int(digits) if digits else self.row + 1
                self.column = 0
                continue
            if letters:
                self.row, self.column = int(digits), self._column_number(letters)
            else:
                self.column += 1
            if self_closing or closing_tag:
                continue
            self._extend_to(self.row, self.column)

    def _extend_to(self, row: int, column: int) -> None:
        if row > self.bottom:
            self.bottom = row
        if column > self.right:
            self.right = column

    def _column_number(self, letters: bytes) -> int:
        number = self.column_numbers.get(letters)
        if number is None:
            number = 0
            for letter in letters.upper():
                number = number * 26 + letter - 64
            self.column_numbers[letters] = number
        return number

    def cell_count(self) -> int:
        return self.bottom * self.right

    def reject_if_too_large(self) -> None:
        """Reject the sheet if its bounding box is too large."""
        cells = self.cell_count()
        if cells > limits.SHEET_CELLS:
            raise RefusedError("sparse", cells=cells, limit=limits.SHEET_CELLS)
