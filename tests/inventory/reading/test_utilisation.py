"""Import of guest utilisation from exports that include it; expected values are calculated independently."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.inventory import books
from tests.support.inventory.imported_projects import draft_project
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.inventory import Guest, Inventory
from wizard.model.values.units import GIB, MIB


def utilisation_by_guest(inventory: Inventory) -> dict[str, tuple[Any, Any, Any]]:
    """Map each guest name to its CPU percentage, used memory in MiB and measurement days."""

    def guest_utilisation(guest: Guest) -> tuple[Any, Any, Any]:
        assert (guest.statistic is None) == (guest.cpu_percent is None)
        memory = guest.memory_used_bytes
        cpu_percent = guest.cpu_percent
        return None if cpu_percent is None else float(cpu_percent), memory and memory / MIB, guest.measured_days

    return {guest.name: guest_utilisation(guest) for guest in inventory.guests}


def test_rvtools_utilisation_is_a_point_in_time_sample(tmp_path: Path) -> None:
    off = books.guest_row("off")
    off[1] = "poweredOff"
    sheets: Any = {
        "vInfo": [books.VINFO_HEADER, books.guest_row("busy"), books.guest_row("idle"), off, books.guest_row("unseen")],
        "vCPU": [
            ["VM", "CPUs", "Max", "Overall"],
            ["busy", 2, 5000, 1250],
            ["idle", 2, 5000, 0],
            ["off", 2, 5000, 0],
            ["unseen", 2, 0, 0],
        ],
        "vMemory": [
            ["VM", "Size MiB", "Consumed", "Swapped", "Ballooned"],
            ["busy", 4096, 1000, 20, 4],
            ["idle", 4096, 5000, 0, 0],
            ["off", 4096, 0, 0, 0],
            ["unseen", 4096, 0, 0, 0],
        ],
    }
    inventory = import_files([books.write_workbook(tmp_path / "export.xlsx", sheets)])
    unmeasured = (None, None, None)
    assert utilisation_by_guest(inventory) == {
        "busy": (25, 1024, 0),
        "idle": (None, 4096, 0),
        "off": unmeasured,
        "unseen": unmeasured,
    }
    total = inventory.totals.measured
    assert total is not None
    # A quarter of two vCPUs; the totals include only measured guests.
    assert (total.vcpus_busy, total.vcpus, total.memory_used_bytes, total.memory_bytes) == (
        0.5,
        2,
        5 * GIB,
        8 * GIB,
    )
    usage = {
        group.members: group.measured and group.measured.memory for group in draft_project(inventory).workload.groups
    }
    assert usage == {("busy",): GIB, ("idle",): 4 * GIB, ("off",): None, ("unseen",): None}


@pytest.mark.slow
def test_azure_provides_percentages_and_the_measurement_period(tmp_path: Path) -> None:
    machines: Any = [
        ["Machine", "Cores", "Memory(MB)", "Storage(GB)", "CPU usage(%)", "Memory usage(%)"],
        ["web", 4, 8192, 100, 12.5, 50],
        ["db", 8, 65536, 500, "30,25", 75],
    ]
    settings: Any = [["Property", "Value"], ["Performance history", "1 week"], ["Percentile utilization", "95th"]]
    path = books.write_workbook(
        tmp_path / "azure.xlsx", {"Assessment_Properties": settings, "All_Assessed_Machines": machines}
    )
    inventory = import_files([path])
    assert utilisation_by_guest(inventory) == {"web": (12.5, None, 7), "db": (30.25, None, 7)}
    assert {guest.statistic for guest in inventory.guests} == {"p95"}
    chosen = import_files([path], overrides={"memory_use": "Memory usage(%)"})
    assert utilisation_by_guest(chosen)["web"] == (12.5, 4096, 7)


def test_live_optics_utilisation_is_read_from_the_performance_sheet(tmp_path: Path) -> None:
    sheets: Any = {
        "Details": [["Project", "Sample"], ["Duration", "5 days"]],
        "VMs": [
            ["VM Name", "MOB ID", "Power State", "Virtual CPU", "Provisioned Memory (MiB)", "Consumed Memory (MiB)"],
            ["web", "vm-1", "poweredOn", 4, 8192, 3000],
            ["web", "vm-2", "poweredOff", 4, 8192, 0],
        ],
        "VM Performance": [
            ["VM Name", "MOB ID", "Peak vCPU %", "Average vCPU %"],
            ["web", "vm-1", 80, 7.5],
            ["web", "vm-2", 0, 0],
        ],
    }
    inventory = import_files([books.write_workbook(tmp_path / "optics.xlsx", sheets)])
    utilisation = [(guest.cpu_percent, guest.memory_used_bytes, guest.measured_days) for guest in inventory.guests]
    assert utilisation == [(80, 3000 * MIB, 5), (None, None, None)]


def test_azure_csv_and_nutanix_percentages_are_imported(tmp_path: Path) -> None:
    azure: Any = [
        [
            "*Server name",
            "*Cores",
            "*Memory (In MB)",
            "CPU utilization percentage",
            "Memory utilization percentage",
            "Hypervisor",
        ],
        ["web", 4, 8192, 25, 50, "Hyper-V"],
        ["new", 4, 8192, "", ""],
    ]
    path = tmp_path / "azure.csv"
    path.write_text(books.csv_text(azure), encoding="utf-8")
    assert utilisation_by_guest(import_files([path])) == {"web": (25, 4096, None), "new": (None, None, None)}
    percentile_heading = "95th Percentile % (recommended)"
    sheets: Any = {
        "vInfo": [["VM Name", "Power State", "MOID"], ["web", "poweredOn", "vm-1"]],
        "vCPU": [["VM Name", "vCPUs", percentile_heading, "MOID"], ["web", 4, 12.5, "vm-1"]],
        "vMemory": [["VM Name", "Size (MiB)", percentile_heading, "MOID"], ["web", 8192, 75, "vm-1"]],
    }
    nutanix = import_files([books.write_workbook(tmp_path / "collector.xlsx", sheets)])
    assert utilisation_by_guest(nutanix) == {"web": (12.5, None, None)}


def test_proxmox_provides_current_utilisation_of_running_guests(tmp_path: Path) -> None:
    guests = [
        {"id": "qemu/1", "type": "qemu", "vmid": 1, "name": "on", "status": "running", "cpu": 0.125, "maxcpu": 4},
        {"id": "qemu/2", "type": "qemu", "vmid": 2, "name": "off", "status": "stopped", "cpu": 0, "maxcpu": 4},
    ]
    path = tmp_path / "resources.json"
    path.write_text(json.dumps([{**guest, "maxmem": 8 * GIB, "mem": 2 * GIB} for guest in guests]), encoding="utf-8")
    assert utilisation_by_guest(import_files([path])) == {"on": (12.5, 2048, 0), "off": (None, None, None)}
