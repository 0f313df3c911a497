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

from wizard.tables.files import csvtext
from wizard.tables.files.tables import Cell, ImportSource, RawTable, build_table, normalise_sheet_name

_PART_BYTES = 1 << 14
_SHARED_STRINGS_BYTES = 1 << 16
_MAX_SHEETS = 40
_FIRST_SHEET_ROWS = 40
_OTHER_SHEET_ROWS = 4
"""Rows read from the first sheet, which may have a letterhead, and from the others; this runs during a drag."""
_ATTRIBUTE = re.compile(r"""([\w:.-]+)\s*=\s*("[^"<]*+"|'[^'<]*+')""")
"""The name and the quoted value in ``name="vInfo"``."""
_CELL_TYPE = re.compile(r"""\st\s*=\s*["'](\w+)""")
_COLUMN_REFERENCE = re.compile(r"""\sr\s*=\s*["']([A-Z]{1,3})""")
"""The column letters in ``<c r="AB7">``."""
_MAX_COLUMNS = 1 << 14
_VALUE = re.compile(r"<(?:[\w.-]+:)?v>([^<]*)<")


def preview_csv(name: str, head: bytes) -> RawTable:
    """Return the first rows of a CSV file.

    Raises
    ------
    FileFault
        If it is binary.
    """
    # The last line may be truncated, but in an HTML page it may be the only line.
    if not csvtext.looks_like_html_table(csvtext.decode_head(head)):
        head = head[: head.rfind(b"\n") + 1] or head
    records, _ = csvtext.parse_csv(head)
    return build_table(name, records)


def preview_workbook(name: str, book: zipfile.ZipFile) -> ImportSource:
    """Return the first rows of each sheet.

    Raises
    ------
    KeyError
        If the archive is not a workbook or lacks a part.
    """
    strings = []
    if "xl/sharedStrings.xml" in book.namelist():
        strings = [
            item
            for _, item in _iter_elements(_read_part_start(book, "xl/sharedStrings.xml", _SHARED_STRINGS_BYTES), "si")
        ]
    links = [
        _parse_attributes(attributes)
        for attributes, _ in _iter_elements(_read_part_start(book, "xl/_rels/workbook.xml.rels"), "Relationship")
    ]
    targets = {link["Id"]: link["Target"] for link in links}
    sheets = [
        _parse_attributes(attributes)
        for attributes, _ in _iter_elements(_read_part_start(book, "xl/workbook.xml"), "sheet")
    ][:_MAX_SHEETS]
    tables: dict[str, RawTable] = {}
    for sheet in sheets:
        target = next((targets[value] for key, value in sheet.items() if key.endswith(":id")), "")
        xml = _read_part_start(book, str(PurePosixPath("/xl") / target).removeprefix("/"))
        rows = [
            _parse_row(row, strings)
            for _, row in islice(_iter_elements(xml, "row"), _OTHER_SHEET_ROWS if tables else _FIRST_SHEET_ROWS)
        ]
        tables.setdefault(normalise_sheet_name(sheet["name"]), build_table(sheet["name"], enumerate(rows, 1)))
    return ImportSource(name, tables, tuple(sheet["name"] for sheet in sheets), "")


def _read_part_start(book: zipfile.ZipFile, name: str, size: int = _PART_BYTES) -> str:
    with book.open(name) as entry:
        return entry.read(size).decode("utf-8", errors="replace")


@cache
def _element_pattern(name: str) -> re.Pattern[str]:
    """Return the pattern for the tag, attributes and content of an element such as ``<c r="A1"><v>4</v></c>``."""
    return re.compile(rf"<((?:[\w.-]+:)?{name})(\s[^<>]*?)?(?:/>|>(.*?)(?:</\1>|\Z))", re.DOTALL)


def _iter_elements(xml: str, name: str) -> Iterator[tuple[str, str]]:
    """Yield the attributes and content of each element called ``name``; they must not be nested."""
    return ((match[2] or "", match[3] or "") for match in _element_pattern(name).finditer(xml))


def _parse_attributes(markup: str) -> dict[str, str]:
    return {key: unescape(quoted[1:-1]) for key, quoted in _ATTRIBUTE.findall(markup)}


def _text_content(xml: str) -> str:
    return unescape("".join(inner for _, inner in _iter_elements(xml, "t"))).strip()


def _parse_row(xml: str, strings: list[str]) -> list[Cell]:
    """Return the cells of a row in their columns; omitted cells are blank."""
    row: list[Cell] = []
    for attributes, inner in _iter_elements(xml, "c"):
        reference = _COLUMN_REFERENCE.search(attributes)
        column = reduce(lambda number, letter: number * 26 + ord(letter) - 64, reference[1], 0) if reference else 0
        row += [""] * min(column - 1 - len(row), _MAX_COLUMNS)
        row.append(_parse_cell(attributes, inner, strings))
    return row


def _parse_cell(attributes: str, inner: str, strings: list[str]) -> Cell:
    kind = _CELL_TYPE.search(attributes)
    value_match = _VALUE.search(inner)
    value = value_match[1] if value_match else ""
    if kind and kind[1] == "s":
        return (
            _text_content(strings[int(value)])
            if value.isascii() and value.isdigit() and int(value) < len(strings)
            else ""
        )
    return _text_content(inner) if kind and kind[1] == "inlineStr" else unescape(value)
