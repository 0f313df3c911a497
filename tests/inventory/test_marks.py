"""Whatever a hand-kept list does not say plainly is marked."""

import pytest

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.marked_list import MARKED_LIST
from tests.support.inventory.reading import read, totals, write_files
from wizard import cli
from wizard.inventory.marks import marked_cells, with_cell_typed
from wizard.model.values.faults import FileFault
from wizard.model.values.units import GIB
from wizard.offer.customer_view import customer_project
from wizard.project.stored_names import rename_inventory

HEAD = "Name;vCPU;RAM GB;Disk GB\ndc;2;8;80\nerp;8;64;500\n"


def marks_of(project):
    return [(cell.row, cell.mark.field) for cell in marked_cells(project)]


@pytest.mark.parametrize(
    ("row", "field", "value"),
    [
        ("a;4;16;6 TB shares", "disk", 6144 * GIB),
        ("a;4;16;2 x 500 GB (RAID 1)", "disk", 1000 * GIB),
        ("a;4;16;100 GB OS, 1 TB data", "disk", 1124 * GIB),
        ("a;4;16;2 disks, 500 GB each", "disk", 80 * GIB),
        ("a;4;16;2 disks (500 GB each)", "disk", 80 * GIB),
        ("a;4;16;-", "disk", 80 * GIB),
        ("a;4;32 GB DDR4;100", "memory", 32 * GIB),
        ("a;4 (shared);16;100", "vcpus", 4),
        ("a;4-6;16;100", "vcpus", 6),
        ("web1, web2;4;16;100", "count", 1),
        ("Everything;10;72;580", "name", "Everything"),
        ("Total;10;72;580\nwith growth;20;144;1160", "name", "with growth"),
    ],
)
def test_a_doubtful_cell_is_read_or_estimated_and_marked(tmp_path, row, field, value):
    project = draft_project(read(tmp_path, f"{HEAD}{row}\n"))
    assert (getattr(project.workload.groups[2], field), marks_of(project)) == (value, [(2, field)])


def test_a_subtotal_of_rows_with_counts_is_marked(tmp_path):
    rows = "web;3;2;4;50\napp;2;4;16;100\nNorth;1;14;44;350\ndb;1;8;64;500\nmail;1;4;12;300\n"
    assert marks_of(draft_project(read(tmp_path, f"Name;Count;vCPU;RAM GB;Disk GB\n{rows}"))) == [(2, "name")]


def test_a_column_whose_only_cell_has_words_counts(tmp_path):
    text = "Name,vCPU,RAM,OS disk,Data disk\ndc,2,8 GB,80 GB,-\nfiles,4,16 GB,100 GB,6 TB shares\n"
    assert totals(read(tmp_path, text)) == (2, 6, 24, 6324)


def test_a_summary_is_read_for_all_together(tmp_path):
    text = "Environment,VMs,vCPU,RAM (GB),Storage (TB)\nProduction,40,160,640,10\nDMZ,4,8,32,1\n"
    assert totals(read(tmp_path, text)) == (44, 168, 672, 11 * 1024)
    assert totals(read(tmp_path, text, {"row_figures": "each"}))[1] == 6432


def test_repeated_totals_do_not_hide_the_column_of_names(tmp_path):
    guests = read(tmp_path, f"{MARKED_LIST}Total,13,72,,,,\n").guests
    assert (len(guests), guests[0].row_name) == (13, "Domain controllers")


def test_rows_can_be_restored_and_left_out(tmp_path):
    assert totals(read(tmp_path, MARKED_LIST, {"keep_rows": "8", "skip_rows": "2,3"}))[0] == 21
    with pytest.raises(FileFault, match="keep_rows"):
        read(tmp_path, MARKED_LIST, {"keep_rows": "9"})


def test_a_long_list_is_grouped_below_its_marked_rows(tmp_path):
    rows = "".join(f"vm{number};2;8;80\n" for number in range(200))
    project = draft_project(read(tmp_path, f"{HEAD}{rows}last;2;8;80 or so\n"))
    assert ([group.count for group in project.workload.groups], marks_of(project)) == ([1, 201, 1], [(0, "disk")])


def test_an_estimate_counts_until_it_is_typed(tmp_path):
    project = draft_project(read(tmp_path, MARKED_LIST))
    assert customer_project(project).inventory.estimated == 1
    assert customer_project(with_cell_typed(project, 4, "memory")).inventory.estimated == 0


def test_pseudonyms_replace_the_cells(tmp_path):
    inventory = draft_project(read(tmp_path, f"{HEAD}quokka;4;ask quokka;100\nquokka lab;;;\n")).inventory
    assert "quokka" not in rename_inventory(inventory, lambda kind, name: "x").model_dump_json()


def test_the_terminal_prints_marks_and_rows_left_out(tmp_path, capsys):
    assert cli.main(["import", str(*write_files(tmp_path, MARKED_LIST))]) == 0
    output = capsys.readouterr().out.replace("\xa0", " ")
    assert 'row 6, RAM: "ask IT", assumed 16 GiB' in output
    assert 'row 8 left out: "Total · 13 · 72"' in output
