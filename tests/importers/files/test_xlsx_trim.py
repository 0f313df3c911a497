"""Unused columns are removed before a workbook is opened; all other cells are unchanged."""

from __future__ import annotations

import io
import zipfile
from datetime import date
from pathlib import Path
from time import monotonic

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from python_calamine import CalamineWorkbook

from tests.support.importers import books
from tests.support.property_runs import EXAMPLES_OVERRIDE, example_count
from wizard.checkpoint import checkpoint_callback
from wizard.importers.files import tables
from wizard.importers.files.xlsx_fast import FALLBACK_ERRORS, FastXlsxReader
from wizard.importers.files.xlsx_trim import trim_workbook
from wizard.importers.inventory.preview import preview_workbook
from wizard.importers.read_inventory import import_files

CELL_TEMPLATES = (
    '<c r="{place}"><v>7</v></c>',
    '<c r="{place}" s="0" t="b"><v>1</v></c>',
    '<c r="{place}" t="str"><v>a &lt;c r=&quot;A1&quot;&gt;</v></c>',
    '<c r="{place}" t="inlineStr"><is><t xml:space="preserve"> b </t></is></c>',
    '<c r="{place}" t="inlineStr"><is><r><t>rich</t></r><r><t>er</t></r></is></c>',
    '<c r="{place}"><f>1+1</f><v>2</v></c>',
    '<c r="{place}" s="0"/>',
    '<c r="{place}"></c>',
    '<c s="0" r="{place}"><v>9</v></c>',
    "<c r='{place}'><v>10</v></c>",
    "",
)

PLAIN_CELL_TEMPLATES = (
    *CELL_TEMPLATES[:4],
    *CELL_TEMPLATES[5:8],
    '<c r="{place}"><f t="shared" si="0"/><v>3</v></c>',
    '<c r="{place}"><f>A1&lt;2</f></c>',
    '<c r="{place}" t="str"><f>" x "</f><v> x </v></c>',
    '<c r="{place}" t="inlineStr"><is><t>two\r\nlines</t></is></c>',
    '<c r="{place}" t="s"><v>0</v></c>',
    '<c r="{place}" s="0" t="s"><v>1</v></c>',
    '<c r="{place}" t="s"><v>2</v></c>',
    '<c r="{place}"><v>-1.5E-3</v></c>',
    "",
)


def column_letters(column: int) -> str:
    return chr(65 + column) if column < 26 else chr(64 + column // 26) + chr(65 + column % 26)


def read_vinfo_cells(book: io.BytesIO | Path) -> list[list[object]]:
    """Return the rows of vInfo, padded to 40 columns."""
    file = book if isinstance(book, io.BytesIO) else io.BytesIO(book.read_bytes())
    sheet = CalamineWorkbook.from_filelike(file).get_sheet_by_name("vInfo")
    start = sheet.start or (0, 0)
    rows = sheet.to_python(skip_empty_area=False)
    return [row + [""] * (40 - len(row)) for row in rows] if start else []


@pytest.mark.slow
@settings(
    max_examples=example_count(60),
    derandomize=EXAMPLES_OVERRIDE is None,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    rows=st.lists(st.lists(st.sampled_from(CELL_TEMPLATES), min_size=30, max_size=30), min_size=1, max_size=4),
    left_out=st.sets(st.integers(0, 29)),
)
def test_that_every_other_cell_stays_as_it_was(tmp_path: Path, rows: list[list[str]], left_out: set[int]) -> None:
    rows_xml = "".join(
        f'<row r="{number}">'
        + "".join(cell.format(place=f"{column_letters(column)}{number}") for column, cell in enumerate(row))
        + "</row>"
        for number, row in enumerate([['<c r="{place}"><v>1</v></c>'] * 30, *rows], 1)
    )
    path = books.write_raw_workbook(tmp_path / "book.xlsx", books.sheet_xml(rows_xml.encode()))
    with path.open("rb") as file:
        trimmed = io.BytesIO(trim_workbook(file, {"vinfo": left_out}).read())
    for before, after in zip(read_vinfo_cells(path), read_vinfo_cells(trimmed), strict=False):
        assert [cell for column, cell in enumerate(before) if column not in left_out] == [
            cell for column, cell in enumerate(after) if column not in left_out
        ]


@pytest.mark.slow
@settings(
    max_examples=example_count(60),
    derandomize=EXAMPLES_OVERRIDE is None,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    rows=st.lists(st.lists(st.sampled_from(PLAIN_CELL_TEMPLATES), min_size=30, max_size=30), min_size=1, max_size=4),
    left_out=st.sets(st.integers(0, 29), max_size=29),
    gap=st.integers(1, 3),
)
def test_that_plain_rows_are_what_the_reader_of_workbooks_finds(
    tmp_path: Path, rows: list[list[str]], left_out: set[int], gap: int
) -> None:
    rows_xml = "".join(
        f'<row r="{number}" spans="1:30">'
        + "".join(cell.format(place=f"{column_letters(column)}{number}") for column, cell in enumerate(row))
        + "</row>"
        for number, row in enumerate([['<c r="{place}"><v>1</v></c>'] * 30, *rows], gap)
    )
    strings = (
        b'<sst><si><t>eins</t></si><si><t xml:space="preserve"> zw\xc3\xb6lf &amp; mehr</t></si><si><t/></si></sst>'
    )
    path = books.write_raw_workbook(
        tmp_path / "book.xlsx", books.sheet_xml(rows_xml.encode()), {"xl/sharedStrings.xml": strings}
    )
    with zipfile.ZipFile(path) as archive:
        ((batch_rows, hidden, _),) = FastXlsxReader(archive).iter_batches("xl/worksheets/sheet1.xml", left_out)
    assert hidden == []
    actual = [list(row) for row in batch_rows]
    expected = [[cell for column, cell in enumerate(row) if column not in left_out] for row in read_vinfo_cells(path)]
    assert [row or [""] * (30 - len(left_out)) for row in actual] == [row[: 30 - len(left_out)] for row in expected]


@pytest.mark.parametrize(
    "cell",
    [
        '<c r="A2" s="1"><v>45000</v></c>',
        '<c r="A2" t="e"><v>#N/A</v></c>',
        '<c r="A2" t="str"><v>_x0041_</v></c>',
        '<c r="B2"><v>1</v></c><c r="A2"><v>2</v></c>',
        '<c r="A3"><v>2</v></c>',
        "<c><v>2</v></c>",
        '<c r="A2" t="s"><v>7</v></c>',
        '<c r="A2"><v>many</v></c>',
    ],
)
def test_fast_reader_falls_back_on_unsupported_cells(tmp_path: Path, cell: str) -> None:
    rows = f'<row r="1"><c r="A1"><v>1</v></c><c r="B1"><v>1</v></c></row><row r="2">{cell}</row>'
    styles = b'<styleSheet><cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>'
    path = books.write_raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(rows.encode()), {"xl/styles.xml": styles})
    with zipfile.ZipFile(path) as archive, pytest.raises(FALLBACK_ERRORS):
        list(FastXlsxReader(archive).iter_batches("xl/worksheets/sheet1.xml", [1]))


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


@pytest.mark.slow
def test_fallback_in_mid_sheet_does_not_duplicate_rows(tmp_path: Path) -> None:
    rows = "".join(f'<row r="{n}"><c r="A{n}"><v>{n}</v></c><c r="B{n}"><v>0</v></c></row>' for n in range(1, 20_000))
    rows += '<row r="20000"><c s="0" r="A20000"><v>20000</v></c></row>'
    path = books.write_raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(rows.encode()))
    table = tables.read_workbook(path, frozenset({"vinfo"}), {"vinfo": [1]}).tables["vinfo"]
    assert table.rows == tuple((n, [n]) for n in range(2, 20_001))


def test_line_break_in_unused_column_does_not_trigger_fallback(tmp_path: Path) -> None:
    row = b'<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c></row>'
    strings = b"<sst><si><t>win_x64</t></si><si><t>one_x000D_two</t></si></sst>"
    path = books.write_raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(row), {"xl/sharedStrings.xml": strings})
    with zipfile.ZipFile(path) as archive:
        assert next(FastXlsxReader(archive).iter_batches("xl/worksheets/sheet1.xml", [1])).rows == [("win_x64",)]
