#!/usr/bin/env python3
"""Write the sample RVTools export of a fictitious company: ``python installer/sample_export.py``."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

import xlsxwriter  # type: ignore[import-untyped]

PATH = Path(__file__).resolve().parent.parent / "templates" / "samples" / "sample-rvtools.xlsx"
_CREATED = datetime(2026, 11, 10, 10, 15)  # noqa: DTZ001
_SITE = "Fantasia Works"
_WINDOWS = "Microsoft Windows Server 2022 (64-bit)"
_LINUX = "Debian GNU/Linux 12 (64-bit)"
_MIB_PER_GIB = 1024
_HOSTS = {"Production": ("esx1", "esx2", "esx3", "esx4"), "Test": ("esx5", "esx6")}
_HOST_GIB = {"Production": 384, "Test": 128}
_CPU_PERCENT = {"Production": 27, "Test": 9}

Row = dict[str, object]


class Role(NamedTuple):
    """VMs of one kind; sizes are in GiB."""

    name: str
    number: int
    vcpus: int
    memory: int
    disk: int
    used: int
    system: str = _WINDOWS
    cluster: str = "Production"
    power: str = "poweredOn"
    note: str = ""


_ROLES = (
    Role("dc", 2, 2, 8, 80, 35),
    Role("file", 2, 4, 16, 1500, 1100),
    Role("erp", 3, 8, 32, 200, 110),
    Role("sql", 2, 8, 64, 800, 520, note="SQL Server 2022 Standard"),
    Role("rds", 6, 8, 32, 150, 90),
    Role("app", 16, 4, 12, 120, 55),
    Role("web", 14, 2, 8, 60, 20, _LINUX),
    Role("vcsa", 1, 4, 21, 600, 120, "VMware Photon OS (64-bit)"),
    Role("old", 4, 2, 8, 100, 60, power="poweredOff"),
    Role("lab", 10, 2, 8, 80, 30, _LINUX, "Test"),
)


def _vm_rows() -> Iterator[tuple[str, Row]]:
    for role in _ROLES:
        hosts = _HOSTS[role.cluster]
        for number in range(1, role.number + 1):
            vm: Row = {"VM": f"{role.name}{number:02}", "Powerstate": role.power, "Template": "False"}
            place = {"Datacenter": _SITE, "Cluster": role.cluster, "Host": hosts[number % len(hosts)]}
            disk = role.disk * _MIB_PER_GIB
            used = role.used * _MIB_PER_GIB
            sizes = {"CPUs": role.vcpus, "Memory": role.memory * _MIB_PER_GIB, "Provisioned MiB": disk}
            details = {"In Use MiB": used, "Annotation": role.note, "OS according to the VMware Tools": role.system}
            yield "vInfo", vm | sizes | details | place
            yield "vDisk", vm | {"Disk": "Hard disk 1", "Capacity MiB": disk} | place
            yield "vPartition", vm | {"Disk": "data", "Capacity MiB": disk, "Consumed MiB": used} | place


def _equipment_rows() -> Iterator[tuple[str, Row]]:
    for cluster, hosts in _HOSTS.items():
        for host in hosts:
            place: Row = {"Host": host, "Datacenter": _SITE, "Cluster": cluster}
            processors = {"CPU Model": "Intel(R) Xeon(R) Gold 5218 CPU @ 2.30GHz", "# CPU": 2, "# Cores": 32}
            memory = {"# Memory": _HOST_GIB[cluster] * _MIB_PER_GIB, "Memory usage %": 52}
            model = {"ESX Version": "VMware ESXi 8.0.3", "Model": "PowerEdge R640"}
            yield "vHost", place | processors | {"CPU usage %": _CPU_PERCENT[cluster]} | memory | model
            yield "vHBA", place | {"Device": "vmhba64", "Type": "iSCSI", "Status": "online"}
            yield from (("vNIC", place | {"Network Device": f"vmnic{n}", "Speed": 10_000}) for n in range(4))
    used = sum(role.number * role.used for role in _ROLES) * _MIB_PER_GIB
    every_host = ", ".join(host for hosts in _HOSTS.values() for host in hosts)
    sizes = {"Capacity MiB": 20 * _MIB_PER_GIB**2, "In Use MiB": used}
    yield "vDatastore", {"Name": "san01", "Type": "VMFS", "# VMs": 60, **sizes, "Hosts": every_host}
    cores = {"Cost Unit": "cpuCore", "Total": 192, "Used": 192}
    yield "vLicense", {"Name": "VMware vSphere Foundation", **cores}
    yield "vMetaData", {"RVTools version": "4.7.1.4", "xlsx creation datetime": f"{_CREATED:%Y-%m-%d %H:%M:%S}"}


def main() -> None:
    """Write the workbook."""
    sheets: dict[str, list[Row]] = {}
    for name, row in (*_vm_rows(), *_equipment_rows()):
        sheets.setdefault(name, []).append(row)
    with xlsxwriter.Workbook(PATH) as book:
        book.set_properties({"created": _CREATED})
        for name, rows in sheets.items():
            sheet = book.add_worksheet(name)
            for number, cells in enumerate([list(rows[0]), *(list(row.values()) for row in rows)]):
                sheet.write_row(number, 0, cells)


if __name__ == "__main__":
    main()
