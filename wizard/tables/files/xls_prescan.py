"""Measure the sheets of a legacy workbook (.xls) before opening it.

Such a file is a small sector-based file system that holds a stream of records. The reader allocates each sheet's
bounding box, so two cells in opposite corners cost as much as a full sheet. Runs in the child process.
"""

from __future__ import annotations

import io
import re
import struct
from collections.abc import Iterator
from typing import IO

from wizard.tables.files import limits
from wizard.tables.files.prescan import RefusedError

MAGIC = bytes.fromhex("d0cf11e0a1b11ae1")
_STREAM_NAMES = ("Workbook".encode("utf-16-le"), "Book".encode("utf-16-le"))
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_DIRECTORY_ENTRY_BYTES = 128
_NO_SECTOR = 0xFFFFFFFA
_HEADER_FAT_ENTRIES = 109
_MINI_SECTOR_BYTES = 64
_BOF_RECORD = 0x809
_PASSWORD_RECORD = 0x2F
_SEARCH_LIMIT = 1 << 20
_SHARED_STRINGS_RECORD = re.compile(rb"\xfc\x00")
"""Start of the shared string table record; its length and the string count follow."""
_MAX_RECORD_BYTES = 8224
_MAX_STRINGS = 60
_RICH_TEXT_FLAG = 8
_CELL_RECORDS = frozenset({0x06, 0xBD, 0xBE, 0xD6, 0xFD, 0x201, 0x203, 0x204, 0x205, 0x27E, 0x406, 0x206})
"""Records that begin with their row and column."""
_MULTI_CELL_RECORDS = frozenset({0xBD, 0xBE})
"""Records of several cells, which end with the last column."""


def validate_xls(file: IO[bytes]) -> dict[str, list[int]]:
    """Reject an .xls file that is protected, damaged or too sparse. Hidden rows are not detected.

    Raises
    ------
    RefusedError
        With the reason.
    """
    content = file.read(limits.XLS_BYTES + 1)
    if len(content) > limits.XLS_BYTES:
        raise RefusedError("expanded", expanded=file.seek(0, io.SEEK_END), limit=limits.XLS_BYTES)
    if _ENCRYPTED in content[:_SEARCH_LIMIT]:
        raise RefusedError("locked")
    try:
        stream = _workbook_stream(content)
    except (struct.error, IndexError, ValueError) as error:
        raise RefusedError("old") from error
    total = 0
    bottom = right = -1
    for kind, body in _iter_records(stream):
        if kind == _PASSWORD_RECORD:
            raise RefusedError("locked")
        if kind == _BOF_RECORD:
            total += (bottom + 1) * (right + 1)
            bottom = right = -1
        elif kind in _CELL_RECORDS and len(body) >= 4:
            row, column = struct.unpack_from("<HH", body)
            last = struct.unpack_from("<H", body, len(body) - 2)[0] if kind in _MULTI_CELL_RECORDS else column
            bottom = max(bottom, row)
            right = max(right, column, last)
    total += (bottom + 1) * (right + 1)
    if total > limits.SHEET_CELLS:
        raise RefusedError("sparse", cells=total, limit=limits.SHEET_CELLS)
    return {}


def peek_shared_strings(head: bytes) -> list[str]:
    """Return the first shared strings of an .xls file, ignoring sector order; for format detection only."""
    for match in _SHARED_STRINGS_RECORD.finditer(head):
        length, total, unique = struct.unpack_from("<HII", head.ljust(match.end() + 10, b"\0"), match.end())
        if unique <= total < _SEARCH_LIMIT and unique > 0 and length <= _MAX_RECORD_BYTES:
            return list(_iter_strings(head[match.end() + 10 : match.end() + 2 + length], min(unique, _MAX_STRINGS)))
    return []


def _iter_strings(data: bytes, count: int) -> Iterator[str]:
    """Yield length-prefixed strings, skipping any formatting runs that follow them."""
    offset = 0
    for _ in range(count):
        length, flags, runs = struct.unpack_from("<HBH", data.ljust(offset + 5, b"\0"), offset)
        offset += 5 if flags & _RICH_TEXT_FLAG else 3
        size = length * (1 + (flags & 1))
        yield data[offset : offset + size].decode("utf-16-le" if flags & 1 else "latin-1", errors="replace")
        offset += size + (4 * runs if flags & _RICH_TEXT_FLAG else 0)


def _workbook_stream(content: bytes) -> bytes:
    """Extract the workbook's record stream from the compound file."""
    size = 1 << struct.unpack_from("<H", content, 30)[0]
    if size not in (512, 4096):
        raise ValueError(size)
    fat_sectors = list(struct.unpack_from(f"<{_HEADER_FAT_ENTRIES}I", content, 76))
    next_sector = struct.unpack_from("<I", content, 68)[0]
    seen = 0
    while next_sector < _NO_SECTOR and seen * size < len(content):
        *numbers, next_sector = struct.unpack(f"<{size // 4}I", _read_sector(content, next_sector + 1, size))
        fat_sectors += numbers
        seen += 1
    fat = b"".join(_read_sector(content, number + 1, size) for number in fat_sectors if number < _NO_SECTOR)
    sectors = content[size:]
    directory = _read_chain(sectors, struct.unpack_from("<I", content, 48)[0], size, fat)
    mini_cutoff, mini_fat_start = struct.unpack_from("<II", content, 56)
    for offset in range(0, len(directory), _DIRECTORY_ENTRY_BYTES):
        name = directory[offset : offset + max(struct.unpack_from("<H", directory, offset + 64)[0] - 2, 0)]
        start, length = struct.unpack_from("<II", directory, offset + 116)
        if name in _STREAM_NAMES and length >= mini_cutoff:
            return _read_chain(sectors, start, size, fat)[:length]
        if name in _STREAM_NAMES:
            # Short streams are stored in the mini stream, which belongs to the root entry.
            mini_stream = _read_chain(sectors, struct.unpack_from("<I", directory, 116)[0], size, fat)
            return _read_chain(mini_stream, start, _MINI_SECTOR_BYTES, _read_chain(sectors, mini_fat_start, size, fat))[
                :length
            ]
    raise RefusedError("old")


def _read_sector(content: bytes, number: int, size: int) -> bytes:
    sector = content[number * size : (number + 1) * size]
    if not sector:
        raise IndexError(number)
    return sector


def _read_chain(content: bytes, number: int, size: int, fat: bytes) -> bytes:
    """Join the chain of sectors that starts at ``number``, following the allocation table ``fat``."""
    parts: list[bytes] = []
    while number < _NO_SECTOR:
        parts.append(_read_sector(content, number, size))
        if len(parts) * size > len(content) + size:
            raise ValueError("a ring")
        number = struct.unpack_from("<I", fat, number * 4)[0]
    return b"".join(parts)


def _iter_records(stream: bytes) -> Iterator[tuple[int, bytes]]:
    offset = 0
    while offset + 4 <= len(stream):
        kind, length = struct.unpack_from("<HH", stream, offset)
        yield kind, stream[offset + 4 : offset + 4 + length]
        offset += 4 + length
