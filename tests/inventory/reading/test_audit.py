"""Each audit entry appears, with its count and rows, for a file that triggers it and not for a similar one.

Every file has a baseline guest, disk and host in row 2; the data under test is in row 3.
"""

from __future__ import annotations

import ast
import inspect
import re
from fnmatch import fnmatchcase
from typing import Any

import pytest

from tests.support.inventory.exports import GUEST, HOST, Rows, build_export, build_sheet, merge_exports
from tests.support.sentences import uncovered_templates
from wizard.inventory.formats import rvtools
from wizard.inventory.formats.rvtools import checks, hosts, rows, storage
from wizard.inventory.reading import merging
from wizard.model.imported.inventory import Inventory
from wizard.model.values.units import GIB
from wizard.tables.files.tables import ImportSource, build_table


def build_vinfo_only_export(guests: Rows) -> merging.InventoryPart:
    return rvtools.read_source(ImportSource("only", {"vinfo": build_sheet("vinfo", guests)}, (), "only"))


def import_with_guest(name: str = "other", **cells: Any) -> Inventory:
    """Import an export with a second guest; ``_`` in a keyword stands for a space in the heading."""
    return merge_exports(build_export(vinfo=[{**GUEST, "VM": name, **keywords_to_headings(cells)}]))


def import_with_disk(**cells: Any) -> Inventory:
    return merge_exports(
        build_export(
            vinfo=[{**GUEST, "VM": "other"}, {**GUEST, "VM": "model", "Template": True}],
            vdisk=[{"VM": "other", "Capacity MiB": 1024, "Path": "[one] o.vmdk"} | keywords_to_headings(cells)],
        )
    )


def import_with_host(**cells: Any) -> Inventory:
    return merge_exports(build_export(vhost=[{**HOST, "Host": "esx2", **keywords_to_headings(cells)}]))


def keywords_to_headings(cells: dict[str, Any]) -> dict[str, Any]:
    return {heading.replace("_", " "): value for heading, value in cells.items()}


def import_with_sheet(name: str, *rows: dict[str, Any]) -> Inventory:
    return merge_exports(build_export(**{name: list(rows)}))


def guest_without_storage(**cells: Any) -> dict[str, Any]:
    return {**GUEST, "VM": "bare", "Provisioned MiB": "", "In Use MiB": "", **keywords_to_headings(cells)}


def import_two_exports(first: dict[str, Any], second: dict[str, Any], *created: str) -> Inventory:
    dates = created or ("", "")
    return merge_exports(build_export("one", dates[0], vinfo=[first]), build_export("two", dates[1], vinfo=[second]))


IDENTITY = {"VM": "a", "VM UUID": "u1", "VI SDK UUID": "v1"}
TOTAL_CAPACITY = {"Total disk capacity MiB": 102400}

AUDIT_CASES: list[tuple[str, str, Any, Any]] = [
    (
        "info",
        "datastores read: 1 GiB, counting shared ones once",
        lambda: merge_exports(build_export(vdatastore=[{"Type": "VMFS", "Capacity MiB": 1024, "# Hosts": 2}])),
        lambda: merge_exports(
            build_export(vdatastore=[{"Type": "VMFS", "Capacity MiB": 1024, "# Hosts": 1, "# VMs": 0}])
        ),
    ),
    (
        "info",
        "“Speed” is left out: processors are compared by model and cores, not by clock speed",
        lambda: import_with_host(Speed=2100),
        import_with_host,
    ),
    (
        "warning",
        "hosts without a measured load: 1; the mean of identical hosts applies, if there are any",
        lambda: import_with_host(**{"CPU usage %": 20}),
        import_with_host,
    ),
    # --- excluded rows
    (
        "info",
        "excluded: templates (1); rows 3",
        lambda: import_with_guest(Template=True),
        lambda: import_with_guest(Template=False),
    ),
    (
        "info",
        "excluded: Site Recovery Manager placeholders (1); the VM is counted at its own site; rows 3",
        lambda: import_with_guest(SRM_Placeholder=True),
        lambda: import_with_guest(SRM_Placeholder=False),
    ),
    (
        "info",
        "excluded: vCLS VMs (1); VMware cluster services are not migrated; rows 3",
        lambda: import_with_guest("vCLS-12"),
        lambda: import_with_guest("vclsmart"),
    ),
    (
        "info",
        "excluded: Fault Tolerance secondary VMs (1); the primary VMs are counted; rows 3",
        lambda: import_with_guest(FT_Role=2),
        lambda: import_with_guest(FT_Role=1),
    ),
    ("warning", "skipped: rows without a name (1); rows 3", lambda: import_with_guest(""), import_with_guest),
    (
        "warning",
        "skipped: duplicate rows (1); rows 4",
        lambda: merge_exports(build_export(vinfo=[{**GUEST, **IDENTITY}, {**GUEST, **IDENTITY}])),
        lambda: merge_exports(build_export(vinfo=[{**GUEST, **IDENTITY}, {**GUEST, **IDENTITY, "VM UUID": "u2"}])),
    ),
    # --- suspicious guest values
    (
        "warning",
        "VMs with an unknown power state: 1; rows 3",
        lambda: import_with_guest(Powerstate=""),
        lambda: import_with_guest(Powerstate="dozing"),
    ),
    (
        "warning",
        "VMs with an unknown power state, sized as running: 1 (?); rows 3",
        lambda: import_with_guest(Powerstate="?"),
        lambda: import_with_guest(Powerstate="poweredOff"),
    ),
    (
        "warning",
        "suspended VMs: 1; resume and shut them down before migration; rows 3",
        lambda: import_with_guest(Powerstate="suspended"),
        lambda: import_with_guest(Powerstate="poweredOff"),
    ),
    ("info", "powered-off VMs: 1; rows 3", lambda: import_with_guest(Powerstate="poweredOff"), import_with_guest),
    (
        "warning",
        "VMs with an unknown number of vCPUs: 1; rows 3",
        lambda: import_with_guest(CPUs=""),
        import_with_guest,
    ),
    (
        "warning",
        "VMs with an unknown amount of memory: 1; rows 3",
        lambda: import_with_guest(Memory=""),
        import_with_guest,
    ),
    (
        "warning",
        "VMs reporting more than 100 TiB: 1; their disk sizes are used instead where known; rows 3",
        lambda: import_with_guest(Provisioned_MiB=100 * 1024**2 + 1),
        lambda: import_with_guest(Provisioned_MiB=100 * 1024**2),
    ),
    (
        "warning",
        "VMs using more than their provisioned space: 1; rows 3",
        lambda: import_with_guest(In_Use_MiB=51201),
        lambda: import_with_guest(In_Use_MiB=51200),
    ),
    (
        "warning",
        "VMs reporting no storage (empty or zero): 1; treated as unknown, not as zero; rows 3",
        lambda: import_with_guest(Provisioned_MiB=0, In_Use_MiB=0),
        lambda: import_with_guest(Provisioned_MiB=0, In_Use_MiB=1),
    ),
    # The median of two values is their mean: 511.5 and 512 MiB
    (
        "warning",
        "half of the VMs have less than 512 MiB of memory: is the column in GiB? It was read as MiB",
        lambda: merge_exports(build_export(vinfo=[{**GUEST, "VM": n, "Memory": 511} for n in "ab"])),
        lambda: merge_exports(build_export(vinfo=[{**GUEST, "VM": n, "Memory": 512} for n in "ab"])),
    ),
    (
        "warning",
        "“CPUs”: not a number, treated as unknown; rows 3",
        lambda: import_with_guest(CPUs="many"),
        lambda: import_with_guest(CPUs="4"),
    ),
    *(
        (
            "warning",
            f"“{name}”: invalid value (zero, negative or far too large), treated as unknown; rows 3",
            lambda name=name, invalid=invalid: import_with_guest(**{name: invalid}),
            lambda name=name, valid=valid: import_with_guest(**{name: valid}),
        )
        for name, invalid, valid in (
            ("CPUs", 0, 1),
            ("CPUs", 4097, 4096),
            ("CPUs", 1.5, 1),
            ("Memory", 0, 1024),
            ("Provisioned MiB", -1, 0),
            ("In Use MiB", 2**40 + 1, 2**40),
        )
    ),
    (
        "warning",
        "“Template”: neither true nor false, read as false; rows 3",
        lambda: import_with_guest(Template="maybe"),
        lambda: import_with_guest(Template="no"),
    ),
    (
        "warning",
        "VMs with a duplicate UUID, all counted: 2; rows 3, 4",
        lambda: merge_exports(build_export(vinfo=[{**GUEST, **IDENTITY}, {**GUEST, **IDENTITY, "VM": "b"}])),
        lambda: merge_exports(
            build_export(vinfo=[{**GUEST, **IDENTITY}, {**GUEST, **IDENTITY, "VM": "b", "VI SDK UUID": "v2"}])
        ),
    ),
    # --- disks
    (
        "warning",
        "rows referring to a disk already counted: 1 (1 GiB); a shared disk is counted once; rows 3",
        lambda: import_with_disk(Path="[one] plain.vmdk", Sharing_mode="sharingMultiWriter"),
        import_with_disk,
    ),
    (
        "warning",
        "disks with the same path as another VM’s disk, but not shared: 1; all are counted; rows 3",
        lambda: import_with_disk(Path="[one] plain.vmdk", Sharing_mode="sharingNone"),
        lambda: import_with_disk(Path="[one] plain.vmdk", Sharing_mode="sharingMultiWriter"),
    ),
    (
        "warning",
        "raw device mappings in physical mode (array LUNs): 1 (1 GiB); they are counted, so decide whether to migrate "
        "them; rows 3",
        lambda: import_with_disk(Raw=True, Raw_Comp_Mode="physicalMode"),
        lambda: import_with_disk(Raw=True, Raw_Comp_Mode="virtualMode"),
    ),
    (
        "info",
        "raw device mappings in virtual mode: 1 (1 GiB); they are counted as disks; rows 3",
        lambda: import_with_disk(Raw=True, Raw_Comp_Mode="virtualMode"),
        lambda: import_with_disk(Raw=False, Raw_Comp_Mode="virtualMode"),
    ),
    (
        "info",
        "independent disks: 1 (1 GiB); snapshots exclude them, so check how they are backed up; rows 3",
        lambda: import_with_disk(Disk_Mode="independent_persistent"),
        lambda: import_with_disk(Disk_Mode="persistent"),
    ),
    (
        "info",
        "disks in excluded rows: 1 (1 GiB); templates must also be migrated; rows 3",
        lambda: import_with_disk(VM="model"),
        import_with_disk,
    ),
    (
        "warning",
        "disks without a readable capacity, not counted: 1; rows 3",
        lambda: import_with_disk(Capacity_MiB="large"),
        lambda: import_with_disk(Capacity_MiB=0),
    ),
    (
        "warning",
        "rows matching no VM or several VMs in vInfo, not counted: 1 (1 GiB); rows 3",
        lambda: import_with_disk(VM="nobody"),
        import_with_disk,
    ),
    (
        "info",
        "duplicate file system rows, not counted: 1; rows 3",
        lambda: import_with_sheet(
            "vpartition", *({"VM": "plain", "Disk Key": 2000, "Capacity MiB": 1024} for _ in "12")
        ),
        lambda: import_with_sheet(
            "vpartition", *({"VM": "plain", "Disk Key": key, "Capacity MiB": 1024} for key in (2000, 2001))
        ),
    ),
    (
        "info",
        "VMs without disk data in vInfo: 1; the vDisk rows are added up",
        merge_exports,
        lambda: merge_exports(build_export(baseline={"Total disk capacity MiB": 20480})),
    ),
    (
        "info",
        "VMs without disk data: 1; the file systems in vPartition are used instead, which gives a minimum",
        lambda: merge_exports(
            build_export(vinfo=[guest_without_storage()], vpartition=[{"VM": "bare", "Capacity MiB": 1024}])
        ),
        lambda: merge_exports(
            build_export(
                vinfo=[guest_without_storage(Provisioned_MiB=1)], vpartition=[{"VM": "bare", "Capacity MiB": 1024}]
            )
        ),
    ),
    (
        "info",
        "VMs without a value for used space: 1; the file system usage in vPartition (2 GiB) is used instead",
        lambda: merge_exports(
            build_export(vinfo=[guest_without_storage()], vpartition=[{"VM": "bare", "Consumed MiB": 2048}])
        ),
        lambda: merge_exports(
            build_export(vinfo=[guest_without_storage(In_Use_MiB=1)], vpartition=[{"VM": "bare", "Consumed MiB": 2048}])
        ),
    ),
    # 1 % of 100 GiB is 1 GiB
    (
        "warning",
        "the disks add up to 102 GiB but vInfo reports 100 GiB; vInfo is used",
        lambda: merge_exports(
            build_export(
                vinfo=[{**GUEST, "VM": "b", **TOTAL_CAPACITY}], vdisk=[{"VM": "b", "Capacity MiB": 102 * 1024}]
            )
        ),
        lambda: merge_exports(
            build_export(
                vinfo=[{**GUEST, "VM": "b", **TOTAL_CAPACITY}], vdisk=[{"VM": "b", "Capacity MiB": 101 * 1024}]
            )
        ),
    ),
    # 5 % of 20 GiB is 1 GiB
    (
        "warning",
        "snapshots occupy 2 GiB; no space is planned for them: remove them before migration",
        lambda: import_with_sheet("vsnapshot", {"VM": "plain", "Size MiB (total)": 2048}),
        lambda: import_with_sheet("vsnapshot", {"VM": "plain", "Size MiB (total)": 1024}),
    ),
    (
        "warning",
        "vSAN datastores found: Provisioned and In Use include vSAN’s replicas",
        lambda: import_with_sheet("vdatastore", {"Name": "a", "Type": "VMFS"}, {"Name": "b", "Type": "vsan"}),
        lambda: import_with_sheet("vdatastore", {"Name": "a", "Type": "VMFS"}),
    ),
    (
        "warning",
        "the VMs report 20 GiB in use, but the datastores contain 19 GiB: linked clones share a base disk",
        lambda: import_with_sheet("vdatastore", {"Name": "a", "In Use MiB": 19 * 1024}),
        lambda: import_with_sheet("vdatastore", {"Name": "a", "In Use MiB": 20 * 1024}),
    ),
    # --- hosts
    (
        "info",
        "hosts in maintenance mode, counted: 1; rows 3",
        lambda: import_with_host(in_Maintenance_Mode=True),
        lambda: import_with_host(in_Maintenance_Mode=False),
    ),
    (
        "warning",
        "hosts whose core count does not match the total for their sockets: 1; the reported core count is used; rows 3",
        lambda: import_with_host(**{"# Cores": 31}),
        import_with_host,
    ),
    (
        "warning",
        "hosts reporting memory in bytes: 1; the values were converted; rows 3",
        lambda: import_with_host(**{"# Memory": 2**27}),
        lambda: import_with_host(**{"# Memory": 2**27 - 1}),
    ),
    (
        "warning",
        "VMs on hosts not listed in vHost, counted: 1; rows 3",
        lambda: import_with_guest(Host="esx9"),
        lambda: import_with_guest(Host="esx1.example.net"),
    ),
    (
        "warning",
        "hosts that do not report their memory: 1 of 2; the total covers only the others",
        lambda: import_with_host(**{"# Memory": ""}),
        import_with_host,
    ),
    ("info", "hosts listed more than once, counted once: 1", lambda: import_with_host(Host="ESX1"), import_with_host),
    # --- other sheets
    (
        "warning",
        "a comparison with vMemory shows that memory is in GiB; the values were converted",
        lambda: import_with_sheet("vmemory", {"VM": "plain", "Size MiB": 4096 * 1024}),
        lambda: merge_exports(
            build_export(
                vinfo=[{**GUEST, "VM": "b"}],
                vmemory=[{"VM": "plain", "Size MiB": 4096 * 1024}, {"VM": "b", "Size MiB": 4096}],
            )
        ),
    ),
    # 1 % of 4096 is 40.96
    (
        "warning",
        "the sheet differs from vInfo by more than 1 %; vInfo is used",
        lambda: import_with_sheet("vmemory", {"VM": "plain", "Size MiB": 4137}),
        lambda: import_with_sheet("vmemory", {"VM": "plain", "Size MiB": 4136}),
    ),
    (
        "info",
        "VMs without vCPUs in vInfo, taken from vCPU: 1; rows 3",
        lambda: merge_exports(build_export(vinfo=[{**GUEST, "VM": "b", "CPUs": ""}], vcpu=[{"VM": "b", "CPUs": 4}])),
        lambda: merge_exports(build_export(vinfo=[{**GUEST, "VM": "b"}], vcpu=[{"VM": "b", "CPUs": 2}])),
    ),
    (
        "info",
        "the export has no rows in vDisk, vHost",
        lambda: merge_exports(build_vinfo_only_export([GUEST])),
        merge_exports,
    ),
    (
        "warning",
        "the sheet has headings but no VMs",
        lambda: merge_exports(
            rvtools.read_source(ImportSource("x", {"vinfo": build_table("vinfo", [(1, list(GUEST))])}, (), "x"))
        ),
        merge_exports,
    ),
    (
        "info",
        "In Use MB: RVTools writes MB but means MiB",
        lambda: merge_exports(build_vinfo_only_export([{"VM": "a", "In Use MB": 1}])),
        merge_exports,
    ),
    (
        "warning",
        "Memory GB: read in the unit given in the heading",
        lambda: merge_exports(build_vinfo_only_export([{"VM": "a", "Memory GB": 8}])),
        lambda: merge_exports(build_vinfo_only_export([{"VM": "a", "Memory MiB": 8192}])),
    ),
    (
        "info",
        "skipped: totals below the rows; they match; rows 3",
        lambda: import_with_guest("Summe", Powerstate="", Template=""),
        lambda: import_with_guest("Summe"),
    ),
    (
        "warning",
        "“CPUs”: the total below the list does not match the rows; the rows are used; rows 3",
        lambda: import_with_guest("Summe", Powerstate="", Template="", CPUs=3),
        lambda: import_with_guest("Summe", Powerstate="", Template="", CPUs=2),
    ),
    # --- several files
    (
        "info",
        "has the same content as one and is counted once",
        lambda: merge_exports(build_export(), build_export()),
        lambda: merge_exports(build_export(), build_export("two")),
    ),
    (
        "warning",
        "VMs also found in an earlier file, counted once: 1 (from the newer export if both are dated, otherwise from "
        "the first file); rows 3",
        lambda: import_two_exports({**GUEST, **IDENTITY}, {**GUEST, **IDENTITY, "VM": "renamed"}),
        lambda: import_two_exports({**GUEST, **IDENTITY}, {**GUEST, **IDENTITY, "VM": "copied", "VI SDK UUID": "v2"}),
    ),
    (
        "warning",
        "VMs missing from the newer export, still counted: 1 (a)",
        lambda: import_two_exports(
            {**GUEST, **IDENTITY}, {**GUEST, **IDENTITY, "VM": "b", "VM UUID": "u2"}, "2026-01-01", "2026-02-01"
        ),
        lambda: import_two_exports(
            {**GUEST, **IDENTITY},
            {**GUEST, **IDENTITY, "VM": "b", "VM UUID": "u2", "VI SDK UUID": "v2"},
            "2026-01-01",
            "2026-02-01",
        ),
    ),
    (
        "warning",
        "names shared by several VMs, all counted: 1 (plain)",
        lambda: import_with_guest("plain"),
        import_with_guest,
    ),
    (
        "info",
        "sheets and columns that sizing does not need: NICs, vcd",
        lambda: merge_exports(build_export(baseline={"NICs": 2}, vcd=[{"VM": "plain"}])),
        merge_exports,
    ),
]


def audit_entries(inventory: Inventory) -> list[tuple[str, str]]:
    return [(entry.level, entry.text) for entry in inventory.audit]


@pytest.mark.parametrize(
    ("level", "sentence", "concerned", "other"), AUDIT_CASES, ids=[case[1][:50] for case in AUDIT_CASES]
)
def test_audit_entry_appears_only_when_its_condition_holds(level, sentence, concerned, other) -> None:
    entries = audit_entries(concerned())
    assert sum(entry_level == level and fnmatchcase(text, sentence) for entry_level, text in entries) == 1, entries
    pattern = re.sub(r"\d+", "*", sentence)
    assert not [text for _, text in audit_entries(other()) if fnmatchcase(text, pattern)]


@pytest.mark.slow
def test_every_audit_message_has_a_test_case() -> None:
    texts: list[str] = []
    for module in (merging, rvtools, checks, hosts, rows, storage):
        tree = ast.parse(inspect.getsource(module))
        ignored_ids = {id(node.value) for node in ast.walk(tree) if isinstance(node, ast.Expr)}
        ignored_ids |= {id(part) for node in ast.walk(tree) if isinstance(node, ast.Raise) for part in ast.walk(node)}
        constants = (node for node in ast.walk(tree) if isinstance(node, ast.Constant) and id(node) not in ignored_ids)
        texts += [node.value for node in constants if isinstance(node.value, str) and node.value.count(" ") > 2]
    tested_with_measurements = ("virtual hosts without VMs", "file systems exceed")
    texts = [text for text in texts if not text.startswith(tested_with_measurements)]
    assert uncovered_templates(texts, [sentence for _, sentence, *_ in AUDIT_CASES]) == []


def test_unit_mismatch_in_one_guest_does_not_convert_the_column() -> None:
    """One of two guests has 1024 times the memory in vMemory, which does not prove the column's unit."""
    inventory = merge_exports(
        build_export(
            vinfo=[{**GUEST, "VM": "b"}],
            vmemory=[{"VM": "plain", "Size MiB": 4096 * 1024}, {"VM": "b", "Size MiB": 4096}],
        )
    )
    assert [guest.memory_bytes for guest in inventory.guests] == [4 * GIB, 4 * GIB]


def test_renamed_guest_counts_once_with_values_from_newer_export() -> None:
    old = {**GUEST, **IDENTITY}
    new = {**GUEST, **IDENTITY, "VM": "renamed", "CPUs": 8}
    for created, expected in (
        (("2026-01-01", "2026-02-01"), ("renamed", 8)),
        (("2026-02-01", "2026-01-01"), ("a", 2)),
        (("", "2026-01-01"), ("a", 2)),
        (("2026-01-01", "2026-01-01"), ("a", 2)),
    ):
        inventory = import_two_exports(old, new, *created)
        assert [(guest.name, guest.vcpus) for guest in inventory.guests if guest.name != "plain"] == [expected]


def test_host_without_socket_count_keeps_its_reported_cores() -> None:
    inventory = import_with_host(**{"# CPU": "", "# Cores": 24})
    assert inventory.hosts.cores == 32 + 24
    assert not [text for _, text in audit_entries(inventory) if "core count does not match" in text]


@pytest.mark.parametrize(("other", "guests"), [({}, 1), ({"VM ID": "vm-8"}, 2), ({"VI SDK UUID": "v2"}, 2)])
def test_guest_without_uuid_is_identified_by_vm_id_and_vcenter(other: dict[str, str], guests: int) -> None:
    row = {**GUEST, "VM": "a", "VM ID": "vm-7", "VI SDK UUID": "v1"}
    inventory = import_two_exports(row, {**row, "VM": "renamed", **other})
    assert len([guest for guest in inventory.guests if guest.name != "plain"]) == guests


@pytest.mark.parametrize(
    ("name", "headings", "expected"),
    [
        ("RVTools_tabvDisk.csv", ("anything",), "vdisk"),
        ("tabdvPort.csv", (), "dvport"),
        ("mine.csv", ("VM", "Powerstate", "CPUs", "Memory", "Owner"), "vinfo"),
        ("mine.csv", ("vInfoVMName",), "vinfo"),
        ("mine.csv", ("VM", "Disk", "Capacity MiB"), "vdisk"),
        ("mine.csv", ("Host", "# CPU", "# Cores"), "vhost"),
        ("mine.csv", ("VM", "Disk"), None),
        ("stable.csv", ("VM", "CPUs"), None),
    ],
)
def test_csv_sheet_is_identified_by_file_name_or_headings(name, headings, expected) -> None:
    assert rvtools.identify_csv_sheet(name, headings) == expected
