"""Import of RVTools exports, each built to test one behaviour."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

import pytest

from tests.support.inventory import books
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.inventory import Inventory
from wizard.model.values.faults import FileFault
from wizard.model.values.units import GIB, MIB, TIB
from wizard.tables.files import limits


def import_workbook(folder: Path, sheets: Mapping[str, books.Rows], name: str = "book.xlsx") -> Inventory:
    return import_files([books.write_workbook(folder / name, sheets)])


def import_csv_folder(folder: Path, sheets: Mapping[str, books.Rows]) -> Inventory:
    """Import the sheets as CSV files, which is faster than using a workbook."""
    for name, rows in sheets.items():
        books.write_rvtools_csv(folder, name, rows)
    return import_files([folder])


def audit_contains(inventory: Inventory, fragment: str) -> bool:
    return any(fragment in entry.text for entry in inventory.audit)


# --- headings and cells ----------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    "head",
    [
        ["VM", "Power State", "Template", "CPUs", "Memory MB", "Provisioned MB", "In use MB"],
        [" vm ", "POWERSTATE", "template", "cpus ", "memory", "provisioned  mib", "in use mib"],
        [
            "vInfoVMName",
            "vInfoPowerstate",
            "vInfoTemplate",
            "vInfoCPUs",
            "vInfoMemory",
            "vInfoProvisioned",
            "vInfoInUse",
        ],
    ],
)
def test_all_heading_variants_are_recognised(tmp_path: Path, head: list[str]) -> None:
    totals = import_workbook(tmp_path, {"Summary": [["nothing"]], "vInfo": [head, books.guest_row("web")]}).totals
    assert (totals.guests, totals.vcpus, totals.memory_bytes) == (1, 2, 4 * GIB)
    assert (totals.provisioned_bytes, totals.used_bytes) == (50 * GIB, 20 * GIB)


def test_custom_columns_are_ignored(tmp_path: Path) -> None:
    header = ["AppOwner", *books.VINFO_HEADER[:3], "Memory Note", *books.VINFO_HEADER[3:]]
    row = books.guest_row("web")
    inventory = import_csv_folder(tmp_path, {"vInfo": [header, ["me", *row[:3], "4 GB", *row[3:]]]})
    assert inventory.totals.memory_bytes == 4 * GIB


def test_csv_in_german_locale_is_imported(tmp_path: Path) -> None:
    rows = [
        books.VINFO_HEADER,
        ["web", "poweredOn", "FALSCH", "2", "4.096", "51.200,5", "20.480"],
        ["muster", "poweredOff", "WAHR", "2", "8.192", "51.200,5", "20.480"],
    ]
    (tmp_path / "vinfo.csv").write_bytes(books.csv_text(rows, ";").encode("cp1252"))
    inventory = import_files([tmp_path / "vinfo.csv"])
    assert inventory.excluded.template == 1
    assert inventory.totals.memory_bytes == 4 * GIB
    assert inventory.totals.provisioned_bytes == 51200 * MIB + MIB // 2
    assert audit_contains(inventory, "“,” is read as the decimal separator")


def test_that_unknown_is_not_zero(tmp_path: Path) -> None:
    inventory = import_csv_folder(
        tmp_path, {"vInfo": [["VM", "Powerstate", "CPUs", "Memory"], ["a", "poweredOn", "", "n/a"]]}
    )
    assert inventory.totals.vcpus is None
    assert inventory.totals.memory_bytes is None
    assert inventory.totals.provisioned_bytes is None
    assert inventory.hosts.count is None
    assert audit_contains(inventory, "“Memory”: not a number")


@pytest.mark.slow
def test_audit_uses_the_row_numbers_of_the_file(tmp_path: Path) -> None:
    blank: list[str] = []
    rows = [
        blank,
        blank,
        books.VINFO_HEADER,
        blank,
        books.guest_row("a", "many"),
        blank,
        books.guest_row("b"),
        books.guest_row("c", "few"),
    ]
    for inventory in (import_workbook(tmp_path, {"vInfo": rows}), import_csv_folder(tmp_path, {"vInfo": rows})):
        assert audit_contains(inventory, "“CPUs”: not a number, treated as unknown; rows 5, 8")


def test_invalid_values_are_treated_as_unknown_and_reported(tmp_path: Path) -> None:
    rows = [
        books.guest_row("a", 0),
        books.guest_row("b", -2),
        books.guest_row("c", 1e9),
        books.guest_row("d", 2, -1, 1e30),
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": [books.VINFO_HEADER, *rows]})
    assert [guest.vcpus for guest in inventory.guests] == [None, None, None, 2]
    assert inventory.guests[3].memory_bytes is None
    assert inventory.guests[3].provisioned_bytes is None
    assert audit_contains(
        inventory, "“CPUs”: invalid value (zero, negative or far too large), treated as unknown; rows 2, 3, 4"
    )


def test_power_states_are_case_insensitive(tmp_path: Path) -> None:
    states = ["poweredOn", "POWEREDON", "poweredoff", "Suspended", "", "unknown"]
    rows = [[f"g{n}", state, False, 1, 1024, 1, 1] for n, state in enumerate(states)]
    totals = import_csv_folder(tmp_path, {"vInfo": [books.VINFO_HEADER, *rows]}).totals
    assert (totals.powered_on, totals.powered_off, totals.suspended, totals.guests) == (2, 1, 1, 6)


# --- excluded rows ----------------------------------------------------------------------------------------------------


def test_excluded_rows_are_counted_by_reason(tmp_path: Path) -> None:
    header = ["VM", "Powerstate", "Template", "SRM Placeholder", "FT Role", "Folder", "CPUs", "Memory"]
    rows = [
        ["tpl", "poweredOff", "True", "False", "", "", 1, 1024],
        ["srm", "poweredOff", "False", "1", "", "", 1, 1024],
        ["vCLS-12ab", "poweredOn", "False", "", "", "", 1, 1024],
        ["vCLS (3)", "poweredOn", "False", "", "", "", 1, 1024],
        ["agent", "poweredOn", "False", "", "", "/DC/vm/vCLS", 1, 1024],
        ["ft", "poweredOn", "False", "", 2, "", 1, 1024],
        ["", "poweredOn", "False", "", "", "", 1, 1024],
        ["vclsmart", "poweredOn", "False", "", "1", "", 1, 1024],
        ["", "", "", "", "", "", "", ""],
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": [header, *rows]})
    excluded = inventory.excluded
    assert (excluded.template, excluded.placeholder, excluded.vcls, excluded.ft_secondary, excluded.unnamed) == (
        1,
        1,
        3,
        1,
        1,
    )
    assert (inventory.totals.rows, inventory.totals.guests) == (8, 1)
    assert audit_contains(inventory, "vCLS VMs (3); VMware cluster services are not migrated; rows 4, 5, 6")


def test_duplicate_rows_count_once_but_vms_sharing_a_uuid_are_kept(tmp_path: Path) -> None:
    header = [*books.VINFO_HEADER, "VM UUID"]
    rows = [
        [*books.guest_row("a"), "u1"],
        [*books.guest_row("a"), "u1"],
        [*books.guest_row("b"), "u2"],
        [*books.guest_row("c"), "u2"],
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": [header, *rows]})
    assert [guest.name for guest in inventory.guests] == ["a", "b", "c"]
    assert audit_contains(inventory, "duplicate rows (1); rows 3")
    assert audit_contains(inventory, "with a duplicate UUID")


# --- the other sheets ------------------------------------------------------------------------------------------------


def test_vcpu_and_vmemory_sheets_fill_gaps_in_vinfo(tmp_path: Path) -> None:
    sheets = {
        "vInfo": [
            books.VINFO_HEADER,
            books.guest_row("a", "", ""),
            books.guest_row("b", "", 2048),
            books.guest_row("c", 4, 1024),
        ],
        "vCPU": [["VM", "CPUs", "Sockets", "Cores p/s"], ["a", 2, "", ""], ["b", "", 2, 3], ["c", 4, 1, 4]],
        "vMemory": [["VM", "Size MB"], ["a", 512], ["b", 2048], ["c", 1024]],
    }
    inventory = import_csv_folder(tmp_path, sheets)
    assert [guest.vcpus for guest in inventory.guests] == [2, 6, 4]
    assert [guest.memory_bytes for guest in inventory.guests] == [512 * MIB, 2 * GIB, GIB]
    assert audit_contains(inventory, "VMs without vCPUs in vInfo, taken from vCPU: 2; rows 2, 3")


def test_memory_in_gib_is_flagged_and_converted_if_vmemory_confirms(tmp_path: Path) -> None:
    guests = [books.guest_row("a", 2, 4), books.guest_row("b", 2, 16)]
    assert audit_contains(
        import_csv_folder(tmp_path, {"vInfo": [books.VINFO_HEADER, *guests]}), "is the column in GiB?"
    )
    proof = {"vInfo": [books.VINFO_HEADER, *guests], "vMemory": [["VM", "Size MiB"], ["a", 4096], ["b", 16384]]}
    assert import_csv_folder(tmp_path, proof).totals.memory_bytes == 20 * GIB


def test_disks_are_joined_by_uuid_then_by_name_and_cluster(tmp_path: Path) -> None:
    header = [*books.VINFO_HEADER, "VM UUID", "Cluster"]
    vinfo = [
        header,
        [*books.guest_row("a"), "u1", "C1"],
        [*books.guest_row("a"), "u2", "C2"],
        [*books.guest_row("b"), "u3", "C1"],
    ]
    vdisk = [
        ["VM", "VM UUID", "Cluster", "Capacity MiB"],
        ["renamed", "u1", "", 1024],
        ["a", "", "C2", 2048],
        ["b", "", "", 4096],
        ["a", "", "", 1],
        ["z", "", "", 1],
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": vinfo, "vDisk": vdisk})
    assert [guest.disk_bytes for guest in inventory.guests] == [GIB, 2 * GIB, 4 * GIB]
    assert audit_contains(inventory, "matching no VM or several VMs in vInfo, not counted: 2 (2 MiB); rows 5, 6")


def test_shared_disks_count_once_and_unshared_ones_per_vm(tmp_path: Path) -> None:
    header = ["VM", "Capacity MiB", "Path", "Sharing mode", "Shared Bus"]
    vdisk = [
        header,
        ["a", 1024, "[s] x.vmdk", "sharingMultiWriter", "noSharing"],
        ["b", 1024, "[S] X.vmdk", "sharingMultiWriter", "noSharing"],
        ["a", 2048, "[local] d.vmdk", "sharingNone", "noSharing"],
        ["b", 2048, "[local] d.vmdk", "sharingNone", "noSharing"],
        ["b", 2048, "[local] d.vmdk", "sharingNone", "noSharing"],
    ]
    inventory = import_csv_folder(
        tmp_path, {"vInfo": [books.VINFO_HEADER, books.guest_row("a"), books.guest_row("b")], "vDisk": vdisk}
    )
    assert [guest.disk_bytes for guest in inventory.guests] == [3 * GIB, 2 * GIB]
    assert audit_contains(inventory, "already counted: 2 (3 GiB); a shared disk is counted once; rows 3, 6")


def test_shared_disks_are_subtracted_from_the_vinfo_total(tmp_path: Path) -> None:
    header = [*books.VINFO_HEADER, "Total disk capacity MiB"]
    vinfo = [header, [*books.guest_row("a"), 3072], [*books.guest_row("b"), 3072]]
    vdisk = [
        ["VM", "Capacity MiB", "Path"],
        ["a", 1024, "[s] x"],
        ["b", 1024, "[s] x"],
        ["a", 2048, "[l] a"],
        ["b", 2048, "[l] b"],
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": vinfo, "vDisk": vdisk})
    assert [guest.disk_bytes for guest in inventory.guests] == [3 * GIB, 2 * GIB]


def test_all_zero_storage_is_unknown_but_diskless_guest_has_zero(tmp_path: Path) -> None:
    header = [*books.VINFO_HEADER, "Disks", "Total disk capacity MiB"]
    vinfo = [
        header,
        [*books.guest_row("simulated", 1, 1024, 0, 0), 0, 0],
        [*books.guest_row("diskless", 1, 1024, 1100, 10), 0, 0],
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": vinfo})
    assert [guest.disk_bytes for guest in inventory.guests] == [None, 0]
    assert audit_contains(
        inventory, "VMs reporting no storage (empty or zero): 1; treated as unknown, not as zero; rows 2"
    )


def test_that_bind_mounts_count_once(tmp_path: Path) -> None:
    vinfo = [["VM", "Powerstate", "CPUs", "Memory"], ["a", "poweredOn", 1, 1024]]
    partitions = [
        ["VM", "Disk Key", "Disk", "Capacity MiB", "Consumed MiB"],
        ["a", 2000, "/", 10240, 2048],
        ["a", 2000, "/var", 10240, 2048],
        ["a", 2000, "/boot", 1024, 512],
    ]
    inventory = import_csv_folder(tmp_path, {"vInfo": vinfo, "vPartition": partitions})
    assert inventory.guests[0].used_bytes == 2560 * MIB
    assert inventory.guests[0].disk_bytes == 11 * GIB
    assert inventory.totals.used_bytes is None, "what vInfo does not say is unknown in the totals"
    assert audit_contains(inventory, "duplicate file system rows, not counted: 1; rows 3")


def test_snapshots_vsan_and_linked_clones_are_reported(tmp_path: Path) -> None:
    sheets = {
        "vInfo": [books.VINFO_HEADER, books.guest_row("a"), books.guest_row("b")],
        "vSnapshot": [["VM", "Size MiB (total)", "Size MiB (vmsn)"], ["a", 10240, 1]],
        "vDatastore": [["Name", "In Use MiB", "Type"], ["one", 1024, "vsan"]],
    }
    inventory = import_csv_folder(tmp_path, sheets)
    assert audit_contains(inventory, "snapshots occupy 10 GiB")
    assert audit_contains(inventory, "vSAN datastores")
    assert audit_contains(inventory, "linked clones")


def test_that_hosts_are_counted_and_unknown_figures_stay_unknown(tmp_path: Path) -> None:
    header = ["Host", "# CPU", "Cores per CPU", "# Cores", "# Memory", "in Maintenance Mode"]
    rows = [
        ["esx1.example.net", 2, 16, 32, 262109, "False"],
        ["esx2.example.net", 2, 16, "", "", "True"],
        ["esx3.example.net", 1, 8, 32, 2**38, ""],
        ["", 2, 2, 4, 5, ""],
    ]
    vinfo = [[*books.VINFO_HEADER, "Host"], [*books.guest_row("a"), "ESX1"], [*books.guest_row("b"), "esx9"]]
    inventory = import_csv_folder(tmp_path, {"vInfo": vinfo, "vHost": [header, *rows]})
    assert inventory.hosts.count == 3
    assert (inventory.hosts.sockets, inventory.hosts.cores) == (5, 96)
    assert inventory.hosts.memory_bytes == 262109 * MIB + 2**38
    assert audit_contains(inventory, "VMs on hosts not listed in vHost, counted: 1; rows 3")
    assert audit_contains(inventory, "core count does not match the total for their sockets: 1")
    assert audit_contains(inventory, "hosts that do not report their memory: 1 of 3")


def test_that_a_cluster_is_read_from_the_resource_pool(tmp_path: Path) -> None:
    vinfo = [[*books.VINFO_HEADER, "Resource pool"], [*books.guest_row("a"), "/DC/Prod/Resources/Web"]]
    assert import_csv_folder(tmp_path, {"vInfo": vinfo}).guests[0].cluster == "Prod"


# --- several files ---------------------------------------------------------------------------------------------------


def write_export(path: Path, created: str, *guests: tuple[str, str, str, int]) -> Path:
    """Write an export with one guest per (name, UUID, vCenter, vCPUs) tuple."""
    header = [*books.VINFO_HEADER, "VM UUID", "VI SDK UUID"]
    rows = [[*books.guest_row(name, cpus), uuid, vcenter] for name, uuid, vcenter, cpus in guests]
    meta = [["RVTools version", "xlsx creation datetime"], ["4.7.1", created]]
    return books.write_workbook(path, {"vInfo": [header, *rows], "vMetaData": meta})


@pytest.mark.slow
def test_newer_export_wins_for_a_guest_in_both(tmp_path: Path) -> None:
    new = write_export(tmp_path / "new.xlsx", "2026-02-01T10:00:00", ("a", "u1", "v1", 8), ("c", "u3", "v1", 2))
    old = write_export(tmp_path / "old.xlsx", "2025-02-01T10:00:00", ("a", "u1", "v1", 4), ("b", "u2", "v1", 2))
    for order in ([new, old], [old, new]):
        inventory = import_files(order)
        assert {guest.name: guest.vcpus for guest in inventory.guests} == {"a": 8, "b": 2, "c": 2}
        assert inventory.totals.rows == 4
        assert inventory.files[0].version == "4.7.1"


def test_same_uuid_in_two_vcenters_is_merged_only_if_names_match(tmp_path: Path) -> None:
    first = write_export(tmp_path / "1.xlsx", "", ("a", "u1", "v1", 2), ("b", "u2", "v1", 2))
    second = write_export(tmp_path / "2.xlsx", "", ("A", "u1", "v2", 2), ("copy", "u2", "v2", 2))
    assert [guest.name for guest in import_files([first, second]).guests] == ["a", "b", "copy"]


def test_duplicate_names_without_ids_are_counted_and_reported(tmp_path: Path) -> None:
    first = books.write_workbook(tmp_path / "1.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("web", 2)]})
    second = books.write_workbook(tmp_path / "2.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("web", 4)]})
    inventory = import_files([first, second])
    assert inventory.totals.vcpus == 6
    assert audit_contains(inventory, "names shared by several VMs, all counted: 1 (web)")


def test_that_two_lists_of_guests_in_one_folder_are_two_exports(tmp_path: Path) -> None:
    for name in ("north", "south"):
        (tmp_path / f"{name}.csv").write_text(f"VM,Powerstate,CPUs,Memory\n{name},poweredOn,2,4096\n", encoding="utf-8")
    inventory = import_files([tmp_path / "north.csv", tmp_path / "south.csv"])
    assert [guest.name for guest in inventory.guests] == ["north", "south"]


def test_separately_given_csv_sheets_form_one_export(tmp_path: Path) -> None:
    paths = [
        books.write_rvtools_csv(tmp_path, "vDisk", [["VM", "Capacity MiB"], ["web", 1024]]),
        books.write_rvtools_csv(tmp_path, "vInfo", [books.VINFO_HEADER, books.guest_row("web")]),
    ]
    inventory = import_files(paths)
    assert inventory.guests[0].disk_bytes == GIB
    assert len(inventory.files) == 1


def test_file_size_limit_is_inclusive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    book = books.write_workbook(tmp_path / "a.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("web")]})
    table = books.write_rvtools_csv(tmp_path, "vInfo", [books.VINFO_HEADER, books.guest_row("web")])
    for path, limit in ((book, "FILE_BYTES"), (table, "CSV_BYTES")):
        monkeypatch.setattr(limits, limit, path.stat().st_size)
        assert len(import_files([path]).guests) == 1
        monkeypatch.setattr(limits, limit, path.stat().st_size - 1)
        with pytest.raises(FileFault, match="too large"):
            import_files([path])


# --- format detection -------------------------------------------------------------------------------------------------


def test_nutanix_vinfo_sheet_is_not_mistaken_for_rvtools(tmp_path: Path) -> None:
    path = books.write_workbook(
        tmp_path / "nutanix.xlsx", {"vInfo": [["VM Name", "Power State", "MOID"], ["a", "On", "1"]]}
    )
    assert [file.format for file in import_files([path]).files] == ["Nutanix Collector"]


def test_empty_and_header_only_sheets_do_not_crash(tmp_path: Path) -> None:
    with pytest.raises(FileFault, match="the vInfo sheet has no heading"):
        import_workbook(tmp_path, {"vInfo": []})
    with pytest.raises(FileFault, match="headings but no VMs"):
        import_workbook(tmp_path, {"vInfo": [books.VINFO_HEADER], "vHost": [["Host", "# CPU"]], "vDisk": []})


def test_that_the_name_of_a_file_does_not_matter(tmp_path: Path) -> None:
    path = books.write_workbook(tmp_path / "book.xlsx", {"tabvInfo": [books.VINFO_HEADER, books.guest_row("web")]})
    renamed = path.rename(tmp_path / "export.csv")
    assert import_files([renamed]).totals.guests == 1


# --- names, privacy, size --------------------------------------------------------------------------------------------

HOSTILE_NAMES = [
    "<b>bold</b>",
    "=cmd|' /C calc'!A0",
    "🖥️ Büro",
    "שרת",
    "\u202egnp.exe",
    "x" * 10_000,
    "a\nb\tc",
    "{count} %s",
    "-1",
]


def test_hostile_names_are_treated_as_plain_text(tmp_path: Path) -> None:
    inventory = import_workbook(
        tmp_path, {"vInfo": [books.VINFO_HEADER, *(books.guest_row(name) for name in [*HOSTILE_NAMES, *HOSTILE_NAMES])]}
    )
    assert [guest.name for guest in inventory.guests[: len(HOSTILE_NAMES)]] == [
        name.replace("\n", " ").replace("\t", " ") for name in HOSTILE_NAMES
    ]
    assert all("\n" not in entry.text for entry in inventory.audit)
    inventory.model_dump_json()


def test_that_addresses_serials_and_annotations_are_not_kept(tmp_path: Path) -> None:
    secrets = ["srv.corp.example", "10.9.8.7", "pw=hunter2", "12345-67890", "192.0.2.1", "[ds] a/a.vmx"]
    header = [
        *books.VINFO_HEADER,
        "DNS Name",
        "Primary IP Address",
        "Annotation",
        "Serial number",
        "Host",
        "Path",
        "VI SDK Server",
    ]
    row = [*books.guest_row("a"), *secrets, "vcenter.corp.example"]
    inventory = import_csv_folder(tmp_path, {"vInfo": [header, row], "vHost": [["Host", "# CPU"], ["192.0.2.1", 2]]})
    dump = repr(inventory)
    for secret in [*secrets, "vcenter.corp"]:
        assert secret not in dump


@pytest.mark.slow
def test_that_ten_thousand_guests_are_read_exactly(tmp_path: Path) -> None:
    count = 10_000
    width = 70
    header = [*books.VINFO_HEADER, "VM UUID", *(f"Custom {n}" for n in range(width - 8))]
    rows = [
        [*books.guest_row(f"vm{n}", 1 + n % 8, 1024, 2048 + n, n), f"u{n}", *(n * k for k in range(width - 8))]
        for n in range(count)
    ]
    path = books.write_large_workbook(tmp_path / "big.xlsx", [header, *rows])
    inventory = import_files([path])
    assert inventory.totals.guests == count
    assert inventory.totals.provisioned_bytes == sum(2048 + n for n in range(count)) * MIB
    assert inventory.totals.vcpus == sum(1 + n % 8 for n in range(count))


def test_guest_above_100_tib_is_flagged(tmp_path: Path) -> None:
    inventory = import_csv_folder(
        tmp_path, {"vInfo": [books.VINFO_HEADER, books.guest_row("a", 2, 4096, 200 * TIB // MIB, 1)]}
    )
    assert inventory.totals.provisioned_bytes == 200 * TIB
    assert audit_contains(inventory, "reporting more than 100 TiB: 1")


# --- copies ----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("above", [[], [["Inventory of Example Ltd"], []]])
@pytest.mark.parametrize("sheet", ["vInfo", "vInfo (2)", "Tabelle1"])
def test_that_a_copied_sheet_is_still_an_export(tmp_path: Path, sheet: str, above: books.Rows) -> None:
    inventory = import_workbook(
        tmp_path, {"Cover": [["Hello"]], sheet: [*above, books.VINFO_HEADER, books.guest_row("web")]}
    )
    assert inventory.files[0].format == "RVTools"
    assert inventory.totals.memory_bytes == 4 * GIB


def test_that_exports_of_two_vcenters_in_one_folder_both_count(tmp_path: Path) -> None:
    for number, site in enumerate(("north", "south"), 1):
        for tab, rows in (
            ("vInfo", [books.VINFO_HEADER, books.guest_row("web")]),
            ("vDisk", [["VM", "Capacity MiB"], ["web", 1024 * number]]),
        ):
            (tmp_path / f"{site}_RVTools_tab{tab}.csv").write_text(books.csv_text(rows), encoding="utf-8")
    inventory = import_files([tmp_path])
    assert [guest.disk_bytes for guest in inventory.guests] == [GIB, 2 * GIB]


@pytest.mark.slow
def test_that_a_folder_may_hold_workbooks(tmp_path: Path) -> None:
    for name in "ab":
        books.write_workbook(tmp_path / f"{name}.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row(name)]})
    (tmp_path / "~$a.xlsx").write_bytes(b"lock")
    assert [guest.name for guest in import_files([tmp_path]).guests] == ["a", "b"]


def test_ambiguous_memory_unit_produces_a_question(tmp_path: Path) -> None:
    path = books.write_workbook(tmp_path / "a.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("web", memory=8)]})
    (question,) = import_files([path]).tables[0].questions
    assert [choice.answer for choice in question.choices] == ["Memory GB", "Memory MB"]
    inventory = import_files([path], overrides={"memory": question.choices[0].answer})
    assert (inventory.totals.memory_bytes, inventory.tables[0].questions) == (8 * GIB, ())


def test_unrecognised_files_in_a_folder_are_skipped_and_reported(tmp_path: Path) -> None:
    books.write_workbook(tmp_path / "a.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("web")]})
    (tmp_path / "read me.txt").write_text("Hello", encoding="utf-8")
    inventory = import_files([tmp_path])
    assert inventory.totals.guests == 1
    assert audit_contains(inventory, "were skipped: read me.txt")
