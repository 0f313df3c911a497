"""Sheets of disks and hosts are found by their headings, and a file without any result is refused."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.inventory import books
from tests.support.inventory.reading import notes, read
from tests.support.inventory.typed_sheets import import_sheets
from wizard.inventory.machine_lists import read_machine_list
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.column_meanings import OpenQuestions
from wizard.model.values.faults import FileFault
from wizard.model.values.units import GIB

VM_SHEETS = {
    "Hyper-V": [
        "VM Name|State|CPU Count|Memory Startup (MB)|Total Disk (GB)|Owner Node",
        "web|Running|2|4096|50|hv01",
        "db|Running|4|8192|50|hv02",
    ],
    "RVTools": [
        "VM|Powerstate|CPUs|Memory|Provisioned MiB|Host",
        "web|poweredOn|2|4096|51200|hv01",
        "db|poweredOn|4|8192|51200|hv02",
    ],
    "Nutanix Collector": [
        "VM Name|Power State|MOID|vCPUs|Memory (MiB)|Capacity (MiB)|Host",
        "web|poweredOn|vm-1|2|4096|51200|hv01",
        "db|poweredOn|vm-2|4|8192|51200|hv02",
    ],
}
OTHER_SHEETS = {
    "Export 2": [
        "VM Name|Disk Name|Max Size (GB)|File Size (GB)",
        "web|web.vhdx|127|50",
        "db|db-0.vhdx|127|20",
        "db|db-1.vhdx|500|30",
    ],
    "Export 3": [
        "Host Name|Cluster Name|Manufacturer|Model|Sockets|Cores|Installed RAM (GB)|Free RAM (GB)",
        "hv01|HVC1|Dell Inc.|PowerEdge R750|2|32|512|300",
        "hv02|HVC1|Dell Inc.|PowerEdge R750|2|32|512|300",
    ],
}
CHECKPOINTS = ["VM Name|Checkpoint Name|Size (MB)|Processor Count|Memory Startup (MB)", "web|before update|2048|2|2048"]


@pytest.mark.parametrize("tool", VM_SHEETS)
def test_sheets_beside_an_export_are_found_by_their_headings(tool: str) -> None:
    sheets = {"vInfo": VM_SHEETS[tool], **OTHER_SHEETS}
    with pytest.raises(OpenQuestions, match=r"“Export 2” has disks of 754\sGiB for VMs that have 100\sGiB"):
        import_sheets(sheets)
    inventory = import_sheets(sheets, disk_sheet="Export 2")
    assert (inventory.files[0].format, inventory.totals.provisioned_bytes) == (tool, 754 * GIB)
    assert (inventory.hosts.count, inventory.hosts.memory_bytes) == (2, 1024 * GIB)
    assert import_sheets(sheets, extra_disk_sheet="Export 2").totals.provisioned_bytes == 854 * GIB
    assert import_sheets(sheets, ignore_sheet="Export 2").totals.provisioned_bytes == 100 * GIB


@pytest.mark.slow
@pytest.mark.parametrize("tool", VM_SHEETS)
def test_workbook_with_unknown_sheet_names_gives_the_dialog_its_question(tmp_path: Path, tool: str) -> None:
    sheets = {
        name: [row.split("|") for row in rows] for name, rows in {"vInfo": VM_SHEETS[tool], **OTHER_SHEETS}.items()
    }
    path = books.write_workbook(tmp_path / "export.xlsx", sheets)
    machines = read_machine_list(path.name, lambda overrides: import_files([path], overrides=overrides))
    (question,) = machines.open_questions
    inventory = machines.reread(machines.choose_answer(question, question.choices[1])).inventory
    assert inventory is not None
    assert (inventory.totals.provisioned_bytes, inventory.hosts.count) == (754 * GIB, 2)


def test_checkpoints_are_no_vms_and_the_hosts_give_the_cluster() -> None:
    sheets = {"vInfo": VM_SHEETS["Hyper-V"], "Other": CHECKPOINTS, "Export 3": OTHER_SHEETS["Export 3"]}
    inventory = import_sheets(sheets)
    assert [(guest.name, guest.cluster) for guest in inventory.guests] == [("web", "HVC1"), ("db", "HVC1")]
    assert "sheets left out: Other" in notes(inventory, "info")


def test_further_hosts_beside_those_of_the_export_are_named() -> None:
    own_hosts = ["Host|# CPU|# Cores|# Memory", "hv01|2|32|524288"]
    inventory = import_sheets({"vInfo": VM_SHEETS["RVTools"], "vHost": own_hosts, "More": OTHER_SHEETS["Export 3"]})
    assert inventory.hosts.count == 1
    assert "a further list of hosts is left out (hv02)" in notes(inventory, "warning")


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (json.dumps([{"remote": "a", "resources": [{"vmid": 100, "maxmem": GIB}]}]), "none of its entries is a VM"),
        ("VM,Powerstate,CPUs,Memory\n", "headings but no VMs"),
        ("Name,vCPU,RAM (GB),Template\nbase,2,4,yes\n", "only templates"),
    ],
)
def test_file_without_a_result_is_refused_even_beside_another(tmp_path: Path, text: str, reason: str) -> None:
    (tmp_path / "other").mkdir()
    with pytest.raises(FileFault, match=reason):
        read(tmp_path, {"empty.txt": text, "other/list.txt": "Name,vCPU,RAM (GB)\nweb,2,4\n"})
