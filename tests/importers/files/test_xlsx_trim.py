"""Columns that nobody reads are left out before a workbook is opened, and nothing else changes."""

from __future__ import annotations

import io
import zipfile
from pathlib import Path
from time import monotonic

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from python_calamine import CalamineWorkbook

from tests.examples import ASKED, examples
from tests.importers import books
from wizard.checkpoint import checkpoint_callback
from wizard.importers.files import tables
from wizard.importers.files.xlsx_fast import FALLBACK_ERRORS, FastXlsxReader
from wizard.importers.files.xlsx_trim import trim_workbook
from wizard.importers.inventory.read import import_files

CELLS = (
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

PLAIN = (
    *CELLS[:4],
    *CELLS[6:8],
    '<c r="{place}" t="s"><v>0</v></c>',
    '<c r="{place}" s="0" t="s"><v>1</v></c>',
    '<c r="{place}" t="s"><v>2</v></c>',
    '<c r="{place}"><v>-1.5E-3</v></c>',
    "",
)


def letters(column: int) -> str:
    return chr(65 + column) if column < 26 else chr(64 + column // 26) + chr(65 + column % 26)


def cells(book: io.BytesIO | Path) -> list[list[object]]:
    """Return the cells of vInfo, as wide as they are written."""
    file = book if isinstance(book, io.BytesIO) else io.BytesIO(book.read_bytes())
    sheet = CalamineWorkbook.from_filelike(file).get_sheet_by_name("vInfo")
    start = sheet.start or (0, 0)
    rows = sheet.to_python(skip_empty_area=False)
    return [row + [""] * (40 - len(row)) for row in rows] if start else []


@settings(
    max_examples=examples(60),
    derandomize=ASKED is None,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    rows=st.lists(st.lists(st.sampled_from(CELLS), min_size=30, max_size=30), min_size=1, max_size=4),
    left_out=st.sets(st.integers(0, 29)),
)
def test_that_every_other_cell_stays_as_it_was(tmp_path: Path, rows: list[list[str]], left_out: set[int]) -> None:
    written = "".join(
        f'<row r="{number}">'
        + "".join(cell.format(place=f"{letters(at)}{number}") for at, cell in enumerate(row))
        + "</row>"
        for number, row in enumerate([['<c r="{place}"><v>1</v></c>'] * 30, *rows], 1)
    )
    path = books.raw_workbook(tmp_path / "book.xlsx", books.sheet_xml(written.encode()))
    with path.open("rb") as file:
        small = io.BytesIO(trim_workbook(file, {"vinfo": left_out}).read())
    for before, after in zip(cells(path), cells(small), strict=False):
        assert [cell for at, cell in enumerate(before) if at not in left_out] == [
            cell for at, cell in enumerate(after) if at not in left_out
        ]


@settings(
    max_examples=examples(60),
    derandomize=ASKED is None,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    rows=st.lists(st.lists(st.sampled_from(PLAIN), min_size=30, max_size=30), min_size=1, max_size=4),
    left_out=st.sets(st.integers(0, 29), max_size=29),
    gap=st.integers(1, 3),
)
def test_that_plain_rows_are_what_the_reader_of_workbooks_finds(
    tmp_path: Path, rows: list[list[str]], left_out: set[int], gap: int
) -> None:
    written = "".join(
        f'<row r="{number}" spans="1:30">'
        + "".join(cell.format(place=f"{letters(at)}{number}") for at, cell in enumerate(row))
        + "</row>"
        for number, row in enumerate([['<c r="{place}"><v>1</v></c>'] * 30, *rows], gap)
    )
    strings = (
        b'<sst><si><t>eins</t></si><si><t xml:space="preserve"> zw\xc3\xb6lf &amp; mehr</t></si><si><t/></si></sst>'
    )
    path = books.raw_workbook(
        tmp_path / "book.xlsx", books.sheet_xml(written.encode()), {"xl/sharedStrings.xml": strings}
    )
    with zipfile.ZipFile(path) as archive:
        ((read, hidden, _),) = FastXlsxReader(archive).iter_batches("xl/worksheets/sheet1.xml", left_out)
    assert hidden == []
    found = [list(row) for row in read]
    wanted = [[cell for at, cell in enumerate(row) if at not in left_out] for row in cells(path)]
    assert [row or [""] * (30 - len(left_out)) for row in found] == [row[: 30 - len(left_out)] for row in wanted]


@pytest.mark.parametrize(
    "cell",
    [
        '<c r="A2"><f>1+1</f><v>2</v></c>',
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
def test_that_what_is_not_plain_is_left_to_the_reader_of_workbooks(tmp_path: Path, cell: str) -> None:
    rows = f'<row r="1"><c r="A1"><v>1</v></c><c r="B1"><v>1</v></c></row><row r="2">{cell}</row>'
    styles = b'<styleSheet><cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>'
    path = books.raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(rows.encode()), {"xl/styles.xml": styles})
    with zipfile.ZipFile(path) as archive, pytest.raises(FALLBACK_ERRORS):
        list(FastXlsxReader(archive).iter_batches("xl/worksheets/sheet1.xml", [1]))


def test_that_an_export_reads_alike_whatever_stands_between_its_columns(tmp_path: Path) -> None:
    guests = [books.guest(f"vm{n}", 1 + n % 4, 2048 * (1 + n % 3), 10_000 + n, 5_000) for n in range(50)]
    plain = [books.HEAD, *guests]
    wide = [[cell for at, one in enumerate(row) for cell in (one, *([f"x{at}"] * 9))] for row in plain]
    found = [
        import_files([books.workbook(tmp_path / f"{len(rows[0])}.xlsx", {"vInfo": rows})]) for rows in (plain, wide)
    ]
    assert found[0].totals == found[1].totals
    assert [(guest.name, guest.vcpus, guest.memory_bytes) for guest in found[1].guests[:2]] == [
        ("vm0", 1, 2 * 2**30),
        ("vm1", 2, 4 * 2**30),
    ]


def test_that_the_columns_nobody_reads_are_not_even_loaded(tmp_path: Path) -> None:
    path = books.workbook(tmp_path / "a.xlsx", {"vInfo": [["VM", "Custom", "CPUs"], ["web", "secret", 2]]})
    found = tables.read_workbook(path, frozenset({"vinfo"}), {"vinfo": [1]}).tables["vinfo"]
    assert (found.header, found.rows) == (("VM", "CPUs"), ((2, ["web", 2.0]),))


def test_that_a_reader_whose_answer_nobody_wants_ends(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    class Stopped(BaseException):
        pass

    def stop() -> None:
        raise Stopped

    path = books.workbook(tmp_path / "a.xlsx", {"vInfo": [books.HEAD, books.guest("web")]})
    slow = tmp_path / "slow.py"
    slow.write_text("import time\ntime.sleep(60)\n")
    command = tables.child_command()
    monkeypatch.setattr(tables, "child_command", lambda: [command[0], str(slow)])
    began = monotonic()
    with checkpoint_callback(stop), pytest.raises(Stopped):
        tables.read_workbook(path, frozenset({"vinfo"}))
    assert monotonic() - began < 30


def test_that_a_sheet_that_stops_being_plain_has_each_row_once(tmp_path: Path) -> None:
    rows = "".join(f'<row r="{n}"><c r="A{n}"><v>{n}</v></c><c r="B{n}"><v>0</v></c></row>' for n in range(1, 20_000))
    rows += '<row r="20000"><c r="A20000"><f>A19999+1</f><v>20000</v></c></row>'
    path = books.raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(rows.encode()))
    found = tables.read_workbook(path, frozenset({"vinfo"}), {"vinfo": [1]}).tables["vinfo"]
    assert found.rows == tuple((n, [n]) for n in range(2, 20_001))


def test_that_a_line_break_in_a_note_that_nobody_reads_leaves_a_sheet_plain(tmp_path: Path) -> None:
    row = b'<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c></row>'
    strings = b"<sst><si><t>win_x64</t></si><si><t>one_x000D_two</t></si></sst>"
    path = books.raw_workbook(tmp_path / "b.xlsx", books.sheet_xml(row), {"xl/sharedStrings.xml": strings})
    with zipfile.ZipFile(path) as archive:
        assert next(FastXlsxReader(archive).iter_batches("xl/worksheets/sheet1.xml", [1])).rows == [("win_x64",)]
