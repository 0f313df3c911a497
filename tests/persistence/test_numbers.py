"""Numbers in hand-edited files are parsed as intended, or rejected with both possible meanings."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from wizard.model.inputs.project import Project
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import project_text, read_layout, read_project

GIB = 2**30


def read_with(**fields: Any) -> Project:
    """Read a one-guest project with the given guest fields or budget."""
    budget = {"net": fields.pop("net")} if "net" in fields else {}
    guest = {"vcpus": 2, "memory": "4 GiB", "disk": "40 GiB"} | fields
    data = {"format": "rackwright-project/1", "workload": {"groups": [guest]}, "budget": budget}
    return read_project(Path("by-hand.json"), json.dumps(data).encode())


@pytest.mark.parametrize(
    ("field", "written", "readings"),
    [
        ("disk", "1,500 GB", ("1500 GB", "1.5 GB")),
        ("disk", "1.500 GB", ("1500 GB", "1.5 GB")),
        ("disk", "2,000 TB", ("2000 TB", "2 TB")),
        ("disk", 100, ("100 bytes", "100 GiB")),
        ("memory", 16, ("16 bytes", "16 GiB")),
        ("memory", 65_536, ("65536 bytes", "65536 MiB")),
        ("net", "150.000", ("150000.00", "150.00")),
        ("net", "150,000", ("150000.00", "150.00")),
        ("count", "1.000", ("1000", "1")),
        ("iops", "10.000", ("10000", "10")),
    ],
)
def test_ambiguous_number_is_rejected_with_both_meanings(field: str, written: Any, readings: tuple[str, str]) -> None:
    with pytest.raises(FileFault) as caught:
        read_with(**{field: written})
    (line,) = caught.value.lines
    location = "budget.net" if field == "net" else f"workload.groups.0.{field}"
    assert line.startswith(f"by-hand.json: {location}: ")
    assert f"could mean {readings[0]} or {readings[1]}: " in line


@pytest.mark.parametrize(
    ("written", "size"),
    [
        ("16 GiB", 16 * GIB),
        ("16 GB", 16 * 10**9),
        ("1.5 TB", 1_500_000_000_000),
        ("1,5 TB", 1_500_000_000_000),
        ("7.680 TB", 7_680_000_000_000),
        ("1500 GB", 1_500_000_000_000),
        (17_179_869_184, 16 * GIB),
        ("512 B", 512),
    ],
)
def test_unambiguous_size_keeps_its_strict_meaning(written: int | str, size: int) -> None:
    project = read_with(memory=written)
    assert project.workload.groups[0].memory == size
    assert read_project(Path("again.json"), project_text(project).encode()) == project


def test_layout_drive_size_requires_a_unit(tmp_path: Path) -> None:
    layout = {"format": "rackwright-layout/1", "storage": "zfs", "layout": "mirror", "disks": 2, "disk": 4}
    (tmp_path / "layout.json").write_text(json.dumps(layout), encoding="utf-8")
    with pytest.raises(FileFault, match="4 bytes or 4 GiB"):
        read_layout(tmp_path / "layout.json")
