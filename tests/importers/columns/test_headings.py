"""Headings of lists of machines, as people and programs write them."""

from __future__ import annotations

import pytest

from wizard.importers.columns.headings import GUEST_HEADINGS, match_headings
from wizard.importers.columns.rows import locate_header
from wizard.importers.files.tables import build_table


@pytest.mark.parametrize(
    ("line", "found"),
    [
        ("VM|CPUs|RAM (GB)|Disk (GB)", "name|vcpus|memory GB|disk GB"),
        ("Servername|Kerne|Arbeitsspeicher in GB|Speicherplatz [TB]", "name|vcpus|memory GB|disk TB"),
        ("Name|NumCpu|MemoryMB|ProvisionedSpaceGB", "name|vcpus|memory MB|disk GB"),
        ("VM|vCPU pro VM|RAM/VM (GiB)|Festplatte je Gast", "name|vcpus|memory GiB|disk"),
        # One column has one meaning, and “Speicher” is what the others leave over.
        ("Name|RAM|Speicher", "name|memory|disk"),
        ("Name|Speicher|Festplatte", "name|memory|disk"),
        ("VM|CPU-Auslastung|Owner|vCPU", "name|cpu_use||vcpus"),
    ],
)
def test_headings_are_understood_with_their_units(line: str, found: str) -> None:
    said = match_headings(line.split("|"), GUEST_HEADINGS)
    assert [f"{one.field} {one.unit}".strip() if one else "" for one in said] == found.split("|")


@pytest.mark.parametrize(
    ("lines", "headings"),
    [
        (["Servers of Example Ltd|", "Name|RAM", "a|8"], "Name|RAM"),
        (["a|8", "b|16"], "A|B"),
        (["Server|8", "b|16"], "A|B"),
        (["VM|Owner", "a|Anna"], "VM|Owner"),
    ],
)
def test_the_headings_are_found_or_named_as_a_spreadsheet_does(lines: list[str], headings: str) -> None:
    found = locate_header(build_table("", enumerate((list(line.split("|")) for line in lines), 1)))
    assert found.header == tuple(headings.split("|"))
    assert found.rows[-1][1] == lines[-1].split("|")
