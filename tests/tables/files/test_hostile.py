"""Damaged, encrypted and malicious files are rejected with a one-line message and without a crash."""

from __future__ import annotations

import contextlib
import io
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.support.inventory import books
from wizard.inventory import read_inventory as read
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Language
from wizard.tables.files import limits, prescan, tables, worker

VALID_SHEETS = {"vInfo": [books.VINFO_HEADER, books.guest_row("web")]}


def rejection_message(*paths: Path) -> str:
    """Import the files, expect them to be rejected and return the one-line message."""
    with pytest.raises(FileFault) as caught:
        read.import_files(paths)
    message = str(caught.value)
    assert "\n" not in message
    assert "Traceback" not in message
    return message


def test_missing_empty_and_unknown_files_get_distinct_messages(tmp_path: Path) -> None:
    empty = tmp_path / "empty.xlsx"
    text = tmp_path / "notes.txt"
    empty.touch()
    text.write_text("Dear customer,\nthank you\n", encoding="utf-8")
    assert rejection_message(tmp_path / "gone.xlsx") == "gone.xlsx: does not exist: check the name and the folder"
    assert rejection_message(empty) == "empty.xlsx: is empty"
    assert "has an unknown format: import or paste a table" in rejection_message(text)


def test_folder_without_importable_files_is_rejected(tmp_path: Path) -> None:
    assert "the folder contains no CSV files or workbooks" in rejection_message(tmp_path)


def test_binary_content_is_rejected(tmp_path: Path) -> None:
    path = tmp_path / "picture.csv"
    path.write_bytes(b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR")
    assert "neither a workbook nor text" in rejection_message(path)


def test_line_break_in_file_name_keeps_message_on_one_line(tmp_path: Path) -> None:
    assert "does not exist: check the name and the folder" in rejection_message(tmp_path / "two\nlines.xlsx")


@pytest.mark.sweep
@pytest.mark.parametrize("share", [0.1, 0.5, 0.9, 0.99])
def test_that_a_truncated_workbook_is_refused(tmp_path: Path, share: float) -> None:
    content = books.write_workbook(tmp_path / "whole.xlsx", VALID_SHEETS).read_bytes()
    path = tmp_path / "cut.xlsx"
    path.write_bytes(content[: int(len(content) * share)])
    assert "damaged or incomplete" in rejection_message(path)


def test_that_a_flipped_byte_inside_a_sheet_is_noticed(tmp_path: Path) -> None:
    path = books.write_workbook(
        tmp_path / "book.xlsx", {"vInfo": [books.VINFO_HEADER, *(books.guest_row(f"vm{n}") for n in range(200))]}
    )
    content = bytearray(path.read_bytes())
    with zipfile.ZipFile(path) as archive:
        entry = archive.getinfo("xl/worksheets/sheet1.xml")
    content[entry.header_offset + 30 + len(entry.filename) + entry.compress_size // 2] ^= 0xFF
    path.write_bytes(content)
    assert "damaged or incomplete" in rejection_message(path)


def test_encrypted_and_legacy_workbooks_are_identified(tmp_path: Path) -> None:
    signature = bytes.fromhex("d0cf11e0a1b11ae1")
    locked = tmp_path / "locked.xlsx"
    old = tmp_path / "old.xlsx"
    locked.write_bytes(signature + bytes(500) + "EncryptedPackage".encode("utf-16-le") + bytes(500))
    old.write_bytes(signature + bytes(500) + "Workbook".encode("utf-16-le") + bytes(500))
    assert "password-protected" in rejection_message(locked)
    assert ".xls" in rejection_message(old)


@pytest.mark.slow
def test_xls_workbook_is_prescanned_before_reading(tmp_path: Path) -> None:
    rows = [("Name", "CPU", "RAM (GB)"), ("web", 2.0, 8.0)]
    cells = {(number, column): cell for number, row in enumerate(rows) for column, cell in enumerate(row)}
    path = books.write_xls_workbook(tmp_path / "old.xls", cells)
    assert [(guest.name, guest.vcpus) for guest in read.import_files([path]).guests] == [("web", 2)]
    books.write_xls_workbook(path, {(0, 0): 1.0, (65535, 255): 1.0}, sheets=2)
    assert "spans 33554432 cells" in rejection_message(path).replace(",", "")
    content = path.read_bytes()
    for length in range(8, len(content), 509):
        path.write_bytes(content[:length])
        assert rejection_message(path)


@pytest.mark.slow
def test_other_archive_types_are_identified(tmp_path: Path) -> None:
    for entry_name, expected in (
        ("a.txt", "zip archive"),
        ("content.xml", "OpenDocument"),
        ("xl/workbook.bin", ".xlsb"),
    ):
        path = tmp_path / f"{expected.strip('.').split()[0]}.xlsx"
        with zipfile.ZipFile(path, "w") as archive:
            archive.writestr(entry_name, "x")
        assert expected in rejection_message(path)


def test_that_an_encrypted_entry_is_refused(tmp_path: Path) -> None:
    content = bytearray(books.write_workbook(tmp_path / "book.xlsx", VALID_SHEETS).read_bytes())
    content[content.index(b"PK\x01\x02") + 8] |= 1
    path = tmp_path / "locked.xlsx"
    path.write_bytes(content)
    assert "password-protected" in rejection_message(path)


def test_that_a_sparse_workbook_is_refused_before_it_is_opened(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = books.write_raw_workbook(tmp_path / "sparse.xlsx", books.SPARSE_SHEET)
    assert path.stat().st_size < 2_000
    assert "17,179,869,184 cells" in rejection_message(path)


@pytest.mark.parametrize(
    "rows",
    [
        b'<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>',
        b"<row r='1'><c r='A1'><v>1</v></c></row><row r='1048576'><c r='XFD1048576'><v>1</v></c></row>",
        b'<row r="1"><c s="1" r = "A1"><v>1</v></c></row><row r="1048576"><c t="n"\n r="XFD1048576"><v>1</v></c></row>',
        b'<row r="1">' + b"<c><v>1</v></c>" * 16_000 + b'</row><row r="1048576"><c><v>1</v></c></row>',
        b'<x:row r="1"><x:c r="A1"><x:v>1</x:v></x:c></x:row><x:row><x:c r="XFD1048576"><x:v>1</x:v></x:c></x:row>',
        b'<row r="1"><c r="a1"><v>1</v></c></row><row r="1048576"><c r="xfd1048576"><v>1</v></c></row>',
    ],
)
def test_sparse_sheet_is_detected_in_any_xml_notation(tmp_path: Path, rows: bytes) -> None:
    path = books.write_raw_workbook(tmp_path / "sparse.xlsx", books.sheet_xml(rows))
    with pytest.raises(prescan.RefusedError) as caught:
        prescan.validate_xlsx(io.BytesIO(path.read_bytes()))
    assert caught.value.reason == "sparse"


def test_that_empty_formatted_cells_do_not_count(tmp_path: Path) -> None:
    empty = b'<row r="1048576"><c r="XFD1048576" s="3"/><c r="A1048576" s="3"></c></row>'
    rows = b'<row r="1"><c r="A1" t="inlineStr"><is><t>VM</t></is></c></row>' + empty
    path = books.write_raw_workbook(tmp_path / "formatted.xlsx", books.sheet_xml(rows))
    with pytest.raises(FileFault, match="headings but no VMs"):
        read.import_files([path])


@pytest.mark.slow
def test_memory_limit_stops_worker_if_prescan_misses_sparse_sheet(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    pytest.importorskip("resource", reason="memory is limited on POSIX systems only")
    # Calamine itself refuses more than 100 million cells.
    sheet = books.SPARSE_SHEET.replace(b"1048576", b"6000")
    path = books.write_raw_workbook(tmp_path / "sparse.xlsx", sheet)
    # Disable the prescan so that only the process memory limit applies.
    script = tmp_path / "blind.py"
    script.write_text(
        "import sys\nfrom wizard.tables.files import worker, prescan\n"
        "assert callable(prescan.validate_xlsx)\nprescan.validate_xlsx = lambda book: {}\n"
        "raise SystemExit(worker.main(sys.argv[1:]))\n",
        encoding="utf-8",
    )
    command = tables.child_command()
    monkeypatch.setattr(tables, "child_command", lambda: [command[0], str(script)])
    assert "needs more than 2 GiB of memory" in rejection_message(path)


@pytest.mark.slow
@pytest.mark.posix
def test_workbook_is_read_on_platforms_without_sigxcpu(tmp_path: Path) -> None:
    path = books.write_workbook(tmp_path / "book.xlsx", VALID_SHEETS)
    as_on_windows = "import signal, sys; del signal.SIGXCPU; from wizard.cli import main; sys.exit(main(sys.argv[1:]))"
    command = [sys.executable, "-c", as_on_windows, "import", str(path)]
    result = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.slow
@pytest.mark.posix
def test_a_workbook_is_read_where_limits_cannot_be_set(tmp_path, monkeypatch):
    """macOS refuses a limit on the address space."""
    path = books.write_workbook(tmp_path / "book.xlsx", VALID_SHEETS)
    script = tmp_path / "macos.py"
    expected = read.import_files([path])
    script.write_text(
        "import resource, sys\nfrom wizard.tables.files import worker\n"
        "def refuse(*_): raise ValueError('current limit exceeds maximum limit')\n"
        "resource.setrlimit = refuse\nsys.exit(worker.main(sys.argv[1:]))\n",
        encoding="utf-8",
    )
    monkeypatch.setattr(tables, "child_command", lambda: [sys.executable, str(script)])
    assert read.import_files([path]) == expected


@pytest.mark.slow
def test_hanging_worker_is_terminated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = books.write_workbook(tmp_path / "book.xlsx", VALID_SHEETS)
    slow = tmp_path / "slow.py"
    slow.write_text("import time\ntime.sleep(60)\n", encoding="utf-8")
    command = tables.child_command()
    monkeypatch.setattr(tables, "child_command", lambda: [command[0], str(slow)])
    monkeypatch.setattr(limits, "CHILD_SECONDS", 1)
    assert "took longer than 1 second" in rejection_message(path)


@pytest.mark.slow
def test_slow_but_active_worker_is_not_terminated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    if not Path("/proc/self/stat").exists():
        pytest.skip("the system does not tell how long a process has worked")
    path = books.write_workbook(tmp_path / "book.xlsx", VALID_SHEETS)
    # Simulate a busy machine: two seconds elapse, but only part of that is CPU time.
    slow = tmp_path / "slow.py"
    slow.write_text(
        "import sys, time\nfrom wizard.tables.files import worker\n"
        "end = time.monotonic() + 2\nwhile time.monotonic() < end:\n"
        "    sum(range(9999))\n    time.sleep(0.01)\n"
        "raise SystemExit(worker.main(sys.argv[1:]))\n",
        encoding="utf-8",
    )
    command = tables.child_command()
    monkeypatch.setattr(tables, "child_command", lambda: [command[0], str(slow)])
    monkeypatch.setattr(limits, "CHILD_SECONDS", 1)
    assert tables.read_workbook(path, frozenset({"vinfo"})).sheets


@pytest.mark.slow
def test_worker_exceeding_cpu_limit_is_terminated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("resource", reason="work is limited on POSIX systems only")
    path = books.write_workbook(tmp_path / "book.xlsx", VALID_SHEETS)
    endless = tmp_path / "endless.py"
    endless.write_text(
        "from wizard.tables.files import worker, limits\nlimits.CHILD_SECONDS = 1\nworker._set_resource_limits()\n"
        "while True:\n    pass\n",
        encoding="utf-8",
    )
    command = tables.child_command()
    monkeypatch.setattr(tables, "child_command", lambda: [command[0], str(endless)])
    assert "more than 120 seconds of processing time" in rejection_message(path)


def test_that_a_zip_bomb_is_refused_unread(tmp_path: Path) -> None:
    path = books.write_raw_workbook(tmp_path / "bomb.xlsx", books.SPARSE_SHEET, {"xl/bomb.xml": bytes(5_000_001)})
    # Fake the declared size, because a real zip bomb would take seconds to compress.
    declared_size = (limits.EXPANDED_BYTES + 1).to_bytes(4, "little")
    path.write_bytes(path.read_bytes().replace((5_000_001).to_bytes(4, "little"), declared_size))
    assert "is too large when uncompressed" in rejection_message(path)


def test_zip_entry_with_wrong_declared_size_is_reported_as_damaged(tmp_path: Path) -> None:
    path = books.write_raw_workbook(tmp_path / "lie.xlsx", books.sheet_xml(b""), {"xl/big.xml": b" " * 5_000_000})
    content = bytearray(path.read_bytes())
    size = (5_000_000).to_bytes(4, "little")
    content = bytearray(bytes(content).replace(size, (100).to_bytes(4, "little")))
    path.write_bytes(content)
    assert "damaged or incomplete" in rejection_message(path)


@pytest.mark.slow
def test_archive_with_too_many_entries_is_rejected(tmp_path: Path) -> None:
    path = tmp_path / "parts.xlsx"
    with zipfile.ZipFile(path, "w") as archive:
        for number in range(limits.ZIP_ENTRIES + 1):
            archive.writestr(f"{number}.xml", b"")
    assert "too many for an inventory" in rejection_message(path)


def test_xml_entities_are_rejected(tmp_path: Path) -> None:
    bomb = b'<?xml version="1.0"?><!DOCTYPE a [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;">]><worksheet/>'
    assert "entities" in rejection_message(books.write_raw_workbook(tmp_path / "laughs.xlsx", bomb))


def test_utf16_sheet_xml_is_rejected(tmp_path: Path) -> None:
    wide = books.SPARSE_SHEET.decode().encode("utf-16")
    assert "UTF-8" in rejection_message(books.write_raw_workbook(tmp_path / "wide.xlsx", wide))


@pytest.mark.slow
def test_worker_output_is_limited_for_repeated_long_strings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = books.write_workbook(tmp_path / "flood.xlsx", {"vInfo": [["x" * 30_000] * 50] * 20})
    monkeypatch.setattr(limits, "RESULT_BYTES", 1_000_000)
    output = io.StringIO()
    with pytest.raises(prescan.RefusedError, match="too much"):
        worker._read_with_calamine(io.BytesIO(path.read_bytes()), {"vinfo": ()}, worker._ResultWriter(output), {})
    assert len(output.getvalue()) < 5_000_000


def test_cell_and_byte_limits_are_enforced(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "CSV_CELLS", 100)
    path = tmp_path / "wide.csv"
    path.write_text("VM,CPUs\n" * 51, encoding="utf-8")
    assert "more than 100 cells" in rejection_message(path)
    monkeypatch.setattr(limits, "CSV_BYTES", 100)
    assert "is too large: the limit is 100 B" in rejection_message(path)
    monkeypatch.setattr(limits, "RESULT_CELLS", 1)
    with pytest.raises(prescan.RefusedError, match="too much"):
        worker._read_with_calamine(
            io.BytesIO(books.write_workbook(tmp_path / "b.xlsx", VALID_SHEETS).read_bytes()),
            {"vinfo": ()},
            worker._ResultWriter(io.StringIO()),
            {},
        )


def test_rejection_message_is_translated(tmp_path: Path) -> None:
    german = Language(
        "de", {"does not exist: check the name and the folder": "nicht gefunden: Namen und Ordner prüfen"}
    )
    with pytest.raises(FileFault) as caught:
        read.import_files([tmp_path / "weg.xlsx"], german)
    assert caught.value.lines_in(german) == ("weg.xlsx: nicht gefunden: Namen und Ordner prüfen",)


TABLE_LIKE = st.text(alphabet='VM,;"\t\r\nPowerstateCPUsMemory0123456789.', max_size=300)


@pytest.mark.slow
@settings(max_examples=60, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.binary(max_size=400) | TABLE_LIKE.map(lambda text: f"VM,Powerstate,CPUs,Memory\r\n{text}".encode()))
def test_that_any_text_is_read_or_refused(tmp_path: Path, content: bytes) -> None:
    path = tmp_path / "any.csv"
    path.write_bytes(content.replace(b"PK", b"KP"))
    with contextlib.suppress(FileFault):
        read.import_files([path])


@settings(max_examples=40, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(place=st.integers(0, 10_000), value=st.integers(0, 255))
def test_that_any_change_of_a_byte_is_survived_by_the_scan(tmp_path: Path, place: int, value: int) -> None:
    content = bytearray(books.write_raw_workbook(tmp_path / "book.xlsx", books.sheet_xml(b"")).read_bytes())
    content[place % len(content)] = value
    path = tmp_path / "changed.xlsx"
    path.write_bytes(content)
    with contextlib.suppress(prescan.RefusedError):
        prescan.validate_xlsx(io.BytesIO(path.read_bytes()))


def test_unknown_text_format_is_rejected_in_one_line(tmp_path: Path) -> None:
    path = tmp_path / "page.html"
    path.write_text("<html>\n<body>Hello</body>\n</html>\n", encoding="utf-8")
    assert "has an unknown format" in rejection_message(path)
