"""A spreadsheet's error is a missing value in every importer, as text and as a real error cell."""

from pathlib import Path
from typing import Any

import openpyxl
import pytest

from tests.support.inventory import books
from tests.support.questionnaires import fill_questionnaire, returned_project
from tests.support.tender.schedules import TOWN_POSITIONS, read_form, write_town_form
from wizard.inventory.pasting import PastedTable
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.inventory import Inventory
from wizard.prices.reading.price_list import open_price_list
from wizard.tender.answering.answers import describe_unread_parts
from wizard.tender.reading.read import open_requirements

SPELLINGS = ["#DIV/0!", "#N/A", "#NAME?", "#NV", "#WERT!", "#BEZUG!", "#ZAHL!", "Err:502", "Fehler:502"]
NOTE = "rows with a spreadsheet error such as #N/A, read as an empty cell: 1; rows 3"


def vm_list(cell: str) -> list[list[Any]]:
    return [["Name", "CPU", "RAM (GB)", "Disk (GB)"], ["dc1", 2, 8, 100], ["sql1", 8, 64, cell], ["web1", 4, 16, 250]]


def rvtools(cell: str) -> list[list[Any]]:
    return [books.VINFO_HEADER, books.guest_row("dc1"), books.guest_row("sql1", provisioned=cell, used=cell)]


def write_table(path: Path, rows: books.Rows) -> Path:
    """Write a CSV file, or a workbook in which the English errors are real error cells."""
    if path.suffix == ".csv":
        path.write_text(books.csv_text(rows), encoding="utf-8")
        return path
    book = openpyxl.Workbook()
    book.worksheets[0].title = path.stem
    for row in rows:
        book.worksheets[0].append(row)
    book.save(path)
    return path


def sizes(inventory: Inventory) -> list[tuple[Any, ...]]:
    return [(vm.name, vm.vcpus, vm.disk_bytes, vm.provisioned_bytes, vm.used_bytes) for vm in inventory.guests]


def check_is_missing(path: Path, rows_with: Any, error: str) -> None:
    empty = import_files([write_table(path, rows_with(""))])
    broken = import_files([write_table(path, rows_with(error))])
    assert sizes(broken) == sizes(empty)
    assert sizes(broken)[1][2:] == (None, None, None)
    assert NOTE in [entry.text for entry in broken.audit]


@pytest.mark.parametrize("error", SPELLINGS)
def test_an_error_in_a_list_is_no_disk_size(tmp_path, error):
    check_is_missing(tmp_path / "list.csv", vm_list, error)


@pytest.mark.slow
@pytest.mark.parametrize("error", ["#DIV/0!", "Err:502"])
@pytest.mark.parametrize(("name", "rows_with"), [("list.xlsx", vm_list), ("vInfo.xlsx", rvtools)])
def test_an_error_in_a_workbook_is_no_disk_size(tmp_path, name, rows_with, error):
    check_is_missing(tmp_path / name, rows_with, error)


def test_a_row_of_errors_is_named_although_nothing_is_left_of_it(tmp_path):
    rows = vm_list("")
    rows[2] = ["#REF!"] * 4
    inventory = import_files([write_table(tmp_path / "list.csv", rows)])
    assert [vm.name for vm in inventory.guests] == ["dc1", "web1"]
    assert NOTE in [entry.text for entry in inventory.audit]


@pytest.mark.slow
def test_an_error_on_a_further_sheet_of_a_price_list_is_named(tmp_path):
    header = ["Part", "List price"]
    sheets = {
        "Servers": [header, ["am5-1u", 2000], ["epyc-4245p", 337], ["epyc-4345p", 420]],
        "Memory": [header, ["ram-udimm-32", 350], ["ram-udimm-48", "#WERT!"]],
    }
    opened = open_price_list(books.write_workbook(tmp_path / "prices.xlsx", sheets))
    assert [cells for row, cells in opened.cells if row in opened.error_rows] == [["ram-udimm-48", ""]]
    assert f"Memory: {NOTE}" in map(str, opened.notes)


def test_a_pasted_error_is_an_empty_cell():
    lines = [[str(cell) for cell in row] for row in vm_list(" #DIV/0!")]
    headings = {"name": ["Name"], "vcpus": ["CPU"], "memory": ["RAM"], "disk": ["Disk"]}
    pasted = PastedTable(lines, headings).map_rows({})
    assert pasted.cells[1][pasted.fields.index("disk")] == ""
    assert any(NOTE in str(remark) for remark in pasted.remarks)


@pytest.mark.slow
def test_an_error_in_a_questionnaire_is_no_answer(tmp_path):
    def returned(cell: str) -> Any:
        vms = [["dc1", 1, 2, 8, 100]]
        return returned_project(fill_questionnaire(tmp_path / "form.xlsx", {"company": cell, "budget": cell}, vms))

    broken = returned("#DIV/0!")
    assert (broken.customer.name, broken.budget.net) == ("", None)
    assert broken.customer_answers == returned("").customer_answers


def test_the_bidder_is_told_of_a_requirement_that_is_an_error(tmp_path):
    rows = [["No.", "Requirement", "Answer"], ["1", "At least 3 nodes", ""], ["2", "#BEZUG!", ""]]
    _, listed = open_requirements(write_table(tmp_path / "tender.csv", rows))
    assert [requirement.text for requirement in listed.requirements] == ["At least 3 nodes"]
    assert any("read as an empty cell: 3." in str(text) for text in describe_unread_parts(listed))


@pytest.mark.slow
@pytest.mark.parametrize("error", ["#DIV/0!", "Err:502"])
def test_an_error_in_a_price_schedule_is_no_quantity(tmp_path, error):
    positions = [["1.1", "Server", error, "Stück"], *TOWN_POSITIONS[1:]]
    form = read_form(write_town_form(tmp_path / "schedule.xlsx", positions))
    assert (form.positions[0].number, form.positions[0].quantity) == ("1.1", None)
