"""Unused columns are left out when a workbook is read; all other cells are unchanged."""

from __future__ import annotations

import zipfile
from datetime import date
from pathlib import Path
from time import monotonic

import pytest

from tests.support.inventory import books
from wizard.checkpoint import checkpoint_callback
from wizard.inventory.read_inventory import import_files
from wizard.inventory.reading.preview import preview_workbook
from wizard.tables.files import tables


@pytest.mark.slow
def test_extra_columns_do_not_change_the_import(tmp_path: Path) -> None:
    guests = [books.guest_row(f"vm{n}", 1 + n % 4, 2048 * (1 + n % 3), 10_000 + n, 5_000) for n in range(50)]
    plain = [books.VINFO_HEADER, *guests]
    wide = [[cell for column, value in enumerate(row) for cell in (value, *([f"x{column}"] * 9))] for row in plain]
    inventories = [
        import_files([books.write_workbook(tmp_path / f"{len(rows[0])}.xlsx", {"vInfo": rows})])
        for rows in (plain, wide)
    ]
    assert inventories[0].totals == inventories[1].totals
    assert [(guest.name, guest.vcpus, guest.memory_bytes) for guest in inventories[1].guests[:2]] == [
        ("vm0", 1, 2 * 2**30),
        ("vm1", 2, 4 * 2**30),
    ]


def test_unused_columns_are_not_loaded(tmp_path: Path) -> None:
    path = books.write_workbook(tmp_path / "a.xlsx", {"vInfo": [["VM", "Custom", "CPUs"], ["web", "secret", 2]]})
    table = tables.read_workbook(path, frozenset({"vinfo"}), {"vinfo": [1]}).tables["vinfo"]
    assert (table.header, table.rows) == (("VM", "CPUs"), ((2, ["web", 2.0]),))


def test_plain_and_other_sheets_keep_their_names_and_order(tmp_path):
    sheets = {"Bob's > 2": [["a"], [date(2026, 1, 2)]], 'R&D "new"': [["b"], [2]], "Empty": [], "Last": [["c"], [3]]}
    source = tables.read_workbook(books.write_workbook(tmp_path / "a.xlsx", sheets), tables.ANY_SHEET)
    assert source.sheets == tuple(sheets)
    assert [(table.name, table.header) for table in source.tables.values()] == list(
        zip(sheets, [("a",), ("b",), (), ("c",)], strict=True)
    )


def test_the_preview_keeps_an_apostrophe_in_a_sheet_name(tmp_path):
    with zipfile.ZipFile(books.write_workbook(tmp_path / "a.xlsx", {"Bob's VMs": [["a"], [1]]})) as book:
        assert preview_workbook("a.xlsx", book).sheets == ("Bob's VMs",)


def test_formatted_blank_cells_do_not_widen_a_table(tmp_path):
    rows = b'<row r="1"><c r="A1"><v>1</v></c><c r="B1" s="0"/></row><row r="2"><c r="A2"><v>2</v></c></row>'
    path = books.write_raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(rows))
    assert tables.read_workbook(path, tables.ANY_SHEET).tables["vinfo"].rows == ((2, [2]),)


def test_cancellation_stops_the_workbook_reader(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    class Stopped(BaseException):
        pass

    def stop() -> None:
        raise Stopped

    path = books.write_workbook(tmp_path / "a.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("web")]})
    slow = tmp_path / "slow.py"
    slow.write_text("import time\ntime.sleep(60)\n", encoding="utf-8")
    command = tables.child_command()
    monkeypatch.setattr(tables, "child_command", lambda: [command[0], str(slow)])
    start = monotonic()
    with checkpoint_callback(stop), pytest.raises(Stopped):
        tables.read_workbook(path, frozenset({"vinfo"}))
    assert monotonic() - start < 30
