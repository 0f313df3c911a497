"""Inventory hosts become existing servers, grouped when identical and without names or addresses."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from tests.support.inventory import books
from tests.support.inventory.imported_projects import draft_project
from wizard.inventory.importing import merge_existing_servers
from wizard.inventory.read_inventory import import_files
from wizard.model.inputs.project import Existing
from wizard.model.parts.servers import Server
from wizard.model.values.units import GIB


def test_identical_hosts_are_grouped(tmp_path: Path) -> None:
    hosts: Any = [
        ["Host", "# CPU", "# Cores", "# Memory", "CPU Model", "HT Active", "Model", "Serial number"],
        # A host reports slightly less than its installed memory: 256 GiB is 262,144 MiB.
        ["esx1", 2, 32, 262109, "Xeon Gold 6226R", True, "PowerEdge R640", "A1"],
        ["esx2", 2, 32, 262108, "Xeon Gold 6226R", True, "PowerEdge R640", "A2"],
        ["esx3", 1, 16, 131072, "EPYC 7302P", False, "PowerEdge R6515", "A3"],
        ["gone", 0, 0, 0, "", "", "", ""],
    ]
    path = books.write_workbook(
        tmp_path / "export.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("a")], "vHost": hosts}
    )
    inventory = import_files([path])
    servers = draft_project(inventory).existing.servers
    assert [
        (server.name, server.count, server.cpu, server.sockets, server.cores, server.threads, server.memory)
        for server in servers
    ] == [
        ("PowerEdge R640", 2, "Xeon Gold 6226R", 2, 32, 64, 256 * GIB),
        ("PowerEdge R6515", 1, "EPYC 7302P", 1, 16, 16, 128 * GIB),
    ]
    assert inventory.hosts.count == 4


def test_import_sets_the_hypervisor_only_for_its_own_hosts(tmp_path: Path) -> None:
    hosts: Any = [["Host", "# CPU", "# Cores", "# Memory"], ["esx1", 2, 32, 262109]]
    sheets = {"vInfo": [books.VINFO_HEADER, books.guest_row("a")], "vHost": hosts}
    inventory = import_files([books.write_workbook(tmp_path / "export.xlsx", sheets)])
    assert draft_project(inventory).existing.hypervisor == "vmware"
    running = Existing(servers=(Server(count=3, cores=8, memory=64 * GIB),), hypervisor="proxmox")
    guests_only = inventory.model_copy(update={"servers": ()})
    assert merge_existing_servers(running, guests_only, append=False).hypervisor == "proxmox"
    assert merge_existing_servers(running, inventory, append=False).hypervisor == "vmware"


def test_host_without_core_count_is_not_imported_as_a_server(tmp_path: Path) -> None:
    hosts: Any = [["Host", "CPU Model"], ["esx1", "Xeon Gold 6226R"]]
    path = books.write_workbook(
        tmp_path / "export.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("a")], "vHost": hosts}
    )
    assert draft_project(import_files([path])).existing.servers == ()


def test_connected_ports_are_assigned_to_their_host(tmp_path: Path) -> None:
    hosts: Any = [["Host", "# CPU", "# Cores", "# Memory"], ["esx1", 2, 32, 262109], ["esx2", 99, 32, 262109]]
    ports: Any = [["Host", "Network Device", "Speed"]]
    ports += [["ESX1", f"vmnic{index}", speed] for index, speed in enumerate((1000, 25000, 0, 25000))]
    path = books.write_workbook(
        tmp_path / "a.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("a")], "vHost": hosts, "vNIC": ports}
    )
    assert [[(port.count, port.gbps) for port in server.ports] for server in import_files([path]).servers] == [
        [(2, 25), (1, 1)],
        [],
    ]


def test_live_optics_provides_threads_ports_and_only_local_drives(tmp_path: Path) -> None:
    disks = [("t10.NVMe_1", "PM1733"), ("t10.NVMe_2", "PM1733"), ("naa.6006", "LUN"), ("Local DELL Disk", "PERC H730")]
    sheets: Any = {
        "VMs": [["VM Name", "Virtual CPU"], ["a", 2]],
        "ESX Hosts": [
            ["Host Name", "CPU Sockets", "CPU Cores", "CPU Threads", "Memory (KiB)"],
            ["e", 2, 32, 64, 1 << 28],
        ],
        "Host Network Adapters": [["Host", "PNIC Name", "PNIC Speed (Mb/sec)"], ["e", "vmnic0", 10000]],
        "Host Disks": [
            ["Host", "Disk Name", "Disk Model", "Disk Capacity (MiB)", "SSD"],
            *(["e", *disk, 1024000, True] for disk in disks),
        ],
    }
    (server,) = import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)]).servers
    assert (server.threads, server.ports[0].gbps) == (64, 10)
    assert [(drive.count, drive.size, drive.kind) for drive in server.drives] == [(2, 1000 * GIB, "flash")]
