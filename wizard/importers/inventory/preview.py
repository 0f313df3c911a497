"""Quickly read the start of a file: the same tables as a full import, but only their first rows.

Only the first bytes of each part are read and no workbook reader is involved, so any file is safe here.
"""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterator
from functools import cache, reduce
from html import unescape
from itertools import islice
from pathlib import PurePosixPath

from wizard.importers.files import csvtext
from wizard.importers.files.tables import Cell, Source, Table, fold_name, table

_BYTES, _STRINGS = 1 << 14, 1 << 16
_SHEETS = 40
_ROWS, _ROWS_MORE = 40, 4
"""Rows read from the first sheet, which may have a letterhead, and from the others; this runs during a drag."""
_ATTRIBUTE = re.compile(r"""([\w:.-]+)\s*=\s*["']([^"'<]*)["']""")
_KIND = re.compile(r"""\st\s*=\s*["'](\w+)""")
_PLACE = re.compile(r"""\sr\s*=\s*["']([A-Z]{1,3})""")
_MOST_COLUMNS = 1 << 14
_VALUE = re.compile(r"<(?:[\w.-]+:)?v>([^<]*)<")


def of_text(name: str, head: bytes) -> Table:
    """Return the first rows of a CSV file.

    Raises
    ------
    FileFault
        If it is binary.
    """
    # The last line may be truncated, but in an HTML page it may be the only line.
    records, _ = csvtext.parse(head if csvtext.is_page_of(head) else head[: head.rfind(b"\n") + 1] or head)
    return table(name, records)


def of_workbook(name: str, book: zipfile.ZipFile) -> Source:
    """Return the first rows of each sheet.

    Raises
    ------
    KeyError
        If the archive is not a workbook or lacks a part.
    """
    strings = []
    if "xl/sharedStrings.xml" in book.namelist():
        strings = [item for _, item in _elements(_begin(book, "xl/sharedStrings.xml", _STRINGS), "si")]
    links = [_attributes(one) for one, _ in _elements(_begin(book, "xl/_rels/workbook.xml.rels"), "Relationship")]
    places = {link["Id"]: link["Target"] for link in links}
    sheets = [_attributes(one) for one, _ in _elements(_begin(book, "xl/workbook.xml"), "sheet")][:_SHEETS]
    tables: dict[str, Table] = {}
    for sheet in sheets:
        place = next((places[value] for key, value in sheet.items() if key.endswith(":id")), "")
        xml = _begin(book, str(PurePosixPath("/xl") / place).removeprefix("/"))
        rows = [_row(row, strings) for _, row in islice(_elements(xml, "row"), _ROWS_MORE if tables else _ROWS)]
        tables.setdefault(fold_name(sheet["name"]), table(sheet["name"], enumerate(rows, 1)))
    return Source(name, tables, tuple(sheet["name"] for sheet in sheets), "")


def _begin(book: zipfile.ZipFile, name: str, size: int = _BYTES) -> str:
    with book.open(name) as entry:
        return entry.read(size).decode("utf-8", errors="replace")


@cache
def _element(name: str) -> re.Pattern[str]:
    return re.compile(rf"<((?:[\w.-]+:)?{name})(\s[^<>]*?)?(?:/>|>(.*?)(?:</\1>|\Z))", re.DOTALL)


def _elements(xml: str, name: str) -> Iterator[tuple[str, str]]:
    """Yield the attributes and content of each element called ``name``; they must not be nested."""
    return ((found[2] or "", found[3] or "") for found in _element(name).finditer(xml))


def _attributes(written: str) -> dict[str, str]:
    return {key: unescape(value) for key, value in _ATTRIBUTE.findall(written)}


def _words(xml: str) -> str:
    return unescape("".join(inner for _, inner in _elements(xml, "t"))).strip()


def _row(xml: str, strings: list[str]) -> list[Cell]:
    """Return the cells of a row in their columns; omitted cells are blank."""
    row: list[Cell] = []
    for attributes, inner in _elements(xml, "c"):
        place = _PLACE.search(attributes)
        column = reduce(lambda number, letter: number * 26 + ord(letter) - 64, place[1], 0) if place else 0
        row += [""] * min(column - 1 - len(row), _MOST_COLUMNS)
        row.append(_cell(attributes, inner, strings))
    return row


def _cell(attributes: str, inner: str, strings: list[str]) -> Cell:
    kind, found = _KIND.search(attributes), _VALUE.search(inner)
    value = found[1] if found else ""
    if kind and kind[1] == "s":
        return _words(strings[int(value)]) if value.isascii() and value.isdigit() and int(value) < len(strings) else ""
    return _words(inner) if kind and kind[1] == "inlineStr" else unescape(value)
