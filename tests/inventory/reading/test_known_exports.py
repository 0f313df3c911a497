"""Tool-specific features of known export formats; the expected values are calculated independently."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.inventory import books
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.inventory import Inventory
from wizard.model.values.units import GIB, MIB


def import_csv(folder: Path, rows: list[list[Any]], preamble: str = "", name: str = "export.csv") -> Inventory:
    path = folder / name
    path.write_text(preamble + books.csv_text(rows), encoding="utf-8")
    return import_files([path])


def summarise_inventory(inventory: Inventory) -> tuple[Any, ...]:
    """Return the format, powered-on and -off counts, vCPUs, and memory, provisioned and used space in GiB."""
    totals = inventory.totals
    sizes = (totals.memory_bytes, totals.provisioned_bytes, totals.used_bytes)
    return (
        inventory.files[0].format,
        totals.powered_on,
        totals.powered_off,
        totals.vcpus,
        *(None if size is None else size / GIB for size in sizes),
    )


def test_hyperv_uses_bytes_and_dynamic_memory(tmp_path: Path) -> None:
    header = [
        "Name",
        "State",
        "ProcessorCount",
        "MemoryAssigned",
        "MemoryStartup",
        "MemoryMaximum",
        "DynamicMemoryEnabled",
    ]
    rows: Any = [
        header,
        ["grows", "Running", 2, 3 * GIB, 4 * GIB, 8 * GIB, "True"],
        ["fixed", "Off", 4, 0, 16 * GIB, 1024 * GIB, "False"],
        ["unset", "Wird ausgeführt", 1, 1, 2 * GIB, 1024 * GIB, "True"],
    ]
    inventory = import_csv(tmp_path, rows, "#TYPE Microsoft.HyperV.PowerShell.VirtualMachine\r\n")
    assert summarise_inventory(inventory) == ("Hyper-V", 2, 1, 7, 8 + 16 + 2, None, None)
    assert any("no limit: 1" in entry.text for entry in inventory.audit)


def test_powercli_and_scvmm_units_are_converted(tmp_path: Path) -> None:
    rows: Any = [
        ["Name", "PowerState", "NumCpu", "MemoryGB", "ProvisionedSpaceGB", "UsedSpaceGB"],
        ["a", "PoweredOn", 2, "8", "100,5", "20,25"],
    ]
    assert summarise_inventory(import_csv(tmp_path, rows)) == ("PowerCLI", 1, 0, 2, 8, 100.5, 20.25)
    rows = [["Name", "VirtualMachineState", "CPUCount", "Memory", "VMHost"], ["a", "PowerOff", 2, 512, "h1"]]
    assert summarise_inventory(import_csv(tmp_path, rows))[:5] == ("SCVMM", 0, 1, 2, 0.5)


def test_vsphere_client_usage_is_not_read_as_vcpus_or_memory(tmp_path: Path) -> None:
    rows: Any = [
        ["Name", "State", "Status", "Provisioned Space", "Used Space", "Host CPU", "Host Mem"],
        ["a", "Powered On", "Normal", "1.5 TB", "512 GB", "120 MHz", "7.9 GB"],
    ]
    assert summarise_inventory(import_csv(tmp_path, rows)) == ("vSphere Client", 1, 0, None, None, 1536, 512)


def test_aria_vm_repeated_per_day_counts_once(tmp_path: Path) -> None:
    header = [
        "Name",
        "Interval Breakdown",
        "VM|CPU|Number of vCPUs|Last",
        "Memory|Total Capacity (GB)|Avg",
        "Virtual Disk|Configured (GB)",
        "Summary|Power State",
    ]
    rows: Any = [
        header,
        *(["a", f"day {day}", 2, 8 * day, 100, "Powered On"] for day in (1, 2)),
        ["b", "day 1", 1, 4, 50, "Off"],
    ]
    assert summarise_inventory(import_csv(tmp_path, rows))[:6] == ("Aria Operations", 1, 1, 3, 16 + 4, 150)


def test_azure_migrate_disks_are_summed_and_machines_deduplicated(tmp_path: Path) -> None:
    rows: Any = [
        [
            "*Server name",
            "*Cores",
            "*Memory (In MB)",
            "*OS name",
            "Number of disks",
            "Disk 1 size (In GB)",
            "Disk 1 read throughput (MB per second)",
            "Disk 2 size (In GB)",
        ],
        ["a", 4, 8192, "Linux", 2, 100, 7, 50],
    ]
    assert summarise_inventory(import_csv(tmp_path, rows)) == ("Azure Migrate", 1, 0, 4, 8, 150, None)
    header = ["Machine Name", "Cores", "Memory (in MB)"]
    sheets: Any = {
        "Properties": [["Tool", "x"]],
        "Discovery_Report": [header, ["a", 4, 8192], ["b", 2, 4096]],
        "Rehost": [[*header, "Storage (in GB)"], ["a", 4, 8192, 100], ["b", 2, 4096, 50]],
    }
    assert summarise_inventory(import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)]))[3:6] == (6, 12, 150)


def test_live_optics_disks_and_hosts_are_read_from_separate_sheets(tmp_path: Path) -> None:
    guests = [
        [
            "VM Name",
            "MOB ID",
            "Power State",
            "Template",
            "Virtual CPU",
            "Provisioned Memory (MiB)",
            "Virtual Disk Size (MiB)",
        ],
        ["a", "vm-1", "poweredOn", False, 2, 4096, 10240],
        ["t", "vm-2", "poweredOff", True, 2, 4096, 10240],
    ]
    disks = [
        ["VM Name", "MOB ID", "Capacity (MiB)", "Used (MiB)"],
        ["a", "vm-1", 10240, 1024],
        ["a", "vm-1", 204800, 1024],
    ]
    hosts = [["Host Name", "CPU Sockets", "CPU Cores", "Memory (KiB)"], ["esx1", 2, 32, 256 * 1024 * 1024]]
    sheets: Any = {"Details": [["Project", "x"]], "ESX Hosts": hosts, "VMs": guests, "VM Disks": disks}
    inventory = import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)])
    assert summarise_inventory(inventory) == ("Live Optics", 1, 0, 2, 4, 10, None)
    assert any("file systems exceed the virtual disks by 200 GiB" in entry.text for entry in inventory.audit)
    assert any("compare the totals with Live Optics" in entry.text for entry in inventory.audit)
    assert inventory.excluded.template == 1
    host_totals = inventory.hosts
    assert (host_totals.count, host_totals.sockets, host_totals.cores, host_totals.memory_bytes) == (
        1,
        2,
        32,
        256 * GIB,
    )


@pytest.mark.parametrize(("used", "disk"), [(8, 10), (150, 210)])
def test_file_systems_replace_a_disk_size_that_cannot_hold_the_data(tmp_path: Path, used: int, disk: int) -> None:
    sizes = ["Provisioned Memory (MiB)", "Virtual Disk Size (MiB)", "Virtual Disk Used (MiB)"]
    guests = [["VM Name", "Virtual CPU", *sizes], ["a", 2, 4096, 10240, used * 1024]]
    disks = [["VM Name", "Capacity (MiB)", "Used (MiB)"], ["a", 10240, 1024], ["a", 204800, 2048]]
    sheets: Any = {"VMs": guests, "VM Disks": disks}
    inventory = import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)])
    assert [guest.disk_bytes for guest in inventory.guests] == [disk * GIB]


def test_nutanix_collector_joins_its_sheets_by_identifier(tmp_path: Path) -> None:
    key_columns = ["VM Name", "MOID"]
    sheets: Any = {
        "vInfo": [[*key_columns, "Power State"], ["a", "1", "On"], ["a", "2", "Off"]],
        "vCPU": [[*key_columns, "vCPUs"], ["a", "2", 4], ["a", "1", 2]],
        "vMemory": [[*key_columns, "Size (MiB)"], ["a", "2", 2048], ["a", "1", 1024]],
    }
    inventory = import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)])
    assert summarise_inventory(inventory) == ("Nutanix Collector", 1, 1, 6, 3, None, None)
    assert [(guest.vcpus, guest.memory_bytes) for guest in inventory.guests] == [(2, GIB), (4, 2 * GIB)]


@pytest.mark.parametrize("wrapped", [False, True])
def test_proxmox_lists_resources_as_json(tmp_path: Path, wrapped: bool) -> None:
    guest = {"node": "n1", "status": "running", "maxcpu": 2, "maxmem": 4 * GIB, "maxdisk": 10 * GIB, "disk": 0}
    rows: Any = [
        {"type": "node", "node": "n1", "status": "online", "maxcpu": 64, "maxmem": 256 * GIB},
        {"type": "qemu", "vmid": 100, "name": "a", **guest},
        {"type": "lxc", "vmid": 101, "name": "b", **guest},
        {"type": "qemu", "vmid": 900, "name": "t", **guest, "template": 1},
        {"type": "storage", "storage": "local", "maxdisk": 1},
    ]
    path = tmp_path / "resources.json"
    path.write_text(json.dumps({"data": rows} if wrapped else rows), encoding="utf-8")
    inventory = import_files([path])
    assert summarise_inventory(inventory) == ("Proxmox VE", 2, 0, 4, 8, 20, None)
    assert [guest.kind for guest in inventory.guests] == ["vm", "container"]
    assert (inventory.hosts.count, inventory.hosts.cores, inventory.hosts.memory_bytes) == (1, None, 256 * GIB)


def test_fixed_width_shell_output_is_split_into_columns(tmp_path: Path) -> None:
    path = tmp_path / "list.txt"
    lines = [
        "root@n1:~# qm list",
        "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       ",
        "       100 dc01                 running    8192             100.00 2101      ",
        "      1010 a-name-that-is-longer-than-it running    65536            500.50 2250      ",
    ]
    path.write_text("\n".join(lines), encoding="utf-8")
    assert summarise_inventory(import_files([path])) == ("Proxmox VE", 2, 0, None, 72, 600.5, None)
    lines = [
        "VMID       Status     Lock         Name                ",
        "100        running                 ct1                 ",
        "101        stopped    backup       ct2                 ",
    ]
    path.write_text("\n".join(lines), encoding="utf-8")
    inventory = import_files([path])
    assert [(guest.name, guest.power) for guest in inventory.guests] == [("ct1", "on"), ("ct2", "off")]


def test_table_is_extracted_from_surrounding_email_text(tmp_path: Path) -> None:
    path = tmp_path / "mail.txt"
    path.write_text(
        "Hello,\n\nour servers:\n\nName  CPU  RAM  Disk\nsql 1  8  64 GB  1,5 TB\nweb  2  512 MB  40 GB\n\nBye, all\n",
        encoding="utf-8",
    )
    inventory = import_files([path])
    assert [(guest.name, guest.vcpus) for guest in inventory.guests] == [("sql 1", 8), ("web", 2)]
    assert inventory.totals.memory_bytes == 64 * GIB + 512 * MIB
