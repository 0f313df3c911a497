"""Recognition of column headings in VM lists, whether typed by hand or exported."""

from __future__ import annotations

import pytest

from wizard.tables.columns.headings import GUEST_HEADINGS, match_headings
from wizard.tables.columns.rows import locate_header
from wizard.tables.files.tables import build_table


@pytest.mark.parametrize(
    ("line", "found"),
    [
        ("VM|CPUs|RAM (GB)|Disk (GB)", "name|vcpus|memory GB|disk GB"),
        ("Servername|Kerne|Arbeitsspeicher in GB|Speicherplatz [TB]", "name|vcpus|memory GB|disk TB"),
        ("Name|NumCpu|MemoryMB|ProvisionedSpaceGB", "name|vcpus|memory MB|disk GB"),
        ("VM|vCPU pro VM|RAM/VM (GiB)|Festplatte je Gast", "name|vcpus|memory GiB|disk"),
        # Each column maps to one field; the ambiguous “Speicher” gets the field that no other column has.
        ("Name|RAM|Speicher", "name|memory|disk"),
        ("Name|Speicher|Festplatte", "name|memory|disk"),
        ("VM|CPU-Auslastung|Owner|vCPU", "name|||vcpus"),
    ],
)
def test_headings_are_matched_to_fields_and_units(line: str, found: str) -> None:
    matches = match_headings(line.split("|"), GUEST_HEADINGS)
    assert [f"{match.field} {match.unit}".strip() if match else "" for match in matches] == found.split("|")


@pytest.mark.parametrize(
    ("lines", "headings"),
    [
        (["Servers of Example Ltd|", "Name|RAM", "a|8"], "Name|RAM"),
        (["a|8", "b|16"], "A|B"),
        (["Server|8", "b|16"], "A|B"),
        (["VM|Owner", "a|Anna"], "VM|Owner"),
    ],
)
def test_header_row_is_located_or_defaults_to_column_letters(lines: list[str], headings: str) -> None:
    table = locate_header(build_table("", enumerate((list(line.split("|")) for line in lines), 1)))
    assert table.header == tuple(headings.split("|"))
    assert table.rows[-1][1] == lines[-1].split("|")
