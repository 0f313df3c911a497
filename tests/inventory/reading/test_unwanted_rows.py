"""A row that its author no longer means is counted, but never in silence."""

import openpyxl
from openpyxl.styles import Font

from wizard.cli import main

ROWS = [("Name", "CPU", "RAM GB", "Disk GB", "Notes"), ("web", 2, 4, 100), ("db", 8, 64, 500), ("files", 4, 8, 900)]


def test_struck_through_and_retired_rows_are_named(tmp_path, capsys):
    book = openpyxl.Workbook()
    for row in (*ROWS, ("old", 4, 8, 300, "ask Kim, do not migrate")):
        book.active.append(row)
    book.active["A2"].font = Font(bold=True)
    book.active["E3"].font = Font(strike=True)  # an empty cell
    book.active["A4"].font = Font(strike=True)
    book.save(tmp_path / "vms.xlsx")
    assert main(["import", str(tmp_path / "vms.xlsx"), "--language", "en"]) == 0
    output = " ".join("".join(capsys.readouterr()).split())
    assert "struck-through cells, still counted: 1; rows 4" in output
    assert 'row 5, Notes: "not migrate"' in output
    assert "Kim" not in output
