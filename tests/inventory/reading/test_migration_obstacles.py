"""Detection of migration obstacles and of guests licensed per core in an RVTools export."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.support.inventory import books
from tests.support.inventory.imported_projects import draft_project
from wizard.inventory.migration_obstacles import collect_obstacles
from wizard.inventory.read_inventory import import_files
from wizard.inventory.reading.os_names import is_legacy_os
from wizard.model.imported.guest_software import is_windows_server
from wizard.model.inputs.workload import Obstacle


def test_each_obstacle_lists_the_affected_guests(tmp_path: Path) -> None:
    systems = {
        "plain": "Microsoft Windows Server 2022 (64-bit)",
        "raw": "Debian GNU/Linux 12 (64-bit)",
        "one": "Microsoft Windows Server 2019 (64-bit)",
        "two": "Microsoft Windows Server 2019 (64-bit)",
        "old": "Microsoft Windows Server 2008 R2 (64-bit)",
        "dongle": "Ubuntu Linux (64-bit)",
        "large": "Debian GNU/Linux 12 (64-bit)",
        "asleep": "Ubuntu Linux (64-bit)",
        "template": "Microsoft Windows Server 2003 (32-bit)",
    }
    info: Any = [[*books.VINFO_HEADER, "OS according to the configuration file"]]
    info += [[*books.guest_row(name), system] for name, system in systems.items()]
    info[8][1] = "suspended"
    info[9][2] = True
    disks: Any = [
        ["VM", "Capacity MiB", "Raw", "Raw Comp. Mode", "Sharing mode", "Path"],
        *([name, 10240, False, "", "sharingNone", f"[a] {name}.vmdk"] for name in ("plain", "old", "dongle", "asleep")),
        ["raw", 10240, True, "physicalMode", "sharingNone", "[a] raw.vmdk"],
        ["one", 10240, False, "", "sharingMultiWriter", "[a] shared.vmdk"],
        ["two", 10240, False, "", "sharingMultiWriter", "[a] shared.vmdk"],
        ["large", 5 * 1024**2, False, "", "sharingNone", "[a] large.vmdk"],
    ]
    sheets: Any = {
        "vInfo": info,
        "vDisk": disks,
        "vSnapshot": [["VM", "Size MiB (total)"], ["plain", 100], ["template", 100]],
        "vUSB": [["VM", "Device Node", "Connected"], ["dongle", "USB 1", True], ["plain", "USB 1", False]],
    }
    workload = draft_project(import_files([books.write_workbook(tmp_path / "export.xlsx", sheets)])).workload
    assert {obstacle.kind: obstacle.guests for obstacle in workload.obstacles} == {
        "raw-mapping": ("raw",),
        "shared-disk": ("one", "two"),
        "snapshot": ("plain",),
        "old-system": ("old",),
        "passed-through": ("dongle",),
        "large-disks": ("large",),
        "suspended": ("asleep",),
    }
    assert sum(group.count for group in workload.groups if group.software) == 4
    names = [group.name for group in workload.groups if group.count > 1]
    assert any(name.endswith("Windows Server") for name in names), names


def test_merged_obstacles_list_each_guest_once() -> None:
    first = [Obstacle(kind="snapshot", guests=("a", "b"))]
    second = [Obstacle(kind="raw-mapping", guests=("c",)), Obstacle(kind="snapshot", guests=("b", "d"))]
    assert [(obstacle.kind, obstacle.guests) for obstacle in collect_obstacles((), (*first, *second))] == [
        ("raw-mapping", ("c",)),
        ("snapshot", ("a", "b", "d")),
    ]


@pytest.mark.parametrize(
    ("system", "licensed", "old"),
    [
        ("Microsoft Windows Server 2016 or later (64-bit)", True, False),
        ("Microsoft Windows Server 2012 (64-bit)", True, False),
        ("Microsoft Windows Server 2003 Standard (32-bit)", True, True),
        ("Windows 2019", True, False),
        ("Microsoft Windows 7 (64-bit)", False, True),
        ("Microsoft Windows 10 (64-bit)", False, False),
        ("Microsoft Windows 11 (64-bit)", False, False),
        ("Red Hat Enterprise Linux 5 (64-bit)", False, True),
        ("Red Hat Enterprise Linux 9 (64-bit)", False, False),
        ("SUSE Linux Enterprise 15 (64-bit)", False, False),
        ("Debian GNU/Linux 12 (64-bit)", False, False),
        ("Ubuntu Linux (64-bit)", False, False),
        ("Ubuntu 22.04.4 LTS", False, False),
        ("VMware Photon OS (64-bit)", False, False),
        ("Other 3.x or later Linux (64-bit)", False, False),
        ("Other 2.4.x Linux (64-bit)", False, True),
    ],
)
def test_os_name_identifies_windows_server_and_legacy_systems(system: str, licensed: bool, old: bool) -> None:
    assert (is_windows_server(system), is_legacy_os(system)) == (licensed, old)
