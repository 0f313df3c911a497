"""Generate an estate, and write it as each tool would export it. Sizes are in GiB."""

from __future__ import annotations

import json
import random
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from tests.support.inventory import books
from wizard.model.values.units import GIB

HOSTS = ("esx1", "esx2", "esx3")
WINDOWS = "Microsoft Windows Server 2022 (64-bit)"
_SYSTEMS = (WINDOWS, "Ubuntu Linux (64-bit)", "Debian GNU/Linux 12 (64-bit)")
_OS_HEADINGS = ("Guest VM OS", "OS_Guest", "OS Version (agent)", "system", "OS / image")
Records = list[dict[str, Any]]


class Disk(NamedTuple):
    size: int
    used: int
    mounts: int = 1
    """How often its file system is listed; 0 for a raw disk."""


@dataclass(frozen=True)
class Vm:
    number: int
    sockets: int
    cores: int
    memory: int
    disks: tuple[Disk, ...]
    os: str
    is_on: bool
    rows: int
    """How often the sheets about its CPU and memory list it."""

    @property
    def name(self) -> str:
        return f"app{self.number}"

    @property
    def vcpus(self) -> int:
        return self.sockets * self.cores

    @property
    def size(self) -> int:
        return sum(disk.size for disk in self.disks)

    @property
    def used(self) -> int:
        return sum(disk.used for disk in self.disks)

    @property
    def power(self) -> str:
        return "poweredOn" if self.is_on else "poweredOff"

    @property
    def host(self) -> str:
        return HOSTS[self.number % len(HOSTS)]

    def mounts(self) -> Iterator[tuple[int, Disk]]:
        """Yield each mount with the number of its disk. A VM that is off reports none."""
        for number, disk in enumerate(self.disks if self.is_on else ()):
            yield from [(number, disk)] * disk.mounts


@dataclass(frozen=True)
class Estate:
    vms: tuple[Vm, ...]
    volumes: tuple[Disk, ...]
    os_heading: str
    """What a hand-kept list calls the operating system."""


def generate_estate(seed: int, count: int = 12) -> Estate:
    """Return an estate with a raw disk, repeated mounts and rows, a Windows server and a VM that is off."""
    chance = random.Random(seed)
    vms = []
    for number in range(count):
        sizes = chance.sample(range(40, 900, 20), chance.randint(1, 3))
        disks = [Disk(size, chance.randint(1, size)) for size in sizes]
        if number % 7 == 0:
            disks.append(Disk(4096, chance.randint(1, 4096), mounts=0))
        if number % 7 == 1:
            disks[0] = disks[0]._replace(mounts=chance.randint(2, 4))
        vm = Vm(
            number=number,
            sockets=chance.choice((1, 2, 4)),
            cores=chance.choice((1, 2, 4)),
            memory=chance.choice((2, 4, 8, 24, 64)),
            disks=tuple(disks),
            os=chance.choice(_SYSTEMS) if number else WINDOWS,
            is_on=number % 6 != 5,
            rows=2 if number % 5 == 2 else 1,
        )
        vms.append(vm)
    volume_count = chance.randint(2, 4)
    used = sum(vm.used for vm in vms) // volume_count + 1
    volumes = [Disk(2 * used + 1024 * chance.randint(0, 1), used + chance.randint(0, 1)) for _ in range(volume_count)]
    return Estate(tuple(vms), tuple(volumes), _OS_HEADINGS[seed % len(_OS_HEADINGS)])


def _rows(records: Records) -> books.Rows:
    return [list(records[0]), *(list(record.values()) for record in records)]


def write_sheets(folder: Path, sheets: Mapping[str, Records]) -> Path:
    return books.write_workbook(folder / "export.xlsx", {name: _rows(records) for name, records in sheets.items()})


def _write_text(path: Path, text: str) -> Path:
    path.write_text(text, encoding="utf-8")
    return path


def _write_csv(folder: Path, records: Records) -> Path:
    return _write_text(folder / "export.csv", books.csv_text(_rows(records), newline="\n"))


def rvtools_sheets(estate: Estate) -> dict[str, Records]:
    def key(vm: Vm) -> dict[str, Any]:
        return {"VM": vm.name, "Powerstate": vm.power, "Template": False, "VM ID": f"vm-{vm.number}"}

    return {
        "vInfo": [
            key(vm)
            | {"CPUs": vm.vcpus, "Memory": vm.memory * 1024, "Total disk capacity MiB": vm.size * 1024}
            | {"Provisioned MiB": vm.size * 1024, "In Use MiB": vm.used * 1024, "Cluster": "Prod", "Host": vm.host}
            | {"OS according to the configuration file": vm.os}
            for vm in estate.vms
        ],
        "vCPU": [key(vm) | {"CPUs": vm.vcpus, "Max": 2000 * vm.vcpus, "Overall": 400} for vm in estate.vms],
        "vMemory": [key(vm) | {"Size MiB": vm.memory * 1024, "Consumed": vm.memory * 900} for vm in estate.vms],
        "vDisk": [
            key(vm) | {"Capacity MiB": disk.size * 1024, "Path": f"[ds0] {vm.name}/{number}.vmdk"}
            for vm in estate.vms
            for number, disk in enumerate(vm.disks)
        ],
        "vPartition": [
            key(vm) | {"Disk Key": 2000 + number, "Capacity MiB": disk.size * 1024, "Consumed MiB": disk.used * 1024}
            for vm in estate.vms
            for number, disk in vm.mounts()
        ],
        "vHost": [{"Host": host, "Cluster": "Prod", "# CPU": 2, "# Cores": 32, "# Memory": 524288} for host in HOSTS],
        "vDatastore": [
            {"Name": f"ds{number}", "Type": "VMFS", "Capacity MiB": volume.size * 1024}
            | {"In Use MiB": volume.used * 1024, "Hosts": ", ".join(HOSTS)}
            for number, volume in enumerate(estate.volumes)
        ],
    }


def _live_optics_vm(vm: Vm) -> dict[str, Any]:
    return {
        "IsRunning": str(vm.is_on).upper(),
        "Virtual CPU": vm.vcpus,
        "Virtual Disk Size (MiB)": vm.size * 1024,
        "Virtual Disk Used (MiB)": vm.used * 1024,
        "Cluster": "Prod",
    }


def _live_optics_volumes(estate: Estate) -> Records:
    """Return a row for each host and shared volume; each host has its own numbers."""
    return [
        {"Server Name": host, "Device Name": f"Disk {number + offset}"}
        | {"Capacity (GiB)": volume.size, "Used Capacity (GiB)": volume.used}
        for offset, host in enumerate(HOSTS)
        for number, volume in enumerate(estate.volumes)
    ]


_LIVE_OPTICS_HOST = {"Cluster": "Prod", "CPU Sockets": 2, "CPU Cores": 32, "Memory (KiB)": 512 * 1024**2}


def live_optics_sheets(estate: Estate) -> dict[str, Records]:
    def key(vm: Vm) -> dict[str, Any]:
        return {"MOB ID": f"vm-{vm.number}", "VM Name": vm.name}

    return {
        "ESX Hosts": [{"Host Name": host} | _LIVE_OPTICS_HOST for host in HOSTS],
        "Host Devices": [row | {"Device Type": "Cluster"} for row in _live_optics_volumes(estate)],
        "VMs": [
            key(vm)
            | _live_optics_vm(vm)
            | {"Power State": vm.power, "VM OS": vm.os, "Provisioned Memory (MiB)": vm.memory * 1024, "Host": vm.host}
            for vm in estate.vms
        ],
        "VM Performance": [key(vm) | {"Peak vCPU %": 40, "Peak IOPS": 90} for vm in estate.vms for _ in range(vm.rows)],
        "VM Disks": [
            key(vm) | {"Capacity (MiB)": disk.size * 1024, "Used (MiB)": disk.used * 1024}
            for vm in estate.vms
            for _, disk in vm.mounts()
        ],
    }


def hypervisor_sheets(estate: Estate) -> dict[str, Records]:
    host = _LIVE_OPTICS_HOST | {"Peak CPU Percentage": 40, "Local Capacity (GiB)": 440, "Guest VM Count": 4}
    return {
        "Hypervisors": [{"Server Name": name} | host for name in HOSTS],
        "Cluster Disks": _live_optics_volumes(estate),
        "VMs": [
            {"Guest VM Name": vm.name, "Power State": "", "Guest VM OS": vm.os, "Hypervisor": vm.host}
            | {"Provisioned Memory (Bytes)": vm.memory * GIB}
            | _live_optics_vm(vm)
            for vm in estate.vms
        ],
    }


def server_sheets(estate: Estate) -> dict[str, Records]:
    return {
        "Servers": [
            {"Server Name": vm.name, "OS": vm.os, "Model": "Virtual Machine", "CPU Sockets": vm.sockets}
            | {"CPU Cores": vm.vcpus, "Peak CPU Percentage": 40, "Memory (KiB)": vm.memory * 1024**2}
            | {"Local Capacity (GiB)": vm.size, "Used Capacity (GiB)": vm.used}
            for vm in estate.vms
        ],
        "Server Disks": [
            {"Server Name": vm.name, "Device Name": f"Disk {number}"}
            | {"Capacity (GiB)": disk.size, "Used Capacity (GiB)": disk.used}
            for vm in estate.vms
            for number, disk in vm.mounts()
        ],
    }


def collector_sheets(estate: Estate) -> dict[str, Records]:
    def key(vm: Vm) -> dict[str, Any]:
        return {"VM Name": vm.name, "Power State": vm.power, "MOID": f"vm-{vm.number}"}

    repeated = [vm for vm in estate.vms for _ in range(vm.rows)]
    return {
        "vHosts": [
            {"Host Name": host, "Cluster Name": "Prod", "CPUs": 2, "CPU Cores": 32, "Memory Size": 512}
            for host in HOSTS
        ],
        "vInfo": [key(vm) | {"Cluster Name": "Prod", "Host Name": vm.host} for vm in estate.vms],
        "vCPU": [key(vm) | {"vCPUs": vm.vcpus, "Peak %": 40} for vm in repeated],
        "vMemory": [key(vm) | {"Size (MiB)": vm.memory * 1024} for vm in repeated],
        "vDisk": [key(vm) | {"Capacity (MiB)": disk.size * 1024} for vm in estate.vms for disk in vm.disks],
        "vPartition": [
            key(vm) | {"Path": f"/{number}", "Capacity (MiB)": disk.size * 1024, "Consumed (MiB)": disk.used * 1024}
            for vm in estate.vms
            for number, disk in vm.mounts()
        ],
        "Datastore": [
            {"Datastore Name": f"ds{number}", "Datastore Type": "VMFS", "Capacity (MiB)": volume.size * 1024}
            | {"Consumed (MiB)": volume.used * 1024, "Host Names": ",".join(HOSTS)}
            for number, volume in enumerate(estate.volumes)
        ],
        "vmList": [
            {"VM Name": vm.name, "Power State": vm.power, "vCPUs": vm.vcpus, "Memory (MiB)": vm.memory * 1024}
            | {"Capacity (MiB)": vm.size * 1024, "Consumed (MiB)": vm.used * 1024, "Guest OS": vm.os}
            for vm in estate.vms
        ],
    }


WORKBOOKS: Mapping[str, Callable[[Estate], dict[str, Records]]] = {
    "RVTools": rvtools_sheets,
    "Live Optics, VMware": live_optics_sheets,
    "Live Optics, hypervisors": hypervisor_sheets,
    "Live Optics, servers": server_sheets,
    "Nutanix Collector": collector_sheets,
}
_CSV_ROWS: Mapping[str, Callable[[Vm], dict[str, Any]]] = {
    "PowerCLI": lambda vm: (
        {"Name": vm.name, "PowerState": vm.power, "NumCpu": vm.vcpus, "MemoryGB": vm.memory}
        | {"ProvisionedSpaceGB": vm.size, "UsedSpaceGB": vm.used, "Guest": f"{vm.name}:{vm.os}"}
    ),
    "vSphere Client": lambda vm: (
        {"Name": vm.name, "State": vm.power, "Provisioned Space": f"{vm.size} GB", "Used Space": f"{vm.used} GB"}
        | {"CPUs": vm.vcpus, "Memory Size": f"{vm.memory} GB", "Guest OS": vm.os}
    ),
    "Aria Operations": lambda vm: (
        {"Name": vm.name, "CPU|Number of vCPUs": vm.vcpus, "Memory|Total Capacity (GB)": vm.memory}
        | {"Virtual Disk|Configured (GB)": vm.size, "Disk Space|Used Space (GB)": vm.used}
        | {"Summary|Power State": vm.power, "Summary|Guest OS": vm.os}
    ),
    "Azure Migrate": lambda vm: (
        {"Server name": vm.name, "Cores": vm.vcpus, "Memory (in MB)": vm.memory * 1024, "OS name": vm.os}
        | {"Storage allocated (GB)": vm.size, "Storage in use (GB)": vm.used, "Power Status": vm.power}
    ),
    "SCVMM": lambda vm: (
        {"Name": vm.name, "CPUCount": vm.vcpus, "Memory": vm.memory * 1024, "TotalSize": vm.size * GIB}
        | {"Status": "Running" if vm.is_on else "PowerOff", "OperatingSystem": vm.os}
    ),
    "Hyper-V": lambda vm: (
        {"VMName": vm.name, "ProcessorCount": vm.vcpus, "MemoryStartup": vm.memory * GIB}
        | {"State": "Running" if vm.is_on else "Off"}
    ),
}


def _write_list(folder: Path, estate: Estate) -> Path:
    records = [
        {"VM Name": vm.name, "Total Number of vCPUs": vm.vcpus, "Number of CPUs": vm.sockets}
        | {"Number of Cores per vCPU": vm.cores, "RAM GB": vm.memory, "Disk GB": vm.size, "Used GB": vm.used}
        | {"Status": vm.power, "Host OS": "Windows Server 2019", "Target OS": WINDOWS, estate.os_heading: vm.os}
        for vm in estate.vms
    ]
    return _write_csv(folder, records)


def _write_govc(folder: Path, estate: Estate) -> Path:
    blocks = [
        f"Name: {vm.name}\n  Guest name: {vm.os}\n  Memory: {vm.memory * 1024}MB\n  CPU: {vm.vcpus} vCPU(s)\n"
        f"  Power state: {vm.power}\n  Boot time: <nil>\n  Storage committed: {vm.used}.0GB\n"
        f"  Storage uncommitted: {vm.size - vm.used}.0GB\n"
        for vm in estate.vms
    ]
    return _write_text(folder / "export.txt", "".join(blocks))


def _write_xenserver(folder: Path, estate: Estate) -> Path:
    blocks = [
        f"uuid ( RO): id-{vm.number}\n  name-label ( RW): {vm.name}\n  VCPUs-max ( RW): {vm.vcpus}\n"
        f"  power-state ( RO): {'running' if vm.is_on else 'halted'}\n  memory-static-max ( RW): {vm.memory * GIB}\n"
        for vm in estate.vms
    ]
    return _write_text(folder / "export.txt", "\n\n".join(blocks))


def _proxmox_status(vm: Vm) -> str:
    return "running" if vm.is_on else "stopped"


def _write_resources(folder: Path, estate: Estate) -> Path:
    records = [
        {"type": "qemu", "vmid": 100 + vm.number, "name": vm.name, "status": _proxmox_status(vm), "node": vm.host}
        | {"maxcpu": vm.vcpus, "maxmem": vm.memory * GIB, "maxdisk": vm.disks[0].size * GIB}
        for vm in estate.vms
    ]
    return _write_text(folder / "export.json", json.dumps(records))


def _write_pvereport(folder: Path, estate: Estate) -> Path:
    lines = ["==== general system info ====", "", "# hostname", "pve1", "", "# qm list"]
    lines.append("      VMID NAME       STATUS     MEM(MB)    BOOTDISK(GB) PID")
    for vm in estate.vms:
        figures = f"{vm.memory * 1024:<10} {vm.disks[0].size:>9}.00"
        lines.append(f"{100 + vm.number:>10} {vm.name:<10} {_proxmox_status(vm):<10} {figures} 0")
    for vm in estate.vms:
        lines += ["", f"# cat /etc/pve/qemu-server/{100 + vm.number}.conf", f"memory: {vm.memory * 1024}"]
        lines += [f"sockets: {vm.sockets}", f"cores: {vm.cores}", f"ostype: {'win11' if vm.os == WINDOWS else 'l26'}"]
        lines += [f"scsi{number}: vms:disk-{number},size={disk.size}G" for number, disk in enumerate(vm.disks)]
    return _write_text(folder / "export.txt", "\n".join(lines) + "\n\n# pct list\n")


_OTHER_WRITERS: Mapping[str, Callable[[Path, Estate], Path]] = {
    "list": _write_list,
    "govc": _write_govc,
    "XenServer": _write_xenserver,
    "Proxmox VE, resources": _write_resources,
    "Proxmox VE, pvereport": _write_pvereport,
}
LAYOUTS = (*WORKBOOKS, *_CSV_ROWS, *_OTHER_WRITERS)
"""Each starts with the name of its format."""


def write_estate(folder: Path, estate: Estate, layout: str) -> Path:
    if layout in WORKBOOKS:
        return write_sheets(folder, WORKBOOKS[layout](estate))
    if layout in _CSV_ROWS:
        return _write_csv(folder, list(map(_CSV_ROWS[layout], estate.vms)))
    return _OTHER_WRITERS[layout](folder, estate)
