"""Cells and rows added to a buyer's sheet are in ascending order; Excel treats any other as damage."""

import io
import re
import zipfile

import pytest
import xlsxwriter

from wizard.tender.buyer_files.workbook_writer import fill_workbook


@pytest.mark.parametrize(
    ("existing", "answers", "expected"),
    [
        (["A1"], [(1, 1), (1, 2)], "A1 B1 C1"),
        (["A1", "D1"], [(1, 1), (1, 2), (1, 3)], "A1 B1 C1 D1"),
        (["A1", "A4"], [(2, 0), (3, 0), (5, 0), (6, 0)], "A1 A2 A3 A4 A5 A6"),
    ],
)
def test_insertions_at_one_offset_keep_their_order(existing, answers, expected):
    target = io.BytesIO()
    with xlsxwriter.Workbook(target, {"in_memory": True}) as book:
        sheet = book.add_worksheet("List")
        for cell in existing:
            sheet.write(cell, "question")
    filled = fill_workbook(target.getvalue(), {"List": dict.fromkeys(answers, "answer")})
    with zipfile.ZipFile(io.BytesIO(filled.content)) as package:
        xml = package.read("xl/worksheets/sheet1.xml").decode()
    assert re.findall(r'<c r="(\w+)"', xml) == expected.split()
