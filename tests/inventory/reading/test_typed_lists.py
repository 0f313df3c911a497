"""Hand-typed lists with hosts among the VMs, ranges, and roles instead of names."""

from __future__ import annotations

import pytest

from wizard.inventory.importing import read_inventory
from wizard.model.imported.column_meanings import OpenQuestions
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB

VMS = "dc01,VM,2,8,80,Windows Server 2019\nsql01,VM,8,64,600,Windows Server 2019\n"
HEADER = "Name,Type,vCPU,RAM GB,Disk GB,OS\n"


def read(tmp_path, text, **answers):
    path = tmp_path / "list.csv"
    path.write_text(text, encoding="utf-8")
    return read_inventory([path], ENGLISH, answers)


@pytest.mark.parametrize(
    "text",
    [
        f"{HEADER}a1,Physical host,32,512,480,\na2,Physical host,32,512,480,\n{VMS}",
        f"{HEADER}{VMS}a1,,32,512,480,VMware ESXi 7\na2,,32,512,480,ESXi 8\n",
        f"{HEADER}{VMS}a1,physisch,32,512,480,\na2,Bare metal,32,512,480,\n",
        f"{HEADER}{VMS},,,,,\nCurrent hosts,,,,,\na1,,32,512,480,\na2,,32,512,480,\n",
    ],
)
def test_rows_that_look_like_hosts_get_a_question(tmp_path, text):
    with pytest.raises(OpenQuestions) as asked:
        read(tmp_path, text)
    assert "(a1, a2)" in str(asked.value.questions[0].text)
    apart = read(tmp_path, text, host_rows="hosts")
    assert (apart.totals.guests, apart.hosts.count, apart.hosts.cores) == (2, 2, 64)
    assert read(tmp_path, text, host_rows="vms").totals.guests == 4


def test_a_title_that_names_one_host_heads_its_vms(tmp_path):
    assert read(tmp_path, f"{HEADER}Host esx01,,,,,\n{VMS}").totals.guests == 2


@pytest.mark.parametrize(
    ("heading", "cells", "memory_gib", "disk_gib"),
    [
        ("RAM (GB),Disk (GB)", ("4-8,80", "16 – 48,200"), 56, 280),
        ("RAM,Disk", ("4 GB to 8 GB,80 GB", "2 bis 4 GB,20 GB"), 12, 100),
        ("RAM (GB),Disk (used/total GB)", ("8,35/80", "16,1400/2000"), 24, 2080),
    ],
)
def test_of_two_figures_the_larger_is_used(tmp_path, heading, cells, memory_gib, disk_gib):
    inventory = read(tmp_path, f"VM,vCPU,{heading}\ndc,2,{cells[0]}\nfile,4,{cells[1]}\n")
    assert (inventory.totals.memory_bytes, inventory.totals.provisioned_bytes) == (memory_gib * GIB, disk_gib * GIB)
    assert any("several figures" in entry.text for entry in inventory.audit)


def test_the_only_column_of_texts_has_the_names(tmp_path):
    assert read(tmp_path, "Rolle;Stück;vCPU je VM;RAM je VM (GB)\nDC;2;2;8\nTerminalserver;6;8;48\n").totals.guests == 8
