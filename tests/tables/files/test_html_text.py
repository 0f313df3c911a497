"""Import of VM lists from HTML pages and e-mail text, and of numbers that a spreadsheet has rounded."""

from __future__ import annotations

from pathlib import Path

import pytest

from wizard.inventory import read_inventory as read
from wizard.inventory.sniffing import sniff_kind
from wizard.model.values.faults import FileFault
from wizard.tables.columns.byte_sizes import SizeParser
from wizard.tables.files.html_text import parse_prose_rows

GIB = 2**30


def import_guest_sizes(path: Path) -> list[tuple[str, int | None, int | None, int | None]]:
    guests = read.import_files([path]).guests
    return [(guest.name, guest.vcpus, guest.memory_bytes, guest.disk_bytes) for guest in guests]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_html_table_with_xls_extension_is_imported(tmp_path: Path, encoding: str) -> None:
    page = """<html xmlns:x="urn:schemas-microsoft-com:office:excel"><head><style>td {mso-number-format: "@";}</style>
    </head><body><table border="1"><tr><th>Name</th><th>CPUs</th><th>Memory (GB)</th><th>Disk<br>(GB)</th></tr>
    <tr><td>büro &amp; web</td><td>2</td><td>4</td><td>60</td></tr>
    <tr><td>db01<td>8<td>32<td>500</table></body></html>"""
    path = tmp_path / "export.xls"
    path.write_bytes(page.encode(encoding))
    assert import_guest_sizes(path) == [("büro & web", 2, 4 * GIB, 60 * GIB), ("db01", 8, 32 * GIB, 500 * GIB)]
    assert sniff_kind(path) == "inventory"


def test_vm_lines_in_an_email_are_imported(tmp_path: Path) -> None:
    path = tmp_path / "mail.txt"
    path.write_text(
        "Gesendet: Montag, 14. Dezember 2026 09:12\nAn: a@example.org; b@example.org\n\nHallo,\n\nunsere Server:\n"
        "- DC01: 2 vCPU, 8 GB RAM, 100 GB\n- SQL01: 8 vCPU, 64 GB RAM und 1,5 TB\n\nGruß\n",
        encoding="utf-8",
    )
    assert import_guest_sizes(path) == [("DC01", 2, 8 * GIB, 100 * GIB), ("SQL01", 8, 64 * GIB, 1536 * GIB)]


@pytest.mark.parametrize(
    "text",
    [
        "DC01: 2 CPU, 8 GB RAM",
        "DC01: 2 CPU, 8 GB RAM\nSQL01: 64 GB RAM, 8 CPU",
        "DC01: 2 CPU, 8 GB, 100 GB\nSQL01: 8 CPU, 64 GB, 500 GB",
        "Stand: 12 VMs, 3 Hosts\nLast: 14 Tage, 3 Hosts\nName;CPU\nDC01;2",
        "Termin: 14 Uhr\nRaum: 12",
    ],
)
def test_ambiguous_or_unrelated_prose_yields_no_rows(text: str) -> None:
    assert parse_prose_rows(text) == []


def test_that_a_letter_without_a_list_is_refused(tmp_path: Path) -> None:
    path = tmp_path / "mail.txt"
    path.write_text("Termin: 14 Uhr, 3 Personen\nRaum: 12 Stühle, 3 Tische\n", encoding="utf-8")
    with pytest.raises(FileFault, match="unknown format"):
        read.import_files([path])


def test_byte_counts_rounded_to_scientific_notation_are_restored() -> None:
    # Excel saves 137438953472, 274877906944 and 1099511627776 like this.
    cells = ["1,37439E+11", "2,74878E+11", "1,09951E+12", "8589934592"]
    sizes = SizeParser(cells, "B")
    assert [sizes.parse_bytes(cell) for cell in cells] == [128 * GIB, 256 * GIB, 1024 * GIB, 8 * GIB]
    assert sizes.parse_bytes("1,5E+11") == 150_000_000_000
