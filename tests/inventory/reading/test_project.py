"""Conversion of an inventory into a project preserves its guests and their exact sizes."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.inventory import books
from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.inventories import build_guest, build_inventory, notes
from wizard.inventory.grouping import MAX_GUEST_GROUPS
from wizard.inventory.importing import read_inventory
from wizard.model.imported.inventory import Inventory
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import DiskBasis, ImportChoices
from wizard.model.values.faults import FileFault
from wizard.model.values.units import GIB, TIB
from wizard.persistence.languages import language


def _build_project(inventory: Inventory, **choices: Any) -> Project:
    return draft_project(inventory, ImportChoices(**choices))


def total_disk_bytes(project: Project) -> int:
    return sum(group.count * group.disk for group in project.workload.groups)


def test_equal_guests_are_grouped_and_a_single_guest_keeps_its_name() -> None:
    project = _build_project(build_inventory(build_guest("a"), build_guest("b"), build_guest("db", vcpus=8)))
    assert [(group.name, group.count) for group in project.workload.groups] == [("2 vCPU, 4 GiB", 2), ("db", 1)]
    assert project.title == "", "the name of a file is no title of an offer"


def test_groups_differing_only_in_disk_get_distinct_names() -> None:
    project = _build_project(build_inventory(*(build_guest(f"a{n}", disk=(10 + n // 2) * GIB) for n in range(4))))
    assert [group.name for group in project.workload.groups] == [
        "2 vCPU, 4 GiB, 10 GiB disk",
        "2 vCPU, 4 GiB, 11 GiB disk",
    ]


def test_group_names_are_localised() -> None:
    guests = build_inventory(build_guest("a", memory=GIB * 3 // 2), build_guest("b", memory=GIB * 3 // 2))
    assert draft_project(guests, language=language("de")).workload.groups[0].name == "2 vCPU, 1,5 GiB"


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(st.lists(st.tuples(st.integers(1, 3), st.integers(1, 2), st.integers(0, 10**13)), min_size=1, max_size=300))
def test_that_no_byte_and_no_guest_is_lost(sizes: list[tuple[int, int, int]]) -> None:
    inventory = build_inventory(
        *(build_guest(f"g{n}", vcpus=v, memory=m * GIB, disk=d) for n, (v, m, d) in enumerate(sizes))
    )
    project = _build_project(inventory)
    assert total_disk_bytes(project) == sum(disk for _, _, disk in sizes)
    counts: Counter[tuple[int, int]] = Counter()
    for group in project.workload.groups:
        counts[group.vcpus, group.memory] += group.count
    assert counts == Counter((vcpus, memory * GIB) for vcpus, memory, _ in sizes)


def test_excess_groups_are_merged_and_reported() -> None:
    inventory = build_inventory(*(build_guest(f"g{n}", disk=GIB + n) for n in range(MAX_GUEST_GROUPS + 1)))
    project = _build_project(inventory)
    assert len(project.workload.groups) <= 2
    assert total_disk_bytes(project) == sum(GIB + n for n in range(MAX_GUEST_GROUPS + 1))
    assert any("the total is exact" in text for text in notes(project))


@pytest.mark.parametrize(("basis", "wanted"), [("disk", 10), ("provisioned", 20), ("used", 5)])
def test_disk_size_follows_the_selected_basis(basis: DiskBasis, wanted: int) -> None:
    inventory = build_inventory(build_guest(provisioned=20 * GIB, used=5 * GIB))
    assert total_disk_bytes(_build_project(inventory, storage=basis)) == wanted * GIB


@pytest.mark.parametrize(
    ("figures", "basis", "wanted"),
    [
        ({"disk": None, "provisioned": 20 * GIB, "used": 5 * GIB}, "disk", 20 * GIB),
        ({"disk": None, "provisioned": 0, "used": 5 * GIB}, "disk", 5 * GIB),
        ({"disk": 10 * GIB, "provisioned": 0, "used": 0}, "used", 10 * GIB),
        ({"disk": 10 * GIB, "provisioned": 20_000 * TIB}, "provisioned", 10 * GIB),
        ({"disk": None, "provisioned": 200 * TIB}, "disk", 200 * TIB),
        ({"disk": 0, "provisioned": 5 * GIB}, "disk", 0),
    ],
)
def test_missing_or_implausible_disk_size_falls_back_to_another_basis(
    figures: dict[str, int | None], basis: DiskBasis, wanted: int
) -> None:
    project = _build_project(build_inventory(build_guest(**figures)), storage=basis)
    assert total_disk_bytes(project) == wanted
    texts = notes(project)
    if figures.get("disk") is None or basis != "disk":
        assert any("sized on" in text for text in texts)


def test_unknown_values_are_estimated_by_the_median_and_reported() -> None:
    known = [build_guest("a", vcpus=2), build_guest("b", vcpus=4), build_guest("c", vcpus=16)]
    project = _build_project(build_inventory(*known, build_guest("d", vcpus=None, memory=None)))
    assert [(group.vcpus, group.memory, group.count) for group in project.workload.groups] == [
        (2, 4 * GIB, 1),
        (4, 4 * GIB, 2),
        (16, 4 * GIB, 1),
    ]
    assert any(text.startswith("VMs with unknown vCPUs: 1; estimated at 4") for text in notes(project))


def test_value_missing_for_all_guests_requires_an_assumption() -> None:
    inventory = build_inventory(build_guest("a", disk=None), build_guest("b", disk=None))
    with pytest.raises(FileFault, match=r"estate\.xlsx: no VM has a value for storage: ask for the figure"):
        _build_project(inventory)
    assert total_disk_bytes(_build_project(inventory, assumed_disk=40 * GIB)) == 80 * GIB


def test_stopped_guests_are_included_unless_excluded_by_option() -> None:
    inventory = build_inventory(
        build_guest("a"), build_guest("b", power="off"), build_guest("c", power="suspended", disk=5 * GIB)
    )
    assert total_disk_bytes(_build_project(inventory)) == 25 * GIB
    project = _build_project(inventory, powered_off="exclude")
    assert total_disk_bytes(project) == 10 * GIB
    assert any("not running: 2; their 15 GiB of storage" in text for text in notes(project))


def test_that_an_estate_without_running_guests_is_an_empty_project() -> None:
    assert _build_project(build_inventory(build_guest(power="off")), powered_off="exclude").workload.groups == ()
    assert _build_project(build_inventory()).workload.groups == ()


def test_memory_in_gib_option_converts_the_values() -> None:
    assert (
        draft_project(build_inventory(build_guest(memory=4 * 2**20)), memory_in_gib=True).workload.groups[0].memory
        == 4 * GIB
    )


def test_project_with_hostile_names_survives_a_json_round_trip(tmp_path: Path) -> None:
    names = ["<b>", "=cmd|' /C calc'!A0", "🖥️", "שרת", "x" * 10_000]
    path = books.write_workbook(
        tmp_path / "e.xlsx",
        {"vInfo": [books.VINFO_HEADER, *(books.guest_row(name, n + 1) for n, name in enumerate(names))]},
    )
    project = _build_project(read_inventory([path]))
    assert [group.name for group in project.workload.groups] == [name[:200] for name in names]
    assert Project.model_validate_json(project.model_dump_json()) == project


def test_that_the_json_of_an_import_has_the_totals_and_no_guests(tmp_path: Path) -> None:
    path = books.write_workbook(tmp_path / "e.xlsx", {"vInfo": [books.VINFO_HEADER, books.guest_row("secret-name")]})
    dump = read_inventory([path]).model_dump_json()
    assert '"format":"rackwright-import/1"' in dump
    assert "secret-name" not in dump
