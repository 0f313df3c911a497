"""Lists of machines as people write them: wherever the table stands, whatever heads it, in any unit."""

from __future__ import annotations

import random
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import xlsxwriter

from tests.importers import books
from wizard import cli
from wizard.importers.inventory.read import import_files
from wizard.model.inventory import Inventory
from wizard.model.understood import OpenQuestions
from wizard.model.units import GIB, MIB, TIB

ROWS: list[list[Any]] = [["dc1", 2, 8, 100], ["sql1", 8, 64, 1536], ["web1", 4, 16, 250]]
PLAIN = ["Name", "CPU", "RAM (GB)", "Disk (GB)"]


def read(folder: Path, rows: books.Rows, given: Mapping[str, str] | None = None, name: str = "Tabelle1") -> Inventory:
    return import_files([books.workbook(folder / "list.xlsx", {name: rows})], overrides=given)


def figures(inventory: Inventory) -> list[tuple[Any, ...]]:
    """Return names, vCPUs, GiB of memory and GiB of disk."""
    return [
        (one.name, one.vcpus, (one.memory_bytes or 0) / GIB, (one.disk_bytes or 0) / GIB) for one in inventory.guests
    ]


def said(inventory: Inventory, piece: str) -> bool:
    return any(piece in entry.text for entry in inventory.audit)


@pytest.mark.parametrize(
    "head",
    [
        PLAIN,
        ["Server", "vCPUs", "Memory GiB", "Storage in GB"],
        ["Hostname", "Anzahl Kerne", "Arbeitsspeicher [GB]", "Festplatte/VM (GB)"],
        ["Host", "Cores", "RAM", "HDD"],
        ["Zugesagte VM", "Virtuelle CPUs (Anzahl)", "RAM zugewiesen (GB)", "Platte gesamt GB"],
        ["Nom", "Cœurs", "Mémoire (Go)", "Disque (Go)"],
    ],
)
def test_headings_in_other_words_mean_the_same(tmp_path: Path, head: list[str]) -> None:
    assert figures(read(tmp_path, [head, *ROWS])) == [tuple(row) for row in ROWS]


@pytest.mark.parametrize(
    "above",
    [[["Servers of Example Ltd, December"], []], [["Example Ltd", "", "page 1"], ["Street 1"], [], ["All machines"]]],
)
def test_titles_stand_above_the_headings(tmp_path: Path, above: books.Rows) -> None:
    assert figures(read(tmp_path, [*above, PLAIN, *ROWS])) == [tuple(row) for row in ROWS]


def test_headings_and_units_take_two_rows(tmp_path: Path) -> None:
    units: list[list[Any]] = [["Name", "CPU", "RAM", "Disk"], ["", "", "GB", "TB"], ["a", 2, 8, 2]]
    assert figures(read(tmp_path, units)) == [("a", 2, 8, 2048)]
    groups: list[list[Any]] = [["", "Anzahl", "RAM", "Disk"], ["Name", "vCPU", "GB", "GB"], ["a", 2, 8, 100]]
    assert figures(read(tmp_path, groups)) == [("a", 2, 8, 100)]


def test_cells_have_their_own_units(tmp_path: Path) -> None:
    rows: list[list[Any]] = [
        ["Name", "CPU", "RAM", "Disk"],
        ["a", "2 vCPU", "8 GB", "1,5 TB"],
        ["b", 4, "512 MB", "2x500 GB"],
        ["c", 1, "32,5 GB", "100 GB + 50 GB"],
        ["d", 1, "n/a", "20 / 40 GB"],
    ]
    inventory = read(tmp_path, rows)
    assert [one.vcpus for one in inventory.guests] == [2, 4, 1, 1]
    assert [one.memory_bytes for one in inventory.guests] == [8 * GIB, 512 * MIB, 32 * GIB + GIB // 2, None]
    assert [one.disk_bytes for one in inventory.guests] == [TIB + TIB // 2, 1000 * GIB, 150 * GIB, 40 * GIB]


def test_a_cell_that_is_no_number_is_unknown_and_said(tmp_path: Path) -> None:
    rows: list[list[Any]] = [PLAIN, ["a", 2, "much", 100], ["b", "two", 8, "#NV"], ["c", 2, 8, "1,5E+02"]]
    inventory = read(tmp_path, rows)
    assert [one.memory_bytes for one in inventory.guests] == [None, 8 * GIB, 8 * GIB]
    assert [one.disk_bytes for one in inventory.guests] == [100 * GIB, None, 150 * GIB]
    assert said(inventory, "“RAM (GB)”: not a number, treated as unknown; rows 2")
    assert said(inventory, "“CPU”: not a number, treated as unknown; rows 3")
    assert not said(inventory, "“Disk (GB)”")


def test_the_names_are_asked_for_where_no_heading_says_them(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["Owner", "CPU", "RAM (GB)"], ["Anna", 2, 8], ["Bert", 4, 16]]
    with pytest.raises(OpenQuestions, match="which column contains the name"):
        read(tmp_path, rows)
    assert [one.name for one in read(tmp_path, rows, {"name": "Owner"}).guests] == ["Anna", "Bert"]


def test_what_a_list_does_not_say_is_unknown(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    totals = read(tmp_path, [PLAIN, *ROWS]).totals
    assert (totals.powered_on, totals.powered_off, totals.suspended, totals.used_bytes) == (None,) * 4
    totals = read(tmp_path, [[*PLAIN, "Status"], [*ROWS[0], "on"], [*ROWS[1], ""]]).totals
    assert (totals.powered_on, totals.powered_off, totals.suspended) == (1, 0, 0)
    path = tmp_path / "list.csv"
    path.write_text(books.csv_text([PLAIN, *ROWS, ["x", "", "much", ""]]), encoding="utf-8")
    assert cli.main(["import", str(path)]) == 0
    printed = capsys.readouterr().out
    assert "unknown on" not in printed
    assert "“RAM (GB)”: not a number, treated as unknown; rows 5 [list.csv]" in printed


def test_a_sum_of_sizes_is_rounded_once(tmp_path: Path) -> None:
    # A tenth of a GiB is 107,374,182.4 bytes; three of them are 322,122,547.2.
    rows: list[list[Any]] = [PLAIN, *([name, 1, 1, "0,1 GB"] for name in "abc")]
    inventory = read(tmp_path, rows)
    assert {one.disk_bytes for one in inventory.guests} == {107_374_182}
    assert inventory.totals.provisioned_bytes == 322_122_547


def test_several_disks_of_a_machine_are_added(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["Name", "RAM GB", "Disk 1 (GB)", "Disk 2 (GB)", "Disk 3 (GB)"], ["a", 8, 100, 50, ""]]
    assert read(tmp_path, rows).guests[0].disk_bytes == 150 * GIB


def test_what_is_no_machine_is_left_out_and_said(tmp_path: Path) -> None:
    rows: list[list[Any]] = [
        PLAIN,
        ["Production"],
        ROWS[0],
        PLAIN,
        ROWS[1],
        ["Summe", 10, 72, 1636],
        [],
        ["As of December"],
    ]
    inventory = read(tmp_path, rows)
    assert figures(inventory) == [tuple(ROWS[0]), tuple(ROWS[1])]
    for piece in ("totals below the rows; they match; rows 6", "repeated headings; rows 4", "a single cell"):
        assert said(inventory, piece), piece
    rows[5][1] = 11
    assert said(read(tmp_path, rows), "“CPU”: the total below the list does not match")


def test_a_sum_is_one_in_any_column(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["No", *PLAIN, "Owner"], [1, *ROWS[0], "Anna"], ["", "Gesamt", 2, 8, 100, "checked"]]
    assert figures(read(tmp_path, rows)) == [tuple(ROWS[0])]
    rows[2] = ["Summe:", "", 2, 8, 100]
    assert figures(read(tmp_path, rows)) == [tuple(ROWS[0])]


def test_a_machine_may_be_called_by_a_number(tmp_path: Path) -> None:
    rows: list[list[Any]] = [PLAIN, ["4711", 2, 8, 100], ["4712", 4, 16, 200], ["∑", 6, 24, 300]]
    assert [one.name for one in read(tmp_path, rows).guests] == ["4711", "4712"]


def test_a_sheet_that_repeats_another_one_counts_once(tmp_path: Path) -> None:
    other = [*ROWS[0][:3], 999]
    sheets = {"All": [PLAIN, *ROWS], "Berlin": [PLAIN, ROWS[1], other], "Notes": [["Call Anna"]]}
    inventory = import_files([books.workbook(tmp_path / "list.xlsx", sheets)])
    assert figures(inventory) == [*(tuple(row) for row in ROWS), tuple(other)]
    assert said(inventory, "already on an earlier sheet (1); rows 2")


def test_equal_machines_stand_in_one_row(tmp_path: Path) -> None:
    inventory = read(tmp_path, [["Name", "Anzahl", "CPU", "RAM (GB)"], ["web", 3, 2, 4], ["sql", 1, 8, 64]])
    assert [one.name for one in inventory.guests] == ["web 1", "web 2", "web 3", "sql"]
    assert len({one.key for one in inventory.guests}) == 4
    assert inventory.totals.memory_bytes == 76 * GIB


def test_what_is_open_is_asked_with_its_choices(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    rows: list[list[Any]] = [["Name", "RAM", "CPU"], ["a", 512, 2], ["b", 1024, 4]]
    with pytest.raises(OpenQuestions) as asked:
        read(tmp_path, rows)
    (question,) = asked.value.questions
    assert (question.field, [one.answer for one in question.choices]) == ("memory", ["RAM GB", "RAM MB"])
    table = asked.value.tables[0]
    assert [(one.heading, one.field) for one in table.columns] == [
        ("Name", "name"),
        ("RAM", "memory"),
        ("CPU", "vcpus"),
    ]
    assert table.first_rows[0][0] == "a"
    assert read(tmp_path, rows, {"memory": "RAM MB"}).totals.memory_bytes == 1536 * MIB
    path = str(tmp_path / "list.xlsx")
    assert cli.main(["import", path]) == 2
    assert '--map "memory=RAM GB", --map "memory=RAM MB"' in capsys.readouterr().err
    assert cli.main(["import", path, "--map", "memory=RAM GB"]) == 0
    assert cli.main(["import", path, "--map", "remember=RAM"]) == 2


def test_a_table_without_headings_is_told_by_its_cells(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["dc1", 2, "8 GB", "100 GB"], ["sql1", 8, "64 GB", "1536 GB"]]
    assert figures(read(tmp_path, rows)) == [tuple(row) for row in ROWS[:2]]
    with pytest.raises(OpenQuestions):
        read(tmp_path, ROWS)
    assert figures(read(tmp_path, ROWS, {"vcpus": "B", "memory": "C GB", "disk": "D GB"})) == [
        tuple(row) for row in ROWS
    ]


@pytest.mark.parametrize("seed", range(12))
def test_any_order_of_columns_in_any_file_gives_the_same(tmp_path: Path, seed: int) -> None:
    """Columns that nobody asked for, another separator and another encoding change nothing."""
    chance = random.Random(seed)
    rows: list[list[Any]] = [[*PLAIN, "Bemerkung", "IP-Adresse"], *([*row, "für Büro", "192.0.2.1"] for row in ROWS)]
    order = chance.sample(range(6), 6)
    text = books.csv_text(
        [[row[at] for at in order] for row in rows], chance.choice(",;\t"), chance.choice(["\n", "\r\n"])
    )
    path = tmp_path / chance.choice(["list.csv", "list.txt"])
    path.write_bytes(text.encode(chance.choice(["utf-8", "utf-8-sig", "cp1252", "utf-16"])))
    assert figures(import_files([path])) == [tuple(row) for row in ROWS]


@pytest.mark.parametrize("sheet", ["vInfo", "A & B"])
def test_hidden_rows_are_counted_and_said(tmp_path: Path, sheet: str) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(str(path)) as book:
        book.add_worksheet("Cover").set_row(1, None, None, {"hidden": True})
        page = book.add_worksheet(sheet)
        for number, row in enumerate([[*PLAIN, "Powerstate"], *([*row, "on"] for row in ROWS)]):
            page.write_row(number, 0, row)
        page.set_row(2, None, None, {"hidden": True})
    inventory = import_files([path])
    assert inventory.totals.guests == 3
    assert said(inventory, "hidden or filtered rows, still counted: 1; rows 3")
