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

from wizard.importers.files import limits
from wizard.importers.files.prescan import RefusedError

MAGIC = bytes.fromhex("d0cf11e0a1b11ae1")
_STREAMS = ("Workbook".encode("utf-16-le"), "Book".encode("utf-16-le"))
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_ENTRY, _NO_SECTOR = 128, 0xFFFFFFFA
_IN_HEADER, _SHORT = 109, 64
_BEGIN, _PASSWORD = 0x809, 0x2F
_SEARCHED = 1 << 20
_TEXTS = re.compile(rb"\xfc\x00")
"""Start of the shared string table record; its length and the string count follow."""
_LONGEST_RECORD, _MOST_WORDS, _FORMATTED = 8224, 60, 8
_CELLS = frozenset({0x06, 0xBD, 0xBE, 0xD6, 0xFD, 0x201, 0x203, 0x204, 0x205, 0x27E, 0x406, 0x206})
"""Records that begin with their row and column."""
_MANY = frozenset({0xBD, 0xBE})
"""Records of several cells, which end with the last column."""


def check(file: IO[bytes]) -> dict[str, list[int]]:
    """Reject an .xls file that is protected, damaged or too sparse. Hidden rows are not detected.

    Raises
    ------
    RefusedError
        With the reason.
    """
    content = file.read(limits.OLD_BYTES + 1)
    if len(content) > limits.OLD_BYTES:
        raise RefusedError("expanded", expanded=file.seek(0, io.SEEK_END), limit=limits.OLD_BYTES)
    if _ENCRYPTED in content[:_SEARCHED]:
        raise RefusedError("locked")
    try:
        stream = _stream(content)
    except (struct.error, IndexError, ValueError) as error:
        raise RefusedError("old") from error
    total = 0
    bottom = right = -1
    for kind, body in _records(stream):
        if kind == _PASSWORD:
            raise RefusedError("locked")
        if kind == _BEGIN:
            total += (bottom + 1) * (right + 1)
            bottom = right = -1
        elif kind in _CELLS and len(body) >= 4:
            row, column = struct.unpack_from("<HH", body)
            last = struct.unpack_from("<H", body, len(body) - 2)[0] if kind in _MANY else column
            bottom, right = max(bottom, row), max(right, column, last)
    total += (bottom + 1) * (right + 1)
    if total > limits.SHEET_CELLS:
        raise RefusedError("sparse", cells=total, limit=limits.SHEET_CELLS)
    return {}


def first_words(head: bytes) -> list[str]:
    """Return the first shared strings of an .xls file, ignoring sector order; for format detection only."""
    for match in _TEXTS.finditer(head):
        length, every, different = struct.unpack_from("<HII", head.ljust(match.end() + 10, b"\0"), match.end())
        if different <= every < _SEARCHED and different > 0 and length <= _LONGEST_RECORD:
            return list(_words(head[match.end() + 10 : match.end() + 2 + length], min(different, _MOST_WORDS)))
    return []


def _words(texts: bytes, count: int) -> Iterator[str]:
    """Yield length-prefixed strings, skipping any formatting runs that follow them."""
    at = 0
    for _ in range(count):
        signs, kind, formats = struct.unpack_from("<HBH", texts.ljust(at + 5, b"\0"), at)
        at += 5 if kind & _FORMATTED else 3
        size = signs * (1 + (kind & 1))
        yield texts[at : at + size].decode("utf-16-le" if kind & 1 else "latin-1", errors="replace")
        at += size + (4 * formats if kind & _FORMATTED else 0)


def _stream(content: bytes) -> bytes:
    """Extract the workbook's record stream from the compound file."""
    size = 1 << struct.unpack_from("<H", content, 30)[0]
    if size not in (512, 4096):
        raise ValueError(size)
    tables = list(struct.unpack_from(f"<{_IN_HEADER}I", content, 76))
    more, seen = struct.unpack_from("<I", content, 68)[0], 0
    while more < _NO_SECTOR and seen * size < len(content):
        *numbers, more = struct.unpack(f"<{size // 4}I", _sector(content, more + 1, size))
        tables += numbers
        seen += 1
    following = b"".join(_sector(content, number + 1, size) for number in tables if number < _NO_SECTOR)
    sectors = content[size:]
    directory = _chain(sectors, struct.unpack_from("<I", content, 48)[0], size, following)
    smallest, small = struct.unpack_from("<II", content, 56)
    for at in range(0, len(directory), _ENTRY):
        name = directory[at : at + max(struct.unpack_from("<H", directory, at + 64)[0] - 2, 0)]
        start, length = struct.unpack_from("<II", directory, at + 116)
        if name in _STREAMS and length >= smallest:
            return _chain(sectors, start, size, following)[:length]
        if name in _STREAMS:
            # Short streams are stored in the mini stream, which belongs to the root entry.
            shared = _chain(sectors, struct.unpack_from("<I", directory, 116)[0], size, following)
            return _chain(shared, start, _SHORT, _chain(sectors, small, size, following))[:length]
    raise RefusedError("old")


def _sector(content: bytes, number: int, size: int) -> bytes:
    found = content[number * size : (number + 1) * size]
    if not found:
        raise IndexError(number)
    return found


def _chain(content: bytes, number: int, size: int, following: bytes) -> bytes:
    """Join the chain of sectors that starts at ``number``, following the allocation table ``fat``."""
    parts: list[bytes] = []
    while number < _NO_SECTOR:
        parts.append(_sector(content, number, size))
        if len(parts) * size > len(content) + size:
            raise ValueError("a ring")
        number = struct.unpack_from("<I", following, number * 4)[0]
    return b"".join(parts)


def _records(stream: bytes) -> Iterator[tuple[int, bytes]]:
    at = 0
    while at + 4 <= len(stream):
        kind, length = struct.unpack_from("<HH", stream, at)
        yield kind, stream[at + 4 : at + 4 + length]
        at += 4 + length
