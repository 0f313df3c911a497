"""Adding a module is enough to register a format for import, drag and drop, file dialogs and messages."""

from __future__ import annotations

import json
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.inventory import books
from wizard import cli
from wizard.inventory import formats
from wizard.inventory.file_drop import preview_drop
from wizard.inventory.importing import inventory_file_extensions, read_inventory
from wizard.inventory.reading import preview
from wizard.model.values.faults import FileFault

FORMAT_MODULE_SOURCE = """
from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.merging import ImportedGuest, InventoryPart
from wizard.model.imported.inventory import Guest, SourceFile
from wizard.model.values.text import Text


def match(source):
    if "barn/1" in source.text:
        return FormatMatch.YES
    headed = any("Animal" in table.header for table in source.tables.values())
    return FormatMatch.PERHAPS if headed else FormatMatch.NO


def read(source):
    names = [str(row[0]) for table in source.tables.values() for _, row in table.rows] or source.text.split()[1:]
    guests = tuple(
        ImportedGuest(Guest(name=name, key=name, power="on", vcpus=2, memory_bytes=2**30, provisioned_bytes=2**34,
                            used_bytes=None, disk_bytes=None, os=None, cluster=None, host=None), row)
        for row, name in enumerate(names, 2)
    )
    file = SourceFile(name=source.name, format="Barn", version=None)
    return InventoryPart(file, source.digest, None, len(names), 0, guests, None, ())


FORMAT = InventoryFormat(Text("Barn"), ("barn", "xlsx"), match, read, missing_data=Text("Barn weighs nobody"))
"""


@pytest.fixture
def barn(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Install a new format module and yield a folder for its files."""
    (tmp_path / "code").mkdir()
    (tmp_path / "code" / "barn.py").write_text(FORMAT_MODULE_SOURCE, encoding="utf-8")
    monkeypatch.setattr(formats, "__path__", [*formats.__path__, str(tmp_path / "code")])
    yield tmp_path
    sys.modules.pop("wizard.inventory.formats.barn", None)
    vars(formats).pop("barn", None)


def write_sample_files(folder: Path) -> dict[str, Path]:
    """Write the same two guests to a text file, a CSV file and two workbooks."""
    rows = [["Animal", "Legs"], ["cow", 4], ["hen", 2]]
    text = folder / "a.barn"
    table = folder / "b.csv"
    text.write_text("<barn/1>\ncow\nhen\n", encoding="utf-8")
    table.write_text(books.csv_text(rows), encoding="utf-8")
    return {
        "text": text,
        "csv": table,
        "workbook": books.write_workbook(folder / "c.xlsx", {"Stable": rows}),
        "second sheet": books.write_workbook(folder / "d.xlsx", {"Cover": [["Farm"]], "Stable": rows}),
    }


@pytest.mark.parametrize("kind", ["text", "csv", "workbook", "second sheet"])
def test_new_format_is_imported_by_cli_and_previewed_on_drop(
    barn: Path, kind: str, capsys: pytest.CaptureFixture[str]
) -> None:
    path = write_sample_files(barn)[kind]
    assert preview_drop([path], at_start=True).title.template == "Import this VM list"
    assert cli.main(["import", str(path), "--json"]) == 0
    output = json.loads(capsys.readouterr().out)
    assert output["files"][0]["format"] == "Barn"
    assert (output["totals"]["guests"], output["totals"]["vcpus"]) == (2, 4)
    assert "Barn weighs nobody" in [entry["text"] for entry in output["audit"]]


def test_new_format_is_listed_in_file_filters_and_errors(barn: Path) -> None:
    assert {"barn", "xlsx"} < set(inventory_file_extensions())
    letter = barn / "letter.txt"
    letter.write_text("Dear customer,\nthank you\n", encoding="utf-8")
    assert "Barn (barn, xlsx), " in str(preview_drop([letter], at_start=True).text)


def test_most_confident_format_match_wins(barn: Path) -> None:
    header = [*books.VINFO_HEADER, "Animal"]
    both = books.write_workbook(barn / "both.xlsx", {"vInfo": [header, [*books.guest_row("web"), "cow"]]})
    assert [file.format for file in read_inventory([both]).files] == ["RVTools"]


@pytest.mark.slow
def test_workbook_preview_reads_only_the_first_rows(tmp_path: Path) -> None:
    rows = [books.VINFO_HEADER, *(books.guest_row(f"vm {n}") for n in range(2000))]
    path = books.write_workbook(tmp_path / "long.xlsx", {"vInfo": rows, "vDisk": rows})
    with zipfile.ZipFile(path) as book:
        tables = preview.preview_workbook(path.name, book).tables
    assert [table.header for table in tables.values()] == [tuple(books.VINFO_HEADER)] * 2
    assert [len(table.rows) for table in tables.values()] == [39, 3]
    assert tables["vinfo"].rows[0][1][:2] == ["vm 0", "poweredOn"]


@pytest.mark.slow
def test_format_is_unknown_without_its_module(tmp_path: Path) -> None:
    for path in write_sample_files(tmp_path).values():
        assert not preview_drop([path], at_start=True).acceptable
        with pytest.raises(FileFault, match="has an unknown format"):
            read_inventory([path])
