"""Each entry of the audit is written where it applies, with its number and rows, and not for the nearest other file.

Every file has one guest, one disk and one host besides what a case is about: it is in row 2, and the case in row 3.
"""

from __future__ import annotations

import ast
import inspect
import re
from collections.abc import Mapping
from fnmatch import fnmatchcase
from typing import Any

import pytest

from tests.sentences import unsaid
from wizard.importers.files.tables import ImportSource, build_table
from wizard.importers.formats import rvtools
from wizard.importers.formats.rvtools import checks, hosts, rows, storage
from wizard.importers.inventory import merging
from wizard.model.inventory import Inventory
from wizard.model.units import GIB

Rows = list[dict[str, Any]]
GUEST = {
    "VM": "plain",
    "Powerstate": "poweredOn",
    "Template": False,
    "CPUs": 2,
    "Memory": 4096,
    "Provisioned MiB": 51200,
    "In Use MiB": 20480,
}
DISK = {"VM": "plain", "Capacity MiB": 20480, "Path": "[one] plain.vmdk", "Sharing mode": "sharingNone"}
HOST = {"Host": "esx1", "# CPU": 2, "Cores per CPU": 16, "# Cores": 32, "# Memory": 262144}


def sheet(name: str, rows: Rows) -> Any:
    head = list(dict.fromkeys(heading for row in rows for heading in row))
    return build_table(name, enumerate([head, *([row.get(heading, "") for heading in head] for row in rows)], 1))


def export(
    digest: str = "one", created: str = "", plain: Mapping[str, Any] = GUEST, **sheets: Rows
) -> merging.InventoryPart:
    """Read a file with these rows after the plain ones; a sheet that is not named has only the plain one."""
    rows = {"vinfo": [{**GUEST, **plain}], "vdisk": [DISK], "vhost": [HOST]}
    for name, more in sheets.items():
        rows[name] = [*rows.get(name, []), *more]
    if created:
        rows["vmetadata"] = [{"xlsx creation datetime": created}]
    return rvtools.read_source(
        ImportSource(digest, {name: sheet(name, lines) for name, lines in rows.items()}, (), digest)
    )


def only(guests: Rows) -> merging.InventoryPart:
    return rvtools.read_source(ImportSource("only", {"vinfo": sheet("vinfo", guests)}, (), "only"))


def read(*parts: merging.InventoryPart) -> Inventory:
    return merging.merge_parts(parts or [export()])


def guest(name: str = "other", **cells: Any) -> Inventory:
    """Read a file with a second guest; ``_`` stands for the blanks of a heading."""
    return read(export(vinfo=[{**GUEST, "VM": name, **spelled(cells)}]))


def disk(**cells: Any) -> Inventory:
    return read(
        export(
            vinfo=[{**GUEST, "VM": "other"}, {**GUEST, "VM": "model", "Template": True}],
            vdisk=[{"VM": "other", "Capacity MiB": 1024, "Path": "[one] o.vmdk"} | spelled(cells)],
        )
    )


def host(**cells: Any) -> Inventory:
    return read(export(vhost=[{**HOST, "Host": "esx2", **spelled(cells)}]))


def spelled(cells: dict[str, Any]) -> dict[str, Any]:
    return {heading.replace("_", " "): value for heading, value in cells.items()}


def beside(name: str, *rows: dict[str, Any]) -> Inventory:
    return read(export(**{name: list(rows)}))


def bare(**cells: Any) -> dict[str, Any]:
    """Return a guest that states no storage."""
    return {**GUEST, "VM": "bare", "Provisioned MiB": "", "In Use MiB": "", **spelled(cells)}


def two(first: dict[str, Any], second: dict[str, Any], *created: str) -> Inventory:
    days = created or ("", "")
    return read(export("one", days[0], vinfo=[first]), export("two", days[1], vinfo=[second]))


KNOWN = {"VM": "a", "VM UUID": "u1", "VI SDK UUID": "v1"}
WHOLE = {"Total disk capacity MiB": 102400}

PAIRS: list[tuple[str, str, Any, Any]] = [
    (
        "info",
        "the hosts share 1 GiB of datastores: enter them as existing storage if they will be kept",
        lambda: read(export(vdatastore=[{"Type": "VMFS", "Capacity MiB": 1024, "# Hosts": 2}])),
        lambda: read(export(vdatastore=[{"Type": "VMFS", "Capacity MiB": 1024, "# Hosts": 1}])),
    ),
    # --- what is left out
    ("info", "excluded: templates (1); rows 3", lambda: guest(Template=True), lambda: guest(Template=False)),
    (
        "info",
        "excluded: Site Recovery Manager placeholders (1); the VM is counted at its own site; rows 3",
        lambda: guest(SRM_Placeholder=True),
        lambda: guest(SRM_Placeholder=False),
    ),
    (
        "info",
        "excluded: vCLS VMs (1); VMware cluster services are not migrated; rows 3",
        lambda: guest("vCLS-12"),
        lambda: guest("vclsmart"),
    ),
    (
        "info",
        "excluded: Fault Tolerance secondary VMs (1); the primary VMs are counted; rows 3",
        lambda: guest(FT_Role=2),
        lambda: guest(FT_Role=1),
    ),
    ("warning", "skipped: rows without a name (1); rows 3", lambda: guest(""), guest),
    (
        "warning",
        "skipped: duplicate rows (1); rows 4",
        lambda: read(export(vinfo=[{**GUEST, **KNOWN}, {**GUEST, **KNOWN}])),
        lambda: read(export(vinfo=[{**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM UUID": "u2"}])),
    ),
    # --- doubts about guests
    (
        "warning",
        "VMs with an unknown power state: 1; rows 3",
        lambda: guest(Powerstate="?"),
        lambda: guest(Powerstate="poweredOff"),
    ),
    (
        "warning",
        "suspended VMs: 1; resume and shut them down before migration; rows 3",
        lambda: guest(Powerstate="suspended"),
        lambda: guest(Powerstate="poweredOff"),
    ),
    ("info", "powered-off VMs: 1; rows 3", lambda: guest(Powerstate="poweredOff"), guest),
    ("warning", "VMs with an unknown number of vCPUs: 1; rows 3", lambda: guest(CPUs=""), guest),
    ("warning", "VMs with an unknown amount of memory: 1; rows 3", lambda: guest(Memory=""), guest),
    (
        "warning",
        "VMs reporting more than 100 TiB: 1; their disk sizes are used instead where known; rows 3",
        lambda: guest(Provisioned_MiB=100 * 1024**2 + 1),
        lambda: guest(Provisioned_MiB=100 * 1024**2),
    ),
    (
        "warning",
        "VMs using more than their provisioned space: 1; rows 3",
        lambda: guest(In_Use_MiB=51201),
        lambda: guest(In_Use_MiB=51200),
    ),
    (
        "warning",
        "VMs reporting no storage (empty or zero): 1; treated as unknown, not as zero; rows 3",
        lambda: guest(Provisioned_MiB=0, In_Use_MiB=0),
        lambda: guest(Provisioned_MiB=0, In_Use_MiB=1),
    ),
    *(
        (
            "info",
            "VMs that look like VMware appliances, which are not migrated: 1; decide whether to count them; rows 3",
            lambda name=name: guest(name),
            lambda: guest("maria-db"),
        )
        for name in ("vcsa", "vCenter 8", "NSXmanager", "aria-ops", "vSAN-Witness")
    ),
    # The median of two is between them: 511.5 and 512 MiB
    (
        "warning",
        "half of the VMs have less than 512 MiB of memory: is the column in GiB? It was read as MiB",
        lambda: read(export(vinfo=[{**GUEST, "VM": n, "Memory": 511} for n in "ab"])),
        lambda: read(export(vinfo=[{**GUEST, "VM": n, "Memory": 512} for n in "ab"])),
    ),
    (
        "warning",
        "“CPUs”: not a number, treated as unknown; rows 3",
        lambda: guest(CPUs="many"),
        lambda: guest(CPUs="4"),
    ),
    *(
        (
            "warning",
            f"“{name}”: invalid value (zero, negative or far too large), treated as unknown; rows 3",
            lambda name=name, wrong=wrong: guest(**{name: wrong}),
            lambda name=name, right=right: guest(**{name: right}),
        )
        for name, wrong, right in (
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
        lambda: guest(Template="maybe"),
        lambda: guest(Template="no"),
    ),
    (
        "warning",
        "VMs with a duplicate UUID, all counted: 2; rows 3, 4",
        lambda: read(export(vinfo=[{**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM": "b"}])),
        lambda: read(export(vinfo=[{**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM": "b", "VI SDK UUID": "v2"}])),
    ),
    # --- disks
    (
        "warning",
        "rows referring to a disk already counted: 1 (1 GiB); a shared disk is counted once; rows 3",
        lambda: disk(Path="[one] plain.vmdk", Sharing_mode="sharingMultiWriter"),
        disk,
    ),
    (
        "warning",
        "disks with the same path as another VM’s disk, but not shared: 1; all are counted; rows 3",
        lambda: disk(Path="[one] plain.vmdk", Sharing_mode="sharingNone"),
        lambda: disk(Path="[one] plain.vmdk", Sharing_mode="sharingMultiWriter"),
    ),
    (
        "warning",
        "raw device mappings in physical mode (array LUNs): 1 (1 GiB); they are counted, so decide whether to migrate "
        "them; rows 3",
        lambda: disk(Raw=True, Raw_Comp_Mode="physicalMode"),
        lambda: disk(Raw=True, Raw_Comp_Mode="virtualMode"),
    ),
    (
        "info",
        "raw device mappings in virtual mode: 1 (1 GiB); they are counted as disks; rows 3",
        lambda: disk(Raw=True, Raw_Comp_Mode="virtualMode"),
        lambda: disk(Raw=False, Raw_Comp_Mode="virtualMode"),
    ),
    (
        "info",
        "independent disks: 1 (1 GiB); snapshots exclude them, so check how they are backed up; rows 3",
        lambda: disk(Disk_Mode="independent_persistent"),
        lambda: disk(Disk_Mode="persistent"),
    ),
    (
        "info",
        "disks in excluded rows: 1 (1 GiB); templates must also be migrated; rows 3",
        lambda: disk(VM="model"),
        disk,
    ),
    (
        "warning",
        "disks without a readable capacity, not counted: 1; rows 3",
        lambda: disk(Capacity_MiB="large"),
        lambda: disk(Capacity_MiB=0),
    ),
    ("warning", "rows matching no VM or several VMs in vInfo, not counted: 1; rows 3", lambda: disk(VM="nobody"), disk),
    (
        "info",
        "duplicate file system rows, not counted: 1; rows 3",
        lambda: beside("vpartition", *({"VM": "plain", "Disk Key": 2000, "Capacity MiB": 1024} for _ in "12")),
        lambda: beside("vpartition", *({"VM": "plain", "Disk Key": key, "Capacity MiB": 1024} for key in (2000, 2001))),
    ),
    (
        "info",
        "VMs without disk data in vInfo: 1; the vDisk rows are added up",
        read,
        lambda: read(export(plain={"Total disk capacity MiB": 20480})),
    ),
    (
        "info",
        "VMs without disk data: 1; the file systems in vPartition are used instead, which gives a minimum",
        lambda: read(export(vinfo=[bare()], vpartition=[{"VM": "bare", "Capacity MiB": 1024}])),
        lambda: read(export(vinfo=[bare(Provisioned_MiB=1)], vpartition=[{"VM": "bare", "Capacity MiB": 1024}])),
    ),
    (
        "info",
        "VMs without a value for used space: 1; the file system usage in vPartition (2 GiB) is used instead",
        lambda: read(export(vinfo=[bare()], vpartition=[{"VM": "bare", "Consumed MiB": 2048}])),
        lambda: read(export(vinfo=[bare(In_Use_MiB=1)], vpartition=[{"VM": "bare", "Consumed MiB": 2048}])),
    ),
    # One part in a hundred of 100 GiB is 1 GiB
    (
        "warning",
        "the disks add up to 102 GiB but vInfo reports 100 GiB; vInfo is used",
        lambda: read(export(vinfo=[{**GUEST, "VM": "b", **WHOLE}], vdisk=[{"VM": "b", "Capacity MiB": 102 * 1024}])),
        lambda: read(export(vinfo=[{**GUEST, "VM": "b", **WHOLE}], vdisk=[{"VM": "b", "Capacity MiB": 101 * 1024}])),
    ),
    # One part in twenty of 20 GiB is 1 GiB
    (
        "warning",
        "snapshots occupy 2 GiB; no space is planned for them: remove them before migration",
        lambda: beside("vsnapshot", {"VM": "plain", "Size MiB (total)": 2048}),
        lambda: beside("vsnapshot", {"VM": "plain", "Size MiB (total)": 1024}),
    ),
    (
        "warning",
        "vSAN datastores found: Provisioned and In Use include vSAN’s replicas",
        lambda: beside("vdatastore", {"Name": "a", "Type": "VMFS"}, {"Name": "b", "Type": "vsan"}),
        lambda: beside("vdatastore", {"Name": "a", "Type": "VMFS"}),
    ),
    (
        "warning",
        "the VMs report 20 GiB in use, but the datastores contain 19 GiB: linked clones share a base disk",
        lambda: beside("vdatastore", {"Name": "a", "In Use MiB": 19 * 1024}),
        lambda: beside("vdatastore", {"Name": "a", "In Use MiB": 20 * 1024}),
    ),
    # --- hosts
    (
        "info",
        "hosts in maintenance mode, counted: 1; rows 3",
        lambda: host(in_Maintenance_Mode=True),
        lambda: host(in_Maintenance_Mode=False),
    ),
    (
        "warning",
        "hosts whose core count does not match the total for their sockets: 1; the reported core count is used; rows 3",
        lambda: host(**{"# Cores": 31}),
        host,
    ),
    (
        "warning",
        "hosts reporting memory in bytes: 1; the values were converted; rows 3",
        lambda: host(**{"# Memory": 2**27}),
        lambda: host(**{"# Memory": 2**27 - 1}),
    ),
    (
        "warning",
        "VMs on hosts not listed in vHost, counted: 1; rows 3",
        lambda: guest(Host="esx9"),
        lambda: guest(Host="esx1.example.net"),
    ),
    (
        "warning",
        "hosts that do not report their memory: 1 of 2; the total covers only the others",
        lambda: host(**{"# Memory": ""}),
        host,
    ),
    ("info", "hosts listed more than once, counted once: 1", lambda: host(Host="ESX1"), host),
    # --- other sheets
    (
        "warning",
        "a comparison with vMemory shows that memory is in GiB; the values were converted",
        lambda: beside("vmemory", {"VM": "plain", "Size MiB": 4096 * 1024}),
        lambda: read(
            export(
                vinfo=[{**GUEST, "VM": "b"}],
                vmemory=[{"VM": "plain", "Size MiB": 4096 * 1024}, {"VM": "b", "Size MiB": 4096}],
            )
        ),
    ),
    # One part in a hundred of 4096 is 40.96
    (
        "warning",
        "the sheet differs from vInfo by more than 1 %; vInfo is used",
        lambda: beside("vmemory", {"VM": "plain", "Size MiB": 4137}),
        lambda: beside("vmemory", {"VM": "plain", "Size MiB": 4136}),
    ),
    (
        "info",
        "VMs without vCPUs in vInfo, taken from vCPU: 1; rows 3",
        lambda: read(export(vinfo=[{**GUEST, "VM": "b", "CPUs": ""}], vcpu=[{"VM": "b", "CPUs": 4}])),
        lambda: read(export(vinfo=[{**GUEST, "VM": "b"}], vcpu=[{"VM": "b", "CPUs": 2}])),
    ),
    ("info", "the export has no rows in vDisk, vHost", lambda: read(only([GUEST])), read),
    (
        "warning",
        "the sheet has headings but no VMs",
        lambda: read(
            rvtools.read_source(ImportSource("x", {"vinfo": build_table("vinfo", [(1, list(GUEST))])}, (), "x"))
        ),
        read,
    ),
    ("info", "In Use MB: RVTools writes MB but means MiB", lambda: read(only([{"VM": "a", "In Use MB": 1}])), read),
    (
        "warning",
        "Memory GB: read in the unit given in the heading",
        lambda: read(only([{"VM": "a", "Memory GB": 8}])),
        lambda: read(only([{"VM": "a", "Memory MiB": 8192}])),
    ),
    (
        "info",
        "skipped: totals below the rows; they match; rows 3",
        lambda: guest("Summe", Powerstate="", Template=""),
        lambda: guest("Summe"),
    ),
    (
        "warning",
        "“CPUs”: the total below the list does not match the rows; the rows are used; rows 3",
        lambda: guest("Summe", Powerstate="", Template="", CPUs=3),
        lambda: guest("Summe", Powerstate="", Template="", CPUs=2),
    ),
    # --- several files
    (
        "info",
        "has the same content as one and is counted once",
        lambda: read(export(), export()),
        lambda: read(export(), export("two")),
    ),
    (
        "warning",
        "VMs also found in an earlier file, counted once: 1 (from the newer export if both are dated, otherwise from "
        "the first file); rows 3",
        lambda: two({**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM": "renamed"}),
        lambda: two({**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM": "copied", "VI SDK UUID": "v2"}),
    ),
    (
        "warning",
        "VMs missing from the newer export, still counted: 1 (a)",
        lambda: two({**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM": "b", "VM UUID": "u2"}, "2026-01-01", "2026-02-01"),
        lambda: two(
            {**GUEST, **KNOWN},
            {**GUEST, **KNOWN, "VM": "b", "VM UUID": "u2", "VI SDK UUID": "v2"},
            "2026-01-01",
            "2026-02-01",
        ),
    ),
    ("warning", "names shared by several VMs, all counted: 1 (plain)", lambda: guest("plain"), guest),
]


def entries(inventory: Inventory) -> list[tuple[str, str]]:
    return [(entry.level, entry.text) for entry in inventory.audit]


@pytest.mark.parametrize(("level", "sentence", "concerned", "other"), PAIRS, ids=[one[1][:50] for one in PAIRS])
def test_that_an_entry_is_written_where_it_applies_and_not_next_to_it(level, sentence, concerned, other) -> None:
    found = entries(concerned())
    assert sum(one == level and fnmatchcase(text, sentence) for one, text in found) == 1, found
    anything = re.sub(r"\d+", "*", sentence)
    assert not [text for _, text in entries(other()) if fnmatchcase(text, anything)]


def test_that_no_entry_is_without_its_pair() -> None:
    texts: list[str] = []
    for module in (merging, rvtools, checks, hosts, rows, storage):
        tree = ast.parse(inspect.getsource(module))
        prose = {id(node.value) for node in ast.walk(tree) if isinstance(node, ast.Expr)}
        prose |= {id(part) for node in ast.walk(tree) if isinstance(node, ast.Raise) for part in ast.walk(node)}
        constants = (node for node in ast.walk(tree) if isinstance(node, ast.Constant) and id(node) not in prose)
        texts += [one.value for one in constants if isinstance(one.value, str) and one.value.count(" ") > 2]
    texts.remove(rvtools.FORMAT.missing_data.template)  # Said of every file.
    assert unsaid(texts, [sentence for _, sentence, *_ in PAIRS]) == []


def test_that_one_guest_in_other_units_changes_no_other() -> None:
    """One guest of two has 1024 times as much in vMemory: that is no proof for the column."""
    found = read(
        export(
            vinfo=[{**GUEST, "VM": "b"}],
            vmemory=[{"VM": "plain", "Size MiB": 4096 * 1024}, {"VM": "b", "Size MiB": 4096}],
        )
    )
    assert [one.memory_bytes for one in found.guests] == [4 * GIB, 4 * GIB]


def test_that_a_guest_that_was_renamed_counts_once_as_the_newer_file_says() -> None:
    old, new = {**GUEST, **KNOWN}, {**GUEST, **KNOWN, "VM": "renamed", "CPUs": 8}
    for created, expected in (
        (("2026-01-01", "2026-02-01"), ("renamed", 8)),
        (("2026-02-01", "2026-01-01"), ("a", 2)),
        (("", "2026-01-01"), ("a", 2)),
        (("2026-01-01", "2026-01-01"), ("a", 2)),
    ):
        found = two(old, new, *created)
        assert [(one.name, one.vcpus) for one in found.guests if one.name != "plain"] == [expected]


def test_that_a_host_that_does_not_state_its_sockets_has_the_cores_that_it_states() -> None:
    found = host(**{"# CPU": "", "# Cores": 24})
    assert found.hosts.cores == 32 + 24
    assert not [text for _, text in entries(found) if "core count does not match" in text]


@pytest.mark.parametrize(("other", "guests"), [({}, 1), ({"VM ID": "vm-8"}, 2), ({"VI SDK UUID": "v2"}, 2)])
def test_that_a_guest_without_a_uuid_is_known_by_its_number_in_its_vcenter(other: dict[str, str], guests: int) -> None:
    known = {**GUEST, "VM": "a", "VM ID": "vm-7", "VI SDK UUID": "v1"}
    found = two(known, {**known, "VM": "renamed", **other})
    assert len([one for one in found.guests if one.name != "plain"]) == guests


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
def test_that_a_csv_file_is_known_by_its_name_or_its_headings(name, headings, expected) -> None:
    assert rvtools.identify_csv_sheet(name, headings) == expected
