"""Host load, statistics, IOPS, descriptions and datastores in plain lists and the exports of tools."""

from __future__ import annotations

from fractions import Fraction
from pathlib import Path
from typing import Any

import pytest

from tests.support.inventory import books
from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.typed_sheets import Sheets, audit_text, import_list, import_sheets
from wizard.inventory import read_inventory
from wizard.inventory.pasting import PastedTable
from wizard.inventory.reading.columns.descriptions import MAX_DESCRIPTION_LENGTH
from wizard.model.imported.inventory import Inventory
from wizard.model.inputs.stored_inventory import ImportChoices
from wizard.model.parts.servers import HostLoad
from wizard.model.values.units import GIB
from wizard.persistence.projects import project_text

VINFO = ["VM|Powerstate|CPUs|Memory|Cluster|Host", "a|poweredOn|2|4096|A|esx1", "b|poweredOff|2|4096|B|esx3"]
VHOST = "Host|Cluster|# CPU|# Cores|# Memory|CPU usage %|Memory usage %"
LIVE_OPTICS = {
    "VMs": ["VM Name|MOB ID|Virtual CPU|Provisioned Memory (MiB)|Cluster", "a|vm-1|2|4096|A"],
    "VM Performance": ["VM Name|Average vCPU %|Peak vCPU %|Peak Memory %|Peak IOPS|Average IOPS", "a|8|85|20|390|130"],
    "ESX Hosts": [
        "Host Name|Cluster|CPU Sockets|CPU Cores|Memory (GiB)",
        "esx1.lab|A|2|32|512",
        "192.0.2.2|A|2|32|512",
    ],
    "ESX Performance": [
        "Host|Average CPU %|Peak CPU (GHz)|Peak CPU %|Peak Memory %",
        "ESX1|7|9|20|40",
        "192.0.2.2|7|9|30|50",
    ],
    "Host Devices": [
        "Host|Device Name|Device Type|Capacity (GiB)|Used Capacity (GiB)|VM Count",
        "esx1|Disk 1|Cluster|1000|10|1",
        "esx1|Disk 2|Cluster|1000|10|1",
        "192.0.2.2|Disk 7|Cluster|1000|10|1",
        "192.0.2.2|Disk 8|Cluster|1000|10|1",
        "esx1|Disk 3|Local|500|100|1",
        "192.0.2.2|Disk 3|Local|500|100|1",
        "esx1|Disk 0|Local|100|1|0",
    ],
}


def datastores_in_gib(inventory: Inventory) -> list[tuple[Any, ...]]:
    stores = ((entry.cluster, entry.datastore) for entry in inventory.datastores)
    return [(cluster, store.kind, store.capacity / GIB, store.used and store.used / GIB) for cluster, store in stores]


@pytest.mark.parametrize(
    ("headings", "cells", "iops"),
    [
        ("IOPS", "40.000", 40_000),
        ("IOPS/VM", "120k", 120_000),
        ("Read IOPS|Write IOPS", "10,5|20", 31),
        ("Lese-IOPS|Schreib-IOPS|IOPS gesamt", "10|20|35", 35),
        ("Avg IOPS|Peak IOPS|95% IOPS", "1|3|2", 2),
        ("Avg IOPS|Peak IOPS|95% IOPS", "1|3|", 3),
        ("Peak read IOPS|Average IOPS", "9|5", 5),
        ("Disk read(ops/sec)|Disk write(ops/sec)", "1|2", 3),
        ("Disk 1 read ops (operations per second)|Disk 2 write ops (operations per second)", "1|2", 3),
        ("IOPS limit|MaximumIOPS|Provisioned IOPS|Write IOPS %", "500|500|500|30", None),
        ("IOPS", "0", None),
        ("IOPS|State", "50|off", None),
    ],
)
def test_iops_columns(headings: str, cells: str, iops: int | None) -> None:
    inventory = import_list(headings, cells)
    assert [(guest.iops, guest.disk_bytes) for guest in inventory.guests] == [(iops, 80 * GIB)]
    assert ("no measured IOPS" in audit_text(inventory)) == (iops is None)


def test_mapped_iops_add_up_and_invalid_cells_are_reported() -> None:
    inventory = import_list("R|W", "1|2", "high|", "-5|", iops="R + W")
    assert [guest.iops for guest in inventory.guests] == [3, None, None]
    assert "“R”: not a valid load, treated as unknown; rows 3, 4" in audit_text(inventory)
    assert "IOPS from “R, W”, read as the average" in audit_text(inventory)


def test_iops_of_further_disk_rows_are_added() -> None:
    (guest,) = import_sheets({"VMs": ["Name|vCPU|RAM (GB)|Disk (GB)|IOPS", "a|2|8|80|10", "|||100|20"]}).guests
    assert (guest.disk_bytes, guest.iops) == (180 * GIB, 30)


def test_pasted_rows_add_reads_and_writes_and_name_the_notes_as_unused() -> None:
    lines = [["Name", "vCPU", "Read IOPS", "Write IOPS", "Notes"], ["a", "2", "10", "20", "shop"]]
    rows = PastedTable(lines, {"name": (), "vcpus": (), "iops": ()}).map_rows({})
    assert (rows.cells, rows.ignored_headings) == ((("a", 2, 30),), ("Notes",))


@pytest.mark.parametrize(
    ("headings", "cells", "expected"),
    [
        ("CPU-Auslastung", "12,5 %", (12.5, "average")),
        ("CPU.UsagePct.Avg|CPU max %", "10|60", (60, "peak")),
        ("CPU max %|CPU P95 (%)", "60|40", (40, "p95")),
        ("CPU-Peak Utilization", "0.6", (60, "peak")),
        ("CPU usage", "0.5%", (0.5, "average")),
        ("Peak CPU %", "108", (100, "peak")),
        ("CPU-Auslastung", "2400", (None, None)),
        ("CPU ready %|CPU usage (MHz)|Max CPU", "5|50|4", (None, None)),
    ],
)
def test_cpu_columns(headings: str, cells: str, expected: tuple[Any, ...]) -> None:
    (guest,) = import_list(headings, cells).guests
    assert (guest.cpu_percent, guest.statistic) == expected


@pytest.mark.parametrize(
    ("headings", "cells", "used"),
    [
        ("Active Memory (GB)|Consumed Memory (GB)", "1|6", 6 * GIB),
        ("Active Memory (GB)|Guest Mem %", "1|12", None),
        ("Memory usage %", "50", 4 * GIB),
        ("Memory usage %|Hypervisor", "50|VMware", None),
    ],
)
def test_active_memory_is_not_used_memory(headings: str, cells: str, used: int | None) -> None:
    assert import_list(headings, cells).guests[0].memory_used_bytes == used


def test_ballooning_and_swapping_mark_running_vms() -> None:
    listed = import_list("Ballooned|Swapped (MB)", "0|0", "2|0", "0|100", "0|0")
    assert [guest.is_short_of_memory for guest in listed.guests] == [False, True, True, False]
    exported = import_sheets({"vInfo": VINFO, "vMemory": ["VM|Ballooned", "a|5", "b|5"]})
    assert [(guest.is_short_of_memory, guest.memory_used_bytes) for guest in exported.guests] == [
        (True, None),
        (False, None),
    ]


def test_description_joins_notes_and_mentions_of_sql_server() -> None:
    rows = ("ERP|live|MS SQL-Server 2019", "|shop|MySQL Server", f"{'x ' * 2000}||SQL Server Standard")
    first, second, long = (guest.description for guest in import_list("Rolle|Notes|Other", *rows).guests)
    assert (first, second) == ("ERP\nlive\nMS SQL-Server 2019", "shop")
    assert len(long) <= MAX_DESCRIPTION_LENGTH
    assert long.endswith("SQL Server Standard")
    assert import_list("Rolle|Notes|Other", rows[0], **{"": "Other + Notes"}).guests[0].description == "ERP"


def test_rvtools_workbook_loads_annotations_custom_attributes_and_iops(tmp_path: Path) -> None:
    header = [*books.VINFO_HEADER, "Annotation", "Stack", "Datacenter", "Peak IOPS"]
    row = [*books.guest_row("a"), "ERP", "SQL Server 2022", "Ulm", 900]
    inventory = read_inventory.import_files([books.write_workbook(tmp_path / "export.xlsx", {"vInfo": [header, row]})])
    assert [(guest.description, guest.iops) for guest in inventory.guests] == [("ERP\nSQL Server 2022", 900)]
    assert "does not need" not in audit_text(inventory)
    assert "ERP" not in repr(inventory)


def test_identical_hosts_share_their_mean_load() -> None:
    hosts = ["esx1|A|2|32|4096|10|40", "esx2|A|2|32|4096|0|2", "esx3|B|2|32|4096|30|60", "esx4|C|2|32|4096|0|0"]
    inventory = import_sheets({"vInfo": VINFO, "vHost": [VHOST, *hosts]})
    mean = HostLoad(cpu_percent=Fraction("13.34"), memory_percent=Fraction(34), statistic="snapshot", days=0)
    assert [(server.count, server.load) for server in inventory.servers] == [(4, mean)]
    loads = [located.server.load for located in inventory.located_servers]
    assert [load and load.cpu_percent for load in loads] == [5, 30, None]


def test_plain_host_list_has_a_load() -> None:
    rows = ["Host|Model|Cores|RAM (GB)|CPU peak %|RAM %", "esx1|R740|32|512|40|", "esx2|R740|32|512|50|"]
    (server,) = import_sheets({"Hosts": rows}).servers
    assert (server.count, server.load) == (2, HostLoad(cpu_percent=Fraction(45), statistic="peak"))


def test_rvtools_datastores_by_cluster_and_kind() -> None:
    rows = [
        "Name|Type|Capacity GiB|In Use GiB|# VMs total|Hosts|Accessible",
        "san|VMFS|1000|400|5|esx1.lab, esx2.lab|True",
        "nas|NFS|500|100|1|esx1.lab|True",
        "vsanDatastore|vsan|900||5|esx3, esx4|True",
        "datastore1|VMFS|200|90|1|esx3|True",
        "datastore1|VMFS|200|1|0|esx1|True",
        "gone|NFS|700|0|0|esx1|False",
        "Total||3500|591|||",
    ]
    inventory = import_sheets({"vInfo": VINFO, "vDatastore": rows})
    assert datastores_in_gib(inventory) == [
        ("A", "shared", 1000, 400),
        ("A", "shared", 500, 100),
        ("B", "hyper-converged", 900, None),
        ("B", "local", 200, 90),
    ]
    assert "without VMs, left out: 1; rows 6" in audit_text(inventory)
    assert "no capacity, left out: 1; rows 7" in audit_text(inventory)


@pytest.mark.parametrize(("url", "vcenter", "capacity"), [("", "vc1", 200), ("", "vc2", 300), ("ds:///1/", "vc2", 200)])
def test_merged_exports_count_a_datastore_once_and_prefer_newer_figures(url: str, vcenter: str, capacity: int) -> None:
    def export(month: int, server: str) -> Sheets:
        return {
            "vInfo": VINFO[:2],
            "vHost": [VHOST, f"esx1|A|2|32|4096|{month}0|40"],
            "vDatastore": ["Name|Capacity GiB|# Hosts|URL|VI SDK Server", f"san|{month}00|2|{url}|{server}"],
            "vMetaData": ["xlsx creation datetime", f"2026-0{month}-01"],
        }

    inventory = import_sheets(export(1, "vc1"), export(2, vcenter))
    assert datastores_in_gib(inventory) == [("A", "shared", capacity, None)]
    assert [server.load and server.load.cpu_percent for server in inventory.servers] == [20]


def test_live_optics_gives_peaks_and_datastores() -> None:
    inventory = import_sheets(LIVE_OPTICS)
    (guest,) = inventory.guests
    (server,) = inventory.servers
    assert (guest.cpu_percent, guest.statistic, guest.iops, guest.memory_used_bytes) == (85, "peak", 390, None)
    assert server.load == HostLoad(cpu_percent=Fraction(25), memory_percent=Fraction(45), statistic="peak")
    assert datastores_in_gib(inventory) == [("A", "shared", 2000, 20), ("A", "local", 1000, 200)]
    assert "CPU load of 1 VM, read as the peak\nload of 2 hosts, read as the peak" in audit_text(inventory)
    assert "sheets left out" not in audit_text(inventory)


def test_answers_apply_to_the_other_sheets_of_a_tool() -> None:
    inventory = import_sheets(LIVE_OPTICS, iops="Average IOPS", ignore_sheet="Host Devices", **{"": "Peak vCPU %"})
    assert [(guest.iops, guest.cpu_percent, guest.statistic) for guest in inventory.guests] == [(130, 8, "average")]
    assert inventory.datastores == ()


def test_rows_that_match_several_vms_by_name_are_reported() -> None:
    inventory = import_sheets(LIVE_OPTICS | {"VMs": [*LIVE_OPTICS["VMs"], "a|vm-2|2|4096|A"]})
    assert [guest.iops for guest in inventory.guests] == [None, None]
    assert "cannot be told apart" in audit_text(inventory)


@pytest.mark.parametrize(("hypervisor", "memory_used"), [("VMware ESXi 7.0.3", None), ("AHV", 2 * GIB)])
def test_nutanix_collector(tmp_path: Path, hypervisor: str, memory_used: int | None) -> None:
    sheets = {
        "Metadata": ["Report", "Collector Version|Performance Data Duration", "5.3|30 Days"],
        "vHosts": [
            "Host Name|CPUs|CPU Cores|Memory Size|CPU Usage|Memory Usage|Hypervisor",
            f"h1|2|32|512|17|48|{hypervisor}",
        ],
        "Datastore": ["Datastore Name|Datastore Type|Capacity (MiB)|Consumed (MiB)|Host Count", "ds|VMFS|4096|1024|4"],
        "vInfo": ["VM Name|Power State|MOID|95th Percentile IOPS|Annotation", "a|poweredOn|vm-1|22|ERP"],
        "vCPU": ["VM Name|Power State|MOID|vCPUs|Peak %|95th Percentile % (recommended)", "a|poweredOn|vm-1|2|49|21"],
        "vMemory": ["VM Name|MOID|Size (MiB)|95th Percentile % (recommended)", "a|vm-1|4096|50"],
    }
    cells = {name: [row.split("|") for row in rows] for name, rows in sheets.items()}
    inventory = read_inventory.import_files([books.write_workbook(tmp_path / "collector.xlsx", cells)])
    (guest,) = inventory.guests
    (server,) = inventory.servers
    assert (guest.cpu_percent, guest.statistic, guest.measured_days, guest.iops) == (21, "p95", 30, 22)
    assert (guest.memory_used_bytes, guest.description) == (memory_used, "ERP")
    assert (server.cores, server.memory) == (32, 512 * GIB)
    assert server.load == HostLoad(cpu_percent=Fraction(17), memory_percent=Fraction(48), statistic="average", days=30)
    assert datastores_in_gib(inventory) == [("", "shared", 4, 1)]


def test_the_contract_is_read_without_its_key() -> None:
    rows = [
        "Name|Key|Cost Unit|Total|Used|Expiration Date",
        "vSphere 8 Standard|AAAAA-SECRET|cpuCore|96|72|2027/04/30 00:00:00",
        "vCenter Server 8 Standard|BBBBB-SECRET|server|1|1|2027/01/15 00:00:00",
        "vSphere 7 Enterprise Plus|CCCCC-SECRET|cpuPackage|4|0|Never",
    ]
    inventory = import_sheets({"vInfo": VINFO, "vLicense": rows})
    project = draft_project(inventory, ImportChoices(assumed_disk=GIB))
    costs = project.offer.costs
    assert (costs.vmware_edition, costs.licensed_cores, str(costs.contract_until)) == ("standard", 72, "2027-04-30")
    assert not costs.is_confirmed
    assert "SECRET" not in inventory.model_dump_json() + project_text(project)


def test_live_optics_names_the_platform() -> None:
    assert import_sheets(LIVE_OPTICS).hypervisor == "vmware"


def test_the_adapters_say_how_an_array_is_attached() -> None:
    sheets = {
        "vInfo": VINFO,
        "vHost": [VHOST, "esx1|A|2|32|524288|10|20"],
        "vHBA": ["Host|Type|Status", "esx1|iSCSI|unbound", "esx1|Fibre Channel|online"],
        "vDatastore": ["Name|Type|Capacity GiB|In Use GiB|# VMs total|Hosts", "san|VMFS|1000|400|5|esx1, esx2"],
    }
    assert [one.datastore.access for one in import_sheets(sheets).datastores] == ["fc"]


def test_a_virtual_witness_is_no_server() -> None:
    hosts = [f"{VHOST}|Model", "esx1|A|2|32|524288|10|20|PowerEdge R750", "wit|A|2|2|16384|1|5|VMware Virtual Platform"]
    assert import_sheets({"vInfo": VINFO, "vHost": hosts}).hosts.count == 1


@pytest.mark.parametrize(
    ("capacity", "consumed", "stored", "warns"), [(98, 30, 30, False), (20, 10, 100, False), (6000, 5000, 100, True)]
)
def test_file_systems_give_the_used_space_if_they_cover_the_disks(capacity, consumed, stored, warns) -> None:
    sheets = {
        "vInfo": ["VM|Powerstate|CPUs|Memory|Provisioned GiB|In Use GiB", "a|poweredOn|2|4096|100|100"],
        "vDisk": ["VM|Disk|Capacity GiB", "a|Hard disk 1|100"],
        "vPartition": ["VM|Disk|Capacity GiB|Consumed GiB", f"a|/|{capacity}|{consumed}"],
    }
    inventory = import_sheets(sheets)
    assert inventory.totals.used_bytes == 100 * GIB
    assert draft_project(inventory).workload.groups[0].disk_used == stored * GIB
    assert ("exceed the virtual disks" in audit_text(inventory)) == warns


def test_the_rows_of_an_anonymised_list_are_numbered() -> None:
    inventory = import_sheets({"List": ["vCPU|RAM (GB)|VM Provisioned (GB)", "2|4|50", "2|4|50"]})
    assert (inventory.totals.guests, inventory.totals.vcpus) == (2, 4)
    assert "rows are numbered" in audit_text(inventory)
