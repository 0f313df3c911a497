"""The location, networks, firmware, system and obstacles of imported VMs, and the outputs of shell commands."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.support.inventory import books
from tests.support.inventory.reading import TOTALS, notes, read, totals
from wizard.inventory.read_inventory import import_files
from wizard.inventory.reading.os_names import is_legacy_os
from wizard.inventory.sniffing import sniff_kind
from wizard.model.imported.guest_software import is_windows_server
from wizard.model.values.faults import FileFault
from wizard.model.values.units import GIB

QM_AND_PCT = """# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 db                   running    32768             40.00 2101

# pct list
VMID       Status     Lock         Name
200        stopped                 web
"""
REPORT = f"""
==== general system info ====

# hostname
pve1

# pveversion --verbose
proxmox-ve: 9.1.0 (running kernel: 6.17.2-1-pve)
pve-manager: 9.1.4 (running version: 9.1.4/0123456789abcdef)

# lscpu
CPU(s):                 64
On-line CPU(s) list:    0-63
Model name:             Example Processor 16-Core
BIOS Model name:        Example Processor 16-Core  Unknown CPU @ 3.0GHz
Core(s) per socket:     16
Socket(s):              2
NUMA node0 CPU(s):      0-31

# pvesh get /cluster/resources --type node --output-format=yaml
---
- id: node/pve1
  level: ''
  maxcpu: 64
  maxmem: 270000000000
  node: pve1
  status: online
  type: node

==== info about virtual guests ====

{QM_AND_PCT}
# cat /etc/pve/qemu-server/100.conf
#a comment
bios: ovmf
cores: 3
efidisk0: local:vm-100-disk-2,size=4M
ide2: local:iso/a.iso,media=cdrom,size=600M
memory: 32768
net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20
scsi0: local:vm-100-disk-0,size=40G
scsi1: local:vm-100-disk-1,size=500G
sockets: 2

[before-update]
cores: 1
scsi2: local:vm-100-disk-3,size=900G

# cat /etc/pve/lxc/200.conf
cores: 2
memory: 4096
rootfs: local:subvol-200-disk-0,size=60G
"""


@pytest.mark.parametrize(
    ("text", "details"),
    [
        (
            "Name;CPU;RAM GB;Standort;Cluster;Netzwerk;Firmware\nweb;2;4;Ulm;A;LAN, DMZ 192.0.2.0/24, 192.0.2.7;EFI\n",
            ("Ulm", "A", ("LAN", "DMZ"), "uefi"),
        ),
        (
            f"Name,ProcessorCount,MemoryStartup,Generation,SwitchName\nweb,2,{GIB},1,LAN\n",
            (None, None, ("LAN",), "bios"),
        ),
        ("VM Name,Virtual CPU,Datacenter,Cluster\nweb,2,Ulm,A\n", ("Ulm", "A", (), None)),
        ("Server name,Cores,Memory (In MB),Boot type\nweb,2,4096,UEFI\n", (None, None, (), "uefi")),
        (
            "VM,Powerstate,CPUs,Memory,Network #1,Network #2,Firmware,Datacenter,Resource pool\n"
            "web,poweredOn,2,4096,LAN,DMZ,bios,Ulm,/Ulm/192.0.2.9/Resources\n",
            ("Ulm", None, ("LAN", "DMZ"), "bios"),
        ),
    ],
)
def test_location_networks_and_firmware_are_read(tmp_path: Path, text: str, details: tuple[Any, ...]) -> None:
    (guest,) = read(tmp_path, text).guests
    assert (guest.site, guest.cluster, guest.networks, guest.firmware) == details


def test_rvtools_shows_obstacles_networks_and_the_location_of_hosts(tmp_path: Path) -> None:
    sheets: dict[str, books.Rows] = {
        "vInfo": [
            [*books.VINFO_HEADER, "FT State", "EFI Secure boot", "Host", "Datacenter", "Cluster"],
            [*books.guest_row("a"), "running", True, "esx1.example", "Ulm", "A"],
            [*books.guest_row("b"), "notConfigured", False, "esx2.example", "Kiel", "A"],
        ],
        "vDisk": [
            ["VM", "Capacity MiB", "Path", "Disk Mode"],
            ["a", 100, "[Fast] a/a.vmdk", "independent_persistent"],
            ["b", 100, "[Fast 2] b/b.vmdk", "persistent"],
        ],
        "vDatastore": [["Name", "Type"], ["Fast", "vsan"], ["Fast 2", "VMFS"]],
        "vNetwork": [["VM", "Network", "Mac Address"], ["a", "LAN", "00:50:56:00:00:01"], ["a", "DMZ", ""]],
        "vHost": [
            ["Host", "# Cores", "# Memory", "ESX Version"],
            ["esx1", 16, 65536, "VMware ESXi 6.0.0 build-1"],
            ["esx2", 16, 65536, "VMware ESXi 8.0.3 build-2"],
        ],
        "vCD": [["VM"], ["a"]],
    }
    inventory = import_files([books.write_workbook(tmp_path / "a.xlsx", sheets)])
    first, second = inventory.guests
    assert set(first.obstacles) == {"fault-tolerance", "independent-disk", "secure-boot", "untested-host", "vsan"}
    assert (first.networks, second.networks, second.obstacles) == (("LAN", "DMZ"), (), ())
    assert [hosts.location for hosts in inventory.located_servers] == [("Ulm", "A"), ("Kiel", "A")]
    assert [server.count for server in inventory.servers] == [2]
    assert "sizing does not need: vCD" in notes(inventory, "info")


def test_powercli_system_does_not_contain_the_vm_name(tmp_path: Path) -> None:
    assert read(tmp_path, "Name,NumCpu,MemoryGB,Guest\nweb,2,4,web:Debian 12\n").guests[0].os == "Debian 12"


def test_dynamic_memory_without_a_limit_is_sized_as_assigned(tmp_path: Path) -> None:
    header = "Name,ProcessorCount,MemoryStartup,MemoryAssigned,MemoryMaximum,DynamicMemoryEnabled"
    inventory = read(tmp_path, f"{header}\non,2,{GIB},{8 * GIB},{1024 * GIB},True\noff,2,{GIB},0,{1024 * GIB},True\n")
    assert [guest.memory_bytes for guest in inventory.guests] == [8 * GIB, GIB]


def test_used_memory_without_a_size_is_not_reported_as_a_measurement(tmp_path: Path) -> None:
    assert read(tmp_path, "Name;CPU;Used Memory (GB)\nweb;2;3\n").totals.measured is None


def test_vm_and_container_lists_in_one_text_are_both_read(tmp_path: Path) -> None:
    inventory = read(tmp_path, QM_AND_PCT)
    assert [(guest.name, guest.kind, guest.power) for guest in inventory.guests] == [
        ("db", "vm", "on"),
        ("web", "container", "off"),
    ]
    assert notes(inventory, "warning") == "only the first disk of each VM is listed: add the others"


def test_pvereport_gives_the_cores_and_all_disks(tmp_path: Path) -> None:
    inventory = read(tmp_path, REPORT)
    assert (totals(inventory), notes(inventory, "warning")) == (TOTALS, "")
    guest = inventory.guests[0]
    assert (guest.host, guest.firmware, guest.networks) == ("pve1", "uefi", ("vmbr0.20",))
    assert sniff_kind(tmp_path / "list.txt") == "inventory"


def report_of_two_nodes(node: str) -> str:
    """Return the report of one of two nodes; the second has no guests."""
    second = "- id: node/pve2\n  maxcpu: 64\n  maxmem: 270000000000\n  node: pve2\n  status: online\n  type: node\n"
    text = REPORT.replace("  type: node\n", f"  type: node\n{second}").replace("\npve1\n", f"\n{node}.example\n")
    return text if node == "pve1" else f"{text.partition(QM_AND_PCT)[0]}# qm list\n\n# pct list\n"


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_pvereport_gives_the_hardware_and_names_the_missing_reports(tmp_path: Path, newline: str) -> None:
    path = tmp_path / "report.txt"
    path.write_bytes(report_of_two_nodes("pve1").replace("\n", newline).encode())
    inventory = import_files([path])
    (server,) = inventory.servers
    assert (server.count, server.cpu, server.sockets, server.cores) == (2, "Example Processor 16-Core", 2, 32)
    assert (server.memory, inventory.cluster.statuses[0].version) == (256 * GIB, (9, 1, 4))
    assert "are missing (pve2)" in notes(inventory, "warning")


def test_pvereports_of_all_nodes_are_complete(tmp_path: Path) -> None:
    inventory = read(tmp_path, {"a.txt": report_of_two_nodes("pve1"), "b.txt": report_of_two_nodes("pve2")})
    assert (totals(inventory), notes(inventory, "warning"), inventory.hosts.count) == (TOTALS, "", 2)


def test_incomplete_pvereport_says_what_it_lacks(tmp_path: Path) -> None:
    assert "only the VMs of pve1" in notes(read(tmp_path, REPORT.replace("# pvesh", "# other")), "warning")
    with pytest.raises(FileFault, match="ends before its list of VMs"):
        read(tmp_path, REPORT.partition("==== info")[0])


@pytest.mark.parametrize("with_resources", [True, False])
def test_govc_provisioned_space_is_committed_plus_uncommitted(tmp_path: Path, with_resources: bool) -> None:
    general = (
        "Name:  {0}\n  Path:  /Europe/Ulm/vm/apps/{0}\n  Guest name:  Debian GNU/Linux 12 (64-bit)\n  Memory:  4096MB\n"
        "  CPU:  2 vCPU(s)\n  Power state:  poweredOn\n  Boot time:  <nil>\n  Host:  <unavailable>\n"
    )
    resources = "  Storage uncommitted:  {1}\n  Storage committed:  {2}\n  Storage unshared:  {2}\n  Storage:  ds1\n"
    block = general + resources * with_resources
    inventory = read(tmp_path, block.format("web", "0B", "60.0GB") + block.format("db", "1.5TB", "512.0MB"))
    sizes = [(guest.provisioned_bytes, guest.used_bytes) for guest in inventory.guests]
    assert sizes == ([(60 * GIB, 60 * GIB), (1536.5 * GIB, GIB / 2)] if with_resources else [(None, None)] * 2)
    guest = inventory.guests[0]
    assert (guest.vcpus, guest.os, guest.site, guest.host) == (2, "Debian GNU/Linux 12 (64-bit)", "Ulm", None)


@pytest.mark.parametrize(
    ("headings", "cells", "system"),
    [
        ("OS;Version", "Windows;Server 2019", "Windows Server 2019"),
        ("OS Version;Owner;OS Name", "2022;IT;Windows Server", "Windows Server 2022"),
        ("Betriebssystem;Edition;Version", "Windows (64-bit);Server;2016", "Windows (64-bit) Server 2016"),
        ("OS Type;OS Version", "Windows;Windows Server 2019", "Windows Server 2019"),
        ("OS Version", "Debian 12", "Debian 12"),
        ("OS;Version", "Windows Server 2019;7", "Windows Server 2019"),
        ("OS;Application;Version", "Debian;ERP;4", "Debian"),
        ("OS;Version", "Debian;n/a", "Debian"),
    ],
)
def test_operating_system_in_several_columns(tmp_path: Path, headings: str, cells: str, system: str) -> None:
    assert read(tmp_path, f"Name;vCPU;RAM GB;Disk GB;{headings}\nweb;2;4;60;{cells}\n").guests[0].os == system


def test_printed_resources_include_nodes_and_storage(tmp_path: Path) -> None:
    lines = [
        "| type | cpu | disk | maxcpu | maxdisk | maxmem | mem | name | node | storage | content | vmid |",
        "| qemu | 5.00% | 0.00 B | 2 | 60.00 GiB | 4.00 GiB | 1.00 GiB | web | n1 | | | 100 |",
        "| lxc | 1.00% | 9.00 GiB | 6 | 540.00 GiB | 32.00 GiB | 2.00 GiB | db | n1 | | | 101 |",
        "| node | 3.00% | 8.00 GiB | 32 | 90.00 GiB | 125.60 GiB | 9.00 GiB | | n1 | | | |",
        "| storage | | 1.00 TiB | | 2.00 TiB | | | | n1 | local | images | |",
    ]
    inventory = read(tmp_path, "\n".join(lines))
    assert (totals(inventory), [guest.cpu_percent for guest in inventory.guests]) == (TOTALS, [5, 1])
    assert [(server.threads, server.memory) for server in inventory.servers] == [(32, 128 * GIB)]
    assert ([store.used for store in inventory.cluster.stores], inventory.located_servers) == ([1024 * GIB], ())


def test_xe_list_is_read_without_the_control_domain(tmp_path: Path) -> None:
    text = "".join(
        f"name-label ( RW)           : {name}\n   power-state ( RO): halted\n   memory-static-max ( RW): {4 * GIB}\n"
        "   VCPUs-max ( RW): 2\n\n\n"
        for name in ("web", "Control domain on host: x1")
    )
    assert [(guest.name, guest.power, guest.vcpus, guest.memory_bytes) for guest in read(tmp_path, text).guests] == [
        ("web", "off", 2, 4 * GIB)
    ]


@pytest.mark.parametrize(
    ("systems", "is_server", "is_old"),
    [
        (
            "Win Server 2022|W2K16|w2k12r2|WS 2025|Server 2019 DC|Win2016|WinSrv2019|windows9Server64Guest|2012 R2",
            True,
            False,
        ),
        ("W2K3|W2K8R2|Win2008R2|Server 2003|Windows Server 2008 R2 (64-bit)|winNetStandardGuest", True, True),
        (
            "Windows 10|Win11|Windows 10 Enterprise 2019 LTSC|windows9_64Guest|Ubuntu Server 22.04|SQL Server 2019",
            False,
            False,
        ),
        (
            "Debian 11.3|RHEL 8.4|Red Hat Enterprise Linux 7.5 (64-bit)|CentOS 7.4|SUSE Linux 15.10|Ubuntu 24.04.5",
            False,
            False,
        ),
        ("Debian GNU/Linux 5.0|RHEL 5.11|rhel5_64Guest|CentOS 5|SLES 10 SP4|Ubuntu 6.06|Win XP|Windows 7", False, True),
    ],
)
def test_system_names_are_classified(systems: str, is_server: bool, is_old: bool) -> None:
    names = systems.split("|")
    assert {name: (is_windows_server(name), is_legacy_os(name)) for name in names} == dict.fromkeys(
        names, (is_server, is_old)
    )
