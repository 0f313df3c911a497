"""The drag-and-drop preview, which recognises files by their content instead of their names."""

from __future__ import annotations

import struct
from pathlib import Path

import pytest
import xlsxwriter

from wizard.inventory.file_drop import preview_drop

TEXT_FILES = {
    "project.txt": '\ufeff {"format": "rackwright-project/1"}',
    "offer.txt": "%PDF-1.7 <pdf:Producer>Rackwright</pdf:Producer>",
    "guests.csv": "VM,Powerstate,CPUs,Memory\na,poweredOn,1,1024\n",
    "prices.csv": "Our list\nPart;List price\na;5\n",
    "asked.csv": "Nr;Anforderung;A/B;Erfüllt\n1;Mindestens drei Server;A;\n",
    "letter.csv": "Dear all\n",
    "notes.csv": "a;b\n1;2\n",
}


def legacy_xls_prefix(strings: list[str]) -> bytes:
    """Return the start of a legacy XLS workbook: the header sector, then the shared string record."""
    texts = b"".join(struct.pack("<HB", len(string), 1) + string.encode("utf-16-le") for string in strings)
    body = struct.pack("<II", len(strings), len(strings)) + texts
    return bytes.fromhex("d0cf11e0a1b11ae1").ljust(512, b"\0") + struct.pack("<HH", 0xFC, len(body)) + body


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("dropped")
    for name, text in TEXT_FILES.items():
        (directory / name).write_text(text, encoding="utf-8")
    for name, sheet, headers in (
        ("guests.xlsx", "vInfo", ["VM"]),
        ("prices.xlsx", "List", ["Part", "List price"]),
        ("other.xlsx", "Other", ["a", "b"]),
    ):
        with xlsxwriter.Workbook(directory / name) as book:
            book.add_worksheet(sheet).write_row(0, 0, headers)
    for name, strings in (
        ("prices.xls", ["Dezember", "Artikelnr.", "EK-Preis €"]),
        ("guests.xls", ["VM", "CPUs", "Prices"]),
    ):
        (directory / name).write_bytes(legacy_xls_prefix(strings))
    (directory / "export").mkdir()
    (directory / "export" / "RVTools_tabvInfo.CSV").write_text("VM", encoding="utf-8")
    (directory / "empty").mkdir()
    return directory


@pytest.mark.parametrize(
    ("names", "action", "title"),
    [
        ("project.txt", "project", "Open this project"),
        ("offer.txt", "project", "Open the project in this PDF"),
        ("prices.csv", "prices", "Import this price list or quote"),
        ("prices.xlsx", "prices", "Import this price list or quote"),
        ("prices.xls", "prices", "Import this price list or quote"),
        ("guests.xls", "inventory", "Import this VM list"),
        ("asked.csv", "tender", "Answer this requirements list"),
        ("guests.csv", "inventory", "Import this VM list"),
        ("guests.xlsx", "inventory", "Import this VM list"),
        ("export", "inventory", "Import this VM list"),
        ("guests.csv guests.xlsx", "inventory", "Import 2 files as one VM list"),
        ("guests.csv notes.csv", "inventory", "Import 2 files as one VM list"),
        ("guests.csv project.txt", "inventory", None),
        ("guests.csv offer.txt", "inventory", None),
        ("prices.csv prices.xlsx", "inventory", None),
        ("letter.csv", "inventory", None),
        ("notes.csv", "inventory", None),
        ("other.xlsx", "inventory", None),
        ("empty", "inventory", None),
        ("missing.csv", "inventory", None),
        ("", "inventory", None),
    ],
)
def test_files_are_recognised_by_their_content(folder: Path, names: str, action: str, title: str | None) -> None:
    preview = preview_drop([folder / name for name in names.split()], at_start=False)
    assert (preview.action, str(preview.title), preview.acceptable) == (
        action,
        title or "This cannot be imported",
        title is not None,
    )


@pytest.mark.parametrize(
    ("at_start", "guests", "words"),
    [
        (True, 5, "Starts a new project with the VMs from guests.csv."),
        (
            False,
            5,
            "You will be asked whether the VMs from guests.csv should replace the 5 in this project or be added to "
            "them.",
        ),
        (False, 0, "The VMs from guests.csv will be added to this project. You can undo this."),
    ],
)
def test_preview_explains_how_existing_guests_are_handled(
    folder: Path, at_start: bool, guests: int, words: str
) -> None:
    assert str(preview_drop([folder / "guests.csv"], at_start=at_start, guests=guests).text) == words


def test_a_requirement_list_needs_a_project(folder: Path) -> None:
    preview = preview_drop([folder / "asked.csv"], at_start=True)
    assert (str(preview.title), preview.acceptable) == ("Open the project first", False)
