"""Lists as people type them: each is read correctly, asked about with both totals, or refused with its row."""

import pytest

from wizard.flow.steps import new_project
from wizard.inventory.importing import add_import, store_inventory
from wizard.inventory.machine_lists import read_machine_list
from wizard.inventory.pasting import PastedTable
from wizard.inventory.read_inventory import import_files
from wizard.inventory.regrouping import with_choices
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB

HEAD = "Name,vCPU,RAM GB,Disk GB"
PLAIN = (2, 10, 72, 600)
COUNTED = (12, 36, 208, 2000)
WEB_ONLY = (1, 2, 8, 100)


def with_column(heading, web, db):
    return f"{HEAD},{heading}\nweb,2,8,100,{web}\ndb,8,64,500,{db}\n"


def with_names(web, db):
    return f"{HEAD}\n{web},2,8,100\n{db},8,64,500\n"


@pytest.fixture
def read(tmp_path):
    def read_text(text):
        path = tmp_path / "vms.csv"
        path.write_text(text, encoding="utf-8")
        return read_machine_list(path.name, lambda answers: import_files([path], ENGLISH, answers))

    return read_text


def totals_of(machines):
    totals = machines.inventory.totals
    return totals.guests, totals.vcpus, totals.memory_bytes / GIB, totals.provisioned_bytes / GIB


def notes_of(machines, level="warning"):
    return " ".join(entry.text for entry in machines.inventory.audit if entry.level == level)


@pytest.mark.parametrize(
    ("text", "totals"),
    [
        *(
            (with_column(heading, 10, 2), COUNTED)
            for heading in ("No. of VMs", "VM count", "# VMs", "Instances", "Anzahl der Server", "Stückzahl")
        ),
        (with_column("No.", 1, 2), PLAIN),
        (with_column("HD Count", 3, 1), PLAIN),
        (with_column("Number of users", 100, 20), PLAIN),
        (with_column("Exclude from backup", "yes", "no"), PLAIN),
        (with_column("Notes", "IIS, DNS", "SQL, 2019"), PLAIN),
        (with_column("VLAN,Notes", "100,IIS, DNS", "200,"), PLAIN),
        (with_names("Windows x64", "sql2016-2019"), PLAIN),
        (with_names("srv01-02", "srv01-03"), PLAIN),
        (with_names("All servers", "3CX"), PLAIN),
        (with_names("web", "db") + "Alle Server,10,72,600\n", PLAIN),
        (f'{HEAD}\nfile,4,16,"2,000",\n', (1, 4, 16, 2000)),
    ],
)
def test_a_clear_list_needs_no_question(read, text, totals):
    machines = read(text)
    assert (totals_of(machines), machines.open_questions) == (totals, ())


@pytest.mark.parametrize(
    ("text", "assumed", "first", "last"),
    [
        (with_column("Servers", 10, 2), PLAIN, COUNTED, PLAIN),
        (with_column("Nodes", 3, 4), PLAIN, (7, 38, 280, 2300), PLAIN),
        (with_column("#", 10, 2), PLAIN, COUNTED, PLAIN),
        (with_column("Data", 200, 2000), PLAIN, (2, 10, 72, 2800), PLAIN),
        (with_column("Daten (TB)", "", 2), PLAIN, (2, 10, 72, 2648), PLAIN),
        (with_column("RAM neu GB", 16, 128), PLAIN, (2, 10, 144, 600), PLAIN),
        (with_column("Soll-CPU", 4, 12), PLAIN, (2, 16, 72, 600), PLAIN),
        (with_column("Migrate", "", "no"), PLAIN, WEB_ONLY, PLAIN),
        (with_column("In scope", "x", ""), PLAIN, WEB_ONLY, PLAIN),
        (with_column("Nicht migrieren (j/n)", "n", "j"), PLAIN, WEB_ONLY, PLAIN),
        (with_names("10x Web", "db (x2)") + "All servers,36,208,2000\n", COUNTED, COUNTED, PLAIN),
        (with_names("Web (10 Stück)", "db1 bis db2"), COUNTED, COUNTED, PLAIN),
        (with_names("web01-10", "db[1-2]"), PLAIN, COUNTED, PLAIN),
        (f"{HEAD}\nweb,2,8192,100\n", (1, 2, 8192, 100), WEB_ONLY, (1, 2, 8192, 100)),
        (f"{HEAD}\nfile,4,16,2\n", (1, 4, 16, 2), (1, 4, 16, 2048), (1, 4, 16, 2)),
        (
            "Name,No. of VMs,Total vCPUs,Total RAM GB,Total disk GB\nweb,4,8,32,400\n",
            (4, 8, 32, 400),
            (4, 8, 32, 400),
            (4, 32, 128, 1600),
        ),
    ],
)
def test_a_doubt_states_the_totals_that_its_answers_give(read, text, assumed, first, last):
    machines = read(text)
    (question,) = machines.open_questions
    assert totals_of(machines) == assumed
    for choice, totals in ((question.choices[0], first), (question.choices[-1], last)):
        answered = machines.reread(machines.choose_answer(question, choice))
        assert (totals_of(answered), answered.open_questions) == (totals, ())
        _, vcpus, memory, disk = totals
        assert f"{vcpus} vCPUs, {ENGLISH.size(memory * GIB)} memory, {ENGLISH.size(disk * GIB)}" in notes_of(machines)


@pytest.mark.parametrize(
    ("text", "warning"),
    [
        (with_column("Extra RAM GB", 8, 16), "96 GiB memory"),
        (with_column("", 100, 200), "900 GiB of disks"),
        (with_column("Qty", "tbd", 2), 'row 2, Qty: "tbd", sized with 1'),
        (with_column("Instances", 0, 2), "count of 0; rows 2"),
        (with_column("Qty", "ten", "two"), "“Qty”: not a number"),
        ("Name;vCPU;RAM GB;Disk GB\nweb;2;8;100;500\n", "beyond the last heading"),
    ],
)
def test_figures_that_no_answer_can_map_get_a_warning(read, text, warning):
    assert warning in notes_of(read(text))


@pytest.mark.parametrize(
    ("more", "row"),
    [
        ("", "file,4,16,2,000"),
        ("", "file,4,16GB,1,5 TB"),
        ("", "file, old,4,16,200"),
        (",OS", "file,4,16,384,200,Linux"),
        (",Notes", "file,4,16,12,500,"),
        (",Notes", "file,4,16,1,500"),
    ],
)
def test_an_unquoted_comma_stops_the_import_at_its_row(read, more, row):
    with pytest.raises(FileFault, match="row 3 has a cell too many"):
        read(f"{HEAD}{more}\ndc,2,8,80\n{row}\n")


def test_yes_no_columns_are_read_or_named(read):
    machines = read(with_column("HA,Running,Backup", "yes,yes,yes", "no,no,no"))
    assert "left out: Backup" in notes_of(machines, "info")
    project = add_import(new_project("en"), machines.inventory, store_inventory(machines.inventory), ENGLISH)
    for result in (project, with_choices(project, ENGLISH, storage="provisioned")):
        assert [(group.ha, group.stopped) for group in result.workload.groups] == [(None, False), (False, True)]


def test_an_answer_about_a_row_is_not_applied_to_the_next_list(read):
    machines = read(f"{HEAD}\nweb,2,8192,100\n")
    (question,) = machines.open_questions
    machines.reread(machines.choose_answer(question, question.choices[0])).save_mapping()
    assert read(f"{HEAD}\nhana,128,6144,9000\n").open_questions


def test_a_pasted_list_is_asked_about_too():
    lines = [line.split(",") for line in with_names("web01-10", "db").splitlines()]
    pasted = PastedTable(lines, {"name": (), "count": (), "vcpus": ()})
    assert [question.field for question in pasted.as_machine_list(ENGLISH).open_questions] == ["multiples"]
    assert pasted.map_rows({"multiples": "several"}).cells == (("web01-10", 10, 2), ("db", 1, 8))


@pytest.mark.parametrize(
    ("headings", "disk_gib", "is_marked"),
    [
        ("OS Disk,App Disk", 1040, True),
        ("Disk OS,Disk Data", 1040, True),
        ("OS Disk,File shares", 1040, True),
        ("OS Disk,Backup Disk", 1040, True),
        ("System,Daten", 1040, True),
        ("Systemplatte,Dateifreigaben", 1040, True),
        ("OS Disk,Backup", 140, True),
        ("OS Disk,Quota", 140, True),
        ("Disk,File shares", 140, True),
        ("OS Disk,Free disk", 140, False),
        ("Disk,Backup", 140, False),
    ],
)
def test_only_disks_and_shares_are_added_to_a_system_disk(read, headings, disk_gib, is_marked):
    machines = read(f"Name,vCPU,RAM GB,{headings}\nweb,2,8,60 GB,200 GB\ndb,8,64,80 GB,700 GB\n")
    assert totals_of(machines) == (2, 10, 72, disk_gib)
    assert (f"“{headings.partition(',')[2]}”" in notes_of(machines)) == is_marked


def test_a_column_of_notes_and_sizes_under_disks_stop_nothing(read):
    machines = read(
        "Role,vCPU,RAM per node,Disks,Notes\nWeb,2,8 GB,100 GB SSD,In the DMZ\nSQL,8,64 GB,500 GB NVMe,Busy\n"
    )
    assert totals_of(machines) == PLAIN
    assert [guest.name for guest in machines.inventory.guests] == ["Web", "SQL"]
    assert "rest of the cell" not in notes_of(machines)
