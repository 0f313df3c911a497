"""In a hand-kept list, ditto marks and merged cells mean the value above."""

from datetime import date

import pytest
from openpyxl import Workbook

from tests.support.inventory.reading import notes, read, totals
from tests.support.inventory.typed_sheets import import_sheets
from wizard.inventory.read_inventory import import_files
from wizard.ui.models.clipboard import parse_clipboard_table

HEADINGS = "Name|vCPU|RAM (GB)|Disk (GB)|OS"
WINDOWS = "Windows Server 2022"
FIRST = f"dc|4|16|200|{WINDOWS}"


def typed(*rows):
    return import_sheets({"VMs": [HEADINGS, *rows]})


def systems(inventory):
    return [guest.os for guest in inventory.guests]


def marks(inventory):
    return [(entry.mark.row, entry.mark.field) for entry in inventory.audit if entry.mark and entry.mark.field]


@pytest.fixture(params=["fast reader", "general reader"])
def merged(request, tmp_path):
    def read_book(ranges, *rows, headings=HEADINGS):
        book = Workbook()
        for row in (headings, *rows):
            book.active.append([int(cell) if cell.isdigit() else cell or None for cell in row.split("|")])
        if request.param == "general reader":
            book.active["H1"] = "Installed"
            book.active.cell(2 + rows.index(FIRST) if FIRST in rows else 2, 8).value = date(2020, 1, 1)
        for area in ranges.split():
            book.active.merge_cells(area)
        book.save(tmp_path / "list.xlsx")
        return import_files([tmp_path / "list.xlsx"])

    return read_book


@pytest.mark.parametrize(
    "mark",
    ['"', "”", "〃", "''", "'", '-"-', "– „ –", "dito", "Ditto", "dto.", "s.o.", "s. o.", "Same as above", "idem"],
)
def test_a_ditto_mark_repeats_the_value_above_in_every_column(mark):
    inventory = typed(FIRST, *("|".join([name, *[mark] * 4]) for name in ("app", "sql", "web")))
    assert totals(inventory) == (4, 16, 64, 800)
    assert systems(inventory) == [WINDOWS] * 4
    assert not marks(inventory)


def test_a_word_that_resembles_a_mark_is_kept():
    assert systems(typed(FIRST, "app|2|8|50|SO")) == [WINDOWS, "SO"]


@pytest.mark.parametrize("between", ["Production||||", "Total|4|16|200|", HEADINGS])
def test_a_mark_skips_titles_totals_and_headings(between):
    inventory = typed(FIRST, between, 'app|"|"|"|"')
    assert (totals(inventory), systems(inventory)) == ((2, 8, 32, 400), [WINDOWS] * 2)


def test_a_mark_without_a_value_above_is_reported():
    inventory = typed('web|2|8|50|"', FIRST, "app|2|8|60|", 'sql|2|8|70|"')
    assert systems(inventory) == [None, WINDOWS, None, None]
    assert "read as empty cells: rows 2, 5" in notes(inventory, "warning")


def test_a_mark_as_the_name_adds_a_disk():
    assert totals(typed(FIRST, '"|"|"|500|"', "app|2|8|50|Debian")) == (2, 6, 24, 750)


@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
@pytest.mark.parametrize("row", ['|4|16|200|"', '|"|"|200|"', '|"|16|200|""""'])
def test_a_bare_quotation_mark_in_a_text_file_joins_no_rows(tmp_path, delimiter, row):
    text = "\n".join([HEADINGS, FIRST, *(name + row for name in ("app", "sql", "web", "mail"))]) + "\n"
    inventory = read(tmp_path, {"list.csv": text.replace("|", delimiter)})
    assert (totals(inventory), systems(inventory)) == ((5, 20, 80, 1000), [WINDOWS] * 5)


@pytest.mark.parametrize("remark", ['"\nold"', '"\nold\n"', '","', '"old,"', '"old\n"'])
def test_a_quoted_remark_is_no_ditto_mark(tmp_path, remark):
    inventory = read(tmp_path, {"list.csv": f"Name,vCPU,RAM (GB),Disk (GB),Notes\ndc,4,16,200,{remark}\napp,2,8,50,\n"})
    assert totals(inventory) == (2, 6, 24, 250)
    assert not notes(inventory, "warning")


@pytest.mark.slow
class TestMergedCells:
    def test_a_text_counts_only_within_its_range(self, merged):
        inventory = merged("E2:E4", FIRST, "app|2|8|50", "sql|2|8|60", "web|2|8|70")
        assert systems(inventory) == [WINDOWS, WINDOWS, WINDOWS, None]
        assert not marks(inventory)

    def test_a_size_counts_for_each_vm_and_is_marked(self, merged):
        inventory = merged("C2:C3", FIRST, "app|2||50", "web|2|4|70")
        assert totals(inventory) == (3, 8, 36, 320)
        assert marks(inventory) == [(2, "memory"), (3, "memory")]

    def test_a_name_over_several_disks_is_one_vm(self, merged):
        inventory = merged("A2:A4 B2:B4 C2:C4 E2:E4", FIRST, "|||200", "|||500", "web|2|4|70")
        assert totals(inventory) == (2, 6, 20, 970)
        assert not marks(inventory)

    def test_labelled_disks_do_not_become_the_names(self, merged):
        rows = ("dc|4|16|200|system", "|||300|data", "|||500|logs", "web|2|4|70|root", "|||30|www")
        inventory = merged("A2:A4 A5:A6", *rows, headings="Server|vCPU|RAM (GB)|Disk (GB)|Label")
        assert totals(inventory) == (2, 6, 20, 1100)

    def test_a_disk_that_is_merged_with_the_name_counts_once(self, merged):
        assert totals(merged("A2:A3 B2:B3 C2:C3 D2:D3", FIRST, f"||||{WINDOWS}")) == (1, 4, 16, 200)

    def test_a_name_over_equal_sizes_is_one_vm_and_is_marked(self, merged):
        inventory = merged("A2:A3", FIRST, "|4|16|500", "web|2|4|70")
        assert (totals(inventory), marks(inventory)) == ((2, 6, 20, 770), [(2, "count")])

    def test_a_name_over_different_sizes_is_several_vms(self, merged):
        assert totals(merged("A2:A3", FIRST, "|2|8|500", "web|2|4|70")) == (3, 8, 28, 770)

    def test_titles_and_totals_are_no_vms(self, merged):
        rows = ("Production", "", FIRST, "Test", "app|2|8|50", "Total|6|24|250")
        inventory = merged("A2:E3 A5:D5 E4:E7", *rows)
        assert (totals(inventory), systems(inventory)) == ((2, 6, 24, 250), [WINDOWS] * 2)


@pytest.mark.parametrize(
    ("unit", "cell", "gib"),
    [
        ("GB", "300 + 1TB", 1324),
        ("GB", "50 + 1TB", 1074),
        ("GB", "80 + 2 + 4 TB", 6224),
        ("GB", "2 + 4 TB", 6144),
        ("GB", "12 + 4 TB", 16384),
        ("MB", "300 + 200 GB", 500),
        ("TB", "1 + 500 GB", 1524),
        ("TB", "100 + 500 GB", 600),
    ],
)
def test_a_disk_without_a_unit_gets_the_one_that_fits(unit, cell, gib):
    inventory = import_sheets({"VMs": [f"Name|vCPU|RAM (GB)|Disk ({unit})", f"file|4|16|{cell}"]})
    assert (totals(inventory), marks(inventory)) == ((1, 4, 16, gib), [(2, "disk")])


def test_pasted_ditto_marks_join_no_rows():
    rows = parse_clipboard_table('dc\t4\tWindows\r\napp\t"\t"\r\nsql\t8\t"\r\n')
    assert rows == [("dc", "4", "Windows"), ("app", '"', '"'), ("sql", "8", '"')]
