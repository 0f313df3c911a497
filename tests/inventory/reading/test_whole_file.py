"""Every sheet and every column of numbers is read, named as left out, or asked about."""

from __future__ import annotations

import json
import random
from datetime import date
from pathlib import Path

import pytest

from tests.support.inventory import books
from tests.support.inventory.reading import TOTALS, Files, notes, read, totals, write_files
from wizard import cli
from wizard.inventory.machine_lists import MachineList, read_machine_list
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.column_meanings import OpenQuestions
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB

VMS = "Name;vCPU;RAM (GB);Disk (GB)\nweb;2;4;60\ndb;6;32;540\n"


def review(folder: Path, files: Files) -> MachineList:
    paths = write_files(folder, files)
    return read_machine_list("", lambda overrides: import_files(paths, ENGLISH, overrides))


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        # Further disk columns, and totals beside their parts.
        "Name;vCPU;RAM GB;Festplatte (GB);Zusätzliche Festplatte (GB)\nweb;2;4;60;\ndb;6;32;500;40\n",
        "Name;vCPU;RAM GB;Disk GB;Data Disk GB\nweb;2;4;60;\ndb;6;32;40;500\n",
        "Name;vCPU;RAM GB;Disk GB;System (GB);Daten (GB)\nweb;2;4;60;60;\ndb;6;32;540;40;500\n",
        "Name;NumCpu;MemoryGB;MemoryMB;DiskGB;ExtraDiskGB\nweb;2;4;4096;60;\ndb;6;32;32768;500;40\n",
        "Name;CPU;RAM GB;Disk GB;Disk GB\nweb;2;4;60;\ndb;6;32;40;500\n",
        # Several disks in a cell.
        *(
            f"Name\tvCPU\tRAM GB\tDisk GB\nweb\t2\t4\t60\ndb\t6\t32\t{disks}\n"
            for disks in (
                "40;500",
                "40 | 500",
                "40, 500",
                "40,100,400",
                "40GB,500GB",
                "40 GB 500 GB",
                "{40, 500}",
                "39.5,500.5",
                "500 40",
                "Hard disk 1: 40 GB; Hard disk 2: 500 GB",
            )
        ),
        f'Name,ProcessorCount,MemoryStartup,VHDSize (bytes)\nweb,2,4,{60 * GIB}\ndb,6,32,"{40 * GIB},{500 * GIB}"\n',
        # One row per disk.
        "VM;CPU;RAM GB;Platte;Größe der Platte (GB)\n"
        "web;2;4;Festplatte 1;60\ndb;6;32;Festplatte 1;40\ndb;;;Festplatte 2;500\n",
        "Name,NumCpu,MemoryGB,CapacityGB,File\n"
        "db,6,32,40,[a] db.vmdk\nweb,2,4,60,[a] web.vmdk\ndb,6,32,500,[a] db_1.vmdk\n",
        {"vms.csv": "Name;vCPU;RAM GB\nweb;2;4\ndb;6;32\n", "disks.csv": "VM;Capacity GB\nweb;60\ndb;40\ndb;500\n"},
        # Cores that multiply the CPUs, and cores that divide them.
        "Name;vCPUs;Kerne pro vCPU;RAM GB;Disk GB\nweb;2;1;4;60\ndb;3;2;32;540\n",
        "Name;CPUs;Cores per Socket;RAM GB;Disk GB\nweb;1;2;4;60\ndb;2;3;32;540\n",
        "Name;CPUs;Cores per Socket;RAM GB;Disk GB\nweb;2;2;4;60\ndb;6;3;32;540\n",
        "Name;Total vCPUs;Cores per vCPU;RAM GB;Disk GB\nweb;2;2;4;60\ndb;6;3;32;540\n",
        "Name;CPU count;CPU core count;RAM GB;Disk GB\nweb;2;1;4;60\ndb;2;3;32;540\n",
        "Name;CPU count;CPU core count;RAM GB;Disk GB\nweb;2;2;4;60\ndb;6;6;32;540\n",
        "Name;Number of Processors;Cores per Processor;RAM GB;Disk GB\nweb;2;1;4;60\ndb;2;3;32;540\n",
        "Name;Sockel;Kerne pro Sockel;RAM GB;Disk GB\nweb;1;2;4;60\ndb;2;3;32;540\n",
        "Name;CPUs;Kerne;RAM GB;Disk GB\nweb;1;2;4;60\ndb;1;6;32;540\n",
        "Name;Processors;Logical processors;RAM GB;Disk GB\nweb;2;2;4;60\ndb;2;6;32;540\n",
        "Name;Kerne;Lizenzierte Kerne;RAM GB;Disk GB\nweb;2;4;4;60\ndb;6;8;32;540\n",
        "Name;Anzahl;CPU;CPU gesamt;RAM GB;Disk GB\nweb;2;4;8;18;300\n",
        # Names beside a column that a heading alone would suggest.
        "AssetName;Domain;Cores;RAM GB;Disk GB\nweb;EXAMPLE;2;4;60\ndb;EXAMPLE;6;32;540\n",
        "Objekt;System;Cores;RAM GB;Disk GB\nweb;Linux;2;4;60\ndb;Linux;6;32;540\n",
        # Load beside a size, and states that are not those of the VM.
        "Name;vCPU;RAM GB;Storage Total GB;Storage Utilization\nweb;2;4;60;0.4\ndb;6;32;540;0.5\n",
        "Name;vCPU;RAM GB;Disk GB;Log status;Role\nweb;2;4;60;deleted;Archived\ndb;6;32;540;;\n",
        # A sheet of disks that agrees with the list.
        {"a.csv": VMS, "b.csv": "VM;Drive;Size (GB)\nweb;C;60\ndb;C;40\ndb;D;499\n"},
        # Replicas.
        "Name;Kerne;RAM GB;Disk GB;Replikationsmodus\nweb;2;4;60;Replikat\nweb;2;4;60;Primär\ndb;6;32;540;Keine\n",
        # Tools' headings mixed with common ones, and units in their cells.
        "Vm Id,Name,Status,Cpu Size,Memory Size GB,Disk Size GB,Disk Usage GB\n"
        "1,web,running,2,4,60,9\n2,db,running,6,32,540,9\n",
        "Name,ProcessorCount,MemoryStartup,Festplatte\nweb,2,4 GB,60 GB\ndb,6,32768 MB,540 GB\n",
        "VM,Powerstate,CPUs,Memory,Disk (GB)\nweb,poweredOn,2,4 GB,60\ndb,poweredOn,6,32 GB,540\n",
        "VM,Powerstate,CPUs,Memory,Total disk capacity MiB\nweb,poweredOn,2,4096,60 GB\ndb,poweredOn,6,32768,540 GB\n",
        "VM,vCPU,vMem (GB),Disk\nweb,2,4,60\ndb,6,32,540\n",
        "name,vcpus,mem_size_mb,disk_gb\nweb,2,4096,60\ndb,6,32768,540\n",
        f"Name,vCPU,MemoryAssigned,Disk GB\nweb,2,{4 * GIB},60\ndb,6,{32 * GIB},540\n",
        # Two exports of one tool.
        {"a.csv": "Name,NumCpu,MemoryGB,DiskGB\nweb,2,4,60\n", "b.csv": "Name,NumCpu,MemoryGB,DiskGB\ndb,6,32,540\n"},
        {
            "a.csv": "VM Name,Virtual CPU,Provisioned Memory,Virtual Disk Size\nweb,2,4096,61440\n",
            "b.csv": "VM Name,Virtual CPU,Provisioned Memory,Virtual Disk Size\ndb,6,32768,552960\n",
        },
        # Hosts among the VMs.
        "Name;Typ;CPU;RAM GB;Disk GB\nesx1;Host;32;384;500\nweb;VM;2;4;60\ndb;VM;6;32;540\n",
        # A table as PowerShell prints it.
        "Name Num CPUs MemoryGB DiskGB\n"
        "---- -------- -------- ------\nweb  2        4.000    60\ndb   6        32.000   540\n",
        # Records instead of a table.
        "Server: web\nCPU: 2\nRAM: 4 GB\nDisk: 60 GB\n\nServer: db\nCPU: 6\nRAM: 32 GB\nDisk: 40 GB\nDisk: 500 GB\n",
        "\nName           : web\nProcessorCount : 2\nMemoryStartup  : 4294967296\nDiskGB         : 60\n\n"
        "Name           : db\nProcessorCount : 6\nMemoryStartup  : 34359738368\nDiskGB         : 540\n",
        json.dumps(
            {
                "vms": [
                    {"name": "web", "cpus": 2, "ram_gb": 4, "disk_gb": [60]},
                    {"name": "db", "cpus": 6, "ram_gb": 32, "disk_gb": [40, 500]},
                ]
            }
        ),
        # Lists of storage beside or below the VMs.
        {"LUNs.csv": "Name;Kapazität (TB);Frei (TB)\nl1;8;2\n", "Server.csv": VMS},
        {"a.csv": VMS, "b.csv": "Datastore;Capacity GB\nds1;8000\nds2;9000\n"},
        f"{VMS}\nDatastore;Capacity (GB);Free (GB)\nds1;8000;100\n",
    ],
)
def test_unambiguous_list_gives_the_right_totals(tmp_path: Path, files: Files) -> None:
    machines = review(tmp_path, files)
    assert (totals(machines.inventory), machines.open_questions) == (TOTALS, ())


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("files", "cause", "results"),
    [
        (
            {"a.csv": VMS, "b.csv": "VM;Drive;Size (GB)\ndb;D;800\ndb;E;200\n"},
            "“b.csv” has disks of",
            [1600, 1060, 600],
        ),
        (
            {"a.csv": VMS.replace("Disk", "Boot disk"), "b.csv": "VM;Capacity (GB)\nweb;100\ndb;600\n"},
            "“b.csv” has disks of",
            [1300, 700, 600],
        ),
        ("Name;vCPU;RAM GB;Disk GB;Status\nweb;2;4;60;Operational\ndb;6;32;540;Retired\n", "retired (db)", [60, 600]),
        ("Name;vCPU;RAM GB;Disk GB;Zustand\nweb;2;4;60;an\ndb;6;32;540;7 - außer Betrieb\n", "(db)", [60, 600]),
        ("Name;vCPU;RAM GB;Disk GB;Stillgelegt\nweb;2;4;60;x\ndb;6;32;540;\n", "retired (web)", [540, 600]),
        ({"Ausgemustert.csv": "Name;vCPU;RAM GB;Disk GB\nalt;1;2;30\n", "b.csv": VMS}, "1 VM that may be", [600, 630]),
        ("Name;vCPU;RAM GB;Umfang (GB)\nweb;2;4;60\ndb;6;32;540\n", "Umfang (GB)", [600, 0]),
        ("Name;vCPU;RAM GB;VM_Prov\nweb;2;4;60\ndb;6;32;540\n", "VM_Prov", [600, 0]),
        ("VM,Powerstate,CPUs,Memory,Zugeteilt (GB)\nweb,on,2,4096,60\ndb,on,6,32768,540\n", "Zugeteilt", [600, 0]),
        ("Name;vCPU;RAM GB;Disk GB\nweb;2;4;60\ndb;6;32;40,500\n", "40,500", [600, 40_560]),
        ("Name;vCPU;RAM GB;Disk GB\nweb;2;4;60\ndb;6;32;40\ndb;6;32;500\n", "db", [600, 100, 600]),
        ({"Ist.csv": VMS, "Soll.csv": VMS.replace("540", "940")}, "“Ist.csv” and “Soll.csv”", [600, 1000, 1600]),
        (
            {
                "a.csv": VMS,
                "b.json": '[{"name": "WEB", "cpus": 2, "disk_gb": 70}, {"name": "db", "cpus": 6, "disk_gb": 80}]',
            },
            "list the same VMs",
            [150, 600, 750],
        ),
        ({"a.csv": VMS, "b.csv": "Name;Modell;Kerne;RAM GB;Disk GB\nalt;R340;4;16;300\n"}, "b.csv", [900, 600, 600]),
    ],
)
def test_every_answer_settles_its_question(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], files: Files, cause: str, results: list[int]
) -> None:
    """``results`` are the GiB of disk after each answer, in the window and on the command line."""
    machines = review(tmp_path, files)
    (question,) = machines.open_questions
    assert machines.inventory is None
    assert cause in question.text.render(ENGLISH)
    answered = [machines.reread(machines.choose_answer(question, choice)) for choice in question.choices]
    assert [(totals(result.inventory)[3], result.open_questions) for result in answered] == [
        (gib, ()) for gib in results
    ]
    command = ["import", *map(str, write_files(tmp_path, files))]
    assert cli.main(command) == 2
    hints = capsys.readouterr().err.split('--map "')[1:]
    assert [cli.main([*command, "--map", hint.partition('"')[0]]) for hint in hints] == [0] * len(results)
    answered[-1].save_mapping()
    assert totals(review(tmp_path, files).inventory)[3] == results[-1]


@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        ("Backup (GB)", "70 900"),
        ("Frei GB", "7 90"),
        ("Kostenstelle", "4711 4712"),
        ("DR RAM (GB)", "2 16"),
        ("Raum", "101 102"),
    ],
)
def test_unrelated_column_is_named_without_a_question(tmp_path: Path, heading: str, cells: str) -> None:
    lines = [f"{line};{cell}" for line, cell in zip(VMS.splitlines(), (heading, *cells.split()), strict=True)]
    machines = review(tmp_path, "\n".join(lines))
    assert machines.inventory is not None
    assert (totals(machines.inventory), machines.is_certain) == (TOTALS, True)
    assert f"left out: {heading}" in notes(machines.inventory, "info")


@pytest.mark.parametrize(
    ("cell", "gib"), [("1,200", 1200), ("20,480", 20_480), ("100,25", 100.25), ("100,048", 100_048)]
)
def test_number_with_a_comma_is_not_split_into_disks(tmp_path: Path, cell: str, gib: float) -> None:
    assert totals(read(tmp_path, VMS.replace("540", cell)))[3] == 60 + gib


@pytest.mark.parametrize(
    "files",
    [
        "Name;vCPU;RAM GB;Daten\nweb;2;4;60\ndb;6;32;540\n",
        "Name;Modell;Kerne;RAM GB;Disk GB\nweb;R340;2;4;60\ndb;R440;6;32;540\n",
        {"a.csv": VMS, "b.csv": "Name;Cores\nSQL Server;16\n"},
        {"a.csv": VMS, "b.csv": "VM;Job;Full (GB)\nweb;daily;90\ndb;daily;900\n"},
        "Group;vCPU;RAM GB;Disk GB\nApps;2;4;60\nApps;6;32;540\n",
    ],
)
def test_slight_doubt_is_a_warning_and_does_not_stop_the_import(tmp_path: Path, files: Files) -> None:
    machines = review(tmp_path, files)
    assert machines.inventory is not None
    assert totals(machines.inventory)[:3] == TOTALS[:3]
    assert notes(machines.inventory, "warning")
    (question,) = machines.open_questions
    assert machines.reread(machines.choose_answer(question, question.choices[0])).is_certain


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "figure", "results"),
    [
        ("Name;vCPU;RAM GB;Disk GB;Archiv (GB)\nweb;2;4;60;\ndb;6;32;540;500\n", 3, [1100, 500, 600]),
        ("Name;NumCpu;MemoryGB;DiskGB;Data\nweb;2;4;60;\ndb;6;32;540;500 GB\n", 3, [1100, 500, 600]),
        ("Name;CPU count;CPU core count;RAM GB;Disk GB\nweb;1;2;4;60\ndb;3;2;32;540\n", 1, []),
        ("Name;CPU count;CPU core count;RAM GB;Disk GB\nweb;2;1;4;60\ndb;3;2;32;540\n", 1, []),
        ("Name;Sockets;Cores;RAM GB;Disk GB\nweb;1;2;4;60\ndb;2;6;32;540\n", 1, [8, 14]),
        ("Name;CPUs;Kerne;RAM GB;Disk GB\nweb;1;2;4;60\ndb;2;3;32;540\n", 1, [8, 3, 5]),
        ("Name;CPUs;Kerne;RAM GB;Disk GB\nweb;2;2;4;60\ndb;6;3;32;540\n", 1, [8, 22]),
        ("Name;CPUs;Cores per CPU;RAM GB;Disk GB\nweb;2;1;4;60\ndb;6;3;32;540\n", 1, [8, 20]),
        ("Name;CPUs;Cores per CPU;RAM GB;Disk GB\nweb;4;1;4;60\ndb;2;2;32;540\n", 1, [8, 6]),
        ("Name;CPU;Total cores;RAM GB;Disk GB\nweb;2;24;4;60\ndb;6;24;32;540\n", 1, [8, 48]),
        ("Name;Sockets;Cores;RAM GB;Disk GB\nweb;2;1;4;60\ndb;2;3;32;540\n", 1, [8, 4]),
        ("Name;CPUs;SQL cores;RAM GB;Disk GB\nweb;2;4;4;60\ndb;6;8;32;540\n", 1, [8, 12]),
    ],
)
def test_doubt_about_a_further_column_takes_the_likely_reading(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], text: str, figure: int, results: list[int]
) -> None:
    """``results`` are the vCPUs or GiB of disk after each answer; there are none if only one reading fits."""
    machines = review(tmp_path, text)
    assert machines.inventory is not None
    assert (totals(machines.inventory), bool(notes(machines.inventory, "warning"))) == (TOTALS, bool(results))
    answered = [
        machines.reread(machines.choose_answer(question, choice))
        for question in machines.open_questions
        for choice in question.choices
    ]
    assert [(totals(result.inventory)[figure], result.is_certain) for result in answered] == [
        (total, True) for total in results
    ]
    assert cli.main(["import", "--json", str(tmp_path / "list.txt")]) == 0
    questions = json.loads(capsys.readouterr().out)["questions"]
    assert [(question["blocking"], len(question["answers"])) for question in questions] == [
        (False, len(results))
    ] * bool(results)
    for result, total in zip(answered, results, strict=True):
        result.save_mapping()
        assert totals(review(tmp_path, text).inventory)[figure] == total


def test_every_further_size_column_gets_a_warning(tmp_path: Path) -> None:
    headings = [f"{word} (GB)" for word in ("Archive", "Logs", "Mail", "Database", "Page file")]
    inventory = read(tmp_path, f"Name;vCPU;RAM GB;Disk GB;{';'.join(headings)}\nweb;2;4;60;70;80;90;100;110\n")
    assert all(heading in notes(inventory, "warning") for heading in headings)


def test_question_about_repeated_names_offers_another_name_column(tmp_path: Path) -> None:
    machines = review(tmp_path, "Objekt;System;vCPU;RAM GB;Disk GB\nweb;Linux;2;4;60\ndb;Linux;2;4;540\n")
    (question,) = machines.open_questions
    inventory = machines.reread(machines.choose_answer(question, question.choices[-1])).inventory
    assert inventory is not None
    assert [guest.name for guest in inventory.guests] == ["web", "db"]


def test_json_output_has_the_question_that_stops_an_import(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    files = {"a.csv": VMS, "b.csv": "VM;Drive;Size (GB)\ndb;D;800\n"}
    command = ["import", "--json", *map(str, write_files(tmp_path, files)), "--map", "disk=Size (GB)"]
    assert cli.main(command) == 2
    printed = capsys.readouterr()
    output = json.loads(printed.out)
    (question,) = output["questions"]
    assert (output["format"], question["where"], question["blocking"]) == (
        "rackwright-import-questions/1",
        "b.csv",
        True,
    )
    assert question["text"] in printed.err
    assert cli.main([*command, "--map", question["answers"][0]["map"]]) == 0
    assert json.loads(capsys.readouterr().out)["totals"]["provisioned_bytes"] == 1400 * GIB


def rows_of(text: str) -> books.Rows:
    return [line.split(";") for line in text.splitlines()]


@pytest.mark.slow
@pytest.mark.parametrize("date_cell", [[], [date(2020, 1, 1)]], ids=["fast reader", "general reader"])
def test_hidden_sheet_is_asked_about_and_every_sheet_is_named(tmp_path: Path, date_cell: list[date]) -> None:
    header, *rows = rows_of(VMS)
    sheets = {"Old": [header, ["gone", 8, 64, 2000, *date_cell], rows[0]], "Servers": [header, *rows]}
    path = books.write_workbook(tmp_path / "a.xlsx", sheets, hidden={"Old"})
    machines = read_machine_list("", lambda overrides: import_files([path], ENGLISH, overrides))
    (question,) = machines.open_questions
    assert (machines.inventory, "hidden sheet “Old” lists 1 VM (gone)" in str(question.text)) == (None, True)
    left_out, included = (machines.reread(machines.choose_answer(question, choice)) for choice in question.choices)
    assert left_out.inventory is not None
    assert included.inventory is not None
    assert (totals(left_out.inventory), included.inventory.totals.guests) == (TOTALS, 4)
    assert "“Servers”: 2 VMs read\nleft out as you specified: Old" in notes(left_out.inventory, "info")
    assert "hidden sheet “Old”: 2 VMs read" in notes(included.inventory, "info")
    left_out.save_mapping()
    assert totals(read_machine_list("", machines.read).inventory) == TOTALS


@pytest.mark.slow
@pytest.mark.parametrize("visible", [[["Summary"]], rows_of(VMS)], ids=["only list", "copy"])
def test_hidden_sheet_without_other_vms_needs_no_answer(tmp_path: Path, visible: books.Rows) -> None:
    path = books.write_workbook(tmp_path / "a.xlsx", {"Data": rows_of(VMS), "View": visible}, hidden={"Data"})
    inventory = import_files([path])
    assert totals(inventory) == TOTALS
    assert any(entry.level == "warning" and entry.where.endswith("Data") for entry in inventory.audit)


def test_retired_vm_is_named_and_does_not_count_as_a_repeat(tmp_path: Path) -> None:
    text = "Name;vCPU;RAM GB;Disk GB;Status\nweb;2;4;60;Active\ndb;6;32;90;Decommissioned\ndb;6;32;540;Active\n"
    inventory = read(tmp_path, text, {"retired": "exclude"})
    assert (totals(inventory), "as you specified: 1 (db)" in notes(inventory, "info")) == (TOTALS, True)


@pytest.mark.parametrize(
    "hosts",
    [
        "Server;Hersteller;Modell;Sockel;Kerne je Sockel;Arbeitsspeicher\n"
        "s1;HPE;DL380;2;16;512\ns2;HPE;DL380;2;16;512\n",
        "Name,PowerState,NumCpu,CpuTotalMhz,MemoryUsageGB,MemoryTotalGB\n"
        "s1,PoweredOn,32,70000,99,511.7\ns2,PoweredOn,32,70000,99,511.7\n",
        "Name;CPUs;RAM (GB)\nesx01;32;512\nesx02;32;512\n",
        f"Name,LogicalProcessorCount,MemoryCapacity\ns1,64,{512 * GIB}\ns2,64,{512 * GIB}\n",
    ],
)
@pytest.mark.parametrize("with_vms", [False, True])
def test_list_of_hosts_becomes_existing_servers(tmp_path: Path, hosts: str, with_vms: bool) -> None:
    inventory = read(tmp_path, {"a.csv": hosts} | ({"b.csv": VMS} if with_vms else {}))
    assert [(server.count, server.cores, server.memory) for server in inventory.servers] == [(2, 32, 512 * GIB)]
    assert totals(inventory) == (TOTALS if with_vms else (0, 0, 0, 0))


def test_sheets_with_different_headings_keep_their_own_answers(tmp_path: Path) -> None:
    machines = review(tmp_path, {"a.csv": "Name;CPU;RAM\nweb;2;512\n", "b.csv": "Name;CPU;Memory\ndb;6;512\n"})
    for question, choice in zip(machines.open_questions, (0, 1), strict=True):
        machines = machines.reread(machines.choose_answer(question, question.choices[choice]))
    assert totals(machines.inventory) == (2, 8, 512.5, 0)


def test_sheet_of_machines_without_names_is_a_doubt(tmp_path: Path) -> None:
    inventory = read(tmp_path, {"a.csv": VMS, "b.csv": "vCPU;RAM (GB)\n2;4\n2;4\n"})
    assert (totals(inventory), "has no VM names" in notes(inventory, "warning")) == (TOTALS, True)


def test_vms_are_not_mistaken_for_hosts(tmp_path: Path) -> None:
    files = {
        "hosts.csv": "Host;Model;Cores;RAM GB;Disk GB\n"
        "web;VMware Virtual Platform;2;4;60\ndb;Virtual Machine;6;32;540\n"
    }
    assert totals(read(tmp_path, files)) == TOTALS
    assert totals(read(tmp_path, {"hosts.csv": VMS.replace("vCPU", "CPU")})) == TOTALS


def test_sheets_of_a_workbook_are_sorted_by_kind(tmp_path: Path) -> None:
    sheets: dict[str, books.Rows] = {
        "Deckblatt": [["Bestand"]],
        "Speicher": [["Name", "Typ", "Kapazität (GB)"], ["l1", "NFS", 8000]],
        "Hardware": [["Name", "Kerne", "RAM (GB)", "Cluster"], ["s1", 16, 128, "A"], ["s2", 16, 128, "B"]],
        "Liste": [
            [*line.split(";"), *place]
            for line, place in zip(VMS.splitlines(), (("Standort", "Host"), ("Ulm", "s1"), ("Kiel", "s2")), strict=True)
        ],
    }
    inventory = import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)])
    assert (totals(inventory), [server.count for server in inventory.servers]) == (TOTALS, [2])
    assert [(*hosts.location, hosts.server.count) for hosts in inventory.located_servers] == [
        ("Ulm", "A", 1),
        ("Kiel", "B", 1),
    ]
    assert "datastores or arrays: Speicher\nsheets left out: Deckblatt" in notes(inventory, "info")


@pytest.mark.parametrize(
    "header",
    [
        "VM,Powerstate,CPUs,Memory",
        "Name,State,ProcessorCount,MemoryStartup",
        "Name,PowerState,NumCpu,MemoryGB",
        "name,status,vmid,maxmem",
    ],
)
def test_mapping_wins_over_a_recognised_tool(tmp_path: Path, header: str) -> None:
    text = f"{header},Kürzel,Soll-CPU,Soll-RAM,Soll-Platte\na,on,1,1024,web,2,4,60\nb,on,3,1024,db,6,32,540\n"
    mapping = {"name": "Kürzel", "vcpus": "Soll-CPU", "memory": "Soll-RAM GB", "disk": "Soll-Platte GB"}
    inventory = read(tmp_path, text, mapping)
    assert inventory.files[0].format != "list"
    assert (totals(inventory), [guest.name for guest in inventory.guests]) == (TOTALS, ["web", "db"])
    assert {"name": "Kürzel"}.items() <= {
        column.field: column.heading for column in inventory.tables[0].columns
    }.items()


def test_mapping_loads_a_column_that_rvtools_workbooks_skip(tmp_path: Path) -> None:
    rows = [[*books.VINFO_HEADER, "Plan"], [*books.guest_row("web"), 12]]
    path = books.write_workbook(tmp_path / "a.xlsx", {"vInfo": rows})
    assert import_files([path], overrides={"vcpus": "Plan"}).totals.vcpus == 12


@pytest.mark.parametrize(
    ("files", "mapping", "cause"),
    [
        (VMS, {"disk": "Platte"}, "has no column “Platte”; found Name, vCPU"),
        (VMS, {"memory": "RAM (GB)", "disk": "RAM (GB)"}, "cannot be mapped to “disk”"),
        (VMS, {"ignore_sheet": "Soll"}, "has no sheet “Soll”"),
        (VMS, {"repeats": "all"}, "must be one of: disks, once, separate"),
        ("a;b\nx;1\n", {"name": "c"}, "has no column “c”"),
        ('[{"vmid": 1, "maxmem": 1073741824}]', {"disk": "maxmem"}, "has no columns"),
        ("Name;vCPU;RAM (GB)\n", {}, "headings but no rows"),
        ("State;ProcessorCount;MemoryStartup\nOff;2;4 GB\n", {}, "has no VM names"),
        ("Name;OS\nweb;Linux\n", {}, "has no numbers for vCPUs, memory or disk"),
        ("Datastore;Capacity (GB)\nds1;8000\n", {}, "lists datastores or arrays"),
        (
            "Name State   CPUUsage(%) MemoryAssigned(M) Uptime   Status             Version\n"
            "---- -----   ----------- ----------------- ------   ------             -------\n"
            "web  Running 0           4096              01:02:03 Operating normally 10.0\n",
            {},
            "Get-VM | Select-Object",
        ),
        (
            "ID  CLASS  WEIGHT   REWEIGHT  SIZE     RAW USE  DATA     AVAIL    %USE  VAR   PGS  STATUS  TYPE NAME\n"
            "-1         3.49309         -  3.5 TiB  1.0 TiB  1.0 TiB  2.5 TiB  28.6  1.00    -          root default\n"
            " 0    ssd  3.49309   1.00000  3.5 TiB  1.0 TiB  1.0 TiB  2.5 TiB  28.6  1.00   33      up      osd.0\n",
            {},
            "ceph osd df tree -f json",
        ),
        (
            json.dumps(
                {
                    "virtualMachines": [
                        {key: {} for key in ("self", "config", "runtime", "guest", "summary")} | {"name": "a"}
                    ]
                }
            ),
            {},
            "govc vm.info -r",
        ),
        ("uuid ( RO)           : 1a\n     name-label ( RW): web\n    power-state ( RO): running\n", {}, "xe vm-list"),
    ],
)
def test_refusal_names_its_cause(tmp_path: Path, files: Files, mapping: dict[str, str], cause: str) -> None:
    with pytest.raises(FileFault) as caught:
        read(tmp_path, files, mapping)
    assert cause in str(caught.value)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(60))
def test_unrelated_sheets_and_size_columns_never_change_the_result_silently(tmp_path: Path, seed: int) -> None:
    rng = random.Random(seed)
    header = rng.choice(
        [
            "Name;vCPU;RAM (GB);Disk (GB)",
            "Rechner;Kerne;Arbeitsspeicher;Festplatte",
            "Name;NumCpu;MemoryGB;HardDiskSizeGB",
            "VMName;ProcessorCount;MemoryStartup GB;Disk GB",
            "Server name;Cores;Memory GB;Storage allocated GB",
        ]
    )
    rows = [line.split(";") for line in (header, *VMS.splitlines()[1:])]
    words = rng.sample(["Archiv", "Quota", "Mailbox", "Backup", "Swap", "Log", "Cache", "Frei", "Share", "Export"], 4)
    headings = [f"{word}{rng.choice([' (GB)', '_MB', ' in TB', 'GiB'])}" for word in words[: rng.randint(0, 2)]]
    for heading in headings:
        position = rng.randint(1, len(rows[0]))
        for row in rows:
            row.insert(position, heading if row is rows[0] else str(rng.randint(700, 900)))
    sheets = {
        f"{word}.csv": f"{rng.choice(['Name', 'Array', 'Bezeichnung', 'Produkt'])};"
        f"{rng.choice(['Capacity (GB)', 'Preis', 'Cores', 'Größe (TB)', 'RAM (GB)', 'Anzahl'])}\nx1;48\nx2;64\n"
        for word in words[2 : rng.randint(2, 4)]
    }
    files = [*sheets.items(), ("list.csv", books.csv_text(rows, ";"))]
    rng.shuffle(files)
    try:
        inventory = read(tmp_path, dict(files))
    except OpenQuestions as error:
        texts = " ".join(question.text.render(ENGLISH) for question in error.questions if question.is_blocking)
        assert any(heading in texts for heading in headings)
        return
    remarks = " ".join(f"{entry.text} {entry.where if entry.level == 'warning' else ''}" for entry in inventory.audit)
    assert totals(inventory) == TOTALS
    assert all(name in remarks for name in (*headings, *sheets))
