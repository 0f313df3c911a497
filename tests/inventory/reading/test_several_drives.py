"""No drive of a typed list is lost, however it is written down."""

import pytest

from wizard.inventory.machine_lists import read_machine_list
from wizard.inventory.read_inventory import import_files
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB


@pytest.fixture
def read(tmp_path):
    def read_text(text, **answers):
        path = tmp_path / "list.csv"
        path.write_text(text, encoding="utf-8")
        return import_files([path], ENGLISH, answers)

    return read_text


def questions(inventory):
    return [question.field for table in inventory.tables for question in table.questions]


@pytest.mark.parametrize(
    ("heading", "cell", "gib"),
    [
        ("Disk (GB)", "120/500/250", 870),
        ("Disk", "120 / 500 / 250", 870),
        ("Disk", "100 GB / 2 TB / 500 GB", 2648),
        ("Disk (GB)", "C: 100 / D: 500", 600),
        ("Disk (used/total GB)", "40/100", 100),
    ],
)
def test_figures_between_slashes(read, heading, cell, gib):
    inventory = read(f"Name;vCPU;RAM (GB);{heading}\nsql;4;4/8/16;{cell}\n")
    assert (inventory.totals.provisioned_bytes, inventory.totals.memory_bytes) == (gib * GIB, 16 * GIB)
    assert not questions(inventory)


@pytest.mark.parametrize("cell", ["100/500", "500/100", "100 GB / 500 GB"])
def test_two_figures_are_asked_about(read, cell):
    text = f"Name;vCPU;RAM (GB);Disk (GB)\nsql;4;16;{cell}\n"
    assert (questions(read(text)), read(text).totals.provisioned_bytes) == (["slashes"], 500 * GIB)
    assert read(text, slashes="disks").totals.provisioned_bytes == 600 * GIB
    assert read(text + "web;2;4;10/20/30\n").totals.provisioned_bytes == 660 * GIB


def test_a_row_per_drive_adds_size_and_used_space(read):
    totals = read(
        "Server,vCPU,RAM (GB),Drive,Disk (GB),Used (GB)\nsql,4,16,C:,100,40\n,,,D:,100,40\n,,,,800,500\n,,,,1000,580\n"
    ).totals
    assert (totals.provisioned_bytes, totals.used_bytes) == (1000 * GIB, 580 * GIB)


def test_a_hyper_v_report_gives_the_configured_sizes(read):
    inventory = read(
        "VMName,CPUCount,MemoryStartup,MemoryMaximum,MemoryDemandGB,VHDMaxGB,VHDActualGB\ndc,2,8,1024,3.2,100,42\n"
    )
    totals = inventory.totals
    assert (totals.memory_bytes, totals.provisioned_bytes, totals.used_bytes) == (8 * GIB, 100 * GIB, 42 * GIB)
    assert {entry.level for entry in inventory.audit} == {"info"}


def test_a_guessed_size_column_is_marked(read):
    inventory = read("Name;vCPU;RAM (GB);Disk wanted (GB)\nsql;4;16;100\n")
    previewed = read_machine_list("list.csv", lambda _: inventory)
    assert not previewed.is_certain
    [note] = [entry for entry in previewed.inventory.audit if entry.mark]
    assert "is read as the disk" in note.text
