"""One estate gives the same figures in every format, and what an import cannot place or check is named."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.inventory import estate_formats as formats
from tests.support.inventory.reading import notes, read
from tests.support.property_runs import example_count
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.guest_software import is_windows_server
from wizard.model.imported.inventory import Inventory
from wizard.model.values.units import GIB

UNSTATED = {
    "Live Optics, servers": {"off", "shared"},
    "SCVMM": {"used", "shared"},
    "Hyper-V": {"disks", "used", "windows", "shared"},
    "XenServer": {"disks", "used", "windows", "shared"},
    "Proxmox VE, resources": {"disks", "used", "windows", "shared"},
    "Proxmox VE, pvereport": {"used", "shared"},
} | {name: {"shared"} for name in ("PowerCLI", "vSphere Client", "Aria Operations", "Azure Migrate", "govc", "list")}
ESTATE = formats.generate_estate(0)


def true_figures(estate: formats.Estate) -> dict[str, object]:
    return {
        "vcpus": {vm.name: vm.vcpus for vm in estate.vms},
        "memory": {vm.name: vm.memory * GIB for vm in estate.vms},
        "disks": {vm.name: vm.size * GIB for vm in estate.vms},
        "used": {vm.name: vm.used * GIB for vm in estate.vms},
        "windows": [vm.name for vm in estate.vms if vm.os == formats.WINDOWS],
        "off": [vm.name for vm in estate.vms if not vm.is_on],
        "shared": sum(volume.size for volume in estate.volumes) * GIB,
        "count": len(estate.vms),
    }


def imported_figures(inventory: Inventory) -> dict[str, object]:
    guests = inventory.guests
    return {
        "vcpus": {guest.name: guest.vcpus for guest in guests},
        "memory": {guest.name: guest.memory_bytes for guest in guests},
        "disks": {guest.name: guest.disk_bytes or guest.provisioned_bytes for guest in guests},
        "used": {guest.name: guest.data_bytes for guest in guests},
        "windows": [guest.name for guest in guests if is_windows_server(guest.os or "")],
        "off": [guest.name for guest in guests if guest.power == "off"],
        "shared": sum(entry.datastore.capacity for entry in inventory.datastores if entry.datastore.kind == "shared"),
        "count": len(guests),
    }


def import_sheets(folder: Path, sheets: dict[str, formats.Records]) -> Inventory:
    return import_files([formats.write_sheets(folder, sheets)])


@pytest.mark.sweep
@pytest.mark.parametrize("layout", formats.LAYOUTS)
def test_every_format_gives_the_figures_of_the_estate(tmp_path: Path, layout: str) -> None:
    for seed in range(example_count(5)):
        estate = formats.generate_estate(seed)
        inventory = import_files([formats.write_estate(tmp_path, estate, layout)])
        assert layout.startswith(inventory.files[0].format)
        expected = true_figures(estate)
        found = imported_figures(inventory)
        for figure in expected.keys() - UNSTATED.get(layout, set()):
            assert found[figure] == expected[figure], f"{figure}, seed {seed}"


def test_a_volume_group_is_named_with_its_size(tmp_path: Path) -> None:
    sheets = formats.collector_sheets(ESTATE)
    sheets["vDisk"].append({"VM Name": "", "Power State": "", "MOID": "", "Capacity (MiB)": 2 * 1024**2})
    inventory = import_sheets(tmp_path, sheets)
    assert imported_figures(inventory) == true_figures(ESTATE)
    assert "2 TiB of storage belongs to no VM" in notes(inventory, "warning")


def test_sheets_that_disagree_about_disks_are_named(tmp_path: Path) -> None:
    sheets = formats.collector_sheets(ESTATE)
    sheets["vmList"][0]["Capacity (MiB)"] = 1024
    inventory = import_sheets(tmp_path, sheets)
    assert imported_figures(inventory) == true_figures(ESTATE)
    assert "different disk sizes for 1 VM (app0)" in notes(inventory, "warning")


def test_repeated_rows_do_not_add_up_the_iops_of_a_vm(tmp_path: Path) -> None:
    inventory = import_sheets(tmp_path, formats.live_optics_sheets(ESTATE))
    assert {guest.iops for guest in inventory.guests if guest.power == "on"} == {90}


def test_shared_volumes_without_a_known_host_column_raise_a_warning(tmp_path: Path) -> None:
    sheets = formats.live_optics_sheets(ESTATE)
    for row in sheets["Host Devices"]:
        row["Seen by"] = row.pop("Server Name")
    assert "no column names the host" in notes(import_sheets(tmp_path, sheets), "warning")


def test_shared_volumes_that_cannot_be_matched_raise_a_warning(tmp_path: Path) -> None:
    sheets = formats.live_optics_sheets(ESTATE)
    for number, row in enumerate(sheets["Host Devices"]):
        row["Used Capacity (GiB)"] += 2 * number
    assert "different used space" in notes(import_sheets(tmp_path, sheets), "warning")


def test_a_server_without_a_capacity_is_sized_by_its_file_systems(tmp_path: Path) -> None:
    sheets = formats.server_sheets(ESTATE)
    sheets["Servers"][1] |= {"Local Capacity (GiB)": 0, "Used Capacity (GiB)": 0, "Model": "PowerEdge R640"}
    inventory = import_sheets(tmp_path, sheets)
    assert imported_figures(inventory)["disks"] == true_figures(ESTATE)["disks"]
    assert "may be physical are planned as VMs (app1)" in notes(inventory, "warning")


@pytest.mark.parametrize(
    ("headings", "first", "second", "servers", "is_asked"),
    [
        ("Platform,Image", "VMware,Windows Server 2022", "VMware,Debian 12", 1, False),
        ("OS Family,Image", "Windows,Windows Server 2022", "Linux,Debian 12", 1, False),
        ("Host OS", "Windows Server 2022", "Windows Server 2022", 0, False),
        ("Alias", "win2019-01", "win2019-02", 0, False),
        ("Notes", "ERP on Windows Server 2022", "shop", 0, True),
        ("OS,Image", "Windows Server 2022,Debian 12", "Debian 12,Windows Server 2019", 1, True),
    ],
)
def test_operating_systems_are_found_by_their_cells(
    tmp_path: Path, headings: str, first: str, second: str, servers: int, is_asked: bool
) -> None:
    inventory = read(tmp_path, f"Name,vCPU,RAM GB,Disk GB,{headings}\na,2,4,100,{first}\nb,4,8,200,{second}\n")
    assert sum(is_windows_server(guest.os or "") for guest in inventory.guests) == servers
    assert any(question.field == "os" for question in inventory.tables[0].questions) == is_asked
