"""Import of free-form VM lists with any table position, headings and units."""

from __future__ import annotations

import random
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import xlsxwriter

from tests.support.inventory import books
from wizard import cli
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.column_meanings import OpenQuestions
from wizard.model.imported.inventory import Inventory
from wizard.model.values.units import GIB, MIB, TIB

ROWS: list[list[Any]] = [["dc1", 2, 8, 100], ["sql1", 8, 64, 1536], ["web1", 4, 16, 250]]
HEADER = ["Name", "CPU", "RAM (GB)", "Disk (GB)"]


def import_list(
    folder: Path, rows: books.Rows, overrides: Mapping[str, str] | None = None, name: str = "Tabelle1"
) -> Inventory:
    return import_files([books.write_workbook(folder / "list.xlsx", {name: rows})], overrides=overrides)


def guest_sizes(inventory: Inventory) -> list[tuple[Any, ...]]:
    """Return names, vCPUs, GiB of memory and GiB of disk."""
    return [
        (guest.name, guest.vcpus, (guest.memory_bytes or 0) / GIB, (guest.disk_bytes or 0) / GIB)
        for guest in inventory.guests
    ]


def audit_contains(inventory: Inventory, fragment: str) -> bool:
    return any(fragment in entry.text for entry in inventory.audit)


@pytest.mark.slow
@pytest.mark.parametrize(
    "head",
    [
        HEADER,
        ["Server", "vCPUs", "Memory GiB", "Storage in GB"],
        ["Hostname", "Anzahl Kerne", "Arbeitsspeicher [GB]", "Festplatte/VM (GB)"],
        ["Host", "Cores", "RAM", "HDD"],
        ["Zugesagte VM", "Virtuelle CPUs (Anzahl)", "RAM zugewiesen (GB)", "Platte gesamt GB"],
        ["Nom", "Cœurs", "Mémoire (Go)", "Disque (Go)"],
    ],
)
def test_heading_synonyms_are_recognised(tmp_path: Path, head: list[str]) -> None:
    assert guest_sizes(import_list(tmp_path, [head, *ROWS])) == [tuple(row) for row in ROWS]


@pytest.mark.parametrize(
    "above",
    [[["Servers of Example Ltd, December"], []], [["Example Ltd", "", "page 1"], ["Street 1"], [], ["All machines"]]],
)
def test_title_rows_above_the_header_are_skipped(tmp_path: Path, above: books.Rows) -> None:
    assert guest_sizes(import_list(tmp_path, [*above, HEADER, *ROWS])) == [tuple(row) for row in ROWS]


@pytest.mark.slow
def test_header_may_span_two_rows(tmp_path: Path) -> None:
    units: list[list[Any]] = [["Name", "CPU", "RAM", "Disk"], ["", "", "GB", "TB"], ["a", 2, 8, 2]]
    assert guest_sizes(import_list(tmp_path, units)) == [("a", 2, 8, 2048)]
    groups: list[list[Any]] = [["", "Anzahl", "RAM", "Disk"], ["Name", "vCPU", "GB", "GB"], ["a", 2, 8, 100]]
    assert guest_sizes(import_list(tmp_path, groups)) == [("a", 2, 8, 100)]


def test_units_inside_cells_are_parsed(tmp_path: Path) -> None:
    rows: list[list[Any]] = [
        ["Name", "CPU", "RAM", "Disk"],
        ["a", "2 vCPU", "8 GB", "1,5 TB"],
        ["b", 4, "512 MB", "2x500 GB"],
        ["c", 1, "32,5 GB", "100 GB + 50 GB"],
        ["d", 1, "n/a", "20 / 40 GB"],
    ]
    inventory = import_list(tmp_path, rows)
    assert [guest.vcpus for guest in inventory.guests] == [2, 4, 1, 1]
    assert [guest.memory_bytes for guest in inventory.guests] == [8 * GIB, 512 * MIB, 32 * GIB + GIB // 2, None]
    assert [guest.disk_bytes for guest in inventory.guests] == [TIB + TIB // 2, 1000 * GIB, 150 * GIB, 40 * GIB]


def test_non_numeric_cell_is_unknown_and_reported(tmp_path: Path) -> None:
    rows: list[list[Any]] = [HEADER, ["a", 2, "much", 100], ["b", "two", 8, "#NV"], ["c", 2, 8, "1,5E+02"]]
    inventory = import_list(tmp_path, rows)
    assert [guest.memory_bytes for guest in inventory.guests] == [None, 8 * GIB, 8 * GIB]
    assert [guest.disk_bytes for guest in inventory.guests] == [100 * GIB, None, 150 * GIB]
    assert audit_contains(inventory, 'row 2, RAM (GB): "much", no figure')
    assert audit_contains(inventory, 'row 3, CPU: "two", no figure')
    assert audit_contains(inventory, "row 3, Disk (GB)")


@pytest.mark.slow
def test_without_a_name_column_the_first_distinct_texts_are_the_names(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["Owner", "Team", "CPU", "RAM (GB)"], ["Anna", "A", 2, 8], ["Bert", "B", 4, 16]]
    assert [guest.name for guest in import_list(tmp_path, rows).guests] == ["Anna", "Bert"]
    assert [guest.name for guest in import_list(tmp_path, rows, {"name": "Team"}).guests] == ["A", "B"]


def test_values_missing_from_a_list_are_unknown(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    totals = import_list(tmp_path, [HEADER, *ROWS]).totals
    assert (totals.powered_on, totals.powered_off, totals.suspended, totals.used_bytes) == (None,) * 4
    totals = import_list(tmp_path, [[*HEADER, "Status"], [*ROWS[0], "on"], [*ROWS[1], ""]]).totals
    assert (totals.powered_on, totals.powered_off, totals.suspended) == (1, 0, 0)
    path = tmp_path / "list.csv"
    path.write_text(books.csv_text([HEADER, *ROWS, ["x", "", "much", ""]]), encoding="utf-8")
    assert cli.main(["import", str(path)]) == 0
    printed = capsys.readouterr().out
    assert "unknown on" not in printed
    assert 'row 5, RAM (GB): "much", assumed' in printed


def test_a_sum_of_sizes_is_rounded_once(tmp_path: Path) -> None:
    # A tenth of a GiB is 107,374,182.4 bytes; three of them are 322,122,547.2.
    rows: list[list[Any]] = [HEADER, *([name, 1, 1, "0,1 GB"] for name in "abc")]
    inventory = import_list(tmp_path, rows)
    assert {guest.disk_bytes for guest in inventory.guests} == {107_374_182}
    assert inventory.totals.provisioned_bytes == 322_122_547


def test_several_disks_of_a_machine_are_added(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["Name", "RAM GB", "Disk 1 (GB)", "Disk 2 (GB)", "Disk 3 (GB)"], ["a", 8, 100, 50, ""]]
    assert import_list(tmp_path, rows).guests[0].disk_bytes == 150 * GIB


@pytest.mark.slow
def test_non_vm_rows_are_skipped_and_reported(tmp_path: Path) -> None:
    rows: list[list[Any]] = [
        HEADER,
        ["Production"],
        ROWS[0],
        HEADER,
        ROWS[1],
        ["Summe", 10, 72, 1636],
        [],
        ["As of December"],
    ]
    inventory = import_list(tmp_path, rows)
    assert guest_sizes(inventory) == [tuple(ROWS[0]), tuple(ROWS[1])]
    for fragment in ("the sum of the rows above", "repeated headings; rows 4", "a single cell"):
        assert audit_contains(inventory, fragment), fragment
    rows[5][1] = 11
    assert audit_contains(import_list(tmp_path, rows), "“CPU”: the totals row shows 11, but the rows add up to 10")


def test_total_row_is_recognised_by_its_label_in_any_column(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["No", *HEADER, "Owner"], [1, *ROWS[0], "Anna"], ["", "Gesamt", 2, 8, 100, "checked"]]
    assert guest_sizes(import_list(tmp_path, rows)) == [tuple(ROWS[0])]
    rows[2] = ["Summe:", "", 2, 8, 100]
    assert guest_sizes(import_list(tmp_path, rows)) == [tuple(ROWS[0])]


def test_vm_name_may_be_numeric(tmp_path: Path) -> None:
    rows: list[list[Any]] = [HEADER, ["4711", 2, 8, 100], ["4712", 4, 16, 200], ["∑", 6, 24, 300]]
    assert [guest.name for guest in import_list(tmp_path, rows).guests] == ["4711", "4712"]


def test_rows_repeated_on_another_sheet_count_once(tmp_path: Path) -> None:
    other = [*ROWS[0][:3], 999]
    sheets = {"All": [HEADER, *ROWS], "Berlin": [HEADER, ROWS[1], other], "Notes": [["Call Anna"]]}
    inventory = import_files([books.write_workbook(tmp_path / "list.xlsx", sheets)])
    assert guest_sizes(inventory) == [*(tuple(row) for row in ROWS), tuple(other)]
    assert audit_contains(inventory, "already on an earlier sheet (1); rows 2")


def test_count_column_expands_a_row_into_several_guests(tmp_path: Path) -> None:
    inventory = import_list(tmp_path, [["Name", "Anzahl", "CPU", "RAM (GB)"], ["web", 3, 2, 4], ["sql", 1, 8, 64]])
    assert [guest.name for guest in inventory.guests] == ["web 1", "web 2", "web 3", "sql"]
    assert len({guest.key for guest in inventory.guests}) == 4
    assert inventory.totals.memory_bytes == 76 * GIB


@pytest.mark.slow
def test_ambiguous_unit_produces_a_question_with_choices(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    rows: list[list[Any]] = [["Name", "RAM", "CPU"], ["a", 512, 2], ["b", 1024, 4]]
    with pytest.raises(OpenQuestions) as caught:
        import_list(tmp_path, rows)
    (question,) = caught.value.questions
    assert (question.field, [choice.answer for choice in question.choices]) == ("memory", ["RAM GB", "RAM MB"])
    table = caught.value.tables[0]
    assert [(column.heading, column.field) for column in table.columns] == [
        ("Name", "name"),
        ("RAM", "memory"),
        ("CPU", "vcpus"),
    ]
    assert table.first_rows[0][0] == "a"
    assert import_list(tmp_path, rows, {"memory": "RAM MB"}).totals.memory_bytes == 1536 * MIB
    path = str(tmp_path / "list.xlsx")
    assert cli.main(["import", path]) == 2
    assert '--map "memory=RAM GB", --map "memory=RAM MB"' in capsys.readouterr().err
    assert cli.main(["import", path, "--map", "memory=RAM GB"]) == 0
    assert cli.main(["import", path, "--map", "remember=RAM"]) == 2


@pytest.mark.slow
def test_columns_of_headerless_table_are_inferred_from_cells(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["dc1", 2, "8 GB", "100 GB"], ["sql1", 8, "64 GB", "1536 GB"]]
    assert guest_sizes(import_list(tmp_path, rows)) == [tuple(row) for row in ROWS[:2]]
    with pytest.raises(OpenQuestions):
        import_list(tmp_path, ROWS)
    assert guest_sizes(import_list(tmp_path, ROWS, {"vcpus": "B", "memory": "C GB", "disk": "D GB"})) == [
        tuple(row) for row in ROWS
    ]


@pytest.mark.parametrize("seed", range(12))
def test_column_order_and_file_format_do_not_affect_the_result(tmp_path: Path, seed: int) -> None:
    """Extra columns, the delimiter and the encoding have no effect either."""
    rng = random.Random(seed)
    rows: list[list[Any]] = [[*HEADER, "Bemerkung", "IP-Adresse"], *([*row, "für Büro", "192.0.2.1"] for row in ROWS)]
    order = rng.sample(range(6), 6)
    text = books.csv_text(
        [[row[column] for column in order] for row in rows], rng.choice(",;\t"), rng.choice(["\n", "\r\n"])
    )
    path = tmp_path / rng.choice(["list.csv", "list.txt"])
    path.write_bytes(text.encode(rng.choice(["utf-8", "utf-8-sig", "cp1252", "utf-16"])))
    assert guest_sizes(import_files([path])) == [tuple(row) for row in ROWS]


@pytest.mark.slow
@pytest.mark.parametrize("sheet", ["vInfo", "A & B"])
def test_hidden_rows_are_counted_and_reported(tmp_path: Path, sheet: str) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(str(path)) as book:
        book.add_worksheet("Cover").set_row(1, None, None, {"hidden": True})
        worksheet = book.add_worksheet(sheet)
        for number, row in enumerate([[*HEADER, "Powerstate"], *([*row, "on"] for row in ROWS)]):
            worksheet.write_row(number, 0, row)
        worksheet.set_row(2, None, None, {"hidden": True})
    inventory = import_files([path])
    assert inventory.totals.guests == 3
    assert audit_contains(inventory, "hidden or filtered rows, still counted: 1; rows 3")
