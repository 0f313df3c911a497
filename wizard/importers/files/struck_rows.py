"""Find the rows of a workbook with struck-through cells, which people keep in a list but no longer mean."""

from __future__ import annotations

import re
import zipfile

from wizard.importers.files.prescan import iter_xml_chunks

_STYLES_PART = "xl/styles.xml"
_MAX_STYLES_BYTES = 1 << 20
_STRIKE = re.compile(rb'<strike(?: val="(?:1|true)")? ?/?>')
_FONT_ID = re.compile(rb'fontId="(\d{1,6})"')
_STYLED_CELL = re.compile(rb'<c r="[A-Z]{1,3}(\d{1,7})"(?: t="\w{1,9}")? s="(\d{1,6})"[^<>/]{0,40}><[vif]')
"""The row and the style of a filled cell, as in ``<c r="B7" s="3" t="s"><v>``."""


def struck_styles(archive: zipfile.ZipFile) -> set[int]:
    """Return the numbers of the cell styles whose font is struck through."""
    if _STYLES_PART not in archive.namelist():
        return set()
    with archive.open(_STYLES_PART) as stream:
        text = stream.read(_MAX_STYLES_BYTES)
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


def _children(text: bytes, parent: bytes, child: bytes) -> list[bytes]:
    content = text.partition(b"<" + parent)[2].partition(b"</" + parent)[0]
    return re.split(b"<" + child + rb"\b", content)[1:]
