"""Read what the styles of a workbook's cells mean: a row that is struck through, or the currency of an amount."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Mapping
from html import unescape
from string import ascii_uppercase

from wizard.tables.files.prescan import iter_xml_chunks

_STYLES_PART = "xl/styles.xml"
_MAX_STYLES_BYTES = 1 << 20
_STRIKE = re.compile(rb'<strike(?: val="(?:1|true)")? ?/?>')
_FONT_ID = re.compile(rb'fontId="(\d{1,6})"')
_STYLED_CELL = re.compile(rb'<c r="[A-Z]{1,3}(\d{1,7})"(?: t="\w{1,9}")? s="(\d{1,6})"[^<>/]{0,40}><[vif]')
"""The row and the style of a filled cell, as in ``<c r="B7" s="3" t="s"><v>``."""
_FORMAT_ID = re.compile(rb'numFmtId="(\d{1,6})"')
_FORMAT_CODE = re.compile(rb'formatCode="([^"]{1,255})"')
_SIGN_OR_WORD = re.compile(r"[£-¥₠-⃀čł]|\$(?!-)|[A-Z]\\?[A-Za-z]|k\\?r")
"""What a number format needs to show a currency. Sheets without such a format are not searched."""
_MAX_FORMATTED_COLUMNS = 1_000


def struck_styles(archive: zipfile.ZipFile) -> set[int]:
    """Return the numbers of the cell styles whose font is struck through."""
    text = _read_styles(archive)
    fonts = {number for number, font in enumerate(_children(text, b"fonts", b"font")) if _STRIKE.search(font)}
    styles = set()
    for number, style in enumerate(_children(text, b"cellXfs", b"xf")):
        font_id = _FONT_ID.search(style)
        if font_id is not None and int(font_id[1]) in fonts:
            styles.add(number)
    return styles


def rows_with_styles(archive: zipfile.ZipFile, part: str, styles: set[int]) -> list[int]:
    """Return the rows of a sheet that have a filled cell in one of some styles."""
    rows: set[int] = set()
    with archive.open(part) as stream:
        for text in iter_xml_chunks(stream):
            rows.update(int(row) for row, style in _STYLED_CELL.findall(text) if int(style) in styles)
    return sorted(rows)


def labelled_formats(archive: zipfile.ZipFile) -> dict[int, str]:
    """Return the number formats that may show a currency, by the number of their cell style."""
    text = _read_styles(archive)
    codes = {}
    for declaration in _children(text, b"numFmts", b"numFmt"):
        format_id = _FORMAT_ID.search(declaration)
        code = _FORMAT_CODE.search(declaration)
        if format_id is not None and code is not None:
            codes[format_id[1]] = unescape(code[1].decode(errors="replace"))
    formats = {}
    for number, style in enumerate(_children(text, b"cellXfs", b"xf")):
        format_id = _FORMAT_ID.search(style)
        if format_id is not None and _SIGN_OR_WORD.search(codes.get(format_id[1], "")):
            formats[number] = codes[format_id[1]]
    return formats


def column_formats(archive: zipfile.ZipFile, part: str, formats: Mapping[int, str]) -> list[tuple[int, str]]:
    """Return each column of a sheet, counted from 0, with each of some formats that its filled cells have."""
    styles = "|".join(map(str, formats))
    # The column and the style of a filled cell, as in <c r="B7" s="3"><v>. An amount may be stored as text.
    filled_cell = re.compile(rf'<c r="([A-Z]{{1,3}})\d+"(?: t="\w+")? s="({styles})"(?: t="\w+")?><[vif]'.encode())
    found: set[tuple[bytes, bytes]] = set()
    with archive.open(part) as stream:
        for text in iter_xml_chunks(stream):
            found.update(filled_cell.findall(text))
    columns = {(column_number(letters.decode()), formats[int(style)]) for letters, style in found}
    return sorted(columns)[:_MAX_FORMATTED_COLUMNS]


def column_number(letters: str) -> int:
    """Return the number of a column such as “AB”, counted from 0."""
    number = 0
    for letter in letters:
        number = number * len(ascii_uppercase) + ascii_uppercase.index(letter) + 1
    return number - 1


def _read_styles(archive: zipfile.ZipFile) -> bytes:
    if _STYLES_PART not in archive.namelist():
        return b""
    with archive.open(_STYLES_PART) as stream:
        return stream.read(_MAX_STYLES_BYTES)


def _children(text: bytes, parent: bytes, child: bytes) -> list[bytes]:
    content = text.partition(b"<" + parent)[2].partition(b"</" + parent)[0]
    return re.split(b"<" + child + rb"\b", content)[1:]
