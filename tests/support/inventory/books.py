"""Builders for the workbooks and CSV files used by the importer tests."""

from __future__ import annotations

import csv
import io
import struct
import zipfile
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

import xlsxwriter
from xlsxwriter.utility import xl_col_to_name

Rows = Sequence[Sequence[Any]]

VINFO_HEADER = ["VM", "Powerstate", "Template", "CPUs", "Memory", "Provisioned MiB", "In Use MiB"]


def guest_row(name: str, cpus: Any = 2, memory: Any = 4096, provisioned: Any = 51200, used: Any = 20480) -> list[Any]:
    """Return a vInfo row that matches ``VINFO_HEADER``."""
    return [name, "poweredOn", False, cpus, memory, provisioned, used]


def write_workbook(path: Path, sheets: Mapping[str, Rows], hidden: Collection[str] = ()) -> Path:
    """Write the sheets to a workbook without converting strings to numbers, formulas or URLs."""
    book = xlsxwriter.Workbook(
        str(path),
        {
            "strings_to_numbers": False,
            "strings_to_formulas": False,
            "strings_to_urls": False,
            "default_date_format": "yyyy-mm-dd",
        },
    )
    for name, rows in sheets.items():
        sheet = book.add_worksheet(name)
        if name in hidden:
            sheet.hide()
        elif hidden:
            sheet.activate()
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
    book.close()
    return path


def write_large_workbook(path: Path, rows: Rows) -> Path:
    """Write many vInfo rows much faster than a workbook library can; strings must need no XML escaping."""
    columns = [xl_col_to_name(number) for number in range(max(map(len, rows)))]
    type_attributes = {str: ' t="str"', bool: ' t="b"', int: ""}
    lines = []
    for number, row in enumerate(rows, start=1):
        cells = [
            f'<c r="{column}{number}"{type_attributes[type(value)]}><v>'
            f"{int(value) if value is False else value}</v></c>"
            for column, value in zip(columns, row, strict=False)
        ]
        lines.append(f'<row r="{number}">{"".join(cells)}</row>')
    return write_raw_workbook(path, sheet_xml("".join(lines).encode()))


def csv_text(rows: Rows, delimiter: str = ",", newline: str = "\r\n") -> str:
    """Return rows as the text of a CSV file."""
    text = io.StringIO()
    csv.writer(text, delimiter=delimiter, lineterminator=newline).writerows(rows)
    return text.getvalue()


def write_rvtools_csv(folder: Path, sheet: str, rows: Rows) -> Path:
    """Write one sheet as a CSV file with the name RVTools would give it."""
    path = folder / f"RVTools_tab{sheet}.csv"
    path.write_bytes(csv_text(rows).encode())
    return path


def write_raw_workbook(path: Path, sheet: bytes, extra: Mapping[str, bytes] | None = None) -> Path:
    """Write a workbook whose only sheet, vInfo, has the given XML."""
    main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    package = "http://schemas.openxmlformats.org/package/2006/relationships"
    parts = {
        "[Content_Types].xml": b'<?xml version="1.0"?><Types xmlns="http://schemas.openxmlformats.org/package/2006/'
        b'content-types"/>',
        "_rels/.rels": f'<Relationships xmlns="{package}"><Relationship Id="r1" Type="{office}/officeDocument" '
        f'Target="xl/workbook.xml"/></Relationships>'.encode(),
        "xl/workbook.xml": f'<workbook xmlns="{main}" xmlns:r="{office}"><sheets><sheet name="vInfo" sheetId="1" '
        f'r:id="r1"/></sheets></workbook>'.encode(),
        "xl/_rels/workbook.xml.rels": f'<Relationships xmlns="{package}"><Relationship Id="r1" '
        f'Type="{office}/worksheet" Target="worksheets/sheet1.xml"/></Relationships>'.encode(),
        "xl/worksheets/sheet1.xml": sheet,
    }
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in {**parts, **(extra or {})}.items():
            archive.writestr(name, content)
    return path


def sheet_xml(rows: bytes) -> bytes:
    """Wrap row elements in the XML of a worksheet."""
    main = b"http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    return b'<?xml version="1.0"?><worksheet xmlns="' + main + b'"><sheetData>' + rows + b"</sheetData></worksheet>"


SPARSE_SHEET = sheet_xml(
    b'<row r="1"><c r="A1"><v>1</v></c></row><row r="1048576"><c r="XFD1048576"><v>1</v></c></row>'
)
"""A sheet with two cells whose bounding rectangle spans 17 billion cells."""


def write_xls_workbook(path: Path, cells: Mapping[tuple[int, int], str | float], sheets: int = 1) -> Path:
    """Write a legacy .xls workbook in which every sheet has the given cells."""

    def record(kind: int, body: bytes) -> bytes:
        return struct.pack("<HH", kind, len(body)) + body

    def cell_record(position: tuple[int, int], value: str | float) -> bytes:
        prefix = struct.pack("<HHH", *position, 0)
        if isinstance(value, str):
            return record(0x204, prefix + struct.pack("<HB", len(value), 0) + value.encode("latin-1"))
        return record(0x203, prefix + struct.pack("<d", value))

    end = record(0x0A, b"")
    cell_records = b"".join(cell_record(position, value) for position, value in cells.items())
    sheet = record(0x809, struct.pack("<HHHHII", 0x600, 0x10, 0, 0, 0, 0)) + cell_records + end
    begin = record(0x809, struct.pack("<HHHHII", 0x600, 0x05, 0, 0, 0, 0))
    names = [f"S{number}".encode() for number in range(sheets)]
    sheets_offset = len(begin) + sum(12 + len(name) for name in names) + len(end)
    bounds = b"".join(
        record(0x85, struct.pack("<IHBB", sheets_offset + number * len(sheet), 0, len(name), 0) + name)
        for number, name in enumerate(names)
    )
    stream = (begin + bounds + end + sheet * sheets).ljust(4096, b"\0")
    stream += bytes(-len(stream) % 512)
    last = 0xFFFFFFFE
    free = 0xFFFFFFFF
    fat = 0xFFFFFFFD
    count = len(stream) // 512
    table = [fat, last, *range(3, count + 2), last]
    header = bytes.fromhex("d0cf11e0a1b11ae1") + bytes(16) + struct.pack("<HHHHH", 0x3E, 3, 0xFFFE, 9, 6) + bytes(10)
    header += struct.pack("<IIIIIIIII", 1, 1, 0, 4096, last, 0, last, 0, 0) + struct.pack("<I", free) * 108

    def directory_entry(name: str, kind: int, child: int, start: int, size: int) -> bytes:
        encoded_name = name.encode("utf-16-le")
        prefix = encoded_name.ljust(64, b"\0") + struct.pack(
            "<HBBIII", len(encoded_name) + 2, kind, 1, free, free, child
        )
        return prefix + bytes(36) + struct.pack("<IQ", start, size)

    directory = directory_entry("Root Entry", 5, 1, last, 0) + directory_entry("Workbook", 2, free, 2, len(stream))
    sectors = struct.pack(f"<{len(table)}I", *table).ljust(512, b"\xff") + directory.ljust(512, b"\0") + stream
    path.write_bytes(header + sectors)
    return path
